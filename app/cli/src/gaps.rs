//! `muster gaps`: questions below their target, and the unmet conditions of the next tier.

use muster_model::{
    gaps::{DimensionGap, Gaps, NextRung, QuestionGap},
    scoring,
};
use muster_view::{
    review::{self, results, shortfalls},
    text::{labels, result_json},
};

use super::{
    failure::Failure,
    find,
    out::CliOutput,
    result::no_result,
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
        let inputs = context.review.inputs.as_deref().ok_or_else(no_result)?;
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
        let mut rows = vec![["dimension", "now", "target", "gap"].map(str::to_owned).into()];
        rows.extend(self.gaps.dimensions.iter().map(|it| self.dimension_row(it)));
        out.table(&rows)
    }

    /// Returns the row of a dimension. Its value and its target each have a score, a tier, or both.
    fn dimension_row(&self, dimension: &DimensionGap) -> Vec<String> {
        let current = shortfalls::describe_current(&self.context.review, &dimension.id);
        let score = dimension.target.as_ref().map(labels::format_figure);
        let tier = dimension.target_rung.as_ref().map(|it| it.name.clone());
        vec![
            dimension.title.clone(),
            current.unwrap_or_else(|| "-".to_owned()),
            score.into_iter().chain(tier).collect::<Vec<_>>().join(", "),
            shortfalls::describe_gap(self.gaps, dimension),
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

    fn question_row(&self, gap: &QuestionGap) -> Vec<String> {
        let plan = self.context.workspace().plans.get(&self.context.review.assessment);
        let it =
            shortfalls::question_shortfall(&self.context.framework, gap, plan.map(AsRef::as_ref));
        let tier_note = if gap.helps_next_tier { "leads to the next tier" } else { "" };
        vec![it.title, it.current, it.target, it.gap, it.planned, tier_note.to_owned()]
    }

    fn print_next_rung(&self, next_rung: &NextRung, out: &mut CliOutput) -> Result<(), Failure> {
        let framework = &self.context.framework;
        let card = shortfalls::next_rung_card(framework, next_rung);
        let separator = if card.meaning.is_empty() { "" } else { ". " };
        out.line(format!("Next is {}{separator}{}", card.title, card.meaning))?;
        card.unmet_conditions.iter().try_for_each(|it| out.line(format!("  {it}")))?;
        if !card.questions.is_empty() {
            let n = labels::count(card.questions.len(), "question", "questions");
            out.line(format!("  {n} short of it:"))?;
            for (question, _) in card.questions.iter().take(self.limit) {
                out.line(format!("    {}", labels::node_title(framework, question)))?;
            }
            let more = card.questions.len().saturating_sub(self.limit);
            if more > 0 {
                out.line(format!("    and {more} more: `muster gaps --all`"))?;
            }
        }
        Ok(())
    }
}
