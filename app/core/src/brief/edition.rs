//! The effect on the tier of the edition in which the essentials began to count.

use muster_model::content::retrospect::Cause;
use muster_scoring::score::score_review;

use super::{BriefSource, ScoredReview, headline};
use crate::{setup::defaults, text::i18n::tr};

/// Returns a sentence if the tier rests on the old rule, or has moved because of the new one.
pub(super) fn describe_new_rule(source: &BriefSource<'_>) -> Option<String> {
    if !headline::has_result(source.now) {
        return None;
    }
    describe_next_edition(source.now).or_else(|| describe_previous_edition(source))
}

fn describe_next_edition(now: ScoredReview<'_>) -> Option<String> {
    let newer = defaults::newer_edition(now.framework)?;
    let tier = score_review(&newer, now.inputs).tier?;
    let is_lower = tier.rank < now.outcome.tier.as_ref()?.rank;
    is_lower.then(|| tr!("brief-essentials-will-count", tier = &tier.name))
}

fn describe_previous_edition(source: &BriefSource<'_>) -> Option<String> {
    let before = source.before.as_ref()?;
    let previous = source.workspace.review_before(source.now.review)?;
    let newer = defaults::newer_edition(source.workspace.framework_of(previous)?)?;
    let has_moved = before.has_other_edition && before.causes.of_tier.contains(&Cause::Rules);
    (has_moved && newer.hash() == source.now.framework.hash())
        .then(|| tr!("brief-essentials-count-now", last = source.previous_title()))
}
