//! `muster init`.

use std::{path::Path, sync::Arc};

use muster_core::{
    setup::{
        create::{CreateWorkspace, FirstReview},
        defaults::{self, QuestionSet},
        library,
    },
    text::i18n,
};
use muster_model::{control::op::Secrecy, review::OpenReview, rights::refusal::Refusal};
use serde_json::json;

use crate::{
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
    let framework = find_framework(session, &args.framework)?;
    if !Path::new(&args.framework).is_file() && !session.node_state().workspaces.is_empty() {
        library::Shareable::new(&framework).map_err(Failure::Failed)?;
    }
    let first_review = FirstReview {
        framework: Arc::clone(&framework),
        questions: if args.short { QuestionSet::Short } else { QuestionSet::All },
        title: session.review_name().map(str::to_owned),
        secrecy: if args.open { Secrecy::Open } else { OpenReview::FIRST_SECRECY },
        has_due_date: true,
        locale: i18n::current_locale(),
    };
    let case = CreateWorkspace {
        name: args.name,
        me: own_name(session, args.me)?,
        device: args.device.unwrap_or_else(device_name),
        first_review: Some(first_review),
    };
    let id = session.carry_out(&case).await?;

    let synced = session.find_workspace(Some(&id.to_string()))?;
    let workspace = &synced.workspace;
    let review = workspace.current_review().ok_or(Refusal::NoReview)?;
    let name = framework.localized(&framework.pack().title);
    out.line(format!(
        "Created “{}” and its first review, “{}”: {name}.",
        workspace.name, review.title
    ))?;
    safety::note_portable_key(session, &synced, out)?;
    out.json(json!({ "workspace": id }))
}
