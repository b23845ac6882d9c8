//! Tests of the shipped frameworks.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::ids::MemberId;
use muster_scoring::{
    answer::{Answer, AnswerValue, evidence::Evidence},
    framework::{Framework, shipped::*},
    score::{ScoringInputs, score_review},
};

#[test]
fn every_shipped_pack_is_found_by_its_id() {
    for framework in shipped_frameworks() {
        let id = framework.pack().id.to_string();
        assert_eq!(shipped_framework(&id), Some(framework), "{id} is found by its id");
    }
}

#[test]
fn a_shipped_pack_reads_back_from_its_canonical_form() {
    for framework in shipped_frameworks() {
        let bytes = framework.canonical_bytes();
        let again = Framework::parse(&bytes, "").unwrap();
        assert_eq!(again, *framework);
        assert_eq!(again.canonical_bytes(), bytes);
    }
}

#[test]
fn another_language_changes_texts_and_nothing_else() {
    let english = shipped_framework("five-dimensions").unwrap();
    let german = english.in_language("de");
    let title = &english.pack().title;
    assert_eq!((english.localized(title), german.localized(title)), (&*title["en"], &*title["de"]));
    assert_eq!(
        (german.hash(), german.canonical_bytes()),
        (english.hash(), english.canonical_bytes())
    );
    assert!(Arc::ptr_eq(&german, &german.in_language("de")));
    for language in ["fr", "en"] {
        assert_eq!(german.in_language(language), english, "{language}");
    }
}

#[test]
fn every_nis2_question_names_its_article_and_has_its_own_texts_in_both_languages() {
    let framework = shipped_framework("nis2").unwrap();
    let mut seen = BTreeSet::new();
    for question in framework.questions() {
        let id = &question.id;
        assert_eq!((question.anchors.len(), question.recommendation.len()), (4, 3), "{id}");
        let mut texts = vec![&question.text, &question.guidance];
        texts.extend(question.anchors.values().chain(question.recommendation.values()));
        for language in ["en", "de"] {
            assert!(question.text[language].contains("? (Art. "), "{id}, {language}");
            for text in &texts {
                assert!(seen.insert(text[language].clone()), "{id} repeats: {}", text[language]);
            }
        }
    }
}

#[test]
fn nis2_asks_about_all_ten_measures_and_gives_no_verdict() {
    let framework = shipped_framework("nis2").unwrap();
    let questions = framework.questions();
    for letter in 'a'..='j' {
        let article = format!("Art. 21(2)({letter})");
        assert!(questions.iter().any(|it| it.text["en"].contains(&article)), "{article}");
    }
    assert!(framework.pack().ladders.is_empty());
    assert!(framework.pack().purpose["en"].contains("no verdict of compliance"));
}

/// Returns the tier if all questions of each dimension have the given level (`-`: no answer).
/// `record` is the date of the exercise record.
fn tier(levels: [&str; 5], record: Option<&str>) -> Option<String> {
    let framework = shipped_frameworks().remove(0);
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    let member = MemberId::from_bytes([1; 16]);
    for (dimension, level) in framework.dimensions().iter().zip(levels) {
        for node in dimension.children.iter().filter(|it| it.scale.is_some() && level != "-") {
            let mut answer = Answer::new(AnswerValue::Option(level.parse().unwrap()));
            if let (Some(rule), Some(day)) = (&node.evidence, record) {
                let day = Some(day.parse().unwrap());
                answer.evidence.push(Evidence::of_text("minutes", &rule.kind, day));
            }
            inputs.answers_mut(node.id.clone()).insert(member, answer.into());
        }
    }
    score_review(&framework, &inputs).tier.map(|it| it.id.to_string())
}

#[test]
fn the_default_framework_gives_the_expected_tiers() {
    let all = |level| [level; 5];
    assert_eq!(tier(all("level2"), None).as_deref(), Some("early-stage"));
    assert_eq!(tier(all("level3"), None).as_deref(), Some("strategic"));
    assert_eq!(tier(all("level4"), None).as_deref(), Some("strategic"));
    assert_eq!(tier(all("level4"), Some("2026-11-21")).as_deref(), Some("optimized"));
    assert_eq!(tier(all("level5"), Some("2025-11-20")).as_deref(), Some("strategic"));
    let mixed = ["level5", "level5", "level5", "level5", "level1"];
    assert_eq!(tier(mixed, None).as_deref(), Some("early-stage"));
    let mixed = ["level3", "level3", "level3", "level3", "level2"];
    assert_eq!(tier(mixed, None).as_deref(), Some("strategic"));
    let blank = ["level3", "level3", "level3", "level3", "-"];
    assert_eq!(tier(blank, None), None);
}

#[test]
fn every_shipped_pack_has_a_headline_short_titles_and_a_few_essential_questions() {
    for framework in shipped_frameworks() {
        let pack = framework.pack();
        let questions = framework.questions();
        for language in &pack.languages {
            assert!(
                pack.headline.as_ref().is_some_and(|it| it.text.contains_key(language)),
                "{}",
                pack.id
            );
            let mut titles = BTreeSet::new();
            for it in &questions {
                let title = it.title.get(language).map_or("", String::as_str);
                assert!(
                    (3..=48).contains(&title.chars().count()),
                    "{} {}: “{title}”",
                    pack.id,
                    it.id
                );
                assert!(titles.insert(title), "{} has “{title}” twice", pack.id);
            }
        }
        let essential: Vec<_> = questions.iter().filter(|it| it.essential).collect();
        assert!((3..=12).contains(&essential.len()), "{}: {}", pack.id, essential.len());
        assert!(essential.iter().all(|it| it.scale.is_some()), "{}", pack.id);
    }
}
