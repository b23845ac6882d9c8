//! Actions in a dossier: the content of their fields, and everything that was ever written there.
//!
//! Facilitators write any field. Other members can only write a *status report*, which counts if the action was ever
//! assigned to them. That can't be checked when an edit arrives, so unauthorised reports are dropped here, when the
//! plan is read.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{ActionId, DeviceId, EditId, MemberId};
use muster_scoring::answer::judgement::FindingStatus;

use super::{
    Dossier,
    entry::{DossierKey, from_json, read_action_entry, read_status_report},
};
use crate::{
    content::action::{
        Action, ActionAssignee, ActionEntry, ActionField, ActionPlan, ActionStep, AuthoredEntry,
        FollowUpValue,
    },
    document::{AuthoredValue, PastValue},
};

/// Everything in a dossier about the fields of one action.
#[derive(Default)]
struct ActionFields {
    /// Every current content of each field, the one that counts first.
    current: BTreeMap<ActionField, Vec<AuthoredEntry>>,
    /// Everything that was ever written, with the edit that wrote it.
    history: Vec<(EditId, ActionStep)>,
}

impl ActionFields {
    /// Adds the field called `name`, with its current values and everything that was ever written there.
    fn add_field(
        &mut self,
        name: &str,
        values: &[AuthoredValue<String>],
        history: Vec<PastValue<String>>,
        member_id_of: &dyn Fn(&DeviceId) -> Option<MemberId>,
    ) {
        let authored = |it: AuthoredValue<ActionEntry>| AuthoredEntry {
            by: member_id_of(&it.device),
            at: it.at,
            entry: it.value,
        };
        let read =
            |it: &AuthoredValue<String>| Some(it.with_value(read_action_entry(name, &it.value)?));
        let current: Vec<AuthoredValue<ActionEntry>> = values.iter().filter_map(read).collect();
        for past in history {
            let Some(written) = read(&past.written) else { continue };
            let before = past.replaced.iter().filter_map(|it| read_action_entry(name, &it.value));
            let (edit, before) = (written.edit, before.collect());
            let is_current = current.iter().any(|it| it.edit == edit);
            let step = ActionStep { written: authored(written), before, is_current };
            self.history.push((edit, step));
        }
        if let Some(first) = current.first() {
            let field = first.value.field();
            self.current.insert(field, current.into_iter().map(authored).collect());
        }
    }

    /// Returns the action called `id`; `None` if it has no title or was removed.
    fn into_action(mut self, id: ActionId) -> Option<Action> {
        // The id of an edit sorts after those of all its ancestors.
        self.history.sort_by_key(|(edit, _)| *edit);
        let history = self.history.into_iter().map(|(_, step)| step).collect();
        Action::from_entries(id, self.current, history)
    }
}

impl Dossier<'_> {
    /// Returns the actions, without unauthorised status reports. `member_id_of` returns the member to whom a device
    /// belongs.
    pub fn plan(self, member_id_of: &dyn Fn(&DeviceId) -> Option<MemberId>) -> ActionPlan {
        let mut fields: BTreeMap<ActionId, ActionFields> = BTreeMap::new();
        let (mut follow_ups, mut conflicting_verdicts) = (BTreeMap::new(), BTreeMap::new());
        for (key, mut values) in ["action", "follow-up"].into_iter().flat_map(|it| self.entries(it))
        {
            if let DossierKey::FollowUp(key) = &key
                && let Some(value) =
                    values.iter().find_map(|it| from_json::<FollowUpValue>(&it.value))
            {
                let others = other_verdicts(&value, &values);
                if !others.is_empty() {
                    conflicting_verdicts.insert(key.clone(), others);
                }
                follow_ups.insert(key.clone(), value);
            }
            let DossierKey::Action(action, field) = &key else { continue };
            let mut history = self.0.history_until(&key.to_text(), values.clone());
            let is_unauthorised_report = |it: &AuthoredValue<String>| {
                read_status_report(&it.value).is_some()
                    && !self.was_assigned(*action, member_id_of(&it.device))
            };
            if history.iter().any(|it| is_unauthorised_report(&it.written)) {
                values = drop_values(&mut history, is_unauthorised_report);
            }
            fields.entry(*action).or_default().add_field(field, &values, history, member_id_of);
        }
        let actions = fields.into_iter().filter_map(|(id, it)| Some((id, it.into_action(id)?)));
        let actions: BTreeMap<ActionId, Action> = actions.collect();
        ActionPlan { actions, follow_ups, conflicting_verdicts }
    }

    /// Returns whether `action` was ever assigned to `member`.
    fn was_assigned(self, action: ActionId, member: Option<MemberId>) -> bool {
        let field = ActionField::Owner.name();
        let assigned = member.map(|it| ActionEntry::Owner(Some(ActionAssignee::Member(it))));
        let assignees =
            self.0.history(&DossierKey::Action(action, field.to_owned()).to_text(), None);
        let mut assignees = assignees.iter().map(|it| read_action_entry(field, &it.written.value));
        assigned.is_some() && assignees.any(|it| it == assigned)
    }

    /// Returns the id of every action for which a field was ever written, including removed actions.
    pub fn actions(self) -> BTreeSet<ActionId> {
        let mut actions = BTreeSet::new();
        for (key, _) in self.entries("action") {
            if let DossierKey::Action(action, _) = key {
                actions.insert(action);
            }
        }
        actions
    }
}

/// Returns state and response of those `values` that differ from `counted`, if that is a verdict.
fn other_verdicts(
    counted: &FollowUpValue,
    values: &[AuthoredValue<String>],
) -> Vec<(FindingStatus, String)> {
    let FollowUpValue::Verdict(counted) = counted else { return Vec::new() };
    let read = |it: &AuthoredValue<String>| match from_json::<Option<FollowUpValue>>(&it.value)? {
        Some(FollowUpValue::Verdict(other)) => Some((other.status, other.response)),
        // Reopening a finding takes its verdict back.
        None => Some((FindingStatus::Open, String::new())),
        Some(
            FollowUpValue::Request(_)
            | FollowUpValue::Completion { .. }
            | FollowUpValue::Estimate(_)
            | FollowUpValue::Interval(_),
        ) => None,
    };
    let verdicts = values.iter().filter_map(read);
    verdicts
        .filter(|(status, response)| *status != counted.status || *response != counted.response)
        .collect()
}

/// Removes the values that `is_dropped` selects from the history of an entry, as if they had never been written.
/// Returns the values that are current then.
///
/// Example: `a`, `b` and `c` were written one after the other. If `b` is dropped, the history says that `c` replaced
/// `a`. If `c` is dropped, `b` is current again.
fn drop_values(
    history: &mut Vec<PastValue<String>>,
    is_dropped: impl Fn(&AuthoredValue<String>) -> bool,
) -> Vec<AuthoredValue<String>> {
    // Values that each dropped one replaced.
    let mut replaced_by_dropped: BTreeMap<EditId, Vec<AuthoredValue<String>>> = BTreeMap::new();
    // Every value comes after those that it replaced.
    history.retain_mut(|past| {
        let replaced = std::mem::take(&mut past.replaced).into_iter();
        let replaced =
            replaced.flat_map(|it| replaced_by_dropped.get(&it.edit).cloned().unwrap_or(vec![it]));
        past.replaced = replaced.collect();
        let is_kept = !is_dropped(&past.written);
        if !is_kept {
            replaced_by_dropped.insert(past.written.edit, past.replaced.clone());
        }
        is_kept
    });
    let replaced: BTreeSet<EditId> =
        history.iter().flat_map(|it| &it.replaced).map(|it| it.edit).collect();
    let current = history.iter().rev().map(|it| &it.written);
    current.filter(|it| !replaced.contains(&it.edit)).cloned().collect()
}
