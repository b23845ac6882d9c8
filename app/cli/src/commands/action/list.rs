//! `muster action list`.

use muster_core::text::i18n::tr;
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
    let actions: Vec<_> = view.all_actions().filter(|it| args.all || it.is_open()).collect();
    if !actions.is_empty() {
        plan::print_actions(&actions, out)?;
    }
    let counts = view.counts();
    let cost = view.total();
    out.line(counts.describe())?;
    let total = cost.describe();
    if !total.is_empty() {
        out.line(tr!("plan-total", sum = total))?;
    }
    out.json(json!({ "actions": actions, "counts": counts, "cost": cost }))
}
