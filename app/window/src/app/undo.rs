//! Undo and redo in the window: sends the edit of a step, and shows a message that names the
//! change.

use muster_core::text::{i18n::tr, labels};
use muster_model::{content::edit::Edit, intent::Changeset};
use muster_scoring::framework::{Framework, Node};

use super::{App, replies::ChangeOrigin};
use crate::{
    command::WindowCommand,
    state::undo::{UndoDirection, UndoStep, written_answers},
};

impl App {
    /// Undoes the last change and shows a message about it.
    pub(super) fn undo(&mut self, now: f64) {
        let Some(step) = self.pop_step(UndoDirection::Undo) else { return };
        let headline = self.describe_step(&step, UndoDirection::Undo);
        self.apply_step(step, now, ChangeOrigin::Undo);
        let keys = WindowCommand::Redo.label().shortcut();
        self.state.toasts.show_replacing(&headline, &tr!("shell-again", keys = keys), now);
    }

    /// Repeats the change that was undone last.
    pub(super) fn redo(&mut self, now: f64) {
        let Some(step) = self.pop_step(UndoDirection::Redo) else { return };
        let headline = self.describe_step(&step, UndoDirection::Redo);
        self.state.toasts.show_replacing(&headline, "", now);
        self.apply_step(step, now, ChangeOrigin::Redo);
    }

    fn pop_step(&mut self, direction: UndoDirection) -> Option<UndoStep> {
        self.state.undo.pop(direction, self.state.workspace?)
    }

    /// Sends `step` as a new change. `origin` builds the origin of the change from the step that
    /// reverts it.
    fn apply_step(
        &mut self,
        step: UndoStep,
        now: f64,
        origin: impl FnOnce(Option<UndoStep>) -> ChangeOrigin,
    ) {
        for written in step.edits.iter().filter_map(written_answers) {
            self.page_state.answer.note_written(step.workspace, written, now);
        }
        let workspace = self.node_state.workspaces.get(&step.workspace);
        let inverse = workspace.and_then(|it| self.state.undo.inverse(&it.workspace, &step.edits));
        let inverse = inverse.map(|it| UndoStep { subject: step.subject.clone(), ..it });
        self.send_changeset(step.workspace, Changeset::unchecked(step.edits), origin(inverse));
    }

    /// Returns the message for undoing or redoing `step`. It names the question and its value if
    /// one answer changed, otherwise only the kind of change.
    fn describe_step(&self, step: &UndoStep, direction: UndoDirection) -> String {
        if let Some(question) = self.agreed_question(step) {
            return match direction {
                UndoDirection::Undo => tr!("shell-undone-agreed", question = question),
                UndoDirection::Redo => tr!("shell-redone-agreed", question = question),
            };
        }
        match (self.describe_answer(step), direction) {
            (Some((question, Some(value))), UndoDirection::Undo) => {
                tr!("shell-undone-answer", question = question, value = value)
            }
            (Some((question, Some(value))), UndoDirection::Redo) => {
                tr!("shell-redone-answer", question = question, value = value)
            }
            (Some((question, None)), _) => tr!("shell-changed-text", question = question),
            (None, UndoDirection::Undo) => tr!("shell-undone", what = step.subject.describe()),
            (None, UndoDirection::Redo) => tr!("shell-redone", what = step.subject.describe()),
        }
    }

    /// Returns the name of the question if `step` changes one agreed answer.
    fn agreed_question(&self, step: &UndoStep) -> Option<String> {
        let [Edit::Agree { review, agreed }] = step.edits.as_slice() else { return None };
        let [(question, _)] = agreed.as_slice() else { return None };
        let workspace = &self.node_state.workspaces.get(&step.workspace)?.workspace;
        let framework = workspace.framework_of(workspace.reviews.get(review)?)?;
        Some(question_name(framework, framework.node(question)?))
    }

    /// If `step` changes exactly one answer, returns the name of its question and the new value as
    /// text.
    ///
    /// For a guest's answer, the name includes the guest. The value is `None` if only the comment
    /// or the evidence changes.
    fn describe_answer(&self, step: &UndoStep) -> Option<(String, Option<String>)> {
        let [edit] = step.edits.as_slice() else { return None };
        let changed = written_answers(edit)?;
        let [(question, answer)] = changed.answers else { return None };
        let workspace = &self.node_state.workspaces.get(&step.workspace)?.workspace;
        let review = workspace.reviews.get(&changed.review)?;
        let framework = workspace.framework_of(review)?;
        let node = framework.node(question)?;
        let lane = changed.guest.or(workspace.me).and_then(|it| review.lanes.get(&it));
        let current = lane.and_then(|it| it.answers.get(question)?.now.answer.as_deref());
        let is_same = current.map(|it| &it.value) == answer.as_ref().map(|it| &it.value);
        let value =
            (!is_same).then(|| labels::describe_answer_briefly(framework, node, answer.as_ref()));
        let mut name = question_name(framework, node);
        if let Some(guest) = changed.guest {
            name = format!("{name} ({})", labels::member_label(workspace, guest).name);
        }
        Some((name, value))
    }
}

/// Returns the reference of a question, or its text where it has none.
fn question_name(framework: &Framework, question: &Node) -> String {
    match question.reference.as_str() {
        "" => framework.localized(&question.text).to_owned(),
        reference => reference.to_owned(),
    }
}
