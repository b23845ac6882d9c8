//! Result of a review for the results page and for reports: the tier, its certainty, and the reasons.

mod ladders;
pub mod trend;

use muster_base::{
    exact::Exact,
    ids::{Name, NodeId},
};
use muster_model::snapshot::{
    LaneAccess, Review, Workspace, progress::required_questions, visible::Reading,
};
use muster_scoring::{
    framework::{BenchmarkFigure, Framework},
    score::{
        ConditionOutcome, DimensionOutcome, LadderOutcome, MeasureOutcome, QuestionValue,
        ReviewOutcome, RungOutcome, Tier, explanation::ConditionText,
    },
};

use crate::{
    charts::bars::ChartBar,
    result::brief::ScoreFormat,
    text::{
        explain,
        i18n::tr,
        labels::{self, capitalize},
    },
};

pub use ladders::SideLadder;
use ladders::{describe_range, other_ladders, range_ends};

/// Stands in the place of a figure that a condition doesn't have.
const NO_FIGURE: &str = "–";

/// Content of a tier's badge.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TierBadge {
    pub name: String,
    /// Position among the tiers, 0 for the lowest.
    pub rank: usize,
    /// Number of tiers.
    pub tiers: usize,
}

impl TierBadge {
    fn new(tier: &Tier, tiers: usize) -> Self {
        Self { name: tier.name.clone(), rank: tier.rank, tiers }
    }
}

/// Content of the results page.
#[derive(Debug, Clone, PartialEq)]
pub struct ResultsPage {
    /// Review, scope and framework in a line.
    pub subtitle: String,
    /// The part of the framework that was asked, such as its short form; empty if all of it was.
    pub selection: String,
    /// Set if the review isn't revealed yet, or this device can't read all answers.
    pub sealed_notice: Option<SealNotice>,
    /// The result; `None` if there is none yet.
    pub result: Option<ReviewResult>,
}

/// Notice that the shown result may differ from the one that all members will see, because answers are still sealed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SealNotice {
    pub headline: String,
    pub sentence: String,
}

/// A result.
#[derive(Debug, Clone, PartialEq)]
pub struct ReviewResult {
    /// The tier.
    pub tier: Option<TierBadge>,
    /// Number of tiers.
    pub tiers: usize,
    /// Meaning of the tier, or the reason for its absence.
    pub sentence: String,
    /// The rule that leaves the tier undetermined, if there is one.
    pub undetermined: Option<String>,
    /// Effect of the missing answers on the tier, as a sentence.
    pub tier_range: Option<String>,
    /// A text such as “40 of the 46 that are asked and apply, by 4 people”.
    pub coverage: String,
    /// Number of answered questions, and of those that apply.
    pub answered: (usize, usize),
    /// Number of open questions, which aren't scored.
    pub unscored: usize,
    /// Whether the framework has tiers for the overall result.
    pub has_tiers: bool,
    /// Short code that participants compare; empty while this isn't the shared result.
    pub fingerprint: String,
    /// Each dimension.
    pub dimensions: Vec<DimensionResult>,
    /// Rungs of the main ladder (the one for the overall result) with their conditions, lowest first.
    pub rungs: Vec<RungResult>,
    /// Results of all other ladders, such as the tier of each dimension.
    pub ladders: Vec<SideLadder>,
    /// Origin of each figure.
    pub figures: Vec<FigureTrace>,
    /// Unanswered questions.
    pub missing: Vec<MissingAnswer>,
    /// Number of questions on whose value the group agreed.
    pub agreed: usize,
}

/// An unanswered question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MissingAnswer {
    /// Id of the question.
    pub id: NodeId,
    /// Title of its dimension.
    pub dimension: String,
    /// Title of the question.
    pub question: String,
}

/// Result of a dimension.
#[derive(Debug, Clone, PartialEq)]
pub struct DimensionResult {
    pub id: NodeId,
    pub title: String,
    /// Score as text.
    pub score: String,
    /// Score for sorting; `None` if it can't be computed yet.
    pub exact_score: Option<Exact>,
    /// Lowest and highest score that the framework allows, as text.
    pub score_limits: Option<(String, String)>,
    /// Position of the score between these limits, from 0 to 1, for drawing.
    pub share: Option<f32>,
    /// Positions of the lowest and highest score that the missing answers can lead to, for drawing.
    pub possible_scores: Option<(f32, f32)>,
    /// The scores of `possible_scores` as text; empty if no answer is missing.
    pub range: String,
    pub tier: Option<TierBadge>,
    /// Tiers that are possible depending on the missing answers, as text; empty if none is missing.
    pub possible_tiers: String,
    /// Number of answered questions, and of those that apply; `None` if only whole groups were rated.
    pub answered: Option<(usize, usize)>,
    /// Number of people who answered.
    pub people: usize,
}

impl DimensionResult {
    /// Returns the table cells with the answered questions and the people.
    pub fn count_cells(&self) -> [String; 2] {
        match self.answered {
            Some((n, of)) => [tr!("results-of", n = n, of = of), self.people.to_string()],
            None => ["–"; 2].map(str::to_owned),
        }
    }

    /// Returns its bar.
    pub fn bar(&self) -> ChartBar {
        ChartBar {
            title: self.title.clone(),
            share: self.share,
            possible: self.possible_scores,
            value_label: self.score.clone(),
        }
    }
}

/// Whether a condition, or all conditions of a tier, are met.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RuleState {
    Met,
    /// Not met.
    NotMet,
    /// A value is missing.
    Undetermined,
}

impl RuleState {
    fn new(holds: Option<bool>) -> Self {
        match holds {
            Some(true) => Self::Met,
            Some(false) => Self::NotMet,
            None => Self::Undetermined,
        }
    }

    /// Returns its label.
    pub fn label(self) -> &'static str {
        match self {
            Self::Met => tr!("results-holds"),
            Self::NotMet => tr!("results-holds-not"),
            Self::Undetermined => tr!("results-holds-open"),
        }
    }
}

/// A tier (a rung of the ladder) with its conditions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RungResult {
    pub name: String,
    /// Whether all conditions are met.
    pub holds: RuleState,
    /// Whether it is the first rung that isn't reached, and so limits the tier.
    pub is_blocking: bool,
    /// Whether the result has this tier.
    pub reached: bool,
    /// Its conditions.
    pub conditions: Vec<ConditionResult>,
}

/// A condition of a tier.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConditionResult {
    /// Description of the condition.
    pub text: String,
    /// Whether it is met.
    pub holds: RuleState,
    /// The value found.
    pub value: String,
    /// The limit.
    pub limit: String,
    /// Distance from the limit.
    pub margin: String,
    /// Further details; may be empty.
    pub detail: String,
}

/// Origin of a figure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FigureTrace {
    /// Name of the figure.
    pub title: String,
    /// The value, or the reason for its absence.
    pub value: String,
    /// The rule.
    pub rule: String,
    /// Names and values that were used.
    pub used: Vec<(String, String)>,
    /// Names of values that were excluded, with the reason.
    pub excluded: Vec<(String, String)>,
    /// Names of values that the rule needs and that are missing.
    pub missing: Vec<String>,
}

impl ResultsPage {
    /// Builds the page for `review`.
    pub fn new(workspace: &Workspace, review: &Review, framework: &Framework) -> Self {
        let scope = labels::scope(workspace, review);
        let pack = framework.pack();
        let title = framework.localized(&pack.title);
        let version = tr!("results-version", version = &pack.version);
        let selection = name_baselines(review, framework);
        let baselines = describe_baselines(review, framework, &selection);
        let parts = [review.title.as_str(), &scope, title, &version, &baselines];
        let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
        let sealed_notice = seal_notice(workspace, review);
        let result =
            review.result.as_deref().map(|it| ReviewResult::new(workspace, review, framework, it));
        Self { subtitle: parts.join(" · "), selection, sealed_notice, result }
    }
}

/// Explains why the result on this device isn't the shared one; `None` if it is.
pub fn partial_result(workspace: &Workspace, review: &Review) -> Option<String> {
    let notice = seal_notice(workspace, review).filter(|_| is_partial(workspace, review))?;
    Some(format!("{}. {}", notice.headline, notice.sentence))
}

/// Returns whether this device computes the result without some of the answers that count.
fn is_partial(workspace: &Workspace, review: &Review) -> bool {
    review.sealed || workspace.reading(review).is_err()
}

fn seal_notice(workspace: &Workspace, review: &Review) -> Option<SealNotice> {
    let sealed = review.lanes.values().filter(|it| it.access == LaneAccess::Sealed).count();
    let (headline, sentence) = match workspace.reading(review) {
        Err(_) => (tr!("results-seal-headline"), tr!("results-seal-own").to_owned()),
        Ok(Reading::Early) => {
            (tr!("results-seal-early-headline"), tr!("results-seal-early").to_owned())
        }
        Ok(Reading::Shared) if review.sealed => {
            (tr!("results-seal-part-headline"), tr!("results-seal-part", n = sealed.max(1)))
        }
        Ok(Reading::Shared) => return None,
    };
    Some(SealNotice { headline: headline.to_owned(), sentence })
}

impl ReviewResult {
    fn new(
        workspace: &Workspace,
        review: &Review,
        framework: &Framework,
        outcome: &ReviewOutcome,
    ) -> Self {
        let ladder = outcome.ladders.iter().find(|it| it.node.is_none());
        let tiers = ladder.map_or(1, |it| it.rungs.len().max(1));
        let answered = outcome.coverage.answered;
        let applicable = outcome.coverage.applicable;
        let n = outcome.coverage.people;
        let coverage = if !outcome.rated_groups.is_empty() {
            capitalize(tr!("brief-from-groups"))
        } else if review.is_imported() {
            tr!("results-coverage-imported", answered = answered, of = applicable)
        } else {
            tr!("results-coverage", answered = answered, of = applicable, n = n)
        };
        let meaning = |tier: &Tier| {
            let ladders = framework.pack().ladders.iter();
            let rungs = ladders.filter(|it| Some(&it.id) == ladder.map(|it| &it.ladder));
            let rung = rungs.flat_map(|it| &it.rungs).find(|it| it.id == tier.id);
            rung.map_or("", |it| framework.localized(&it.text)).to_owned()
        };
        let undetermined =
            outcome.undetermined.as_ref().map(|it| capitalize(&explain::describe_clause(it)));
        let no_tier = || {
            if answered < applicable {
                // A short sentence is enough: the conditions on the page list what is missing.
                return tr!("results-too-few").to_owned();
            }
            undetermined.clone().unwrap_or_else(|| tr!("results-no-value-yet").to_owned())
        };
        Self {
            tier: outcome.tier.as_ref().map(|it| TierBadge::new(it, tiers)),
            tiers,
            sentence: outcome.tier.as_ref().map_or_else(no_tier, meaning),
            undetermined,
            tier_range: describe_tier_range(outcome),
            coverage,
            answered: (answered, applicable),
            unscored: review.questions(framework).iter().filter(|it| it.scale.is_none()).count(),
            has_tiers: ladder.is_some(),
            fingerprint: if is_partial(workspace, review) {
                String::new()
            } else {
                review.fingerprint.clone()
            },
            dimensions: outcome
                .dimensions
                .iter()
                .map(|it| dimension_result(it, outcome, framework))
                .collect(),
            rungs: main_rungs(outcome),
            ladders: other_ladders(outcome, framework),

            figures: outcome.measures.iter().map(|it| figure_trace(it, framework)).collect(),
            missing: missing_answers(outcome, framework),
            agreed: outcome.questions.values().filter(|it| it.how.is_agreed()).count(),
        }
    }
}

fn describe_tier_range(outcome: &ReviewOutcome) -> Option<String> {
    let it = outcome.provisional.as_ref()?;
    let n = outcome.coverage.applicable.saturating_sub(outcome.coverage.answered);
    let (worst, best) = range_ends(it);
    Some(if worst == best {
        tr!("results-band-stays", n = n, tier = best)
    } else if it.exact {
        tr!("results-band", n = n, worst = worst, best = best)
    } else {
        tr!("results-band-most", n = n, worst = worst, best = best)
    })
}

/// Formats a `value` of `measure`, rounded as in the brief.
fn format_value(framework: &Framework, measure: &MeasureOutcome, value: &Exact) -> String {
    let format = ScoreFormat::new(framework, &measure.measure, measure.range.as_ref());
    labels::format_figure(&format.rounded(value))
}

fn dimension_result(
    it: &DimensionOutcome,
    outcome: &ReviewOutcome,
    framework: &Framework,
) -> DimensionResult {
    let main = outcome.measures.iter().find(|measure| measure.node.as_ref() == Some(&it.id));
    let format =
        |value: &Exact| main.map(|main| format_value(framework, main, value)).unwrap_or_default();
    let share = |value: Option<&Exact>| {
        value.and_then(|value| labels::share_of_range(value, it.range.as_ref()))
    };
    let top = it.range.as_ref().map(|(_, high)| labels::format_figure(high));
    let score = match (&it.score, top) {
        (Some(score), Some(top)) => tr!("results-of", n = format(score), of = top),
        (Some(score), None) => format(score),
        (None, _) => tr!("results-no-value").to_owned(),
    };
    let differ = it.worst != it.best;
    let range = match (&it.worst, &it.best) {
        (Some(worst), Some(best)) if differ => {
            tr!("results-range", worst = format(worst), best = format(best))
        }
        _ => String::new(),
    };
    // Before the first answer every score is possible, so the range says nothing.
    let has_answers = it.answered > 0;
    let possible_scores = share(it.worst.as_ref()).zip(share(it.best.as_ref()));
    let possible_scores = possible_scores.filter(|_| differ && has_answers);
    let ladder = outcome.ladder_of(&it.id);
    let possible = ladder.and_then(|it| it.provisional.as_ref()).filter(|_| has_answers);
    let tiers = ladder.map_or(1, |it| it.rungs.len().max(1));
    DimensionResult {
        id: it.id.clone(),
        title: it.title.clone(),
        score,
        exact_score: it.score.clone(),
        score_limits: it
            .range
            .as_ref()
            .map(|(low, high)| (labels::format_figure(low), labels::format_figure(high))),
        share: share(it.score.as_ref()),
        possible_scores,
        range,
        tier: it.tier.as_ref().map(|tier| TierBadge::new(tier, tiers)),
        possible_tiers: describe_range(possible),
        answered: outcome.rated_groups.is_empty().then_some((it.answered, it.applicable)),
        people: it.people,
    }
}

/// Returns the rungs of the ladder for the overall result, lowest first; none if there is no such ladder.
fn main_rungs(outcome: &ReviewOutcome) -> Vec<RungResult> {
    outcome.ladders.iter().find(|it| it.node.is_none()).map(rung_results).unwrap_or_default()
}

fn rung_results(ladder: &LadderOutcome) -> Vec<RungResult> {
    let rung = |it: &RungOutcome| RungResult {
        name: it.name.clone(),
        holds: RuleState::new(it.holds),
        is_blocking: ladder.stopped_by.as_ref() == Some(&it.id),
        reached: ladder.reached.as_ref().is_some_and(|tier| tier.id == it.id),
        conditions: it.conditions.iter().map(ConditionResult::new).collect(),
    };
    ladder.rungs.iter().map(rung).collect()
}

impl ConditionResult {
    /// Describes a condition with its figures.
    pub fn new(it: &ConditionOutcome) -> Self {
        // For a single piece of evidence, figures would only repeat whether the condition holds.
        let has_figures = !matches!(it.text, ConditionText::Evidence { at_least: 1, .. });
        let limit = it.limit.as_ref().filter(|_| has_figures);
        let value = it
            .value
            .as_ref()
            .filter(|_| has_figures)
            .map(|it| labels::round_beside_limit(it, limit));
        let figure = |value: Option<&Exact>| {
            value.map_or_else(|| NO_FIGURE.to_owned(), labels::format_figure)
        };
        let limit = limit.map(|it| it.rounded_down(2));
        let margin = value.as_ref().zip(limit.as_ref()).map(|(value, limit)| {
            let figure = labels::format_figure(&(value - limit));
            // A minus as wide as the plus, not a hyphen.
            figure.strip_prefix('-').map_or_else(|| format!("+{figure}"), |it| format!("−{it}"))
        });
        Self {
            text: capitalize(&explain::describe_condition(&it.text)),
            holds: RuleState::new(it.holds),
            value: figure(value.as_ref()),
            limit: figure(limit.as_ref()),
            margin: margin.unwrap_or_else(|| NO_FIGURE.to_owned()),
            detail: capitalize(&explain::condition_details(it)),
        }
    }

    /// Describes the condition in one line: with its value, its distance from the limit and details.
    pub fn describe(&self) -> String {
        let (text, value, margin) = (&self.text, &self.value, &self.margin);
        let line = match (value.as_str(), margin.as_str()) {
            (NO_FIGURE, _) => text.clone(),
            (_, NO_FIGURE) => tr!("results-is", condition = text, value = value),
            _ => tr!("results-is-margin", condition = text, value = value, margin = margin),
        };
        if self.detail.is_empty() { line } else { format!("{line}. {}", self.detail) }
    }
}

fn figure_trace(it: &MeasureOutcome, framework: &Framework) -> FigureTrace {
    let part = it.node.as_ref().and_then(|id| framework.node(id));
    let part = part.map(|it| framework.localized(&it.text));
    FigureTrace {
        title: part.map_or_else(|| it.title.clone(), |part| format!("{part}: {}", it.title)),
        missing: it.missing.clone(),
        value: match (&it.value, &it.blocked) {
            (Some(value), _) => format_value(framework, it, value),
            (None, Some(why)) => capitalize(&explain::describe_clause(why)),
            (None, None) => tr!("results-no-value").to_owned(),
        },
        rule: capitalize(&explain::describe_rule(&it.rule)),
        used: it
            .used
            .iter()
            .map(|(name, value)| (name.clone(), labels::format_rounded_down(value)))
            .collect(),
        excluded: it
            .excluded
            .iter()
            .map(|(name, why)| (name.clone(), explain::describe_clause(why)))
            .collect(),
    }
}

/// Names the baselines that limit the assessment; empty if there are none.
fn name_baselines(review: &Review, framework: &Framework) -> String {
    let names = review.settings.baselines();
    let title = |id: &Name| {
        let found =
            framework.pack().baselines.get(id).map_or("", |it| framework.localized(&it.title));
        if found.is_empty() { id.to_string() } else { found.to_owned() }
    };
    names.iter().map(title).collect::<Vec<_>>().join(" + ")
}

/// Adds the number of questions to the `names` of the baselines; empty if there are none.
fn describe_baselines(review: &Review, framework: &Framework, names: &str) -> String {
    if names.is_empty() {
        return String::new();
    }
    let [asked, all] = [review.questions(framework), framework.questions()]
        .map(|it| required_questions(framework, &it).len());
    tr!("results-narrowed", names = names, n = asked, of = all)
}

/// Returns the questions of the review that have levels and no answer.
fn missing_answers(outcome: &ReviewOutcome, framework: &Framework) -> Vec<MissingAnswer> {
    if !outcome.rated_groups.is_empty() {
        return Vec::new();
    }
    let mut out = Vec::new();
    for dimension in framework.dimensions() {
        for question in crate::setup::framework::questions_below(dimension) {
            let question_outcome = outcome.questions.get(&question.id);
            if question_outcome.is_some_and(|it| it.how.is_outside()) {
                continue;
            }
            let value = question_outcome.map(|it| &it.value);
            if question.scale.is_some() && matches!(value, None | Some(QuestionValue::Blank)) {
                out.push(MissingAnswer {
                    id: question.id.clone(),
                    dimension: framework.localized(&dimension.text).to_owned(),
                    question: labels::question_title(framework, question),
                });
            }
        }
    }
    out
}

/// Returns a published figure with its unit.
pub(crate) fn peer_value(it: &BenchmarkFigure) -> String {
    let value = labels::format_figure(&it.figure);
    // Not translated: units of framework packs.
    match it.unit.as_str() {
        "percent" => format!("{value} %"),
        "" | "score" => value,
        "days" => tr!("results-days", n = value),
        other => format!("{value} {other}"),
    }
}
