//! The rating of one question, with its origin and its next step.

use muster_base::ids::NodeId;
use muster_model::snapshot::Review;
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Node},
};
use serde::Serialize;

use super::brief::{Brief, BriefCheck, BriefFinding, GapAdvice, MovedSubject};
use crate::text::{i18n::tr, labels};

/// All that a result says about a question.
#[derive(Debug, Serialize)]
pub struct QuestionResult<'a> {
    pub question: &'a NodeId,
    pub title: String,
    /// The level that counts; `None` without a rating.
    pub level: Option<String>,
    /// Number of answers that count.
    pub answers: usize,
    pub is_decided: bool,
    pub check: Option<&'a BriefCheck>,
    pub change: Option<&'a MovedSubject>,
    pub gap: Option<&'a GapAdvice>,
    pub findings: Vec<&'a BriefFinding>,
}

impl<'a> QuestionResult<'a> {
    /// Collects the parts of `brief`, which is that of `review`, that are about `question`.
    pub fn new(
        framework: &Framework,
        review: &Review,
        brief: &'a Brief,
        question: &'a Node,
    ) -> Self {
        let id = &question.id;
        let outcome = review.result.as_ref().and_then(|it| it.questions.get(id));
        let option = outcome.and_then(|it| framework.scale_of(question)?.options.get(it.option?));
        Self {
            question: id,
            title: labels::question_title(framework, question),
            level: option.map(|it| {
                labels::describe_statement(framework, question, &AnswerValue::Option(it.id.clone()))
            }),
            answers: outcome.map_or(0, |it| it.n),
            is_decided: outcome.is_some_and(|it| it.how.is_agreed()),
            check: brief.checks.iter().find(|it| it.question == *id),
            change: brief.moved.iter().find(|it| it.question == *id),
            gap: brief.gaps.iter().find(|it| it.question == *id),
            findings: brief.findings.iter().filter(|it| it.questions.contains(id)).collect(),
        }
    }

    /// Returns its facts, each after a label.
    pub fn facts(&self) -> Vec<(&'static str, String)> {
        let basis = match self.check {
            Some(it) => it.describe(),
            None if self.is_decided => tr!("board-question-decided").to_owned(),
            None => tr!("bundles-n-answers", n = self.answers),
        };
        let level = self.level.as_deref().unwrap_or(tr!("reports-no-answer"));
        let mut facts = vec![
            (tr!("reports-level-reached"), level.to_owned()),
            (tr!("brief-field-based-on"), basis),
        ];
        facts.extend(self.change.map(|it| {
            (tr!("brief-since"), format!("{} → {} ({})", it.before, it.after, it.causes))
        }));
        facts.extend(self.findings.iter().map(|it| (tr!("brief-finding"), it.heading())));
        if let Some(gap) = self.gap {
            facts.extend([
                (tr!("reports-target"), gap.target.clone()),
                (tr!("brief-next-step"), gap.advice.clone()),
                (tr!("brief-field-planned"), gap.planned.join("; ")),
            ]);
        }
        facts.retain(|it| !it.1.is_empty());
        facts
    }
}
