//! The effect of a new edition on the tier.

use muster_model::content::retrospect::Cause;

use super::{BriefSource, change, headline};
use crate::{setup::defaults, text::i18n::tr};

/// Returns a sentence if the tier has moved because this review took the next edition of a shipped
/// framework.
pub(super) fn describe_new_rule(source: &BriefSource<'_>) -> Option<String> {
    let before = source.before.as_ref().filter(|_| headline::has_result(source.now))?;
    let previous = source.workspace.compared_review(source.now.review)?;
    let earlier = source.workspace.framework_of(previous)?;
    let is_shipped = defaults::newer_edition(earlier).is_some();
    let has_moved = before.has_other_edition && before.causes.of_tier.contains(&Cause::Rules);
    if !is_shipped || !has_moved {
        return None;
    }
    // The headline claims no change, but its readers remember the last tier.
    let tier = change::tier_name(source.now.framework, before.previous.tier.as_ref()?);
    Some(tr!("brief-conditions-changed", last = source.previous_title(), tier = tier))
}
