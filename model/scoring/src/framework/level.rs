//! Conversion between the levels of a scale and the numbers shown to users. These numbers are
//! independent of the values used for scoring.

use std::collections::BTreeSet;

use muster_base::{
    exact::Exact,
    ids::{NodeId, OptionId},
};

use super::{Framework, Node, Scale, ScaleOption};

impl Scale {
    /// Returns the options that are levels, without those that mean “not applicable” or “not
    /// answered”.
    pub fn levels(&self) -> impl Iterator<Item = &ScaleOption> {
        self.options.iter().filter(|it| {
            let id = Some(&it.id);
            id != self.na_option.as_ref() && id != self.blank_option.as_ref()
        })
    }

    /// Returns the levels, lowest first, each with its number. Options that mean “not applicable”
    /// or “not answered” aren't levels.
    ///
    /// Window, command line, sheets and reports all use these numbers.
    pub fn numbered_levels(&self) -> impl Iterator<Item = (usize, &ScaleOption)> {
        let numbers: Vec<usize> = if self.numbers.is_empty() {
            (1..=self.options.len()).collect()
        } else {
            self.numbers.clone()
        };
        numbers.into_iter().zip(self.levels())
    }

    /// Returns the number of the level called `id`.
    pub fn level_number(&self, id: &OptionId) -> Option<usize> {
        self.numbered_levels().find(|(_, level)| level.id == *id).map(|(number, _)| number)
    }

    /// Returns the position, from 0, of the first level that meets the requirement, or else of the
    /// middle one.
    pub fn sufficient_position(&self) -> usize {
        let first_met = self.levels().position(|it| it.met == Some(true));
        first_met.unwrap_or(self.levels().count() / 2)
    }

    /// Returns the level with this number. The number may differ from the level's position on the
    /// scale.
    pub fn level_by_number(&self, number: usize) -> Option<&ScaleOption> {
        self.numbered_levels().find(|(it, _)| *it == number).map(|(_, level)| level)
    }

    /// Converts a value used for scoring, such as a median, to level numbers: 2.5 lies halfway
    /// between levels 2 and 3. Returns `None` if the levels have no values or `value` lies outside
    /// them.
    pub fn number_of_value(&self, value: &Exact) -> Option<Exact> {
        let mut previous: Option<(usize, &Exact)> = None;
        for (number, level) in self.numbered_levels() {
            let Some(level_value) = &level.value else { continue };
            if level_value == value {
                return Some(Exact::count(number));
            }
            if level_value > value {
                let (lower_number, lower_value) = previous?;
                let share = (value - lower_value).checked_div(&(level_value - lower_value))?;
                let steps = &Exact::count(number) - &Exact::count(lower_number);
                return Some(&Exact::count(lower_number) + &(&steps * &share));
            }
            previous = Some((number, level_value));
        }
        None
    }
}

impl Framework {
    /// Returns the number of the level `id` at `node`.
    ///
    /// If the questions below `node` have different scales, returns a number only if the level has
    /// the same one on all these scales, and no other level has that number.
    pub fn level_number_at(&self, node: &Node, id: &OptionId) -> Option<usize> {
        let mut numbers: BTreeSet<(usize, &OptionId)> = BTreeSet::new();
        for scale in node.questions().into_iter().filter_map(|it| self.scale_of(it)) {
            numbers.extend(scale.numbered_levels().map(|(number, level)| (number, &level.id)));
        }
        let mut numbers_of_level =
            numbers.iter().filter(|(_, level)| *level == id).map(|(number, _)| *number);
        let number = numbers_of_level.next()?;
        let levels_with_number = numbers.iter().filter(|(it, _)| *it == number).count();
        (numbers_of_level.next().is_none() && levels_with_number == 1).then_some(number)
    }

    /// Converts a value of `question` to level numbers, as shown to users. A value that can't be
    /// converted is returned unchanged, see [`Scale::number_of_value`].
    pub fn as_level_number(&self, question: &NodeId, value: &Exact) -> Exact {
        let scale = self.node(question).and_then(|it| self.scale_of(it));
        scale.and_then(|it| it.number_of_value(value)).unwrap_or_else(|| value.clone())
    }
}
