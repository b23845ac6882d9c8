//! Applying a mapping to the rows of a table.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::exact::Exact;
use muster_scoring::{
    answer::{Answer, AnswerValue, imported::SourceNumbers},
    framework::Node,
};

use super::{
    AnswerKey, AnswerTable, ColumnMeaning, LevelChoice, MappedValue, QuestionsIn, SkipReason,
    SourceScale, TableAnswer, TableDoubt, TableKind, TableLayout, TableMapping, TableReader,
    TableReading,
    cell::{AnswerCell, CellFault},
    columns::{self, ColumnProposer},
    entries::Entry,
    expected::ExpectedAnswer,
    levels::{self, NumberRule},
    scales::MainScale,
    sheet::{self, RowFault, SheetHeader, SheetRow},
};

/// Reads the entries of one table with one mapping.
pub(super) struct EntryReader<'a> {
    pub(super) reader: &'a TableReader<'a>,
    pub(super) mapping: &'a TableMapping,
    pub(super) table: &'a AnswerTable,
    pub(super) main: MainScale<'a>,
    pub(super) entries: Vec<Entry<'a>>,
}

/// An entry with its meaning.
struct ReadEntry<'a> {
    entry: &'a Entry<'a>,
    value: Option<&'a MappedValue>,
    target: Option<&'a MappedValue>,
    answer: TableAnswer,
}

impl TableReader<'_> {
    /// Reads a table. `layouts` are those of [`Self::find_layouts`].
    pub fn read(&self, mapping: &TableMapping, layouts: &[TableLayout]) -> TableReading {
        let mut reading = self.read_mapped(mapping, layouts);
        reading.is_contradicted =
            reading.rival_columns.iter().any(|it| self.contradicts(mapping, &reading, *it));
        reading
    }

    /// Returns whether the unused column `rival` would give other levels than the one that
    /// `mapping` reads.
    fn contradicts(&self, mapping: &TableMapping, reading: &TableReading, rival: usize) -> bool {
        let Some(level) = mapping.column_of(&ColumnMeaning::Level(None)) else { return false };
        let names_rating = |column| columns::heading_rank(reading.table.heading(column)) > Some(0);
        // Beside “Score”, other numbers under a heading that names no rating are hardly a second
        // result.
        if names_rating(level) && !names_rating(rival) {
            return false;
        }
        let mut other = mapping.clone();
        other.set_column(rival, Some(ColumnMeaning::Level(None)));
        self.read_mapped(&other, &[]).cells.iter().any(|(key, cell)| {
            let own = reading.cells.get(key).and_then(|it| it.value.as_ref()?.option());
            own.zip(cell.value.as_ref().and_then(AnswerValue::option))
                .is_some_and(|(own, other)| own != other)
        })
    }

    fn read_mapped(&self, mapping: &TableMapping, layouts: &[TableLayout]) -> TableReading {
        let mut table = self.table(&mapping.layout);
        let mut reading = TableReading::default();
        if mapping.layout.kind != TableKind::Ratings {
            let named = mapping
                .column_of(&ColumnMeaning::Question)
                .or(mapping.column_of(&ColumnMeaning::Wording));
            table.id_column = named.unwrap_or_default();
        }
        let main = MainScale::new(self.framework);
        let mut reader =
            EntryReader { reader: self, mapping, table: &table, main, entries: Vec::new() };
        reader.entries = reader.list_entries(&mut reading);
        if let Some(export) = self.unchanged_export(mapping).and_then(|it| reader.read_export(it)) {
            reading = export;
        } else if mapping.layout.kind != TableKind::Actions {
            reader.check_titles();
            reader.assign_people(&mut reading);
            reader.remove_skipped(&mut reading);
            reader.read_entries(&mut reading);

            reading.rival_columns =
                ColumnProposer::new(self, &mapping.layout, &table).find_rivals(mapping);
            if reader.has_commented_answers() {
                reading.doubts.insert(TableDoubt::Comments);
            }
        }
        reader.read_actions(&mut reading);
        for rows in reading.skipped.values_mut() {
            rows.sort();
            rows.dedup();
        }
        reading.similar_tabs = self.similar_tabs(&table, &mapping.layout, layouts);
        reading.table = table;
        reading.add_doubts(mapping, layouts);
        reading
    }

    /// Returns the columns of Muster's own export, if the user has changed nothing but to leave the
    /// notes out.
    fn unchanged_export(&self, mapping: &TableMapping) -> Option<&SheetHeader> {
        let header = self.file.export_header(&mapping.layout)?;
        let mut proposed = self.propose(mapping.layout.clone()).columns;
        proposed.retain(|column, it| {
            *it != ColumnMeaning::Note(None) || mapping.columns.contains_key(column)
        });
        let is_unchanged = mapping.levels.is_empty()
            && mapping.scale.is_none()
            && mapping.people.is_empty()
            && mapping.columns == proposed;
        is_unchanged.then_some(header)
    }
}

impl EntryReader<'_> {
    fn has_commented_answers(&self) -> bool {
        self.mapping.layout.tabs.iter().any(|range| {
            let mut comments =
                self.reader.file.sheets.get(range.tab).into_iter().flat_map(|it| &it.comments);
            comments.any(|it| {
                it.line > range.above
                    && self.mapping.columns.get(&it.column).is_some_and(ColumnMeaning::has_answers)
            })
        })
    }

    fn remove_skipped(&mut self, reading: &mut TableReading) {
        let mut outside = BTreeSet::new();
        self.entries.retain(|entry| {
            let Some(reason) = entry.skipped else { return true };
            reading.skip(reason, &entry.place);
            if reason == SkipReason::OutOfScope {
                outside.extend(entry.node().map(|it| it.id.clone()));
            }
            false
        });
        for question in self.entries.iter().filter_map(Entry::node) {
            outside.remove(&question.id);
        }
        reading.content.out_of_scope = outside;
    }

    fn read_entries(&self, reading: &mut TableReading) {
        let rule = self.map_values(reading);
        let values = reading.values.clone();
        let by_text: BTreeMap<&str, &MappedValue> =
            values.iter().map(|it| (it.text.as_str(), it)).collect();
        let mut candidates: BTreeMap<AnswerKey, Vec<ReadEntry<'_>>> = BTreeMap::new();
        for entry in &self.entries {
            let Some(question) = entry.node() else { continue };
            let [value, target] = [entry.value().0, entry.target.to_owned()]
                .map(|it| by_text.get((it + &entry.suffix).as_str()).copied());
            let read =
                ReadEntry { entry, value, target, answer: self.answer(entry, question, value) };
            candidates.entry((entry.person.clone(), question.id.clone())).or_default().push(read);
        }
        let answered: BTreeSet<usize> =
            self.entries.iter().filter(|it| !it.words.is_empty()).map(|it| it.cell.0).collect();
        let mut counting = Vec::new();
        for (key, all) in candidates {
            let Some(mut read) = self.choose_entry(all, &answered, reading) else { continue };
            match self.apply_edit(&key, &mut read.answer) {
                Ok(_) if self.mapping.layout.rates_groups => {}
                Ok(answer) => drop(
                    reading
                        .content
                        .answers
                        .entry(key.0.clone())
                        .or_default()
                        .insert(key.1.clone(), answer),
                ),
                Err(SkipReason::Unanswered) if answered.contains(&read.answer.cell.0) => {}
                Err(reason) => reading.skip(reason, &read.entry.place),
            }
            let target =
                read.target.and_then(level_of).and_then(|it| read.entry.scale?.level_by_number(it));
            if !self.mapping.layout.rates_groups
                && let Some(level) = target
            {
                reading.content.targets.entry(key.1.clone()).or_insert_with(|| level.id.clone());
            }
            reading.cells.insert(key, read.answer.clone());
            counting.push(read);
        }
        self.keep_numbers(&counting, rule, reading);
    }

    /// Returns the entry that counts among `all` those of one person and question: the one from the
    /// chosen submission of a form, with the lowest level. `answered` are the rows with any answer.
    fn choose_entry<'e>(
        &self,
        mut all: Vec<ReadEntry<'e>>,
        answered: &BTreeSet<usize>,
        reading: &mut TableReading,
    ) -> Option<ReadEntry<'e>> {
        // The target may stand in an entry that doesn't count.
        let any_target = all.iter().find_map(|it| it.target);
        if self.mapping.layout.questions_in == QuestionsIn::Headings {
            self.keep_one_submission(&mut all, reading);
        }
        let is_incomplete = all.len() > 1 && all.iter().any(ReadEntry::lacks_level);

        // Entries that can be imported come first, and among them the lowest level.
        all.sort_by_key(|read| {
            (read.answer.skipped, read.value.map(|it| (it.choice, it.number.as_ref())))
        });
        let mut all = all.into_iter();
        let mut chosen = all.next()?;
        for other in all {
            // An empty cell is no reason to list a row that has other answers as left out.
            if other.entry.words.is_empty() && answered.contains(&other.entry.cell.0) {
                continue;
            }
            reading.skip(other.answer.skipped.unwrap_or(SkipReason::Repeated), &other.entry.place);
        }

        // A part without a level may hide a lower one, unless the chosen level is the worst.
        let worst_level = chosen.entry.scale.and_then(SourceScale::of_levels).map(|it| it.worst);
        if is_incomplete && chosen.value.and_then(level_of) != worst_level {
            chosen.answer.value = None;
            chosen.answer.skipped = Some(SkipReason::UnmappedValue);
        }
        chosen.target = chosen.target.or(any_target);
        Some(chosen)
    }

    /// Reduces `all` entries of one person and question to the answers in one row of a form's
    /// export. A person who submitted the form several times has several rows.
    fn keep_one_submission(&self, all: &mut Vec<ReadEntry<'_>>, reading: &mut TableReading) {
        // Times give an order only if every submission has one. Otherwise the rows do.
        let are_dated = all.iter().all(|it| it.entry.day.is_some());
        let order = |entry: &&Entry<'_>| {
            let submitted = if are_dated { Some((entry.day, entry.time)) } else { None };
            (submitted, entry.cell.0)
        };
        // A submission that leaves the question blank doesn't replace an answer.
        let answers = all.iter().map(|it| it.entry).filter(|it| !it.words.is_empty());
        let kept = if self.mapping.keeps_first_submission {
            answers.min_by_key(order)
        } else {
            answers.max_by_key(order)
        };
        let Some(kept) = kept else { return };
        let (kept_row, _) = kept.cell;

        for other in all.iter().map(|it| it.entry).filter(|it| it.cell.0 != kept_row) {
            reading.skip(SkipReason::Resubmitted, &other.place);
            // The user only has to choose between submissions that differ.
            if other.words != kept.words || other.note != kept.note {
                reading.resubmitted.extend(other.person.clone());
            }
        }
        all.retain(|it| it.entry.cell.0 == kept_row && !it.entry.words.is_empty());
        // Sections repeat the questions that they share, and the person's own one counts.
        if all.iter().any(|it| it.entry.is_in_own_section(self.mapping)) {
            all.retain(|it| it.entry.is_in_own_section(self.mapping));
        }
    }

    /// Stores the numbers that the `counting` entries are scored with, where their levels aren't
    /// enough. These are the table's own numbers if possible, because they are more precise.
    fn keep_numbers(
        &self,
        counting: &[ReadEntry<'_>],
        rule: NumberRule,
        reading: &mut TableReading,
    ) {
        reading.content.scale = reading.scale.map(|it| (it.worst.to_string(), it.best.to_string()));
        let table_scale = self.scale_of_usable_numbers(counting, rule, reading);
        let ends = if let Some(scale) = table_scale {
            scale
        } else {
            // Levels are coarser than numbers, so they may hide gaps that the table shows.
            reading.lost_gaps = count_lost_gaps(counting, reading.scale);
            // Questions are scored by their answers. Groups have none, so the numbers of their
            // levels are stored instead.
            if !self.mapping.layout.rates_groups {
                return;
            }
            let Some(levels) = self.main.scale.and_then(SourceScale::of_levels) else { return };
            levels
        };

        let mut given = BTreeMap::<_, Vec<Exact>>::new();
        let mut targets = BTreeMap::new();
        for read in counting {
            // A suffix marks a question with its own levels, whose numbers are on another scale.
            if rule == NumberRule::Levels && !read.entry.suffix.is_empty() {
                continue;
            }
            let Some(node) = read.entry.node() else { continue };
            let level = read.level();
            let target_level = read.target.and_then(level_of);
            let (score, target) = if table_scale.is_none() {
                (level.map(Exact::count), target_level.map(Exact::count))
            } else if self.is_edited(read) {
                // The user's level replaces the number in the cell.
                (None, number_behind(target_level, read.target))
            } else {
                (number_behind(level, read.value), number_behind(target_level, read.target))
            };
            if let Some(score) = score {
                given.entry(node.id.clone()).or_default().push(score);
            }
            if let Some(target) = target {
                targets.insert(node.id.clone(), target);
            }
        }
        // Several people may have rated the same question or group.
        let scores =
            given.into_iter().filter_map(|(node, all)| Some((node, median(all)?))).collect();
        reading.content.numbers = Some(SourceNumbers {
            low: Exact::count(ends.worst),
            high: Exact::count(ends.best),
            scores,
            targets,
        });
    }

    /// Returns the table's scale if it alone decides the levels, so that scoring with the table's
    /// numbers can't contradict them.
    fn scale_of_usable_numbers(
        &self,
        counting: &[ReadEntry<'_>],
        rule: NumberRule,
        reading: &TableReading,
    ) -> Option<SourceScale> {
        let scale = reading.scale?;
        // Stored numbers rise from the worst to the best.
        if scale.worst >= scale.best {
            return None;
        }
        // The levels have these values already.
        if rule == NumberRule::Values {
            return None;
        }
        if reading.values.iter().any(|it| self.bypasses_scale(it)) {
            return None;
        }
        let are_usable = if self.mapping.layout.rates_groups {
            // A group has no answer to fall back on, so an edited one would get no score.
            !counting.iter().any(|it| self.is_edited(it))
        } else {
            !has_whole_levels(reading)
        };
        are_usable.then_some(scale)
    }

    /// Returns whether `value` has a level that the table's numbers wouldn't reflect.
    fn bypasses_scale(&self, value: &MappedValue) -> bool {
        if level_of(value).is_none() {
            false
        } else if value.number.is_some() {
            // The user chose the level of this number.
            self.mapping.levels.contains_key(&value.text)
        } else {
            // A question that is rated with a word still has its answer, but a group has nothing.
            self.mapping.layout.rates_groups
        }
    }

    /// Returns whether the user has set the answer of this entry by hand.
    fn is_edited(&self, read: &ReadEntry<'_>) -> bool {
        self.mapping.edits.get(&read.entry.cell).is_some_and(|it| it.value.is_some())
    }

    /// Reads one of Muster's own exports; `None` if it has levels that the framework lacks, because
    /// these need a mapping.
    fn read_export(&self, header: &SheetHeader) -> Option<TableReading> {
        let mut reading = TableReading { is_export: true, ..TableReading::default() };
        for entry in &self.entries {
            let (tab, row) = self.table.rows.get(entry.cell.0)?;
            let Some(question) = self.reader.questions.find_certain(entry.id) else {
                reading.skip(SkipReason::UnknownId, &entry.place);
                continue;
            };
            let name = header.cell(row, sheet::RESPONDENT).trim();
            let key = ((!name.is_empty()).then(|| name.to_owned()), question.id.clone());
            let mut faulty = self.reader.file.sheets.get(*tab)?.faulty.iter();
            let is_faulty =
                faulty.any(|it| it.line == row.line && header.name_at(it.column).is_some());
            let read = SheetRow { framework: self.reader.framework, header, row, question }.read();
            let taken = match read.map(|it| it.applied_to(None)) {
                Err(RowFault { unclear: Some(_), .. }) => return None,
                Ok(Ok(Some(_))) if reading.cells.contains_key(&key) => Err(SkipReason::Refused),
                Ok(Ok(Some(answer))) if !is_faulty => {
                    self.take_exported(entry, key, answer, &mut reading)
                }
                Ok(_) if !is_faulty => Err(SkipReason::Unanswered),
                Ok(_) | Err(_) => Err(SkipReason::Refused),
            };
            if let Err(reason) = taken {
                reading.skip(reason, &entry.place);
            }
        }
        Some(reading)
    }

    fn take_exported(
        &self,
        entry: &Entry<'_>,
        key: AnswerKey,
        answer: Answer,
        reading: &mut TableReading,
    ) -> Result<(), SkipReason> {
        let has_notes = self.mapping.columns_of(&ColumnMeaning::Note(None)).next().is_some();
        let mut shown = TableAnswer {
            cell: entry.cell,
            words: entry.words.clone(),
            is_overruled: false,
            value: Some(answer.value.clone()),
            note: if has_notes { answer.note.clone() } else { String::new() },
            skipped: None,
        };
        let edited = self.apply_edit(&key, &mut shown);
        reading.cells.insert(key.clone(), shown);
        let (respondent, question) = key;
        let Answer { value, note, .. } = edited?;
        let taken = Answer { basis: answer.basis_for(&value), value, note, ..answer };
        reading.content.answers.entry(respondent).or_default().insert(question, taken);
        Ok(())
    }

    /// Reads an entry as the mapping says.
    fn answer(
        &self,
        entry: &Entry<'_>,
        question: &Node,
        value: Option<&MappedValue>,
    ) -> TableAnswer {
        let (choice, is_certain) =
            value.map_or((LevelChoice::LeaveOut, false), |it| (it.choice, it.is_certain));
        let words = entry.exclusion.as_deref().unwrap_or(&entry.words);
        let (text, _) = entry.value();
        let mut cell = AnswerCell { words: words.to_owned(), note: entry.note.clone() };
        let is_information = matches!(entry.expected, Some(ExpectedAnswer::Neither(_)));
        let is_form = self.mapping.layout.questions_in == QuestionsIn::Headings;
        // Any other words answer an open question.
        let is_unknown = entry.scale.is_none() && levels::means_dont_know(words);
        let choice = if is_unknown { LevelChoice::DontKnow } else { choice };
        let value = match choice {
            // A person who wrote only a comment has still said something.
            _ if words.is_empty() && is_form => Err(SkipReason::UnmappedValue),
            _ if words.is_empty() => Err(SkipReason::Unanswered),
            LevelChoice::NotApplicable if is_information => {
                Ok(AnswerValue::NotApplicable { reason: format!("{words} ({text})") })
            }
            LevelChoice::Level(_)
            | LevelChoice::NotApplicable
            | LevelChoice::DontKnow
            | LevelChoice::LeaveOut => cell
                .take_value(self.reader.framework, question, entry.scale, choice)
                .map_err(|fault| match (fault, choice) {
                    (CellFault::NoLevel, LevelChoice::LeaveOut) if is_certain => {
                        SkipReason::Unticked
                    }
                    (CellFault::NoLevel, LevelChoice::LeaveOut) => SkipReason::UnmappedValue,
                    _ => SkipReason::Refused,
                }),
        };
        let words = if text.is_empty() || is_information { words.to_owned() } else { text };
        TableAnswer {
            cell: entry.cell,
            words,
            is_overruled: false,
            note: cell.note,
            skipped: value.as_ref().err().copied(),
            value: value.ok(),
        }
    }

    /// Applies the user's changes to `cell`, and returns its answer or the reason why it has none.
    fn apply_edit(&self, key: &AnswerKey, cell: &mut TableAnswer) -> Result<Answer, SkipReason> {
        let edit = self.mapping.edits.get(&cell.cell).cloned().unwrap_or_default();
        cell.is_overruled =
            edit.value.as_ref().zip(cell.value.as_ref()).is_some_and(|(new, old)| new != old);
        cell.value = edit.value.or(cell.value.take());

        let answer = match cell.value.clone() {
            _ if edit.is_ticked == Some(false) => Err(SkipReason::Unticked),
            None => Err(cell.skipped.unwrap_or(SkipReason::Unanswered)),
            Some(value @ AnswerValue::Option(_)) if self.mapping.layout.rates_groups => {
                Ok(Answer::new(value))
            }
            Some(_) if self.mapping.layout.rates_groups => Err(SkipReason::Refused),
            Some(value) => {
                let answer = Answer { note: cell.note.clone(), ..Answer::new(value) };
                self.reader
                    .framework
                    .check_answer(&key.1, &answer)
                    .and(Ok(answer))
                    .or(Err(SkipReason::Refused))
            }
        };
        cell.skipped = answer.as_ref().err().copied();
        answer
    }
}

impl ReadEntry<'_> {
    /// Returns the level that is imported.
    fn level(&self) -> Option<usize> {
        let (Some(AnswerValue::Option(id)), None) = (&self.answer.value, self.answer.skipped)
        else {
            return None;
        };
        self.entry.scale?.level_number(id)
    }

    /// Returns whether its words have no level, or it is an empty part of a question. The id of a
    /// part has brackets.
    fn lacks_level(&self) -> bool {
        let is_empty_part = self.entry.words.is_empty() && self.entry.id.contains('[');
        self.answer.skipped == Some(SkipReason::UnmappedValue) || is_empty_part
    }

    /// Returns whether the number is worse than its target, but its level isn't.
    fn loses_gap(&self, scale: Option<SourceScale>) -> Option<bool> {
        let score = self.value?.number.as_ref()?;
        let target = self.target?.number.as_ref()?;
        let is_gap = if scale.is_some_and(|it| it.worst > it.best) {
            score > target
        } else {
            score < target
        };
        Some(is_gap && self.level()? >= level_of(self.target?)?)
    }
}

/// Returns whether the table has whole numbers on a short scale of another length. They stand for
/// levels, and stretching them would give scores between the levels.
fn has_whole_levels(reading: &TableReading) -> bool {
    /// Most steps of a short scale, as in 0 to 6.
    const MAX_STEPS: usize = 6;

    let Some((scale, own)) = reading.scale.zip(reading.own_scale) else { return false };
    let mut numbers = reading.values.iter().filter_map(|it| it.number.as_ref());
    scale.steps() <= MAX_STEPS
        && scale.steps() != own.steps()
        && numbers.all(|it| it.to_string().parse::<usize>().is_ok())
}

/// Counts the questions or groups that are below their target by their numbers, but not by their
/// levels.
fn count_lost_gaps(counting: &[ReadEntry<'_>], scale: Option<SourceScale>) -> usize {
    let lost = counting.iter().filter(|it| it.loses_gap(scale) == Some(true));
    let nodes: BTreeSet<_> = lost.filter_map(|it| it.entry.node()).map(|it| &it.id).collect();
    nodes.len()
}

/// Returns the table's number for `value`; `None` if no `level` is imported for it.
fn number_behind(level: Option<usize>, value: Option<&MappedValue>) -> Option<Exact> {
    level?;
    value?.number.clone()
}

fn level_of(value: &MappedValue) -> Option<usize> {
    if let LevelChoice::Level(number) = value.choice { Some(number) } else { None }
}

fn median(mut numbers: Vec<Exact>) -> Option<Exact> {
    numbers.sort();
    muster_base::exact::median(&numbers)
}
