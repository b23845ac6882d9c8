//! `muster join`.

use std::path::PathBuf;

use muster_base::ids::WorkspaceId;
use muster_core::{
    collect::delivery::describe_words,
    people::{
        invitation::{
            InvitationCard, describe_other_edition, describe_past_due, describe_relay,
            warn_of_namesake,
        },
        join::Join,
    },
    setup::folder::shared_folder,
    text::{i18n::tr, labels},
    use_case::{CaseContext, UseCase as _},
};
use muster_model::rights::refusal::Refusal;
use muster_sync::{
    format::ticket::TicketHeading,
    node::{clock, command::CommandError},
};
use muster_system::{cloud::CloudSearch, local_time};

use crate::{
    arguments::UserConsent,
    output::{
        CliOutput,
        failure::Failure,
        joining::{explain_joining, require_admission},
    },
    session::CliSession,
    shared::{invitation::read_ticket, network::ask_for_admission, profile::device_name},
};

/// Open an invitation
///
/// You can answer right away, even if no one else is online. Later commands keep trying to reach
/// the team, directly and through its shared folder. A file always works:
/// `muster export answers.muster-request`.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster join ben.muster-ticket")]
pub(crate) struct Args {
    /// File with the invitation, the invitation itself, or - for standard input
    #[arg(value_name = "FILE")]
    ticket: String,
    /// Your name, as others see it [default: Muster asks; in a script, the invited name]
    #[arg(long, value_name = "NAME")]
    me: Option<String>,
    /// Name of this device [default: the name of this computer]
    #[arg(long, value_name = "NAME")]
    device: Option<String>,
    /// The team's shared folder on this computer, if Muster doesn't find it
    #[arg(long, value_name = "PATH")]
    folder: Option<PathBuf>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let ticket = read_ticket(&args.ticket)?;
    session.load_all().await?;
    // This comes before the question, so that the user can still stop.
    if let Some(advice) = warn_of_namesake(&ticket, &session.node_state()) {
        out.note(format!("{}. {}", advice.headline, advice.remedy))?;
    }
    let name = match args.me {
        None if out.can_ask() => ask_who(&ticket.heading, out)?,
        given => given,
    };
    let case = Join {
        ticket,
        name,
        device: args.device.unwrap_or_else(device_name),
        folder: args.folder,
        places: CloudSearch::of_this_user(),
    };
    let ticket = &case.ticket;
    let id = case.ticket.workspace;
    let mut warnings = Vec::new();
    if !session.has_just_joined(id) {
        let opened = session
            .run(&case, UserConsent::Missing)
            .await
            .map_err(|it| explain_rejoining(session, id, it))?;

        out.lines(describe_relay(ticket).filter(|_| session.mode().is_none()))?;
        warnings = opened.warnings;
        ask_for_admission(session, id).await;
    }
    let context =
        CaseContext { node_state: &session.node_state(), workspace: Some(id), now: clock::now() };
    let outcome = case.outcome(context, None, &[])?;
    let synced = context.synced()?;
    if synced.sync.joining.as_ref().is_some_and(|it| it.refusal.is_some()) {
        require_admission(synced)?;
    }
    let card = InvitationCard::new(ticket);
    out.line(format!("{}\n{}", card.to_line(), card.promise).trim_end())?;
    out.notes(warnings.into_iter().chain(case.describe_other_name()))?;
    let Some(advice) = explain_joining(synced) else { return out.outcome(&outcome) };
    if synced.workspace.reviews.is_empty() {
        out.lines(describe_other_edition(ticket))?;
        out.line(format!("{}. {}", advice.headline, advice.remedy))?;
    } else {
        out.describe(&outcome)?;
        out.lines(describe_words(synced))?;
        out.lines(describe_past_due(ticket, local_time::today()))?;
    }
    if let Some(name) = &ticket.folder
        && shared_folder(&synced.sync).is_none()
    {
        out.line(format!(
            "If you have the shared folder “{name}”, add it with `muster folder add PATH`."
        ))?;
    }
    out.json(outcome)
}

/// Asks whether the user is the invited person, and returns their name if they aren't.
fn ask_who(heading: &TicketHeading, out: &mut CliOutput) -> Result<Option<String>, Failure> {
    let TicketHeading { invitee, inviter, .. } = heading;
    let typed = out.ask(format!("Are you {invitee}? [yes/no]"))?;
    if matches!(typed.to_lowercase().as_str(), "y" | "yes") {
        Ok(None)
    } else if heading.is_known {
        Err(Failure::failed(
            format!("This invitation works only for {invitee}"),
            format!("Ask {inviter} for your own"),
        ))
    } else {
        out.ask("Your name:").map(Some)
    }
}

/// Explains how to join as a new device if `failure` says that this device was removed or is a
/// member already. Returns other errors unchanged.
fn explain_rejoining(session: &CliSession, workspace: WorkspaceId, failure: Failure) -> Failure {
    let Failure::Command(CommandError::Refused(
        why @ (Refusal::DeviceWasRemoved | Refusal::MemberAlready),
    )) = &failure
    else {
        return failure;
    };
    let node_state = session.node_state();
    let name = node_state.workspaces.get(&workspace).map_or("", |it| it.workspace.name.as_str());
    let (headline, purpose) = if *why == Refusal::DeviceWasRemoved {
        let headline = format!("This device was removed from “{name}” and can no longer sync");
        (headline, "To come back as a new device")
    } else {
        let headline = labels::capitalize(tr!("explain-refusal-member-already"));
        (
            headline,
            "`muster sync` fetches what this device still lacks. If you were removed and invited back, come back as a \
             new device",
        )
    };
    let remedy = format!(
        "{purpose}: save your answers with `muster export answers.csv`, run `muster org delete \"{name}\" \
         --yes`, repeat this command, and import them again with `muster import answers.csv`"
    );
    Failure::failed(headline, remedy)
}
