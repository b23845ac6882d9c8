//! Tests of the default framework: its content is complete, and its tiers are as described.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::MemberId;
use muster_scoring::{
    answer::{Answer, AnswerValue, evidence::Evidence},
    framework::{Framework, Node, OpenAnswerKind, Priority},
    score::{ReviewOutcome, ScoringInputs, score_review},
};

const PACK: &[u8] = include_bytes!("../../../../assets/frameworks/five-dimensions.yaml");
/// Day of the reviews.
const TODAY: &str = "2026-11-21";

fn framework() -> Framework {
    Framework::parse(PACK, "five-dimensions.yaml").unwrap_or_else(|problems| {
        let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
        panic!("{}", lines.join("\n"))
    })
}

fn english(text: &BTreeMap<String, String>) -> &str {
    text.get("en").map_or("", String::as_str)
}

/// Returns the questions that are answered with a level.
fn scored_questions(framework: &Framework) -> Vec<&Node> {
    framework.questions().into_iter().filter(|it| it.scale.is_some()).collect()
}

/// Scores answers of one respondent. `level` returns the level for a question, if it is answered;
/// `exercise` is the date of the last exercise.
fn score(
    framework: &Framework,
    level: impl Fn(&str) -> Option<u8>,
    exercise: Option<&str>,
) -> ReviewOutcome {
    let person = MemberId::from_bytes([7; 16]);
    let mut inputs = ScoringInputs::new(TODAY.parse().unwrap());
    for node in scored_questions(framework) {
        let Some(level) = level(node.id.as_str()) else { continue };
        let mut answer = Answer::new(AnswerValue::Option(format!("level{level}").parse().unwrap()));
        if let (Some(day), "processes.exercises") = (exercise, node.id.as_str()) {
            let day = Some(day.parse().unwrap());
            answer.evidence.push(Evidence::of_text("minutes", "exercise-record", day));
        }
        framework.check_answer(&node.id, &answer).unwrap();
        inputs.answers_mut(node.id.clone()).insert(person, answer.into());
    }
    score_review(framework, &inputs)
}

/// Returns the name of the tier that is reached.
fn tier(outcome: &ReviewOutcome) -> &str {
    outcome.tier.as_ref().map_or("not determined", |it| &it.name)
}

/// Returns the tier if all questions are answered with the same level.
fn tier_at_level(framework: &Framework, level: u8, exercise: Option<&str>) -> String {
    tier(&score(framework, |_| Some(level), exercise)).to_owned()
}

#[test]
fn every_question_describes_its_levels_and_next_steps() {
    let framework = framework();
    let questions = scored_questions(&framework);
    for node in questions {
        let anchors: BTreeSet<&str> = node.anchors.values().map(english).collect();
        assert_eq!(anchors.len(), 5, "{}: five different anchors", node.id);
        assert!(anchors.iter().all(|it| it.len() >= 20), "{}: an anchor is missing", node.id);
        let advice: Vec<&str> = node.recommendation.keys().map(AsRef::as_ref).collect();
        assert_eq!(advice, ["level1", "level2", "level3", "level4"], "{}", node.id);
        assert!(node.recommendation.values().all(|it| english(it).len() >= 20), "{}", node.id);
        assert!(english(&node.text).ends_with('?'), "{}: not a question", node.id);
        assert!(!english(&node.guidance).is_empty(), "{}: no guidance", node.id);
    }
}

#[test]
fn every_dimension_has_scored_questions_and_only_the_closing_question_takes_words() {
    let framework = framework();
    let titles: Vec<&str> = framework.dimensions().iter().map(|it| english(&it.text)).collect();
    assert_eq!(titles, ["Leadership", "Staffing", "Processes", "Technology", "Measurement"]);
    for dimension in framework.dimensions() {
        let (open, scored): (Vec<&Node>, Vec<&Node>) =
            dimension.children.iter().partition(|it| it.scale.is_none());
        assert!(scored.len() >= 8, "{}: {}", dimension.id, scored.len());
        for question in &open {
            assert_eq!(
                question.answer == Some(OpenAnswerKind::Text),
                framework.is_closing_question(&question.id)
            );
        }
        assert!(
            open.iter().all(|it| it.tags == ["open"] && it.answer.is_some()),
            "{}",
            dimension.id
        );
        let short = scored.iter().filter(|it| it.tags.iter().any(|tag| tag == "short")).count();
        assert!(short >= 3, "{}: {short} in the short form", dimension.id);
    }
}

#[test]
fn the_framework_has_no_unknown_keys() {
    let framework = framework();
    let pack = framework.pack();
    assert!(pack.extra.is_empty(), "{:?}", pack.extra);
    for node in framework.nodes() {
        assert!(node.extra.is_empty(), "{}: {:?}", node.id, node.extra);
    }
    for scale in pack.scales.values() {
        assert!(scale.extra.is_empty(), "{:?}", scale.extra);
    }
}

#[test]
fn higher_levels_give_higher_tiers() {
    let framework = framework();
    assert_eq!(tier_at_level(&framework, 1, None), "Early-Stage");
    assert_eq!(tier_at_level(&framework, 2, None), "Early-Stage");
    assert_eq!(tier_at_level(&framework, 3, None), "Strategic");
    assert_eq!(tier_at_level(&framework, 4, None), "Strategic");
    assert_eq!(tier_at_level(&framework, 5, Some("2026-05-02")), "Optimized");
}

#[test]
fn the_top_tier_needs_an_exercise_of_the_last_year() {
    let framework = framework();
    assert_eq!(tier_at_level(&framework, 4, Some("2025-11-20")), "Strategic", "366 days ago");
    assert_eq!(tier_at_level(&framework, 4, Some("2025-11-21")), "Optimized", "365 days ago");
    assert_eq!(tier_at_level(&framework, 4, Some("2026-11-23")), "Strategic", "ahead");
}

#[test]
fn one_weak_dimension_is_allowed_but_not_two() {
    let framework = framework();
    // Levels of the weak dimensions; all others have level 4.
    let tier_with = |weak: &'static [(&'static str, u8)]| {
        let level = move |question: &str| {
            let weak_level = weak.iter().find(|(dimension, _)| question.starts_with(dimension));
            Some(weak_level.map_or(4, |(_, level)| *level))
        };
        tier(&score(&framework, level, Some("2026-05-02"))).to_owned()
    };
    assert_eq!(tier_with(&[("staffing", 2)]), "Strategic");
    assert_eq!(tier_with(&[("staffing", 2), ("measurement", 2)]), "Early-Stage", "two weak ones");
    assert_eq!(tier_with(&[("staffing", 1)]), "Early-Stage", "below 1.6");
    assert_eq!(tier_with(&[("staffing", 3)]), "Strategic", "3.8 overall");
}

#[test]
fn there_is_no_tier_if_a_dimension_is_not_answered() {
    let framework = framework();
    let level = |id: &str| (!id.starts_with("staffing")).then_some(4);
    let outcome = score(&framework, level, Some("2026-05-02"));
    assert_eq!(tier(&outcome), "not determined");
    assert!(outcome.undetermined.is_some());
    let staffing = outcome.dimensions.iter().find(|it| it.title == "Staffing").unwrap();
    assert_eq!((staffing.score.clone(), staffing.answered), (None, 0));
}

#[test]
fn a_partly_answered_dimension_has_a_provisional_score() {
    let framework = framework();
    let level = |id: &str| (!matches!(id, "staffing.skills" | "staffing.roles")).then_some(3);
    let outcome = score(&framework, level, None);
    assert_eq!(tier(&outcome), "Strategic");
    let staffing = outcome.dimensions.iter().find(|it| it.title == "Staffing").unwrap();
    assert_eq!(staffing.score.as_ref().map(|it| it.display(1)).as_deref(), Some("3.0"));
    assert!(staffing.worst < staffing.score && staffing.score < staffing.best, "{staffing:?}");
    assert!(staffing.answered < staffing.applicable);
    assert!(outcome.provisional.is_some());
}

/// Returns the tier if the questions in `special` have these levels or no answer, and all others
/// have `usual`.
fn tier_with(usual: u8, special: &[(&str, Option<u8>)]) -> String {
    let level = |question: &str| {
        let found = special.iter().find(|(id, _)| *id == question);
        found.map_or(Some(usual), |(_, level)| *level)
    };
    tier(&score(&framework(), level, Some("2026-05-02"))).to_owned()
}

#[test]
fn essential_and_important_subjects_limit_the_tier_and_no_others_do() {
    for question in scored_questions(&framework()) {
        let tiers = [1, 2, 3].map(|level| tier_with(5, &[(question.id.as_str(), Some(level))]));
        let expected = match framework().priority(question) {
            Priority::Essential => ["Early-Stage", "Strategic", "Optimized"],
            Priority::Important => ["Strategic", "Optimized", "Optimized"],
            Priority::Ordinary => ["Optimized"; 3],
        };
        assert_eq!(tiers, expected, "{}", question.id);
    }
}

#[test]
fn an_unrated_essential_leaves_the_tier_open_unless_something_else_decides_it() {
    let unrated = ("technology.backup", None);
    assert_eq!(tier_with(3, &[unrated]), "not determined");
    assert_eq!(tier_with(5, &[unrated, ("technology.sign-in", Some(2))]), "not determined");
    assert_eq!(tier_with(5, &[unrated, ("technology.sign-in", Some(1))]), "Early-Stage");
    assert_eq!(tier_with(2, &[unrated]), "Early-Stage");
}

#[test]
fn the_essentials_are_always_asked_and_always_apply() {
    let framework = framework();
    let short_form = ["short".parse().unwrap()].into();
    let exception = Answer::new(AnswerValue::NotApplicable { reason: "Outsourced".to_owned() });
    for question in scored_questions(&framework) {
        assert!(!question.essential || framework.is_asked(question, &short_form));
        assert_eq!(framework.check_answer(&question.id, &exception).is_err(), question.essential);
        assert_eq!(framework.check_dispensable(question).is_err(), question.essential);
        assert!(framework.level_note(question).is_some());
    }
}
