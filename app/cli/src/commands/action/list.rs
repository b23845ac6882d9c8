//! `muster action list`.

use muster_core::text::{i18n::tr, money::describe_total};
use serde_json::json;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan,
};

/// List the open actions, with the plan's totals
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster action list --all")]
pub(crate) struct Args {
    /// Include actions that are done or dropped
    #[arg(long)]
    all: bool,
}

pub(super) fn run(args: &Args, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let view = session.context()?.plan_view();
    let actions: Vec<_> = view.actions().filter(|it| args.all || it.is_open()).collect();
    if !actions.is_empty() {
        plan::print_actions(&actions, out)?;
    }
    let (counts, cost) = (view.counts(), view.cost());
    out.line(counts.describe())?;
    if let Some(total) = describe_total(&cost) {
        out.line(tr!("plan-total", sum = total))?;
    }
    out.json(json!({ "actions": actions, "counts": counts, "cost": cost }))
}
