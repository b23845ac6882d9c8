//! View of one lane: the answers that this device can read, those that count, and problems with
//! them.
//!
//! Until the reveal or the closing, the current answers count. Then the heads of the lane are
//! *pinned*: the answers as of these heads count, and later ones are *late*. A lane is *sealed* if
//! this device lacks its key.

use std::{
    cell::LazyCell,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{DeviceId, EditId, MemberId, NodeId, ReviewId, StreamId},
    map_diff,
    time::Timestamp,
};
use muster_scoring::answer::{Answer, AnswerState};

use super::{documents::PresentEdits, review::ReviewSource};
use crate::{
    control::{
        ReviewAlarm, Visibility,
        fold::{FoldedLane, FoldedReview},
    },
    document::{AnswerFreeText, Lane},
    snapshot::{LaneAccess, LaneView},
};

#[derive(Debug, Clone)]
pub(super) struct CachedLane {
    pub(super) view: LaneView,
    /// The heads that count here; none where nothing counts.
    pub(super) heads: Vec<EditId>,
    /// Whether some answers that count can't be read here.
    pub(super) is_incomplete: bool,
    pub(super) summary: AnswerSummary,
    cache_key: LaneCacheKey,
}

/// Facts about the counted answers of a lane. They spare reading every lane when one of them
/// changes.
#[derive(Debug, Clone)]
pub(super) struct AnswerSummary {
    pub(super) last_answered: Option<Timestamp>,
    /// Devices that took an answer back.
    pub(super) withdrawn_on: BTreeSet<DeviceId>,
    /// Questions for which the member's devices chose different levels.
    pub(super) conflicts: Vec<NodeId>,
}

impl AnswerSummary {
    fn of(lane: &LaneView) -> Self {
        let withdrawn = lane.counted.values().filter(|it| it.now.answer.is_none());
        let conflicts = lane.counted.iter().filter(|(_, it)| it.is_level_conflict());
        Self {
            last_answered: lane.counted.values().map(|it| it.now.at).max(),
            withdrawn_on: withdrawn.filter_map(|it| it.now.device).collect(),
            conflicts: conflicts.map(|(question, _)| question.clone()).collect(),
        }
    }
}

/// Cache key of a lane's view: equal keys mean equal views.
#[derive(Debug, Clone, PartialEq, Eq)]
struct LaneCacheKey {
    revision: u64,
    free_text: AnswerFreeText,
    access: LaneAccess,
    /// Entries of the control history about the lane.
    folded: Option<Arc<FoldedLane>>,
    /// Whether the reveal or the closing has pinned the edits that count.
    is_pinned: bool,
}

impl LaneCacheKey {
    fn new(source: &ReviewSource<'_>, folded: &FoldedReview, member: MemberId) -> Self {
        Self {
            revision: source.documents.revision(StreamId::lane(folded.id, member)),
            free_text: source.free_text.of_lane(folded.id, member),
            access: lane_access(source, folded, member),
            folded: folded.lanes.get(&member).cloned(),
            is_pinned: folded.is_pinned(),
        }
    }

    fn has_same_answers(&self, other: &Self) -> bool {
        self.revision == other.revision
            && self.access == other.access
            && self.free_text == other.free_text
    }
}

impl CachedLane {
    /// Returns whether nothing about the lane has changed since this view was built.
    pub(super) fn is_current(&self, source: &ReviewSource<'_>, folded: &FoldedReview) -> bool {
        self.cache_key == LaneCacheKey::new(source, folded, self.view.member)
    }

    /// Returns this view for another copy of the same document, which has `revision`.
    pub(super) fn for_revision(&self, revision: u64) -> Self {
        let mut lane = self.clone();
        lane.cache_key.revision = revision;
        lane
    }

    /// Builds the view of the lane of `member`. It shares the answers of `previous` if they are
    /// unchanged.
    pub(super) fn new(
        source: &ReviewSource<'_>,
        folded: &FoldedReview,
        member: MemberId,
        previous: Option<&Self>,
    ) -> Self {
        let cache_key = LaneCacheKey::new(source, folded, member);
        let folded_lane = cache_key.folded.as_deref();
        let is_sealed = cache_key.access == LaneAccess::Sealed;
        let stream = StreamId::lane(folded.id, member);
        // A submission or reveal alone doesn't need the document.
        let document =
            LazyCell::new(|| if is_sealed { None } else { source.documents.read_document(stream) });
        let lane = || document.as_deref().map(Lane);
        let lane_heads = if is_sealed { Vec::new() } else { source.documents.heads(stream) };
        let PresentEdits { heads, is_partial: is_incomplete } =
            counted_edits(source, folded, member, cache_key.access);
        let answers = match previous.filter(|it| it.cache_key.has_same_answers(&cache_key)) {
            Some(previous) => Arc::clone(&previous.view.answers),
            None => lane().map_or_default(|it| Arc::new(cache_key.free_text.answers(it))),
        };
        // Usually nothing was written after the edits that count.
        let earlier = (heads != lane_heads)
            .then(lane)
            .flatten()
            .map(|it| cache_key.free_text.answers_at(it, &heads, &answers));
        let counted = earlier.map_or_else(|| Arc::clone(&answers), Arc::new);
        let late_questions =
            if is_incomplete { BTreeSet::new() } else { late_changes(&answers, &counted) };
        let not_received = (is_incomplete && !is_sealed).then_some(ReviewAlarm::NotReceived);
        let view = LaneView {
            member,
            access: cache_key.access,
            submitted: folded_lane.and_then(FoldedLane::last_submission),
            notes: if is_sealed {
                BTreeMap::new()
            } else {
                cache_key.free_text.notes_without_level(&answers)
            },
            answers,
            counted,
            late: late_questions,
            alarm: folded_lane.and_then(|it| it.alarm).or(not_received),
            drafts: None,
        };
        Self { summary: AnswerSummary::of(&view), view, heads, is_incomplete, cache_key }
    }
}

fn counted_edits(
    source: &ReviewSource<'_>,
    folded: &FoldedReview,
    member: MemberId,
    access: LaneAccess,
) -> PresentEdits {
    if access == LaneAccess::Sealed {
        PresentEdits {
            heads: Vec::new(),
            is_partial: may_count(folded, folded.lanes.get(&member).map(AsRef::as_ref)),
        }
    } else if folded.is_pinned() {
        pinned_edits(source, folded.id, member)
    } else {
        PresentEdits {
            heads: source.documents.heads(StreamId::lane(folded.id, member)),
            is_partial: false,
        }
    }
}

/// Returns the edits that the reveal or the closing pinned, as far as they are here.
pub(super) fn pinned_edits(
    source: &ReviewSource<'_>,
    review: ReviewId,
    member: MemberId,
) -> PresentEdits {
    let folded = source.control.reviews.get(&review).and_then(|it| it.lanes.get(&member));
    let heads = folded.and_then(|it| it.pinned.clone()).unwrap_or_default();
    // In a large review many members submit nothing.
    if heads.is_empty() {
        return PresentEdits::default();
    }
    source.documents.present_edits(StreamId::lane(review, member), &heads)
}

fn lane_access(source: &ReviewSource<'_>, folded: &FoldedReview, member: MemberId) -> LaneAccess {
    let mine = source.me == Some(member);
    let has_announced_key = folded.lanes.get(&member).is_some_and(|it| !it.keys.is_empty());
    let readable = if has_announced_key {
        (source.readable)(folded.id, member)
    } else {
        // The member has announced no key, so nothing is written yet. Predict whether this device
        // will get the key.
        mine || folded.visibility(source.my_role()) != Visibility::OwnOnly
    };
    match (readable, mine) {
        (true, true) => LaneAccess::Mine,
        (true, false) => LaneAccess::Readable,
        (false, _) => LaneAccess::Sealed,
    }
}

/// Returns whether the answers in a sealed lane count, or may count after the reveal.
fn may_count(folded: &FoldedReview, lane: Option<&FoldedLane>) -> bool {
    let Some(lane) = lane else { return false };
    if folded.is_pinned() {
        lane.pinned.as_ref().is_some_and(|it| !it.is_empty())
    } else {
        !lane.keys.is_empty()
    }
}

/// Returns the questions whose `current` answer differs from the `counted` one.
fn late_changes(
    current: &BTreeMap<NodeId, AnswerState>,
    counted: &BTreeMap<NodeId, AnswerState>,
) -> BTreeSet<NodeId> {
    let differs = |current: Option<&AnswerState>, counted: Option<&AnswerState>| {
        current != counted && current_answers(current) != current_answers(counted)
    };
    map_diff::differing_keys(current, counted, differs).cloned().collect()
}

/// Returns the current answers regardless of author and time; empty if they were cleared.
fn current_answers(state: Option<&AnswerState>) -> Vec<Option<&Answer>> {
    let Some(state) = state else { return Vec::new() };
    let values = std::iter::once(&state.now).chain(&state.conflicting_values);
    let all: Vec<Option<&Answer>> = values.map(|it| it.answer.as_deref()).collect();
    if all.iter().all(Option::is_none) { Vec::new() } else { all }
}
