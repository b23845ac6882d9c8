//! A result with its exact figures, for the terminal and for scripts.

use std::sync::Arc;

use muster_base::{
    ids::{FrameworkHash, MemberId, ReviewId},
    time::Date,
};
use muster_model::{
    content::agreement::SharedDecision,
    control::{Amendment, ReviewState},
    document::LateDecision,
    snapshot::{LaneView, Review, Workspace},
};
use muster_scoring::answer::{
    judgement::{CarriedContent, JudgementValue},
    setting::Setting,
};
use muster_system::local_time;
use serde::Serialize;

use super::{brief::Brief, page::BoardSummary};
use crate::{
    result::{
        details::partial_result,
        result_json::{OutcomeJson, outcome_json},
    },
    text::explain::describe_alarm,
};

/// The page of a result, with all that it is made from.
#[derive(Debug, Serialize)]
pub struct ResultView<'a> {
    pub page: BoardSummary,
    pub brief: Brief,
    #[serde(flatten)]
    outcome: OutcomeJson<'a>,
    framework: FrameworkName<'a>,
    review: ReviewName<'a>,
    /// Devices with equal fingerprints have the same result.
    pub fingerprint: &'a str,
    inputs_hash: &'a str,
    /// Whether this device can't read some answers, so that its result may differ from that of others.
    pub sealed: bool,
    pub alarms: Vec<AnswerAlarm>,
    /// Decisions and settings that came too late to count.
    late_decisions: Vec<LateDecision>,
    /// Accepted late submissions and excluded answers.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    amendments: &'a [Amendment],
}

/// A problem with a member's answers, such as a reveal that left out their submission.
#[derive(Debug, Serialize)]
pub struct AnswerAlarm {
    pub member: MemberId,
    pub text: &'static str,
    /// Whether only a modified program can have caused it.
    pub is_tampering: bool,
}

#[derive(Debug, Serialize)]
struct FrameworkName<'a> {
    id: &'a str,
    version: &'a str,
    hash: FrameworkHash,
    licence: &'a str,
}

#[derive(Debug, Serialize)]
struct ReviewName<'a> {
    id: ReviewId,
    title: &'a str,
    state: ReviewState,
    as_of: Date,
}

impl<'a> ResultView<'a> {
    /// Returns `None` if `review` has no result on this device.
    pub fn new(workspace: &'a Workspace, review: &'a Review, today: Date) -> Option<Self> {
        let (framework, brief) =
            (workspace.framework_of(review)?, Brief::current(workspace, review)?);
        let pack = framework.pack();
        let alarm = |lane: &LaneView| {
            lane.alarm.map(|it| AnswerAlarm {
                member: lane.member,
                text: describe_alarm(it),
                is_tampering: it.is_tampering(),
            })
        };
        Some(Self {
            page: BoardSummary::new(workspace, review, &brief, today),
            brief,
            outcome: outcome_json(review.result.as_ref()?),
            framework: FrameworkName {
                id: pack.id.as_str(),
                version: &pack.version,
                hash: framework.hash(),
                licence: &pack.licence,
            },
            review: ReviewName {
                id: review.id,
                title: &review.title,
                state: review.state,
                as_of: local_time::judged_on(review),
            },
            fingerprint: &review.fingerprint,
            inputs_hash: &review.inputs_hash,
            sealed: partial_result(workspace, review).is_some(),
            alarms: review.lanes.values().filter_map(alarm).collect(),
            late_decisions: review.dossier.late.iter().cloned().map(without_file_keys).collect(),
            amendments: &review.amendments,
        })
    }
}

/// Takes the attached files out of a check, whose stored form has the keys that decrypt them.
fn without_file_keys(mut late: LateDecision) -> LateDecision {
    if let SharedDecision::Set(Setting::Judgement { value: Some(value), .. }) = &mut late.decision {
        if let JudgementValue::Check(check) = value {
            check.evidence.retain(|it| it.file_ref().is_none());
        } else if let JudgementValue::Carried(carried) = value
            && let CarriedContent::Check(check) = &mut Arc::make_mut(carried).content
        {
            check.evidence.retain(|it| it.file_ref().is_none());
        }
    }
    late
}
