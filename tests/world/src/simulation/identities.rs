//! Guests, cloned machines and restored owners, and the checks that every answer is kept and is
//! still its author's.

use std::collections::BTreeSet;

use muster_base::ids::{EnvelopeId, NodeId};
use muster_model::{
    content::edit::{Edit, GuestEdit},
    control::op::Secrecy,
    snapshot::{Workspace, warning::Warning},
};
use muster_scoring::answer::AnswerRoute;
use muster_sync::replica::WriteError;

use super::{Simulation, events::answer_with_evidence};
use crate::world::NOW;

/// An answer that a device tried to write.
#[derive(Debug, Clone)]
pub(super) struct WrittenAnswer {
    device: String,
    /// Name of the member or guest who answered.
    author: String,
    question: NodeId,
    note: String,
    /// Its envelopes; none if it wasn't reported as saved, or came too late for the closing.
    envelopes: Vec<EnvelopeId>,
}

impl WrittenAnswer {
    /// Replaces the `id` that it had as an unsent edit by `envelopes`.
    pub(super) fn replace_id(&mut self, id: EnvelopeId, envelopes: &BTreeSet<EnvelopeId>) {
        if self.envelopes.contains(&id) && !envelopes.is_empty() {
            self.envelopes.retain(|it| *it != id);
            self.envelopes.extend(envelopes);
        }
    }
}

impl Simulation {
    /// Returns the note for the next answer. It names its author, so that checks find it under
    /// another name or where it must not be shown.
    pub(super) fn next_note(&mut self, device: &str, author: &str, question: &NodeId) -> String {
        self.answer_count += 1;
        let note = format!("needle-{author}-{}", self.answer_count);
        let device = device.to_owned();
        let author = author.to_owned();
        let question = question.clone();
        self.answers.push(WrittenAnswer {
            device,
            author,
            question,
            note: note.clone(),
            envelopes: Vec::new(),
        });
        note
    }

    pub(super) fn last_question_of(&self, author: &str) -> Option<NodeId> {
        self.answers.iter().rfind(|it| it.author == author).map(|it| it.question.clone())
    }

    /// Records the envelopes of the answer with the latest note.
    pub(super) fn record_answer(
        &mut self,
        who: usize,
        written: Result<Vec<EnvelopeId>, WriteError>,
    ) -> Result<(), String> {
        if let (Some(answer), Ok(ids), false) = (self.answers.last_mut(), &written, self.closed) {
            answer.envelopes.clone_from(ids);
        }
        self.record_saved(who, written)
    }

    /// Stops expecting the answers that the device `closer` lacks. They came too late for its
    /// closing.
    pub(super) fn forget_answers_unknown_to(&mut self, closer: &str) {
        let index = self.world.device(closer).replica.index();
        for answer in &mut self.answers {
            if !answer.envelopes.iter().all(|it| index.contains(it)) {
                answer.envelopes.clear();
            }
        }
    }

    pub(super) fn add_guest(&mut self, who: usize) -> Result<(), String> {
        let name = format!("guest{}", self.guests.len());
        self.guests.push(name.clone());
        let dimensions = self.world.framework.dimensions().iter().map(|it| it.id.clone()).collect();
        self.edit(who, Edit::Guest(GuestEdit::Add { name, dimensions }))
    }

    pub(super) fn record_guest(
        &mut self,
        who: usize,
        question: usize,
        seed: u64,
    ) -> Result<(), String> {
        let name = self.name(who);
        let question = self.question(question);
        let review = self.review;
        let snapshot = self.world.snapshot(&name);
        let guests: Vec<_> = snapshot.members.values().filter(|it| it.guest).collect();
        let index = usize::try_from(seed / 4).unwrap_or(0).checked_rem(guests.len());
        let Some(member) = index.and_then(|it| guests.get(it)) else { return Ok(()) };
        let note = self.next_note(&name, &member.name, &question);
        let guest = member.id;
        let answers = vec![(question, Some(answer_with_evidence(note)))];
        let edit = GuestEdit::Answer {
            guest,
            review,
            answers,
            route: AnswerRoute::Interview,
            date: NOW.date(),
        };
        let written = self.world.edit(&name, Edit::Guest(edit));
        if written.is_ok() && !self.may_facilitate(&name) {
            return Err(format!("{name} could answer for a guest"));
        }
        self.record_answer(who, written)?;
        if seed.is_multiple_of(4) {
            self.edit(who, Edit::Guest(GuestEdit::Submit { guest, review }))?;
        }
        Ok(())
    }

    pub(super) fn clone_machine(&mut self, who: usize) -> Result<(), String> {
        let original = self.name(who);
        let name = format!("p{}", self.names.len());
        if self.names.len() < self.max_devices {
            let person = self.person_of_device.get(&original).cloned().unwrap_or_default();
            self.world.clone_machine(&original, &name);
            self.add_device(&name, &name, &person)?;
        }
        Ok(())
    }

    /// Restores Ana from a device's records.
    pub(super) fn recover(&mut self, from: usize) -> Result<(), String> {
        let source = self.name(from);
        let name = format!("p{}", self.names.len());
        if self.names.len() < self.max_devices {
            self.world.restore_founder(&source, &name);
            self.add_device(&name, &name, "ana")?;
        }
        Ok(())
    }

    pub(super) fn approve_device(&mut self, who: usize) -> Result<(), String> {
        let snapshot = self.world.snapshot(&self.name(who));
        let Some(device) = snapshot.marks.keys().find(|it| snapshot.may_approve(it)) else {
            return Ok(());
        };
        self.edit(who, Edit::ApproveDevice(*device))
    }

    /// Checks that Ana finds each saved answer in the history of its author, and returns their
    /// number, and that of the guests' among them.
    ///
    /// Left out are answers that existed only on a device that went back to a backup, and those of
    /// members who attacked or lost a right. If a backup left a gap in a log, later changes wait
    /// for ever, and nothing is checked.
    pub(super) fn check_no_answer_is_lost(&mut self) -> Result<(usize, usize), String> {
        let snapshot = self.world.snapshot("ana");
        let is_gap =
            |it: &Warning| matches!(it, Warning::EnvelopesWait(_) | Warning::HistoryWaits(_));
        let review = snapshot.reviews.get(&self.review);
        let is_readable =
            review.is_some_and(|it| it.revealed.is_some() || self.secrecy == Secrecy::Open);
        if !is_readable || snapshot.warnings.iter().any(is_gap) {
            return Ok((0, 0));
        }
        let mut all = 0;
        let mut of_guests = 0;
        for answer in self.answers.clone() {
            let writer = self.person_of_device.get(&answer.device).cloned().unwrap_or_default();
            let is_kept = !answer.envelopes.is_empty()
                && answer.envelopes.iter().all(|it| self.saved_by.contains_key(it));
            let is_guest = writer != answer.author;
            // A guest is gone too if the admission doesn't count.
            let may_be_void = self.text_orders.all_notes
                || self.text_orders.erased.contains(&answer.author)
                || self
                    .text_orders
                    .withdrawn
                    .contains(&(answer.author.clone(), answer.question.clone()))
                || self.restricted.contains(&writer)
                || self.attackers.contains(&writer)
                || is_guest && !self.restricted.is_disjoint(&self.ever_facilitators)
                || is_guest && self.restricted.contains("ana");
            if is_kept && !may_be_void {
                self.check_history_has(&snapshot, &answer)?;
                all += 1;
                of_guests += usize::from(is_guest);
            }
        }
        Ok((all, of_guests))
    }

    fn check_history_has(
        &mut self,
        snapshot: &Workspace,
        answer: &WrittenAnswer,
    ) -> Result<(), String> {
        let WrittenAnswer { device, author, question, note, .. } = answer;
        let member = snapshot.members.values().find(|it| it.name == *author);
        let member =
            member.ok_or_else(|| format!("{author}, who answered on {device}, is gone"))?;
        let history =
            self.world.device("ana").replica.history(self.review, question, Some(member.id));
        let mut values = history.lanes.iter().flat_map(|(_, it)| it);
        if values.any(|past| past.value.answer.as_ref().is_some_and(|it| it.note == *note)) {
            return Ok(());
        }
        // Once collecting has ended, an author erases the notes that they have replaced, unless they count.
        let review = &snapshot.reviews[&self.review];
        let mut later = self.answers.iter().skip_while(|it| it.note != *note).skip(1);
        let is_replaced = later.any(|it| it.author == *author && it.question == *question);
        let counted = review.lanes.get(&member.id).and_then(|it| it.counted.get(question));
        let counted = counted.and_then(|it| it.now.answer.as_ref());
        let has_ended = review.state != muster_model::control::ReviewState::Open;
        if has_ended && is_replaced && counted.is_none_or(|it| !it.note.is_empty()) {
            return Ok(());
        }
        Err(format!("{note}, written on {device}, is lost"))
    }
}
