//! `muster review reveal` and `muster review close`. Both freeze the answers that count, so they ask for confirmation
//! if something is unfinished.

use muster_model::{control::op::Secrecy, edit::Edit, workspace::ReviewState};
use muster_view::{
    review::participation::members_with_lost_answers,
    text::{i18n::tr, labels, xray},
};
use serde_json::json;

use crate::{
    UserConsent,
    clock_check::check_clock,
    failure::Failure,
    notes,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// Something that the reveal or the closing would leave unfinished.
struct UnfinishedPart {
    headline: String,
    /// Advice on finishing it, and the consequence of `--yes`.
    remedy: &'static str,
}

/// Shows all answers to all members.
pub(super) async fn reveal_review(
    session: &CliSession,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    // This is only a preference: the user may name a review in any state, and a closed one can still be revealed.
    let context = session.selected_review_preferring(|it| it.state == ReviewState::Open)?;
    let (missing, with_conflicts) =
        (missing_respondents(&context), respondents_with_conflicts(&context));
    let mut unfinished: Vec<UnfinishedPart> = Vec::new();
    if consent == UserConsent::Missing && context.review.state == ReviewState::Open {
        let remedy = match context.review.secrecy {
            Secrecy::Strict => {
                "Wait for them, or use --yes: then their answers don't count unless you accept them late. Nobody else can read them"
            }
            Secrecy::Open | Secrecy::Blind => {
                "Wait for them, or use --yes: the answers received from them so far will count. This can't be undone"
            }
        };
        if !missing.is_empty() {
            let headline = tr!("compare-not-submitted", n = missing.join(", "));
            unfinished.push(UnfinishedPart { headline, remedy });
        }
        unfinished.extend(unfinished_answers(&context));
    }
    let edit = Edit::Reveal(context.review.id);
    check_clock(context.workspace(), &edit, consent, check_is_finished(&unfinished), out)?;
    session.edit(context.workspace().id, edit).await?;
    let title = labels::review_title(context.workspace(), &context.review);
    if context.review.state == ReviewState::Closed {
        out.line(format!("{title} is revealed: everybody can read it. It stays closed"))?;
    } else {
        out.line(format!("{title} is revealed: everybody sees everything from now on"))?;
    }
    if !with_conflicts.is_empty() {
        let names = with_conflicts.join(", ");
        out.note(format!(
            "Two answers to the same question: {names}. What counted before still counts."
        ))?;
    }
    out.json(json!({
        "review": context.review.id, "state": "revealed", "missing": missing, "with_conflicts": with_conflicts,
    }))
}

/// Ends a review, so that its result doesn't change any more.
pub(super) async fn close_review(
    session: &CliSession,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.selected_review_preferring(|it| it.state != ReviewState::Closed)?;
    let missing = missing_respondents(&context);
    let title = labels::review_title(context.workspace(), &context.review);
    if context.review.state == ReviewState::Closed {
        return Err(Failure::failed(format!("{title} is closed already"), ""));
    }
    // Without a reveal, members can't read each other's answers after the end either.
    let stays_sealed = context.review.is_secret();
    let mut unfinished: Vec<UnfinishedPart> = Vec::new();
    if consent == UserConsent::Missing {
        if stays_sealed || !missing.is_empty() {
            let headline = match missing.as_slice() {
                [] => format!("{title} was never revealed"),
                missing => format!("Not submitted: {}", missing.join(", ")),
            };
            let remedy = if stays_sealed {
                "Reveal it first with `muster review reveal`, so that everybody sees one result. Or use --yes: the answers \
                 stay sealed until somebody reveals the review, and nothing in it can be answered or agreed any more. \
                 That can't be undone"
            } else {
                "Wait for them, or use --yes: answers they haven't sent yet won't count. This can't be undone"
            };
            unfinished.push(UnfinishedPart { headline, remedy });
        }
        unfinished.extend(late_submissions(&context));
        unfinished.extend(conflicting_agreements(&context));
        unfinished.extend(unfinished_answers(&context));
    }
    let edit = Edit::CloseReview(context.review.id);
    check_clock(context.workspace(), &edit, consent, check_is_finished(&unfinished), out)?;
    session.edit(context.workspace().id, edit).await?;
    out.line(format!("{title} is closed"))?;
    if stays_sealed {
        out.line("It was not revealed: `muster review reveal` still lets everybody read what was submitted")?;
    }
    out.json(json!({ "review": context.review.id, "state": "closed", "missing": missing }))
}

/// Asks for a decision if anything is unfinished. The first remedy is the one that matters most.
fn check_is_finished(unfinished: &[UnfinishedPart]) -> Result<(), Failure> {
    let Some(first) = unfinished.first() else { return Ok(()) };
    let headlines: Vec<&str> = unfinished.iter().map(|it| it.headline.as_str()).collect();
    Err(Failure::decision(headlines.join("; "), first.remedy))
}

/// Names the members whose submitted answers have an unresolved conflict, were lost with a removed device, or can only
/// be decrypted by a device that hasn't synced yet.
fn unfinished_answers(context: &ReviewContext) -> Vec<UnfinishedPart> {
    let (workspace, review) = (context.workspace(), &context.review);
    let mut out: Vec<UnfinishedPart> = Vec::new();
    if review.state == ReviewState::Open {
        let with_conflicts = respondents_with_conflicts(context);
        if !with_conflicts.is_empty() {
            let headline = tr!("overview-undecided", names = with_conflicts.join(", "));
            let remedy = "They were written in two places at once. Each member chooses with `muster conflicts`, for a \
                          guest a facilitator. Or use --yes: then the answer that counts now stays";
            out.push(UnfinishedPart { headline, remedy });
        }
        let members = members_with_lost_answers(review);
        let lost: Vec<String> =
            members.into_iter().map(|it| labels::member_name(workspace, it)).collect();
        if !lost.is_empty() {
            let headline = tr!("overview-lost-answers", names = lost.join(", "));
            let remedy = "They can answer again on another device, which `muster members reinvite` lets in. Or use --yes: \
                          then these answers are missing from the result for good";
            out.push(UnfinishedPart { headline, remedy });
        }
    }
    if let Some(headline) = notes::absent_answers(workspace, review) {
        let remedy =
            "Sync that device first. Or use --yes: the result lacks these answers until it syncs";
        out.push(UnfinishedPart { headline, remedy });
    }
    out
}

/// Names the members whose late submission could still be accepted.
fn late_submissions(context: &ReviewContext) -> Option<UnfinishedPart> {
    let members = context.review.late_submissions.iter();
    let names: Vec<String> =
        members.map(|it| labels::member_name(context.workspace(), *it)).collect();
    let headline = format!("{}: {}", tr!("results-xray-late-submission"), names.join(", "));
    let remedy =
        "`muster review accept-late MEMBER` lets them count. Or use --yes: then they never will";
    (!names.is_empty()).then_some(UnfinishedPart { headline, remedy })
}

/// Names the questions whose agreed answer has an unresolved conflict from concurrent edits.
fn conflicting_agreements(context: &ReviewContext) -> Option<UnfinishedPart> {
    let questions = context.review.board.conflicts.keys();
    let names: Vec<String> =
        questions.map(|it| xray::question_name(&context.framework, it)).collect();
    let headline = format!("Agreed answers with two values: {}", names.join(", "));
    let remedy = "Choose one with `muster conflicts`. Or use --yes: then the value that counts now stays for good";
    (!names.is_empty()).then_some(UnfinishedPart { headline, remedy })
}

/// Returns the names of respondents who haven't submitted their answers.
fn missing_respondents(context: &ReviewContext) -> Vec<String> {
    let lanes = context.review.lanes.values().filter(|it| it.submitted.is_none());
    lanes.map(|it| labels::member_name(context.workspace(), it.member)).collect()
}

/// Names the members whose own devices wrote conflicting answers, as far as this device can read them.
fn respondents_with_conflicts(context: &ReviewContext) -> Vec<String> {
    let members = context.review.members_with_conflicts();
    members.into_iter().map(|it| labels::member_name(context.workspace(), it)).collect()
}
