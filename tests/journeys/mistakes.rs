//! Mistakes that concern a whole review, put right from the page on which they are noticed.

use super::{
    User,
    leader::{BY_MAIL, write_replies},
    team::Team,
};
use crate::drop_file;

fn click_all(user: &mut User, controls: &[&str]) {
    for control in controls {
        user.click(control);
    }
}

#[test]
fn a_signed_review_is_corrected_taken_out_and_restored() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click("Find out");
    mara.answer_all(3);
    click_all(&mut mara, &["See the result", "Finish review"]);
    mara.give_names();
    click_all(&mut mara, &["Sign and finish", "Not now", "Correct this review"]);
    mara.type_into("Reason", "The scale was misread");
    mara.click("Start correction");
    mara.sees("Revision 2");
    mara.click("My answers");
    mara.answer_all(1);
    click_all(&mut mara, &["See the result", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    assert_eq!(mara.tier(), "Early-Stage");
    click_all(&mut mara, &["Review menu", "Take out of the series", "Remove", "Restore “"]);
    mara.sees("The scale was misread");
    click_all(&mut mara, &["Go on with all questions", "Start review"]);
    mara.sees("of 46");
}

#[test]
fn the_full_form_keeps_the_answers_of_the_short_one() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click("Find out");
    mara.answer_all(3);
    click_all(&mut mara, &["See the result", "Go on with all questions"]);
    mara.sees("16 of 46");
}

#[test]
fn forgotten_people_are_asked_after_collecting_has_ended() {
    let team = Team::new();
    let mut mara = team.start("Mara");
    click_all(&mut mara, &["Assess with others", "Start review", "Add people"]);
    mara.type_into("Names and mail addresses", "Pia <pia@example.com>");
    mara.give_names();
    click_all(&mut mara, &["Mail", "Add", "End collecting", "End now"]);
    mara.sees("Answer questions");
    click_all(&mut mara, &["Collect", "Add people"]);
    let list = BY_MAIL.map(|it| format!("{it} <{it}@example.com>")).join("\n");
    mara.type_into("Names and mail addresses", &list);
    click_all(&mut mara, &["Mail", "Add", "Ask 6 people"]);
    mara.sees("Open Uma.eml");
    let replies = write_replies(&mara, 2);
    mara.click("Close");
    drop_file(&mut mara.window, replies.path());
    click_all(&mut mara, &["Record 230 answers", "Not now", "Count them: Ida", "Accept", "Result"]);
    mara.sees("2.0");
}
