//! Invitations as arguments, and the state of a device that has opened one.

use std::{path::Path, time::Duration};

use clap::ValueEnum;
use muster_core::{
    collect::delivery::{describe_joining, describe_words},
    people::join,
    text::{advice::Advice, i18n::tr},
};
use muster_model::{
    control::op::Role,
    ids::{NodeId, WorkspaceId},
    refusal::Refusal,
    workspace::Workspace,
};
use muster_sync::{
    node::{command::NetworkMode, state::SyncedWorkspace},
    ticket::Ticket,
};

use crate::{delivery, failure::Failure, files, find, network, session::CliSession};

/// Time limit for the admission and the first sync. Hosts that don't respond are given up sooner.
const ADMISSION_TIME_LIMIT: Duration = Duration::from_mins(1);

/// Maximum size of a ticket file, in bytes.
const MAX_TICKET_FILE: u64 = 1 << 20;

/// Role, as an argument.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(super) enum RoleArgument {
    Observer,
    Respondent,
    Facilitator,
    Owner,
}

impl From<RoleArgument> for Role {
    fn from(role: RoleArgument) -> Self {
        match role {
            RoleArgument::Observer => Self::Observer,
            RoleArgument::Respondent => Self::Respondent,
            RoleArgument::Facilitator => Self::Facilitator,
            RoleArgument::Owner => Self::Owner,
        }
    }
}

/// Finds the dimensions that a new member is to answer in the open reviews, by id or title; `all` means every one, and
/// `none` assigns nothing. A dimension has to be in the framework of one of these reviews. Returns `None` if none is named.
pub(super) fn find_dimensions(
    workspace: &Workspace,
    wanted: &[String],
) -> Result<Option<Vec<NodeId>>, Failure> {
    match wanted {
        [] => return Ok(None),
        [only] if only.trim().eq_ignore_ascii_case("none") => return Ok(Some(Vec::new())),
        [_, ..] => {}
    }
    let frameworks = workspace.open_frameworks();
    if frameworks.is_empty() {
        return Err(Refusal::NoOpenReview.into());
    }
    let mut found: Vec<NodeId> = Vec::new();
    for wanted in wanted {
        let found_before = found.len();
        let mut first_failure = None;
        for framework in &frameworks {
            match find::answered_parts(framework, wanted, find::dimension) {
                Ok(parts) => found.extend(parts),
                Err(failure) => first_failure = first_failure.or(Some(failure)),
            }
        }
        if let Some(failure) = first_failure.filter(|_| found.len() == found_before) {
            return Err(failure);
        }
    }
    Ok(Some(found))
}

/// Names the joined workspace and the role in it. Adds a note if the review that the invitation was for no longer takes
/// answers.
pub(super) fn describe_joined(workspace: &Workspace) -> String {
    let outcome = join::joined(workspace);
    format!("{}\n{}", outcome.headline, outcome.paragraph()).trim_end().to_owned()
}

/// Takes a ticket as text, from a file or from standard input.
pub(super) fn read_ticket(given: &str) -> Result<Ticket, Failure> {
    if given == "-" {
        return find_ticket(&files::read_stdin(MAX_TICKET_FILE)?);
    }
    let path = Path::new(given);
    if path.is_file() {
        return find_ticket(&files::read_file(path, MAX_TICKET_FILE)?);
    }
    // An argument with a file extension is a mistyped path: a ticket has no dot, unless it is part of a link.
    if path.extension().is_some() && !given.contains("://") {
        let headline = tr!("files-no-file", path = given);
        return Err(Failure::failed(
            headline,
            "Give the path of the invitation, or the invitation itself",
        ));
    }
    find_ticket(given.as_bytes())
}

/// Finds the ticket in a text, such as a mail: the whole text, or the first word that is a ticket.
fn find_ticket(bytes: &[u8]) -> Result<Ticket, Failure> {
    let (text, _) = muster_system::input_files::decode_text(bytes);
    join::parse_ticket(&text.replace('\r', "")).map_err(Failure::Failed)
}

/// Asks the invitation's hosts, unless the network is off. The state of the workspace shows the result.
pub(super) async fn ask_for_admission(session: &CliSession, workspace: WorkspaceId) {
    let can_ask = || {
        session
            .node_state()
            .workspaces
            .get(&workspace)
            .is_some_and(|it| it.sync.mode != NetworkMode::Off)
    };
    if can_ask()
        && session
            .node()
            .sync_briefly(workspace, ADMISSION_TIME_LIMIT)
            .await
            .is_ok_and(|it| it.reached.is_empty())
    {
        network::wait_for_relay(session, workspace).await;
    }
}

/// Says where the request to join is, and what takes it further; `None` once this device is admitted.
pub(super) fn explain_joining(synced: &SyncedWorkspace) -> Option<Advice> {
    let note = describe_joining(synced)?;
    let command = delivery::file_command(&synced.workspace, &note, "request");
    let lines: Vec<_> =
        [Some(note.sentence), describe_words(synced), command].into_iter().flatten().collect();
    Some(Advice::new(note.headline, lines.join("\n")))
}

/// Refuses a command about other members or devices, of which a joining device knows nothing.
pub(super) fn require_admission(synced: &SyncedWorkspace) -> Result<(), Failure> {
    explain_joining(synced).map_or(Ok(()), |it| Err(Failure::Failed(it)))
}
