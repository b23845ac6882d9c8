//! Scores now, last time and at the targets, as a table and as a chart.

use std::cmp::Reverse;

use muster_base::{
    exact::Exact,
    ids::{MeasureId, NodeId, RungId},
};
use muster_scoring::{
    advice::gaps,
    answer::setting::TargetLevel,
    framework::{Condition, ConditionLimit, Framework, HeadlineField, Node},
    score::{MeasureOutcome, ReviewOutcome},
};
use serde::Serialize;

use super::{BriefSource, ScoredReview, change, headline};
use crate::{
    charts::scores::{ScoreChart, ScoreChartRow},
    finding::source_numbers,
    text::{
        i18n::{self, tr},
        labels,
    },
};

/// Width of a range from which scores are whole numbers.
const WIDE_RANGE: i64 = 15;

/// Scores on one scale.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct ScoreTable {
    pub title: String,
    pub rows: Vec<ScoreRow>,
    /// Title of the previous review; empty if there is none.
    pub previous_title: String,
    /// Lowest and highest possible score; `None` if the rows have different ones.
    pub range: Option<(Exact, Exact)>,
    /// Lowest score and name of each tier, if tiers follow from the score alone.
    pub bands: Vec<(Exact, String)>,
}

/// The scores of a dimension or group. A text is empty where there is no value.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct ScoreRow {
    #[serde(skip)]
    pub id: NodeId,
    pub title: String,
    /// Exact scores: now, last time, and at the targets.
    pub values: [Option<Exact>; 3],
    /// The same, rounded as they are shown.
    #[serde(skip)]
    pub shown: [Option<Exact>; 3],
    /// The same as text.
    pub texts: [String; 3],
    /// Difference between the first two texts, with its sign.
    pub change: String,
    /// Whether the score has risen mostly because of who answered, or by the lead's judgements. It
    /// then has no `change`, and charts leave the earlier score out.
    #[serde(skip)]
    pub is_rise_borrowed: bool,
    /// Whether most of its ratings are the lead's judgement.
    #[serde(skip)]
    pub is_mostly_judged: bool,
    /// Name of the tier, if it says more than the score.
    pub tier: String,
    #[serde(skip)]
    range: Option<(Exact, Exact)>,
}

/// Formats the value of `measure` as the brief does; `None` if it has none.
pub(crate) fn format_score(framework: &Framework, measure: &MeasureOutcome) -> Option<String> {
    let format = ScoreFormat::new(framework, &measure.measure, measure.range.as_ref());
    measure.value.as_ref().map(|it| format.with_unit(it))
}

/// Notation of the scores of one measure.
pub(super) struct ScoreFormat<'a> {
    range: Option<&'a (Exact, Exact)>,
    /// Decimal places: those of the framework's own rounding, or else one. A wide scale such as
    /// percent has none.
    digits: u32,
}

impl<'a> ScoreFormat<'a> {
    pub(super) fn new(
        framework: &Framework,
        measure: &MeasureId,
        range: Option<&'a (Exact, Exact)>,
    ) -> Self {
        let rule = framework.pack().measures.iter().find(|it| it.id == *measure);
        let digits = match rule.and_then(|it| it.round.as_ref()) {
            Some(official) => official.digits,
            None => {
                u32::from(range.is_none_or(|(low, high)| high - low < Exact::whole(WIDE_RANGE)))
            }
        };
        Self { range, digits }
    }

    /// Rounds `value` down, so that it never seems to reach a limit that it misses.
    pub(super) fn rounded(&self, value: &Exact) -> Exact {
        value.rounded_down(self.digits)
    }

    /// Formats `value` without a unit.
    pub(super) fn number(&self, value: &Exact) -> String {
        i18n::format_decimal(&self.rounded(value).display(self.digits)).replace('-', "−")
    }

    /// Formats `value`, with a percent sign if the scale is from 0 to 100.
    pub(super) fn with_unit(&self, value: &Exact) -> String {
        let unit = if self.is_percent() { "\u{a0}%" } else { "" };
        format!("{}{unit}", self.number(value))
    }

    pub(super) fn is_percent(&self) -> bool {
        self.range == Some(&(Exact::zero(), Exact::whole(100)))
    }

    /// Formats the difference of two scores as they are shown, so that the reader's own subtraction
    /// agrees.
    pub(super) fn change(&self, before: &Exact, now: &Exact) -> String {
        let difference = &self.rounded(now) - &self.rounded(before);
        with_sign(&difference, self.digits)
    }

    /// Formats `value` with its unit, or with the highest possible score.
    pub(super) fn out_of_highest(&self, value: &Exact) -> String {
        match self.range.filter(|_| !self.is_percent()) {
            Some((_, max)) => {
                tr!("brief-score-of", score = self.number(value), max = labels::format_figure(max))
            }
            None => self.with_unit(value),
        }
    }

    /// Rounds the `parts` of a change so that they add up to it as it is shown (largest remainder
    /// method). No part gets a sign that it doesn't have. Returns them with their number of decimal
    /// places.
    pub(super) fn split_change(
        &self,
        before: &Exact,
        now: &Exact,
        parts: &[&Exact],
    ) -> (Vec<Exact>, u32) {
        let digits = self.digits;
        let zero = Exact::zero();
        let mut shown: Vec<Exact> = parts.iter().map(|it| it.rounded(digits)).collect();
        let mut rest = &(&self.rounded(now) - &self.rounded(before)) - &shown.iter().sum();
        let sign = Exact::whole(if rest.is_negative() { -1 } else { 1 });
        let step = sign.checked_div(&Exact::whole(10_i64.saturating_pow(digits))).unwrap_or(sign);
        // Rounding leaves less than this many steps. Stored parts that don't add up must not make
        // the loop endless.
        for _ in 0..=parts.len() {
            let may_take = |(shown, exact): &(&mut Exact, &&Exact)| {
                !exact.is_zero() && &(&**shown + &step) * exact >= zero
            };
            let candidates = shown.iter_mut().zip(parts).filter(may_take);
            let best = candidates.max_by_key(|(shown, exact)| &(**exact - shown) * &step);
            let (Some((best, _)), false) = (best, rest.is_zero()) else { break };
            *best = &*best + &step;
            rest = &rest - &step;
        }
        (shown, digits)
    }
}

/// A difference of zero, as it is printed.
pub(super) const NO_CHANGE: &str = "±0";

pub(super) fn with_sign(difference: &Exact, digits: u32) -> String {
    let text = i18n::format_decimal(&difference.display(digits));
    match text.strip_prefix('-') {
        Some(size) => format!("−{size}"),
        None if difference.is_zero() => NO_CHANGE.to_owned(),
        None => format!("+{text}"),
    }
}

impl ScoreTable {
    /// Sorts the rows by their score, the highest first.
    #[must_use]
    pub fn best_first(mut self) -> Self {
        self.rows
            .sort_by_cached_key(|row| Reverse(row.values[0].as_ref().and_then(|it| row.share(it))));
        self
    }

    /// Returns the content of its chart.
    pub fn chart(&self) -> ScoreChart {
        let share = |it: &Exact| labels::share_of_range(it, self.range.as_ref());
        let ticks = match &self.range {
            Some(range) => {
                let ticks = self.ticks(range).into_iter();
                ticks.filter_map(|it| Some((share(&it)?, labels::format_figure(&it)))).collect()
            }
            None => {
                vec![(0.0, tr!("brief-lowest").to_owned()), (1.0, tr!("brief-highest").to_owned())]
            }
        };
        ScoreChart {
            title: self.title.clone(),
            rows: self.rows.iter().map(|it| it.chart_row(&self.previous_title)).collect(),
            bands: self
                .bands
                .iter()
                .filter_map(|(start, name)| Some((share(start)?, name.clone())))
                .collect(),
            ticks,
            legend: [tr!("brief-now"), &self.previous_title, tr!("brief-target")]
                .map(str::to_owned),
        }
    }

    /// Returns the ends of `range` and between them the limits of the bands, or else whole numbers,
    /// or else quarters.
    fn ticks(&self, range: &(Exact, Exact)) -> Vec<Exact> {
        let (low, high) = range;
        let mut ticks: Vec<Exact> = self.bands.iter().map(|(start, _)| start.clone()).collect();
        if ticks.is_empty() {
            let span = high - low;
            let parts = (1..=6).map(Exact::whole).find(|it| *it == span).unwrap_or(Exact::whole(4));
            let steps = (0..6).map(Exact::whole).filter(|it| *it < parts);
            ticks.extend(steps.filter_map(|it| Some(low + &(&span * &it).checked_div(&parts)?)));
        }
        ticks.push(high.clone());
        ticks.dedup();
        ticks
    }
}

impl ScoreRow {
    fn share(&self, value: &Exact) -> Option<Exact> {
        let (low, high) = self.range.as_ref()?;
        (value - low).checked_div(&(high - low))
    }

    /// Returns the score with the tier, or says that there is no score.
    pub fn label(&self) -> String {
        match (self.texts[0].as_str(), self.tier.as_str()) {
            ("", _) => tr!("results-no-value").to_owned(),
            (score, "") => score.to_owned(),
            (score, tier) => format!("{tier} · {score}"),
        }
    }

    fn chart_row(&self, previous_title: &str) -> ScoreChartRow {
        let [now, before, target] =
            self.values.each_ref().map(|it| Some(self.share(it.as_ref()?)?.for_drawing()));
        let others = [previous_title, tr!("brief-target")].into_iter().zip(&self.texts[1..]);
        let others =
            others.filter(|(_, text)| !text.is_empty()).map(|(name, it)| format!(", {name} {it}"));
        ScoreChartRow {
            title: self.title.clone(),
            now,
            before: before.filter(|_| !self.is_rise_borrowed),
            target,
            value_label: self.label(),

            description: format!("{}: {}{}", self.title, self.label(), others.collect::<String>()),
        }
    }
}

/// Returns the table of the dimensions, and one for each dimension whose groups have scores.
pub(super) fn score_tables(source: &BriefSource<'_>) -> (ScoreTable, Vec<ScoreTable>) {
    let ScoredReview { framework, inputs, outcome, .. } = source.now;
    let has_targets = !inputs.targets.is_empty() || !inputs.imported_targets.groups.is_empty();
    let at_targets = has_targets.then(|| gaps::outcome_at_targets(framework, inputs, outcome));
    let reader = ScoreReader { source, at_targets };
    let details = framework.dimensions().iter().map(|dimension| {
        let groups = dimension.children.iter().filter(|it| !it.is_question());
        reader.table(framework.short_title(dimension), groups)
    });
    let details = details.filter(|it| !it.rows.is_empty()).collect();
    (reader.table(tr!("reports-dimensions"), framework.dimensions().iter()), details)
}

struct ScoreReader<'a> {
    source: &'a BriefSource<'a>,
    /// The result with all questions at their targets; `None` if no question has one.
    at_targets: Option<ReviewOutcome>,
}

impl ScoreReader<'_> {
    fn table<'n>(&self, title: &str, nodes: impl Iterator<Item = &'n Node>) -> ScoreTable {
        let mut rows: Vec<ScoreRow> = nodes.filter_map(|it| self.row(it)).collect();
        let range = rows.first().and_then(|it| it.range.clone());
        let range = range.filter(|it| rows.iter().all(|row| row.range.as_ref() == Some(it)));
        // Without a common scale, each score says what it is out of.
        for ScoreRow { texts: [now, ..], range: own, .. } in
            rows.iter_mut().filter(|_| range.is_none())
        {
            if let Some((_, max)) = own.as_ref().filter(|_| !now.is_empty() && !now.ends_with('%'))
            {
                *now = tr!("results-of", n = now.as_str(), of = labels::format_figure(max));
            }
        }
        let bands =
            rows.first().zip(range.as_ref()).map(|(row, (lowest, _))| self.bands(&row.id, lowest));
        let bands =
            bands.unwrap_or_default().into_iter().map(|(_, min, name)| (min, name)).collect();
        let previous_title = self.source.previous_title();
        ScoreTable { title: title.to_owned(), rows, previous_title, range, bands }
    }

    /// Returns the row of `node`; `None` if it has no measure, or none of its questions is asked.
    fn row(&self, node: &Node) -> Option<ScoreRow> {
        let ScoredReview { review, framework, inputs, outcome } = self.source.now;
        let main = outcome.measures.iter().find(|it| it.node.as_ref() == Some(&node.id))?;
        let questions = node.questions();
        questions.iter().find(|it| inputs.asks(framework, it))?;
        let value_in = |outcome: &ReviewOutcome| {
            let mut all = outcome.measures.iter();
            all.find(|it| it.node == main.node && it.measure == main.measure)?.value.clone()
        };
        let target = if let Some(TargetLevel::Rung(id)) = review.settings.targets().get(&node.id) {
            main.range.as_ref().and_then(|(lowest, _)| self.lowest_score_of(&node.id, id, lowest))
        } else {
            let has_target = gaps::has_target(inputs, node);
            self.at_targets.as_ref().filter(|_| has_target).and_then(value_in)
        };
        let before = self.source.before.as_ref().and_then(|it| it.scores.get(&node.id));
        let before = before
            .filter(|(measure, _)| *measure == main.measure)
            .and_then(|(_, score)| score.clone());
        let format = ScoreFormat::new(framework, &main.measure, main.range.as_ref());
        let both = before.as_ref().zip(main.value.as_ref());
        let is_rise_borrowed = both
            .is_some_and(|(old, new)| format.rounded(new) > format.rounded(old))
            && change::is_rise_borrowed(self.source, node);
        let change = both.filter(|_| !is_rise_borrowed).map(|(old, new)| format.change(old, new));
        let values = [main.value.clone(), before, target];
        let tier = outcome.ladder_of(&node.id).and_then(|it| it.reached.as_ref());
        let tier = tier.filter(|_| headline::has_field(self.source.now, HeadlineField::Levels));
        Some(ScoreRow {
            id: node.id.clone(),
            title: self.row_title(node, main),
            texts: values
                .each_ref()
                .map(|value| value.as_ref().map_or_default(|it| format.with_unit(it))),
            shown: values.each_ref().map(|value| value.as_ref().map(|it| format.rounded(it))),
            values,
            change: change.unwrap_or_default(),
            is_rise_borrowed,
            is_mostly_judged: change::is_mostly_judged(self.source, node),
            tier: tier.map_or_default(|it| it.name.clone()),
            range: main.range.clone(),
        })
    }

    /// Returns the title of `node`, with the imported file's score if that is on another scale.
    fn row_title(&self, node: &Node, main: &MeasureOutcome) -> String {
        let ScoredReview { review, framework, .. } = self.source.now;
        let scale = review.settings.source_numbers().map(|it| (it.low.clone(), it.high.clone()));
        match source_numbers::describe_score(review, &node.id) {
            Some(score) if scale != main.range => {
                format!("{} ({score})", framework.short_title(node))
            }
            Some(_) | None => framework.short_title(node).to_owned(),
        }
    }

    /// Returns the score at which the rung `id` of `node` begins. Where the score counts the rungs,
    /// that is its position.
    fn lowest_score_of(&self, node: &NodeId, id: &RungId, lowest: &Exact) -> Option<Exact> {
        let band = self.bands(node, lowest).into_iter().find(|(rung, ..)| *rung == *id);
        band.map(|(_, start, _)| start).or_else(|| {
            let rungs = &self.source.now.outcome.ladder_of(node)?.rungs;
            let counts_rungs = headline::has_field(self.source.now, HeadlineField::Levels);
            rungs.iter().position(|it| it.id == *id).filter(|_| counts_rungs).map(Exact::count)
        })
    }

    /// Returns the rungs of the ladder of `node` with their lowest scores; none unless each needs
    /// only a score.
    fn bands(&self, node: &NodeId, lowest: &Exact) -> Vec<(RungId, Exact, String)> {
        let ScoredReview { framework, outcome, .. } = self.source.now;
        let score = outcome.measures.iter().find(|it| it.node.as_ref() == Some(node));
        let id = outcome.ladder_of(node).map(|it| &it.ladder);
        let ladder = framework.pack().ladders.iter().find(|it| Some(&it.id) == id);
        let bands = ladder.into_iter().flat_map(|it| &it.rungs).map(|rung| {
            let min = match rung.require.as_slice() {
                [] => lowest,
                [Condition::Measure(it)] if it.measure == score?.measure => {
                    match it.min.as_ref()? {
                        ConditionLimit::Number(min) => min,
                        ConditionLimit::Measure { .. } => return None,
                    }
                }
                _ => return None,
            };
            Some((rung.id.clone(), min.clone(), framework.localized(&rung.name).to_owned()))
        });
        let bands: Vec<_> = bands.collect::<Option<_>>().unwrap_or_default();
        // A band that begins at the highest score would have no width.
        let highest = score.and_then(|it| it.range.as_ref()).map(|(_, top)| top);
        if bands.iter().any(|(_, start, _)| Some(start) == highest) { Vec::new() } else { bands }
    }
}
