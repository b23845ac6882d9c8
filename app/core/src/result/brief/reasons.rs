//! Reasons for a tier as sentences: why it is reached, and what the next one needs.

use muster_base::{exact::Exact, ids::NodeId};
use muster_scoring::{
    advice::gaps,
    framework::{Framework, HeadlineField},
    score::{
        ConditionOutcome, LadderOutcome, RungOutcome,
        explanation::{Clause, ConditionText, FigureBound},
    },
};

use super::{ScoredReview, headline, list_some};
use crate::text::{
    explain,
    i18n::tr,
    labels::{self, capitalize},
};

/// Maximum number of questions that a reason names.
const MAX_NAMED: usize = 5;

/// Returns the name of the tier with `rank`, and the overall score that it needs.
pub(super) fn score_limit(now: ScoredReview<'_>, rank: usize) -> Option<(String, Exact)> {
    let (rung, overall) = (main_ladder(now)?.rungs.get(rank)?, now.outcome.overall()?);
    rung.conditions.iter().find_map(|it| {
        let ConditionText::Figure { title, min: Some(FigureBound::Number(min)), .. } = &it.text
        else {
            return None;
        };
        (*title == overall.title).then(|| (rung.name.clone(), min.clone()))
    })
}

/// Returns whether the next tier is held back by a single condition.
pub(super) fn lacks_one_condition(now: ScoredReview<'_>) -> bool {
    main_ladder(now).and_then(next_rung).is_some_and(|it| unmet(it).count() == 1)
}

/// Says why the next tier isn't reached or decided, if the score would make a reader expect it.
pub(super) fn describe_held_back(now: ScoredReview<'_>) -> Option<String> {
    let ladder = main_ladder(now).filter(|_| now.framework.has_tier_headline());
    let next = next_rung(ladder?)?;
    if headline::has_result(now) {
        // A condition that can't be judged yet holds nothing back.
        let mut failing = next.clone();
        failing.conditions.retain(|it| it.holds.is_some());
        let is_held_back = next.holds == Some(false) && is_score_enough(&failing);
        return is_held_back.then(|| describe_next(now.framework, &failing));
    }
    let [only] = unmet(next).collect::<Vec<_>>()[..] else { return None };
    let is_open = only.holds.is_none() && now.counts().in_groups == 0;
    (is_open && matches!(only.text, ConditionText::Essentials(_)))
        .then(|| tr!("brief-why-tier-open", reasons = describe_unmet(now.framework, only)))
}

/// Returns whether `rung` lacks only evidence or essentials, or has its overall score and is held back by single
/// dimensions.
fn is_score_enough(rung: &RungOutcome) -> bool {
    let has_score =
        rung.conditions.iter().any(|it| matches!(it.text, ConditionText::Figure { .. }));
    unmet(rung).all(|it| {
        matches!(it.text, ConditionText::Evidence { .. } | ConditionText::Essentials(_))
            || (has_score && !places_below(it).is_empty())
    })
}

pub(super) fn main_ladder(now: ScoredReview<'_>) -> Option<&LadderOutcome> {
    now.outcome.ladders.iter().find(|it| it.node.is_none())
}

fn next_rung(ladder: &LadderOutcome) -> Option<&RungOutcome> {
    ladder.rungs.iter().find(|it| Some(&it.id) == ladder.stopped_by.as_ref())
}

fn unmet(rung: &RungOutcome) -> impl Iterator<Item = &ConditionOutcome> {
    rung.conditions.iter().filter(|it| it.holds != Some(true))
}

fn describe_next(framework: &Framework, rung: &RungOutcome) -> String {
    let reasons = unmet(rung).map(|it| describe_unmet(framework, it)).collect::<Vec<_>>().join(" ");
    tr!("brief-why-not-reached", tier = &rung.name, reasons = reasons)
}

pub(super) fn describe_reasons(now: ScoredReview<'_>) -> Vec<String> {
    if !headline::has_result(now) {
        return Vec::new();
    }
    if headline::has_field(now, HeadlineField::Levels) {
        return describe_next_levels(now);
    }
    let ladder = main_ladder(now).filter(|_| now.framework.has_tier_headline());
    let Some((ladder, tier)) = ladder.zip(now.outcome.tier.as_ref()) else { return Vec::new() };
    let mut sentences = Vec::new();
    let reached = ladder.rungs.get(tier.rank).map(|it| &it.conditions).into_iter().flatten();
    // A signed tier may have conditions that today's rules find unmet.
    let holding = reached.filter(|it| it.holds == Some(true));
    let met: Vec<String> = holding.filter_map(|it| describe_met(now.framework, it)).collect();
    if !met.is_empty() {
        sentences.push(tr!("brief-why-reached", tier = &tier.name, reasons = met.join(" ")));
    }
    sentences.extend(next_rung(ladder).map(|it| describe_next(now.framework, it)));
    sentences
}

/// Says for each dimension which questions block its next level.
fn describe_next_levels(now: ScoredReview<'_>) -> Vec<String> {
    let ScoredReview { framework, inputs, outcome, .. } = now;
    let next_rungs = gaps::find_next_rungs(framework, inputs, outcome);
    let describe = |it: &gaps::NextRung| {
        let title = framework.short_title(framework.node(it.node.as_ref()?)?);
        let (n, names) = (it.questions.len(), name_questions(framework, &it.questions));
        (n > 0)
            .then(|| tr!("brief-why-blocked", title = title, tier = &it.name, n = n, names = names))
    };
    next_rungs.iter().filter_map(describe).collect()
}

fn name_questions(framework: &Framework, ids: &[NodeId]) -> String {
    let nodes = ids.iter().filter_map(|it| framework.node(it));
    let titles: Vec<_> = nodes.map(|it| framework.short_title(it)).collect();
    list_some(&titles, "; ", MAX_NAMED)
}

/// Describes a condition that holds, if its figures tell a reader something.
fn describe_met(framework: &Framework, it: &ConditionOutcome) -> Option<String> {
    if let ConditionText::Figure { title, min: Some(FigureBound::Number(min)), below: None } =
        &it.text
    {
        return Some(tr!(
            "brief-why-enough",
            title = capitalize(title),
            min = labels::format_figure(min)
        ));
    }
    if let ConditionText::Essentials(min) = &it.text {
        return Some(tr!("brief-why-essentials-met", min = labels::format_figure(min)));
    }
    let ConditionText::Everywhere { min, except, .. } = &it.text else { return None };
    let (min, below) = (labels::format_figure(min), titles_below(framework, it));
    Some(if below.is_empty() {
        tr!("brief-why-none-below", min = min)
    } else {
        let names = labels::join_names(&below);
        tr!("brief-why-excused", names = names, n = below.len(), min = min, except = *except)
    })
}

fn describe_unmet(framework: &Framework, it: &ConditionOutcome) -> String {
    let below = titles_below(framework, it);
    let (n, names) = (below.len(), labels::join_names(&below));
    let met = it
        .detail
        .0
        .iter()
        .find_map(|it| if let Clause::Met { n, of } = it { Some((*n, *of)) } else { None });
    match (&it.text, met) {
        (ConditionText::Figure { title, min: Some(FigureBound::Number(min)), below: None }, _)
            if it.value.is_some() =>
        {
            tr!("brief-why-too-low", title = capitalize(title), min = labels::format_figure(min))
        }
        (ConditionText::Everywhere { min, except, .. }, _) if n > 0 => {
            let min = labels::format_figure(min);
            tr!("brief-why-below", names = names, n = n, min = min, except = *except)
        }
        (ConditionText::Essentials(min), _) if n > 0 => {
            let names = list_some(&below, "; ", MAX_NAMED);
            tr!(
                "brief-why-essentials-below",
                names = names,
                n = n,
                min = labels::format_figure(min)
            )
        }
        (ConditionText::Essentials(_), _) => {
            let unrated = unanswered(it);
            let names = list_some(unrated, "; ", MAX_NAMED);
            tr!("brief-why-essentials-unrated", names = names, n = unrated.len())
        }
        (ConditionText::RungEverywhere { rung, .. }, _) if n > 0 => {
            tr!("brief-why-below", names = names, n = n, min = rung, except = 0)
        }
        (ConditionText::Evidence { kind, at_least, days }, _) => {
            let question = framework.questions().into_iter().find(|it| {
                it.evidence.as_ref().is_some_and(|it| {
                    labels::evidence_kind(&it.kind) == labels::evidence_kind(kind)
                })
            });
            let place = question.map(|it| labels::question_label(framework, &it.id));
            tr!(
                "brief-why-evidence",
                place = place.as_deref().unwrap_or(tr!("brief-why-any-question")),
                kind = labels::evidence_kind(kind),
                n = *at_least,
                days = *days
            )
        }
        (ConditionText::UnmetLimit { .. }, _) => tr!("brief-why-not-deferrable").to_owned(),
        (ConditionText::Share { .. }, Some((met, of))) => tr!("brief-why-share", n = met, of = of),
        (text, _) => tr!("brief-why-needs", condition = explain::describe_condition(text)),
    }
}

/// Returns the names of the questions whose answers a condition waits for.
fn unanswered(condition: &ConditionOutcome) -> &[String] {
    match condition.detail.0.first() {
        Some(Clause::NotAnswered(names)) => &names.first,
        Some(_) | None => &[],
    }
}

/// Returns the short titles of the dimensions or groups that are below the limit of a condition.
pub(super) fn titles_below<'a>(framework: &'a Framework, it: &'a ConditionOutcome) -> Vec<&'a str> {
    let nodes = framework.nodes();
    let title = |place: &'a str| {
        let node = nodes.iter().find(|it| it.reference == place || it.id.as_str() == place);
        node.map_or(place, |it| framework.short_title(it))
    };
    places_below(it).into_iter().map(title).collect()
}

/// Returns the same as scoring names them, which may be by reference.
fn places_below(it: &ConditionOutcome) -> Vec<&str> {
    let lists =
        it.detail.0.iter().filter_map(|it| {
            if let Clause::Below { places, .. } = it { Some(places) } else { None }
        });
    lists.flatten().map(|it| it.0.as_str()).collect()
}
