//! Edits: every change that a user can make to a workspace.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{
        ActionId, AssessmentId, DeviceId, EnvelopeId, InviteId, MemberId, Name, NodeId, OptionId,
        ReviewId,
    },
    time::{Date, Timestamp},
};
use muster_scoring::answer::{
    Answer, AnswerRoute,
    imported::SourceNumbers,
    judgement::{JudgementKey, JudgementValue},
    setting::{Setting, TargetLevel},
};

use super::{
    action::{ActionEntry, FollowUpEntry},
    agreement::Agreement,
    free_text::FreeTextEdit,
};
use crate::{
    content::attachment::AttachFile,
    control::op::{RenameTarget, Role, Secrecy, WorkDecision},
};

/// A change that a user requests.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Edit {
    /// Writes the user's own answers as one change.
    Answer {
        /// The review concerned.
        review: ReviewId,
        /// Question and answer, each once; `None` takes an answer back.
        answers: Vec<(NodeId, Option<Answer>)>,
    },
    /// Adds a guest or records a guest's answers.
    Guest(GuestEdit),
    /// Writes, shares or erases free text.
    FreeText(FreeTextEdit),
    /// Records agreed answers as one change.
    Agree {
        /// The review concerned.
        review: ReviewId,
        /// Question and agreed answer, each once; `None` takes it back.
        agreed: Vec<(NodeId, Option<Agreement>)>,
    },
    /// Changes settings as one change: targets, baselines and facts.
    Set {
        /// The assessment concerned.
        assessment: AssessmentId,
        /// First review that they apply to; `None` if they apply to all reviews.
        review: Option<ReviewId>,
        /// Settings, each at most once.
        settings: Vec<Setting>,
    },
    /// Adds or changes actions of the plan as one change. A new action needs a title.
    Plan {
        /// The assessment concerned.
        assessment: AssessmentId,
        /// Action and the new value of one of its fields, each field once.
        entries: Vec<(ActionId, ActionEntry)>,
    },
    /// Writes follow-ups as one change, each key once.
    FollowUp { assessment: AssessmentId, entries: Vec<FollowUpEntry> },
    /// Adds a comment to a question.
    Comment {
        /// The review concerned.
        review: ReviewId,
        question: NodeId,
        /// Text of the comment.
        text: String,
    },
    /// Adds a comment to an action.
    CommentAction {
        /// The assessment concerned.
        assessment: AssessmentId,
        action: ActionId,
        /// Text of the comment.
        text: String,
    },
    /// Invites a person.
    Invite {
        /// Derived from the ticket's secret.
        invite: InviteId,
        /// The role given.
        role: Role,
        /// Set for a further device of this member.
        member: Option<MemberId>,
        /// Dimensions assigned to the new member.
        dimensions: Vec<NodeId>,
        /// Time from which the invitation is no longer valid.
        expires: Timestamp,
        /// Name of the invited person.
        name: String,
    },
    /// Takes an invitation back.
    RevokeInvite(InviteId),
    /// Accepts a device's join request, with the answers that came with it.
    Accept(DeviceId),
    /// Rejects a device's join request.
    Refuse(DeviceId),
    /// Applies a framework to a scope. The pack itself is stored with it.
    CreateAssessment {
        /// Canonical bytes of the pack.
        pack: Vec<u8>,
        title: String,
        /// Unit of analysis.
        scope: String,
    },
    /// Continues an assessment with another version of its framework. Creates a new assessment with
    /// the targets, baselines and open actions that still fit.
    Migrate {
        /// The assessment to continue.
        from: AssessmentId,
        /// Canonical bytes of the other version's pack.
        pack: Vec<u8>,
    },
    /// Opens a review.
    OpenReview {
        /// The assessment concerned.
        assessment: AssessmentId,
        title: String,
        /// Visibility of answers before the reveal.
        secrecy: Secrecy,
        /// Due date for answers.
        due: Option<Date>,
        /// Assigned dimensions or questions, by member.
        assignments: Vec<(MemberId, NodeId)>,
    },
    /// Creates an assessment and opens its first review. This is one edit because the review needs
    /// the assessment's id, which is known only once it is written. The last four fields are those
    /// of [`Self::OpenReview`].
    OpenFirstReview {
        /// [`Self::CreateAssessment`] or [`Self::Migrate`]; any other edit is refused.
        create: Box<Self>,
        title: String,
        secrecy: Secrecy,
        due: Option<Date>,
        assignments: Vec<(MemberId, NodeId)>,
    },
    /// Opens a review, and chooses its questions. This is one edit because the choice needs the
    /// review's id.
    OpenWithQuestions {
        /// [`Self::OpenReview`] or [`Self::OpenFirstReview`]; any other edit is refused.
        open: Box<Self>,
        /// Baselines that select the questions. Without any, all are asked.
        baselines: BTreeSet<Name>,
    },
    /// Opens a review that took place on an earlier day.
    OpenPastReview {
        /// One of the three edits above; any other is refused.
        open: Box<Self>,
        /// Day on which it took place.
        day: Date,
        /// Its content, if it comes from another tool. The review is then closed at once.
        imported: Option<ImportedContent>,
    },
    /// Changes the questions assigned to a member.
    Assign {
        /// The review concerned.
        review: ReviewId,
        member: MemberId,
        /// Nodes added.
        add: Vec<NodeId>,
        /// Nodes taken away.
        remove: Vec<NodeId>,
    },
    /// Submits the user's own answers as they are now.
    Submit(ReviewId),
    /// Reveals all answers to all members.
    Reveal(ReviewId),
    /// Lets the answers count that a member submitted too late for the reveal. Those of a guest are
    /// submitted first.
    AcceptLate { review: ReviewId, member: MemberId },
    /// Finishes a review as it stands. One with a date, as imports and copies have, gets no
    /// signature.
    CloseReview(ReviewId),
    /// Corrects a name. A scope may become empty.
    Rename {
        of: RenameTarget,
        /// The name from now on.
        to: String,
    },
    /// Moves or removes the due date of a review.
    SetDue {
        review: ReviewId,
        /// Due date for answers; `None` removes it.
        due: Option<Date>,
    },
    /// Begins the next version of a closed review.
    CorrectReview { review: ReviewId, reason: String },
    /// Gives up the unfinished correction of a review.
    DiscardCorrection(ReviewId),
    /// Removes a review that was opened by mistake.
    RemoveReview(ReviewId),
    /// Brings a removed review back.
    RestoreReview(ReviewId),
    /// Gives a member another role.
    SetRole {
        member: MemberId,
        /// The role from now on.
        role: Role,
    },
    /// Removes a member with all their devices, or leaves the workspace if it is the user. Their
    /// earlier answers stay.
    Remove(MemberId),
    /// Removes a member, unless that has happened, and excludes their answers from all reviews that
    /// are neither signed nor closed.
    RemoveWithAnswers(MemberId),
    /// Revokes a device that was lost, stolen or is no longer used.
    RevokeDevice(DeviceId),
    /// Approves a marked device as the user's own.
    ApproveDevice(DeviceId),
    /// Erases all free text from interviews.
    EraseInterviews,
    /// Replaces the recovery code.
    ReplaceRecoveryCode,
    /// Accepts or declines the late work of a member.
    DecideWork { member: MemberId, decision: WorkDecision },
    /// Follows the side of a dispute that begins with this operation; `None` confirms the current
    /// side.
    ChooseSide(Option<EnvelopeId>),
    /// Changes which members are asked to sign off a review.
    AskToSign {
        review: ReviewId,
        /// Members who are asked.
        add: Vec<MemberId>,
        /// Members who are no longer asked.
        remove: Vec<MemberId>,
    },
    /// Opens a review with the user's and guests' answers in the previous one, and with its summary
    /// and requested decision.
    ExtendReview {
        /// An [`Edit::OpenReview`].
        open: Box<Self>,
    },
    /// Signs a closed review.
    SignOff {
        review: ReviewId,
        /// Fingerprint of the result that the signer saw. Signing fails if the result has changed.
        fingerprint: String,
        /// Optional note.
        note: String,
    },
    /// Reveals a review if it is open, and finishes it. This is one edit because the reveal sets
    /// the day of the result, and so the fingerprint to sign. If that day changes a figure, the
    /// review is only revealed.
    Finish {
        review: ReviewId,
        /// Fingerprint of the result that the signer saw before the reveal.
        fingerprint: String,
        /// Optional note with the signature.
        note: String,
        /// A new author line. It changes the fingerprint, so it is written after that is checked.
        author: Option<String>,
    },
}

impl Edit {
    /// Returns the review whose answers, agreed answers, comments or signatures the edit changes,
    /// if it does.
    pub fn changed_review(&self) -> Option<ReviewId> {
        let (Self::Answer { review, .. }
        | Self::Guest(
            GuestEdit::Answer { review, .. }
            | GuestEdit::AnswerByName { review, .. }
            | GuestEdit::Submit { review, .. },
        )
        | Self::FreeText(
            FreeTextEdit::Note { review, .. } | FreeTextEdit::Withdraw { review, .. },
        )
        | Self::Agree { review, .. }
        | Self::Comment { review, .. }
        | Self::Submit(review)
        | Self::AskToSign { review, .. }
        | Self::Finish { review, .. }
        | Self::SignOff { review, .. }) = self
        else {
            return None;
        };
        Some(*review)
    }

    /// Returns the answer that the edit gives to the question of `file`, if it gives one.
    pub fn answer_for(&mut self, file: &AttachFile) -> Option<&mut Answer> {
        let (review, guest, answers) = if let Self::Answer { review, answers } = self {
            (*review, None, answers)
        } else if let Self::Guest(GuestEdit::Answer { guest, review, answers, .. }) = self {
            (*review, Some(*guest), answers)
        } else {
            return None;
        };
        if review != file.review || guest != file.guest {
            return None;
        }
        let (_, answer) = answers.iter_mut().find(|(question, _)| *question == file.question)?;
        answer.as_mut()
    }

    /// Returns the assessment whose settings or plan the edit changes, if it does.
    pub fn changed_assessment(&self) -> Option<AssessmentId> {
        let (Self::Set { assessment, .. }
        | Self::Plan { assessment, .. }
        | Self::FollowUp { assessment, .. }
        | Self::CommentAction { assessment, .. }) = self
        else {
            return None;
        };
        Some(*assessment)
    }

    /// Returns the review that the edit reveals, signs or closes.
    pub fn concluded_review(&self) -> Option<ReviewId> {
        let (Self::Reveal(review)
        | Self::CloseReview(review)
        | Self::SignOff { review, .. }
        | Self::Finish { review, .. }) = self
        else {
            return None;
        };
        Some(*review)
    }
}

/// Answers and targets of a review that was made with another tool.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ImportedContent {
    /// Answers by the name of the guest who gave them; `None` for those of the table itself, which
    /// are stored in the user's lane. Unknown guests are added.
    pub answers: BTreeMap<Option<String>, BTreeMap<NodeId, Answer>>,
    /// Target levels of questions or groups.
    pub targets: BTreeMap<NodeId, OptionId>,
    /// Name of the file, without its folder.
    pub file: String,
    /// Lowest and highest value of the file's own scale, if it is known.
    pub scale: Option<(String, String)>,
    /// The file's own numbers for questions or groups. The levels in `answers` and `targets` follow
    /// from them.
    pub numbers: Option<SourceNumbers>,
    /// Questions or groups that the file marks as out of scope.
    pub out_of_scope: BTreeSet<NodeId>,
    /// Questions that are left out from this review on, each with the reason; `None` asks one
    /// again.
    pub left_out: BTreeMap<NodeId, Option<String>>,
    /// Changes to the plan. An action with a title is new, and results from this review.
    pub actions: Vec<(ActionId, ActionEntry)>,
}

impl ImportedContent {
    /// Returns the targets, the source and the scope as settings.
    pub fn settings(&self) -> Vec<Setting> {
        let to_setting = |(node, level): (&NodeId, &OptionId)| Setting::Target {
            node: node.clone(),
            target_level: Some(TargetLevel::Option(level.clone())),
        };
        let value = JudgementValue::Source { file: self.file.clone(), scale: self.scale.clone() };
        let mut parts = vec![(JudgementKey::Source, value)];
        if let Some(it) = &self.numbers {
            parts.push((
                JudgementKey::SourceNumbers,
                JudgementValue::SourceNumbers(Box::new(it.clone())),
            ));
        }
        if !self.out_of_scope.is_empty() {
            parts.push((
                JudgementKey::OutOfScope,
                JudgementValue::Questions(self.out_of_scope.clone()),
            ));
        }
        let parts = parts.into_iter().map(|(key, it)| Setting::Judgement { key, value: Some(it) });
        let left_out = self.left_out.iter().map(|(id, reason)| Setting::Judgement {
            key: JudgementKey::LeftOut(id.clone()),
            value: reason.clone().map(JudgementValue::Text),
        });
        self.targets.iter().map(to_setting).chain(parts).chain(left_out).collect()
    }
}

/// A person who is added or invited.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Contact {
    /// Name, as other members will see it.
    pub name: String,
    /// Mail address; empty if unknown.
    pub address: String,
}

/// A facilitator's change for a guest: a member without Muster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GuestEdit {
    /// Adds a guest.
    Add {
        /// Name of the guest.
        name: String,
        /// Dimensions assigned to the guest in every open review.
        dimensions: Vec<NodeId>,
    },
    /// Undoes [`Self::Add`]: takes the dimensions away again, and removes the guest.
    Remove { name: String, dimensions: Vec<NodeId> },
    /// Assigns questions to a guest whom the same changeset may add.
    AssignByName { name: String, review: ReviewId, nodes: Vec<NodeId> },
    /// Sets the job title of a guest whom the same changeset may add.
    SetJobTitle { name: String, assessment: AssessmentId, review: ReviewId, title: String },
    /// Keeps the way in which guests answer a review, and their addresses. Only facilitators and
    /// owners can read both.
    SetRoute {
        /// The review concerned.
        review: ReviewId,
        /// Channel through which the guests are to answer.
        route: AnswerRoute,
        /// The guests. They are found by name, because the same changeset may add them.
        guests: Vec<Contact>,
    },
    /// Records a guest's answers as one change.
    Answer {
        /// The guest.
        guest: MemberId,
        /// The review concerned.
        review: ReviewId,
        /// Question and answer, each once; `None` takes an answer back.
        answers: Vec<(NodeId, Option<Answer>)>,
        /// Channel through which the answers were given.
        route: AnswerRoute,
        /// The day on which the guest gave them.
        date: Date,
    },
    /// Like [`Self::Answer`] and then [`Self::Submit`], for a guest who has no id yet, because the
    /// same changeset adds them.
    AnswerByName {
        name: String,
        review: ReviewId,
        answers: Vec<(NodeId, Option<Answer>)>,
        route: AnswerRoute,
        date: Date,
    },
    /// Submits the guest's answers as they are now.
    Submit {
        /// The guest.
        guest: MemberId,
        /// The review concerned.
        review: ReviewId,
    },
}
