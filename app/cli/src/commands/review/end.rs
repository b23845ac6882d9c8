//! `muster review end`.

use muster_core::text::labels;
use muster_model::{control::ReviewState, review::Reveal};
use serde_json::json;

use crate::{
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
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
    let context = session.selected_review_preferring(|it| it.state == ReviewState::Open)?;
    note_unclear_lines(&context, out)?;
    let review = &context.review;
    session
        .commit(context.workspace(), &Reveal { review: review.id }, args.yes.into())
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
    note_new_checks(session, &context, out)?;
    out.json(json!({ "review": review.id }))
}

/// Adds to a question that the step can't be undone.
fn warn_of_finality(mut failure: Failure) -> Failure {
    if let Failure::Decision(advice) = &mut failure {
        advice.remedy.push_str(". This can't be undone");
    }
    failure
}

/// Names the user's tests that have become checks since `before`.
fn note_new_checks(
    session: &CliSession,
    before: &ReviewContext,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let Some(review) = synced.workspace.reviews.get(&before.review.id) else { return Ok(()) };
    for id in review.settings.checks().into_keys() {
        if review.carried_check(id).is_none() && before.review.check_of(id) != review.check_of(id) {
            let subject = labels::question_label(&before.framework, id);
            out.line(format!("{subject}: your test overrides the other answers, as a check in your name. See `muster check`"))?;
        }
    }
    Ok(())
}
