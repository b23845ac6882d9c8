//! `muster member erase`.

use muster_core::{people::erase_person::ErasePerson, text::advice::RemovedAuthor};
use muster_model::rights::Permission;

use crate::{
    arguments::{UserConsent, find},
    output::{CliOutput, failure::Failure, recovery_code},
    session::CliSession,
    shared::removal::{note_folder_access, note_unsynced, sync_before_removal},
};

/// Erase a person's notes, files and address on every device
///
/// They are removed and shown as “Former participant”. Signatures stay valid. Without --yes, the
/// command only says what is erased and what remains.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Full name or id of the member
    who: String,
    /// Skip confirmation
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let consent = UserConsent::from(args.yes);
    let before = session.synced_workspace()?;
    let member = find::member_to_remove(&before.workspace, &args.who)?;
    before.workspace.may(Permission::Erase(member.id))?;
    if member.removed.is_none() {
        let author = RemovedAuthor::Member(&member.name);
        note_unsynced(sync_before_removal(session, &before.workspace, author).await, consent, out)?;
    }
    let outcome = session.run(&ErasePerson(member.id), consent).await?;

    if !member.guest && member.removed.is_none() {
        note_folder_access(&before, &member.name, out)?;
    }
    recovery_code::print_outcome(&outcome, out)
}
