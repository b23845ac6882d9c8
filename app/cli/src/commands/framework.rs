//! `muster framework`.

pub(crate) mod check;
mod export;
mod import;
mod list;
mod show;

use muster_scoring::framework::shipped_framework;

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
    /// Returns whether the command names a built-in framework, for which no organisation has to be
    /// opened.
    pub(crate) fn names_shipped(&self) -> bool {
        let name = match self {
            Self::Show(args) => args.framework.as_deref(),
            Self::Export(args) => Some(args.framework.as_str()),
            Self::List(_) | Self::Check(_) | Self::Import(_) => None,
        };
        name.and_then(shipped_framework).is_some()
    }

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
