//! Actions in a dossier: the content of their fields, and everything that was ever written there.
//!
//! Facilitators write any field. Other members can only write a *status report*, which counts if
//! the action was ever assigned to them. That can't be checked when an edit arrives, so
//! unauthorised reports are dropped here, when the plan is read.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    encoding::to_json,
    ids::{ActionId, DeviceId, EditId, MemberId},
};
use muster_scoring::answer::setting::AuthoredSetting;

use super::{
    Dossier, DossierEdit,
    entry::{DossierKey, from_json, read_action_entry, read_status_report},
};
use crate::{
    content::action::{
        Action, ActionAssignee, ActionEntry, ActionField, ActionPlan, ActionStep, AuthoredEntry,
        FollowUpValue,
    },
    document::{AuthoredValue, PastValue},
};

/// The field that every edit of an action sets, and its deletion clears. So an edit survives a
/// concurrent deletion.
const PRESENCE: &str = "present";

/// Everything in a dossier about the fields of one action.
#[derive(Default)]
struct ActionFields {
    /// Every current content of each field, the one that counts first.
    current: BTreeMap<ActionField, Vec<AuthoredEntry>>,
    /// Everything that was ever written, with the edit that wrote it.
    history: Vec<(EditId, ActionStep)>,
}

impl ActionFields {
    /// Adds the field called `name`, with its current values and everything that was ever written
    /// there.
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
            let edit = written.edit;
            let before = before.collect();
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
    /// Returns the plan, without unauthorised status reports. `member_id_of` returns the member to
    /// whom a device belongs.
    pub fn plan(self, member_id_of: &dyn Fn(&DeviceId) -> Option<MemberId>) -> ActionPlan {
        self.plan_at(None, member_id_of)
    }

    /// Returns the plan as of `heads`, or the current one for `None`.
    pub(crate) fn plan_at(
        self,
        heads: Option<&[EditId]>,
        member_id_of: &dyn Fn(&DeviceId) -> Option<MemberId>,
    ) -> ActionPlan {
        let mut plan = ActionPlan { checks: self.checks(heads), ..ActionPlan::default() };
        for (key, values) in self.entries("follow-up", heads) {
            let DossierKey::FollowUp(key) = key else { continue };
            let distinct = distinct_follow_ups(&values, member_id_of);
            let Some(value) = distinct.first().and_then(|it| it.value.clone()) else { continue };
            if distinct.len() > 1 {
                plan.conflicts.insert(key.clone(), distinct);
            }
            plan.follow_ups.insert(key, value);
        }
        let mut written: BTreeMap<ActionId, Vec<_>> = BTreeMap::new();
        for (key, values) in self.entries("action", heads) {
            if let DossierKey::Action(action, name) = key
                && name != PRESENCE
            {
                let field = ActionField::ALL.into_iter().find(|it| it.name() == name);
                written.entry(action).or_default().extend(field.map(|it| (it, values)));
            }
        }
        for (id, fields) in written {
            if let Some(action) = self.read_action(id, fields, heads, member_id_of) {
                plan.actions.insert(id, action);
            } else {
                plan.deleted_actions.insert(id);
            }
        }
        plan
    }

    /// Builds `action` from the values of its fields as of `heads`; `None` if it has no title or
    /// was removed.
    fn read_action(
        self,
        action: ActionId,
        written: Vec<(ActionField, Vec<AuthoredValue<String>>)>,
        heads: Option<&[EditId]>,
        member_id_of: &dyn Fn(&DeviceId) -> Option<MemberId>,
    ) -> Option<Action> {
        let prefix = format!(r#"{{"action":[{},"#, to_json(&action));
        let keys: Vec<_> =
            written.iter().map(|(field, _)| format!(r#"{prefix}"{}"]}}"#, field.name())).collect();
        let mut histories = self.0.histories(prefix, keys.clone());
        let mut fields = ActionFields::default();
        for ((field, mut values), key) in written.into_iter().zip(keys) {
            let mut history = histories.read(&key, values.clone());
            let is_void = |it: &AuthoredValue<String>| {
                if read_status_report(&it.value).is_some() {
                    !self.was_assigned(action, member_id_of(&it.device), heads)
                } else {
                    read_action_entry(field.name(), &it.value) == Some(ActionEntry::Removed)
                        && values.contains(it)
                        && self.is_present(action, heads)
                }
            };
            if history.iter().any(|it| is_void(&it.written)) {
                values = drop_values(&mut history, is_void);
            }
            fields.add_field(field.name(), &values, history, member_id_of);
        }
        fields.into_action(action)
    }

    /// Returns whether `action` has an edit that no deletion has seen.
    fn is_present(self, action: ActionId, heads: Option<&[EditId]>) -> bool {
        self.0
            .values(&presence_key(action), heads)
            .iter()
            .any(|it| from_json(&it.value) == Some(true))
    }

    /// Returns whether `action` was ever assigned to `member`.
    fn was_assigned(
        self,
        action: ActionId,
        member: Option<MemberId>,
        heads: Option<&[EditId]>,
    ) -> bool {
        let field = ActionField::Owner.name();
        let assigned = member.map(|it| ActionEntry::Owner(Some(ActionAssignee::Member(it))));
        let assignees =
            self.0.history(&DossierKey::Action(action, field.to_owned()).to_text(), heads);
        let mut assignees = assignees.iter().map(|it| read_action_entry(field, &it.written.value));
        assigned.is_some() && assignees.any(|it| it == assigned)
    }

    /// Returns the id of every action for which a field was ever written, including removed
    /// actions.
    pub fn actions(self) -> BTreeSet<ActionId> {
        let mut actions = BTreeSet::new();
        for (key, _) in self.entries("action", None) {
            if let DossierKey::Action(action, _) = key {
                actions.insert(action);
            }
        }
        actions
    }
}

fn presence_key(action: ActionId) -> String {
    DossierKey::Action(action, PRESENCE.to_owned()).to_text()
}

/// Returns the entry of [`PRESENCE`] for each action that `edits` change.
pub(super) fn presence_entries(edits: &[DossierEdit]) -> BTreeMap<String, String> {
    let mut actions = BTreeMap::new();
    for edit in edits {
        if let DossierEdit::Plan { action, entry } = edit {
            *actions.entry(*action).or_insert(true) &= *entry != ActionEntry::Removed;
        }
    }
    actions
        .into_iter()
        .map(|(action, is_present)| (presence_key(action), is_present.to_string()))
        .collect()
}

/// Reads the concurrent `values` of a follow-up. Equal ones count once, and a deletion yields to
/// any other.
fn distinct_follow_ups(
    values: &[AuthoredValue<String>],
    member_id_of: &dyn Fn(&DeviceId) -> Option<MemberId>,
) -> Vec<AuthoredSetting<FollowUpValue>> {
    let mut read: Vec<AuthoredValue<FollowUpValue>> =
        values.iter().filter_map(|it| Some(it.with_value(from_json(&it.value)?))).collect();
    if !read.iter().all(|it| it.value.is_deletion()) {
        read.retain(|it| !it.value.is_deletion());
    }
    let mut distinct: Vec<AuthoredSetting<FollowUpValue>> = Vec::new();
    for written in read {
        if !distinct.iter().flat_map(|it| &it.value).any(|it| it.agrees_with(&written.value)) {
            distinct.push(AuthoredSetting {
                value: Some(written.value),
                by: member_id_of(&written.device),
                at: written.at,
            });
        }
    }
    distinct
}

/// Removes the values that `is_dropped` selects from the history of an entry, as if they had never
/// been written. Returns the values that are current then.
///
/// Example: `a`, `b` and `c` were written one after the other. If `b` is dropped, the history says
/// that `c` replaced `a`. If `c` is dropped, `b` is current again.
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
