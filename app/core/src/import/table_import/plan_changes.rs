//! The changes that the actions of a table make to a plan.

use muster_base::ids::{ActionId, AssessmentId, NodeId};
use muster_formats::answers::ActionRow;
use muster_model::{
    content::action::{
        Action, ActionAssignee, ActionEntry, ActionField, ActionOrigin, ActionState,
        AddressedFinding,
    },
    snapshot::{Workspace, findings::FindingList},
};
use muster_scoring::framework::Framework;
use muster_sync::format::randomness::new_action_id;
use muster_system::local_time;

use crate::{
    import::merge::{MergeOutcome, OlderValues, merge_field},
    plan::{PlanView, owners},
    text::{advice::headlines::plan_headline, i18n::tr, labels},
};

/// The plan into which actions are imported.
#[derive(Debug, Clone, Copy)]
pub(super) struct TargetPlan<'a> {
    pub workspace: &'a Workspace,
    /// `None` if the import creates it.
    pub assessment: Option<AssessmentId>,
    pub framework: &'a Framework,
    /// Whether the same import brings ratings.
    pub gets_ratings: bool,
}

/// Changes that a sheet makes to the plan.
#[derive(Debug, Clone, Default)]
pub struct PlanChanges {
    pub entries: Vec<(ActionId, ActionEntry)>,
    /// A line for each new action and each changed value.
    pub lines: Vec<String>,
    /// A line for each removed action and each earlier value that isn't restored.
    pub older: Vec<String>,
    /// Number of new actions.
    pub new: usize,
    /// Number of existing actions that change.
    pub changed: usize,
    /// Number of existing actions that don't change.
    pub same: usize,
}

impl TargetPlan<'_> {
    /// Compares `rows` with the plan. Returns a sentence if a value isn't allowed.
    pub(super) fn compare(
        &self,
        rows: &[ActionRow],
        older: OlderValues,
    ) -> Result<PlanChanges, String> {
        let plan = self.assessment.and_then(|it| self.workspace.plans.get(&it));
        let mut changes = PlanChanges::default();
        let rows =
            &self.with_action_titles(rows.iter().map(|it| self.complete(it.clone())).collect());
        let latest = self
            .assessment
            .and_then(|it| self.workspace.last_review(self.workspace.assessments.get(&it)?));
        let findings = latest.map(|it| self.workspace.findings(it));
        // The export of another plan has only unknown ids, and none of them was removed here.
        let is_from_here = rows
            .iter()
            .any(|row| plan.zip(row.id).is_some_and(|(it, id)| it.actions.contains_key(&id)));
        for (position, row) in rows.iter().enumerate() {
            let action = match self.find_action(row, rows) {
                Ok(action) => action,
                Err(reason) => {
                    changes.lines.push(reason);
                    changes.same += 1;
                    continue;
                }
            };
            let title = row.entries.iter().find(|it| it.field() == ActionField::Title);
            let title = title.map_or_default(|it| self.describe(it));
            let completed =
                self.with_finding(with_unread_words(row, action), action, findings.as_ref());
            let mut entries = changed_entries(&completed, action);
            if let Some(action) = action {
                entries.retain(|it| self.add_change(action, it, older, &mut changes));
                date_ticks(&mut entries, action);
                *(if entries.is_empty() { &mut changes.same } else { &mut changes.changed }) += 1;
            } else if is_from_here && row.id.is_some() && older == OlderValues::List {
                changes.older.push(tr!("plan-import-removed", title = title));
                continue;
            } else {
                changes.lines.push(tr!("plan-import-new", title = &title));
                changes.new += 1;
            }

            if let Some(err) = entries.iter().find_map(|it| it.check_entry(self.framework).err()) {
                return Err(tr!(
                    "plan-import-line",
                    line = row.line.to_string(),
                    why = plan_headline(&err)
                ));
            }
            let new_id = || new_action_id().map(|it| Action::id_for_row(it, position));
            let id = action
                .map(|it| it.id)
                .or(row.id)
                .map_or_else(new_id, Ok)
                .map_err(|err| err.to_string())?;
            changes.entries.extend(entries.into_iter().map(|it| (id, it)));
        }
        Ok(changes)
    }

    /// Returns `row` with its owner among the members, and with its status as an entry.
    fn complete(&self, mut row: ActionRow) -> ActionRow {
        if row.id.is_none() {
            // Only Muster's export has shown the value that an empty cell would remove.
            row.entries = Action::changed_entries(None, row.entries);
        }
        for entry in &mut row.entries {
            if let ActionEntry::Owner(Some(ActionAssignee::Named(name))) = entry {
                *entry = ActionEntry::Owner(Some(owners::find_owner(self.workspace, None, name)));
            }
        }
        let today = local_time::today();
        let day = row.closed.map(|it| it.min(today));
        row.entries.extend(row.status.map(|status| {
            ActionEntry::Status(match status {
                ActionState::Done(_) => ActionState::Done(day),
                ActionState::Dropped(_) => ActionState::Dropped(day),
                ActionState::Open | ActionState::InProgress => status,
            })
        }));
        row
    }

    /// Returns `rows`, where each that reports progress under the title of a finding has the title
    /// of its only action.
    fn with_action_titles(&self, mut rows: Vec<ActionRow>) -> Vec<ActionRow> {
        let reviews =
            self.workspace.reviews.values().filter(|it| Some(it.assessment) == self.assessment);
        let Some(review) = reviews.max_by_key(|it| it.ordinal) else { return rows };
        let plan = PlanView::new(self.workspace, review, local_time::today());
        let is_progress =
            |it: &ActionEntry| matches!(it, ActionEntry::Status(it) if *it != ActionState::Open);
        let reports =
            rows.iter_mut().filter(|it| it.id.is_none() && it.entries.iter().any(is_progress));
        for entry in reports.flat_map(|it| &mut it.entries) {
            if let ActionEntry::Title(title) = entry
                && !plan.actions().any(|it| it.title.eq_ignore_ascii_case(title))
                && let Some(found) = plan.findings.iter().find(|it| it.finding.title == *title)
                && let [only] = found.actions.as_slice()
            {
                title.clone_from(&only.title);
            }
        }
        rows
    }

    /// Returns the action with the id of `row`, or else with its title. The error says why the row
    /// changes nothing.
    fn find_action(&self, row: &ActionRow, rows: &[ActionRow]) -> Result<Option<&Action>, String> {
        let Some(plan) = self.assessment.and_then(|it| self.workspace.plans.get(&it)) else {
            return Ok(None);
        };
        if let Some(id) = row.id {
            return Ok(plan.actions.get(&id));
        }
        let mut found = plan.actions.values().filter(|it| is_duplicate(row, it));
        let Some(action) = found.next() else { return Ok(None) };
        if found.next().is_some() || rows.iter().filter(|it| is_duplicate(it, action)).count() > 1 {
            Err(tr!("status-table-ambiguous", title = &action.title))
        } else if action.routine.is_some() && !changed_entries(row, Some(action)).is_empty() {
            Err(tr!("status-table-routine", title = &action.title))
        } else {
            Ok(Some(action))
        }
    }

    /// Ties a row of another tool to its finding, if there is one.
    fn with_finding(
        &self,
        mut row: ActionRow,
        action: Option<&Action>,
        list: Option<&FindingList<'_>>,
    ) -> ActionRow {
        if row.id.is_none()
            && let Some((id, question)) = self.find_finding(&row, action, list)
        {
            let link = AddressedFinding { id: id.clone(), aim: None };
            let entries =
                [ActionEntry::Node(Some(question.clone())), ActionEntry::Finding(Some(link))];
            row.entries.retain(|it| it.field() != ActionField::Node);
            row.entries.extend(entries);
        }
        row
    }

    /// Returns the id of the first open finding about a question that `row` names, and that
    /// question.
    fn find_finding<'r>(
        &self,
        row: &'r ActionRow,
        action: Option<&Action>,
        list: Option<&'r FindingList<'_>>,
    ) -> Option<(&'r NodeId, &'r NodeId)> {
        if action.zip(list).is_some_and(|(action, list)| was_linked(action, list)) {
            return None;
        }
        let mut open = list.iter().flat_map(|it| &it.findings).filter(|it| it.state().is_open());
        let found = open.find_map(|finding| {
            Some((&finding.id, finding.questions.iter().find(|it| row.subjects.contains(it))?))
        });
        if found.is_some() || action.is_some() || !self.gets_ratings {
            return found;
        }
        // The finding about a failed essential appears only after the import, under the id of its
        // question.
        let question = row.subjects.first()?;
        let is_free = list.is_none_or(|it| it.get(question).is_none());
        (is_free && self.framework.node(question)?.essential).then_some((question, question))
    }

    fn describe(&self, entry: &ActionEntry) -> String {
        labels::EntryLabels::new(self.workspace, self.framework).describe(entry)
    }

    /// Describes a new value of an existing action in `changes`. Returns whether it is to be set.
    fn add_change(
        &self,
        action: &Action,
        entry: &ActionEntry,
        older: OlderValues,
        changes: &mut PlanChanges,
    ) -> bool {
        let title = &action.title;
        let field = labels::action_field(entry.field());
        let before = self.describe(&action.current_entry(entry.field()));
        let after = self.describe(entry);
        // A sheet has only the names of owners, and two people may share one.
        if entry.field() == ActionField::Owner && before == after {
            return false;
        }
        if merge_field(action, entry, older) == MergeOutcome::Listed {
            changes.older.push(tr!(
                "plan-import-stays",
                title = title,
                field = field,
                before = before,
                after = after
            ));
            return false;
        }
        changes.lines.push(format!("{title}: {field} {before} → {after}"));
        true
    }
}

/// Returns the values that differ from those of `action`. If the row has no closing day, the action
/// keeps its own.
fn changed_entries(row: &ActionRow, action: Option<&Action>) -> Vec<ActionEntry> {
    let mut entries = row.entries.clone();
    if row.closed.is_none()
        && row.status.map(ActionState::status_name) == action.map(|it| it.status.status_name())
    {
        entries.retain(|it| it.field() != ActionField::Status);
    }
    if action.and_then(|it| it.node.as_ref()).is_some_and(|it| row.subjects.contains(it)) {
        entries.retain(|it| it.field() != ActionField::Node);
    }
    Action::changed_entries(action, entries)
}

/// Gives today's date to an undated status that closes `action`. It was open here until now, so the
/// row counts as a tick.
fn date_ticks(entries: &mut [ActionEntry], action: &Action) {
    for entry in entries {
        if let ActionEntry::Status(ActionState::Done(day) | ActionState::Dropped(day)) = entry
            && !action.is_closed()
        {
            day.get_or_insert_with(local_time::today);
        }
    }
}

/// Returns whether `action` belongs to a finding, or the user took it out of one.
fn was_linked(action: &Action, list: &FindingList<'_>) -> bool {
    list.finding_of(action).is_some()
        || action.history.iter().any(|it| it.written.entry.field() == ActionField::Finding)
}

/// Returns `row` with its unread words at the end of its description, or else of the description of
/// `action`.
fn with_unread_words(row: &ActionRow, action: Option<&Action>) -> ActionRow {
    let mut row = row.clone();
    if row.unread.is_empty() {
        return row;
    }
    let written = row.entries.extract_if(.., |it| it.field() == ActionField::Description).next();
    let mut text = match written.or_else(|| Some(action?.current_entry(ActionField::Description))) {
        Some(ActionEntry::Description(text)) => text,
        _ => String::new(),
    };
    for (field, words) in &row.unread {
        let line = format!("{}: {words}", labels::action_field(*field));
        if !text.contains(&line) {
            text = format!("{text}\n{line}");
        }
    }
    row.entries.push(ActionEntry::Description(text.trim().to_owned()));
    row
}

/// Returns whether a row without an id has the title, framework node and origin of `action`. Other
/// fields may have changed since, and the action may have no node yet.
fn is_duplicate(row: &ActionRow, action: &Action) -> bool {
    let matches_entry = |entry: &ActionEntry| match entry {
        ActionEntry::Title(title) => action.title.trim().eq_ignore_ascii_case(title.trim()),
        ActionEntry::Node(node) => {
            action.node == *node || action.node.as_ref().is_none_or(|it| row.subjects.contains(it))
        }
        ActionEntry::Origin(Some(ActionOrigin::Finding(text))) => {
            action.origin.as_ref().and_then(ActionOrigin::finding_text) == Some(text.as_str())
        }
        ActionEntry::Origin(origin) => action.origin == *origin,
        ActionEntry::Description(_)
        | ActionEntry::Finding(_)
        | ActionEntry::Review(_)
        | ActionEntry::Owner(_)
        | ActionEntry::Due(_)
        | ActionEntry::Cost(_)
        | ActionEntry::Asked(_)
        | ActionEntry::Heard(_)
        | ActionEntry::Routine(_)
        | ActionEntry::Status(_) => true,
        ActionEntry::Removed => false,
    };
    row.id.is_none() && row.entries.iter().all(matches_entry)
}
