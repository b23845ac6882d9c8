//! `muster result`: the result on one screen, or its reasons.

mod text;

use muster_core::result::{
    self,
    comparison::{ComparedReview, ReviewPair},
    details,
    figures::ResultView,
    question::QuestionResult,
    result_json::{ComparisonJson, GapsJson, comparison_json, gaps_json},
};
use muster_model::content::retrospect::Causes;
use muster_system::local_time;
use serde::Serialize;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
};

/// See the result: tier, scores and open findings
///
/// Numbers are rounded here, and exact with --json.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster result\n  muster result --explain\n  muster result --question S2"
)]
pub(crate) struct Args {
    /// Show why this tier, what changed, what to improve next, and every rule with its numbers
    #[arg(long)]
    explain: bool,
    /// Show the rating of one question
    #[arg(long, value_name = "ID", conflicts_with = "explain")]
    question: Option<String>,
    /// Include other people's answers even if this review is blind and you haven't sent yours yet
    #[arg(long)]
    early: bool,
}

/// The views that `--explain` shows.
#[derive(Serialize)]
struct Explanation<'a> {
    #[serde(flatten)]
    result: &'a ResultView<'a>,
    gaps: GapsJson<'a>,
    comparison: Option<ComparisonJson<'a>>,
    causes: Option<Causes>,
}

pub(crate) fn run(args: &Args, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let context = session.context()?.with_all_answers(args.early.into())?;
    let (workspace, review) = (context.workspace(), &context.review);
    let view = ResultView::new(workspace, review, local_time::today()).ok_or_else(|| {
        Failure::failed("There is no result yet", "Sync first: part of the review is not here")
    })?;
    details::partial_result(workspace, review).iter().try_for_each(|it| out.line(it))?;
    if let Some(wanted) = &args.question {
        let question = find::question(&context.framework, wanted)?;
        let rating = QuestionResult::new(&context.framework, review, &view.brief, question);
        out.line(&rating.title)?;
        rating
            .facts()
            .iter()
            .try_for_each(|(label, value)| out.line(format!("  {label}: {value}")))?;
        return out.json(rating);
    }
    text::print_screen(&context, &view, out)?;
    if args.explain { explain(&context, &view, out) } else { out.json(view) }
}

fn explain(
    context: &ReviewContext,
    view: &ResultView<'_>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let (workspace, review) = (context.workspace(), &context.review);
    text::print_explanation(context, &view.brief, out)?;
    let gaps = result::marked_gaps(workspace, &context.framework, review);
    let before =
        workspace.previous_result(review).and_then(|it| ComparedReview::new(workspace, it));
    let pair = before
        .zip(ComparedReview::new(workspace, review))
        .map(|(before, after)| ReviewPair { before, after });
    let comparison = pair.as_ref().map(ReviewPair::compare);
    out.json(Explanation {
        result: view,
        gaps: gaps_json(&gaps),
        comparison: comparison.as_ref().map(comparison_json),
        causes: pair.as_ref().map(ReviewPair::causes),
    })
}
