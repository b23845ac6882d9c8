//! Recording, correcting and withdrawing the answers of the user or of a guest.

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    time::Date,
};
use muster_scoring::{
    answer::{Answer, AnswerRoute, check::AnswerError, evidence::Evidence},
    framework::Node,
};

use super::ImportReplies;
use crate::{
    content::{
        attachment::AttachFile,
        edit::{Edit, GuestEdit},
        free_text::{LineTopic, UnclearLine},
    },
    intent::{Changeset, Intent, IntentContext, check_answer},
    rights::{Permission, refusal::Refusal},
    snapshot::Workspace,
};

/// A guest whose answers are recorded, and the way in which they answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct GuestSource {
    /// A member without Muster.
    pub guest: MemberId,
    /// Channel through which the answers were given.
    pub route: AnswerRoute,
    /// Day on which the guest gave them; not in the future.
    pub date: Date,
}

impl GuestSource {
    /// Returns the default: the guest answers in an interview today.
    pub fn suggested(guest: MemberId, today: Date) -> Self {
        Self { guest, route: AnswerRoute::Interview, date: today }
    }

    /// Returns the source of a recorded `answer`. The default for `today` is used if it names none.
    pub(crate) fn of_answer(guest: MemberId, answer: Option<&Answer>, today: Date) -> Self {
        match answer.and_then(|it| it.recording) {
            Some(recording) => Self { guest, route: recording.route, date: recording.date },
            None => Self::suggested(guest, today),
        }
    }
}

/// Writes complete answers of one respondent as one change.
/// [`AnswerPatch`](super::answer_patch::AnswerPatch) makes them from single fields.
///
/// An answer that equals the stored one is written too. That settles a conflict, and the snapshot
/// may lack a change that is still being saved.
///
/// # Errors
///
/// - the refusals of [`Permission::Answer`], such as [`Refusal::ReviewClosed`] or
///   [`Refusal::NotAGuest`]
/// - [`Refusal::AnsweredInFuture`] for the date of the source
/// - [`Refusal::Answer`] for the first invalid answer
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordAnswers {
    /// A review that isn't closed. After the reveal, answers are kept as late ones.
    pub review: ReviewId,
    /// The guest who answered; `None` for the user's own answers.
    pub source: Option<GuestSource>,
    /// Question and answer, each question once; `None` withdraws an answer.
    pub answers: Vec<(NodeId, Option<Answer>)>,
}

impl RecordAnswers {
    /// Returns the intent to write a corrected `answer`, such as one with other evidence. A guest
    /// hasn't answered again, so their answer keeps its route and day; `today` is used if they are
    /// unknown.
    pub fn correction(
        review: ReviewId,
        guest: Option<MemberId>,
        question: NodeId,
        answer: Answer,
        today: Date,
    ) -> Self {
        let source = guest.map(|it| GuestSource::of_answer(it, Some(&answer), today));
        Self { review, source, answers: vec![(question, Some(answer))] }
    }

    /// Returns the guest who answered; `None` for the user.
    pub fn guest(&self) -> Option<MemberId> {
        self.source.map(|it| it.guest)
    }

    /// Returns the edits. An answer that repeats free text of last time's interview is recorded as
    /// from an interview again, because more people read the free text of other routes.
    fn into_edits(mut self, workspace: &Workspace) -> Result<Vec<Edit>, Refusal> {
        let Some(source) = self.source.filter(|it| it.route != AnswerRoute::Interview) else {
            return Ok(vec![self.into_edit()]);
        };
        let before = workspace
            .review_before(workspace.review(self.review)?)
            .and_then(|it| it.lanes.get(&source.guest));
        let is_repeated = |it: &Answer| before.is_some_and(|lane| lane.has_interview_text_of(it));
        let answers = self
            .answers
            .extract_if(.., |(_, answer)| answer.as_ref().is_some_and(is_repeated))
            .collect();
        let source = Some(GuestSource { route: AnswerRoute::Interview, ..source });
        let repeated = Self { review: self.review, source, answers };
        Ok([self, repeated]
            .into_iter()
            .filter(|it| !it.answers.is_empty())
            .map(Self::into_edit)
            .collect())
    }

    /// Returns the edit, without any check.
    pub(crate) fn into_edit(self) -> Edit {
        let Self { review, source, answers } = self;
        match source {
            Some(GuestSource { guest, route, date }) => {
                Edit::Guest(GuestEdit::Answer { guest, review, answers, route, date })
            }
            None => Edit::Answer { review, answers },
        }
    }
}

impl Intent for RecordAnswers {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let IntentContext { workspace, today, .. } = *context;
        workspace.may(Permission::Answer(self.review, self.guest()))?;
        if let Some(source) = self.source.filter(|it| it.date > today) {
            return Err(Refusal::AnsweredInFuture(source.date));
        }
        let framework = workspace.framework_of(workspace.review(self.review)?);
        let framework = framework.ok_or(Refusal::PackNotHere)?;
        for (question, answer) in &self.answers {
            if let Some(answer) = answer {
                check_answer(framework, question, answer, today)?;
            }
        }
        if self.answers.is_empty() {
            return Ok(Changeset::default());
        }
        Ok(Changeset::new(context, self.clone().into_edits(workspace)?))
    }
}

/// The answer may still be being saved, so the node checks that there is one.
impl Intent for AttachFile {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::Answer(self.review, self.guest))?;
        if let Some(day) = self.date.filter(|it| *it > context.today) {
            return Err(AnswerError::InFuture(self.question.clone(), day).into());
        }
        Ok(self.clone().into())
    }
}

/// Adds a piece of evidence to an answer, unless the answer has it.
///
/// # Errors
///
/// - the refusals of [`RecordAnswers`]
/// - [`Refusal::NoAnswerToProve`] if the respondent hasn't answered the question
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AddEvidence {
    /// A review that isn't closed.
    pub review: ReviewId,
    /// The guest who answered; `None` for the user.
    pub guest: Option<MemberId>,
    /// A question that the respondent has answered.
    pub question: NodeId,
    /// A link, a text, or a file that is stored already.
    pub piece: Evidence,
}

impl AddEvidence {
    /// Returns the kind that evidence for `question` has by default: the one that it asks for, or
    /// else none.
    pub fn suggested_kind(question: &Node) -> String {
        question.evidence.as_ref().map_or_default(|it| it.kind.clone())
    }
}

impl Intent for AddEvidence {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { review, guest, question, piece } = self.clone();
        let mut answer = context.workspace.answer_to_prove(review, guest, &question)?.clone();
        if answer.evidence.contains(&piece) {
            return Ok(Changeset::default());
        }
        answer.evidence.push(piece);
        RecordAnswers::correction(review, guest, question, answer, context.today).prepare(context)
    }
}

/// Withdraws all answers of one respondent in a review, also submitted ones and unclear lines. The
/// history keeps the answers.
///
/// # Errors
///
/// The refusals of [`Permission::ClearAnswers`], such as [`Refusal::AnswersFixed`] after the
/// reveal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClearAnswers {
    /// A review that isn't revealed. Afterwards the answers would still count.
    pub review: ReviewId,
    /// The guest who answered; `None` for the user.
    pub guest: Option<MemberId>,
}

impl ClearAnswers {
    /// Returns the questions whose answers would be withdrawn, or the reason why the user can't
    /// withdraw any.
    pub fn questions<'a>(&self, workspace: &'a Workspace) -> Result<Vec<&'a NodeId>, Refusal> {
        workspace.may(Permission::ClearAnswers(self.review, self.guest))?;
        let lane = workspace.review(self.review)?.lanes.get(&workspace.respondent(self.guest)?);
        let answers = lane.into_iter().flat_map(|it| it.answers.iter());
        Ok(answers.filter(|(_, it)| it.is_given()).map(|(id, _)| id).collect())
    }
}

impl Intent for ClearAnswers {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let review = self.review;
        let questions = self.questions(workspace)?;
        if questions.is_empty() {
            return Ok(Changeset::default());
        }
        let source = self.guest.map(|it| GuestSource::suggested(it, context.today));
        let answers = questions.into_iter().map(|it| (it.clone(), None)).collect();
        let lines = workspace.review(review)?.dossier.unclear_lines.iter();
        let unclear = lines
            .filter(|it| {
                Some(it.member) == self.guest && matches!(it.topic, LineTopic::Question(..))
            })
            .map(|it| UnclearLine { text: String::new(), ..it.clone() })
            .collect();
        let settled = ImportReplies { unclear, ..ImportReplies::default() }.prepare(context)?;
        Ok(RecordAnswers { review, source, answers }.prepare(context)?.then(settled))
    }
}

#[cfg(test)]
mod tests {
    use muster_scoring::answer::{AnswerBasis, AnswerValue, Recording};

    use super::*;
    use crate::{
        control::{
            ReviewState,
            op::{Role, Secrecy},
        },
        intent::tests::{REVIEW, TODAY, TestWorkspace, member},
    };

    fn question() -> NodeId {
        "staffing.capacity".parse().unwrap()
    }

    fn with_guest(role: Role, secrecy: Secrecy, state: ReviewState) -> TestWorkspace {
        let mut it = TestWorkspace::new(role).with_member("Gus", Role::Respondent);
        it.0.members.get_mut(&member(1)).unwrap().guest = true;
        it.with_review(secrecy, state)
    }

    fn record(source: Option<GuestSource>, answer: Answer) -> RecordAnswers {
        RecordAnswers { review: REVIEW, source, answers: vec![(question(), Some(answer))] }
    }

    #[test]
    fn rights_are_checked_before_the_answer() {
        let invalid = Answer::new(AnswerValue::NotApplicable { reason: " ".to_owned() });
        let refusal = |role, secrecy, guest: Option<MemberId>| {
            let source = guest.map(|it| GuestSource::suggested(it, *TODAY));
            let it = with_guest(role, secrecy, ReviewState::Open);
            it.prepare(&record(source, invalid.clone())).unwrap_err()
        };
        let too_low = |guest| Refusal::RoleTooLow(Permission::Answer(REVIEW, guest));
        let me = Some(member(0));
        let gus = Some(member(1));
        assert_eq!(refusal(Role::Observer, Secrecy::Open, None), too_low(None));
        assert_eq!(refusal(Role::Respondent, Secrecy::Open, gus), too_low(gus));
        assert_eq!(
            refusal(Role::Owner, Secrecy::Open, me),
            Refusal::NotAGuest { name: "Mara".into() }
        );
        let no_reason = AnswerError::NoReason(question());
        assert_eq!(refusal(Role::Facilitator, Secrecy::Blind, gus), no_reason.into());
    }

    #[test]
    fn days_in_the_future_are_refused() {
        let it = with_guest(Role::Owner, Secrecy::Open, ReviewState::Open);
        let tomorrow = Date::of_days(TODAY.days_since_epoch() + 1);
        let tested =
            |day| Answer { basis: AnswerBasis::Tested(day), ..Answer::new(AnswerValue::DontKnow) };
        assert_eq!(it.prepare(&record(None, tested(*TODAY))).unwrap().edits().len(), 1);
        let in_future = AnswerError::InFuture(question(), tomorrow);
        assert_eq!(it.prepare(&record(None, tested(tomorrow))), Err(in_future.into()));
        let source = Some(GuestSource::suggested(member(1), tomorrow));
        let refusal = Refusal::AnsweredInFuture(tomorrow);
        assert_eq!(it.prepare(&record(source, tested(*TODAY))), Err(refusal));
    }

    #[test]
    fn a_correction_keeps_the_route_and_day_of_a_guest() {
        let guest = member(1);
        let route = AnswerRoute::Mail;
        let date = "2026-03-03".parse().unwrap();
        let recording =
            Some(Recording { route, by: member(0), date, sent: None, changed_by: None });
        let answer = Answer { recording, ..Answer::new(AnswerValue::DontKnow) };
        let correction = RecordAnswers::correction(REVIEW, Some(guest), question(), answer, *TODAY);
        assert_eq!(correction.source, Some(GuestSource { guest, route, date }));
    }

    #[test]
    fn answers_can_not_be_cleared_after_the_reveal() {
        let prepare = |state| {
            let it = with_guest(Role::Owner, Secrecy::Blind, state);
            it.prepare(&ClearAnswers { review: REVIEW, guest: None })
        };
        assert_eq!(prepare(ReviewState::Open), Ok(Changeset::default()));
        assert_eq!(prepare(ReviewState::Revealed), Err(Refusal::AnswersFixed));
    }
}
