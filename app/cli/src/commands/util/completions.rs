//! `muster util completions`.

use crate::output::{CliOutput, failure::Failure};

/// Print completions for a shell
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Name of the shell
    shell: clap_complete::Shell,
}

pub(super) fn run(
    args: &Args,
    mut muster: clap::Command,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut muster, "muster", &mut script);
    out.raw(&script)
}
