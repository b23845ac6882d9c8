//! Undo and redo in the window: saves a step, and shows a message that names the change.

use muster_base::progress::WorkProgress;
use muster_core::{
    text::i18n::tr,
    use_case::undo::{UndoDirection, written_answers},
};

use super::{App, replies::ChangeOrigin};
use crate::command::WindowCommand;

impl App {
    /// Undoes the last change, or repeats the one that was undone last.
    pub(super) fn take_undo_step(&mut self, direction: UndoDirection, now: f64) {
        let Some(workspace) = self.state.workspace(&self.node_state) else { return };
        let Some(step) = self.state.undo.pop(direction, workspace.id) else { return };
        let headline = step.describe(workspace, direction);
        let Ok(edits) = self.page_context().preview(&step) else { return };
        for written in step.edits.iter().filter_map(written_answers) {
            self.page_state.answer.note_written(step.workspace, written, now);
        }
        self.save(edits, ChangeOrigin::History(direction, step.subject), WorkProgress::default());
        let hint = match direction {
            UndoDirection::Undo => {
                tr!("shell-again", keys = WindowCommand::Redo.label().shortcut())
            }
            UndoDirection::Redo => String::new(),
        };
        self.state.toasts.show_replacing(&headline, &hint, now);
    }
}
