//! Model of Targets and gaps: targets, gaps and next rungs, and the settings that decide which questions are asked.

use std::{collections::BTreeSet, sync::Arc};

use muster_model::{
    framework::{Framework, Node, settings::AvailableTarget},
    gaps::{DimensionGap, Gaps},
    ids::{Name, NodeId, ReviewId},
    scoring::{Exact, ReviewOutcome},
    setting::{EffectiveSetting, ReviewSettings, TargetLevel},
    workspace::{Review, Workspace},
};
use muster_view::{
    charts::gap::ChartGap,
    review::{
        questions_below,
        shortfalls::{
            NextRungCard, QuestionShortfall, describe_current, describe_gap, next_rung_card,
            question_shortfall,
        },
    },
    text::{i18n::tr, labels},
};

use crate::pages::compare;

/// The page.
#[derive(Debug, Clone, PartialEq)]
pub struct TargetsPage {
    /// Whether some answers are sealed. Gaps may be missing then.
    pub sealed: bool,
    /// Baselines of the framework.
    pub baselines: Vec<BaselineChoice>,
    /// Sentence about the number of questions that are asked.
    pub asked_questions: String,
    /// Settings with conflicting values, a sentence each.
    pub conflicting_values: Vec<String>,
    /// Numbers that the score needs besides the answers.
    pub facts: Vec<CountedFact>,
    /// A row for each dimension, in the order of the framework.
    pub dimensions: Vec<TargetRow>,
    /// Questions below their target, the largest gap first.
    pub questions: Vec<QuestionShortfall>,
    /// Next rung of each ladder.
    pub next_rungs: Vec<NextRungCard>,
    /// Sentences about the questions that aren't listed: those needed only by later rungs, and those at their target.
    pub unlisted_summary: String,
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
    /// Current value, in words.
    pub current: String,
    /// Score that the target needs; empty without a target.
    pub target_score: String,
    /// Distance to the target, in words.
    pub gap: String,
    /// Possible targets with their names.
    pub levels: Vec<(TargetLevel, String)>,
    /// Target set for this dimension or question.
    pub target_level: Option<TargetLevel>,
    /// Name of the target that a question gets from its dimension; may be empty.
    pub inherited: String,
}

/// Inputs of the gaps. They are computed again only if these change.
#[derive(Debug, Clone)]
pub struct GapsKey {
    review: ReviewId,
    result: Arc<ReviewOutcome>,
    settings: ReviewSettings,
}

impl GapsKey {
    /// Returns the inputs of the gaps of `review`; `None` while there is no result.
    pub fn new(review: &Review) -> Option<Self> {
        let result = Arc::clone(review.result.as_ref()?);
        Some(Self { review: review.id, result, settings: review.settings.clone() })
    }

    /// Returns whether both keys lead to the same gaps.
    pub fn is_same(&self, other: &Self) -> bool {
        self.review == other.review
            && Arc::ptr_eq(&self.result, &other.result)
            && self.settings == other.settings
    }
}

impl TargetsPage {
    /// Collects the content of the page.
    pub fn new(workspace: &Workspace, review: &Review, framework: &Framework, gaps: &Gaps) -> Self {
        let settings = &review.settings;
        let plan = workspace.plans.get(&review.assessment).map(AsRef::as_ref);
        let fact = |id: Name| {
            let number = settings.facts.get(&id).and_then(|it| it.now.value.as_ref());
            let number = number.map(ToString::to_string).unwrap_or_default();
            let title = labels::capitalize(&id.as_str().replace(['_', '-'], " "));
            CountedFact { id, title, number }
        };
        let later = match gaps.needed_by_later_rungs {
            0 => String::new(),
            n => tr!("targets-later", n = n),
        };
        let reached = match gaps.reached {
            0 => String::new(),
            n => tr!("targets-reached", n = n),
        };
        Self {
            sealed: review.sealed || compare::data::blind_phase_notice(workspace, review).is_some(),
            baselines: baseline_choices(review, framework),
            asked_questions: describe_asked(framework, &review.settings.baselines()),
            conflicting_values: describe_conflicts(workspace, review, framework),
            facts: framework.fact_names().into_iter().map(fact).collect(),
            dimensions: framework
                .dimensions()
                .iter()
                .map(|it| dimension_target(review, framework, it, gaps))
                .collect(),
            questions: gaps
                .questions
                .iter()
                .map(|it| question_shortfall(framework, it, plan))
                .collect(),
            next_rungs: gaps.next_rungs.iter().map(|it| next_rung_card(framework, it)).collect(),
            unlisted_summary: [later, reached].join(" ").trim().to_owned(),
        }
    }
}

/// Returns the current value and the target of each dimension that has a target score.
pub fn gap_chart(review: &Review, gaps: &Gaps) -> Vec<ChartGap> {
    let outcome = review.result.as_ref();
    let chart_gap = |gap: &DimensionGap| {
        let mut dimensions = outcome.into_iter().flat_map(|it| &it.dimensions);
        let range = dimensions.find(|it| it.id == gap.id)?.range.as_ref();
        let share = |value: &Option<Exact>| labels::share_of_range(value.as_ref()?, range);
        let target = share(&gap.target)?;
        let figure = |value: &Option<Exact>| value.as_ref().map(labels::format_figure);
        let now = figure(&gap.now).unwrap_or_else(|| tr!("targets-no-value").to_owned());
        let words = tr!("targets-chart-words", now = now, aim = figure(&gap.target)?);
        let title = gap.title.clone();
        Some(ChartGap { title, current: share(&gap.now), target: Some(target), value_label: words })
    };
    gaps.dimensions.iter().filter_map(chart_gap).collect()
}

fn baseline_choices(review: &Review, framework: &Framework) -> Vec<BaselineChoice> {
    let chosen = review.settings.baselines();
    let choice = |(id, baseline): (&Name, &muster_model::framework::Baseline)| {
        let title = framework.localized(&baseline.title);
        let selected = BTreeSet::from([id.clone()]);
        let questions =
            framework.questions().into_iter().filter(|it| framework.is_asked(it, &selected));
        BaselineChoice {
            id: id.clone(),
            title: if title.is_empty() { id.to_string() } else { title.to_owned() },
            question_count: tr!("targets-n-questions", n = questions.count()),
            is_chosen: chosen.contains(id),
        }
    };
    framework.pack().baselines.iter().map(choice).collect()
}

/// Returns a sentence about the number of questions that are asked with `baselines`.
pub fn describe_asked(framework: &Framework, baselines: &BTreeSet<Name>) -> String {
    let questions = framework.questions();
    let all = questions.len();
    let asked = questions.into_iter().filter(|it| framework.is_asked(it, baselines)).count();
    if asked == all {
        tr!("targets-all-asked", n = all)
    } else {
        tr!("targets-some-asked", asked = asked, n = all)
    }
}

/// Returns a sentence for each setting with conflicting values.
fn describe_conflicts(
    workspace: &Workspace,
    review: &Review,
    framework: &Framework,
) -> Vec<String> {
    let settings = &review.settings;
    let mut sentences = Vec::new();
    let baselines = |it: &BTreeSet<Name>| {
        let names: Vec<&str> = it.iter().map(Name::as_str).collect();
        if names.is_empty() { tr!("targets-whole").to_owned() } else { labels::join_names(&names) }
    };
    sentences.extend(
        settings
            .baselines
            .iter()
            .filter_map(|it| describe_conflict(workspace, tr!("targets-asked"), it, &baselines)),
    );
    for (id, it) in &settings.facts {
        let title = labels::capitalize(&id.as_str().replace(['_', '-'], " "));
        sentences.extend(describe_conflict(workspace, &title, it, &ToString::to_string));
    }
    for (id, it) in &settings.targets {
        let Some(node) = framework.node(id) else { continue };
        let title = tr!("targets-the-target-of", place = labels::node_name(framework, node));
        let level_name = |level: &TargetLevel| {
            let known = target_levels(framework, node).into_iter().find(|it| it.0 == *level);
            let (TargetLevel::Option(id) | TargetLevel::Rung(id)) = level;
            known.map_or_else(|| id.to_string(), |it| it.1)
        };
        sentences.extend(describe_conflict(workspace, &title, it, &level_name));
    }
    sentences
}

/// Returns a sentence with the conflicting values of the setting `name`; `None` if there is no conflict.
fn describe_conflict<T>(
    workspace: &Workspace,
    name: &str,
    setting: &EffectiveSetting<T>,
    describe: &dyn Fn(&T) -> String,
) -> Option<String> {
    if setting.conflicting_values.is_empty() {
        return None;
    }
    let all = std::iter::once(&setting.now).chain(&setting.conflicting_values);
    let values = all.map(|it| {
        let value = it.value.as_ref().map_or_else(|| tr!("words-nothing").to_owned(), describe);
        let by = it.by.map_or_else(
            || tr!("words-somebody").to_owned(),
            |by| labels::member_label(workspace, by).name,
        );
        tr!("targets-said-by", value = value, by = by)
    });
    let values: Vec<String> = values.collect();
    Some(tr!("targets-set-at-once", what = name, values = values.join(", ")))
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

fn dimension_target(review: &Review, framework: &Framework, node: &Node, gaps: &Gaps) -> TargetRow {
    let gap = gaps.dimensions.iter().find(|it| it.id == node.id);
    TargetRow {
        id: node.id.clone(),
        title: labels::node_name(framework, node),
        current: match describe_current(review, &node.id) {
            Some(now) => tr!("targets-now", now = now),
            None => tr!("targets-no-value-yet").to_owned(),
        },
        target_score: gap
            .and_then(|it| it.target.as_ref())
            .map(labels::format_figure)
            .unwrap_or_default(),
        gap: gap.map(|it| describe_gap(gaps, it)).unwrap_or_default(),
        levels: target_levels(framework, node),
        target_level: review.settings.targets.get(&node.id).and_then(|it| it.now.value.clone()),
        inherited: String::new(),
    }
}

/// Returns the questions of `dimension` that are asked and have levels, with their targets.
pub fn question_targets(
    review: &Review,
    framework: &Framework,
    dimension: &Node,
) -> Vec<TargetRow> {
    let baselines = review.settings.baselines();
    let inherited_targets = review.inputs.as_ref().map(|it| it.targets.clone()).unwrap_or_default();
    let asked = questions_below(dimension).into_iter();
    asked
        .filter(|it| it.scale.is_some() && framework.is_asked(it, &baselines))
        .map(|node| {
            let target_level =
                review.settings.targets.get(&node.id).and_then(|it| it.now.value.clone());
            let levels = target_levels(framework, node);
            let inherited = inherited_targets.get(&node.id).filter(|_| target_level.is_none());
            let inherited = inherited
                .and_then(|it| levels.iter().find(|at| at.0 == TargetLevel::Option(it.clone())));
            TargetRow {
                id: node.id.clone(),
                title: labels::question_title(framework, node),
                current: String::new(),
                target_score: String::new(),
                gap: String::new(),
                inherited: inherited.map(|it| it.1.clone()).unwrap_or_default(),
                levels,
                target_level,
            }
        })
        .collect()
}
