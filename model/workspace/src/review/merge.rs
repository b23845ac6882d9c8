//! Merging a review that two facilitators have started while their devices were apart.
//!
//! Both openings are valid, and only a member's own device can write their answers. So each person
//! copies what they may write into the review that every device shows, which is the later one. The
//! other review is never emptied.

use muster_base::{
    ids::{AssessmentId, MemberId, ReviewId},
    names::is_same_name,
};
use muster_scoring::answer::AnswerVersion;

use super::{
    Assign, GuestSource, ImportReplies, RecordAnswers, RemoveReview, SubmitAnswers, WriteNote,
};
use crate::{
    content::{edit::Edit, free_text::UnclearLine},
    control::Member,
    intent::{Changeset, Intent, IntentContext},
    review::SubmitAfterSaving,
    rights::{Permission, refusal::Refusal},
    snapshot::{LaneAccess, LaneView, Phase, Review, Workspace},
};

/// Copies the user's answers from one review into its twin.
///
/// A facilitator also copies the guests' answers and the assignments,
/// and removes the duplicate unless it [waits](Self::waits_for) for other members or asks one.
/// Their answers may not have arrived yet, so it then stays until collecting ends.
///
/// Of two answers that a person gave to one question, the later one stays. The changeset is empty
/// if nothing is left to do.
///
/// # Errors
///
/// - [`Refusal::NoReview`] if the two aren't [duplicates](Workspace::duplicate_reviews)
/// - the refusals of [`RecordAnswers`]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MergeReviews {
    pub duplicate: ReviewId,
    pub kept: ReviewId,
}

impl Workspace {
    /// Returns each collecting review that was opened again with the same title, questions and
    /// secrecy.
    pub fn duplicate_reviews(&self) -> Vec<MergeReviews> {
        let open = || self.reviews.values().filter(|it| it.phase() == Phase::Collecting);
        let pairs = open().filter_map(|duplicate| {
            let twins = open().filter(|it| {
                it.secrecy == duplicate.secrecy
                    && self.repeats(it, duplicate.assessment, &duplicate.title)
            });
            let kept = twins.max_by_key(|it| (it.ordinal, it.id))?.id;
            (kept != duplicate.id).then_some(MergeReviews { duplicate: duplicate.id, kept })
        });
        pairs.collect()
    }

    /// Returns the review that takes the place of `id`, if that is a duplicate or was removed;
    /// otherwise `id`.
    pub fn replacement_of(&self, id: ReviewId) -> ReviewId {
        if let Some(merge) = self.duplicate_reviews().into_iter().find(|it| it.duplicate == id) {
            return merge.kept;
        }
        let Some(removed) = self.removed_reviews.get(&id) else { return id };
        let twins =
            self.reviews.values().filter(|it| self.repeats(it, removed.assessment, &removed.title));
        twins.max_by_key(|it| it.ordinal).map_or(id, |it| it.id)
    }

    /// Returns whether `review` has `title`, and the series and questions of `assessment`. Two
    /// devices that move to a new edition each create an assessment for it.
    pub(crate) fn repeats(&self, review: &Review, assessment: AssessmentId, title: &str) -> bool {
        let both = self.assessments.get(&review.assessment).zip(self.assessments.get(&assessment));
        is_same_name(&review.title, title)
            && both.is_some_and(|(one, other)| {
                one.framework == other.framework && self.is_same_series(one, other)
            })
    }
}

impl MergeReviews {
    /// Returns the other members who have begun to answer in the duplicate, and haven't sent
    /// answers in the kept review.
    pub fn waits_for(self, workspace: &Workspace) -> Vec<MemberId> {
        let (Ok(duplicate), Ok(kept)) =
            (workspace.review(self.duplicate), workspace.review(self.kept))
        else {
            return Vec::new();
        };
        let is_awaited = |member: &MemberId| {
            workspace.members.get(member).is_some_and(Member::may_answer)
                && duplicate.lanes.get(member).is_some_and(|it| !self.can_copy(workspace, it))
                && kept.lanes.get(member).is_none_or(|it| it.submitted.is_none())
        };
        duplicate.respondents().into_iter().map(|it| it.member).filter(is_awaited).collect()
    }

    /// Returns whether the duplicate has questions for another member with a device.
    fn asks_colleague(self, workspace: &Workspace) -> bool {
        let Ok(duplicate) = workspace.review(self.duplicate) else { return false };
        workspace.members.values().any(|member| {
            let has_questions =
                duplicate.assignments.is_empty() || duplicate.assignments.contains_key(&member.id);
            has_questions && member.may_answer() && !member.guest && workspace.me != Some(member.id)
        })
    }

    /// Returns the removal of the duplicates of `review` that have no answers left to copy, for the
    /// end of collecting.
    pub(super) fn remove_merged(context: &IntentContext<'_>, review: ReviewId) -> Vec<Edit> {
        let workspace = context.workspace;
        let only_removes = |changes: Changeset| {
            changes.into_edits().iter().all(|it| matches!(it, Edit::RemoveReview(_)))
        };
        let mut merges = workspace.duplicate_reviews();
        merges.retain(|merge| {
            merge.kept == review
                && workspace.may(Permission::RemoveReview(merge.duplicate)).is_ok()
                && merge.waits_for(workspace).is_empty()
                && merge.prepare(context).is_ok_and(only_removes)
        });
        merges.into_iter().map(|it| Edit::RemoveReview(it.duplicate)).collect()
    }

    fn can_copy(self, workspace: &Workspace, lane: &LaneView) -> bool {
        let is_own = workspace.me == Some(lane.member);
        let guest = (!is_own).then_some(lane.member);
        lane.access != LaneAccess::Sealed
            && !(is_own && workspace.has_sealed_answers(self.duplicate))
            && workspace.may(Permission::Answer(self.kept, guest)).is_ok()
    }

    /// Copies the answers and notes of `lane` that the kept review lacks.
    fn copy_lane(self, context: &IntentContext<'_>, lane: &LaneView) -> Result<Changeset, Refusal> {
        let review = self.kept;
        let guest = (context.workspace.me != Some(lane.member)).then_some(lane.member);
        let present = context.workspace.review(review)?.lanes.get(&lane.member);
        let mut copies: Vec<RecordAnswers> = Vec::new();
        for (question, state) in lane.answers.iter() {
            let Some(answer) = state.now.answer.as_deref() else { continue };
            let other = present.and_then(|it| it.answers.get(question));
            if other.is_some_and(|it| !replaces(&state.now, &it.now)) {
                continue;
            }
            let source = guest.map(|it| GuestSource::of_answer(it, Some(answer), context.today));
            let copy = (question.clone(), Some(answer.clone()));
            match copies.iter_mut().find(|it| it.source == source) {
                Some(same) => same.answers.push(copy),
                None => copies.push(RecordAnswers { review, source, answers: vec![copy] }),
            }
        }
        let mut changes = copies.prepare(context)?;
        for (question, text) in &lane.notes {
            if present.is_none_or(|it| {
                !it.notes.contains_key(question) && !it.answers.contains_key(question)
            }) {
                let note =
                    WriteNote { review, guest, question: question.clone(), text: text.clone() };
                changes = changes.then(note.prepare(context)?);
            }
        }
        // Sending again must not send a draft that the person has held back in either review.
        let is_sent = |it: &LaneView| it.submitted.is_some() && it.drafts.is_none();
        if !copies.is_empty()
            && is_sent(lane)
            && present.is_none_or(|it| it.answers.is_empty() || is_sent(it))
        {
            changes =
                changes.then(SubmitAfterSaving(SubmitAnswers { review, guest }).prepare(context)?);
        }
        Ok(changes)
    }

    /// Asks those who have questions only in the duplicate, and moves the unclear lines of replies.
    fn copy_requests(self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let duplicate = workspace.review(self.duplicate)?;
        let kept = workspace.review(self.kept)?;
        let mut assignments = Vec::new();
        // A review without assignments asks everyone already.
        for (member, nodes) in duplicate.assignments.iter().filter(|_| !kept.assignments.is_empty())
        {
            if !nodes.is_empty()
                && !kept.assignments.contains_key(member)
                && workspace.may_be_assigned(*member).is_ok()
            {
                assignments.push(Assign::exactly(kept, *member, nodes.iter().cloned().collect()));
            }
        }
        let lines = duplicate.dossier.unclear_lines.iter().filter(|it| !it.text.is_empty());
        let unclear = lines.flat_map(|line| {
            let settled = UnclearLine { text: String::new(), ..line.clone() };
            [UnclearLine { review: self.kept, ..line.clone() }, settled]
        });
        let lines = ImportReplies { unclear: unclear.collect(), ..ImportReplies::default() };
        Ok(assignments.prepare(context)?.then(lines.prepare(context)?))
    }
}

/// Returns whether `answer` says something else than `other`, and was given later. A guest's answer
/// has its own day.
fn replaces(answer: &AnswerVersion, other: &AnswerVersion) -> bool {
    let both = answer.answer.as_ref().zip(other.answer.as_ref());
    if both.is_some_and(|(one, other)| one.value == other.value && one.note == other.note) {
        return false;
    }
    match both.and_then(|(one, other)| one.recording.zip(other.recording)) {
        Some((one, other)) if one.date != other.date => one.date > other.date,
        Some(_) | None => answer.at > other.at,
    }
}

impl Intent for MergeReviews {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        if !workspace.duplicate_reviews().contains(self) {
            return Err(Refusal::NoReview);
        }
        let duplicate = workspace.review(self.duplicate)?;
        let may_remove = workspace.may(Permission::RemoveReview(self.duplicate)).is_ok();
        let mut changes =
            if may_remove { self.copy_requests(context)? } else { Changeset::default() };
        for lane in duplicate.lanes.values().filter(|it| self.can_copy(workspace, it)) {
            changes = changes.then(self.copy_lane(context, lane)?);
        }
        if may_remove && self.waits_for(workspace).is_empty() && !self.asks_colleague(workspace) {
            changes = changes.then(RemoveReview { review: self.duplicate }.prepare(context)?);
        }
        Ok(changes)
    }
}
