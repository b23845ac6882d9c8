//! Renaming of workspaces, members, devices, assessments and reviews, and the checks that a name is
//! valid and not taken.

use muster_base::{
    ids::{AssessmentId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    control::op::{ControlOp, RenameTarget},
    rights::{
        checked_name,
        refusal::{NamedItem, Refusal},
    },
};

use super::{WriteResult, refuse_edit};
use crate::replica::{Replica, WriteError};

impl Replica {
    /// Renames the item `of`. A migration to a newer framework leaves several versions of one
    /// assessment, which share title and scope, so these are renamed together.
    pub(super) fn correct_name(
        &mut self,
        of: RenameTarget,
        to: &str,
        now: Timestamp,
    ) -> WriteResult {
        let workspace = self.snapshot();
        let to = workspace.checked_new_name(of, to)?;
        let targets: Vec<RenameTarget> = match of {
            RenameTarget::Assessment(id) => {
                workspace.versions_of(id).into_iter().map(RenameTarget::Assessment).collect()
            }
            RenameTarget::Scope(id) => {
                workspace.versions_of(id).into_iter().map(RenameTarget::Scope).collect()
            }
            RenameTarget::Workspace
            | RenameTarget::Member(_)
            | RenameTarget::Device(_)
            | RenameTarget::Review(_) => {
                vec![of]
            }
        };
        if targets.is_empty() {
            return refuse_edit(Refusal::NoAssessment);
        }
        targets
            .into_iter()
            .map(|of| self.write_op(ControlOp::Rename { of, to: to.clone() }, now))
            .collect()
    }

    /// Creates an assessment, unless another one has its title.
    pub(in crate::replica) fn create_assessment(
        &mut self,
        pack: &[u8],
        title: &str,
        scope: &str,
        now: Timestamp,
    ) -> WriteResult {
        let title = checked_name(title, NamedItem::Assessment)?;
        let scope = checked_name(scope, NamedItem::Scope)?;
        if self.snapshot().has_assessment(&title) {
            return refuse_edit(Refusal::name_taken(NamedItem::Assessment, &title));
        }
        self.write_assessment(pack, title, scope, now)
    }

    /// Refuses the title of a new review that another one of the same assessment has.
    pub(super) fn check_review_title(
        &mut self,
        assessment: AssessmentId,
        title: &str,
    ) -> Result<(), WriteError> {
        if self.snapshot().has_review(assessment, title) {
            return refuse_edit(Refusal::name_taken(NamedItem::Review, title));
        }
        Ok(())
    }

    /// Brings a removed review back, unless another one took its title.
    pub(super) fn restore_review(&mut self, review: ReviewId, now: Timestamp) -> WriteResult {
        self.snapshot().check_restored_title(review)?;
        self.write_one(ControlOp::RestoreReview { review }, now)
    }
}
