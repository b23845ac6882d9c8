//! `muster finding delete`.

use muster_model::findings::DeleteFinding;
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Delete a finding, or turn a proposal down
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
    let finding = context.find_finding(&args.finding)?.finding;
    let intent = DeleteFinding { review: context.review.id, id: finding.id };
    session.commit(context.workspace(), &intent, UserConsent::Missing).await?;
    if session.context()?.plan_view().all_findings().any(|it| it.finding.id == intent.id) {
        return crate::shared::plan::print_saved_finding(session, &intent.id, out);
    }
    out.line(format!("Deleted the finding “{}”", finding.title))?;
    out.json(json!({ "deleted": intent.id }))
}
