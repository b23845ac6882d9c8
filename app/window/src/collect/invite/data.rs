//! Model of invitations that are being made.

use muster_base::time::Timestamp;
use muster_core::{setup::folder, text::refusal};
use muster_model::{
    content::edit::Contact,
    intent::IntentContext,
    people::{CreateTicket, InvitationTerms},
    snapshot::Workspace,
};
use muster_sync::{format::ticket::Ticket, node::state::SyncState};
use muster_system::local_time;

/// An invitation that is still to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WantedInvitation {
    pub recipient: Contact,
    pub terms: InvitationTerms,
}

impl WantedInvitation {
    /// Addresses an invitation for a further device to the member who owns it.
    pub fn for_device(terms: InvitationTerms) -> Self {
        Self { recipient: Contact { name: terms.name.clone(), address: String::new() }, terms }
    }
}

/// Prepares the invitation behind a ticket. The error is the reason for a disabled control.
pub fn ticket_terms(
    workspace: &Workspace,
    ticket: &CreateTicket,
    now: Timestamp,
) -> Result<InvitationTerms, String> {
    let context = IntentContext { workspace, now, today: local_time::local_day(now) };
    ticket.prepare(&context).map_err(|it| refusal::headline(&it))
}

/// Returns whether `ticket` names the way by which the workspace exchanges changes now.
pub(super) fn names_way(ticket: &Ticket, sync: &SyncState) -> bool {
    if ticket.relay != sync.relay || ticket.required_mode().uses_relay() != sync.mode.uses_relay() {
        return false;
    }
    match folder::shared_folder(sync) {
        Some(_) => ticket.folder.is_some(),
        None => ticket.folder.is_none() && has_address(ticket) == sync.address.is_some(),
    }
}

fn has_address(ticket: &Ticket) -> bool {
    ticket.relay.is_some()
        || ticket.hosts.iter().any(|it| !it.sockets.is_empty() || it.relay.is_some())
}
