//! Tests of scoring with small frameworks.
//!
//! In the scripts, which [`inputs`] explains, `a: q1=4 q2=na` means that the person `a` answers
//! `q1` with option 4, and `q2` with “not applicable”.

mod notation;
mod operators;
mod policies;
mod properties;
mod ranges;
mod what_if;

use std::{fmt::Write as _, sync::Arc};

use expect_test::{Expect, expect};
use muster_base::{
    exact::Exact,
    ids::{MemberId, Name, OptionId},
};
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue, evidence::Evidence},
    framework::Framework,
    score::{explanation::Clause, *},
};

use self::notation::{data_text, source_text};

/// Five dimensions with one question each, and tiers like those of the default framework. The ids
/// of options are their values.
const FIVE: &str = r#"
muster_pack: 1
id: five
version: "1"
title: {en: Five}
languages: [en]
scales:
  fine:
    range: ["1", "5"]
    options:
      - {id: "1", value: "1"}
      - {id: "1.59", value: "1.59"}
      - {id: "1.6", value: "1.6"}
      - {id: "2.59", value: "2.59"}
      - {id: "2.6", value: "2.6"}
      - {id: "3", value: "3"}
      - {id: "3.95", value: "3.95"}
      - {id: "4", value: "4"}
      - {id: "5", value: "5"}
measures:
  - {id: dimension, at: dimension, of: items, op: mean, weight: item, blank: block, na: exclude}
  - {id: overall, at: root, of: dimension, op: mean, blank: block, na: exclude}
ladders:
  - id: dimension_tier
    at: dimension
    mode: cumulative
    rungs:
      - {id: early, name: {en: Early-Stage}}
      - {id: strategic, name: {en: Strategic}, require: [{measure: dimension, min: "2.6"}]}
      - {id: optimized, name: {en: Optimized}, require: [{measure: dimension, min: "4.0"}]}
  - id: tier
    at: root
    mode: cumulative
    rungs:
      - {id: early, name: {en: Early-Stage}}
      - id: strategic
        name: {en: Strategic}
        require:
          - {measure: overall, min: "2.6"}
          - each: {measure: dimension, min: "2.6", except: 1}
          - each: {measure: dimension, min: "1.6"}
      - id: optimized
        name: {en: Optimized}
        require:
          - {measure: overall, min: "4.0"}
          - each: {measure: dimension, min: "2.6"}
          - evidence: {kind: exercise-record, max_age_days: 365}
nodes:
  - {id: L, kind: dimension, text: {en: Leadership}, children: [{id: l, assessable: true, scale: fine, text: {en: l}}]}
  - {id: S, kind: dimension, text: {en: Staffing}, children: [{id: s, assessable: true, scale: fine, text: {en: s}}]}
  - {id: P, kind: dimension, text: {en: Processes}, children: [{id: p, assessable: true, scale: fine, text: {en: p}, evidence: {kind: exercise-record}}]}
  - {id: T, kind: dimension, text: {en: Technology}, children: [{id: t, assessable: true, scale: fine, text: {en: t}}]}
  - {id: M, kind: dimension, text: {en: Measurement}, children: [{id: m, assessable: true, scale: fine, text: {en: m}}]}
"#;

fn parse_framework(pack: &str) -> Framework {
    crate::boundaries::parse_framework(pack.as_bytes())
}

fn member(name: &str) -> MemberId {
    let mut bytes = [0; 16];
    bytes.iter_mut().zip(name.bytes()).for_each(|(to, from)| *to = from);
    MemberId::from_bytes(bytes)
}

fn id(text: &str) -> OptionId {
    text.parse().unwrap()
}

/// Returns the value that a script calls `text`: an option, `na` for “not applicable” or `dk` for
/// “don't know”.
fn answer_value(text: &str) -> AnswerValue {
    match text {
        "na" => AnswerValue::NotApplicable { reason: "not here".to_owned() },
        "dk" => AnswerValue::DontKnow,
        option => AnswerValue::Option(id(option)),
    }
}

/// Returns an answer of a script: `4`, `4@2026-05-01` if it was tested on that day, with a record
/// of the exercise, or `4@doc` if it is documented.
fn answer(text: &str) -> Answer {
    let Some((text, basis)) = text.split_once('@') else { return Answer::new(answer_value(text)) };
    let answer = Answer::new(answer_value(text));
    if basis == "doc" {
        return Answer { basis: AnswerBasis::Documented, ..answer };
    }
    let day = basis.parse().unwrap();
    let record = Evidence::of_text("minutes", "exercise-record", Some(day));
    Answer { basis: AnswerBasis::Tested(day), evidence: vec![record], ..answer }
}

fn no_answers() -> ScoringInputs {
    ScoringInputs::new("2026-11-21".parse().unwrap())
}

/// Returns the inputs that a script describes.
///
/// `alice: l=3 s=na` means that Alice answers question `l` with option `3` ([`answer`]) and `s`
/// with “not applicable”. `agreed: l=4` sets an agreed answer, `fact: incidents=2` a fact, and
/// `role: alice=it` a role.
fn inputs(script: &str) -> ScoringInputs {
    let mut inputs = no_answers();
    for line in script.lines().map(str::trim).filter(|it| !it.is_empty()) {
        let (author, entries) = line.split_once(": ").unwrap();
        for entry in entries.split_whitespace() {
            let (key, value) = entry.split_once('=').unwrap();
            match author {
                "agreed" => drop(inputs.agreed.insert(id(key), answer_value(value))),
                "fact" => drop(inputs.facts.insert(key.to_owned(), value.parse().unwrap())),
                "role" => drop(inputs.roles.insert(member(key), value.to_owned())),
                _ => {
                    drop(inputs.answers_mut(id(key)).insert(member(author), answer(value).into()));
                }
            }
        }
    }
    inputs
}

/// Formats the tier, the range of possible tiers (“band”) and all measures. “At most” marks a range
/// that may be wider than necessary.
fn render(outcome: &ReviewOutcome) -> String {
    let tier = |tier: &Option<Tier>| tier.as_ref().map_or("-".to_owned(), |it| it.name.clone());
    let mut out = format!("tier: {}", tier(&outcome.tier));
    if let Some(why) = &outcome.undetermined {
        write!(out, " ({})", data_text(why)).unwrap();
    }
    if let Some(provisional) = &outcome.provisional {
        let exact = if provisional.exact { "" } else { ", at most" };
        write!(out, "\nband: {} to {}{exact}", tier(&provisional.worst), tier(&provisional.best))
            .unwrap();
    }
    for measure in &outcome.measures {
        let place = measure.node.as_ref().map_or(String::new(), |it| format!(" {it}"));
        let value = measure.value.as_ref().map_or_else(
            || measure.blocked.as_ref().map_or_else(String::new, data_text),
            ToString::to_string,
        );
        write!(out, "\n{}{place}: {value}", measure.measure).unwrap();
    }
    out.push('\n');
    out
}

/// Asserts the result of `pack` for the answers of `script`.
fn check_outcome(pack: &str, script: &str, expected: &Expect) {
    expected.assert_eq(&render(&score_review(&parse_framework(pack), &inputs(script))));
}

fn tier_of(pack: &str, script: &str) -> String {
    let outcome = score_review(&parse_framework(pack), &inputs(script));
    outcome.tier.map_or("-".to_owned(), |it| it.id.to_string())
}

#[test]
fn a_tier_is_reached_at_its_limit_but_not_just_below() {
    assert_eq!(tier_of(FIVE, "a: l=2.6 s=2.6 p=2.6 t=2.6 m=2.6"), "strategic");
    assert_eq!(tier_of(FIVE, "a: l=2.59 s=2.6 p=2.6 t=2.6 m=2.6"), "early");
    assert_eq!(tier_of(FIVE, "a: l=2.59 s=3 p=2.6 t=2.6 m=2.6"), "strategic");
    assert_eq!(tier_of(FIVE, "a: l=2.59 s=2.59 p=5 t=5 m=5"), "early");
    assert_eq!(tier_of(FIVE, "a: l=1.6 s=5 p=5 t=5 m=5"), "strategic");
    assert_eq!(tier_of(FIVE, "a: l=1.59 s=5 p=5 t=5 m=5"), "early");
}

#[test]
fn the_highest_tier_needs_an_exercise_of_the_last_year() {
    let tier = |exercise: &str| tier_of(FIVE, &format!("a: l=4 s=4 p={exercise} t=4 m=4"));
    assert_eq!(tier("4"), "strategic");
    assert_eq!(tier("4@doc"), "strategic");
    assert_eq!(tier("4@2026-11-21"), "optimized");
    assert_eq!(tier("4@2025-11-21"), "optimized");
    assert_eq!(tier("4@2025-11-20"), "strategic");
    assert_eq!(tier("4@2026-11-22"), "optimized", "the local date may be one day ahead of UTC");
    assert_eq!(tier("4@2026-11-23"), "strategic");
}

#[test]
fn the_only_one_of_500_people_with_a_record_decides_the_tier() {
    let person = |number: u128| MemberId::from_bytes(number.to_be_bytes());
    let mut inputs = no_answers();
    for question in ["l", "s", "p", "t", "m"] {
        inputs
            .answers_mut(id(question))
            .extend((0..500).map(|it| (person(it), Arc::new(answer("4")))));
    }
    inputs.answers_mut(id("p")).insert(person(321), answer("4@2026-11-21").into());
    let tier = Firmness::new(&parse_framework(FIVE), &inputs).without_one_person.unwrap();
    assert_eq!(tier.id.as_str(), "strategic");
}

#[test]
fn only_a_dated_record_proves_an_exercise() {
    let score_answer = |answer: Answer| {
        let mut inputs = inputs("a: l=4 s=4 p=4 t=4 m=4");
        inputs.answers_mut(id("p")).insert(member("a"), answer.into());
        let outcome = score_review(&parse_framework(FIVE), &inputs);
        let top =
            outcome.ladders.iter().find(|it| it.node.is_none()).unwrap().rungs.last().unwrap();
        (outcome.tier.unwrap().id.to_string(), top.conditions[2].detail.0.clone())
    };
    let undated = Evidence::of_text("minutes", "exercise-record", None);
    let dated_by_test = Answer { evidence: vec![undated], ..answer("4@2026-11-20") };
    assert_eq!(score_answer(dated_by_test).0, "optimized");
    let without_evidence = Answer { evidence: Vec::new(), ..answer("4@2026-11-20") };
    let expected_detail = vec![Clause::TestedWithoutRecord("p".to_owned())];
    assert_eq!(score_answer(without_evidence), ("strategic".to_owned(), expected_detail));

    let tier_and_detail = |kind: &str, day: Option<&str>| {
        let day = day.map(|it| it.parse().unwrap());
        let evidence = vec![Evidence::of_text("minutes", kind, day)];
        score_answer(Answer { evidence, ..answer("4") })
    };
    let found =
        ("optimized".to_owned(), vec![Clause::RecordsFound(1, "2026-07-20".parse().unwrap())]);
    assert_eq!(tier_and_detail("exercise-record", Some("2026-07-20")), found);
    assert_eq!(tier_and_detail("Exercise record", Some("2026-07-20")), found);
    assert_eq!(tier_and_detail("exercise-record", Some("2025-07-20")).0, "strategic");
    let expected_detail =
        Clause::NoDatedRecord { question: "p".to_owned(), kind: "exercise-record".to_owned() };
    for (kind, day) in [("exercise-record", None), ("policy", Some("2026-07-20")), ("", None)] {
        let expected = ("strategic".to_owned(), vec![expected_detail.clone()]);
        assert_eq!(tier_and_detail(kind, day), expected, "{kind} {day:?}");
    }
}

#[test]
fn a_figure_that_is_rounded_to_the_limit_stays_below_it() {
    let script = "a: l=3.95 s=3.95 p=3.95@2026-11-01 t=3.95 m=3.95";
    let outcome = score_review(&parse_framework(FIVE), &inputs(script));
    assert_eq!(outcome.tier.unwrap().id.as_str(), "strategic");
    let top = outcome.ladders.iter().find(|it| it.node.is_none()).unwrap().rungs.last().unwrap();
    let overall = &top.conditions[0];
    assert_eq!(data_text(&overall.text), "Figure { title: overall, min: Some(Number(4)) }");
    assert_eq!(overall.holds, Some(false));
    assert_eq!(overall.margin.as_ref().unwrap().to_string(), "-0.05");
}

#[test]
fn an_unanswered_dimension_leaves_the_tier_undetermined() {
    check_outcome(
        FIVE,
        "a: l=3 s=3 p=3 t=1.6",
        &expect![[r"
        tier: - (UndeterminedRung { rung: Strategic, why: [AtPlace(overall, Some(NoValueYet { names: [Measurement] })), AtPlace(Measurement, Some(Unanswered { n: 1, of: 1 }))] })
        band: Early-Stage to Strategic
        dimension L: 3
        dimension S: 3
        dimension P: 3
        dimension T: 1.6
        dimension M: Unanswered { n: 1, of: 1 }
        overall: NoValueYet { names: [Measurement] }
    "]],
    );
}

#[test]
fn a_tier_is_given_if_no_missing_answer_can_change_it() {
    check_outcome(
        FIVE,
        "a: l=1 s=1 p=1 t=1",
        &expect![[r"
            tier: Early-Stage
            band: Early-Stage to Early-Stage
            dimension L: 1
            dimension S: 1
            dimension P: 1
            dimension T: 1
            dimension M: Unanswered { n: 1, of: 1 }
            overall: NoValueYet { names: [Measurement] }
        "]],
    );
}

#[test]
fn a_dimension_that_does_not_apply_has_no_score_and_is_left_out() {
    check_outcome(
        FIVE,
        "a: l=3 s=3 p=3 t=3 m=na",
        &expect![[r"
        tier: Strategic
        dimension L: 3
        dimension S: 3
        dimension P: 3
        dimension T: 3
        dimension M: NothingApplies
        overall: 3
    "]],
    );
    check_outcome(
        FIVE,
        "a: l=na s=na p=na t=na m=na",
        &expect![[r"
            tier: - (UndeterminedRung { rung: Strategic, why: [AtPlace(overall, Some(NothingApplies)), NothingApplies] })
            dimension L: NothingApplies
            dimension S: NothingApplies
            dimension P: NothingApplies
            dimension T: NothingApplies
            dimension M: NothingApplies
            overall: NothingApplies
        "]],
    );
}

#[test]
fn without_answers_every_tier_is_possible() {
    check_outcome(
        FIVE,
        "",
        &expect![[r"
            tier: - (UndeterminedRung { rung: Strategic, why: [AtPlace(overall, Some(NoValueYet { names: [Leadership, Staffing, Processes, Technology, Measurement] })), AtPlace(Leadership, Some(Unanswered { n: 1, of: 1 })), AtPlace(Staffing, Some(Unanswered { n: 1, of: 1 })), AtPlace(Processes, Some(Unanswered { n: 1, of: 1 })), AtPlace(Technology, Some(Unanswered { n: 1, of: 1 })), AtPlace(Measurement, Some(Unanswered { n: 1, of: 1 }))] })
            band: Early-Stage to Optimized
            dimension L: Unanswered { n: 1, of: 1 }
            dimension S: Unanswered { n: 1, of: 1 }
            dimension P: Unanswered { n: 1, of: 1 }
            dimension T: Unanswered { n: 1, of: 1 }
            dimension M: Unanswered { n: 1, of: 1 }
            overall: NoValueYet { names: [Leadership, Staffing, Processes, Technology, Measurement] }
        "]],
    );
}

#[test]
fn a_result_explains_its_conditions_and_figures() {
    let outcome =
        score_review(&parse_framework(FIVE), &inputs("a: l=3 s=2.59 p=3 t=1.59 m=3\nb: l=5 m=na"));
    let ladder = outcome.ladders.iter().find(|it| it.node.is_none()).unwrap();
    let mut out = String::new();
    for rung in &ladder.rungs {
        writeln!(out, "{} {:?}", rung.name, rung.holds).unwrap();
        for condition in &rung.conditions {
            let figure =
                |it: &Option<Exact>| it.as_ref().map_or("-".to_owned(), ToString::to_string);
            let figures =
                [figure(&condition.value), figure(&condition.limit), figure(&condition.margin)]
                    .join(" ");
            let text = data_text(&condition.text);
            let detail = data_text(&condition.detail.0);
            writeln!(out, "  {text} {:?} [{figures}] {detail}", condition.holds).unwrap();
        }
    }
    writeln!(out, "stopped by {:?}", ladder.stopped_by.as_ref().map(Name::as_str)).unwrap();
    for it in outcome.measures.iter().filter(|it| it.node.is_none()) {
        writeln!(
            out,
            "{}: {:?}",
            data_text(&it.rule),
            it.used.iter().map(|(name, value)| format!("{} {}", *name, *value)).collect::<Vec<_>>()
        )
        .unwrap();
    }
    for (id, it) in &outcome.questions {
        writeln!(out, "{id}: {} n={} na={}", source_text(it), it.n, it.not_applicable).unwrap();
    }
    expect![[r#"
        Early-Stage Some(true)
        Strategic Some(false)
          Figure { title: overall, min: Some(Number(2.6)) } Some(true) [2.836 2.6 0.236] []
          Everywhere { title: dimension, min: 2.6, except: 1 } Some(false) [2.59 2.6 -0.01] [Below { places: [(Technology, Some(1.59)), (Staffing, Some(2.59))], limit: Some(2.6) }]
          Everywhere { title: dimension, min: 1.6, except: 0 } Some(false) [1.59 1.6 -0.01] [Below { places: [(Technology, Some(1.59))], limit: Some(1.6) }]
        Optimized Some(false)
          Figure { title: overall, min: Some(Number(4)) } Some(false) [2.836 4 -1.164] []
          Everywhere { title: dimension, min: 2.6, except: 0 } Some(false) [1.59 2.6 -1.01] [Below { places: [(Technology, Some(1.59)), (Staffing, Some(2.59))], limit: Some(2.6) }]
          Evidence { kind: exercise record, at_least: 1, days: 365 } Some(false) [0 1 -1] [NotRecorded]
        stopped by Some("strategic")
        MeasureRule { op: Mean, n: 5, blank: Block }: ["Leadership 4", "Staffing 2.59", "Processes 3", "Technology 1.59", "Measurement 3"]
        l: Several(Median, 2) n=2 na=0
        m: One n=1 na=1
        p: One n=1 na=0
        s: One n=1 na=0
        t: One n=1 na=0
    "#]].assert_eq(&out);
}

/// Returns a framework with ten questions on a scale from 1 to 5, the given measure `total`, and
/// `extra` keys.
fn ten_questions(measure: &str, extra: &str) -> String {
    let mut questions = String::new();
    for it in 0..10 {
        writeln!(
            questions,
            "      - {{id: q{it}, assessable: true, scale: s, text: {{en: q{it}}}}}"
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
      - {{id: "1", value: "1"}}
      - {{id: "2", value: "2"}}
      - {{id: "3", value: "3"}}
      - {{id: "4", value: "4"}}
      - {{id: "5", value: "5"}}
{extra}
measures:
  - {measure}
ladders:
  - id: tier
    at: root
    mode: cumulative
    rungs:
      - {{id: low, name: {{en: Low}}}}
      - {{id: mid, name: {{en: Mid}}, require: [{{measure: total, min: "2"}}]}}
      - {{id: high, name: {{en: High}}, require: [{{measure: total, min: "4"}}]}}
nodes:
  - id: d
    kind: dimension
    text: {{en: D}}
    children:
{questions}"#
    )
}

const MEAN: &str = "{id: total, at: root, of: items, op: mean, blank: skip, na: exclude}";

#[test]
fn missing_answers_leave_a_range_of_tiers() {
    check_outcome(
        &ten_questions(MEAN, ""),
        "a: q0=5",
        &expect![[r"
        tier: High
        band: Low to High
        total: 5
    "]],
    );
    check_outcome(
        &ten_questions(MEAN, ""),
        "a: q0=5 q1=5 q2=5 q3=5 q4=5 q5=5 q6=5 q7=5",
        &expect![[r"
        tier: High
        band: High to High
        total: 5
    "]],
    );
}

#[test]
fn missing_answers_count_as_the_measure_defines() {
    let total = |blank: &str| {
        let measure =
            format!("{{id: total, at: root, of: items, op: mean, blank: {blank}, na: worst}}");
        let outcome =
            score_review(&parse_framework(&ten_questions(&measure, "")), &inputs("a: q0=5 q1=na"));
        let total = &outcome.measures[0];
        total
            .value
            .as_ref()
            .map_or_else(|| data_text(total.blocked.as_ref().unwrap()), ToString::to_string)
    };
    assert_eq!(total("worst"), "1.4");
    assert_eq!(total("skip"), "3");
    assert_eq!(total("{value: \"2\"}"), "2.2");
    assert_eq!(total("block"), "Unanswered { n: 8, of: 10 }");
}

#[test]
fn answers_of_several_respondents_are_combined_into_one_value() {
    let combine = |rule: &str, script: &str| {
        let pack = ten_questions(MEAN, &format!("respondents: {rule}"));
        let outcome = score_review(&parse_framework(&pack), &inputs(script));
        let it = outcome.questions[&id("q0")].clone();
        let value = match &it.value {
            QuestionValue::Value { value, .. } => {
                value.as_ref().map_or("no number".to_owned(), ToString::to_string)
            }
            QuestionValue::NotApplicable => "n/a".to_owned(),
            QuestionValue::Blank => "blank".to_owned(),
        };
        format!("{value}: {}", source_text(&it))
    };
    let three = "a: q0=1\nb: q0=2\nc: q0=5";
    assert_eq!(combine("{}", three), "2: Several(Median, 3)");
    assert_eq!(combine("{combine: mean}", three), "8/3: Several(Mean, 3)");
    assert_eq!(combine("{combine: min}", three), "1: Several(Min, 3)");
    assert_eq!(combine("{combine: max}", three), "5: Several(Max, 3)");
    assert_eq!(
        combine("{combine: mode}", "a: q0=5\nb: q0=5\nc: q0=1\nd: q0=1"),
        "1: Several(Mode, 4)"
    );
    assert_eq!(combine("{}", "a: q0=2\nb: q0=5"), "3.5: Several(Median, 2)");
    assert_eq!(combine("{}", "a: q0=2"), "2: One");
    assert_eq!(combine("{}", "a: q0=dk"), "blank: NobodyKnows");
    assert_eq!(combine("{}", "a: q0=2\nb: q0=dk"), "2: One");
    assert_eq!(
        combine("{quorum: 2}", "a: q0=2\nb: q0=dk"),
        "blank: TooFewVoices { counted: 1, needed: 2 }"
    );
    assert_eq!(
        combine("{flag_spread: 3}", "a: q0=2\nb: q0=5"),
        "3.5: Several(Median, 2); Spread(3)"
    );
    assert_eq!(combine("{}", "a: q0=2\nb: q0=5\nagreed: q0=4"), "4: Agreed");
    assert_eq!(combine("{agreed: none}", "a: q0=2\nagreed: q0=4"), "2: One");
    assert_eq!(combine("{}", "a: q0=na\nb: q0=5"), "5: One");
    assert_eq!(
        combine("{}", "a: q0=na\nb: q0=5\nc: q0=na"),
        "n/a: NotApplicableByRespondents { n: 2, of: 3 }"
    );
    assert_eq!(
        combine("{na: any}", "a: q0=na\nb: q0=5"),
        "n/a: NotApplicableByRespondents { n: 1, of: 2 }"
    );
    assert_eq!(combine("{na: all}", "a: q0=na\nb: q0=5\nc: q0=na"), "5: One");
    assert_eq!(combine("{}", "a: q0=9"), "blank: NotAnswered");
}
