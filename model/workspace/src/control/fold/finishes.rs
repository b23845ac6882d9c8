//! Finishes of a review, and the corrections that reopen it.
//!
//! A *finish* lists what counts. Operations that it hadn't seen take effect as usual, but at the
//! end of a reading the list replaces their pins and assignments. So nothing concurrent changes a
//! finished result.
//!
//! A finish *stands* until another one names it. Concurrent ones all stand, and one of them is
//! shown.
//!
//! Functions with `is_seen` consider only the operations that it accepts, and so answer as one
//! author would have.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{DeviceId, EnvelopeId, MemberId},
    time::Timestamp,
};

use super::state::{ControlState, FoldedReview};
use crate::control::{
    Amendment, Correction, FixedNames, ReviewState,
    op::{Role, SignedState},
};

/// A finish of a review, with its signatures.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FoldedFinish {
    pub op: EnvelopeId,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    /// Seniority of the author.
    pub(super) seniority: usize,
    /// Everything that counts. The snapshot checks its hashes against the answers.
    pub state: SignedState,
    /// The earlier finishes that it names and had seen.
    pub(super) replaces: Vec<EnvelopeId>,
    /// The corrections that led to it, the first one first.
    pub corrections: Vec<Correction>,
    /// Role of each member, as the first finish that knew them had it.
    pub people: BTreeMap<MemberId, Role>,
    /// Names and titles, as the author knew them.
    pub names: Arc<FixedNames>,
    /// The amendments that the author had seen.
    pub(super) amendments: Vec<Amendment>,
    /// A lane that `state` doesn't list as it was pinned when the finish was read. In a fold
    /// without concurrent operations, that proves a false list.
    pub(crate) altered_lane: Option<MemberId>,
    /// Signatures in the order of the history, the author's first.
    pub signatures: Vec<FoldedSignature>,
}

impl FoldedFinish {
    /// Returns a key by which the finish that is shown sorts first.
    pub(crate) fn precedence(
        &self,
        is_seen: &impl Fn(EnvelopeId) -> bool,
    ) -> (Reverse<(usize, usize)>, usize) {
        let signers: BTreeSet<_> =
            self.signatures.iter().filter(|it| is_seen(it.op)).map(|it| it.by).collect();
        (Reverse((self.corrections.len(), signers.len())), self.seniority)
    }
}

/// A signature under the state of a finish.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FoldedSignature {
    pub op: EnvelopeId,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    /// The member who signed.
    pub by: MemberId,
    /// The device whose key made `proof`.
    pub device: DeviceId,
    /// Note by the author; may be empty.
    pub note: String,
    /// The device's signature of the statement; not checked here.
    pub proof: Vec<u8>,
}

/// An operation that reopened a finished review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Reopening {
    pub(super) op: EnvelopeId,
    pub(super) correction: Correction,
    /// The finishes that its author had seen.
    pub(super) finishes: Vec<EnvelopeId>,
    /// The finishes and discards that have seen it.
    pub(super) ended_by: Vec<EnvelopeId>,
}

impl FoldedReview {
    /// Returns the finish whose result is shown; `None` unless the review is finished.
    pub fn finish(&self) -> Option<&FoldedFinish> {
        self.last_finish().filter(|_| self.state == ReviewState::Closed)
    }

    /// Returns the finish that is shown or being corrected.
    pub fn last_finish(&self) -> Option<&FoldedFinish> {
        self.standing_finishes().first().copied()
    }

    /// Returns the finishes that no other one replaces. The latest version comes first, then the
    /// one with the most signers, then that of the most senior author.
    pub fn standing_finishes(&self) -> Vec<&FoldedFinish> {
        self.standing_among(&|_| true)
    }

    pub(super) fn standing_among(
        &self,
        is_seen: &impl Fn(EnvelopeId) -> bool,
    ) -> Vec<&FoldedFinish> {
        let mut finishes: Vec<_> = self.finishes.iter().filter(|it| is_seen(it.op)).collect();
        let replaced: BTreeSet<_> = finishes.iter().flat_map(|it| &it.replaces).collect();
        finishes.retain(|it| !replaced.contains(&it.op));
        finishes.sort_by_cached_key(|it| it.precedence(is_seen));
        finishes
    }

    /// Returns the correction that is under way.
    pub fn open_correction(&self) -> Option<&Correction> {
        self.correction_among(&|_| true)
    }

    /// Returns the first correction of a standing finish that was neither finished nor discarded.
    pub(super) fn correction_among(
        &self,
        is_seen: &impl Fn(EnvelopeId) -> bool,
    ) -> Option<&Correction> {
        let standing = self.standing_among(is_seen);
        let open = self.reopenings.iter().find(|reopening| {
            is_seen(reopening.op)
                && !reopening.ended_by.iter().any(|it| is_seen(*it))
                && standing.iter().any(|it| reopening.finishes.contains(&it.op))
        });
        open.map(|it| &it.correction)
    }

    pub(super) fn is_finished_among(&self, is_seen: &impl Fn(EnvelopeId) -> bool) -> bool {
        self.finishes.iter().any(|it| is_seen(it.op)) && self.correction_among(is_seen).is_none()
    }

    /// Returns the corrections that led to the current version, the first one first.
    pub fn corrections(&self) -> Vec<Correction> {
        let finished = self.last_finish().into_iter().flat_map(|it| &it.corrections);
        finished.chain(self.open_correction()).cloned().collect()
    }

    /// Returns the signatures of all finishes.
    pub fn all_signatures(&self) -> impl Iterator<Item = &FoldedSignature> {
        self.finishes.iter().flat_map(|it| &it.signatures)
    }

    /// Lets exactly that count which `finish` lists.
    pub(super) fn reset_to(&mut self, finish: &FoldedFinish) {
        for lane in self.lanes.values_mut() {
            Arc::make_mut(lane).pinned = None;
        }
        self.assignments.clear();
        self.amendments.clear();
        self.as_of = self.date.map_or(finish.state.day, |it| it.day);
        self.add_listed(finish);
    }

    /// Lets everything count that `finish` lists, too, unless it belongs to no member.
    pub(super) fn add_listed(&mut self, finish: &FoldedFinish) {
        for (member, heads) in
            finish.state.lanes.iter().filter(|&(member, _)| finish.people.contains_key(member))
        {
            self.lane_mut(*member).add_pinned(heads.iter().copied());
        }
        for (member, nodes) in finish
            .state
            .assignments
            .iter()
            .filter(|&(member, _)| finish.people.contains_key(member))
        {
            self.assignments.entry(*member).or_default().extend(nodes.iter().cloned());
        }
        for amendment in &finish.amendments {
            if !self.amendments.contains(amendment) {
                self.amendments.push(*amendment);
            }
        }
    }
}

impl ControlState {
    /// Gives each finished review the content that its finish lists.
    pub(super) fn apply_finishes(&mut self) {
        for review in self.reviews.values_mut() {
            if let Some(finish) = review.finish().cloned() {
                Arc::make_mut(review).reset_to(&finish);
            }
        }
    }
}
