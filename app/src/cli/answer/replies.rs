//! Import of guests' replies: mails, texts and sheets, from files and folders.

use std::path::{Path, PathBuf};

use muster_model::workspace::Workspace;
use muster_sync::node::{
    clock,
    command::{CommandReply, NodeCommand},
};
use serde_json::{Value, json};

use super::import::SheetImportMode;
use crate::{
    cli::{
        UserConsent,
        failure::Failure,
        guest::RecordedGuest,
        out::CliOutput,
        session::{CliSession, ReviewContext, unexpected_reply},
        words,
    },
    intake::{
        self, IntakeContext, ReceivedFiles, ReceivedResponse,
        addresses::AddressBook,
        describe,
        preview::{IntakeObstacle, IntakePreview, PreviewedResponse},
        read_files,
    },
    system::local_time,
    text::labels,
};

/// Returns whether `path` is imported as replies of guests: a folder, or a file that [`intake::is_reply`] recognises.
pub(super) fn is_reply(workspace: &Workspace, path: &Path) -> bool {
    path.is_dir() || intake::is_reply(workspace, path)
}

/// Options of an import of replies.
#[derive(Debug, Clone, Copy)]
pub(super) struct ReplyImport {
    pub(super) mode: SheetImportMode,
    /// Consent to both exceptions: a reply is recorded for the named guest although another person sent it, and answers
    /// that may be newer are replaced.
    pub(super) consent: UserConsent,
    /// Whether each reply is attached as evidence.
    pub(super) attach_original: bool,
}

/// Imports replies, or only prints them.
pub(super) async fn import(
    session: &CliSession,
    context: &ReviewContext,
    paths: &[PathBuf],
    options: ReplyImport,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let ReplyImport { mode, consent, attach_original } = options;
    let workspace = context.workspace();
    let ReceivedFiles { mut responses, problems } = read_replies(session, context, paths).await?;
    if let Some(guest) = &context.guest {
        for response in &mut responses {
            check_respondent(workspace, guest, response, consent)?;
            response.respondent = Some(guest.id);
            response.is_foreign = false;
        }
    }
    let reply = session.call_node(NodeCommand::GuestHistory { workspace: workspace.id }).await?;
    let CommandReply::GuestHistory(history) = reply else { return Err(unexpected_reply(&reply)) };
    let mut preview = IntakePreview::with_history(workspace, &history, responses);
    if consent == UserConsent::Given {
        preview.replace_newer();
    }
    for it in &preview.responses {
        print_response(workspace, it, out)?;
    }
    let problems: Vec<String> = problems.iter().map(describe::file_problem).collect();
    for problem in &problems {
        out.line(problem)?;
    }
    let changed = preview.count_changes();
    if mode == SheetImportMode::Apply {
        for edit in preview.edits().into_iter().chain(preview.submissions()) {
            session.edit(workspace.id, edit).await?;
        }
        let originals = if attach_original { preview.originals() } else { Vec::new() };
        for attached in originals {
            let name = attached.name.clone();
            session.call_node(NodeCommand::Attach { workspace: workspace.id, attached }).await?;
            out.line(format!("{name} is attached: `muster evidence list` shows it"))?;
        }
    }
    let n = words::count(changed, "answer", "answers");
    out.line(match (mode, changed) {
        (_, 0) => "There is nothing to change".to_owned(),
        (SheetImportMode::Preview, _) => format!("{n} would be imported. Nothing was changed"),
        (SheetImportMode::Apply, _) => format!("{n} taken over. {}", context.saved_notice()),
    })?;
    if preview.count_outdated() > 0 {
        out.note("Recorded answers that may be newer stay. To replace them too, use --yes.")?;
    }
    let json: Vec<Value> = preview.responses.iter().map(response_json).collect();
    out.json(json!({
        "ok": true, "dry_run": mode == SheetImportMode::Preview, "responses": json, "problems": problems, "changed": changed,
    }))?;
    report_undecided(&preview)
}

/// Reads the replies in files and folders.
async fn read_replies(
    session: &CliSession,
    context: &ReviewContext,
    paths: &[PathBuf],
) -> Result<ReceivedFiles, Failure> {
    let workspace = context.workspace();
    let folder = session.folder_of(workspace.id);
    let addresses =
        AddressBook::read(&folder).map_err(|err| Failure::file("read", &folder, &err))?;
    let reply = session.call_node(NodeCommand::AnswerOpener { workspace: workspace.id }).await?;
    let CommandReply::AnswerOpener { opener, .. } = reply else {
        return Err(unexpected_reply(&reply));
    };
    let intake_context = IntakeContext {
        workspace,
        opener: &opener,
        addresses: &addresses,
        review: context.review.id,
        is_review_chosen: session.review_name().is_some(),
        today: local_time::today(),
        now: clock::now(),
    };
    Ok(read_files(intake_context, paths))
}

/// Checks that `response` may be recorded for `guest`. Without consent, fails if another person sent it or if it
/// answers a request of another workspace.
fn check_respondent(
    workspace: &Workspace,
    guest: &RecordedGuest,
    response: &ReceivedResponse,
    consent: UserConsent,
) -> Result<(), Failure> {
    let other = response.respondent.filter(|it| *it != guest.id);
    if consent == UserConsent::Given || (other.is_none() && !response.is_foreign) {
        return Ok(());
    }
    let (source, name) = (&response.source, &guest.name);
    let headline = match other {
        Some(other) => {
            let other = labels::member_label(workspace, other).name;
            format!("{source} is a reply of {other}, not of {name}")
        }
        None => format!("{source} answers a request from another workspace"),
    };
    Err(Failure::decision(headline, format!("Use --yes to record it as the answers of {name}")))
}

/// Returns an error if a reply wasn't imported because its respondent, workspace or review is unclear. The other
/// replies have been imported already.
fn report_undecided(preview: &IntakePreview) -> Result<(), Failure> {
    for it in &preview.responses {
        let source = &it.response.source;
        let (headline, remedy) = match it.obstacle {
            Some(IntakeObstacle::UnknownRespondent) => (
                format!("It isn't clear who answered in {source}"),
                "Import it alone and say who: add --for NAME",
            ),
            Some(IntakeObstacle::OtherWorkspace) => (
                format!("{source} answers a request from another workspace"),
                "To use it anyway, import it alone with --for NAME --yes",
            ),
            Some(IntakeObstacle::UnclearReview) => (
                format!("Several reviews are open, and {source} doesn't say which one it answers"),
                "Name the review: add --review TITLE",
            ),
            Some(
                IntakeObstacle::NotAGuest
                | IntakeObstacle::Removed
                | IntakeObstacle::Strict
                | IntakeObstacle::NotOpen,
            )
            | None => continue,
        };
        return Err(Failure::decision(headline, remedy));
    }
    Ok(())
}

/// Prints the summary of a reply, its new and replacing answers, and the lines that the user has to check by hand.
fn print_response(
    workspace: &Workspace,
    previewed: &PreviewedResponse,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    out.line(describe::summarize(workspace, previewed))?;
    for line in describe::new_answers(workspace, previewed) {
        out.line(format!("  {line}"))?;
    }
    for line in describe::replaced_answers(workspace, previewed) {
        out.line(format!("  {line}"))?;
    }
    for line in describe::lines_to_read(workspace, previewed) {
        out.line(format!("  ? {line}"))?;
    }
    if let Some(title) = describe::remarks_title(previewed) {
        out.line(format!("  {title}"))?;
    }
    if let Some(obstacle) = describe::obstacle(workspace, previewed) {
        out.line(format!("  Not taken over: {obstacle}"))?;
    }
    Ok(())
}

fn response_json(previewed: &PreviewedResponse) -> Value {
    let response = &previewed.response;
    let unread = previewed.unread.iter().map(|line| {
        json!({ "question": line.question, "text": line.text, "why": describe::reason(line.reason) })
    });
    let changes = previewed
        .changes
        .iter()
        .map(|it| json!({ "question": it.question, "before": it.before, "after": it.after }));
    json!({
        "source": response.source, "respondent": response.respondent, "sender": response.sender,
        "review": response.review, "route": response.route, "on": response.on,
        "changes": changes.collect::<Vec<Value>>(), "differing": previewed.differing(), "same": previewed.same,
        "outdated": previewed.outdated.len(), "complete": previewed.is_complete, "unread": unread.collect::<Vec<Value>>(), "imported": previewed.obstacle.is_none(),
        "repeated": previewed.repeated, "remarks": response.remarks,
    })
}
