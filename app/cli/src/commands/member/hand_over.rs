//! `muster member hand-over`.

use std::path::PathBuf;

use muster_model::people::MakeOwner;

use crate::{
    arguments::{
        UserConsent,
        files::{self, Overwrite},
        find,
    },
    output::{self, CliOutput, failure::Failure, recovery_code},
    session::CliSession,
};

/// Make someone an owner: your deputy or your successor
///
/// You stay an owner until they remove you, which gives them a new recovery code.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster member hand-over Ben\n  muster member hand-over --out client.muster-bundle"
)]
pub(crate) struct Args {
    /// A member who uses Muster
    #[arg(required_unless_present = "out")]
    who: Option<String>,
    /// For someone who isn't a member: write a backup, and print the code that opens it
    #[arg(long, value_name = "FILE", conflicts_with = "who")]
    out: Option<PathBuf>,
    /// Keep or erase the interview notes [default: erase with --out, otherwise keep]
    #[arg(long)]
    notes: Option<Notes>,
    /// Skip confirmation
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = &session.synced_workspace()?.workspace;
    let to = args.who.map(|it| find::member(workspace, &it)).transpose()?;
    let mut case = MakeOwner::new(to.map(|it| it.id));
    if let Some(notes) = args.notes {
        case.erases_notes = notes == Notes::Erase;
    }
    if let Some(path) = &args.out {
        files::check_can_write(path, Overwrite::Never)?;
    }
    let outcome = session.run(&case, UserConsent::from(args.yes)).await?;
    // The code comes first, so that it isn't lost if the file can't be written.
    let printed = recovery_code::print_outcome(&outcome, out);
    if let Some(path) = &args.out {
        let bundle = session.node().export_bundle(workspace.id, None, None).await?;
        session.save_sync_file(path, &bundle.content, Overwrite::Never)?;
        out.line(format!("They run `muster restore {}`", output::quote_for_shell(path)))?;
        if bundle.left_out > 0 {
            out.note("Some attached files don't fit into it. Pass on a backup folder instead.")?;
        }
    }
    printed
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Notes {
    Keep,
    Erase,
}
