//! `muster framework`.

pub(crate) mod check;
mod export;
mod import;
mod list;
mod show;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    List(list::Args),
    Show(show::Args),
    Check(check::Args),
    Import(import::Args),
    Export(export::Args),
}

impl Command {
    pub(crate) fn run(self, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
        match self {
            Self::List(_) => list::run(session, out),
            Self::Show(args) => show::run(&args, session, out),
            Self::Check(args) => check::run(&args, out),
            Self::Import(args) => import::run(&args, session, out),
            Self::Export(args) => export::run(&args, session, out),
        }
    }
}
