//! The answer in one cell. Muster's own sheets and the tables of other tools are both read with
//! these rules.

use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Node, OpenAnswerKind, Permission, Scale},
};

use super::{LevelChoice, levels, sheet};

/// Reason why a question doesn't accept the words of a cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CellFault {
    /// The question has levels, and the words name none.
    NoLevel,
    /// The question can't be “not applicable”.
    AlwaysApplies,
    /// The question takes a number, and the words aren't one in its range.
    NoNumber,
}

/// The words of an answer, and its note.
#[derive(Debug, Clone, Default)]
pub(super) struct AnswerCell {
    pub(super) words: String,
    pub(super) note: String,
}

impl AnswerCell {
    /// Reads the `text` of a cell. A remark after the answer, as in “Defined – since May”, goes
    /// above the row's `note`.
    pub(super) fn new(scale: Option<&Scale>, text: &str, note: &str) -> Self {
        match scale.and_then(|it| levels::split_remark(it, text)) {
            Some((words, remark)) => Self {
                words: words.to_owned(),
                note: format!("{remark}\n{note}").trim_end().to_owned(),
            },
            None => Self { words: text.to_owned(), note: note.to_owned() },
        }
    }

    /// Returns the answer to `question`, given the meaning of the words; [`LevelChoice::LeaveOut`]
    /// if they have none. The note of “not applicable” becomes its reason, and is then empty.
    pub(super) fn take_value(
        &mut self,
        framework: &Framework,
        question: &Node,
        scale: Option<&Scale>,
        choice: LevelChoice,
    ) -> Result<AnswerValue, CellFault> {
        match (choice, scale) {
            (LevelChoice::DontKnow, _) => Ok(AnswerValue::DontKnow),
            (LevelChoice::NotApplicable, _) => {
                if framework.scale_of(question).is_some_and(|it| it.na != Permission::Allow) {
                    return Err(CellFault::AlwaysApplies);
                }
                let note = std::mem::take(&mut self.note);
                let reason = if note.trim().is_empty() { &self.words } else { note.trim() };
                Ok(AnswerValue::NotApplicable { reason: reason.to_owned() })
            }
            (LevelChoice::Level(number), Some(scale)) => {
                let level = scale.level_by_number(number).ok_or(CellFault::NoLevel)?;
                Ok(AnswerValue::Option(level.id.clone()))
            }
            (LevelChoice::LeaveOut, Some(_)) => Err(CellFault::NoLevel),
            (LevelChoice::Level(_) | LevelChoice::LeaveOut, None) => match &question.answer {
                None | Some(OpenAnswerKind::Text) => Ok(AnswerValue::Text(self.words.clone())),
                Some(kind) => sheet::parse_number_answer(kind, &self.words)
                    .map(AnswerValue::Number)
                    .ok_or(CellFault::NoNumber),
            },
        }
    }
}
