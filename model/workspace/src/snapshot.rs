//! The immutable snapshot that users are shown: folded control history, lanes, dossiers and
//! results.
//!
//! **Invariant:** a snapshot is a pure function of the envelopes a device can open, in any order.
//! Only in a dispute between owners does it depend on the side that the device follows. The user's
//! [drafts] are added afterwards.
//!
//! Times “as claimed” come from the clock of the author's device, and aren't verified.

mod agreement_basis;
pub mod amendments;
pub mod basis;
pub mod checks;
pub mod compatibility;
pub mod conflict;
pub mod continuation;
pub mod corrections;
pub mod decisions;
pub mod drafts;
pub mod estimate;
pub mod findings;
pub mod fixed_names;
pub mod last_answers;
mod lead_judgement;
pub mod marked_devices;
pub mod naming;
pub mod news;
pub mod participation;
mod phase;
pub mod progress;
pub mod rating;
pub mod reports;
pub mod signed_result;
pub mod signing;
pub mod snapshot_diff;
pub mod succession;
pub mod summary;
pub mod views;
mod visibility;
pub mod visible;
pub mod warning;
mod work;

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::{Deref, DerefMut},
    sync::Arc,
};

use itertools::Itertools as _;
use muster_base::{
    derived::{DerivedValue, Lazy},
    ids::{
        AssessmentId, DeviceId, EditId, FrameworkHash, InviteId, MemberId, NodeId, ReviewId,
        WorkspaceId,
    },
    time::{Date, Timestamp},
};
use muster_scoring::{
    advice::disagreement::{self, Disagreement},
    answer::{Answer, AnswerState, PastAnswer, setting::ReviewSettings},
    framework::Framework,
    score::{Firmness, QuestionAnswers, ReviewOutcome, ScoringInputs},
};
use serde::{Deserialize, Serialize};

pub use self::phase::{Phase, ReviewKind};
use self::{
    compatibility::Compatibility,
    decisions::PastAgreement,
    news::DeviceNews,
    reports::PastReports,
    signed_result::Recalculation,
    signing::SignOff,
    warning::{DeviceExit, Warning},
};
use crate::{
    content::{action::ActionPlan, summary::SignedSummary},
    control::{
        Amendment, Assessment, Correction, FixedNames, Invite, JoinRequest, Member, ReviewAlarm,
        ReviewState,
        fold::DeviceMark,
        history_event::{EventKind, HistoryLine},
        op::{ReviewDate, Role, Secrecy},
    },
    document::DossierView,
};

/// Snapshot of a workspace, as this device can see it.
#[derive(Debug, Clone, PartialEq)]
pub struct Workspace {
    pub id: WorkspaceId,
    pub name: String,
    pub compatibility: Compatibility,
    /// Member that this device belongs to; `None` before admission.
    pub me: Option<MemberId>,
    /// Whether this device answers an invitation and knows of no admission yet. The snapshot then
    /// has only the inviter, the user and one review, as the invitation describes them.
    pub is_provisional: bool,
    /// The device for which the snapshot was built.
    pub device: DeviceId,
    /// Everyone who ever joined, including guests and removed members.
    pub members: BTreeMap<MemberId, Member>,
    /// Invitations with a ticket, including those that are used up, expired or revoked.
    pub invites: BTreeMap<InviteId, Invite>,
    /// Devices waiting for an owner's decision.
    pub requests: BTreeMap<DeviceId, JoinRequest>,
    /// Marks of current and former devices that their member has neither admitted nor approved.
    pub marks: BTreeMap<DeviceId, DeviceMark>,
    /// Every name that a renamed member has had.
    pub names_over_time: BTreeMap<MemberId, Vec<String>>,
    /// Frameworks whose packs are here.
    pub frameworks: BTreeMap<FrameworkHash, Arc<Framework>>,
    pub assessments: BTreeMap<AssessmentId, Assessment>,
    /// Closed or removed reviews whose notes an owner erased.
    pub erased_reviews: BTreeSet<ReviewId>,
    /// Settings for the next review of each assessment: targets and baselines.
    pub settings: BTreeMap<AssessmentId, ReviewSettings>,
    /// Action plans by assessment; empty plans are left out.
    pub plans: BTreeMap<AssessmentId, Arc<ActionPlan>>,
    /// Reviews, except removed ones. [`Review::ordinal`] gives their order; the ids don't.
    pub reviews: BTreeMap<ReviewId, Arc<Review>>,
    /// Reviews that were removed. They can be restored.
    pub removed_reviews: BTreeMap<ReviewId, RemovedReview>,
    /// Reviews in which this device can't decrypt some of the user's own answers, because another
    /// of the user's devices wrote them.
    pub own_sealed_answers: BTreeSet<ReviewId>,
    /// Sign-offs by review; reviews without any are left out.
    pub sign_offs: BTreeMap<ReviewId, Lazy<SignOff>>,
    /// The signed reports and saved updates.
    pub reports: PastReports,
    /// The control history in its order, one line per operation.
    pub events: Arc<Vec<HistoryLine>>,
    /// Problems to show, such as forked logs, operations without effect, and refused changes.
    pub warnings: Vec<Warning>,
    /// Changes of this device's member that don't count any more.
    pub expired: Vec<ExpiredChanges>,
    /// Reason why this device is no longer a member's: revoked, removed, or left.
    pub device_exit: Option<DeviceExit>,
    pub news: DeviceNews,
}

/// Changes of this device's member in one review or dossier that don't count any more: a device was
/// revoked, or the member was removed or got another role.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExpiredChanges {
    /// Review of the answers; `None` for decisions in the dossier of an assessment.
    pub review: Option<ReviewId>,
    /// Title of the review or assessment.
    pub title: String,
    /// Number of changes.
    pub changes: usize,
    /// The questions they were about.
    pub questions: BTreeSet<NodeId>,
}

impl Workspace {
    /// Returns the member this device belongs to; `None` before admission.
    pub fn own_member(&self) -> Option<&Member> {
        self.members.get(&self.me?)
    }

    /// Returns whether the member has answers in `review` that this device can't decrypt.
    pub fn has_sealed_answers(&self, review: ReviewId) -> bool {
        self.own_sealed_answers.contains(&review)
    }

    /// Returns the number of orders to erase free text.
    pub fn erasure_count(&self) -> usize {
        let effective = self.events.iter().filter(|it| it.reject_reason.is_none());
        effective
            .filter(|it| {
                matches!(
                    it.what.kind,
                    EventKind::ErasedNotes(_) | EventKind::Erased | EventKind::WithdrewFreeText(_)
                )
            })
            .count()
    }

    /// Returns whether the free text and the name of `member` were erased.
    pub fn is_erased(&self, member: MemberId) -> bool {
        self.members.get(&member).is_some_and(|it| it.is_erased)
    }

    /// Returns whether `member` never had a device of their own.
    pub fn is_guest(&self, member: MemberId) -> bool {
        self.members.get(&member).is_some_and(|it| it.guest)
    }

    /// Returns the name of the person behind a join request. For a further device of a member it is
    /// the member's name, else the name in the request.
    pub fn requester_name<'a>(&'a self, request: &'a JoinRequest) -> &'a str {
        let member = self.invites.get(&request.invite).and_then(|it| it.member);
        let known = member.and_then(|it| self.members.get(&it));
        known.map_or(&request.name, |it| &it.name)
    }

    /// Returns the members on whose devices the answers of `guest` are recorded. If none of these
    /// devices is left, returns the members who recorded the answers that can be read here.
    pub fn recorders(&self, guest: &Member) -> Vec<&Member> {
        let recorders = guest.devices.iter().filter_map(|it| it.recorder);
        let member_with_device = |recorder: DeviceId| {
            let mut members = self.members.values();
            members.find(|it| it.devices.iter().any(|card| card.device == recorder))
        };
        let current: Vec<&Member> = recorders.filter_map(member_with_device).collect();
        if !current.is_empty() {
            return current;
        }
        let lanes = self.reviews.values().filter_map(|it| it.lanes.get(&guest.id));
        let answers = lanes.flat_map(|it| it.answers.values());
        let recordings = answers.filter_map(|it| it.now.answer.as_ref()?.recording);
        let former: BTreeSet<MemberId> = recordings.map(|it| it.by).collect();
        former.iter().filter_map(|it| self.members.get(it)).collect()
    }

    /// Returns whether no member has a device other than this one.
    pub fn is_only_on_this_device(&self) -> bool {
        self.members.values().flat_map(Member::own_devices).all(|it| it.device == self.device)
    }

    /// Returns whether the user has worked alone so far: no other person was ever added or invited.
    pub fn is_alone(&self) -> bool {
        self.members.len() == 1 && self.invites.values().all(|it| it.member.is_some() || it.revoked)
    }

    /// Returns the role of the member this device belongs to.
    pub fn my_role(&self) -> Option<Role> {
        self.own_member().map(|it| it.role)
    }

    /// Returns the review opened last that is not closed, else the last one.
    pub fn current_review(&self) -> Option<&Arc<Review>> {
        self.reviews.values().max_by_key(|it| (it.phase() != Phase::Finished, it.ordinal, it.id))
    }

    /// Returns the reviews that a user may mean without naming one: the one opened last in each
    /// series of assessments.
    ///
    /// A *series* is the assessments with the same title and scope that use versions of the same
    /// framework. Closed reviews are considered only if all reviews are closed.
    pub fn current_reviews(&self) -> Vec<&Arc<Review>> {
        let is_running = |it: &Review| it.phase() != Phase::Finished;
        let is_any_running = self.reviews.values().any(|it| is_running(it));
        let mut latest: BTreeMap<AssessmentId, &Arc<Review>> = BTreeMap::new();
        for review in self.reviews.values().filter(|it| !is_any_running || is_running(it)) {
            let assessment = self.assessments.get(&review.assessment);
            let series = assessment.map_or(review.assessment, |it| self.latest_in_series(it).id);
            let last = latest.entry(series).or_insert(review);
            if (last.ordinal, last.id) < (review.ordinal, review.id) {
                *last = review;
            }
        }
        latest.into_values().collect()
    }

    /// Returns all members in the order in which they joined.
    pub fn members_by_seniority(&self) -> impl Iterator<Item = &Member> {
        self.members.values().sorted_by_key(|it| it.seniority)
    }

    /// Returns all reviews, oldest first.
    pub fn reviews_in_order(&self) -> impl DoubleEndedIterator<Item = &Arc<Review>> {
        self.reviews.values().sorted_by_key(|it| it.ordinal)
    }

    /// Returns the sign-off of `review`, if it has one.
    pub fn sign_off(&self, review: ReviewId) -> Option<&SignOff> {
        self.sign_offs.get(&review).map(Lazy::deref)
    }

    /// Returns the framework of `review`, if its pack is here.
    pub fn framework_of(&self, review: &Review) -> Option<&Arc<Framework>> {
        self.frameworks.get(&self.assessments.get(&review.assessment)?.framework)
    }
}

/// A review that was removed. Its answers are kept, so it can be restored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RemovedReview {
    pub assessment: AssessmentId,
    pub title: String,
    /// State to which the review returns when it is restored.
    pub state: ReviewState,
    /// See [`Review::ordinal`].
    pub ordinal: usize,
    /// Whether any of its versions has a signature.
    pub is_signed: bool,
    /// Time of the removal, as claimed.
    pub at: Timestamp,
    /// The member who removed it.
    pub by: MemberId,
}

/// A review: one pass through an assessment, such as “2026 H2”, with its answers, decisions and
/// result.
///
/// It dereferences to its content. That of an [unread](Self::is_unread) review is then loaded from
/// disk, so a loop over all reviews should test their own fields first.
#[derive(Debug, Clone, PartialEq)]
pub struct Review {
    pub id: ReviewId,
    pub assessment: AssessmentId,
    pub title: String,
    /// Visibility of answers before the reveal.
    pub secrecy: Secrecy,
    pub state: ReviewState,
    /// Due date for answers. Later answers aren't rejected.
    pub due: Option<Date>,
    /// Time of opening, as claimed.
    pub opened: Timestamp,
    /// Time of the reveal, as claimed.
    pub revealed: Option<Timestamp>,
    /// Set if the review was entered afterwards.
    pub date: Option<ReviewDate>,
    /// Position among all reviews: the order of opening, except that one with a `date` precedes
    /// those of later days.
    pub ordinal: usize,
    /// Day on which the age of evidence is judged: the `date`, else that of the reveal, else of the
    /// last answer that counts.
    pub as_of: Date,
    /// Assigned dimensions or questions, by member.
    pub assignments: BTreeMap<MemberId, BTreeSet<NodeId>>,
    /// Set if [`visible::Visible`] took other people's answers out.
    pub withheld: Option<visible::Seal>,
    /// Members whose late submission a facilitator can still accept.
    pub late_submissions: BTreeSet<MemberId>,
    /// Accepted late submissions and excluded answers. A member with excluded answers has no lane
    /// and no assignments.
    pub amendments: Vec<Amendment>,
    /// The corrections that began version 2 and each later one.
    pub corrections: Vec<Correction>,
    /// Names and titles at the first signature or the closing; `None` until then.
    pub fixed_names: Option<Arc<FixedNames>>,
    /// The summary that was signed when the review was finished.
    pub summary: Option<Arc<SignedSummary>>,
    pub content: Lazy<ReviewContent>,
}

impl Deref for Review {
    type Target = ReviewContent;

    fn deref(&self) -> &ReviewContent {
        &self.content
    }
}

impl DerefMut for Review {
    fn deref_mut(&mut self) -> &mut ReviewContent {
        &mut self.content
    }
}

/// The part of a review that follows from its answers and its dossier.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct ReviewContent {
    /// Whether secrecy has nothing to protect: only the user takes part, or also guests while no
    /// other person has Muster or is invited. Its result then needs no reveal.
    pub is_private: bool,
    /// Settings that facilitators made for the review.
    pub settings: ReviewSettings,
    /// Whether some answers that count are missing here or can't be decrypted. The result may then
    /// differ from the one that other members see.
    pub sealed: bool,
    /// Hash of framework, counted heads of every lane, and dossier; hexadecimal.
    pub inputs_hash: String,
    /// Speakable code of `inputs_hash` and tier: equal codes mean equal inputs and tier.
    pub fingerprint: String,
    /// Lanes of all assigned members, and of all others who answered.
    pub lanes: BTreeMap<MemberId, LaneView>,
    /// Devices that took an answer back, also the last answer of a member who then has no lane.
    pub withdrawn_on: BTreeSet<DeviceId>,
    /// Shared decisions.
    pub dossier: DossierView,
    pub earlier: Arc<rating::EarlierJudgement>,
    /// The result of the answers that this device can read; `None` without the framework pack, or
    /// if the review needs a newer program. A finished review has the [signed one](signed_result),
    /// once all that it pins is here.
    pub result: Option<Arc<ReviewOutcome>>,
    /// Set if this version calculates anything else than was signed.
    pub recalculation: Option<Recalculation>,
    /// Whether this is an version of the review that a correction has replaced.
    pub is_superseded: bool,
    /// Inputs of the score, for “what if” calculations; `None` while the framework pack is missing.
    pub inputs: Option<Arc<ScoringInputs>>,
    /// Disagreements by question, those that most need discussion first.
    pub disagreements: DerivedValue<Vec<Disagreement>>,
    /// Reasons to doubt the result.
    pub firmness: DerivedValue<Firmness>,
}

impl Review {
    /// Returns whether this is an old, finished review whose content hasn't been needed yet.
    pub fn is_unread(&self) -> bool {
        !self.content.is_loaded()
    }

    /// Returns whether the result comes from imported scores for whole groups, so that no question
    /// has an answer.
    pub fn rates_groups(&self) -> bool {
        self.result.as_ref().is_some_and(|it| !it.rated_groups.is_empty())
    }

    /// Returns whether the lane of `member` holds the levels of a table that they imported, and not
    /// their opinion.
    pub fn is_source(&self, member: MemberId) -> bool {
        let states = self.lanes.get(&member).into_iter().flat_map(|it| it.answers.values());
        let mut answers = states.filter_map(|it| it.now.answer.as_ref());
        self.is_imported() && answers.any(|it| it.recording.is_none())
    }

    /// Gives `inputs` the exact numbers of an imported review.
    pub(crate) fn add_source_numbers(&self, framework: &Framework, inputs: &mut ScoringInputs) {
        if self.is_imported()
            && let Some(numbers) = self.settings.source_numbers()
        {
            numbers.add_to(framework, inputs);
        }
    }

    /// Sets the result of `inputs`, and all that follows from them.
    fn set_result(
        &mut self,
        framework: &Arc<Framework>,
        inputs: Arc<ScoringInputs>,
        result: Arc<ReviewOutcome>,
    ) {
        self.result = Some(result);
        self.inputs = Some(Arc::clone(&inputs));
        // The rest is computed on first use, because most snapshots are only asked for the result.
        let of_framework = Arc::clone(framework);
        let of_inputs = Arc::clone(&inputs);
        self.firmness = DerivedValue::new(move || Firmness::new(&of_framework, &of_inputs));
        let framework = Arc::clone(framework);
        self.disagreements =
            DerivedValue::new(move || disagreement::find_disagreements(&framework, &inputs));
    }

    /// Takes the inputs of `other`, which equal its own, and all that follows from them.
    fn share_result(&mut self, other: &Self) {
        self.inputs.clone_from(&other.inputs);
        self.result.clone_from(&other.result);
        self.firmness.clone_from(&other.firmness);
        self.disagreements.clone_from(&other.disagreements);
    }

    /// Returns the questions that are assigned to `member` and asked, in the order of `framework`.
    pub fn questions_of<'a>(
        &self,
        framework: &'a Framework,
        member: MemberId,
    ) -> Vec<&'a muster_scoring::framework::Node> {
        let assigned = self.assignments.get(&member).map(|it| framework.assigned_questions(it));
        self.with_closing_question(framework, assigned.unwrap_or_default())
    }

    /// Returns whether [`Self::questions_of`] lists `question`, without making that list.
    fn is_asked_of(&self, framework: &Framework, member: MemberId, question: &NodeId) -> bool {
        // Everyone with any question gets this one, so it depends on all the others.
        if framework.is_closing_question(question) {
            return self.questions_of(framework, member).iter().any(|it| it.id == *question);
        }
        let Some(assigned) = self.assignments.get(&member) else { return false };
        let Some(node) = framework.node(question) else { return false };
        framework.is_covered_by(question, assigned)
            && !self.settings.asked_among(framework, vec![node]).is_empty()
    }

    /// Returns the asked ones of a person's `assigned` questions, followed by the one that all
    /// people get.
    fn with_closing_question<'a>(
        &self,
        framework: &'a Framework,
        assigned: Vec<&'a muster_scoring::framework::Node>,
    ) -> Vec<&'a muster_scoring::framework::Node> {
        let mut asked = self.settings.asked_among(framework, assigned);
        if !asked.is_empty() {
            asked.retain(|it| !framework.is_closing_question(&it.id));
            asked.extend(
                self.settings.asked_among(framework, Vec::from_iter(framework.closing_question())),
            );
        }
        asked
    }

    /// Returns the questions that are asked, in the order of `framework`: those of the baselines
    /// that aren't left out.
    pub fn questions<'a>(
        &self,
        framework: &'a Framework,
    ) -> Vec<&'a muster_scoring::framework::Node> {
        self.settings.asked_among(framework, framework.questions())
    }
}

/// Ability of this device to decrypt a lane. It doesn't say whether the user may be shown the
/// answers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LaneAccess {
    /// The lane belongs to this device's member.
    Mine,
    /// The lane belongs to another member, and its key is here.
    Readable,
    /// Its key is not here.
    Sealed,
}

/// One respondent's answers in one review.
#[derive(Debug, Clone, PartialEq)]
pub struct LaneView {
    /// The respondent, also if another member recorded the answers.
    pub member: MemberId,
    pub access: LaneAccess,
    /// Time of the last submission, as claimed, and the heads at that point.
    pub submitted: Option<(Timestamp, Vec<EditId>)>,
    /// Current answers. Empty if sealed.
    pub answers: Arc<BTreeMap<NodeId, AnswerState>>,
    /// Answers that count: as of the reveal or the closing once there was one, else the current
    /// ones.
    pub counted: Arc<BTreeMap<NodeId, AnswerState>>,
    /// Notes on questions without an answer. Those of a guest are from an interview.
    pub notes: BTreeMap<NodeId, String>,
    /// Questions whose answer changed after the reveal or the closing: kept, but not counted.
    pub late: BTreeSet<NodeId>,
    /// Problem with this lane in a revealed review.
    pub alarm: Option<ReviewAlarm>,
    /// Set if `answers` and `notes` include drafts.
    pub drafts: Option<drafts::LaneDrafts>,
}

/// Returns the levels of all readable answers that count: question → member → answer.
fn collect_answers(lanes: &BTreeMap<MemberId, LaneView>) -> BTreeMap<NodeId, Arc<QuestionAnswers>> {
    // A tree that is built from a complete list takes half the memory of one that grew.
    let mut out: BTreeMap<&NodeId, Vec<(MemberId, Arc<Answer>)>> = BTreeMap::new();
    for (member, lane) in lanes.iter().filter(|(_, it)| it.access != LaneAccess::Sealed) {
        for (question, state) in lane.counted.iter() {
            if let Some(answer) = state.now.scored() {
                out.entry(question).or_default().push((*member, Arc::clone(answer)));
            }
        }
    }
    let answers = |it: Vec<_>| Arc::new(it.into_iter().collect::<QuestionAnswers>());
    out.into_iter().map(|(question, it)| (question.clone(), answers(it))).collect()
}

/// History of one question, over all lanes that can be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuestionHistory {
    /// Member and what they wrote, in causal order.
    pub lanes: Vec<(MemberId, Vec<PastAnswer>)>,
    /// Everything that the group agreed on, in causal order.
    pub agreed: Vec<PastAgreement>,
}

/// Answers that were ever recorded for guests, by review, guest and question. Only questions with
/// an answer are included.
pub type GuestHistory = BTreeMap<(ReviewId, MemberId, NodeId), Vec<PastAnswer>>;
