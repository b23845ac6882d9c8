//! Differences between two snapshots: the preview of a merge, in numbers and names.

use muster_base::ids::NodeId;
use muster_scoring::answer::AnswerState;
use serde::Serialize;

use super::{LaneView, Workspace};
use crate::control::ReviewState;

/// New content of a snapshot. Answers and decisions of unread reviews aren't counted.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SnapshotDiff {
    /// Number of answers that are new or changed.
    pub answers: usize,
    /// Names of people who were not known before.
    pub people: Vec<String>,
    /// Titles of reviews that were not known before.
    pub reviews: Vec<String>,
    /// New conflicts between two devices of one member. Only open reviews count, where they can
    /// still be resolved.
    pub conflicts: usize,
    /// Agreed answers, comments, settings and actions that are new.
    pub decisions: usize,
}

impl SnapshotDiff {
    /// Returns the additions and changes in `after`, a later snapshot of the same workspace.
    pub fn between(before: &Workspace, after: &Workspace) -> Self {
        let mut diff = Self::default();
        let new = after.members.iter().filter(|(id, _)| !before.members.contains_key(id));
        diff.people = new.map(|(_, it)| it.name.clone()).collect();
        for (id, review) in &after.reviews {
            let old = before.reviews.get(id);
            if old.is_none() {
                diff.reviews.push(review.title.clone());
            }
            if review.is_unread() {
                continue;
            }
            for (member, lane) in &review.lanes {
                let old = old.and_then(|it| it.lanes.get(member));
                diff.compare_answers(lane, old, review.state);
            }
            let has_changed = |it: &&NodeId| {
                let previous = old.and_then(|old| old.dossier.agreed.get(it));
                previous != review.dossier.agreed.get(it)
            };
            let comments_before = old.map_or(0, |it| it.dossier.comments.len());
            let new_decisions = [
                review.dossier.agreed.keys().filter(has_changed).count(),
                review.settings.count_changes_since(old.map(|it| &it.settings)),
                review.dossier.comments.len().saturating_sub(comments_before),
            ];
            diff.decisions = new_decisions.into_iter().fold(diff.decisions, usize::saturating_add);
        }
        for (id, plan) in &after.plans {
            let changed = plan.count_changes_since(before.plans.get(id).map(AsRef::as_ref));
            diff.decisions = diff.decisions.saturating_add(changed);
        }
        diff
    }

    fn compare_answers(&mut self, lane: &LaneView, old: Option<&LaneView>, state: ReviewState) {
        for (question, answer_state) in lane.answers.iter() {
            let previous = old.and_then(|it| it.answers.get(question));
            if previous.map(|it| &it.now.answer) != Some(&answer_state.now.answer) {
                self.answers = self.answers.saturating_add(1);
            }
            let is_conflict =
                answer_state.is_conflict() && !previous.is_some_and(AnswerState::is_conflict);
            if is_conflict && state == ReviewState::Open {
                self.conflicts = self.conflicts.saturating_add(1);
            }
        }
    }
}
