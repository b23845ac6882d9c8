//! `muster finding delete`.

use muster_core::plan::PlanFinding;
use muster_model::findings::DeleteFinding;
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Delete a finding, or turn a proposal down
///
/// A finding that was signed needs a reason. Reports list it as withdrawn, up to and including the
/// next signed one.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster finding delete 5")]
pub(crate) struct Args {
    /// Number in the list, or the related question
    finding: String,
    /// Why it is withdrawn
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let PlanFinding { finding, actions, .. } = context.find_finding(&args.finding)?;
    let intent = DeleteFinding {
        review: context.review.id,
        id: finding.id,
        reason: args.reason.unwrap_or_default(),
    };
    session.apply(&intent, UserConsent::Missing).await?;
    let view = session.context()?.plan_view();
    if view.all_findings().any(|it| it.finding.id == intent.id) {
        return crate::shared::plan::print_saved_finding(session, &intent.id, out);
    }
    out.line(format!("Deleted the finding “{}”", finding.title))?;
    if view.withdrawn.iter().any(|it| it.id == intent.id) {
        out.line("The signed report keeps it. Updates list it as withdrawn, with your reason.")?;
        if !finding.questions.is_empty() {
            out.line("If its rating was wrong too, use `muster review correct`.")?;
        }
    }
    for action in actions.iter().filter(|it| it.is_open()) {
        out.line(format!(
            "“{}” stays in the plan: `muster action edit {} --status dropped` ends it.",
            action.title,
            action.id.short()
        ))?;
    }
    out.json(json!({ "deleted": intent.id }))
}
