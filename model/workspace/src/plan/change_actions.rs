//! Adding, changing and removing actions of the plan, and commenting on them.

use std::collections::BTreeSet;

use muster_base::ids::{ActionId, AssessmentId, ReviewId};

use crate::{
    content::{
        action::{
            self, Action, ActionAssignee, ActionEntry, ActionField, ActionOrigin, ActionState,
            Estimate, PlanError,
        },
        edit::Edit,
    },
    intent::{Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    snapshot::Workspace,
};

/// Sets fields of actions. An id that isn't in the plan adds an action, and
/// [`ActionEntry::Removed`] removes one.
///
/// Texts are trimmed. A value that a field has already isn't written again, unless that settles a
/// conflict.
///
/// # Errors
///
/// - the refusals of [`Permission::ChangePlan`], unless the owner of an action only reports its
///   status
/// - [`Refusal::Plan`] for an invalid value, or a new action without a title
/// - [`Refusal::ActionOwnerUnknown`] if the owner was never a member
/// - [`Refusal::PlannedAlready`] for a new action that its finding has already
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangeActions {
    /// The assessment whose plan changes.
    pub assessment: AssessmentId,
    /// The review that new actions result from.
    pub review: Option<ReviewId>,
    /// Action and the new value of one of its fields, each field once. A new action needs a title.
    pub entries: Vec<(ActionId, ActionEntry)>,
}

impl ChangeActions {
    /// Refuses the new action `id` if `entry` ties it to a finding that has that very action.
    fn check_finding(
        &self,
        workspace: &Workspace,
        id: ActionId,
        entry: &ActionEntry,
    ) -> Result<(), Refusal> {
        let ActionEntry::Finding(Some(link)) = entry else { return Ok(()) };

        let is_same = |action: &Action| {
            let title = action.current_entry(ActionField::Title);
            action.finding.as_ref().is_some_and(|it| it.id == link.id)
                && self.entries.iter().any(|(of, entry)| *of == id && trimmed(entry) == title)
        };
        let mut actions =
            workspace.plans.get(&self.assessment).into_iter().flat_map(|it| it.work());
        if actions.any(|it| !it.is_closed() && is_same(it)) {
            Err(Refusal::PlannedAlready)
        } else {
            Ok(())
        }
    }

    /// Returns the entries that clear the days of asking and replying, if `entry` gives `action`
    /// another owner.
    fn outdated_by(&self, action: Option<&Action>, entry: &ActionEntry) -> Vec<ActionEntry> {
        let (Some(action), ActionEntry::Owner(owner)) = (action, entry) else { return Vec::new() };
        let is_given = |field| {
            self.entries.iter().any(|(id, entry)| *id == action.id && entry.field() == field)
        };
        let mut cleared = vec![ActionEntry::Asked(None), ActionEntry::Heard(None)];
        cleared.retain(|it| action.owner != *owner && !is_given(it.field()));
        Action::changed_entries(Some(action), cleared)
    }

    /// Returns the edit that keeps the findings of the changed actions, and so takes those that
    /// were proposals.
    fn keep_findings(&self, context: &IntentContext<'_>) -> Option<Edit> {
        let workspace = context.workspace;
        workspace.may(Permission::ChangePlan).ok()?;
        let mut linked = BTreeSet::new();
        for (id, entry) in &self.entries {
            let link = if let ActionEntry::Finding(link) = entry {
                link.as_ref()
            } else {
                workspace.action(self.assessment, *id).ok().and_then(|it| it.finding.as_ref())
            };
            linked.extend(link.map(|it| &it.id));
        }
        linked.first()?;
        let list = workspace
            .findings(workspace.last_review(workspace.assessments.get(&self.assessment)?)?);
        let now = list.occasion(workspace.me, context.today);
        let entries: Vec<_> = linked
            .into_iter()
            .filter_map(|it| list.get(it))
            .flat_map(|it| it.entries_to_keep(&now))
            .collect();
        (!entries.is_empty()).then_some(Edit::FollowUp { assessment: list.assessment, entries })
    }

    /// Returns the permission needed for one entry. Dropping an action changes the plan, unlike
    /// other statuses.
    fn permission(&self, action: ActionId, entry: &ActionEntry) -> Permission {
        if matches!(entry, ActionEntry::Status(it) if !matches!(it, ActionState::Dropped(_))) {
            Permission::ReportStatus(self.assessment, action)
        } else {
            Permission::ChangePlan
        }
    }
}

impl Intent for ChangeActions {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let assessment = self.assessment;
        for (action, entry) in &self.entries {
            workspace.may(self.permission(*action, entry))?;
        }
        let framework = workspace.planning_framework(assessment)?;
        let mut entries = Vec::new();
        let mut added = BTreeSet::new();
        for (id, entry) in &self.entries {
            let entry = trimmed(entry);
            entry.check_entry(framework)?;
            if let ActionEntry::Owner(Some(ActionAssignee::Member(owner))) = &entry
                && !workspace.members.contains_key(owner)
            {
                return Err(Refusal::ActionOwnerUnknown);
            }
            let action = workspace.action(assessment, *id).ok();
            if action.is_none() {
                self.check_finding(workspace, *id, &entry)?;
                added.insert(*id);
            }
            if action.is_some_and(|it| it.routine.is_some())
                && matches!(entry, ActionEntry::Status(ActionState::Done(_)))
            {
                return Err(PlanError::RoutineRepeats.into());
            }
            // A reply from another time zone may be one day ahead.
            let latest = context.today.days_since_epoch() + 1;
            if let ActionEntry::Status(state) = &entry
                && state.closed_on().is_some_and(|it| it.days_since_epoch() > latest)
                && Action::is_change(action, &entry)
            {
                return Err(PlanError::FutureDay.into());
            }
            entries.extend(self.outdated_by(action, &entry).into_iter().map(|it| (*id, it)));
            let is_conflict = action.is_some_and(|it| it.conflicts.contains_key(&entry.field()));
            if is_conflict || Action::is_change(action, &entry) {
                entries.push((*id, entry));
            }
        }
        for id in added {
            if !entries.iter().any(|(it, entry)| *it == id && entry.is_title()) {
                return Err(PlanError::NoTitle.into());
            }
            entries.extend(self.review.map(|it| (id, ActionEntry::Review(Some(it)))));
        }
        if entries.is_empty() {
            return Ok(Changeset::default());
        }
        let mut edits = vec![Edit::Plan { assessment, entries }];
        edits.extend(self.keep_findings(context));
        Ok(Changeset::new(context, edits))
    }
}

/// Changes actions like [`ChangeActions`], from a table. The dates of new actions are their first
/// ones.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportActions(pub ChangeActions);

impl Intent for ImportActions {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let changeset = self.0.prepare(context)?;
        let assessment = self.0.assessment;
        let plan = context.workspace.plans.get(&assessment).map(AsRef::as_ref);
        let entries = Estimate::of_imported(plan, &self.0.entries);
        if entries.is_empty() {
            return Ok(changeset);
        }
        Ok(changeset.then(Changeset::new(context, vec![Edit::FollowUp { assessment, entries }])))
    }
}

/// Returns `entry` without spaces around its text.
fn trimmed(entry: &ActionEntry) -> ActionEntry {
    let trim = |text: &str| text.trim().to_owned();
    match entry {
        ActionEntry::Title(text) => ActionEntry::Title(trim(text)),
        ActionEntry::Description(text) => ActionEntry::Description(trim(text)),
        ActionEntry::Owner(Some(ActionAssignee::Named(name))) => {
            ActionEntry::Owner(Some(ActionAssignee::Named(trim(name))))
        }
        ActionEntry::Origin(Some(ActionOrigin::Finding(text))) => {
            ActionEntry::Origin(Some(ActionOrigin::Finding(trim(text))))
        }
        ActionEntry::Origin(_)
        | ActionEntry::Owner(Some(ActionAssignee::Member(_)) | None)
        | ActionEntry::Finding(_)
        | ActionEntry::Review(_)
        | ActionEntry::Node(_)
        | ActionEntry::Due(_)
        | ActionEntry::Cost(_)
        | ActionEntry::Asked(_)
        | ActionEntry::Heard(_)
        | ActionEntry::Routine(_)
        | ActionEntry::Status(_)
        | ActionEntry::Removed => entry.clone(),
    }
}

/// Adds a comment to an action. Every member may.
///
/// # Errors
///
/// [`Refusal::Plan`] if the text is blank or too long.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CommentOnAction {
    /// The assessment whose plan has the action.
    pub assessment: AssessmentId,
    /// An action of the plan, or one that the same changeset adds. The replica refuses any other.
    pub action: ActionId,
    /// The comment. Spaces around it are dropped.
    pub text: String,
}

impl Intent for CommentOnAction {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let assessment = self.assessment;
        let action = self.action;
        let text = self.text.trim().to_owned();
        context.workspace.current_role()?;

        action::check_comment(&text)?;
        Ok(Changeset::new(context, vec![Edit::CommentAction { assessment, action, text }]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        control::{
            ReviewState,
            op::{Role, Secrecy},
        },
        intent::tests::{ASSESSMENT, REVIEW, TestWorkspace},
    };

    const ACTION: ActionId = ActionId::from_bytes([1; 16]);

    fn add(role: Role, entries: &[ActionEntry]) -> Result<Changeset, Refusal> {
        let entries = entries.iter().map(|it| (ACTION, it.clone())).collect();
        let it = TestWorkspace::new(role).with_review(Secrecy::Open, ReviewState::Open);
        it.prepare(&ChangeActions { assessment: ASSESSMENT, review: Some(REVIEW), entries })
    }

    #[test]
    fn a_new_action_is_trimmed_has_no_empty_fields_and_names_its_review() {
        let title = |text: &str| ActionEntry::Title(text.to_owned());
        let changeset =
            add(Role::Facilitator, &[title(" Rehearse "), ActionEntry::Due(None)]).unwrap();
        let entries =
            vec![(ACTION, title("Rehearse")), (ACTION, ActionEntry::Review(Some(REVIEW)))];
        assert_eq!(changeset.edits(), [Edit::Plan { assessment: ASSESSMENT, entries }]);
    }

    #[test]
    fn the_right_is_checked_before_the_title() {
        let untitled = [ActionEntry::Status(ActionState::InProgress)];
        assert_eq!(add(Role::Owner, &untitled), Err(PlanError::NoTitle.into()));
        let too_low = Refusal::RoleTooLow(Permission::ChangePlan);
        assert_eq!(add(Role::Respondent, &untitled), Err(too_low));
    }
}
