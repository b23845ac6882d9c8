//! `muster action ask` and `muster action replies`: the status of actions, by mail.

use std::{path::PathBuf, sync::Arc};

use muster_guests::{
    ask::AskTarget,
    intake::{
        ReceivedResponse, describe,
        status::{
            StatusChoice, owner_name,
            preview::{ComparedReply, RecordStatus, StatusRecorded, StatusRowState},
            request::{self, AskStatus, OwnersToAsk},
        },
    },
};
use muster_model::{plan::ActionAssignee, rights::Permission, workspace::Workspace};
use muster_sync::request_book::{RequestBook, StatusRequest};
use muster_system::local_time;
use muster_view::{
    text::{i18n::tr, labels},
    use_case::Outcome,
};

use crate::{
    UserConsent,
    answer::{open_replies, replies::read_replies},
    failure::Failure,
    json,
    language::LanguageOption,
    out::CliOutput,
    session::CliSession,
};

/// Ask the owners of open actions and due routines for their status, by mail
///
/// Each owner gets one draft, and replies with “done”, “on track” or a new date. No review has to be open. Muster never
/// sends a mail, so the plan says “asked” only after --sent.
#[derive(Debug, clap::Args)]
pub(crate) struct AskOwners {
    /// Owners to ask [default: all except you]
    #[arg(value_name = "NAME")]
    names: Vec<String>,
    /// E-mail address of the one owner named; it is kept for the next time
    #[arg(long, value_name = "ADDRESS")]
    address: Option<String>,
    /// Folder for the drafts [default: a folder in the data directory, where they are kept for an hour]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Print subject and text of each mail, to paste them into a mail program
    #[arg(long)]
    text: bool,
    /// Note that you have sent the last drafts, or the last one to each owner named
    #[arg(long, conflicts_with_all = ["address", "out", "text"])]
    sent: bool,
    #[command(flatten)]
    language: LanguageOption,
    /// Overwrite existing files
    #[arg(long)]
    force: bool,
}

/// Record the owners' replies in the plan
///
/// Clear lines are recorded. A line stays open, with exit code 3, if its words aren't clear, its action has changed since
/// the request, a newer reply is recorded, or the mail is from another address.
#[derive(Debug, clap::Args)]
pub(crate) struct RecordReplies {
    /// Saved mails, text files, or folders with them [default: the lines that are still open]
    #[arg(value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Settle the line whose title begins with ACTION: done, "done on 3 May", "done, 38 min", "on track", a date, or skip; can be repeated
    #[arg(long, value_name = "ACTION=STATE")]
    set: Vec<String>,
    /// Accept replies whose sender isn't confirmed
    #[arg(long)]
    yes: bool,
    /// Only print what would change
    #[arg(long)]
    dry_run: bool,
}

/// Returns the item that is called `wanted`, or else the only one whose name begins with it.
fn find_by_name<T: PartialEq>(wanted: &str, mut all: Vec<(String, T)>) -> Result<T, Failure> {
    all.sort_by(|a, b| a.0.cmp(&b.0));
    all.dedup();
    let names = all.iter().map(|it| it.0.as_str()).collect::<Vec<_>>().join(", ");
    let lower = wanted.trim().to_lowercase();
    all.retain(|it| it.0.to_lowercase().starts_with(&lower));
    if all.iter().any(|it| it.0.to_lowercase() == lower) {
        all.retain(|it| it.0.to_lowercase() == lower);
    }
    let headline = match all.pop() {
        Some((_, only)) if all.is_empty() => return Ok(only),
        Some(_) => format!("“{wanted}” has several matches"),
        None => format!("“{wanted}” has no match"),
    };
    Err(Failure::usage(
        headline,
        format!("Available: {}", if names.is_empty() { "none" } else { &names }),
    ))
}

impl AskOwners {
    pub(super) async fn run(
        &self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let context = session.context()?;
        let (workspace, today) = (context.workspace(), local_time::today());
        workspace.may(Permission::ChangePlan)?;
        let book = session.node().request_book(workspace.id).await?;
        if self.sent {
            return self.mark_as_sent(session, workspace, &book, out).await;
        }
        let mut all = OwnersToAsk::new(workspace, &context.review, &book, today);
        let named = self.find_named(workspace, all.owners.iter().map(|it| it.owner.clone()))?;
        all.owners.retain(|it| named.is_empty() || named.contains(&it.owner));
        if let Some(address) = &self.address {
            let [only] = all.owners.as_mut_slice() else {
                let remedy = "Name the owner: `muster action ask NAME --address ADDRESS`";
                return Err(Failure::usage("--address is for one owner", remedy));
            };
            only.address.clone_from(address);
        }
        if let Some(sentence) = all.describe_ownerless() {
            out.note(sentence)?;
        }
        let outbox = AskTarget::Outbox(session.folder_of(workspace.id));
        let case = AskStatus {
            workspace: Arc::clone(&context.synced.workspace),
            review: context.review.id,
            owners: all.owners,
            target: self.out.clone().map_or(outbox, AskTarget::Mails),
            overwrite: self.force.into(),
            language: self.language.locale(),
        };
        let outcome = session.run(&case, UserConsent::Missing).await?;
        for (file, owner) in outcome.facts.files.iter().zip(&case.owners) {
            let note = if owner.address.is_empty() { ", without an address" } else { "" };
            out.line(format!(
                "{}  {}{note}",
                file.path.display(),
                request::describe_workload(owner, today)
            ))?;
            if self.text
                && let Some(draft) = &file.draft
            {
                crate::ask::print_draft(draft, out)?;
            }
        }
        out.describe(&outcome)?;
        out.note("Send them from your mail program, then run `muster action ask --sent`. `muster action replies FILE` records the replies")?;
        out.json(outcome)
    }

    fn find_named(
        &self,
        workspace: &Workspace,
        owners: impl Iterator<Item = ActionAssignee>,
    ) -> Result<Vec<ActionAssignee>, Failure> {
        let all: Vec<_> = owners.map(|it| (owner_name(workspace, &it), it)).collect();
        self.names.iter().map(|it| find_by_name(it, all.clone())).collect()
    }

    async fn mark_as_sent(
        &self,
        session: &CliSession,
        workspace: &Workspace,
        book: &RequestBook,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let all = &book.status_requests;
        if all.is_empty() {
            return Err(Failure::failed(
                "No drafts were written yet",
                "`muster action ask` writes them",
            ));
        }
        let named = self.find_named(workspace, all.iter().map(StatusRequest::owner))?;
        let sent: Vec<&StatusRequest> = if named.is_empty() {
            request::last_written(book).iter().collect()
        } else {
            named.iter().filter_map(|owner| all.iter().rfind(|it| it.owner() == *owner)).collect()
        };
        let intents: Vec<_> = sent
            .iter()
            .filter_map(|it| request::mark_as_sent(workspace, it, local_time::today()))
            .collect();
        session.commit(workspace, &intents, UserConsent::Missing).await?;
        let asked: Vec<String> = sent.iter().map(|it| owner_name(workspace, &it.owner())).collect();
        out.line(format!("Asked today: {}", asked.join(", ")))?;
        out.note("`muster action replies FILE` records the replies")?;
        out.json(json::OwnersAsked { asked })
    }
}

impl RecordReplies {
    pub(super) async fn run(
        &self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let context = session.default_context()?;
        let workspace = context.workspace();
        workspace.may(Permission::ChangePlan)?;
        let received = read_replies(session, &context, &self.files).await?;
        let mut problems: Vec<String> =
            received.problems.iter().map(describe::file_problem).collect();
        let (mut responses, others): (Vec<_>, Vec<_>) =
            received.responses.into_iter().partition(ReceivedResponse::is_status);
        problems.extend(others.iter().map(|it| tr!("status-no-reference", name = &it.source)));
        if self.files.is_empty() {
            responses = open_replies::read_all(session, workspace).await?;
        } else if responses.is_empty() {
            return Err(Failure::failed(tr!("reply-none"), problems.join("\n")));
        }
        self.settle(workspace, &mut responses)?;
        let case = RecordStatus::new(workspace, &responses);
        case.replies.iter().try_for_each(|it| print_reply(it, out))?;
        let mut outcome = if self.dry_run {
            let headline =
                format!("It would record {}", labels::count(case.count_taken(), "line", "lines"));
            Outcome::new(StatusRecorded { replies: case.replies.clone() }, headline)
        } else {
            let outcome = session.run(&case, UserConsent::Missing).await?;
            let keep_open = |kept: &mut Vec<ReceivedResponse>| {
                kept.retain(|it| !case.contains(it));
                kept.extend(case.replies.iter().filter_map(ComparedReply::remainder));
            };
            open_replies::update(session, workspace, keep_open).await?;
            outcome
        };
        outcome.warnings = problems;
        out.describe(&outcome)?;
        out.json(outcome)?;
        if self.dry_run || case.count_open() == 0 {
            return out.note("`muster action list` shows the plan");
        }
        Err(Failure::decision(
            tr!("reply-open-lines", n = case.count_open()),
            "Settle each with `muster action replies --set ACTION=STATE`: done, \"on track\", a date, or skip",
        ))
    }

    /// Applies `--yes` and `--set`.
    fn settle(
        &self,
        workspace: &Workspace,
        responses: &mut [ReceivedResponse],
    ) -> Result<(), Failure> {
        let compared = RecordStatus::new(workspace, responses);
        let rows = || compared.replies.iter().flat_map(|it| &it.rows);
        let mut replies: Vec<_> =
            responses.iter_mut().filter_map(|it| it.context.status.as_mut()).collect();
        for setting in &self.set {
            let unclear = || {
                Failure::usage(
                    format!("“{setting}” isn't clear"),
                    "Write ACTION=STATE with done, \"on track\", skip, or a later date as YYYY-MM-DD",
                )
            };
            let (title, state) = setting.rsplit_once('=').ok_or_else(unclear)?;
            let by_id = rows().map(|it| it.action).find(|it| it.short() == title);
            let titles = rows().map(|it| (it.title.clone(), it.action)).collect();
            let id = by_id.map_or_else(|| find_by_name(title, titles), Ok)?;
            let newest = rows().filter(|it| it.action == id).max_by_key(|it| it.sent);
            let choice = match state.trim() {
                "skip" => StatusChoice::LeaveOut,
                _ => StatusChoice::Take(newest.and_then(|it| it.parse(state)).ok_or_else(unclear)?),
            };
            for line in
                replies.iter_mut().flat_map(|it| &mut it.lines).filter(|it| it.asked.id == id)
            {
                line.choice = Some(choice.clone());
            }
        }
        if self.yes {
            for reply in replies {
                reply.doubt = None;
            }
        }
        Ok(())
    }
}

fn print_reply(reply: &ComparedReply, out: &mut CliOutput) -> Result<(), Failure> {
    out.line(format!("{} · {}", reply.owner, describe::origin(&reply.response)))?;
    if let Some(doubt) = &reply.doubt {
        out.line(format!("  {doubt} (--yes accepts it)"))?;
    }
    for row in &reply.rows {
        let mark = match row.state {
            StatusRowState::Taken => '+',
            StatusRowState::Open => '?',
            StatusRowState::Skipped => ' ',
        };
        let words =
            if row.words.is_empty() { String::new() } else { format!(" “{}” →", row.words) };
        out.line(format!("  {mark} {}:{words} {}", row.title, row.note))?;
    }
    reply.unread.iter().try_for_each(|it| out.line(format!("  {it}")))?;
    if !reply.remarks.is_empty() {
        out.line(format!("  {}:", tr!("reply-also")))?;
    }
    reply.remarks.iter().try_for_each(|it| out.line(format!("    {it}")))
}
