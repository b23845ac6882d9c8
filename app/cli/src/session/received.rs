//! News and warnings about the changes that a command received from other devices.

use std::sync::Arc;

use muster_base::ids::WorkspaceId;
use muster_core::{collect::late, text::news};
use muster_model::snapshot::Workspace;
use muster_sync::node::state::NodeState;

use super::CliSession;
use crate::output::{joining, notes};

impl CliSession {
    /// Returns the news that folders and peers have brought since the session was opened.
    pub(crate) fn received_news(&self) -> Vec<String> {
        let before = &self.initial_state;
        let current = self.node_state();
        let mut sentences = Vec::new();
        let mut has_changes = false;
        for (id, synced) in &current.workspaces {
            let old = before
                .workspaces
                .get(id)
                .filter(|old| !Arc::ptr_eq(&old.workspace, &synced.workspace));
            if self.has_just_joined(*id) {
                sentences.push(joining::describe_joined(&synced.workspace));
            } else if let Some(old) = old {
                has_changes = true;
                sentences.extend(describe_news(&old.workspace, &synced.workspace));
            }
        }
        if has_changes {
            sentences.extend(self.new_late_changes(before));
        }
        sentences
    }

    /// Returns whether this session found the admission to `workspace`.
    pub(crate) fn has_just_joined(&self, workspace: WorkspaceId) -> bool {
        let is_joining = |state: &NodeState| {
            state.workspaces.get(&workspace).map(|it| it.sync.joining.is_some())
        };
        (is_joining(&self.initial_state), is_joining(&self.node_state()))
            == (Some(true), Some(false))
    }

    /// Returns warnings about the effects of the changes that were received since the state
    /// `before`.
    ///
    /// They cover the user's own changes that now count as late, results and admissions that
    /// concurrent changes invalidated, and open reviews that now share a title.
    pub(crate) fn new_late_changes(&self, before: &NodeState) -> Vec<String> {
        let node_state = self.node_state();
        let both = node_state
            .workspaces
            .iter()
            .filter_map(|(id, new)| Some((before.workspaces.get(id)?, new)));
        let mut sentences = Vec::new();
        for (old, new) in both.filter(|(old, _)| !old.workspace.is_provisional) {
            sentences.extend(late::describe_new_late(&old.workspace, &new.workspace));
            sentences.extend(news::describe_side_effects(&old.workspace, &new.workspace));
            let known = notes::same_titles(&old.workspace);
            let same_titles = notes::same_titles(&new.workspace).into_iter();
            sentences.extend(same_titles.filter(|it| !known.contains(it)));
        }
        sentences
    }
}

/// Describes the events and members that are in `current` and not in `before`.
fn describe_news(before: &Workspace, current: &Workspace) -> Vec<String> {
    let mut sentences = news::describe_new_events(before, current);
    let new_members =
        current.members.values().filter(|it| !it.guest && !before.members.contains_key(&it.id));
    sentences.extend(new_members.map(|it| format!("{} joined", it.name)));
    sentences
}
