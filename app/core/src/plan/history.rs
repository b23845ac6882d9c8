//! The history of a finding or an action, in sentences.

use muster_base::{ids::MemberId, time::Date};
use muster_model::{
    content::{
        action::{Action, ActionEntry, ActionStep},
        finding::StateChange,
    },
    snapshot::{Workspace, findings::ListedFinding},
};
use muster_system::local_time;

use crate::text::{
    day::format_near_day,
    i18n::tr,
    labels::{self, join_filled},
    money::format_money,
};

/// A change or a comment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlanEvent {
    pub day: Date,
    pub text: String,
}

/// Returns the history of `finding`, if there is one, and of `actions`, the oldest first.
pub fn list_events(
    workspace: &Workspace,
    finding: Option<&ListedFinding>,
    actions: &[&Action],
    today: Date,
) -> Vec<PlanEvent> {
    let name = |by: Option<MemberId>| {
        by.map_or_else(
            || labels::capitalize(tr!("plan-somebody")),
            |it| labels::member_label(workspace, it).name,
        )
    };
    let mut timed = Vec::new();
    for action in actions {
        let subject = if actions.len() > 1 { action.title.as_str() } else { "" };
        for step in &action.history {
            let text = describe_step(workspace, step, &name(step.written.by), today);
            timed.extend(text.map(|it| (step.written.at, join_filled(&[subject, &it], ": "))));
        }
        timed.extend(
            action.comments.iter().map(|it| (it.at, format!("{}: {}", name(it.by), it.text))),
        );
    }
    timed.sort_by_key(|(at, _)| *at);
    let mut events: Vec<_> = timed
        .into_iter()
        .map(|(at, text)| PlanEvent { day: local_time::local_day(at), text })
        .collect();
    if let Some(finding) = finding.filter(|it| !it.is_proposed) {
        let text = match finding.opened.by {
            None => tr!("plan-event-raised").to_owned(),
            by => tr!("plan-event-opened", name = name(by)),
        };
        events.insert(0, PlanEvent { day: finding.opened.day, text });
        if let Some(StateChange { state, occasion, note, .. }) = &finding.change {
            let marked = tr!(
                "plan-event-marked",
                name = name(occasion.by),
                state = labels::finding_state(*state)
            );
            events.push(PlanEvent { day: occasion.day, text: join_filled(&[&marked, note], ": ") });
        }
    }
    events.sort_by_key(|it| it.day);
    events
}

/// Describes a change that the row itself doesn't show.
fn describe_step(
    workspace: &Workspace,
    step: &ActionStep,
    name: &str,
    today: Date,
) -> Option<String> {
    Some(match (step.before.first(), &step.written.entry) {
        (before, after) if before == Some(after) => return None,
        (Some(ActionEntry::Due(Some(before))), ActionEntry::Due(Some(after))) => tr!(
            "plan-event-due",
            name = name,
            before = format_near_day(*before, today),
            after = format_near_day(*after, today)
        ),
        (Some(ActionEntry::Cost(Some(before))), ActionEntry::Cost(Some(after))) => tr!(
            "plan-event-cost",
            name = name,
            before = format_money(before),
            after = format_money(after)
        ),
        (_, ActionEntry::Owner(Some(owner))) => {
            tr!("plan-event-owner", name = name, after = labels::action_owner(workspace, owner))
        }
        (_, ActionEntry::Status(state)) => tr!(
            "plan-event-marked",
            name = name,
            state = labels::capitalize(labels::status(*state))
        ),
        (_, ActionEntry::Asked(Some(_))) => tr!("plan-field-asked").to_owned(),
        _ => return None,
    })
}
