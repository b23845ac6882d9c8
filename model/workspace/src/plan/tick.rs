//! The tick: the one way in which a finding changes its state, together with its actions.

use muster_base::{
    ids::{ActionId, Name, ReviewId},
    time::Date,
};

use super::ChangeActions;
use crate::{
    content::{
        action::{ActionEntry, ActionState, FollowUpKey, PlanError},
        check::CheckOutcome,
        edit::Edit,
        finding::{FindingEntry, FindingField, FindingState, StateChange},
    },
    findings::{CheckRelation, MAX_JUDGEMENT_TEXT, RecordCheck},
    intent::{Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    snapshot::findings::{FindingList, ListedFinding},
};

/// Number of months for which a risk is accepted, unless the user says otherwise.
const ACCEPTED_MONTHS: u8 = 12;

/// Fixes a finding and completes its actions, or accepts its risk and drops them. Reopening it
/// reopens those actions. Leaving it open says that its finished work isn't checked yet.
///
/// # Errors
///
/// - the refusals of [`Permission::ChangePlan`] and of [`RecordCheck`]
/// - [`Refusal::Plan`] for an unknown finding
/// - [`Refusal::AcceptedWithoutResponse`] or [`Refusal::TooLong`] for the reason, and
///   [`Refusal::AcceptanceEnded`]
/// - [`Refusal::NeedsRetest`] if a finding that came from a check would be fixed without another
///   one, and [`Refusal::RetestNoBetter`] if that found no more
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SetFindingState {
    /// Any review of the series.
    pub review: ReviewId,
    pub id: Name,
    pub state: FindingState,
    /// The reason for accepting the risk. If it is accepted already, an empty one changes nothing.
    pub reason: String,
    /// The last day for which the risk is accepted; `None` for the [usual one](Self::usual_end).
    pub until: Option<Date>,
    /// A new check of the finding's first question. It retests the finding's own checks, whatever
    /// its relation says. If the finding stays open, so does the work that was reported as done.
    pub retest: Option<RecordCheck>,
}

impl SetFindingState {
    /// Returns the intent without a reason or a retest.
    pub fn new(review: ReviewId, id: Name, state: FindingState) -> Self {
        Self { review, id, state, reason: String::new(), until: None, retest: None }
    }

    /// Returns the end of an acceptance that begins `today`.
    pub fn usual_end(today: Date) -> Date {
        today.plus_months(ACCEPTED_MONTHS.into()).unwrap_or(today)
    }

    fn note(&self, finding: &ListedFinding) -> Result<String, Refusal> {
        let note = match (self.state, &self.retest) {
            (FindingState::Accepted, _) if self.reason.trim().is_empty() => {
                let earlier = finding.change.as_ref().filter(|it| it.state == self.state);
                &earlier.ok_or(Refusal::AcceptedWithoutResponse)?.note
            }
            (FindingState::Accepted, _) => &self.reason,
            (_, Some(retest)) => &retest.seen,
            (FindingState::Open, None) => "",
            (FindingState::Fixed, None) if finding.needs_retest() => {
                return Err(Refusal::NeedsRetest);
            }
            (FindingState::Fixed, None) => finding.passed_retest().map_or("", |it| &it.seen),
        };
        LimitedText::Finding.check_length(note.trim(), MAX_JUDGEMENT_TEXT)?;
        Ok(note.trim().to_owned())
    }

    /// Returns the actions whose state follows that of the finding.
    fn affected_actions(&self, list: &FindingList<'_>, finding: &ListedFinding) -> Vec<ActionId> {
        let mut actions = list.actions_of(finding);
        actions.retain(|it| !finding.is_of_earlier_fix(it));
        let reopens_all = self.state.is_open()
            && self.retest.is_some()
            && actions.iter().all(|it| it.is_closed());
        actions.retain(|action| {
            if !action.is_closed() {
                return !self.state.is_open();
            }
            let was_closed_with_it =
                finding.change.as_ref().is_some_and(|it| it.actions.contains(&action.id));
            // Work that was done stays done when the remaining risk is accepted.
            (was_closed_with_it && self.state != FindingState::Accepted)
                || (reopens_all && matches!(action.status, ActionState::Done(_)))
        });
        actions.into_iter().map(|it| it.id).collect()
    }

    /// Prepares the change of the finding, and of the `affected` actions.
    fn prepare_change(
        &self,
        context: &IntentContext<'_>,
        list: &FindingList<'_>,
        affected: Vec<ActionId>,
    ) -> Result<Changeset, Refusal> {
        let finding = list.get(&self.id).ok_or(PlanError::NoFinding)?;
        let assessment = list.assessment;
        let now = list.occasion(context.workspace.me, context.today);
        let status = ActionEntry::Status(self.state.of_actions(now.day));
        let statuses: Vec<_> = affected.iter().map(|it| (*it, status.clone())).collect();
        let mut change = StateChange {
            note: self.note(finding)?,
            actions: if self.state.is_open() { Vec::new() } else { affected },
            earlier_actions: finding
                .change
                .iter()
                .flat_map(|it| it.earlier_actions.clone())
                .collect(),
            ..StateChange::new(self.state, finding.occasion(&now))
        };
        if self.state == FindingState::Fixed {
            change.occasion = list.occasion_of_fix(context.workspace, finding, change.occasion);
        }
        let mut changeset = Changeset::default();
        if let Some(retest) = &self.retest {
            let own =
                finding.checks.iter().filter(|it| it.stands() && it.question == retest.question);
            let relation = CheckRelation::Retest(own.map(|it| it.id).collect());
            changeset =
                RecordCheck { relation, ..retest.clone() }.prepare_for(context, Some(&self.id))?;
            let framework = context.workspace.planning_framework(assessment)?;
            if self.state == FindingState::Fixed
                && !finding.is_improved_by(framework, &retest.level)
            {
                return Err(Refusal::RetestNoBetter);
            }
            change.occasion.check = Some(CheckOutcome {
                level: retest.level.clone(),
                date: retest.date,
                seen: retest.seen.trim().to_owned(),
            });
        }
        let mut entries = finding.entries_to_keep(&now);
        if self.state == FindingState::Accepted {
            let until = self.until.unwrap_or_else(|| Self::usual_end(now.day));
            if until < now.day {
                return Err(Refusal::AcceptanceEnded);
            }
            entries.extend([FindingEntry::AcceptedUntil(until).into_follow_up(&self.id)]);
            // A new end or reason doesn't forget the work that was dropped for the risk.
            let earlier = finding.change.iter().filter(|it| it.state == self.state);
            change.actions.extend(earlier.flat_map(|it| &it.actions));
        }
        entries.extend([FindingEntry::State(Box::new(change)).into_follow_up(&self.id)]);
        let mut edits = vec![Edit::FollowUp { assessment, entries: Vec::from_iter(entries) }];
        if !statuses.is_empty() {
            edits.push(Edit::Plan { assessment, entries: statuses });
        }
        Ok(Changeset::new(context, edits).then(changeset))
    }
}

impl Intent for SetFindingState {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::ChangePlan)?;
        let list = workspace.findings(workspace.review(self.review)?);
        let finding = list.get(&self.id).ok_or(PlanError::NoFinding)?;
        let has_conflict = list
            .plan
            .conflicts
            .contains_key(&FollowUpKey::Finding(self.id.clone(), FindingField::State));
        let is_unchanged = finding.state() == self.state
            && self.retest.is_none()
            && self.reason.is_empty()
            && self.until.is_none();
        if is_unchanged && !finding.is_proposed && !has_conflict {
            if !list.awaits_check(finding) {
                return Ok(Changeset::default());
            }
            return PostponeCheck { review: self.review, id: self.id.clone() }.prepare(context);
        }
        self.prepare_change(context, &list, self.affected_actions(&list, finding))
    }
}

/// Says that the finished work on a finding isn't checked yet. It is then no longer the lead's next
/// step.
///
/// # Errors
///
/// The refusals of [`Permission::ChangePlan`], and [`Refusal::Plan`] for an unknown finding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PostponeCheck {
    /// Any review of the series.
    pub review: ReviewId,
    pub id: Name,
}

impl Intent for PostponeCheck {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::ChangePlan)?;
        let list = workspace.findings(workspace.review(self.review)?);
        let finding = list.get(&self.id).ok_or(PlanError::NoFinding)?;
        // An owner in another time zone may have ticked a day ahead.
        let day = list.reported_done_on(finding).map_or(context.today, |it| it.max(context.today));
        let entries = vec![FindingEntry::Unchecked(day).into_follow_up(&self.id)];
        Ok(Changeset::new(context, vec![Edit::FollowUp { assessment: list.assessment, entries }]))
    }
}

/// Sets the state of an action.
///
/// A facilitator who completes the last action of a finding also fixes it, unless it needs a
/// retest. One who reopens an action also reopens its finding. The owner of an action only reports
/// its state.
///
/// # Errors
///
/// The refusals of [`ChangeActions`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SetActionState {
    /// Any review of the series.
    pub review: ReviewId,
    pub action: ActionId,
    pub state: ActionState,
}

impl Intent for SetActionState {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let list = workspace.findings(workspace.review(self.review)?);
        let entries = vec![(self.action, ActionEntry::Status(self.state))];
        let report = ChangeActions { assessment: list.assessment, review: None, entries }
            .prepare(context)?;
        let Some(finding) = list.finding_of(workspace.action(list.assessment, self.action)?) else {
            return Ok(report);
        };
        let set = |state| SetFindingState::new(self.review, finding.id.clone(), state);
        if !self.state.is_closed() && !finding.state().is_open() {
            workspace.may(Permission::ChangePlan)?;
            return Ok(report.then(set(FindingState::Open).prepare_change(
                context,
                &list,
                Vec::new(),
            )?));
        }
        let is_last =
            list.actions_of(finding).iter().all(|it| it.id == self.action || it.is_closed());
        let may_fix = workspace.may(Permission::ChangePlan).is_ok()
            && finding.state().is_open()
            && !finding.needs_retest();
        if matches!(self.state, ActionState::Done(_)) && is_last && may_fix {
            return set(FindingState::Fixed).prepare_change(context, &list, vec![self.action]);
        }
        Ok(report)
    }
}
