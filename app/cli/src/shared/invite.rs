//! Makes an invitation and hands it out, for `invite` and for a change to a person who hasn't
//! joined yet.

use std::path::{Path, PathBuf};

use muster_core::{
    import::file_kind::{FileKind, client_file_name},
    people::{
        add_people::ListedPerson,
        invitation,
        invite::{InvitePerson, switch_before_inviting},
        team,
        tickets::MakeTickets,
    },
    setup::folder::shared_folder,
    use_case::node_calls::{NoteHandouts, SetDirectSync},
};
use muster_intake::ask::people_list;
use muster_model::{content::edit::Contact, rights::refusal::Refusal, snapshot::Workspace};
use muster_report::profile::ProfileText;
use muster_sync::{
    format::{direct_sync::Consent, ticket::Ticket},
    node::{
        clock,
        state::{Handouts, SyncedWorkspace},
    },
};
use serde_json::json;

use crate::{
    arguments::{UserConsent, files},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::{
        area::{ShareChoices, ShareOptions},
        invitation::{RoleArgument, read_ticket},
        network,
    },
};

/// The options of an invitation, as they were typed.
pub(crate) struct InviteRequest {
    pub(crate) name: String,
    pub(crate) role: Option<RoleArgument>,
    pub(crate) share: ShareOptions,
    /// `None` for the default name.
    pub(crate) file: Option<PathBuf>,
    pub(crate) consent: UserConsent,
}

pub(crate) async fn invite(
    request: InviteRequest,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let InviteRequest { name, role, share, file, consent } = request;
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let mut listed = people_list::parse_person(&name);
    if InvitePerson::is_known(workspace, &name) {
        // A known name stays whole, even if a part of it looks like a job title.
        let contact = Contact { name, address: String::new() };
        listed = ListedPerson { contact, ..ListedPerson::default() };
    }
    let mut person = InvitePerson {
        name: listed.contact.name,
        role: role.map(Into::into),
        share: share.find(workspace)?.or(listed.share),
    };
    if let Some(choices) = ShareChoices::new(workspace)
        && person.needs_share(workspace, clock::now())
    {
        // A refusal comes before the question.
        session.in_workspace(workspace.id, |it| MakeTickets::for_person(&person, it))?;
        let people = [(person.name.as_str(), &mut person.share)];
        choices.complete(workspace, people, consent, out)?;
    }
    let mut case = session.in_workspace(workspace.id, |it| MakeTickets::for_person(&person, it))?;
    case.reply_to = ProfileText::Email.read(session.data_dir()).unwrap_or_default();
    let case = case.addressed_to(&listed.contact.address);
    let terms = &case.invitations.first().ok_or(Refusal::NotAdmitted)?.terms;
    let is_known = terms.member.is_some()
        || workspace.members.values().any(|it| it.removed.is_none() && it.name == terms.name);
    if is_known && (person.role.is_some_and(|it| it != terms.role) || person.share.is_some()) {
        out.note(format!(
            "{} keeps their role and questions. `muster member edit` changes them.",
            terms.name
        ))?;
    }
    let path = file
        .unwrap_or_else(|| client_file_name(&[&terms.name], FileKind::Ticket.extension()).into());
    let file = Some(path.as_path()).filter(|it| *it != Path::new("-"));
    // Otherwise a valid invitation could be made whose ticket is lost.
    file.map_or(Ok(()), |it| check_replaceable(it, workspace, &terms.name))?;
    prepare_network(session, &synced, consent, out).await?;
    let implied = team::describe_implied(workspace, &terms.implied);
    for ticket in session.carry_out(&case).await? {
        hand_out(&ticket, file, out)?;
        let handouts = Handouts::of_invitation(ticket.invite_id(), clock::now());
        session.carry_out(&NoteHandouts { workspace: workspace.id, handouts }).await?;
        if ticket.hosts.len() > 1 && ticket.folder.is_none() {
            // The other hosts take requests while this device is off, once they know the
            // invitation.
            drop(session.node().sync_briefly(workspace.id, network::automatic::TIME_LIMIT).await);
        }
    }
    implied.iter().try_for_each(|it| out.note(format!("{it}.")))
}

/// Refuses to overwrite any file but an earlier invitation of the same person.
fn check_replaceable(path: &Path, workspace: &Workspace, name: &str) -> Result<(), Failure> {
    let is_theirs = |it: Ticket| it.workspace == workspace.id && it.heading.invitee == name;
    if path.is_file() && !read_ticket(&path.to_string_lossy()).is_ok_and(is_theirs) {
        return Err(Failure::failed(
            format!("{} already exists", path.display()),
            "Name another file with --out",
        ));
    }
    files::check_can_write(path, true.into())
}

/// Asks about the relay if that is due, and waits until it is connected.
async fn prepare_network(
    session: &CliSession,
    synced: &SyncedWorkspace,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let mut answer = (consent == UserConsent::Given).then_some(Consent::Given);
    // With `--offline` or `--bind`, this run uses no relay.
    if answer.is_some() || session.mode().is_none() {
        if answer.is_none() && synced.needs_sync_choice() && out.can_ask() {
            let typed = out.ask(format!(
                "{}\nSync directly? [yes/no]",
                muster_core::setup::network_mode::describe_suggested_sync()
            ))?;
            answer = Some(if matches!(typed.to_lowercase().as_str(), "y" | "yes") {
                Consent::Given
            } else {
                Consent::Declined
            });
        }
        let remedy = "To agree, add --yes. Or set up sync first: `muster config sync URL`, `muster config sync lan` or `muster folder add PATH`";
        if let Some(direct) = switch_before_inviting(synced, answer)
            .map_err(|it| Failure::decision(it.headline, remedy))?
        {
            session.carry_out(&SetDirectSync { workspace: synced.workspace.id, direct }).await?;
        }
    }
    if shared_folder(&synced.sync).is_none()
        && let Some(why) = network::explain_missing_relay(
            network::wait_for_relay(session, synced.workspace.id).await,
        )
    {
        out.note(format!("This device can be reached on this network only: {why}"))?;
    }
    Ok(())
}

fn hand_out(ticket: &Ticket, file: Option<&Path>, out: &mut CliOutput) -> Result<(), Failure> {
    let name = &ticket.heading.invitee;
    let remarks = invitation::describe_inviters_part(ticket)
        .into_iter()
        .chain(invitation::describe_approval(ticket).map(str::to_owned));
    if let Some(path) = file {
        files::write_file(path, invitation::file_text(ticket).as_bytes(), true.into())?;
        out.line(format!("Send {} to {name}, and to nobody else.", path.display()))?;
        out.lines(remarks)?;
    } else {
        out.line(ticket)?;
        out.notes(remarks)?;
    }
    out.json(json!({ "name": name, "ticket": ticket.to_string(), "file": file.map(Path::to_string_lossy), "folder": ticket.folder }))
}
