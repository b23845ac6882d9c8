//! Actions of the current plan with their changes and comments.

use std::collections::BTreeMap;

use muster_base::time::{Date, Timestamp};
use muster_core::{
    plan::{PlanAction, PlanView, RoutineRun},
    text::{i18n::tr, labels},
};
use muster_model::content::action::{
    Action, ActionComment, ActionEntry, ActionField, ActionStep, AuthoredEntry,
};
use serde::Serialize;

use super::CommentFacts;
use crate::ReportSource;

/// An action with its history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct RecordedAction {
    #[serde(flatten)]
    pub facts: PlanAction,
    /// Fields with conflicting changes, with all values. The one that counts is first.
    pub conflicts: BTreeMap<ActionField, Vec<FieldValue>>,
    /// Every value that a field was given, including the first ones.
    pub history: Vec<ActionChange>,
    pub comments: Vec<CommentFacts>,
}

/// A value of a field, with its author.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct FieldValue {
    /// The value as text.
    pub text: String,
    pub by: String,
    pub at: Timestamp,
}

/// A change of one field of an action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct ActionChange {
    pub field: ActionField,
    #[serde(flatten)]
    pub value: FieldValue,
    /// Values that this change replaced; several if it resolved a conflict.
    pub before: Vec<String>,
    /// Whether no later change has replaced this value.
    pub is_current: bool,
}

impl RecordedAction {
    fn new(
        source: ReportSource<'_>,
        entries: &labels::EntryLabels<'_>,
        action: &Action,
        day: Date,
    ) -> Self {
        let value = |authored: &AuthoredEntry| FieldValue {
            text: describe_entry(source, entries, &authored.entry),
            by: authored.by.map_or_else(String::new, |it| source.name_of(it)),
            at: authored.at,
        };
        let change = |step: &ActionStep| ActionChange {
            field: step.written.entry.field(),
            value: value(&step.written),
            before: step.before.iter().map(|it| describe_entry(source, entries, it)).collect(),
            is_current: step.is_current,
        };
        let comment = |comment: &ActionComment| CommentFacts {
            by: comment.by.map_or_else(String::new, |it| source.name_of(it)),
            at: comment.at,
            text: comment.text.clone(),
        };
        let conflicts =
            action.conflicts.iter().map(|(field, all)| (*field, all.iter().map(value).collect()));
        Self {
            facts: PlanAction::new(source.workspace, source.review, action, day),
            conflicts: conflicts.collect(),
            history: action.history.iter().map(change).collect(),
            comments: action.comments.iter().map(comment).collect(),
        }
    }
}

pub(super) fn gather_actions(source: ReportSource<'_>, day: Date) -> Vec<RecordedAction> {
    let entries = labels::EntryLabels::new(source.workspace, source.framework);
    let actions = source.current_actions(day).into_iter();
    actions.map(|it| RecordedAction::new(source, &entries, it, day)).collect()
}

pub(super) fn gather_routines(source: ReportSource<'_>, day: Date) -> Vec<RecordedAction> {
    let plan = source.workspace.plans.get(&source.review.assessment);
    let routines =
        plan.into_iter().flat_map(|it| it.actions.values()).filter(|it| it.routine.is_some());
    let entries = labels::EntryLabels::new(source.workspace, source.framework);
    routines.map(|it| RecordedAction::new(source, &entries, it, day)).collect()
}

pub(super) fn describe_follow_ups(source: ReportSource<'_>, view: &PlanView) -> Vec<String> {
    let Some(plan) = source.workspace.plans.get(&source.review.assessment) else {
        return Vec::new();
    };
    let mut lines = Vec::new();
    if let Some(it) = &view.request {
        lines.push(tr!("plan-requested-on", day = labels::format_day(it.day), text = &it.text));
    }
    for (place, text) in source.workspace.written_paragraphs(source.review) {
        lines.push(format!("{}: {text}", labels::name_paragraph(source.framework, &place)));
    }
    for action in plan.actions.values() {
        lines.extend(
            RoutineRun::all(plan, action)
                .iter()
                .map(|it| format!("{}. {}", action.title, it.describe())),
        );
    }
    lines
}

/// Describes the value of a field. Owners and reviews are named as in the rest of the record.
fn describe_entry(
    source: ReportSource<'_>,
    entries: &labels::EntryLabels<'_>,
    entry: &ActionEntry,
) -> String {
    if let ActionEntry::Owner(Some(owner)) = entry {
        source.owner_name(owner)
    } else if let ActionEntry::Review(Some(review)) = entry {
        source.review_title(*review)
    } else {
        entries.describe(entry)
    }
}
