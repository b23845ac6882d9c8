//! Stores text that is typed and not saved yet, for each workspace, so that it survives closing the
//! window or a crash.

use std::{collections::BTreeMap, thread, time::Duration};

use muster_base::ids::WorkspaceId;

use super::App;
use crate::{
    answer, bridge::requests::ReadUnsavedText, result::editor, setup::settings,
    shell::unsaved::UnsavedText, state::toasts::ToastKind, task::Task,
};

/// The unsaved text of each workspace that was opened.
pub(super) type StoredTexts = BTreeMap<WorkspaceId, StoredText>;

#[derive(Debug)]
#[expect(clippy::large_enum_variant, reason = "there is one for each workspace")]
pub(super) enum StoredText {
    /// The node reads the text. If that fails, the text is never replaced.
    Reading(Task<Vec<u8>>),
    Stored(UnsavedText),
}

/// Interval at which the closing window polls the node.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(5);

impl App {
    /// Requests the unsaved text of the workspace shown, once for each workspace.
    pub(super) fn request_unsaved_text(&mut self) {
        if let Some(workspace) = self.state.workspace
            && self.state.read_only.is_none()
            && !self.stored_texts.contains_key(&workspace)
        {
            let reading = self.call(ReadUnsavedText { workspace });
            self.stored_texts.insert(workspace, StoredText::Reading(reading));
        }
    }

    /// Restores text that was typed in an earlier session.
    pub(super) fn restore_read_texts(&mut self, now: f64) {
        for (workspace, text) in &mut self.stored_texts {
            let StoredText::Reading(task) = text else { continue };
            match task.take() {
                None => {}
                Some(Ok(bytes)) => {
                    let unsaved = UnsavedText::read(&bytes);
                    self.page_state.restore(*workspace, unsaved.clone());
                    *text = StoredText::Stored(unsaved);
                }
                Some(Err(failure)) => {
                    self.state.toasts.show_in(*workspace, ToastKind::Error, &failure, now);
                }
            }
        }
    }

    /// Restores text that was typed for a change that was refused.
    pub(super) fn restore_refused(&mut self) {
        for (workspace, text) in &self.stored_texts {
            if let StoredText::Stored(unsaved) = text {
                self.page_state.restore(*workspace, unsaved.clone());
            }
        }
    }

    /// Stores the current unsaved text. Does nothing while a change is being saved: if the node
    /// refuses the change, its text is restored from the earlier copy.
    pub(super) fn store_unsaved_texts(&mut self) {
        if self.state.saving > 0 || self.state.read_only.is_some() {
            return;
        }
        for (id, text) in &mut self.stored_texts {
            let synced = self.node_state.workspaces.get(id);
            let (Some(synced), StoredText::Stored(stored)) = (synced, text) else { continue };
            let current = self.page_state.unsaved(&synced.workspace);
            if current != *stored {
                self.bridge.store_unsaved_text(*id, current.bytes());
                *stored = current;
            }
        }
    }

    /// Saves all input that is valid, waits until it is on disk, and stores unfinished input as
    /// unsaved text.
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
        self.page_context().advance_cases();
        editor::finish_tasks(&mut self.page_context().for_result());
        // The page Answer normally confirms sent answers in a later frame. There is none, so they
        // are confirmed here.
        let after_last_frame = f64::INFINITY;
        let saving = self.state.saving;
        self.page_state.answer.confirm_saved(&self.node_state, saving, after_last_frame);
        self.store_unsaved_texts();
    }
}
