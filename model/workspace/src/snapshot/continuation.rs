//! Continuing in a new workspace: the parts that are taken along, and the origin of a review that
//! was.

use muster_base::ids::MemberId;
use muster_scoring::{
    answer::{
        judgement::{JudgementKey, JudgementValue, ReviewOrigin},
        setting::AuthoredSetting,
    },
    score::result_mark,
};
use serde::Serialize;

use super::{Phase, Review, Workspace};
use crate::control::Assessment;

/// Reason why a review isn't taken along.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum LeftBehind {
    /// It isn't finished.
    Unfinished,
    /// This device can't compute its result.
    Incomplete,
}

/// The parts of a workspace that a new one takes along.
#[derive(Debug, Default)]
pub struct Continuation<'a> {
    /// The assessments of `reviews`, and the latest of each series. Each comes with its plan.
    pub assessments: Vec<&'a Assessment>,
    /// Reviews, oldest first.
    pub reviews: Vec<&'a Review>,
    pub left_behind: Vec<(&'a Review, LeftBehind)>,
}

impl Workspace {
    /// Returns the parts that a new workspace takes along. It needs no role, because every member
    /// reads them.
    pub fn continuation(&self) -> Continuation<'_> {
        let mut all: Vec<&Review> = self.reviews.values().map(AsRef::as_ref).collect();
        all.sort_by_key(|it| (it.as_of, it.ordinal));
        let mut taken = Continuation::default();
        for review in all {
            if review.phase() != Phase::Finished {
                taken.left_behind.push((review, LeftBehind::Unfinished));
            } else if !review.has_complete_result() {
                taken.left_behind.push((review, LeftBehind::Incomplete));
            } else {
                taken.reviews.push(review);
            }
        }
        for it in self.assessments.values() {
            let has_review = taken.reviews.iter().any(|review| review.assessment == it.id);
            if self.frameworks.contains_key(&it.framework)
                && (has_review || self.successor(it).is_none())
            {
                taken.assessments.push(it);
            }
        }
        taken
    }

    /// Returns whether `other` has a copy of the latest review that can be taken along from here.
    pub fn is_continued_in(&self, other: &Self) -> bool {
        let Some(latest) = self.continuation().reviews.pop() else { return false };
        let mut origins = other.reviews.values().filter_map(|it| it.origin());
        self.id != other.id && origins.any(|it| it.fingerprint == latest.fingerprint)
    }

    /// Returns whether the review before `review` is a copy, and `guest` answered its original on
    /// their own device.
    pub fn used_muster_before(&self, review: &Review, guest: MemberId) -> bool {
        let copy =
            self.review_before(review).filter(|it| !it.is_imported() && it.origin().is_some());
        let Some(lane) = copy.and_then(|it| it.lanes.get(&guest)) else { return false };
        lane.answers
            .values()
            .filter_map(|it| it.now.answer.as_ref())
            .any(|it| it.recording.is_none())
    }

    /// Returns the origin for a copy of `review`, with this workspace's member ids. A copy passes
    /// its own origin on, unless it was signed here.
    pub fn origin_for_copy(&self, review: &Review) -> Option<ReviewOrigin> {
        let signatures = self.sign_off(review.id).into_iter().flat_map(|it| &it.signatures);
        // A copy has no marks, so it names only those who signed on a device that no other member
        // could hold.
        let signatures = signatures.filter(|signature| {
            signature.is_valid()
                && !signature.outdated
                && self.marks.get(&signature.device).is_none_or(|it| it.other_holder().is_none())
        });
        let decided = review.dossier.decided.iter().filter_map(|question| {
            let (_, by, at) = review.dossier.agreed.get(question)?.first()?;
            Some((question.clone(), (*by, *at)))
        });
        let own = ReviewOrigin {
            workspace: self.name.clone(),
            fingerprint: review.fingerprint.clone(),
            result: result_mark(review.result.as_ref()?),
            signers: signatures.map(|it| (it.by, it.at)).collect(),
            roles: review.inputs.as_ref()?.roles.clone(),
            decided: decided.collect(),
        };
        Some(match review.origin() {
            Some(first) if own.signers.is_empty() => {
                ReviewOrigin { roles: own.roles, decided: own.decided, ..first.clone() }
            }
            Some(_) | None => own,
        })
    }
}

impl Review {
    /// Returns the entry that marks the review as a copy, with the member who made the copy.
    pub fn origin_entry(&self) -> Option<&AuthoredSetting<JudgementValue>> {
        self.date?;
        Some(&self.settings.judgement.get(&JudgementKey::Origin)?.now)
    }

    /// Returns the origin of a review that was copied from another workspace.
    pub fn origin(&self) -> Option<&ReviewOrigin> {
        let JudgementValue::Origin(it) = self.origin_entry()?.value.as_ref()? else { return None };
        Some(it)
    }

    /// Returns whether this is a copy whose tier or scores aren't those of its original.
    pub fn differs_from_original(&self) -> bool {
        let both = self.origin().zip(self.result.as_ref());
        !self.is_partial() && both.is_some_and(|(origin, it)| origin.result != result_mark(it))
    }

    /// Gives the agreed answers that were written with a copy their original authors and times.
    pub(super) fn restore_deciders(&mut self) {
        let Some((origin, entry)) = self.origin().zip(self.origin_entry()) else { return };
        let copied = (entry.by, entry.at);
        for (question, original) in origin.decided.clone() {
            for (_, by, at) in self.dossier.agreed.get_mut(&question).into_iter().flatten() {
                if (*by, *at) == copied {
                    (*by, *at) = original;
                }
            }
        }
    }
}
