//! `muster finding list`.

use muster_core::text::i18n::tr;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan,
};

/// List the findings
///
/// Findings are one list across all reviews. Each review proposes one for every failed essential or
/// check, and for its five worst gaps. Only a person fixes or accepts one.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster finding list")]
pub(crate) struct Args;

pub(super) fn run(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let context = session.context()?;
    let view = context.plan_view();
    view.findings.iter().try_for_each(|it| plan::print_finding(it, out))?;
    for it in &view.withdrawn {
        out.line(format!("{}: {}. {}", tr!("board-withdrawn"), it.number, it.describe()))?;
    }
    out.line(view.count_findings())?;
    let total = view.total().describe();
    if !total.is_empty() {
        out.line(tr!("plan-total", sum = total))?;
    }
    if !view.earlier_findings.is_empty() {
        out.line(format!("\n{}", tr!("plan-earlier")))?;
    }
    view.earlier_findings.iter().try_for_each(|it| out.line(it.finding.heading()))?;
    out.json(view)
}
