//! `muster review correct`.

use muster_core::text::labels;
use muster_model::{
    review::{CorrectReview, DiscardCorrection},
    snapshot::Phase,
};
use serde_json::json;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Correct a finished review
///
/// It keeps its date and its place in comparisons. Change what was wrong, then use
/// `muster review finish`. Earlier signatures stay on record.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example:\n  muster review correct --reason \"The restore test left out one system\""
)]
pub(crate) struct Args {
    /// Title or id [default: the latest one]
    #[arg(value_name = "REVIEW")]
    which: Option<String>,
    /// Reason. Reports show it, and it can't be erased, so don't say who answered what
    #[arg(long, value_name = "TEXT", required_unless_present = "discard")]
    reason: Option<String>,
    /// Discard an unfinished correction, so that the earlier result counts again
    #[arg(long, conflicts_with = "reason")]
    discard: bool,
    /// Correct it even if a later review follows, or late decisions then count
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let wanted = args.which.as_deref().or(session.review_name());
    let Some(reason) = args.reason else {
        let review =
            find::review_for_step(workspace, wanted, |it| it.phase() == Phase::Correcting)?;
        session.apply(&DiscardCorrection(review.id), args.yes.into()).await?;
        let version = review.corrections.len();
        out.line(format!(
            "Version {version} of {} counts again.",
            labels::review_title(workspace, &review)
        ))?;
        return out.json(json!({ "review": review.id, "revision": version }));
    };
    let review = find::review_for_step(workspace, wanted, |_| false)?;
    session.apply(&CorrectReview { review: review.id, reason }, args.yes.into()).await?;
    let title = labels::review_title(workspace, &review);
    let version = review.version() + 1;
    out.line(format!("Started version {version} of {title}. It is a draft until it is signed."))?;
    out.note("Change what was wrong, then use `muster review finish`.")?;
    if workspace.reviews.values().any(|it| it.id != review.id && it.phase() != Phase::Finished) {
        out.note(format!(
            "Another review is unfinished, so add --review \"{}\" to each command.",
            review.title
        ))?;
    }
    out.json(json!({ "review": review.id, "revision": version }))
}
