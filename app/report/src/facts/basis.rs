//! The basis of the ratings. It only counts: to name a question that one person answered would give
//! away their answer.

use muster_core::text::i18n::tr;
use muster_model::{content::retrospect::ImportedScores, snapshot::Review};
use muster_scoring::{
    advice::QuestionStanding,
    framework::{AgreedAnswerRule, CombineMethod, RespondentRules},
};

use crate::ReportSource;

/// Says how the ratings came about, and what they are measured against.
pub(super) fn describe_basis(source: ReportSource<'_>) -> Vec<String> {
    let review = source.review;
    let rated = review.ranked_questions(source.framework);
    let mut out = Vec::new();
    if !rated.is_empty() {
        if !review.is_imported() {
            out.extend(describe_combining(review, &source.framework.pack().respondents));
            out.extend(count_interviews(review));
            out.extend(count_single_answers(review, &rated));
        }
        let expected = if rated.iter().any(|it| it.target().is_some()) {
            tr!("reports-expected-by-target")
        } else {
            tr!("reports-expected-by-default")
        };
        out.push(expected.to_owned());
    }
    out.extend(describe_earlier_import(source));
    out
}

/// Names the statistic that makes one rating of several answers; `None` if that alone wouldn't
/// explain the ratings.
fn describe_combining(review: &Review, rules: &RespondentRules) -> Option<String> {
    let counts_all_alike = !rules.self_excluded;
    let decisions_count = rules.agreed == AgreedAnswerRule::Overrides;
    let has_several = review.result.as_ref()?.questions.values().any(|it| it.n > 1);
    let method = match rules.combine {
        CombineMethod::Median => tr!("reports-combining-median"),
        CombineMethod::Mean => tr!("reports-combining-mean"),
        CombineMethod::Min => tr!("reports-combining-min"),
        CombineMethod::Max => tr!("reports-combining-max"),
        CombineMethod::Mode => tr!("reports-combining-mode"),
    };
    (counts_all_alike && decisions_count && has_several)
        .then(|| tr!("reports-combining", method = method))
}

fn count_interviews(review: &Review) -> Option<String> {
    let (n, of) = review.count_interview_answers()?;
    Some(tr!("reports-from-interviews", n = n, of = of))
}

fn count_single_answers(review: &Review, rated: &[QuestionStanding<'_>]) -> Option<String> {
    let result = review.result.as_ref()?;
    let n = rated
        .iter()
        .filter(|it| review.check_of(&it.question.id).is_none())
        .filter_map(|it| result.questions.get(&it.question.id))
        .filter(|it| it.n == 1 && !it.how.is_agreed())
        .count();
    (n > 0).then(|| tr!("reports-from-one-person", n = n, of = rated.len()))
}

fn describe_earlier_import(source: ReportSource<'_>) -> Option<String> {
    let ReportSource { workspace, review, .. } = source;
    review.result.as_ref()?;
    let retrospect = workspace.retrospect(review)?;
    let title = &retrospect.previous.title;
    Some(match retrospect.imported? {
        ImportedScores::Groups => tr!("reports-earlier-groups", review = title),
        ImportedScores::Questions => tr!("reports-earlier-imported", review = title),
    })
}
