//! An assessment by command line with each shipped framework, from the first question to the
//! explained result.

use std::fmt::Write as _;

use expect_test::expect;
use muster_scoring::advice::gaps::{NextRung, find_next_rungs};
use muster_world::run_in_parallel;
use serde_json::json;

use crate::support::devices::Device;

/// Ids of all shipped frameworks.
const SHIPPED_FRAMEWORKS: [&str; 13] = [
    "c2m2-2",
    "cisa-secure-by-design",
    "cmm-staged",
    "cmmc-2-l1",
    "cmmc-2-l2",
    "cncf-cloud-native",
    "five-dimensions",
    "iso-27001-2022",
    "it-security",
    "nis2",
    "nist-csf-2.0",
    "owasp-samm-2",
    "security-engineering",
];

/// Returns the device of Ana, who is assigned all questions of a review with `framework`, or those
/// of `baseline`.
pub(crate) fn start_review_in(
    temp_dir: &tempfile::TempDir,
    framework: &str,
    baseline: Option<&str>,
) -> Device {
    let name = framework.rsplit('/').next().unwrap();
    let ana = Device::new(temp_dir.path().join(format!("{name}-{}", baseline.unwrap_or("whole"))));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment(framework, "Security");
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    if let Some(baseline) = baseline {
        ana.ok(&["review", "edit", "--questions", baseline]);
    }
    ana
}

/// Answers questions by importing a sheet: the highest, second and middle level in turn. Every
/// eleventh question stays unanswered.
pub(crate) fn answer_by_sheet(device: &Device, framework: &str) {
    let sheet = device.dir.join("answers.csv");
    let path = sheet.to_str().unwrap();
    device.ok(&["export", path]);
    let assigned = std::fs::read_to_string(&sheet).unwrap();
    let known = device.json(&["questions", framework]);
    let mut filled = "question,level,text\n".to_owned();
    for (index, question) in known["questions"].as_array().unwrap().iter().enumerate() {
        let id = question["id"].as_str().unwrap();
        let is_assigned = assigned.lines().any(|it| it.starts_with(&format!("{id},")));
        if !is_assigned || index % 11 == 10 {
            continue;
        }
        match question["levels"].as_array().map_or_default(Vec::as_slice) {
            // An open question takes a text or a number; “30” is valid as either.
            [] => writeln!(filled, "{id},,30").unwrap(),
            levels => {
                let level = [levels.len() - 1, 1, levels.len() / 2][index % 3];
                writeln!(filled, "{id},{},", levels[level]["id"].as_str().unwrap()).unwrap();
            }
        }
    }
    std::fs::write(&sheet, filled).unwrap();
    device.ok(&["import", path]);
}

/// Returns the next rung of each ladder of the current review, with the questions that it needs.
pub(crate) fn next_rungs(device: &Device) -> Vec<NextRung> {
    let review = device.review();
    let snapshot = device.snapshot();
    let framework = snapshot.workspace.framework_of(&review).unwrap();
    let inputs = review.inputs.as_ref().unwrap();
    find_next_rungs(framework, inputs, review.result.as_ref().unwrap())
}

/// Assesses a framework by command line, and describes the result in one line: tier, answered
/// questions, steps to the next tier, and gates. A gate is a rung that comes next, with the
/// questions that still fall short of it.
fn assess(temp_dir: &tempfile::TempDir, framework: &str) -> String {
    let device = start_review_in(temp_dir, framework, None);
    answer_by_sheet(&device, framework);
    device.ok(&["send"]);
    let result = device.json(&["result"]);
    let explained = device.ok(&["result", "--explain"]);
    for measure in result["measures"].as_array().unwrap() {
        let title = measure["title"].as_str().unwrap();
        assert!(explained.contains(title), "{framework}: “{title}” is not explained");
    }
    assert!(device.ok(&["discuss"]).contains("No question needs discussion"));
    let screen = device.ok(&["result"]);
    assert!(
        screen.lines().count() <= 28 && screen.lines().all(|it| it.chars().count() <= 80),
        "{screen}"
    );
    let headline = result["brief"]["headline"].as_str().unwrap();
    assert!(!headline.contains('{'), "{framework}: {headline}");
    let coverage = &result["coverage"];
    let gates = next_rungs(&device);
    let asked: usize = gates.iter().map(|it| it.questions.len()).sum();
    format!(
        "{framework}: {} · {} of {} · {} gates, {asked} questions\n",
        result["tier"].as_str().unwrap_or("-"),
        coverage["answered"],
        coverage["applicable"],
        gates.len(),
    )
}

#[test]
fn every_shipped_framework_can_be_assessed_and_explained() {
    let temp_dir = tempfile::tempdir().unwrap();
    let listed = Device::new(temp_dir.path().join("list")).json(&["framework", "list"]);
    let mut listed: Vec<&str> = listed["frameworks"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| it["id"].as_str().unwrap())
        .collect();
    listed.sort_unstable();
    assert_eq!(listed, SHIPPED_FRAMEWORKS, "the list contains all shipped frameworks");
    let summaries = run_in_parallel(SHIPPED_FRAMEWORKS.map(|it| {
        let temp_dir = &temp_dir;
        move || assess(temp_dir, it)
    }));
    expect![[r"
        c2m2-2: - · 324 of 356 · 10 gates, 31 questions
        cisa-secure-by-design: - · 26 of 28 · 1 gates, 4 questions
        cmm-staged: 1 Initial · 55 of 60 · 1 gates, 14 questions
        cmmc-2-l1: - · 14 of 15 · 1 gates, 1 questions
        cmmc-2-l2: - · 100 of 110 · 1 gates, 7 questions
        cncf-cloud-native: Initial · 45 of 49 · 1 gates, 13 questions
        five-dimensions: Strategic · 42 of 46 · 1 gates, 3 questions
        iso-27001-2022: Draft · 108 of 118 · 1 gates, 0 questions
        it-security: Defined · 37 of 40 · 1 gates, 0 questions
        nis2: - · 39 of 42 · 0 gates, 0 questions
        nist-csf-2.0: - · 97 of 106 · 1 gates, 3 questions
        owasp-samm-2: - · 82 of 90 · 0 gates, 0 questions
        security-engineering: - · 41 of 45 · 1 gates, 4 questions
    "]]
    .assert_eq(&summaries.concat());
}

#[test]
fn answers_to_a_baseline_are_kept_when_the_whole_framework_is_asked() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = start_review_in(&temp_dir, "security-engineering", Some("first-steps"));
    answer_by_sheet(&ana, "security-engineering");
    let narrow = ana.json(&["result"]);
    assert_eq!(narrow["coverage"]["applicable"], json!(15));
    assert_eq!(narrow["tier"], json!(null), "no area is asked, so no level is known");
    let status = ana.json(&["status"]);
    assert_eq!(status["people"][0]["assigned"], json!(15), "{status}");
    ana.ok(&["review", "edit", "--questions", "all"]);
    let whole = ana.json(&["result"]);
    assert_eq!(whole["coverage"]["applicable"], json!(45));
    assert_eq!(whole["coverage"]["answered"], narrow["coverage"]["answered"]);
    assert_ne!(whole["fingerprint"], narrow["fingerprint"]);
    let refused = ana.run(&["review", "edit", "--questions", "everything"]);
    assert_eq!(refused.code, 2);
    assert!(refused.err.contains("Available: first-steps."), "{}", refused.err);
}

/// A framework without English texts. Its original language is French.
const FRENCH_ORIGINAL: &str = r#"
muster_pack: 1
id: porte
version: "1"
title: {de: Die Tür, fr: La porte}
languages: [fr, de]
scales: {lock: {options: [{id: shut, label: {de: zu, fr: fermée}}]}}
nodes:
  - id: d
    text: {de: Der Eingang, fr: L’entrée}
    children: [{id: q, assessable: true, scale: lock, text: {de: Ist sie zu?, fr: Ferme-t-elle ?}}]
"#;

#[test]
fn a_framework_without_english_is_shown_in_its_original_language() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    let path = temp_dir.path().join("porte.yaml");
    std::fs::write(&path, FRENCH_ORIGINAL).unwrap();
    let path = path.to_str().unwrap();
    let shown = ana.ok(&["framework", "show", path]);
    assert!(shown.contains("La porte") && shown.contains("L’entrée (1 question)"), "{shown}");
    let question = &ana.json(&["questions", path])["questions"][0];
    assert_eq!(question["text"], "Ferme-t-elle ?");
    assert_eq!(question["levels"][0]["label"], "fermée");
}

#[test]
fn every_short_form_asks_all_essential_questions() {
    let mut sizes = Vec::new();
    for framework in muster_scoring::framework::shipped_frameworks() {
        let short: muster_base::ids::Name = "short".parse().unwrap();
        if !framework.pack().baselines.contains_key(&short) {
            continue;
        }
        let baselines = [short].into();
        let (asked, left_out): (Vec<_>, Vec<_>) =
            framework.questions().into_iter().partition(|it| framework.is_asked(it, &baselines));
        assert_eq!(left_out.iter().find(|it| it.essential).map(|it| &it.id), None);
        sizes.push(asked.len());
    }
    assert_eq!(sizes, [16, 25], "the packs, the welcome page and the README state these numbers");
}
