//! The conflicts that the user may see, and those that stay hidden from them.

use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_scoring::answer::AnswerVersion;

use crate::{
    control::ReviewState,
    document::{ConflictContent, ConflictingValue},
    snapshot::{
        LaneAccess, LaneView, Review, Workspace,
        conflict::{Conflict, ConflictSubject, ConflictingField, FixedConflict},
    },
};

impl Workspace {
    /// Returns every conflict that this device can read and that can still be resolved. Those that the user may resolve
    /// come first.
    ///
    /// Conflicts in answers can be resolved until the reveal, and conflicts in agreed answers until the closing.
    ///
    /// In a blind review, other members' answers are left out even if this device can decrypt them. Answers
    /// of guests are included for facilitators and owners.
    pub fn conflicts(&self) -> Vec<Conflict> {
        let mut reviews: Vec<&Review> = self.reviews.values().map(AsRef::as_ref).collect();
        reviews.retain(|it| it.state != ReviewState::Closed);
        reviews.sort_by_key(|it| std::cmp::Reverse((it.ordinal, it.id)));
        let mut out: Vec<Conflict> =
            reviews.into_iter().flat_map(|it| self.conflicts_in(it)).collect();
        out.sort_by_key(|it| self.may(it.permission()).is_err());
        out
    }

    /// Returns the conflict in the answer of `member` to `question`, if it is one of [`Self::conflicts`].
    pub fn answer_conflict(
        &self,
        review: ReviewId,
        member: MemberId,
        question: &NodeId,
    ) -> Option<Conflict> {
        let subjects = [ConflictSubject::Answer(member), ConflictSubject::GuestAnswer(member)];
        let mut conflicts = self.conflicts_in(self.reviews.get(&review)?).into_iter();
        conflicts.find(|it| it.question == *question && subjects.contains(&it.subject))
    }

    /// Returns the other members whose own devices wrote conflicting answers in a blind review, each with the
    /// review.
    ///
    /// [`Self::conflicts`] leaves these out, because the answers are hidden until the reveal. Only those members can
    /// resolve them.
    pub fn hidden_conflicts(&self) -> Vec<(ReviewId, MemberId)> {
        let open = self.reviews.values().filter(|it| it.state == ReviewState::Open);
        let blind = open.filter(|it| it.is_secret());
        let all = blind.flat_map(|review| {
            review.members_with_conflicts().into_iter().map(|member| (review.id, member))
        });
        all.filter(|(_, it)| Some(*it) != self.me && !self.may_record_for(*it)).collect()
    }

    /// Returns the conflicts in members' answers that a reveal has frozen.
    ///
    /// Only an agreed answer can still settle such a question. Questions that have one are left out.
    pub fn fixed_conflicts(&self) -> Vec<FixedConflict> {
        let revealed = self.reviews.values().filter(|it| it.state == ReviewState::Revealed);
        let lanes = revealed.flat_map(|review| review.lanes.values().map(move |it| (review, it)));
        let conflicts = lanes.map(|(review, lane)| {
            let agreed = &review.dossier.agreed;
            let questions = lane
                .counted
                .iter()
                .filter(|(question, state)| state.is_conflict() && !agreed.contains_key(*question));
            let questions = questions.map(|(question, _)| question.clone()).collect();
            FixedConflict { review: review.id, member: lane.member, questions }
        });
        conflicts.filter(|it| !it.questions.is_empty()).collect()
    }

    fn conflicts_in(&self, review: &Review) -> Vec<Conflict> {
        let mut conflicts = Vec::new();
        let mut add = |question: &NodeId, subject, values| {
            let question = question.clone();
            conflicts.push(Conflict { review: review.id, question, subject, values });
        };
        let is_shown = |lane: &&LaneView| match lane.access {
            LaneAccess::Mine => true,
            LaneAccess::Readable => !review.is_secret() || self.may_record_for(lane.member),
            LaneAccess::Sealed => false,
        };
        let lanes = review.lanes.values().filter(|_| review.state == ReviewState::Open);
        for lane in lanes.filter(is_shown) {
            let member = lane.member;
            let subject = if self.is_guest(member) {
                ConflictSubject::GuestAnswer(member)
            } else {
                ConflictSubject::Answer(member)
            };
            for (question, state) in lane.answers.iter().filter(|(_, it)| it.is_conflict()) {
                let all = std::iter::once(&state.now).chain(&state.conflicting_values);
                let values = all.map(|it| ConflictingValue::of_answer(member, it)).collect();
                add(question, subject, values);
            }
        }
        for (question, values) in &review.dossier.conflicts {
            add(question, ConflictSubject::Agreed, values.clone());
        }
        conflicts
    }

    /// Returns every field of an action that was set to different values concurrently.
    pub fn conflicting_fields(&self) -> Vec<ConflictingField> {
        let plans = self.plans.iter();
        let actions = plans.flat_map(|(at, plan)| plan.actions.values().map(|it| (*at, it)));
        let fields = actions.flat_map(|(assessment, action)| {
            action.conflicts.iter().map(move |(field, values)| ConflictingField {
                assessment,
                action: action.id,
                title: action.title.clone(),
                field: *field,
                values: values.clone(),
            })
        });
        fields.collect()
    }
}

impl ConflictingValue {
    /// Returns an answer of `member`, which another member may have recorded.
    fn of_answer(member: MemberId, version: &AnswerVersion) -> Self {
        let recording = version.answer.as_ref().and_then(|it| it.recording);
        Self {
            content: ConflictContent::Answer(version.answer.as_deref().cloned()),
            by: Some(recording.map_or(member, |it| it.by)),
            device: version.device,
            at: version.at,
        }
    }
}
