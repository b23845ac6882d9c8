//! `muster action delete`.

use muster_model::{content::action::ActionEntry, plan::ChangeActions};
use serde_json::json;

use crate::{
    arguments::{UserConsent, find},
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Delete an action that was added by mistake
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster action delete \"Test a full restore\"")]
pub(crate) struct Args {
    /// Full title, or the id
    action: String,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let action = context.find_action(&args.action)?;
    find::check_full_name("action", &args.action, &action.title, &action.id.short())?;
    let entries = vec![(action.id, ActionEntry::Removed)];
    let intent = ChangeActions {
        assessment: context.review.assessment,
        review: Some(context.review.id),
        entries,
    };
    session.apply(&intent, UserConsent::Missing).await?;
    out.line(format!("Deleted the action “{}”", action.title))?;
    out.json(json!({ "deleted": action.id }))
}
