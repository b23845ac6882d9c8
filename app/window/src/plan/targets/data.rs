//! Model of the targets on Plan: targets, gaps and next rungs, and the settings that decide which
//! questions are asked.

use std::collections::BTreeSet;

use muster_base::ids::{Name, NodeId};
use muster_core::{
    brief::Brief,
    charts::scores::{ScoreChart, ScoreChartRow},
    people::assignment::count_selected,
    text::{i18n::tr, labels},
};
use muster_model::snapshot::{Review, Workspace};
use muster_scoring::{
    answer::setting::{TargetLevel, supported::AvailableTarget},
    framework::{Framework, Node},
};

/// The targets, and the settings of the review.
#[derive(Debug, Clone, PartialEq)]
pub struct TargetsPage {
    /// Scores and targets, with a row for each of `dimensions`.
    pub chart: ScoreChart,
    /// Baselines of the framework.
    pub baselines: Vec<BaselineChoice>,
    /// Sentence about the number of questions that are asked.
    pub asked_questions: String,
    /// Numbers that the score needs besides the answers.
    pub facts: Vec<CountedFact>,
    /// A row for each dimension, in the order of the framework.
    pub dimensions: Vec<TargetRow>,
}

/// A baseline of the framework.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BaselineChoice {
    /// Its name.
    pub id: Name,
    /// Its title.
    pub title: String,
    /// Number of its questions, in words.
    pub question_count: String,
    /// Whether its questions are asked.
    pub is_chosen: bool,
}

/// A number that the score needs besides the answers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CountedFact {
    /// Its name.
    pub id: Name,
    /// Readable name.
    pub title: String,
    /// The number; empty if it isn't entered.
    pub number: String,
}

/// A dimension or question with its target, if it has one.
#[derive(Debug, Clone, PartialEq)]
pub struct TargetRow {
    pub id: NodeId,
    /// Its title.
    pub title: String,
    /// Possible targets with their names.
    pub levels: Vec<(TargetLevel, String)>,
    /// Target set for this dimension or question.
    pub target_level: Option<TargetLevel>,
    /// Text in place of a missing `target_level`. It points to the targets above or below, if there
    /// are any.
    pub placeholder: String,
}

impl TargetsPage {
    /// Collects the content. While answers are secret, it has no scores.
    pub fn new(workspace: &Workspace, review: &Review, framework: &Framework) -> Self {
        let brief = Brief::for_members(workspace, review).unwrap_or_default();
        let settings = &review.settings;
        let fact = |id: Name| {
            let number = settings.facts.get(&id).and_then(|it| it.now.value.as_ref());
            let number = number.map_or_default(ToString::to_string);
            let title = labels::capitalize(&id.as_str().replace(['_', '-'], " "));
            CountedFact { id, title, number }
        };
        Self {
            chart: target_chart(framework, brief.as_ref()),
            baselines: baseline_choices(review, framework),
            asked_questions: describe_asked(framework, review, &review.settings.baselines()),
            facts: framework.fact_names().into_iter().map(fact).collect(),
            dimensions: framework
                .dimensions()
                .iter()
                .map(|it| dimension_target(review, framework, it))
                .collect(),
        }
    }
}

/// Returns the chart of the result without last time's scores, and with a row for each dimension.
fn target_chart(framework: &Framework, brief: Option<&Brief>) -> ScoreChart {
    let scores = brief.map_or_default(|it| it.scores.clone());
    let chart = scores.chart();
    let row = |node: &Node| {
        let title = framework.short_title(node).to_owned();
        match scores.rows.iter().zip(&chart.rows).find(|(row, _)| row.id == node.id) {
            Some((_, it)) => ScoreChartRow { before: None, ..it.clone() },
            None => ScoreChartRow { description: title.clone(), title, ..ScoreChartRow::default() },
        }
    };
    let rows = framework.dimensions().iter().map(row).collect();
    ScoreChart { title: tr!("targets-chart").to_owned(), rows, ..chart }
}

fn baseline_choices(review: &Review, framework: &Framework) -> Vec<BaselineChoice> {
    let chosen = review.settings.baselines();
    let choice = |(id, baseline): (&Name, &muster_scoring::framework::Baseline)| {
        let title = framework.localized(&baseline.title);
        let selected = BTreeSet::from([id.clone()]);
        let n = count_selected(framework, Some(&review.settings), &selected);
        BaselineChoice {
            id: id.clone(),
            title: if title.is_empty() { id.to_string() } else { title.to_owned() },
            question_count: tr!("questions-count", n = n),
            is_chosen: chosen.contains(id),
        }
    };
    framework.pack().baselines.iter().map(choice).collect()
}

/// Returns a sentence about the number of questions that are asked with `baselines`.
pub fn describe_asked(
    framework: &Framework,
    review: &Review,
    baselines: &BTreeSet<Name>,
) -> String {
    let all = count_selected(framework, None, &BTreeSet::new());
    let asked = count_selected(framework, Some(&review.settings), baselines);
    if asked == all {
        tr!("targets-all-asked", n = all)
    } else {
        tr!("targets-some-asked", asked = asked, n = all)
    }
}

/// Returns the possible targets of `node` with their names.
pub fn target_levels(framework: &Framework, node: &Node) -> Vec<(TargetLevel, String)> {
    let name = |level: &AvailableTarget<'_>| match level {
        AvailableTarget::Rung(it) => {
            let name = framework.localized(&it.name);
            tr!("targets-tier", name = if name.is_empty() { it.id.as_str() } else { name })
        }
        AvailableTarget::Option(it) => {
            let label = framework.localized(&it.label);
            let label = if label.is_empty() { it.id.as_str() } else { label };
            match framework.level_number_at(node, &it.id) {
                Some(number) => format!("{number} {label}"),
                None => label.to_owned(),
            }
        }
    };
    framework.available_targets(node).iter().map(|it| (it.as_target(), name(it))).collect()
}

fn dimension_target(review: &Review, framework: &Framework, node: &Node) -> TargetRow {
    let mut targets = node.subtree().skip(1).filter_map(|it| review.settings.targets.get(&it.id));
    let has_targets_below = targets.any(|it| it.now.value.is_some());
    let placeholder =
        if has_targets_below { tr!("targets-by-question") } else { tr!("targets-none") };
    TargetRow {
        id: node.id.clone(),
        title: labels::node_name(framework, node),
        levels: target_levels(framework, node),
        target_level: review.settings.targets.get(&node.id).and_then(|it| it.now.value.clone()),
        placeholder: placeholder.to_owned(),
    }
}

/// Returns the questions of `dimension` that are asked and have levels, with their targets.
pub fn question_targets(
    review: &Review,
    framework: &Framework,
    dimension: &Node,
) -> Vec<TargetRow> {
    let inherited_targets = review.inputs.as_ref().map_or_default(|it| it.targets.clone());
    let asked = review.settings.asked_among(framework, dimension.questions()).into_iter();
    asked
        .filter(|it| it.scale.is_some())
        .map(|node| {
            let target_level =
                review.settings.targets.get(&node.id).and_then(|it| it.now.value.clone());
            let levels = target_levels(framework, node);
            let inherited = inherited_targets.get(&node.id).filter(|_| target_level.is_none());
            let inherited = inherited.and_then(|it| {
                levels.iter().find(|(target, _)| *target == TargetLevel::Option(it.clone()))
            });
            TargetRow {
                id: node.id.clone(),
                title: labels::question_subject(framework, node),
                placeholder: match inherited {
                    Some((_, level)) => tr!("targets-as-above", level = level),
                    None => tr!("targets-none").to_owned(),
                },
                levels,
                target_level,
            }
        })
        .collect()
}
