//! The section that puts the sites of one workspace side by side.

use muster_core::text::{i18n::tr, labels};

use super::{columns, table};
use crate::{
    document::{Block, CellAlign, DocumentCell},
    facts::ReportFacts,
};

/// Composes the figures of all sites, and then each one's headline and findings.
pub(super) fn compose_sites(facts: &ReportFacts) -> Vec<Block> {
    let Some(comparison) = &facts.sites else { return Vec::new() };
    let mut out = vec![Block::Text(tr!("sites-own-reviews").to_owned())];
    for rows in comparison.tables() {
        let Some((names, rows)) = rows.split_first() else { continue };
        let header: Vec<_> = names.iter().map(|it| (it.as_str(), 20, CellAlign::Start)).collect();
        let rows = rows.iter().map(|it| it.iter().map(DocumentCell::new).collect());
        out.push(table("", columns(&header), rows.collect()));
    }
    out.extend(comparison.left_out.clone().map(Block::Aside));
    for site in &comparison.sites {
        out.push(Block::Heading(site.name.clone()));
        out.push(Block::Text(format!("{}. {}", site.brief.headline, site.brief.lead())));
        let findings: Vec<_> = site
            .brief
            .open_findings()
            .map(|it| format!("{}: {}", labels::severity(it.severity), it.title))
            .collect();
        if !findings.is_empty() {
            out.push(Block::List(findings));
        }
    }
    out
}
