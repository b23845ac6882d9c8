//! Leanings: how much higher or lower a person answers than the others, or than last time.

use std::collections::BTreeMap;

use crate::{
    answer::{Answer, AnswerValue},
    framework::{Framework, Node},
    ids::MemberId,
    scoring::{Exact, ScoringInputs},
};

/// Minimum number of questions that a person shares with others for a leaning to mean something.
const MIN_SHARED: usize = 5;

/// Returns the position of the level of `answer` on the scale of `question`, from 0; `None` for other answers.
pub fn level_position(framework: &Framework, question: &Node, answer: &Answer) -> Option<i64> {
    let AnswerValue::Option(id) = &answer.value else { return None };
    let position = framework.scale_of(question)?.levels().position(|it| it.id == *id)?;
    i64::try_from(position).ok()
}

/// Differences of a person from the mean of the others, times the number of those others, which keeps them whole.
#[derive(Debug, Default)]
struct Differences {
    signed: i64,
    questions: usize,
    /// Number of those questions on which most of the others chose the person's level.
    with_majority: usize,
}

/// Returns the people who answer more than half a level higher or lower than the others on average, each with that
/// difference rounded to whole levels. Of two people only the higher one is returned.
///
/// A person who usually chooses the level of most others is left out: their difference comes from an outlier.
pub fn find_leanings(framework: &Framework, inputs: &ScoringInputs) -> BTreeMap<MemberId, Exact> {
    // By person, then by the number of others.
    let mut sums: BTreeMap<MemberId, BTreeMap<i64, Differences>> = BTreeMap::new();
    for question in framework.questions() {
        if !inputs.asks(framework, question) {
            continue;
        }
        let answers = inputs.answers_to(&question.id).into_iter().flatten();
        let levels: Vec<(MemberId, i64)> = answers
            .filter_map(|(member, it)| Some((*member, level_position(framework, question, it)?)))
            .collect();
        let Ok(others @ 1..) = i64::try_from(levels.len().saturating_sub(1)) else { continue };
        let total: i64 = levels.iter().map(|it| it.1).sum();
        let mut votes: BTreeMap<i64, i64> = BTreeMap::new();
        for (_, level) in &levels {
            *votes.entry(*level).or_default() += 1;
        }
        for (member, level) in levels {
            let alike = votes.get(&level).map_or(0, |it| it - 1);
            let sum = sums.entry(member).or_default().entry(others).or_default();
            sum.signed += level * others - (total - level);
            sum.questions += 1;
            sum.with_majority += usize::from(2 * alike > others);
        }
    }
    let people = sums.len();
    sums.retain(|_, it| !follows_majority(it));
    sums.into_iter().filter_map(|(member, it)| Some((member, to_leaning(&it, people)?))).collect()
}

/// Returns whether a person agrees with the majority on most questions that at least two others answered.
fn follows_majority(by_others: &BTreeMap<i64, Differences>) -> bool {
    let agreeing: usize = by_others.range(2..).map(|it| it.1.with_majority).sum();
    let questions: usize = by_others.range(2..).map(|it| it.1.questions).sum();
    2 * agreeing > questions
}

/// Sums up the differences of one of so many `people` to whole levels; `None` up to half a level.
fn to_leaning(by_others: &BTreeMap<i64, Differences>, people: usize) -> Option<Exact> {
    let divide = |sum: i64, by: i64| Exact::whole(sum).checked_div(&Exact::whole(by));
    let sum: Exact = by_others.iter().filter_map(|(others, it)| divide(it.signed, *others)).sum();
    let shared: usize = by_others.values().map(|it| it.questions).sum();
    // Two of three people who agree are exactly half a level from the mean of the others if the third differs by one.
    let is_half = [&sum + &sum, -&(&sum + &sum)].contains(&Exact::count(shared));
    let levels =
        sum.checked_div(&Exact::count(shared)).filter(|_| !is_half).map(|it| it.rounded(0));
    let is_told =
        |it: &Exact| shared >= MIN_SHARED && !(it.is_zero() || (people == 2 && it.is_negative()));
    levels.filter(is_told)
}
