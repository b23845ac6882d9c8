//! Labels for what facilitators decide: settings, findings and actions.

use std::{
    cell::OnceCell,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::ids::Name;
use muster_model::{
    content::{
        action::{
            ActionAssignee, ActionEntry, ActionField, ActionOrigin, ActionState, AddressedFinding,
        },
        finding::{FindingField, FindingState},
    },
    snapshot::{Review, Workspace, findings::ListedFinding},
};
use muster_scoring::{
    answer::{
        AnswerValue,
        judgement::{FindingStatus, JudgementKey, JudgementValue, Severity},
        setting::Setting,
    },
    framework::Framework,
};

use super::{
    describe_statement, format_day, format_figure, member_label, node_title, rhythm, target_level,
};
use crate::text::{i18n::tr, money};

/// Returns the label for the severity of a finding.
pub fn severity(severity: Severity) -> &'static str {
    match severity {
        Severity::Critical => tr!("brief-severity-critical"),
        Severity::High => tr!("brief-severity-high"),
        Severity::Medium => tr!("brief-severity-medium"),
        Severity::Low => tr!("brief-severity-low"),
    }
}

/// Returns the name of a part of the facilitator's judgement, for the middle of a sentence.
pub fn judgement_part(key: &JudgementKey) -> &'static str {
    match key {
        JudgementKey::Summary => tr!("brief-part-summary"),
        JudgementKey::Finding(_) | JudgementKey::FindingNumbers => tr!("brief-part-finding"),
        JudgementKey::Check(_) => tr!("brief-part-check"),
        JudgementKey::Strength(_) => tr!("brief-part-strength"),
        JudgementKey::Quotations(_) => tr!("brief-part-quotations"),
        JudgementKey::Carried(_) => tr!("brief-part-carried"),
        JudgementKey::PreparedBy => tr!("brief-part-author"),
        JudgementKey::Marking => tr!("brief-part-marking"),
        JudgementKey::JobTitle(_) => tr!("brief-part-job-title"),
        JudgementKey::Justification(_) | JudgementKey::Exclusion(_) => tr!("brief-justification"),
        JudgementKey::LeftOut(_) => tr!("questions-part-left-out"),
        JudgementKey::Source
        | JudgementKey::Origin
        | JudgementKey::SourceNumbers
        | JudgementKey::OutOfScope => tr!("tables-source"),
    }
}

/// Names the state of a finding.
pub fn finding_state(state: FindingState) -> &'static str {
    match state {
        FindingState::Open => tr!("plan-stand-open"),
        FindingState::Accepted => tr!("plan-accepted"),
        FindingState::Fixed => tr!("board-fixed"),
    }
}

/// Returns the value of `setting` as text.
pub fn describe_setting(framework: &Framework, setting: &Setting) -> String {
    match setting {
        Setting::Target { node, target_level: Some(level) } => target_level(framework, node, level),
        Setting::Fact { number: Some(number), .. } => format_figure(number),
        Setting::Target { .. } | Setting::Fact { .. } => tr!("labels-taken-back").to_owned(),
        Setting::Baselines(names) if names.is_empty() => tr!("reports-whole-framework").to_owned(),
        Setting::Baselines(names) => names.iter().map(Name::as_str).collect::<Vec<_>>().join(", "),
        Setting::Judgement { value, .. } => describe_judgement(value.as_ref()),
    }
}

/// Names a field of a finding.
pub fn finding_field(field: FindingField) -> &'static str {
    match field {
        FindingField::Record | FindingField::Title => tr!("brief-finding"),
        FindingField::Questions => tr!("results-findings-question"),
        FindingField::Severity => tr!("brief-severity"),
        FindingField::Observation => tr!("brief-observation"),
        FindingField::Consequence => tr!("brief-consequence"),
        FindingField::Advice => tr!("plan-advice"),
        FindingField::Response => tr!("brief-response"),
        FindingField::AcceptedUntil => tr!("plan-risk-until"),
        FindingField::State | FindingField::Unchecked => tr!("plan-field-status"),
    }
}

/// Returns the words that a facilitator wrote into a part of the judgement; “taken back” if there
/// are none.
pub fn describe_judgement(value: Option<&JudgementValue>) -> String {
    match value {
        Some(JudgementValue::Text(text) | JudgementValue::Summary { text, .. }) => text.clone(),
        Some(JudgementValue::Check(it)) => it.seen.clone(),
        Some(JudgementValue::Quotations(texts)) => texts.join(" · "),
        Some(
            JudgementValue::Carried(_)
            | JudgementValue::SourceNumbers(_)
            | JudgementValue::FindingNumbers(_)
            | JudgementValue::Questions(_),
        ) => String::new(),
        Some(JudgementValue::Finding(finding)) => {
            let texts = [
                finding.title.as_str(),
                &finding.observation,
                &finding.consequence,
                &finding.next_step,
                &finding.response,
            ];
            let status = match finding.status {
                Some(FindingStatus::Resolved) => tr!("brief-state-resolved"),
                Some(FindingStatus::RiskAccepted) => tr!("brief-state-accepted"),
                Some(FindingStatus::Open) | None => "",
            };
            let parts = finding.severity.map(severity).into_iter().chain([status]).chain(texts);
            parts.filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" · ")
        }
        Some(JudgementValue::Origin(it)) => it.workspace.clone(),
        Some(JudgementValue::Source { file, .. }) => file.clone(),
        Some(JudgementValue::Removed) | None => tr!("labels-taken-back").to_owned(),
    }
}

/// Describes the fields of actions. It lists the findings once, however many actions name one.
#[derive(Debug)]
pub struct EntryLabels<'a> {
    workspace: &'a Workspace,
    framework: &'a Framework,
    findings: OnceCell<BTreeMap<Name, ListedFinding>>,
}

impl<'a> EntryLabels<'a> {
    pub fn new(workspace: &'a Workspace, framework: &'a Framework) -> Self {
        Self { workspace, framework, findings: OnceCell::new() }
    }

    /// Returns the value of a field as text; “nothing” if it is empty.
    pub fn describe(&self, entry: &ActionEntry) -> String {
        let Self { workspace, framework, .. } = *self;
        let text = match entry {
            ActionEntry::Title(words) | ActionEntry::Description(words) => {
                Some(words.clone()).filter(|it| !it.is_empty())
            }
            ActionEntry::Origin(origin) => origin.as_ref().map(|it| describe_origin(framework, it)),
            ActionEntry::Review(review) => review.map(|id| {
                let found = workspace.reviews.get(&id);
                found.map_or_else(|| id.short(), |it| it.title.clone())
            }),
            ActionEntry::Node(node) => node.as_ref().map(|it| node_title(framework, it)),
            ActionEntry::Owner(owner) => owner.as_ref().map(|it| action_owner(workspace, it)),
            ActionEntry::Finding(finding) => finding.as_ref().map(|it| self.describe_addressed(it)),
            ActionEntry::Cost(it) => it.as_ref().map(money::format_money),
            ActionEntry::Routine(routine) => routine.as_ref().map(|it| rhythm(it.months)),
            ActionEntry::Asked(it) | ActionEntry::Heard(it) | ActionEntry::Due(it) => {
                it.map(format_day)
            }
            ActionEntry::Status(it) => Some(match it.closed_on() {
                Some(closed) => {
                    tr!("labels-status-on", status = status(*it), day = format_day(closed))
                }
                None => status(*it).to_owned(),
            }),
            ActionEntry::Removed => Some(tr!("labels-taken-back").to_owned()),
        };
        text.unwrap_or_else(|| tr!("labels-nothing").to_owned())
    }

    /// Returns the findings of all series with this framework. Of two with one id, the later counts.
    fn list_findings(&self) -> BTreeMap<Name, ListedFinding> {
        let Self { workspace, framework, .. } = *self;
        let has_framework = |review: &&Arc<Review>| {
            workspace.framework_of(review).is_some_and(|it| it.hash() == framework.hash())
        };
        let mut series = BTreeSet::new();
        let mut findings = BTreeMap::new();
        for review in workspace.reviews_in_order().filter(has_framework).rev() {
            if series.insert(workspace.planned_in(review)) {
                for finding in workspace.findings(review).findings {
                    findings.entry(finding.id.clone()).or_insert(finding);
                }
            }
        }
        findings
    }

    /// Names the finding that an action addresses by its number, with the level that the action aims
    /// at.
    fn describe_addressed(&self, link: &AddressedFinding) -> String {
        let Some(finding) = self.findings.get_or_init(|| self.list_findings()).get(&link.id) else {
            return tr!("labels-taken-back").to_owned();
        };
        match finding.questions.first().and_then(|it| self.framework.node(it)).zip(link.aim.clone())
        {
            Some((question, aim)) => {
                let level = describe_statement(self.framework, question, &AnswerValue::Option(aim));
                tr!("plan-finding-aim", n = finding.number, level = level)
            }
            None => finding.number.to_string(),
        }
    }
}

/// Returns the label for the state of an action.
pub fn status(status: ActionState) -> &'static str {
    match status {
        ActionState::Open => tr!("labels-status-open"),
        ActionState::InProgress => tr!("labels-status-in-progress"),
        ActionState::Done(_) => tr!("labels-status-done"),
        ActionState::Dropped(_) => tr!("labels-status-dropped"),
    }
}

/// Returns the word for the state of an action in JSON.
pub fn status_key(status: ActionState) -> String {
    status.status_name().replace(' ', "-")
}

/// Returns the name of a field of an action.
pub fn action_field(field: ActionField) -> &'static str {
    match field {
        ActionField::Node => tr!("plan-field-node"),
        ActionField::Title => tr!("plan-field-title"),
        ActionField::Description => tr!("plan-field-description"),
        ActionField::Origin => tr!("plan-field-origin"),
        ActionField::Finding => tr!("plan-field-finding"),
        ActionField::Review => tr!("plan-field-review"),
        ActionField::Owner => tr!("plan-field-owner"),
        ActionField::Due => tr!("plan-field-due"),
        ActionField::Cost => tr!("plan-field-cost"),
        ActionField::Asked => tr!("plan-field-asked"),
        ActionField::Heard => tr!("plan-field-heard"),
        ActionField::Routine => tr!("plan-field-routine"),
        ActionField::Status => tr!("plan-field-status"),
    }
}

/// Describes the origin of an action.
pub fn describe_origin(framework: &Framework, origin: &ActionOrigin) -> String {
    match origin {
        ActionOrigin::Gap(node) => tr!("labels-origin-gap", place = node_title(framework, node)),
        ActionOrigin::Disagreement(node) => {
            tr!("labels-origin-disagreement", place = node_title(framework, node))
        }
        ActionOrigin::Finding(text) => tr!("labels-origin-finding", text = text),
    }
}

/// Returns the name of an action's owner.
pub fn action_owner(workspace: &Workspace, owner: &ActionAssignee) -> String {
    match owner {
        ActionAssignee::Member(id) => member_label(workspace, *id).name,
        ActionAssignee::Named(name) => name.clone(),
    }
}

/// Returns `title` with its severity in brackets.
pub fn with_severity(title: &str, level: Severity) -> String {
    format!("{title} ({})", severity(level).to_lowercase())
}
