//! `muster review delete`.

use muster_core::text::labels;
use muster_model::{
    review::RemoveReview,
    snapshot::{Phase, Review},
};
use serde_json::json;

use crate::{
    arguments::{UserConsent, find},
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Delete a review that was opened by mistake, or a trial
///
/// Its answers are hidden on every device and no longer count. Targets and actions stay. After
/// collecting has ended, only an owner can do this.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster review delete Trial")]
pub(crate) struct Args {
    /// Title or id [default: the latest one that is not finished]
    #[arg(value_name = "REVIEW")]
    which: Option<String>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let is_open = |it: &Review| it.phase() != Phase::Finished;
    let wanted = args.which.as_deref().or(session.review_name());
    let review = find::review_for_step(workspace, wanted, is_open)?;
    if wanted.is_none() && !is_open(&review) {
        let headline = format!("No review is open; “{}” is finished", review.title);
        return Err(Failure::usage(
            headline,
            "Name the review to delete: `muster review delete TITLE`",
        ));
    }
    session.apply(&RemoveReview { review: review.id }, UserConsent::Missing).await?;
    out.line(format!("Deleted the review {}", labels::review_title(workspace, &review)))?;
    let kept = if review.is_imported() { "Actions stay" } else { "Targets and actions stay" };
    out.note(format!("You can restore it in the window. {kept}."))?;
    out.json(json!({ "removed": review.id }))
}
