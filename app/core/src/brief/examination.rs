//! The extent of a review: the questions that were rated, and those that a facilitator checked.

use std::{cmp::Reverse, collections::BTreeSet};

use muster_base::ids::NodeId;
use muster_model::snapshot::{Review, checks::CheckReason};
use muster_scoring::{
    advice::{QuestionStanding, find_standing},
    answer::{
        AnswerValue,
        judgement::{CheckMethod, JudgementKey, JudgementValue, Severity},
    },
    framework::{Framework, Node, Priority},
    score::{QuestionValue, ReviewOutcome},
};
use serde::Serialize;

use super::{BriefSource, ScoredReview, Statement, headline, ladder, name_some};
use crate::{
    finding::{BriefCheck, source_numbers},
    text::{i18n::tr, labels},
};

/// Says why a question deserves a check.
pub fn describe_check_reason(reason: CheckReason) -> &'static str {
    match reason {
        CheckReason::OutvotedTest => tr!("brief-check-why-outvoted"),
        CheckReason::AnswerChanged => tr!("brief-check-why-changed"),
        CheckReason::EssentialClaimed => tr!("brief-check-why-essential"),
        CheckReason::DecidesTier => tr!("brief-check-why-tier"),
    }
}

/// Tells a respondent the level that an earlier check or decision gave `question`, if that still
/// counts.
pub fn describe_standing_judgement(
    review: &Review,
    framework: &Framework,
    question: &Node,
) -> Option<String> {
    let level = |value| labels::describe_statement(framework, question, value);
    if review.check_of(&question.id).is_some() {
        let check = review.earlier_check(&question.id)?;
        let value = AnswerValue::Option(check.level.clone());
        return Some(tr!(
            "brief-checked-earlier",
            day = labels::format_day(check.date),
            level = level(&value)
        ));
    }
    let earlier = review.earlier_agreement(&question.id)?;
    Some(tr!(
        "brief-decided-earlier",
        review = &earlier.since,
        level = level(earlier.agreement.value.as_ref()?)
    ))
}

/// Returns the checks of rated questions.
pub(super) fn describe_checks(source: &BriefSource<'_>) -> Vec<BriefCheck> {
    let ScoredReview { review, framework, outcome, .. } = source.now;
    let describe = |it: &Node| {
        outcome.questions.get(&it.id)?.option?;
        BriefCheck::counting(source.workspace, review, framework, it)
    };
    framework.questions().into_iter().filter_map(describe).collect()
}

pub(super) fn describe_basis(source: &BriefSource<'_>) -> Statement {
    let ScoredReview { review, outcome, .. } = source.now;
    let (earlier, checks): (Vec<_>, Vec<_>) = describe_checks(source)
        .into_iter()
        .partition(|it| review.earlier_check(&it.question).is_some());
    let [tested, documents] = [CheckMethod::Tested, CheckMethod::Document]
        .map(|method| checks.iter().filter(|it| it.method == method).count());
    let checkers: BTreeSet<String> = checks.into_iter().map(|it| it.by).collect();
    Statement::Basis {
        checkers: checkers.into_iter().collect(),
        tested,
        documents,
        earlier: earlier.len(),
        people: (!review.is_imported()).then_some(outcome.coverage.people),
        asked: source.workspace.count_asked(review).max(outcome.coverage.people),
        is_from_interviews: review.count_interview_answers().is_some_and(|(n, of)| n == of),
        counts: source.now.counts(),
    }
}

/// States that the result would be lower or undetermined without the lead's judgements, if it
/// would.
pub(super) fn describe_reliance(source: &BriefSource<'_>) -> Option<Statement> {
    let ScoredReview { review, framework, outcome, .. } = source.now;
    let without = source.workspace.result_without_judgements(review)?;
    let stated = headline::fill_headline(framework, outcome)?;
    let other = headline::fill_headline(framework, &without);
    if let Some(tier) = &outcome.tier {
        let lower = without.tier.as_ref().filter(|_| other.is_some());
        if lower.is_none_or(|it| it.rank < tier.rank) {
            return Some(Statement::RestsOnJudgements(lower.map(|it| it.name.clone())));
        }
    }
    // A headline that counts or scores can be raised within one tier.
    let score = |scored: &ReviewOutcome| scored.overall().and_then(|it| it.value.clone());
    let is_raised = other.is_none() || score(&without) < score(outcome);
    (!framework.has_tier_headline() && is_raised && other.as_ref() != Some(&stated))
        .then_some(Statement::RaisedByJudgements(other))
}

/// A question that the framework marks as indispensable.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Essential {
    pub question: NodeId,
    pub title: String,
    /// Whether it has the sufficient level; `None` without a rating.
    pub is_met: Option<bool>,
    /// Severity of its gap, if it is one.
    pub severity: Option<Severity>,
}

pub(super) fn list_essentials(
    now: ScoredReview<'_>,
    ranked: &[QuestionStanding<'_>],
) -> Vec<Essential> {
    if !now.outcome.rated_groups.is_empty() {
        return Vec::new();
    }
    let describe = |question: &Node| {
        let standing = find_standing(ranked, &question.id);
        Essential {
            question: question.id.clone(),
            title: now.framework.short_title(question).to_owned(),
            is_met: standing.map(|it| !it.is_gap()),
            severity: standing.filter(|it| it.is_gap()).and_then(QuestionStanding::severity),
        }
    };
    let questions = now.framework.questions().into_iter().filter(|it| it.essential);
    let mut essentials: Vec<_> = questions.map(describe).collect();
    essentials.sort_by_key(|it| {
        (Reverse(it.severity), it.is_met, now.framework.place_by_priority(&it.question))
    });
    essentials
}

/// Returns whether `question` applies as far as anyone has said, and `review` doesn't rate it.
pub(super) fn lacks_rating(review: &Review, framework: &Framework, question: &Node) -> bool {
    let Some((inputs, outcome)) = review.inputs.as_ref().zip(review.result.as_ref()) else {
        return false;
    };
    // A baseline other than the short form says what doesn't exist at a site.
    outcome.questions.get(&question.id).is_some_and(|it| it.value == QuestionValue::Blank)
        || inputs.left_out.contains(&question.id)
        || (review.is_short_form() && !inputs.asks(framework, question))
}

/// Names the important subjects without a rating, if the result has the top tier. They could have
/// ruled it out.
pub(super) fn name_unrated_beside_top(now: ScoredReview<'_>) -> Option<String> {
    let ScoredReview { framework, outcome, .. } = now;
    let is_top = outcome.tier.as_ref()?.rank + 1 == ladder::main_ladder(now)?.rungs.len();
    if !is_top || !framework.has_tier_headline() || !headline::has_result(now) {
        return None;
    }
    let mut questions = framework.questions();
    questions.retain(|it| {
        framework.priority(it) == Priority::Important && lacks_rating(now.review, framework, it)
    });
    questions.sort_by_key(|it| framework.place_by_priority(&it.id));
    let names: Vec<_> =
        questions.iter().map(|it| labels::subject_in_sentence(framework, it)).collect();
    (!names.is_empty()).then(|| tr!("brief-unrated-beside-top", names = name_some(&names)))
}

pub(super) fn describe_coverage(source: &BriefSource<'_>) -> Vec<Statement> {
    let now = source.now;
    let counts = now.counts();
    let mut statements = Vec::new();
    if now.review.is_imported() {
        statements.push(match now.review.settings.judged(&JudgementKey::Source) {
            Some(JudgementValue::Source { file, scale }) => Statement::Imported {
                file: Some(file.clone()),
                scale: scale.clone(),
                mean: source_numbers::describe_mean(now.framework, now.review),
            },
            Some(_) | None => Statement::Imported { file: None, scale: None, mean: None },
        });
    }
    if counts.rated < counts.total() {
        statements.push(Statement::Coverage(counts));
    }
    let left_out =
        now.framework.questions().into_iter().filter(|it| now.inputs.left_out.contains(&it.id));
    let titles: Vec<String> = left_out.map(|it| now.framework.short_title(it).to_owned()).collect();
    if !titles.is_empty() {
        statements.push(Statement::LeftOut(titles));
    }
    if !source.judgements.is_empty() {
        statements.push(Statement::Judgements(source.judgements.len()));
    }
    statements
}
