//! The outcome of a handover: what to pass on, and the places that still have erased notes.

use std::future;

use muster_base::ids::{EnvelopeId, MemberId};
use muster_model::people::MakeOwner;
use muster_sync::node::{NodeHandle, state::SyncedWorkspace};
use serde::Serialize;

use crate::{
    setup::folder,
    text::{advice::Advice, i18n::tr, labels, unfinished},
    use_case::{CaseContext, CaseError, Outcome, Preview, UseCase},
};

/// A handover that was prepared.
#[derive(Debug, Serialize)]
pub struct HandedOver {
    /// The new owner; null for a handover by file.
    successor: Option<MemberId>,
}

impl UseCase for MakeOwner {
    type Done = ();
    type Facts = HandedOver;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        Ok(context.prepare(self)?.into())
    }

    fn run(&self, _node: &NodeHandle) -> impl Future<Output = Result<(), CaseError>> {
        future::ready(Ok(()))
    }

    fn without_work(&self) -> Option<()> {
        Some(())
    }

    fn outcome(
        &self,
        context: CaseContext<'_>,
        _done: (),
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<HandedOver>, CaseError> {
        let synced = context.synced()?;
        let headline = match self.to {
            Some(member) => {
                tr!("succession-done", name = labels::member_name(&synced.workspace, member))
            }
            None => tr!("succession-done-file").to_owned(),
        };
        let mut outcome = Outcome::new(HandedOver { successor: self.to }, headline);
        if self.erases_notes {
            outcome.warnings = unfinished::left_on_device(context.node_state, synced.workspace.id);
            outcome.warnings.extend(unfinished::left_in_folders(&synced.sync));
        }
        if let Some(member) = self.to
            && is_out_of_reach(synced, member)
        {
            let name = labels::member_name(&synced.workspace, member);
            outcome.headline = tr!("succession-pending", name = name);
            outcome.details.push(tr!("succession-deliver").to_owned());
        }
        Ok(outcome)
    }
}

/// Warns an owner who is about to leave if their latest changes, such as a handover, have reached
/// no other owner.
pub fn warn_before_leaving(synced: &SyncedWorkspace) -> Option<Advice> {
    let workspace = &synced.workspace;
    let me = workspace.owners().find(|it| Some(it.id) == workspace.me)?;
    let others = || workspace.owners().filter(|it| it.id != me.id);
    let name = &others().next()?.name;
    others()
        .all(|it| is_out_of_reach(synced, it.id))
        .then(|| Advice::new(tr!("succession-behind", name = name), tr!("succession-deliver")))
}

/// Returns whether `member` lacks changes from this device, and no connection or shared folder is
/// delivering them.
fn is_out_of_reach(synced: &SyncedWorkspace, member: MemberId) -> bool {
    let has_folder = folder::shared_folder(&synced.sync).is_some_and(|it| it.problem.is_none());
    let mut devices = synced.sync.peers.values().filter(|it| it.member == member);
    !has_folder && devices.all(|it| !it.online && (it.lacks > 0 || it.last_seen.is_none()))
}
