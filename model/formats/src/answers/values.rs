//! The scale of a table's numbers, and the level of each distinct value.

use std::collections::BTreeMap;

use muster_base::exact::Exact;
use muster_scoring::{answer::short_code, framework::Scale};

use super::{
    ColumnMeaning, LevelChoice, MappedValue, QuestionsIn, SourceScale, TableDoubt, TableKind,
    TableReading, is_one_of,
    levels::{self, LevelProposer, NumberRule},
    most,
    rows::EntryReader,
};

impl EntryReader<'_> {
    /// Sets the scale and the values of `reading`.
    pub(super) fn map_values(&self, reading: &mut TableReading) -> NumberRule {
        let mut distinct = BTreeMap::new();
        let mut cells = Vec::new();
        for entry in &self.entries {
            let Some((question, scale)) = entry.node().zip(entry.scale) else { continue };
            let texts = [entry.value(), (entry.target.to_owned(), entry.target)];
            for (words, meaning) in texts.into_iter().filter(|(words, _)| !words.is_empty()) {
                let (_, _, _, count) = distinct
                    .entry((entry.suffix.as_str(), words))
                    .or_insert((question, scale, meaning, 0_usize));
                *count = count.saturating_add(1);
                cells.push((scale, meaning));
            }
        }
        let rule = self.choose_scale(&cells, reading).unwrap_or(NumberRule::Unread);
        let proposer = LevelProposer { file: self.reader.file, rule };
        let mut values = Vec::new();
        for ((suffix, words), (question, scale, meaning, count)) in distinct {
            let (proposal, is_clear) = proposer.propose(scale, meaning);
            let text = format!("{words}{suffix}");
            let number = levels::leading_number(meaning);
            let chosen = |text: &str| self.mapping.levels.get(text).copied();
            let remembered = self.mapping.remembered.get(&short_code(&text));
            let settled = match (chosen(&text), remembered) {
                (Some(choice), _) => Some((choice, true)),
                (None, Some(choice))
                    if !is_clear && number.is_none() && chosen(&words).is_none() =>
                {
                    Some((*choice, false))
                }
                _ if suffix.is_empty() => None,
                _ => self.main.carry_over(&proposer, (scale, meaning), proposal, chosen(&words)),
            };
            let is_free_text =
                levels::is_sentence(&words) || levels::alternatives(&words).count() > 1;
            if settled.is_none()
                && proposal == LevelChoice::LeaveOut
                && count == 1
                && number.is_none()
                && is_free_text
            {
                continue;
            }
            let (choice, is_certain) = settled.unwrap_or((proposal, is_clear && words == meaning));
            let question = question.id.clone();
            values.push((
                (suffix, proposal, number.clone()),
                MappedValue { text, words, question, count, choice, is_certain, number },
            ));
        }
        // The order follows the proposals, so that a value keeps its place when the user changes its level.
        values.sort_by(|(one, _), (other, _)| one.cmp(other));
        reading.values = values.into_iter().map(|(_, it)| it).collect();
        self.withhold_yes(&mut reading.values);
        self.raise_partial(&mut reading.values);
        let is_open = |it: &MappedValue| {
            it.number.is_some() && !it.is_certain && it.choice == LevelChoice::LeaveOut
        };
        if reading.own_scale.is_none()
            && reading.values.iter().any(is_open)
            && most(&cells, |&(_, text)| levels::leading_number(text).is_some())
        {
            reading.doubts.insert(TableDoubt::Numbers);
        }
        rule
    }

    /// Reads “Partial” as a status beside other statuses, even if the lowest level has that name, as in the CSF.
    fn raise_partial(&self, values: &mut [MappedValue]) {
        let Some(scale) = self.main.scale.filter(|it| !levels::has_states(it)) else { return };
        if !values.iter().any(|it| !it.is_certain && levels::by_word(scale, &it.words).is_some()) {
            return;
        }
        for value in values.iter_mut().filter(|it| !self.mapping.levels.contains_key(&it.text)) {
            if is_one_of(&value.text, "partial")
                && let Some(level) = levels::by_word(scale, &value.text)
            {
                value.choice = LevelChoice::Level(level);
                value.is_certain = false;
            }
        }
    }

    /// Proposes no level of maturity for “Yes” beside an unknown word, which may mean more: “Yes”, “Measured”, “Improving”.
    fn withhold_yes(&self, values: &mut [MappedValue]) {
        let Some(scale) = self.main.scale else { return };
        let is_status = |text: &str| levels::by_word(scale, text).is_some();
        let top = scale.levels().last();
        if top.is_some_and(|level| level.label.values().any(|it| is_status(it.as_str()))) {
            return;
        }
        let may_mean_more = |it: &MappedValue| {
            it.words.chars().all(char::is_alphabetic)
                && !is_status(&it.words)
                && (!it.is_certain || matches!(it.choice, LevelChoice::Level(_)))
        };
        if !values.iter().any(may_mean_more) {
            return;
        }
        for value in values {
            if !value.is_certain
                && levels::yes_or_no(&value.text) == Some(true)
                && !self.mapping.remembered.contains_key(&short_code(&value.text))
            {
                value.choice = LevelChoice::LeaveOut;
            }
        }
    }

    /// Takes the user's scale, or else the one that the table states. The numbers that occur prove none: if they fit the
    /// framework's own scale, that is proposed, and otherwise nothing is.
    fn choose_scale(
        &self,
        cells: &[(&Scale, &str)],
        reading: &mut TableReading,
    ) -> Option<NumberRule> {
        let main = self.main.scale?;
        let own = SourceScale::of_levels(main)?;
        let by_value = SourceScale::of_values(main);
        let bare = cells.iter().filter(|(scale, text)| levels::named_level(scale, text).is_none());
        let numbers: Vec<(&Scale, &str, Exact)> = bare
            .filter_map(|&(scale, text)| Some((scale, text, levels::leading_number(text)?)))
            .collect();
        // Among mostly “yes” and “no”, a number is an amount.
        let are_amounts = numbers.len().saturating_mul(2)
            < cells.iter().filter_map(|&(_, text)| levels::yes_or_no(text)).count();
        if self.mapping.scale.is_none() && (numbers.is_empty() || are_amounts) {
            return None;
        }
        let layout = &self.mapping.layout;
        // In a form that Muster wrote, “L3” is the code of a level.
        let are_codes = layout.questions_in == QuestionsIn::Headings
            && numbers.iter().all(|(_, text, _)| text.starts_with('L'));
        if levels::has_states(main) && !layout.rates_groups && !are_codes {
            // The table's own questions get the scale of its numbers, once the user has named it.
            if layout.kind == TableKind::OwnQuestions && numbers.len() > cells.len() / 2 {
                reading.own_scale = Some(own);
                reading.doubts.insert(TableDoubt::Scale);
            }
            return None;
        }
        let fits = |rule: NumberRule| {
            numbers.iter().all(|(scale, _, number)| rule.level(scale, number).is_some())
        };
        let (scale, is_certain) = if self.mapping.scale.is_some() {
            (self.mapping.scale, true)
        } else if numbers.iter().all(|(_, text, _)| text.ends_with('%')) {
            (Some(SourceScale::PERCENT), true)
        } else if let Some(stated) = self.stated_scale(main) {
            // Numbers above crosses don't say which end is the best.
            let has_marks = self.mapping.columns_of(&ColumnMeaning::Mark).next().is_some();
            (Some(stated), stated == own && !has_marks)
        } else if fits(NumberRule::Levels) {
            (Some(own), false)
        } else {
            (by_value.filter(|_| fits(NumberRule::Values)), false)
        };
        if !is_certain
            && !numbers.iter().all(|&(_, text, _)| self.mapping.levels.contains_key(text))
        {
            reading.doubts.insert(TableDoubt::Scale);
        }
        reading.scale = scale;
        reading.own_scale = Some(own);
        Some(match scale? {
            it if it == own => NumberRule::Levels,
            it if Some(it) == by_value && fits(NumberRule::Values) => NumberRule::Values,
            it => NumberRule::Stretched(it),
        })
    }

    /// Returns the scale that the headings of all columns of levels state, or that those above the marks span.
    fn stated_scale(&self, main: &Scale) -> Option<SourceScale> {
        let marks = self.mapping.columns_of(&ColumnMeaning::Mark).map(|it| self.table.heading(it));
        let columns = self
            .mapping
            .columns
            .iter()
            .filter(|&(_, meaning)| matches!(meaning, ColumnMeaning::Level(_)));
        let mut stated =
            columns.map(|(column, _)| SourceScale::in_heading(self.table.heading(*column), main));
        match stated.next() {
            Some(first) => first.filter(|_| stated.all(|it| it == first)),
            None => SourceScale::in_heading(&marks.collect::<Vec<_>>().join(" "), main),
        }
    }
}
