//! Upgrades, from which the workspace and its reviews get their [version](crate::version).

use std::sync::Arc;

use super::{ControlState, causal_index::CausalIndex};
use crate::{
    ids::{EnvelopeId, KeyId},
    version::Version,
};

/// An upgrade that took effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct UpgradeRecord {
    pub(super) op: EnvelopeId,
    pub(super) version: Version,
    pub(super) key: KeyId,
}

impl ControlState {
    /// Returns the version of the workspace: the highest format and scoring of all upgrades.
    pub fn version(&self) -> Version {
        self.upgrades.iter().map(|it| it.version).fold(Version::FIRST, Version::join)
    }

    /// Returns the version of the workspace as the author of `op` had it.
    pub(super) fn version_at(&self, past: &CausalIndex, op: EnvelopeId) -> Version {
        let seen = self.upgrades.iter().filter(|it| past.includes(op, it.op));
        seen.map(|it| it.version).fold(Version::FIRST, Version::join)
    }

    /// Returns whether the rules of 0.1.0 apply to `op`: the upgrade has seen it, or there is none yet.
    pub(super) fn predates_upgrade(&self, past: &CausalIndex, op: EnvelopeId) -> bool {
        self.upgrades.iter().all(|it| past.includes(it.op, op))
    }

    /// Finds the confirmations that count against revocations.
    pub(super) fn find_confirmed_logs(&mut self, past: &CausalIndex) {
        let early = self.confirmations.iter().filter(|it| self.predates_upgrade(past, it.op));
        self.confirmed_logs = early.flat_map(|it| &it.logs).cloned().collect();
    }

    /// Returns whether notes may share the key of their levels. Sealed lanes can't be searched, and devices that aren't
    /// updated may still add notes, so every review of 0.1.0 counts until it is destroyed.
    pub fn has_legacy_notes(&self) -> bool {
        self.reviews.values().any(|it| it.version == Version::FIRST)
    }

    /// Returns whether the control key was ever replaced, other than by an upgrade.
    pub fn has_replaced_key(&self) -> bool {
        let mut later = self.control_keys.iter().skip(1);
        later.any(|key| self.upgrades.iter().all(|it| it.key != *key))
    }

    /// Marks the reviews that weren't closed before an upgrade that this program doesn't support.
    pub(super) fn find_newer_reviews(&mut self, past: &CausalIndex) {
        for upgrade in self.upgrades.iter().filter(|it| !Version::CURRENT.supports(it.version)) {
            for review in self.reviews.values_mut() {
                if review.closing.as_ref().is_none_or(|it| !past.includes(upgrade.op, it.op)) {
                    Arc::make_mut(review).needs_newer_program = true;
                }
            }
        }
    }
}
