//! Decides whether a device had the right to write a change of a lane or dossier.
//!
//! The *log* of a device is the chain of envelopes that it wrote. Clocks can't be trusted, so an
//! operation that removes a device or changes a role names a *cutoff*: the last envelope of that
//! log that the author of the operation had received. Envelopes up to the cutoff are judged by the
//! old rights, later ones by the new rights.
//!
//! Example: Ben wrote envelopes 1 to 5, and Ana removes him when she has 1 to 3. Then 4 and 5 are
//! *expired*. They count when an owner accepts them (see `control/fold/exemptions.rs`).

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    encoding::to_postcard,
    ids::{AssessmentId, DeviceId, EditId, EnvelopeId, KeyId, MemberId, ReviewId, StreamId},
};

use super::{DocumentChange, log_order::LogOrder};
use crate::{
    control::{
        fold::ControlState,
        op::{LogCutoff, Role},
    },
    document::DocumentKind,
    snapshot::warning::ChangeRefusal,
};

/// Write permissions, derived from the control history.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct WriteAuthority {
    devices: BTreeMap<DeviceId, WriteRight>,
    targets: BTreeMap<StreamId, StreamTarget>,
    /// The keys that each lane's member has announced in the control history.
    keys: BTreeMap<StreamId, BTreeSet<KeyId>>,
    /// Heads named by reveals and finishes. They and their ancestors count, even if their authors
    /// were removed since.
    pinned_heads: BTreeMap<StreamId, BTreeSet<EditId>>,
}

/// Document that a stream belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum StreamTarget {
    Lane(ReviewId, MemberId),
    Dossier(AssessmentId),
}

impl StreamTarget {
    pub(super) fn kind(self) -> DocumentKind {
        match self {
            Self::Lane(..) => DocumentKind::Lane,
            Self::Dossier(_) => DocumentKind::Dossier,
        }
    }
}

/// Decision on a change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum WriteVerdict {
    Allowed,
    /// Its author had lost the right to write it, or its lane key isn't announced.
    Expired,
    /// The control history doesn't know the document or the device yet.
    Unknown,
    /// Its author never had the right to write it.
    Refused(ChangeRefusal),
}

/// Current and former permissions of a device.
#[derive(Debug, PartialEq, Eq, serde::Serialize)]
struct WriteRight {
    member: MemberId,
    /// For each operation that removed the device: the part of its log that the remover had seen.
    /// An envelope counts if it is in all of these parts. Empty for a current device.
    counted_logs: Vec<BTreeSet<EnvelopeId>>,
    /// Late envelopes that an owner accepted. They count under the member's highest role.
    accepted: BTreeSet<EnvelopeId>,
    first_role: Role,
    /// Each later role, with the envelopes that were written before the member got that role.
    later_roles: Vec<(Role, BTreeSet<EnvelopeId>)>,
}

impl WriteRight {
    fn new(
        device: DeviceId,
        member: MemberId,
        control: &ControlState,
        logs: &LogOrder,
    ) -> Option<Self> {
        let roles = control.role_histories.get(&member)?;
        let later = roles
            .later
            .iter()
            .map(|it| (it.role, logs.log_until(device, &LogCutoff::heads_of(&it.cutoffs, device))));
        let cutoffs = control.former.get(&device).into_iter().flat_map(|it| &it.cutoffs);
        Some(Self {
            member,
            counted_logs: cutoffs.map(|it| logs.log_until(device, it)).collect(),
            accepted: control.accepted_work(device).collect(),
            first_role: roles.first,
            later_roles: later.collect(),
        })
    }

    /// Returns the right of a device whose answers count only where they are pinned.
    fn only_pinned(member: MemberId) -> Self {
        Self {
            member,
            counted_logs: vec![BTreeSet::new()],
            accepted: BTreeSet::new(),
            first_role: Role::Respondent,
            later_roles: Vec::new(),
        }
    }

    /// Returns the role under which `envelope` was written: the latest role that the member got
    /// before writing it.
    fn role_at(&self, envelope: EnvelopeId) -> Role {
        if self.accepted.contains(&envelope) {
            return self.highest_role();
        }
        let change = self.later_roles.iter().rfind(|(_, earlier)| !earlier.contains(&envelope));
        change.map_or(self.first_role, |(role, _)| *role)
    }

    /// Returns the highest role that the member ever had.
    fn highest_role(&self) -> Role {
        self.later_roles.iter().map(|(role, _)| *role).fold(self.first_role, Role::max)
    }

    fn is_expired(&self, envelope: EnvelopeId) -> bool {
        !self.accepted.contains(&envelope)
            && !self.counted_logs.iter().all(|it| it.contains(&envelope))
    }
}

impl WriteAuthority {
    pub(super) fn new(control: &ControlState, logs: &LogOrder) -> Self {
        let current = control.devices.iter().map(|(device, member)| (*device, *member));
        let former = control.former.iter().map(|(device, it)| (*device, it.member));
        let listed = control.listed_devices.iter();
        let mut devices: BTreeMap<DeviceId, WriteRight> =
            listed.map(|(device, member)| (*device, WriteRight::only_pinned(*member))).collect();
        devices.extend(current.chain(former).filter_map(|(device, member)| {
            Some((device, WriteRight::new(device, member, control, logs)?))
        }));
        let dossiers = control.assessments.keys();
        let dossiers = dossiers.map(|it| (StreamId::dossier(*it), StreamTarget::Dossier(*it)));
        let mut targets: BTreeMap<StreamId, StreamTarget> = dossiers.collect();
        let mut keys = BTreeMap::new();
        for review in control.reviews.values() {
            let others = review.lanes.keys().filter(|it| !control.members.contains_key(it));
            for member in control.members.keys().chain(others) {
                let stream = StreamId::lane(review.id, *member);
                targets.insert(stream, StreamTarget::Lane(review.id, *member));
                if let Some(lane) = review.lanes.get(member) {
                    keys.insert(stream, lane.keys.iter().copied().collect());
                }
            }
        }
        Self { devices, targets, keys, pinned_heads: find_pinned_heads(control) }
    }

    /// Returns the devices in `old` whose permissions are different now.
    pub(super) fn changed_devices(&self, old: &Self) -> BTreeSet<DeviceId> {
        let changed =
            old.devices.iter().filter(|(device, it)| self.devices.get(device) != Some(it));
        changed.map(|(device, _)| *device).collect()
    }

    /// Returns whether `stream` lost nothing since `old`: its document is still known, and all its
    /// keys are still announced.
    pub(super) fn keeps_stream(&self, stream: StreamId, old: &Self) -> bool {
        let keeps_keys = |keys: &BTreeSet<KeyId>| {
            self.keys.get(&stream).is_some_and(|current| current.is_superset(keys))
        };
        (old.target(stream).is_none() || self.target(stream).is_some())
            && old.keys.get(&stream).is_none_or(keeps_keys)
    }

    /// Returns a hash that changes with the permissions of any of `devices`.
    pub(super) fn hash_rights(&self, devices: &BTreeSet<DeviceId>) -> [u8; 32] {
        let rights: Vec<_> = devices.iter().map(|it| self.devices.get(it)).collect();
        blake3::hash(&to_postcard(&rights)).into()
    }

    /// Returns whether `stream` is a dossier, or a lane for which all of `keys` are announced.
    pub(super) fn accepts_keys(&self, stream: StreamId, keys: &BTreeSet<KeyId>) -> bool {
        matches!(self.target(stream), Some(StreamTarget::Dossier(_)))
            || self.keys.get(&stream).is_some_and(|it| it.is_superset(keys))
    }

    /// Returns the heads of `stream` that reveals and finishes name.
    pub(super) fn pinned_heads_of(&self, stream: StreamId) -> impl Iterator<Item = EditId> {
        self.pinned_heads.get(&stream).into_iter().flatten().copied()
    }

    /// Returns whether the announced keys or the pinned edits of `stream` differ from those in
    /// `old`. Either can make expired changes count.
    pub(super) fn has_other_keys_or_pins(&self, stream: StreamId, old: &Self) -> bool {
        self.keys.get(&stream) != old.keys.get(&stream)
            || self.pinned_heads.get(&stream) != old.pinned_heads.get(&stream)
    }

    /// Returns whether `envelope` lies after the cutoff of its removed device, and no owner
    /// accepted it.
    pub(super) fn is_cut_off(&self, device: DeviceId, envelope: EnvelopeId) -> bool {
        self.devices.get(&device).is_some_and(|it| it.is_expired(envelope))
    }

    /// Returns the role under which `device` wrote `envelope`.
    pub(super) fn role_at(&self, device: DeviceId, envelope: EnvelopeId) -> Option<Role> {
        self.devices.get(&device).map(|it| it.role_at(envelope))
    }

    /// Returns whether an owner's acceptance would give `envelope` more rights.
    pub(super) fn has_lost_rights(&self, device: DeviceId, envelope: EnvelopeId) -> bool {
        self.devices
            .get(&device)
            .is_some_and(|it| it.is_expired(envelope) || it.role_at(envelope) < it.highest_role())
    }

    pub(super) fn target(&self, stream: StreamId) -> Option<StreamTarget> {
        self.targets.get(&stream).copied()
    }

    /// Returns whether `device` was removed or its member's role changed, so that the place of an
    /// envelope in its log matters.
    pub(super) fn has_cutoffs(&self, device: DeviceId) -> bool {
        let write_right = self.devices.get(&device);
        write_right.is_some_and(|it| !it.counted_logs.is_empty() || !it.later_roles.is_empty())
    }

    /// Decides whether `change` may be written.
    pub(super) fn check_change(&self, change: &DocumentChange) -> WriteVerdict {
        let Some(target) = self.target(change.stream) else { return WriteVerdict::Unknown };
        let Some(write_right) = self.devices.get(&change.author) else {
            return WriteVerdict::Unknown;
        };
        let check = |role: Role| check_role(target, write_right.member, role, change);
        // A change that none of the member's roles allowed is refused. One that another of their
        // roles allowed is only expired.
        if let Err(why) = check(write_right.highest_role()) {
            return WriteVerdict::Refused(why);
        }
        // A lane's key has to be announced: otherwise only the author could read the change.
        // Dossiers have the control key.
        let is_announced =
            |key: &KeyId| self.keys.get(&change.stream).is_some_and(|it| it.contains(key));
        let is_readable_by_others = matches!(target, StreamTarget::Dossier(_))
            || change.sealing_key.as_ref().is_none_or(is_announced);
        let counts = is_readable_by_others
            && !write_right.is_expired(change.envelope)
            && check(write_right.role_at(change.envelope)).is_ok();
        if counts { WriteVerdict::Allowed } else { WriteVerdict::Expired }
    }
}

/// Returns the heads that reveals and finishes name, of lanes and dossiers.
fn find_pinned_heads(control: &ControlState) -> BTreeMap<StreamId, BTreeSet<EditId>> {
    let mut out: BTreeMap<StreamId, BTreeSet<EditId>> = BTreeMap::new();
    for review in control.reviews.values() {
        for (member, lane) in &review.lanes {
            let pinned = lane.pinned.iter().flatten().copied();
            out.entry(StreamId::lane(review.id, *member)).or_default().extend(pinned);
        }
        for (member, heads) in review.finishes.iter().flat_map(|it| &it.state.lanes) {
            out.entry(StreamId::lane(review.id, *member)).or_default().extend(heads);
        }
        let dossier = review.finishes.iter().flat_map(|it| it.state.dossier.iter().copied());
        out.entry(StreamId::dossier(review.assessment)).or_default().extend(dossier);
    }
    out
}

/// Checks whether `member` may write `change` as `role`.
fn check_role(
    target: StreamTarget,
    member: MemberId,
    role: Role,
    change: &DocumentChange,
) -> Result<(), ChangeRefusal> {
    match target {
        StreamTarget::Lane(_, respondent) if respondent != member => {
            Err(ChangeRefusal::ForeignLane)
        }
        StreamTarget::Lane(..) if role < Role::Respondent => Err(ChangeRefusal::Observer),
        StreamTarget::Dossier(_) if role < Role::Facilitator && !change.only_reports_status() => {
            Err(ChangeRefusal::OnlyComments)
        }
        StreamTarget::Lane(..) | StreamTarget::Dossier(_) => Ok(()),
    }
}
