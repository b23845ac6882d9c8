//! The remarks that depend on the plan or its day: the line below the headline, and the footnote.

use std::cmp::Reverse;

use muster_model::content::finding::FindingState;
use muster_scoring::{
    advice::find_standing,
    answer::judgement::Severity,
    framework::{Node, Priority},
};
use muster_system::local_time;

use super::PageSource;
use crate::{
    brief::{
        Brief, Statement, Step, Topic, describe_withdrawn_comparison, examination::lacks_rating,
        name_some, statement::join_counts,
    },
    text::{
        day::format_month,
        i18n::tr,
        labels::{self, join_filled},
    },
};

pub(super) fn describe_outlook_and_basis(source: &PageSource<'_>) -> Vec<(Topic, Statement)> {
    let PageSource { workspace, review, brief, plan, .. } = *source;
    // A facilitator's summary replaces the steps. A chart with tiers shows the score that is needed.
    let outlook = match brief.summary.as_str() {
        _ if brief.on(Topic::Clauses).next().is_some() => None,
        "" => describe_distance(source),
        _ => brief.overall.describe_next_limit().filter(|_| brief.scores.bands.is_empty()),
    };
    let of_rise = doubt_about_rise(brief);
    // A later check may have found just what the doubt is about.
    let is_current =
        plan.shortfalls.iter().all(|it| source.gap_found_since(&it.question).is_none());
    let of_tier = brief.on(Topic::Doubt).find(|it| {
        is_current
            && matches!(it, Statement::MissingAnswers { .. } | Statement::NarrowMargin { .. })
    });
    // Beside a score in the headline, the tier is only a status.
    let of_tier = of_tier.filter(|_| !brief.overall.is_in_headline);
    let all = [
        Topic::HeldBack.of(describe_held_back(source)),
        Topic::Outlook.of(outlook.filter(|_| brief.has_result())),
        of_rise.map(|it| (Topic::RiseInDoubt, it.clone())),
        Topic::Forgotten.of(name_forgotten_gaps(source).filter(|_| brief.has_result())),
        Topic::Extent.of(describe_extent(source)),
        Topic::Uncompared.of(name_uncompared(source)),
        of_tier.filter(|_| of_tier != of_rise).map(|it| (Topic::TierInDoubt, it.clone())),
        Topic::WithdrawnComparison.of(describe_withdrawn_comparison(workspace, review)),
    ];
    all.into_iter().flatten().collect()
}

/// Returns the remark on missing answers, if the tier is higher than last time and they could take
/// that back.
fn doubt_about_rise(brief: &Brief) -> Option<&Statement> {
    let Statement::TierChange { before, .. } = brief.on(Topic::Change).next()? else { return None };
    let rank = |name: &String| brief.overall.tiers.iter().position(|(it, _)| it == name);
    let is_lower = |name: &String| rank(name) < brief.overall.rank;
    let could_lower =
        |it: &&Statement| matches!(it, Statement::MissingAnswers { tier, .. } if is_lower(tier));
    brief.on(Topic::Doubt).find(could_lower).filter(|_| is_lower(before))
}

fn describe_held_back(source: &PageSource<'_>) -> Option<String> {
    let Brief { summary, explanation, .. } = source.brief;
    // After a fix or a retest, only the next review can tell how far the next tier is.
    let is_outdated = |step: &Step| {
        source.is_fixed_since(&step.question) || source.gap_found_since(&step.question).is_some()
    };
    let missed = source.brief.on(Topic::NotReached).next();
    let missed = missed.filter(|_| !explanation.steps.iter().any(is_outdated))?;
    // Without a summary the steps follow, and name that tier.
    Some(if summary.is_empty() { explanation.held_back.clone() } else { missed.to_string() })
}

/// Names the subjects that were critical or high gaps when they were last rated, and now have
/// neither a rating nor a finding. Silence would pass for progress.
fn name_forgotten_gaps(source: &PageSource<'_>) -> Option<String> {
    let PageSource { workspace, review, framework, .. } = *source;
    let mut unrated = framework.questions();
    unrated.retain(|question| {
        framework.priority(question) != Priority::Ordinary
            && lacks_rating(review, framework, question)
            && source.brief.findings().all(|it| !it.questions.contains(&question.id))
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

fn describe_distance(source: &PageSource<'_>) -> Option<String> {
    let (framework, explanation) = (source.framework, &source.brief.explanation);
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

fn describe_extent(source: &PageSource<'_>) -> Option<String> {
    let PageSource { review, brief, plan, .. } = *source;
    let Statement::Basis { earlier, people, asked, counts, .. } = brief.basis else { return None };
    let month = format_month(local_time::judged_on(review), plan.day);
    let n = counts.rated + counts.in_groups;
    let rated = match people {
        None if counts.in_groups > 0 => tr!("board-rated-groups", month = month),
        None => tr!("board-rated-imported", n = n, month = month),
        Some(0) => tr!("board-rated", n = n, month = month),
        Some(people) => {
            let asked = if asked > people { asked } else { 0 };
            tr!("board-rated-by", people = people, asked = asked, n = n, month = month)
        }
    };
    let unrated = join_counts([
        (counts.not_applicable, tr!("brief-n-not-applicable", n = counts.not_applicable)),
        (counts.unanswered, tr!("board-n-unanswered", n = counts.unanswered)),
        (counts.left_out, tr!("brief-n-left-out", n = counts.left_out)),
    ]);
    let questions = review.result.as_ref()?.questions.iter().filter(|(_, it)| it.option.is_some());
    let n = questions.filter(|(id, _)| asked > 1 && review.is_answered_by_lead_alone(id)).count();
    let alone = join_counts([(n, tr!("board-lead-alone", n = n))]);
    let checked = match (brief.checks.len(), earlier) {
        (0, _) => tr!("board-checked-none").to_owned(),
        (n, 0) => tr!("board-checked", n = n),
        (n, earlier) if n == earlier => tr!("board-checked-before", n = n),
        (n, earlier) => tr!("board-checked-earlier", n = n, earlier = earlier),
    };
    let extent = format!("{}.", join_filled(&[&rated, &unrated], "; "));
    Some(join_filled(&[&extent, &alone, &checked], " "))
}

fn name_uncompared(source: &PageSource<'_>) -> Option<String> {
    let rows = source.brief.scores.rows.iter().filter(|it| it.is_rise_borrowed);
    let titles: Vec<&str> = rows.map(|it| it.title.as_str()).collect();
    titles.first()?;
    let (names, last) = (name_some(&titles), source.previous_name());
    let retrospect = source.workspace.retrospect(source.review);
    Some(if retrospect.is_some_and(|it| it.causes.other_people > 0) {
        tr!("board-not-compared-people", last = last, names = names)
    } else {
        tr!("board-not-compared", last = last, names = names)
    })
}
