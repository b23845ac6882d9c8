//! The table of a chapter: each subject with its level, the sentence of that level, its check and
//! its next step.

use std::{cmp::Reverse, collections::BTreeMap};

use muster_core::{
    brief::{Brief, DimensionRatings, QuestionRating, cause_label},
    finding::{BriefCheck, suggest_fix},
    plan::PlanFinding,
    text::{
        i18n::tr,
        labels::{self, join_filled},
    },
};
use muster_model::{
    content::{check::CheckState, finding::FindingState, retrospect::Cause},
    snapshot::findings::Shortfall,
};
use muster_scoring::answer::judgement::Severity;

use super::{describe_level, is_part_of};
use crate::{
    compose::{columns, compact_table, work::name_finding},
    document::{Block, CellAlign, DocumentCell, LineStyle},
    facts::{CountedValue, ReportFacts, ValueState},
};

/// Number of subjects above which only those that need a word have a row. The others are named.
const MAX_LISTED_IN_FULL: usize = 60;

/// All that is known about a subject.
struct Subject<'a> {
    facts: &'a ReportFacts,
    brief: &'a Brief,
    value: &'a CountedValue,
    /// `None` for a group that an imported file rates, or a question that was left out.
    rating: Option<&'a QuestionRating>,
}

/// Says how many subjects of `dimension` fall short, and how many have no rating; empty if only
/// groups were rated.
pub(super) fn count_subjects(facts: &ReportFacts, dimension: &DimensionRatings) -> String {
    if facts.review.rates_groups {
        return String::new();
    }
    let count = |state| values_of(facts, dimension).filter(|it| it.state == state).count();
    let gaps =
        facts.gaps.iter().filter(|it| is_part_of(facts, &it.question, &dimension.id)).count();
    let mut sentences = Vec::new();
    match (count(ValueState::Value), gaps) {
        (0, _) => {}
        (of, 0) => sentences.push(tr!("reports-no-gaps", of = of)),
        (of, n) => sentences.push(tr!("reports-gaps", n = n, of = of)),
    }
    let [unrated, excluded] = [ValueState::Blank, ValueState::NotApplicable].map(count);
    sentences.extend((unrated > 0).then(|| tr!("reports-unrated", n = unrated)));
    sentences.extend((excluded > 0).then(|| tr!("reports-excluded", n = excluded)));
    sentences.join(" ")
}

fn values_of<'a>(
    facts: &'a ReportFacts,
    dimension: &'a DimensionRatings,
) -> impl Iterator<Item = &'a CountedValue> {
    facts.values.iter().filter(|it| is_part_of(facts, &it.id, &dimension.id))
}

/// Composes one table for the subjects of `dimensions`, the worst gap first.
pub(super) fn compose_subjects(
    facts: &ReportFacts,
    brief: &Brief,
    dimensions: &[&DimensionRatings],
) -> Vec<Block> {
    let mut subjects = Vec::new();
    for dimension in dimensions {
        subjects.extend(values_of(facts, dimension).map(|value| {
            let rating = dimension.questions.iter().find(|it| it.question == value.id);
            Subject { facts, brief, value, rating }
        }));
    }
    let is_long = facts.values.len() > MAX_LISTED_IN_FULL;
    let others = subjects.extract_if(.., |it| is_long && !it.needs_row());
    let mut named: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for Subject { value, .. } in others {
        named
            .entry((Reverse(value.position), describe_level(value)))
            .or_default()
            .push(&value.subject);
    }
    subjects.sort_by_cached_key(|subject| {
        let place = facts.plan.shortfalls.iter().position(|it| it.question == subject.value.id);
        let is_unrated = subject.value.state != ValueState::Value;
        (Reverse(subject.severity()), place.unwrap_or(usize::MAX), is_unrated)
    });
    let header = columns(&[
        (tr!("reports-subject"), 33, CellAlign::Start),
        (tr!("reports-assessment"), 57, CellAlign::Start),
        (tr!("reports-severity"), 11, CellAlign::End),
    ]);
    let named = named.iter().map(|((_, level), all)| format!("{level}: {}", all.join("; ")));
    let table = compact_table(header, subjects.iter().map(Subject::cells).collect());
    table.into_iter().chain(named.map(Block::Aside)).collect()
}

impl Subject<'_> {
    fn needs_row(&self) -> bool {
        let id = &self.value.id;
        self.severity().is_some()
            || self.has_recovered()
            || !self.checks().is_empty()
            || !self.value.reason.is_empty()
            || self.brief.judgements.contains(id)
            || self.facts.review.rates_groups
    }

    /// Returns the finding that is still open or accepted.
    fn finding(&self) -> Option<&PlanFinding> {
        let mut findings = self.facts.plan.findings.iter();
        findings.find(|it| {
            it.finding.state != FindingState::Fixed && it.finding.questions.contains(&self.value.id)
        })
    }

    /// Returns the severity of its finding, which a person may have chosen, or else of its gap.
    fn severity(&self) -> Option<Severity> {
        let gap = if self.has_recovered() { self.remaining_gap() } else { self.rated_gap() };
        self.finding().map(|it| it.finding.severity).or(gap.map(|it| it.severity))
    }

    fn checks(&self) -> Vec<&BriefCheck> {
        self.facts.checks.iter().filter(|it| it.question == self.value.id).collect()
    }

    /// Returns whether it was fixed or passed a check after it was rated.
    fn has_recovered(&self) -> bool {
        self.brief.page.recovered.contains(&self.value.id)
    }

    fn rated_gap(&self) -> Option<&Shortfall> {
        self.facts.gaps.iter().find(|it| it.question == self.value.id)
    }

    /// Returns its gap of today, unless a finding covers that.
    fn remaining_gap(&self) -> Option<&Shortfall> {
        self.brief.page.gaps.all.iter().find(|it| it.question == self.value.id)
    }

    fn step_to_tier(&self) -> Option<&str> {
        let explanation = &self.brief.explanation;
        explanation.next_tier.as_ref()?;
        Some(&explanation.steps.iter().find(|it| it.question == self.value.id)?.fix)
    }

    fn cells(&self) -> Vec<DocumentCell> {
        let value = self.value;
        let level = value.position.map_or(LineStyle::Plain, LineStyle::Level);
        let subject = DocumentCell::default()
            .with(LineStyle::Strong, &value.subject)
            .with(level, self.name_level())
            .with(LineStyle::Muted, self.describe_change().unwrap_or_default())
            .with(LineStyle::Muted, value.remark);
        let checks = self.checks();
        let mut reasons = DocumentCell::new(self.choose_sentence());
        for check in &checks {
            let mut text = labels::with_full_stop(&check.describe());
            if check.state == CheckState::Withdrawn {
                text = tr!("reports-check-withdrawn", check = text);
            } else if check.is_later {
                text = tr!("reports-later-check", check = text, level = &check.level);
            } else if checks.iter().any(|it| !it.is_later && it.level != check.level) {
                text = tr!("reports-check-with-level", check = text, level = &check.level);
            }
            reasons = reasons
                .with(LineStyle::Plain, text)
                .with(LineStyle::Muted, check.evidence.join("; "));
        }
        let reasons =
            reasons.with(LineStyle::Advice, self.describe_next_step().unwrap_or_default());
        vec![subject, reasons, DocumentCell::of_severity(self.severity())]
    }

    /// Returns the one sentence on its rating: what a person wrote in its finding, or else what was
    /// agreed or reported. A check has its own words.
    fn choose_sentence(&self) -> String {
        let row = self.finding().filter(|it| it.finding.questions.first() == Some(&self.value.id));
        let written = row.map(|it| [&it.listed.observation, &it.listed.title]);
        match written.into_iter().flatten().find(|it| !it.is_empty()) {
            Some(text) if self.checks().is_empty() => labels::with_full_stop(text),
            Some(_) => String::new(),
            None if self.checks().iter().any(|it| it.is_later) => String::new(),
            None => self.rating.map_or_default(|it| it.sentence.clone()),
        }
    }

    /// Names the level, with its number if the score is made of such numbers. That may lie between
    /// two levels.
    fn name_level(&self) -> String {
        let name = describe_level(self.value);
        match self.rating.map_or("", |it| &it.rating) {
            number if name.is_empty() => number.to_owned(),
            number if number.is_empty() || name.contains(number) => name,
            number => format!("{name} ({number})"),
        }
    }

    /// Gives the earlier rating. Unless like is compared with like, the cause follows, if it is
    /// known.
    fn describe_change(&self) -> Option<String> {
        let moved = self.brief.moved.iter().find(|it| it.question == self.value.id)?;
        let was = labels::capitalize(&tr!("board-was", value = &moved.before));
        let is_unknown = moved.causes == cause_label(Cause::Source);
        let cause =
            if moved.is_better || moved.is_worse || is_unknown { "" } else { &moved.causes };
        Some(join_filled(&[&was, cause], " · "))
    }

    fn describe_next_step(&self) -> Option<String> {
        let Self { facts, brief, value, .. } = *self;
        if let Some(row) = self.finding() {
            let state = match row.work().find(|it| it.is_open()) {
                _ if row.finding.state == FindingState::Accepted => {
                    tr!("reports-risk-accepted").to_owned()
                }
                // Without advice, a suggestion only repeats the finding.
                Some(_) if row.suggestion.is_some() && row.finding.next_step.is_empty() => {
                    tr!("board-no-plan").to_owned()
                }
                Some(action) => tr!("reports-next", step = &action.title),
                None => tr!("plan-reported-done").to_owned(),
            };
            return Some(format!("{state} · {}", name_finding(row)));
        }
        let remaining = self.remaining_gap();
        let rated = self.rated_gap();
        let is_fixed = self.has_recovered()
            || (rated.is_some() && brief.finding_state(&value.id) == Some(FindingState::Fixed));
        if remaining.is_none() && is_fixed {
            return rated.map(|_| tr!("reports-fixed-later").to_owned());
        }
        let framework = &facts.full_framework;
        let step = match remaining.or(rated) {
            Some(gap) => suggest_fix(framework, framework.node(&value.id)?, &gap.level)?,
            None => self.step_to_tier()?.to_owned(),
        };
        Some(tr!("reports-next", step = step))
    }
}
