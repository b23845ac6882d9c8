//! Turning a table of any layout into a list of entries: one for each cell that can hold an answer.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::time::Date;
use muster_model::content::edit::Contact;
use muster_scoring::{
    answer::Answer,
    framework::{Node, Scale},
};

use super::{
    CellPosition, ColumnMeaning, LevelChoice, PersonMatch, QuestionsIn, Request, RowPlace,
    SkipReason, TableKind, TableMapping, TablePerson, TableReading, cell::AnswerCell, columns,
    expected::ExpectedAnswer, form, has_word, ids::IdMatch, is_one_of, levels, most, people,
    rows::EntryReader, single_line,
};
use crate::table::{TableRow, cell_values::shorten_cell, day::possible_days, vocabulary::WORDS};

/// Most different cells for which a similar wording is looked for.
const MAX_INEXACT: usize = 500;

/// A cell that can hold an answer, with its question and its person.
#[derive(Clone, Default)]
pub(super) struct Entry<'a> {
    pub(super) place: RowPlace,
    pub(super) cell: CellPosition,
    /// The cell or heading that names the question.
    pub(super) id: &'a str,
    pub(super) question: Option<(&'a Node, IdMatch)>,
    pub(super) scale: Option<&'a Scale>,
    /// Text after its values that names their scale.
    pub(super) suffix: String,
    pub(super) expected: Option<ExpectedAnswer>,
    /// The person as the table names them.
    contact: Contact,
    pub(super) day: Option<Date>,
    /// Hour, minute and second of the submission.
    pub(super) time: Option<[i8; 3]>,
    /// The name under which the answer is recorded.
    pub(super) person: Option<String>,
    pub(super) words: String,
    pub(super) note: String,
    pub(super) target: &'a str,
    /// The heading and the cell that say that the question doesn't apply.
    pub(super) exclusion: Option<String>,
    /// Reason why the entry is left out, whatever its value.
    pub(super) skipped: Option<SkipReason>,
}

impl<'a> Entry<'a> {
    pub(super) fn node(&self) -> Option<&'a Node> {
        Some(self.question?.0)
    }

    fn request<'m>(&self, mapping: &'m TableMapping) -> Option<&'m Request> {
        mapping.requests.people.get(self.person.as_ref()?)
    }

    /// Returns whether it answers a question that its person wasn't asked, and the user hasn't
    /// taken such answers.
    fn is_unasked(&self, mapping: &TableMapping) -> bool {
        let Some((request, question)) = self.request(mapping).zip(self.node()) else {
            return false;
        };
        let is_filled = !self.words.is_empty() || !self.note.is_empty() || self.exclusion.is_some();
        is_filled
            && !request.questions.contains(&question.id)
            && !mapping.taken.contains(&SkipReason::NotAsked)
    }

    /// Returns whether it is in the section of the form that its person was sent to.
    pub(super) fn is_in_own_section(&self, mapping: &TableMapping) -> bool {
        let section = self.request(mapping).and_then(|it| it.section.as_deref());
        section.is_some_and(|it| form::is_in_section(self.id, it))
    }

    /// Returns the value in the column of levels, and the words for which its level is proposed.
    /// They differ where “No” is the expected answer. A question that expects neither is proposed
    /// as not applicable, so that it doesn't count.
    pub(super) fn value(&self) -> (String, &str) {
        if let Some(words) = self.exclusion.clone() {
            return (words, "n/a");
        }
        let cell = self.words.as_str();
        match (&self.expected, levels::yes_or_no(cell)) {
            (Some(ExpectedAnswer::No(expected)), Some(is_yes)) => {
                (format!("{cell} ({expected})"), if is_yes { "no" } else { "yes" })
            }
            (Some(ExpectedAnswer::Neither(expected)), _) if !cell.is_empty() => {
                (expected.clone(), "n/a")
            }
            // Other words, such as “Yes, on request”, would be read the wrong way round.
            (Some(ExpectedAnswer::No(_) | ExpectedAnswer::Unclear), _)
                if levels::without_level(cell).is_none() =>
            {
                (String::new(), "")
            }
            _ => (cell.to_owned(), cell),
        }
    }
}

impl<'a> EntryReader<'a> {
    /// Returns the entries in the order of the file.
    pub(super) fn list_entries(&self, reading: &mut TableReading) -> Vec<Entry<'a>> {
        let mut entries = match self.mapping.layout.questions_in {
            QuestionsIn::Unknown if self.mapping.layout.kind == TableKind::OwnQuestions => {
                self.entries_of_own_questions(reading)
            }
            QuestionsIn::Unknown => Vec::new(),
            QuestionsIn::Column(_) => self.entries_of_questions(reading),
            QuestionsIn::Headings => self.entries_of_people(),
        };
        let expected = self.reader.file.expected_answers(&self.reader.questions);
        for entry in &mut entries {
            entry.scale = entry.node().and_then(|it| self.main.of(it));
            entry.suffix = entry.scale.map_or_default(|it| self.main.suffix(it));
            entry.expected = entry.node().and_then(|it| expected.get(&it.id)).cloned();
            let cell = AnswerCell::new(entry.scale, &entry.words, &entry.note);
            entry.words = cell.words;
            entry.note = cell.note;
        }
        entries
    }

    /// Returns the cells of `row` that have this meaning and aren't blank.
    fn cells<'m>(
        &'m self,
        row: &'a TableRow,
        meaning: &'m ColumnMeaning,
    ) -> impl Iterator<Item = &'a str> + use<'a, 'm> {
        self.mapping.columns_of(meaning).map(|it| row.cell(it).trim()).filter(|it| !it.is_empty())
    }

    pub(super) fn place(&self, tab: usize, row: &TableRow, id: &str) -> RowPlace {
        let sheet =
            if self.mapping.layout.tabs.len() > 1 { self.reader.file.tab_name(tab) } else { "" };
        RowPlace { sheet: sheet.to_owned(), line: row.line, id: shorten_cell(id) }
    }

    /// Returns the person of a row. Of several names and addresses the first counts, which is the
    /// one that a form vouches for.
    fn contact(&self, tab: usize, row: &'a TableRow) -> Contact {
        let columns = self.mapping.columns_of(&ColumnMeaning::Name);
        let filled = columns
            .filter(|it| !row.cell(*it).trim().is_empty() && !people::is_anonymous(row.cell(*it)));
        let (parts, whole): (Vec<_>, Vec<_>) =
            filled.partition(|it| has_word(self.table.heading(*it), WORDS.name_part));
        // Beside “Vorname”, “Name” is the surname.
        let is_complete = |it: &&usize| row.cell(**it).trim().contains(' ');
        let columns = whole
            .first()
            .filter(is_complete)
            .map_or_else(|| parts.iter().chain(whole.first()).take(2).collect(), |it| vec![it]);
        let name =
            single_line(&columns.into_iter().map(|it| row.cell(*it)).collect::<Vec<_>>().join(" "));
        let address = self.cells(row, &ColumnMeaning::Address).find(|it| people::is_address(it));
        let address =
            address.unwrap_or(if people::is_address(&name) { &name } else { "" }).to_lowercase();
        let tab =
            if self.mapping.layout.tabs_are_people { self.reader.file.tab_name(tab) } else { "" };
        let name = [name.as_str(), &address, tab.trim()]
            .into_iter()
            .find(|it| !it.is_empty())
            .unwrap_or_default()
            .to_owned();
        // An assistant who is signed in may type the name of the person whom he answers for.
        let typed = self.cells(row, &ColumnMeaning::Name).last().unwrap_or_default();
        let [signed_in, typed] = [name.as_str(), typed].map(|it| self.reader.find_by_name(it));
        match signed_in.zip(typed).filter(|(one, other)| one.0 != other.0 && parts.is_empty()) {
            Some((one, other)) => Contact {
                name: format!("{} / {}", one.0.name, other.0.name),
                address: String::new(),
            },
            None => Contact { name, address },
        }
    }

    /// Returns the days on which each row can have been submitted. An order of day and month has to
    /// suit all rows.
    fn submission_days(&self) -> Vec<BTreeSet<Date>> {
        let read = |row: &TableRow| {
            let time = self.cells(row, &ColumnMeaning::Submitted).next().unwrap_or_default();
            possible_days(time.split([' ', 'T']).next().unwrap_or_default())
        };
        let rows: Vec<_> = self.table.rows.iter().map(|(_, row)| read(row)).collect();
        let is_past = |day: Option<Date>| {
            day.is_some_and(|day| self.mapping.period.as_ref().is_none_or(|it| day <= *it.end()))
        };
        let needs_day_first = rows.iter().any(|&[one, other]| is_past(one) && !is_past(other));
        let needs_month_first = rows.iter().any(|&[one, other]| is_past(other) && !is_past(one));
        let choose = |[day_first, month_first]: [Option<Date>; 2]| match (
            needs_day_first,
            needs_month_first,
        ) {
            (true, false) => BTreeSet::from_iter(day_first),
            (false, true) => BTreeSet::from_iter(month_first),
            _ => day_first.into_iter().chain(month_first).collect(),
        };
        rows.into_iter().map(choose).collect()
    }

    /// Returns whether a submission is left out because one of its possible `days` is before the
    /// review.
    fn predates_review(&self, days: &BTreeSet<Date>) -> bool {
        let Some(period) = &self.mapping.period else { return false };
        !self.mapping.taken.contains(&SkipReason::BeforeReview)
            && days.iter().any(|it| it < period.start())
    }

    /// Returns the columns that answer a question, each with that question.
    fn question_columns(&self) -> Vec<(usize, (&'a Node, IdMatch))> {
        let columns = self.mapping.columns.iter().filter_map(|(column, meaning)| {
            let ColumnMeaning::AnswerTo(id) = meaning else { return None };
            let found = form::find_question(self.table.heading(*column), &self.reader.questions);
            let chosen = (self.reader.framework.node(id)?, IdMatch::Wording);
            Some((*column, found.filter(|(node, _)| node.id == *id).unwrap_or(chosen)))
        });
        columns.collect()
    }

    /// Reads a table with a row for each person.
    fn entries_of_people(&self) -> Vec<Entry<'a>> {
        let columns = self.question_columns();
        let mut entries = Vec::new();
        let needs_time = self.mapping.columns_of(&ColumnMeaning::Submitted).next().is_some()
            && !self.mapping.taken.contains(&SkipReason::Unfinished);
        let rows = self.table.rows.iter().zip(self.submission_days());
        for (position, ((tab, row), days)) in rows.enumerate() {
            let mut contact = self.contact(*tab, row);
            let time = self.cells(row, &ColumnMeaning::Submitted).next();
            if contact.name.is_empty() && (self.table.rows.len() > 1 || time.is_some()) {
                // The form's own number stays the same when an earlier submission is deleted.
                let number =
                    row.cell(0).parse().ok().filter(|_| form::is_counter(self.table.heading(0)));
                contact.name = format!(
                    "{} {}",
                    self.reader.unnamed,
                    number.unwrap_or(position.saturating_add(1))
                );
            }
            let skipped = if is_total(row) {
                Some(SkipReason::Total)
            } else if self.predates_review(&days) {
                Some(SkipReason::BeforeReview)
            } else {
                (needs_time && time.is_none()).then_some(SkipReason::Unfinished)
            };
            let base = Entry {
                place: self.place(*tab, row, &contact.name),
                contact,
                day: days.first().copied().filter(|_| days.len() == 1),
                time: time.and_then(form::parse_time),
                skipped,
                ..Entry::default()
            };
            let before = entries.len();
            for &(column, question) in &columns {
                let note = self
                    .cells(row, &ColumnMeaning::NoteOn(question.0.id.clone()))
                    .collect::<Vec<_>>()
                    .join("\n");
                let words = row.cell(column).trim().to_owned();
                if !words.is_empty() || !note.is_empty() {
                    entries.push(Entry {
                        cell: (position, column),
                        id: self.table.heading(column),
                        question: Some(question),
                        words,
                        note,
                        ..base.clone()
                    });
                }
            }
            if entries.len() == before {
                // An old row is no response to this review.
                let is_blank = skipped != Some(SkipReason::BeforeReview);
                let skipped = if is_blank { Some(SkipReason::Unanswered) } else { skipped };
                entries.push(Entry { skipped, ..base });
            }
        }
        entries
    }

    /// Reads a table with a row for each question.
    fn entries_of_questions(&self, reading: &mut TableReading) -> Vec<Entry<'a>> {
        let index = self.reader.index(&self.mapping.layout);
        let ids = self.ids_of_rows();
        let has_ids = !self.mapping.layout.rates_groups
            && most(ids.iter().filter_map(|it| index.find(it)), |(_, way)| way != IdMatch::Wording);
        let mut named: BTreeSet<_> =
            ids.iter().filter_map(|it| Some(&index.find(it)?.0.id)).collect();
        let mut entries = Vec::new();
        for (position, ((tab, row), id)) in self.table.rows.iter().zip(ids).enumerate() {
            let mut question = index.find(id);
            let mut skipped = None;
            if question.is_none() {
                skipped = Some(self.reason_without_question(row, id));
            }
            if skipped == Some(SkipReason::UnknownId)
                && !id.is_empty()
                && reading.inexact.len() < MAX_INEXACT
            {
                let chosen = self.mapping.questions.get(id);
                let found = reading.inexact.entry(id.to_owned()).or_insert_with(|| match chosen {
                    Some(chosen) => chosen.clone(),
                    None if has_ids => None,
                    None => index
                        .find_similar(id)
                        .map(|it| &it.id)
                        .filter(|it| named.insert(it))
                        .cloned(),
                });
                question = found
                    .as_ref()
                    .and_then(|it| Some((self.reader.framework.node(it)?, IdMatch::Wording)));
                skipped = question
                    .is_none()
                    .then_some(chosen.map_or(SkipReason::UnknownId, |_| SkipReason::Unticked));
            }

            let base = Entry {
                place: self.place(*tab, row, id),
                cell: (position, 0),
                id,
                question,
                skipped,
                ..Entry::default()
            };
            self.add_answers(&base, *tab, row, &mut entries);
        }
        entries
    }

    /// Reads a table from whose rows the framework was made.
    fn entries_of_own_questions(&self, reading: &mut TableReading) -> Vec<Entry<'a>> {
        let mut entries = Vec::new();
        for (position, ((tab, row), own)) in
            self.table.rows.iter().zip(self.reader.own_rows).enumerate()
        {
            let id = row.cell(self.table.id_column).trim();
            let place = self.place(*tab, row, id);
            let Some(node) = own.as_ref().and_then(|it| self.reader.framework.node(it)) else {
                reading.skip(self.reason_without_question(row, id), &place);
                continue;
            };
            let question = Some((node, IdMatch::Wording));
            let base = Entry { place, cell: (position, 0), id, question, ..Entry::default() };
            self.add_answers(&base, *tab, row, &mut entries);
        }
        entries
    }

    /// Adds a copy of `base` for each cell of `row` that can hold an answer.
    fn add_answers(
        &self,
        base: &Entry<'a>,
        tab: usize,
        row: &'a TableRow,
        entries: &mut Vec<Entry<'a>>,
    ) {
        let is_outside =
            self.cells(row, &ColumnMeaning::InScope).any(|it| levels::yes_or_no(it) == Some(false));
        let skipped = if is_outside { Some(SkipReason::OutOfScope) } else { base.skipped };
        let target = self.cells(row, &ColumnMeaning::Target).next().unwrap_or_default();
        for (column, words, person) in self.answers_in(row) {
            let note = self.note(row, &ColumnMeaning::Note(person.clone()));
            let contact = person.map_or_else(
                || self.contact(tab, row),
                |name| Contact { name, address: String::new() },
            );
            let words = self.explain_zero(row, &words).map_or(words, str::to_owned);
            let exclusion = self.exclusion(row, &words);
            entries.push(Entry {
                cell: (base.cell.0, column),
                contact,
                words,
                note,
                target,
                exclusion,
                skipped,
                ..base.clone()
            });
        }
    }

    /// Joins the cells of `row` that have this `meaning`. The reasons of a statement of
    /// applicability are marked, because they are the only notes that a report prints.
    fn note(&self, row: &'a TableRow, meaning: &ColumnMeaning) -> String {
        let has_statement = self.reader.framework.pack().statement_of_applicability;
        let read = |column: usize| {
            let text = Some(row.cell(column).trim()).filter(|it| !it.is_empty())?;
            Some(if has_statement && columns::names_justification(self.table.heading(column)) {
                let words: Vec<&str> = text.split_whitespace().collect();
                format!("{}{}", Answer::JUSTIFICATION, words.join(" "))
            } else {
                text.to_owned()
            })
        };
        self.mapping.columns_of(meaning).filter_map(read).collect::<Vec<_>>().join("\n")
    }

    /// Returns the words that replace a score of 0, which tools also write where their status has
    /// no rating.
    fn explain_zero(&self, row: &'a TableRow, words: &str) -> Option<&'a str> {
        if words != "0" {
            return None;
        }
        let mut statuses = row.filled_cells().filter(|(column, _)| {
            !self.mapping.columns.contains_key(column)
                && columns::heading_rank(self.table.heading(*column)) > Some(1)
        });
        statuses.find_map(|(_, status)| {
            if is_one_of(status, WORDS.not_assessed) {
                Some("")
            } else {
                levels::without_level(status).map(|_| status.trim())
            }
        })
    }

    /// Returns column, text and person of each cell of `row` that can hold an answer.
    fn answers_in(&self, row: &TableRow) -> Vec<(usize, String, Option<String>)> {
        let marks: Vec<usize> = self.mapping.columns_of(&ColumnMeaning::Mark).collect();
        let levels = self.mapping.columns.iter().filter_map(|(column, meaning)| {
            let ColumnMeaning::Level(person) = meaning else { return None };
            Some((*column, row.cell(*column).trim().to_owned(), person.clone()))
        });
        levels
            .chain(self.table.read_marks(row, &marks).map(|(column, it)| (column, it, None)))
            .collect()
    }

    /// Returns whether `row` has answers that don't just repeat the headings.
    fn has_answers(&self, row: &TableRow) -> bool {
        let is_heading =
            |column: usize| self.table.labels.get(column) == Some(&single_line(row.cell(column)));
        self.answers_in(row).iter().any(|(place, text, _)| !text.is_empty() && !is_heading(*place))
    }

    fn has_wording(&self, row: &TableRow) -> bool {
        row.filled_cells().any(|(_, cell)| {
            levels::is_sentence(cell) || self.reader.questions.find_exact(cell).is_some()
        })
    }

    fn reason_without_question(&self, row: &TableRow, id: &str) -> SkipReason {
        let names_group =
            |it: &str| !self.mapping.layout.rates_groups && self.reader.groups.find(it).is_some();
        if !self.has_answers(row) && !is_total(row) {
            SkipReason::Text
        } else if is_total(row)
            || names_group(id)
            || id.is_empty()
                && row.filled_cells().any(|(_, cell)| names_group(cell))
                && !self.has_wording(row)
        {
            SkipReason::Total
        } else {
            SkipReason::UnknownId
        }
    }

    /// Returns the id of each row. If it is usual in this table that answers without an id follow a
    /// question, they are its parts, such as assessment objectives, and have its id. Where it is
    /// rare, they are totals.
    fn ids_of_rows(&self) -> Vec<&'a str> {
        let table = self.table;
        let index = self.reader.index(&self.mapping.layout);
        let mut ids: Vec<&str> =
            table.rows.iter().map(|(_, it)| it.cell(table.id_column).trim()).collect();
        let is_part = |row: &TableRow| {
            row.cell(table.id_column).trim().is_empty() && self.has_answers(row) && !is_total(row)
        };
        let followed = ids.iter().zip(table.rows.iter().skip(1));
        let followed = followed.filter(|(id, next)| is_part(&next.1) && index.find(id).is_some());
        if followed.count().saturating_mul(2) > table.questions {
            let mut previous = "";
            for (id, (_, row)) in ids.iter_mut().zip(&table.rows) {
                if is_part(row) {
                    *id = previous;
                } else if !id.is_empty() {
                    previous = id;
                }
            }
        }
        ids
    }

    /// Returns the heading and the cell that say that the question of a row doesn't apply, unless
    /// its level says so.
    fn exclusion(&self, row: &TableRow, level: &str) -> Option<String> {
        let excludes = |it| levels::without_level(it) == Some(LevelChoice::NotApplicable);
        let is_verdict = |it: &usize| {
            is_one_of(self.table.heading(*it), WORDS.verdict_headings)
                && excludes(row.cell(*it).trim())
        };
        let mut unused =
            (0..self.table.headings.len()).filter(|it| !self.mapping.columns.contains_key(it));
        let applies = self.mapping.columns_of(&ColumnMeaning::Applies).next();
        let column = applies.or_else(|| unused.find(is_verdict))?;
        let heading = self.table.heading(column);
        let cell = row.cell(column).trim();
        let is_excluded = excludes(cell)
            || levels::yes_or_no(cell.split([' ', ',']).next()?)
                == columns::excluding_answer(heading).or(Some(false));
        (is_excluded && !excludes(level))
            .then(|| format!("{}: {cell}", heading.trim_end_matches(['?', ':'])))
    }

    /// Gives each entry its person, and lists those who have answers in `reading`.
    pub(super) fn assign_people(&mut self, reading: &mut TableReading) {
        let key = |it: &Entry<'_>| (it.contact.name.clone(), it.contact.address.clone());
        let mut contacts = Vec::new();
        let mut positions = BTreeMap::new();
        let has_content =
            |it: &Entry<'_>| !it.words.is_empty() || !it.note.is_empty() || it.exclusion.is_some();
        for entry in self.entries.iter().filter(|it| it.skipped.is_none() && has_content(it)) {
            positions.entry(key(entry)).or_insert_with(|| {
                contacts.push(entry.contact.clone());
                contacts.len().saturating_sub(1)
            });
        }
        reading.people = self.reader.match_people(&contacts, self.mapping);
        let mapping = self.mapping;
        let takes_unknown = !mapping.requests.has_form
            || mapping.column_of(&ColumnMeaning::Submitted).is_none()
            || mapping.taken.contains(&SkipReason::UnknownPerson);
        for entry in self.entries.iter_mut().filter(|it| it.skipped.is_none()) {
            let Some(person) =
                positions.get(&key(entry)).and_then(|it| reading.people.get_mut(*it))
            else {
                entry.person = Some(entry.contact.name.clone()).filter(|it| !it.is_empty());
                continue;
            };
            (person.day, person.time) = (person.day, person.time).max((entry.day, entry.time));
            entry.person = Some(person.name.clone()).filter(|it| !it.is_empty());
            entry.skipped = match person.found {
                PersonMatch::LeftOut => Some(SkipReason::Unticked),
                PersonMatch::NotRecordable => Some(SkipReason::NotRecordable),
                PersonMatch::New if !takes_unknown => Some(SkipReason::UnknownPerson),
                PersonMatch::Certain | PersonMatch::Likely | PersonMatch::New => {
                    entry.is_unasked(mapping).then_some(SkipReason::NotAsked)
                }
            };
        }
        for person in &mut reading.people {
            if person.found == PersonMatch::New && !takes_unknown {
                person.found = PersonMatch::LeftOut;
            }
        }
        reading.blank_responses = self.list_blank_responses();
    }

    fn list_blank_responses(&self) -> Vec<TablePerson> {
        if self.mapping.layout.questions_in != QuestionsIn::Headings {
            return Vec::new();
        }
        let is_blank = |it: &&Entry<'_>| it.skipped == Some(SkipReason::Unanswered);
        let identify = |entry: &Entry<'_>| {
            let contact = std::slice::from_ref(&entry.contact);
            let person = self.reader.match_people(contact, self.mapping).pop()?;
            let is_known = person.found == PersonMatch::Certain && !person.name.is_empty();
            is_known.then_some(TablePerson { day: entry.day, time: entry.time, ..person })
        };
        self.entries.iter().filter(is_blank).filter_map(identify).collect()
    }
}

/// Returns whether a row begins with a word for totals.
pub(crate) fn is_total(row: &TableRow) -> bool {
    row.filled_cells().next().is_some_and(|(_, cell)| is_one_of(cell, WORDS.total))
}
