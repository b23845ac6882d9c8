//! Invitations, roles and dimensions as arguments.

use std::path::{Path, PathBuf};

use clap::ValueEnum;
use muster_base::ids::NodeId;
use muster_core::{people::join, text::i18n::tr};
use muster_intake::mail::unpack::UnpackedFiles;
use muster_model::{
    control::op::Role,
    rights::refusal::Refusal,
    snapshot::{Phase, Workspace},
};
use muster_sync::format::ticket::Ticket;

use crate::{
    arguments::{files, find},
    output::failure::Failure,
};

/// Maximum size of a ticket file, in bytes.
const MAX_TICKET_FILE: u64 = 1 << 20;

/// Role, as an argument.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum RoleArgument {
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

/// Finds the dimensions that a new member is to answer in the open reviews, by id or title; `all`
/// means every one, and `none` assigns nothing. A dimension has to be in the framework of one of
/// these reviews. Returns `None` if none is named.
pub(crate) fn find_dimensions(
    workspace: &Workspace,
    wanted: &[String],
) -> Result<Option<Vec<NodeId>>, Failure> {
    match wanted {
        [] => return Ok(None),
        [only] if only.trim().eq_ignore_ascii_case("none") => return Ok(Some(Vec::new())),
        [_, ..] => {}
    }
    let mut frameworks = workspace.open_frameworks();
    // Guests can still be asked after collecting.
    let late = workspace
        .current_review()
        .filter(|it| matches!(it.phase(), Phase::Deciding | Phase::Correcting));
    frameworks.extend(late.and_then(|it| workspace.framework_of(it)).map(AsRef::as_ref));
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

/// Takes a ticket as text, from a file or from standard input.
pub(crate) fn read_ticket(given: &str) -> Result<Ticket, Failure> {
    if given == "-" {
        return find_ticket(&files::read_stdin(MAX_TICKET_FILE)?);
    }
    let path = Path::new(given);
    if path.is_file() {
        // In a saved email, the invitation is an encoded attachment.
        let unpacked = UnpackedFiles::read(&[path.to_owned()])?;
        let path = unpacked.own.first().map_or(path, PathBuf::as_path);
        return find_ticket(&files::read_file(path, MAX_TICKET_FILE)?);
    }
    // An argument with a file extension is a mistyped path: a ticket has no dot, unless it is part
    // of a link.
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
    // Bytes that aren't text have no ticket, and the error says so.
    let text = muster_base::text::decode(bytes).map_or_default(|it| it.text);
    join::parse_ticket(&text.replace('\r', "")).map_err(Failure::Failed)
}
