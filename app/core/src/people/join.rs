//! Joining a workspace with an invitation. Its questions open at once, and the node keeps asking
//! for the admission.

use std::path::PathBuf;

use muster_base::{
    ids::{EnvelopeId, WorkspaceId},
    names::is_same_name,
};
use muster_model::{control::op::Role, snapshot::Workspace};
use muster_sync::{
    format::ticket::{Ticket, TicketError},
    node::{NodeHandle, command::CommandError},
    transport::folder::FolderKind,
};
use muster_system::cloud::CloudSearch;
use serde::Serialize;

use crate::{
    text::{
        advice::{self, Advice},
        i18n::tr,
        labels, news,
    },
    use_case::{CaseContext, CaseError, Outcome, Preview, UseCase},
};

/// Shortest text, in bytes, that is taken for a damaged ticket. The word “Muster” begins like one
/// too.
const MIN_TICKET: usize = 12;

/// Number of words of a text among which a ticket is looked for.
const MAX_WORDS: usize = 20_000;

/// Characters that can surround a ticket in a text.
const QUOTES: &[char] = &['<', '>', '(', ')', '"', '\'', '“', '”', '.', ',', ';', ':', '`'];

/// Opens an invitation.
#[derive(Debug)]
pub struct Join {
    pub ticket: Ticket,
    /// Name of the user; `None` for the invited one.
    pub name: Option<String>,
    /// Name of this device.
    pub device: String,
    /// The team's shared folder on this computer. Without it, the one that the ticket names is
    /// looked for in `places`.
    pub folder: Option<PathBuf>,
    pub places: CloudSearch,
}

/// The state of a device that has opened an invitation.
#[derive(Debug, Serialize)]
pub struct JoinState {
    pub workspace: WorkspaceId,
    /// Name of the organisation.
    pub name: String,
    /// Whether this device is admitted.
    pub joined: bool,
    /// The user's role, once it is.
    pub role: Option<Role>,
    /// Words to compare before the admission, where that needs them.
    pub verification_words: Option<String>,
}

impl Join {
    /// Returns the name under which the user asks. A known person keeps theirs.
    fn name(&self) -> &str {
        match &self.name {
            Some(name) if !self.ticket.heading.is_known => name,
            Some(_) | None => &self.ticket.heading.invitee,
        }
    }

    /// Says what follows from a name that isn't the invited one.
    pub fn describe_other_name(&self) -> Option<String> {
        let heading = &self.ticket.heading;
        let typed = self.name.as_ref().filter(|it| !is_same_name(it, &heading.invitee))?;
        Some(if heading.is_known {
            tr!("join-done-other-name", me = &heading.invitee, typed = typed)
        } else {
            tr!("join-other-name", invitee = &heading.invitee, name = &heading.inviter)
        })
    }
}

impl UseCase for Join {
    /// The reason why the folder can't be used. The other ways remain.
    type Done = Option<CommandError>;
    type Facts = JoinState;

    const NEEDS_WORKSPACE: bool = false;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        check_expiry(&self.ticket, context)?;
        Ok(Preview::default())
    }

    async fn run(&self, node: &NodeHandle) -> Result<Self::Done, CaseError> {
        let workspace = self.ticket.workspace;
        node.join(self.ticket.clone(), self.name().to_owned(), self.device.clone()).await?;
        let search = || self.places.find_shared_folder(self.ticket.folder.as_ref()?, workspace);
        let Some(path) = self.folder.clone().or_else(search) else { return Ok(None) };
        Ok(node.add_folder(workspace, path, FolderKind::Shared).await.err())
    }

    fn outcome(
        &self,
        context: CaseContext<'_>,
        done: Self::Done,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<JoinState>, CaseError> {
        let synced = context.within(self.ticket.workspace).synced()?;
        let mut outcome = joined(&synced.workspace);
        if let Some(status) = &synced.sync.joining {
            outcome.headline = if synced.workspace.reviews.is_empty() {
                tr!("join-waits", name = &status.inviter)
            } else {
                tr!("join-done-answer", name = &synced.workspace.name)
            };
            outcome.facts = JoinState {
                joined: false,
                role: None,
                verification_words: status.words.clone(),
                ..outcome.facts
            };
        }
        if let Some(Advice { headline, remedy }) = done.as_ref().map(advice::on_command) {
            outcome.warnings.push(format!("{headline}. {remedy}"));
        }
        Ok(outcome)
    }
}

/// Refuses an expired ticket to a workspace that isn't on this device. The node knows whether
/// another was opened in time.
pub fn check_expiry(ticket: &Ticket, context: CaseContext<'_>) -> Result<(), Advice> {
    match ticket.expires {
        Some(at)
            if at <= context.now
                && !context.node_state.workspaces.contains_key(&ticket.workspace) =>
        {
            Err(advice::on_expired_ticket(at, &ticket.heading.inviter))
        }
        Some(_) | None => Ok(()),
    }
}

/// Describes the admission to `workspace`, which may arrive long after the request.
pub fn joined(workspace: &Workspace) -> Outcome<JoinState> {
    let role = workspace.own_member().map(|it| it.role);
    let name = &workspace.name;
    let headline = match role {
        Some(role) => tr!("join-done-as", name = name, role = labels::role_within(role)),
        None => tr!("join-done", name = name),
    };
    let facts = JoinState {
        workspace: workspace.id,
        name: name.clone(),
        joined: true,
        role,
        verification_words: None,
    };
    let mut outcome = Outcome::new(facts, headline);
    outcome.details.extend(news::describe_missed_assignment(workspace, workspace.device));
    outcome
}

/// Parses `text` as a ticket, or finds one among its words, as in a mail.
pub fn parse_ticket(text: &str) -> Result<Ticket, Advice> {
    let whole_text: Result<Ticket, TicketError> = text.parse();
    let ticket = whole_text.or_else(|err| {
        let words = text.split_whitespace().take(MAX_WORDS).map(|it| it.trim_matches(QUOTES));
        // Mail programs may break the ticket into several lines.
        let paragraphs = text.split("\n\n").take(MAX_WORDS);
        let mut reason = err;
        for part in words.chain(paragraphs) {
            match part.parse() {
                Ok(ticket) => return Ok(ticket),
                Err(other @ (TicketError::OtherFormat(_) | TicketError::Damaged))
                    if part.len() >= MIN_TICKET =>
                {
                    reason = other;
                }
                Err(_) => {}
            }
        }
        Err(reason)
    });
    ticket.map_err(advice::on_ticket)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::people::invitation::{file_text, letter};

    fn ticket() -> Ticket {
        Ticket::new(WorkspaceId::from_bytes([1; 32]), [2; 16])
    }

    #[test]
    fn a_ticket_is_found_in_any_text() {
        let text = ticket().to_string();
        let (start, end) = text.split_at(70);
        for text in [
            format!("Hello Tom,\nplease join with “{text}”.\nMara"),
            format!("Hello Tom,\n\n{start}\n{end}\n\nMara"),
            letter(&ticket()),
            file_text(&ticket()),
        ] {
            assert_eq!(parse_ticket(&text), Ok(ticket()));
        }
    }

    #[test]
    fn a_letter_that_is_cut_off_within_its_ticket_is_called_damaged() {
        let whole = ticket().to_string();
        for length in MIN_TICKET..whole.len() {
            for text in [letter(&ticket()), file_text(&ticket())] {
                let cut = text.replace(&whole, whole.split_at(length).0);
                assert_eq!(
                    parse_ticket(&cut),
                    Err(advice::on_ticket(TicketError::Damaged)),
                    "{cut}"
                );
            }
        }
        assert_eq!(
            parse_ticket("Please start Muster."),
            Err(advice::on_ticket(TicketError::NotATicket))
        );
    }
}
