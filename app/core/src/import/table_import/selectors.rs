//! The lists and cells of a table.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{exact::Exact, ids::NodeId, names::is_same_name};
use muster_formats::answers::{
    ActionColumn, ActionRow, CellPosition, ColumnMeaning, LevelChoice, MappedValue, PersonMatch,
    SkipReason, SourceScale, StatusWord, TableDoubt, TableKind, TablePerson, all_statuses,
};
use muster_model::content::action::{ActionEntry, ActionField};
use muster_scoring::{answer::AnswerValue, framework::Scale};

use super::{TableChoice, TableImport, TableUse};
use crate::{
    import::mapping::{
        CellReading, MappedCell, MappedRow, Offer, Selector, SelectorState, WordGroup, one_line,
    },
    text::{i18n::tr, labels},
};

/// Worst and best number of the scales that are offered.
const USUAL_SCALES: [(usize, usize); 18] = [
    (0, 1),
    (0, 2),
    (0, 3),
    (1, 3),
    (0, 4),
    (1, 4),
    (0, 5),
    (1, 5),
    (0, 6),
    (1, 6),
    (1, 7),
    (0, 10),
    (1, 10),
    (0, 100),
    (3, 1),
    (4, 1),
    (5, 1),
    (6, 1),
];
/// The parts of an action that any table can have.
const ACTION_COLUMNS: [ActionColumn; 7] = [
    ActionColumn::Title,
    ActionColumn::Description,
    ActionColumn::Owner,
    ActionColumn::Due,
    ActionColumn::Cost,
    ActionColumn::Status,
    ActionColumn::Closed,
];
/// Most texts for which a question can be chosen.
const MAX_WORDINGS: usize = 120;

impl TableImport {
    pub(super) fn orientation_selector(&self) -> Selector {
        let options = [(tr!("tables-in-columns"), false), (tr!("tables-in-rows"), true)];
        let options = options.map(|(label, it)| Offer::new(label, TableChoice::PeopleInRows(it)));
        Selector::new(
            tr!("tables-people-in"),
            options.into(),
            Some(&TableChoice::PeopleInRows(self.has_people_in_rows())),
        )
    }

    pub(super) fn settings(&self) -> Vec<Selector> {
        let layout = &self.mapping.layout;
        let mut all = self.destination_settings();
        if self.file.tab_count() > 1 {
            let current = TableChoice::Tabs(layout.tabs.iter().map(|it| it.tab).collect());
            all.push(self.marked(
                Selector::new(tr!("mapping-tab"), self.tab_offers(), Some(&current)),
                TableDoubt::Tabs,
            ));
        }
        if layout.kind == TableKind::Ratings && (layout.tabs.len() > 1 || layout.tabs_are_people) {
            let options = [(tr!("tables-tabs-parts"), false), (tr!("tables-tabs-people"), true)];
            let options =
                options.map(|(label, it)| Offer::new(label, TableChoice::TabsArePeople(it)));
            all.push(Selector::new(
                tr!("tables-tabs-are"),
                options.into(),
                Some(&TableChoice::TabsArePeople(layout.tabs_are_people)),
            ));
        }
        all.push(self.heading_selector());
        let own = self
            .own_questions()
            .filter(|_| self.mapping.column_of(&ColumnMeaning::LevelText).is_none());
        if self.reading.own_scale.is_some() || own.is_some() {
            let current = (!self.reading.is_scale_open())
                .then(|| TableChoice::Scale(own.map_or(self.reading.scale, |it| it.scale)));
            all.push(self.marked(
                Selector::new(tr!("mapping-scale"), self.scale_offers(), current.as_ref()),
                TableDoubt::Scale,
            ));
        }
        let unnamed = self.reading.people.iter().find(|it| it.label.is_empty());
        if let Some(person) = unnamed
            && (self.running_review().is_some() || self.mapping.people.contains_key(""))
        {
            all.push(Selector {
                label: tr!("tables-whose").to_owned(),
                ..self.person_selector(person)
            });
        }
        all
    }

    /// Returns the lists that decide where the content goes.
    fn destination_settings(&self) -> Vec<Selector> {
        let title = self.context.open_review().map_or("", |it| &it.title);
        let purposes = [
            (TableUse::Answers, tr!("tables-as-answers", title = title)),
            (TableUse::EarlierReview, tr!("tables-as-earlier").to_owned()),
            (TableUse::Actions, tr!("tables-as-actions").to_owned()),
            (TableUse::Questions, tr!("tables-as-questions").to_owned()),
        ];
        let allowed = purposes.into_iter().filter(|&(purpose, _)| self.context.allows(purpose));
        let options =
            allowed.map(|(it, label)| Offer::new(label, TableChoice::Purpose(it))).collect();
        let mut all = vec![Selector::new(
            tr!("tables-import-as"),
            options,
            Some(&TableChoice::Purpose(self.purpose)),
        )];
        if self.purpose == TableUse::EarlierReview
            || self.purpose == TableUse::Questions && self.frameworks.len() > 1
        {
            all.push(self.framework_selector());
        }
        all.retain(|it| it.options.len() > 1);
        all
    }

    /// Marks a selector as proposed while `doubt` is open.
    fn marked(&self, mut selector: Selector, doubt: TableDoubt) -> Selector {
        if selector.state == SelectorState::Set && self.has_doubt(doubt) {
            selector.state = SelectorState::Proposed;
        }
        selector
    }

    fn framework_selector(&self) -> Selector {
        let mut options =
            vec![Offer::new(tr!("tables-own-questions"), TableChoice::Framework(None))];
        for (position, framework) in self.frameworks.iter().enumerate() {
            let title = framework.localized(&framework.pack().title);
            let label = if self.purpose == TableUse::Questions {
                tr!("frameworks-beside", title = title)
            } else {
                title.to_owned()
            };
            options.push(Offer::new(label, TableChoice::Framework(Some(position))));
        }
        let known = self.frameworks.iter().position(|it| it.hash() == self.framework.hash());
        let current =
            TableChoice::Framework(if self.own.is_some() { self.wording_for } else { known });
        let state =
            if self.is_framework_proposed() { SelectorState::Proposed } else { SelectorState::Set };
        Selector { state, ..Selector::new(tr!("tables-framework"), options, Some(&current)) }
    }

    /// Offers each table, all tabs with the columns of the current one together, and each tab
    /// alone.
    fn tab_offers(&self) -> Vec<Offer> {
        let mut offers: Vec<Offer> = Vec::new();
        let layouts = [&self.mapping.layout].into_iter().chain(&self.layouts);
        let sets = layouts.map(|layout| layout.tabs.iter().map(|it| it.tab).collect::<Vec<_>>());
        for tabs in sets
            .chain([self.reading.similar_tabs.clone()])
            .chain((0..self.file.tab_count()).map(|it| vec![it]))
        {
            let names: Vec<&str> = tabs.iter().map(|it| self.file.tab_name(*it)).collect();
            let choice = TableChoice::Tabs(tabs);
            if !names.is_empty() && offers.iter().all(|it| it.choice != choice) {
                offers.push(Offer::new(one_line(&names.join(" + "), 60), choice));
            }
        }
        offers
    }

    fn heading_selector(&self) -> Selector {
        let rows = self.file.first_rows(self.first_tab()).map(|(line, cells)| {
            Offer::new(
                tr!("mapping-row", line = line, text = one_line(&cells.join(" "), 40)),
                TableChoice::Headings(line),
            )
        });
        let options = rows
            .chain([Offer::new(tr!("mapping-no-headings"), TableChoice::Headings(0))])
            .collect();
        let line = self.mapping.layout.tabs.first().map_or(0, |it| it.heading);
        let mut selector =
            Selector::new(tr!("mapping-heading-row"), options, Some(&TableChoice::Headings(line)));
        if line > 0 {
            selector.shown = tr!("mapping-row-short", line = line);
            selector.state = SelectorState::Set;
        }
        selector
    }

    /// Offers the scales that hold most of the table's numbers.
    pub(super) fn scale_offers(&self) -> Vec<Offer> {
        let numbers =
            || self.reading.values.iter().filter_map(|it| Some((it.number.as_ref()?, it.count)));
        let count: usize = numbers().map(|(_, cells)| cells).sum();
        let holds = |scale: &SourceScale| {
            numbers()
                .filter(|&(number, _)| scale.share(number).is_some())
                .map(|(_, cells)| cells)
                .sum::<usize>()
                * 2
                >= count
        };
        let usual =
            USUAL_SCALES.into_iter().map(|(worst, best)| SourceScale { worst, best }).filter(holds);
        let mut scales: Vec<SourceScale> = usual
            .chain(self.reading.scale)
            .chain(self.own_questions().map_or(self.reading.own_scale, |it| it.scale))
            .collect();
        scales.sort_by_key(|it| (it.worst > it.best, it.best, it.worst));
        scales.dedup();
        let states = (self.own.is_some() && self.reading.own_scale.is_none())
            .then(|| Offer::new(tr!("mapping-scale-met"), TableChoice::Scale(None)));
        states
            .into_iter()
            .chain(
                scales
                    .into_iter()
                    .map(|it| Offer::new(scale_name(it), TableChoice::Scale(Some(it)))),
            )
            .collect()
    }

    pub(super) fn column_selectors(&self) -> Vec<Selector> {
        let selector = |column: usize| {
            let heading = self.reading.table.heading(column);
            let current = self.meaning_of(column);
            let mut meanings = self.meanings(column);
            meanings.retain(|it| self.takes(it));
            meanings.extend(current.filter(|it| !meanings.contains(it)).cloned());
            let offers = meanings.into_iter().map(|it| {
                Offer::new(self.meaning_name(&it), TableChoice::Column(column, Some(it)))
            });
            let options = [Offer::new(tr!("mapping-not-used"), TableChoice::Column(column, None))]
                .into_iter()
                .chain(offers);
            let selector = Selector::new(
                heading,
                options.collect(),
                Some(&TableChoice::Column(column, current.cloned())),
            );
            match current {
                None => Selector { state: SelectorState::Unused, ..selector },
                Some(ColumnMeaning::Level(None)) => self.marked(selector, TableDoubt::Columns),
                Some(_) => selector,
            }
        };
        self.order.iter().copied().map(selector).collect()
    }

    /// Returns everything that a column can be.
    fn meanings(&self, column: usize) -> Vec<ColumnMeaning> {
        use ColumnMeaning::{
            Action, Address, AnswerTo, Applies, Dimension, Guidance, InScope, Level, LevelText,
            Mark, Name, Note, NoteOn, Question, Submitted, Target, Weight, Wording,
        };
        if self.has_people_in_rows() && self.own.is_some() {
            return vec![
                AnswerTo(self.reading.table.question_in_heading(column)),
                Name,
                Address,
                Submitted,
            ];
        }
        if self.has_people_in_rows() {
            let questions = self
                .framework
                .questions()
                .into_iter()
                .flat_map(|it| [AnswerTo(it.id.clone()), NoteOn(it.id.clone())]);
            return [Name, Address, Submitted].into_iter().chain(questions).collect();
        }
        let mut all = vec![Question, Wording, Dimension, Level(None), Note(None), Target];
        all.extend(ACTION_COLUMNS.map(Action));
        all.extend([Applies, InScope, Guidance, LevelText, Weight, Name, Address, Mark]);
        for meaning in self.mapping.columns.values() {
            if let Level(name @ Some(_)) = meaning {
                all.extend([Level(name.clone()), Note(name.clone())]);
            }
        }
        let members = self.known.iter().filter(|known| {
            known.is_recordable && self.reading.people.iter().all(|it| it.name != known.name)
        });
        for name in members.map(|it| it.name.clone()).chain([self.person_of_column(column)]) {
            let level = Level(Some(name));
            if !all.contains(&level) {
                all.push(level);
            }
        }
        all.retain(|it| !(self.mapping.layout.rates_groups && matches!(it, Note(_))));
        all
    }

    fn meaning_name(&self, meaning: &ColumnMeaning) -> String {
        let recorded = |label: &String| {
            self.mapping.people.get(label).cloned().flatten().unwrap_or_else(|| label.clone())
        };
        let name = match meaning {
            ColumnMeaning::Question if self.mapping.layout.rates_groups => {
                tr!("tables-column-group")
            }
            ColumnMeaning::Question if self.own.is_some() => tr!("tables-column-code"),
            ColumnMeaning::AnswerTo(_) if self.own.is_some() => tr!("tables-column-id"),
            ColumnMeaning::Question | ColumnMeaning::Wording => tr!("tables-column-id"),
            ColumnMeaning::Dimension => tr!("reports-dimension"),
            ColumnMeaning::Guidance => tr!("frameworks-column-guidance"),
            ColumnMeaning::LevelText => tr!("frameworks-column-level-text"),
            ColumnMeaning::Weight => tr!("frameworks-column-weight"),
            ColumnMeaning::Action(part) => action_column_name(*part),
            ColumnMeaning::Level(None) => tr!("tables-column-level"),
            ColumnMeaning::Note(None) => tr!("tables-column-note"),
            ColumnMeaning::Mark => tr!("tables-column-mark"),
            ColumnMeaning::Target => tr!("tables-column-target"),
            ColumnMeaning::Applies => tr!("tables-column-applies"),
            ColumnMeaning::InScope => tr!("tables-column-scope"),
            ColumnMeaning::Name => tr!("tables-column-person"),
            ColumnMeaning::Address => tr!("tables-column-address"),
            ColumnMeaning::Submitted => tr!("tables-column-submitted"),
            ColumnMeaning::Level(Some(it)) => {
                return tr!("tables-column-level-of", name = recorded(it));
            }
            ColumnMeaning::Note(Some(it)) => {
                return tr!("tables-column-note-of", name = recorded(it));
            }
            ColumnMeaning::AnswerTo(it) => return self.question_name(it),
            ColumnMeaning::NoteOn(it) => {
                return tr!("tables-column-note-on", question = self.question_name(it));
            }
        };
        name.to_owned()
    }

    pub(super) fn question_name(&self, id: &NodeId) -> String {
        self.framework
            .node(id)
            .map_or_default(|it| one_line(&labels::question_subject(&self.framework, it), 60))
    }

    pub(super) fn mapped_rows(&self) -> Vec<MappedRow> {
        let mut levels = self.level_readings();
        let actions: BTreeMap<usize, _> =
            self.reading.actions.iter().map(|it| (it.position, it)).collect();
        let rated =
            self.reading.cells.values().filter(|it| it.skipped != Some(SkipReason::Unticked));
        let used: BTreeSet<usize> =
            rated.map(|it| it.cell.0).chain(actions.keys().copied()).collect();
        let mut rows = Vec::new();
        for (position, (line, texts)) in self.reading.table.rows().enumerate() {
            let cell = |column: &usize| {
                let of_action = || {
                    self.action_reading(actions.get(&position)?, self.meaning_of(*column)?)
                        .map(CellReading::Value)
                };
                let reading =
                    levels.remove(&(position, *column)).or_else(of_action).unwrap_or_default();
                MappedCell {
                    text: texts.get(*column).map_or("", |it| it.trim()).to_owned(),
                    reading,
                }
            };
            let width = self.order.iter().rposition(|it| *it < texts.len()).map_or(0, |it| it + 1);
            let cells = self.order.iter().take(width).map(cell).collect();
            rows.push(MappedRow {
                line,
                cells,
                is_left_out: !used.is_empty() && !used.contains(&position),
            });
        }
        rows
    }

    fn level_readings(&self) -> BTreeMap<CellPosition, CellReading> {
        let is_shown = self.takes_ratings() && !self.are_numbers_open();
        let readings =
            self.reading.cells.iter().filter(|_| is_shown).filter_map(|((_, question), answer)| {
                let choice = match (&answer.value, answer.skipped) {
                    (_, Some(SkipReason::UnmappedValue | SkipReason::Refused)) => {
                        return Some((answer.cell, CellReading::Open));
                    }
                    (Some(AnswerValue::Option(id)), None) => {
                        LevelChoice::Level(self.scale(question)?.level_number(id)?)
                    }
                    (Some(AnswerValue::DontKnow), None) => LevelChoice::DontKnow,
                    (Some(AnswerValue::NotApplicable { .. }), None) => LevelChoice::NotApplicable,
                    _ => return None,
                };
                let name =
                    self.own_score(question).and_then(|it| self.name_between_levels(question, it));
                let name = name.unwrap_or_else(|| self.short_choice_name(question, choice));
                Some((answer.cell, CellReading::Value(name)))
            });
        readings.collect()
    }

    /// Returns the table's number for `question`, unless it combines those of several people.
    fn own_score(&self, question: &NodeId) -> Option<&Exact> {
        let numbers = self.reading.content.numbers.as_ref()?;
        if self.reading.people.len() > 1 { None } else { numbers.scores.get(question) }
    }

    /// Names the score that is kept for `number`, such as “2.5 · Partial”; `None` if a whole level
    /// is kept.
    fn name_between_levels(&self, question: &NodeId, number: &Exact) -> Option<String> {
        let content = &self.reading.content;
        if self.purpose != TableUse::EarlierReview || content.answers.len() > 1 {
            return None;
        }
        let numbers = content.numbers.as_ref()?;
        let scale = self.scale(question)?;
        let score = labels::format_figure(&numbers.between_levels(scale, number)?);
        let level = self.framework.localized(&numbers.level_reached(scale, number)?.label);
        Some(format!("{score} · {level}"))
    }

    /// Returns the question, day or status that a cell of an action is read as.
    fn action_reading(&self, action: &ActionRow, meaning: &ColumnMeaning) -> Option<String> {
        let is = |part| *meaning == ColumnMeaning::Action(part);
        let is_unread = |field| action.unread.iter().any(|&(unknown, _)| unknown == field);
        if is(ActionColumn::Due) && is_unread(ActionField::Due)
            || is(ActionColumn::Cost) && is_unread(ActionField::Cost)
        {
            return Some(tr!("plan-import-as-text").to_owned());
        }
        if is(ActionColumn::Status) {
            return action.status.map(|it| labels::status(it).to_owned());
        }
        action.entries.iter().find_map(|entry| match (entry, meaning) {
            (ActionEntry::Due(day), ColumnMeaning::Action(ActionColumn::Due)) => {
                day.map(labels::format_day)
            }
            (ActionEntry::Node(id), ColumnMeaning::Question)
                if self.purpose == TableUse::Actions =>
            {
                Some(self.framework.short_title(self.framework.node(id.as_ref()?)?).to_owned())
            }
            _ => None,
        })
    }

    fn status_selector(&self, word: &StatusWord) -> Selector {
        let choice = |status| TableChoice::Status(word.text.clone(), status);
        let mut options =
            Vec::from(all_statuses().map(|it| Offer::new(labels::status(it), choice(Some(it)))));
        options.push(Offer::new(tr!("plan-import-as-text"), choice(None)));
        let selector = Selector::new(&word.text, options, Some(&choice(word.status)));
        if word.is_certain { selector } else { self.marked(selector, TableDoubt::Words) }
    }

    pub(super) fn word_groups(&self) -> Vec<WordGroup> {
        let reading = &self.reading;
        let mapping = &self.mapping;
        // A form's choices state their level, and are worded differently for each question.
        let is_stated = |it: &MappedValue| {
            self.is_form()
                && it.is_certain
                && reading.own_scale.is_none()
                && !mapping.levels.contains_key(&it.text)
        };
        let values = reading.values.iter().filter(|it| !is_stated(it) && !reading.is_scale_open());
        let is_plain = |it: &TablePerson| {
            it.found == PersonMatch::Certain
                && it.label == it.name
                && !mapping.people.contains_key(&it.label)
        };
        let mut labels = BTreeSet::from([""]);
        let is_crowd = reading.people.len() > 8
            || mapping.columns.values().any(|it| matches!(it, ColumnMeaning::Level(Some(_))));
        let people = reading
            .people
            .iter()
            .filter(|it| !(is_crowd && is_plain(it)) && labels.insert(&it.label));
        let mut wordings: Vec<_> = reading.inexact.iter().collect();
        wordings.sort_by_key(|(_, id)| id.is_none());
        let wordings = wordings
            .into_iter()
            .take(MAX_WORDINGS)
            .map(|(text, id)| self.wording_selector(text, id.as_ref()));
        let groups: [(&str, Vec<Selector>); 4] = [
            (tr!("tables-values"), values.map(|it| self.level_selector(it)).collect()),
            (
                labels::action_field(ActionField::Status),
                reading.statuses.iter().map(|it| self.status_selector(it)).collect(),
            ),
            (tr!("tables-people"), people.map(|it| self.person_selector(it)).collect()),
            (tr!("tables-wordings"), wordings.collect()),
        ];
        let filled = groups.into_iter().filter(|(_, words)| {
            !words.is_empty() && !self.lacks_questions() && self.purpose != TableUse::Questions
        });
        filled.map(|(title, words)| WordGroup { title: title.to_owned(), words }).collect()
    }

    pub(super) fn level_selector(&self, value: &MappedValue) -> Selector {
        let choice = |it| TableChoice::Levels(vec![(value.text.clone(), it)]);
        let options = self
            .choices(&value.question)
            .into_iter()
            .map(|it| Offer::new(self.choice_name(&value.question, it), choice(it)));
        let current = (value.is_certain || value.choice != LevelChoice::LeaveOut)
            .then(|| choice(value.choice));
        let mut selector = Selector::new(&value.text, options.collect(), current.as_ref());
        if let (LevelChoice::Level(_), Some(number)) = (value.choice, &value.number)
            && let Some(name) = self.name_between_levels(&value.question, number)
        {
            selector.current = None;
            selector.shown = name;
        } else if current.is_some() {
            selector.shown = self.short_choice_name(&value.question, value.choice);
        }
        if value.is_certain { selector } else { self.marked(selector, TableDoubt::Words) }
    }

    pub(super) fn person_selector(&self, person: &TablePerson) -> Selector {
        let choice =
            |name: Option<&str>| TableChoice::Person(person.label.clone(), name.map(str::to_owned));
        let is_free = |name: &String| self.known.iter().all(|it| !is_same_name(&it.name, name));
        let names = [
            person.name.clone(),
            person.label.clone(),
            tr!("tables-namesake", name = &person.label),
        ];
        let new = if person.label.is_empty() { None } else { names.into_iter().find(is_free) };
        let new = new.map(|it| Offer::new(tr!("tables-new-guest", name = &it), choice(Some(&it))));
        let members = self
            .known
            .iter()
            .filter(|it| it.is_recordable)
            .map(|it| Offer::new(&it.name, choice(Some(&it.name))));
        let options = new
            .into_iter()
            .chain(members)
            .chain([Offer::new(tr!("tables-leave-out"), choice(None))])
            .collect();
        let current = match person.found {
            PersonMatch::LeftOut | PersonMatch::NotRecordable => None,
            PersonMatch::Certain if person.name.is_empty() && !self.needs_respondent() => {
                self.context.me().map(|it| it.name.as_str())
            }
            PersonMatch::Certain | PersonMatch::Likely | PersonMatch::New => {
                Some(person.name.as_str())
            }
        };
        let selector = Selector::new(&person.label, options, Some(&choice(current)));
        match person.found {
            PersonMatch::Certain => selector,
            PersonMatch::Likely => self.marked(selector, TableDoubt::LikelyPeople),
            PersonMatch::New => self.marked(selector, TableDoubt::NewPeople),
            PersonMatch::LeftOut | PersonMatch::NotRecordable => {
                Selector { state: SelectorState::Unused, ..selector }
            }
        }
    }

    fn wording_selector(&self, text: &str, current: Option<&NodeId>) -> Selector {
        let choice = |id: Option<&NodeId>| TableChoice::Question(text.to_owned(), id.cloned());
        let nodes = self
            .framework
            .nodes()
            .into_iter()
            .filter(|it| it.is_question() != self.mapping.layout.rates_groups);
        let offers = nodes.map(|it| Offer::new(self.question_name(&it.id), choice(Some(&it.id))));
        let options = [Offer::new(tr!("tables-leave-out"), choice(None))].into_iter().chain(offers);
        let selector = Selector::new(text, options.collect(), Some(&choice(current)));
        match current {
            None => Selector { state: SelectorState::Unused, ..selector },
            Some(_) if self.mapping.questions.contains_key(text) => selector,
            Some(_) => self.marked(selector, TableDoubt::Wording),
        }
    }

    /// Returns the scale of a question, or that of the first question of a group.
    pub(super) fn scale(&self, id: &NodeId) -> Option<&Scale> {
        self.framework.node(id)?.questions().into_iter().find_map(|it| self.framework.scale_of(it))
    }

    /// Returns everything that a value for `question` can be mapped to.
    pub(super) fn choices(&self, question: &NodeId) -> Vec<LevelChoice> {
        let levels = self.scale(question).into_iter().flat_map(Scale::numbered_levels);
        let others = [LevelChoice::NotApplicable, LevelChoice::DontKnow, LevelChoice::LeaveOut];
        levels.map(|(number, _)| LevelChoice::Level(number)).chain(others).collect()
    }

    /// Names a choice for `question`, such as “2 · Partial”.
    pub(super) fn choice_name(&self, question: &NodeId, choice: LevelChoice) -> String {
        let name = self.short_choice_name(question, choice);
        if let LevelChoice::Level(number) = choice { format!("{number} · {name}") } else { name }
    }

    /// Names a choice without its number.
    pub(super) fn short_choice_name(&self, question: &NodeId, choice: LevelChoice) -> String {
        match choice {
            LevelChoice::Level(number) => {
                match self.scale(question).and_then(|it| it.level_by_number(number)) {
                    Some(level) => self.framework.localized(&level.label).to_owned(),
                    None => number.to_string(),
                }
            }
            LevelChoice::NotApplicable => tr!("tables-not-applicable").to_owned(),
            LevelChoice::DontKnow => tr!("tables-dont-know").to_owned(),
            LevelChoice::LeaveOut => tr!("tables-leave-out").to_owned(),
        }
    }
}

pub(super) fn scale_name(scale: SourceScale) -> String {
    if scale.worst < scale.best {
        tr!("tables-scale", worst = scale.worst, best = scale.best)
    } else {
        tr!("tables-scale-reversed", worst = scale.worst, best = scale.best)
    }
}

fn action_column_name(part: ActionColumn) -> &'static str {
    labels::action_field(match part {
        ActionColumn::Id => return tr!("tables-column-code"),
        ActionColumn::Title => return tr!("tables-column-action"),
        ActionColumn::Resolution => return tr!("status-table-resolution"),
        ActionColumn::Closed => return tr!("plan-import-closed"),
        ActionColumn::Description => ActionField::Description,
        ActionColumn::Owner => ActionField::Owner,
        ActionColumn::Due => ActionField::Due,
        ActionColumn::Cost => ActionField::Cost,
        ActionColumn::Status => ActionField::Status,
        ActionColumn::Origin | ActionColumn::OriginOf => ActionField::Origin,
    })
}
