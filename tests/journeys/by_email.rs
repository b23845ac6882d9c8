//! An invited colleague on a locked-down laptop: no network, no folder and no background sync, only
//! email.

use std::{
    fs,
    path::{Path, PathBuf},
};

use muster_scoring::answer::AnswerValue;

use super::{
    User, assert_no_warnings,
    invited_colleague::{add_ben, counted, end_collecting, lane_of},
    team::Team,
};

fn invite_ben(team: &Team) -> PathBuf {
    let mut mara = add_ben(team);
    mara.print_code();
    mara.send_email("Write email: Ben")
}

fn open_email(team: &Team, name: &str, email: &Path) -> User {
    let mut user = team.start(name);
    user.drop_file(email);
    user
}

fn join(team: &Team, invitation: &Path) -> User {
    let mut ben = open_email(team, "Ben", invitation);
    ben.click("I am Ben");
    ben
}

/// Ben answers, and follows the blue buttons. Returns his email.
fn reply(mut ben: User, level: usize) -> PathBuf {
    ben.answer_all(level);
    ben.click_each(&["Send my answers", "Email my answers to Mara Okonjo"]);
    let email = ben.send_email("Open the draft for Mara Okonjo");
    ben.click("I have sent this email");
    ben.sees("Emailed to Mara Okonjo");
    assert!(ben.take_clicks() <= 5);
    email
}

/// Returns the levels that Ben sees as his own.
fn entered(ben: &User) -> Vec<AnswerValue> {
    lane_of(ben, "Ben")
        .answers
        .values()
        .map(|it| it.now.answer.as_ref().unwrap().value.clone())
        .collect()
}

fn sign(mara: &mut User, level: usize) {
    mara.click("Start answering");
    mara.answer_all(level);
    mara.click("Finish");
    end_collecting(mara);
    mara.decide_all(level);
    mara.click_each(&["Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
}

/// Half a year later, Mara starts the next review.
fn start_next(team: &Team) -> User {
    team.shut_down_for(183);
    let mut mara = team.start("Mara");
    mara.follow_home("Start the next review");
    mara
}

fn write_to_ben(mut mara: User, button: &str) -> PathBuf {
    mara.click(button);
    let email = mara.send_email("Open the draft for Ben");
    mara.click("I have sent this email");
    assert!(fs::read_to_string(&email).unwrap().contains("<ben@example.com>"));
    email
}

#[test]
fn the_second_request_works_like_the_first() {
    let team = Team::offline();
    let invitation = invite_ben(&team);
    team.shut_down_for(1);
    let answers = reply(join(&team, &invitation), 2);
    let mut mara = open_email(&team, "Mara", &answers);
    mara.sees("Their answers have arrived and count");
    sign(&mut mara, 2);
    let first = counted(&mara, "Ben");
    drop(mara);

    let request = write_to_ben(start_next(&team), "Ask 1 person");
    open_email(&team, "Ben", &request).sees("What has changed since");
    // He answers when he opens the email for the second time.
    let mut ben = open_email(&team, "Ben", &request);
    ben.sees("The file was imported");
    ben.sees("What has changed since");
    let answers = reply(ben, 3);
    let mut mara = open_email(&team, "Mara", &answers);
    sign(&mut mara, 3);
    assert!(counted(&mara, "Ben").len() == first.len() && counted(&mara, "Ben") != first);
    let signed = mara.workspace().current_review().unwrap().fingerprint.clone();
    mara.click("More details…");
    let thanks = write_to_ben(mara, "Tell everyone…");

    let mut ben = open_email(&team, "Ben", &thanks);
    ben.sees("Strategic");
    ben.drop_file(&request);
    ben.sees("This file has nothing new");
    ben.drop_file(&invitation);
    ben.sees("You have already joined");
    assert_eq!(ben.workspace().current_review().unwrap().fingerprint, signed);
    assert_no_warnings();
}

#[test]
fn work_on_a_finished_review_is_warned_of_and_then_offered_for_the_open_one() {
    let team = Team::offline();
    let answers = reply(join(&team, &invite_ben(&team)), 2);
    sign(&mut open_email(&team, "Mara", &answers), 2);
    let request = write_to_ben(start_next(&team), "Ask 1 person");

    let mut ben = team.start("Ben");
    ben.sees("and may be finished");
    ben.click("Change my answers");
    ben.answer_all(4);
    ben.sees("and may be finished");
    let changed = entered(&ben);
    ben.drop_file(&request);
    ben.click("Use in this review");
    ben.wait("the end of the offer", |it| !crate::shows(it, "Use in this review"));
    assert_eq!((ben.workspace().reviews.len(), entered(&ben)), (2, changed));
}

#[test]
fn a_second_invitation_opens_its_own_review_and_keeps_the_answers_that_never_arrived() {
    let team = Team::offline();
    reply(join(&team, &invite_ben(&team)), 2);
    sign(&mut team.start("Mara"), 2);
    let mut mara = start_next(&team);
    mara.click("Add people");
    mara.type_into("Paste names and addresses", "Ben");
    mara.choose_in_menu("Questions for Ben", "Only Staffing");
    mara.type_into("Your email address", "mara@example.com");
    mara.click("Add 1 person");
    let invitation = mara.send_email("Write email: Ben");
    let second = mara.workspace().current_review().unwrap().id;
    drop(mara);

    let mut ben = join(&team, &invitation);
    ben.sees("Your answers aren't sent yet");
    ben.click("Change my answers");
    assert_eq!(ben.workspace().current_review().unwrap().id, second);
    let kept = entered(&ben);
    ben.take_clicks();
    assert!(!kept.is_empty() && lane_of(&ben, "Ben").submitted.is_none());
    let answers = reply(ben, 3);
    assert!(fs::read_to_string(&answers).unwrap().contains("<mara@example.com>"));
    let mut mara = open_email(&team, "Mara", &answers);
    sign(&mut mara, 3);
    assert!(counted(&mara, "Ben").len() == kept.len() && counted(&mara, "Ben") != kept);
    mara.click("More details…");
    let thanks = write_to_ben(mara, "Tell everyone…");
    open_email(&team, "Ben", &thanks).sees("Strategic");
}

#[test]
fn a_reminder_shows_that_the_email_with_the_answers_was_lost() {
    let team = Team::offline();
    let answers = reply(join(&team, &invite_ben(&team)), 2);
    sign(&mut open_email(&team, "Mara", &answers), 2);
    let request = write_to_ben(start_next(&team), "Ask 1 person");
    reply(open_email(&team, "Ben", &request), 3);
    team.shut_down_for(7);
    let mut mara = team.start("Mara");
    mara.click("Collect");
    let reminder = write_to_ben(mara, "Remind: Ben");
    open_email(&team, "Ben", &reminder).sees("Email my answers to Mara Okonjo");
}

#[test]
fn a_repeated_invitation_asks_for_the_answers_that_never_arrived() {
    let team = Team::offline();
    let is_reminder = |email: &Path| {
        let bytes = fs::read(email).unwrap();
        String::from_utf8_lossy(&bytes).replace("=\r\n", "").contains("all your answers yet")
    };
    let first = invite_ben(&team);
    let answers = reply(join(&team, &first), 2);
    team.shut_down_for(7);
    let mut mara = team.start("Mara");
    mara.click("Collect");
    mara.sees("No answers from Ben yet");
    mara.click("Invite again: Ben");
    assert!(is_reminder(&mara.send_email("Write email: Ben")) && !is_reminder(&first));
    mara.click("Done");
    mara.drop_file(&answers);
    mara.sees("Their answers have arrived and count");
    assert!(!mara.read().contains("No answers from"));
}
