//! Keeps the state of each workspace apart: page states with their tasks, and messages.
//!
//! **Invariant:** the window holds the state of the workspace shown. That of the others is set
//! aside until they are shown again.

use std::collections::BTreeMap;

use muster_base::ids::WorkspaceId;

use super::App;
use crate::{page::SharedState, shell::page_states::ShellState};

/// State of the workspaces that were shown earlier.
#[derive(Debug, Default)]
pub(super) struct WorkspaceSwitch {
    /// The workspace whose state the window holds.
    shown: Option<WorkspaceId>,
    hidden: BTreeMap<WorkspaceId, (ShellState, SharedState)>,
}

impl App {
    /// Exchanges the state if another workspace is shown now.
    pub(super) fn follow_workspace(&mut self) {
        let switch = &mut self.workspace_switch;
        let next = self.state.workspace;
        if switch.shown == next {
            return;
        }
        let previous = std::mem::replace(&mut switch.shown, next);
        self.state.toasts.set_workspace(next);
        self.state.undo.cancel_waiting();
        let earlier = next.and_then(|it| switch.hidden.remove(&it));
        if previous.is_none() && earlier.is_none() {
            // Input made without a workspace, such as an opened reply, is meant for the first one.
            return;
        }
        let (mut page_state, mut shared) = earlier.unwrap_or_default();
        self.page_state.swap_workspace(&mut page_state);
        self.shared.swap_workspace(&mut shared);
        switch.hidden.extend(previous.map(|it| (it, (page_state, shared))));
        switch.hidden.retain(|id, _| self.node_state.workspaces.contains_key(id));
    }
}
