//! Input of the form for an action, and the entries that save it.
//!
//! An *entry* ([`ActionEntry`]) sets one field of an action. Only changed fields are saved, so that concurrent edits of
//! different fields don't conflict.

use muster_base::{
    ids::{ActionId, MemberId, NodeId},
    time::Date,
};
use muster_core::text::{day, i18n::tr, labels};
use muster_model::content::action::{
    Action, ActionAssignee, ActionEntry, ActionOrigin, ActionState,
};
use muster_scoring::framework::{Framework, Node};
use serde::{Deserialize, Serialize};

/// Input of the form.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ActionForm {
    /// Id of the action to change; `None` for a new one.
    pub id: Option<ActionId>,
    pub title: String,
    /// Description, with formatting marks.
    pub description: String,
    pub origin: Option<ActionOrigin>,
    /// Question or dimension that the action is about.
    pub node: Option<NodeId>,
    /// Member who is responsible for the action.
    pub owner: Option<MemberId>,
    /// Name of an owner who isn't a member.
    pub named: String,
    /// Due date, as typed.
    pub due: String,
    pub status: FormStatus,
    /// Finding that the action comes from, such as one of an exercise, as typed.
    pub finding: String,
    /// New comment that isn't added yet.
    pub comment: String,
    /// Copy of the form when it was opened, to recognise changes; `None` for an empty form.
    pub original: Option<Box<Self>>,
}

/// Status without the date of closing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum FormStatus {
    /// Not started.
    #[default]
    Open,
    /// In progress.
    InProgress,
    Done,
    /// Closed without being completed.
    Dropped,
}

impl FormStatus {
    /// All statuses, in the order of the menu.
    pub const ALL: [Self; 4] = [Self::Open, Self::InProgress, Self::Done, Self::Dropped];

    /// Returns `status` without its date.
    pub fn new(status: ActionState) -> Self {
        match status {
            ActionState::Open => Self::Open,
            ActionState::InProgress => Self::InProgress,
            ActionState::Done(_) => Self::Done,
            ActionState::Dropped(_) => Self::Dropped,
        }
    }

    /// Returns the name of the status.
    pub fn label(self) -> &'static str {
        match self {
            Self::Open => tr!("plan-stand-open"),
            Self::InProgress => tr!("plan-stand-in-progress"),
            Self::Done => tr!("plan-stand-done"),
            Self::Dropped => tr!("plan-stand-dropped"),
        }
    }

    /// Returns the stored form of this status. `day` is the date of closing for `Done` and `Dropped`.
    pub fn status(self, day: Date) -> ActionState {
        match self {
            Self::Open => ActionState::Open,
            Self::InProgress => ActionState::InProgress,
            Self::Done => ActionState::Done(day),
            Self::Dropped => ActionState::Dropped(day),
        }
    }
}

impl ActionForm {
    /// Returns the form for a new action with `origin`.
    pub fn with_origin(origin: ActionOrigin, title: String) -> Self {
        let node = origin.node().cloned();
        let finding = finding_text(Some(&origin));
        Self { title, node, finding, origin: Some(origin), ..Self::default() }.with_original()
    }

    fn with_original(self) -> Self {
        Self { original: Some(Box::new(self.clone())), ..self }
    }

    /// Returns whether anything was typed or chosen since the form was opened.
    pub fn is_changed(&self) -> bool {
        let current = Self { original: None, ..self.clone() };
        match &self.original {
            Some(original) => current != **original,
            None => current != Self::default(),
        }
    }

    /// Returns the form for changing `action`.
    pub fn new(action: &Action) -> Self {
        let (owner, named) = match &action.owner {
            Some(ActionAssignee::Member(id)) => (Some(*id), String::new()),
            Some(ActionAssignee::Named(name)) => (None, name.clone()),
            None => (None, String::new()),
        };
        Self {
            id: Some(action.id),
            title: action.title.clone(),
            description: action.description.clone(),
            origin: action.origin.clone(),
            node: action.node.clone(),
            owner,
            named,
            due: action.due.map(|it| it.to_string()).unwrap_or_default(),
            status: FormStatus::new(action.status),
            finding: finding_text(action.origin.as_ref()),
            comment: String::new(),
            original: None,
        }
        .with_original()
    }

    /// Returns whether the due date is typed, but isn't a day.
    pub fn has_invalid_due(&self, today: Date) -> bool {
        !self.due.trim().is_empty() && day::parse_due_day(&self.due, today).is_none()
    }

    /// Returns the entry that removes the action.
    pub fn removal_entry(&self) -> Option<(ActionId, ActionEntry)> {
        self.id.map(|it| (it, ActionEntry::Removed))
    }

    /// Returns the value of every field.
    fn entries(&self, today: Date) -> Vec<ActionEntry> {
        let owner = match self.owner {
            Some(id) => Some(ActionAssignee::Member(id)),
            None if self.named.trim().is_empty() => None,
            None => Some(ActionAssignee::Named(self.named.clone())),
        };
        let finding = self.finding.trim();
        let origin = match &self.origin {
            origin @ Some(ActionOrigin::Gap(_) | ActionOrigin::Disagreement(_)) => origin.clone(),
            Some(ActionOrigin::Finding(_)) | None if finding.is_empty() => None,
            Some(ActionOrigin::Finding(_)) | None => {
                Some(ActionOrigin::Finding(finding.to_owned()))
            }
        };
        vec![
            ActionEntry::Title(self.title.clone()),
            ActionEntry::Description(self.description.clone()),
            ActionEntry::Origin(origin),
            ActionEntry::Node(self.node.clone()),
            ActionEntry::Owner(owner),
            ActionEntry::Due(day::parse_due_day(&self.due, today)),
            ActionEntry::Status(self.status.status(today)),
        ]
    }

    /// Returns the entries to save: all of a new action, or only the changed ones of the action `saved`.
    pub fn changed_entries(
        &self,
        saved: Option<&Action>,
        id: ActionId,
        today: Date,
    ) -> Vec<(ActionId, ActionEntry)> {
        let mut entries: Vec<ActionEntry> = self.entries(today);
        if let Some(action) = saved {
            // Fields that the user hasn't changed are skipped: another member may have changed them meanwhile.
            let original = self.original.as_ref().map(|it| it.entries(today)).unwrap_or_default();
            let has_conflict =
                |it: &ActionEntry| action.conflicts.iter().any(|(field, _)| *field == it.field());
            entries.retain(|it| has_conflict(it) || !original.contains(it));
            // A status that differs only in its date of closing doesn't count as changed.
            let status_name = action.status.status_name();
            entries.retain(
                |it| !matches!(it, ActionEntry::Status(it) if it.status_name() == status_name),
            );
            // Saving the form doesn't settle a conflict, unless the user chose another value.
            entries = Action::changed_entries(saved, entries);
        }
        entries.into_iter().map(|it| (id, it)).collect()
    }
}

/// Returns the text of the finding that an action comes from; empty if it comes from something else.
fn finding_text(origin: Option<&ActionOrigin>) -> String {
    origin.and_then(ActionOrigin::finding_text).unwrap_or_default().to_owned()
}

/// Returns the nodes that an action can be about, with their names: each dimension, followed by its questions.
pub fn node_choices(framework: &Framework) -> Vec<(NodeId, String)> {
    let mut choices = Vec::new();
    let mut stack: Vec<&Node> = framework.dimensions().iter().rev().collect();
    while let Some(node) = stack.pop() {
        if node.status.is_live() {
            choices.push((node.id.clone(), labels::node_title(framework, &node.id)));
        }
        stack.extend(node.children.iter().rev());
    }
    choices
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_near_due_date_needs_no_year() {
        let today = Date::new(2026, 12, 30).unwrap();
        let form = ActionForm { due: "31 Jan".to_owned(), ..ActionForm::default() };
        assert!(!form.has_invalid_due(today));
        assert!(form.entries(today).contains(&ActionEntry::Due(Date::new(2027, 1, 31))));
    }
}
