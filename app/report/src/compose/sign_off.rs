//! Section about signatures.

use muster_core::{
    result::sign_off::SignOffRowState,
    text::{i18n::tr, labels},
};

use super::{ReportFacts, cells, columns, table};
use crate::document::{Block, CellAlign};

fn header() -> [(&'static str, u8, CellAlign); 3] {
    [
        (tr!("reports-who"), 22, CellAlign::Start),
        (tr!("reports-signature"), 40, CellAlign::Start),
        (tr!("reports-fingerprint"), 28, CellAlign::Start),
    ]
}

/// Composes the signatures of a deliverable.
pub(super) fn compose_sign_off(facts: &ReportFacts) -> Vec<Block> {
    let sign_off = &facts.sign_off;
    let mut out: Vec<Block> =
        facts.review.origin.iter().map(|it| Block::Text(format!("{it}."))).collect();
    if !sign_off.people.is_empty() {
        let rows = sign_off
            .people
            .iter()
            .map(|it| cells([&it.name, &it.text, &it.fingerprint].map(String::clone)));
        out.push(table(&sign_off.headline, columns(&header()), rows.collect()));
    }
    out.extend(
        facts.name_update().map(|it| Block::Text(format!("{it}. {}.", tr!("board-list-unsigned")))),
    );
    out.extend(signature_lines(facts));
    out
}

/// Returns lines for the signatures that are missing.
fn signature_lines(facts: &ReportFacts) -> Vec<Block> {
    let fingerprint = &facts.review.fingerprint;
    let sign_off = &facts.sign_off;
    if fingerprint.is_empty() || sign_off.complete {
        return Vec::new();
    }
    let day = labels::format_day(facts.review.as_of);
    let seen = Block::Text(tr!("reports-result-seen", day = day, code = fingerprint));

    let unsigned: Vec<String> = sign_off
        .people
        .iter()
        .filter(|it| it.state == SignOffRowState::Asked)
        .map(|it| it.name.clone())
        .collect();
    let default_lines =
        || [tr!("reports-approved-by"), tr!("labels-role-facilitator")].map(str::to_owned).to_vec();
    vec![seen, Block::Signatures(if unsigned.is_empty() { default_lines() } else { unsigned })]
}
