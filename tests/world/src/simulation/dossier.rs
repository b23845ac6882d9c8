//! Random edits of actions, agreed answers and sign-offs in the simulation, with a check of the
//! author's rights. `who` is the number of the acting device.

use std::sync::Arc;

use muster_base::ids::ActionId;
use muster_model::{
    content::{
        action::{ActionEntry, ActionState},
        agreement::Agreement,
        edit::Edit,
    },
    control::op::Secrecy,
    snapshot::{Workspace, signing::SignatureStatus},
};
use muster_scoring::answer::{AnswerValue, judgement::Decision};

use super::Simulation;
use crate::rng::SeededRng;

impl Simulation {
    /// Plans an action or sets its status; several devices may change the same action concurrently.
    pub(super) fn plan_action(&mut self, who: usize, seed: u64) -> Result<(), String> {
        let name = self.name(who);
        let snapshot = self.world.snapshot(&name);
        let Some(assessment) = snapshot.assessments.keys().next().copied() else { return Ok(()) };
        let mut rng = SeededRng::new(seed);
        let action = ActionId::from_bytes(u128::from(seed % 4).to_le_bytes());
        let mut entries = Vec::new();
        if rng.once_in(2) {
            entries.push((action, ActionEntry::Title(format!("do it, in {} ways", rng.below(3)))));
        }
        let status = if rng.once_in(2) { ActionState::InProgress } else { ActionState::Open };
        entries.push((action, ActionEntry::Status(status)));
        let is_allowed = self.may_facilitate(&name);
        let written = self.world.edit(&name, Edit::Plan { assessment, entries });
        if written.is_ok() && !is_allowed {
            return Err(format!("{name} could plan an action"));
        }
        self.record_saved(who, written)
    }

    /// Records an agreed answer.
    pub(super) fn agree(
        &mut self,
        who: usize,
        question: usize,
        level: usize,
    ) -> Result<(), String> {
        let name = self.name(who);
        let question = self.question(question);
        let framework = Arc::clone(&self.world.framework);
        let scale = framework.node(&question).and_then(|it| framework.scale_of(it));
        let Some(options) = scale.map(|it| &it.options) else { return Ok(()) };
        let option = options.get(level % options.len().max(1)).map(|it| it.id.clone());
        let agreed = Agreement {
            value: option.map(AnswerValue::Option),
            decision: Decision::Agreed,
            reason: "as the group agreed".to_owned(),
            dissent: Vec::new(),
            based_on: Vec::new(),
        };
        let is_allowed = self.may_facilitate(&name);
        let edit = Edit::Agree { review: self.review, agreed: vec![(question, Some(agreed))] };
        let written = self.world.edit(&name, edit);
        if written.is_ok() && !is_allowed {
            return Err(format!("{name} could record an agreed answer"));
        }
        self.record_saved(who, written)
    }

    /// Asks a member for a signature, or withdraws the request.
    pub(super) fn request_signature(
        &mut self,
        who: usize,
        person: usize,
        seed: u64,
    ) -> Result<(), String> {
        let name = self.name(who);
        let target = self.name(person);
        let person = self.person_of_device.get(&target).cloned().unwrap_or_default();
        let snapshot = self.world.snapshot(&name);
        let member = snapshot.members.values().find(|it| it.name == person).map(|it| it.id);
        let Some(member) = member else { return Ok(()) };
        let is_allowed = self.may_facilitate(&name);
        let (add, remove) =
            if seed.is_multiple_of(4) { (vec![], vec![member]) } else { (vec![member], vec![]) };
        let adds = !add.is_empty();
        let edit = Edit::AskToSign { review: self.review, add, remove };
        let written = self.world.edit(&name, edit);
        if written.is_ok() && !is_allowed {
            return Err(format!("{name} could ask for a signature"));
        }
        // The request may be stored although the disk reported an error.
        if adds && is_allowed {
            self.asked_to_sign.insert(person);
        }
        self.record_saved(who, written)
    }

    /// Signs the result that the device shows.
    pub(super) fn sign(&mut self, who: usize) -> Result<(), String> {
        let name = self.name(who);
        let snapshot = self.world.snapshot(&name);
        let Some(review) = snapshot.reviews.get(&self.review) else { return Ok(()) };
        let fingerprint = review.fingerprint.clone();
        let note = "as shown".to_owned();
        let is_allowed = self.may_sign(&name);
        let edit = Edit::SignOff { review: self.review, fingerprint, note };
        let written = self.world.edit(&name, edit);
        if written.is_ok() && !is_allowed {
            return Err(format!("{name} could sign without being asked"));
        }
        self.record_saved(who, written)
    }

    fn may_sign(&self, name: &str) -> bool {
        self.may_facilitate(name)
            || self.person_of_device.get(name).is_some_and(|it| self.asked_to_sign.contains(it))
    }

    /// Checks that only members who were allowed to sign have signed. Without removals, attacks or
    /// changed roles, all signatures must match the result.
    pub(super) fn check_signed(&self, name: &str, snapshot: &Workspace) -> Result<(), String> {
        let Some(sign_offs) = snapshot.sign_offs.get(&self.review) else { return Ok(()) };
        let all_must_match = !self.has_removals && self.roles.is_empty() && self.attacks == 0;
        if all_must_match && snapshot.reviews.values().any(|it| it.recalculation.is_some()) {
            return Err(format!("{name} calculates another result than was signed"));
        }
        for signature in &sign_offs.signatures {
            let signer = snapshot.members.get(&signature.by).map_or("?", |it| it.name.as_str());
            let is_allowed = signer == "ana"
                || snapshot.members.get(&signature.by).is_some_and(|it| it.is_erased)
                || self.ever_facilitators.contains(signer)
                || self.asked_to_sign.contains(signer);
            if !is_allowed || !(self.revealed || self.secrecy == Secrecy::Open) {
                return Err(format!("{name} is shown a signature of {signer}"));
            }
            if all_must_match && matches!(signature.status, SignatureStatus::Broken(_)) {
                return Err(format!("{name} is shown a broken signature of {signer}"));
            }
        }
        Ok(())
    }
}
