//! A row of the plan: a finding with its fix.

use muster_base::{
    ids::{OptionId, ReviewId},
    time::Date,
};
use muster_model::{
    content::action::{Action, ActionEntry},
    findings::RecordCheck,
    snapshot::{
        Workspace,
        findings::{FindingList, ListedFinding},
    },
};
use muster_scoring::answer::judgement::Severity;
use serde::Serialize;

use super::{LatestComment, PlanAction, Progress};
use crate::finding::{BriefFinding, ObservationSource};

/// A finding with its actions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanFinding {
    #[serde(flatten)]
    pub finding: BriefFinding,
    #[serde(skip)]
    pub listed: ListedFinding,
    /// In the order in which they were added, so that no edit moves a row.
    pub actions: Vec<PlanAction>,
    /// The fix that Muster suggests, while an open finding has no action. It isn't stored until it
    /// is edited.
    pub suggestion: Option<PlanAction>,
    /// Whether fixing it takes a new check.
    pub needs_retest: bool,
    /// Whether its work was reported done, and no facilitator has reacted yet.
    #[serde(skip)]
    pub awaits_check: bool,
    /// The severity that was last signed, if a person or a retest has lowered it since.
    pub signed_severity: Option<Severity>,
}

impl PlanFinding {
    pub(super) fn new(
        workspace: &Workspace,
        list: &FindingList<'_>,
        listed: &ListedFinding,
        finding: BriefFinding,
        today: Date,
    ) -> Self {
        let describe = |action: &Action| PlanAction::new(workspace, list.newest, action, today);
        let current = list.actions_of(listed).into_iter().filter(|it| listed.has_in_row(it));
        let actions: Vec<_> = current.map(describe).collect();
        let lacks_action = finding.state.is_open() && actions.iter().all(PlanAction::is_dropped);
        let suggestion = lacks_action.then(|| {
            describe(&Action::new(list.suggested_action_id(&listed.id), finding.fix.clone()))
        });
        Self {
            finding,
            listed: listed.clone(),
            actions,
            suggestion,
            needs_retest: listed.needs_retest(),
            awaits_check: list.awaits_check(listed),
            signed_severity: None,
        }
    }

    /// Returns the actions that weren't dropped, or else the suggestion.
    pub fn work(&self) -> impl Iterator<Item = &PlanAction> + Clone {
        self.actions.iter().filter(|it| !it.is_dropped()).chain(&self.suggestion)
    }

    /// Returns whether any of its work has an owner or a date, or is under way or done.
    pub fn has_plan(&self) -> bool {
        self.work()
            .any(|it| it.owner.is_some() || it.due.is_some() || it.progress != Progress::Open)
    }

    /// Returns whether all its work is done, but no facilitator has ticked it yet.
    pub fn is_reported_done(&self) -> bool {
        self.finding.state.is_open() && !self.work().any(PlanAction::is_open)
    }

    /// Returns the latest comment on any of its actions.
    pub fn latest_comment(&self) -> Option<&LatestComment> {
        self.actions.iter().filter_map(|it| it.comment.as_ref()).max_by_key(|it| it.at)
    }

    /// Returns whether it is open, and no person has worded, weighed, checked or planned it.
    pub fn is_untouched(&self) -> bool {
        self.listed.is_unworded()
            && self.finding.observed_by == ObservationSource::Framework
            && self.listed.advice.is_empty()
            && !self.listed.has_own_severity
            && self.suggestion.is_some()
    }

    /// Returns the intent that checks its first question again, in the same way; `None` if it has
    /// no question.
    pub fn retest(
        &self,
        review: ReviewId,
        level: OptionId,
        seen: String,
        date: Date,
    ) -> Option<RecordCheck> {
        let question = self.finding.questions.first()?.clone();
        let method = self.listed.check.as_ref().map_or_default(|it| it.method);
        Some(RecordCheck { method, ..RecordCheck::new(review, question, level, seen, date) })
    }

    /// Returns the `given` fields of a new action for this finding, with its link, and the
    /// suggested title unless it has one.
    pub fn complete_entries(&self, mut given: Vec<ActionEntry>) -> Vec<ActionEntry> {
        let mut suggested = self.finding.link_entries();
        suggested.push(ActionEntry::Title(self.finding.fix.clone()));
        suggested.retain(|it| given.iter().all(|own| own.field() != it.field()));
        given.extend(suggested);
        given
    }
}
