//! Sentences on how far a result deserves belief. Every surface shows the same ones.

use muster_base::exact::Exact;
use muster_model::snapshot::basis::EvidenceCounts;

use super::{ScoredReview, Statement, headline, ladder};
use crate::text::labels::format_figure;

/// Maximum number of sentences.
const MAX_DOUBTS: usize = 3;

/// Returns the weightiest doubts. Mere claims come last, but always keep their place.
pub(super) fn describe_firmness(now: ScoredReview<'_>) -> Vec<Statement> {
    let firmness = &*now.review.firmness;
    let of = now.counts().rated;
    let has_people = !now.review.is_imported();
    let mut doubts = Vec::new();
    if headline::has_result(now) && now.framework.has_tier_headline() {
        let narrow = firmness
            .margin
            .as_ref()
            .map(|it| Statement::NarrowMargin { n: it.changes.len(), tier: it.tier.name.clone() });
        doubts.extend(describe_missing(now));
        doubts.extend(narrow.or_else(|| describe_margin(now)));
        doubts.extend(
            (has_people && firmness.without_one_person.is_some())
                .then_some(Statement::OnePersonDecides),
        );
    }
    let (n, changed) = count_carried(now);
    if n > 0 {
        // Old ratings that people now contradict, or that make up most of the result, outweigh all
        // but the first doubt.
        let place = if changed > 0 || 2 * n > of { doubts.len().min(1) } else { doubts.len() };
        doubts.insert(place, Statement::CarriedOver { n, changed, of });
    }
    let evidence = EvidenceCounts::new(now.inputs, now.outcome);
    let claims = (has_people && evidence.is_mostly_claimed())
        .then_some(Statement::Claims { n: evidence.claimed, of });
    doubts.truncate(MAX_DOUBTS - usize::from(claims.is_some()));
    doubts.extend(claims);
    doubts
}

/// Says that missing answers could change the tier, if they can.
fn describe_missing(now: ScoredReview<'_>) -> Option<Statement> {
    let range = now.outcome.provisional.as_ref()?;
    let tier = now.outcome.tier.as_ref()?;
    let other = [&range.worst, &range.best].into_iter().flatten().find(|it| *it != tier)?;
    let n = now.counts().unanswered;
    (n > 0).then(|| Statement::MissingAnswers { n, tier: other.name.clone() })
}

/// Gives the distance of the score from the limit of its tier, if that is at most 0.3. Otherwise it
/// gives that from the next tier, if nothing else is missing for it.
fn describe_margin(now: ScoredReview<'_>) -> Option<Statement> {
    let format = headline::overall_format(now.framework, now.outcome)?;
    let score = format.rounded(now.outcome.overall()?.value.as_ref()?);
    let rank = now.outcome.tier.as_ref()?.rank;
    let near = Exact::whole(3).checked_div(&Exact::whole(10))?;
    if let Some((tier, limit)) = ladder::score_limit(now, rank)
        && score >= limit
        && &score - &limit <= near
    {
        let by = if score == limit { String::new() } else { format_figure(&(&score - &limit)) };
        return Some(Statement::AboveLimit { by, tier });
    }
    let (tier, limit) = ladder::score_limit(now, rank + 1)?;
    let by = &limit - &score;
    (score < limit && by <= near && ladder::lacks_one_condition(now))
        .then(|| Statement::BelowLimit { by: format_figure(&by), tier })
}

/// Counts the ratings that are earlier decisions or checks, and those of them whose answers have
/// changed.
fn count_carried(now: ScoredReview<'_>) -> (usize, usize) {
    let review = now.review;
    let mut n = 0;
    let mut changed = 0;
    for (id, it) in now.outcome.questions.iter().filter(|(_, outcome)| outcome.option.is_some()) {
        if review.check_of(id).is_some() {
            n += usize::from(review.earlier_check(id).is_some());
            changed += usize::from(review.contradicts_earlier_check(id));
        } else if it.how.is_agreed() && review.earlier_agreement(id).is_some() {
            n += 1;
        }
    }
    (n, changed)
}
