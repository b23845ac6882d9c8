//! `muster compare`: two reviews side by side.

use std::sync::Arc;

use muster_model::{
    compare::{self, ComparedNode, ComparedResult, Comparison, Movement},
    framework::{Framework, Node},
    ids::NodeId,
    scoring::{ConditionOutcome, Exact},
    workspace::{Review, Workspace},
};
use muster_view::{
    review::results,
    text::{i18n::tr, labels, result_json::comparison_json},
};
use serde_json::json;

use super::condition_text;
use crate::{
    failure::Failure,
    find,
    out::CliOutput,
    session::{CliSession, check_early_look},
};

/// Compare two reviews: what is better, worse, new, and why the tier changed
///
/// If the reviews use different versions of the framework, their questions are matched by id and by the crosswalk of
/// the framework.
#[derive(Debug, clap::Args)]
pub(crate) struct CompareCommand {
    /// The earlier review, by title or id [default: the one before the later one]
    before: Option<String>,
    /// The later review, by title or id [default: the latest]
    after: Option<String>,
    /// Compare other people's answers even if a review is blind and you haven't submitted yours yet
    #[arg(long)]
    early: bool,
}

impl CompareCommand {
    pub(crate) fn run(self, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
        let synced = session.synced_workspace()?;
        let workspace = &synced.workspace;
        let later = match self.after.as_deref() {
            Some(wanted) => find::review(workspace, Some(wanted))?,
            None => latest_review(workspace, |_| true)?,
        };
        let previous = workspace.review_before(&later).map(|it| it.id);
        let earlier = match self.before.as_deref() {
            Some(wanted) => find::review(workspace, Some(wanted))?,
            None => latest_review(workspace, |it| Some(it.id) == previous)?,
        };
        for review in [&earlier, &later] {
            check_early_look(workspace, review, self.early.into())?;
        }
        let comparison = compare::compare_results(
            compared_side(workspace, &earlier)?,
            compared_side(workspace, &later)?,
        );
        let (old_framework, new_framework) =
            (find::framework_of(workspace, &earlier)?, find::framework_of(workspace, &later)?);
        // Removed questions exist in the earlier version only.
        let frameworks: [&Framework; 2] = [new_framework, old_framework];
        let describe = |id: &NodeId, describe_node: fn(&Framework, &Node) -> String| {
            let text = frameworks.iter().find_map(|it| Some(describe_node(it, it.node(id)?)));
            text.unwrap_or_else(|| id.to_string())
        };
        out.line(format!("{} → {}", earlier.title, later.title))?;
        for review in [&earlier, &later] {
            if let Some(note) = results::partial_result(workspace, review) {
                out.line(format!("{}: {note}", review.title))?;
            }
        }
        let (old_tier, new_tier) = &comparison.tier;
        let (before, after) = (labels::tier(old_tier.as_ref()), labels::tier(new_tier.as_ref()));
        out.line(format!("\nTier: {before} → {after} ({})", movement_label(comparison.movement)))?;
        print_tier_reasons(&comparison, out)?;
        let header = ["", "before", "after", ""].map(str::to_owned);
        let title = |it: &ComparedNode| {
            describe(&it.id, |framework, it| framework.localized(&it.text).to_owned())
        };
        let mut rows = vec![Vec::from(header)];
        rows.extend(comparison.dimensions.iter().map(|it| change_row(title(it), it)));
        out.line("")?;
        out.table(&rows)?;
        print_changes(&comparison, out, &|it| describe(&it.id, labels::question_title))?;
        out.json(json!({ "before": earlier.id, "after": later.id, "comparison": comparison_json(&comparison) }))
    }
}

/// Returns the review that was opened last of those that `fits` selects.
fn latest_review(
    workspace: &Workspace,
    fits: impl Fn(&Review) -> bool,
) -> Result<Arc<Review>, Failure> {
    let fitting = workspace.reviews.values().filter(|it| fits(it));
    fitting.max_by_key(|it| (it.ordinal, it.id)).cloned().ok_or_else(|| {
        let remedy = "`muster review list` lists all; name two: `muster compare BEFORE AFTER`";
        Failure::failed(tr!("reports-no-trend").trim_end_matches('.'), remedy)
    })
}

fn compared_side<'a>(
    workspace: &'a Workspace,
    review: &'a Review,
) -> Result<ComparedResult<'a>, Failure> {
    let framework = find::framework_of(workspace, review)?;
    let outcome = review.result.as_deref().ok_or_else(|| {
        let headline = format!("{} has no result yet", review.title);
        Failure::failed(headline, "Sync first: part of the review is not here")
    })?;
    Ok(ComparedResult { framework, outcome })
}

/// Prints the conditions that made the tier change, as they were before and after.
fn print_tier_reasons(comparison: &Comparison, out: &mut CliOutput) -> Result<(), Failure> {
    let describe = |it: &Option<ConditionOutcome>| {
        it.as_ref().map_or_else(|| tr!("reports-no-such-condition").to_owned(), condition_text)
    };
    for condition in comparison.flipped.iter().filter(|it| it.decided) {
        let tier = &condition.name;
        out.line(format!("  {tier}, before: {}", describe(&condition.before)))?;
        out.line(format!("  {tier}, after:  {}", describe(&condition.after)))?;
    }
    Ok(())
}

fn change_row(title: String, node: &ComparedNode) -> Vec<String> {
    let figure =
        |it: &Option<Exact>| it.as_ref().map_or_else(|| "-".to_owned(), |it| it.display(2));
    vec![title, figure(&node.before), figure(&node.after), movement_label(node.movement).to_owned()]
}

/// Prints the number of unchanged questions, then lists the others by kind of change, such as improved or worse.
fn print_changes(
    comparison: &Comparison,
    out: &mut CliOutput,
    name: &dyn Fn(&ComparedNode) -> String,
) -> Result<(), Failure> {
    let movements = [
        Movement::Improved,
        Movement::Regressed,
        Movement::New,
        Movement::NotReconfirmed,
        Movement::NoLongerApplies,
        Movement::Removed,
    ];
    let unchanged = comparison.count_questions(Movement::Unchanged);
    out.line(format!("\n{} unchanged", labels::count(unchanged, "question", "questions")))?;
    for movement in movements.into_iter().filter(|it| comparison.count_questions(*it) > 0) {
        out.line(format!("\n{} ({}):", heading(movement), comparison.count_questions(movement)))?;
        for it in comparison.questions.iter().filter(|it| it.movement == movement) {
            let figure = |it: &Option<Exact>| {
                it.as_ref().map_or_else(|| "-".to_owned(), super::round_figure)
            };
            let (before, after) = (figure(&it.before), figure(&it.after));
            // An open question has an answer, but no figure.
            out.line(match (&it.before, &it.after) {
                (None, None) => format!("  {}", name(it)),
                (Some(_), _) | (_, Some(_)) => format!("  {}: {before} → {after}", name(it)),
            })?;
        }
    }
    Ok(())
}

fn movement_label(movement: Movement) -> &'static str {
    match movement {
        Movement::Improved => "improved",
        Movement::Regressed => "worse",
        Movement::Unchanged => "same",
        Movement::New => "new",
        Movement::NotReconfirmed => "not re-confirmed",
        Movement::NoLongerApplies => "no longer applies",
        Movement::Removed => "removed",
    }
}

fn heading(movement: Movement) -> String {
    labels::capitalize(movement_label(movement))
}
