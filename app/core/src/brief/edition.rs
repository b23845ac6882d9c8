//! The effect of a new edition on the tier.

use muster_model::content::retrospect::Cause;

use super::{BriefSource, headline};
use crate::{setup::defaults, text::i18n::tr};

/// Returns a sentence if the tier has moved because this review took the next edition of a shipped
/// framework.
pub(super) fn describe_new_rule(source: &BriefSource<'_>) -> Option<String> {
    let before = source.before.as_ref().filter(|_| headline::has_result(source.now))?;
    let previous = source.workspace.review_before(source.now.review)?;
    let earlier = source.workspace.framework_of(previous)?;
    let is_shipped = defaults::newer_edition(earlier).is_some();
    let has_moved = before.has_other_edition && before.causes.of_tier.contains(&Cause::Rules);
    (is_shipped && has_moved)
        .then(|| tr!("brief-conditions-changed", last = source.previous_title()))
}
