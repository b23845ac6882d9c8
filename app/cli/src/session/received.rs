//! Warnings about the changes that a command received from other devices.

use muster_model::control::fold::RejectReason;
use muster_sync::node::state::NodeState;
use muster_view::text::{late, news};

use super::CliSession;
use crate::notes;

/// Advice on letting people in whose invitation was revoked.
const RENEW_INVITE_ADVICE: &str = "`muster invite --list` shows the invitation, `muster members renew-invite ID` renews it, and \
                       `muster members accept FILE` lets them in again";

/// Advice on accepting late answers.
const ACCEPT_LATE_ADVICE: &str = "`muster review accept-late MEMBER` lets them count";

impl CliSession {
    /// Returns warnings about the effects of the changes that were received since the state `before`.
    ///
    /// They cover the user's own changes that now count as late, results and admissions that concurrent changes
    /// invalidated, and open reviews that now share a title.
    pub(crate) fn new_late_changes(&self, before: &NodeState) -> Vec<String> {
        let node_state = self.node_state();
        let both = node_state
            .workspaces
            .iter()
            .filter_map(|(id, new)| Some((before.workspaces.get(id)?, new)));
        let mut sentences = Vec::new();
        for (old, new) in both {
            sentences.extend(late::describe_new_late(&old.workspace, &new.workspace));
            if !late::new_late_submissions(&old.workspace, &new.workspace).is_empty() {
                sentences.push(ACCEPT_LATE_ADVICE.to_owned());
            }
            sentences.extend(news::describe_side_effects(&old.workspace, &new.workspace));
            let lost = news::lost_admissions(&old.workspace, &new.workspace);
            if lost.iter().any(|it| it.reject_reason == Some(RejectReason::InviteRevoked)) {
                sentences.push(RENEW_INVITE_ADVICE.to_owned());
            }
            let known = notes::same_titles(&old.workspace);
            let same_titles = notes::same_titles(&new.workspace).into_iter();
            sentences.extend(same_titles.filter(|it| !known.contains(it)));
        }
        sentences
    }
}
