//! `muster finding list`.

use muster_core::text::{i18n::tr, labels};

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan,
};

/// List the findings
///
/// Failed essentials and failed checks become findings automatically. A finding keeps its number, and returns in later
/// reviews until it is resolved.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster finding list")]
pub(crate) struct Args;

pub(super) fn run(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let context = session.context()?;
    let view = context.plan_view();
    view.findings.iter().try_for_each(|it| plan::print_finding(it, out))?;
    out.line(match (view.review, view.raised) {
        (None, _) => tr!("plan-findings-hidden").to_owned(),
        (Some(_), 0) => tr!("plan-findings-none").to_owned(),
        (Some(_), n) => tr!("plan-findings-open", open = view.open_findings(), n = n),
    })?;
    labels::judgement_conflicts(&context.review).iter().try_for_each(|it| out.line(it))?;
    out.json(view)
}
