//! Tests of each operator of measures and each condition of rungs.
//!
//! In the scripts, which [`inputs`] explains, `a: q1=4 q2=na` means that the person `a` answers
//! `q1` with option 4, and `q2` with “not applicable”.

use super::*;

/// Returns a pack with four questions and one measure.
fn pack(measure: &str) -> String {
    pack_with_ladder(measure, "[]")
}

/// Returns the pack with a ladder whose upper rung has `conditions`.
fn pack_with_ladder(measure: &str, conditions: &str) -> String {
    format!(
        r#"
muster_pack: 1
id: four
version: "1"
title: {{en: Four}}
languages: [en]
scales:
  s:
    range: ["0", "4"]
    options:
      - {{id: none, value: "0", met: false, credit: "0"}}
      - {{id: part, value: "2", met: false, credit: "0.5"}}
      - {{id: most, value: "3", met: true, credit: "0.75", met_if: [{{tag: strict, needs: documented}}]}}
      - {{id: full, value: "4", met: true, credit: "1"}}
  percent: {{options: [{{id: low, value: "0"}}, {{id: high, value: "100"}}]}}
measures:
  - {measure}
ladders:
  - {{id: t, at: root, mode: cumulative, empty: fail, na: exclude, rungs: [{{id: floor, name: {{en: Floor}}}}, {{id: top, name: {{en: Top}}, require: {conditions}}}]}}
nodes:
  - id: d
    kind: dimension
    text: {{en: D}}
    weight: "2"
    children:
      - {{id: q1, assessable: true, scale: s, text: {{en: One}}, weight: "1", level: 1, points: 1, tags: [basic]}}
      - {{id: q2, assessable: true, scale: s, text: {{en: Two}}, weight: "2", level: 1, points: 3, points_partial: 2, tags: [basic, strict]}}
      - {{id: q3, assessable: true, scale: s, text: {{en: Three}}, weight: "3", level: 2, points: 5, met_needs: tested}}
      - {{id: q4, assessable: true, scale: s, text: {{en: Four}}, weight: "4", level: 3, points: 5}}
"#
    )
}

/// Returns the value of a measure of all questions by `rule`, or the reason why it has none.
fn measure_value(rule: &str, script: &str) -> String {
    let measure = format!("{{id: m, at: root, of: items, {rule}}}");
    let outcome = score_review(&parse_framework(&pack(&measure)), &inputs(script));
    let it = &outcome.measures[0];
    it.value.as_ref().map_or_else(|| data_text(it.blocked.as_ref().unwrap()), ToString::to_string)
}

/// An answer to every question.
const ALL: &str = "a: q1=full q2=part q3=none q4=most";
const POLICY: &str = "blank: block, na: exclude";

#[test]
fn averages_sums_and_extremes() {
    let all = |op: &str| measure_value(&format!("{op}, {POLICY}"), ALL);
    assert_eq!(all("op: mean"), "2.25");
    assert_eq!(all("op: mean, weight: item"), "2");
    assert_eq!(all("op: mean, weight: node"), "2.25");
    assert_eq!(all("op: sum"), "9");
    assert_eq!(all("op: sum, weight: item"), "20");
    assert_eq!(all("op: min"), "0");
    assert_eq!(all("op: max"), "4");
    assert_eq!(all("op: median"), "2.5");
    assert_eq!(
        measure_value(&format!("op: median, {POLICY}"), "a: q1=full q2=part q3=none q4=na"),
        "2"
    );
}

#[test]
fn shares_and_counts() {
    let all = |op: &str| measure_value(&format!("{op}, {POLICY}"), ALL);
    assert_eq!(all("op: share"), "0.5");
    assert_eq!(all("op: share, weight: item"), "0.5");
    assert_eq!(all("op: share, count: credit"), "0.5625");
    assert_eq!(all("op: count"), "2");
    assert_eq!(all("op: count, count: credit"), "2.25");
    assert_eq!(all("op: share, times: 100, round: {digits: 0, mode: trunc}"), "50");
    assert_eq!(
        measure_value(&format!("op: share, {POLICY}"), "a: q1=full q2=na q3=na q4=none"),
        "0.5"
    );
    assert_eq!(
        measure_value("op: share, blank: block, na: as_met", "a: q1=full q2=na q3=na q4=none"),
        "0.75"
    );
    assert_eq!(measure_value("op: share, blank: worst, na: worst", "a: q1=full q2=na"), "0.25");
    assert_eq!(
        measure_value("op: share, blank: {value: \"0.5\"}, na: worst", "a: q1=full"),
        "0.625"
    );
}

#[test]
fn points_of_unmet_questions_are_deducted() {
    let rule = "op: deduct, start: 14, partial_option: part";
    assert_eq!(
        measure_value(
            &format!("{rule}, {POLICY}"),
            "a: q1=full q2=full q3=full@2026-01-01 q4=full"
        ),
        "14"
    );
    assert_eq!(
        measure_value(&format!("{rule}, {POLICY}"), "a: q1=none q2=none q3=none q4=none"),
        "0"
    );
    assert_eq!(
        measure_value(
            &format!("{rule}, {POLICY}"),
            "a: q1=full q2=part q3=full@2026-01-01 q4=part"
        ),
        "7"
    );
    assert_eq!(
        measure_value(&format!("{rule}, {POLICY}"), "a: q1=full q2=full q3=na q4=full"),
        "14"
    );
    assert_eq!(
        measure_value(&format!("{rule}, blank: worst, na: worst"), "a: q1=full q2=full q3=na"),
        "4"
    );
    assert_eq!(measure_value(&format!("{rule}, blank: skip, na: exclude"), "a: q1=none"), "13");
}

#[test]
fn stack_counts_a_level_only_if_those_below_are_complete() {
    let rule = format!("op: stack, {POLICY}");
    assert_eq!(measure_value(&rule, "a: q1=full q2=none q3=full@2026-01-01 q4=full"), "0.5");
    assert_eq!(measure_value(&rule, "a: q1=full q2=full q3=none q4=full"), "1");
    assert_eq!(measure_value(&rule, "a: q1=full q2=full q3=full@2026-01-01 q4=full"), "3");
    assert_eq!(measure_value(&rule, "a: q1=full q2=full q3=na q4=none"), "1");
    let credit = format!("op: stack, count: credit, {POLICY}");
    assert_eq!(measure_value(&credit, "a: q1=full q2=part q3=none q4=full"), "0.75");
}

#[test]
fn numbers_are_mapped_capped_multiplied_and_rounded() {
    let all = |rule: &str| measure_value(&format!("{rule}, {POLICY}"), ALL);
    assert_eq!(all("op: mean, normalise: true"), "0.5625");
    assert_eq!(all("op: mean, normalise: true, denormalise: true, scale: percent"), "56.25");
    assert_eq!(all("op: mean, cap: \"3\""), "2");
    assert_eq!(all("op: mean, field: credit"), "0.5625");
    assert_eq!(all("op: sum, field: met"), "2");
    assert_eq!(all("op: mean, round: {digits: 1, mode: half_up}"), "2.3");
    assert_eq!(all("op: mean, round: {digits: 1, mode: trunc}"), "2.2");
    assert_eq!(all("op: mean, where: {tag: basic}"), "3");
    assert_eq!(all("op: mean, where: {not_tag: basic}"), "1.5");
    assert_eq!(all("op: mean, where: {level_max: 2}"), "2");
    assert_eq!(all("op: mean, where: {ids: [q1, q3]}"), "2");
    assert_eq!(all("op: mean, select: {depth: 2}"), "2.25");
    assert_eq!(
        measure_value("op: mean, blank: skip, na: exclude, incomplete_cap: 3", "a: q1=full"),
        "3"
    );
    assert_eq!(
        measure_value("op: mean, blank: skip, na: exclude, incomplete_cap: 3", "a: q1=part"),
        "2"
    );
}

#[test]
fn a_claim_without_the_required_proof_is_not_met() {
    let describe = |script: &str| {
        let measure = format!("{{id: m, at: root, of: items, op: count, {POLICY}}}");
        let outcome = score_review(&parse_framework(&pack(&measure)), &inputs(script));
        let met_and_source = |question: &str| {
            let it = &outcome.questions[&id(question)];
            let QuestionValue::Value { met, .. } = it.value else { panic!("{question}") };
            (met, source_text(it))
        };
        (met_and_source("q2"), met_and_source("q3"))
    };
    let (q2, q3) = describe("a: q1=full q2=most q3=full q4=full");
    let claimed = "One; Unproven";
    assert_eq!(q2, (Some(false), claimed.to_owned()));
    assert_eq!(q3, (Some(false), claimed.to_owned()));
    let (q2, q3) = describe("a: q1=full q2=most@doc q3=full@2026-11-21 q4=full");
    assert_eq!(q2, (Some(true), "One".to_owned()));
    assert_eq!(q3, (Some(true), "One".to_owned()));
    let (q2, q3) = describe("a: q1=full q2=most@2026-11-23 q3=full@doc q4=full");
    assert_eq!((q2.0, q3.0), (Some(false), Some(false)));
}

#[test]
fn a_value_between_two_options_counts_as_the_lower_one() {
    let measure = format!("{{id: m, at: root, of: items, op: count, {POLICY}}}");
    let met = |script: &str| {
        let outcome = score_review(&parse_framework(&pack(&measure)), &inputs(script));
        let QuestionValue::Value { met, value, .. } = &outcome.questions[&id("q1")].value else {
            panic!()
        };
        (value.as_ref().unwrap().to_string(), *met)
    };
    assert_eq!(met("a: q1=part\nb: q1=full"), ("3".to_owned(), Some(true)));
    assert_eq!(met("a: q1=part\nb: q1=most"), ("2.5".to_owned(), Some(false)));
    assert_eq!(met("a: q1=most\nb: q1=full"), ("3.5".to_owned(), Some(true)));
}

/// Evaluates a condition of the upper rung and formats the result with its details.
fn evaluate_condition(condition: &str, script: &str) -> String {
    let measure = format!("{{id: m, at: root, of: items, op: mean, {POLICY}}}");
    let outcome = score_review(
        &parse_framework(&pack_with_ladder(&measure, &format!("[{condition}]"))),
        &inputs(script),
    );
    let it = &outcome.ladders[0].rungs[1].conditions[0];
    let holds = match it.holds {
        Some(true) => "yes",
        Some(false) => "no",
        None => "open",
    };
    format!("{holds}: {} {}", data_text(&it.text), data_text(&it.detail.0))
}

#[test]
fn each_condition_explains_its_result() {
    let all = "a: q1=full q2=part q3=none q4=most\nfact: incidents=2";
    let mut out = String::new();
    for condition in [
        "{measure: m, min: \"2.25\"}",
        "{measure: m, below: \"2.25\"}",
        "{measure: m, min: {measure: m, times: \"0.5\"}}",
        "{all_met: {where: {level: 1}}}",
        "{all_met: {where: {ids: [q1, q4]}}}",
        "{share_met: {min: \"0.5\"}}",
        "{open: {points_max: 5}}",
        "{open: {points_max: 1}}",
        "{open: {points_max: 1, but: [q2, q3]}}",
        "{open: {points_max: 5, never: [q3]}}",
        "{answered: {share: 1}}",
        "{facts: {id: incidents, max: 2}}",
        "{facts: {id: incidents, max: 1}}",
        "{facts: {id: unheard-of, max: 1}}",
        "{any_of: [{measure: m, min: 3}, {facts: {id: incidents, max: 2}}]}",
        "{any_of: [{measure: m, min: 3}, {facts: {id: unheard-of, max: 2}}]}",
    ] {
        writeln!(out, "{}", evaluate_condition(condition, all)).unwrap();
    }
    expect![[r"
        yes: Figure { title: m, min: Some(Number(2.25)) } []
        no: Figure { title: m, below: Some(Number(2.25)) } []
        yes: Figure { title: m, min: Some(Times(0.5, m)) } []
        no: Share { of: InputFilter { level: Some(1) }, min: 1 } [Met { n: 1, of: 2 }, NotMet(ListedNames { first: [Two] })]
        yes: Share { of: InputFilter { ids: [Name(q1), Name(q4)] }, min: 1 } [Met { n: 2, of: 2 }]
        yes: Share { of: InputFilter { }, min: 0.5 } [Met { n: 2, of: 4 }]
        yes: UnmetLimit { max_points: 5 } []
        no: UnmetLimit { max_points: 1 } [UnmetRequired(ListedNames { first: [Two, Three] })]
        yes: UnmetLimit { max_points: 1, excused: [ExcusedQuestion { question: q2 }, ExcusedQuestion { question: q3 }] } []
        no: UnmetLimit { max_points: 5, always_required: [q3] } [UnmetRequired(ListedNames { first: [Three] })]
        yes: Answered(1) [Answered { n: 4, of: 4 }]
        yes: Fact { name: incidents, max: 2 } []
        no: Fact { name: incidents, max: 1 } []
        open: Fact { name: unheard of, max: 1 } [NotCounted(unheard of)]
        yes: AnyOf([Figure { title: m, min: Some(Number(3)) }, Fact { name: incidents, max: 2 }]) []
        open: AnyOf([Figure { title: m, min: Some(Number(3)) }, Fact { name: unheard of, max: 2 }]) [NotCounted(unheard of)]
    "]]
    .assert_eq(&out);
}

#[test]
fn missing_answers_leave_a_condition_undetermined_unless_it_has_failed() {
    let mut out = String::new();
    for (condition, script) in [
        ("{all_met: {}}", "a: q1=full"),
        ("{all_met: {}}", "a: q1=none"),
        ("{all_met: {where: {tag: basic}}}", "a: q1=na q2=na"),
        ("{share_met: {min: \"0.5\"}}", "a: q1=full q2=full"),
        ("{share_met: {min: \"0.5\"}}", "a: q1=none q2=none q3=none"),
        ("{share_met: {min: \"0.5\"}}", "a: q1=none q2=none"),
        ("{open: {points_max: 3}}", "a: q1=none q2=none"),
        ("{open: {points_max: 3}}", "a: q4=none"),
        ("{measure: m, min: 0}", "a: q1=full"),
        ("{measure: m, min: 0}", "a: q1=na q2=na q3=na q4=na"),
        ("{answered: {share: \"0.5\"}}", "a: q1=full q2=na"),
    ] {
        writeln!(out, "{}", evaluate_condition(condition, script)).unwrap();
    }
    expect![[r"
        open: Share { of: InputFilter { }, min: 1 } [Met { n: 1, of: 4 }, NotAnswered(ListedNames { first: [Two, Three, Four] })]
        no: Share { of: InputFilter { }, min: 1 } [Met { n: 0, of: 4 }, NotMet(ListedNames { first: [One] }), NotAnswered(ListedNames { first: [Two, Three, Four] })]
        no: Share { of: InputFilter { tag: Some(basic) }, min: 1 } [NothingApplies]
        yes: Share { of: InputFilter { }, min: 0.5 } [Met { n: 2, of: 4 }]
        no: Share { of: InputFilter { }, min: 0.5 } [Met { n: 0, of: 4 }, NotMet(ListedNames { first: [One, Two, Three] }), NotAnswered(ListedNames { first: [Four] })]
        open: Share { of: InputFilter { }, min: 0.5 } [Met { n: 0, of: 4 }, NotMet(ListedNames { first: [One, Two] }), NotAnswered(ListedNames { first: [Three, Four] })]
        open: UnmetLimit { max_points: 3 } [NotAnswered(ListedNames { first: [Three, Four] })]
        no: UnmetLimit { max_points: 3 } [UnmetRequired(ListedNames { first: [Four] })]
        open: Figure { title: m, min: Some(Number(0)) } [AtPlace(m, Some(Unanswered { n: 3, of: 4 }))]
        no: Figure { title: m, min: Some(Number(0)) } [AtPlace(m, Some(NothingApplies))]
        no: Answered(0.5) [Answered { n: 1, of: 3 }]
    "]].assert_eq(&out);
}

#[test]
fn a_question_can_depend_on_another_answer() {
    let measure = "{id: m, at: root, of: items, op: mean, blank: skip, na: exclude}";
    let pack =
        pack(measure).replace("id: q4, ", "id: q4, depends_on: {node: q1, options: [full]}, ");
    let how = |script: &str| {
        source_text(&score_review(&parse_framework(&pack), &inputs(script)).questions[&id("q4")])
    };
    assert_eq!(how(""), "NotYetAsked");
    assert_eq!(how("a: q1=none q4=full"), "NotAsked");
    assert_eq!(how("a: q1=full"), "NotAnswered");
    assert_eq!(how("a: q1=full q4=part"), "One");
    assert_eq!(how("a: q1=full q4=part\nagreed: q1=none"), "NotAsked");
}

#[test]
fn a_measure_can_be_computed_at_every_level_of_the_tree() {
    let pack = r#"
muster_pack: 1
id: deep
version: "1"
title: {en: Deep}
languages: [en]
scales: {s: {options: [{id: no, value: 0}, {id: yes, value: 1}], na: deny}}
measures:
  - {id: score, at: "*", of: children, op: mean, weight: item, blank: block}
  - {id: all, at: root, of: score, op: mean, weight: node, blank: block}
  - {id: twice, at: root, of: [all, all], op: sum, blank: block}
nodes:
  - id: a
    kind: dimension
    weight: 3
    children:
      - {id: a1, kind: topic, children: [{id: x, assessable: true, scale: s, text: {en: x}}, {id: y, assessable: true, scale: s, text: {en: y}}]}
      - {id: a2, kind: topic, weight: 2, children: [{id: z, assessable: true, scale: s, text: {en: z}}]}
  - {id: b, kind: dimension, assessable: true, scale: s, text: {en: b}}
"#;
    check_outcome(
        pack,
        "p: x=yes y=no z=yes b=no",
        &expect![[r"
        tier: - (NoTiers)
        score a: 5/6
        score a1: 0.5
        score x: 1
        score y: 0
        score a2: 1
        score z: 1
        score b: 0
        all: 0.625
        twice: 1.25
    "]],
    );
}

#[test]
fn an_answer_that_may_not_count_widens_the_range_of_stacked_levels() {
    // Question 2 counts only if question 4, which is unanswered, gets the answer “full”.
    let range = |min: &str, script: &str| {
        let measure = format!("{{id: m, at: root, of: items, op: stack, {POLICY}}}");
        let pack = pack_with_ladder(&measure, &format!("[{{measure: m, min: \"{min}\"}}]"))
            .replace("id: q2, ", "id: q2, depends_on: {node: q4, options: [full]}, ");
        let outcome = score_review(&parse_framework(&pack), &inputs(script));
        let range = outcome.provisional.unwrap();
        [range.worst, range.best].map(|it| it.unwrap().name)
    };
    // If question 2 counts, the first level is half met. If it doesn't, the level is fully met
    // (first case) or not met at all (second case).
    assert_eq!(range("1", "a: q1=full q2=none q3=none"), ["Floor", "Top"]);
    assert_eq!(range("0.5", "a: q1=none q2=full q3=none"), ["Floor", "Top"]);
}
