//! Stores text that is typed and not saved yet as a draft of its workspace, so that it survives closing the window or a
//! crash.

use std::{collections::BTreeMap, thread, time::Duration};

use muster_model::ids::WorkspaceId;

use super::App;
use crate::{
    command::Effect,
    pages::{PageContext, answer, settings, unsaved::UnsavedText},
};

/// Stored drafts of each workspace that was opened; `None` until they are read.
pub(super) type SavedDrafts = BTreeMap<WorkspaceId, Option<UnsavedText>>;

/// Interval at which the closing window polls the node.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(5);

impl App {
    /// Requests the draft of the workspace shown, once for each workspace.
    pub(super) fn request_draft(&mut self) {
        let Some(workspace) = self.state.workspace else { return };
        if self.state.read_only.is_none() && !self.saved_drafts.contains_key(&workspace) {
            self.saved_drafts.insert(workspace, None);
            self.bridge.read_draft(workspace);
        }
    }

    /// Restores text that was typed in an earlier session.
    pub(super) fn restore_draft(&mut self, workspace: WorkspaceId, draft: &[u8]) {
        let unsaved = UnsavedText::read(draft);
        self.drafts.restore(workspace, unsaved.clone());
        self.saved_drafts.insert(workspace, Some(unsaved));
    }

    /// Restores text that was typed for a change that was refused.
    pub(super) fn restore_refused(&mut self) {
        for (workspace, draft) in &self.saved_drafts {
            if let Some(unsaved) = draft {
                self.drafts.restore(*workspace, unsaved.clone());
            }
        }
    }

    /// Stores the current unsaved text as drafts. Does nothing while a change is being saved: if the node refuses the
    /// change, its text is restored from the earlier draft.
    pub(super) fn store_drafts(&mut self) {
        if self.state.requests.saving > 0 || self.state.read_only.is_some() {
            return;
        }
        for (id, draft) in &mut self.saved_drafts {
            let synced = self.node_state.workspaces.get(id);
            let (Some(synced), Some(stored)) = (synced, draft.as_mut()) else { continue };
            let current = self.drafts.unsaved(&synced.workspace);
            if current != *stored {
                self.bridge.store_draft(*id, current.bytes());
                *stored = current;
            }
        }
    }

    /// Saves all input that is valid, waits until it is on disk, and stores unfinished input as drafts.
    pub(super) fn save_before_closing(&mut self) {
        let now = self.bridge.now();
        let (state, drafts, effects) = (&self.state, &mut self.drafts, &mut self.effects);
        let mut cx = PageContext { node_state: &self.node_state, state, drafts, effects, now };
        answer::save_and_leave(&mut cx);
        settings::save_and_leave(&mut cx);
        // Messages aren't seen any more, so their time doesn't matter.
        for effect in std::mem::take(&mut self.effects) {
            if let Effect::Edit(edit) = effect {
                self.edit(edit, 0.0);
            } else if let Effect::Commit(plan) = effect {
                self.commit(plan, 0.0);
            } else if let Effect::CallNode(command, purpose) = effect {
                self.call_node(command, purpose);
            } else if let Effect::ChangeSetting(change) = effect {
                self.state.settings.change(change);
            }
        }
        loop {
            for (purpose, result) in self.bridge.poll() {
                self.state.requests.handle_reply(&purpose);
                if result.is_err() {
                    self.restore_refused();
                }
            }
            if self.state.requests.saving == 0 || !self.bridge.is_alive() {
                break;
            }
            thread::sleep(POLL_INTERVAL);
        }
        self.node_state = self.bridge.node_state();
        // The page Answer normally confirms sent answers in a later frame. There is none, so they are confirmed here.
        let after_last_frame = f64::INFINITY;
        let saving = self.state.requests.saving;
        self.drafts.answer.confirm_saved(&self.node_state, saving, after_last_frame);
        self.store_drafts();
    }
}
