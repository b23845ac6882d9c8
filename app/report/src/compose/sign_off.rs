//! Section about signatures.

use muster_view::text::{i18n::tr, labels, sign_off::SignOffRowState};

use super::{ReportFacts, cells, columns, name_or_role, table};
use crate::{
    document::{Block, CellAlign},
    facts::ApprovalFacts,
};

/// Composes the section about signatures: those given, changes since, and lines for those that are missing.
pub(super) fn compose_sign_off(facts: &ReportFacts) -> Vec<Block> {
    let fingerprint = &facts.review.fingerprint;
    let sign_off = &facts.sign_off;
    if fingerprint.is_empty() && sign_off.people.is_empty() {
        return Vec::new();
    }
    let mut out: Vec<Block> = sign_off.guest_note.iter().cloned().map(Block::Text).collect();
    if !sign_off.people.is_empty() {
        let header = columns(&[
            (tr!("reports-who"), 22, CellAlign::Start),
            (tr!("reports-signature"), 40, CellAlign::Start),
            (tr!("reports-fingerprint"), 22, CellAlign::Start),
            (tr!("reports-note"), 24, CellAlign::Start),
        ]);
        let row = |it: &ApprovalFacts| {
            cells([
                name_or_role(&it.name).to_owned(),
                it.text.clone(),
                it.fingerprint.clone(),
                it.note.clone(),
            ])
        };
        let rows = sign_off.people.iter().map(row).collect();
        out.push(table(&sign_off.headline, header, rows));
        let mut changes: Vec<String> =
            sign_off.people.iter().flat_map(|it| it.changes.clone()).collect();
        changes.sort();
        changes.dedup();
        if !changes.is_empty() {
            out.push(Block::Heading(tr!("reports-changed-since").to_owned()));
            out.push(Block::List(changes));
        }
    }
    if fingerprint.is_empty() || sign_off.complete {
        return out;
    }
    let tier = facts.result.as_ref().and_then(|it| it.tier.as_ref());
    let tier = tier.map_or_else(|| tr!("reports-no-tier").to_owned(), |it| it.name.clone());
    let day = labels::format_day(facts.review.as_of);
    out.push(Block::Text(tr!("reports-result-seen", tier = tier, day = day, code = fingerprint)));

    let unsigned: Vec<String> = sign_off
        .people
        .iter()
        .filter(|it| it.state == SignOffRowState::Asked && !it.name.is_empty())
        .map(|it| it.name.clone())
        .collect();
    let default_lines =
        || [tr!("reports-approved-by"), tr!("words-role-facilitator")].map(str::to_owned).to_vec();
    out.push(Block::Signatures(if unsigned.is_empty() { default_lines() } else { unsigned }));
    out
}
