//! Property tests of scoring, with random frameworks and answers.

use proptest::{prelude::*, strategy::ValueTree as _, test_runner::TestRunner};

use super::*;

/// Returns the number of random cases to try. The environment variable `MUSTER_CASES` overrides it.
fn cases(default: u32) -> u32 {
    let number = std::env::var("MUSTER_CASES").ok();
    number.and_then(|it| it.parse().ok()).unwrap_or(default)
}

/// A random framework with two or three dimensions of up to three questions each. Rules are given
/// by their positions in the lists below.
#[derive(Debug, Clone)]
struct SmallFramework {
    /// Weight of each question, by dimension.
    weights: Vec<Vec<u8>>,
    dimension_rule: usize,
    root_rule: usize,
    blank_rule: usize,
    /// Conditions of the main ladder, two for each rung.
    conditions: Vec<usize>,
    is_cumulative: bool,
    allows_na: bool,
}

/// Rules of the measure at each dimension.
const DIMENSION_RULES: [&str; 14] = [
    "op: mean, weight: item",
    "op: mean",
    "op: sum, weight: item",
    "op: min",
    "op: max",
    "op: median",
    "op: share",
    "op: share, count: credit, weight: item",
    "op: count",
    "op: deduct, start: \"10\", partial_option: b",
    "op: mean, normalise: true, times: \"-2\", round: {digits: 1, mode: half_up}",
    "op: sum, cap: target",
    "op: mean, normalise: true, weight: item, cap: target, denormalise: true, scale: s",
    "op: stack",
];
/// Rules of the measure at the root.
const ROOT_RULES: [&str; 8] = [
    "op: mean, na: exclude",
    "op: sum, na: exclude",
    "op: min, na: exclude",
    "op: max, na: exclude",
    "op: median, na: exclude",
    "op: mean, na: worst",
    "op: mean, na: as_met",
    "op: mean, na: block",
];
const BLANK_RULES: [&str; 4] = ["block", "worst", "worst_once_begun", "skip"];
const CONDITIONS: [&str; 16] = [
    "{measure: whole, min: \"2\"}",
    "{measure: whole, min: \"0.5\"}",
    "{measure: whole, below: \"3\"}",
    "{measure: whole, min: {measure: other, times: \"1.5\"}}",
    "each: {measure: part, min: \"1\", except: 1}",
    "each: {measure: part, min: \"2\"}",
    "share_met: {min: \"0.5\"}",
    "all_met: {where: {tag: first}}",
    "evidence: {kind: exercise-record, max_age_days: 30}",
    "answered: {share: \"0.5\"}",
    "each_ladder: {ladder: step, min: up}",
    "each_ladder: {ladder: area, min: half}",
    "all_met: {where: {tag: first}, blank: worst}",
    "share_met: {min: \"0.5\", blank: worst}",
    "open: {points_max: \"1\", but: [{node: d0q0, at_least: b}]}",
    "any_of: [{measure: whole, min: \"3\"}, open: {points_max: \"2\", never: [d0q0]}]",
];

/// The pack, with placeholders for the random parts.
const TEMPLATE: &str = r#"
muster_pack: 1
id: small
version: "1"
title: {en: Small}
languages: [en]
scales:
  s:
    na: %NA%
    options:
      - {id: a, value: "0", met: false, credit: "0"}
      - {id: b, value: "1", met: false, credit: "0.5"}
      - {id: c, value: "2", met: true, credit: "0.75"}
      - {id: d, value: "4", met: true, credit: "1"}
measures:
  - {id: part, at: dimension, of: items, %INNER%, blank: %BLANK%, na: exclude}
  - {id: whole, at: root, of: part, %OUTER%, blank: block}
  - {id: other, at: root, of: items, op: mean, blank: {skip_up_to: "0.5"}, na: as_target}
ladders:
  - id: step
    at: dimension
    mode: cumulative
    empty: pass
    rungs:
      - {id: floor, name: {en: F}}
      - {id: up, name: {en: U}, require: [{measure: part, min: "1"}]}
  - id: area
    at: dimension
    mode: %MODE%
    na: exclude
    rungs:
      - {id: floor, name: {en: F}}
      - {id: half, name: {en: H}, require: [{share_met: {min: "0.5"}}]}
      - {id: whole, name: {en: W}, require: [{all_met: {}}]}
  - id: tier
    at: root
    mode: %MODE%
    empty: fail
    na: exclude
    rungs:
      - {id: floor, name: {en: F}}
%RUNGS%nodes:
%NODES%"#;

/// Order of dimensions and questions in the pack.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Order {
    Forwards,
    Backwards,
}

impl SmallFramework {
    fn pack(&self) -> String {
        self.write_pack(&self.dimensions(Order::Forwards))
    }

    /// Returns the pack with all nodes in reverse order.
    fn reversed_pack(&self) -> String {
        self.write_pack(&self.dimensions(Order::Backwards))
    }

    fn dimensions(&self, order: Order) -> Vec<String> {
        let mut dimensions: Vec<String> = Vec::new();
        for (d, weights) in self.weights.iter().enumerate() {
            let mut questions: Vec<String> = Vec::new();
            for (q, weight) in weights.iter().enumerate() {
                let evidence =
                    if q == 0 { ", evidence: {kind: exercise-record}, tags: [first]" } else { "" };
                questions.push(format!(
                    "{{id: d{d}q{q}, assessable: true, scale: s, level: {weight}, text: {{en: q}}, weight: {weight}, points: {}{evidence}}}",
                    weight + 1
                ));
            }
            questions
                .push(format!("{{id: d{d}open, assessable: true, answer: text, text: {{en: q}}}}"));
            if order == Order::Backwards {
                questions.reverse();
            }
            let questions = questions.join(", ");
            dimensions.push(format!(
                "  - {{id: d{d}, kind: dimension, text: {{en: d{d}}}, children: [{questions}]}}\n"
            ));
        }
        if order == Order::Backwards {
            dimensions.reverse();
        }
        dimensions
    }

    fn rungs(&self) -> String {
        let mut rungs = String::new();
        for (index, chunk) in self.conditions.chunks(2).enumerate() {
            let braced =
                |it: &str| if it.starts_with('{') { it.to_owned() } else { format!("{{{it}}}") };
            let conditions: Vec<String> = chunk.iter().map(|it| braced(CONDITIONS[*it])).collect();
            let conditions = conditions.join(", ");
            writeln!(rungs, "      - {{id: r{index}, name: {{en: R}}, require: [{conditions}]}}")
                .unwrap();
        }
        rungs
    }

    fn write_pack(&self, dimensions: &[String]) -> String {
        let na = if self.allows_na { "allow" } else { "deny" };
        let mode = if self.is_cumulative { "cumulative" } else { "highest" };
        let values = [
            ("NA", na),
            ("MODE", mode),
            ("INNER", DIMENSION_RULES[self.dimension_rule]),
            ("BLANK", BLANK_RULES[self.blank_rule]),
            ("OUTER", ROOT_RULES[self.root_rule]),
            ("RUNGS", &self.rungs()),
            ("NODES", &dimensions.concat()),
        ];
        values.into_iter().fold(TEMPLATE.to_owned(), |text, (key, value)| {
            text.replace(&format!("%{key}%"), value)
        })
    }

    /// Returns the ids of all questions with a scale.
    fn question_ids(&self) -> Vec<String> {
        let dimensions = self.weights.iter().enumerate();
        dimensions.flat_map(|(d, it)| (0..it.len()).map(move |q| format!("d{d}q{q}"))).collect()
    }
}

prop_compose! {
    fn small_framework()(
        weights in prop::collection::vec(prop::collection::vec(1_u8..4, 1..4), 2..4),
        dimension_rule in 0..DIMENSION_RULES.len(),
        root_rule in 0..ROOT_RULES.len(),
        conditions in prop::collection::vec(0..CONDITIONS.len(), 1..5),
        is_cumulative in any::<bool>(),
        allows_na in any::<bool>(),
        blank_rule in 0..BLANK_RULES.len(),
    ) -> SmallFramework {
        SmallFramework { weights, dimension_rule, root_rule, blank_rule, conditions, is_cumulative, allows_na }
    }
}

/// Random answers, as numbers for [`SmallFramework::answer_script`]. `None` is a missing answer.
fn random_answers() -> impl Strategy<Value = Vec<Option<u8>>> {
    prop::collection::vec(prop::option::of(0_u8..6), 12)
}

impl SmallFramework {
    /// Returns an answer in the notation of [`answer`].
    fn answer_script(&self, number: u8) -> &'static str {
        match number {
            0 => "a",
            1 => "b",
            2 => "c",
            3 => "d",
            4 => "d@2026-11-20",
            _ if self.allows_na => "na",
            _ => "b@2026-11-01",
        }
    }
}

fn inputs_with_answers(small: &SmallFramework, answers: &[Option<u8>]) -> ScoringInputs {
    let mut inputs = no_answers();
    inputs.targets.insert(id("d0q0"), id("b"));
    for (question, number) in small.question_ids().iter().zip(answers) {
        if let Some(number) = number {
            let answer = answer(small.answer_script(*number));
            inputs.answers_mut(id(question)).insert(member("alice"), answer.into());
        }
    }
    inputs
}

/// Returns `inputs` with answers of another respondent to all questions that have no value in
/// `outcome`. `completion` has an answer for each question, as a number for
/// [`SmallFramework::answer_script`].
fn fill_missing_answers(
    small: &SmallFramework,
    inputs: &ScoringInputs,
    outcome: &ReviewOutcome,
    completion: &[u8],
) -> ScoringInputs {
    let mut inputs = inputs.clone();
    for (question, number) in small.question_ids().iter().zip(completion) {
        if outcome.questions[&id(question)].value == QuestionValue::Blank {
            let answer = answer(small.answer_script(*number));
            inputs.answers_mut(id(question)).insert(member("bob"), answer.into());
        }
    }
    inputs
}

fn rank(tier: Option<&Tier>) -> Option<usize> {
    tier.map(|it| it.rank)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(64)))]

    #[test]
    fn the_final_result_lies_within_the_provisional_range(
        small in small_framework(),
        answers in random_answers(),
        completions in prop::collection::vec(prop::collection::vec(0_u8..6, 12), 8),
    ) {
        let framework = parse_framework(&small.pack());
        let inputs = inputs_with_answers(&small, &answers);
        let before = score_review(&framework, &inputs);
        for completion in &completions {
            let after = score_review(&framework, &fill_missing_answers(&small, &inputs, &before, completion));
            prop_assert!(after.provisional.is_none());
            let Some(provisional) = &before.provisional else {
                prop_assert_eq!(&after.tier, &before.tier);
                continue;
            };
            if after.undetermined.is_none() {
                let tier = rank(after.tier.as_ref());
                prop_assert!(rank(provisional.worst.as_ref()) <= tier && tier <= rank(provisional.best.as_ref()), "{tier:?} {provisional:?}\n{}", small.pack());
            }
            for (before, after) in before.ladders.iter().zip(&after.ladders) {
                if let (Some(provisional), None) = (&before.provisional, &after.undetermined) {
                    let reached = rank(after.reached.as_ref());
                    prop_assert!(rank(provisional.worst.as_ref()) <= reached && reached <= rank(provisional.best.as_ref()), "{reached:?} {provisional:?} {:?}\n{}", before.node, small.pack());
                }
            }
            for (before, after) in before.dimensions.iter().zip(&after.dimensions) {
                if let (Some(worst), Some(best), Some(score)) = (&before.worst, &before.best, &after.score) {
                    prop_assert!(worst <= score && score <= best, "{worst} {score} {best}\n{}", small.pack());
                }
            }
        }
    }

    #[test]
    fn both_ends_of_an_exact_range_can_be_reached(small in small_framework(), answers in random_answers()) {
        let framework = parse_framework(&small.pack());
        let inputs = inputs_with_answers(&small, &answers);
        let before = score_review(&framework, &inputs);
        if let Some(provisional) = before.provisional.as_ref().filter(|it| it.exact) {
            let low = score_review(&framework, &fill_missing_answers(&small, &inputs, &before, &[0; 12]));
            let high = score_review(&framework, &fill_missing_answers(&small, &inputs, &before, &[4; 12]));
            prop_assert_eq!(&low.tier, &provisional.worst);
            prop_assert_eq!(&high.tier, &provisional.best);
        }
        let low = score_review(&framework, &fill_missing_answers(&small, &inputs, &before, &[0; 12]));
        let high = score_review(&framework, &fill_missing_answers(&small, &inputs, &before, &[4; 12]));
        for (it, (low, high)) in before.ladders.iter().zip(low.ladders.iter().zip(&high.ladders)) {
            if let Some(provisional) = it.provisional.as_ref().filter(|it| it.exact) {
                prop_assert_eq!(&low.reached, &provisional.worst);
                prop_assert_eq!(&high.reached, &provisional.best);
            }
        }
    }

    #[test]
    fn the_order_of_nodes_and_respondents_does_not_change_a_result(small in small_framework(), answers in random_answers(), other_answers in random_answers()) {
        let framework = parse_framework(&small.pack());
        let reversed = parse_framework(&small.reversed_pack());
        let mut inputs = inputs_with_answers(&small, &answers);
        let mut swapped = inputs.clone();
        for (question, (first, second)) in small.question_ids().iter().zip(answers.iter().zip(&other_answers)) {
            let set_answer = |inputs: &mut ScoringInputs, author: &str, number: &Option<u8>| {
                let by_member = inputs.answers_mut(id(question));
                match number {
                    Some(number) => drop(by_member.insert(member(author), answer(small.answer_script(*number)).into())),
                    None => drop(by_member.remove(&member(author))),
                }
            };
            set_answer(&mut inputs, "zoe", second);
            set_answer(&mut swapped, "zoe", first);
            set_answer(&mut swapped, "alice", second);
        }
        let a = score_review(&framework, &inputs);
        let b = score_review(&reversed, &swapped);
        prop_assert_eq!(&a.tier, &b.tier);
        prop_assert_eq!(&a.coverage, &b.coverage);
        prop_assert_eq!(&a.provisional, &b.provisional);
        prop_assert_eq!(&a.questions, &b.questions);
        let values = |outcome: &ReviewOutcome| {
            let mut all: Vec<_> = outcome.measures.iter().map(|it| (it.measure.clone(), it.node.clone(), it.value.clone())).collect();
            all.sort();
            all
        };
        prop_assert_eq!(values(&a), values(&b));
    }

    #[test]
    fn equal_inputs_give_equal_results_to_the_byte(small in small_framework(), answers in random_answers()) {
        let framework = parse_framework(&small.pack());
        let inputs = inputs_with_answers(&small, &answers);
        let score_again = || format!("{:?}", score_review(&framework, &inputs));
        prop_assert_eq!(score_again(), score_again());
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(32)))]


    #[test]
    fn an_updated_result_equals_one_computed_from_scratch(
        small in small_framework(),
        answers in random_answers(),
        // Question, answer (6 removes it), whether it is an agreed answer, and whether the result
        // is updated after it.
        changes in prop::collection::vec((0_usize..14, 0_u8..7, any::<bool>(), any::<bool>()), 1..8),
    ) {
        let framework = parse_framework(&small.pack());
        let mut inputs = inputs_with_answers(&small, &answers);
        let mut scored = ScoredReview::update_or_score(&framework, &Arc::new(inputs.clone()), None);
        let question_ids = small.question_ids();
        for (question, number, is_agreed, updates_result) in changes {
            let (question, new_answer) = match question {
                // An open question, which isn't scored.
                12.. => (id("d0open"), (number < 6).then(|| Answer::new(AnswerValue::Text(number.to_string())))),
                _ => (id(&question_ids[question % question_ids.len()]), (number < 6).then(|| answer(small.answer_script(number)))),
            };
            match (is_agreed, new_answer) {
                (true, Some(answer)) => drop(inputs.agreed.insert(question, answer.value)),
                (true, None) => drop(inputs.agreed.remove(&question)),
                (false, Some(answer)) => drop(inputs.answers_mut(question).insert(member("carol"), answer.into())),
                (false, None) => drop(inputs.answers_mut(question).remove(&member("carol"))),
            }
            // Sometimes several answers change before an update.
            if updates_result {
                scored = ScoredReview::update_or_score(&framework, &Arc::new(inputs.clone()), Some(scored));
                prop_assert_eq!(&**scored.outcome(), &score_review(&framework, &inputs));
            }
        }
    }
}

/// Rules that combine the answers of several people.
const RESPONDENT_RULES: [&str; 6] = [
    "combine: median",
    "combine: mean",
    "combine: min, na: any",
    "combine: max, na: all",
    "combine: mode, quorum: 2",
    "self_excluded: true",
];
/// Keys that make a question depend on more than the levels chosen for it.
const QUESTION_RULES: [&str; 4] = [
    "",
    "met_needs: tested, ",
    "met_needs: documented, ",
    "depends_on: {node: d0q0, options: [d]}, ",
];
const GROUP_ANSWERS: [&str; 9] =
    ["a", "b", "c", "d", "d@doc", "d@2026-11-20", "d@2025-01-01", "b@2026-11-01", "na"];

/// A random pack, and the answers of two to seven people with roles.
fn group_review() -> impl Strategy<Value = (String, ScoringInputs)> {
    let answers = prop::collection::vec(prop::option::weighted(0.8, 0..GROUP_ANSWERS.len()), 9);
    let people = prop::collection::vec((0_usize..2, answers), 2..8);
    let parts = (small_framework(), 0..RESPONDENT_RULES.len(), 0..QUESTION_RULES.len(), people);
    parts.prop_map(|(small, rule, question_rule, people)| {
        let pack = small
            .pack()
            .replace(
                "\nscales:",
                &format!("\nrespondents: {{{}}}\nscales:", RESPONDENT_RULES[rule]),
            )
            .replace("tags: [first]", "tags: [first, about:it]")
            .replace("id: d1q0, ", &format!("id: d1q0, {}", QUESTION_RULES[question_rule]));
        let mut inputs = no_answers();
        for (number, (role, answers)) in (1_u8..).zip(people) {
            let person = MemberId::from_bytes([number; 16]);
            inputs.roles.insert(person, ["it", "hr"][role].to_owned());
            for (question, choice) in small.question_ids().iter().zip(answers) {
                let given = choice.map(|it| (person, Arc::new(answer(GROUP_ANSWERS[it]))));
                inputs.answers_mut(id(question)).extend(given);
            }
        }
        (pack, inputs)
    })
}

/// Finds the lowest other tier by scoring the whole review without each person.
fn naive_tier_without_one(framework: &Framework, inputs: &ScoringInputs) -> Option<Tier> {
    let with_all = score_review(framework, inputs).tier?;
    let decisive = inputs.roles.keys().filter_map(|person| {
        let mut others = inputs.clone();
        for answers in others.answers.values_mut() {
            if answers
                .iter()
                .any(|(member, answer)| member != person && answer.value.option().is_some())
            {
                Arc::make_mut(answers).remove(person);
            }
        }
        score_review(framework, &others).tier.filter(|it| *it != with_all)
    });
    decisive.min_by_key(|it| it.rank)
}

#[test]
fn the_tier_without_one_person_is_the_one_found_by_scoring_without_each() {
    let strategy = group_review();
    let mut runner = TestRunner::deterministic();
    let mut found = 0;
    for _ in 0..cases(300).max(300) {
        let (pack, inputs) = strategy.new_tree(&mut runner).unwrap().current();
        let framework = parse_framework(&pack);
        let expected = naive_tier_without_one(&framework, &inputs);
        assert_eq!(
            Firmness::new(&framework, &inputs).without_one_person,
            expected,
            "{pack}\n{inputs:?}"
        );
        found += usize::from(expected.is_some());
    }
    assert!(found >= 10, "only {found} reviews had a decisive person");
}
