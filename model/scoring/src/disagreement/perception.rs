//! Differences in perception between two roles or teams.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    answer::AnswerValue,
    framework::{Framework, Scale},
    ids::{MemberId, NodeId},
    scoring::{
        Exact, ScoringInputs, exact::median, flat_framework::FlatScale, measure_inputs::ScoringPlan,
    },
};

/// Criterion for groups: role or team.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum GroupBy {
    /// Role of the members.
    Role,
    /// Team of the members; those without one are left out.
    Team,
}

impl GroupBy {
    /// Returns the group of each member who has one.
    fn group_names(self, inputs: &ScoringInputs) -> &BTreeMap<MemberId, String> {
        match self {
            Self::Role => &inputs.roles,
            Self::Team => &inputs.teams,
        }
    }

    /// Returns the respondents of each group, by its name.
    pub fn members_by_group(self, inputs: &ScoringInputs) -> BTreeMap<&str, BTreeSet<MemberId>> {
        let mut groups: BTreeMap<&str, BTreeSet<MemberId>> = BTreeMap::new();
        for (member, group) in self.group_names(inputs) {
            if inputs.answers.values().any(|it| it.contains_key(member)) {
                groups.entry(group).or_default().insert(*member);
            }
        }
        groups
    }
}

/// Differences between the answers of two groups.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct GroupPerception {
    pub by: GroupBy,
    /// Names of the two groups, in alphabetical order.
    pub groups: (String, String),
    /// Number of people in each group who chose a level for any of these questions.
    pub people: (usize, usize),
    /// Mean difference over the questions that both groups answered, relative to the scale, from -1 to 1. It is
    /// positive if the first group chose higher levels.
    pub mean: Exact,
    /// Questions that both groups answered, sorted by difference, then by the order of the framework.
    pub questions: Vec<QuestionDifference>,
}

/// Difference between two groups on one question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct QuestionDifference {
    pub question: NodeId,
    /// Its dimension.
    pub dimension: NodeId,
    /// Answers of both groups.
    pub sides: (GroupView, GroupView),
    /// Median of the first group minus that of the second.
    pub difference: Exact,
}

/// Summary of a group's answers to a question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct GroupView {
    /// Median, as a level number.
    pub median: Exact,
    /// Number of respondents who chose a level.
    pub n: usize,
    /// Numbers of the lowest and the highest level; `None` with one respondent.
    pub range: Option<(Exact, Exact)>,
}

/// Compares every two roles, or teams, that answered the same questions. The largest difference comes first.
pub fn compare_groups(
    framework: &Framework,
    inputs: &ScoringInputs,
    by: GroupBy,
) -> Vec<GroupPerception> {
    let scoring_plan = ScoringPlan::new(framework.pack(), inputs);
    let mut pairs: BTreeMap<(&str, &str), GroupPair> = BTreeMap::new();
    for node_index in &scoring_plan.flat.questions {
        let Some(question) = ComparedQuestion::new(&scoring_plan, *node_index) else { continue };
        let groups: Vec<(&str, BTreeMap<MemberId, Exact>)> =
            question.values_by_group(inputs, by).into_iter().collect();
        for (index, (first, first_values)) in groups.iter().enumerate() {
            for (second, second_values) in groups.iter().skip(index + 1) {
                let pair = pairs.entry((first, second)).or_default();
                pair.add_question(&question, first_values, second_values);
            }
        }
    }
    let perceptions = pairs.into_iter().filter_map(|(groups, it)| it.finish(by, groups));
    let mut perceptions: Vec<GroupPerception> = perceptions.collect();
    // The sort is stable, so equal ones keep the order of their names.
    perceptions.sort_by_key(|it| Reverse(absolute_value(&it.mean)));
    perceptions
}

/// A question with a scale, on which groups are compared.
struct ComparedQuestion<'a> {
    id: &'a NodeId,
    dimension: NodeId,
    scale: &'a FlatScale<'a>,
}

impl<'a> ComparedQuestion<'a> {
    fn new(scoring_plan: &'a ScoringPlan<'a>, node_index: usize) -> Option<Self> {
        let flat = &scoring_plan.flat;
        let id = &flat.node(node_index)?.id;
        let dimension = flat.id(flat.flat_node(node_index)?.dimension)?;
        Some(Self { id, dimension, scale: flat.scale_at(node_index)? })
    }

    /// Returns the values that the members of each group chose, by the name of the group.
    fn values_by_group<'i>(
        &self,
        inputs: &'i ScoringInputs,
        by: GroupBy,
    ) -> BTreeMap<&'i str, BTreeMap<MemberId, Exact>> {
        let mut values: BTreeMap<&str, BTreeMap<MemberId, Exact>> = BTreeMap::new();
        for (member, answer) in inputs.answers_to(self.id).into_iter().flatten() {
            let Some(group) = by.group_names(inputs).get(member) else { continue };
            let AnswerValue::Option(id) = &answer.value else { continue };
            let level = self.scale.scale.levels().find(|it| it.id == *id);
            if let Some(value) = level.and_then(|it| it.value.clone()) {
                values.entry(group).or_default().insert(*member, value);
            }
        }
        values
    }

    /// Returns `difference` between two values relative to the scale, from -1 to 1.
    fn relative_difference(&self, difference: &Exact) -> Exact {
        let ends = self.scale.low.as_ref().zip(self.scale.high.as_ref());
        let relative = ends.and_then(|(low, high)| difference.checked_div(&(high - low)));
        relative.unwrap_or_else(Exact::zero)
    }
}

/// Data of two groups, collected question by question.
#[derive(Default)]
struct GroupPair {
    /// Difference relative to the scale, and the same difference for display.
    rows: Vec<(Exact, QuestionDifference)>,
    people: (BTreeSet<MemberId>, BTreeSet<MemberId>),
}

impl GroupPair {
    /// Adds the values that both groups chose for `question`.
    fn add_question(
        &mut self,
        question: &ComparedQuestion<'_>,
        first_values: &BTreeMap<MemberId, Exact>,
        second_values: &BTreeMap<MemberId, Exact>,
    ) {
        let views = GroupView::new(first_values).zip(GroupView::new(second_values));
        let Some((first, second)) = views else { return };
        let relative = question.relative_difference(&(&first.median - &second.median));
        let scale = question.scale.scale;
        let sides = (first.with_level_numbers(scale), second.with_level_numbers(scale));
        let row = QuestionDifference {
            question: question.id.clone(),
            dimension: question.dimension.clone(),
            difference: &sides.0.median - &sides.1.median,
            sides,
        };
        self.rows.push((relative, row));
        self.people.0.extend(first_values.keys());
        self.people.1.extend(second_values.keys());
    }

    fn finish(mut self, by: GroupBy, groups: (&str, &str)) -> Option<GroupPerception> {
        let sum: Exact = self.rows.iter().map(|(relative, _)| relative).sum();
        let mean = sum.checked_div(&Exact::count(self.rows.len()))?;
        self.rows.sort_by_key(|(relative, _)| Reverse(absolute_value(relative)));
        Some(GroupPerception {
            by,
            groups: (groups.0.to_owned(), groups.1.to_owned()),
            people: (self.people.0.len(), self.people.1.len()),
            mean,
            questions: self.rows.into_iter().map(|(_, it)| it).collect(),
        })
    }
}

impl GroupView {
    /// Summarises the values that members chose; `None` if there are none.
    fn new(values: &BTreeMap<MemberId, Exact>) -> Option<Self> {
        let mut sorted: Vec<Exact> = values.values().cloned().collect();
        sorted.sort();
        let ends = sorted.first().cloned().zip(sorted.last().cloned());
        let range = if sorted.len() > 1 { ends } else { None };
        Some(Self { median: median(&sorted)?, n: sorted.len(), range })
    }

    /// Converts the figures from values of levels to the level numbers that users see.
    fn with_level_numbers(&self, scale: &Scale) -> Self {
        let number = |value: &Exact| scale.number_of_value(value).unwrap_or_else(|| value.clone());
        let range = self.range.as_ref().map(|(low, high)| (number(low), number(high)));
        Self { median: number(&self.median), n: self.n, range }
    }
}

fn absolute_value(number: &Exact) -> Exact {
    if number.is_negative() { -number } else { number.clone() }
}
