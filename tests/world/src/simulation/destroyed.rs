//! Destruction of assessments, and envelopes that lose their content on the way.

use std::{collections::BTreeSet, sync::Arc};

use muster_model::{
    edit::Edit,
    ids::{EnvelopeId, StreamId},
};
use muster_sync::envelope::{EnvelopeKind, SealedEnvelope, VerifiedEnvelope};

use super::Simulation;
use crate::rng::SeededRng;

impl Simulation {
    /// Tries to destroy the assessment. Other members must be refused. Ana, the owner, tries only on her first device:
    /// it is never revoked, so the destruction stays valid.
    pub(super) fn destroy(&mut self, who: usize) -> Result<(), String> {
        let name = self.name(who);
        if self.is_owner(&name) && name != "ana" {
            return Ok(());
        }
        let snapshot = self.world.snapshot(&name);
        let Some(assessment) = snapshot.assessments.keys().next().copied() else { return Ok(()) };
        // The operation may be stored although the disk reported an error.
        self.destroyed |= name == "ana" && self.closed;
        let written = self.world.edit(&name, Edit::Destroy(assessment));
        if written.is_ok() && !self.destroyed {
            return Err(format!("{name} could destroy the assessment"));
        }
        self.record_saved(who, written)
    }

    /// Delivers envelopes without their content. Unless the assessment was destroyed, the receiver must
    /// still treat them as missing.
    pub(super) fn deliver_without_content(
        &mut self,
        from: usize,
        to: usize,
        seed: u64,
    ) -> Result<(), String> {
        let mut records = self.world.records(&self.name(from));
        SeededRng::new(seed).shuffle(&mut records);
        let (receiver, erases) = (self.name(to), self.erases());
        let (crypto, replica) =
            (Arc::clone(self.world.crypto()), &self.world.device(&receiver).replica);
        let workspace = replica.workspace();
        let parsed = records.iter().filter_map(|it| SealedEnvelope::parse(it).ok());
        let parsed = parsed.filter(|it| it.header().kind.may_be_bare()).take(5);
        let verified = parsed.filter_map(|it| it.verify_with(&*crypto, workspace).ok());
        let all: Vec<VerifiedEnvelope> = verified.filter(|it| !it.is_bare()).collect();
        let needed = all.iter().filter(|it| !erases || it.header().kind != EnvelopeKind::Words);
        let missing = needed.map(VerifiedEnvelope::id).filter(|it| !replica.index().contains(it));
        let missing: Vec<EnvelopeId> = missing.collect();
        let bare: Vec<Vec<u8>> =
            all.iter().map(|it| it.without_payload().record().to_vec()).collect();
        self.deliver_records(to, &bare)?;
        let after = self.world.device(&receiver).replica.index();
        if self.destroyed || !missing.iter().any(|it| after.contains(it)) {
            return Ok(());
        }
        Err(format!("{receiver} treats envelopes without their content as complete"))
    }

    /// Checks that nothing is left of a destroyed assessment. Returns whether one was destroyed.
    pub(super) fn check_destroyed(&mut self, removed: &BTreeSet<String>) -> Result<bool, String> {
        self.world.confirm_erasures();
        let snapshot = self.world.snapshot("ana");
        let Some(assessment) = snapshot.destroyed.keys().next().copied() else { return Ok(false) };
        let lanes = snapshot.members.keys().map(|it| StreamId::lane(self.review, *it));
        let streams: BTreeSet<StreamId> = lanes.chain([StreamId::board(assessment)]).collect();
        for name in self.names.clone().into_iter().filter(|it| !removed.contains(it)) {
            let records = self.world.records(&name);
            let remaining =
                records.iter().filter_map(|it| SealedEnvelope::parse(it).ok()).filter(|it| {
                    let header = it.header();
                    header.kind.may_be_bare() && streams.contains(&header.stream) && !it.is_bare()
                });
            let remaining = remaining.count() + self.world.unsent_records(&name).len();
            if remaining > 0 {
                return Err(format!(
                    "{remaining} envelopes of the destroyed assessment still have their content on {name}"
                ));
            }
        }
        Ok(true)
    }
}
