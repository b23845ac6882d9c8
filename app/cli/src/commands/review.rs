//! `muster review`: the life of a review.

mod correct;
mod delete;
mod edit;
mod end;
mod finish;
mod import;
mod list;
mod merge;
mod open;
mod sign;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    Open(open::Args),
    List(list::Args),
    Edit(edit::Args),
    End(end::Args),
    Finish(finish::Args),
    Sign(sign::Args),
    Correct(correct::Args),
    Import(import::Args),
    Merge(merge::Args),
    Delete(delete::Args),
}

impl Command {
    pub(crate) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::Open(args) => open::run(args, session, out).await,
            Self::List(_) => list::run(session, out),
            Self::Edit(args) => edit::run(args, session, out).await,
            Self::End(args) => end::run(args, session, out).await,
            Self::Finish(args) => finish::run(args, session, out).await,
            Self::Sign(args) => sign::run(args, session, out).await,
            Self::Correct(args) => correct::run(args, session, out).await,
            Self::Import(args) => import::run(args, session, out).await,
            Self::Merge(_) => merge::run(session, out).await,
            Self::Delete(args) => delete::run(args, session, out).await,
        }
    }
}
