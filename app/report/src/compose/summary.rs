//! Summary on one page for the management board: tier, reason, three gaps, three actions and the trend.

use muster_view::{review::results::ReviewResult, text::i18n::tr};

use super::{ReportFacts, actions, pair, result};
use crate::document::{Block, ScalePosition, TierBlock};

/// Maximum number of gaps, actions and steps.
const MAX_LISTED: usize = 3;

/// Composes the summary.
pub(super) fn compose_summary(facts: &ReportFacts) -> Vec<Block> {
    if facts.review.hides_answers {
        return vec![Block::Note(explain_hidden_answers())];
    }
    let Some(result) = &facts.pages.results.result else {
        return vec![Block::Note(tr!("reports-no-result").to_owned())];
    };
    let mut out = vec![Block::Tier(tier_block(result))];
    if let Some(sealed_notice) = &facts.pages.results.sealed_notice {
        out.push(Block::Note(format!("{}. {}", sealed_notice.headline, sealed_notice.sentence)));
    }
    if let Some(tier_range) = &result.tier_range {
        out.push(Block::Note(format!("{tier_range}.")));
    }
    out.push(Block::Facts(vec![
        pair(tr!("reports-coverage"), &result.coverage),
        pair(tr!("reports-reason"), &result::explain_tier(facts)),
    ]));
    out.extend(result::dimension_bars(facts));
    let gaps = result::gap_lines(facts, MAX_LISTED);
    if !gaps.is_empty() {
        out.push(Block::Heading(result::gaps_heading(facts).to_owned()));
        out.push(Block::List(gaps));
    }
    let planned = actions::list_open_actions(facts, MAX_LISTED);
    let steps = result::step_lines(facts, MAX_LISTED);
    if !planned.is_empty() {
        out.push(Block::Heading(tr!("reports-what-we-do").to_owned()));
        out.push(Block::List(planned));
    } else if !steps.is_empty() {
        out.push(Block::Heading(tr!("reports-what-lifts").to_owned()));
        out.push(Block::List(steps));
    }
    if facts.trend.len() > 1 {
        out.push(Block::Heading(tr!("reports-trend").to_owned()));
        out.push(result::trend_chart(facts));
    }
    out
}

/// Explains that answers are hidden until the reveal.
pub(super) fn explain_hidden_answers() -> String {
    tr!("reports-answers-hidden").to_owned()
}

fn tier_block(result: &ReviewResult) -> TierBlock {
    let explanation = result.sentence.clone();
    match &result.tier {
        Some(it) => {
            let position = ScalePosition { index: it.rank, count: it.tiers };
            TierBlock { name: it.name.clone(), position: Some(position), explanation }
        }
        None => TierBlock {
            name: tr!("reports-not-determined").to_owned(),
            position: None,
            explanation,
        },
    }
}
