//! Whether a ticket can still be handed out.

use muster_core::setup::folder;
use muster_sync::{format::ticket::Ticket, node::state::SyncState};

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
