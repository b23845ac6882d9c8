//! `muster invite`.

use std::path::PathBuf;

use muster_core::people::invite::open_invitation;
use muster_model::{people::RevokeInvitation, snapshot::Workspace};
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::{
        area::ShareOptions,
        invitation::RoleArgument,
        invite::{InviteRequest, invite},
    },
};

/// Invite a person, for the first time or again
///
/// Send the file to that person only. They can answer right away, whether or not you are online.
/// Members can see all results. The invitation ends when you withdraw it, remove the person or
/// finish the review.
///
/// A member or former member of that name gets a new device and keeps their answers, as does a
/// guest who has answers or actions. You compare six words before you accept it.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster invite \"Ben, Head of IT\"\n  muster invite Cleo --area hr\n  muster invite me"
)]
pub(crate) struct Args {
    /// Name of the person, optionally with a job title; or `me` for another device of yours
    name: String,
    /// Role of a new person [default: respondent]
    #[arg(long, value_enum)]
    role: Option<RoleArgument>,
    #[command(flatten)]
    share: ShareOptions,
    /// File to write, or - for standard output [default: NAME.muster-ticket]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Withdraw their unused invitations instead
    #[arg(long, conflicts_with_all = ["role", "area", "dimensions", "out"])]
    withdraw: bool,
    /// Agree to sync through a public relay, unless the organisation has chosen how to connect.
    /// Take the area Other if the job title suggests none
    #[arg(long)]
    yes: bool,
}

impl Args {
    pub(crate) fn withdraws(&self) -> bool {
        self.withdraw
    }
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let name = workspace
        .own_member()
        .filter(|_| args.name == "me")
        .map_or(args.name, |it| it.name.clone());
    if args.withdraw {
        return withdraw(session, workspace, &name, out).await;
    }
    let consent = args.yes.into();
    let request =
        InviteRequest { name, role: args.role, share: args.share, file: args.out, consent };
    invite(request, session, out).await
}

async fn withdraw(
    session: &CliSession,
    workspace: &Workspace,
    name: &str,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let invite = open_invitation(workspace, name).ok_or_else(|| {
        Failure::usage(
            format!("There is no unused invitation for “{name}”"),
            "`muster member list` shows who is invited",
        )
    })?;
    session.apply(&RevokeInvitation(invite.id), UserConsent::Missing).await?;
    out.line(format!("The invitation for {} was withdrawn", invite.name))?;
    out.json(json!({ "withdrawn": invite.name }))
}
