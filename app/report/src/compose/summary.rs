//! The page for the board, which is also the first page of the full report, and the section with all findings.

use muster_view::{
    charts::scores,
    review::brief::{Brief, BriefFinding, Roadmap},
    text::{i18n::tr, labels, sign_off::SignOffRowState},
};

use super::{ReportFacts, result::CHART_WIDTH};
use crate::document::{Block, FindingBlock, TextColumn};

/// Maximum number of findings, of periods, and of actions in a period. More don't fit on one page.
const MAX_LISTED: usize = 3;

/// Composes the page for the board.
pub(super) fn compose_summary(facts: &ReportFacts) -> Vec<Block> {
    if facts.review.hides_answers {
        return vec![Block::Note(explain_hidden_answers())];
    }
    let Some(brief) = &facts.brief else {
        return vec![Block::Note(tr!("reports-no-result").to_owned())];
    };
    let mut out = vec![Block::Headline(brief.headline.clone())];
    out.extend(Some(opening(brief)).filter(|it| !it.is_empty()).map(Block::Text));
    out.extend(
        brief.summary.is_outdated.then(|| Block::Note(tr!("brief-summary-outdated").to_owned())),
    );
    if let Some(sealed_notice) = &facts.pages.results.sealed_notice {
        out.push(Block::Note(format!("{}. {}", sealed_notice.headline, sealed_notice.sentence)));
    }
    if !facts.review.prepared_by.is_empty() {
        out.push(Block::Aside(tr!("brief-prepared-by-name", name = &facts.review.prepared_by)));
    }
    if !brief.scores.rows.is_empty() {
        out.push(Block::Chart(scores::draw_scores(&brief.scores.chart(), CHART_WIDTH)));
    }
    if !brief.findings.is_empty() {
        let first = brief.findings.iter().take(MAX_LISTED);
        out.push(Block::Heading(tr!("brief-findings").to_owned()));
        out.push(Block::Findings(first.map(finding_block).collect()));
        out.extend(describe_further_findings(brief).map(Block::Aside));
    }
    if !brief.roadmap.periods.is_empty() {
        out.push(Block::Heading(tr!("reports-what-we-do").to_owned()));
        out.push(Block::Columns(roadmap_columns(&brief.roadmap)));
    }
    out.extend(Some(closing_columns(facts, brief)).filter(|it| !it.is_empty()).map(Block::Columns));
    out
}

/// Names the findings that the page has no room for, or counts them if they are many.
fn describe_further_findings(brief: &Brief) -> Option<String> {
    let titles: Vec<&str> =
        brief.findings.iter().skip(MAX_LISTED).map(|it| it.title.trim_end_matches('.')).collect();
    match titles.len() {
        0 => None,
        1..=MAX_LISTED => Some(tr!("brief-further-findings", titles = titles.join("; "))),
        n => Some(tr!("brief-more-findings", n = n)),
    }
}

/// Returns the paragraph below the headline: the change since last time, the summary and the framework's reservation.
pub(crate) fn opening(brief: &Brief) -> String {
    let parts = [brief.change.as_str(), &brief.summary.text, &brief.note];
    parts.into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Returns the sentences on firmness, and those on answers that were accepted late or taken out.
pub(super) fn reservations(facts: &ReportFacts, brief: &Brief) -> Vec<String> {
    let remarks = facts.review.interventions.iter().map(|it| format!("{it}."));
    brief.firmness.iter().cloned().chain(remarks).collect()
}

/// Says how many people answered how many questions; `None` without a result.
pub(super) fn describe_basis(facts: &ReportFacts) -> Option<String> {
    let coverage = facts.result.as_ref()?.coverage;
    let basis = tr!(
        "brief-basis",
        n = coverage.people,
        answered = coverage.answered,
        of = coverage.applicable
    );
    Some(with_selection(facts, &basis))
}

/// Adds to a count of questions that they are only a part of the framework, if they are.
pub(super) fn with_selection(facts: &ReportFacts, count: &str) -> String {
    let selection = &facts.pages.results.selection;
    if selection.is_empty() { count.to_owned() } else { format!("{count} ({selection})") }
}

/// Says who signed, once all requested signatures are there.
pub(super) fn describe_signatures(facts: &ReportFacts) -> Option<String> {
    let signed = facts.sign_off.people.iter().filter(|it| it.state == SignOffRowState::Signed);
    let names: Vec<&str> = signed.map(|it| it.name.as_str()).filter(|it| !it.is_empty()).collect();
    facts.sign_off.complete.then(|| match names.len() {
        1..=MAX_LISTED => tr!("brief-signed-by", names = labels::join_names(&names)),
        _ => labels::lower_first(&facts.sign_off.headline),
    })
}

/// Returns the line at the bottom of the page: respondents, framework, signatures and fingerprint.
pub(super) fn basis_line(facts: &ReportFacts) -> String {
    let signed = describe_signatures(facts);
    let code = &facts.review.fingerprint;
    let fingerprint = (!code.is_empty()).then(|| tr!("brief-fingerprint", code = code));
    let parts = [describe_basis(facts), Some(facts.framework.title.clone()), signed, fingerprint];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

fn finding_block(it: &BriefFinding) -> FindingBlock {
    let next_step =
        (!it.next_step.is_empty()).then(|| tr!("brief-next-step-is", text = &it.next_step));
    FindingBlock {
        severity: it.severity,
        title: it.title.clone(),
        observation: it.observation.clone(),
        details: next_step.into_iter().collect(),
    }
}

/// Returns a column for each of the first periods, and one for the outlook. The last period takes in the later ones.
fn roadmap_columns(roadmap: &Roadmap) -> Vec<TextColumn> {
    let mut columns: Vec<TextColumn> = Vec::new();
    for period in &roadmap.periods {
        if let Some(last) = columns.get_mut(MAX_LISTED - 1) {
            tr!("brief-later").clone_into(&mut last.heading);
            last.lines.extend(period.actions.iter().cloned());
        } else {
            columns
                .push(TextColumn { heading: period.title.clone(), lines: period.actions.clone() });
        }
    }
    for TextColumn { lines, .. } in columns.iter_mut().filter(|it| it.lines.len() > MAX_LISTED) {
        let more = lines.split_off(MAX_LISTED - 1).len();
        lines.push(tr!("brief-more", n = more));
    }
    if !roadmap.outlook.is_empty() {
        let heading = tr!("brief-if-all-done").to_owned();
        columns.push(TextColumn { heading, lines: vec![roadmap.outlook.clone()] });
    }
    columns
}

fn closing_columns(facts: &ReportFacts, brief: &Brief) -> Vec<TextColumn> {
    let progress = Some(brief.roadmap.progress.clone()).filter(|it| !it.is_empty());
    let columns = [
        (tr!("brief-strengths"), brief.strengths.clone()),
        (tr!("brief-since"), progress.into_iter().collect()),
        (tr!("brief-firmness"), reservations(facts, brief)),
    ];
    let columns = columns
        .into_iter()
        .map(|(heading, lines)| TextColumn { heading: heading.to_owned(), lines });
    columns.filter(|it| !it.lines.is_empty()).collect()
}

/// Composes the section with every finding, the questions behind it and its actions.
pub(super) fn compose_findings(facts: &ReportFacts) -> Vec<Block> {
    let Some(brief) = &facts.brief else { return Vec::new() };
    let in_full = |it: &BriefFinding| {
        let mut block = finding_block(it);
        if !it.planned.is_empty() {
            block.details.push(tr!("brief-planned", names = it.planned.join("; ")));
        }
        if !it.subjects.is_empty() {
            block.details.push(tr!("brief-based-on", names = it.subjects.join("; ")));
        }
        block
    };
    let findings: Vec<FindingBlock> = brief.findings.iter().map(in_full).collect();
    let findings = (!findings.is_empty()).then_some(Block::Findings(findings));
    findings.into_iter().chain(brief.conflicts.iter().cloned().map(Block::Note)).collect()
}

/// Explains that answers are hidden until the reveal.
pub(super) fn explain_hidden_answers() -> String {
    tr!("reports-answers-hidden").to_owned()
}
