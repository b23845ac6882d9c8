//! The snapshot without what its audience may not see.
//!
//! A respondent's snapshot never holds other people's answers to a secret review. A facilitator's
//! does, and two audiences must not get them: the facilitator, until they have sent their own
//! answers or decide to read early, and the readers of a file. [`Visible`] takes these answers out,
//! with everything that was computed from them. A view that ignores secrecy therefore has nothing
//! to disclose. It asks [`Workspace::reading`] only to explain what is missing.

mod interviews;

use std::{collections::BTreeMap, fmt, ops::Deref, sync::Arc};

use muster_base::{
    derived::DerivedValue,
    ids::{EditId, MemberId, NodeId, ReviewId},
};
use muster_scoring::{
    answer::{
        Answer, AnswerState, AnswerValue, AnswerVersion,
        evidence::{Evidence, FileRef},
    },
    score,
};

use super::{
    LaneAccess, LaneView, Phase, QuestionHistory, Review, ReviewContent, Workspace, collect_answers,
};
use crate::control::Visibility;
pub use interviews::{for_respondent, has_private_text, is_from_interview, lacks_free_text};

/// Reason why other people's answers are missing from a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Seal {
    /// The user hasn't sent their own answers, which those of others could influence.
    /// [`Visible::read_early`] lifts it.
    AnswerFirst,
    /// Only the reveal lifts it.
    UntilReveal,
}

/// Terms on which the user reads other people's answers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reading {
    /// The answers are no secret.
    Shared,
    /// Before the reveal, as a facilitator. They stay out of files.
    Early,
}

/// A snapshot without what its audience may not see. It dereferences to that part; comparing and
/// printing see no more.
#[derive(Clone)]
pub struct Visible {
    shown: Arc<Workspace>,
    unredacted: Arc<Workspace>,
}

impl Visible {
    /// Returns what this device's member may see.
    ///
    /// A review with [`Seal::AnswerFirst`] has the result of the user's own answers. Other members'
    /// answers are empty texts, so that progress can still be counted. Guests keep theirs, because
    /// the user records and corrects them.
    pub fn for_user(snapshot: Arc<Workspace>) -> Self {
        let mut shown = Arc::clone(&snapshot);
        for review in snapshot.reviews.values().filter(|it| should_answer_first(&snapshot, it)) {
            let mut review = without_result(review, Seal::AnswerFirst);
            for lane in review.lanes.values_mut() {
                if lane.access != LaneAccess::Mine && !snapshot.is_guest(lane.member) {
                    lane.answers = without_content(&lane.answers);
                    lane.counted = without_content(&lane.counted);
                    lane.notes.clear();
                }
            }
            if let Some((framework, inputs)) =
                snapshot.framework_of(&review).zip(review.inputs.clone())
            {
                let result = Arc::new(score::score_review(framework, &inputs));
                review.set_result(framework, inputs, result);
            }
            Arc::make_mut(&mut shown).reviews.insert(review.id, Arc::new(review));
        }
        Self { shown, unredacted: snapshot }
    }

    /// Returns what the readers of a file may see. A secret review has only the user's answers and
    /// no result, unless it is [private](super::ReviewContent::is_private). The rest is dropped, so
    /// reading early doesn't bring it back. No file has the notes of an interview.
    pub fn for_others(workspace: Workspace) -> Self {
        let mut workspace = workspace.without_interview_notes();
        for review in workspace.reviews.values_mut().filter(|it| it.hides_answers()) {
            let mut redacted = without_result(review, Seal::UntilReveal);
            for lane in redacted.lanes.values_mut().filter(|it| it.access != LaneAccess::Mine) {
                lane.access = LaneAccess::Sealed;
                lane.answers = Arc::default();
                lane.counted = Arc::default();
                lane.late.clear();
                lane.notes.clear();
            }
            for (agreement, ..) in redacted.dossier.agreed.values_mut().flatten() {
                agreement.based_on.clear();
            }
            *review = Arc::new(redacted);
        }
        let shown = Arc::new(workspace);
        Self { unredacted: Arc::clone(&shown), shown }
    }

    /// Lifts [`Seal::AnswerFirst`] from the reviews that the user has decided to read.
    #[must_use]
    pub fn read_early(&self, is_chosen: impl Fn(ReviewId) -> bool) -> Self {
        let mut opened = self.clone();
        for review in self.withheld_reviews().filter(|it| is_chosen(it.id)) {
            Arc::make_mut(&mut opened.shown).reviews.insert(review.id, Arc::clone(review));
        }
        opened
    }

    /// Replaces the visible part by a copy of it with other names, or in another language.
    #[must_use]
    pub fn reworded(&self, shown: Workspace) -> Self {
        Self { shown: Arc::new(shown), unredacted: Arc::clone(&self.unredacted) }
    }

    /// Returns the whole snapshot, for the node's cache. A test forbids the call under `app`.
    pub fn unredacted(&self) -> &Arc<Workspace> {
        &self.unredacted
    }

    /// Returns the originals of the reviews that were redacted.
    fn withheld_reviews(&self) -> impl Iterator<Item = &Arc<Review>> {
        let redacted = self.shown.reviews.values().filter(|it| it.withheld.is_some());
        redacted.filter_map(|it| self.unredacted.reviews.get(&it.id))
    }
}

impl Deref for Visible {
    type Target = Arc<Workspace>;

    fn deref(&self) -> &Arc<Workspace> {
        &self.shown
    }
}

impl PartialEq for Visible {
    fn eq(&self, other: &Self) -> bool {
        self.shown == other.shown
    }
}

impl fmt::Debug for Visible {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.shown, f)
    }
}

/// Returns whether the user could read other people's answers before sending their own.
fn should_answer_first(workspace: &Workspace, review: &Review) -> bool {
    let Some(me) = workspace.me else { return false };
    let is_early = review.hides_answers() && workspace.visibility(review) == Visibility::Early;
    let is_asked = review.assignments.get(&me).is_some_and(|it| !it.is_empty());
    let has_submitted = || review.lanes.get(&me).is_some_and(|it| it.submitted.is_some());
    let has_answers = |it: &LaneView| {
        it.access == LaneAccess::Readable && !(it.answers.is_empty() && it.notes.is_empty())
    };
    is_early
        && review.phase() == Phase::Collecting
        && is_asked
        && !has_submitted()
        && review.lanes.values().any(has_answers)
}

/// Returns `review` without anything that was computed from other people's answers. Its lanes are
/// unchanged.
fn without_result(review: &Review, seal: Seal) -> Review {
    let mut own = review.lanes.clone();
    own.retain(|_, it| it.access == LaneAccess::Mine);
    let mut inputs = review.inputs.clone();
    if let Some(inputs) = inputs.as_mut().map(Arc::make_mut) {
        inputs.answers = collect_answers(&own);
        inputs.conflicts.retain(|id| {
            own.values().any(|it| it.counted.get(id).is_some_and(AnswerState::is_conflict))
        });
    }
    let content = ReviewContent {
        inputs,
        result: None,
        recalculation: None,
        disagreements: DerivedValue::default(),
        firmness: DerivedValue::default(),
        inputs_hash: String::new(),
        fingerprint: String::new(),
        ..ReviewContent::clone(review)
    };
    Review { withheld: Some(seal), content: content.into(), ..review.clone() }
}

/// Keeps only which questions were answered, when and where, and whether there is a conflict.
fn without_content(answers: &BTreeMap<NodeId, AnswerState>) -> Arc<BTreeMap<NodeId, AnswerState>> {
    let empty = Arc::new(Answer::new(AnswerValue::Text(String::new())));
    let redact = |state: &AnswerState| {
        let version = |is_given: bool| AnswerVersion {
            answer: is_given.then(|| Arc::clone(&empty)),
            device: state.now.device,
            at: state.now.at,
            // The id of an edit is a hash of its content.
            change: EditId::from_bytes([0; 32]),
            level: None,
            is_confidential: false,
        };
        let is_given = state.now.answer.is_some();
        let rival = state.is_conflict().then(|| version(!is_given));
        AnswerState { now: version(is_given), conflicting_values: rival.into_iter().collect() }
    };
    Arc::new(answers.iter().map(|(question, it)| (question.clone(), redact(it))).collect())
}

impl Workspace {
    /// Returns the terms on which `review` holds other people's answers.
    ///
    /// # Errors
    ///
    /// Returns the reason why it lacks them. Its result is then not that of the group.
    pub fn reading(&self, review: &Review) -> Result<Reading, Seal> {
        match review.withheld {
            Some(seal) => Err(seal),
            None if !review.hides_answers() => Ok(Reading::Shared),
            None if review.sealed || !self.shows_result(review) => Err(Seal::UntilReveal),
            None => Ok(Reading::Early),
        }
    }

    /// Returns whether the number of answers in `lane` is shown. A count gives away no answer, so
    /// every member who may read the lane sees it, even before they have submitted.
    pub fn shows_progress(&self, review: &Review, lane: &LaneView) -> bool {
        if self.me == Some(lane.member) {
            return !self.has_sealed_answers(review.id);
        }
        lane.access != LaneAccess::Sealed && self.visibility(review) != Visibility::OwnOnly
    }
}

impl Review {
    /// Returns the review as a source of text that all members will read, such as a suggested
    /// action.
    ///
    /// # Errors
    ///
    /// Fails while the answers are secret, also for a user who reads them early.
    pub fn shareable(&self) -> Result<&Self, Seal> {
        if self.hides_answers() { Err(Seal::UntilReveal) } else { Ok(self) }
    }

    /// Returns the fingerprint that other devices may be told. A secret review has none, because a
    /// member could test guesses of its answers or its tier against it. Nor has a result that lacks
    /// answers.
    pub fn shared_fingerprint(&self) -> Option<&str> {
        let is_shared = !self.is_secret() && !self.is_partial() && !self.fingerprint.is_empty();
        is_shared.then_some(&self.fingerprint)
    }

    /// Returns whether the result lacks answers that count, because they can't be decrypted or are
    /// withheld.
    pub fn is_partial(&self) -> bool {
        self.sealed || self.withheld.is_some()
    }

    /// Returns the answers to `question` that count, with their free text.
    /// [`inputs`](super::ReviewContent::inputs) has only their levels.
    pub fn answers_with_free_text(&self, question: &NodeId) -> Vec<(MemberId, &Answer)> {
        self.scored_lanes()
            .filter_map(|it| Some((it.member, it.counted.get(question)?.now.answer.as_deref()?)))
            .collect()
    }

    /// Returns the lanes that the result is computed from.
    pub fn scored_lanes(&self) -> impl Iterator<Item = &LaneView> {
        self.lanes.values().filter(|it| self.withheld.is_none() || it.access == LaneAccess::Mine)
    }
}

impl LaneView {
    /// Returns the files of all current, counted and conflicting answers. A file may come several
    /// times.
    pub fn files(&self) -> impl Iterator<Item = FileRef> {
        let states = self.answers.values().chain(self.counted.values());
        let versions = states.flat_map(|it| std::iter::once(&it.now).chain(&it.conflicting_values));
        let evidence = versions.filter_map(|it| it.answer.as_ref()).flat_map(|it| &it.evidence);
        evidence.filter_map(Evidence::file_ref)
    }
}

impl QuestionHistory {
    /// Takes out the answers that are withheld from `review` in the snapshot `seen`.
    #[must_use]
    pub fn redacted(mut self, seen: &Workspace, review: ReviewId) -> Self {
        if seen.reviews.get(&review).is_none_or(|it| it.withheld.is_some()) {
            self.lanes.retain(|(member, _)| seen.me == Some(*member));
        }
        for (member, answers) in &mut self.lanes {
            if seen.me == Some(*member) || seen.may_record_for(*member) {
                continue;
            }
            // Others see the answer that counts, and a late one that may take its place.
            let late = answers.pop_if(|it| it.is_late);
            answers.retain(|it| it.counts && it.value.answer.is_some());
            answers.extend(late);
        }
        self.lanes.retain(|(_, it)| !it.is_empty());
        self
    }
}
