//! Join requests that wait for a decision, as Collect and the dialog for joining by file show them.

use muster_model::{ids::DeviceId, rights::Permission, workspace::Workspace};
use muster_sync::ticket;
use muster_view::text::{
    members::{describe_readable_notes, describe_request},
    refusal,
};

/// A join request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JoinRequestRow {
    /// Device that asks to join.
    pub device: DeviceId,
    /// Name of the person.
    pub name: String,
    /// Requested role, and the way the request arrived.
    pub description: String,
    /// Warning of the notes that the person could then read; may be empty.
    pub readable_notes: String,
    /// Verification words to compare with the person.
    pub words: String,
    /// Reason why the user can't decide, if so.
    pub why_not: Option<String>,
}

/// Returns the join requests that wait for a decision.
pub fn join_requests(workspace: &Workspace) -> Vec<JoinRequestRow> {
    let all = workspace.requests.values().map(|it| JoinRequestRow {
        device: it.card.device,
        name: workspace.requester_name(it).to_owned(),
        description: describe_request(workspace, it),
        readable_notes: describe_readable_notes(workspace, it).unwrap_or_default(),
        words: ticket::verification_words(workspace.id, &it.card.device),
        why_not: workspace
            .may(Permission::DecideRequest(it.card.device))
            .err()
            .map(|it| refusal::headline(&it)),
    });
    all.collect()
}
