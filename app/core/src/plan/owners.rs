//! The people who can own an action, finding one of them by name, and the owners that Muster
//! suggests.

use std::collections::BTreeSet;

use muster_base::{
    ids::{ActionId, MemberId, NodeId},
    language::{COMMON_WORDS, is_listed},
    names::{is_reserved_name, is_same_name},
    time::Date,
};
use muster_model::{
    content::{
        action::{ActionAssignee, ActionEntry, ActionPlan},
        finding::FindingState,
    },
    people::area::Area,
    plan::ChangeActions,
    snapshot::{Review, Workspace},
};
use muster_scoring::answer::judgement::Severity;

use super::PlanView;
use crate::{
    people::assignment::area_of,
    text::{day::end_of_month, labels},
};

/// Values for the empty fields of an action. They are neither stored nor printed until the user
/// confirms them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OwnerSuggestion {
    pub action: ActionId,
    /// `None` if the action has an owner who hasn't left.
    pub owner: Option<MemberId>,
    /// `None` if the action has a date.
    pub due: Option<Date>,
}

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

/// Returns the only one of [`list_owners`] who has `name` as their name, or else as a short form of
/// it. Otherwise it is a new owner. “Me” is the user.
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
    if found.is_empty() && (is_reserved_name(&word) || is_listed(&word, COMMON_WORDS.myself)) {
        found.extend(workspace.own_member().map(|it| ActionAssignee::Member(it.id)));
    }
    match found.as_slice() {
        [owner] => owner.clone(),
        _ => ActionAssignee::Named(name.trim().to_owned()),
    }
}

/// Returns the owners that the beginning of a name may mean, the most likely first. The result of
/// [`find_owner`] is always among them.
pub fn complete_owner(
    workspace: &Workspace,
    plan: Option<&ActionPlan>,
    typed: &str,
) -> Vec<ActionAssignee> {
    let found = find_owner(workspace, plan, typed);
    let beginning = typed.trim().to_lowercase();
    let mut owners = list_owners(workspace, plan);
    // An abbreviation such as “IT” is complete, and doesn't begin “Itzel”.
    let is_abbreviation = beginning.chars().count() > 1 && !typed.contains(char::is_lowercase);
    let is_complete = owners.contains(&found) || is_abbreviation;
    owners.retain(|owner| {
        let name = labels::action_owner(workspace, owner).to_lowercase();
        let is_member = matches!(owner, ActionAssignee::Member(_));
        let begins_word = name.split_whitespace().any(|it| it.starts_with(&beginning));
        *owner != found && (name.starts_with(&beginning) || (is_member && begins_word))
    });
    owners.insert(if is_complete { 0 } else { owners.len() }, found);
    owners
}

/// Suggests an owner and a date for the work on each open finding of `plan`. It is empty once no
/// owner is left to suggest.
pub fn suggest_owners(workspace: &Workspace, plan: &PlanView) -> Vec<OwnerSuggestion> {
    let review = plan.review.and_then(|it| workspace.reviews.get(&it));
    let Some(review) = review.filter(|_| !workspace.is_alone()) else { return Vec::new() };
    let experts = list_experts(workspace, review);
    let mut suggestions = Vec::new();
    for row in plan.findings_in(FindingState::Open) {
        let question = row.finding.questions.first();
        let expert = experts.iter().find(|it| question.is_some_and(|id| it.questions.contains(id)));
        for action in row.work().filter(|it| it.is_open()) {
            let is_unowned = action.owner.as_ref().is_none_or(|it| has_left(workspace, it));
            let owner = expert.filter(|_| is_unowned).map(|it| it.member);
            let needs_date = action.due.is_none() && (owner.is_some() || action.owner.is_some());
            let due = suggest_due_day(row.finding.severity, plan.day).filter(|_| needs_date);
            if owner.is_some() || due.is_some() {
                suggestions.push(OwnerSuggestion { action: action.id, owner, due });
            }
        }
    }
    // A user who has given all owners may have left dates out on purpose.
    if suggestions.iter().all(|it| it.owner.is_none()) {
        suggestions.clear();
    }
    suggestions
}

/// Returns whether `owner` is a former member.
pub(crate) fn has_left(workspace: &Workspace, owner: &ActionAssignee) -> bool {
    let ActionAssignee::Member(member) = owner else { return false };
    workspace.members.get(member).is_none_or(|it| it.removed.is_some())
}

/// Returns the intents that store `suggestions`.
pub fn accept_suggestions(plan: &PlanView, suggestions: &[OwnerSuggestion]) -> Vec<ChangeActions> {
    let to_change = |suggestion: &OwnerSuggestion| {
        let owner = suggestion.owner.map(|it| ActionEntry::Owner(Some(ActionAssignee::Member(it))));
        let due = suggestion.due.map(|it| ActionEntry::Due(Some(it)));
        plan.change_action(suggestion.action, owner.into_iter().chain(due).collect())
    };
    suggestions.iter().map(to_change).collect()
}

/// A member with the questions that they were asked.
struct Expert<'a> {
    member: MemberId,
    area: Option<Area>,
    questions: BTreeSet<&'a NodeId>,
}

/// Returns the members who have questions of their own in `review`: by area, then by the number of
/// questions, and the user last.
fn list_experts<'a>(workspace: &'a Workspace, review: &Review) -> Vec<Expert<'a>> {
    let Some(framework) = workspace.framework_of(review) else { return Vec::new() };
    let mut experts = Vec::new();
    for (member, nodes) in &review.assignments {
        let area = area_of(framework, review, nodes);
        let is_present = workspace.members.get(member).is_some_and(|it| it.removed.is_none());
        // Those in other work only say what every employee sees.
        if is_present && area != Some(Area::Other) {
            let questions = framework.assigned_questions(nodes).into_iter().map(|it| &it.id);
            experts.push(Expert { member: *member, area, questions: questions.collect() });
        }
    }
    experts.sort_by_key(|it| {
        (Some(it.member) == workspace.me, it.area.is_none(), it.area, it.questions.len())
    });
    experts
}

/// Returns the end of a month that is nearer for a worse finding, and before the review in half a
/// year.
fn suggest_due_day(severity: Severity, today: Date) -> Option<Date> {
    let months = match severity {
        Severity::Critical => 1,
        Severity::High => 3,
        Severity::Medium | Severity::Low => 5,
    };
    end_of_month(today, months)
}
