//! Conversion between the levels of a scale and the numbers shown to users. These numbers are independent of the values
//! used for scoring.

use std::collections::BTreeSet;

use super::{Framework, Node, Scale, ScaleOption};
use crate::{
    ids::{NodeId, OptionId},
    scoring::{Exact, flat_framework::scale_levels},
};

impl Scale {
    /// Returns the levels, lowest first, each with its number. Options that mean “not applicable” or “not answered”
    /// aren't levels.
    ///
    /// Window, command line, sheets and reports all use these numbers.
    pub fn numbered_levels(&self) -> impl Iterator<Item = (usize, &ScaleOption)> {
        let numbers: Vec<usize> = if self.numbers.is_empty() {
            (1..=self.options.len()).collect()
        } else {
            self.numbers.clone()
        };
        numbers.into_iter().zip(scale_levels(self))
    }

    /// Returns the number of the level called `id`.
    pub fn level_number(&self, id: &OptionId) -> Option<usize> {
        self.numbered_levels().find(|(_, level)| level.id == *id).map(|(number, _)| number)
    }

    /// Returns the level with this number. The number may differ from the level's position on the scale.
    pub fn level_by_number(&self, number: usize) -> Option<&ScaleOption> {
        self.numbered_levels().find(|(it, _)| *it == number).map(|(_, level)| level)
    }

    /// Converts a value used for scoring, such as a median, to level numbers: 2.5 lies halfway between levels 2 and 3.
    /// Returns `None` if the levels have no values or `value` lies outside them.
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
    /// If the questions below `node` have different scales, returns a number only if the level has the same one on all
    /// these scales, and no other level has that number.
    pub fn level_number_at(&self, node: &Node, id: &OptionId) -> Option<usize> {
        let mut numbers: BTreeSet<(usize, &OptionId)> = BTreeSet::new();
        let mut to_visit = vec![node];
        while let Some(node) = to_visit.pop() {
            if let Some(scale) = node.is_question().then(|| self.scale_of(node)).flatten() {
                numbers.extend(scale.numbered_levels().map(|(number, level)| (number, &level.id)));
            }
            to_visit.extend(&node.children);
        }
        let mut numbers_of_level =
            numbers.iter().filter(|(_, level)| *level == id).map(|(number, _)| *number);
        let number = numbers_of_level.next()?;
        let levels_with_number = numbers.iter().filter(|(it, _)| *it == number).count();
        (numbers_of_level.next().is_none() && levels_with_number == 1).then_some(number)
    }

    /// Converts a value of `question` to level numbers, as shown to users. A value that can't be converted is returned
    /// unchanged, see [`Scale::number_of_value`].
    pub fn as_level_number(&self, question: &NodeId, value: &Exact) -> Exact {
        let scale = self.node(question).and_then(|it| self.scale_of(it));
        scale.and_then(|it| it.number_of_value(value)).unwrap_or_else(|| value.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::framework::shipped_framework;

    /// Returns id, number and converted value of each level of the question called `id`.
    fn levels_of(framework: &str, id: &str) -> Vec<(String, usize, String)> {
        let framework = shipped_framework(framework).unwrap();
        let question = framework.node(&id.parse().unwrap()).unwrap();
        let scale = framework.scale_of(question).unwrap();
        let describe_level = |(number, level): (usize, &ScaleOption)| {
            let value = framework.as_level_number(&question.id, level.value.as_ref().unwrap());
            assert_eq!(scale.level_by_number(number), Some(level));
            assert_eq!(scale.level_number(&level.id), Some(number));
            (level.id.to_string(), number, value.to_string())
        };
        scale.numbered_levels().map(describe_level).collect()
    }

    #[test]
    fn the_first_level_has_number_1_whatever_its_value() {
        let level = |id: &str, number: usize| (id.to_owned(), number, number.to_string());
        let first_question = |framework: &str| {
            let framework = shipped_framework(framework).unwrap();
            let mut questions = framework.questions().into_iter().filter(|it| it.scale.is_some());
            questions.next().unwrap().id.to_string()
        };
        let levels = levels_of("cmmc-2-l1", &first_question("cmmc-2-l1"));
        assert_eq!(levels, [level("not-met", 1), level("met", 2)]);
        let levels = levels_of("owasp-samm-2", &first_question("owasp-samm-2"));
        assert_eq!(levels.iter().map(|it| it.1).collect::<Vec<_>>(), [1, 2, 3, 4]);
    }

    #[test]
    fn a_scale_can_define_its_level_numbers() {
        let framework = |numbers: &str| {
            let text = format!(
                "muster_pack: 1\nid: a\nversion: '1'\ntitle: {{en: A}}\nlanguages: [en]\nscales:\n  s: {{numbers: {numbers}, \
                 options: [{{id: a, value: 0}}, {{id: b, value: 1}}, {{id: c, value: 2}}]}}\nnodes:\n  \
                 - {{id: d, kind: dimension, text: {{en: D}}, children: [{{id: q, assessable: true, scale: s, text: {{en: Q}}}}]}}\n"
            );
            Framework::parse(text.as_bytes(), "a.yaml")
        };
        let custom = framework("[0, 1, 3]").unwrap();
        let scale = custom.pack().scales.values().next().unwrap();
        let id = |number: usize| scale.level_by_number(number).map(|it| it.id.to_string());
        assert_eq!([0, 2, 3].map(id), [Some("a".to_owned()), None, Some("c".to_owned())]);
        let between = scale.number_of_value(&"1.5".parse().unwrap()).unwrap();
        assert_eq!(between, Exact::count(2), "halfway from 1 to 3");
        for wrong in ["[0, 1]", "[1, 1, 2]", "[0, 1, 1001]"] {
            assert!(framework(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn a_median_lies_between_the_numbers_of_two_levels() {
        let framework = shipped_framework("owasp-samm-2").unwrap();
        let scale = framework.pack().scales.values().next().unwrap();
        let number = |value: &str| scale.number_of_value(&value.parse().unwrap());
        let numbers = ["0", "0.25", "0.375", "0.75", "1", "2", "-1"].map(number);
        let expected = [Some("1"), Some("2"), Some("2.5"), Some("3.5"), Some("4"), None, None];
        assert_eq!(numbers, expected.map(|it| it.map(|it| it.parse::<Exact>().unwrap())));
    }
}
