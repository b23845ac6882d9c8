//! Recomputes the figures of every kind of sentence from the ledger.

use std::{cmp::Ordering, collections::BTreeSet};

use muster_base::{
    exact::Exact,
    ids::{MemberId, NodeId},
};
use muster_core::brief::{Statement, Topic, Trend};
use muster_scoring::score::QuestionValue;
use muster_scoring::{
    answer::judgement::CheckMethod,
    framework::{Condition, ConditionLimit, RulePlace},
};

use crate::{
    ledger::{Round, Said},
    series::{FACILITATOR, FILE},
};

/// Number of kinds of [`Statement`] that a series can have. It never changes its edition or
/// workspace.
pub(crate) const KINDS: usize = 22;

/// Reads the number with which a printed figure begins.
pub(crate) fn number(text: &str) -> Exact {
    text.split_whitespace()
        .next()
        .unwrap()
        .replace('−', "-")
        .trim_start_matches(['+', '±'])
        .parse()
        .unwrap()
}

/// Returns whether `text` is `value`, rounded down to at most one decimal place.
pub(crate) fn shows(text: &str, value: Option<&Exact>) -> bool {
    count_decimals(text) <= 1
        && value.is_some_and(|it| {
            it.rounded_down(count_decimals(text).try_into().unwrap()) == number(text)
        })
}

fn count_decimals(text: &str) -> usize {
    text.split_whitespace().next().unwrap().split('.').nth(1).map_or(0, str::len)
}

/// Returns the name of the variant.
pub(crate) fn kind_of(statement: &impl std::fmt::Debug) -> String {
    format!("{statement:?}").chars().take_while(char::is_ascii_alphabetic).collect()
}

/// Checks every sentence of a review's brief, and returns their kinds.
pub(crate) fn check_all(now: &Round, before: Option<&Round>) -> BTreeSet<String> {
    let brief = &now.brief;
    let topics = [Topic::Reliance, Topic::Change, Topic::Coverage, Topic::Cause, Topic::Doubt];
    let mut kinds = BTreeSet::new();
    let remarks = topics.into_iter().flat_map(|it| brief.on(it));
    for statement in remarks.chain([&brief.headline, &brief.basis]) {
        assert!(is_true(statement, now, before), "law 4: {statement} {statement:?}");
        kinds.insert(kind_of(statement));
    }
    for moved in &brief.moved {
        assert!(
            is_level_of(&moved.before, before.unwrap(), &moved.question)
                && is_level_of(&moved.after, now, &moved.question),
            "law 2: {moved:?}"
        );
        assert!(
            !moved.is_worse
                || now.ratings[&moved.question] < before.unwrap().ratings[&moved.question],
            "law 2: {moved:?}"
        );
    }
    for row in &brief.scores.rows {
        let score = |round: &Round| {
            round.outcome.dimensions.iter().find(|it| it.id == row.id)?.score.clone()
        };
        assert_eq!(row.values[..2], [score(now), before.and_then(score)]);
    }
    assert_eq!(brief.trend.len(), now.ledger.round + 1);
    assert!(before.is_none_or(|before| brief.trend.starts_with(&before.brief.trend)));
    kinds
}

#[expect(clippy::too_many_lines, reason = "one arm for each kind")]
fn is_true(statement: &Statement, now: &Round, before: Option<&Round>) -> bool {
    let ledger = &now.ledger;
    let counts = now.counts();
    let count = |is_counted: &dyn Fn(&NodeId) -> bool| {
        now.ratings.keys().filter(|it| is_counted(it)).count()
    };
    let tier = now.outcome.tier.as_ref();
    let is_previous = |title: &str| title == format!("R{}", before.unwrap().ledger.round);
    match statement {
        Statement::Headline { result, is_estimate, not_applicable } => {
            let may_hide = !result.contains(&format!("of {} ", now.outcome.coverage.applicable))
                && 4 * counts.not_applicable < counts.asked();
            *is_estimate
                == (ledger.baselines.iter().any(|it| it.as_str() == "short")
                    || counts.unanswered.max(ledger.left_out.len()) > counts.rated)
                && (*not_applicable == counts.not_applicable || (may_hide && *not_applicable == 0))
                && (!ledger.framework.has_tier_headline()
                    || (result.contains(&tier.unwrap().name) && 4 * counts.rated > counts.asked()))
        }
        Statement::NoResult(it) | Statement::Coverage(it) => *it == counts && it.rated < it.total(),
        Statement::UnratedEssentials(titles) => {
            let questions = ledger.framework.questions().into_iter();
            let unrated = questions.filter(|it| {
                it.essential && now.outcome.questions[&it.id].value == QuestionValue::Blank
            });
            tier.is_none() && unrated.map(|it| ledger.framework.short_title(it)).eq(titles)
        }
        Statement::TierChange { now: new, before: old, last, trend } => {
            let tier = tier.unwrap();
            let earlier = before.unwrap().outcome.tier.as_ref().unwrap();
            (new, old) == (&tier.name, &earlier.name)
                && is_previous(last)
                && fits_direction(*trend, tier.rank.cmp(&earlier.rank))
        }
        Statement::ScoreChange { now: new, before: old, last, trend } => {
            shows(new, now.score())
                && count_decimals(new) == count_decimals(old)
                && shows(old, before.unwrap().score())
                && is_previous(last)
                && fits_direction(*trend, number(new).cmp(&number(old)))
        }
        Statement::OtherEdition { last } => {
            is_previous(last) && ledger.framework.hash() != before.unwrap().ledger.framework.hash()
        }
        Statement::FollowsCopy { .. } | Statement::Words(_) => false,
        Statement::FewerPeople { now: new, before: old } => {
            new < old && [*new, *old] == [now, before.unwrap()].map(|it| it.outcome.coverage.people)
        }
        Statement::QuestionsMoved { higher, lower, of, last } => {
            let earlier = &before.unwrap().ratings;
            let moved =
                |way| count(&|id| earlier.get(id).is_some_and(|it| now.ratings[id].cmp(it) == way));
            [*higher, *lower, of - higher - lower]
                == [Ordering::Greater, Ordering::Less, Ordering::Equal].map(moved)
                && is_previous(last)
        }
        // Law 2 checks the causes question by question, and that they add up.
        Statement::Cause { higher, lower, .. } => {
            higher + lower <= now.shared(before.unwrap()).count()
        }
        Statement::LeftOut(titles) => {
            let left_out =
                ledger.scored_questions().into_iter().filter(|it| ledger.left_out.contains(&it.id));
            left_out.map(|it| ledger.framework.short_title(it)).eq(titles)
        }
        Statement::Imported { file, .. } => ledger.is_imported && file.as_deref() == Some(FILE),
        Statement::Basis {
            checkers,
            tested,
            documents,
            earlier,
            people,
            asked,
            is_from_interviews,
            counts: stated,
        } => {
            let checked = [CheckMethod::Tested, CheckMethod::Document].map(|method| {
                count(&|id| {
                    ledger
                        .checks
                        .get(id)
                        .is_some_and(|it| it.round == ledger.round && it.value.method == method)
                })
            });
            (*stated, [*tested, *documents]) == (counts, checked)
                && *earlier
                    == count(&|id| ledger.checks.get(id).is_some_and(|it| it.round < ledger.round))
                && *people == (!ledger.is_imported).then_some(now.outcome.coverage.people)
                && ledger.asked.is_none_or(|it| it == *asked)
                && !(*is_from_interviews && ledger.is_imported)
                && checkers.iter().eq((tested + documents > 0).then_some(FACILITATOR))
        }
        Statement::Judgements(n) => *n == now.judgements().len(),
        // `judgement` scores the review without them.
        Statement::RestsOnJudgements(_) | Statement::RaisedByJudgements(_) => {
            !now.judgements().is_empty()
        }
        Statement::MissingAnswers { n, tier: other } => {
            let range = now.outcome.provisional.as_ref().unwrap();
            *n == counts.unanswered
                && *other != tier.unwrap().name
                && range.worst.iter().chain(&range.best).any(|it| it.name == *other)
        }
        Statement::AboveLimit { by, tier: own } => {
            *own == tier.unwrap().name
                && is_beside_limit(now, own, &number(if by.is_empty() { "0" } else { by }))
        }
        Statement::BelowLimit { by, tier: next } => {
            *next != tier.unwrap().name && is_beside_limit(now, next, &-&number(by))
        }
        // The tests of scoring apply the very changes.
        Statement::NarrowMargin { n, tier: lower } => {
            (1..=3).contains(n) && *lower != tier.unwrap().name
        }
        Statement::OnePersonDecides => {
            let people: BTreeSet<&MemberId> =
                ledger.answers.values().flatten().map(|(member, _)| member).collect();
            people.into_iter().any(|person| {
                let mut without = ledger.clone();
                for answers in without.answers.values_mut() {
                    if answers
                        .iter()
                        .any(|(member, said)| member != person && said.level().is_some())
                    {
                        answers.remove(person);
                    }
                }
                without.score().tier.as_ref() != tier
            })
        }
        Statement::CarriedOver { n, changed, of } => {
            let is_earlier = |id: &NodeId| {
                let decided =
                    ledger.decisions.get(id).filter(|_| !ledger.kept_ratings.contains_key(id));
                let round = ledger.checks.get(id).map(|it| it.round).or(decided.map(|it| it.round));
                round.is_some_and(|it| it < ledger.round)
            };
            let is_contradicted = |id: &NodeId| {
                let mut given = ledger.answers[id].values().filter(|it| **it != Said::DontKnow);
                is_earlier(id)
                    && ledger.has_changed(id)
                    && given.any(|it| it.level() != ledger.checked_level(id))
            };
            (*n, *changed, *of) == (count(&is_earlier), count(&is_contradicted), counts.rated)
        }
        Statement::Claims { n, of } => (*n, *of) == (count_claims(now), counts.rated),
    }
}

/// Returns whether `text` is the name or number of the level that `question` has, or a fraction
/// beside it.
fn is_level_of(text: &str, round: &Round, question: &NodeId) -> bool {
    let framework = &round.ledger.framework;
    let scale = framework.scale_of(framework.node(question).unwrap()).unwrap();
    let levels = round.ledger.levels(question);
    let reached = levels[round.level(question).unwrap()];
    if levels.iter().any(|it| it.met.is_some()) {
        return text.eq_ignore_ascii_case(framework.localized(&reached.label));
    }
    let level = scale.level_number(&reached.id).unwrap();
    let stated = number(text);
    let level = Exact::count(level);
    let one = Exact::count(1);
    &level - &one < stated && stated < &level + &one
}

fn fits_direction(trend: Trend, direction: Ordering) -> bool {
    match trend {
        Trend::Same => direction.is_eq(),
        Trend::Risen => direction.is_gt(),
        Trend::Fallen => direction.is_lt(),
        Trend::Neutral(_) => true,
    }
}

fn count_claims(now: &Round) -> usize {
    let ledger = &now.ledger;
    let unchecked = now.ratings.keys().filter(|it| !ledger.checks.contains_key(*it));
    unchecked
        .filter(|it| !ledger.evidence.contains_key(*it) || ledger.chosen(it).is_empty())
        .count()
}

/// Returns whether the rounded score is `distance` above the one that the pack demands for `tier`.
fn is_beside_limit(now: &Round, tier: &str, distance: &Exact) -> bool {
    let framework = &now.ledger.framework;
    let ladder = framework.pack().ladders.iter().find(|it| it.at == RulePlace::Root).unwrap();
    let rung = ladder.rungs.iter().find(|it| framework.localized(&it.name) == tier).unwrap();
    rung.require.iter().any(|condition| {
        let Condition::Measure(it) = condition else { return false };
        let Some(ConditionLimit::Number(limit)) = &it.min else { return false };
        (0..=1).any(|digits| now.score().unwrap().rounded_down(digits) == limit + distance)
    })
}
