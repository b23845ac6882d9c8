//! Another device's order to erase: the sentences about it, and the use case that confirms or cancels it.

use muster_model::{
    control::fold::{ErasureTarget, RejectReason},
    ids::{EnvelopeId, WorkspaceId},
    refusal::Refusal,
    time::Timestamp,
    workspace::{Workspace, warning::Warning},
};
use muster_sync::{node::NodeHandle, replica::PendingErasure};
use schemars::JsonSchema;
use serde::Serialize;

use super::{CaseContext, CaseError, Outcome, Preview, UseCase};
use crate::text::{i18n::tr, labels, silence::format_day_of, unfinished};

/// Says who ordered which erasure, as a sentence.
pub fn describe_order(workspace: &Workspace, pending: &PendingErasure) -> String {
    let who = pending.by.map(|it| labels::member_name(workspace, it)).unwrap_or_default();
    match pending.target {
        ErasureTarget::Assessment(id) => {
            let title = workspace.destroyed.get(&id).map_or("", |it| &it.assessment.title);
            tr!("destroyed-pending-assessment", who = who, title = title)
        }
        ErasureTarget::Member(id) => {
            tr!("destroyed-pending-member", who = who, name = labels::member_name(workspace, id))
        }
        ErasureTarget::OwnWords(_) => tr!("destroyed-pending-own", who = who),
        // The name would tell all members who said something in confidence.
        ErasureTarget::RecordedWords(_) => tr!("destroyed-pending-recorded", who = who),
    }
}

/// Says where the content still is and for how long, as a sentence that the user reads at `now`.
pub fn describe_delay(pending: &PendingErasure, now: Timestamp) -> String {
    let day = format_day_of(pending.erased_at.unwrap_or(now.plus_millis(PendingErasure::DELAY_MS)));
    match (pending.is_on_device, pending.is_in_backup) {
        (true, true) => tr!("destroyed-pending-both", day = day),
        (true, false) => tr!("destroyed-pending-device", day = day),
        (false, _) => tr!("destroyed-pending-backup").to_owned(),
    }
}

/// Returns both sentences about a pending erasure.
pub fn describe_pending(workspace: &Workspace, pending: &PendingErasure, now: Timestamp) -> String {
    format!("{} {}", describe_order(workspace, pending), describe_delay(pending, now))
}

/// The user's decision about an order to erase.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ErasureChoice {
    /// Erase the content from this device and its backups now.
    Confirm,
    /// Bring the content back for all members.
    Cancel,
}

/// Confirms or cancels a pending erasure.
#[derive(Debug, Clone)]
pub struct SettleErasure {
    pub workspace: WorkspaceId,
    pub pending: PendingErasure,
    pub choice: ErasureChoice,
}

/// An erasure that was confirmed or cancelled.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ErasureSettled {
    choice: ErasureChoice,
}

impl UseCase for SettleErasure {
    type Done = ();
    type Facts = ErasureSettled;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        if self.choice == ErasureChoice::Confirm || self.pending.may_cancel {
            return Ok(Preview::default());
        }
        let workspace = &context.synced()?.workspace;
        let is_owner = workspace.owners().any(|it| Some(it.id) == workspace.me);
        Err(Refusal::from(
            if is_owner || matches!(self.pending.target, ErasureTarget::OwnWords(_)) {
                RejectReason::NotAuthor
            } else {
                RejectReason::NotOwner
            },
        )
        .into())
    }

    async fn run(&self, node: &NodeHandle) -> Result<(), CaseError> {
        let orders = self.pending.orders.clone();
        match self.choice {
            ErasureChoice::Confirm => Ok(node.confirm_erasures(self.workspace, orders).await?),
            ErasureChoice::Cancel => Ok(node.cancel_erasures(self.workspace, orders).await?),
        }
    }

    fn outcome(
        &self,
        context: CaseContext<'_>,
        _done: (),
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<ErasureSettled>, CaseError> {
        let (synced, facts) = (context.synced()?, ErasureSettled { choice: self.choice });
        if self.choice == ErasureChoice::Cancel {
            let mut outcome = Outcome::new(facts, tr!("destroyed-cancelled").to_owned());
            if synced.workspace.warnings.iter().any(|it| matches!(it, Warning::MissingContent(_))) {
                outcome.warnings.push(tr!("destroyed-cancelled-missing").to_owned());
            }
            return Ok(outcome);
        }
        let mut warnings = unfinished::left_on_device(context.node_state, self.workspace);
        let headline = if warnings.is_empty() {
            tr!("destroyed-confirmed")
        } else {
            tr!("safety-left-destroyed")
        };
        warnings.extend(unfinished::left_in_folders(&synced.sync));
        Ok(Outcome { warnings, ..Outcome::new(facts, headline.to_owned()) })
    }
}
