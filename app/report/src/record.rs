//! The content of the record: that of a deliverable, and all entries of people with their names. It is for members.
//!
//! **Invariant:** every field that a person can fill in is included.

mod actions;
mod people;
mod questions;
mod settings;
mod sign_off;

use std::sync::Arc;

use muster_base::time::Date;
use muster_core::{
    collect::{late::DecisionFormatter, promise},
    plan::PlanAction,
    result::{remarks, result_json},
    text::{i18n::tr, labels},
};
use muster_model::snapshot::LaneView;
use muster_scoring::score::ReviewOutcome;
use serde::{Serialize, Serializer};

pub(super) use self::{
    actions::RecordedAction,
    people::{InvitationFacts, PersonFacts},
    questions::{CommentFacts, LateAnswer, QuestionFacts, RespondentAnswer, StatedAnswer},
    settings::{SettingFact, SettingFacts, StatedSetting},
    sign_off::SignOffFacts,
};
use super::{
    ReportSource,
    facts::{ReportFacts, ReviewFacts},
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
    #[serde(flatten)]
    pub(super) report: ReportFacts,
    pub(super) review: RecordedReview,
    /// The result; `None` while there is none or it may not be shown yet.
    #[serde(serialize_with = "serialize_result")]
    pub(super) result: Option<Arc<ReviewOutcome>>,
    pub(super) people: Vec<PersonFacts>,
    pub(super) invitations: Vec<InvitationFacts>,
    pub(super) settings: SettingFacts,
    pub(super) questions: Vec<QuestionFacts>,
    /// Sentences about agreed answers and settings that came too late to count.
    pub(super) late_decisions: Vec<String>,
    /// Actions of the current plan, in its order.
    pub(super) actions: Vec<RecordedAction>,
    /// Routines, including those that were stopped.
    pub(super) routines: Vec<RecordedAction>,
    /// Sentences about completed routines, later checks, findings that were closed, and the decision that updates ask for.
    pub(super) follow_ups: Vec<String>,
    /// Day as of which they are shown.
    pub(super) plan_day: Date,
    /// Requests to sign, and signatures.
    pub(super) sign_off: SignOffFacts,
}

#[expect(clippy::ref_option, reason = "serde hands out references")]
fn serialize_result<S: Serializer>(
    result: &Option<Arc<ReviewOutcome>>,
    to: S,
) -> Result<S::Ok, S::Error> {
    result.as_deref().map(result_json::outcome_json).serialize(to)
}

/// The review, with remarks that name people.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(super) struct RecordedReview {
    #[serde(flatten)]
    facts: ReviewFacts,
    /// Sentence about the members who could read answers before the reveal.
    pub(super) secrecy_text: String,
    /// Sentences about accepted late submissions, excluded answers, marked devices, changed titles and similar names.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) remarks: Vec<String>,
}

impl RecordFacts {
    pub(super) fn new(source: ReportSource<'_>, plan_day: Date) -> Self {
        let ReportSource { review, framework, .. } = source;

        let report = ReportFacts::new(source, plan_day);
        let result = review.result.clone();
        let name = |it| source.name_of(it);
        let formatter = DecisionFormatter { framework, name: &name };

        Self {
            plan_day,
            about: tr!("reports-record-notice"),
            review: recorded_review(source, &report.review),
            report,
            result,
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
            actions: source
                .current_actions(plan_day)
                .into_iter()
                .map(|it| RecordedAction::new(source, it, plan_day))
                .collect(),
            routines: actions::gather_routines(source, plan_day),
            follow_ups: actions::describe_follow_ups(source, plan_day),
            sign_off: sign_off::gather_signatures(source),
        }
    }

    /// Returns the number of answers.
    pub(super) fn answer_count(&self) -> usize {
        self.questions.iter().map(|it| it.answers.len()).sum()
    }

    /// Returns the actions without their history.
    pub(super) fn action_facts(&self) -> Vec<PlanAction> {
        self.actions.iter().map(|it| it.facts.clone()).collect()
    }
}

fn recorded_review(source: ReportSource<'_>, facts: &ReviewFacts) -> RecordedReview {
    let ReportSource { workspace, review, .. } = source;
    if review.is_imported() {
        return RecordedReview {
            facts: facts.clone(),
            secrecy_text: String::new(),
            remarks: facts.later_changes.iter().chain(&facts.origin).cloned().collect(),
        };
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
    RecordedReview { facts: facts.clone(), secrecy_text, remarks }
}
