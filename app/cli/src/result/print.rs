//! Prints a result as text: tier, dimensions, activities to repeat, and the conditions of tiers.

use muster_model::{
    framework::Framework,
    ids::NodeId,
    scoring::{
        ConditionOutcome, DimensionOutcome, Exact, FigureLimits, LadderOutcome, MeasureOutcome,
        ProvisionalTiers, ReviewOutcome,
    },
    workspace::{Review, Workspace},
};
use muster_system::local_time;
use muster_view::{
    review::results::DueQuestion,
    text::{
        explain::{self, describe_alarm},
        i18n::tr,
        labels, late,
    },
};

use crate::{failure::Failure, notes, out::CliOutput, session::ReviewContext};

/// Maximum number of due activities that are printed without `--explain`.
const MAX_LISTED: usize = 5;

/// Length of a list in the output.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ResultDetail {
    /// The first few entries.
    Few,
    /// All entries.
    All,
}

/// Prints a result as text.
pub(super) struct ResultPrinter<'a> {
    pub(super) context: &'a ReviewContext,
    pub(super) outcome: &'a ReviewOutcome,
    pub(super) framework: &'a Framework,
    pub(super) limits: FigureLimits,
    /// Reason why this device's result differs from the shared one, such as sealed answers; `None` if it doesn't.
    pub(super) partial: Option<&'a str>,
}

impl ResultPrinter<'_> {
    pub(super) fn print_header(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let Self { context, outcome, .. } = self;
        let review = &context.review;
        let title = assessment_title(context.workspace(), review);
        out.line(format!("{title} · {}, {}", review.title, labels::review_state(review.state)))?;
        if let Some(partial) = self.partial {
            out.line(partial)?;
        }
        if main_ladder(outcome).is_some() {
            out.line(format!("\nTier: {}", labels::tier(outcome.tier.as_ref())))?;
            if let Some(why) = &outcome.undetermined {
                out.line(format!("  {}", explain::describe_clause(why)))?;
            }
        } else {
            out.line("\nThis framework names no overall tier.")?;
        }
        self.print_overall_measures(out)?;
        if let Some(possible_tiers) = &outcome.provisional {
            out.line(if possible_tiers.worst == possible_tiers.best {
                let tier = labels::tier(possible_tiers.worst.as_ref());
                format!("Provisional: {tier}, whatever the missing answers turn out to be")
            } else {
                format!(
                    "Provisional: {}, depending on the missing answers",
                    describe_range(possible_tiers)
                )
            })?;
        }
        let baselines = review.settings.baselines();
        if !baselines.is_empty() {
            let names: Vec<&str> = baselines.iter().map(muster_model::ids::Name::as_str).collect();
            out.line(format!("Baseline: {}", names.join(" + ")))?;
        }
        let coverage = outcome.coverage;
        let people = labels::count(coverage.people, "person", "people");
        out.line(format!(
            "Coverage: {} of {} questions answered, by {people}",
            coverage.answered, coverage.applicable
        ))?;
        let asked = review.questions(self.framework);
        if let Some(note) = labels::unscored_questions(self.framework, &asked) {
            out.line(note)?;
        }
        if let Some(unassigned) = notes::unassigned(context.workspace(), review) {
            out.line(unassigned)?;
        }
        self.print_answer_problems(out)
    }

    /// Prints problems with answers, and changes that came too late to count.
    fn print_answer_problems(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let workspace = self.context.workspace();
        for lane in self.context.review.lanes.values() {
            let whose = if Some(lane.member) == workspace.me {
                "your own answers".to_owned()
            } else {
                tr!("results-pin-lane", name = labels::member_name(workspace, lane.member))
            };
            if let Some(alarm) = lane.alarm {
                let kind = if alarm.is_tampering() { "ALARM" } else { "Note" };
                out.line(format!("{kind}, {whose}: {}", describe_alarm(alarm)))?;
            }
            if !lane.late.is_empty() {
                out.line(format!("Changed too late to count: {} of {whose}", lane.late.len()))?;
            }
        }
        for it in late::late_decisions(workspace, &self.context.review) {
            out.line(tr!("overview-late-decision", what = it))?;
        }
        crate::review::late::print_remarks(self.context, out)
    }

    /// Prints the overall figures, if the framework defines any.
    fn print_overall_measures(&self, out: &mut CliOutput) -> Result<(), Failure> {
        for it in self.outcome.measures.iter().filter(|it| it.node.is_none()) {
            let value =
                it.value.as_ref().map(|value| self.limits.measure_figure(&it.measure, value));
            let value = value.map_or_else(|| "no value yet".to_owned(), |it| it.to_string());
            out.line(format!("{}: {value}", it.title))?;
        }
        Ok(())
    }

    pub(super) fn print_dimensions(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let any_provisional =
            self.outcome.dimensions.iter().any(|it| self.possible_tiers(&it.id).is_some());
        let mut header = vec!["", "tier", "score", "answered", "people"];
        header.extend(any_provisional.then_some("tier by what is missing"));
        let mut rows: Vec<Vec<String>> = vec![header.into_iter().map(str::to_owned).collect()];
        for it in &self.outcome.dimensions {
            let mut row = vec![
                it.title.clone(),
                it.tier.as_ref().map_or_else(|| "-".to_owned(), |it| it.name.clone()),
                self.score(it),
                format!("{} of {}", it.answered, it.applicable),
                it.people.to_string(),
            ];
            row.extend(self.possible_tiers(&it.id).map(describe_range));
            rows.push(row);
        }
        out.line("")?;
        out.table(&rows)
    }

    /// Returns the score with two decimal places. Adds the exact score if rounding would move it across a tier's
    /// threshold.
    fn score(&self, dimension: &DimensionOutcome) -> String {
        let Some(value) = &dimension.score else { return "-".to_owned() };
        match self.limits.dimension_figure(self.outcome, &dimension.id, value).exactly {
            None => value.display(2),
            Some(exactly) => format!("{} (exactly {exactly})", value.display(2)),
        }
    }

    /// Returns the tiers of a dimension that are still possible.
    fn possible_tiers(&self, dimension: &NodeId) -> Option<&ProvisionalTiers> {
        self.outcome.ladder_of(dimension)?.provisional.as_ref()
    }

    /// Prints activities and evidence to repeat: all of them, or the first few.
    pub(super) fn print_due_items(
        &self,
        detail: ResultDetail,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let due = DueQuestion::all(self.outcome, self.framework);
        // `due` is sorted: overdue questions first, then those whose test or evidence has no date.
        let (overdue, undated) = due.split_at(due.partition_point(|it| it.has_day));
        let day = local_time::judged_on(&self.context.review);
        let overdue_heading = format!("due again, as of {day}");
        for (part, heading) in
            [(overdue, overdue_heading.as_str()), (undated, "without the day they need")]
        {
            if part.is_empty() {
                continue;
            }
            out.line(format!(
                "\n{} {heading}:",
                labels::count(part.len(), "question", "questions")
            ))?;
            let listed = match detail {
                ResultDetail::Few => part.get(..MAX_LISTED).unwrap_or(part),
                ResultDetail::All => part,
            };
            for it in listed {
                let question = self.framework.node(&it.id);
                let name = question.map_or_else(|| it.id.to_string(), labels::short_name);
                out.line(format!("  {name}  {}", it.description))?;
            }
            let more = part.len().saturating_sub(listed.len());
            if more > 0 {
                out.line(format!("  and {more} more, with --explain"))?;
            }
        }
        Ok(())
    }

    /// Prints the conditions that the next rung lacks, in a line or two.
    pub(super) fn print_next_rung(&self, out: &mut CliOutput) -> Result<(), Failure> {
        if self.outcome.undetermined.is_some() {
            return out.line("\n`muster result --explain` shows every rule with its numbers.");
        }
        let Some((rung, missing)) = missing_conditions(self.outcome) else { return Ok(()) };
        out.line(format!("\nNot {rung} yet:"))?;
        missing.iter().try_for_each(|it| out.line(format!("  {it}")))?;
        out.line("`muster result --explain` shows every rule with its numbers.")
    }

    pub(super) fn print_explanation(&self, out: &mut CliOutput) -> Result<(), Failure> {
        for ladder in &self.outcome.ladders {
            let part = ladder.node.as_ref().and_then(|it| self.framework.node(it));
            let part = part
                .map_or_else(String::new, |it| format!(", {}", self.framework.localized(&it.text)));
            let reached = labels::tier(ladder.reached.as_ref());
            out.line(format!("\n{}{part}: {reached}", ladder.title))?;
            if let Some(why) = &ladder.undetermined {
                out.line(format!("  {}", explain::describe_clause(why)))?;
            }
            if let Some(possible_tiers) = &ladder.provisional {
                out.line(format!("  provisional: {}", describe_range(possible_tiers)))?;
            }
            for rung in &ladder.rungs {
                out.line(format!("  {}: {}", rung.name, condition_mark(rung.holds)))?;
                for condition in &rung.conditions {
                    let mark = condition_mark(condition.holds);
                    out.line(format!("    {mark}: {}", condition_text(condition)))?;
                }
            }
        }
        for measure in &self.outcome.measures {
            self.print_measure(measure, out)?;
        }
        Ok(())
    }

    fn print_measure(&self, measure: &MeasureOutcome, out: &mut CliOutput) -> Result<(), Failure> {
        let part = measure.node.as_ref().and_then(|it| self.framework.node(it));
        let part =
            part.map_or_else(String::new, |it| format!(", {}", self.framework.localized(&it.text)));
        let value = match (&measure.value, &measure.blocked) {
            (Some(value), _) => self.limits.measure_figure(&measure.measure, value).to_string(),
            (None, Some(why)) => format!("no value: {}", explain::describe_clause(why)),
            (None, None) => "no value".to_owned(),
        };
        out.line(format!("\n{}{part}: {value}", measure.title))?;
        out.line(format!("  {}", explain::describe_rule(&measure.rule)))?;
        let used: Vec<String> = measure
            .used
            .iter()
            .map(|(name, value)| format!("{name} {}", round_figure(value)))
            .collect();
        if !used.is_empty() {
            out.line(format!("  used: {}", used.join(", ")))?;
        }
        let excluded: Vec<String> = measure
            .excluded
            .iter()
            .map(|(name, why)| format!("{name} ({})", explain::describe_clause(why)))
            .collect();
        if !excluded.is_empty() {
            out.line(format!("  left out: {}", excluded.join(", ")))?;
        }
        if !measure.missing.is_empty() {
            out.line(format!("  missing: {}", measure.missing.join(", ")))?;
        }
        Ok(())
    }

    pub(super) fn print_footer(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let pack = self.framework.pack();
        out.line("")?;
        if self.partial.is_none() {
            out.line(format!("Fingerprint: {}", self.context.review.fingerprint))?;
            out.line("Whoever sees the same fingerprint has the same answers and the same tier.")?;
        }
        let licence = if pack.licence.is_empty() { "" } else { ", " };
        out.line(format!("Framework: {} {}{licence}{}", pack.id, pack.version, pack.licence))
    }
}

/// Returns the ladder that decides the tier of the whole review.
fn main_ladder(outcome: &ReviewOutcome) -> Option<&LadderOutcome> {
    outcome.ladders.iter().find(|it| it.node.is_none())
}

/// Returns the name of the rung that prevents a higher tier, and those of its conditions that don't hold.
pub(super) fn missing_conditions(outcome: &ReviewOutcome) -> Option<(&str, Vec<String>)> {
    let ladder = main_ladder(outcome)?;
    let stopped_by = ladder.stopped_by.as_ref()?;
    let rung = ladder.rungs.iter().find(|it| it.id == *stopped_by)?;
    let missing = rung.conditions.iter().filter(|it| it.holds != Some(true));
    Some((rung.name.as_str(), missing.map(condition_text).collect()))
}

fn assessment_title(workspace: &Workspace, review: &Review) -> String {
    let assessment = workspace.assessments.get(&review.assessment);
    assessment.map_or_else(|| workspace.name.clone(), |it| it.title.clone())
}

fn condition_mark(holds: Option<bool>) -> &'static str {
    match holds {
        Some(true) => "yes",
        Some(false) => "no",
        None => "not determined",
    }
}

/// Formats a number with at most two decimal places.
pub(crate) fn round_figure(number: &Exact) -> String {
    let text = number.display(2);
    if text.contains('.') {
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    } else {
        text
    }
}

/// Describes the tiers that are possible depending on the missing answers: `from Basic to Advanced`.
fn describe_range(possible_tiers: &ProvisionalTiers) -> String {
    let (worst, best) =
        (labels::tier(possible_tiers.worst.as_ref()), labels::tier(possible_tiers.best.as_ref()));
    let exact = if possible_tiers.exact { "" } else { " at most" };
    if worst == best {
        format!("it will be {best}")
    } else {
        format!("from {worst} to {best}{exact}")
    }
}

/// Describes a condition with its value, the distance from its limit and details.
pub(crate) fn condition_text(condition: &ConditionOutcome) -> String {
    let margin = condition.margin_text().map(|it| format!(", margin {it}"));
    let value = condition.value.as_ref().filter(|_| condition.has_figures());
    let figures =
        value.map(|it| format!(" (is {}{})", round_figure(it), margin.unwrap_or_default()));
    let separator = if condition.detail.is_empty() { "" } else { ": " };
    let (text, detail) =
        (explain::describe_condition(&condition.text), explain::condition_details(condition));
    format!("{text}{}{separator}{detail}", figures.unwrap_or_default())
}
