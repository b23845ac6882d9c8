//! Revocations, and the rules by which one prevails over another.
//!
//! A revocation is the removal of a member, a revoked device or a changed role. It also voids
//! concurrent operations of its target, so it has to be known before the history is read. The
//! history is therefore read repeatedly: each reading applies the revocations that had effect in
//! the previous one, until nothing changes. With *n* revocations, the set may only shrink after
//! *n* + 2 readings, so this ends.
//!
//! If two devices revoke each other concurrently, the more senior prevails. Where that would undo
//! the revocation of an owner, only one of both reaches the fold (see `disputes`).

use std::collections::BTreeMap;

use muster_base::ids::{DeviceId, EnvelopeId, MemberId};

use crate::control::op::{ControlEntry, Role};

/// Seniority of an author. Ranks are compared field by field, and the least one is the most senior.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct AuthorRank {
    /// False for a device that presented the recovery code. False sorts first, so such a device
    /// outranks all others.
    pub(super) is_ordinary_admission: bool,
    /// The member's position in the order in which members joined.
    pub(super) seniority: usize,
    /// The device's place in the order of admission, which decides between devices of one member.
    pub(super) device_order: usize,
}

/// Kind of a revocation, with the member or device concerned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RevocationKind {
    Role(MemberId, Role),
    Remove(MemberId),
    Revoke(DeviceId),
}

/// An operation that takes rights away.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Revocation {
    pub(super) kind: RevocationKind,
    /// Rank of its author at that point of the history.
    pub(super) rank: AuthorRank,
}

impl RevocationKind {
    /// Returns whether it applies to `device` of `member`.
    pub(super) fn applies_to(self, device: DeviceId, member: MemberId) -> bool {
        match self {
            Self::Role(target, _) | Self::Remove(target) => target == member,
            Self::Revoke(target) => target == device,
        }
    }
}

#[derive(Debug, Default)]
pub(super) struct Revocations {
    applied: BTreeMap<EnvelopeId, Revocation>,
    /// Readings left in which revocations may still be added.
    readings_left: usize,
}

impl Revocations {
    /// Returns the state for the first reading, which applies no revocations.
    ///
    /// Honest histories settle after at most one reading per revocation. The limit allows two more.
    pub(super) fn initial(entries: &BTreeMap<EnvelopeId, ControlEntry>) -> Self {
        let readings_left =
            entries.values().filter(|it| it.body.op.is_revocation()).count().saturating_add(2);
        Self { readings_left, ..Self::default() }
    }

    /// Returns the same revocations with `readings_left` reset, to settle them again once
    /// exemptions are known.
    pub(super) fn restart(&self, entries: &BTreeMap<EnvelopeId, ControlEntry>) -> Self {
        Self { applied: self.applied.clone(), ..Self::initial(entries) }
    }

    /// Returns the revocations for the next reading, given those that had effect in this one;
    /// `None` if they are the same.
    ///
    /// Hostile revocations can switch each other on and off forever. Once `readings_left` is used
    /// up, revocations are therefore only dropped, never added, so that the loop ends.
    pub(super) fn next_reading(&self, effective: BTreeMap<EnvelopeId, Revocation>) -> Option<Self> {
        if effective == self.applied {
            return None;
        }
        let Some(readings_left) = self.readings_left.checked_sub(1) else {
            let mut applied = self.applied.clone();
            applied.retain(|id, _| effective.contains_key(id));
            let is_settled = applied.len() == self.applied.len();
            return (!is_settled).then_some(Self { applied, readings_left: 0 });
        };
        Some(Self { applied: effective, readings_left })
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (EnvelopeId, &Revocation)> {
        self.applied.iter().map(|(id, it)| (*id, it))
    }

    pub(super) fn is_applied(&self, id: EnvelopeId) -> bool {
        self.applied.contains_key(&id)
    }
}
