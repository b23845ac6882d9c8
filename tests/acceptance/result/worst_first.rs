//! Results that once flattered. `tests/laws` checks their rules on random series.

use std::fs;

use muster_core::plan::{PlanView, owners::suggest_owners};
use muster_system::local_time;
use tempfile::TempDir;

use super::{brief::assert_says, reports::deliverables::export};
use crate::support::devices::{Device, start_review};

pub(super) const DEFAULT: &str = "five-dimensions";

/// Records the answers of `who`. `level_of` gets each question's reference, and returns a level
/// from 1, or 0 for no answer.
pub(super) fn answer(ana: &Device, framework: &str, who: &str, level_of: impl Fn(&str) -> usize) {
    let mut sheet = "question,level\n".to_owned();
    for question in ana.json(&["questions", framework])["questions"].as_array().unwrap() {
        let position = level_of(question["reference"].as_str().unwrap()).checked_sub(1);
        if let Some(level) = position.and_then(|it| question["levels"].get(it)) {
            sheet.extend([
                question["id"].as_str().unwrap(),
                ",",
                level["id"].as_str().unwrap(),
                "\n",
            ]);
        }
    }
    let path = ana.dir.with_file_name("answers.csv");
    fs::write(&path, sheet).unwrap();
    ana.ok(&["import", path.to_str().unwrap(), "--for", who, "--yes"]);
}

/// Returns a review in which every question has the `usual` level, apart from the `exceptions`.
pub(super) fn rated(
    framework: &str,
    usual: usize,
    exceptions: &[(&str, usize)],
) -> (TempDir, Device) {
    let (temp_dir, ana) = start_review(framework);
    answer(&ana, framework, "me", |it| level_among(it, usual, exceptions));
    (temp_dir, ana)
}

/// Each exception has references with spaces between them.
pub(super) fn level_among(reference: &str, usual: usize, exceptions: &[(&str, usize)]) -> usize {
    let mut matching =
        exceptions.iter().filter(|(all, _)| all.split(' ').any(|it| it == reference));
    matching.next().map_or(usual, |(_, level)| *level)
}

pub(super) fn next_review(ana: &Device, title: &str) {
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", title]);
}

pub(super) fn page(ana: &Device) -> String {
    ana.ok(&["report", "-"])
}

pub(super) fn tier(ana: &Device) -> String {
    ana.json(&["result"])["tier"].as_str().unwrap_or("none").to_owned()
}

/// Lists the findings with their first subject, severity and state.
pub(super) fn findings(ana: &Device) -> Vec<String> {
    let all = ana.json(&["finding", "list"]);
    let describe = |finding: &serde_json::Value| {
        let subject = finding["subjects"][0].as_str().unwrap().split(' ').next().unwrap();
        let [severity, state] = ["severity", "state"].map(|it| finding[it].as_str().unwrap());
        format!("{subject} {severity} {state}")
    };
    all["findings"].as_array().unwrap().iter().map(describe).collect()
}

#[test]
fn a_second_review_proposes_what_has_collapsed_since_the_first() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("P4 P6 T5 T8 S6", 1), ("L2 L3 M1 M2 M5 P1", 2)]);
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "me", |it| {
        level_among(it, 3, &[("T4 T6 T7", 1), ("L2 L3 M1 M2 M5 P1", 2)])
    });
    // Until their ticks, the recovered findings mustn't stand before the new ones.
    assert_eq!(findings(&ana)[..3], ["T6 critical open", "T7 high open", "T4 high open"]);
    for question in ["P4", "P6", "T5", "T8", "S6"] {
        ana.ok(&["finding", "edit", question, "--state", "fixed"]);
    }
    ana.ok(&["review", "finish", "--yes"]);
    let words = [
        "is still Early-Stage",
        "One critical finding is open",
        "Held back by Security updates.",
        "starting with security updates",
        "4 more subjects are below level 3",
        "Network separation",
        "Intrusion detection",
    ];
    for text in [page(&ana), export(&ana, "pptx", &[]), ana.ok(&["result"]).replace('\n', " ")] {
        assert_says(&text, &words);
        assert!(!text.contains("improved"), "{text}");
    }
}

#[test]
fn a_level_1_from_a_new_colleague_is_a_finding_of_the_second_review() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T9", 4), ("T5", 2)]);
    next_review(&ana, "H2");
    ana.ok(&["member", "add", "Jonas, Facilities"]);
    answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T9", 0), ("T5", 2)]));
    ana.ok(&["answer", "T9", "1", "--for", "Jonas"]);
    ana.ok(&["review", "finish", "--yes"]);
    assert_says(&page(&ana), &["| High | **Physical access control**"]);
}

#[test]
fn dangerous_gaps_come_before_those_that_move_the_score() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T6 T7 M5 M6", 1), ("P4 T3 T5 T8 M1 M2 M3 M4", 2)]);
    let expected =
        ["T6 critical open", "T8 high open", "T5 high open", "P4 high open", "T7 high open"];
    assert_eq!(findings(&ana), expected);
    assert_says(
        &page(&ana),
        &["- × Security updates\n- ! Second factor", "- ✓ Incident response plan"],
    );
    let steps = ana.json(&["result"])["brief"]["explanation"]["steps"].clone();
    assert_eq!(
        [&steps[0]["title"], &steps[4]["title"]],
        ["Security updates", "Network separation"]
    );
}

#[test]
fn a_critical_gap_rules_out_the_middle_tier_and_a_high_one_the_top() {
    for (framework, top, essential, important, [below_middle, below_top]) in [
        (DEFAULT, 5, "T6", "T7", ["Early-Stage", "Strategic"]),
        ("it-security", 5, "CO6", "CO2", ["Developing", "Managed"]),
        ("nist-csf-2.0", 4, "PR.DS-11", "PR.AA-05", ["Risk informed", "Repeatable"]),
    ] {
        let (_temp_dir, ana) = rated(framework, top, &[(essential, 0), (important, 0)]);
        if framework == DEFAULT {
            let today = ana.json(&["result"])["page"]["day"].as_str().unwrap().to_owned();
            let minutes = ana.dir.with_file_name("minutes.txt");
            fs::write(&minutes, "We ran an exercise.").unwrap();
            ana.ok(&[
                "answer",
                "P7",
                "5",
                "--evidence",
                minutes.to_str().unwrap(),
                "--date",
                &today,
            ]);
        }
        assert_eq!(tier(&ana), "none", "{framework}");
        ana.ok(&["answer", essential, "1"]);
        assert_eq!(tier(&ana), below_middle);
        ana.ok(&["answer", essential, "2"]);
        assert_eq!(tier(&ana), below_top);
        ana.ok(&["answer", essential, "3"]);
        assert!(![below_middle, below_top, "none"].contains(&tier(&ana).as_str()), "{framework}");
        assert_says(&page(&ana), &["Not rated: "]);
        ana.ok(&["answer", important, "1"]);
        assert_eq!(tier(&ana), below_top);
        assert_says(&page(&ana), &["Held back by ", "One step would reach"]);
        assert_says(
            &ana.ok(&["result", "--explain"]),
            &["✗ Every important subject at level 2 or more"],
        );
    }
}

#[test]
fn the_page_prints_no_formula_where_it_has_nothing_to_say() {
    let (_temp_dir, ana) = rated("iso-27001-2022", 4, &[("A.8.7", 1)]);
    ana.ok(&["finding", "add", "The lab server is open", "--severity", "high"]);
    let rows = [
        "| Critical | **Malware protection** Reported as not implemented. | Suggested: Install centrally managed malware protection",
        "| High | **The lab server is open**  |  | No plan yet |",
    ];
    assert_says(&page(&ana), &rows);
}

#[test]
fn a_suggested_fix_names_its_object() {
    let (_temp_dir, ana) = rated("nist-csf-2.0", 3, &[("DE.CM-09", 1)]);
    ana.ok(&["action", "add", "--finding", "DE.CM-09", "--owner", "Ben"]);
    assert_says(&ana.ok(&["action", "list"]), &["Install attack detection software"]);
}

#[test]
fn no_tier_remains_after_a_review_without_one() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5", 0)]);
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "me", |it| if it.starts_with('L') { 4 } else { 3 });
    assert_says(&page(&ana), &["# The security programme is rated Strategic."]);
}

#[test]
fn a_higher_target_makes_no_failure_of_a_passed_test() {
    let (_temp_dir, ana) = rated("nist-csf-2.0", 3, &[]);
    ana.ok(&["check", "PR.DS-11", "3", "--tested", "Restored in nine hours."]);
    ana.ok(&["review", "edit", "--target", "PR.DS-11=adaptive"]);
    assert_eq!(findings(&ana), ["PR.DS-11 low open"]);
    let page = page(&ana);
    assert!(!page.contains("nine hours") && page.contains("- ✓ Backups"), "{page}");
}

#[test]
fn a_fix_that_rose_by_one_level_stays_fixed_and_one_that_did_not_is_reopened() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5 T7 T8", 1)]);
    ana.ok(&["review", "finish", "--yes"]);
    for question in ["T5", "T7", "T8"] {
        ana.ok(&["finding", "edit", question, "--state", "fixed"]);
    }
    ana.ok(&["review", "open", "H2"]);
    answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T5", 2), ("T7", 1)]));
    assert_eq!(
        findings(&ana),
        ["T5 high open", "T7 high open", "T8 critical fixed", "T5 critical fixed"]
    );
    assert_says(&page(&ana), &[", 2 of 3:"]);

    let is_fixed_backup = |it: &serde_json::Value| {
        it["state"] == "fixed" && it["questions"][0] == "technology.backup"
    };
    let fixed = ana.findings().into_iter().find(is_fixed_backup).unwrap();
    ana.ok(&["finding", "delete", &fixed["number"].to_string(), "--reason", "It was a trial"]);
    assert_eq!(
        findings(&ana)[0],
        "T5 high open",
        "deleting a fixed finding turns no proposal down"
    );
}

#[test]
fn a_removed_gap_is_counted_and_makes_room_until_it_falls() {
    let weak = [("P2 S8 P10 T7 T9 L1", 2)];
    let (_temp_dir, ana) = rated(DEFAULT, 3, &weak);
    ana.ok(&["finding", "delete", "P2"]);
    assert_eq!(findings(&ana).len(), 4, "nothing moves up");
    assert_says(&page(&ana), &["**2 more subjects are below level 3:** workplace threats"]);
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &weak));
    assert_eq!(findings(&ana)[3..], ["T9 medium open", "L1 medium open"]);
    ana.ok(&["answer", "P2", "1"]);
    assert_eq!(findings(&ana)[0], "P2 high open");
}

#[test]
fn no_open_findings_never_stands_alone_above_a_gap() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T7", 1)]);
    ana.ok(&["finding", "delete", "T7"]);
    let words = ["No open findings, but one subject is below level 3", "network separation (high)"];
    assert_says(&page(&ana), &words);
    assert_says(&export(&ana, "pptx", &[]), &words);
}

#[test]
fn a_person_s_words_take_the_place_of_an_untouched_finding() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("S7", 1)]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["finding", "add", "Only Jo knows the alarm system", "--about", "S7"]);
    assert_eq!(findings(&ana), ["S7 high open"]);
    ana.ok(&["finding", "add", "Only Jo has the keys", "--about", "S7"]);
    assert_eq!(findings(&ana).len(), 2);
}

#[test]
fn an_open_finding_beside_a_good_rating_says_that_its_fix_is_not_confirmed() {
    let words = ["--title", "Backups were never restored"].as_slice();
    let plan = ["action", "add", "Test a restore", "--about", "T5", "--due", "2020-06-30"];
    for preparation in [[&["finding", "edit", "1"], words].concat(), plan.to_vec()] {
        let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5", 2)]);
        ana.ok(&preparation);
        next_review(&ana, "H2");
        for (level, has_recovered) in [(2, false), (4, true)] {
            answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T5", level)]));
            let report = ana.ok(&["report", "-", "--full"]);
            let (_, sheets) = report.split_once("## Findings").unwrap();
            for text in [page(&ana).as_str(), sheets] {
                let is_said = text.contains("Now level 4 of 5, but not confirmed as fixed.");
                assert_eq!(is_said, has_recovered, "{text}");
            }
        }
    }
}

#[test]
fn open_work_of_a_removed_member_gets_a_suggested_owner() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5", 2)]);
    for name in ["Tim", "Ida"] {
        ana.ok(&["member", "add", name, "--dimensions", "technology"]);
    }
    ana.ok(&["action", "add", "Test a restore", "--about", "T5", "--owner", "Tim"]);
    ana.ok(&["review", "finish", "--yes"]);
    let suggested = || {
        let workspace = &ana.snapshot().workspace;
        let plan = PlanView::new(workspace, &ana.review(), local_time::today());
        suggest_owners(workspace, &plan).iter().filter_map(|it| it.owner).collect::<Vec<_>>()
    };
    assert_eq!(suggested(), []);
    ana.ok(&["member", "remove", "Tim", "--yes"]);
    assert_eq!(suggested(), [ana.member("Ida")]);
}

#[test]
fn a_high_gap_does_not_vanish_because_no_one_rated_it_again() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("P4 P6 T5 T6 T8", 2), ("T7 T9", 1)]);
    for title in ["H2", "H3", "H4"] {
        next_review(&ana, title);
        answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T7 T9 M5", 0)]));
        let words = ["although weak before: network separation and physical access control."];
        assert_says(&page(&ana), &words);
    }
}

#[test]
fn a_total_beside_the_open_findings_says_how_much_of_it_is_spent() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5 T8", 1)]);
    ana.ok(&["action", "add", "--finding", "T5", "--cost", "3000 EUR"]);
    ana.ok(&["finding", "edit", "T5", "--state", "fixed"]);
    assert_says(&page(&ana), &["€3,000, all for finished work"]);
    ana.ok(&["action", "add", "--finding", "T8", "--cost", "1000 EUR"]);
    assert_says(&page(&ana), &["€4,000, including finished work"]);
}

#[test]
fn a_finding_about_several_subjects_is_as_severe_as_the_worst() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5 T8", 1)]);
    ana.ok(&["finding", "add", "The basics are neglected", "--about", "M1,T8,T5"]);
    assert_eq!(findings(&ana), ["M1 critical open"]);
    ana.ok(&["finding", "edit", "M1", "--state", "fixed"]);
    assert_says(&page(&ana), &[":** “The basics are neglected”"]);
}

#[test]
fn a_retest_that_leaves_a_gap_is_one_step_and_no_success() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[]);
    ana.ok(&["check", "T5", "1", "--tested", "There is no backup."]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&[
        "finding",
        "edit",
        "T5",
        "--state",
        "fixed",
        "--retest",
        "2",
        "--seen",
        "It lost a week.",
    ]);
    let page = page(&ana);
    assert_says(&page, &[":** Backup and restore: one step done", "backup and restore (high)"]);
    assert!(!page.contains("lost a week"), "{page}");
}

#[test]
fn work_that_was_planned_for_a_gap_belongs_to_its_later_finding() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("P4 P6 T5 T6 T8", 1), ("T7", 2)]);
    ana.ok(&["action", "add", "Separate the plant", "--about", "T7", "--due", "in 2 months"]);
    assert!(findings(&ana).iter().all(|it| !it.starts_with("T7")));
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T7", 2)]));
    let work = || {
        let listed = ana.json(&["finding", "list"]);
        let mut all = listed["findings"].as_array().unwrap().iter();
        let finding = all.find(|it| it["subjects"][0].as_str().unwrap().starts_with("T7"));
        finding.unwrap()["actions"][0]["title"].clone()
    };
    assert_eq!(work(), "Separate the plant");
    ana.ok(&["review", "finish", "--yes"]);
    assert_eq!(work(), "Separate the plant");
    assert!(!page(&ana).contains("No plan yet"));
}

#[test]
fn a_failed_later_check_takes_the_tick_also_if_its_finding_is_deleted() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["check", "T5", "1", "--tested", "The restore failed."]);
    ana.ok(&["finding", "delete", "T5"]);
    assert_says(&page(&ana), &["Backup and restore: failed a later check"]);
}

#[test]
fn a_gap_that_only_moves_up_among_the_worst_is_not_called_new() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5 T6 T8 P4 P6 P10", 1)]);
    next_review(&ana, "H2");
    ana.ok(&["finding", "edit", "T5", "--state", "fixed"]);
    ana.ok(&["finding", "edit", "T6", "--state", "fixed"]);
    answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T8 P4 P6 P10 T7", 1)]));
    let text = page(&ana);
    let row = |title| text.lines().find(|it| it.starts_with('|') && it.contains(title)).unwrap();
    assert!(row("Network separation").contains("new"), "{text}");
    assert!(!row("Business continuity").contains("new"), "{text}");
}
