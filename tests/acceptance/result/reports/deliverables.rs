//! The page, the slides and the report don't say who answered what. The record does, and says that
//! it is for members.

use std::{fmt::Write as _, fs, sync::Arc};

use muster_base::ids::ReviewId;
use muster_core::text::i18n::Locale;
use muster_model::snapshot::{Workspace, signing::SignatureStatus};
use muster_report::{ReportFormat, ReportKind, ReportOptions, ReportSource};
use muster_scoring::score::{Rating, StoredResult};
use serde_json::Value;
use tempfile::TempDir;

use super::{
    FOUNDER, SECOND, SampleReview, Secrecy, archive_files, full_review, report_text, usual_options,
};
use crate::support::devices::{Device, start_review};

/// Returns the text of a file that `device` writes with `options`.
pub(crate) fn export(device: &Device, extension: &str, options: &[&str]) -> String {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join(format!("file.{extension}"));
    let command: &[&str] = match extension {
        "xlsx" | "csv" | "json" => &["export", "--record"],
        "pptx" => &["report"],
        _ => &["report", "--full"],
    };
    device.ok(&[&["--offline"], command, &[path.to_str().unwrap()], options].concat());
    let bytes = fs::read(path).unwrap();
    if bytes.starts_with(b"PK") {
        return archive_files(&bytes).into_values().collect();
    }
    String::from_utf8(bytes).unwrap().replace('\\', "")
}

impl Device {
    /// Returns the board summary as Markdown, without its escapes.
    pub(crate) fn page(&self) -> String {
        self.ok(&["--offline", "report", "-"]).replace('\\', "")
    }
}

/// Returns the sections of a Markdown report that have these headings.
#[track_caller]
pub(crate) fn sections(report: &str, headings: &[&str]) -> String {
    let section = |heading: &&str| {
        let start = format!("{heading}\n");
        let found = report.split("\n## ").find(|it| it.starts_with(&start));
        found.unwrap_or_else(|| panic!("“{heading}” is missing: {report}"))
    };
    headings.iter().map(section).collect()
}

fn page_and_slides(device: &Device) -> String {
    device.page() + &export(device, "pptx", &[])
}

#[track_caller]
pub(crate) fn assert_has(text: &str, needles: &[&str]) {
    for needle in needles {
        assert!(text.contains(needle), "“{needle}” is missing: {text}");
    }
}

#[track_caller]
pub(super) fn assert_lacks(text: &str, needles: &[&str]) {
    for needle in needles {
        assert_eq!(text.lines().find(|it| it.contains(needle)), None, "{needle}");
    }
}

/// Checks that `sentence` is once in the report's basis and nowhere else, and that no deliverable
/// has `details`.
pub(crate) fn assert_only_counted(device: &Device, sentence: &str, details: &[&str]) {
    let report = export(device, "md", &[]);
    let short = page_and_slides(device);
    let (body, basis) = report.split_once("## Basis of this assessment").unwrap();
    assert_eq!(basis.matches(sentence).count(), 1, "{sentence}: {basis}");
    assert_lacks(&format!("{body}{short}"), &[sentence]);
    assert_lacks(&(report + &short), details);
}

/// Returns the text of every deliverable in every format and language. For PDF it is the document
/// that the template gets.
fn deliverables(workspace: &Workspace, id: ReviewId) -> Vec<String> {
    let review = &workspace.reviews[&id];
    let source =
        ReportSource { workspace, review, framework: workspace.framework_of(review).unwrap() };
    let mut out = Vec::new();
    for language in [Locale::English, Locale::German] {
        for kind in [ReportKind::Page, ReportKind::Report, ReportKind::Slides] {
            for &format in kind.formats() {
                let options = ReportOptions { kind, language, ..ReportOptions::default() };
                out.push(if format == ReportFormat::Pdf {
                    String::from_utf8(
                        muster_report::make_report(source, &options, ReportFormat::Markdown)
                            .unwrap()
                            .bytes,
                    )
                    .unwrap()
                } else {
                    report_text(workspace, id, &options, format)
                });
            }
        }
    }
    out
}

#[test]
fn swapping_the_names_of_respondents_changes_no_deliverable() {
    let mut sample = SampleReview::new(Secrecy::Blind).revealed().with_agreement();
    let workspace = sample.snapshot(FOUNDER);
    let id = sample.review;
    let renamed = |first: &str, second: &str| {
        let mut renamed = workspace.clone();
        for member in renamed.members.values_mut() {
            member.name = if member.name == FOUNDER { first } else { second }.to_owned();
        }
        renamed
    };
    let swapped = renamed(SECOND, FOUNDER);
    assert_eq!(deliverables(&swapped, id), deliverables(&workspace, id));
    // Only the list of participants has their names.
    let others = deliverables(&renamed("Alpha Weaver", "Beta Mason"), id);
    for (other, text) in others.iter().zip(deliverables(&workspace, id)) {
        assert_eq!(
            *other,
            text.replacen(SECOND, "Alpha Weaver", 1).replacen(FOUNDER, "Beta Mason", 1)
        );
    }
    let record = |it| report_text(it, id, &ReportOptions::record(), ReportFormat::Csv);
    assert_ne!(record(&swapped), record(&workspace));
}

/// Checks that the record of the full sample has `words`, and that no deliverable has them.
fn assert_only_in_record(words: &[&str]) {
    let mut sample = full_review();
    let workspace = sample.snapshot(FOUNDER);
    for text in deliverables(&workspace, sample.review) {
        assert_lacks(&text, words);
    }
    for format in [ReportFormat::Xlsx, ReportFormat::Json] {
        let record = sample.report_text(FOUNDER, format);
        assert_has(&record, words);
        assert_has(&record, &["For your own files"]);
    }
}

#[test]
fn notes_reasons_comments_and_ids_are_only_in_the_record() {
    assert_only_in_record(&[
        "walnut",
        "quince",
        "wiki/harbour",
        "no ships",
        "one is filled",
        "bring the rota",
        "crews said yes",
        "on the jetty",
        "disagreement",
    ]);
    let mut sample = full_review();
    let mut workspace = sample.snapshot(FOUNDER);
    Arc::make_mut(workspace.reviews.get_mut(&sample.review).unwrap()).inputs_hash =
        "c0ffee".to_owned();
    for text in deliverables(&workspace, sample.review) {
        assert_lacks(&text, &["staffing.capacity", "level2", "c0ffee"]);
    }
}

#[test]
fn a_broken_signature_and_unreadable_answers_are_stated_without_the_respondent() {
    let mut sample = full_review();
    let mut workspace = sample.snapshot(FOUNDER);
    let id = sample.review;
    let second = workspace.members.values().find(|it| it.name == SECOND).unwrap().id;
    workspace.sign_offs.get_mut(&id).unwrap().signatures[0].status =
        SignatureStatus::Broken(second);
    Arc::make_mut(workspace.reviews.get_mut(&id).unwrap()).sealed = true;
    let text = |format| report_text(&workspace, id, &usual_options(format), format);
    assert_has(
        &text(ReportFormat::Markdown),
        &["mismatch in the answers of one person", "Some answers are hidden"],
    );
    assert_has(
        &text(ReportFormat::Xlsx),
        &["mismatch in the answers of Ludovic", "1 person couldn't be read"],
    );
}

#[test]
fn the_record_says_which_of_two_conflicting_values_counts() {
    let (_folder, ana) = start_review(crate::support::devices::FRAMEWORK);
    ana.ok(&["action", "add", "Hire"]);
    let phone = ana.add_phone();
    for (device, level, owner) in [(&ana, "2", "Ida"), (&phone, "4", "Bo")] {
        device.ok(&["--offline", "answer", "S1", level]);
        device.ok(&[
            "--offline",
            "agree",
            "S2",
            level,
            "--kind",
            "facilitator",
            "--reason",
            "seen",
        ]);
        device.ok(&["--offline", "review", "edit", "--target", &format!("S3={level}")]);
        device.ok(&["--offline", "action", "edit", "Hire", "--owner", owner]);
    }
    ana.sync_with(&phone);
    assert_has(&ana.record(), &["conflicting value from another device"]);
    let record = ana.record_json();
    let agreed = &recorded_question(&record, "S2")["agreed"];
    assert_eq!([&agreed[0]["counts"], &agreed[1]["counts"]], [true, false]);
    assert_eq!(record["settings"]["targets"][0]["conflicting_values"][0]["by"], "Ana");
    assert_eq!(record["actions"][0]["conflicts"]["owner"].as_array().unwrap().len(), 2);
}

fn recorded_question<'a>(record: &'a Value, reference: &str) -> &'a Value {
    record["questions"].as_array().unwrap().iter().find(|it| it["reference"] == reference).unwrap()
}

#[test]
fn answers_to_open_questions_are_only_in_the_record() {
    assert_only_in_record(&["fog over the pier"]);
}

/// Returns a review of the default framework in which Özlem gave level 1 throughout, and Paul
/// level 4.
pub(super) fn review_with_a_critic() -> (TempDir, Device) {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "H1", "--open"]);
    for (name, level) in [("Paul", 4), ("Özlem", 1)] {
        ana.ok(&["member", "add", name, "--dimensions", "all"]);
        ana.ok(&["import", &write_table(&folder, level), "--for", name, "--accept"]);
    }
    ana.ok(&[
        "answer",
        "L1",
        "1",
        "--for",
        "Özlem",
        "--via",
        "mail",
        "--note",
        "the CEO ignores us",
    ]);
    (folder, ana)
}

/// Writes a table with `level` for 39 of the 46 questions, and returns its path.
fn write_table(folder: &TempDir, level: usize) -> String {
    let mut table = "question,level\n".to_owned();
    for (dimension, questions) in [('L', 8), ('S', 8), ('P', 8), ('T', 8), ('M', 7)] {
        for number in 1..=questions {
            writeln!(table, "{dimension}{number},{level}").unwrap();
        }
    }
    let path = folder.path().join("table.csv");
    fs::write(&path, table).unwrap();
    path.display().to_string()
}

#[test]
fn the_board_is_not_told_who_lowered_the_tier() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["review", "finish", "--yes"]);
    assert_has(&ana.record(), &["the CEO ignores us"]);
    assert_lacks(&page_and_slides(&ana), &["Özlem", "Paul", "CEO ignores"]);
    for extension in ["md", "docx"] {
        let report = export(&ana, extension, &[]);
        let counts = ["Özlem", "Paul", "CEO ignores"].map(|it| report.matches(it).count());
        assert_eq!(counts, [1, 1, 0], "{extension}");
    }
}

#[test]
fn the_report_lists_participants_and_every_value_with_its_whole() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["member", "add", "Silent", "--dimensions", "all"]);
    ana.ok(&["member", "edit", "Paul", "--title", "Head of IT"]);
    ana.ok(&["agree", "L1", "3", "--kind", "agreed", "--reason", "seen"]);
    for name in ["Paul", "Özlem"] {
        ana.ok(&["answer", "T7", "--na", "none here", "--for", name]);
    }
    let report = export(&ana, "md", &[]);
    let row = |id: &str| report.lines().find(|it| it.starts_with(&format!("| {id} "))).unwrap();
    assert_has(row("L1"), &["· Defined (3) |"]);
    assert_has(row("L2"), &["· Partial (2.5) |"]);
    assert_has(row("T7"), &["· Not applicable |"]);
    assert_has(row("M8"), &["· No answer that counts |"]);
    let result = ana.json(&["result"]);
    assert_has(
        &report,
        &[
            "**Participants**: Özlem; Paul, Head of IT\n",
            "2 of 3 people · 38 of 46 questions rated, 1 not applicable, 7 unanswered or not known",
            "open: members could read every answer",
            "Draft: the review isn't finished",
            &format!("with the fingerprint {}.", result["fingerprint"].as_str().unwrap()),
        ],
    );
    assert_lacks(&report, &["Silent"]);
    assert_has(
        &page_and_slides(&ana),
        &["2 of 3 people · 38 of 46 questions rated, 1 not applicable, 7 unanswered"],
    );
    ana.ok(&["review", "finish", "--yes"]);
    assert_lacks(&ana.report(), &["Draft:"]);
}

#[test]
fn the_report_states_its_basis_and_marks_split_ratings() {
    let (folder, ana) = review_with_a_critic();
    ana.ok(&["answer", "M8", "3", "--for", "Paul", "--via", "interview"]);
    ana.ok(&["agree", "T3", "1", "--kind", "agreed", "--reason", "seen"]);
    ana.ok(&["check", "L2", "2", "--tested", "No plan."]);
    ana.ok(&["check", "L3", "4", "--tested", "All there."]);
    ana.ok(&["review", "import", &write_table(&folder, 2), "--date", "2020-03-31", "--accept"]);
    assert_has(
        &export(&ana, "md", &[]),
        &[
            "Of several answers to a question, the median counts, unless",
            "in interviews: 1 of 79.",
            "without a check: 1 of 40.",
            "not a target that the organisation set",
            "The earlier review, 2020 H1, was imported",
        ],
    );
    assert_lacks(&export(&ana, "md", &[]), &["Answers two levels or more apart"]);
    // A lone critic leaves no mark, however many others answer.
    for name in ["Vera", "Wim", "Xenia", "Yusuf"] {
        ana.ok(&["member", "add", name, "--dimensions", "all"]);
        ana.ok(&["answer", "L4", "4", "--for", name]);
        assert_lacks(&export(&ana, "md", &[]), &["Answers two levels or more apart"]);
    }
    for name in ["Vera", "Wim"] {
        ana.ok(&["answer", "L4", "1", "--for", name]);
    }
    assert_has(&export(&ana, "md", &[]), &["Answers two levels or more apart"]);
}

#[test]
fn the_teams_answer_needs_no_apology_and_the_footnote_counts_the_checks() {
    let (_folder, ana) = crate::result::brief::review_with(&[("Paul", 3)]);
    ana.ok(&["answer", "M8", "5", "--for", "Paul"]);
    assert_has(&ana.page(), &["Answers are self-reported."]);
    ana.ok(&["check", "L2", "2", "--tested", "No plan."]);
    assert_has(
        &ana.page(),
        &["**What works:** Six-monthly programme review\n", "We checked one rating."],
    );
}

#[test]
fn a_long_step_is_printed_once_and_further_steps_are_few() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["action", "add", "--finding", "T6"]);
    let report = export(&ana, "md", &[]);
    let (_, body) = report.split_once("## Roadmap").unwrap();
    assert_eq!(body.matches("Set deadlines for all types of system").count(), 1, "{body}");
    let roadmap = sections(&report, &["Roadmap"]);
    assert_has(&roadmap, &["Finding 3: Security updates", " more steps are in the chapters."]);
    assert!(roadmap.lines().filter(|it| it.starts_with('|')).count() < 40, "{roadmap}");
}

#[test]
fn a_dimension_without_an_earlier_score_is_not_compared() {
    let (folder, ana) = review_with_a_critic();
    let path = write_table(&folder, 5);
    let table = fs::read_to_string(&path).unwrap();
    fs::write(&path, table.split_once("S1,").unwrap().0).unwrap();
    ana.ok(&["review", "import", &path, "--date", "2020-03-31", "--accept"]);
    let report = export(&ana, "md", &[]);
    assert_has(&sections(&report, &["Leadership"]), &["In 2020 H1 it was 5.0."]);
    assert_lacks(&sections(&report, &["Staffing"]), &["2020 H1"]);
}

#[test]
fn the_record_describes_the_spread_and_the_origin_of_answers() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["agree", "L1", "3", "--kind", "agreed", "--reason", "seen"]);
    ana.ok(&["answer", "L1", "5", "--for", "Paul"]);
    ana.ok(&["action", "add", "Hire"]);
    ana.ok(&["action", "edit", "Hire", "--title", "Train"]);
    ana.ok(&["review", "end", "--yes"]);
    assert_has(&ana.record(), &["recorded by Ana"]);
    let record = ana.record_json();
    assert_eq!(recorded_question(&record, "L2")["disagreement"]["n"], 2);
    assert_eq!(recorded_question(&record, "L1")["agreed"][0]["changed_since"][0], "Paul");
    assert_has(&record["sign_off"].to_string(), &["Paul (Ana)"]);
    assert_has(&record["actions"][0]["history"].to_string(), &[r#""before":["Hire"]"#]);
}

#[test]
fn signers_are_named_and_their_notes_stay_in_the_record() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["review", "edit", "--summary", "We need a guard."]);
    ana.write_judgement(
        muster_scoring::answer::judgement::JudgementKey::PreparedBy,
        "Ana, Eva Lind",
    );
    ana.ok(&["review", "finish", "--yes", "--note", "Paul is too kind"]);
    assert_has(&page_and_slides(&ana), &["Review signed by Ana", "Eva Lind"]);
    assert_lacks(&ana.page(), &["Review signed by Ana, Eva"]);
    let report = export(&ana, "md", &[]);
    assert_has(&report, &["| Ana | signed ", "with a note in the record"]);
    assert_lacks(report.split_once("| Signature |").unwrap().1, &["Paul"]);
    assert_has(&ana.record(), &["Paul is too kind"]);
}

#[test]
fn a_signed_report_stays_the_same_when_the_review_is_closed_and_people_change() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["review", "finish", "--yes"]);
    let texts =
        || export(&ana, "md", &["--review", "H1"]) + &export(&ana, "pptx", &["--review", "H1"]);
    let signed = texts();
    ana.ok(&["review", "open", "H2"]);
    ana.ok(&["member", "add", "Newcomer", "--area", "management"]);
    ana.ok(&["member", "edit", "Paul", "--title", "Director"]);
    ana.ok(&["member", "edit", "me", "--name", "Eva"]);
    ana.ok(&["--offline", "member", "remove", "Paul", "--yes"]);
    assert_has(&export(&ana, "xlsx", &["--review", "H1"]), &["Paul (removed on "]);
    for (now, before) in texts().lines().zip(signed.lines()) {
        assert_eq!(now, before);
    }
}

#[test]
fn an_imported_review_is_a_source_and_not_a_person() {
    let (folder, ana) = review_with_a_critic();
    ana.ok(&["review", "import", &write_table(&folder, 2), "--date", "2020-03-31", "--accept"]);
    let report = export(&ana, "md", &["--review", "2020 H1"]);
    assert_has(&report, &["It has no participants.", "Imported review · 39 of 46 questions rated"]);
    assert_lacks(&report, &["Ana", "1 person", "Visibility"]);
    assert_lacks(&export(&ana, "md", &["--review", "2020 H1"]), &["Self-assessment"]);
    for extension in ["xlsx", "csv"] {
        let record = export(&ana, extension, &["--review", "2020 H1"]);
        assert_has(&record, &[".csv (imported)"]);
        assert_lacks(&record, &["Ana"]);
    }
}

#[test]
fn a_statement_of_applicability_has_only_the_facilitators_words() {
    let (_folder, ana) = start_review("iso-27001-2022");
    ana.ok(&["member", "add", "Ben", "--dimensions", "all"]);
    ana.ok(&["answer", "A.7.1", "2", "--note", "walnut", "--for", "Ben"]);
    for control in ["A.7.2", "A.7.3", "A.7.4"] {
        ana.ok(&["answer", control, "--na", "quince", "--for", "Ben"]);
    }
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["agree", "A.7.4", "--na", "We have no premises.", "--kind", "agreed"]);
    ana.ok(&[
        "agree",
        "A.7.5",
        "2",
        "--kind",
        "facilitator",
        "--reason",
        "The insurer requires it.",
    ]);
    for extension in ["md", "docx"] {
        let report = export(&ana, extension, &[]);
        assert_has(&report, &["We have no premises.", "The insurer requires it."]);
        assert_lacks(&report, &["walnut", "quince"]);
    }
    // A reason that the facilitator repeats is theirs. Devices that can't read the original have to
    // print the same.
    ana.ok(&["agree", "A.7.3", "--na", "quince", "--kind", "agreed"]);
    assert_has(&export(&ana, "md", &[]), &["quince"]);
}

#[test]
fn actions_are_counted_by_their_state_and_promise_no_tier() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["action", "add", "Hire", "--about", "S2", "--owner", "Paul", "--due", "2020-01-01"]);
    for (title, status) in [("Train", "done"), ("Move", "dropped"), ("Buy", "dropped")] {
        ana.ok(&["action", "add", title]);
        ana.ok(&["action", "edit", title, "--status", status]);
    }
    let report = sections(&export(&ana, "md", &[]), &["Roadmap"]);
    assert_has(
        &report,
        &["4 actions: 1 done, 2 dropped, 1 open. 1 overdue on", "| Hire | Paul |", " overdue |"],
    );
    assert_lacks(&ana.plan_csv(), &["Strategic", "Optimized"]);
}

#[test]
fn the_plan_has_one_order_everywhere() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["action", "add", "Zeta", "--due", "2099-03-01"]);
    ana.ok(&["action", "add", "Alpha", "--due", "2099-01-01"]);
    ana.ok(&["action", "add", "--finding", "1", "Omega"]);
    ana.ok(&["action", "edit", "Omega", "--due", "2099-02-01"]);
    let list = ana.json(&["action", "list"]);
    let report = ana.report();
    for text in [
        // The window draws this view.
        list["actions"].to_string(),
        ana.ok(&["action", "list"]),
        ana.plan_csv(),
        sections(&report, &["Roadmap"]),
        export(&ana, "pptx", &[]),
        ana.record_json()["actions"].to_string(),
    ] {
        let places = ["Omega", "Zeta", "Alpha"].map(|it| text.find(it).unwrap());
        assert!(places.is_sorted(), "{text}");
    }
}

#[test]
fn the_format_picks_the_kind_and_a_wrong_pair_is_refused() {
    let (folder, ana) = start_review(crate::support::devices::FRAMEWORK);
    for (command, file, offered) in [
        (["export", "--record"], "a.pdf", "xlsx"),
        (["report", "--force"], "a.xlsx", "docx"),
        (["report", "--full"], "a.pptx", "docx"),
    ] {
        let path = folder.path().join(file);
        let output = ana.run(&[command[0], command[1], path.to_str().unwrap()]);
        assert!(output.code != 0 && !path.exists() && output.err.contains(offered), "{output:?}");
    }
    assert_has(&ana.run(&["export", "-", "--record"]).err, &["For your own files"]);
    assert_lacks(&ana.run(&["report", "-"]).err, &["For your own files"]);
}

#[test]
fn each_part_of_a_finding_has_its_own_paragraph() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["check", "L1", "1", "--tested", "Five people gave five names."]);
    ana.ok(&["finding", "edit", "L1", "--consequence", "Decisions wait."]);
    let findings = ana.json(&["result", "--question", "L1"])["findings"].take();
    let number = serde_json::from_value(findings[0]["number"].clone()).unwrap();
    ana.change_finding(number, crate::result::brief::next_step("Name one."));
    ana.change_finding(
        number,
        muster_model::content::finding::FindingEntry::Response("Agreed.".into()),
    );
    let text = sections(&export(&ana, "md", &[]), &["Findings"]);
    assert_has(
        &text,
        &[
            "\n- **Tested ",
            "**: Five people gave five names. · Ana · Level 1, Ad hoc\n",
            "\n- **Consequence**: Decisions wait.\n- **Advice**: Name one.\n",
            "\n- **Management's response**: Agreed.",
        ],
    );
    assert_eq!(text.matches("five names").count(), 1);
}

#[test]
fn the_table_of_contents_in_word_links_to_every_section() {
    let mut sample = full_review();
    let files = archive_files(&sample.report_by(FOUNDER, ReportFormat::Docx).bytes);
    let xml = &files["word/document.xml"];
    // Returns the value of each such attribute, with the text that follows it.
    let targets = |attribute: &str| -> Vec<(&str, &str)> {
        let rests = xml.split(attribute).skip(1).map(|it| it.split_once("</w:t>").unwrap().0);
        rests.map(|it| (it.split_once('"').unwrap().0, it.rsplit_once('>').unwrap().1)).collect()
    };
    assert_eq!(targets("w:anchor=\""), targets("w:name=\""));
    assert_eq!(targets("w:anchor=\"").len(), xml.matches("\"Heading1\"").count());
    assert_eq!(xml.matches("PAGEREF _Toc").count(), targets("w:anchor=\"").len());
}

#[test]
fn every_output_gives_both_results_if_they_differ() {
    let mut sample = full_review();
    let mut workspace = sample.snapshot(FOUNDER);
    let id = sample.review;
    let framework = Arc::clone(workspace.framework_of(&workspace.reviews[&id]).unwrap());
    let mut state = workspace.sign_offs[&id].signatures[0].state.clone();
    let claimed = framework.pack().ladders[0].rungs.last().unwrap();
    state.tier = Some(claimed.id.clone());
    let signed = format!("Signed as {}", framework.localized(&claimed.name));
    let review = Arc::make_mut(workspace.reviews.get_mut(&id).unwrap());
    review.show_as_signed(&framework, &state, None);
    for format in [
        ReportFormat::Markdown,
        ReportFormat::Docx,
        ReportFormat::Pptx,
        ReportFormat::Xlsx,
        ReportFormat::Json,
    ] {
        let text = report_text(&workspace, id, &usual_options(format), format);
        assert_has(&text, &[&signed, "This version of Muster calculates"]);
    }
}

#[test]
fn a_false_essential_or_lost_details_are_printed_although_the_scores_agree() {
    let (_temp_dir, ana) = start_review("five-dimensions");
    ana.ok(&["answer", "T5", "1"]);
    ana.ok(&["review", "finish", "--yes"]);
    let honest = Workspace::clone(&ana.snapshot().workspace);
    let review = honest.current_review().unwrap();
    let framework = honest.framework_of(review).unwrap();
    let mut state = honest.sign_offs[&review.id].signatures[0].state.clone();
    state.result[0] ^= 1;
    let mut forged = StoredResult::new(framework, review.result.as_ref().unwrap());
    for figures in forged.nodes.values_mut() {
        if let Some(Rating::Level { id, .. }) = &mut figures.rating {
            *id = "level4".parse().unwrap();
        }
    }
    for (copy, notice) in [
        (Some(forged), "calculates Backup and restore: level 1"),
        (None, "some differ from the signed ones"),
    ] {
        let mut workspace = honest.clone();
        Arc::make_mut(workspace.reviews.get_mut(&review.id).unwrap())
            .show_as_signed(framework, &state, copy);
        let text =
            report_text(&workspace, review.id, &ReportOptions::default(), ReportFormat::Markdown);
        assert_has(&text, &[notice]);
    }
}
