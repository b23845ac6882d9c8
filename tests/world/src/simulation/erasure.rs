//! Erasure of the review's notes, and envelopes that lose their content on the way.

use std::sync::Arc;

use muster_base::ids::EnvelopeId;
use muster_model::content::{edit::Edit, free_text::FreeTextEdit};
use muster_sync::format::envelope::{SealedEnvelope, VerifiedEnvelope};

use super::Simulation;
use crate::rng::SeededRng;

impl Simulation {
    /// Tries to erase all notes. Other members must be refused. Ana, the owner, tries only on her
    /// first device: it is never revoked, so the erasure stays valid.
    pub(super) fn erase_notes(&mut self, who: usize) -> Result<(), String> {
        let name = self.name(who);
        if self.is_owner(&name) && (name != "ana" || !self.closed) {
            return Ok(());
        }
        // The operation may be stored although the disk reported an error.
        self.text_orders.all_notes |= name == "ana";
        let written = self.world.edit(&name, Edit::FreeText(FreeTextEdit::EraseNotes(self.review)));
        if written.is_ok() && name != "ana" {
            return Err(format!("{name} could erase all notes"));
        }
        self.record_saved(who, written)
    }

    /// Delivers envelopes without their content. Unless they were erased, the receiver must
    /// still treat them as missing.
    pub(super) fn deliver_without_content(
        &mut self,
        from: usize,
        to: usize,
        seed: u64,
    ) -> Result<(), String> {
        let mut records = self.world.records(&self.name(from));
        SeededRng::new(seed).shuffle(&mut records);
        let receiver = self.name(to);
        let erases = self.erases();
        let crypto = Arc::clone(self.world.crypto());
        let replica = &self.world.device(&receiver).replica;
        let workspace = replica.workspace();
        let parsed = records.iter().filter_map(|it| SealedEnvelope::parse(it).ok());
        let parsed = parsed.filter(|it| it.header().kind.may_be_bare()).take(5);
        let verified = parsed.filter_map(|it| it.verify_with(&*crypto, workspace).ok());
        let all: Vec<VerifiedEnvelope> = verified.filter(|it| !it.is_bare()).collect();
        let missing =
            all.iter().map(VerifiedEnvelope::id).filter(|it| !replica.index().contains(it));
        let missing: Vec<EnvelopeId> = missing.collect();
        let bare: Vec<Vec<u8>> =
            all.iter().map(|it| it.without_payload().record().to_vec()).collect();
        self.deliver_records(to, &bare)?;
        let after = self.world.device(&receiver).replica.index();
        if erases || !missing.iter().any(|it| after.contains(it)) {
            return Ok(());
        }
        Err(format!("{receiver} treats envelopes without their content as complete"))
    }
}
