//! The open findings and actions, each with its owner, date and cost.

use std::cmp::Reverse;

use muster_base::{
    ids::{MemberId, Name},
    money::{CostTotal, Money},
    time::Date,
};
use muster_model::content::action::ActionAssignee;
use muster_scoring::answer::judgement::Severity;
use serde::Serialize;

use super::PageSource;
use crate::{
    plan::{PlanAction, PlanRoutine, Progress},
    result::brief::BriefFinding,
    text::{
        day::{format_month, format_near_day},
        i18n::tr,
        labels::{join_filled, with_full_stop},
        money::format_sums,
    },
};

/// A finding with its actions, or an action alone. Texts are empty where there is nothing to say.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OpenItem {
    /// `None` for an action alone.
    pub finding: Option<Name>,
    pub severity: Option<Severity>,
    pub title: String,
    /// The words after which a finding's default action is named.
    #[serde(skip)]
    pub subject: String,
    /// Whether it rests on answers alone, while other subjects were checked.
    pub is_unchecked: bool,
    /// The consequence, or else what is missing; once the rating has recovered, that this isn't confirmed.
    pub detail: String,
    /// The outcome of its check, if `detail` is the consequence.
    pub evidence: String,
    /// The finding's action that is most delayed, or else due last.
    pub action: String,
    /// The finding's other open actions, in the order of the plan.
    pub other_actions: Vec<Self>,
    /// The next step that a facilitator wrote for the finding.
    #[serde(skip)]
    pub next_step: String,
    pub owner: String,
    #[serde(skip)]
    pub owner_id: Option<MemberId>,
    pub due: String,
    /// Says that the action is overdue, or when it was first due.
    pub delay: String,
    /// Cost of all its actions that weren't dropped.
    pub cost: String,
    /// The same as a sum for each currency.
    #[serde(skip)]
    pub sums: Vec<Money>,
    /// Their first cost, if that was lower.
    pub overrun: String,
}

impl OpenItem {
    /// Describes a single action.
    pub fn of_action(action: &PlanAction, today: Date) -> Self {
        Self {
            title: action.title.clone(),
            action: String::new(),
            ..Self::of_actions(&[action], today)
        }
    }

    /// Returns whether it is a finding for which nothing is planned or done.
    pub fn lacks_action(&self) -> bool {
        self.finding.is_some() && self.action.is_empty()
    }

    /// Returns the action with the number of the other open ones, for a place that has room for only one.
    pub fn action_with_count(&self) -> String {
        match self.other_actions.len() {
            0 => self.action.clone(),
            n => format!("{} (+{n})", self.action),
        }
    }

    fn of_actions(actions: &[&PlanAction], today: Date) -> Self {
        let urgency = |it: &&&PlanAction| {
            Reverse((it.is_open(), it.is_overdue(), postponed_from(it).is_some(), it.due))
        };
        let Some(lead) = actions.iter().min_by_key(urgency) else { return Self::default() };
        let others = actions.iter().filter(|it| it.is_open() && it.id != lead.id);
        let cost = add_costs(actions);
        let first =
            CostTotal::new(actions.iter().map(|it| it.first_cost.as_ref().or(it.cost.as_ref())));
        let has_risen = cost.sums.iter().any(|now| {
            first.sums.iter().all(|it| it.currency != now.currency || it.cents < now.cents)
        });
        Self {
            action: lead.title.clone(),
            other_actions: others.map(|it| Self::of_action(it, today)).collect(),
            owner: lead.owner_name.clone(),
            owner_id: member_id(lead.owner.as_ref()),
            due: if lead.is_open() {
                lead.due.map(|it| format_near_day(it, today)).unwrap_or_default()
            } else {
                tr!("board-action-done").to_owned()
            },
            delay: describe_delay(lead, today),
            cost: format_sums(&cost),
            sums: cost.sums,
            overrun: if has_risen {
                tr!("board-was", value = format_sums(&first))
            } else {
                String::new()
            },
            ..Self::default()
        }
    }

    fn of_routine(routine: &PlanRoutine) -> Self {
        Self {
            action: routine.title.clone(),
            owner: routine.owner_name.clone(),
            owner_id: member_id(routine.owner.as_ref()),
            due: routine.rhythm(),
            ..Self::default()
        }
    }
}

/// Returns the open findings, then the other open actions with the delayed and the costliest first; and the cost of all.
pub(super) fn list_open(source: &PageSource<'_>) -> (Vec<OpenItem>, String) {
    let (plan, mut items, mut counted) = (source.plan, Vec::new(), Vec::new());
    for finding in source.open_findings() {
        let planned = plan.findings.iter().find(|it| it.finding.id == finding.id);
        let actions: Vec<_> =
            planned.into_iter().flat_map(|it| &it.actions).filter(|it| !it.is_dropped()).collect();
        let work = match planned.and_then(|it| it.routines.first()) {
            _ if !actions.is_empty() => OpenItem::of_actions(&actions, plan.day),
            Some(routine) => OpenItem::of_routine(routine),
            // The plan lists an action once, even if it serves several findings.
            None => OpenItem {
                action: finding.planned.first().cloned().unwrap_or_default(),
                ..OpenItem::default()
            },
        };
        // Beside “reported as done”, an older check would read as a failed retest.
        let observation = match describe_observation(finding) {
            text if !text.is_empty() && is_done_since(source, finding, text, &actions) => {
                tr!("brief-observed-earlier", text = text)
            }
            text => text.to_owned(),
        };
        counted.extend(actions);
        items.push(OpenItem {
            finding: Some(finding.id.clone()),
            severity: Some(finding.severity),
            title: finding.title.clone(),
            subject: finding.subject.clone(),
            is_unchecked: source.has_checks
                && finding.seen.is_none()
                && !finding.questions.is_empty(),
            detail: match &finding.recovered_to {
                Some(level) => tr!("board-unconfirmed", level = level),
                None => describe_detail(source, finding, &observation).to_owned(),
            },
            evidence: describe_evidence(finding, &observation),
            next_step: finding.own_next_step.clone(),
            ..work
        });
    }
    let mut others: Vec<_> =
        plan.actions().filter(|it| it.is_open() && !counted.contains(it)).collect();
    others.sort_by_key(|it| {
        let is_on_time = !it.is_overdue() && postponed_from(it).is_none();
        (is_on_time, Reverse(it.cost.as_ref().map(|cost| cost.cents)))
    });
    items.extend(others.iter().map(|it| OpenItem::of_action(it, plan.day)));
    counted.extend(others);
    (items, format_sums(&add_costs(&counted)))
}

/// Returns whether `observation` is as old as the check of `finding`, and all `actions` are done, the last of them after it.
fn is_done_since(
    source: &PageSource<'_>,
    finding: &BriefFinding,
    observation: &str,
    actions: &[&PlanAction],
) -> bool {
    let Some(question) = finding.questions.first() else { return false };
    let Some(check) = source.review.check_of(question) else { return false };
    (finding.seen.as_deref() == Some(observation)
        || source.review.carried_check(question).is_none())
        && actions.iter().all(|it| !it.is_open())
        && actions.iter().any(|it| matches!(it.progress, Progress::Done(day) if day > check.date))
}

/// The rating is the last resort, for a title that only names the subject.
fn describe_detail<'a>(
    source: &PageSource<'_>,
    finding: &'a BriefFinding,
    observation: &'a str,
) -> &'a str {
    let subject =
        source.framework.and_then(|it| Some(it.short_title(it.node(finding.questions.first()?)?)));
    let rating = if subject == Some(finding.title.as_str()) { finding.rating.as_str() } else { "" };
    [&finding.consequence, observation].into_iter().find(|it| !it.is_empty()).unwrap_or(rating)
}

fn describe_evidence(finding: &BriefFinding, observation: &str) -> String {
    if finding.seen.is_none() || finding.consequence.is_empty() {
        return String::new();
    }
    with_full_stop(observation)
}

fn describe_observation(finding: &BriefFinding) -> &str {
    let seen = finding.seen.as_deref().unwrap_or_default();
    // Muster's own observation of a check is what was seen, after the checker's name. A check also replaces the
    // wording of an earlier review.
    if finding.seen.is_some()
        && (finding.is_observed_earlier || finding.observation.ends_with(seen))
    {
        seen
    } else if finding.is_reported && finding.is_sufficient {
        // The sentence of that level would read as praise.
        &finding.rating
    } else {
        &finding.observation
    }
}

fn member_id(owner: Option<&ActionAssignee>) -> Option<MemberId> {
    if let ActionAssignee::Member(id) = owner? { Some(*id) } else { None }
}

fn add_costs(actions: &[&PlanAction]) -> CostTotal {
    CostTotal::new(actions.iter().map(|it| it.cost.as_ref()))
}

/// Returns the first date of an open action that now has a later one, or none.
fn postponed_from(action: &PlanAction) -> Option<Date> {
    action.first_due.filter(|first| action.is_open() && action.due.is_none_or(|it| it > *first))
}

fn describe_delay(action: &PlanAction, today: Date) -> String {
    let was = postponed_from(action).map(|first| {
        let month = format_month(first, today);
        let is_same_month = action.due.is_some_and(|it| format_month(it, today) == month);
        tr!("board-was", value = if is_same_month { format_near_day(first, today) } else { month })
    });
    let overdue = if action.is_overdue() { tr!("board-overdue") } else { "" };
    join_filled(&[overdue, &was.unwrap_or_default()], ", ")
}
