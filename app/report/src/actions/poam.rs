//! A plan as an OSCAL plan of action and milestones, JSON, version 1.1.
//!
//! An action becomes an item with a risk and its remediation. A finding, a gap, a disagreement or an exercise
//! that led to it becomes an observation. Ids are derived from those of the actions, so that they are the same in each
//! file.
//!
//! Source: <https://pages.nist.gov/OSCAL-Reference/models/v1.1.2/plan-of-action-and-milestones/json-reference/>.

use std::collections::BTreeMap;

use muster_model::{
    plan::{ActionOrigin, ActionState},
    time::{Date, Timestamp},
};
use muster_view::text::labels;
use serde_json::{Value, json};

use super::PlanSource;
use crate::{ReportError, facts::ActionFacts};

/// Version of OSCAL that the file follows.
const OSCAL_VERSION: &str = "1.1.3";
/// Namespace of properties that OSCAL doesn't define.
const NAMESPACE: &str = "urn:muster:plan";

/// Writes the plan.
pub(super) fn write_poam(plan: &PlanSource<'_>) -> Result<Vec<u8>, ReportError> {
    let change_times = || plan.actions.iter().flat_map(|it| &it.change_times).copied();
    let assessment = plan.source.review.assessment.to_string();
    let changed = change_times().max().unwrap_or_default();
    let version = format!("{}/{}", change_times().count(), changed.0);
    let mut body = json!({
        "uuid": name_uuid("plan", &format!("{assessment}/{version}")),
        "metadata": metadata(plan, changed),
        "system-id": { "identifier-type": NAMESPACE, "id": assessment },
        "poam-items": plan.actions.iter().map(poam_item).collect::<Vec<_>>(),
    });
    let observations: Vec<Value> = plan.actions.iter().filter_map(observation).collect();
    let risks: Vec<Value> = plan.actions.iter().map(risk).collect();
    if let Some(object) = body.as_object_mut() {
        // OSCAL doesn't allow empty lists.
        for (name, values) in [("observations", observations), ("risks", risks)] {
            if !values.is_empty() {
                object.insert(name.to_owned(), values.into());
            }
        }
        object.retain(|_, it| it.as_array().is_none_or(|it| !it.is_empty()));
    }
    let file = json!({ "plan-of-action-and-milestones": body });
    serde_json::to_vec_pretty(&file)
        .map_err(|err| ReportError::Format { format: "OSCAL plan of action", why: err.to_string() })
}

fn metadata(plan: &PlanSource<'_>, changed: Timestamp) -> Value {
    let owners: BTreeMap<&str, String> = plan
        .actions
        .iter()
        .filter(|it| !it.owner.is_empty())
        .map(|it| (it.owner.as_str(), party_id(&it.owner)))
        .collect();
    let title = Some(plan.title.as_str()).filter(|it| !it.is_empty()).unwrap_or("Plan of action");
    let mut out = json!({
        "title": on_one_line(title),
        "last-modified": format_moment(changed),
        "version": changed.0.to_string(),
        "oscal-version": OSCAL_VERSION,
    });
    if let Some(object) = out.as_object_mut()
        && !owners.is_empty()
    {
        let person = |(name, id): (&str, String)| json!({ "uuid": id, "type": "person", "name": on_one_line(name) });
        object.insert(
            "roles".into(),
            json!([{ "id": "action-owner", "title": "Owner of an action" }]),
        );
        object.insert("parties".into(), owners.into_iter().map(person).collect());
    }
    out
}

fn poam_item(action: &ActionFacts) -> Value {
    let mut out = json!({
        "uuid": name_uuid("item", &action.id.to_string()),
        "title": on_one_line(&action.title),
        "description": text_or(&action.description, &action.title),
        "props": action_props(action),
        "related-risks": [{ "risk-uuid": name_uuid("risk", &action.id.to_string()) }],
    });
    if action.origin.is_some()
        && let Some(object) = out.as_object_mut()
    {
        let observed = name_uuid("observation", &action.id.to_string());
        object.insert("related-observations".into(), json!([{ "observation-uuid": observed }]));
    }
    out
}

fn action_props(action: &ActionFacts) -> Vec<Value> {
    let all = [
        ("status", Some(labels::status_key(action.status))),
        ("cost", action.cost.as_ref().map(ToString::to_string)),
        ("closed", action.closed.map(|it| it.to_string())),
        ("about", action.node.as_ref().map(ToString::to_string)),
    ];
    let prop = |(name, value): (&str, Option<String>)| {
        Some(json!({ "name": name, "ns": NAMESPACE, "value": on_one_line(&value?) }))
    };
    all.into_iter().filter_map(prop).collect()
}

fn risk(action: &ActionFacts) -> Value {
    let status = match action.status {
        ActionState::Open => "open",
        ActionState::InProgress => "remediating",
        ActionState::Done(_) | ActionState::Dropped(_) => "closed",
    };
    let mut out = json!({
        "uuid": name_uuid("risk", &action.id.to_string()),
        "title": on_one_line(&action.title),
        "description": text_or(&action.about, &action.title),
        "statement": text_or(&action.description, &action.title),
        "status": status,
        "remediations": [remediation(action)],
    });
    if let Some(object) = out.as_object_mut()
        && let Some(due) = action.due
    {
        object.insert("deadline".into(), end_of(due).into());
    }
    out
}

fn remediation(action: &ActionFacts) -> Value {
    let lifecycle = match action.status {
        ActionState::Open | ActionState::InProgress => "planned",
        ActionState::Done(_) => "completed",
        ActionState::Dropped(_) => "recommendation",
    };
    let mut task = json!({
        "uuid": name_uuid("task", &action.id.to_string()),
        "type": "milestone",
        "title": on_one_line(&action.title),
    });
    if let Some(object) = task.as_object_mut() {
        if let Some(due) = action.due {
            object.insert("timing".into(), json!({ "on-date": { "date": end_of(due) } }));
        }
        if !action.owner.is_empty() {
            let role =
                json!([{ "role-id": "action-owner", "party-uuids": [party_id(&action.owner)] }]);
            object.insert("responsible-roles".into(), role);
        }
    }
    json!({
        "uuid": name_uuid("remediation", &action.id.to_string()),
        "lifecycle": lifecycle,
        "title": on_one_line(&action.title),
        "description": text_or(&action.description, &action.title),
        "tasks": [task],
    })
}

fn observation(action: &ActionFacts) -> Option<Value> {
    let (method, text) = match action.origin.as_ref()? {
        ActionOrigin::Finding(text) => ("TEST", text.clone()),
        ActionOrigin::Gap(_) | ActionOrigin::Disagreement(_) => ("INTERVIEW", action.about.clone()),
    };
    let observed_at = action.change_times.first().copied().unwrap_or_default();
    Some(json!({
        "uuid": name_uuid("observation", &action.id.to_string()),
        "description": text_or(&text, &action.title),
        "methods": [method],
        "collected": format_moment(observed_at),
    }))
}

/// Returns `text`, or `fallback` if it is empty.
fn text_or(text: &str, fallback: &str) -> String {
    let text = text.trim();
    if text.is_empty() { on_one_line(fallback) } else { text.to_owned() }
}

/// Returns `text` on one line, without spaces at its ends.
fn on_one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn party_id(owner: &str) -> String {
    name_uuid("party", owner)
}

fn format_moment(at: Timestamp) -> String {
    let seconds = at.0 / 1000 % 86_400;
    let (hours, minutes) = (seconds / 3600, seconds / 60 % 60);
    format!("{}T{hours:02}:{minutes:02}:{:02}Z", at.date(), seconds % 60)
}

fn end_of(day: Date) -> String {
    format!("{day}T23:59:59Z")
}

/// Returns a UUID that is derived from a name: equal names give equal ids.
pub(super) fn name_uuid(kind: &str, name: &str) -> String {
    let name = format!("{kind}/{name}");
    let bytes = blake3::derive_key("muster oscal uuid v1", name.as_bytes());
    // The seventh byte contains the UUID's version, the ninth its variant.
    let marked = bytes.into_iter().take(16).zip(0..).map(|(it, nth)| match nth {
        6 => 0x50 | (it & 0x0f),
        8 => 0x80 | (it & 0x3f),
        _ => it,
    });
    let mut out = String::with_capacity(36);
    for (byte, nth) in marked.zip(0..) {
        if matches!(nth, 4 | 6 | 8 | 10) {
            out.push('-');
        }
        for half in [byte >> 4, byte & 15] {
            out.extend(char::from_digit(u32::from(half), 16));
        }
    }
    out
}
