//! The scale of a table's numbers, and the level of each distinct value.

use std::collections::BTreeMap;

use muster_base::exact::Exact;
use muster_scoring::{
    answer::short_code,
    framework::{Node, Scale},
};

use super::{
    ColumnMeaning, LevelChoice, MappedValue, QuestionsIn, SourceScale, TableDoubt, TableKind,
    TableReading, is_one_of,
    levels::{self, LevelProposer, NumberRule},
    most,
    rows::EntryReader,
};

/// The cells that have the same text, and whose questions have the same levels.
struct DistinctValue<'a> {
    /// The question of the first cell.
    question: &'a Node,
    scale: &'a Scale,
    /// The words for which the level is proposed. They differ from the text of the cells where, for
    /// example, “No” is the expected answer.
    meaning: &'a str,
    count: usize,
}

impl EntryReader<'_> {
    /// Sets the scale and the values of `reading`. Returns the rule by which numbers get levels.
    pub(super) fn map_values(&self, reading: &mut TableReading) -> NumberRule {
        let mut distinct = BTreeMap::new();
        let mut cells = Vec::new();
        for entry in &self.entries {
            let (Some(question), Some(scale)) = (entry.node(), entry.scale) else { continue };
            // Targets are written like answers, so both share one mapping.
            let target = (entry.target.to_owned(), entry.target);
            for (words, meaning) in [entry.value(), target] {
                if words.is_empty() {
                    continue;
                }
                let value = distinct
                    .entry((entry.suffix.as_str(), words))
                    .or_insert(DistinctValue { question, scale, meaning, count: 0 });
                value.count = value.count.saturating_add(1);
                cells.push((scale, meaning));
            }
        }
        let rule = self.choose_scale(&cells, reading).unwrap_or(NumberRule::Unread);

        let proposer = LevelProposer { file: self.reader.file, rule };
        let mut values = Vec::new();
        for ((suffix, words), value) in distinct {
            if let Some((proposal, mapped)) = self.map_value(&proposer, words, suffix, &value) {
                // The order follows the proposals, so that a value keeps its place when the user
                // changes its level.
                let order = (suffix, proposal, mapped.number.clone());
                values.push((order, mapped));
            }
        }
        values.sort_by(|(one, _), (other, _)| one.cmp(other));
        reading.values = values.into_iter().map(|(_, mapped)| mapped).collect();
        self.raise_partial(&mut reading.values);

        // The table rates with numbers, but no scale is on offer that would give them levels.
        if reading.own_scale.is_none()
            && reading.values.iter().any(is_unmapped_number)
            && most(&cells, |&(_, text)| levels::leading_number(text).is_some())
        {
            reading.doubts.insert(TableDoubt::Numbers);
        }
        rule
    }

    /// Decides the level of the cells with `words`. `suffix` names their scale, unless it is the
    /// main one. Returns the proposal and the outcome; `None` if the words are a remark.
    fn map_value(
        &self,
        proposer: &LevelProposer<'_>,
        words: String,
        suffix: &str,
        value: &DistinctValue<'_>,
    ) -> Option<(LevelChoice, MappedValue)> {
        let DistinctValue { question, scale, meaning, count } = *value;
        let (proposal, is_clear) = proposer.propose(scale, meaning);
        let text = format!("{words}{suffix}");
        let number = levels::leading_number(meaning);
        let chosen_on_main_scale = self.mapping.levels.get(&words).copied();

        // A level that replaces the proposal, and whether it is certain.
        let correction = if let Some(chosen) = self.mapping.levels.get(&text) {
            Some((*chosen, true))
        } else if let Some(remembered) = self.mapping.remembered.get(&short_code(&text))
            && !is_clear
            && number.is_none()
            && chosen_on_main_scale.is_none()
        {
            // A choice for an earlier table only helps with unclear words. It is never certain,
            // because a word can stand on another step of this table's scale.
            Some((*remembered, false))
        } else if suffix.is_empty() {
            None
        } else {
            // The same words should mean the same on this scale as on the main one.
            self.main.carry_over(proposer, (scale, meaning), proposal, chosen_on_main_scale)
        };

        // A sentence or list that occurs once and suggests no level isn't offered for mapping.
        let has_no_level = correction.is_none() && proposal == LevelChoice::LeaveOut;
        let is_free_text = levels::is_sentence(&words) || levels::alternatives(&words).count() > 1;
        if has_no_level && is_free_text && count == 1 && number.is_none() {
            return None;
        }
        // A proposal isn't certain if the words were reinterpreted for it.
        let (choice, is_certain) = correction.unwrap_or((proposal, is_clear && words == meaning));
        let question = question.id.clone();
        Some((proposal, MappedValue { text, words, question, count, choice, is_certain, number }))
    }

    /// Reads “Partial” as a status beside other statuses, even if the lowest level has that name,
    /// as in the CSF.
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

    /// Takes the user's scale, or else the one that the table states. The numbers that occur prove
    /// none: if they fit the framework's own scale, that is proposed, and otherwise nothing is.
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

    /// Returns the scale that the headings of all columns of levels state, or that those above the
    /// marks span.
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

/// Returns whether `value` is a number that is left out only because its level isn't known.
fn is_unmapped_number(value: &MappedValue) -> bool {
    value.number.is_some() && !value.is_certain && value.choice == LevelChoice::LeaveOut
}
