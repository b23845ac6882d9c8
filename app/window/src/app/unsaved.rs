//! Stores text that is typed and not saved yet as a draft of its workspace, so that it survives closing the window or a
//! crash.

use std::{collections::BTreeMap, thread, time::Duration};

use muster_base::ids::WorkspaceId;

use super::App;
use crate::{
    answer, bridge::requests::ReadDraft, result::editor, setup::settings,
    shell::unsaved::UnsavedText, state::toasts::ToastKind, task::Task,
};

/// Stored drafts of each workspace that was opened.
pub(super) type SavedDrafts = BTreeMap<WorkspaceId, SavedDraft>;

#[derive(Debug)]
#[expect(clippy::large_enum_variant, reason = "there is one for each workspace")]
pub(super) enum SavedDraft {
    /// The node reads the draft. If that fails, the draft is never replaced.
    Reading(Task<Vec<u8>>),
    Stored(UnsavedText),
}

/// Interval at which the closing window polls the node.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(5);

impl App {
    /// Requests the draft of the workspace shown, once for each workspace.
    pub(super) fn request_draft(&mut self) {
        if let Some(workspace) = self.state.workspace
            && self.state.read_only.is_none()
            && !self.saved_drafts.contains_key(&workspace)
        {
            let reading = self.call(ReadDraft { workspace });
            self.saved_drafts.insert(workspace, SavedDraft::Reading(reading));
        }
    }

    /// Restores text that was typed in an earlier session.
    pub(super) fn restore_read_drafts(&mut self, now: f64) {
        for (workspace, draft) in &mut self.saved_drafts {
            let SavedDraft::Reading(task) = draft else { continue };
            match task.take() {
                None => {}
                Some(Ok(bytes)) => {
                    let unsaved = UnsavedText::read(&bytes);
                    self.drafts.restore(*workspace, unsaved.clone());
                    *draft = SavedDraft::Stored(unsaved);
                }
                Some(Err(failure)) => {
                    self.state.toasts.show_in(*workspace, ToastKind::Error, &failure, now);
                }
            }
        }
    }

    /// Restores text that was typed for a change that was refused.
    pub(super) fn restore_refused(&mut self) {
        for (workspace, draft) in &self.saved_drafts {
            if let SavedDraft::Stored(unsaved) = draft {
                self.drafts.restore(*workspace, unsaved.clone());
            }
        }
    }

    /// Stores the current unsaved text as drafts. Does nothing while a change is being saved: if the node refuses the
    /// change, its text is restored from the earlier draft.
    pub(super) fn store_drafts(&mut self) {
        if self.state.saving > 0 || self.state.read_only.is_some() {
            return;
        }
        for (id, draft) in &mut self.saved_drafts {
            let synced = self.node_state.workspaces.get(id);
            let (Some(synced), SavedDraft::Stored(stored)) = (synced, draft) else { continue };
            let current = self.drafts.unsaved(&synced.workspace);
            if current != *stored {
                self.bridge.store_draft(*id, current.bytes());
                *stored = current;
            }
        }
    }

    /// Saves all input that is valid, waits until it is on disk, and stores unfinished input as drafts.
    pub(super) fn save_before_closing(&mut self, ctx: &egui::Context) {
        let mut cx = self.page_context();
        answer::save_and_leave(&mut cx.for_answer());
        settings::save_and_leave(&mut cx.for_setup());
        editor::save_and_leave(&mut cx.for_result());
        for effect in std::mem::take(&mut self.effects) {
            if effect.is_saved_before_closing() {
                self.perform(ctx, effect);
            }
        }
        loop {
            self.node_state = self.bridge.poll();
            // Messages aren't seen any more, so their time doesn't matter.
            while self.finish_change(0.0) {}
            if self.state.saving == 0 || !self.bridge.is_alive() {
                break;
            }
            thread::sleep(POLL_INTERVAL);
        }
        editor::finish_tasks(&mut self.page_context().for_result());
        // The page Answer normally confirms sent answers in a later frame. There is none, so they are confirmed here.
        let after_last_frame = f64::INFINITY;
        let saving = self.state.saving;
        self.drafts.answer.confirm_saved(&self.node_state, saving, after_last_frame);
        self.store_drafts();
    }
}
