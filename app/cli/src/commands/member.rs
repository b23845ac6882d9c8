//! `muster member`: the people in an organisation.

mod accept;
mod add;
mod edit;
mod erase;
mod hand_over;
mod list;
mod remove;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    List(list::Args),
    Add(add::Args),
    Edit(edit::Args),
    Accept(accept::Args),
    Remove(remove::Args),
    Erase(erase::Args),
    HandOver(hand_over::Args),
}

impl Command {
    /// Returns whether the command connects to another device.
    pub(crate) fn needs_network(&self) -> bool {
        matches!(self, Self::Remove(_) | Self::Erase(_))
    }

    pub(crate) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::List(_) => list::run(session, out),
            Self::Add(args) => add::run(args, session, out).await,
            Self::Edit(args) => edit::run(args, session, out).await,
            Self::Remove(args) => remove::run(args, session, out).await,
            Self::Erase(args) => erase::run(args, session, out).await,
            Self::HandOver(args) => hand_over::run(args, session, out).await,
            Self::Accept(args) => accept::run(args, session, out).await,
        }
    }
}
