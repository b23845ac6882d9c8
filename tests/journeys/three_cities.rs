//! A team in three cities, without a folder or a file: from two names to one signed tier on every
//! screen, twice.

use egui_kittest::kittest::Queryable as _;
use muster_model::control::ReviewState;

use super::{User, assert_no_warnings, team::Team};

const COLLEAGUES: [&str; 2] = ["Ben", "Cleo"];

/// Mara invites Ben and Cleo. Returns their invitations.
fn invite(team: &Team) -> [String; 2] {
    let mut mara = team.start("Mara");
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.type_into(
        "Paste names and addresses",
        "Ben, Head of IT, ben@example.com\nCleo, Head of HR, cleo@example.com",
    );
    mara.give_names();
    mara.sees("11 questions · ");
    mara.click("Add 2 people");
    mara.print_code();
    let invitations = COLLEAGUES.map(|it| mara.copy(&format!("Copy: {it}")));
    mara.click("Done");
    mara.agree_to_sync();
    assert_eq!(mara.take_clicks(), 10);
    invitations
}

/// Answers and sends. Returns the number of answers.
fn answer(colleague: &mut User, level: usize) -> usize {
    let answers = colleague.answer_all(level);
    colleague.click("Send my answers");
    answers
}

/// Mara answers with `level`, or else as last time, and signs. A day later, all see `tier` while
/// every other laptop is off.
fn sign(team: &Team, level: Option<usize>, tier: &str) {
    assert_eq!(team.work_a_day(), 3);
    team.shut_down_for(1);
    let mut mara = team.start("Mara");
    mara.click("Start answering");
    if let Some(level) = level {
        mara.answer_all(level);
    }
    mara.click_each(&["Finish", "End collecting"]);
    mara.sees("Done: 3 of 3.");
    mara.click_each(&["End now", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    assert_eq!(mara.take_clicks(), 6);
    let signed = mara.workspace().current_review().unwrap().clone();
    assert_eq!(signed.result.as_ref().unwrap().coverage.answered, 46);
    drop(mara);
    team.shut_down_for(1);
    team.work_a_day();
    for name in ["Ben", "Cleo", "Mara"] {
        team.shut_down_for(0);
        let mut user = team.start(name);
        user.sees(tier);
        let review = user.workspace().current_review().unwrap();
        assert_eq!((review.state, &review.fingerprint), (ReviewState::Closed, &signed.fingerprint));
        assert!(user.workspace().sign_offs[&signed.id].signatures[0].is_valid());
    }
    team.start("Mara").sees("Same result on 3 of 3 devices");
}

/// Ben changes two answers, and Cleo none. Both close the window right after Send.
fn report_changes(team: &Team) {
    let mut ben = team.start("Ben");
    for question in ["Intrusion detection", "Network separation"] {
        ben.click(question);
        ben.choose_level(3);
    }
    ben.sees("2 changed, 9 as in");
    ben.follow_blue(&["Send my answers"]);
    // The two levels aren't counted.
    assert_eq!(ben.take_clicks(), 3);
    drop(ben);
    // Cleo uses the keyboard. A digit on a folded row changes nothing.
    let mut cleo = team.start("Cleo");
    cleo.click("Employee training");
    cleo.sees("There is no training.");
    cleo.window.get_by_role_and_label(egui::Role::Button, "Speaking up").focus();
    cleo.window.run_ok();
    cleo.window.key_press(egui::Key::Num4);
    cleo.sees("0 changed, 7 as in");
    cleo.window.key_press_modifiers(egui::Modifiers::COMMAND, egui::Key::Enter);
    cleo.window.run_ok();
    cleo.window.key_press(egui::Key::Enter);
    cleo.sees("Change my answers");
}

#[test]
fn send_is_the_last_thing_that_anyone_does_in_both_reviews() {
    let team = Team::online();
    for ((name, invitation), share) in COLLEAGUES.into_iter().zip(invite(&team)).zip([11, 7]) {
        team.shut_down_for(1);
        let mut colleague = team.start(name);
        colleague.click("I was invited");
        colleague.paste(&invitation);
        colleague.click(&format!("I am {name}"));
        assert_eq!(answer(&mut colleague, 2), share);
        colleague.sees("are both online. You can close this window.");
        assert_eq!(colleague.take_clicks(), 3);
    }
    team.shut_down_for(1);
    sign(&team, Some(2), "Early-Stage");

    team.shut_down_for(183);
    assert_eq!(team.work_a_day(), 3);
    let mut mara = team.start("Mara");
    mara.follow_home("Start the next review");
    mara.follow_blue(&["Ask 2 people"]);
    for name in COLLEAGUES {
        let email = std::fs::read_to_string(mara.send_email(&format!("Email to {name}"))).unwrap();
        assert!(email.contains(&format!("<{}@example.com>", name.to_lowercase())));
    }
    mara.click("I have sent these 2 emails");
    drop(mara);
    report_changes(&team);
    team.shut_down_for(1);
    sign(&team, None, "Early-Stage");
    let mut mara = team.start("Mara");
    mara.sees("Early-Stage");
    let questions = &mara.workspace().current_review().unwrap().result.as_ref().unwrap().questions;
    let risen = questions.iter().filter(|(_, it)| it.option == Some(2));
    assert_eq!(
        risen.map(|(id, _)| id.as_str()).collect::<Vec<_>>(),
        ["technology.detection", "technology.network"]
    );
    assert_no_warnings();
}

#[test]
fn after_two_days_without_delivery_the_next_step_is_an_email() {
    let team = Team::online();
    let [invitation, _] = invite(&team);
    team.shut_down_for(1);
    team.accept("Ben", &invitation);
    answer(&mut team.start("Ben"), 2);
    team.shut_down_for(1);
    team.start("Ben").sees("Email them instead");
    team.shut_down_for(1);
    team.start("Ben").sees("Email my answers to Mara Okonjo");
    team.shut_down_for(1);
    let mut mara = team.start("Mara");
    mara.click("Collect");
    mara.sees("No answers from Ben and Cleo yet");
}

#[test]
fn someone_who_forgets_send_is_noticed_by_both_sides_and_can_still_change_his_mind() {
    let team = Team::online();
    let [invitation, _] = invite(&team);
    team.accept("Ben", &invitation);
    let mut ben = team.start("Ben");
    ben.choose_level(1);
    ben.click("Add a note or evidence");
    ben.replace_text("Mara is out of her depth");
    ben.answer_all(2);
    ben.sees("Send my answers");
    assert!(!crate::closing::closes(&mut ben.window));
    ben.click("Close without sending");
    drop(ben);
    team.work_a_day();

    let mut mara = team.start("Mara");
    mara.sees("Answered, not sent");
    mara.sees("11 of 11");
    assert!(super::invited_colleague::lane_of(&mara, "Ben").answers.is_empty());
    drop(mara);

    let mut ben = team.start("Ben");
    ben.sees("Your answers aren't sent yet");
    ben.click("Change my answers");
    ben.sees("Saved here");
    assert!(ben.read().contains("out of her depth"));
    ben.click("Add a note or evidence");
    ben.replace_text("We need more people");
    assert!(!crate::closing::closes(&mut ben.window));
    ben.click("Send now");
    ben.sees("Mara Okonjo has your answers");
    assert!(crate::closing::closes(&mut ben.window));
    drop(ben);

    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    let stored = format!(
        "{:?}",
        mara.window
            .state()
            .node_state()
            .workspaces
            .values()
            .map(|it| &it.workspace.unredacted().reviews)
            .collect::<Vec<_>>()
    );
    assert!(stored.contains("We need more people") && !stored.contains("out of her depth"));
    assert_no_warnings();
}
