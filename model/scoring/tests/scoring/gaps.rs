//! Tests of targets and next rungs.

use muster_base::{
    ids::{MemberId, NodeId},
    time::Date,
};
use muster_scoring::{
    advice::gaps::{NextRung, find_next_rungs},
    answer::{Answer, AnswerValue, setting::TargetLevel},
    framework::shipped_framework,
    score::{self, ScoringInputs},
};

/// Describes the next rungs after one respondent answered. `answers` are pairs of question and
/// option.
fn next_rungs(pack: &str, answers: &[(&str, &str)]) -> Vec<String> {
    let framework = shipped_framework(pack).unwrap();
    let mut inputs = ScoringInputs::new(Date::new(2026, 11, 1).unwrap());
    for (question, option) in answers {
        let answer = Answer::new(AnswerValue::Option(option.parse().unwrap()));
        let answers = inputs.answers_mut(question.parse().unwrap());
        answers.insert(MemberId::from_bytes([1; 16]), answer.into());
    }
    let outcome = score::score_review(&framework, &inputs);
    let describe = |rung: &NextRung| {
        let place = rung.node.as_ref().map_or("the whole", |it| it.as_str());
        format!(
            "{place}: {}, {} questions from {}",
            rung.name,
            rung.questions.len(),
            rung.questions[0]
        )
    };
    find_next_rungs(&framework, &inputs, &outcome).iter().map(describe).collect()
}

#[test]
fn the_default_framework_requires_its_essentials() {
    assert_eq!(
        next_rungs("five-dimensions", &[]),
        ["the whole: Strategic, 5 questions from processes.emergency-communication"]
    );
}

#[test]
fn without_an_overall_tier_each_dimension_has_its_next_rung() {
    let rungs = next_rungs("c2m2-2", &[("ASSET-1a", "LI")]);
    assert_eq!(rungs.len(), 10);
    assert_eq!(rungs[0], "ASSET: MIL1, 4 questions from ASSET-2a");
    assert_eq!(rungs[1], "THREAT: MIL1, 8 questions from THREAT-1a");
}

#[test]
fn a_minimum_requires_every_question_that_is_low_or_unanswered() {
    let answers = [("identity.sign-in", "level1"), ("identity.privilege", "level3")];
    assert_eq!(
        next_rungs("security-engineering", &answers),
        ["the whole: Level 2 · Standard, 44 questions from baseline.second-factor"]
    );
}

#[test]
fn a_question_inherits_the_target_of_its_dimension_unless_it_has_its_own() {
    let framework = shipped_framework("five-dimensions").unwrap();
    let target = |(node, level): (&str, &str)| {
        (node.parse().unwrap(), TargetLevel::Option(level.parse().unwrap()))
    };
    let targets = [("staffing", "level4"), ("staffing.skills", "level3")].map(target).into();
    let targets = framework.question_targets(&targets);
    let target_of =
        |question: &str| Some(targets.get(&question.parse::<NodeId>().unwrap())?.as_str());
    assert_eq!(target_of("staffing.capacity"), Some("level4"));
    assert_eq!(target_of("staffing.skills"), Some("level3"));
    assert_eq!(target_of("technology.backup"), None);
}
