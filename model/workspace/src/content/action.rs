//! Action plan of an assessment: actions with their fields, history and order.
//!
//! An action is a set of fields. A new value replaces the values that its author saw. Concurrent
//! values are a conflict until the field is set again.

mod estimate;
pub(crate) mod follow_up;
mod routine;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
};

use itertools::Itertools as _;
use muster_base::{
    ids::{ActionId, MemberId, Name, NodeId, OptionId, ReviewId},
    money::{Currency, Money},
    time::{Date, Timestamp},
};
use muster_scoring::{answer::setting::AuthoredSetting, framework::Framework};
use serde::{Deserialize, Serialize};

use crate::content::check::StoredChecks;

pub use self::{
    estimate::Estimate,
    follow_up::{
        DecisionRequest, FollowUpEntry, FollowUpKey, FollowUpValue, MAX_PARAGRAPH, MAX_REQUEST,
        MAX_SECTIONS, ReviewInterval, SavedUpdate, Verdict, WrittenSummary, sections_place,
    },
    routine::{Completion, MAX_MONTHS, Routine, offered_routines, routine_entries},
};

/// Maximum length of a title, in characters.
pub const MAX_TITLE: usize = 200;
/// Maximum length of a description, finding or comment, in characters.
pub const MAX_TEXT: usize = 10_000;

/// Reason for an action.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", tag = "kind", content = "value")]
pub enum ActionOrigin {
    /// The gap of a question or dimension.
    Gap(NodeId),
    /// Respondents disagree on a question.
    Disagreement(NodeId),
    /// A finding, such as from an audit or an exercise.
    Finding(String),
}

/// The finding of a review that an action addresses.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct AddressedFinding {
    pub id: Name,
    /// The level that the action aims at; `None` if the finding has no rated question.
    pub aim: Option<OptionId>,
}

impl ActionOrigin {
    /// Returns the question or dimension that an action with this origin is about by default.
    pub fn node(&self) -> Option<&NodeId> {
        match self {
            Self::Gap(node) | Self::Disagreement(node) => Some(node),
            Self::Finding(_) => None,
        }
    }

    /// Returns the text of a finding; `None` for other origins.
    pub fn finding_text(&self) -> Option<&str> {
        match self {
            Self::Finding(text) => Some(text),
            Self::Gap(_) | Self::Disagreement(_) => None,
        }
    }
}

/// Owner of an action.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", tag = "kind", content = "value")]
pub enum ActionAssignee {
    /// A member of the workspace.
    Member(MemberId),
    /// Another person or organisation, by name.
    Named(String),
}

/// Status of an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ActionState {
    /// Not started.
    Open,
    /// Being worked on.
    InProgress,
    /// Done on that day. The day is unknown for work that a table lists as done without one.
    Done(Option<Date>),
    /// Cancelled on that day, if it is known.
    Dropped(Option<Date>),
}

impl ActionState {
    /// Returns its name.
    pub fn status_name(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::InProgress => "in progress",
            Self::Done(_) => "done",
            Self::Dropped(_) => "dropped",
        }
    }

    /// Returns whether it is done or dropped.
    pub fn is_closed(self) -> bool {
        matches!(self, Self::Done(_) | Self::Dropped(_))
    }

    /// Returns the day on which it was done or dropped; `None` if it is open, or the day is
    /// unknown.
    pub fn closed_on(self) -> Option<Date> {
        match self {
            Self::Open | Self::InProgress => None,
            Self::Done(day) | Self::Dropped(day) => day,
        }
    }
}

/// A field of an action.
///
/// A new one belongs in [`Self::ALL`]. The compiler won't point to the view (`PlanAction`), the
/// window's cells (`TypedField`), the command (`ActionOptions`) or the spreadsheet (`COLUMNS` in
/// `app/report/src/actions.rs`, `ActionColumn`): search for `cost`, and follow it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ActionField {
    /// Title in one line.
    Title,
    Description,
    /// Gap, finding or other source from which the action results.
    Origin,
    /// Review from which it results.
    Review,
    /// Question or dimension that it is for.
    Node,
    /// Person responsible for it, whatever their role.
    Owner,
    /// Due date.
    Due,
    Status,
    Finding,
    Cost,
    Asked,
    Heard,
    Routine,
}

impl ActionField {
    /// Every field.
    pub const ALL: [Self; 13] = [
        Self::Title,
        Self::Description,
        Self::Origin,
        Self::Review,
        Self::Node,
        Self::Owner,
        Self::Due,
        Self::Status,
        Self::Finding,
        Self::Cost,
        Self::Asked,
        Self::Heard,
        Self::Routine,
    ];

    /// Returns its name, as stored in dossiers and shown to users.
    pub fn name(self) -> &'static str {
        match self {
            Self::Title => "title",
            Self::Description => "description",
            Self::Origin => "origin",
            Self::Review => "review",
            Self::Node => "node",
            Self::Owner => "owner",
            Self::Due => "due",
            Self::Status => "status",
            Self::Finding => "finding",
            Self::Cost => "cost",
            Self::Asked => "asked",
            Self::Heard => "heard",
            Self::Routine => "routine",
        }
    }
}

impl fmt::Display for ActionField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// Value of one field of an action.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ActionEntry {
    Title(String),
    Description(String),
    /// Gap, finding or other source from which the action results.
    Origin(Option<ActionOrigin>),
    /// Review from which it results.
    Review(Option<ReviewId>),
    /// Question or dimension that it is for.
    Node(Option<NodeId>),
    /// Person responsible for it; `None` leaves it unassigned.
    Owner(Option<ActionAssignee>),
    /// Due date.
    Due(Option<Date>),
    Status(ActionState),
    /// Removes the action. Setting a title restores it.
    Removed,
    Finding(Option<AddressedFinding>),
    Cost(Option<Money>),
    /// Day on which the owner was last asked for the status.
    Asked(Option<Date>),
    /// Day on which the owner last gave the status.
    Heard(Option<Date>),
    /// Makes the action repeat.
    Routine(Option<Routine>),
}

impl ActionEntry {
    /// Returns the field that it sets.
    pub fn field(&self) -> ActionField {
        match self {
            // A removal is stored as a value of the title.
            Self::Title(_) | Self::Removed => ActionField::Title,
            Self::Description(_) => ActionField::Description,
            Self::Origin(_) => ActionField::Origin,
            Self::Review(_) => ActionField::Review,
            Self::Node(_) => ActionField::Node,
            Self::Owner(_) => ActionField::Owner,
            Self::Due(_) => ActionField::Due,
            Self::Status(_) => ActionField::Status,
            Self::Finding(_) => ActionField::Finding,
            Self::Cost(_) => ActionField::Cost,
            Self::Asked(_) => ActionField::Asked,
            Self::Heard(_) => ActionField::Heard,
            Self::Routine(_) => ActionField::Routine,
        }
    }

    /// Returns whether a person has nothing to choose between the two. Muster sets the day of a
    /// tick, the review and the aim.
    fn agrees_with(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Status(one), Self::Status(other)) => one.status_name() == other.status_name(),
            (Self::Finding(Some(one)), Self::Finding(Some(other))) => one.id == other.id,
            (Self::Review(_), _) => true,
            _ => self == other,
        }
    }

    /// Returns whether it is a title that isn't blank. Each action needs one.
    pub fn is_title(&self) -> bool {
        matches!(self, Self::Title(text) if !text.trim().is_empty())
    }

    /// Checks that the value is valid in an assessment with `framework`.
    pub fn check_entry(&self, framework: &Framework) -> Result<(), PlanError> {
        let check_node = |id: &NodeId| match framework.node(id) {
            Some(_) => Ok(()),
            None => Err(PlanError::NoPlace(id.clone())),
        };
        let check_length = |text: &str| match text.chars().count() {
            0..=MAX_TEXT => Ok(()),
            _ => Err(PlanError::LongText),
        };
        match self {
            Self::Title(text) if text.trim().is_empty() => Err(PlanError::NoTitle),
            Self::Title(text) => {
                let is_valid =
                    text.chars().count() <= MAX_TITLE && !text.chars().any(char::is_control);
                if is_valid { Ok(()) } else { Err(PlanError::BadTitle) }
            }
            Self::Description(text) | Self::Origin(Some(ActionOrigin::Finding(text))) => {
                check_length(text)
            }
            Self::Owner(Some(ActionAssignee::Named(name))) => {
                let is_valid = !name.trim().is_empty()
                    && name.chars().count() <= MAX_TITLE
                    && !name.chars().any(char::is_control);
                if is_valid { Ok(()) } else { Err(PlanError::BadName) }
            }
            Self::Origin(Some(ActionOrigin::Gap(id) | ActionOrigin::Disagreement(id)))
            | Self::Node(Some(id)) => check_node(id),
            Self::Routine(Some(it)) if !(1..=MAX_MONTHS).contains(&it.months) => {
                Err(PlanError::BadInterval)
            }
            Self::Origin(None)
            | Self::Cost(_)
            | Self::Asked(_)
            | Self::Heard(_)
            | Self::Routine(_)
            | Self::Review(_)
            | Self::Node(None)
            | Self::Owner(Some(ActionAssignee::Member(_)) | None)
            | Self::Due(_)
            | Self::Status(_)
            | Self::Finding(_)
            | Self::Removed => Ok(()),
        }
    }
}

/// Checks the length of a comment on an action.
pub fn check_comment(text: &str) -> Result<(), PlanError> {
    let is_valid = !text.trim().is_empty() && text.chars().count() <= MAX_TEXT;
    if is_valid { Ok(()) } else { Err(PlanError::BadComment) }
}

/// Reason why a value can't be set in a plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PlanError {
    /// The title is missing.
    NoTitle,
    /// The title has several lines or is too long.
    BadTitle,
    /// The description or finding is too long.
    LongText,
    /// The comment is empty or too long.
    BadComment,
    /// The action doesn't exist.
    NoAction,
    /// The name of the owner is empty or too long.
    BadName,
    /// The framework has no such node.
    NoPlace(NodeId),
    /// The interval of a routine is zero or too long.
    BadInterval,
    /// The figure doesn't fit its unit.
    BadFigure,
    /// The routine takes no figure.
    MeasuresNothing,
    /// A routine would be done on a day that hasn't come yet.
    FutureDay,
    /// A routine would be marked as done for good.
    RoutineRepeats,
    /// The review has no such finding.
    NoFinding,
    /// The text of the decision asked for is too long.
    LongRequest,
}

/// Value of a field with its author.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AuthoredEntry {
    pub entry: ActionEntry,
    /// Author; `None` if unknown.
    pub by: Option<MemberId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
}

/// One step in the history of an action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionStep {
    /// The new value, with its author.
    pub written: AuthoredEntry,
    /// Values that it replaced: several after a conflict, none if it was the first.
    pub before: Vec<ActionEntry>,
    /// Whether it still counts, alone or as one of several conflicting values.
    pub is_current: bool,
}

/// Comment on an action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionComment {
    pub text: String,
    /// Author; `None` if unknown.
    pub by: Option<MemberId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
}

/// An action of the plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Action {
    pub id: ActionId,
    pub title: String,
    /// Details; may be empty.
    pub description: String,
    /// Gap, finding or other source from which it results.
    pub origin: Option<ActionOrigin>,
    /// Review from which it results.
    pub review: Option<ReviewId>,
    /// Question or dimension that it is for.
    pub node: Option<NodeId>,
    /// Person responsible for it, whatever their role; `None` if it is unassigned.
    pub owner: Option<ActionAssignee>,
    /// Due date.
    pub due: Option<Date>,
    pub status: ActionState,
    pub finding: Option<AddressedFinding>,
    pub cost: Option<Money>,
    /// Day on which the owner was last asked for the status.
    pub asked: Option<Date>,
    /// Day on which the owner last gave the status.
    pub heard: Option<Date>,
    /// Present if the action repeats. `due` is then the next day.
    pub routine: Option<Routine>,
    /// Fields with conflicting values. The first value counts.
    pub conflicts: BTreeMap<ActionField, Vec<AuthoredEntry>>,
    /// All values that were ever set, each after those that its author had seen.
    pub history: Vec<ActionStep>,
    /// Comments, each after those that its author had seen.
    pub comments: Vec<ActionComment>,
}

impl Action {
    /// Returns an open action that has only a title.
    pub fn new(id: ActionId, title: String) -> Self {
        Self {
            id,
            title,
            description: String::new(),
            origin: None,
            review: None,
            node: None,
            owner: None,
            due: None,
            status: ActionState::Open,
            finding: None,
            cost: None,
            asked: None,
            heard: None,
            routine: None,
            conflicts: BTreeMap::new(),
            history: Vec::new(),
            comments: Vec::new(),
        }
    }

    /// Builds an action from the current values of its fields. Returns `None` if it has no title or
    /// was removed. If a field has several values, the first counts.
    pub fn from_entries(
        id: ActionId,
        current_values: BTreeMap<ActionField, Vec<AuthoredEntry>>,
        history: Vec<ActionStep>,
    ) -> Option<Self> {
        let title =
            current_values.get(&ActionField::Title)?.iter().find(|it| it.entry.is_title())?;
        let mut action = Self { history, ..Self::new(id, String::new()) };
        action.apply_entry(&title.entry);
        for (field, values) in current_values {
            if matches!(field, ActionField::Asked | ActionField::Heard) {
                // Two such days don't contradict each other: the later one counts.
                if let Some(latest) = values.iter().map(|it| &it.entry).max() {
                    action.apply_entry(latest);
                }
            } else if let Some(first) = values.first() {
                action.apply_entry(&first.entry);
                if values.iter().any(|it| !it.entry.agrees_with(&first.entry)) {
                    action.conflicts.insert(field, values);
                }
            }
        }
        Some(action)
    }

    fn apply_entry(&mut self, entry: &ActionEntry) {
        match entry.clone() {
            ActionEntry::Title(it) => self.title = it,
            // If one member removed the action while another set its title, the title counts.
            ActionEntry::Removed => {}
            ActionEntry::Description(it) => self.description = it,
            ActionEntry::Origin(it) => self.origin = it,
            ActionEntry::Review(it) => self.review = it,
            ActionEntry::Node(it) => self.node = it,
            ActionEntry::Owner(it) => self.owner = it,
            ActionEntry::Due(it) => self.due = it,
            ActionEntry::Status(it) => self.status = it,
            ActionEntry::Finding(it) => self.finding = it,
            ActionEntry::Cost(it) => self.cost = it,
            ActionEntry::Asked(it) => self.asked = it,
            ActionEntry::Heard(it) => self.heard = it,
            ActionEntry::Routine(it) => self.routine = it,
        }
    }

    /// Returns the current value of `field`.
    pub fn current_entry(&self, field: ActionField) -> ActionEntry {
        match field {
            ActionField::Title => ActionEntry::Title(self.title.clone()),
            ActionField::Description => ActionEntry::Description(self.description.clone()),
            ActionField::Origin => ActionEntry::Origin(self.origin.clone()),
            ActionField::Review => ActionEntry::Review(self.review),
            ActionField::Node => ActionEntry::Node(self.node.clone()),
            ActionField::Owner => ActionEntry::Owner(self.owner.clone()),
            ActionField::Due => ActionEntry::Due(self.due),
            ActionField::Status => ActionEntry::Status(self.status),
            ActionField::Finding => ActionEntry::Finding(self.finding.clone()),
            ActionField::Cost => ActionEntry::Cost(self.cost.clone()),
            ActionField::Asked => ActionEntry::Asked(self.asked),
            ActionField::Heard => ActionEntry::Heard(self.heard),
            ActionField::Routine => ActionEntry::Routine(self.routine.clone()),
        }
    }

    /// Returns the entry that resets `field` to its initial value; `None` if there is none.
    pub fn cleared_entry(field: ActionField) -> Option<ActionEntry> {
        match field {
            ActionField::Title => None,
            ActionField::Finding => Some(ActionEntry::Finding(None)),
            ActionField::Cost => Some(ActionEntry::Cost(None)),
            ActionField::Asked => Some(ActionEntry::Asked(None)),
            ActionField::Heard => Some(ActionEntry::Heard(None)),
            ActionField::Routine => Some(ActionEntry::Routine(None)),
            ActionField::Description => Some(ActionEntry::Description(String::new())),
            ActionField::Origin => Some(ActionEntry::Origin(None)),
            ActionField::Review => Some(ActionEntry::Review(None)),
            ActionField::Node => Some(ActionEntry::Node(None)),
            ActionField::Owner => Some(ActionEntry::Owner(None)),
            ActionField::Due => Some(ActionEntry::Due(None)),
            ActionField::Status => Some(ActionEntry::Status(ActionState::Open)),
        }
    }

    /// Returns whether a field had this value before, or initially. A sheet that was exported
    /// earlier may still contain it.
    pub fn had_entry(&self, entry: &ActionEntry) -> bool {
        Self::cleared_entry(entry.field()).as_ref() == Some(entry)
            || self.history.iter().any(|it| it.written.entry == *entry)
    }

    /// Returns the `entries` that differ from the current values of `action`, or from the initial
    /// values if it is new.
    pub fn changed_entries(
        action: Option<&Self>,
        mut entries: Vec<ActionEntry>,
    ) -> Vec<ActionEntry> {
        entries.retain(|it| Self::is_change(action, it));
        entries
    }

    /// Returns whether `entry` differs from the current value of `action`, or from the initial
    /// value if it is new.
    pub(crate) fn is_change(action: Option<&Self>, entry: &ActionEntry) -> bool {
        match action {
            Some(action) => *entry != action.current_entry(entry.field()),
            None => Self::cleared_entry(entry.field()).as_ref() != Some(entry),
        }
    }

    /// Returns whether `member` is responsible for it, and so may report its status without the
    /// right to plan.
    pub fn is_assigned_to(&self, member: Option<MemberId>) -> bool {
        member.is_some_and(|it| self.owner == Some(ActionAssignee::Member(it)))
    }

    /// Returns whether it is done or dropped.
    pub fn is_closed(&self) -> bool {
        self.status.is_closed()
    }

    /// Returns the time at which it was added, as claimed.
    pub fn added_at(&self) -> Option<Timestamp> {
        self.history.iter().map(|it| it.written.at).min()
    }

    /// Returns the key that sorts actions in the order in which they were added.
    pub(crate) fn order_as_added(&self) -> (Option<Timestamp>, Option<u16>, String, ActionId) {
        let row = match *self.id.as_bytes() {
            [.., 0, 0, 0, 0, high, low] => Some(u16::from_be_bytes([high, low])),
            _ => None,
        };
        (self.added_at(), row, self.title.clone(), self.id)
    }

    /// Returns the id for an action in a table: 80 bits of `random`, followed by `row`. The actions
    /// of a table are added at the same time, so only their ids keep their order.
    pub fn id_for_row(random: ActionId, row: usize) -> ActionId {
        let prefix = u128::from_be_bytes(*random.as_bytes()) & (u128::MAX << 48);
        let row = u16::try_from(row).unwrap_or(u16::MAX);
        ActionId::from_bytes((prefix | u128::from(row)).to_be_bytes())
    }

    /// Returns whether it is open and its due date is before `today`.
    pub fn is_overdue(&self, today: Date) -> bool {
        !self.is_closed() && self.due.is_some_and(|it| it < today)
    }
}

/// The actions, findings and checks of an assessment.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ActionPlan {
    /// By id.
    pub actions: BTreeMap<ActionId, Action>,

    pub follow_ups: BTreeMap<FollowUpKey, FollowUpValue>,
    /// The differing values of each follow-up that was written concurrently. The first one counts.
    pub conflicts: BTreeMap<FollowUpKey, Vec<AuthoredSetting<FollowUpValue>>>,
    pub checks: StoredChecks,
    pub deleted_actions: BTreeSet<ActionId>,
}

impl ActionPlan {
    /// Returns the actions without routines.
    pub fn work(&self) -> impl Iterator<Item = &Action> {
        self.actions.values().filter(|it| it.routine.is_none())
    }

    /// Returns the currency of the costs; `None` if there is no cost, or several currencies.
    pub fn currency(&self) -> Option<&Currency> {
        let mut all = self.work().filter_map(|it| Some(&it.cost.as_ref()?.currency));
        let first = all.next()?;
        all.all(|it| it == first).then_some(first)
    }

    /// Returns all actions but routines, in the order in which they were added.
    pub fn actions_as_added(&self) -> Vec<&Action> {
        self.select_as_added(|_| true)
    }

    /// Returns those of [`Self::actions_as_added`] for which `is_wanted` holds.
    pub fn select_as_added(&self, is_wanted: impl Fn(&Action) -> bool) -> Vec<&Action> {
        let wanted = self.work().filter(|it| is_wanted(it));
        wanted.sorted_by_cached_key(|it| it.order_as_added()).collect()
    }

    /// Counts the actions that are new or different since `before`.
    pub fn count_changes_since(&self, before: Option<&Self>) -> usize {
        let previous = |id: &ActionId| before.and_then(|it| it.actions.get(id));
        self.actions.iter().filter(|(id, it)| previous(id) != Some(*it)).count()
    }
}

#[cfg(test)]
mod tests;
