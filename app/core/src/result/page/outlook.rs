//! The line below the headline: how far the plan goes towards the next tier.

use std::cmp::Reverse;

use muster_model::content::finding::FindingState;
use muster_scoring::{
    advice::find_standing,
    answer::judgement::Severity,
    framework::{Framework, Node, Priority},
};

use super::PageSource;
use crate::{
    brief::{Statement, Step, lacks_rating, name_some},
    text::{
        i18n::tr,
        labels::{self, join_filled, with_full_stop},
    },
};

/// Writes the line. A facilitator's summary replaces all of it but the remarks that qualify the
/// tier.
pub(super) fn write_outlook(source: &PageSource<'_>) -> String {
    let brief = source.brief;
    let forgotten = name_forgotten_gaps(source).unwrap_or_default();
    let doubt = doubt_about_rise(source).map_or_default(ToString::to_string);
    let remarks =
        join_filled(&[&doubt, &brief.new_rule, &brief.unrated_beside_top, &forgotten], " ");
    let Some(framework) = source.framework.filter(|_| brief.has_result()) else { return remarks };
    if !brief.summary.is_empty() {
        return join_filled(&[&describe_needed_score(source).unwrap_or_default(), &remarks], " ");
    }
    join_filled(&[&describe_distance(source, framework).unwrap_or_default(), &remarks], " ")
}

/// Returns the remark on missing answers, if the tier is higher than last time and they could take
/// that back.
pub(super) fn doubt_about_rise<'a>(source: &PageSource<'a>) -> Option<&'a Statement> {
    let brief = source.brief;
    let Statement::TierChange { before, .. } = brief.change.first()? else { return None };
    let rank = |name: &String| brief.overall.tiers.iter().position(|(it, _)| it == name);
    let is_lower = |name: &String| rank(name) < brief.overall.rank;
    let could_lower =
        |it: &&Statement| matches!(it, Statement::MissingAnswers { tier, .. } if is_lower(tier));
    brief.firmness.iter().find(could_lower).filter(|_| is_lower(before))
}

/// Names what holds back a tier that the score would reach; empty if nothing does.
pub(super) fn describe_held_back(source: &PageSource<'_>) -> String {
    let brief = source.brief;
    let held_back = &brief.explanation.held_back;
    match brief.missed_tier.as_ref().filter(|_| are_steps_current(source)) {
        None => String::new(),
        // The steps follow, and name that tier.
        Some(_) if brief.summary.is_empty() => with_full_stop(held_back),
        Some(tier) => tr!("brief-not-reached", tier = tier, held_back = held_back),
    }
}

/// Names the subjects that were critical or high gaps when they were last rated, and now have
/// neither a rating nor a finding. Silence would pass for progress.
fn name_forgotten_gaps(source: &PageSource<'_>) -> Option<String> {
    let PageSource { workspace, review, .. } = *source;
    let framework = source.framework.filter(|_| source.brief.has_result())?;
    let mut unrated = framework.questions();
    unrated.retain(|question| {
        framework.priority(question) != Priority::Ordinary
            && lacks_rating(review, framework, question)
            && source.findings.iter().all(|it| !it.questions.contains(&question.id))
    });
    let was_serious = |question: &Node| {
        let earlier = workspace.last_rated_in(review, &question.id)?;
        let standings = earlier.standings_for_findings(workspace.framework_of(earlier)?);
        find_standing(&standings, &question.id)?.severity().filter(|it| *it >= Severity::High)
    };
    let mut gaps: Vec<_> =
        unrated.into_iter().filter_map(|it| Some((was_serious(it)?, it))).collect();
    gaps.sort_by_key(|(severity, it)| (Reverse(*severity), framework.place_by_priority(&it.id)));
    let names: Vec<String> =
        gaps.into_iter().map(|(_, it)| labels::subject_in_sentence(framework, it)).collect();
    (!names.is_empty()).then(|| tr!("board-unrated-again", names = name_some(&names)))
}

/// After a fix or a retest, only the next review can tell how far the next tier is.
fn are_steps_current(source: &PageSource<'_>) -> bool {
    let is_outdated = |step: &Step| {
        source.is_fixed_since(&step.question) || source.gap_found_since(&step.question).is_some()
    };
    !source.brief.explanation.steps.iter().any(is_outdated)
}

/// States the score that the next tier needs, if the headline has a lower one and the chart shows
/// no tiers.
fn describe_needed_score(source: &PageSource<'_>) -> Option<String> {
    let overall = &source.brief.overall;
    let (tier, limit) = overall.next_limit()?;
    if !overall.is_in_headline || !source.brief.scores.bands.is_empty() {
        return None;
    }
    let (low, high) = overall.range.as_ref()?;
    let [score, low, high] = [limit, low, high].map(labels::format_figure);
    Some(tr!("board-score-needed", tier = tier, score = score, low = low, high = high))
}

fn describe_distance(source: &PageSource<'_>, framework: &Framework) -> Option<String> {
    let explanation = &source.brief.explanation;
    let next = explanation.next_tier.as_ref()?;
    let tier = if framework.has_tier_headline() {
        next.clone()
    } else {
        tr!("board-tier-everywhere", tier = next)
    };
    let steps = &explanation.steps;
    // A check that has failed since may add steps that only the next review can count.
    if steps.iter().any(|it| source.gap_found_since(&it.question).is_some()) {
        return None;
    }
    let done = steps.iter().filter(|it| source.is_fixed_since(&it.question)).count();
    let n = steps
        .iter()
        .filter(|it| source.is_fixed_since(&it.question) || is_planned(source, it))
        .count();
    if n > 0 {
        let covered =
            tr!("board-plan-covers", n = n, of = steps.len(), rest = steps.len() - n, tier = tier);
        let done = (done > 0).then(|| tr!("board-plan-covers-done", n = done));
        return Some(join_filled(&[&covered, &done.unwrap_or_default()], " "));
    }
    let first = framework.node(&steps.first()?.question)?;
    let first = labels::subject_in_sentence(framework, first);
    Some(tr!("board-steps-reach", n = steps.len(), tier = tier, first = first))
}

/// Returns whether a person has planned work on the subject of `step`.
fn is_planned(source: &PageSource<'_>, step: &Step) -> bool {
    let plan = source.plan;
    let mut open = plan.findings_in(FindingState::Open);
    let mut others = plan.other_actions.iter().filter(|it| it.is_open());
    open.any(|it| it.has_plan() && it.finding.questions.contains(&step.question))
        || others.any(|it| it.node.as_ref() == Some(&step.question))
}
