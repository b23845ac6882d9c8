//! Tests of the rules for missing and “not applicable” answers, targets, baselines, answers about
//! oneself, proof, and items that are due again.
//!
//! In the scripts, which [`inputs`] explains, `a: q1=4 q2=na` means that the person `a` answers
//! `q1` with option 4, and `q2` with “not applicable”.

use super::*;

/// Returns a pack with ten questions on a scale from 0 to 4, one measure, and `extra` keys.
fn pack(measure: &str, extra: &str) -> String {
    let mut nodes = String::new();
    for it in 0..10 {
        let tags = match it {
            0 => {
                ", tags: [core, about:ciso], evidence: {kind: drill, max_age_days: 100}, met_needs: tested"
            }
            1 => ", tags: [core]",
            2 => ", met_needs: reason",
            _ => "",
        };
        writeln!(
            nodes,
            "      - {{id: q{it}, assessable: true, scale: s, text: {{en: q{it}}}{tags}}}"
        )
        .unwrap();
    }
    format!(
        r#"
muster_pack: 1
id: ten
version: "1"
title: {{en: Ten}}
languages: [en]
scales:
  s:
    options:
      - {{id: "0", value: "0", met: false}}
      - {{id: "1", value: "1", met: false}}
      - {{id: "2", value: "2", met: true}}
      - {{id: "4", value: "4", met: true}}
baselines: {{small: {{tags: [core]}}}}
cadence: [{{nodes: [d], every_days: 200, text: {{en: Drill}}}}]
{extra}
measures:
  - {measure}
ladders:
  - id: tier
    at: root
    mode: cumulative
    empty: fail
    na: exclude
    rungs: [{{id: low, name: {{en: Low}}}}, {{id: high, name: {{en: High}}, require: [{{measure: m, min: 2}}]}}]
nodes:
  - id: d
    kind: dimension
    text: {{en: D}}
    children:
{nodes}"#
    )
}

/// Returns the pack with the measure `m` of all questions by `rule`.
fn pack_with_rule(rule: &str) -> String {
    pack(&format!("{{id: m, at: root, of: items, {rule}}}"), "")
}

/// Returns the value of the measure, or the reason why it has none.
fn measure_value(rule: &str, inputs: &ScoringInputs) -> String {
    let outcome = score_review(&parse_framework(&pack_with_rule(rule)), inputs);
    let it = &outcome.measures[0];
    it.value.as_ref().map_or_else(|| data_text(it.blocked.as_ref().unwrap()), ToString::to_string)
}

#[test]
fn a_measure_has_no_value_if_too_many_answers_are_missing() {
    let rule = "op: mean, blank: {skip_up_to: \"0.7\"}, na: exclude";
    assert_eq!(measure_value(rule, &inputs("a: q0=4")), "Unanswered { n: 9, of: 10 }");
    assert_eq!(measure_value(rule, &inputs("a: q0=4 q1=2")), "Unanswered { n: 8, of: 10 }");
    assert_eq!(measure_value(rule, &inputs("a: q0=4 q1=4 q2=4")), "4");
    // “Not applicable” answers aren't missing.
    let most = "q3=na q4=na q5=na q6=na q7=na q8=na q9=na";
    assert_eq!(measure_value(rule, &inputs(&format!("a: q0=4 {most}"))), "4");
    let outcome = score_review(&parse_framework(&pack_with_rule(rule)), &inputs("a: q0=4"));
    assert_eq!(outcome.tier, None);
    assert_eq!(outcome.provisional.unwrap().best.unwrap().id.as_str(), "high");
}

#[test]
fn not_applicable_answers_count_as_the_measure_defines() {
    let all = |na: &str| {
        let answers: Vec<String> = (1..10).map(|it| format!("q{it}=4")).collect();
        measure_value(
            &format!("op: mean, blank: block, na: {na}"),
            &inputs(&format!("a: q0=na {}", answers.join(" "))),
        )
    };
    assert_eq!(all("exclude"), "4");
    assert_eq!(all("worst"), "3.6");
    assert_eq!(all("as_met"), "4");
    assert_eq!(all("as_target"), "4");
    assert_eq!(all("block"), "NotApplicable([q0])");
    // No answer can change that, so there is no range of tiers either.
    let rule = "op: mean, blank: block, na: block";
    let outcome = score_review(&parse_framework(&pack_with_rule(rule)), &inputs("a: q0=na q1=4"));
    assert_eq!((outcome.tier, outcome.provisional), (None, None));
}

#[test]
fn a_target_caps_values_and_replaces_not_applicable_answers() {
    let with_targets = |script: &str, targets: &[(&str, &str)]| {
        let targets = targets.iter().map(|(node, option)| (id(node), id(option)));
        ScoringInputs { targets: targets.collect(), ..inputs(script) }
    };
    let only = "where: {ids: [q3, q4]}, blank: block";
    let capped = format!("op: sum, {only}, na: exclude, cap: target");
    assert_eq!(measure_value(&capped, &with_targets("a: q3=4 q4=4", &[("q3", "1")])), "5");
    assert_eq!(measure_value(&capped, &with_targets("a: q3=0 q4=4", &[("q3", "1")])), "4");
    let as_target = format!("op: sum, {only}, na: as_target");
    assert_eq!(measure_value(&as_target, &with_targets("a: q3=na q4=4", &[("q3", "2")])), "6");
    assert_eq!(
        measure_value(&as_target, &with_targets("a: q3=na q4=1", &[])),
        "5",
        "the best, if none is set"
    );
    assert_eq!(
        measure_value(&as_target, &with_targets("a: q3=na q4=1", &[("q3", "7")])),
        "5",
        "not on the scale"
    );
    let met = format!("op: count, {only}, na: as_target");
    assert_eq!(measure_value(&met, &with_targets("a: q3=na q4=1", &[("q3", "2")])), "1");
    let normal = format!("op: mean, normalise: true, {only}, na: as_target, cap: target");
    assert_eq!(
        measure_value(&normal, &with_targets("a: q3=na q4=4", &[("q3", "2"), ("q4", "1")])),
        "0.375"
    );
}

#[test]
fn targets_are_refused_for_measures_without_questions() {
    let problems = |measure: &str| {
        let measures = format!(
            "{{id: n, at: root, of: items, op: mean, blank: block, na: exclude}}\n  - {measure}"
        );
        let problems = Framework::parse(pack(&measures, "").as_bytes(), "a.yaml").unwrap_err();
        problems.iter().map(ToString::to_string).find(|it| it.contains("target")).unwrap()
    };
    let value = problems("{id: m, at: root, of: n, op: mean, blank: block, na: as_target}");
    assert!(value.contains("only a question whose value counts has a target"), "{value}");
    let value =
        problems("{id: m, at: root, of: n, op: mean, blank: block, na: exclude, cap: target}");
    assert!(value.contains("only questions have a target"), "{value}");
    let value =
        problems("{id: m, at: root, of: items, op: mean, blank: block, na: exclude, cap: targt}");
    assert!(value.contains("“targt” is no cap (use “target” or a number)"), "{value}");
}

#[test]
fn a_baseline_narrows_the_framework_and_loses_no_answer() {
    let framework = parse_framework(&pack_with_rule("op: mean, blank: block, na: exclude"));
    let whole = inputs("a: q0=4 q1=2 q5=0");
    let narrowed = ScoringInputs { baselines: [id("small")].into(), ..whole.clone() };
    let outcome = score_review(&framework, &narrowed);
    assert_eq!(outcome.measures[0].value.as_ref().unwrap().to_string(), "3");
    assert_eq!((outcome.coverage.answered, outcome.coverage.applicable), (2, 2));
    assert_eq!(outcome.tier.unwrap().id.as_str(), "high");
    assert_eq!(outcome.questions.len(), 10);
    assert_eq!(source_text(&outcome.questions[&id("q5")]), "OutsideBaseline");
    // Without the baseline, all questions and their answers count again.
    let outcome = score_review(&framework, &whole);
    assert_eq!(source_text(&outcome.questions[&id("q5")]), "One");
    assert_eq!(outcome.coverage.applicable, 10);
    // With an unknown baseline there is no result.
    let unknown = ScoringInputs { baselines: [id("gone")].into(), ..narrowed };
    let outcome = score_review(&framework, &unknown);
    assert_eq!(outcome.tier, None);
    assert_eq!(outcome.undetermined, Some(Clause::NoBaseline(id("gone"))));
}

#[test]
fn answers_about_oneself_can_be_ignored() {
    let pack = pack(
        "{id: m, at: root, of: items, op: mean, blank: skip, na: exclude}",
        "respondents: {self_excluded: true}",
    );
    let how = |script: &str, question: &str| {
        let outcome = score_review(&parse_framework(&pack), &inputs(script));
        source_text(&outcome.questions[&id(question)])
    };
    let script = "role: a=ciso b=it\na: q0=4 q1=4\nb: q0=1 q1=1";
    assert_eq!(how(script, "q0"), "One; AboutOneself(1)");
    assert_eq!(how(script, "q1"), "Several(Median, 2)");
    assert_eq!(how("role: a=ciso\na: q0=4", "q0"), "NotAnswered; AboutOneself(1)");
    let problems = Framework::parse(pack.replace("about:ciso", "aboutness").as_bytes(), "a.yaml");
    let problems: Vec<String> = problems.unwrap_err().iter().map(ToString::to_string).collect();
    assert!(problems[0].contains("no question says whom it is about"), "{problems:?}");
}

#[test]
fn an_outdated_test_is_no_proof() {
    let met = |script: &str, question: &str| {
        let rule = "op: count, blank: skip, na: exclude";
        let outcome = score_review(&parse_framework(&pack_with_rule(rule)), &inputs(script));
        let QuestionValue::Value { met, .. } = outcome.questions[&id(question)].value else {
            panic!()
        };
        met.unwrap()
    };
    assert!(met("a: q0=4@2026-08-13", "q0"), "100 days");
    assert!(!met("a: q0=4@2026-08-12", "q0"), "101 days");
    assert!(!met("a: q0=4", "q0"));
    assert!(!met("a: q2=4", "q2"), "no reason is given");
    let mut inputs = inputs("a: q2=4");
    let value = inputs.answers_mut(id("q2")).get_mut(&member("a")).unwrap();
    "because".clone_into(&mut Arc::make_mut(value).note);
    let outcome = score_review(
        &parse_framework(&pack_with_rule("op: count, blank: skip, na: exclude")),
        &inputs,
    );
    assert_eq!(outcome.measures[0].value, Some(Exact::one()));
}

#[test]
fn old_or_undated_evidence_is_due_and_recurring_activities_are_not() {
    let rule = "op: mean, blank: skip, na: exclude";
    let describe = |script: &str| {
        let outcome = score_review(&parse_framework(&pack_with_rule(rule)), &inputs(script));
        let mut out = String::new();
        for item in &outcome.due_items {
            let last = item.last.map_or("never".to_owned(), |it| it.to_string());
            writeln!(out, "{} every {}: {last} {:?}", item.question, item.every_days, item.overdue)
                .unwrap();
        }
        out
    };
    assert_eq!(
        describe("a: q0=4@2026-08-12 q3=4@2026-05-04 q4=4"),
        "q0 every 100: 2026-08-12 Some(1)\n"
    );
    for script in ["a: q0=4", "a: q0=4@2026-11-23"] {
        assert_eq!(describe(script), "q0 every 100: never None\n");
    }
    for script in ["", "a: q0=4@2026-08-13", "a: q0=na", "a: q0=dk"] {
        assert_eq!(describe(script), "");
    }
}

#[test]
fn a_measure_can_read_another_at_a_given_depth() {
    let pack = r#"
muster_pack: 1
id: deep
version: "1"
title: {en: Deep}
languages: [en]
scales: {s: {options: [{id: no, value: 0}, {id: yes, value: 1}], na: deny}}
measures:
  - {id: score, at: "*", of: children, op: mean, blank: block}
  - {id: tops, at: root, of: score, op: mean, blank: block}
  - {id: topics, at: root, of: score, select: {depth: 2}, op: mean, blank: block}
nodes:
  - id: a
    kind: dimension
    children:
      - {id: a1, kind: topic, children: [{id: x, assessable: true, scale: s, text: {en: x}}]}
      - {id: a2, kind: topic, children: [{id: y, assessable: true, scale: s, text: {en: y}}]}
  - id: b
    kind: dimension
    children:
      - {id: b1, kind: topic, children: [{id: z, assessable: true, scale: s, text: {en: z}}]}
"#;
    let outcome = score_review(&parse_framework(pack), &inputs("p: x=yes y=no z=no"));
    let at_root = outcome.measures.iter().filter(|it| it.node.is_none());
    let values: Vec<String> =
        at_root.map(|it| it.value.as_ref().map_or("-".to_owned(), ToString::to_string)).collect();
    assert_eq!(values, ["0.25", "1/3"]);
    let wrong = pack.replace("depth: 2", "depth: 7");
    let problems = Framework::parse(wrong.as_bytes(), "a.yaml").unwrap_err();
    assert!(problems[0].to_string().contains("is not computed at that depth"), "{problems:?}");
}
