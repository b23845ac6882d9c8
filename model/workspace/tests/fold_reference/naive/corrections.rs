//! Second implementation of the rules: corrected names and due dates, and removed reviews.
//!
//! `index` is the operation being applied. A rule returns `None` if the operation has no effect.

use muster_model::control::op::Role;

use super::{Author, ReferenceFold, Review};
use crate::history::{NamedItem, OpIndex, Operation};

impl ReferenceFold<'_> {
    pub(super) fn apply_correction(
        &mut self,
        index: OpIndex,
        author: Author,
        operation: &Operation,
    ) -> Option<()> {
        match *operation {
            Operation::Rename(item, name) => {
                self.check_rename(index, author, item)?;
                self.names.insert(item, name);
            }
            Operation::SetDue(review, due) => {
                author.require(Role::Facilitator)?;
                let may_change = self.may_change(review, index);
                self.review_unless_removed(index, review).filter(|_| may_change)?.due = due;
            }
            Operation::RemoveReview(review) => {
                author.require(Role::Facilitator)?;
                let knows_signatures = self
                    .reviews
                    .get(&review)?
                    .finishes
                    .iter()
                    .flat_map(|it| &it.signed)
                    .all(|&(signing, _)| self.knew(index, signing));
                let review = self.review_unless_removed(index, review)?;
                if review.removed_by.is_some() || !knows_signatures {
                    return None;
                }
                if !review.is_open() {
                    author.require(Role::Owner)?;
                }
                review.removed_by = Some(index);
            }
            Operation::RestoreReview(review) => {
                author.require(Role::Facilitator)?;
                let review = self.reviews.get_mut(&review)?;
                if !review.is_open() {
                    author.require(Role::Owner)?;
                }
                review.removed_by = None;
            }
            _ => return None,
        }
        Some(())
    }

    /// Returns `None` if the author may not rename the item.
    fn check_rename(&mut self, index: OpIndex, author: Author, item: NamedItem) -> Option<()> {
        match item {
            NamedItem::Workspace => author.require(Role::Owner),
            NamedItem::Person(first) => {
                let is_own = self.person_index(first)? == author.person;
                author.require(if is_own { Role::Observer } else { Role::Facilitator })
            }
            NamedItem::Device(device) => {
                self.people[author.person].devices.contains(&device).then_some(())
            }
            NamedItem::Assessment(assessment) => {
                author.require(Role::Facilitator)?;
                self.assessments.contains(&assessment).then_some(())
            }
            NamedItem::Review(review) => {
                author.require(Role::Facilitator)?;
                self.review_unless_removed(index, review).map(|_| ())
            }
        }
    }

    /// Returns a review, unless the author of the operation knew that it was removed.
    pub(super) fn review_unless_removed(
        &mut self,
        index: OpIndex,
        review: OpIndex,
    ) -> Option<&mut Review> {
        let known = &self.causal_pasts[index];
        let review = self.reviews.get_mut(&review)?;
        let is_known_as_removed = review.removed_by.is_some_and(|it| known.contains(&it));
        (!is_known_as_removed).then_some(review)
    }
}
