//! Rights that concern answers, guests' answers and agreed answers.

use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_scoring::answer::Answer;

use super::{Permission, refusal::Refusal};
use crate::{
    control::{Member, fold::RejectReason, op::Role},
    snapshot::{Phase, Review, Workspace, conflict::ConflictSubject},
};

impl Member {
    /// Returns whether the member is still in the workspace, with a role that answers.
    pub fn may_answer(&self) -> bool {
        self.removed.is_none() && self.role >= Role::Respondent
    }
}

impl Workspace {
    /// Looks up a guest, who may have been removed. Other members are refused: they answer on their
    /// own devices.
    pub fn guest(&self, id: MemberId) -> Result<&Member, Refusal> {
        let member = self.members.get(&id).ok_or(RejectReason::NoSuchMember)?;
        if member.guest {
            Ok(member)
        } else {
            Err(Refusal::NotAGuest { name: member.name.clone() })
        }
    }

    /// Returns whether `member` is a guest and the user's role allows recording for guests, in any
    /// review.
    pub fn may_record_for(&self, member: MemberId) -> bool {
        self.is_guest(member) && self.my_role() >= Some(Role::Facilitator)
    }

    /// Returns the guests whose answers the user can read and record, sorted by name.
    pub fn recordable_guests(&self) -> Vec<&Member> {
        let mut guests: Vec<&Member> = self.members.values().collect();
        guests.retain(|it| self.may_record_for(it.id) && it.may_answer());
        guests.sort_by_key(|it| it.name.to_lowercase());
        guests
    }

    /// Returns the answer of the user, or of `guest`, if the user may add evidence to it or remove
    /// some.
    pub fn answer_to_prove(
        &self,
        review: ReviewId,
        guest: Option<MemberId>,
        question: &NodeId,
    ) -> Result<&Answer, Refusal> {
        self.may(Permission::Answer(review, guest))?;
        let answer = self.review(review)?.answer_of(self.respondent(guest)?, question);
        answer.ok_or(Refusal::NoAnswerToProve)
    }

    /// Returns `guest`, or else the user.
    pub(crate) fn respondent(&self, guest: Option<MemberId>) -> Result<MemberId, Refusal> {
        guest.or(self.me).ok_or(Refusal::NotAdmitted)
    }

    /// Checks that `review` takes answers of the user, or of `guest`. Answers after the reveal are
    /// kept as late ones.
    pub(super) fn takes_answers(
        &self,
        review: ReviewId,
        guest: Option<MemberId>,
    ) -> Result<(), Refusal> {
        self.unclosed_review(review)?;
        let Some(guest) = guest else { return Ok(()) };
        let guest = self.guest(guest)?;
        if guest.removed.is_some() {
            return Err(RejectReason::MemberRemoved.into());
        }
        if guest.may_answer() { Ok(()) } else { Err(Refusal::Observer) }
    }

    /// Checks that the user may submit, and that it has an effect. After the reveal it has one only
    /// for late answers that a facilitator can still accept, and to mark as ready what a
    /// facilitator has recorded.
    pub(super) fn may_submit(
        &self,
        review: ReviewId,
        guest: Option<MemberId>,
    ) -> Result<(), Refusal> {
        self.may(Permission::Answer(review, guest))?;
        let review = self.review(review)?;
        let lane = review.lanes.get(&self.respondent(guest)?);
        let has_late = lane.is_some_and(|it| !it.late.is_empty() || it.drafts.is_some());
        let is_recorded = self.counts_at_once(review)
            && lane.is_some_and(|lane| lane.submitted.is_none() && !lane.answers.is_empty());
        let has_effect = review.phase() == Phase::Collecting || has_late || is_recorded;
        if has_effect { Ok(()) } else { Err(Refusal::AnsweringEnded) }
    }

    /// Checks that the user may answer, and that a change still counts.
    pub(super) fn may_change_counted(
        &self,
        review: ReviewId,
        guest: Option<MemberId>,
    ) -> Result<(), Refusal> {
        self.may(Permission::Answer(review, guest))?;
        let is_open = self.unclosed_review(review)?.phase() == Phase::Collecting;
        if is_open { Ok(()) } else { Err(Refusal::AnswersFixed) }
    }

    /// Checks that `review` takes agreed answers. Every member can read them, so a secret review
    /// takes none.
    pub(super) fn takes_agreements(&self, review: ReviewId) -> Result<(), Refusal> {
        let is_secret = self.unclosed_review(review)?.is_secret();
        if is_secret { Err(Refusal::AgreedBeforeReveal) } else { Ok(()) }
    }

    /// Checks that the user may choose between the values of a conflict. A member's own answer is
    /// theirs alone.
    pub(super) fn may_choose(
        &self,
        review: ReviewId,
        subject: ConflictSubject,
    ) -> Result<(), Refusal> {
        let guest = match subject {
            ConflictSubject::Agreed => {
                self.may(Permission::ChooseForGroup)?;
                return self.unclosed_review(review).map(drop);
            }
            ConflictSubject::GuestAnswer(guest) => {
                self.may(Permission::ChooseForGroup)?;
                Some(guest)
            }
            ConflictSubject::Answer(member) if self.me == Some(member) => None,
            ConflictSubject::Answer(member) => {
                let member = self.members.get(&member).ok_or(RejectReason::NoSuchMember)?;
                return Err(Refusal::ForeignAnswer { name: member.name.clone() });
            }
        };
        self.may_change_counted(review, guest)
    }

    /// Returns whether answers that the user gives or records in `review` count at once, although
    /// collecting has ended.
    pub fn counts_at_once(&self, review: &Review) -> bool {
        matches!(review.phase(), Phase::Deciding | Phase::Correcting) && self.is_facilitating()
    }
}
