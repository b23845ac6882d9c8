//! Keeps the state of each workspace apart: drafts, results of requests and messages.
//!
//! **Invariant:** the window holds the state of the workspace shown. That of the others is set aside until they are
//! shown again.

use std::collections::BTreeMap;

use muster_model::ids::WorkspaceId;
use muster_sync::node::command::CommandReply;
use muster_view::text::advice::Advice;

use super::App;
use crate::{
    pages::PageDrafts,
    state::requests::{RequestPurpose, RequestResults},
};

/// State of the workspaces that were shown earlier.
#[derive(Debug, Default)]
pub(super) struct WorkspaceSwitch {
    /// The workspace whose state the window holds.
    shown: Option<WorkspaceId>,
    hidden: BTreeMap<WorkspaceId, HiddenWorkspace>,
}

/// State of a workspace that isn't shown.
#[derive(Debug, Default)]
struct HiddenWorkspace {
    drafts: PageDrafts,
    requests: RequestResults,
}

impl App {
    /// Exchanges the state if another workspace is shown now.
    pub(super) fn follow_workspace(&mut self) {
        let (switch, next) = (&mut self.workspace_switch, self.state.workspace);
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
        let mut other = earlier.unwrap_or_default();
        self.drafts.swap_workspace(&mut other.drafts);
        self.state.requests.swap_workspace(&mut other.requests);
        if self.state.requests.opened_review.error().is_some() {
            self.state.requests.clear(&RequestPurpose::NewReview);
        }
        switch.hidden.extend(previous.map(|it| (it, other)));
        switch.hidden.retain(|id, _| self.node_state.workspaces.contains_key(id));
    }

    /// Handles a reply in the workspace that waits for it. The user may have left that workspace since.
    pub(super) fn route_reply(
        &mut self,
        ctx: &egui::Context,
        purpose: RequestPurpose,
        result: Result<CommandReply, Advice>,
    ) {
        let hidden = &mut self.workspace_switch.hidden;
        let waiting =
            hidden.extract_if(.., |_, it| it.requests.awaits_in_workspace(&purpose)).next();
        let Some((id, mut waiting)) = waiting else {
            return self.handle_reply(ctx, purpose, result);
        };
        let shown = self.state.workspace.replace(id);
        self.state.toasts.set_workspace(Some(id));
        self.state.requests.swap_workspace(&mut waiting.requests);
        self.handle_reply(ctx, purpose, result);
        self.state.requests.swap_workspace(&mut waiting.requests);
        self.state.toasts.set_workspace(shown);
        self.state.workspace = shown;
        self.workspace_switch.hidden.insert(id, waiting);
    }
}
