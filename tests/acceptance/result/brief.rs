//! The brief: headline, the facilitator's summary and findings, and the sentences on firmness, on
//! every surface.

mod series;

use std::fs;

use muster_model::{content::finding::FindingEntry, snapshot::Phase};
use muster_scoring::answer::judgement::JudgementKey;
use serde_json::Value;
use tempfile::TempDir;

use crate::{
    result::reports::deliverables::sections,
    support::devices::{Device, start_review},
};

/// Records the level at position `index` for every question of `framework`, as the answers of
/// `who`.
pub(crate) fn answer_all(ana: &Device, framework: &str, who: &str, index: usize) {
    let questions = ana.json(&["questions", framework]);
    let mut sheet = "question,level\n".to_owned();
    for it in questions["questions"].as_array().unwrap() {
        if let Some(level) = it["levels"].get(index) {
            sheet.extend([it["id"].as_str().unwrap(), ",", level["id"].as_str().unwrap(), "\n"]);
        }
    }
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("answers.csv");
    fs::write(&path, sheet).unwrap();
    ana.ok(&["import", path.to_str().unwrap(), "--for", who, "--yes"]);
}

/// Returns an open review of the default framework in which each guest gave one level throughout.
pub(crate) fn review_with(guests: &[(&str, usize)]) -> (TempDir, Device) {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "H1", "--open"]);
    for (name, level) in guests {
        ana.ok(&["member", "add", name, "--dimensions", "all"]);
        answer_all(&ana, "five-dimensions", name, level - 1);
    }
    (temp_dir, ana)
}

#[track_caller]
pub(crate) fn assert_says(text: &str, sentences: &[&str]) {
    for sentence in sentences {
        assert!(text.contains(sentence), "“{sentence}” is missing:\n{text}");
    }
}

/// Finishes the review, and opens the next one, in which `guests` repeat their answers.
pub(crate) fn repeat_review(ana: &Device, title: &str, guests: &[&str]) {
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", title]);
    for guest in guests {
        ana.ok(&["answer", "--confirm", "--for", guest]);
    }
}

fn brief(ana: &Device) -> Value {
    ana.json(&["result"])["brief"].clone()
}

fn report(ana: &Device, options: &[&str]) -> String {
    crate::result::reports::deliverables::export(ana, "md", options)
}

fn finding_titles(device: &Device) -> Vec<String> {
    let findings = brief(device)["findings"].as_array().unwrap().clone();
    findings.iter().map(|it| it["title"].as_str().unwrap().to_owned()).collect()
}

pub(crate) fn next_step(text: &str) -> FindingEntry {
    FindingEntry::Advice(text.to_owned())
}

#[test]
fn each_kind_of_framework_has_its_own_headline() {
    for (framework, index, headline) in [
        ("c2m2-2", 0, "Of the security domains, 10 are at MIL0"),
        (
            "iso-27001-2022",
            0,
            "0 % of the applicable controls are implemented, and the status is “Annex A assessed”",
        ),
        ("nis2", 2, "42 of 42 NIS2 measures are in place"),
        ("owasp-samm-2", 2, "Software assurance scores 1.5 of 3"),
    ] {
        let (_temp_dir, ana) = start_review(framework);
        assert!(brief(&ana)["headline"].as_str().unwrap().starts_with("No result"));
        answer_all(&ana, framework, "me", index);
        assert_eq!(brief(&ana)["headline"], headline);
    }
}

#[test]
fn findings_and_barriers_say_no_more_than_the_answers() {
    let (_temp_dir, ana) = review_with(&[("Ben", 1), ("Cleo", 2)]);
    let split = brief(&ana);
    assert_eq!(
        split["findings"][0]["observation"],
        "A password alone is enough to sign in everywhere, even for administrators and remote access."
    );
    assert_eq!(split["findings"][0]["rating"], "Rating: level 1 of 5; expected: 3.");
    assert!(split["barriers"][0]["text"].as_str().unwrap().ends_with("(level 1 of 5)"));
    let remedy = |brief: &Value| brief["barriers"][0]["remedy"].as_str().unwrap().to_owned();
    assert!(remedy(&split).starts_with("Give one executive oversight"));
    ana.ok(&[
        "agree",
        "leadership.ownership",
        "4",
        "--kind",
        "agreed",
        "--reason",
        "The CFO is accountable.",
    ]);
    let agreed = brief(&ana);
    assert_eq!(agreed["barriers"][0]["title"], split["barriers"][0]["title"]);
    let mut advice = agreed["gaps"].as_array().unwrap().iter().map(|it| &it["advice"]);
    assert!(advice.any(|it| *it == remedy(&agreed)), "{agreed}");
}

#[test]
fn the_summary_says_why_a_score_that_is_enough_does_not_reach_the_tier() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    for question in ["S1", "S3", "S4", "M1", "M2", "M3"] {
        ana.ok(&["answer", question, "1", "--for", "Ben"]);
    }
    ana.ok(&["review", "edit", "--summary", "We are close."]);
    let reason = "Strategic isn't reached. Held back by Measurement and Staffing.";
    assert!(ana.page().contains(reason), "{}", brief(&ana)["note"]);
    answer_all(&ana, "five-dimensions", "Ben", 0);
    assert_eq!(brief(&ana)["note"], "");
}

#[test]
fn the_page_keeps_the_costliest_action_when_it_has_no_room_for_all() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    for door in 1..=12 {
        ana.ok(&["action", "add", &format!("Check door {door}"), "--cost", "100 EUR"]);
    }
    ana.ok(&["action", "add", "Replace the scanner", "--cost", "40000 EUR"]);
    let page = ana.page();
    assert!(page.contains("**Replace the scanner**") && page.contains("**Also open:**"), "{page}");
}

#[test]
fn the_report_of_a_short_form_lists_only_the_questions_that_were_asked() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.ok(&["init", "Harbour", "--me", "Ana", "--short"]);
    ana.ok(&["answer", "L1", "3"]);
    let report = report(&ana, &[]) + &ana.record();
    assert!(report.contains(" of 46 "), "{report}");
    assert!(report.contains("Does top management formally oversee security?"), "{report}");
    assert!(!report.contains("Does security have a budget of its own?"), "{report}");
}

#[test]
fn iso_27001_is_ready_for_audit_only_with_every_clause() {
    let (_temp_dir, ana) = start_review("iso-27001-2022");
    answer_all(&ana, "iso-27001-2022", "me", 3);
    assert_eq!(ana.json(&["result"])["tier"], "Ready for audit");
    let refused = ana.run(&["answer", "Cl.9.2", "--na", "We are too small."]);
    assert!(refused.code != 0 && refused.err.contains("not applicable"), "{refused:?}");
    for change in ["3", "--clear"] {
        ana.ok(&["answer", "Cl.9.2", change]);
        assert_eq!(
            brief(&ana)["headline"],
            "100 % of the applicable controls are implemented, and the status is “Annex A implemented”"
        );
    }
}

#[test]
fn the_statement_of_applicability_has_every_control_with_its_justification() {
    let (_temp_dir, ana) = start_review("iso-27001-2022");
    answer_all(&ana, "iso-27001-2022", "me", 3);
    ana.ok(&["answer", "A.7.2", "--na", "We have no premises."]);
    ana.ok(&["member", "add", "Ben", "--dimensions", "all"]);
    ana.ok(&["answer", "A.7.2", "--na", "We have no premises.", "--for", "Ben"]);
    ana.ok(&["review", "end", "--yes"]);
    assert!(ana.record().contains(">We have no premises.<"));
    assert!(ana.report().contains("| No |  | – |"));
    assert!(ana.ok(&["discuss"]).contains("We have no premises."));
    assert!(ana.run(&["review", "finish"]).err.contains("One exclusion has no agreed reason"));
    ana.ok(&["agree", "A.7.2", "--na", "We have no premises.", "--kind", "agreed"]);
    let report = sections(&ana.report(), &["Statement of Applicability"]);
    assert_eq!(report.lines().filter(|it| it.starts_with("| A.")).count(), 93, "{report}");
    assert!(!report.contains("| Cl."), "{report}");
    assert!(report.contains("| No | We have no premises. |"), "{report}");
    assert_eq!(report.matches("| Yes |  |").count(), 92, "{report}");
    assert!(report.contains("without a recorded justification: 92 of 93."), "{report}");
    assert_eq!(ana.report().matches("| A.7.2 ").count(), 1);
}

#[test]
fn a_missing_backup_is_the_first_finding_and_becomes_an_action_that_shows_next_time() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    ana.ok(&["answer", "L2", "1", "--for", "Ben"]);
    ana.ok(&["answer", "T5", "1", "--for", "Ben"]);
    let first = &brief(&ana)["findings"][0];
    assert_eq!(
        (&first["title"], &first["severity"]),
        (&"Backup and restore".into(), &"critical".into())
    );
    let action = ana.json(&["action", "add", "--finding", "1", "Make an offline copy"]);
    assert_eq!(ana.findings()[0]["actions"][0]["title"], "Make an offline copy");
    ana.ok(&["action", "edit", action["id"].as_str().unwrap(), "--status", "done"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "H2"]);
    let question = ana.ok(&["answer", "T5", "--for", "Ben"]);
    assert!(question.contains("Done since last time: Make an offline copy"), "{question}");
}

#[test]
fn the_facilitators_words_are_in_the_report_and_stay_editable() {
    let (_temp_dir, ana) = review_with(&[("Ben", 2)]);
    let suggested = finding_titles(&ana);
    ana.ok(&["review", "edit", "--summary", "We ask for a guard."]);
    ana.write_judgement(JudgementKey::PreparedBy, "Ana, Acme");
    ana.write_judgement(JudgementKey::Marking, "Secret");
    ana.ok(&["member", "edit", "Ben", "--title", "Head of IT"]);
    ana.ok(&["finding", "add", "The gate is open", "--severity", "critical"]);
    ana.ok(&["finding", "delete", "1"]);
    ana.change_finding(2, next_step("Ask Ben."));
    assert_eq!(finding_titles(&ana)[..2], ["The gate is open", &suggested[1]]);
    let full = report(&ana, &[]);
    for text in
        ["We ask for a guard.", "Ana, Acme", "Secret", "Ben, Head of IT", "**Advice**: Ask Ben."]
    {
        assert!(full.contains(text), "{text}: {full}");
    }

    ana.ok(&["answer", "L1", "4", "--for", "Ben"]);

    ana.ok(&["review", "end", "--yes"]);
    assert!(ana.finish_cautions().contains("changed since the summary was written"));
    let before = ana.json(&["result"])["fingerprint"].clone();
    ana.ok(&["review", "edit", "--summary", "All is well."]);
    assert_eq!(ana.json(&["result"])["fingerprint"], before);

    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["finding", "delete", "2", "--reason", "A slip"]);
    ana.ok(&["review", "open", "H2"]);
    assert_eq!(ana.review().settings.judged_text(&JudgementKey::Marking), Some("Secret"));
    assert_eq!(ana.snapshot().workspace.written_summary(&ana.review()), None);
}

#[test]
fn concurrent_markings_are_a_conflict_until_one_is_saved() {
    let (_temp_dir, ana) = review_with(&[("Ben", 2)]);
    let phone = ana.add_phone();
    ana.write_judgement(JudgementKey::Marking, "Board only");
    phone.write_judgement(JudgementKey::Marking, "Public");
    ana.sync_with(&phone);
    assert_eq!(ana.json_undecided(&["resolve"])["conflicts"].as_array().unwrap().len(), 1);
    ana.write_judgement(JudgementKey::Marking, "Board only");
    assert_eq!(ana.json(&["resolve"])["conflicts"], serde_json::json!([]));
}

#[test]
fn concurrent_findings_get_their_own_numbers_and_edits_of_different_fields_merge() {
    let (_temp_dir, ana) = review_with(&[("Ben", 2)]);
    let phone = ana.add_phone();
    ana.ok(&["finding", "add", "From the laptop"]);
    phone.ok(&["finding", "add", "From the phone"]);
    ana.change_finding(1, next_step("Ask Ben."));
    phone.ok(&["finding", "edit", "1", "--severity", "low"]);
    ana.sync_with(&phone);
    let merged = ana.findings();
    assert_eq!(merged, phone.findings());
    assert!(merged.iter().map(|it| it["number"].as_u64().unwrap()).eq(1..=7), "{merged:?}");
    assert_eq!([&merged[0]["next_step"], &merged[0]["severity"]], ["Ask Ben.", "low"]);
    assert_eq!(ana.json(&["resolve"])["conflicts"], serde_json::json!([]));
}

#[test]
fn a_summary_waits_for_the_reveal_of_a_blind_review() {
    let (_temp_dir, ana) = review_with(&[]);
    ana.answer_and_finish();
    ana.ok(&["review", "open", "H2", "--blind", "--assign", "none"]);
    ana.ok(&["invite", "Ben", "--out=-", "--offline"]);
    let refused = ana.run(&["review", "edit", "--summary", "Ben says 1."]);
    assert_says(&refused.err, &["wait until collecting ends"]);
}

#[test]
fn a_tier_that_rests_on_one_person_says_so_in_the_reasons() {
    let (_temp_dir, ana) = review_with(&[("Benedikt", 2), ("Devika", 4)]);
    ana.ok(&["review", "end", "--yes"]);
    let sentence = "The tier depends on one person's answers.";
    for output in [ana.ok(&["result", "--explain"]), report(&ana, &[])] {
        assert!(output.contains(sentence), "{output}");
    }
}

#[test]
fn an_agreed_level_that_changes_the_tier_needs_no_apology() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    for question in ["L1", "L2", "L3", "L4", "S1", "S2", "S3", "S4"] {
        ana.ok(&["answer", question, "2", "--for", "Ben"]);
    }
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["agree", "L1", "3", "--kind", "facilitator", "--reason", "Seen on site"]);
    let brief = brief(&ana);
    assert!(ana.page().contains("One rating, one level lower, would make it Early-Stage."));
    assert!(!brief["firmness"].to_string().contains("decision"));
}

#[test]
fn a_full_review_after_an_estimate_has_no_direction() {
    for is_signed in [false, true] {
        let (_temp_dir, ana) = start_review("five-dimensions");
        answer_all(&ana, "five-dimensions", "me", 3);
        // 0.3.0 signed estimates. Today, only a correction can be one.
        if is_signed {
            ana.ok(&["review", "finish", "--yes"]);
            ana.ok(&["review", "correct", "--reason", "Only an estimate", "--yes"]);
        }
        ana.ok(&["review", "edit", "--questions", "short", "--yes"]);
        assert_eq!(ana.run(&["review", "finish", "--yes"]).code == 0, is_signed);
        assert_eq!(ana.run(&["review", "open", "H2"]).code == 0, is_signed);
        ana.ok(&["review", "edit", "--questions", "all"]);
        answer_all(&ana, "five-dimensions", "me", 1);
        let page = ana.page();
        assert_eq!(page.contains("was 4.0 on different questions"), is_signed, "{page}");
        assert!(!page.contains("down from") && !page.contains("fallen"), "{page}");
        assert_eq!(brief(&ana)["trend"].as_array().unwrap().len(), 1 + usize::from(is_signed));
    }
}

#[test]
fn the_sentences_about_the_tier_name_the_essentials() {
    let (_temp_dir, ana) = review_with(&[("Ben", 4)]);
    assert_says(&ana.ok(&["result", "--explain"]), &["Every essential at level 3 or more"]);
    for question in ["T5", "T8"] {
        ana.ok(&["answer", question, "1", "--for", "Ben"]);
    }
    let reason = "Held back by Second factor and access rights; Backup and restore.";
    for text in [ana.page(), report(&ana, &[]), ana.ok(&["result"]).replace('\n', " ")] {
        assert_says(&text, &["Early-Stage", reason]);
        assert!(!text.contains("reactive and siloed"), "it scores 3.8: {text}");
    }
    ana.ok(&["review", "edit", "--summary", "Two things are missing."]);
    assert_says(&ana.page(), &[&format!("Strategic isn't reached. {reason}")]);
}

#[test]
fn an_unrated_essential_is_named_and_holds_up_the_signature() {
    let (_temp_dir, ana) = review_with(&[("Ben", 3)]);
    ana.ok(&["answer", "T5", "--dont-know", "--for", "Ben"]);
    ana.ok(&["review", "end", "--yes"]);
    assert_eq!(brief(&ana)["headline"], "No tier yet: Backup and restore needs a rating");
    let finishing = ana.run(&["review", "finish"]);
    assert_says(&finishing.err, &["There is no tier without a rating for"]);
    assert_ne!(ana.review().phase(), Phase::Finished);
}

#[test]
fn an_unrated_essential_follows_the_high_gaps_although_the_tier_is_known() {
    let (_temp_dir, ana) = review_with(&[("Ben", 2)]);
    ana.ok(&["answer", "T5", "--dont-know", "--for", "Ben"]);
    assert_eq!(brief(&ana)["explanation"]["steps"][4]["title"], "Backup and restore");
}

#[test]
fn a_change_of_people_is_not_called_progress() {
    let (_temp_dir, ana) = review_with(&[("Ben", 2), ("Cleo", 2)]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "H2"]);
    ana.ok(&["member", "add", "Dev", "--dimensions", "all"]);
    answer_all(&ana, "five-dimensions", "Ben", 1);
    answer_all(&ana, "five-dimensions", "Dev", 3);
    for (output, sentence) in [
        (ana.ok(&["result", "--explain"]), "Other causes: +1.0."),
        (sections(&report(&ana, &[]), &["Basis of this assessment"]), "Other causes: +1.0."),
    ] {
        assert!(output.contains(sentence), "{output}");
        assert!(!output.contains("Improved") && !output.contains("has risen"), "{output}");
    }
}

#[test]
fn questions_that_are_unanswered_or_no_longer_apply_are_not_called_a_change() {
    let (_temp_dir, ana) = start_review("nis2");
    answer_all(&ana, "nis2", "me", 2);
    ana.ok(&["answer", "C2", "1"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2026 H2"]);
    ana.ok(&["answer", "A1", "3"]);
    let early = brief(&ana);
    assert_eq!(early["headline"], "No result: 1 of 42 questions is rated");
    assert_eq!(early["change"], serde_json::json!([]));
    answer_all(&ana, "nis2", "me", 2);
    ana.ok(&["answer", "C2", "--na", "We keep no data."]);
    assert!(brief(&ana)["change"][0].as_str().unwrap().ends_with("aren't directly comparable."));
}

#[test]
fn a_proposal_goes_when_its_gap_is_closed_unless_it_was_taken() {
    let (_temp_dir, ana) = review_with(&[("Ben", 2)]);
    ana.ok(&["finding", "edit", "T5", "--severity", "critical"]);
    answer_all(&ana, "five-dimensions", "Ben", 4);
    assert_eq!(finding_titles(&ana), ["Backup and restore"]);
}

/// Returns a blind review of the default framework in which only `who` has answered: Ana herself,
/// or a guest.
fn blind_review_answered_by(who: &str) -> (TempDir, Device) {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "H1", "--blind", "--assign", "me=all"]);
    if who == "Ana" {
        ana.ok(&["answer", "L1", "2"]);
    } else {
        ana.ok(&["member", "add", who, "--dimensions", "all"]);
        answer_all(&ana, "five-dimensions", who, 1);
    }
    (temp_dir, ana)
}

#[test]
fn a_person_alone_or_with_guests_has_the_result_and_finishes_without_a_reveal() {
    for who in ["Ana", "Gus"] {
        let (_temp_dir, ana) = blind_review_answered_by(who);
        assert!(!finding_titles(&ana).is_empty());
        let before = ana.json(&["result"])["fingerprint"].clone();
        ana.ok(&["answer", "L1", "5"]);
        assert_ne!(ana.json(&["result"])["fingerprint"], before, "a correction doesn't count");
        let headline = brief(&ana)["headline"].as_str().unwrap().to_owned();
        assert!(report(&ana, &[]).contains(&headline));

        ana.ok(&["review", "finish", "--yes"]);
        assert_eq!(ana.json(&["result"])["review"]["state"], "closed");
        assert!(!report(&ana, &[]).contains("Draft:"));
    }
}

#[test]
fn the_answers_of_guests_are_hidden_again_once_a_colleague_is_invited() {
    let (_temp_dir, ana) = blind_review_answered_by("Gus");
    let headline = brief(&ana)["headline"].as_str().unwrap().to_owned();
    ana.ok(&["invite", "Ben", "--area", "management", "--out=-", "--offline"]);
    assert!(!report(&ana, &[]).contains(&headline));
}
