//! Import of guests' replies: mails, texts and sheets, from files and folders.

use std::path::{Path, PathBuf};

use muster_base::names::is_same_name;
use muster_core::{
    collect::contact::ContactState,
    import::merge::{OlderValues, first_day},
    text::{i18n::tr, labels},
    use_case::node_calls::RecordRequests,
};
use muster_intake::response::{
    self, IntakeContext, ReceivedFiles, ReceivedResponse, describe,
    preview::{IntakeObstacle, IntakePreview, PreviewRow, PreviewedResponse, RowState},
    read_files,
    record::RecordReplies,
    sender::SenderDoubt,
};
use muster_model::{rights::Permission, snapshot::Workspace};
use muster_scoring::answer::AnswerRoute;
use muster_sync::{format::request_book::RequestSettings, node::clock};
use muster_system::local_time;

use super::reply_rows::{self, RowOptions};
use crate::{
    arguments::{UserConsent, guest::RecordedGuest},
    output::{CliOutput, failure::Failure, mapping::is_confirmed},
    session::{CliSession, ReviewContext},
    shared::answer::SheetImportMode,
};

/// Returns whether `path` is imported as replies of guests: a folder, or a file that
/// [`response::is_reply`] recognises.
pub(crate) fn is_reply(path: &Path) -> bool {
    path.is_dir() || response::is_reply(path)
}

/// Options of an import of replies.
#[derive(Debug)]
pub(crate) struct ReplyImport {
    pub(crate) rows: RowOptions,
    pub(crate) mode: SheetImportMode,
    /// Consent to both exceptions: answers that may be newer are replaced, and replies are recorded
    /// for the guest whom `--for` names although they are from another person, or from several.
    pub(crate) consent: UserConsent,
    /// Whether sheets without a code are the user's own.
    pub(crate) is_for_me: bool,
    /// Whether last time's answers fill the questions that a form leaves out, or the replies of the
    /// guest whom `--for` names.
    pub(crate) keeps_rest: bool,
}

impl ReplyImport {
    pub(super) fn older_values(&self) -> OlderValues {
        if self.consent == UserConsent::Given { OlderValues::Take } else { OlderValues::List }
    }
}

/// Says how to take the answers that were only listed.
pub(super) const OLDER_ANSWERS: &str = "Answers that may be outdated, or weren't asked for, were left out. To take them too, use --yes.";

/// Imports replies, or only prints them.
pub(crate) async fn import(
    session: &CliSession,
    context: &ReviewContext,
    paths: &[PathBuf],
    options: ReplyImport,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if !options.is_for_me {
        context.workspace().may(Permission::ImportReplies)?;
    }
    let received = read_replies(session, context, paths).await?;
    record(session, context, received, options, out).await
}

/// Shows the rows of responses, records those that are clear or settled, and keeps the open ones.
async fn record(
    session: &CliSession,
    context: &ReviewContext,
    received: ReceivedFiles,
    options: ReplyImport,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let ReceivedFiles { mut responses, problems } = received;
    let problems: Vec<String> = problems.iter().map(describe::file_problem).collect();
    if !problems.is_empty() && responses.is_empty() {
        let remedy = "No reply could be read. Nothing was changed";
        return Err(Failure::failed(problems.join("\n"), remedy));
    }
    assign(context, &options, &mut responses)?;
    for response in &mut responses {
        response.context.older = options.older_values();
    }
    let ReplyImport { rows, mode, consent, keeps_rest, .. } = options;
    let workspace = context.workspace();
    let history = session.node().guest_history(workspace.id).await?;
    let compare = |it| IntakePreview::with_history(workspace, &history, it, local_time::today());
    let mut first = compare(responses);
    // The user vouches for one person's words at a time: a folder may also hold “I'll look at it
    // next week”.
    let is_vouched = keeps_rest && context.guest.is_some();
    for previewed in first.responses.iter_mut().filter(|it| is_vouched && it.rest > 0) {
        previewed.response.keep_rest();
    }
    let preview = compare(rows.apply(&first));
    for it in &preview.responses {
        reply_rows::print(workspace, it, out)?;
    }
    out.lines(&problems)?;
    let changed = preview.count_changes();
    let has_words = preview.responses.iter().any(|it| it.response.is_unread());
    if mode == SheetImportMode::Apply
        && changed > 0
        && has_words
        && consent == UserConsent::Missing
        && out.can_ask()
    {
        let question = format!("Record {}?", labels::count(changed, "answer", "answers"));
        if !is_confirmed(&question, out)? {
            return Err(Failure::decision(
                "Nothing was recorded",
                "Import the replies that you trust alone, or enter levels with `muster answer`",
            ));
        }
    }
    if mode == SheetImportMode::Apply {
        session
            .run(&RecordReplies { answers: preview.clone(), attaches_originals: false }, consent)
            .await?;
        record_notices(session, workspace, &preview, out).await?;
    }
    let undecided = preview.responses.iter().find_map(|it| ask_about(workspace, it));
    out.line(describe_outcome(context, mode, &preview, undecided.as_ref()))?;
    note_remedies(&preview, out)?;
    let with_rest: Vec<_> = preview.responses.iter().filter(|it| it.rest > 0).collect();
    out.notes(with_rest.iter().map(|it| describe_rest(workspace, it)))?;
    out.json(serde_json::json!({ "responses": preview.responses, "problems": problems, "changed": changed }))?;
    let needs_name = (keeps_rest && !with_rest.is_empty()).then(|| {
        Failure::decision(
            "Last time's answers weren't kept: only you can tell whose reply means that nothing else changed",
            "Import that reply alone, with --keep-rest --for NAME",
        )
    });
    undecided.or(needs_name).map_or(Ok(()), Err)
}

/// Says how to settle what the import left as it was.
fn note_remedies(preview: &IntakePreview, out: &mut CliOutput) -> Result<(), Failure> {
    let n = preview.count_waiting();
    if n > 0 {
        out.note(format!(
            "{} To settle one: `muster answer QUESTION LEVEL --for NAME`",
            tr!("reply-can-wait", n = n)
        ))?;
    }
    let repeats_bare = |it: &PreviewRow| {
        it.state == RowState::Recorded
            && it.answer.note().is_empty()
            && it.before.as_ref().is_some_and(|it| !it.note.is_empty())
    };
    if preview.responses.iter().flat_map(|it| &it.rows).any(repeats_bare) {
        out.note(
            "An earlier note stays. To remove one: `muster answer QUESTION --for NAME --note \"\"`",
        )?;
    }
    if preview.count_outdated() > 0 {
        out.note(OLDER_ANSWERS)?;
    }
    Ok(())
}

/// Says that a reply leaves last time's answers open, and how to keep them.
fn describe_rest(workspace: &Workspace, previewed: &PreviewedResponse) -> String {
    let name = describe::sender_name(workspace, &previewed.response);
    format!(
        "{name}: {}. If {} means that nothing else changed, import it with --keep-rest --for \"{name}\".",
        tr!("reply-unanswered", n = previewed.rest),
        previewed.response.source
    )
}

/// Gives responses to the guest whom `--for` names, or sheets without a code to the user.
fn assign(
    context: &ReviewContext,
    options: &ReplyImport,
    responses: &mut [ReceivedResponse],
) -> Result<(), Failure> {
    let workspace = context.workspace();
    if let Some(me) = workspace.me.filter(|_| options.is_for_me) {
        responses.iter_mut().filter(|it| it.can_be_own()).for_each(|it| it.assign_to(me));
    }
    let Some(guest) = &context.guest else { return Ok(()) };
    if options.consent == UserConsent::Missing {
        check_respondent(workspace, guest, responses)?;
    }
    for response in responses {
        response.assign_to(guest.id);
        // The facilitator may have filled in the sheet, so `--on` and `--via` count.
        if response.route == AnswerRoute::Sheet && response.address.is_empty() {
            response.route = guest.source.route;
            response.on = guest.on.unwrap_or(response.on);
            if let Some(day) = guest.on {
                response.is_dated = false;
                response.context.predates_review =
                    Some(day) < first_day(context.workspace(), &context.review);
            }
        }
    }
    Ok(())
}

fn describe_outcome(
    context: &ReviewContext,
    mode: SheetImportMode,
    preview: &IntakePreview,
    undecided: Option<&Failure>,
) -> String {
    let changed = preview.count_changes();
    let n = labels::count(changed, "answer", "answers");
    match (mode, changed) {
        (_, 0) if preview.responses.iter().any(|it| !it.response.state_changes().is_empty()) => {
            "There are no new answers".to_owned()
        }
        (_, 0) if preview.count_waiting() > 0 => "No answer was recorded".to_owned(),
        (_, 0) if undecided.is_some() => "Nothing was changed".to_owned(),
        (_, 0) => "There is nothing to change".to_owned(),
        (SheetImportMode::Preview, _) => format!("{n} would be imported. Nothing was changed"),
        (SheetImportMode::Apply, _) => format!("{n} imported. {}", context.saved_notice()),
    }
}

/// Reads the replies in files and folders.
pub(crate) async fn read_replies(
    session: &CliSession,
    context: &ReviewContext,
    paths: &[PathBuf],
) -> Result<ReceivedFiles, Failure> {
    let _waiting = session.show_waiting();
    let workspace = context.workspace();
    let requests = session.node().request_book(workspace.id).await?;
    let intake_context = IntakeContext {
        workspace,
        requests: &requests,
        review: context.review.id,
        is_review_chosen: session.review_name().is_some(),
        today: local_time::today(),
        now: clock::now(),
    };
    Ok(read_files(intake_context, paths))
}

/// Checks that `responses` may be recorded for `guest` without consent. Fails if one is proven to
/// be another person's or answers an unknown request, and if they have several senders: the user
/// may have meant only one of them.
fn check_respondent(
    workspace: &Workspace,
    guest: &RecordedGuest,
    responses: &[ReceivedResponse],
) -> Result<(), Failure> {
    let name = &guest.name;
    for response in responses {
        let source = &response.source;
        let headline = match response.respondent.filter(|it| *it != guest.id) {
            Some(other) => {
                let other = labels::member_label(workspace, other).name;
                format!("{source} is from {other}, not {name}")
            }
            None if response.is_foreign => describe_foreign(source),
            None => match &response.doubt {
                Some(SenderDoubt::NoCode { name: named })
                    if response.can_be_own() && !named.is_empty() && !is_same_name(named, name) =>
                {
                    tr!("caution-sheet-respondent", named = named, name = name)
                }
                Some(_) | None => continue,
            },
        };
        let remedy = format!("Use --yes to record it as the answers of {name}");
        return Err(Failure::decision(headline, remedy));
    }
    let mut answering = responses.iter().filter(|it| it.has_answers());
    let Some(first) = answering.next() else { return Ok(()) };
    let Some(other) = answering.find(|it| !have_same_sender(first, it)) else { return Ok(()) };
    let [first, other] = [first, other].map(describe::origin);
    Err(Failure::decision(
        format!("These replies may be from different people: {first}; {other}"),
        format!("Import them one by one, or use --yes to record all as the answers of {name}"),
    ))
}

/// Returns whether two responses are proven to be from one person, or have the same address or
/// file.
fn have_same_sender(one: &ReceivedResponse, other: &ReceivedResponse) -> bool {
    let is_same_origin = one.address.eq_ignore_ascii_case(&other.address)
        && (!one.address.is_empty() || one.source == other.source);
    one.respondent == other.respondent && (one.respondent.is_some() || is_same_origin)
}

fn describe_foreign(source: &str) -> String {
    format!(
        "{source} answers a request from another organisation or a removed review, or one that hasn't been synced yet"
    )
}

/// Returns the question to the user if a reply isn't imported because its respondent, workspace or
/// review is unclear. The other replies are imported nevertheless.
fn ask_about(workspace: &Workspace, previewed: &PreviewedResponse) -> Option<Failure> {
    let response = &previewed.response;
    let source = &response.source;
    if previewed.is_own && previewed.count_open() > 0 {
        return Some(Failure::decision(
            format!("{source} has unclear rows"),
            "Correct them, and import it again",
        ));
    }
    let (headline, remedy) = match previewed.obstacle? {
        // An automatic reply, for example, has nothing to record for anyone.
        IntakeObstacle::UnknownRespondent if !response.has_answers() => return None,
        IntakeObstacle::UnknownRespondent => {
            let doubt = describe::obstacle(workspace, previewed)?;
            (
                format!("Whose answers are in {}? {doubt}", describe::origin(response)),
                "It wasn't recorded. Import it alone, and say whose it is: add --for NAME",
            )
        }
        IntakeObstacle::OtherWorkspace => {
            (describe_foreign(source), "To use it anyway, import it alone with --for NAME --yes")
        }
        IntakeObstacle::UnclearReview => (
            format!("Several reviews are open, and {source} doesn't say which one it answers"),
            "Name the review: add --review TITLE",
        ),
        IntakeObstacle::NotAGuest
        | IntakeObstacle::Removed
        | IntakeObstacle::Observer
        | IntakeObstacle::NotOpen => {
            let reason =
                describe::obstacle(workspace, previewed).filter(|_| response.has_answers())?;
            return Some(Failure::failed(format!("{source} wasn't imported. {reason}"), ""));
        }
    };
    Some(Failure::decision(headline, remedy))
}

/// Records the bounces and absence notices of an import, and names the states that only the user
/// can confirm.
async fn record_notices(
    session: &CliSession,
    workspace: &Workspace,
    preview: &IntakePreview,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    for response in preview.responses.iter().map(|it| &it.response) {
        let changes = response.state_changes();
        if !changes.is_empty() {
            let settings = RequestSettings::default();
            session
                .carry_out(&RecordRequests {
                    workspace: workspace.id,
                    review: response.review,
                    asked: changes,
                    settings,
                })
                .await?;
        }
        for notice in &response.context.notices {
            let name = labels::member_name(workspace, notice.member);
            let state = notice.state.label().to_lowercase();
            if notice.is_ticked {
                out.line(format!("{name}: {state}"))?;
            } else if notice.state != ContactState::Declined {
                out.note(format!("{name} may be marked as “{state}” in the window"))?;
            }
        }
    }
    Ok(())
}

/// Lists the lines of replies that still wait.
pub(crate) fn note_unclear_lines(
    context: &ReviewContext,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    for reply in response::waiting::about_questions(context.workspace(), &context.review) {
        let name = describe::sender_name(context.workspace(), &reply);
        for answer in &reply.answers {
            let question = labels::node_title(&context.framework, &answer.question);
            out.note(format!(
                "Unclear, so not counted: “{}” from {name} on {question}",
                answer.words
            ))?;
        }
    }
    Ok(())
}
