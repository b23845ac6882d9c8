//! Questions that aren't scored: open questions, and questions outside the baselines.

use muster_base::exact::{self, Exact};

use crate::{
    answer::AnswerValue,
    score::{QuestionAnswers, QuestionOutcome, QuestionValue, explanation::ValueSource},
};

/// Summarises the answers to an open question.
pub(crate) fn open_question(answers: Option<&QuestionAnswers>) -> QuestionOutcome {
    let empty = QuestionAnswers::new();
    let mut figures = Vec::new();
    let mut n = 0;
    let mut dont_know = 0;
    let mut not_applicable = 0;
    for answer in answers.unwrap_or(&empty).values() {
        match &answer.value {
            AnswerValue::Text(text) if text.trim().is_empty() => {}
            AnswerValue::Text(_) => n += 1,
            AnswerValue::Number(text) => {
                n += 1;
                figures.extend(text.parse::<Exact>());
            }
            AnswerValue::DontKnow => dont_know += 1,
            AnswerValue::NotApplicable { .. } => not_applicable += 1,
            AnswerValue::Option(_) => {}
        }
    }
    figures.sort();
    let median = exact::median(&figures);
    let source = if median.is_some() {
        ValueSource::MedianOfNumbers(figures.len())
    } else {
        ValueSource::OpenQuestion
    };
    let value = if n > 0 {
        QuestionValue::Value { value: median, met: None, credit: None }
    } else if not_applicable > 0 {
        QuestionValue::NotApplicable
    } else {
        QuestionValue::Blank
    };
    QuestionOutcome { value, option: None, how: source.into(), n, dont_know, not_applicable }
}

/// Returns the outcome of a question outside the baselines.
pub(crate) fn outside_baseline() -> QuestionOutcome {
    let how = ValueSource::OutsideBaseline.into();
    let value = QuestionValue::NotApplicable;
    QuestionOutcome { value, option: None, how, n: 0, dont_know: 0, not_applicable: 0 }
}
