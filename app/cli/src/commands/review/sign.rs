//! `muster review sign`.

use muster_core::{result::sign_off, text::labels};
use muster_model::review::{AskToSign, SignOff};
use serde_json::json;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Add your signature to a finished review, or ask others for theirs
///
/// Facilitators and owners can sign, and so can members who were asked.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster review sign --ask Ben")]
pub(crate) struct Args {
    /// Note with your signature
    #[arg(long, value_name = "TEXT")]
    note: Option<String>,
    /// Ask these members to sign, without signing yourself
    #[arg(long, value_name = "MEMBER", num_args = 1.., conflicts_with_all = ["list", "note"])]
    ask: Vec<String>,
    /// Only list the signatures
    #[arg(long, conflicts_with = "note")]
    list: bool,
    /// Sign even if the clock looks wrong, or this version calculates another result
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let workspace = context.workspace();
    let review = context.review.id;
    if !args.ask.is_empty() {
        let members = args.ask.iter().map(|name| find::member(workspace, name).map(|it| it.id));
        let ask = AskToSign { review, add: members.collect::<Result<_, _>>()?, remove: Vec::new() };
        session.apply(&ask, args.yes.into()).await?;
    } else if !args.list {
        let note = args.note.unwrap_or_else(|| SignOff::suggested(workspace, &context.review).note);
        session.apply(&SignOff { review, note }, args.yes.into()).await?;
    }
    print_signatures(session, out)
}

fn print_signatures(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let context = session.context()?;
    let workspace = context.workspace();
    let review = &context.review;
    let headline = sign_off::describe_progress(workspace.sign_off(review.id));
    let people =
        sign_off::sign_off_rows(workspace, review, &|it| labels::member_name(workspace, it));
    out.line(format!("{}: {headline}", review.title))?;
    let rows = people
        .iter()
        .map(|it| [&it.name, &it.text, &it.fingerprint, &it.note].map(String::clone).to_vec());
    out.table(&rows.collect::<Vec<_>>())?;
    out.lines(sign_off::describe_earlier_signatures(workspace, review))?;
    out.json(json!({ "headline": headline, "people": people }))
}
