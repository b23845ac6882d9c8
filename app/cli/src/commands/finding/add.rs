//! `muster finding add`.

use muster_base::ids::Name;
use muster_core::brief;
use muster_model::{content::finding::FindingEntry, findings::ChangeFinding};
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
    let is_titled = args.title.is_some();
    let entries = args.fields.into_entries(&context, args.title)?;
    let view = context.plan_view();
    let same = view.finding_replaced_by(&entries);
    let id = match same {
        Some(row) => row.finding.id.clone(),
        None => Name::nearest(&new_action_id()?.to_string()),
    };
    let question = entries.iter().find_map(|entry| {
        let FindingEntry::Questions(all) = entry else { return None };
        all.first().filter(|_| !is_titled && same.is_none())
    });
    let suggested = question
        .and_then(|it| brief::finding_about(context.workspace(), &context.review, it, id.clone()));
    let mut all = suggested.map_or_default(|it| it.entries);
    all.extend(entries);
    let intent = ChangeFinding { review: context.review.id, id, entries: all };
    session.apply(&intent, UserConsent::Missing).await?;
    plan::print_saved_finding(session, &intent.id, out)
}
