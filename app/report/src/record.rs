//! The content of the record: the figures of the result, the plan in today's state, and all entries
//! of people with their names. It is for members. Explanations and advice are left to the report.
//!
//! **Invariant:** every field that a person can fill in is included.

mod actions;
mod findings;
mod people;
mod questions;
mod settings;
mod sign_off;

use std::sync::Arc;

use muster_base::time::Date;
use muster_core::{
    brief::{Calculation, describe_recalculation, with_signed_targets},
    collect::late::DecisionFormatter,
    finding::{BriefCheck, cited_checks},
    plan::{PlanView, WithdrawnFinding},
    result::{remarks, version::describe_update},
    text::{i18n::tr, labels, promise},
};
use muster_model::snapshot::LaneView;
use muster_scoring::framework::Framework;
use serde::Serialize;

pub(super) use self::{
    actions::RecordedAction,
    findings::RecordedFinding,
    people::{InvitationFacts, PersonFacts},
    questions::{CommentFacts, LateAnswer, QuestionFacts, RespondentAnswer, StatedAnswer},
    settings::{SettingFact, SettingFacts, StatedSetting},
    sign_off::SignOffFacts,
};
use super::{
    ReportSource,
    actions::{ExportedAction, list_exported_actions},
    facts::{self, AssessmentFacts, FrameworkFacts, ReviewFacts},
};

/// Name of the JSON format.
pub const FORMAT: &str = "muster report";
/// Version of the JSON format. New keys don't change it; a new meaning of a key does.
pub const VERSION: u32 = 1;

/// All content of the record. Its serialised form is the body of the JSON file.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(super) struct RecordFacts {
    /// Notice that the file is for your own files.
    pub(super) about: &'static str,
    pub(super) workspace: String,
    pub(super) assessment: AssessmentFacts,
    pub(super) framework: FrameworkFacts,
    pub(super) review: RecordedReview,
    /// The result; `None` while there is none or it may not be shown yet.
    pub(super) result: Option<Calculation>,
    /// The facilitator's own words.
    pub(super) summary: String,
    /// The checks that the report cites: those of the review, and those that were made since.
    pub(super) checks: Vec<BriefCheck>,
    /// All other checks of the series.
    pub(super) other_checks: Vec<BriefCheck>,
    pub(super) people: Vec<PersonFacts>,
    pub(super) invitations: Vec<InvitationFacts>,
    pub(super) settings: SettingFacts,
    pub(super) questions: Vec<QuestionFacts>,
    /// Sentences about agreed answers and settings that came too late to count.
    pub(super) late_decisions: Vec<String>,
    pub(super) findings: Vec<RecordedFinding>,
    /// Those of the last signed report that were deleted since.
    pub(super) withdrawn_findings: Vec<WithdrawnFinding>,
    /// Actions of the current plan, in its order.
    pub(super) actions: Vec<RecordedAction>,
    /// The same actions with their findings, for the workbook.
    #[serde(skip)]
    pub(super) exported_actions: Vec<ExportedAction>,
    /// Routines, including those that were stopped.
    pub(super) routines: Vec<RecordedAction>,
    /// Sentences about completed routines, the decision that is asked for, and the paragraphs on
    /// dimensions.
    pub(super) follow_ups: Vec<String>,
    /// Day as of which they are shown.
    pub(super) plan_day: Date,
    /// Requests to sign, and signatures.
    pub(super) sign_off: SignOffFacts,
    /// The framework with its questions and scales. `framework` only identifies it.
    #[serde(skip)]
    pub(super) full_framework: Arc<Framework>,
}

/// The review, with remarks that name people.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(super) struct RecordedReview {
    #[serde(flatten)]
    pub(super) facts: ReviewFacts,
    /// Sentence about the members who could read answers before the reveal.
    pub(super) secrecy_text: String,
    /// Sentences about accepted late submissions, excluded answers, marked devices, changed titles,
    /// similar names, and a result that this version calculates differently.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) remarks: Vec<String>,
}

impl RecordFacts {
    pub(super) fn new(source: ReportSource<'_>, plan_day: Date) -> Self {
        let ReportSource { workspace, review, framework } = source;
        let result = Calculation::of_review(workspace, review);
        let plan = PlanView::new(workspace, review, plan_day);
        let name = |it| source.name_of(it);
        let formatter = DecisionFormatter { framework, name: &name };
        let checks = cited_checks(workspace, review);
        let log = workspace.check_log(plan.assessment);
        let others = log.all().filter_map(|it| BriefCheck::of_record(workspace, framework, it));
        let is_cited = |other: &BriefCheck| {
            checks.iter().any(|it| it.id == other.id && it.stored == other.stored)
        };
        let other_checks = others.filter(|it| !is_cited(it)).collect();
        let mut recorded = recorded_review(source);
        recorded.remarks.extend(describe_recalculation(workspace, review));
        recorded.remarks.extend(describe_update(workspace, review, plan_day));
        Self {
            plan_day,
            about: tr!("reports-record-notice"),
            workspace: workspace.name.clone(),
            assessment: facts::assessment_facts(workspace, review),
            framework: facts::framework_facts(framework),
            review: recorded,
            summary: result
                .as_ref()
                .and(workspace.written_summary(review))
                .map_or_default(|it| it.text),
            result,
            checks,
            other_checks,
            withdrawn_findings: plan.withdrawn.clone(),
            people: people::gather_people(source),
            invitations: people::gather_invitations(source),
            settings: settings::gather_settings(source),
            questions: questions::gather_questions(source),
            late_decisions: review
                .dossier
                .late
                .iter()
                .map(|it| formatter.describe_late(it))
                .collect(),
            findings: plan.all_findings().map(RecordedFinding::new).collect(),
            actions: actions::gather_actions(source, plan_day),
            exported_actions: list_exported_actions(source, &plan, None),
            routines: actions::gather_routines(source, plan_day),
            follow_ups: actions::describe_follow_ups(source, &plan),
            sign_off: sign_off::gather_signatures(source),
            full_framework: workspace
                .framework_of(review)
                .map_or_else(|| Arc::new(framework.clone()), Arc::clone),
        }
    }

    /// Returns the number of answers.
    pub(super) fn answer_count(&self) -> usize {
        self.questions.iter().map(|it| it.answers.len()).sum()
    }
}

fn recorded_review(source: ReportSource<'_>) -> RecordedReview {
    let ReportSource { workspace, review, .. } = source;
    let facts = facts::review_facts(workspace, &with_signed_targets(workspace, review));
    if review.is_imported() {
        let remarks = facts.later_changes.iter().chain(&facts.origin).cloned().collect();
        return RecordedReview { facts, secrecy_text: String::new(), remarks };
    }
    let readers: Vec<&str> =
        workspace.early_readers(review).iter().map(|it| it.name.as_str()).collect();
    let secrecy_text = if readers.is_empty() || facts.origin.is_some() {
        facts.secrecy_text.clone()
    } else {
        tr!("reports-secrecy-blind-named", names = readers.join(", "))
    };
    let has_interview = review.lanes.values().any(LaneView::has_interview);
    let omitted = promise::describe_unread_notes(workspace, review)
        .or(has_interview.then(|| tr!("notes-not-exported")));
    let remarks = muster_core::result::sign_off::describe_earlier_signatures(workspace, review)
        .iter()
        .chain(&remarks::describe_corrections(workspace, review))
        .chain(&remarks::record_remarks(workspace, review))
        .map(|it| labels::capitalize(it))
        .chain(omitted.map(|it| it.trim_end_matches('.').to_owned()))
        .collect();
    RecordedReview { facts, secrecy_text, remarks }
}
