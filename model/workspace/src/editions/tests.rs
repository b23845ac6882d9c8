//! Tests of matching the questions and answers of two versions of a framework.

mod matching;

use std::fmt::Write as _;

use expect_test::expect;
use muster_base::{exact::Exact, ids::Name};
use muster_scoring::{framework::shipped_framework, score::score_review};
use proptest::prelude::*;

use super::*;

const PACK: &str = r#"
muster_pack: 1
id: two
version: "1"
title: {en: Two}
languages: [en]
scales:
  s:
    options:
      - {id: "1", value: "1"}
      - {id: "2", value: "2"}
      - {id: "3", value: "3"}
measures:
  - {id: part, at: dimension, of: items, op: mean, blank: skip, na: exclude}
  - {id: whole, at: root, of: part, op: mean, blank: block, na: exclude}
ladders:
  - id: tier
    at: root
    mode: cumulative
    empty: fail
    rungs:
      - {id: low, name: {en: Low}}
      - {id: mid, name: {en: Mid}, require: [{measure: whole, min: "2"}, {each: {measure: part, min: "1.5"}}]}
      - {id: top, name: {en: Top}, require: [{measure: whole, min: "3"}, {facts: {id: incidents, max: 0}}]}
nodes:
  - id: a
    kind: dimension
    text: {en: A}
    children:
      - {id: a1, assessable: true, scale: s, text: {en: a1}}
      - {id: a2, assessable: true, scale: s, text: {en: a2}}
  - id: b
    kind: dimension
    text: {en: B}
    children:
      - {id: b1, assessable: true, scale: s, text: {en: b1}}
      - {id: b2, assessable: true, scale: s, text: {en: b2}}
      - {id: b3, assessable: true, scale: s, text: {en: b3}}
"#;

/// Returns a later version of the pack: a1 reworded, a2 split, b1 and b2 merged, b3 removed, and b5
/// added.
fn later_pack() -> String {
    let nodes = PACK.find("nodes:").unwrap();
    let head = PACK.get(..nodes).unwrap().replace("version: \"1\"", "version: \"2\"");
    format!(
        r"{head}
mappings:
  - {{node: a3, framework: two, other: a2, relation: subset}}
  - {{node: b4, framework: two, other: b1, relation: superset}}
  - {{node: b4, framework: two, other: b2, relation: superset}}
  - {{node: b4, framework: another, other: b3, relation: equal}}
nodes:
  - id: a
    kind: dimension
    text: {{en: A}}
    children:
      - {{id: a1, assessable: true, scale: s, text: {{en: a1 anew}}}}
      - {{id: a2, assessable: true, scale: s, text: {{en: a2}}}}
      - {{id: a3, assessable: true, scale: s, text: {{en: a3}}}}
  - id: b
    kind: dimension
    text: {{en: B}}
    children:
      - {{id: b4, assessable: true, scale: s, text: {{en: b4}}}}
      - {{id: b5, assessable: true, scale: s, text: {{en: b5}}}}
"
    )
}

fn framework(pack: &str) -> Framework {
    Framework::parse(pack.as_bytes(), "a.yaml").unwrap_or_else(|problems| {
        let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
        panic!("{}", lines.join("\n"))
    })
}

fn name(text: &str) -> Name {
    text.parse().unwrap()
}

/// Returns the answers of a script, one respondent a line: `a1=3 b2=na`.
fn inputs(script: &str) -> ScoringInputs {
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    inputs.facts.insert("incidents".to_owned(), Exact::zero());
    for (person, line) in (1..).zip(script.lines()) {
        for entry in line.split_whitespace() {
            let (question, value) = entry.split_once('=').unwrap();
            let value = match value {
                "na" => AnswerValue::NotApplicable { reason: "so".to_owned() },
                option => AnswerValue::Option(name(option)),
            };
            let answers = inputs.answers_mut(name(question));
            answers.insert(MemberId::from_bytes([person; 16]), Answer::new(value).into());
        }
    }
    inputs
}

#[test]
fn questions_of_two_versions_are_matched() {
    let mut out = String::new();
    for pair in match_questions(&framework(PACK), &framework(&later_pack())) {
        let names = |it: &[NodeId]| it.iter().map(Name::as_str).collect::<Vec<_>>().join("+");
        writeln!(out, "{:?}: {} → {}", pair.change, names(&pair.before), names(&pair.after))
            .unwrap();
    }
    expect![[r"
        Reworded: a1 → a1
        Split: a2 → a2+a3
        Merged: b1+b2 → b4
        New:  → b5
        Removed: b3 → 
    "]]
    .assert_eq(&out);
    let same = match_questions(&framework(PACK), &framework(PACK));
    assert!(same.len() == 5 && same.iter().all(|it| it.change == QuestionChange::Same));
    let wider = PACK.replace("{id: \"3\", value: \"3\"}", "{id: \"3\", value: \"4\"}");
    let other = match_questions(&framework(PACK), &framework(&wider));
    assert!(
        other.iter().all(|it| it.change == QuestionChange::Reworded),
        "options are part of a question"
    );
}

#[test]
fn a_migration_lists_migrated_and_skipped_answers() {
    let mut given = inputs("a1=1 a2=2 b1=2 b2=2 b3=3\na2=3 b1=1 b2=2\nb1=3");
    given.agreed.insert(name("b3"), AnswerValue::Option(name("2")));
    given.agreed.insert(name("a2"), AnswerValue::Option(name("2")));
    given.assigned = Arc::new([name("b2")].into());
    let found = migrate_answers(&framework(PACK), &framework(&later_pack()), &given);
    let mut out = String::new();
    for row in &found.rows {
        let names = |it: &[NodeId]| it.iter().map(Name::as_str).collect::<Vec<_>>().join("+");
        writeln!(
            out,
            "{:?} {}→{}: {} of {}",
            row.found.change,
            names(&row.found.before),
            names(&row.found.after),
            row.taken_over,
            row.answers
        )
        .unwrap();
    }
    for skipped in &found.skipped_answers {
        let who = skipped.member.map_or("the group".to_owned(), |it| it.short());
        writeln!(out, "{} of {who}: {:?}", skipped.question, skipped.why).unwrap();
    }
    for (question, answers) in &found.inputs.answers {
        writeln!(out, "{question}: {} voices", answers.len()).unwrap();
    }
    let agreed: Vec<&str> = found.inputs.agreed.keys().map(Name::as_str).collect();
    let asked: Vec<&str> = found.inputs.assigned.iter().map(Name::as_str).collect();
    writeln!(out, "agreed {}, asked {}", agreed.join(" "), asked.join(" ")).unwrap();
    expect![[r"
        Reworded a1→a1: 1 of 1
        Split a2→a2+a3: 3 of 3
        Merged b1+b2→b4: 2 of 5
        New →b5: 0 of 0
        Removed b3→: 0 of 2
        b1 of 02020202: DifferentAnswers
        b2 of 02020202: DifferentAnswers
        b1 of 03030303: DifferentAnswers
        b3 of the group: QuestionRemoved
        b3 of 01010101: QuestionRemoved
        a1: 1 voices
        a2: 2 voices
        a3: 2 voices
        b4: 1 voices
        agreed a2 a3, asked b4
    "]]
    .assert_eq(&out);
}

/// Random answers of three respondents.
fn random_inputs() -> impl Strategy<Value = ScoringInputs> {
    prop::collection::vec(prop::option::of(1_u8..5), 18).prop_map(|options| {
        let mut lines = vec![String::new(); 3];
        for (index, option) in options.iter().enumerate() {
            let question = ["a1", "a2", "b1", "b2", "b3", "gone"][index % 6];
            if let Some(option) = option {
                let value = if *option > 3 { "na".to_owned() } else { option.to_string() };
                write!(lines[index / 6], "{question}={value} ").unwrap();
            }
        }
        inputs(&lines.join("\n"))
    })
}

proptest! {
    #[test]
    fn no_answer_is_lost_between_versions(given in random_inputs(), is_reversed in any::<bool>()) {
        let old = framework(PACK);
        let new = framework(&later_pack());
        let (before, after) = if is_reversed { (&new, &old) } else { (&old, &new) };
        let found = migrate_answers(before, after, &given);
        let all: usize = given.answers.values().map(|it| it.len()).sum();
        let taken: usize = found.rows.iter().map(|it| it.taken_over).sum();
        prop_assert_eq!(taken + found.skipped_answers.len(), all);
        for it in &found.skipped_answers {
            let original = &given.answers[&it.question][&it.member.unwrap()];
            prop_assert_eq!(&**original, &it.answer);
        }
        for (question, answers) in &found.inputs.answers {
            for answer in answers.values() {
                prop_assert!(after.check_answer(question, answer).is_ok());
            }
        }
    }

    #[test]
    fn all_answers_are_migrated_to_the_same_version(given in random_inputs()) {
        let framework = framework(PACK);
        let found = migrate_answers(&framework, &framework, &given);
        prop_assert!(found.skipped_answers.iter().all(|it| it.question == name("gone")));
        prop_assert_eq!(score_review(&framework, &found.inputs), score_review(&framework, &given));
    }

}

#[test]
fn the_first_editions_of_iso_and_cmmc_keep_their_questions() {
    let count_changes = |earlier: &str| {
        let before = Framework::parse(earlier.as_bytes(), "earlier.yaml").unwrap();
        let after = shipped_framework(before.pack().id.as_str()).unwrap();
        let mut counts: BTreeMap<QuestionChange, usize> = BTreeMap::new();
        for found in match_questions(&before, &after) {
            *counts.entry(found.change).or_default() += 1;
        }
        Vec::from_iter(counts)
    };
    assert_eq!(
        count_changes(include_str!("../../../../tests/golden/iso-27001-2022-1.yaml")),
        [(QuestionChange::Same, 93), (QuestionChange::New, 25)]
    );
    assert_eq!(
        count_changes(include_str!("../../../../tests/golden/cmmc-2-l1-1.yaml")),
        [(QuestionChange::Same, 14), (QuestionChange::Merged, 1)]
    );
}
