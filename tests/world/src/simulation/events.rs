//! Execution of the events of a simulation. `who`, `host`, `from` and `to` are numbers of devices.
//! Ana owns the workspace.

use std::sync::Arc;

use muster_base::ids::{EnvelopeId, NodeId};
use muster_model::{
    content::edit::Edit,
    control::{ReviewState, op::Role},
    snapshot::Workspace,
};
use muster_scoring::answer::{Answer, AnswerValue, evidence::Evidence};
use muster_sync::replica::{PackedFiles, WriteError};

use super::{Simulation, SimulationEvent};
use crate::{
    insider::{Attack, AttackTarget, Insider},
    rng::SeededRng,
    world::SampleAnswer,
};

impl Simulation {
    #[expect(clippy::too_many_lines, reason = "one line for each event")]
    pub(super) fn apply_event(&mut self, event: &SimulationEvent) -> Result<(), String> {
        self.note_erased_envelopes();
        match *event {
            SimulationEvent::FreeText { who, question, seed } => {
                self.edit_free_text(who, question, seed)
            }
            SimulationEvent::Answer { who, question, level } => self.answer(who, question, level),
            SimulationEvent::Withdraw { who, question } => {
                let answers = vec![(self.question(question), None)];
                self.edit(who, Edit::Answer { review: self.review, answers })
            }
            SimulationEvent::Comment { who, question } => {
                let review = self.review;
                let question = self.question(question);
                self.edit(who, Edit::Comment { review, question, text: "a word".to_owned() })
            }
            SimulationEvent::Agree { who, question, level } => self.agree(who, question, level),
            SimulationEvent::Submit { who } => self.edit(who, Edit::Submit(self.review)),
            SimulationEvent::Reveal { who } => self.reveal_or_close(who, Edit::Reveal(self.review)),
            SimulationEvent::Close { who } => {
                self.reveal_or_close(who, Edit::CloseReview(self.review))
            }
            SimulationEvent::Join { host } => self.join(host),
            SimulationEvent::OwnDevice { host } => self.join_own_device(host),
            SimulationEvent::Reinvite { who } => self.reinvite(who),
            SimulationEvent::Approve { who } => self.approve_device(who),
            SimulationEvent::CloneMachine { who } => self.clone_machine(who),
            SimulationEvent::Recover { from } => self.recover(from),
            SimulationEvent::AddGuest { who } => self.add_guest(who),
            SimulationEvent::RecordGuest { who, question, seed } => {
                self.record_guest(who, question, seed)
            }
            SimulationEvent::AcceptLate => self.accept_late(),
            SimulationEvent::Connect { a, b } => self.connect(a, b),
            SimulationEvent::Disconnect { a, b } => {
                let device_count = self.names.len();
                self.network.disconnect(a % device_count, b % device_count);
                Ok(())
            }
            SimulationEvent::Split { seed } => {
                self.network.partition_by_seed(seed);
                Ok(())
            }
            SimulationEvent::Rejoin => {
                self.network.end_partition();
                Ok(())
            }
            SimulationEvent::DeliverRandomRecords { from, to, seed } => {
                self.deliver_random_records(from, to, seed)
            }
            SimulationEvent::Bundle { from, to } => self.exchange_bundle(from, to),
            SimulationEvent::Crash { who, seed } => self.crash(who, seed),
            SimulationEvent::Backup { who } => {
                let name = self.name(who);
                let records = self.world.records(&name);
                let unsent = self.world.unsent_records(&name);
                self.backups.insert(name, [records, unsent]);
                Ok(())
            }
            SimulationEvent::Restore { who } => {
                self.restore(who);
                self.resume(who)
            }
            SimulationEvent::Clock { who, ahead_ms } => {
                let name = self.name(who);
                self.world.set_clock_ahead(&name, ahead_ms);
                Ok(())
            }
            SimulationEvent::CorruptMessage { a, b, seed } => self.corrupt_message(a, b, seed),
            SimulationEvent::Forge { from, to, seed } => {
                self.deliver_corrupted_records(from, to, seed)
            }
            SimulationEvent::DeliverForeignRecords { to } => {
                let records = self.foreign_records.clone();
                self.deliver_forged(to, &records)
            }
            SimulationEvent::Revoke { who, device } => self.revoke(who, device),
            SimulationEvent::Remove { who, person } => self.remove(who, person),
            SimulationEvent::SetRole { person, role } => self.set_role(person, role),
            SimulationEvent::Fail { who, calls, fault } => {
                let name = self.name(who);
                self.world.device(&name).disk_fault.fail_after(calls, fault);
                Ok(())
            }
            SimulationEvent::AskToSign { who, person, seed } => {
                self.request_signature(who, person, seed)
            }
            SimulationEvent::Sign { who } => self.sign(who),
            SimulationEvent::Plan { who, seed } => self.plan_action(who, seed),
            SimulationEvent::EditText { who, seed } => self.edit_text(who, seed),
            SimulationEvent::EraseNotes { who } => self.erase_notes(who),
            SimulationEvent::StripContent { from, to, seed } => {
                self.deliver_without_content(from, to, seed)
            }
            SimulationEvent::Attack { who, to, attack, seed } => self.attack(who, to, attack, seed),
        }
    }

    /// Returns the question that an event refers to by `number`.
    pub(super) fn question(&self, number: usize) -> NodeId {
        let questions = self.world.framework.questions();
        let index = number.checked_rem(questions.len()).unwrap_or(0);
        questions.get(index).expect("the small framework has questions").id.clone()
    }

    /// Records the envelopes that were reported as saved. Refusals are ignored, and a disk error
    /// restarts the device.
    pub(super) fn record_saved(
        &mut self,
        who: usize,
        written: Result<Vec<EnvelopeId>, WriteError>,
    ) -> Result<(), String> {
        match written {
            Ok(ids) => {
                let name = self.name(who);
                for id in ids {
                    let replica = &self.world.device(&name).replica;
                    if replica.is_unsent(&id) {
                        self.follow_unsent(&name, id)?;
                    } else if replica.index().contains(&id) {
                        self.saved_by.insert(id, Some(name.clone()));
                    } else {
                        return Err(format!("{name} lacks {id}, which it just reported as saved"));
                    }
                }
            }
            Err(WriteError::Refused(_)) => {}
            Err(err) => return self.restart_after_disk_error(who % self.names.len(), &err),
        }
        self.announce_new(who % self.names.len(), None)
    }

    pub(super) fn edit(&mut self, who: usize, edit: Edit) -> Result<(), String> {
        let written = self.world.edit(&self.name(who), edit);
        self.record_saved(who, written)
    }

    fn answer(&mut self, who: usize, question: usize, level: usize) -> Result<(), String> {
        let name = self.name(who);
        let person = self.person_of_device.get(&name).cloned().unwrap_or_default();
        let question = self.question(question);
        let note = self.next_note(&name, &person, &question);
        let written = if self.answer_count.is_multiple_of(3) {
            let answers = vec![(question, Some(answer_with_evidence(note)))];
            self.world.edit(&name, Edit::Answer { review: self.review, answers })
        } else {
            self.world.answer(&name, self.review, &SampleAnswer { question, level, note })
        };
        self.record_answer(who, written)
    }

    fn accept_late(&mut self) -> Result<(), String> {
        let snapshot = self.world.snapshot("ana");
        let late = snapshot.reviews.get(&self.review).and_then(|it| it.late_submissions.first());
        let Some(member) = late.copied() else { return Ok(()) };
        self.edit(0, Edit::AcceptLate { review: self.review, member })
    }

    fn reveal_or_close(&mut self, who: usize, edit: Edit) -> Result<(), String> {
        let name = self.name(who);
        let is_allowed = self.may_facilitate(&name);
        let is_closing = matches!(edit, Edit::CloseReview(_));
        let written = self.world.edit(&name, edit);
        if written.is_ok() && !is_allowed {
            return Err(format!("{name} could reveal or close the review"));
        }
        self.record_saved(who, written)?;
        if is_allowed {
            let snapshot = self.world.snapshot(&name);
            let review = snapshot.reviews.get(&self.review);
            self.revealed |= review.is_some_and(|it| it.revealed.is_some());
            self.closed |= review.is_some_and(|it| it.state == ReviewState::Closed);
            if is_closing && self.closed {
                self.find_sealed_edits()?;
                self.forget_answers_unknown_to(&name);
            }
        }
        Ok(())
    }

    /// Returns whether the member who uses `name` has, or ever had, a role above respondent.
    pub(super) fn may_facilitate(&self, name: &str) -> bool {
        self.person_of_device
            .get(name)
            .is_some_and(|it| it == "ana" || self.ever_facilitators.contains(it))
    }

    pub(super) fn is_owner(&self, name: &str) -> bool {
        self.person_of_device.get(name).is_some_and(|it| it == "ana")
    }

    /// Revokes a device, except Ana's first one, which is needed until the end.
    fn revoke(&mut self, who: usize, device: usize) -> Result<(), String> {
        let name = self.name(who);
        let target = self.name(device);
        let [device, own, first] =
            [&target, &name, "ana"].map(|it| self.world.device(it).replica.identity().device_id());
        if device == first || device == own {
            return Ok(());
        }
        let is_allowed = self.is_owner(&name)
            || self.person_of_device.get(&name) == self.person_of_device.get(&target);
        let written = self.world.edit(&name, Edit::RevokeDevice(device));
        if written.is_ok() && !is_allowed {
            return Err(format!("{name} could revoke {target}"));
        }
        self.has_removals |= written.is_ok();
        self.restricted.extend(self.person_of_device.get(&target).filter(|_| is_allowed).cloned());
        self.record_saved(who, written)
    }

    fn remove(&mut self, who: usize, person: usize) -> Result<(), String> {
        let name = self.name(who);
        let target = self.name(person);
        let person = self.person_of_device.get(&target).cloned().unwrap_or_default();
        let snapshot = self.world.snapshot(&name);
        let member = snapshot.members.values().find(|it| it.name == person).map(|it| it.id);
        let Some(member) = member.filter(|_| person != "ana") else { return Ok(()) };
        let is_allowed = self.is_owner(&name) || self.person_of_device.get(&name) == Some(&person);
        let written = self.world.edit(&name, Edit::Remove(member));
        if written.is_ok() && !is_allowed {
            return Err(format!("{name} could remove {person}"));
        }
        self.restricted.extend(is_allowed.then_some(person));
        self.has_removals |= written.is_ok();
        self.record_saved(who, written)
    }

    /// Gives a member another role. Attackers get no higher role, because their forged operations
    /// might take effect then.
    fn set_role(&mut self, person: usize, role: Role) -> Result<(), String> {
        let person = self.person_of_device.get(&self.name(person)).cloned().unwrap_or_default();
        let snapshot = self.world.snapshot("ana");
        let member = snapshot.members.values().find(|it| it.name == person).map(|it| it.id);
        let Some(member) = member.filter(|_| person != "ana") else { return Ok(()) };
        if role > Role::Respondent && self.attackers.contains(&person) {
            return Ok(());
        }
        let written = self.world.edit("ana", Edit::SetRole { member, role });
        if role > Role::Respondent {
            self.ever_facilitators.insert(person.clone());
        }
        if role == Role::Observer
            || role < Role::Facilitator && self.ever_facilitators.contains(&person)
        {
            self.restricted.insert(person.clone());
        }
        self.roles.entry(person).or_default().insert(role);
        self.record_saved(0, written)
    }

    /// Admits a new member. Joins and bundles aren't tested with disk faults, so a pending fault is
    /// cancelled.
    fn join(&mut self, host: usize) -> Result<(), String> {
        let host = self.name(host);
        let name = format!("p{}", self.names.len());
        if self.names.len() < self.max_devices && self.is_owner(&host) {
            self.world.device(&host).disk_fault.cancel();
            self.world.join(&host, &name);
            self.add_device(&host, &name, &name)?;
        }
        Ok(())
    }

    fn join_own_device(&mut self, host: usize) -> Result<(), String> {
        let host = self.name(host);
        let name = format!("p{}", self.names.len());
        let is_member = self.world.snapshot(&host).me.is_some();
        if self.names.len() < self.max_devices && is_member {
            let person = self.person_of_device.get(&host).cloned().unwrap_or_default();
            self.world.device(&host).disk_fault.cancel();
            self.world.join_own_device(&host, &name);
            self.add_device(&host, &name, &person)?;
        }
        Ok(())
    }

    fn reinvite(&mut self, who: usize) -> Result<(), String> {
        let name = format!("p{}", self.names.len());
        let person = self.name(who);
        let person = self.person_of_device.get(&person).cloned().unwrap_or_default();
        let members = self.world.snapshot("ana").members;
        let is_known = members.values().any(|it| it.name == person);
        if self.names.len() < self.max_devices && is_known && !self.has_removals {
            self.world.device("ana").disk_fault.cancel();
            self.world.reinvite("ana", &name, &person);
            self.add_device("ana", &name, &person)?;
        }
        Ok(())
    }

    pub(super) fn add_device(
        &mut self,
        host: &str,
        name: &str,
        person: &str,
    ) -> Result<(), String> {
        if self.world.devices.contains_key(name) {
            self.network.add_device(self.names.len());
            self.names.push(name.to_owned());
            self.person_of_device.insert(name.to_owned(), person.to_owned());
            self.world.device(name).replica.drain_new_envelopes();
        }
        let host = self.names.iter().position(|it| it == host).unwrap_or(0);
        self.announce_new(host, None)
    }

    /// Delivers some records of one device to another, some of them twice, in random order.
    fn deliver_random_records(&mut self, from: usize, to: usize, seed: u64) -> Result<(), String> {
        let mut rng = SeededRng::new(seed);
        let mut records = self.world.records(&self.name(from));
        let duplicates = records.clone();
        records.extend(duplicates.into_iter().filter(|_| rng.once_in(4)));
        rng.shuffle(&mut records);
        records.truncate(rng.below(records.len() + 1));
        self.deliver_records(to, &records)
    }

    pub(super) fn deliver_records(&mut self, to: usize, records: &[Vec<u8>]) -> Result<(), String> {
        let name = self.name(to);
        match self.world.device(&name).replica.accept_records(records) {
            Ok(summary) => match summary.into_iter().find_map(Result::err) {
                Some(err) => Err(format!("{name} rejects a valid record: {err:?}")),
                None => self.announce_new(to % self.names.len(), None),
            },
            Err(err) => self.restart_after_disk_error(to % self.names.len(), &err),
        }
    }

    /// Writes a bundle with everything that the receiver lacks, and imports it there.
    fn exchange_bundle(&mut self, from: usize, to: usize) -> Result<(), String> {
        let sender = self.name(from);
        let receiver = self.name(to);
        let describe_error =
            |err: &dyn std::fmt::Debug| format!("a bundle from {sender} to {receiver}: {err:?}");
        for name in [&sender, &receiver] {
            self.world.device(name).disk_fault.cancel();
        }
        let known = self.world.device(&receiver).replica.holdings();
        let now = self.world.clock_time(&sender);
        let sender_replica = &mut self.world.device(&sender).replica;
        let packed = sender_replica.pack_bundle(Some(&known), None, now, &PackedFiles::default());
        let sent: Vec<EnvelopeId> = sender_replica.index().all_ids().map(|(id, _)| id).collect();
        if sender_replica.unsent_edits() > 0 {
            return Err(format!("{sender} left unsent edits out of a bundle"));
        }
        let (file, _summary) = packed.map_err(|it| describe_error(&it))?;
        let file = file.to_bytes().map_err(|it| format!("{it:?}"))?;
        let device = self.world.device(&receiver).replica.identity().device_id();
        let snapshot = self.world.snapshot(&sender);
        // The devices that the sender knows can open the bundle, and those that it knows as removed
        // can't. A device that it hasn't heard of can if another member gave it the control key.
        let is_known =
            snapshot.members.values().flat_map(|it| &it.devices).any(|it| it.device == device);
        let card = self.world.device(&receiver).replica.identity().device_card(&receiver);
        let is_removed =
            self.world.device(&sender).replica.former_endpoints().contains(&card.endpoint);
        let receiver_replica = &mut self.world.device(&receiver).replica;
        let opened = match receiver_replica.open_bundle(&file, None) {
            Ok(_) if is_removed => {
                return Err(format!(
                    "{receiver} opens a bundle that {sender} wrote after its removal"
                ));
            }
            Ok(opened) => opened,
            Err(_) if !is_known => return Ok(()),
            Err(err) => return Err(describe_error(&err)),
        };
        self.import_bundle(&receiver, &opened.records)?;
        if !sent.iter().all(|it| self.keeps(&receiver, it)) {
            return Err(format!(
                "{receiver} lacks something that {sender}'s bundle should contain"
            ));
        }
        self.announce_new(to % self.names.len(), None)
    }

    /// Imports a bundle. The result must equal its preview.
    fn import_bundle(&mut self, receiver: &str, records: &[Vec<u8>]) -> Result<(), String> {
        let describe_error =
            |err: &dyn std::error::Error| format!("a bundle for {receiver}: {err}");
        let receiver_replica = &mut self.world.device(receiver).replica;
        let preview = receiver_replica.preview_import(records).map_err(|it| describe_error(&it))?;
        let imported =
            receiver_replica.import_records(records).map_err(|it| describe_error(&it))?;
        if preview.new != imported.new || !imported.refused.is_empty() {
            return Err(format!("the import was {imported:?}, its preview {preview:?}"));
        }
        Ok(())
    }

    /// Restarts a device, which must show the same afterwards.
    fn crash(&mut self, who: usize, seed: u64) -> Result<(), String> {
        let name = self.name(who);
        self.network.disconnect_device(who % self.names.len());
        // Half of the devices restart with their store, the others with all records in another
        // order.
        if seed.is_multiple_of(2) {
            let before = self.world.snapshot(&name);
            self.world.reopen(&name);
            self.check_shows(&name, &before)?;
            return self.resume(who);
        }
        let mut records = self.world.records(&name);
        let before = self.world.snapshot(&name);
        let unsent = self.world.unsent_records(&name);
        SeededRng::new(seed).shuffle(&mut records);
        self.world.restart(&name, &records);
        self.world.adopt_unsent(&name, &unsent);
        self.check_shows(&name, &before)?;
        self.resume(who)
    }

    pub(super) fn check_shows(&mut self, name: &str, before: &Workspace) -> Result<(), String> {
        let after = self.world.snapshot(name);
        match self.difference_after(before, &after) {
            None => Ok(()),
            Some(details) => Err(format!("{name} shows something else after a restart: {details}")),
        }
    }

    /// Restores a device from its backup.
    fn restore(&mut self, who: usize) {
        let name = self.name(who);
        let Some([records, unsent]) = self.backups.get(&name).cloned() else { return };
        self.network.disconnect_device(who % self.names.len());
        let index = self.world.device(&name).replica.index();
        let ids_before_restore: Vec<EnvelopeId> = index.all_ids().map(|(id, _)| id).collect();
        self.world.restart(&name, &records);
        self.world.adopt_unsent(&name, &unsent);
        self.forget_lost_unsent(&name);
        // Only envelopes that no other device has are lost.
        for id in ids_before_restore {
            let kept = self.world.devices.values().any(|it| it.replica.index().contains(&id));
            if !kept {
                self.saved_by.remove(&id);
            } else if let Some(author) = self.saved_by.get_mut(&id)
                && author.as_ref() == Some(&name)
                && !self.world.devices.get(&name).is_some_and(|it| it.replica.index().contains(&id))
            {
                // Only other devices have it.
                *author = None;
            }
        }
    }

    /// Corrupts records of one device and delivers them to another.
    fn deliver_corrupted_records(
        &mut self,
        from: usize,
        to: usize,
        seed: u64,
    ) -> Result<(), String> {
        let mut rng = SeededRng::new(seed);
        let records = self.world.records(&self.name(from));
        let forged: Vec<Vec<u8>> = (0..8)
            .filter_map(|_| {
                let record = rng.clone().one_of(&records)?.clone();
                let corrupted = with_valid_frame(rng.corrupt(&record));
                (corrupted != record).then_some(corrupted)
            })
            .collect();
        self.attacks += forged.len();
        self.deliver_forged(to, &forged)
    }

    /// Delivers records that the device must reject.
    fn deliver_forged(&mut self, to: usize, records: &[Vec<u8>]) -> Result<(), String> {
        let name = self.name(to);
        let replica = &mut self.world.device(&name).replica;
        let before = replica.index().root_digest();
        let summary = match replica.accept_records(records) {
            Ok(summary) => summary,
            Err(err) => return self.restart_after_disk_error(to % self.names.len(), &err),
        };
        if let Some(id) = summary.into_iter().flatten().next() {
            return Err(format!("{name} accepted {id}, a forged envelope"));
        }
        if self.world.device(&name).replica.index().root_digest() != before {
            return Err(format!("{name} has other envelopes after rejecting forged ones"));
        }
        Ok(())
    }

    /// Lets a member write a forged operation, and delivers it.
    fn attack(&mut self, who: usize, to: usize, attack: Attack, seed: u64) -> Result<(), String> {
        let name = self.name(who);
        if self.may_facilitate(&name) {
            return Ok(());
        }
        self.attackers.extend(self.person_of_device.get(&name).cloned());
        let mut rng = SeededRng::new(seed);
        let snapshot = self.world.snapshot(&name);
        let Some(target) = AttackTarget::choose(&snapshot, &mut rng) else { return Ok(()) };
        let records = self.world.records(&name);
        let replica = &self.world.device(&name).replica;
        let identity = replica.identity().clone();
        let workspace = replica.workspace();
        let crypto = Arc::clone(self.world.crypto());
        let mut insider = Insider::with_crypto(crypto, &identity, workspace, &records, rng);
        let written = insider.perform(attack, &target);
        self.attacks += written.len();
        self.deliver_records(to, &written)
    }
}

/// Returns “don't know”, with a link and a text as evidence.
pub(super) fn answer_with_evidence(note: String) -> Answer {
    let link = Evidence::of_text(&format!("https://example.org/{note}"), "log", None);
    let evidence = vec![link, Evidence::new(note.clone())];
    Answer { note, evidence, ..Answer::new(AnswerValue::DontKnow) }
}

/// Length of the frame of a record: four bytes for the length of the body, eight for its checksum.
const FRAME_LENGTH: usize = 12;

/// Corrects length and checksum of a corrupted record, so that later checks are tested too.
fn with_valid_frame(mut record: Vec<u8>) -> Vec<u8> {
    let Some((_frame, body)) = record.split_at_checked(FRAME_LENGTH) else { return record };
    let len = u32::try_from(body.len()).unwrap_or(u32::MAX).to_be_bytes();
    let check = blake3::hash(body);
    let frame = len.into_iter().chain(check.as_bytes().iter().copied().take(8));
    for (it, byte) in record.iter_mut().zip(frame) {
        *it = byte;
    }
    record
}
