//! The basis of the assessment: who took part, what was examined, the lead's judgements, the method
//! and the signatures.

use muster_core::{
    brief::{Brief, Statement, Topic, to_lines},
    finding::{BriefCheck, method_label},
    text::{
        i18n::tr,
        labels::{self, join_filled},
    },
};

use super::{ReportFacts, pair, review_facts, sign_off::compose_sign_off};
use crate::{document::Block, facts::FrameworkFacts};

pub(super) fn compose_basis(facts: &ReportFacts) -> Vec<Block> {
    let mut rows = review_facts(facts, &facts.review.later_changes);
    rows.push(pair(tr!("reports-participants"), &describe_participants(facts)));
    if let Some(brief) = &facts.brief {
        rows.extend(describe_grounds(facts, brief));
    }
    let method = [facts.basis.as_slice(), facts.later_targets.as_slice()].concat().join(" ");
    rows.push(pair(
        tr!("reports-method-label"),
        &join_filled(&[&method, tr!("reports-method")], " "),
    ));
    let FrameworkFacts { publisher, copyright, licence, source, .. } = &facts.framework;
    let owner = if copyright.is_empty() { publisher } else { copyright };
    rows.push(pair(tr!("reports-secrecy"), &facts.review.secrecy_text));
    rows.push(pair(
        tr!("reports-framework-credit"),
        &join_filled(&[owner, licence, source], " · "),
    ));
    rows.retain(|(_, value)| !value.is_empty());
    let mut out = vec![Block::Facts(rows)];
    let signatures = compose_sign_off(facts);
    if !signatures.is_empty() {
        out.push(Block::Heading(tr!("report-section-sign-off").to_owned()));
        out.extend(signatures);
    }
    out
}

/// Lists the names with their job titles, and counts the irregularities that the record names.
fn describe_participants(facts: &ReportFacts) -> String {
    let names = facts.participants.iter().map(|it| join_filled(&[&it.name, &it.job_title], ", "));
    let mut lines = vec![names.collect::<Vec<_>>().join("; ")];
    lines.extend(facts.review.imported.then(|| tr!("reports-imported").to_owned()));
    lines.extend(facts.irregularities.iter().cloned());
    lines.retain(|it| !it.is_empty());
    lines.join("\n")
}

/// Says what the ratings rest on, how reliable the result is, and why it has changed.
fn describe_grounds(facts: &ReportFacts, brief: &Brief) -> [(String, String); 5] {
    let name_check = |check: &BriefCheck| {
        let day = labels::format_day(check.date);
        format!("{} ({}, {day})", check.subject, labels::lower_first(method_label(check.method)))
    };
    let mut checks: Vec<_> = facts.checks.iter().map(name_check).collect();
    checks.dedup();
    let examined =
        if checks.is_empty() { tr!("board-checked-none").to_owned() } else { checks.join("; ") };
    let judged = facts.values.iter().filter(|it| brief.judgements.contains(&it.id));
    let judged: Vec<&str> = judged.map(|it| it.subject.as_str()).collect();
    // Other rows have the counts and the judgements.
    let coverage = brief
        .on(Topic::Coverage)
        .filter(|it| !matches!(it, Statement::Coverage(_) | Statement::Judgements(_)));
    let is_slight = brief.moved.iter().any(|it| !it.is_better && !it.is_worse);
    let named = if is_slight { tr!("reports-named-changes") } else { "" };
    let since = join_filled(&[&brief.say(&[Topic::Change, Topic::Cause]), named], " ");
    [
        pair(tr!("reports-examined"), &examined),
        pair(tr!("reports-rating-judged"), &judged.join("; ")),
        pair(tr!("reports-limits"), &to_lines(coverage).join(" ")),
        pair(tr!("brief-firmness"), &brief.say(&[Topic::Doubt])),
        pair(tr!("brief-since"), &since),
    ]
}
