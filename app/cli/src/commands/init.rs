//! `muster init`.

use std::path::Path;

use muster_core::setup::{
    defaults::{self, QuestionSet},
    library,
};
use muster_model::{
    control::op::Secrecy,
    rights::{checked_name, refusal::NamedItem},
    series::CreateAssessment,
};
use muster_system::local_time;
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::{
        framework::find_framework,
        profile::{device_name, own_name},
        safety,
    },
};

/// Set up an organisation with its first review
///
/// The review is named after the half-year, unless --review gives a title. You answer all questions
/// until you invite others.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster init \"Harbour Logistics\" --me Ana --short")]
pub(crate) struct Args {
    /// Name of the organisation
    name: String,
    /// Your name, as others will see it
    #[arg(long, value_name = "NAME")]
    me: Option<String>,
    /// Framework; `muster framework list` shows the ids
    #[arg(long, value_name = "ID|FILE", default_value = defaults::FRAMEWORK)]
    framework: String,
    /// Ask only the short form
    #[arg(long)]
    short: bool,
    /// Let all members see answers as they come, not only when collecting has ended
    #[arg(long)]
    open: bool,
    /// Name of this device [default: the name of this computer]
    #[arg(long, value_name = "NAME")]
    device: Option<String>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    // All that can refuse the review is checked before the organisation exists.
    let framework = find_framework(session, &args.framework)?;
    if !Path::new(&args.framework).is_file() && !session.node_state().workspaces.is_empty() {
        library::Shareable::new(&framework).map_err(Failure::Failed)?;
    }
    CreateAssessment::check_framework(&framework)?;
    let title = session.review_name().map(|it| checked_name(it, NamedItem::Review)).transpose()?;
    let me = own_name(session, args.me)?;
    let device = args.device.unwrap_or_else(device_name);
    let id = session.node().create_workspace_keeping_code(args.name, me, device).await?;

    let synced = session.find_workspace(Some(&id.to_string()))?;
    let workspace = &synced.workspace;
    let questions = if args.short { QuestionSet::Short } else { QuestionSet::All };
    let assessment = defaults::new_assessment(workspace, framework.clone(), questions);
    let mut review = defaults::review(workspace, assessment, local_time::today());
    review.title = title.unwrap_or(review.title);
    if args.open {
        review.secrecy = Secrecy::Open;
    }
    session.commit(workspace, &review, UserConsent::Missing).await?;
    let name = framework.localized(&framework.pack().title);
    out.line(format!(
        "Created “{}” and its first review, “{}”: {name}.",
        workspace.name, review.title
    ))?;
    safety::note_portable_key(session, &synced, out)?;
    out.json(json!({ "workspace": id }))
}
