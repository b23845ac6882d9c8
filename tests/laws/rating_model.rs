//! The rule for a rating agrees with a small model of it, on the states that three people can reach
//! with one question.
//!
//! Each state is tried with a few random reviews. `MUSTER_ALL_RATINGS=1` tries it with all 1,600.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{MemberId, NodeId, OptionId},
};
use muster_model::{
    content::agreement::Agreement,
    control::op::Secrecy,
    snapshot::{Review, rating::EarlierJudgement},
};
use muster_scoring::{
    answer::{
        Answer, AnswerValue,
        judgement::{Check, CheckMethod, Decision},
    },
    framework::Framework,
    score::{QuestionValue, ScoringInputs, score_review},
};
use muster_world::{NOW, World, rng::SeededRng};

use crate::{series::FACILITATOR, setting};

const PACK: &str = r#"
muster_pack: 1
id: one-question
version: "1"
title: {en: One question}
languages: [en]
scales:
  level:
    options:
      - {id: level10, value: "10"}
      - {id: level20, value: "20"}
      - {id: level30, value: "30"}
      - {id: level40, value: "40"}
      - {id: level50, value: "50"}
respondents: {combine: RULE, quorum: 1, agreed: overrides}
measures:
  - {id: overall, at: root, of: items, op: mean, weight: item, blank: block, na: exclude}
nodes:
  - id: all
    kind: dimension
    text: {en: All}
    children:
      - {id: keys, assessable: true, scale: level, text: {en: Keys}}
"#;

/// A level in tenths, so that a median is a whole number.
type Level = Option<usize>;

const ANSWERS: [Level; 4] = [None, Some(10), Some(30), Some(50)];
const CHOICES: [Level; 5] = [None, Some(10), Some(20), Some(30), Some(50)];
const ALL_REVIEWS: usize = ANSWERS.len().pow(3) * CHOICES.len().pow(2);
const SAMPLE: usize = 12;

/// The state of the model after a review.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Signed {
    /// Each person's last level.
    levels: [Level; 3],
    agreed: Level,
    /// The level of the latest check.
    check: Level,
    rating: Level,
}

/// All that is entered in one review.
#[derive(Debug, Clone, Copy)]
struct Entered {
    levels: [Level; 3],
    agreement: Level,
    check: Level,
}

impl Entered {
    /// Returns the combination with this `number`, which is below [`ALL_REVIEWS`].
    fn numbered(mut number: usize) -> Self {
        let mut pick = |all: &[Level]| {
            let level = all[number % all.len()];
            number /= all.len();
            level
        };
        let levels = std::array::from_fn(|_| pick(&ANSWERS));
        Self { levels, agreement: pick(&CHOICES), check: pick(&CHOICES) }
    }
}

type Combine = fn([Level; 3]) -> Level;

fn median(levels: [Level; 3]) -> Level {
    let mut given: Vec<usize> = levels.into_iter().flatten().collect();
    given.sort_unstable();
    let upper = given.get(given.len() / 2)?;
    Some(upper.midpoint(given[(given.len() - 1) / 2]))
}

fn minimum(levels: [Level; 3]) -> Level {
    levels.into_iter().flatten().min()
}

/// The model. A first answer is a change, and silence isn't.
fn rate(middle: Combine, before: Signed, new: Entered) -> Signed {
    let has_changed =
        new.levels.iter().zip(&before.levels).any(|(now, last)| now.is_some() && now != last);
    let agreed = new.agreement.or(if has_changed { None } else { before.agreed });
    let said = agreed.or(middle(new.levels));
    let check = new.check.or(before.check);
    let rating = if new.check.is_some() || check.is_none() {
        new.check.or(said)
    } else if !has_changed && new.agreement.is_none() {
        before.rating
    } else {
        let has_fallen = has_changed
            && (before.levels == [None; 3] || middle(new.levels) < middle(before.levels));
        let is_in_doubt = has_fallen || new.agreement.is_some() || before.rating < check;
        if is_in_doubt { check.min(said) } else { check }
    };
    let levels = std::array::from_fn(|nth| new.levels[nth].or(before.levels[nth]));
    Signed { levels, agreed, check, rating }
}

fn option(level: usize) -> OptionId {
    format!("level{level}").parse().unwrap()
}

/// Muster's own rule, applied to copies of an empty review.
struct RealRule {
    framework: Arc<Framework>,
    empty: Arc<Review>,
    question: NodeId,
    rng: SeededRng,
}

impl RealRule {
    fn new(rule: &str) -> Self {
        let pack = PACK.replace("RULE", rule);
        let framework = Arc::new(Framework::parse(pack.as_bytes(), "pack.yaml").unwrap());
        let mut world = World::from_seed(0, FACILITATOR, Arc::clone(&framework));
        let review = world.open_review(Secrecy::Open);
        let empty = Arc::clone(&world.snapshot(FACILITATOR).reviews[&review]);
        Self { framework, empty, question: "keys".parse().unwrap(), rng: SeededRng::new(0) }
    }

    /// Adds a retest to `earlier`, as the check that later reviews begin with.
    fn add_check(&mut self, earlier: &mut EarlierJudgement, level: usize) -> Check {
        let check = Check {
            level: option(level),
            method: CheckMethod::Tested,
            seen: self.rng.next_number().to_string(),
            date: NOW.date(),
            by: MemberId::from_bytes([9; 16]),
            evidence: Vec::new(),
        };
        earlier.checks.insert(self.question.clone(), check.clone());
        check
    }

    /// Returns the rating, and all that the next review gets. Some of the silent people say “don't
    /// know”.
    fn rate(
        &mut self,
        before: &Arc<EarlierJudgement>,
        new: Entered,
    ) -> (Option<Exact>, EarlierJudgement) {
        let question = self.question.clone();
        let mut review = Review::clone(&self.empty);
        review.earlier = Arc::clone(before);
        let mut after = EarlierJudgement::clone(before);
        let mut inputs = ScoringInputs::new(NOW.date());
        for (level, person) in new.levels.into_iter().zip(0..) {
            let value = match level {
                Some(level) => AnswerValue::Option(option(level)),
                None if self.rng.once_in(2) => AnswerValue::DontKnow,
                None => continue,
            };
            let answers = inputs.answers_mut(question.clone());
            answers.insert(MemberId::from_bytes([person; 16]), Answer::new(value).into());
        }
        if let Some(level) = new.agreement {
            let value = AnswerValue::Option(option(level));
            inputs.agreed.insert(question.clone(), value.clone());
            let agreement = Agreement {
                value: Some(value),
                decision: Decision::Facilitator,
                reason: String::new(),
                dissent: Vec::new(),
                based_on: Vec::new(),
            };
            review.dossier.decided.insert(question.clone());
            review.dossier.agreed.insert(question.clone(), vec![(agreement, None, NOW)]);
        }
        if let Some(level) = new.check {
            let check = self.add_check(&mut after, level);
            Arc::make_mut(&mut review.earlier).new_checks.insert(question.clone(), Some(check));
        }
        review.apply_judgement(&self.framework, &mut inputs);
        let outcome = score_review(&self.framework, &inputs);
        review.inputs = Some(Arc::new(inputs));
        after.ratings = review.last_ratings(&self.framework);
        match &outcome.questions[&question].value {
            QuestionValue::Value { value, .. } => (value.clone(), after),
            QuestionValue::NotApplicable | QuestionValue::Blank => (None, after),
        }
    }
}

/// Walks through the states of both. Returns the number of the model's states, regardless of the
/// order of people.
fn compare_rules(rule: &str, middle: Combine) -> usize {
    let tries_all = setting("MUSTER_ALL_RATINGS").is_some();
    let mut real = RealRule::new(rule);
    let mut seen = BTreeSet::new();
    let mut waiting = vec![(Signed::default(), Arc::new(EarlierJudgement::default()))];
    while let Some((before, earlier)) = waiting.pop() {
        let mut reach = |state: Signed, stored: EarlierJudgement| {
            let mut key = state;
            key.levels.sort_unstable();
            // After a check between reviews, Muster still has the rating that was below the check
            // before it.
            let was_below = stored.ratings.values().any(|it| it.below_check.is_some());
            if seen.insert((key, was_below)) {
                waiting.push((state, Arc::new(stored)));
            }
        };
        for level in CHOICES.into_iter().flatten() {
            let mut stored = EarlierJudgement::clone(&earlier);
            real.add_check(&mut stored, level);
            reach(Signed { check: Some(level), rating: Some(level), ..before }, stored);
        }
        for number in 0..if tries_all { ALL_REVIEWS } else { SAMPLE } {
            let new =
                if tries_all { Entered::numbered(number) } else { draw_review(&mut real.rng) };
            let expected = rate(middle, before, new);
            let (rating, stored) = real.rate(&earlier, new);
            assert_eq!(rating, expected.rating.map(Exact::count), "{before:?}, then {new:?}");
            reach(expected, stored);
        }
    }
    seen.into_iter().map(|(state, _)| state).collect::<BTreeSet<_>>().len()
}

/// Draws mostly reviews without a new check or agreement, in which the past matters.
fn draw_review(rng: &mut SeededRng) -> Entered {
    let mut new = Entered::numbered(rng.below(ALL_REVIEWS));
    if !rng.once_in(8) {
        new.check = None;
    }
    if !rng.once_in(3) {
        new.agreement = None;
    }
    new
}

#[test]
fn ratings_by_the_median_agree_with_the_model() {
    let states = compare_rules("median", median);
    assert!(states > 500, "only {states} states were reached");
}

#[test]
fn ratings_by_the_minimum_agree_with_the_model() {
    let states = compare_rules("min", minimum);
    assert!(states > 500, "only {states} states were reached");
}
