//! The framework and the settings of a review, as labels and values.

use muster_core::text::{i18n::tr, labels};

use super::{RecordFacts, pair};
use crate::{
    facts::{FrameworkFacts, ReviewFacts},
    record::{SettingFact, StatedSetting},
};

/// Returns the origin of the framework, and the conditions under which it was answered.
fn method_facts(
    framework: &FrameworkFacts,
    review: &ReviewFacts,
    secrecy: &str,
) -> Vec<(String, String)> {
    let title =
        tr!("reports-framework-version", title = &framework.title, version = &framework.version);
    let mut all = vec![
        pair(tr!("reports-framework"), &title),
        pair(tr!("reports-publisher"), &framework.publisher),
        pair(tr!("reports-licence"), &framework.licence),
        pair(tr!("reports-copyright"), &framework.copyright),
        pair(tr!("reports-source"), &framework.source),
        pair(tr!("reports-secrecy"), secrecy),
        pair(tr!("reports-fingerprint"), &review.fingerprint),
    ];
    all.retain(|(_, value)| !value.is_empty());
    all
}

/// Returns the same for the record, with titles, the facilitator's texts, hashes, dates and
/// settings.
pub(crate) fn recorded_method_facts(record: &RecordFacts) -> Vec<(String, String)> {
    let RecordFacts { assessment, framework, .. } = record;
    let review = &record.review.facts;
    let due = review.due.map_or_else(String::new, labels::format_day);
    let created = assessment.created.map_or_else(String::new, labels::format_day);
    let mut all = vec![
        pair(tr!("reports-title"), &assessment.title),
        pair(tr!("reports-scope"), &assessment.scope),
        pair(tr!("reports-review"), &review.title),
        pair(tr!("reports-as-of"), &labels::format_day(review.as_of)),
        pair(tr!("reports-plan-day"), &labels::format_day(record.plan_day)),
        pair(tr!("brief-prepared-by"), &review.prepared_by),
        pair(tr!("brief-marking"), &review.marking),
        pair(tr!("report-section-summary"), &record.summary),
    ];
    let strengths = record.questions.iter().filter_map(|it| it.strength.as_deref());
    all.extend(strengths.map(|it| pair(tr!("brief-strengths"), it)));
    all.extend(method_facts(framework, review, &record.review.secrecy_text));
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
