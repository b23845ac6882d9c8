//! `muster review end`.

use muster_core::text::labels;
use muster_model::{review::Reveal, snapshot::Phase};
use serde_json::json;

use crate::{
    output::{CliOutput, failure::Failure, notes::note_older_devices},
    session::CliSession,
    shared::answer::replies::note_unclear_lines,
};

/// End collecting, and let all members see the levels and the result
///
/// Later answers count only if a facilitator accepts them.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// End it even if some people's answers haven't arrived, or the clock looks wrong
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.selected_review_preferring(|it| it.phase() == Phase::Collecting)?;
    note_unclear_lines(&context, out)?;
    note_older_devices(&context.synced, out)?;
    let review = &context.review;
    session
        .apply(&Reveal { review: review.id }, args.yes.into())
        .await
        .map_err(warn_of_finality)?;
    let title = labels::review_title(context.workspace(), &context.review);
    if review.sealed {
        out.line(format!(
            "Collecting has ended in {title}. Hidden answers appear after the next sync with their authors"
        ))?;
    } else {
        out.line(format!("Collecting has ended in {title}: everyone sees all levels from now on"))?;
    }

    out.json(json!({ "review": review.id }))
}

/// Adds to a question that the step can't be undone.
fn warn_of_finality(mut failure: Failure) -> Failure {
    if let Failure::Decision(advice) = &mut failure {
        advice.remedy.push_str(". This can't be undone");
    }
    failure
}
