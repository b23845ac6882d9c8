//! `muster gaps`: questions below their target, and the unmet conditions of the next tier.

use muster_model::{
    gaps::{DimensionGap, Gaps, NextRung, QuestionGap},
    ids::{NodeId, OptionId},
    scoring::{self, ConditionOutcome, Exact, QuestionValue, explanation::ClauseList},
    setting::TargetLevel,
};
use muster_view::{
    review::{self, results},
    text::{explain, i18n::tr, labels, result_json},
};

use super::{
    failure::Failure,
    find,
    out::CliOutput,
    result::{condition_text, round_figure},
    session::{CliSession, ReviewContext},
};

/// Maximum number of questions that are listed without `--all`.
const MAX_LISTED: usize = 20;
/// Limit of a list with `--all`.
const NO_LIMIT: usize = usize::MAX;

/// List dimensions and questions below their target, and the conditions of the next tier
///
/// A gap is the target minus the current value. If tiers require certain questions, only those of the next tier are
/// listed.
#[derive(Debug, clap::Args)]
pub(super) struct GapsCommand {
    /// Only this dimension
    #[arg(value_name = "DIMENSION")]
    dimension: Option<String>,
    /// List every question
    #[arg(long)]
    all: bool,
    /// Show gaps computed from other people's answers even if this review is blind and you haven't submitted yours yet
    #[arg(long)]
    early: bool,
}

impl GapsCommand {
    pub(super) fn run(self, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
        let context = session.context()?;
        context.check_early_look(self.early.into())?;
        let Some(inputs) = &context.review.inputs else {
            let remedy = "Sync first: part of the review is not here";
            return Err(Failure::failed(tr!("results-sign-no-result"), remedy));
        };
        let lift = if inputs.targets.is_empty() {
            None
        } else {
            scoring::find_lift(&context.framework, inputs).ok()
        };
        let mut gaps = review::ranked_gaps(
            context.workspace(),
            &context.framework,
            &context.review,
            lift.as_ref(),
        );
        if let Some(wanted) = &self.dimension {
            let only = &find::dimension(&context.framework, wanted)?.id;
            gaps.dimensions.retain(|it| it.id == *only);
            gaps.questions.retain(|it| it.dimension == *only);
            gaps.next_rungs.retain(|it| it.node.as_ref() == Some(only));
        }
        let limit = if self.all { NO_LIMIT } else { MAX_LISTED };
        GapsPrinter { context: &context, gaps: &gaps, limit }.print(out)?;
        out.json(result_json::gaps_json(&gaps))
    }
}

/// Prints gaps as text.
struct GapsPrinter<'a> {
    context: &'a ReviewContext,
    gaps: &'a Gaps,
    /// Maximum number of questions in a list.
    limit: usize,
}

impl GapsPrinter<'_> {
    fn print(&self, out: &mut CliOutput) -> Result<(), Failure> {
        if let Some(partial) =
            results::partial_result(self.context.workspace(), &self.context.review)
        {
            out.line(format!("{partial}\n"))?;
        }
        if let Some(note) = labels::later_targets(&self.context.framework, &self.context.review) {
            out.line(format!("{note}\n"))?;
        }
        if self.context.review.settings.targets.is_empty() {
            out.line("No targets are set yet. `muster target DIMENSION LEVEL` sets a target.")?;
        }
        self.print_dimensions(out)?;
        self.print_questions(out)?;
        for next_rung in &self.gaps.next_rungs {
            out.line("")?;
            self.print_next_rung(next_rung, out)?;
        }
        Ok(())
    }

    fn print_dimensions(&self, out: &mut CliOutput) -> Result<(), Failure> {
        if self.gaps.dimensions.is_empty() {
            return Ok(());
        }
        let header = ["dimension", "now", "target", "gap", "questions short"];
        let mut rows = vec![header.map(str::to_owned).into()];
        rows.extend(self.gaps.dimensions.iter().map(Self::dimension_row));
        out.table(&rows)
    }

    /// Returns the row of a dimension: its score, target and gap.
    ///
    /// If the target is a tier, the cells show the tier's name with the score in brackets. If there is no numeric gap
    /// then, the gap is the number of tiers still to reach.
    fn dimension_row(dimension: &DimensionGap) -> Vec<String> {
        let (mut current, mut target) =
            (format_figure(dimension.now.as_ref()), format_figure(dimension.target.as_ref()));
        let mut gap = format_figure(dimension.gap.as_ref());
        if let Some(rung) = &dimension.target_rung {
            let rung_name = dimension.rung.as_ref().map_or("-", |it| &it.name);
            current = format!("{rung_name} ({current})");
            target = format!(
                "{}{}",
                rung.name,
                dimension.target.as_ref().map(minimum_text).unwrap_or_default()
            );
            if dimension.gap.is_none() && (dimension.rung.is_some() || dimension.rungs > 0) {
                gap = labels::count(dimension.rungs, "tier", "tiers");
            }
        }
        vec![
            dimension.title.clone(),
            current,
            target,
            gap,
            dimension.questions_below_target.to_string(),
        ]
    }

    fn print_questions(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let gaps = &self.gaps.questions;
        if gaps.is_empty() {
            if self.gaps.reached > 0 && self.gaps.needed_by_later_rungs == 0 {
                out.line("\nEvery question meets its target.")?;
            }
            return Ok(());
        }
        out.line("")?;
        let header = ["question", "now", "target", "gap", "", ""];
        let mut rows = vec![header.map(str::to_owned).into()];
        rows.extend(gaps.iter().take(self.limit).map(|it| self.question_row(it)));
        out.table(&rows)?;
        let more = gaps.len().saturating_sub(self.limit);
        if more > 0 {
            out.line(format!("and {more} more: `muster gaps --all`"))?;
        }
        if self.gaps.needed_by_later_rungs > 0 {
            let n = labels::count(self.gaps.needed_by_later_rungs, "question", "questions");
            out.line(format!("{n} more that the next tier does not need"))?;
        }
        Ok(())
    }

    fn question_row(&self, question_gap: &QuestionGap) -> Vec<String> {
        let node = self.context.framework.node(&question_gap.id);
        let level = |id: &OptionId| match node {
            Some(node) => labels::target_level(
                &self.context.framework,
                &node.id,
                &TargetLevel::Option(id.clone()),
            ),
            None => id.to_string(),
        };
        let result = self.context.review.result.as_ref();
        let value =
            result.and_then(|result| match &result.questions.get(&question_gap.id)?.value {
                QuestionValue::Value { value, .. } => value.as_ref(),
                QuestionValue::NotApplicable | QuestionValue::Blank => None,
            });
        // The combined value, such as a median, may lie between two levels, so it is shown as a number.
        let now = match (value, &question_gap.now) {
            (Some(value), Some(_)) => {
                round_figure(&self.context.framework.as_level_number(&question_gap.id, value))
            }
            (None, Some(now)) => level(now),
            (_, None) => "not answered".to_owned(),
        };
        let gap = question_gap.gap.as_ref().map_or_else(
            || match &question_gap.now {
                Some(_) => labels::count(question_gap.steps, "level", "levels"),
                None => "-".to_owned(),
            },
            |it| format_figure(Some(it)),
        );
        let tier_note = if question_gap.helps_next_tier { "leads to the next tier" } else { "" };
        let planned =
            question_gap.planned.as_ref().map(|it| format!("planned: {}", it.action.short()));
        vec![
            self.title(&question_gap.id),
            now,
            level(&question_gap.target),
            gap,
            planned.unwrap_or_default(),
            tier_note.to_owned(),
        ]
    }

    fn print_next_rung(&self, next_rung: &NextRung, out: &mut CliOutput) -> Result<(), Failure> {
        let part = next_rung.node.as_ref().and_then(|it| self.context.framework.node(it));
        let part = part.map_or_else(String::new, |it| {
            format!("{}: ", labels::node_name(&self.context.framework, it))
        });
        let meaning = if next_rung.meaning.is_empty() {
            String::new()
        } else {
            format!(". {}", next_rung.meaning)
        };
        let next = if part.is_empty() { "Next".to_owned() } else { format!("{part}next") };
        out.line(format!("{next} is {}{meaning}", next_rung.name))?;
        // Details that name single questions are left out, because these questions are listed below.
        let names_listed_question = |it: &ConditionOutcome| {
            let detail = explain::condition_details(it);
            next_rung.questions.iter().any(|question| detail.contains(&self.name(question)))
        };
        for condition in &next_rung.conditions {
            let detail = if names_listed_question(condition) {
                ClauseList::default()
            } else {
                condition.detail.clone()
            };
            let condition = ConditionOutcome { detail, ..condition.clone() };
            out.line(format!("  {}", condition_text(&condition)))?;
        }
        if !next_rung.questions.is_empty() {
            let n = labels::count(next_rung.questions.len(), "question", "questions");
            out.line(format!("  {n} short of it:"))?;
            for question in next_rung.questions.iter().take(self.limit) {
                out.line(format!("    {}", self.title(question)))?;
            }
            let more = next_rung.questions.len().saturating_sub(self.limit);
            if more > 0 {
                out.line(format!("    and {more} more: `muster gaps --all`"))?;
            }
        }
        Ok(())
    }

    fn title(&self, id: &NodeId) -> String {
        let framework = &self.context.framework;
        framework
            .node(id)
            .map_or_else(|| id.to_string(), |it| labels::question_title(framework, it))
    }

    fn name(&self, id: &NodeId) -> String {
        let node = self.context.framework.node(id);
        node.map_or_else(|| id.to_string(), labels::short_name)
    }
}

/// Formats a figure with two decimal places; a dash if there is none.
fn format_figure(number: Option<&Exact>) -> String {
    number.map_or_else(|| "-".to_owned(), |it| it.display(2))
}

fn minimum_text(number: &Exact) -> String {
    format!(" (from {})", number.display(2))
}
