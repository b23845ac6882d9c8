//! Section about the organisation beside others: barriers, featured open questions and published figures.

use muster_core::{
    brief::{BarrierText, PeerComparison},
    text::i18n::tr,
};

use super::{ReportFacts, cells, columns, table};
use crate::document::{Block, CellAlign, Table};

pub(super) fn compose_context(facts: &ReportFacts) -> Vec<Block> {
    let Some(brief) = &facts.brief else { return Vec::new() };
    let mut out = Vec::new();
    if !brief.barriers.is_empty() {
        out.push(Block::Heading(tr!("brief-barriers").to_owned()));
        out.push(Block::Table(barrier_table(&brief.barriers)));
    }
    for it in &brief.featured {
        out.push(Block::Heading(it.title.clone()));
        out.extend((!it.figure.is_empty()).then(|| Block::Text(it.figure.clone())));
        if !it.quotations.is_empty() {
            out.push(Block::Text(tr!("brief-quotes-are-ours").to_owned()));
            out.push(Block::List(it.quotations.clone()));
        }
    }
    if !brief.peers.is_empty() {
        let header = columns(&[
            (tr!("brief-subject"), 24, CellAlign::Start),
            (tr!("brief-our-rating"), 18, CellAlign::Start),
            (tr!("brief-others"), 62, CellAlign::Start),
        ]);
        let row = |it: &PeerComparison| {
            cells([
                it.subject.clone(),
                it.own.clone(),
                it.figures.first().cloned().unwrap_or_default(),
            ])
        };
        out.push(Block::Heading(tr!("brief-peers").to_owned()));
        out.push(table("", header, brief.peers.iter().map(row).collect()));
        let is_cited = |number: usize| {
            brief
                .peers
                .iter()
                .filter_map(|it| it.figures.first())
                .any(|it| it.ends_with(&format!("[{number}]")))
        };
        let sources = (1..)
            .zip(&brief.peer_sources)
            .filter(|&(number, _)| is_cited(number))
            .map(|(number, it)| format!("[{number}] {it}"));
        out.push(Block::Aside(sources.collect::<Vec<_>>().join(" · ")));
    }
    out
}

fn barrier_table(barriers: &[BarrierText]) -> Table {
    let columns = columns(&[
        (tr!("brief-barrier"), 22, CellAlign::Start),
        (tr!("brief-why-it-matters"), 38, CellAlign::Start),
        (tr!("brief-remedy"), 42, CellAlign::Start),
    ]);
    let row = |it: &BarrierText| cells([it.title.clone(), it.text.clone(), it.remedy.clone()]);
    Table { caption: String::new(), columns, rows: barriers.iter().map(row).collect() }
}
