//! The changes that a table makes to a running review. An answer that is recorded already is none, so a longer export of
//! the same form adds only the new rows.

use std::sync::Arc;

use muster_base::{
    ids::{MemberId, NodeId},
    names::is_same_name,
    time::{Date, Timestamp},
};
use muster_model::{
    content::edit::Contact,
    control::ReviewState,
    people::ImportGuest,
    review::{Assign, GuestSource, ImportReplies, RecordAnswers, SheetOrigin},
    snapshot::{Review, progress::Progress},
};
use muster_scoring::answer::{Answer, AnswerRoute, Recording};
use muster_system::local_time;

use super::TableImport;

/// The answers of one person that differ from the recorded ones.
#[derive(Debug, Clone, Default)]
pub(super) struct PersonChanges {
    pub(super) contact: Contact,
    /// `None` for a new guest.
    member: Option<MemberId>,
    day: Option<Date>,
    /// Time of their last submission of a form.
    sent: Option<Timestamp>,
    pub(super) answers: Vec<AnswerChange>,
    /// Number of recorded answers that stay, although the table differs.
    pub(super) kept: usize,
    /// Number of answers that are recorded already.
    pub(super) same: usize,
}

#[derive(Debug, Clone)]
pub(super) struct AnswerChange {
    pub(super) question: NodeId,
    pub(super) before: Option<Answer>,
    pub(super) after: Answer,
    is_overruled: bool,
}

impl TableImport {
    /// Returns whether the user has to say whose answers the table has. A user without guests can only mean their own.
    pub fn needs_respondent(&self) -> bool {
        let answers = &self.reading.content.answers;
        self.running_review().is_some()
            && answers.contains_key(&None)
            && (answers.len() > 1
                || self
                    .context
                    .workspace
                    .iter()
                    .any(|it| SheetOrigin::default().doubt(it).is_some()))
    }

    /// Returns the number of answers that the import writes.
    pub fn count_changes(&self) -> usize {
        match self.running_review() {
            Some(_) => self.changes.iter().map(|it| it.answers.len()).sum(),
            None => self.reading.answers(),
        }
    }

    fn route(&self) -> AnswerRoute {
        if self.is_form() {
            AnswerRoute::WebPage
        } else {
            self.given.map_or(AnswerRoute::Sheet, |it| it.0)
        }
    }

    /// Compares the reading with the recorded answers.
    pub(super) fn compare(&mut self) {
        let mut changes = Vec::new();
        if self.running_review().is_some()
            && let Some(review) = self.fitting_review()
        {
            let names = self.reading.content.answers.keys();
            changes.extend(names.map(|it| self.compare_person(review, it.as_deref())));
        }
        self.changes = Arc::new(changes);
    }

    /// Returns the person called `name`, still without changes.
    fn identify(&self, name: Option<&str>) -> PersonChanges {
        let member = match name {
            Some(name) => self
                .context
                .members()
                .find(|it| it.removed.is_none() && is_same_name(&it.name, name)),
            None if self.needs_respondent() => None,
            None => self.context.me(),
        };
        let rows = self.reading.people.iter().filter(|it| Some(it.name.as_str()) == name);
        let address = rows.clone().map(|it| it.address.clone()).max().unwrap_or_default();
        PersonChanges {
            contact: Contact {
                name: member.map_or(name.unwrap_or_default(), |it| &it.name).to_owned(),
                address,
            },
            member: member.map(|it| it.id),
            sent: rows.clone().filter_map(|it| local_time::moment_on(it.day?, it.time?)).max(),
            day: rows.filter_map(|it| it.day).max().or(self.given.map(|it| it.1)),
            ..PersonChanges::default()
        }
    }

    fn compare_person(&self, review: &Review, name: Option<&str>) -> PersonChanges {
        let mut person = self.identify(name);
        let name = name.map(str::to_owned);
        for (question, given) in self.reading.content.answers.get(&name).into_iter().flatten() {
            let before = person.member.and_then(|it| review.answer_of(it, question));
            let is_overruled = self
                .reading
                .cells
                .get(&(name.clone(), question.clone()))
                .is_some_and(|it| it.is_overruled);
            // An answer that came another way or later, or that was corrected, stays unless the user says otherwise.
            let is_newer = |it: Recording| {
                it.route != self.route()
                    || it.changed_by.is_some()
                    || person.day.is_some_and(|day| it.date > day)
                    || person.sent.is_some_and(|sent| it.sent > Some(sent))
            };
            let after = match before {
                Some(it)
                    if it.value == given.value
                        && (given.note.is_empty() || it.note == given.note) =>
                {
                    person.same += 1;
                    continue;
                }
                Some(it)
                    if !self
                        .replaces
                        .unwrap_or(is_overruled || !it.recording.is_some_and(is_newer)) =>
                {
                    person.kept += 1;
                    continue;
                }
                Some(it) => Answer {
                    basis: it.basis_for(&given.value),
                    evidence: it.evidence.clone(),
                    ..given.clone()
                },
                None => given.clone(),
            };
            person.answers.push(AnswerChange {
                question: question.clone(),
                before: before.cloned(),
                after,
                is_overruled,
            });
        }
        person
    }

    /// Returns the intents that record the answers of members, and that add the other people with theirs.
    pub(crate) fn to_intents(&self, today: Date) -> (ImportReplies, Vec<ImportGuest>) {
        let (mut known, mut new) = (ImportReplies::default(), Vec::new());
        let Some((running, by)) = self.fitting_review().zip(self.context.me().map(|it| it.id))
        else {
            return (known, new);
        };
        let (review, route) = (running.id, self.route());
        for person in self.changes.iter().filter(|it| !it.answers.is_empty()) {
            let date = person.day.map_or(today, |it| it.min(today));
            let answers = person.answers.iter().map(|change| {
                let recording = Recording {
                    route,
                    by,
                    date,
                    sent: person.sent.filter(|_| person.day == Some(date)),
                    changed_by: change.is_overruled.then_some(by),
                };
                (
                    change.question.clone(),
                    Answer { recording: Some(recording), ..change.after.clone() },
                )
            });
            let Some(guest) = person.member else {
                new.push(ImportGuest {
                    person: person.contact.clone(),
                    review,
                    route,
                    date,
                    answers: answers.collect(),
                });
                continue;
            };
            let source = (guest != by).then_some(GuestSource { guest, route, date });
            let answers = answers.map(|(question, it)| (question, Some(it))).collect();
            known.replies.push(RecordAnswers { review, source, answers });
            if source.is_some() && (self.is_form() || self.is_complete(running, guest, person)) {
                known.submissions.insert((guest, review));
            }
        }
        (known, new)
    }

    /// Returns the intents that give guests the questions which they answered unasked, so that their progress shows them.
    pub(crate) fn to_assignments(&self) -> Vec<Assign> {
        let assign = |person: &PersonChanges| {
            let (review, member) = (self.fitting_review()?, person.member?);
            let is_own = Some(member) == self.context.me().map(|it| it.id);
            if is_own || review.assignments.is_empty() || review.state != ReviewState::Open {
                return None;
            }
            let asked = review.questions_of(&self.framework, member);
            let answered = person.answers.iter().map(|it| it.question.clone());
            let add: Vec<NodeId> =
                answered.filter(|id| asked.iter().all(|it| it.id != *id)).collect();
            (!add.is_empty()).then(|| Assign { review: review.id, member, add, remove: Vec::new() })
        };
        self.changes.iter().filter_map(assign).collect()
    }

    fn is_complete(&self, review: &Review, guest: MemberId, person: &PersonChanges) -> bool {
        let framework = &self.framework;
        let asked = if review.assignments.is_empty() {
            review.questions(framework)
        } else {
            review.questions_of(framework, guest)
        };
        let is_answered = |id: &NodeId| {
            review.answer_of(guest, id).is_some()
                || person.answers.iter().any(|it| it.question == *id)
        };
        Progress::count(framework, &asked, is_answered).is_complete()
    }
}
