//! The people who can own an action, and finding one of them by name.

use std::collections::BTreeSet;

use muster_base::names::{is_reserved_name, is_same_name};
use muster_model::{
    content::action::{ActionAssignee, ActionPlan},
    snapshot::Workspace,
};

/// Returns the current members by name, then the other people who own an action in `plan`.
pub fn list_owners(workspace: &Workspace, plan: Option<&ActionPlan>) -> Vec<ActionAssignee> {
    let mut members: Vec<_> =
        workspace.members.values().filter(|it| it.removed.is_none()).collect();
    members.sort_by_key(|it| &it.name);
    let owners =
        plan.into_iter().flat_map(|it| it.actions.values()).filter_map(|it| it.owner.clone());
    let is_member = |name: &str| members.iter().any(|it| is_same_name(&it.name, name));
    let others: BTreeSet<_> =
        owners.filter(|it| matches!(it, ActionAssignee::Named(name) if !is_member(name))).collect();
    members.into_iter().map(|it| ActionAssignee::Member(it.id)).chain(others).collect()
}

/// Returns the only one of [`list_owners`] who has `name` as their name, or else as a short form of it. Otherwise it
/// is a new owner. “Me” is the user.
pub fn find_owner(workspace: &Workspace, plan: Option<&ActionPlan>, name: &str) -> ActionAssignee {
    let mut found = Vec::new();
    let mut shortened = Vec::new();
    for owner in list_owners(workspace, plan) {
        // An outsider may be a team or a firm, and “IT” doesn't mean “External IT provider”.
        let (full, words) = match &owner {
            ActionAssignee::Member(id) => {
                (workspace.members.get(id).map_or("", |it| &it.name), usize::MAX)
            }
            ActionAssignee::Named(full) => (full.as_str(), 1),
        };
        if is_same_name(full, name) {
            found.push(owner);
        } else if full.split_whitespace().take(words).any(|it| is_same_name(it, name)) {
            shortened.push(owner);
        }
    }
    if found.is_empty() {
        found = shortened;
    }
    let word = name.trim().to_lowercase();
    // Not translated: a word in files.
    if found.is_empty() && (is_reserved_name(&word) || word == "ich") {
        found.extend(workspace.own_member().map(|it| ActionAssignee::Member(it.id)));
    }
    match found.as_slice() {
        [owner] => owner.clone(),
        _ => ActionAssignee::Named(name.trim().to_owned()),
    }
}
