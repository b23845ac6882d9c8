//! Section with gaps and their advice.

use muster_core::{brief::GapAdvice, text::i18n::tr};

use super::{ReportFacts, cells, columns, table};
use crate::document::{Block, CellAlign, DocumentCell, ScalePosition};

/// Maximum number of gaps in a deliverable.
const MAX_GAPS: usize = 10;

/// Composes the most important gaps that no finding covers. Beside steps to the next tier, those are the gaps to targets.
pub(super) fn compose_gaps(facts: &ReportFacts) -> Vec<Block> {
    let Some(brief) = &facts.brief else { return Vec::new() };
    let mut gaps: Vec<&GapAdvice> = brief.gaps.iter().collect();
    let explanation = &brief.explanation;
    gaps.retain(|gap| {
        let is_step = explanation.steps.iter().any(|it| it.question == gap.question);
        !gap.target.is_empty() || (is_step && explanation.next_tier.is_none())
    });
    gaps.retain(|gap| !brief.findings.iter().any(|it| it.questions.contains(&gap.question)));
    let of = gaps.len();
    gaps.truncate(MAX_GAPS);
    let mut out: Vec<Block> = facts.later_targets.iter().cloned().map(Block::Text).collect();
    if !gaps.is_empty() {
        let header = [
            (tr!("brief-subject"), 28, CellAlign::Start),
            (tr!("reports-now"), 19, CellAlign::Start),
            (tr!("brief-next-step"), 56, CellAlign::Start),
        ];
        let row = |it: &GapAdvice| {
            let (index, count) = it.position;
            let now = DocumentCell {
                text: it.now.clone(),
                position: Some(ScalePosition { index, count }),
            };
            let mut row = vec![DocumentCell::new(&it.subject), now];
            row.extend(cells([describe_advice(it)]));
            row
        };
        out.push(Block::Text(tr!("reports-further-steps", n = gaps.len(), of = of)));
        out.push(table("", columns(&header), gaps.iter().copied().map(row).collect()));
    }
    out
}

/// Returns the advice for a gap, then its target and its actions, a line each.
fn describe_advice(it: &GapAdvice) -> String {
    let advice = if it.advice.is_empty() {
        tr!("brief-next-level-means", text = &it.next)
    } else {
        it.advice.clone()
    };
    let target =
        (!it.target.is_empty()).then(|| format!("{}: {}", tr!("reports-target"), it.target));
    [advice].into_iter().chain(target).chain(it.describe_actions()).collect::<Vec<_>>().join("\n")
}
