//! `muster action`: the plan.

mod add;
mod delete;
mod edit;
mod list;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    List(list::Args),
    Add(add::Args),
    Edit(edit::Args),
    Delete(delete::Args),
}

impl Command {
    pub(crate) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::List(args) => list::run(&args, session, out),
            Self::Add(args) => add::run(args, session, out).await,
            Self::Edit(args) => edit::run(args, session, out).await,
            Self::Delete(args) => delete::run(args, session, out).await,
        }
    }
}
