//! `muster org`: the organisations on this device.

mod r#continue;
mod delete;
mod edit;
mod list;
mod protect;
mod recovery_code;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    List(list::Args),
    Edit(edit::Args),
    Protect(protect::Args),
    RecoveryCode(recovery_code::Args),
    Continue(r#continue::Args),
    Delete(delete::Args),
}

impl Command {
    pub(crate) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::List(_) => list::run(session, out),
            Self::Edit(args) => edit::run(args, session, out).await,
            Self::Protect(args) => protect::run(args, session, out).await,
            Self::RecoveryCode(args) => recovery_code::run(args, session, out).await,
            Self::Continue(args) => r#continue::run(args, session, out).await,
            Self::Delete(args) => delete::run(args, session, out).await,
        }
    }
}
