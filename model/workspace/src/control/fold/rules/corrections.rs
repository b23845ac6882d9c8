//! Correcting names and due dates, and removing a review that was opened by mistake.
//!
//! Of concurrent corrections, the last one in the order of the history takes effect.

use std::collections::BTreeMap;

use muster_base::{
    ids::{AssessmentId, DeviceId, MemberId, ReviewId},
    time::Date,
};

use super::{OperationAuthor, PendingOperation, RejectReason, single_line, single_line_or_empty};
use crate::control::{
    Assessment, ReviewState,
    fold::state::{ControlState, NameHistory},
    op::RenameTarget,
};

impl PendingOperation<'_> {
    /// Corrects a name.
    ///
    /// Members may rename themselves and their own devices. Facilitators may also rename other
    /// members, assessments and reviews. Only owners may rename the workspace.
    pub(super) fn apply_rename(
        &mut self,
        author: OperationAuthor,
        of: RenameTarget,
        name: &str,
    ) -> Result<(), RejectReason> {
        let name_now = match of {
            RenameTarget::Workspace => {
                author.require_owner()?;
                &mut self.control.name
            }
            RenameTarget::Member(id) => {
                if author.member != id {
                    author.require_facilitator()?;
                }
                &mut self.control.members.get_mut(&id).ok_or(RejectReason::NoSuchMember)?.name
            }
            RenameTarget::Device(device) => return self.rename_device(author, device, name),
            RenameTarget::Assessment(id) => &mut self.assessment_to_change(author, id)?.title,
            RenameTarget::Scope(id) => &mut self.assessment_to_change(author, id)?.scope,
            RenameTarget::Review(id) => {
                author.require_facilitator()?;
                &mut self.review(id)?.title
            }
        };
        let is_scope = matches!(of, RenameTarget::Scope(_));
        let name = if is_scope { single_line_or_empty(name) } else { single_line(name) };
        let first = std::mem::replace(name_now, name.clone());
        let history = self.control.name_histories.entry(of);
        history.or_insert(NameHistory { first, later: Vec::new() }).later.push((self.id, name));
        Ok(())
    }

    fn rename_device(
        &mut self,
        author: OperationAuthor,
        id: DeviceId,
        name: &str,
    ) -> Result<(), RejectReason> {
        let member = self.control.devices.get(&id).ok_or(RejectReason::NoSuchDevice)?;
        if author.member != *member {
            return Err(RejectReason::NotTheirDevice);
        }
        let member = self.control.members.get_mut(member).ok_or(RejectReason::NoSuchMember)?;
        let card = member.devices.iter_mut().find(|it| it.device == id);
        card.ok_or(RejectReason::NoSuchDevice)?.name = single_line(name);
        Ok(())
    }

    fn assessment_to_change(
        &mut self,
        author: OperationAuthor,
        id: AssessmentId,
    ) -> Result<&mut Assessment, RejectReason> {
        author.require_facilitator()?;
        self.control.assessments.get_mut(&id).ok_or(RejectReason::NoSuchAssessment)
    }

    /// Moves or removes the day by which answers are wanted.
    pub(super) fn set_due(
        &mut self,
        author: OperationAuthor,
        review: ReviewId,
        due: Option<Date>,
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        self.changeable_review(review)?.due = due;
        Ok(())
    }

    /// Removes a review. Once collecting has ended, that takes an owner who has seen all its
    /// signatures.
    pub(super) fn remove_review(
        &mut self,
        author: OperationAuthor,
        id: ReviewId,
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        let removal = self.authored_by(author.member);
        let past = self.context.past;
        let review = self.review(id)?;
        if review.removed.is_some() {
            return Err(RejectReason::ReviewRemoved);
        }
        if review.all_signatures().any(|it| !past.includes(removal.op, it.op)) {
            return Err(RejectReason::SignedOff);
        }
        if review.state != ReviewState::Open {
            author.require_owner()?;
        }
        review.removed = Some(removal);
        Ok(())
    }

    /// Brings a removed review back. Once collecting has ended, only an owner may do so.
    pub(super) fn restore_review(
        &mut self,
        author: OperationAuthor,
        id: ReviewId,
    ) -> Result<(), RejectReason> {
        author.require_facilitator()?;
        let review = self.folded_review(id)?;
        if review.state != ReviewState::Open {
            author.require_owner()?;
        }
        review.removed = None;
        Ok(())
    }
}

impl ControlState {
    /// Returns every name that a renamed member has had.
    pub(crate) fn member_names(&self) -> BTreeMap<MemberId, Vec<String>> {
        let of_members = self.name_histories.iter().filter_map(|(target, history)| {
            let RenameTarget::Member(member) = target else { return None };
            let later = history.later.iter().map(|(_, name)| name.clone());
            Some((*member, std::iter::once(history.first.clone()).chain(later).collect()))
        });
        of_members.collect()
    }
}
