//! `muster finding edit`.

use muster_core::plan::confirm_fix::ConfirmFix;
use muster_model::{
    findings::{ChangeFindings, FindingChange},
    plan::SetFindingStatus,
};
use muster_scoring::answer::judgement::FindingStatus;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan,
};

/// Reword or resolve a finding, or accept its risk
///
/// Resolving marks its actions as done. An empty text restores Muster's wording. After the review is finished, only the state can change.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster finding edit 2 --state resolved")]
pub(crate) struct Args {
    /// Number in the list, or the related question
    finding: String,
    /// Title, as a statement
    #[arg(long)]
    title: Option<String>,
    #[command(flatten)]
    fields: plan::FindingOptions,
    /// New state
    #[arg(long)]
    state: Option<State>,
    /// Management's response; an accepted risk needs one
    #[arg(long, value_name = "TEXT")]
    response: Option<String>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let (review, finding) = context.find_finding(&args.finding)?;
    let wording = FindingChange { title: args.title, ..args.fields.into_change(&context)? };
    let (id, response) = (finding.id.clone(), args.response);
    let status = args.state.map(|it| match it {
        State::Open => FindingStatus::Open,
        State::Resolved => FindingStatus::Resolved,
        State::RiskAccepted => FindingStatus::RiskAccepted,
    });
    if let Some(status) = status
        && wording == FindingChange::default()
    {
        let (workspace, response) = (context.workspace(), response.unwrap_or_default());
        if status == FindingStatus::Resolved {
            let intent = ConfirmFix::new(workspace, review, id).with_response(response);
            session.commit(workspace, &intent, UserConsent::Missing).await?;
        } else {
            let intent = SetFindingStatus { review, id, status, response };
            session.commit(workspace, &intent, UserConsent::Missing).await?;
        }
    } else {
        let change = Some(FindingChange { status, response, shown: finding.texts(), ..wording });
        let intent = ChangeFindings { review, id, change };
        session.commit(context.workspace(), &intent, UserConsent::Missing).await?;
    }
    plan::print_saved_finding(session, &finding.id, out)
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum State {
    Open,
    Resolved,
    RiskAccepted,
}
