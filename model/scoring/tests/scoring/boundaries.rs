//! Tests of results close to a limit, which calculators often get wrong. Most have a small
//! framework of their own.

use std::fmt::Write as _;

use muster_base::ids::MemberId;
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue},
    framework::Framework,
    score::{ReviewOutcome, ScoringInputs, score_review},
};

const DEFAULT_FRAMEWORK: &[u8] =
    include_bytes!("../../../../assets/frameworks/five-dimensions.yaml");

pub(super) fn parse_framework(pack: &[u8]) -> Framework {
    Framework::parse(pack, "pack.yaml").unwrap_or_else(|problems| {
        let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
        panic!("{}", lines.join("\n"))
    })
}

/// Scores answers of one respondent, given like `q1=met q2=na`. `na` means “not applicable”.
fn score(framework: &Framework, answers: &str) -> ReviewOutcome {
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    let person = MemberId::from_bytes([1; 16]);
    for text in answers.split_whitespace() {
        let (question, option) = text.split_once('=').unwrap();
        let value = match option {
            "na" => AnswerValue::NotApplicable { reason: "not here".to_owned() },
            option => AnswerValue::Option(option.parse().unwrap()),
        };
        let answer = Answer { basis: AnswerBasis::Tested(inputs.as_of), ..Answer::new(value) };
        let question = question.parse().unwrap();
        framework.check_answer(&question, &answer).unwrap();
        inputs.answers_mut(question).insert(person, answer.into());
    }
    score_review(framework, &inputs)
}

/// Returns the id of the tier that is reached, or `none`.
fn tier(outcome: &ReviewOutcome) -> &str {
    outcome.tier.as_ref().map_or("none", |it| it.id.as_str())
}

/// Returns the value of a measure, or `none`.
fn measure_value(outcome: &ReviewOutcome, measure: &str) -> String {
    let outcome = outcome.measures.iter().find(|it| it.measure.as_str() == measure).unwrap();
    outcome.value.as_ref().map_or_else(|| "none".to_owned(), ToString::to_string)
}

/// Builds a framework that deducts points for unmet requirements.
///
/// Of 110 points, `keys` costs 5, or 3 if it is partly met; `plan` costs none; `guests` and `p0` to
/// `p29` cost one each. A result with 88 points or more is conditional, unless `plan`, `guests` or
/// a requirement of more than one point is unmet.
fn deduction_framework() -> Framework {
    let mut pack = r#"
muster_pack: 1
id: deducting
version: "1"
title: {en: Deducting}
languages: [en]
scales:
  s:
    options:
      - {id: open, met: false}
      - {id: part, met: false}
      - {id: met, met: true}
measures:
  - {id: points, at: root, of: items, op: deduct, start: 110, partial_option: part, blank: worst, na: as_met}
ladders:
  - id: status
    at: root
    mode: cumulative
    empty: fail
    na: exclude
    rungs:
      - {id: not-eligible, name: {en: Not eligible}}
      - id: conditional
        name: {en: Conditional}
        require:
          - {measure: points, min: 88}
          - any_of:
              - {open: {points_max: 1, never: [plan, guests]}}
      - {id: final, name: {en: Final}, require: [{all_met: {}}]}
nodes:
  - id: all
    kind: dimension
    text: {en: All}
    children:
      - {id: keys, assessable: true, scale: s, text: {en: keys}, points: 5, points_partial: 3}
      - {id: plan, assessable: true, scale: s, text: {en: plan}, points: 0}
      - {id: guests, assessable: true, scale: s, text: {en: guests}, points: 1}
"#
    .to_owned();
    for it in 0..30 {
        writeln!(
            pack,
            "      - {{id: p{it}, assessable: true, scale: s, text: {{en: p{it}}}, points: 1}}"
        )
        .unwrap();
    }
    parse_framework(pack.as_bytes())
}

/// Returns points and status if `open` of the requirements `p0` to `p29` are unmet, and all others
/// are met except for the answers in `others`.
fn score_deductions(open: usize, others: &str) -> (String, String) {
    let framework = deduction_framework();
    let mut answers = "keys=met plan=met guests=met".to_owned();
    for it in 0..30 {
        write!(answers, " p{it}={}", if it < open { "open" } else { "met" }).unwrap();
    }
    let outcome = score(&framework, &format!("{answers} {others}"));
    (measure_value(&outcome, "points"), tier(&outcome).to_owned())
}

fn result(points: &str, status: &str) -> (String, String) {
    (points.to_owned(), status.to_owned())
}

#[test]
fn eighty_seven_points_are_too_few_and_eighty_eight_are_enough() {
    assert_eq!(score_deductions(23, ""), result("87", "not-eligible"));
    assert_eq!(score_deductions(22, ""), result("88", "conditional"));
    assert_eq!(score_deductions(0, ""), result("110", "final"));
}

#[test]
fn eighty_eight_points_are_not_enough_if_a_mandatory_requirement_is_unmet() {
    assert_eq!(score_deductions(21, "guests=open"), result("88", "not-eligible"));
    assert_eq!(score_deductions(0, "plan=open"), result("110", "not-eligible"));
    assert_eq!(score_deductions(0, "guests=na"), result("110", "final"), "it doesn't apply");
    // Requirements of more than one point are mandatory, too.
    assert_eq!(score_deductions(0, "keys=open"), result("105", "not-eligible"));
    assert_eq!(score_deductions(0, "keys=part"), result("107", "not-eligible"));
}

/// Builds a framework with two questions. Their mean has limits at 2.6 and 5.
fn mean_framework() -> Framework {
    parse_framework(
        br#"
muster_pack: 1
id: averaging
version: "1"
title: {en: Averaging}
languages: [en]
scales:
  s:
    options:
      - {id: "0", value: "0"}
      - {id: "2", value: "2"}
      - {id: "2.59", value: "2.59"}
      - {id: "2.6", value: "2.6"}
      - {id: "3.2", value: "3.2"}
      - {id: "4.9", value: "4.9"}
      - {id: "5", value: "5"}
measures:
  - {id: mean, at: root, of: items, op: mean, blank: skip, na: exclude}
ladders:
  - id: band
    at: root
    mode: cumulative
    empty: fail
    rungs:
      - {id: low, name: {en: Low}}
      - {id: middle, name: {en: Middle}, require: [{measure: mean, min: "2.6"}]}
      - {id: high, name: {en: High}, require: [{measure: mean, min: "5"}]}
nodes:
  - {id: a, kind: dimension, assessable: true, scale: s, text: {en: a}}
  - {id: b, kind: dimension, assessable: true, scale: s, text: {en: b}}
"#,
    )
}

#[test]
fn a_mean_just_below_a_limit_is_below_it() {
    assert_eq!(tier(&score(&mean_framework(), "a=2.59 b=2.59")), "low");
    assert_eq!(tier(&score(&mean_framework(), "a=2.59 b=2.6")), "low", "2.595, shown as 2.6");
    assert_eq!(tier(&score(&mean_framework(), "a=2.6 b=2.6")), "middle");
    assert_eq!(
        tier(&score(&mean_framework(), "a=2 b=3.2")),
        "middle",
        "a sum that floats get wrong"
    );
}

#[test]
fn a_mean_just_below_the_limit_misses_it() {
    let outcome = score(&mean_framework(), "a=4.9 b=5");
    assert_eq!((tier(&outcome), measure_value(&outcome, "mean").as_str()), ("middle", "4.95"));
}

/// Builds a framework with practices of three levels, which count if they are largely (`LI`) or
/// fully (`FI`) implemented.
fn level_framework() -> Framework {
    parse_framework(
        br#"
muster_pack: 1
id: levelled
version: "1"
title: {en: Levelled}
languages: [en]
scales:
  s:
    na: deny
    options:
      - {id: NI, met: false}
      - {id: PI, met: false}
      - {id: LI, met: true}
      - {id: FI, met: true}
measures:
  - {id: first, at: root, of: items, where: {level: 1}, op: share, blank: worst}
  - {id: second, at: root, of: items, where: {level: 2}, op: share, blank: worst}
  - {id: third, at: root, of: items, where: {level: 3}, op: share, blank: worst}
ladders:
  - id: mil
    at: root
    mode: cumulative
    rungs:
      - {id: "0", name: {en: Level 0}}
      - {id: "1", name: {en: Level 1}, require: [{measure: first, min: 1}]}
      - {id: "2", name: {en: Level 2}, require: [{measure: second, min: 1}]}
      - {id: "3", name: {en: Level 3}, require: [{measure: third, min: 1}]}
nodes:
  - id: domain
    kind: dimension
    text: {en: Domain}
    children:
      - {id: a1, assessable: true, scale: s, text: {en: a}, level: 1}
      - {id: b1, assessable: true, scale: s, text: {en: b}, level: 1}
      - {id: a2, assessable: true, scale: s, text: {en: c}, level: 2}
      - {id: a3, assessable: true, scale: s, text: {en: d}, level: 3}
"#,
    )
}

#[test]
fn one_partly_implemented_practice_of_level_one_prevents_every_level() {
    assert_eq!(tier(&score(&level_framework(), "a1=FI b1=PI a2=FI a3=FI")), "0");
    assert_eq!(tier(&score(&level_framework(), "a1=FI b1=LI a2=FI a3=FI")), "3");
}

#[test]
fn levels_two_and_three_do_not_count_while_level_one_is_unmet() {
    assert_eq!(tier(&score(&level_framework(), "a1=FI a2=FI a3=FI")), "0", "one is not answered");
    assert_eq!(
        tier(&score(&level_framework(), "a1=FI b1=FI a3=FI")),
        "1",
        "levels are not skipped"
    );
    assert_eq!(tier(&score(&level_framework(), "")), "0");
}

/// Scores the default framework. `level` returns the answer to a question, if any, by its dimension
/// and its position there.
fn score_default(level: impl Fn(&str, usize) -> Option<&'static str>) -> ReviewOutcome {
    let framework = parse_framework(DEFAULT_FRAMEWORK);
    let mut answers = String::new();
    for dimension in framework.dimensions() {
        let scored = dimension.children.iter().filter(|it| it.scale.is_some());
        for (position, node) in scored.enumerate() {
            // An essential always applies.
            let level = level(dimension.id.as_str(), position);
            if let Some(level) = level.filter(|it| !node.essential || *it != "na") {
                write!(answers, " {}={level}", node.id).unwrap();
            }
        }
    }
    score(&framework, &answers)
}

#[test]
fn there_is_no_score_if_no_question_applies() {
    assert_eq!(measure_value(&score(&mean_framework(), "a=na b=na"), "mean"), "none");
    let outcome = score_default(|_, _| Some("na"));
    assert_eq!((tier(&outcome), measure_value(&outcome, "overall").as_str()), ("none", "none"));
    assert!(outcome.dimensions.iter().all(|it| it.score.is_none()));
    assert!(outcome.undetermined.is_some());
}

#[test]
fn one_answer_of_ten_is_not_enough_for_a_tier() {
    let one_answer = score_default(|_, position| (position == 0).then_some("level4"));
    assert_eq!(tier(&one_answer), "none");
    let reason = format!("{:?}", one_answer.undetermined);
    assert!(reason.contains("Unanswered { n: 9, of: 10 }"), "{reason}");
    let provisional = one_answer.provisional.unwrap();
    assert_eq!(provisional.worst.unwrap().id.as_str(), "early-stage");
    assert_eq!(provisional.best.unwrap().id.as_str(), "optimized");
    let three_answers = score_default(|_, position| (position < 3).then_some("level2"));
    assert_eq!(tier(&three_answers), "early-stage", "three in ten questions are enough");
}

#[test]
fn there_is_no_tier_if_a_dimension_does_not_apply() {
    let outcome = score_default(|dimension, _| {
        Some(if dimension == "measurement" { "na" } else { "level4" })
    });
    assert_eq!((tier(&outcome), measure_value(&outcome, "overall").as_str()), ("none", "none"));
    let reason = format!("{:?}", outcome.undetermined);
    assert!(reason.contains(r#"NotApplicable(["Measurement"])"#), "{reason}");
    let scores: Vec<bool> = outcome.dimensions.iter().map(|it| it.score.is_some()).collect();
    assert_eq!(scores, [true, true, true, true, false]);
    // A single question that doesn't apply is left out.
    let outcome = score_default(|dimension, position| {
        Some(if dimension == "measurement" && position == 0 { "na" } else { "level4" })
    });
    assert_eq!(measure_value(&outcome, "overall"), "4");
}
