//! State of a workspace that the fold computes from the control history: members, devices, keys,
//! invitations and reviews.
//!
//! *The order of the history* is the order in which all devices read the operations (see `order`).

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{
        AssessmentId, DeviceId, EditId, EnvelopeId, InviteId, KeyId, MemberId, NodeId, ReviewId,
    },
    time::{Date, Timestamp},
};

use crate::control::{
    Amendment, Assessment, Invite, JoinRequest, Member, ReviewAlarm, ReviewState,
    fold::{
        causal_index::CausalIndex,
        disputes::Dispute,
        finishes::{FoldedFinish, Reopening},
        free_text::FoldedErasures,
        invitations::LastingInvite,
        marks::DeviceMark,
        recoveries::{RecoveryCode, SuspendedRecovery},
        revocations::RevocationKind,
        rules::RejectReason,
    },
    history_event::HistoryLine,
    op::{
        AuthoredOperation, ControlEntry, DeviceCard, DirectRoute, LogCutoff, RenameTarget,
        ReviewDate, Role, Secrecy, WorkDecision,
    },
};

/// The control history of a workspace, folded.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ControlState {
    /// Name of the workspace; empty until its first operation is here.
    pub name: String,
    /// Recovery codes, the current one last.
    pub recovery_codes: Vec<RecoveryCode>,
    /// Recoveries with a replaced code, by operation (see `recoveries`).
    pub suspended_recoveries: BTreeMap<EnvelopeId, SuspendedRecovery>,
    /// Revocations of owners and of their devices (see `disputes`).
    pub(super) ousters: BTreeMap<EnvelopeId, RevocationKind>,
    /// Set if this device leaves operations out of the fold.
    pub dispute: Option<Dispute>,
    /// Claims that the user of a device has chosen against.
    pub(super) refused_claims: BTreeSet<(DeviceId, EnvelopeId)>,
    /// Void operations that an owner could accept (see `exemptions`).
    pub(crate) late_operations: BTreeSet<EnvelopeId>,
    /// For each device: its late envelopes that an owner decided on, and whether they count.
    pub(crate) decided_work: BTreeMap<DeviceId, BTreeMap<EnvelopeId, WorkDecision>>,
    /// Everyone who ever joined, including guests and removed members.
    pub members: BTreeMap<MemberId, Member>,
    /// Current devices, with their members.
    pub devices: BTreeMap<DeviceId, MemberId>,
    /// Former devices: revoked, or removed with their member. They can never be admitted again.
    pub former: BTreeMap<DeviceId, FormerDevice>,
    /// Devices whose answers a finish may list even if their admission is void (see `listed`).
    pub(crate) listed_devices: BTreeMap<DeviceId, MemberId>,
    /// Marks of current and former devices (see `marks`).
    pub marks: BTreeMap<DeviceId, DeviceMark>,
    /// Roles of each member over time.
    pub role_histories: BTreeMap<MemberId, RoleHistory>,
    /// All invitations, including those that are used up, expired or revoked.
    pub invites: BTreeMap<InviteId, Invite>,
    /// Devices that asked to join and wait for a decision.
    pub requests: BTreeMap<DeviceId, JoinRequest>,
    pub assessments: BTreeMap<AssessmentId, Assessment>,
    /// Reviews of `assessments`, including removed ones. [`Self::review`] leaves those out.
    pub reviews: BTreeMap<ReviewId, Arc<FoldedReview>>,
    /// Orders to erase, by operation.
    pub erasure_orders: BTreeMap<EnvelopeId, super::ErasureOrder>,
    pub erasure: FoldedErasures,
    /// Control keys that members have named, in the order of the history.
    pub control_keys: Vec<KeyId>,
    /// For each control key, the operations that introduced it, including rejected ones.
    pub(super) key_naming_ops: BTreeMap<KeyId, BTreeSet<EnvelopeId>>,
    /// The keys of all operations that name some, in the order of the history.
    pub named_keys: Vec<super::NamedKeys>,
    /// Changes of rights, and whether each has effect (see `keys`).
    pub rights_changes: BTreeMap<EnvelopeId, bool>,
    /// The two switches for sync, each as it was set last in the order of the history; `None` if it
    /// never was.
    pub direct_route: Option<DirectRoute>,
    pub folder_switch: Option<FolderSwitch>,
    /// Every operation read, in the order of the history.
    pub log: Vec<HistoryLine>,
    /// Operations without descendants: the parents of the next one.
    pub heads: BTreeSet<EnvelopeId>,
    /// Number of operations that can't be read yet, because an ancestor is missing.
    pub waiting_count: usize,
    /// Invitations that only admitted a guest, whose answers the inviter records. They have no
    /// ticket.
    pub guest_invites: BTreeSet<InviteId>,
    /// For each invitation: the operation that created it.
    pub(super) invited_by: BTreeMap<InviteId, EnvelopeId>,
    /// All invitations, in the order of the history.
    pub(super) invite_order: Vec<InviteId>,
    /// The first operation that revoked each invitation.
    pub(super) revoked_by: BTreeMap<InviteId, EnvelopeId>,
    /// Those of them that a member took back. The others were revoked by a removal or a change of
    /// role.
    pub(super) withdrawn_invites: BTreeSet<InviteId>,
    pub(super) lasting_invites: BTreeMap<InviteId, LastingInvite>,
    pub(super) admissions: BTreeMap<DeviceId, DeviceAdmission>,
    /// Refused devices, which stay refused under the same invitation.
    pub(super) refused: BTreeSet<(InviteId, DeviceId)>,
    /// Names over time of everything that was renamed, except devices.
    pub(super) name_histories: BTreeMap<RenameTarget, NameHistory>,
}

/// Position of the switch for the shared folder.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FolderSwitch {
    /// The operation that set it.
    pub op: EnvelopeId,
    /// The folder's name, not validated; `None` if the switch is off.
    pub name: Option<String>,
}

/// Names of a member or another item over time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct NameHistory {
    pub(super) first: String,
    /// Every later name with the operation that gave it, in the order of the history.
    pub(super) later: Vec<(EnvelopeId, String)>,
}

/// A device that was revoked, or removed with its member.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FormerDevice {
    /// The member to whom it belonged.
    pub member: MemberId,
    /// Public data of the device.
    pub card: DeviceCard,
    /// One list for each operation that removed the device: the last envelopes that its author had
    /// received from the device.
    ///
    /// An envelope counts if it is at or before the cutoff in every list, or if an owner accepted
    /// it.
    pub cutoffs: Vec<Vec<EnvelopeId>>,
    /// The first operation that removed or revoked it.
    pub removal_op: EnvelopeId,
}

/// Roles of a member over time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoleHistory {
    /// The role with which the member joined.
    pub first: Role,
    /// Every later role, in the order of the history.
    pub later: Vec<RoleChange>,
}

/// A change of a member's role, and the point in their logs from which it applies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoleChange {
    pub(super) op: EnvelopeId,
    /// The role from then on.
    pub role: Role,
    /// Last envelopes that the member wrote before it.
    pub cutoffs: Vec<LogCutoff>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct DeviceAdmission {
    pub(super) op: EnvelopeId,
    /// Place in the order of admission of devices.
    pub(super) order: usize,
    /// The operation that admitted the device with the recovery code, if one did.
    pub(super) recovery_op: Option<EnvelopeId>,
}

/// A review as the control history describes it: people, keys and state, without any answers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FoldedReview {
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
    /// Set if the review was entered afterwards.
    pub date: Option<ReviewDate>,
    /// Position among all reviews. One with a `date` stands before those of later days; any other
    /// is the last when it is opened.
    pub ordinal: usize,
    /// Day that the finish lists, or else that of the reveal, or of the opening. A `date` takes
    /// precedence.
    ///
    /// The age of evidence is judged on this day. Without a reveal, the snapshot uses the day of
    /// the last answer if that is later.
    pub as_of: Date,
    /// Assigned dimensions or questions, by member.
    pub assignments: BTreeMap<MemberId, BTreeSet<NodeId>>,
    /// Assignments of members who were removed. They get them back if they return while the review
    /// is open.
    pub(super) assigned_before_removal: BTreeMap<MemberId, BTreeSet<NodeId>>,
    /// Lanes of members who made a key or are named by a reveal.
    pub lanes: BTreeMap<MemberId, Arc<FoldedLane>>,
    /// The first ending of the collection.
    pub reveal: Option<AuthoredOperation>,
    /// All endings: reveals and finishes.
    pub(super) endings: Vec<EnvelopeId>,
    /// All finishes, including corrected and concurrent ones, in the order of the history.
    pub finishes: Vec<FoldedFinish>,
    pub(super) reopenings: Vec<Reopening>,
    /// Members who are asked to sign it off, with the operation that asked first.
    pub asked_to_sign: BTreeMap<MemberId, AuthoredOperation>,
    /// Accepted late submissions and excluded answers, in the order of the history.
    pub amendments: Vec<Amendment>,
    /// Set while the review is removed. It is kept, because later reviews may inherit settings made
    /// in this one.
    pub removed: Option<AuthoredOperation>,
}

/// State of a lane according to the control history: its keys, its submissions, and the edits that
/// count.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FoldedLane {
    /// Keys announced by the member, in the order of the history. Their answers may be encrypted
    /// with any of them.
    pub keys: Vec<KeyId>,
    /// Keys that were published to all members. They aren't checked; one that matches no id in
    /// `keys` decrypts nothing.
    pub published_keys: BTreeSet<[u8; 32]>,
    /// Submissions, in the order of the history.
    pub submissions: Vec<LaneSubmission>,
    /// Submissions that no later one replaces. They count together.
    pub(super) latest: Vec<LaneSubmission>,
    /// The heads that count since the end of collecting, sorted; `None` before it, or if the lane
    /// takes no part in the review.
    pub pinned: Option<Vec<EditId>>,
    /// Mismatch between the edits that were submitted and those that the reveal names.
    pub alarm: Option<ReviewAlarm>,
}

/// A member's statement that their lane is complete at certain heads.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LaneSubmission {
    pub op: EnvelopeId,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    /// The device that submitted.
    pub device: DeviceId,
    /// The lane's heads, sorted.
    pub heads: Vec<EditId>,
    /// The length that a reply claims, if a facilitator delivered this submission for the device.
    pub reply_length: Option<u32>,
    /// Set if the device couldn't decrypt, or hadn't received, answers that the member's other
    /// devices had submitted. This submission then adds to theirs instead of replacing them.
    pub(super) keeps_earlier: bool,
}

impl LaneSubmission {
    /// Returns whether this submission replaces `earlier`. Its author must have seen `earlier`.
    /// With `keeps_earlier`, both must also come from the same device.
    pub(super) fn replaces(&self, earlier: &Self, past: &CausalIndex) -> bool {
        past.includes(self.op, earlier.op) && (!self.keeps_earlier || self.device == earlier.device)
    }
}

impl ControlState {
    /// Maximum number of parents of a new operation: far more than honest histories need, and fits
    /// into an envelope.
    pub const MAX_PARENTS: usize = 256;

    /// Returns whether operations have no effect because their authors or devices were removed.
    pub(super) fn has_removed_authors(&self) -> bool {
        let removals = [RejectReason::AuthorRemoved, RejectReason::DeviceRevoked];
        self.log.iter().filter_map(|it| it.reject_reason).any(|it| removals.contains(&it))
    }

    /// Returns whether `member` was removed or left.
    pub(super) fn is_removed(&self, member: MemberId) -> bool {
        self.members.get(&member).is_some_and(|it| it.removed.is_some())
    }

    /// Returns the member to whom `device` belongs; `None` if it is unknown or was removed.
    pub fn current_member_of(&self, device: &DeviceId) -> Option<&Member> {
        self.members.get(self.devices.get(device)?)
    }

    /// Returns the member to whom `device` belongs, or belonged before it was removed.
    pub fn member_id_of(&self, device: &DeviceId) -> Option<MemberId> {
        let former = || self.former.get(device).map(|it| it.member);
        self.devices.get(device).copied().or_else(former)
    }

    /// Returns the name and keys of a current device; `None` if it is unknown or was removed.
    pub fn device_card(&self, device: &DeviceId) -> Option<&DeviceCard> {
        self.current_member_of(device)?.devices.iter().find(|it| it.device == *device)
    }

    /// Returns the *recorder* of a guest's stand-in device: the member who holds its keys. `None`
    /// for other devices.
    pub fn recorder_of(&self, device: &DeviceId) -> Option<MemberId> {
        self.member_id_of(&self.device_card(device)?.recorder?)
    }

    /// Returns the role of the member who uses `device`.
    pub fn role_of(&self, device: &DeviceId) -> Option<Role> {
        self.current_member_of(device).map(|it| it.role)
    }

    /// Returns the devices that get the keys of `role`, and the recovery code. Stand-in devices get
    /// no keys.
    pub fn key_holders(&self, role: Role) -> impl Iterator<Item = &DeviceCard> {
        let members = self.members.values().filter(move |it| it.role >= role);
        members.flat_map(Member::own_devices).chain(self.recovery_card())
    }

    /// Returns every admitted device with its member.
    pub fn device_cards(&self) -> impl Iterator<Item = (&Member, &DeviceCard)> {
        self.members.values().flat_map(|member| member.devices.iter().map(move |it| (member, it)))
    }

    /// Returns the parents for the next operation: the current heads, at most
    /// [`Self::MAX_PARENTS`].
    ///
    /// The limit keeps an attacker from bloating operations by writing many heads. Heads that took
    /// effect are preferred, then the latest. Later operations pick up the rest.
    pub fn next_parents(&self) -> Vec<EnvelopeId> {
        let heads = || self.log.iter().rev().filter(|it| self.heads.contains(&it.op));
        let effective = heads().filter(|it| it.reject_reason.is_none());
        let rejected = heads().filter(|it| it.reject_reason.is_some());
        effective.chain(rejected).map(|it| it.op).take(Self::MAX_PARENTS).collect()
    }

    /// Returns the late envelopes of `device` that an owner accepted.
    pub(crate) fn accepted_work(&self, device: DeviceId) -> impl Iterator<Item = EnvelopeId> {
        self.decided_work
            .get(&device)
            .into_iter()
            .flatten()
            .filter(|(_, it)| **it == WorkDecision::Accept)
            .map(|(id, _)| *id)
    }

    /// Returns the review called `id`, unless it was removed.
    pub fn review(&self, id: ReviewId) -> Option<&FoldedReview> {
        self.reviews.get(&id).map(AsRef::as_ref).filter(|it| it.removed.is_none())
    }

    /// Returns whether the codes of the requests for review `id` are valid. They end with its
    /// removal, unless it was the duplicate of a review that stays.
    pub fn takes_replies(&self, id: ReviewId) -> bool {
        let Some(review) = self.reviews.get(&id) else { return false };
        let Some(removal) = &review.removed else { return true };
        let subject = |review: &FoldedReview| {
            self.assessments.get(&review.assessment).map(|it| (it.framework, &it.title, &it.scope))
        };
        self.reviews.values().any(|it| {
            it.removed.is_none()
                && it.opened <= removal.at
                && muster_base::names::is_same_name(&it.title, &review.title)
                && subject(it) == subject(review)
        })
    }

    /// Returns the keys that the lane of `member` in `review` may be sealed with; none before one
    /// was announced.
    pub fn lane_keys(&self, review: ReviewId, member: MemberId) -> &[KeyId] {
        let lane = self.reviews.get(&review).and_then(|it| it.lanes.get(&member));
        lane.map_or_default(|it| it.keys.as_slice())
    }

    /// Returns whether an operation, even a rejected one, introduced `key` as a control key. All
    /// members receive such keys.
    pub fn names_key(&self, key: &KeyId) -> bool {
        self.key_naming_ops.contains_key(key)
    }

    /// Returns whether all members will be able to decrypt `entry`: its key was introduced by the
    /// operation itself or by one of its ancestors.
    pub(super) fn is_readable_by_all(&self, past: &CausalIndex, entry: &ControlEntry) -> bool {
        let Some(sealing_key) = &entry.sealing_key else { return true };
        let naming_ops = || self.key_naming_ops.get(sealing_key).into_iter().flatten();
        entry.named_key() == Some(*sealing_key)
            || naming_ops().any(|it| past.includes(entry.id, *it))
    }

    pub(super) fn seniority(&self, device: &DeviceId) -> Option<usize> {
        Some(self.members.get(&self.member_id_of(device)?)?.seniority)
    }

    /// Returns the name of `member`, for a sentence.
    pub(crate) fn name_of(&self, member: MemberId) -> &str {
        self.members.get(&member).map_or("somebody", |it| it.name.as_str())
    }
}

impl FoldedReview {
    /// Returns `member`'s lane, and creates it if needed.
    pub(super) fn lane_mut(&mut self, member: MemberId) -> &mut FoldedLane {
        Arc::make_mut(self.lanes.entry(member).or_default())
    }

    /// Returns whether the author of `op` had seen an ending of the collection.
    pub(super) fn had_ended_for(&self, past: &CausalIndex, op: EnvelopeId) -> bool {
        self.endings.iter().any(|it| past.includes(op, *it))
    }

    /// Returns the pinned heads of each lane that counts, as a finish lists them.
    pub fn pinned_lanes(&self) -> BTreeMap<MemberId, BTreeSet<EditId>> {
        let lanes = self.lanes.iter().filter(|(member, _)| !self.is_excluded(**member));
        lanes
            .filter_map(|(member, it)| {
                Some((*member, it.pinned.as_ref()?.iter().copied().collect()))
            })
            .collect()
    }

    /// Returns the participants: members who are assigned, have a key, or are named by the reveal.
    pub fn participants(&self) -> BTreeSet<MemberId> {
        self.assignments.keys().chain(self.lanes.keys()).copied().collect()
    }

    /// Returns whether the answers of `member` were taken out of the review.
    pub fn is_excluded(&self, member: MemberId) -> bool {
        self.amendments.iter().any(|it| it.excludes(member))
    }

    /// Returns the members with a submission that came too late for the reveal and can still be
    /// accepted.
    pub fn late_submissions(&self) -> BTreeSet<MemberId> {
        if self.state != ReviewState::Revealed {
            return BTreeSet::new();
        }
        let is_late = |lane: &FoldedLane| {
            lane.latest.iter().flat_map(|it| &it.heads).any(|it| !lane.counts(&[*it]))
        };
        let late =
            self.lanes.iter().filter(|(member, it)| is_late(it) && !self.is_excluded(**member));
        late.map(|(member, _)| *member).collect()
    }

    /// Returns whether only pinned answers count: once collecting has ended.
    pub fn is_pinned(&self) -> bool {
        self.reveal.is_some()
    }

    /// Returns whether `member` has assigned questions or has announced a lane key.
    pub fn has_lane(&self, member: MemberId) -> bool {
        self.assignments.contains_key(&member)
            || self.lanes.get(&member).is_some_and(|it| !it.keys.is_empty())
    }
}

impl FoldedLane {
    /// Returns when the lane was submitted last, and the heads that were submitted.
    pub fn last_submission(&self) -> Option<(Timestamp, Vec<EditId>)> {
        unite_submissions(&self.latest)
    }

    /// Lets `heads` count, too.
    pub(super) fn add_pinned(&mut self, heads: impl IntoIterator<Item = EditId>) {
        let pinned = self.pinned.get_or_insert_default();
        pinned.extend(heads);
        pinned.sort_unstable();
        pinned.dedup();
    }

    /// Returns whether all of `heads` are pinned.
    pub fn counts(&self, heads: &[EditId]) -> bool {
        self.pinned.as_ref().is_some_and(|it| heads.iter().all(|head| it.contains(head)))
    }

    /// Returns the submissions that count together, because none replaces another.
    pub fn latest_submissions(&self) -> &[LaneSubmission] {
        &self.latest
    }

    /// Returns the submitted heads, considering only submissions that are ancestors of `op`.
    pub(super) fn submitted_before(
        &self,
        past: &CausalIndex,
        op: EnvelopeId,
    ) -> Option<Vec<EditId>> {
        let mut latest: Vec<&LaneSubmission> = Vec::new();
        // A submission comes after those that it replaces.
        for submission in self.submissions.iter().filter(|it| past.includes(op, it.op)) {
            latest.retain(|it| !submission.replaces(it, past));
            latest.push(submission);
        }
        unite_submissions(latest).map(|(_, heads)| heads)
    }
}

/// Returns the time of the last of `submissions`, and the heads of all, sorted; `None` if there are
/// none.
fn unite_submissions<'a>(
    submissions: impl IntoIterator<Item = &'a LaneSubmission>,
) -> Option<(Timestamp, Vec<EditId>)> {
    let mut last = None;
    let mut heads = BTreeSet::new();
    for submission in submissions {
        last = last.max(Some(submission.at));
        heads.extend(submission.heads.iter().copied());
    }
    last.map(|at| (at, heads.into_iter().collect()))
}
