//! Section about the calculation of the figures: the framework, its settings and rules.

use muster_view::text::{i18n::tr, labels};

use super::{RecordFacts, ReportFacts, cells, columns, pair, table};
use crate::{
    document::{Block, CellAlign},
    record::{SettingFact, StatedSetting},
};

/// Composes the section of a deliverable.
pub(super) fn compose_method(facts: &ReportFacts) -> Vec<Block> {
    let mut out = Vec::new();
    out.extend((!facts.basis.is_empty()).then(|| Block::List(facts.basis.clone())));
    out.push(Block::Facts(method_facts(facts, &facts.review.secrecy_text)));
    out.push(Block::Text(tr!("reports-method").to_owned()));
    out
}

/// Returns the origin of the framework, and the conditions under which it was answered.
pub(crate) fn method_facts(facts: &ReportFacts, secrecy: &str) -> Vec<(String, String)> {
    let framework = &facts.framework;
    let title =
        tr!("reports-framework-version", title = &framework.title, version = &framework.version);
    let mut all = vec![
        pair(tr!("reports-framework"), &title),
        pair(tr!("reports-publisher"), &framework.publisher),
        pair(tr!("reports-licence"), &framework.licence),
        pair(tr!("reports-copyright"), &framework.copyright),
        pair(tr!("reports-source"), &framework.source),
        pair(tr!("reports-secrecy"), secrecy),
        pair(tr!("reports-fingerprint"), &facts.review.fingerprint),
    ];
    all.retain(|(_, value)| !value.is_empty());
    all
}

/// Returns the same for the record, with hashes, dates and settings.
pub(crate) fn recorded_method_facts(record: &RecordFacts) -> Vec<(String, String)> {
    let ReportFacts { assessment, framework, review, .. } = &record.report;
    let due = review.due.map_or_else(String::new, labels::format_day);
    let created = assessment.created.map_or_else(String::new, labels::format_day);
    let mut all = method_facts(&record.report, &record.review.secrecy_text);
    all.extend([
        pair(tr!("reports-inputs-hash"), &review.inputs_hash),
        pair(tr!("reports-framework-hash"), &format!("{} ({})", framework.hash, framework.id)),
        pair(tr!("reports-assessment-created"), &created),
        pair(tr!("reports-opened"), &labels::format_day(review.opened)),
        pair(tr!("reports-due"), &due),
        pair(tr!("reports-state"), labels::review_state(review.state)),
    ]);
    let settings = record.settings.baselines.iter().chain(&record.settings.numbers);
    all.extend(settings.map(|it| pair(&it.title, &describe_setting(it))));
    all.retain(|(_, value)| !value.is_empty());
    all
}

/// Composes the section of the record, with the targets and the rule behind each figure.
pub(super) fn recorded_method(record: &RecordFacts) -> Vec<Block> {
    let mut out = vec![Block::Facts(recorded_method_facts(record))];
    out.extend(target_table(record));
    out.push(Block::Text(tr!("reports-method").to_owned()));
    let Some(result) = &record.report.results_page.result else { return out };
    out.extend((!result.rungs.is_empty()).then(|| super::result::rule_table(&result.rungs)));
    let header = columns(&[
        (tr!("reports-figure"), 34, CellAlign::Start),
        (tr!("reports-value"), 12, CellAlign::End),
        (tr!("reports-rule"), 50, CellAlign::Start),
    ]);
    let row = |it: &muster_view::review::results::FigureTrace| {
        let left_out = tr!("reports-left-out", n = it.excluded.len());
        let rule = if it.excluded.is_empty() {
            it.rule.clone()
        } else {
            format!("{}; {left_out}", it.rule)
        };
        cells([it.title.clone(), it.value.clone(), rule])
    };
    out.push(table(tr!("reports-figures"), header, result.figures.iter().map(row).collect()));
    out
}

/// Returns the targets as they were set, each with its author; `None` if there are none.
fn target_table(record: &RecordFacts) -> Option<Block> {
    let header = columns(&[
        (tr!("reports-where"), 60, CellAlign::Start),
        (tr!("reports-target"), 40, CellAlign::Start),
    ]);
    let rows: Vec<_> = record
        .settings
        .targets
        .iter()
        .map(|it| cells([it.title.clone(), describe_setting(it)]))
        .collect();
    (!rows.is_empty()).then(|| table(tr!("reports-targets"), header, rows))
}

/// Describes a setting, with any conflicting values that other members set concurrently.
fn describe_setting(setting: &SettingFact) -> String {
    let describe = |it: &StatedSetting| match it.by.as_str() {
        "" => it.text.clone(),
        by => tr!("reports-set-by", value = &it.text, name = by),
    };
    let mut out = describe(&setting.current);
    for other in &setting.conflicting_values {
        out = tr!("reports-set-too", one = out, other = describe(other));
    }
    out
}
