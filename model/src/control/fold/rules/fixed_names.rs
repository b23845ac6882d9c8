//! Fixes the names and titles of a review at its first signature, or at its closing.
//!
//! The names are those that the author of that operation knew, so a concurrent renaming doesn't change them.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use super::PendingOperation;
use crate::{
    control::op::RenameTarget,
    ids::{EnvelopeId, MemberId, ReviewId},
    workspace::fixed_names::FixedNames,
};

impl PendingOperation<'_> {
    /// Fixes the names as the author of this signature knew them, unless they are fixed already.
    pub(super) fn fix_names_at_signature(&mut self, id: ReviewId) {
        if self.control.reviews.get(&id).is_some_and(|it| it.fixed_names.is_none()) {
            self.fix_names(id, self.id);
        }
    }

    /// Fixes the names for good: those of the first signature that the author of this closing had seen, else those that
    /// the author knew. A signature that arrives later doesn't change them.
    pub(super) fn fix_names_at_closing(&mut self, id: ReviewId) {
        let signatures = self.control.reviews.get(&id).into_iter().flat_map(|it| &it.signed);
        let first = signatures.map(|it| it.op).find(|it| self.follows_from(self.id, *it));
        self.fix_names(id, first.unwrap_or(self.id));
    }

    /// Fixes the names as the author of `op` knew them. Members who joined after `op` get the names that the author of
    /// this operation knew.
    fn fix_names(&mut self, id: ReviewId, op: EnvelopeId) {
        let Some(review) = self.control.reviews.get(&id) else { return };
        let Some(assessment) = self.control.assessments.get(&review.assessment) else { return };
        let title = |of, current: &str| self.name_known_to(op, of, current);
        let mut people = self.people_known_to(self.id);
        people.extend(self.people_known_to(op));
        let names = FixedNames {
            people,
            titles: [
                title(RenameTarget::Workspace, &self.control.name),
                title(RenameTarget::Assessment(assessment.id), &assessment.title),
                title(RenameTarget::Scope(assessment.id), &assessment.scope),
                title(RenameTarget::Review(id), &review.title),
            ],
        };
        if let Ok(review) = self.review_record(id) {
            review.fixed_names = Some(Arc::new(names));
        }
    }

    /// Returns the name of each member whom the author of `op` knew.
    fn people_known_to(&self, op: EnvelopeId) -> BTreeMap<MemberId, String> {
        let admissions =
            self.control.admissions.iter().filter(|(_, it)| self.follows_from(op, it.op));
        let known: BTreeSet<MemberId> =
            admissions.filter_map(|(device, _)| self.control.member_id_of(device)).collect();
        let members = self.control.members.values().filter(|it| known.contains(&it.id));
        let people = members.map(|member| {
            let name = self.name_known_to(op, RenameTarget::Member(member.id), &member.name);
            (member.id, name)
        });
        people.collect()
    }

    /// Returns the name of `item` as the author of `op` knew it. `current` is its name now.
    fn name_known_to(&self, op: EnvelopeId, item: RenameTarget, current: &str) -> String {
        let Some(history) = self.control.name_histories.get(&item) else {
            return current.to_owned();
        };
        let known = history.later.iter().rfind(|(change, _)| self.follows_from(op, *change));
        known.map_or(&history.first, |(_, name)| name).clone()
    }
}
