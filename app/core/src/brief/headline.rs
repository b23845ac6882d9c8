//! The headline of a result, with all that qualifies it.

use std::collections::BTreeMap;

use muster_model::snapshot::{
    Review, Workspace,
    basis::{QuestionCounts, deciding_essentials},
};
use muster_scoring::{
    framework::{Framework, HeadlineField},
    score::{QuestionValue, ReviewOutcome, ScoringInputs, score_review},
};

use super::{ScoredReview, Statement, scores::ScoreFormat};
use crate::text::{
    i18n::{current_locale, tr},
    labels,
};

/// States the result of `review` in the framework's own way, without a full stop; empty if it has
/// none here.
pub fn describe_headline(workspace: &Workspace, review: &Review) -> String {
    ScoredReview::new(workspace, review).map_or_default(|it| qualified_headline(it).to_string())
}

/// States the result that `inputs` would have; `None` if too little is rated.
pub fn preview_headline(framework: &Framework, inputs: &ScoringInputs) -> Option<String> {
    fill_headline(framework, &score_review(framework, inputs))
}

/// Returns whether enough questions are rated for the headline to state a result.
pub(super) fn has_result(now: ScoredReview<'_>) -> bool {
    fill_headline(now.framework, now.outcome).is_some()
}

/// Returns the headline with its values; `None` if there is no result to state.
pub(super) fn fill_headline(framework: &Framework, outcome: &ReviewOutcome) -> Option<String> {
    let fill = |text: String, field: HeadlineField| {
        if !text.contains(field.placeholder()) {
            return Some(text);
        }
        Some(text.replace(field.placeholder(), &field_value(framework, outcome, field)?))
    };
    let template = template(framework, outcome)
        .filter(|_| QuestionCounts::new(framework, outcome).suffices(framework))?;
    HeadlineField::ALL.into_iter().try_fold(template, fill)
}

pub(super) fn qualified_headline(now: ScoredReview<'_>) -> Statement {
    let counts = now.counts();
    let Some(result) = fill_headline(now.framework, now.outcome) else {
        let essentials = deciding_essentials(now.framework, now.outcome);
        if essentials.is_empty() {
            return Statement::NoResult(counts);
        }
        let titles = essentials.into_iter().map(|it| now.framework.short_title(it).to_owned());
        return Statement::UnratedEssentials(titles.collect());
    };
    // A headline that counts hides every question that doesn't apply. For others, the footnote
    // counts them.
    let hides_some =
        has_field(now, HeadlineField::Applicable) || 4 * counts.not_applicable >= counts.asked();
    Statement::Headline {
        result,
        is_estimate: now.review.is_short_form()
            || counts.unanswered.max(now.inputs.left_out.len()) > counts.rated + counts.in_groups,
        not_applicable: if hides_some { counts.not_applicable } else { 0 },
    }
}

/// Returns whether the headline has `field`.
pub(super) fn has_field(now: ScoredReview<'_>, field: HeadlineField) -> bool {
    template(now.framework, now.outcome).is_some_and(|it| it.contains(field.placeholder()))
}

/// Returns the declared headline. Without one, it states the tier, else the overall score, else the
/// dimensions' tiers.
fn template(framework: &Framework, outcome: &ReviewOutcome) -> Option<String> {
    let [tier, score, max, _, _, levels] = HeadlineField::ALL.map(HeadlineField::placeholder);
    // A framework's own sentence may count questions, of which scores for groups say nothing.
    let has_own = outcome.rated_groups.is_empty()
        || (framework.has_tier_headline() && outcome.tier.is_some());
    if has_own && let Some(headline) = &framework.pack().headline {
        let text = framework.localized(&headline.text);
        // The levels are a clause in the user's language, which can't continue a sentence in
        // another one.
        let is_mixed =
            text.contains(levels) && !headline.text.contains_key(current_locale().code());
        return Some(if is_mixed {
            tr!("brief-headline-levels", levels = levels)
        } else {
            text.to_owned()
        });
    }
    if has_own && framework.has_tier_headline() {
        return Some(tr!("brief-headline-tier", tier = tier));
    }
    match overall_format(framework, outcome) {
        Some(format) if format.is_percent() => Some(tr!("brief-headline-percent", score = score)),
        Some(_) if outcome.overall()?.range.is_none() => {
            Some(tr!("brief-headline-number", score = score))
        }
        Some(_) => Some(tr!("brief-headline-score", score = score, max = max)),
        None => describe_levels(outcome).map(|_| tr!("brief-headline-levels", levels = levels)),
    }
}

pub(super) fn overall_format<'a>(
    framework: &Framework,
    outcome: &'a ReviewOutcome,
) -> Option<ScoreFormat<'a>> {
    outcome.overall().map(|it| ScoreFormat::new(framework, &it.measure, it.range.as_ref()))
}

fn field_value(
    framework: &Framework,
    outcome: &ReviewOutcome,
    field: HeadlineField,
) -> Option<String> {
    match field {
        HeadlineField::Tier => Some(outcome.tier.as_ref()?.name.clone()),
        HeadlineField::Score => {
            Some(overall_format(framework, outcome)?.number(outcome.overall()?.value.as_ref()?))
        }
        HeadlineField::Max => Some(labels::format_figure(&outcome.overall()?.range.as_ref()?.1)),
        HeadlineField::Met => {
            let values = outcome.questions.values().map(|it| &it.value);
            let met =
                values.filter(|it| matches!(it, QuestionValue::Value { met: Some(true), .. }));
            Some(met.count().to_string())
        }
        HeadlineField::Applicable => Some(outcome.coverage.applicable.to_string()),
        HeadlineField::Levels => describe_levels(outcome),
    }
}

/// Counts the dimensions on each rung, the highest first: “3 are at MIL2, 4 at MIL1 and 3 at MIL0”.
fn describe_levels(outcome: &ReviewOutcome) -> Option<String> {
    let mut counts: BTreeMap<(usize, &str), usize> = BTreeMap::new();
    for tier in outcome.dimensions.iter().filter_map(|it| it.tier.as_ref()) {
        *counts.entry((tier.rank, &tier.name)).or_default() += 1;
    }
    let mut counts = counts.into_iter().rev().map(|((_, tier), n)| (tier, n));
    let (tier, n) = counts.next()?;
    let mut parts = vec![tr!("brief-levels-first", n = n, tier = tier)];
    parts.extend(counts.map(|(tier, n)| tr!("brief-levels-next", n = n, tier = tier)));
    Some(labels::join_names(&parts.iter().map(String::as_str).collect::<Vec<_>>()))
}
