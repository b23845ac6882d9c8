//! `muster finding add`.

use muster_base::ids::Name;
use muster_model::findings::{ChangeFindings, FindingChange};
use muster_sync::format::randomness::new_action_id;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan,
};

/// Add a finding
///
/// With --about, Muster suggests whatever you leave out.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example:\n  muster finding add \"No one is on call at night\" --about S6 --severity high"
)]
pub(crate) struct Args {
    /// Title, as a statement
    #[arg(required_unless_present = "about")]
    title: Option<String>,
    #[command(flatten)]
    fields: plan::FindingOptions,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let change = FindingChange { title: args.title, ..args.fields.into_change(&context)? };
    // A finding in Muster's words has the id of its question, so that it is listed only once.
    let id = match change.questions.iter().flatten().next() {
        Some(question) if change.title.is_none() => question.clone(),
        Some(_) | None => Name::nearest(&new_action_id()?.to_string()),
    };
    let intent = ChangeFindings { review: context.review.id, id, change: Some(change) };
    session.commit(context.workspace(), &intent, UserConsent::Missing).await?;
    plan::print_saved_finding(session, &intent.id, out)
}
