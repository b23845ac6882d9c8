//! The message after an undo or a redo.

use muster_model::{content::edit::Edit, snapshot::Workspace};
use muster_scoring::framework::{Framework, Node};

use super::{UndoDirection, UndoStep, written_answers};
use crate::text::{i18n::tr, labels};

impl UndoStep {
    /// Returns the message for undoing or redoing the step. It names the question and its value if
    /// one answer changed, otherwise only the kind of change.
    pub fn describe(&self, workspace: &Workspace, direction: UndoDirection) -> String {
        if let Some(question) = self.agreed_question(workspace) {
            return match direction {
                UndoDirection::Undo => tr!("shell-undone-agreed", question = question),
                UndoDirection::Redo => tr!("shell-redone-agreed", question = question),
            };
        }
        match (self.describe_answer(workspace), direction) {
            (Some((question, Some(value))), UndoDirection::Undo) => {
                tr!("shell-undone-answer", question = question, value = value)
            }
            (Some((question, Some(value))), UndoDirection::Redo) => {
                tr!("shell-redone-answer", question = question, value = value)
            }
            (Some((question, None)), _) => tr!("shell-changed-text", question = question),
            (None, UndoDirection::Undo) => tr!("shell-undone", what = self.subject.describe()),
            (None, UndoDirection::Redo) => tr!("shell-redone", what = self.subject.describe()),
        }
    }

    /// Returns the name of the question if the step changes one agreed answer.
    fn agreed_question(&self, workspace: &Workspace) -> Option<String> {
        let [Edit::Agree { review, agreed }] = self.edits.as_slice() else { return None };
        let [(question, _)] = agreed.as_slice() else { return None };
        let framework = workspace.framework_of(workspace.reviews.get(review)?)?;
        Some(question_name(framework, framework.node(question)?))
    }

    /// If the step changes exactly one answer, returns the name of its question and the new value as
    /// text.
    ///
    /// For a guest's answer, the name includes the guest. The value is `None` if only the comment
    /// or the evidence changes.
    fn describe_answer(&self, workspace: &Workspace) -> Option<(String, Option<String>)> {
        let [edit] = self.edits.as_slice() else { return None };
        let changed = written_answers(edit)?;
        let [(question, answer)] = changed.answers else { return None };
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
