//! The devices of one case, the delivery between them, and a record of what each wrote and knew.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::ids::{EnvelopeId, ReviewId, WorkspaceId};
use muster_model::{
    content::edit::Edit,
    control::{
        ReviewState,
        op::{Role, Secrecy},
    },
};
use muster_scoring::answer::{Answer, AnswerValue};
use muster_sync::{
    format::{
        crypto_provider::CryptoProvider,
        envelope::{EnvelopeKind, VerifiedEnvelope},
        keys::identity::Identity,
        request_book::AskedMember,
        ticket::Ticket,
    },
    replica::{FoundingNames, Replica, WorkspaceFounding},
    store::{EnvelopeStore as _, SqliteStore},
};
use muster_world::{
    NOW, crypto_provider::SeededCrypto, simulation::small_framework, stolen_keys::verify_all,
};

use super::{
    Step,
    moves::Move,
    promises::{Readers, View, Writing},
};

pub(super) type Name = &'static str;

pub(super) struct Team {
    crypto: SeededCrypto,
    pub(super) workspace: WorkspaceId,
    pub(super) devices: BTreeMap<Name, Replica>,
    /// The log that all devices have before the first step.
    pub(super) backup: Vec<VerifiedEnvelope>,
    /// Ana's open invitation for a respondent.
    pub(super) invitation: Option<Ticket>,
    /// Every recovery code, with the operation that named it.
    pub(super) codes: Vec<(EnvelopeId, String)>,
    pub(super) steps: Vec<PlayedStep>,
    pub(super) writings: Vec<Writing>,
    pub(super) envelopes: BTreeMap<EnvelopeId, VerifiedEnvelope>,
}

pub(super) struct PlayedStep {
    pub(super) step: Step,
    /// The envelopes of the move itself.
    pub(super) written: Vec<EnvelopeId>,
    /// The log of its device afterwards.
    pub(super) log: Vec<VerifiedEnvelope>,
}

pub(super) fn identity(name: Name) -> Identity {
    Identity::from_seed(blake3::hash(name.as_bytes()).into())
}

/// Returns an answer with a note. Its level differs from that of the previous `number`.
pub(super) fn answer(review: ReviewId, number: usize) -> Edit {
    let level = AnswerValue::Option(["a", "b", "c", "d", "e"][number % 5].parse().unwrap());
    let answer = Answer { note: format!("note {number}"), ..Answer::new(level) };
    Edit::Answer { review, answers: vec![("d0.q0".parse().unwrap(), Some(answer))] }
}

impl Team {
    /// Founds Ana's organisation with `people`, and a review in which all have written.
    pub(super) fn new(people: &[(Name, Role)], secrecy: Secrecy) -> Self {
        let crypto = SeededCrypto::new(0);
        let names = FoundingNames { workspace: "Harbour", member: "ana", device: "ana" };
        let founding =
            WorkspaceFounding::prepare_with(&crypto, &identity("ana"), &names, NOW).unwrap();
        let workspace = founding.workspace;
        let codes = vec![(founding.envelopes[0].id(), founding.recovery)];
        let (devices, backup, invitation, steps, writings, envelopes) = Default::default();
        let mut team = Self {
            crypto,
            workspace,
            devices,
            backup,
            invitation,
            codes,
            steps,
            writings,
            envelopes,
        };
        team.add_device("ana", &founding.envelopes).unwrap();
        for &(name, role) in people {
            let ticket = team.invite("ana", name, role, None).unwrap();
            team.admit("ana", name, &ticket).unwrap();
        }
        let pack = small_framework().canonical_bytes();
        let title = "Security".to_owned();
        team.edit("ana", Edit::CreateAssessment { pack, title, scope: String::new() }).unwrap();
        team.open_review("ana", secrecy).unwrap();
        // Nobody has this name, so Ana's device repeats no void admission by itself.
        let ticket = team.invite("ana", "a colleague", Role::Respondent, None).unwrap();
        let ticket = team.replica("ana").complete_ticket(ticket, NOW).unwrap();
        assert!(ticket.questionnaire.is_some());
        team.invitation = Some(ticket);
        team.sync_all().unwrap();
        team.write_everywhere().unwrap();
        team.backup = team.log_of("ana");
        team
    }

    /// Adds a move that all devices have received before the first step.
    pub(super) fn after(mut self, device: Name, makes: Move) -> Self {
        self.make_move(device, makes).unwrap();
        self.sync_all().unwrap();
        self.backup = self.log_of("ana");
        self
    }

    pub(super) fn copy(&self) -> Self {
        let mut copy = Self {
            crypto: self.crypto.with_same_cache(1),
            workspace: self.workspace,
            devices: BTreeMap::new(),
            backup: self.backup.clone(),
            invitation: self.invitation.clone(),
            codes: self.codes.clone(),
            steps: Vec::new(),
            writings: self.writings.clone(),
            envelopes: self.envelopes.clone(),
        };
        copy.devices = self.devices.keys().map(|&it| (it, copy.open(it, &self.backup))).collect();
        copy
    }

    pub(super) fn crypto(&self) -> &dyn CryptoProvider {
        &self.crypto
    }

    pub(super) fn names(&self) -> Vec<Name> {
        self.devices.keys().copied().collect()
    }

    pub(super) fn replica(&mut self, device: Name) -> &mut Replica {
        self.devices.get_mut(device).unwrap()
    }

    pub(super) fn open(&self, device: Name, log: &[VerifiedEnvelope]) -> Replica {
        let keys = identity(device);
        let mut store = SqliteStore::in_memory().unwrap().with_local_key(keys.local_key());
        store.append_envelopes(log).unwrap();
        Replica::open_with(
            Arc::new(self.crypto.clone()),
            self.workspace,
            keys,
            Box::new(store),
            None,
        )
        .unwrap()
    }

    /// Adds a device; `None` if there is one of this name.
    pub(super) fn add_device(&mut self, name: Name, log: &[VerifiedEnvelope]) -> Option<()> {
        self.devices.insert(name, self.open(name, log)).is_none().then_some(())
    }

    pub(super) fn open_review(&mut self, device: Name, secrecy: Secrecy) -> Option<ReviewId> {
        let shown = self.replica(device).snapshot();
        let assessment = *shown.assessments.keys().next()?;
        let title = format!("Review {}", shown.reviews.len());
        let edit =
            Edit::OpenReview { assessment, title, secrecy, due: None, assignments: Vec::new() };
        self.replica(device).commit_edit(edit, NOW).ok().map(|it| ReviewId::of_op(it[0]))
    }

    /// Adds the envelopes that `device` has written since the last call to `envelopes`, and returns
    /// their ids.
    fn collect_written(&mut self, device: Name) -> Vec<EnvelopeId> {
        let all = self.devices[device].index().all_ids().map(|(id, _)| id);
        let new: Vec<_> = all.filter(|it| !self.envelopes.contains_key(it)).collect();
        let (records, _) = self.replica(device).read_records(&new, usize::MAX).unwrap();
        let verified = verify_all(&self.crypto, self.workspace, records);
        self.envelopes.extend(verified.into_iter().map(|it| (it.id(), it)));
        new
    }

    pub(super) fn log_of(&mut self, device: Name) -> Vec<VerifiedEnvelope> {
        self.collect_written(device);
        self.devices[device].index().all_ids().map(|(id, _)| self.envelopes[&id].clone()).collect()
    }

    /// Delivers envelopes, and lets the device write its due operations. Returns whether any was
    /// new.
    pub(super) fn deliver(&mut self, log: &[VerifiedEnvelope], to: Name) -> bool {
        let replica = self.replica(to);
        let new = log.iter().filter(|it| !replica.index().contains(&it.id()));
        let records: Vec<_> = new.map(|it| it.record().to_vec()).collect();
        if !records.is_empty() {
            assert!(replica.accept_records(&records).unwrap().iter().all(Result::is_ok));
            replica.write_due_operations(NOW).unwrap();
            self.collect_written(to);
        }
        !records.is_empty()
    }

    /// Delivers the log of a step, with the operations of moves last, and lets the device write.
    pub(super) fn deliver_step(&mut self, step: usize, to: Name) -> Result<(), String> {
        let log = self.steps[step].log.iter().cloned();
        let (operations, rest): (Vec<_>, Vec<_>) = log.partition(|it| {
            it.header().kind == EnvelopeKind::Control
                && self.steps.iter().any(|step| step.written.contains(&it.id()))
        });
        if self.deliver(&rest, to) | self.deliver(&operations, to) {
            self.write(to)
        } else {
            Ok(())
        }
    }

    /// Makes the move of `step`, and lets its device write. Returns whether the move was allowed.
    pub(super) fn take_step(&mut self, step: Step) -> Result<bool, String> {
        match step.after {
            Some(earlier) if self.devices.contains_key(step.device) => {
                self.deliver_step(earlier, step.device)?;
            }
            Some(_) => return Ok(false),
            None => {}
        }
        let known = self.envelopes.clone();
        if self.make_move(step.device, step.makes).is_none() {
            return Ok(false);
        }
        let log = self.log_of(step.device);
        let written =
            log.iter().map(VerifiedEnvelope::id).filter(|it| !known.contains_key(it)).collect();
        self.replica(step.device).write_due_operations(NOW).unwrap();
        self.write(step.device)?;
        let log = self.log_of(step.device);
        self.steps.push(PlayedStep { step, written, log });
        Ok(true)
    }

    /// Gives every device every envelope, until none writes any more.
    pub(super) fn sync_all(&mut self) -> Result<(), String> {
        for device in self.names() {
            self.collect_written(device);
        }
        for _round in 0..8 {
            let count = self.envelopes.len();
            for device in self.names() {
                self.deliver(&self.envelopes.values().cloned().collect::<Vec<_>>(), device);
            }
            if self.envelopes.len() == count {
                return Ok(());
            }
        }
        Err("the devices never stop writing".to_owned())
    }

    pub(super) fn write_everywhere(&mut self) -> Result<(), String> {
        self.names().into_iter().try_for_each(|it| self.write(it))?;
        self.sync_all()
    }

    /// Writes for each audience that the device's role allows: a comment, an answer with a note,
    /// and an address.
    fn write(&mut self, device: Name) -> Result<(), String> {
        let view = View::of(self.devices.get_mut(device).unwrap(), &self.codes);
        let (Some(me), Some(review)) = (view.shown.own_member(), view.shown.current_review())
        else {
            return Ok(());
        };
        if view.is_undecided() {
            return Ok(());
        }
        let number = self.writings.len();
        let mut secrets = Vec::new();
        let failed = |err| format!("{device} can't write: {err:?}");
        let mut note_readers = |team: &mut Self, of_free_text: Readers| {
            for id in team.collect_written(device) {
                let kind = team.envelopes[&id].header().kind;
                if kind == EnvelopeKind::Lane {
                    secrets.push((id, Readers::Levels(review.id, me.id)));
                } else if kind == EnvelopeKind::FreeText {
                    secrets.push((id, of_free_text));
                } else if kind == EnvelopeKind::Dossier || kind == EnvelopeKind::Control {
                    secrets.push((id, Readers::Members));
                }
            }
        };
        self.collect_written(device);
        let comment = Edit::Comment {
            review: review.id,
            question: "d0.q0".parse().unwrap(),
            text: format!("comment {number}"),
        };
        self.replica(device).commit_edit(comment, NOW).map_err(failed)?;
        note_readers(self, Readers::Members);
        if me.role >= Role::Respondent && review.state != ReviewState::Closed {
            let earlier = self.writings.iter().filter(|it| it.view.shown.me == Some(me.id)).count();
            self.replica(device)
                .commit_edit(answer(review.id, earlier + 1), NOW)
                .map_err(failed)?;
            note_readers(self, Readers::Notes(me.id));
        }
        if me.role >= Role::Facilitator {
            let address = Some(format!("{number}@example.org"));
            let asked = AskedMember { member: me.id, address, route: None, entry: None };
            self.replica(device).record_requests(review.id, &[asked], NOW).map_err(failed)?;
            note_readers(self, Readers::Facilitators);
        }
        self.writings.push(Writing { device, view, secrets });
        Ok(())
    }
}
