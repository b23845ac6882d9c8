//! The report's chapters on dimensions, the facilitator's paragraphs in them, and the reasons of
//! imported controls.

use std::fs;

use super::deliverables::{assert_has, assert_lacks, sections};
use crate::{
    result::brief::{answer_all, review_with},
    support::devices::start_review,
};

#[test]
fn a_chapter_explains_each_rating_with_nothing_typed() {
    let (_folder, ana) = review_with(&[("Paul", 3)]);
    ana.ok(&["answer", "S6", "1", "--for", "Paul"]);
    ana.ok(&["check", "S2", "3", "--tested", "The rota has no holes."]);
    let report = ana.report();
    let headings: Vec<_> = report.lines().filter_map(|it| it.strip_prefix("## ")).collect();
    assert_eq!(
        headings.join(", "),
        "Summary, Roadmap, Findings, Leadership, Staffing, Processes, Technology, Measurement, Basis of this assessment"
    );
    let chapter = sections(&report, &["Staffing"]);
    assert_has(&chapter, &["one is below the expected level.", "The rota has no holes."]);
    let worst = chapter.lines().filter(|it| it.starts_with('|')).nth(2).unwrap();
    assert_has(
        worst,
        &["On-call cover · Ad hoc (1)", "There is no on-call cover.", "Next: ", "| High |"],
    );
}

#[test]
fn a_large_framework_lists_its_gaps_and_counts_the_rest() {
    let (_folder, ana) = start_review("nist-csf-2.0");
    answer_all(&ana, "nist-csf-2.0", "me", 2);
    ana.ok(&["answer", "DE.CM-01", "1"]);
    let chapter = sections(&ana.report(), &["Detect"]);
    assert_has(
        &chapter,
        &["Of 11 rated subjects, one is below the expected level.", "| DE.CM-01 "],
    );
    assert_eq!(chapter.matches("\n| DE.").count(), 1, "{chapter}");
}

#[test]
fn a_paragraph_is_printed_in_its_chapter_and_review_and_changes_no_signature() {
    let (_folder, ana) = review_with(&[("Paul", 3)]);
    ana.ok(&["review", "finish", "--yes"]);
    let fingerprint = ana.review().fingerprint.clone();
    ana.ok(&["review", "edit", "--paragraph", "staffing=Two posts are vacant."]);
    ana.ok(&["review", "edit", "--paragraph", "technology=Soon removed."]);
    ana.ok(&["review", "edit", "--paragraph", "technology="]);
    assert_ne!(ana.run(&["review", "edit", "--paragraph", "S1=No dimension."]).code, 0);
    assert_eq!(ana.review().fingerprint, fingerprint);
    let report = ana.report();
    assert_has(&sections(&report, &["Staffing"]), &["Two posts are vacant."]);
    assert_eq!(report.matches("vacant").count(), 1);
    assert_lacks(&report, &["Soon removed", "Draft"]);
    assert_has(&ana.record(), &["Two posts are vacant."]);

    ana.ok(&["review", "open", "H2"]);
    answer_all(&ana, "five-dimensions", "Paul", 1);
    ana.ok(&["review", "end", "--yes"]);
    let next = ana.report();
    assert_has(&next, &["**Review**: H2"]);
    assert_lacks(&next, &["vacant"]);
}

#[test]
fn an_imported_statement_of_applicability_keeps_its_reasons_but_not_its_comments() {
    let (folder, ana) = start_review("iso-27001-2022");
    let path = folder.path().join("statement.csv");
    let table = "Control,Applicable?,Status,Comments,Justification\n\
        A.5.1,Yes,Implemented,walnut,Our insurer requires it.\n\
        A.5.2,Yes,Implemented,quince,\n\
        A.7.1,No,,,We have no premises.\n";
    fs::write(&path, table).unwrap();
    ana.ok(&["review", "import", path.to_str().unwrap(), "--date", "2020-03-31", "--accept"]);
    let report = ana.ok(&["report", "-", "--full", "--review", "2020 H1"]);
    assert_has(
        &report,
        &["| Yes | Our insurer requires it. |", "| No | We have no premises. |", "| Yes |  |"],
    );
    assert_lacks(&report, &["walnut", "quince"]);
}

#[test]
fn a_domain_names_the_practices_that_keep_its_level_down() {
    let (_folder, ana) = start_review("c2m2-2");
    answer_all(&ana, "c2m2-2", "me", 3);
    ana.ok(&["answer", "RESPONSE-4b", "1"]);
    let report = ana.report();
    assert_has(&report, &["Held back from MIL1 by: Tested backups."]);
    assert_eq!(report.matches("Held back from").count(), 1);
}

#[test]
fn the_roadmap_has_a_planned_step_in_place_of_its_suggestion() {
    let (_folder, ana) = review_with(&[("Paul", 1)]);
    let before = sections(&ana.report(), &["Roadmap"]);
    let row = before.lines().find(|it| it.contains("· P7 ") || it.contains("· L1 ")).unwrap();
    let question = if row.contains("· P7 ") { "P7" } else { "L1" };
    ana.ok(&["action", "add", "Our own step", "--about", question]);
    let roadmap = sections(&ana.report(), &["Roadmap"]);
    assert_has(&roadmap, &["Our own step"]);
    assert_lacks(&roadmap, &[row]);
}

#[test]
fn a_person_alone_need_not_agree_with_herself_on_an_exclusion() {
    let (_folder, ana) = start_review("iso-27001-2022");
    answer_all(&ana, "iso-27001-2022", "me", 2);
    ana.ok(&["answer", "A.7.1", "--na", "We have no premises."]);
    assert_has(&ana.report(), &["| No | We have no premises. |"]);
    ana.ok(&["member", "add", "Paul", "--dimensions", "all"]);
    ana.ok(&["answer", "A.7.2", "--na", "Paul's own words.", "--for", "Paul"]);
    assert_lacks(&ana.report(), &["Paul's own words."]);
    let german = ana.run(&["report", "-", "--language", "de"]);
    assert_has(&german.err, &["no texts in the chosen language"]);
}

#[test]
fn the_reasons_of_the_statement_are_typed_without_agreements_and_last() {
    let (_folder, ana) = start_review("iso-27001-2022");
    answer_all(&ana, "iso-27001-2022", "me", 2);
    ana.ok(&["answer", "A.7.1", "--na", "We have no premises."]);
    let justify = |reason| ana.run(&["review", "edit", "--justification", reason]).code;
    assert_eq!(
        ["A.8.13=Our insurer asks.", "all=See the risk register.", "Cl.4.1=No."].map(justify),
        [0, 0, 2]
    );
    ana.ok(&["answer", "A.8.13", "--na", "We keep no data."]);
    assert_has(&ana.report(), &["| No | We keep no data. |"]);
    assert_eq!(justify("A.8.13=The client keeps all data."), 0);
    assert_has(&ana.report(), &["| No | The client keeps all data. |"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "H2"]);
    answer_all(&ana, "iso-27001-2022", "me", 2);
    let report = ana.report();
    assert_has(&report, &["**Review**: H2", "| Yes | Our insurer asks. |"]);
    assert_eq!(report.matches("| See the risk register. |").count(), 91);
}
