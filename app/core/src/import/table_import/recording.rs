//! The changes that a table makes to a running review. An answer that is recorded already is none,
//! so a longer export of the same form adds only the new rows.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::{
    ids::{MemberId, NodeId},
    names::{is_same_name, printable_lines},
    time::{Date, Timestamp},
};
use muster_formats::answers::{
    ColumnMeaning, PersonMatch, Request, Requests, TableAnswer, TablePerson,
    sheet::{AnswerEntry, BasisEntry},
};
use muster_model::{
    content::{
        edit::Contact,
        free_text::{LineTopic, UnclearLine},
    },
    people::ImportGuest,
    review::{Assign, GuestSource, ImportReplies, RecordAnswers, SheetOrigin},
    snapshot::{Phase, Review, Workspace, progress::Progress},
};
use muster_scoring::answer::{Answer, AnswerRoute, Recording};
use muster_system::local_time;

use super::TableImport;
use crate::{
    collect::{asked, last_time::unanswered_rest, participation::MAX_LINE},
    import::{
        mapping::FormResponse,
        merge::{AnswerImport, MergeOutcome, MergedAnswer, OlderValues},
    },
};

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
    /// Comments without a level, which wait for a facilitator.
    comments: Vec<(NodeId, String)>,
    /// Last time's answers to the questions that are still unanswered.
    pub(super) rest: Vec<AnswerChange>,
}

#[derive(Debug, Clone)]
pub(super) struct AnswerChange {
    pub(super) question: NodeId,
    pub(super) before: Option<Answer>,
    pub(super) after: Answer,
    is_overruled: bool,
}

impl TableImport {
    /// Returns whether the user has to say whose answers the table has. A user without guests can
    /// only mean their own.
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

    /// Lists the responses to a form; `None` for another table, or if a column or cell isn't
    /// understood.
    pub(super) fn form_responses(&self) -> Option<Vec<FormResponse>> {
        let reading = &self.reading;
        let is_understood = reading.inexact.is_empty()
            && reading.rival_columns.is_empty()
            && reading.open_cells().next().is_none()
            && !reading.is_scale_open()
            && !self.needs_respondent();
        if !self.is_form() || !is_understood || self.changes.is_empty() {
            return None;
        }
        let describe = |person: &PersonChanges| FormResponse {
            name: person.contact.name.clone(),
            answers: person.answers.len(),
        };
        // Beside new answers, “0 answers” would read as if the recorded ones were lost.
        let has_news = self.count_changes() > 0;
        let listed = self.changes.iter().filter(|it| !has_news || !it.answers.is_empty());
        Some(listed.map(describe).collect())
    }

    /// Returns the requests that the guests of the running review got.
    pub(super) fn requests(&self) -> Requests {
        let Some(review) = self.running_review().and(self.fitting_review()) else {
            return Requests::default();
        };
        let form = self.context.requests.as_ref().and_then(|it| it.form(review.id));
        let mut requests = Requests { has_form: form.is_some(), ..Requests::default() };
        for guest in self.context.members().filter(|it| it.guest && it.removed.is_none()) {
            let Some(questions) = asked::expected_questions(review, &self.framework, guest.id)
            else {
                continue;
            };
            let section =
                form.and_then(|it| asked::find_section(it, review, &self.framework, guest.id));
            let section = section.map(|it| it.title.clone());
            requests.people.insert(guest.name.clone(), Request { questions, section });
        }
        requests
    }

    fn route(&self) -> AnswerRoute {
        if self.is_form() {
            AnswerRoute::WebPage
        } else {
            self.given.map_or(AnswerRoute::Sheet, |(route, _)| route)
        }
    }

    /// Compares the reading with the recorded answers.
    pub(super) fn compare(&mut self) {
        let mut changes = Vec::new();
        if self.running_review().is_some()
            && let Some(workspace) = &self.context.workspace
            && let Some(review) = self.fitting_review()
        {
            let names = self.reading.content.answers.keys();
            changes.extend(names.map(|it| self.compare_person(workspace, review, it.as_deref())));
            let others = self.respondents_without_answers().into_iter();
            let others = others.map(|it| self.compare_person(workspace, review, Some(it)));
            changes.extend(others.filter(|it| !it.answers.is_empty() || !it.comments.is_empty()));
        }
        self.changes = Arc::new(changes);
    }

    /// Returns the names of those who submitted the form without a level.
    fn respondents_without_answers(&self) -> BTreeSet<&str> {
        let reading = &self.reading;
        let people = reading.people.iter().chain(&reading.blank_responses);
        people
            .filter(|it| self.is_form() && it.found == PersonMatch::Certain)
            .filter(|it| !reading.content.answers.contains_key(&Some(it.name.clone())))
            .map(|it| it.name.as_str())
            .collect()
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
        let has_name = |it: &&TablePerson| Some(it.name.as_str()) == name;
        let has_answers = self.reading.people.iter().any(|it| has_name(&it));
        let people = if has_answers { &self.reading.people } else { &self.reading.blank_responses };
        let rows = people.iter().filter(has_name);
        let address = rows.clone().map(|it| it.address.clone()).max().unwrap_or_default();
        PersonChanges {
            contact: Contact {
                name: member.map_or(name.unwrap_or_default(), |it| &it.name).to_owned(),
                address,
            },
            member: member.map(|it| it.id),
            sent: rows.clone().filter_map(|it| local_time::moment_on(it.day?, it.time?)).max(),
            day: rows.filter_map(|it| it.day).max().or(self.given.map(|(_, day)| day)),
            ..PersonChanges::default()
        }
    }

    fn compare_person(
        &self,
        workspace: &Workspace,
        review: &Review,
        name: Option<&str>,
    ) -> PersonChanges {
        let mut person = self.identify(name);
        let name = name.map(str::to_owned);
        for (question, given) in self.reading.content.answers.get(&name).into_iter().flatten() {
            let before = person.member.and_then(|it| review.answer_of(it, question));
            let cell = self.reading.cells.get(&(name.clone(), question.clone()));
            let is_overruled = cell.is_some_and(|it| it.is_overruled);
            let import = AnswerImport {
                workspace,
                history: &self.context.history,
                review,
                member: person.member,
                route: self.route(),
                day: person.day.unwrap_or_else(local_time::today),
                sent: person.sent,
                // The reading has such rows only if the user took them.
                predates_review: false,
                older: if self.replaces.unwrap_or(is_overruled) {
                    OlderValues::Take
                } else {
                    OlderValues::List
                },
            };
            let merged = import.merge_row(question, &self.to_entry(given, cell), before);
            let Ok(Some(MergedAnswer { outcome, after })) = merged else { continue };
            match outcome {
                MergeOutcome::Same => person.same += 1,
                MergeOutcome::Taken if before.is_none() || self.replaces != Some(false) => {
                    person.answers.push(AnswerChange {
                        question: question.clone(),
                        before: before.cloned(),
                        after,
                        is_overruled,
                    });
                }
                MergeOutcome::Taken | MergeOutcome::Listed => person.kept += 1,
            }
        }

        let cells = self.reading.cells.iter().filter(|((of, _), _)| *of == name && self.is_form());
        for ((_, question), cell) in
            cells.filter(|(_, it)| it.value.is_none() && !it.note.is_empty())
        {
            if person.member.is_some_and(|it| review.answer_of(it, question).is_none()) {
                person.comments.push((question.clone(), cell.note.clone()));
            }
        }
        // Whoever answered nothing has confirmed nothing, unless the user names them.
        let is_named = self.mapping.people.values().any(|it| *it == name && it.is_some());
        let has_responded = is_named || self.reading.content.answers.contains_key(&name);
        if let Some(guest) = person.member.filter(|it| has_responded && Some(*it) != workspace.me) {
            let mut rest = unanswered_rest(workspace, review, guest);
            rest.retain(|id, _| !self.reading.cells.contains_key(&(name.clone(), id.clone())));
            let list = if self.keeps_rest { &mut person.answers } else { &mut person.rest };
            list.extend(rest.into_iter().map(|(question, value)| AnswerChange {
                question,
                before: None,
                after: Answer::new(value),
                is_overruled: false,
            }));
        }
        person
    }

    /// Returns the parts of `given` for which the table has columns.
    fn to_entry(&self, given: &Answer, cell: Option<&TableAnswer>) -> AnswerEntry {
        let column = cell.map(|it| it.cell).and_then(|(_, column)| self.meaning_of(column));
        let notes = match column {
            Some(ColumnMeaning::AnswerTo(id)) => ColumnMeaning::NoteOn(id.clone()),
            Some(ColumnMeaning::Level(person)) => ColumnMeaning::Note(person.clone()),
            Some(_) | None => ColumnMeaning::Note(None),
        };
        let has_note = !given.note.is_empty() || self.mapping.column_of(&notes).is_some();
        let mut entry = AnswerEntry::new(given.value.clone(), has_note.then(|| given.note.clone()));
        if self.reading.is_export {
            entry.basis = Some(BasisEntry::Given(given.basis));
            entry.evidence = (!given.evidence.is_empty()).then(|| given.evidence.clone());
        }
        entry
    }

    /// Returns the intents that record the answers of members, and that add the other people with
    /// theirs.
    pub(crate) fn to_intents(&self, today: Date) -> (ImportReplies, Vec<ImportGuest>) {
        let mut known = ImportReplies::default();
        let mut new = Vec::new();
        let Some((running, by)) = self.fitting_review().zip(self.context.me().map(|it| it.id))
        else {
            return (known, new);
        };
        let review = running.id;
        let route = self.route();
        for person in self.changes.iter() {
            let line = |(question, text): &(NodeId, String)| {
                let topic = LineTopic::Question(question.clone(), route);
                let sent = person.sent.unwrap_or(running.opened);
                Some(UnclearLine {
                    review,
                    member: person.member?,
                    topic,
                    sent,
                    text: printable_lines(text, MAX_LINE),
                })
            };
            known.unclear.extend(person.comments.iter().filter_map(line));
        }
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
            if source.is_some() && self.is_complete(running, guest, person) {
                known.submissions.insert((guest, review));
            }
        }
        (known, new)
    }

    /// Returns the intents that give guests the questions which they answered unasked, if the user
    /// took those. So their progress shows them.
    pub(crate) fn to_assignments(&self) -> Vec<Assign> {
        let assign = |person: &PersonChanges| {
            let review = self.fitting_review()?;
            let member = person.member?;
            let is_own = Some(member) == self.context.me().map(|it| it.id);
            if is_own || review.assignments.is_empty() || review.phase() != Phase::Collecting {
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
