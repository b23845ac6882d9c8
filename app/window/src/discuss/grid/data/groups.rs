//! Teams in the grid: the choice of a group whose answers are shown, and the differences between two groups.
//!
//! **Invariant:** while names are hidden, no group of one person is shown: their team would identify them.

use std::{collections::BTreeSet, sync::Arc};

use muster_model::{
    derived::DerivedValue,
    disagreement::{self, Disagreement, GroupBy, GroupPerception},
    framework::Framework,
    ids::{MemberId, NodeId},
    scoring::ScoringInputs,
    workspace::Review,
};
use muster_view::{
    review::discussion::{describe_average, describe_view, group_differences},
    text::{i18n::tr, labels},
};

use super::NameDisplay;

/// The name of a team.
pub type RespondentGroup = String;

/// Comparison for one team, or for all people. It is kept between frames, because computing it takes long.
#[derive(Debug, Clone)]
pub struct GroupComparison {
    inputs: Arc<ScoringInputs>,
    group: Option<RespondentGroup>,
    /// Members of the group; `None` for all people.
    pub people: Option<BTreeSet<MemberId>>,
    /// Disagreements within the group, the most important first.
    pub disagreements: DerivedValue<Vec<Disagreement>>,
    /// Differences between every two teams. Only one tab needs them.
    pub group_differences: DerivedValue<Vec<GroupPerception>>,
}

impl GroupComparison {
    /// Computes the comparison for `group`, or for all people. Reuses `previous` if nothing changed.
    pub fn new(
        review: &Review,
        framework: &Arc<Framework>,
        group: Option<RespondentGroup>,
        previous: Option<Self>,
    ) -> Option<Self> {
        let inputs = review.inputs.as_ref()?;
        let has_same_inputs = |it: &Self| Arc::ptr_eq(&it.inputs, inputs);
        let is_same = |it: &&Self| has_same_inputs(it) && it.group == group;
        if let Some(previous) = previous.as_ref().filter(is_same) {
            return Some(previous.clone());
        }
        let people = group.as_ref().map(|it| group_members(inputs, it));
        let disagreements = match &people {
            Some(people) => disagreement::disagreements_among(framework, inputs, people).into(),
            None => review.disagreements.clone(),
        };
        let group_differences = if let Some(previous) = previous.filter(has_same_inputs) {
            previous.group_differences
        } else {
            let (framework, inputs) = (Arc::clone(framework), Arc::clone(inputs));
            DerivedValue::new(move || group_differences(&framework, &inputs))
        };
        Some(Self { inputs: Arc::clone(inputs), group, people, disagreements, group_differences })
    }
}

fn group_members(inputs: &ScoringInputs, team: &str) -> BTreeSet<MemberId> {
    GroupBy::Team.members_by_group(inputs).remove(team).unwrap_or_default()
}

/// A team to choose.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupChoice {
    /// The group.
    pub group: RespondentGroup,
    /// Its name and number of people.
    pub label: String,
    /// Reason why it can't be chosen, if so.
    pub why_not: Option<&'static str>,
}

/// Returns the groups to choose from; none if all people are in the same one.
pub fn group_choices(inputs: &ScoringInputs, names: NameDisplay) -> Vec<GroupChoice> {
    let teams = GroupBy::Team.members_by_group(inputs);
    if teams.len() < 2 {
        return Vec::new();
    }
    let choice = |(name, people): (&str, BTreeSet<MemberId>)| {
        let is_identifiable = people.len() < 2 && names == NameDisplay::Hidden;
        let title = tr!("compare-team", name = name);
        GroupChoice {
            group: name.to_owned(),
            label: tr!("compare-n-people", name = title, n = people.len()),
            why_not: is_identifiable.then_some(tr!("compare-one-alone")),
        }
    };
    teams.into_iter().map(choice).collect()
}

/// Comparison of two groups.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupPair {
    /// Their names.
    pub names: (String, String),
    /// Number of people in each group, and number of compared questions.
    pub facts: String,
    /// Group with the higher average, or the reason why there is no comparison.
    pub sentence: String,
    /// Questions, the largest difference first; empty if names are hidden and one group is a single person.
    pub rows: Vec<DifferenceRow>,
    /// Number of questions with a smaller difference, which aren't in `rows`.
    pub more: usize,
}

/// Largest number of questions listed for a pair.
const MAX_LISTED: usize = 40;

/// Answers of two groups to one question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DifferenceRow {
    pub id: NodeId,
    /// Reference and text.
    pub text: String,
    /// Median, number of people and range of the first group.
    pub first: String,
    /// Median, number of people and range of the second group.
    pub second: String,
    /// Difference of the medians, with its sign.
    pub difference: String,
}

impl GroupPair {
    /// Describes each of the compared pairs.
    pub fn all(
        differences: &[GroupPerception],
        framework: &Framework,
        names: NameDisplay,
    ) -> Vec<Self> {
        differences.iter().map(|it| Self::new(it, framework, names)).collect()
    }

    fn new(perception: &GroupPerception, framework: &Framework, names: NameDisplay) -> Self {
        let shows_names = names == NameDisplay::Shown;
        let title = |name: &str| tr!("compare-team", name = name);
        let groups = (title(&perception.groups.0), title(&perception.groups.1));
        let (first, second) = perception.people;
        let facts = tr!(
            "compare-facts",
            one = &groups.0,
            n = first,
            other = &groups.1,
            m = second,
            questions = perception.questions.len()
        );
        if !shows_names && (first < 2 || second < 2) {
            let sentence = tr!("compare-not-told").to_owned();
            return Self { names: groups, facts, sentence, rows: Vec::new(), more: 0 };
        }
        let sentence = describe_average(&perception.mean, &groups.0, &groups.1);
        // While names are hidden, a question with a single answer from one group is left out, too.
        let is_listed = |it: &&disagreement::QuestionDifference| {
            shows_names || (it.sides.0.n > 1 && it.sides.1.n > 1)
        };
        let listed: Vec<&disagreement::QuestionDifference> =
            perception.questions.iter().filter(is_listed).collect();
        let rows = listed.iter().take(MAX_LISTED).map(|it| difference_row(it, framework)).collect();
        let more = listed.len().saturating_sub(MAX_LISTED);
        Self { names: groups, facts, sentence, rows, more }
    }
}

fn difference_row(it: &disagreement::QuestionDifference, framework: &Framework) -> DifferenceRow {
    let text = framework.node(&it.question).map(|node| labels::question_title(framework, node));
    let figure = labels::format_figure(&it.difference);
    let difference = match (it.difference.is_zero(), figure.strip_prefix('-')) {
        (true, _) => tr!("compare-same").to_owned(),
        (false, None) => format!("+{figure}"),
        (false, Some(figure)) => format!("−{figure}"),
    };
    DifferenceRow {
        id: it.question.clone(),
        text: text.unwrap_or_else(|| it.question.to_string()),
        first: describe_view(&it.sides.0),
        second: describe_view(&it.sides.1),
        difference,
    }
}
