//! Mistakes that concern a whole review, put right from the page on which they are noticed.

use super::{
    User,
    leader::{BY_MAIL, write_replies},
    team::Team,
};

#[test]
fn a_signed_review_is_corrected_taken_out_and_restored() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(3);
    mara.click("Finish review");
    mara.give_names();
    mara.click_each(&["Sign and finish", "Correct this review…"]);
    mara.type_into("Reason", "The scale was misread");
    mara.click("Start correction");
    mara.sees("Version 2");
    mara.click("My answers");
    mara.answer_all(1);
    mara.click_each(&["See the result", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    assert_eq!(mara.tier(), "Early-Stage");
    mara.click_each(&["Share", "Report", "Options", "Markdown"]);
    let report = mara.save("Save the report");
    assert!(report.to_string_lossy().contains("-version-2-signed."), "{}", report.display());
    mara.click("Done");
    mara.click_each(&["Review menu", "Remove review", "Undo"]);
    mara.sees("The scale was misread");
    let title = mara.workspace().current_review().unwrap().title.clone();
    mara.click_each(&["Review menu", "Remove review", &format!("Restore “{title}”")]);
    mara.sees("The scale was misread");
}

#[test]
fn the_full_form_keeps_the_answers_of_the_short_one() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click("Find out: 16 questions, about 20 minutes");
    mara.answer_all(3);
    mara.click_each(&["See the result", "Continue with all questions"]);
    mara.sees("16 of 46");
}

#[test]
fn forgotten_people_are_asked_after_collecting_has_ended() {
    let team = Team::offline();
    let mut mara = team.start("Mara");
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.type_into("Paste names and addresses", "Pia <pia@example.com>");
    mara.give_names();
    mara.click_each(&["HR: Pia", "Email", "Add 1 person", "End collecting", "End now"]);
    mara.sees("To decide: 46");
    mara.click_each(&["Collect", "Add people"]);
    let list = BY_MAIL.map(|it| format!("{it} <{it}@example.com>")).join("\n");
    mara.type_into("Paste names and addresses", &list);
    mara.click("Email");
    mara.choose_areas(&BY_MAIL, &["Management", "IT", "HR", "Facilities", "Security"]);
    mara.click_each(&["Add 5 people", "Ask 6 people"]);
    mara.wait("the drafts", |it| crate::shows(it, "Options"));
    assert_eq!(super::leader::asked_about_network(&mara), ["Mara Okonjo", "Omar"]);
    let replies = write_replies(&mara, 2);
    mara.click("Close");
    mara.drop_file(replies.path());
    mara.click_each(&["Record 62 answers", "Result"]);
    mara.sees("2.0");
}
