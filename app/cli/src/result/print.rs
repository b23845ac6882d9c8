//! Prints a result as text: the brief or the figures, evidence to renew, and the conditions of tiers.

use muster_model::scoring::ReviewOutcome;
use muster_system::local_time;
use muster_view::{
    review::brief::{Brief, plan_since_signing},
    review::results::{FigureTrace, ReviewResult, RungResult, TierBadge},
    text::{explain::describe_alarm, i18n::tr, labels, late, sign_off},
};

use crate::{failure::Failure, notes, out::CliOutput, session::ReviewContext};

/// Maximum number of due questions that are printed without `--explain`.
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
    /// Review, scope and framework in a line.
    pub(super) subtitle: &'a str,
    pub(super) result: &'a ReviewResult,
    /// Reason why this device's result differs from the shared one, such as sealed answers; `None` if it doesn't.
    pub(super) partial: Option<&'a str>,
}

impl ResultPrinter<'_> {
    /// Prints the result.
    pub(super) fn print(
        &self,
        outcome: &ReviewOutcome,
        brief: &Brief,
        detail: ResultDetail,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let review = &self.context.review;
        out.line(format!("{} · {}", self.subtitle, labels::review_state(review.state)))?;
        self.partial.iter().try_for_each(|it| out.line(it))?;
        super::brief::print_opening(brief, out)?;
        match detail {
            ResultDetail::Few => {
                self.print_coverage(out)?;
                super::brief::print_body(brief, review, outcome, out)?;
                let moved =
                    plan_since_signing(self.context.workspace(), review, local_time::today());
                moved.iter().try_for_each(|it| out.line(format!("\n{it}")))?;
                self.print_due_items(detail, out)?;
                out.line("\n`muster result --explain` shows every rule with its numbers.")
            }
            ResultDetail::All => self.print_figures(out),
        }
    }

    /// Prints the figures with two decimal places, and the conditions of all tiers.
    fn print_figures(&self, out: &mut CliOutput) -> Result<(), Failure> {
        for it in self.result.figures.iter().filter(|it| it.is_overall) {
            out.line(format!("{}: {}", it.title, it.value))?;
        }
        self.print_coverage(out)?;
        self.print_dimensions(out)?;
        self.print_due_items(ResultDetail::All, out)?;
        self.print_explanation(out)
    }

    fn print_coverage(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let Self { context, result, .. } = self;
        let review = &context.review;
        out.line("")?;
        if context.framework.has_tier_headline() {
            result.undetermined.iter().chain(&result.tier_range).try_for_each(|it| out.line(it))?;
        }
        out.line(format!("Questions answered: {}", result.coverage))?;
        if result.unscored > 0 {
            out.line(tr!("results-unscored", n = result.unscored))?;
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

    fn print_dimensions(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let dimensions = &self.result.dimensions;
        let mut header = vec!["", "tier", "score", "answered", "people"];
        if dimensions.iter().any(|it| !it.possible_tiers.is_empty()) {
            header.push("tier by what is missing");
        }
        let mut rows: Vec<Vec<String>> = vec![header.into_iter().map(str::to_owned).collect()];
        for it in dimensions {
            let [answered, people] = it.count_cells();
            rows.push(vec![
                it.title.clone(),
                it.tier.as_ref().map_or("-", |it| &it.name).to_owned(),
                it.score.clone(),
                answered,
                people,
                it.possible_tiers.clone(),
            ]);
        }
        out.line("")?;
        out.table(&rows)?;
        self.result.rounded.iter().try_for_each(|it| out.line(it))
    }

    /// Prints the questions whose evidence must be renewed: all of them, or the first few.
    fn print_due_items(&self, detail: ResultDetail, out: &mut CliOutput) -> Result<(), Failure> {
        let due = &self.result.due_questions;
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
            let questions = labels::count(part.len(), "question", "questions");
            out.line(format!("\n{questions} {heading}:"))?;
            let listed = match detail {
                ResultDetail::Few => part.get(..MAX_LISTED).unwrap_or(part),
                ResultDetail::All => part,
            };
            for it in listed {
                let question = self.context.framework.node(&it.id);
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

    fn print_explanation(&self, out: &mut CliOutput) -> Result<(), Failure> {
        if self.result.has_tiers {
            out.line(format!("\nTier: {}", tier_name(self.result.tier.as_ref())))?;
            out.line(tr!("results-why-tier"))?;
            print_rungs(&self.result.rungs, out)?;
        }
        for ladder in &self.result.ladders {
            out.line(format!("\n{}: {}", ladder.title, tier_name(ladder.reached.as_ref())))?;
            if ladder.reached.is_none() && !ladder.next.is_empty() {
                out.line(format!("  {}", ladder.next))?;
            }
            if !ladder.possible_tiers.is_empty() {
                out.line(format!("  provisional: {}", ladder.possible_tiers))?;
            }
            print_rungs(&ladder.rungs, out)?;
        }
        self.result.figures.iter().try_for_each(|it| print_figure(it, out))
    }

    pub(super) fn print_footer(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let pack = self.context.framework.pack();
        out.line("")?;
        if let Some(sign_off) = self.context.workspace().sign_offs.get(&self.context.review.id) {
            out.line(sign_off::describe_progress(Some(sign_off)))?;
        }
        if self.partial.is_none() {
            out.line(format!("Fingerprint: {}", self.result.fingerprint))?;
            out.line(tr!("results-fingerprint-means"))?;
        }
        let licence = if pack.licence.is_empty() { "" } else { ", " };
        out.line(format!("Framework: {} {}{licence}{}", pack.id, pack.version, pack.licence))
    }
}

/// Returns the name of a tier, or “not determined”.
pub(super) fn tier_name(tier: Option<&TierBadge>) -> &str {
    tier.map_or(tr!("results-not-determined"), |it| &it.name)
}

fn print_rungs(rungs: &[RungResult], out: &mut CliOutput) -> Result<(), Failure> {
    for rung in rungs {
        out.line(format!("  {}: {}", rung.name, rung.holds.label()))?;
        for it in &rung.conditions {
            out.line(format!("    {}: {}", it.holds.label(), it.describe()))?;
        }
    }
    Ok(())
}

fn print_figure(figure: &FigureTrace, out: &mut CliOutput) -> Result<(), Failure> {
    out.line(format!("\n{}: {}", figure.title, figure.value))?;
    out.line(format!("  {}", figure.rule))?;
    let used = figure.used.iter().map(|(name, value)| format!("{name} {value}"));
    let excluded = figure.excluded.iter().map(|(name, why)| format!("{name} ({why})"));
    let lists: [(&str, Vec<String>); 3] = [
        ("used", used.collect()),
        ("left out", excluded.collect()),
        ("missing", figure.missing.clone()),
    ];
    for (heading, items) in lists.iter().filter(|(_, items)| !items.is_empty()) {
        out.line(format!("  {heading}: {}", items.join(", ")))?;
    }
    Ok(())
}
