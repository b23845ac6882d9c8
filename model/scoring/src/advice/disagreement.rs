//! Disagreements: questions with the answers of all respondents, and how far these differ.

use muster_base::{
    exact::{Exact, median},
    ids::{MemberId, NodeId, OptionId},
};

use crate::{
    advice::rank_questions,
    answer::{AnswerValue, judgement::Severity},
    framework::{Framework, RulePlace, Scale},
    score::{
        ScoringInputs,
        live::LiveScoring,
        measure_inputs::ScoringScheme,
        respondents::{CombinedValue, QuestionItem, QuestionState},
        score_review,
    },
};

/// Answers of several respondents to one question.
#[derive(Debug, Clone, PartialEq)]
pub struct Disagreement {
    pub question: NodeId,
    /// Its dimension.
    pub dimension: NodeId,
    /// Level that each member chose, sorted by member.
    pub choices: Vec<RespondentChoice>,
    /// Number of respondents who chose a level with a value.
    pub n: usize,
    /// Median, as a level number.
    pub median: Option<Exact>,
    /// Numbers of the lowest and the highest level; `None` with fewer than two respondents.
    pub range: Option<(Exact, Exact)>,
    /// Interquartile range: difference between the upper and the lower quartile; `None` with fewer
    /// than two respondents.
    pub iqr: Option<Exact>,
    /// Whether the lowest and the highest answer, if each were the only one, would lead to
    /// different tiers. Where there is no overall tier, those of the dimensions count.
    pub splits_tier: bool,
    /// Set if some answers reach the level that is expected, and others fall short of it.
    pub splits_goal: Option<GoalSplit>,
    /// Whether the rating gives a critical finding, although some answers are higher.
    pub disputes_critical: bool,
    /// Number of respondents who answered “don't know”; 0 if no level was chosen.
    pub unsure: usize,
    /// Number of respondents who answered “not applicable”; 0 if no level was chosen.
    pub not_applicable: usize,
    /// Whether the answers exclude a control from a Statement of Applicability, which needs a
    /// justification for that.
    pub is_exclusion: bool,
}

/// The weight of a question whose answers lie on both sides of its expected level.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct GoalSplit {
    pub is_essential: bool,
    /// Whether the headline is a score or a count, which every question moves.
    pub moves_headline: bool,
    /// Number of questions that rank as greater gaps, by their rating or by some answers. Evenly
    /// split ones aren't counted, because they can go either way.
    pub greater_gaps: usize,
}

impl Disagreement {
    /// Returns whether respondents disagree.
    pub fn is_any(&self) -> bool {
        self.range.as_ref().is_some_and(|(low, high)| low != high)
    }

    /// Returns whether two people answered, so far apart that their median is a level which neither
    /// chose.
    pub fn is_median_unchosen(&self) -> bool {
        self.n == 2 && self.range.as_ref().is_some_and(|(low, high)| high - low >= Exact::whole(2))
    }

    /// Returns whether at least five in six respondents chose the same level.
    pub fn has_consensus(&self) -> bool {
        let votes = |level: &OptionId| self.choices.iter().filter(|it| it.option == *level).count();
        // Such a level is among the first sixth of the choices, or is the next one.
        let mut candidates = self.choices.iter().take(self.choices.len() / 6 + 1);
        candidates.any(|it| 6 * votes(&it.option) >= 5 * self.choices.len())
    }

    /// Converts the figures from values of levels to the level numbers that users see.
    fn convert_to_level_numbers(&mut self, scale: &Scale) {
        let number = |value: &Exact| scale.number_of_value(value).unwrap_or_else(|| value.clone());
        self.median = self.median.as_ref().map(number);
        self.range = self.range.as_ref().map(|(low, high)| (number(low), number(high)));
        let quartiles = quartiles(&sorted_values(&self.choices));
        self.iqr = quartiles.map(|(low, high)| &number(&high) - &number(&low));
    }

    /// Returns the number of respondents without a level while others chose one.
    pub fn without_level(&self) -> usize {
        self.unsure.saturating_add(self.not_applicable)
    }
}

/// Level chosen by one respondent.
#[derive(Debug, Clone, PartialEq)]
pub struct RespondentChoice {
    pub member: MemberId,
    pub option: OptionId,
    /// Value of the option.
    pub value: Option<Exact>,
}

/// Returns all answered questions, those that most need discussion first. Agreed answers are
/// ignored, so that one decision doesn't change the standing of other questions.
///
/// Questions whose answers lead to different tiers come first. Then they are sorted by range
/// relative to the scale, by interquartile range, by the number of respondents without a level, and
/// by the order of the framework.
pub fn find_disagreements(framework: &Framework, inputs: &ScoringInputs) -> Vec<Disagreement> {
    let mut as_answered = inputs.clone();
    as_answered.agreed.clear();
    let inputs = &as_answered;
    let ladders = headline_ladders(framework);
    let scheme = ScoringScheme::new(framework.pack(), inputs);
    let mut live = LiveScoring::new(scheme, inputs);
    let mut disagreements: Vec<(DisagreementWidth, Disagreement)> = Vec::new();
    let questions = live.scheme.flat.questions.clone();
    for (position, node_index) in questions.into_iter().enumerate() {
        let Some(mut disagreement) = collect_choices(&live.scheme, inputs, node_index) else {
            continue;
        };
        let state = live.evaluation.items.get(position).map(|it| &it.state);
        disagreement.is_exclusion = framework.pack().statement_of_applicability
            && matches!(state, Some(QuestionState::NotApplicable(_)))
            && framework.node(&disagreement.question).is_some_and(|it| inputs.asks(framework, it));
        let extremes = extreme_choices(&live.scheme, node_index, &disagreement.choices);
        if let Some([low, high]) = extremes
            && low.option != high.option
        {
            disagreement.splits_tier =
                splits_tier(&mut live, inputs, &ladders, position, [low, high]);
        }
        let width = DisagreementWidth::new(&live.scheme, node_index, &disagreement);
        if let Some(scale) = live.scheme.flat.scale_at(node_index) {
            disagreement.convert_to_level_numbers(scale.scale);
        }
        disagreements.push((width, disagreement));
    }
    // The sort is stable, so equal ones keep the order of the framework.
    disagreements.sort_by(|(width, _), (other_width, _)| other_width.cmp(width));
    let mut all: Vec<_> = disagreements.into_iter().map(|(_, it)| it).collect();
    if all.iter().any(|it| it.choices.len() > 1) {
        mark_goal_splits(framework, inputs, &mut all);
    }
    all
}

/// Returns the position of the main ladder, or those of all ladders if the framework has no overall
/// tier.
fn headline_ladders(framework: &Framework) -> Vec<usize> {
    let ladders = &framework.pack().ladders;
    match ladders.iter().position(|it| it.at == RulePlace::Root) {
        Some(main) => vec![main],
        None => (0..ladders.len()).collect(),
    }
}

fn mark_goal_splits(framework: &Framework, inputs: &ScoringInputs, all: &mut [Disagreement]) {
    let outcome = score_review(framework, inputs);
    let moves_headline = framework.has_figure_headline();
    let mut greater_gaps = 0;
    for standing in rank_questions(framework, inputs, &outcome) {
        let goal = standing.goal().and_then(|it| standing.position_of(&it.id));
        let mut is_even = false;
        let mut may_be_gap = standing.falls_short();
        if let Some(found) = all.iter_mut().find(|it| it.question == standing.question.id) {
            found.disputes_critical =
                found.is_any() && standing.severity() == Some(Severity::Critical);
            let short =
                found.choices.iter().filter(|it| standing.position_of(&it.option) < goal).count();
            if (1..found.choices.len()).contains(&short) {
                let is_essential = standing.question.essential;
                found.splits_goal = Some(GoalSplit { is_essential, moves_headline, greater_gaps });
                may_be_gap = true;
                is_even = 2 * short == found.choices.len();
            }
        }
        greater_gaps += usize::from(may_be_gap && !is_even);
    }
}

/// Returns whether two answers, if each were the only one, lead to different rungs on any of
/// `ladders`. `position` is that of their question. `live` is restored afterwards.
fn splits_tier(
    live: &mut LiveScoring<'_>,
    inputs: &ScoringInputs,
    ladders: &[usize],
    position: usize,
    extremes: [CombinedValue; 2],
) -> bool {
    let Some(original) = live.evaluation.items.get(position).cloned() else { return false };
    let Some(&node_index) = live.scheme.flat.questions.get(position) else { return false };
    let rungs = extremes.map(|value| {
        let item = QuestionItem { state: QuestionState::Value(value), ..original.clone() };
        drop(live.evaluation.replace_item(position, item));
        let replaced = live.update_nodes(inputs, &[node_index]);
        let rungs = live.rungs_above(position, ladders);
        live.evaluation.restore(replaced);
        rungs
    });
    drop(live.evaluation.replace_item(position, original));
    let [low, high] = rungs;
    low != high
}

/// Sort key of a disagreement, compared field by field.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct DisagreementWidth {
    splits_tier: bool,
    /// Relative to the scale.
    range: Exact,
    iqr: Exact,
    without_level: usize,
}

impl DisagreementWidth {
    fn new(scheme: &ScoringScheme<'_>, node_index: usize, disagreement: &Disagreement) -> Self {
        let scale = scheme.flat.scale_at(node_index);
        let extremes = scale.and_then(|it| it.low.as_ref().zip(it.high.as_ref()));
        let width = disagreement.range.as_ref().map_or_else(Exact::zero, |(low, high)| high - low);
        let relative = extremes.and_then(|(low, high)| width.checked_div(&(high - low)));
        Self {
            splits_tier: disagreement.splits_tier,
            range: relative.unwrap_or(width),
            iqr: disagreement.iqr.clone().unwrap_or_else(Exact::zero),
            without_level: disagreement.without_level(),
        }
    }
}

/// Collects the answers to a question; `None` if there are none.
fn collect_choices(
    scheme: &ScoringScheme<'_>,
    inputs: &ScoringInputs,
    node_index: usize,
) -> Option<Disagreement> {
    let node = scheme.flat.node(node_index)?;
    let scale = scheme.flat.scale_at(node_index)?.scale;
    let answers = inputs.answers_to(&node.id)?;
    let mut choices = Vec::new();
    let mut unsure = 0;
    let mut not_applicable = 0;
    for (member, answer) in answers {
        match &answer.value {
            AnswerValue::Option(id) if Some(id) == scale.na_option.as_ref() => not_applicable += 1,
            AnswerValue::Option(id) => {
                let level = scale.levels().find(|it| it.id == *id);
                choices.extend(level.map(|it| RespondentChoice {
                    member: *member,
                    option: it.id.clone(),
                    value: it.value.clone(),
                }));
            }
            AnswerValue::DontKnow => unsure += 1,
            AnswerValue::NotApplicable { .. } => not_applicable += 1,
            AnswerValue::Text(_) | AnswerValue::Number(_) => {}
        }
    }
    if choices.is_empty() && unsure == 0 && not_applicable == 0 {
        return None;
    }
    if choices.is_empty() {
        // Without a level, there is nothing that they differ from.
        unsure = 0;
        not_applicable = 0;
    }
    let values = sorted_values(&choices);
    let extremes = values.first().cloned().zip(values.last().cloned());
    let range = if values.len() > 1 { extremes } else { None };
    let dimension = scheme.flat.flat_node(node_index).and_then(|it| scheme.flat.id(it.dimension));
    Some(Disagreement {
        question: node.id.clone(),
        dimension: dimension.unwrap_or_else(|| node.id.clone()),
        n: values.len(),
        median: median(&values),
        iqr: quartiles(&values).map(|(low, high)| &high - &low),
        range,
        splits_tier: false,
        splits_goal: None,
        disputes_critical: false,
        is_exclusion: false,
        unsure,
        not_applicable,
        choices,
    })
}

fn sorted_values(choices: &[RespondentChoice]) -> Vec<Exact> {
    let mut values: Vec<Exact> = choices.iter().filter_map(|it| it.value.clone()).collect();
    values.sort();
    values
}

/// Returns the lower and upper quartile of `sorted`: the medians of its halves. The middle element
/// of an odd count is in neither half, unlike in Tukey's hinges.
fn quartiles(sorted: &[Exact]) -> Option<(Exact, Exact)> {
    if sorted.len() < 2 {
        return None;
    }
    let half = sorted.len() / 2;
    let lower = sorted.get(..half)?;
    let upper = sorted.get(sorted.len() - half..)?;
    median(lower).zip(median(upper))
}

/// Returns the lowest and the highest chosen level; `None` if no level was chosen.
fn extreme_choices(
    scheme: &ScoringScheme<'_>,
    node_index: usize,
    choices: &[RespondentChoice],
) -> Option<[CombinedValue; 2]> {
    let scale = scheme.flat.scale_at(node_index)?.scale;
    let position =
        |choice: &RespondentChoice| scale.options.iter().position(|it| it.id == choice.option);
    let value = |option: usize| {
        let choice = scale.options.get(option)?;
        let value = choice.value.clone();
        let credit = choice.credit.clone();
        Some(CombinedValue { option, value, met: choice.met, credit })
    };
    // Options are listed from low to high.
    let low = choices.iter().filter_map(position).min()?;
    let high = choices.iter().filter_map(position).max()?;
    Some([value(low)?, value(high)?])
}
