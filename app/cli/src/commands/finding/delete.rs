//! `muster finding delete`.

use muster_model::findings::ChangeFindings;
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Delete a new finding
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster finding delete 5")]
pub(crate) struct Args {
    /// Number in the list, or the related question
    finding: String,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let (review, finding) = context.find_finding(&args.finding)?;
    let intent = ChangeFindings { review, id: finding.id, change: None };
    session.commit(context.workspace(), &intent, UserConsent::Missing).await?;
    out.line(format!("Deleted the finding “{}”", finding.title))?;
    out.json(json!({ "deleted": intent.id }))
}
