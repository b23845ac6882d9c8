//! An invited colleague answers in one sitting, while every other device is off, and needn't come back.

use std::{fs, path::PathBuf};

use muster_model::snapshot::LaneView;
use muster_scoring::answer::AnswerValue;

use super::{User, assert_no_warnings, team::Team};
use crate::drop_file;

#[derive(Clone, Copy)]
enum Way {
    Folder,
    File,
}

/// Mara asks Ben about staffing, and quits. Returns the text of the invitation.
fn invite_ben(team: &Team, way: Way) -> String {
    let mut mara = team.start("Mara");
    mara.click_each(&[
        "Assess with others",
        "Start review",
        "People for Staffing",
        "Ask someone new",
    ]);
    mara.type_into("Paste names and addresses", "Ben <ben@example.com>");
    mara.give_names();
    mara.click("Add 1 person");
    match way {
        Way::Folder => mara.sync_through_folder(&team.shared_folder()),
        Way::File => mara.click_each(&["Directly, wherever they are", "Continue"]),
    }

    mara.copy("Copy: Ben")
}

fn reach_first_question(user: &mut User, invitation: &str, surname: &str) {
    user.click("I was invited");
    user.paste(invitation);
    user.sees("Mara Okonjo asks for your view");
    if !surname.is_empty() {
        user.type_into("Your name", surname);
    }
    user.click("Join and answer");
    user.sees("Staffing");
    assert!(user.take_clicks() <= 3);
    assert!(!user.read().contains("Collect"), "there is no sidebar");
}

fn assert_not_done(user: &User) {
    let shown = user.read();
    assert!(!shown.contains("is done") && !shown.contains("has your answers"), "{shown}");
}

fn lane_of<'a>(user: &'a User, name: &str) -> &'a LaneView {
    let workspace = user.workspace();
    let member = workspace.members.values().find(|it| it.name == name).unwrap();
    &workspace.current_review().unwrap().lanes[&member.id]
}

/// Returns the answers of `name` that count. Each is about staffing, and has no conflict.
fn counted(user: &User, name: &str) -> Vec<AnswerValue> {
    let answers = &lane_of(user, name).counted;
    assert!(
        answers.iter().all(|(id, it)| id.as_str().starts_with("staffing.") && !it.is_conflict())
    );
    answers.values().map(|it| it.now.answer.as_ref().unwrap().value.clone()).collect()
}

fn end_collecting(mara: &mut User) {
    mara.click_each(&["End collecting", "End now"]);
    mara.sees("Finish review");
}

fn request_files(team: &Team) -> Vec<PathBuf> {
    let root = fs::read_dir(team.shared_folder()).unwrap().next().unwrap().unwrap().path();
    fs::read_dir(root.join("requests")).unwrap().map(|it| it.unwrap().path()).collect()
}

#[test]
fn by_folder_a_colleague_answers_after_a_holiday_corrects_a_level_and_need_not_come_back() {
    let team = Team::new();
    let invitation = invite_ben(&team, Way::Folder);

    drop(team.start("Ben").return_after(9));
    let mut ben = team.start("Ben");
    reach_first_question(&mut ben, &invitation, "");
    let answers = ben.answer_all(2);
    ben.click("Send my answers");
    ben.sees("Your answers are in the shared folder");
    assert_not_done(&ben);
    let mistaken = counted(&ben, "Ben");
    ben.click("Change");
    ben.choose_level(4);
    ben.sees("Staffing");
    let mut ben = ben.return_after(0);
    ben.sees("Your answers are in the shared folder");
    let given = counted(&ben, "Ben");
    assert!(given.len() == answers && given != mistaken);
    drop(ben);
    assert_eq!(request_files(&team).len(), 2, "the request, and the latest reply");

    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    mara.click("Start answering");
    mara.answer_all(2);
    mara.click("Finish");
    end_collecting(&mut mara);
    assert_eq!(counted(&mara, "Ben"), given);
    drop(mara.return_after(183));
    assert_eq!(request_files(&team).len(), 1, "no erasure would reach the reply");

    let mut ben = team.start("Ben");
    ben.sees("You joined");
    assert_eq!((counted(&ben, "Ben"), ben.workspace().members.len()), (given, 2));
    assert!(lane_of(&ben, "Ben").late.is_empty());
    assert_no_warnings();
}

#[test]
fn by_file_a_colleague_who_quits_halfway_goes_on_and_is_done_only_after_delivery() {
    let team = Team::new();
    let invitation = invite_ben(&team, Way::File);

    let mut ben = team.start("Ben");
    reach_first_question(&mut ben, &invitation, "");
    ben.choose_level(3);
    ben.click("Next");
    let mut ben = ben.return_after(1);
    ben.sees("Staffing");
    assert_eq!(counted(&ben, "Ben").len(), 1);
    ben.answer_all(2);
    ben.click("Send my answers");
    ben.sees("They are saved on this device only");
    let file = ben.save("Save file for Mara Okonjo");
    ben.sees("Your answers are in a file for Mara Okonjo");
    assert_not_done(&ben);
    let given = counted(&ben, "Ben");
    drop(ben);

    let mut mara = team.start("Mara").return_after(20);
    mara.sees("Invited");
    drop_file(&mut mara.window, &file);
    mara.sees("Their answers have arrived and count");
    let confirmation = mara.save("Save");
    end_collecting(&mut mara);
    assert_eq!(counted(&mara, "Ben"), given);
    drop(mara);

    let mut ben = team.start("Ben");
    ben.sees("Your answers are in a file");
    drop_file(&mut ben.window, &confirmation);
    ben.sees("Mara Okonjo has your answers");
    assert_eq!(counted(&ben, "Ben"), given);
}

#[test]
fn a_forwarded_invitation_is_told_to_the_inviter_and_its_answers_count_when_she_accepts_them() {
    let team = Team::new();
    let invitation = invite_ben(&team, Way::Folder);
    for (name, surname, news) in
        [("Ben", "", "Done · "), ("Ott", " Ott", "for Ben was already used")]
    {
        let mut colleague = team.start(name);
        reach_first_question(&mut colleague, &invitation, surname);
        colleague.answer_all(2);
        colleague.click("Send my answers");
        colleague.sees("Your answers are in the shared folder");
        drop(colleague);
        team.start("Mara").sees(news);
    }
    team.start("Ben").sees("Mara Okonjo has your answers");

    let mut mara = team.start("Mara");
    mara.click("End collecting");
    mara.sees("Waiting to be accepted, possibly with answers: Ben Ott");
    mara.click_each(&["Cancel", "Accept: Ben Ott"]);
    end_collecting(&mut mara);
    assert_eq!(counted(&mara, "Ben Ott"), counted(&mara, "Ben"));
    assert!(!counted(&mara, "Ben Ott").is_empty());
}

#[test]
fn the_letter_and_the_card_count_the_questions_of_a_job() {
    let team = Team::new();
    let mut mara = team.start("Mara");
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.type_into("Paste names and addresses", "Ben, CFO\nCleo");
    mara.give_names();
    mara.click("Add 2 people");
    mara.sync_through_folder(&team.shared_folder());
    let letter = mara.copy("Copy: Ben");
    let mut ben = team.start("Ben");
    ben.click("I was invited");
    ben.paste(&letter);
    ben.sees("Join and answer");
    let card = ben.read();
    ben.click("Join and answer");
    ben.sees("All questions");
    let workload = format!("{} questions · about", ben.answer_all(2));
    for text in [letter, card] {
        assert!(
            text.contains(&workload) && !text.contains('?') && !text.contains("dimensions"),
            "{text}"
        );
    }
}

#[test]
fn the_end_of_collecting_warns_once_of_an_unused_invitation() {
    let team = Team::new();
    invite_ben(&team, Way::Folder);
    let mut mara = team.start("Mara");
    mara.click("End collecting");
    mara.sees("Invited, but not joined yet: Ben");
    assert!(!mara.read().contains("Answers are missing from Ben"));
}

#[test]
fn other_dimensions_for_an_invited_person_replace_the_invitation() {
    let team = Team::new();
    invite_ben(&team, Way::Folder);
    let mut mara = team.start("Mara");
    mara.click_each(&["People for Leadership", "Ben: Leadership"]);
    assert!(mara.copy("Copy: Ben").contains("18 questions"));
    let open = mara.workspace().invites.values().filter(|it| it.is_open());
    assert_eq!(open.map(|it| it.dimensions.len()).collect::<Vec<_>>(), [2]);
}

#[test]
fn a_person_who_is_accepted_with_a_colleagues_invitation_is_no_longer_awaited() {
    let team = Team::new();
    let invitation = invite_ben(&team, Way::Folder);
    team.accept("Ben", &invitation);
    let mut mara = team.start("Mara");
    mara.wait("Ben", |it| {
        it.state()
            .state()
            .workspace(it.state().node_state())
            .is_some_and(|it| it.members.len() == 2)
    });
    mara.click("Add people");
    mara.type_into("Paste names and addresses", "Ben Ott");
    mara.click_each(&["Add 1 person", "Done"]);
    drop(mara);
    reach_first_question(&mut team.start("Ott"), &invitation, " Ott");
    let mut mara = team.start("Mara");
    mara.click("Accept: Ben Ott");
    mara.wait("the admission", |it| !crate::shows(it, "Accept: Ben Ott"));
    assert_eq!(mara.workspace().members.len(), 3);
    assert!(mara.workspace().invites.values().all(|it| !it.is_open()));
}
