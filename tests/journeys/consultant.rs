//! A consultant alone on site, without a network: from last year's workbook and eight interviews to
//! a report in her own words. Her test outranks the claims, and her notes stay private.

use std::path::{Path, PathBuf};

use muster_core::collect::interview::EarlierRating;

use super::{User, assert_no_warnings, board};

const PEOPLE: [&str; 8] = ["Ana", "Ben", "Cleo", "Dev", "Eli", "Fay", "Gus", "Hal"];
const AREAS: [&str; 8] =
    ["Management", "Finance", "HR", "IT", "IT", "Facilities", "Security", "Other"];
const SUMMARY: &str = "Fund a night watch before the winter.";
const RETEST: &str = "All five named the same owner";
const NOTE: &str = "The director never listens";

/// Writes last year's table as another tool would: a title, its own headings, and a scale from 0.
fn write_old_workbook(folder: &Path) -> PathBuf {
    let framework = muster_core::setup::defaults::framework().unwrap();
    let scored = framework.questions().into_iter().filter(|it| it.scale.is_some());
    let rows: Vec<String> = scored.map(|it| format!("{};0;Seen on site", it.reference)).collect();
    let path = folder.join("last year.csv");
    std::fs::write(&path, format!("Northwind;;\nItem;Rating;Remarks\n{}", rows.join("\n")))
        .unwrap();
    path
}

/// Holds the interviews. All claim level 2; on the first question her own test finds level 1.
fn hold_interviews(mut mara: User) -> User {
    mara.click("Assess with others");
    mara.click("Start review");
    mara.click("Add people");
    mara.type_into("Paste names and addresses", &PEOPLE.join("\n"));
    mara.give_names();
    mara.choose_areas(&PEOPLE, &AREAS);
    mara.click("Interview");
    mara.sees("0 questions");
    mara.click("Add 8 people");
    mara.sees("Take part: Mara");
    for name in PEOPLE {
        mara.click(&format!("Interview {name}"));
        mara.sees(&format!("Interview with {name}"));
        if name == PEOPLE[0] {
            mara.replace_text(NOTE);
            mara.click("Add a check");
            mara.type_into("What you saw", "Five people named five different owners");
            mara.choose_level(1);
            mara.click("Save check");
            mara.sees("A check is recorded");
        }
        assert!((2..=25).contains(&mara.answer_all(2)));
        mara.click("Finish the interview");
    }
    mara
}

/// Returns the imported level and note that an interview shows beside the first question.
fn imported_rating(mara: &User) -> String {
    let workspace = mara.workspace();
    let review = workspace.current_review().unwrap();
    let framework = workspace.framework_of(review).unwrap();
    EarlierRating::imported(workspace, review, framework, framework.questions()[0]).unwrap().reason
}

fn save_report(mara: &mut User) -> String {
    mara.click_each(&["Share", "Report", "Options", "Markdown"]);
    std::fs::read_to_string(mara.save("Save the report")).unwrap()
}

/// Repeats her failed test between two reviews. That fixes its finding alone, and leaves the signed
/// rating. Returns the board summary of that day.
fn retest(mara: &mut User) -> String {
    let before = mara.plan();
    let signed = mara.workspace().current_review().unwrap().result.clone();
    let title = &before.findings.iter().find(|it| it.needs_retest).unwrap().finding.title;
    mara.click_each(&["Plan", &format!("Fixed: {title}")]);
    mara.choose_level(3);
    mara.type_into("What you saw", RETEST);
    mara.follow_blue(&["Fixed"]);
    // The next review is due, so that is the blue button.
    mara.click("Share");
    let page = board::read_page(mara);
    let (_, fixed) = page.split_once("Fixed").unwrap();
    board::assert_says(fixed, &["Accountability for security, retested"]);
    assert_eq!(mara.plan().open_findings(), before.open_findings() - 1);
    assert_eq!(mara.workspace().current_review().unwrap().result, signed);
    page
}

/// Holds the next review, in which all claim level 4. The retest outranks that, and the old summary
/// is gone.
fn review_again(mut mara: User) {
    mara.follow_home("Start the next review");
    for name in PEOPLE {
        mara.click(&format!("Interview {name}"));
        if name == PEOPLE[3] {
            mara.click("Nothing else changed");
            continue;
        }
        mara.answer_all(4);
        mara.click("Finish the interview");
    }
    mara.click_each(&["End collecting", "End now"]);
    mara.click("Accountability for security: differs from the last check");
    mara.follow_blue(&["Agree on level 3"]);
    // The two who work in IT now differ.
    assert_eq!(mara.decide_all(4), 10);
    mara.finish_without_owners();
    mara.sees("Start the next review");
    mara.click("Share");
    let page = board::read_page(&mut mara);
    board::assert_says(
        &page,
        &["The gate stands open at night", "We checked one rating before this review"],
    );
    assert!(!page.contains(SUMMARY), "{page}");
    let review = mara.workspace().current_review().unwrap();
    assert_eq!(review.check_of(&"leadership.ownership".parse().unwrap()).unwrap().seen, RETEST);
}

#[test]
fn eight_interviews_become_a_report_with_her_own_summary_and_finding() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = hold_interviews(User::start(home.path())).return_after(2);
    mara.click("End collecting");
    assert!(!mara.read().contains("missing"), "{}", mara.read());
    mara.click("End now");

    mara.choose_file("Import an earlier review", &write_old_workbook(home.path()));
    mara.sees("What is in this table?");
    mara.click_each(&["Choose: Which scale are the numbers on?", "0 to 4"]);
    mara.sees("46 answers");
    mara.type_into("Review date", "2020-03-31");
    mara.click("Import");
    mara.sees("“2020 H1” was imported");
    assert!(imported_rating(&mara).contains(": Seen on site"));

    mara.click("Write a summary");
    mara.replace_text(SUMMARY);
    mara.click("Plan");
    mara.enter("Add a finding", "A finding of another client");
    mara.sees("A finding of another client");
    mara.window.key_press_modifiers(egui::Modifiers::COMMAND, egui::Key::Z);
    mara.wait("the undo", |it| !crate::shows_text(it, "A finding of another client"));
    mara.enter("Add a finding", "The gate stands open at night");
    mara.click("Finish review");
    mara.click("Sign and finish");
    mara.sees("Start the next review");
    let report = save_report(&mut mara);
    let clicks = mara.take_clicks();
    assert!(clicks <= 52, "{clicks} clicks");
    for text in
        [SUMMARY, "The gate stands open at night", "Early-Stage", "Northwind", "Hal", "2020 H1"]
    {
        assert!(report.contains(text), "{text}");
    }
    assert!(
        report.contains("Assessed by Mara Okonjo: 1 question tested")
            && report.contains("five different owners")
    );
    for text in ["Draft:", NOTE, "another client"] {
        assert!(!report.contains(text), "{text}");
    }
    let workspace = mara.workspace();
    let before = workspace.review_before(workspace.current_review().unwrap()).unwrap();
    assert_eq!((before.is_imported(), before.as_of.to_string()), (true, "2020-03-31".to_owned()));

    let mut mara = mara.return_after(200);
    mara.sees("The next review is due");
    mara.click("Result");
    // The page has the day on which it is saved.
    let rating = |it: &str| it.split_once("## Findings").unwrap().1.to_owned();
    assert!(
        rating(&save_report(&mut mara)) == rating(&report),
        "time alone has changed the report"
    );
    mara.click("Done");
    let page = retest(&mut mara);
    review_again(mara.return_after(7));
    // Stock advice makes room for her own finding.
    board::assert_says(&page, &["The gate stands open at night"]);
    assert_no_warnings();
}

#[test]
fn a_workbook_that_is_opened_on_the_first_screen_brings_its_ratings() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.choose_file("Open a file", &write_old_workbook(home.path()));
    mara.sees("What is in this table?");
    mara.click_each(&["Choose: Which scale are the numbers on?", "0 to 4"]);
    mara.sees("46 answers");
    mara.type_into("Review date", "2020-03-31");
    mara.click("Import");
    mara.sees("“2020 H1” was imported");
    mara.click("Start the next review");
    mara.sees("has started");
    assert_eq!(mara.workspace().reviews.len(), 2);
    assert_no_warnings();
}

#[test]
fn an_interviewer_gets_no_questions_because_one_person_answers_by_email() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.type_into("Paste names and addresses", "Ana\nBen");
    mara.choose_areas(&PEOPLE[..2], &AREAS[..2]);
    mara.click("Interview");
    mara.sees("0 questions");
    mara.choose_in_menu("How Ben answers", "Email");
    mara.give_names();
    assert!(mara.read().contains("Your share | 0 questions"), "{}", mara.read());
}
