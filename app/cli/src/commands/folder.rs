//! `muster folder`: shared folders and backups.

mod add;
mod list;
mod remove;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    Add(add::Args),
    List(list::Args),
    Remove(remove::Args),
}

impl Command {
    pub(crate) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::Add(args) => add::run(args, session, out).await,
            Self::List(_) => list::run(session, out).await,
            Self::Remove(args) => remove::run(args, session, out).await,
        }
    }
}
