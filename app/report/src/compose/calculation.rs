//! Tables with the conditions of each tier and the rule of each figure.

use std::collections::BTreeSet;

use muster_core::{
    brief::{Figure, TierRules, holds_label},
    text::i18n::tr,
};

use super::{ReportFacts, cells, columns, table};
use crate::document::{Block, CellAlign, DocumentCell};

/// Composes both tables with their headings, if the report states a result.
pub(super) fn compose_calculation(facts: &ReportFacts) -> Vec<Block> {
    let mut out = Vec::new();
    let Some(brief) = &facts.brief else { return out };
    if !brief.has_result() {
        return out;
    }
    let shows_tiers = facts.full_framework.has_tier_headline()
        || brief.scores.rows.iter().any(|it| !it.tier.is_empty());
    if shows_tiers && !facts.review.rates_groups {
        out.push(Block::Heading(tr!("reports-conditions").to_owned()));
        // A ladder has the same conditions for every part of the framework.
        let mut listed = BTreeSet::new();
        let ladders = brief.calculation.ladders.iter().filter(|it| listed.insert(&it.ladder));
        out.extend(ladders.map(condition_table));
    }
    if !brief.calculation.measures.is_empty() {
        out.push(Block::Heading(tr!("reports-figures").to_owned()));
        out.push(figure_table(&brief.calculation.measures));
    }
    out
}

/// Lists the conditions of `ladder`. For the whole result, it also says which are met.
fn condition_table(ladder: &TierRules) -> Block {
    let is_overall = ladder.node.is_none();
    let mut header = columns(&[
        (tr!("reports-tier"), 24, CellAlign::Start),
        (tr!("reports-condition"), 60, CellAlign::Start),
    ]);
    if is_overall {
        header.extend(columns(&[(tr!("reports-state"), 16, CellAlign::Start)]));
    }
    let mut rows = Vec::new();
    for rung in &ladder.rungs {
        for condition in &rung.conditions {
            let mut row = cells([rung.name.clone(), condition.text.clone()]);
            row.extend(is_overall.then(|| DocumentCell::new(holds_label(condition.holds))));
            rows.push(row);
        }
    }
    table(&ladder.title, header, rows)
}

fn figure_table(figures: &[Figure]) -> Block {
    let header = columns(&[
        (tr!("reports-figure"), 38, CellAlign::Start),
        (tr!("reports-rule"), 50, CellAlign::Start),
        (tr!("reports-value"), 12, CellAlign::End),
    ]);
    let row = |it: &Figure| {
        let value = if it.value.is_some() { it.text.as_str() } else { "–" };
        cells([it.title.clone(), it.rule.clone(), value.to_owned()])
    };
    table("", header, figures.iter().map(row).collect())
}
