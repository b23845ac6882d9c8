//! The outcome of a handover: what to pass on, and the places that still have erased notes.

use std::future;

use muster_base::ids::{EnvelopeId, MemberId};
use muster_model::people::MakeOwner;
use muster_sync::node::NodeHandle;
use serde::Serialize;

use crate::{
    text::{i18n::tr, labels, unfinished},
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
        Ok(Preview { changeset: context.prepare(self)?, doubts: Vec::new() })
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
        Ok(outcome)
    }
}
