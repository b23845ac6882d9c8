//! A consultant with several clients and sites: she sets herself up once, and Home tells her what
//! is due.

use std::{fs, path::Path};

use muster_scoring::answer::judgement::JudgementKey;

use super::User;
use crate::{shows, shows_text};

/// Answers all questions for Northwind, and signs it.
fn finish_first_client(home: &Path) -> User {
    let mut mara = User::start(home);
    mara.assess_alone(2);
    mara.click("Finish review");
    mara.give_names();
    mara.click("Sign and finish");
    mara.sees("Signed on");
    mara
}

/// Saves the report from the open dialog Share. Returns the name and the content of the file.
fn save_report(mara: &mut User) -> (String, String) {
    mara.click_each(&["Report", "Options", "Markdown"]);
    let file = mara.save("Save the report");
    (file.file_name().unwrap().to_str().unwrap().to_owned(), fs::read_to_string(file).unwrap())
}

#[test]
fn name_and_logo_are_entered_once_and_leave_a_signed_author_alone() {
    let home = tempfile::tempdir().unwrap();
    let logo = home.path().join("logo.png");
    fs::write(&logo, include_bytes!("../../assets/guides/en/facilitator.png")).unwrap();
    let mut mara = finish_first_client(home.path());
    mara.click("Open settings");
    mara.type_into("Prepared by", "Okonjo Advisory");
    mara.choose_file("Choose a logo", &logo);
    mara.sees("Remove: Logo");
    mara.click_each(&["Result", "Share"]);
    assert!(!save_report(&mut mara).1.contains("Advisory"));

    let mut mara = mara.return_after(1);
    mara.click_each(&["Home", "Add an organisation"]);
    mara.type_into("Name of the new organisation", "Quay & Sons");
    mara.assess_alone(3);
    mara.click("Finish review");
    for is_named in [true, false] {
        mara.wait("the author line", |it| {
            let review = it.state().state().review(it.state().node_state()).unwrap();
            review.settings.judged_text(&JudgementKey::PreparedBy).is_some() == is_named
        });
        mara.click("Prepared by Okonjo Advisory");
    }
    mara.click_each(&["Sign and finish", "Share"]);
    let (name, report) = save_report(&mut mara);
    assert!(name.starts_with("quay-sons-report-"), "{name}");
    for text in ["Prepared by Okonjo Advisory", "Mara Okonjo"] {
        assert!(report.contains(text), "{text}");
    }
    assert!(!report.contains("Northwind") && !report.contains("Draft:"));
    mara.click("Back to the preview");
    mara.click("Slides");
    let slides = fs::read(mara.save("Save the slides")).unwrap();
    assert!(String::from_utf8_lossy(&slides).contains("media/cover-logo"));

    let mut mara = mara.return_after(1);
    for text in ["Early-Stage · 2.0", "Strategic · 3.0", "Nothing is due for you."] {
        mara.sees(text);
    }
}

#[test]
fn two_plants_share_a_report_and_each_has_its_own_next_review() {
    let home = tempfile::tempdir().unwrap();
    let mara = finish_first_client(home.path());
    let first = mara.workspace().current_review().unwrap().assessment;
    let mut mara = mara.return_after(40);
    mara.click_each(&[
        "Review menu",
        "Start a new review",
        "More",
        "New site: Starts a separate series of reviews",
    ]);
    mara.type_into("Scope (optional)", "Brenna");
    mara.click("Start review");
    mara.answer_all(4);
    mara.click_each(&[
        "See the result",
        "Finish review",
        "Sign and finish",
        "Share",
        "Report",
        "Compare the sites in the report",
    ]);
    let (name, report) = save_report(&mut mara);
    assert!(name.starts_with("northwind-brenna-report-"), "{name}");
    assert!(report.contains("Early-Stage · 2.0") && report.contains("Strategic · 4.0"));

    let mut mara = mara.return_after(150);
    mara.sees("Open Northwind · Brenna");
    mara.follow_home("Start the next review");
    mara.sees("46 as in");
    assert_eq!(mara.workspace().current_review().unwrap().assessment, first);
}

#[test]
fn home_settles_what_is_due_and_a_wrong_click_is_undone() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = finish_first_client(home.path());
    mara.click("Plan");
    mara.click("Details of “Second factor and access rights”");
    mara.enter("Add an action to “Second factor and access rights”", "Lock the gate");
    mara.enter("Due: Lock the gate", "in 2 weeks");
    mara.click_each(&["More", "Send a test emergency message"]);
    mara.enter("Due: Send a test emergency message", "in 3 weeks");
    mara.click("Home");
    mara.sees("are ready to share");
    let calendar = fs::read_to_string(mara.save("Add the dates to my calendar")).unwrap();
    for title in ["Lock the gate", "Send a test emergency message", "Next security review"] {
        assert!(calendar.contains(&format!("SUMMARY:Northwind: {title}")), "{calendar}");
    }

    let mut mara = mara.return_after(18);
    mara.sees("days overdue");
    mara.click("Mark as done: Lock the gate");
    mara.wait("a list without the action", |it| !shows_text(it, "days overdue"));
    mara.click_each(&[
        "Undo",
        "Mark as done: Lock the gate",
        "Mark as done: Send a test emergency message",
        "Save",
    ]);
    mara.wait("the closed dialog", |it| !shows(it, "Save"));
    mara.click("Home");
    mara.sees("are ready to share");
}

#[test]
fn an_interviewee_who_is_invited_later_stays_one_person() {
    let team = super::team::Team::offline();
    let mut mara = team.start("Mara");
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.type_into("Paste names and addresses", "Ben");
    mara.give_names();
    mara.click_each(&["IT: Ben", "Interview", "Add 1 person"]);
    mara.sees("Interview Ben");
    mara.click("Add people");
    mara.type_into("Paste names and addresses", "Ben");
    mara.sees("Already added");
    mara.click_each(&["Remove Ben from the list", "Cancel", "More for Ben", "Muster"]);
    mara.click("Continue");
    mara.print_code();
    mara.sees("Copy: Ben");
    let workspace = mara.workspace();
    assert_eq!(workspace.invited_people(workspace.current_review().unwrap()), ["Ben"]);
    assert!(workspace.members.values().all(|it| !it.guest || it.removed.is_some()));
}
