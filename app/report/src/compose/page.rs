//! The board summary, which is also the report's summary.

use muster_core::{
    brief::Brief,
    result::version::ReportStanding,
    text::{day::format_near_day, i18n::tr, labels},
};

use super::{ReportFacts, join_filled, status_notice};
use crate::page::{PageFrame, PrintedPage};

/// Maximum number of signers that are named.
pub(super) const MAX_SIGNERS: usize = 3;

pub(super) fn compose_page(facts: &ReportFacts) -> PrintedPage {
    let sealed = facts.seal_notice.as_ref().map_or("", |it| &it.headline);
    let recalculation = facts.brief.as_ref().map_or_default(Brief::recalculation);
    let subject = if facts.assessment.scope.is_empty() {
        &facts.assessment.title
    } else {
        &facts.assessment.scope
    };
    let day = facts.name_version().unwrap_or_else(|| labels::format_day(facts.plan.day));
    let frame = PageFrame {
        head: [
            join_filled(&[&facts.workspace, subject], " · "),
            join_filled(&[&facts.review.marking, &day], " · "),
        ],
        notice: join_filled(
            &[&status_notice(facts).unwrap_or_default(), sealed, &recalculation],
            " · ",
        ),
        signature: join_filled(
            &[&facts.framework.title, &describe_signatures(facts), &facts.review.fingerprint],
            " · ",
        ),
    };
    match &facts.brief {
        Some(brief) => PrintedPage::new(brief, frame),
        None => PrintedPage {
            frame,
            title: tr!("board-no-result").to_owned(),
            summary: explain_missing_result(facts).to_owned(),
            ..PrintedPage::default()
        },
    }
}

pub(super) fn explain_missing_result(facts: &ReportFacts) -> &'static str {
    if facts.review.hides_answers {
        tr!("reports-answers-hidden")
    } else {
        tr!("reports-no-result")
    }
}

/// Names the author, the signers once all have signed, the day of a correction, and what an update
/// leaves unsigned.
pub(super) fn describe_signatures(facts: &ReportFacts) -> String {
    let author = &facts.review.prepared_by;
    let names = facts.sign_off.names();
    let prepared = (!author.is_empty() && !names.contains(&author.as_str()))
        .then(|| tr!("brief-prepared-by-name", name = author));
    let joined = labels::join_names(&names);
    let is_update = facts.standing == ReportStanding::Update;
    let signers = match names.len() {
        0 => None,
        1..=MAX_SIGNERS => Some(if is_update {
            let day = facts.signed_on.map_or_default(|it| format_near_day(it, facts.plan.day));
            tr!("board-ratings-signed-by", day = day, names = joined)
        } else {
            tr!("board-signed-by", names = joined)
        }),
        _ => Some(facts.sign_off.headline.clone()),
    };
    let corrected = facts
        .review
        .corrected_on
        .map(|it| tr!("board-corrected", day = format_near_day(it, facts.plan.day)));
    let renamed = facts.review.changed_titles.iter().cloned();
    [prepared, signers, corrected, is_update.then(|| tr!("board-list-unsigned").to_owned())]
        .into_iter()
        .flatten()
        .chain(renamed)
        .collect::<Vec<_>>()
        .join(" · ")
}
