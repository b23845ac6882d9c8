//! Resolving a conflict: one of the concurrent values is written again.

use super::{GuestSource, RecordAnswers};
use crate::{
    content::edit::Edit,
    document::ConflictContent,
    intent::{Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    snapshot::conflict::{Conflict, ConflictSubject, RivalEdits, SharedValue},
};

/// Keeps one of the values of a conflict. The others stay in the history.
///
/// It holds the value that the user saw, so a further value that arrives meanwhile doesn't change
/// the choice.
///
/// # Errors
///
/// The refusals of [`Permission::Resolve`], such as [`Refusal::ForeignAnswer`]. For a value in a
/// dossier, those of [`Permission::ChooseForGroup`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeepValue {
    permission: Permission,
    edit: Edit,
}

impl Intent for KeepValue {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(self.permission)?;
        Ok(Changeset::new(context, vec![self.edit.clone()]))
    }
}

impl Conflict {
    /// Returns the permission that is needed to resolve the conflict.
    pub fn permission(&self) -> Permission {
        Permission::Resolve(self.review, self.subject)
    }

    /// Returns the intent to keep the value at `index`, if there is one. A guest's answer keeps its
    /// route and day.
    pub fn keep_value(&self, index: usize) -> Option<KeepValue> {
        let review = self.review;
        let question = self.question.clone();
        let value = self.values.get(index)?;
        let edit = match value.content.clone() {
            ConflictContent::Answer(answer) => {
                let source = match self.subject {
                    ConflictSubject::GuestAnswer(guest) => {
                        Some(GuestSource::of_answer(guest, answer.as_ref(), value.at.date()))
                    }
                    ConflictSubject::Answer(_) | ConflictSubject::Agreed => None,
                };
                RecordAnswers { review, source, answers: vec![(question, answer)] }.into_edit()
            }
            ConflictContent::Agreed(agreed) => {
                Edit::Agree { review, agreed: vec![(question, agreed)] }
            }
        };
        Some(KeepValue { permission: self.permission(), edit })
    }
}

impl RivalEdits {
    /// Returns the intent to keep the value at `index`, if there is one.
    pub fn keep_value(&self, index: usize) -> Option<KeepValue> {
        let assessment = self.assessment;
        let edit = match self.values.get(index)?.value.clone() {
            SharedValue::Action(action, entry) => {
                Edit::Plan { assessment, entries: vec![(action, entry)] }
            }
            SharedValue::FollowUp(key, value) => {
                Edit::FollowUp { assessment, entries: vec![(key, value)] }
            }
            SharedValue::Setting(review, setting) => {
                Edit::Set { assessment, review: Some(review), settings: vec![setting] }
            }
        };
        Some(KeepValue { permission: Permission::ChooseForGroup, edit })
    }
}
