//! The basis of a result: the questions that were rated, those that weren't, and the evidence
//! behind the ratings.

use muster_scoring::{
    answer::{Answer, AnswerRoute, judgement::CheckMethod},
    framework::{Framework, Node},
    score::{QuestionValue, ReviewOutcome, ScoringInputs, explanation::ValueSource},
};
use serde::Serialize;

use super::Review;

/// Tenths of the asked questions that a tier needs. The default framework asks as much of each
/// dimension.
const MIN_TENTHS_FOR_TIER: usize = 3;

/// Numbers of scored questions. Each is in exactly one of them.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct QuestionCounts {
    pub rated: usize,
    pub not_applicable: usize,
    pub unanswered: usize,
    /// Questions that weren't asked, as in a short form.
    pub left_out: usize,
    /// Questions in groups that an imported file rates only as a whole.
    pub in_groups: usize,
}

impl QuestionCounts {
    /// Counts the questions of `outcome`.
    pub fn new(framework: &Framework, outcome: &ReviewOutcome) -> Self {
        let mut counts = Self::default();
        let grouped = framework.assigned_questions(&outcome.rated_groups);
        for question in
            framework.questions().into_iter().filter(|it| framework.scale_of(it).is_some())
        {
            let asked = outcome.questions.get(&question.id).filter(|it| {
                !it.how.is_outside()
                    && !matches!(it.how.source, ValueSource::NotAsked | ValueSource::NotYetAsked)
            });
            *match asked.map(|it| &it.value) {
                Some(QuestionValue::Value { .. }) => &mut counts.rated,
                Some(QuestionValue::NotApplicable) => &mut counts.not_applicable,
                Some(QuestionValue::Blank) if grouped.iter().any(|it| it.id == question.id) => {
                    &mut counts.in_groups
                }
                Some(QuestionValue::Blank) => &mut counts.unanswered,
                None => &mut counts.left_out,
            } += 1;
        }
        counts
    }

    /// Returns the number of questions that were asked.
    pub fn asked(self) -> usize {
        self.rated + self.in_groups + self.not_applicable + self.unanswered
    }

    /// Returns the number of scored questions in the framework.
    pub fn total(self) -> usize {
        self.asked() + self.left_out
    }

    /// Returns whether enough questions are rated to state a result.
    ///
    /// A headline without a tier needs half of those that apply, because most of these frameworks
    /// count a missing answer as the lowest.
    pub fn suffices(self, framework: &Framework) -> bool {
        let rated = self.rated + self.in_groups;
        let is_enough = if framework.has_tier_headline() {
            10 * rated >= MIN_TENTHS_FOR_TIER * self.asked()
        } else {
            rated >= self.unanswered
        };
        is_enough && rated > 0
    }
}

/// Returns the unrated essentials if they alone leave the tier of `outcome` undetermined.
pub fn deciding_essentials<'a>(framework: &'a Framework, outcome: &ReviewOutcome) -> Vec<&'a Node> {
    let lacks_only_tier = framework.has_tier_headline()
        && outcome.tier.is_none()
        && outcome.rated_groups.is_empty()
        && QuestionCounts::new(framework, outcome).suffices(framework)
        && outcome.overall().is_some_and(|it| it.value.is_some());
    if !lacks_only_tier {
        return Vec::new();
    }
    let is_unrated = |question: &Node| {
        outcome.questions.get(&question.id).is_some_and(|it| it.value == QuestionValue::Blank)
    };
    let mut questions = framework.questions();
    questions.retain(|it| it.essential && is_unrated(it));
    questions
}

/// Numbers of rated questions by the strongest support that each has.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct EvidenceCounts {
    /// Checked by a test.
    pub tested: usize,
    /// Checked by reading a document.
    pub documents: usize,
    /// A respondent gave evidence. Calling an answer documented or tested is none.
    pub supported: usize,
    pub claimed: usize,
}

impl EvidenceCounts {
    /// Counts the rated questions of `outcome`, the result of `inputs`.
    pub fn new(inputs: &ScoringInputs, outcome: &ReviewOutcome) -> Self {
        let mut counts = Self::default();
        let has_evidence = |answer: &Answer| {
            answer.value.option().is_some() && answer.evidence.iter().any(|it| !it.is_blank())
        };
        for (id, _) in outcome.questions.iter().filter(|(_, outcome)| outcome.option.is_some()) {
            let mut answers = inputs.answers_to(id).into_iter().flatten();
            *match inputs.checks.get(id).map(|it| it.method) {
                Some(CheckMethod::Tested) => &mut counts.tested,
                Some(CheckMethod::Document) => &mut counts.documents,
                None if answers.any(|(_, answer)| has_evidence(answer)) => &mut counts.supported,
                None => &mut counts.claimed,
            } += 1;
        }
        counts
    }

    /// Returns whether more than half of the ratings are mere claims.
    pub fn is_mostly_claimed(self) -> bool {
        self.claimed > self.tested + self.documents + self.supported
    }
}

impl Review {
    /// Returns the number of answers that were recorded in interviews, and that of all answers;
    /// `None` without any interview.
    pub fn count_interview_answers(&self) -> Option<(usize, usize)> {
        let states = self.lanes.values().flat_map(|it| it.counted.values());
        let routes: Vec<Option<AnswerRoute>> = states
            .filter_map(|it| it.now.answer.as_ref())
            .map(|answer| answer.recording.map(|it| it.route))
            .collect();
        let n = routes.iter().filter(|it| **it == Some(AnswerRoute::Interview)).count();
        (n > 0).then_some((n, routes.len()))
    }
}
