//! Erasing the notes of a review, and `muster erasure`: other devices' erasures that wait in this device's backups.

use clap::Subcommand;
use muster_model::intent::EraseNotes;
use muster_sync::node::state::SyncedWorkspace;
use muster_view::text::{folder::describe_pending_erasure, i18n::tr, unfinished};

use super::{UserConsent, failure::Failure, find, json, out::CliOutput, session::CliSession};

const NONE: &str = "No erasure is waiting";

#[derive(Debug, Subcommand)]
pub(super) enum ErasureCommand {
    /// List the erasures of which your backup still has a copy
    List,
    /// Erase that copy
    Confirm {
        /// Its number in `muster erasure list` [default: the only one]
        number: Option<usize>,
        /// Do it without asking
        #[arg(long)]
        yes: bool,
    },
}

impl ErasureCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let synced = session.synced_workspace()?;
        let Self::Confirm { number, yes } = self else { return list_pending(&synced, out) };
        let chosen = match (number, synced.sync.pending_erasures.as_slice()) {
            (_, []) => return Err(Failure::failed(NONE, "`muster history` lists earlier ones")),
            (None, [only]) => Some(only),
            (None, _) => None,
            (Some(number), all) => all.get(number.wrapping_sub(1)),
        };
        let unclear =
            || Failure::usage("Name an erasure by its number", "`muster erasure list` shows them");
        let pending = chosen.ok_or_else(unclear)?;
        if !yes {
            return Err(Failure::decision(
                describe_pending_erasure(&synced.workspace, pending).trim_end_matches('.'),
                format!("{} To go on, use --yes", tr!("notes-backup-means")),
            ));
        }
        session.node().confirm_erasures(synced.workspace.id, pending.orders.clone()).await?;
        let after = session.synced_workspace()?;
        list_pending(&after, out)?;
        check_folders(&after, out)
    }
}

fn list_pending(synced: &SyncedWorkspace, out: &mut CliOutput) -> Result<(), Failure> {
    let mut erasures = Vec::new();
    for (pending, number) in synced.sync.pending_erasures.iter().zip(1_usize..) {
        let description = describe_pending_erasure(&synced.workspace, pending);
        out.line(format!("{number}. {description}"))?;
        erasures.push(json::WaitingErasure { description, by: pending.by });
    }
    if erasures.is_empty() {
        out.line(NONE)?;
    }
    out.json(json::ErasureList { erasures })
}

/// Erases the notes of a finished or removed review.
pub(super) async fn erase_notes(
    session: &CliSession,
    which: &str,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let review = match find::review_for_step(workspace, Some(which), |_| true) {
        Ok(review) => review.id,
        Err(failure) => {
            let (id, removed) = find::removed_review(workspace, Some(which)).or(Err(failure))?;
            find::check_full_name("review", which, &removed.title, &id.short())?;
            id
        }
    };
    session.commit(workspace, &EraseNotes(review), consent).await?;
    if !unfinished::left_on_device(&session.node_state(), workspace.id).is_empty() {
        return Err(Failure::Unfinished);
    }
    out.line("The notes are erased on this device.")?;
    out.json(json::NotesErased { review })?;
    check_folders(&*session.synced_workspace()?, out)
}

/// Names the folders that still have erased words, and fails if there are any.
fn check_folders(synced: &SyncedWorkspace, out: &mut CliOutput) -> Result<(), Failure> {
    let left = unfinished::left_in_folders(&synced.sync);
    left.iter().try_for_each(|it| out.note(it))?;
    if left.is_empty() { Ok(()) } else { Err(Failure::Unfinished) }
}

/// Tells the user of the pending erasures of all workspaces.
pub(super) fn print_notices(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    if out.is_json() {
        return Ok(());
    }
    for synced in session.node_state().workspaces.values() {
        for pending in &synced.sync.pending_erasures {
            let name = &synced.workspace.name;
            let sentence = describe_pending_erasure(&synced.workspace, pending);
            out.note(format!("“{name}”: {sentence} `muster erasure confirm` erases it."))?;
        }
    }
    Ok(())
}
