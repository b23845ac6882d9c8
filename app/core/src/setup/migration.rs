//! Texts about the move of an assessment to another version of its framework.

use muster_model::editions::{
    SkipReason,
    rule_changes::{RulePart, changed_rules},
};
use muster_scoring::framework::Framework;

use crate::text::i18n::tr;

/// Explains why an answer couldn't be migrated.
pub fn skip_reason(why: SkipReason) -> &'static str {
    match why {
        SkipReason::UnknownQuestion => tr!("new-review-aside-unknown"),
        SkipReason::NoAnswer => tr!("new-review-aside-unsaid"),
        SkipReason::QuestionRemoved => tr!("new-review-aside-gone"),
        SkipReason::DifferentAnswers => tr!("new-review-aside-differing"),
        SkipReason::NoOption => tr!("new-review-aside-no-option"),
    }
}

/// Returns the names of the scoring rules that differ between two versions.
pub fn changed_rule_names(before: &Framework, after: &Framework) -> Vec<&'static str> {
    changed_rules(before, after).into_iter().map(rule_part_label).collect()
}

fn rule_part_label(part: RulePart) -> &'static str {
    match part {
        RulePart::Scales => tr!("new-review-part-scales"),
        RulePart::Weights => tr!("new-review-part-weights"),
        RulePart::Respondents => tr!("new-review-part-respondents"),
        RulePart::Measures => tr!("new-review-part-measures"),
        RulePart::Ladders => tr!("new-review-part-ladders"),
        RulePart::Cadence => tr!("new-review-part-cadence"),
        RulePart::Baselines => tr!("new-review-part-baselines"),
    }
}
