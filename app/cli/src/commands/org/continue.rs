//! `muster org continue`.

use muster_core::setup::continue_workspace::ContinueWorkspace;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure, recovery_code},
    session::CliSession,
    shared::profile::device_name,
};

/// Continue in a new organisation that you own, as a last resort
///
/// Any member can do this if the only owner and the recovery code are gone. The finished reviews,
/// the findings and the plan are copied. Notes, comments and files stay in the old organisation,
/// which doesn't change.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Name of the new organisation
    name: String,
    /// Skip confirmation
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let from = session.synced_workspace()?.workspace.id;
    let case =
        ContinueWorkspace { from, name: args.name, device: device_name(), keeps_code: false };
    let outcome = session.run(&case, UserConsent::from(args.yes)).await?;
    out.outcome(&outcome)?;
    if let Some(code) = &outcome.facts.recovery {
        recovery_code::print(code, out)?;
    }
    out.note("Choose it with --org NAME. `muster invite NAME` brings a colleague along.")
}
