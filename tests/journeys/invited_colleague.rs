//! An invited colleague answers in one sitting, while every other device is off, and needn't come
//! back.

use muster_model::snapshot::LaneView;
use muster_scoring::answer::AnswerValue;

use super::{User, team::Team};

/// Mara adds Ben, to ask him about staffing.
pub(super) fn add_ben(team: &Team) -> User {
    let mut mara = list_ben(team);
    mara.click("Add 1 person");
    mara
}

/// The same, up to the last click.
pub(super) fn list_ben(team: &Team) -> User {
    let mut mara = team.start("Mara");
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.type_into("Paste names and addresses", "Ben <ben@example.com>");
    mara.choose_in_menu("Questions for Ben", "Only Staffing");
    mara.give_names();
    mara
}

/// Mara invites Ben, and closes the window. Returns the text of the invitation.
fn invite_ben(team: &Team) -> String {
    let mut mara = add_ben(team);
    mara.print_code();
    let invitation = mara.copy("Copy: Ben");
    mara.click("Done");
    mara.agree_to_sync();
    invitation
}

pub(super) fn reach_first_question(user: &mut User, invitation: &str, surname: &str) {
    user.click("I was invited");
    user.paste(invitation);
    user.sees("Mara Okonjo asks for your view");
    if surname.is_empty() {
        user.click("I am Ben");
    } else {
        user.click("Someone else");
        user.type_into("Your name", &format!("Ben{surname}"));
        user.click("Join");
    }
    user.sees("Staffing");
    assert!(user.take_clicks() <= 3);
    assert!(!user.read().contains("Collect"), "there is no sidebar");
}

pub(super) fn assert_not_done(user: &User) {
    let shown = user.read();
    assert!(!shown.contains("is done") && !shown.contains("has your answers"), "{shown}");
}

pub(super) fn lane_of<'a>(user: &'a User, name: &str) -> &'a LaneView {
    let workspace = user.workspace();
    let member = workspace.members.values().find(|it| it.name == name).unwrap();
    &workspace.current_review().unwrap().lanes[&member.id]
}

/// Returns the answers of `name` that count. Each is about staffing, and has no conflict.
pub(super) fn counted(user: &User, name: &str) -> Vec<AnswerValue> {
    let answers = &lane_of(user, name).counted;
    assert!(
        answers.iter().all(|(id, it)| id.as_str().starts_with("staffing.") && !it.is_conflict())
    );
    answers.values().map(|it| it.now.answer.as_ref().unwrap().value.clone()).collect()
}

pub(super) fn end_collecting(mara: &mut User) {
    mara.click_each(&["End collecting", "End now"]);
    mara.wait("Discuss or Result", |it| {
        crate::shows_text(it, "To decide") || crate::shows_text(it, "Finish review")
    });
}

#[test]
fn a_forwarded_invitation_is_told_to_the_inviter_and_its_answers_count_when_she_accepts_them() {
    let team = Team::online();
    let invitation = invite_ben(&team);
    for (name, surname, news) in
        [("Ben", "", "Done · "), ("Ott", " Ott", "for Ben was already used")]
    {
        let mut colleague = team.start(name);
        reach_first_question(&mut colleague, &invitation, surname);
        colleague.answer_all(2);
        colleague.click("Send my answers");
        colleague.sees("Mara Okonjo has your answers");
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
    let team = Team::online();
    let mut mara = team.start("Mara");
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.type_into("Paste names and addresses", "Ben, CFO\nCleo");
    mara.give_names();
    mara.click_each(&["IT: Cleo", "Add 2 people"]);
    mara.print_code();

    let letter = mara.copy("Copy: Ben");
    drop(mara);
    let mut ben = team.start("Ben");
    ben.click("I was invited");
    ben.paste(&letter);
    ben.sees("I am Ben");
    let card = ben.read();
    ben.click("I am Ben");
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
    let team = Team::online();
    invite_ben(&team);
    let mut mara = team.start("Mara");
    mara.click("End collecting");
    mara.sees("Invited, but not joined yet: Ben");
    assert!(!mara.read().contains("Answers are missing from Ben"));
}

#[test]
fn other_dimensions_for_an_invited_person_replace_the_invitation() {
    let team = Team::online();
    invite_ben(&team);
    let mut mara = team.start("Mara");
    mara.choose_in_menu("Questions for Ben", "All questions");
    assert!(mara.copy("Copy: Ben").contains("46 questions"));
    let open = mara.workspace().invites.values().filter(|it| it.is_open());
    assert_eq!(open.map(|it| it.dimensions.len()).collect::<Vec<_>>(), [5]);
}

#[test]
fn a_person_who_is_accepted_with_a_colleagues_invitation_is_no_longer_awaited() {
    let team = Team::online();
    let invitation = invite_ben(&team);
    team.accept("Ben", &invitation);
    let mut mara = team.start("Mara");
    mara.wait("Ben", |window| {
        window
            .state()
            .state()
            .workspace(window.state().node_state())
            .is_some_and(|it| it.members.len() == 2)
    });
    mara.click("Add people");
    mara.type_into("Paste names and addresses", "Ben Ott");
    mara.click_each(&["IT: Ben Ott", "Add 1 person", "Done"]);
    drop(mara);
    reach_first_question(&mut team.start("Ott"), &invitation, " Ott");
    let mut mara = team.start("Mara");
    mara.click("Accept: Ben Ott");
    mara.wait("the admission", |it| !crate::shows(it, "Accept: Ben Ott"));
    assert_eq!(mara.workspace().members.len(), 3);
    assert!(mara.workspace().invites.values().all(|it| !it.is_open()));
}
