//! Fixes the names and titles of a review when it is finished.
//!
//! The names are those that the author of that operation knew, so a concurrent renaming doesn't
//! change them.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{EnvelopeId, MemberId};

use super::PendingOperation;
use crate::control::{FixedNames, fold::FoldedReview, op::RenameTarget};

impl PendingOperation<'_> {
    /// Returns the names and titles of `review`, as the author of this operation knew them.
    pub(super) fn known_names(&self, review: &FoldedReview) -> Option<FixedNames> {
        let assessment = self.control.assessments.get(&review.assessment)?;
        let title = |of, current: &str| self.name_known_to(self.id, of, current);
        Some(FixedNames {
            people: self.people_known_to(self.id),
            titles: [
                title(RenameTarget::Workspace, &self.control.name),
                title(RenameTarget::Assessment(assessment.id), &assessment.title),
                title(RenameTarget::Scope(assessment.id), &assessment.scope),
                title(RenameTarget::Review(review.id), &review.title),
            ],
        })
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
