//! The words on the page from one review to the next. `tests/laws` checks the same rules on random
//! series.

use std::fs;

use muster_model::findings::{HideJudgement, WriteJudgement};
use muster_scoring::answer::judgement::JudgementKey;

use super::{
    answer_all, assert_says, brief, finding_titles, next_step, repeat_review, report, review_with,
};
use crate::{
    people::removals::send_bundle,
    result::reports::deliverables::export,
    support::devices::{Device, start_review},
};

fn decide(ana: &Device, question: &str, level: &str) {
    ana.ok(&["agree", question, level, "--kind", "facilitator", "--reason", "As discussed"]);
}

#[test]
fn a_decision_and_its_finding_stand_in_the_next_review() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    decide(&ana, "T5", "1");
    repeat_review(&ana, "H2", &["Ben"]);
    assert_says(
        &report(&ana, &[]),
        &["as it was in H1", "× Backup and restore", "Finding 1: Backup and restore"],
    );
    assert!(!ana.ok(&["result", "--explain"]).contains("Improved"));
    assert_says(&ana.ok(&["answer", "T5", "--for", "Ben"]), &["Agreed in H1: level 1"]);

    ana.ok(&["answer", "T5", "5", "--for", "Ben"]);
    decide(&ana, "T5", "3");
    ana.ok(&["finding", "edit", "1", "--state", "fixed"]);
    assert_says(&report(&ana, &[]), &["Changed answers", ", 1 of 1:** Backup and restore"]);
    assert_says(
        &export(&ana, "pptx", &[]),
        &[", 1 of 1<", ">Backup and restore<", "Answers are self-reported."],
    );
    repeat_review(&ana, "H3", &["Ben"]);
    decide(&ana, "T8", "1");
    assert_eq!(ana.finding_states(), "1 fixed, 2 proposed");
}

#[test]
fn a_correction_keeps_the_numbers_of_findings_and_reuses_none() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    let numbers = || -> Vec<u64> {
        let findings = brief(&ana)["findings"].as_array().unwrap().clone();
        findings.iter().map(|it| it["number"].as_u64().unwrap()).collect()
    };
    let correct = || {
        ana.ok(&["review", "finish", "--yes"]);
        ana.ok(&["review", "correct", "--reason", "A slip"]);
    };
    decide(&ana, "L2", "2");
    correct();
    decide(&ana, "T5", "1");
    assert_eq!(numbers(), [2, 1]);
    correct();
    ana.ok(&["review", "correct", "--discard", "--yes"]);
    // A late decision would have to be confirmed here.
    ana.ok(&["review", "correct", "--reason", "Another slip"]);
    decide(&ana, "T5", "3");
    ana.ok(&["finding", "delete", "2", "--reason", "A slip"]);
    assert_eq!(numbers(), [1]);
    repeat_review(&ana, "H2", &["Ben"]);
    decide(&ana, "T5", "1");
    assert_eq!(numbers(), [3, 1]);
}

#[test]
fn a_discarded_correction_leaves_the_next_review_as_it_was() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    let phone = ana.add_phone();
    ana.ok(&["review", "finish", "--yes"]);
    // The phone hasn't heard of the signature.
    phone.ok(&["--offline", "check", "T5", "2", "--tested", "The restore was slow"]);
    phone.ok(&["--offline", "finding", "add", "The gate is open"]);
    send_bundle(&phone, &ana);
    ana.ok(&["--offline", "review", "open", "H2"]);
    ana.ok(&["--offline", "answer", "L1", "3"]);
    let run =
        |review: &str, args: &[&str]| ana.ok(&[&["--offline", "--review", review], args].concat());
    let next_review = || {
        let checks = ana.json(&["--offline", "--review", "H2", "check"])["checks"].take();
        // The retest takes the proposal, and findings are no part of a correction.
        let findings = run("H2", &["finding", "list"]).replace(" · proposed", "");
        format!("{checks}{findings}{}", ana.targets())
    };
    let before = next_review();
    assert_says(&before, &["The restore was slow", "The gate is open"]);

    run("H1", &["review", "correct", "--reason", "A slip", "--yes"]);
    run("H1", &["check", "T5", "1", "--tested", "The restore failed", "--retest"]);
    run("H1", &["check", "L2", "1", "--document", "No budget"]);
    run("H1", &["review", "edit", "--target", "staffing=4"]);
    assert_says(&next_review(), &["The restore failed", "No budget"]);
    run("H1", &["review", "correct", "--discard", "--yes"]);
    assert_eq!(next_review(), before);
}

#[test]
fn a_guest_is_shown_the_decision_beside_the_last_answer() {
    let (_temp_dir, ana) = review_with(&[]);
    ana.ok(&["member", "add", "Ben", "--dimensions", "technology"]);
    ana.ok(&["answer", "T5", "4", "--for", "Ben"]);
    decide(&ana, "T5", "1");
    repeat_review(&ana, "H2", &[]);
    let mail = ana.ok(&["ask", "Ben", "--address", "ben@example.org", "--text"]);
    assert_says(&mail, &["T5 Backup and restore (last time 4):", "Decided or checked then: 1 = "]);
}

#[test]
fn a_decision_reaches_a_review_that_was_opened_early_and_goes_with_its_own_review() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    ana.ok(&["review", "open", "H2"]);
    ana.ok(&["--review", "H1", "agree", "T5", "1", "--kind", "agreed"]);
    assert_eq!(finding_titles(&ana), ["Backup and restore"]);
    ana.ok(&["--review", "H1", "review", "delete"]);
    assert!(finding_titles(&ana).is_empty());
}

#[test]
fn a_critic_who_leaves_resolves_no_finding() {
    let (_temp_dir, ana) = review_with(&[("Ben", 4)]);
    ana.ok(&["member", "add", "Cleo", "--area", "management"]);
    ana.ok(&["answer", "T5", "1", "--for", "Cleo"]);
    repeat_review(&ana, "H2", &["Ben"]);
    assert_eq!(ana.json(&["finding", "list"])["findings"][0]["state"], "open");
    assert_says(
        &report(&ana, &[]),
        &["Fewer people answered: 1, down from 2.", "One finding is open."],
    );
    assert_says(&ana.page(), &["level 4 of 5"]);
    let strengths = brief(&ana)["strengths"].to_string();
    assert!(strengths.contains("level 4") && !strengths.contains("Backup"), "{strengths}");
    let accept = ["finding", "edit", "1", "--state", "accepted"];
    assert!(ana.run(&accept).err.contains("reason"));
    ana.ok(&[&accept[..], &["--reason", "Too dear.", "--consequence", "A week without data."]]
        .concat());
    assert_says(
        &report(&ana, &[]),
        &["(risk accepted)", "**Consequence**: A week without data.", "Too dear."],
    );
}

#[test]
fn a_check_outranks_claims_and_decisions_and_the_report_says_what_was_examined() {
    let (temp_dir, ana) = review_with(&[("Ben", 4), ("Cleo", 4)]);
    ana.ok(&["review", "end", "--yes"]);
    assert_says(
        &ana.ok(&["check"]),
        &["T5 Backup and restore: Essential, and said to be in place"],
    );
    let log = temp_dir.path().join("restore.log");
    fs::write(&log, "error 5").unwrap();
    ana.ok(&[
        "check",
        "T5",
        "1",
        "--tested",
        "The restore failed.",
        "--file",
        log.to_str().unwrap(),
    ]);
    ana.ok(&["check", "L1", "4", "--document", "Minutes of the board."]);
    decide(&ana, "T5", "5");
    assert_eq!(finding_titles(&ana), ["Backup and restore"]);
    assert_says(
        &report(&ana, &[]),
        &["Assessed by Ana: 1 question tested, 1 checked against documents", "The restore failed."],
    );
    assert_says(&report(&ana, &[]), &["What was examined", "Minutes of the board.", "restore.log"]);
    for day in ["tomorrow", "2999-01-01"] {
        assert_eq!(
            ana.run(&["check", "T5", "5", "--tested", "Fine.", "--date", day, "--retest"]).code,
            1
        );
    }

    repeat_review(&ana, "H2", &["Ben", "Cleo"]);
    let check = ana.review().check_of(&"technology.backup".parse().unwrap()).cloned().unwrap();
    assert_eq!(
        crate::collect::evidence::fetch_file(
            &ana,
            &check.evidence[0].file_ref().unwrap().id.to_string()
        ),
        b"error 5"
    );
    ana.ok(&["answer", "T5", "5", "--for", "Ben"]);
    assert_says(&ana.ok(&["check"]), &["An answer changed since the last check"]);
    ana.ok(&["check", "T5", "4", "--tested", "It took two hours.", "--retest"]);
    ana.ok(&["finding", "edit", "1", "--state", "fixed"]);
    assert_says(
        &report(&ana, &[]),
        &[
            "has risen",
            "1 is higher and 0 lower.",
            "Checked again: +0.1.",
            "Fixed since ",
            ":** Backup and restore, retested",
            "It took two hours.",
        ],
    );
    assert_says(&ana.ok(&["check", "T5", "--clear"]), &["The restore failed."]);
}

/// Lets T5 fail a check, and opens the next review.
fn carry_failed_check(ana: &Device, guests: &[&str]) {
    ana.ok(&["check", "T5", "1", "--tested", "The restore failed."]);
    repeat_review(ana, "H2", guests);
}

#[test]
fn earlier_checks_alone_are_nothing_to_sign() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    carry_failed_check(&ana, &[]);
    assert_says(&ana.run(&["review", "finish", "--yes"]).err, &["no result to sign"]);
    ana.ok(&["check", "T5", "4", "--tested", "It took two hours.", "--retest"]);
    ana.ok(&["review", "finish", "--yes"]);
}

#[test]
fn a_check_of_the_last_review_yields_to_no_older_one_and_its_withdrawal_fixes_nothing() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    carry_failed_check(&ana, &["Ben"]);
    let older =
        ana.run(&["check", "T5", "4", "--document", "Policy.", "--date", "yesterday", "--retest"]);
    assert_says(&older.err, &["can't be older"]);
    assert_says(&ana.ok(&["check", "T5", "--clear"]), &["no check"]);
    assert_eq!(ana.finding_states(), "1 open");
}

#[test]
fn an_action_is_linked_to_a_finding_afterwards() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    decide(&ana, "T5", "1");
    ana.ok(&["review", "finish", "--yes"]);
    assert_says(&ana.ok(&["action", "add", "Buy tapes"]), &["--finding NUMBER"]);
    assert!(!ana.ok(&["finding", "list"]).contains("Buy tapes"));
    ana.ok(&["action", "edit", "Buy", "--finding", "1"]);
    assert_says(&ana.ok(&["finding", "list"]), &["Buy tapes"]);
}

#[test]
fn a_failed_test_that_the_facilitator_entered_as_an_answer_is_pointed_out() {
    let (_temp_dir, ana) = review_with(&[("Ben", 4), ("Cleo", 4)]);
    ana.ok(&["answer", "T5", "1", "--basis", "tested", "--date", "today", "--note", "Ben's fault"]);
    assert_says(&ana.finish_cautions(), &["A test contradicts"]);
    assert!(!report(&ana, &[]).contains(" fault"));
}

#[test]
fn an_action_has_the_whole_step_is_added_once_and_stays_with_its_finding() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    let step = "Ask Dr. Berg to staff the night shift";
    ana.ok(&["finding", "add", "No night cover", "--severity", "critical"]);
    ana.change_finding(1, next_step(step));
    ana.ok(&["finding", "add", "The gate is open", "--severity", "critical"]);
    ana.ok(&["action", "add", "--finding", "1"]);
    assert!(ana.run(&["action", "add", "--finding", "1"]).err.contains("already in the plan"));
    ana.ok(&["finding", "edit", "1", "--title", "Nights are not covered"]);
    assert_eq!(ana.findings()[0]["actions"][0]["title"], step);
}

#[test]
fn a_lost_tier_is_said_first_and_failed_essentials_qualify_the_headline() {
    let (_temp_dir, ana) = review_with(&[("Ben", 4)]);
    for question in ["P4", "P6", "T5", "T6", "T8"] {
        ana.ok(&["answer", question, "2", "--for", "Ben"]);
    }
    assert_says(
        &report(&ana, &[]),
        &["is rated Strategic. 5 findings are open.", "! Backup and restore"],
    );
    assert!(!report(&ana, &[]).contains("plans are defined"));
    repeat_review(&ana, "H2", &[]);
    answer_all(&ana, "five-dimensions", "Ben", 0);
    assert_eq!(
        brief(&ana)["change"][0],
        "The tier has fallen from Strategic to Early-Stage since H1."
    );
}

#[test]
fn subjects_that_fell_are_named_and_essentials_come_first() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    repeat_review(&ana, "H2", &["Ben"]);
    ana.ok(&["answer", "T5", "2", "--for", "Ben"]);
    assert_says(&report(&ana, &[]), &["**Rated lower:** Backup and restore\n"]);
    for question in ["L1", "L2", "L3", "L4"] {
        ana.ok(&["answer", question, "2", "--for", "Ben"]);
    }
    assert_says(&report(&ana, &[]), &["**Rated lower:** Backup and restore; "]);
    assert!(!report(&ana, &[]).contains("and 1 more"));
    ana.ok(&["answer", "S2", "2", "--for", "Ben"]);
    assert_says(&report(&ana, &[]), &["**Rated lower:** ", "; and 1 more"]);
}

#[test]
fn questions_that_do_not_apply_stand_beside_the_count() {
    let (_temp_dir, ana) = start_review("nis2");
    answer_all(&ana, "nis2", "me", 2);
    ana.ok(&["answer", "C2", "--na", "We keep no data."]);
    let headline = "41 of 41 NIS2 measures are in place; one question was declared not applicable";
    assert_says(
        &report(&ana, &[]),
        &[headline, "41 questions are rated", "; 1 not applicable.", ": not rated"],
    );
}

#[test]
fn the_short_form_is_an_estimate_and_ticking_documented_is_no_evidence() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.ok(&["init", "Harbour", "--me", "Ana", "--short"]);
    for question in "L1 L5 L9 S1 S2 S7 P4 P6 P7 T1 T5 T6 T8 M3 M7 M8".split(' ') {
        ana.ok(&["answer", question, "3", "--basis", "documented"]);
    }
    assert_says(
        &report(&ana, &[]),
        &[
            "Estimate: ",
            "; 30 questions not asked.",
            "30 questions not asked (Short form)",
            "16 of 16 ratings are without evidence",
        ],
    );
}

#[test]
fn an_imported_number_gets_no_sentence_and_is_compared_by_question() {
    let (temp_dir, ana) = review_with(&[]);
    let rows = "LSPTM".chars().flat_map(|area| (1..=8).map(move |it| format!("{area}{it},2\n")));
    let table = temp_dir.path().join("old.csv");
    fs::write(&table, ["question,level\n".to_owned()].into_iter().chain(rows).collect::<String>())
        .unwrap();
    ana.ok(&["review", "import", table.to_str().unwrap(), "--date", "2025-11-20", "--accept"]);
    assert_eq!(ana.findings()[0]["observation"], "");
    ana.ok(&["member", "add", "Ben", "--dimensions", "all"]);
    answer_all(&ana, "five-dimensions", "Ben", 2);
    assert_says(
        &report(&ana, &[]),
        &["Of 40 questions also rated in 2025 H2, 40 are higher", "aren't directly comparable"],
    );
    let full = report(&ana, &[]);
    assert!(full.contains("Defined (3) · Was 2 |"), "an unknown cause isn't named: {full}");
    let old = ana.json(&["--review", "2025 H2", "result"])["brief"].clone();
    assert_eq!(
        old["coverage"][0],
        "The ratings were imported from “old.csv”, and read on a scale from 1 to 5."
    );
}

#[test]
fn the_facilitator_picks_quotations_and_rewords_or_hides_strengths() {
    let (_temp_dir, ana) = review_with(&[("Ben", 4)]);
    ana.ok(&["answer", "L10", "The flood", "--for", "Ben"]);
    assert!(!report(&ana, &[]).contains("The flood"));
    ana.quote("The flood");
    assert_says(&report(&ana, &[]), &["“The flood”"]);
    let strengths = brief(&ana)["strengths"].clone();
    let review = ana.review().id;
    let question = |n: usize| strengths[n]["question"].as_str().unwrap().parse().unwrap();
    ana.commit(&HideJudgement { review, strength: question(0) });
    let texts = vec![(JudgementKey::Strength(question(1)), "We are ready".to_owned())];
    ana.commit(&WriteJudgement { review, texts });

    let brief = brief(&ana);
    assert_eq!(
        (&brief["strengths"][0]["title"], &brief["summary"]),
        (&"We are ready".into(), &"".into())
    );
}

#[test]
fn featured_and_published_figures_stand_beside_the_own_answers() {
    let (_temp_dir, ana) = review_with(&[("Ben", 2)]);
    ana.ok(&["answer", "S10", "20", "--for", "Ben"]);
    repeat_review(&ana, "H2", &["Ben"]);
    ana.ok(&["answer", "S10", "30", "--for", "Ben"]);
    let report = report(&ana, &[]).replace('\u{a0}', " ");
    assert_says(&report, &["30 %, after 20 % in H1", "43 days · Verizon"]);
}

#[test]
fn a_failed_test_is_lost_neither_to_a_concurrent_check_nor_to_the_closing() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    let phone = ana.add_phone();
    for (device, failed, passed) in [(&ana, "T5", "T8"), (&phone, "T8", "T5")] {
        device.ok(&["check", failed, "1", "--tested", "It failed."]);
        device.ok(&["check", passed, "5", "--document", "Policy."]);
    }
    ana.sync_with(&phone);
    assert_eq!(finding_titles(&ana).len(), 2);
    assert_says(&ana.ok(&["check"]), &["level 1, Ad hoc", "Lowest check", "Policy."]);

    phone.ok(&["check", "P4", "1", "--tested", "No one was reached."]);
    phone.ok(&["finding", "add", "The gate is open"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.sync_with(&phone);
    ana.ok(&["review", "open", "H2"]);
    ana.ok(&["answer", "L1", "3"]);
    assert_says(&ana.ok(&["finding", "list"]), &["No one was reached.", "The gate is open"]);
}

#[test]
fn every_essential_that_falls_short_is_a_finding() {
    let (_temp_dir, ana) = start_review("it-security");
    answer_all(&ana, "it-security", "me", 0);
    assert_says(&report(&ana, &[]), &["7 critical findings are open"]);
    assert_eq!(finding_titles(&ana).len(), 7);
}

#[test]
fn an_own_finding_replaces_the_suggestion() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    decide(&ana, "T5", "1");
    ana.ok(&["finding", "add", "No deputy", "--about", "L1", "--severity", "low"]);
    ana.ok(&["finding", "add", "No offline copy", "--about", "T5"]);
    assert_eq!(finding_titles(&ana), ["No offline copy", "No deputy"]);
}

#[test]
fn signed_deliverables_stay_the_same_when_a_person_is_removed() {
    let (_temp_dir, ana) = review_with(&[("Ben", 2), ("Cy", 2), ("Dora", 3)]);
    assert!(!ana.ok(&["discuss"]).contains("Ben answers"));
    ana.ok(&["action", "add", "--finding", "1", "--owner", "Ben"]);
    ana.ok(&["review", "finish", "--yes"]);
    let signed = report(&ana, &[]);
    assert_says(&signed, &[" · Ben |"]);
    ana.ok(&["member", "remove", "Ben", "--yes"]);
    assert_eq!(report(&ana, &["--signed-version", "1"]), signed);
}

#[test]
fn an_import_on_another_scale_states_its_own_mean() {
    let (folder, ana) = review_with(&[("Ben", 3)]);
    let file = folder.path().join("old.csv");
    fs::write(&file, "ID,Score\nL1,1\nL2,2\nL3,4\nS1,7\n").unwrap();
    let options = ["--scale", "0-10", "--date", "2020-03-01", "--accept", "--yes"];
    ana.ok(&[&["review", "import", file.to_str().unwrap()][..], &options].concat());
    assert_says(
        &ana.ok(&["--review", "2020 H1", "result", "--explain"]),
        &["average 3.5 on a scale from 0 to 10"],
    );
}

#[test]
fn a_subject_that_most_do_not_know_is_no_strength() {
    let (_temp_dir, ana) = review_with(&[("Ben", 4), ("Cleo", 4), ("Dan", 4)]);
    let best = brief(&ana)["strengths"][0]["question"].clone();
    for guest in ["Cleo", "Dan"] {
        ana.ok(&["answer", best.as_str().unwrap(), "--dont-know", "--for", guest]);
    }
    let strengths = brief(&ana)["strengths"].clone();
    assert!(strengths.as_array().unwrap().iter().all(|it| it["question"] != best), "{strengths}");
}
