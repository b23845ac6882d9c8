//! Rival values of a finding, an action, a check, a text or a setting, in words.

use itertools::Itertools as _;
use muster_base::ids::{Name, NodeId};
use muster_model::{
    content::{
        action::{DecisionRequest, FollowUpKey, FollowUpValue, WrittenSummary},
        finding::{FindingEntry, FindingField},
    },
    control::Assessment,
    rights::Permission,
    snapshot::{
        Workspace,
        conflict::{RivalEdit, RivalEdits, SharedValue},
    },
};
use muster_scoring::{
    answer::{AnswerValue, judgement::JudgementKey, setting::Setting},
    framework::Framework,
};

use super::{ConflictCase, ConflictPlace, ConflictValue, describe_author};
use crate::{
    navigation::screen::Screen,
    text::{
        i18n::tr,
        labels::{self, join_filled},
        refusal,
    },
};

pub(super) fn describe_rivals(workspace: &Workspace, rivals: &RivalEdits) -> Option<ConflictCase> {
    let assessment = workspace.assessments.get(&rivals.assessment)?;
    let framework = workspace.frameworks.get(&assessment.framework)?;
    let words = Words { workspace, framework, assessment };
    let (place, question, page) = match &rivals.values.first()?.value {
        SharedValue::Action(id, entry) => {
            let title = &workspace.action(assessment.id, *id).ok()?.title;
            (
                ConflictPlace::Action(*id, entry.field()),
                field_of(labels::action_field(entry.field()), title),
                Screen::Plan,
            )
        }
        SharedValue::FollowUp(key, _) => {
            let page = if matches!(
                key,
                FollowUpKey::Summary(_) | FollowUpKey::Request(_) | FollowUpKey::Paragraph(..)
            ) {
                Screen::Result
            } else {
                Screen::Plan
            };
            (ConflictPlace::FollowUp(key.clone()), words.name_follow_up(key), page)
        }
        SharedValue::Setting(review, setting) => (
            ConflictPlace::Setting(*review, setting.key()),
            words.name_setting(setting),
            Screen::Result,
        ),
    };
    let value = |(index, rival): (usize, &RivalEdit)| ConflictValue {
        text: labels::capitalize(&words.describe(&rival.value)),
        details: String::new(),
        source: format!(
            "{}, {}",
            describe_author(workspace, rival.by),
            labels::format_moment(rival.at)
        ),
        keep: rivals.keep_value(index),
    };
    Some(ConflictCase {
        place,
        location: join_filled(&[&assessment.title, page.title()], " · "),
        question,
        explanation: tr!("conflicts-action-torn").to_owned(),
        values: rivals.values.iter().enumerate().map(value).collect(),
        why_not: workspace.may(Permission::ChooseForGroup).err().map(|it| refusal::headline(&it)),
        page,
    })
}

fn field_of(field: &str, title: &str) -> String {
    tr!("conflicts-action", field = field, title = title)
}

struct Words<'a> {
    workspace: &'a Workspace,
    framework: &'a Framework,
    assessment: &'a Assessment,
}

impl Words<'_> {
    fn name_follow_up(&self, key: &FollowUpKey) -> String {
        match key {
            FollowUpKey::Finding(id, field) => {
                field_of(labels::finding_field(*field), &self.finding_title(id).unwrap_or_default())
            }
            FollowUpKey::Verdict(_, id) => {
                self.name_follow_up(&FollowUpKey::Finding(id.clone(), FindingField::State))
            }
            FollowUpKey::Check(_, question) | FollowUpKey::ReplacedCheck { question, .. } => {
                self.name_check(question)
            }
            FollowUpKey::CheckRecord(id) => self
                .workspace
                .check_log(self.assessment.id)
                .get(*id)
                .map_or_default(|it| self.name_check(&it.question)),
            FollowUpKey::Update(..) => tr!("report-update").to_owned(),
            FollowUpKey::Summary(_) => tr!("report-section-summary").to_owned(),
            FollowUpKey::Paragraph(_, place) => labels::name_paragraph(self.framework, place),
            FollowUpKey::Request(_) => tr!("brief-request").to_owned(),
            FollowUpKey::Completion(id, _) | FollowUpKey::Estimate(id) => {
                self.workspace.action(self.assessment.id, *id).map_or_default(|it| it.title.clone())
            }
            FollowUpKey::Interval => tr!("plan-interval").to_owned(),
        }
    }

    fn finding_title(&self, id: &Name) -> Option<String> {
        let list = self.workspace.findings(self.workspace.last_review(self.assessment)?);
        let finding = list.findings.iter().chain(&list.deleted).find(|it| it.id == *id)?;
        if !finding.title.is_empty() {
            return Some(finding.title.clone());
        }
        Some(
            self.framework.short_title(self.framework.node(finding.questions.first()?)?).to_owned(),
        )
    }

    fn name_check(&self, question: &NodeId) -> String {
        tr!("agree-check-name", title = labels::node_title(self.framework, question))
    }

    fn name_setting(&self, setting: &Setting) -> String {
        match setting {
            Setting::Judgement { key: JudgementKey::Check(question), .. } => {
                self.name_check(question)
            }
            Setting::Judgement { key, .. } => labels::capitalize(labels::judgement_part(key)),
            Setting::Target { node, .. } => {
                field_of(tr!("reports-target"), &labels::node_title(self.framework, node))
            }
            Setting::Baselines(_) => tr!("reports-scope").to_owned(),
            Setting::Fact { id, .. } => id.to_string(),
        }
    }

    fn describe(&self, value: &SharedValue) -> String {
        if let Some((question, check)) = value.as_check()
            && let Some(node) = self.framework.node(question)
        {
            let level = labels::describe_statement(
                self.framework,
                node,
                &AnswerValue::Option(check.level.clone()),
            );
            return join_filled(&[&level, &check.seen], ": ");
        }
        match value {
            SharedValue::Action(_, entry) => {
                labels::EntryLabels::new(self.workspace, self.framework).describe(entry)
            }
            SharedValue::FollowUp(_, value) => {
                let text = value.as_ref().and_then(|it| self.describe_follow_up(it));
                text.filter(|it| !it.is_empty())
                    .unwrap_or_else(|| tr!("labels-taken-back").to_owned())
            }
            SharedValue::Setting(_, setting) => labels::describe_setting(self.framework, setting),
        }
    }

    fn describe_follow_up(&self, value: &FollowUpValue) -> Option<String> {
        let with_note =
            |state, note: &str| join_filled(&[labels::finding_state(state), note], ": ");
        Some(match value {
            FollowUpValue::Finding(
                FindingEntry::Title(text)
                | FindingEntry::Observation(text)
                | FindingEntry::Consequence(text)
                | FindingEntry::Advice(text)
                | FindingEntry::Response(text),
            )
            | FollowUpValue::Paragraph(text)
            | FollowUpValue::Summary(WrittenSummary { text, .. })
            | FollowUpValue::Request(DecisionRequest { text, .. }) => text.clone(),
            FollowUpValue::Finding(FindingEntry::Severity(it)) => labels::severity(*it).to_owned(),
            FollowUpValue::Finding(FindingEntry::Questions(ids)) => {
                ids.iter().map(|it| labels::node_title(self.framework, it)).join("; ")
            }
            FollowUpValue::Finding(FindingEntry::State(it)) => with_note(it.state, &it.note),
            FollowUpValue::Verdict(it) => with_note(it.status.into(), &it.response),
            FollowUpValue::Completion { figure } => labels::format_figure(figure.as_ref()?),
            FollowUpValue::Interval(it) => labels::review_interval(*it).to_owned(),
            FollowUpValue::Finding(
                FindingEntry::AcceptedUntil(day) | FindingEntry::Unchecked(day),
            ) => labels::format_day(*day),
            FollowUpValue::Finding(FindingEntry::Record(_))
            | FollowUpValue::CheckRecord(_)
            | FollowUpValue::Update(_)
            | FollowUpValue::Check(_)
            | FollowUpValue::Estimate(_) => return None,
        })
    }
}
