//! `muster util`: files for packagers and shells.

mod completions;
mod man;

use crate::{
    output::{CliOutput, failure::Failure},
    window::Window,
};

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    Completions(completions::Args),
    Man(man::Args),
}

impl Command {
    pub(crate) fn run(
        self,
        muster: clap::Command,
        window: &dyn Window,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::Completions(args) => completions::run(&args, muster, out),
            Self::Man(_) => man::run(&muster, window, out),
        }
    }
}
