//! Turns the example's content into answers of the default framework.

use std::sync::Arc;

use muster_base::{
    ids::{NodeId, WorkspaceId},
    time::Date,
};
use muster_core::setup::defaults;
use muster_formats::answers::sheet;
use muster_model::review::{RecordAnswers, SubmitAnswers};
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue},
    framework::Framework,
};
use muster_sync::node::clock;

use super::{
    DemoError,
    content::{DemoAnswer, DemoBasis, DemoStatement},
    device::DemoDevice,
};

pub(super) fn default_framework() -> Result<Arc<Framework>, DemoError> {
    defaults::framework()
        .ok_or_else(|| DemoError::Missing(format!("the framework {}", defaults::FRAMEWORK)))
}

pub(super) fn find_node(id: &str) -> Result<NodeId, DemoError> {
    id.parse().map_err(|_not_a_name| DemoError::Missing(format!("“{id}” as a name")))
}

/// Returns the date `days` from today.
pub(super) fn day_in(days: i64) -> Date {
    Date::of_days(clock::now().date().days_since_epoch() + days)
}

/// Saves and submits `given` in the current review.
pub(super) async fn submit(
    device: &DemoDevice,
    workspace: WorkspaceId,
    given: &[DemoAnswer],
) -> Result<(), DemoError> {
    let review = device.review(workspace)?.id;
    let answers = given.iter().map(|it| Ok((find_node(it.question)?, Some(build_answer(it)?))));
    let answers = answers.collect::<Result<_, DemoError>>()?;
    device.commit(workspace, RecordAnswers { review, source: None, answers }).await?;
    device.commit(workspace, SubmitAnswers { review, guest: None }).await
}

pub(super) fn build_answer(demo_answer: &DemoAnswer) -> Result<Answer, DemoError> {
    let framework = default_framework()?;
    let value = match demo_answer.statement {
        DemoStatement::Level(level) => {
            let question = framework.node(&find_node(demo_answer.question)?);
            let scale = question.and_then(|it| framework.scale_of(it));
            let option = scale.and_then(|it| sheet::find_option(it, level));
            let missing =
                || DemoError::Missing(format!("level {level} of {}", demo_answer.question));
            AnswerValue::Option(option.ok_or_else(missing)?.id.clone())
        }
        DemoStatement::NotApplicable(reason) => {
            AnswerValue::NotApplicable { reason: reason.to_owned() }
        }
        DemoStatement::DontKnow => AnswerValue::DontKnow,
        DemoStatement::Text(words) => AnswerValue::Text(words.to_owned()),
        DemoStatement::Number(number) => AnswerValue::Number(number.to_owned()),
    };
    let basis = match demo_answer.basis {
        DemoBasis::Claimed => AnswerBasis::Claimed,
        DemoBasis::Documented => AnswerBasis::Documented,
        DemoBasis::Tested(days) => AnswerBasis::Tested(day_in(-days)),
    };
    let evidence = demo_answer.evidence.iter().map(|it| (*it).into()).collect();
    Ok(Answer { note: demo_answer.note.to_owned(), basis, evidence, ..Answer::new(value) })
}
