//! The last line of a command on the path of a review: the command to run next.
//!
//! The step follows from the state of the review, and from what the user has just seen. It is a remark on standard
//! error, and is left out with `--json`.

use std::path::Path;

use muster_base::ids::MemberId;
use muster_core::{
    brief::Brief, discuss::discussion::agenda, people::assignment, setup::folder::shared_folder,
    text::labels,
};
use muster_model::{
    control::ReviewState,
    rights::Permission,
    snapshot::{Workspace, progress::required_questions},
};
use muster_sync::format::address::NetworkMode;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure, quote_for_shell},
    session::{CliSession, ReviewContext},
};

/// A command on the path of a review, as far as it decides the next step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum LastStep {
    /// The state of the review alone decides.
    Other,
    Invited,
    Answered,
    AddedGuest,
    WroteForm,
    Asked,
    /// An answer of the named guest was shown or recorded.
    Interviewed(String),
    SawStatus,
    Discussed,
    SawResult,
    Finished,
    Reported,
}

/// A command without `muster`, and the rest of a sentence that begins with it.
struct NextStep {
    command: String,
    effect: String,
}

fn step(command: impl Into<String>, effect: impl Into<String>) -> NextStep {
    NextStep { command: command.into(), effect: effect.into() }
}

/// Prints the step after `last`, if there is one.
pub(crate) fn print(
    session: &CliSession,
    last: &LastStep,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if out.is_json() {
        return Ok(());
    }
    let Some(NextStep { command, effect }) = find_step(session, last) else { return Ok(()) };
    let review = session.review_name().filter(|_| !command.starts_with("review open"));
    let mut words = vec![command];
    for (option, name) in [("--org", session.workspace_name()), ("--review", review)] {
        words.extend(name.map(|it| format!("{option} {}", quote_for_shell(Path::new(it)))));
    }
    out.note(format!("Next: `muster {}` {effect}.", words.join(" ")))
}

fn find_step(session: &CliSession, last: &LastStep) -> Option<NextStep> {
    let synced = session.synced_workspace().ok()?;
    if synced.workspace.reviews.is_empty() {
        return first_review(&synced.workspace);
    }
    let context = session.context().ok()?;
    match context.review.state {
        ReviewState::Open => while_collecting(&context, last),
        ReviewState::Revealed => {
            for_late_guest(&context, last).or_else(|| after_collecting(&context, last))
        }
        ReviewState::Closed => after_closing(context.workspace(), last),
    }
}

fn first_review(workspace: &Workspace) -> Option<NextStep> {
    workspace.may(Permission::OpenReview).ok()?;
    Some(step("review open", "starts a review"))
}

fn while_collecting(context: &ReviewContext, last: &LastStep) -> Option<NextStep> {
    let workspace = context.workspace();
    let review = &context.review;
    let me = workspace.me?;
    let leads = workspace.may(Permission::OpenReview).is_ok();
    let sync = &context.synced.sync;
    if *last == LastStep::Invited && sync.mode != NetworkMode::Off && shared_folder(sync).is_none()
    {
        return Some(step("serve", "keeps you online, so that their answers reach you"));
    }
    if let Some(step) = for_guests(context, last) {
        return Some(step);
    }
    if review.lanes.get(&me).is_some_and(|it| it.submitted.is_none()) {
        if let Some(next) = next_question(context, me) {
            let effect = if workspace.is_alone() {
                "asks your questions; `muster invite NAME` shares them with a colleague"
            } else {
                "asks your questions"
            };
            return Some(if *last == LastStep::Answered { next } else { step("answer", effect) });
        }
        if workspace.awaited_members(review).contains(&me) {
            return Some(step("send", "passes your answers on for discussion"));
        }
    }
    if workspace.has_drafts(review) {
        return Some(step("send", "passes your changes on"));
    }
    if workspace.is_alone() {
        return after_collecting(context, last);
    }
    if !leads {
        return (*last != LastStep::SawStatus)
            .then(|| step("status", "shows where your answers are, and when the result is ready"));
    }
    let awaited = workspace.awaited_members(review).len();
    let is_invitation_unused =
        review.lanes.keys().all(|it| *it == me) || !workspace.invited_people(review).is_empty();
    Some(match (awaited, last) {
        (0, _) if is_invitation_unused => {
            step("status", "shows who has joined; `muster review end` ends collecting without them")
        }
        (0, _) => step("review end", "ends collecting"),
        (n, LastStep::SawStatus) => {
            let people = labels::count(n, "person", "people");
            step(
                "ask",
                format!(
                    "writes to the {people} still missing; `muster review end` ends collecting without them"
                ),
            )
        }
        _ => step("status", "shows who has answered"),
    })
}

/// Returns the step that continues the work with people who don't use Muster.
fn for_guests(context: &ReviewContext, last: &LastStep) -> Option<NextStep> {
    let workspace = context.workspace();
    let mut members = context.review.lanes.keys();
    match last {
        LastStep::AddedGuest => {
            Some(step("ask", "writes the emails, once you have added everyone"))
        }
        LastStep::WroteForm => Some(step("ask --link URL", "writes one email for all")),
        LastStep::Asked if members.any(|it| workspace.is_guest(*it)) => Some(step(
            "import FOLDER",
            "imports the replies you saved there; for a form, name its export",
        )),
        LastStep::Interviewed(name) => {
            next_question(context, find::member(workspace, name).ok()?.id)
        }
        LastStep::Other
        | LastStep::Invited
        | LastStep::Answered
        | LastStep::Asked
        | LastStep::SawStatus
        | LastStep::Discussed
        | LastStep::SawResult
        | LastStep::Finished
        | LastStep::Reported => None,
    }
}

/// Returns the step that asks a guest after the end of collecting.
fn for_late_guest(context: &ReviewContext, last: &LastStep) -> Option<NextStep> {
    context.workspace().may(Permission::Ask(context.review.id)).ok()?;
    let assignments = &context.review.assignments;
    let mut guests =
        context.workspace().members.values().filter(|it| it.guest && it.removed.is_none());
    let lacks_questions =
        !assignments.is_empty() && guests.any(|it| !assignments.contains_key(&it.id));
    if *last == LastStep::AddedGuest && lacks_questions {
        let effect = "gives them questions although collecting has ended; `muster ask NAME` then writes the email";
        let has_areas = !assignment::offered_areas(&context.framework, &context.review).is_empty();
        let option = if has_areas { "--area AREA" } else { "--dimensions DIM" };
        return Some(step(format!("member edit NAME {option}"), effect));
    }
    for_guests(context, last)
}

/// Returns the step that answers the first question that `member` still has to answer.
fn next_question(context: &ReviewContext, member: MemberId) -> Option<NextStep> {
    let review = &context.review;
    let framework = &context.framework;
    let mut left = required_questions(framework, &review.questions_of(framework, member));
    left.retain(|it| review.answer_of(member, &it.id).is_none());
    let question = *left.first()?;
    let value = if framework.scale_of(question).is_some() { "LEVEL" } else { "WORDS" };
    let mut command =
        format!("answer {} {value}", quote_for_shell(Path::new(&labels::short_name(question))));
    if context.workspace().me != Some(member) {
        let name = labels::member_name(context.workspace(), member);
        command = format!("{command} --for {}", quote_for_shell(Path::new(&name)));
    }
    Some(step(command, format!("answers the next question ({} left)", left.len())))
}

fn after_collecting(context: &ReviewContext, last: &LastStep) -> Option<NextStep> {
    let review = &context.review;
    let leads = context.workspace().may(Permission::OpenReview).is_ok();
    let first = agenda(context.workspace(), review)
        .into_iter()
        .find(|(_, state)| leads && state.is_pending());
    let pending = first.and_then(|(id, _)| context.framework.node(id));
    let is_estimate = context.workspace().is_first_estimate(review);
    let has_result = || Brief::new(context.workspace(), review).is_some_and(|it| it.has_result());
    Some(match (last, pending) {
        (LastStep::SawResult | LastStep::Reported, _) if !leads => return None,
        // Signing would finish a review without a result.
        (LastStep::SawResult | LastStep::Reported, Some(_)) if !has_result() => {
            step("discuss", "lists the questions that still need a rating")
        }
        (LastStep::SawResult, _) if is_estimate => {
            step("report FILE.pdf", "writes the board summary; FILE.pptx writes slides")
        }
        (LastStep::Reported, _) if is_estimate => step(
            "review edit --questions all",
            "continues with all questions; the answers so far stay",
        ),
        (LastStep::SawResult | LastStep::Reported, _) => {
            step("review finish", "signs the result and finishes the review")
        }
        (LastStep::Discussed, Some(question)) => {
            let name = quote_for_shell(Path::new(&labels::short_name(question)));
            step(
                format!("agree {name} LEVEL"),
                "records what the group agreed on; `muster result` continues without it",
            )
        }
        (_, Some(_)) => step("discuss", "lists the questions to talk about"),
        (_, None) => step("result", "shows the result"),
    })
}

fn after_closing(workspace: &Workspace, last: &LastStep) -> Option<NextStep> {
    let leads = workspace.may(Permission::OpenReview).is_ok();
    Some(match (last, leads) {
        (LastStep::Finished | LastStep::SawResult, _) => {
            step("report FILE.pdf", "writes the board summary; FILE.pptx writes slides")
        }
        (LastStep::Reported, true) => step(
            "action add TITLE --finding NUMBER",
            "plans an action; `muster finding list` shows the numbers",
        ),
        (LastStep::Reported, false) => return None,
        (_, true) => step("review open", "starts the next review, the same as last time"),
        (_, false) => step("result", "shows the result"),
    })
}
