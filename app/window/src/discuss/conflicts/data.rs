//! Model of Conflicts: the items with conflicting values that the user hasn't postponed.

use std::collections::BTreeSet;

use muster_core::{
    discuss::conflicts::{ConflictCase, ConflictPlace, conflict_cases},
    text::{i18n::tr, labels},
};
use muster_model::snapshot::Workspace;

/// Conflicts that were postponed or settled in this session.
#[derive(Debug, Default)]
pub struct ConflictsState {
    /// Hidden until the user lists them again, or Muster is closed.
    pub postponed: BTreeSet<ConflictPlace>,
    /// Settled in this session, the latest first.
    pub settled: Vec<SettledConflict>,
}

/// A conflict for which the user chose a value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettledConflict {
    /// The question.
    pub question: String,
    /// Chosen value.
    pub kept: String,
    /// Other values; they stay in the history.
    pub others: Vec<String>,
}

/// The page.
#[derive(Debug, Clone, PartialEq)]
pub struct ConflictsPage {
    /// Items with conflicts, those that the user can settle first.
    pub cases: Vec<ConflictCase>,
    /// Sentences about conflicts that can’t be decided here.
    pub unlisted: Vec<String>,
    /// Number of postponed conflicts.
    pub postponed: usize,
    /// Message for an empty list.
    pub empty: &'static str,
}

impl ConflictsPage {
    /// Computes the page model.
    pub fn new(workspace: &Workspace, state: &ConflictsState) -> Self {
        let mut cases = conflict_cases(workspace);
        let total = cases.len();
        cases.retain(|it| !state.postponed.contains(&it.place));
        let postponed = total.saturating_sub(cases.len());
        let empty = if postponed == 0 { tr!("conflicts-none") } else { tr!("conflicts-none-left") };
        Self { cases, unlisted: labels::unlisted_conflicts(workspace), postponed, empty }
    }
}
