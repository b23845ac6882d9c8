//! A team in three cities, without a folder or a file: from two names to one signed tier on every screen.

use std::path::Path;

use muster_model::control::ReviewState;

use super::{User, assert_no_warnings};

/// Mara invites Ben and Cleo, and both reach their first question.
fn gather(homes: &Path) -> [User; 3] {
    let mut team = ["Mara", "Ben", "Cleo"].map(|it| User::start_online(&homes.join(it)));
    let [mara, ben, cleo] = &mut team;
    mara.click_each(&["Assess with others", "Start review"]);
    assert_eq!(mara.take_clicks(), 2);
    mara.click("Add people");
    mara.type_into("Paste names and addresses", "Ben\nCleo");
    mara.give_names();
    mara.sees("All questions assigned");
    mara.click("Add 2 people");
    let for_ben = mara.copy("Copy: Ben");
    // The consent to the relay is one more click. These devices are confined to loopback, so they don't ask for it.
    assert_eq!(mara.take_clicks(), 3);
    let for_cleo = mara.copy("Copy: Cleo");
    mara.click("Done");
    for (colleague, invitation, dimension) in
        [(ben, for_ben, "Leadership"), (cleo, for_cleo, "Processes")]
    {
        colleague.click("I was invited");
        colleague.paste(&invitation);
        colleague.click("Join and answer");
        colleague.sees(dimension);
        assert_eq!(colleague.take_clicks(), 2);
    }
    mara.sees("3 of 3 devices up to date");
    team
}

/// All answer what they are asked, and Mara signs. Returns the number of each person's answers.
fn converge(team: &mut [User; 3]) -> [usize; 3] {
    let [mara, ben, cleo] = team;
    let [of_ben, of_cleo] = [ben, cleo].map(|colleague| {
        let answers = colleague.answer_all(3);
        colleague.click("Send my answers");
        colleague.sees("has your answers");
        answers
    });
    mara.click("Start answering");
    let own = mara.answer_all(3);
    mara.click_each(&["Finish", "End collecting"]);
    mara.sees("Done: 3 of 3.");
    mara.click_each(&["End now", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    let signed = mara.workspace().current_review().unwrap().clone();
    assert_eq!(signed.result.as_ref().unwrap().coverage.answered, 46);
    for user in team {
        user.wait("the signed result", |it| {
            let review = it.state().state().review(it.state().node_state());
            review.is_some_and(|it| {
                it.state == ReviewState::Closed && it.fingerprint == signed.fingerprint
            })
        });
        user.sees("Strategic");
        user.sees("Same result on 3 of 3 devices");
        assert!(user.workspace().sign_offs[&signed.id].signatures[0].is_valid());
    }
    [own, of_ben, of_cleo]
}

#[test]
fn each_answers_their_dimensions_and_all_see_one_signed_tier() {
    let homes = tempfile::tempdir().unwrap();
    let mut team = gather(homes.path());
    assert_eq!(converge(&mut team), [8, 18, 20]);
    assert_eq!(team.each_mut().map(User::take_clicks), [8, 1, 1]);
    assert_no_warnings();
}

#[test]
fn a_dimension_that_is_left_without_people_is_marked_and_gets_another_person() {
    let homes = tempfile::tempdir().unwrap();
    let mut team = gather(homes.path());
    let [mara, _, cleo] = &mut team;
    mara.click_each(&["People for Technology", "Cleo: Technology"]);
    mara.sees("Technology · No one yet");
    assert!(super::user::warnings().contains("Technology"));
    mara.click("Mara Okonjo: Technology");
    mara.window.key_press(egui::Key::Escape);
    mara.sees("Technology · 1 person");
    cleo.sees(" of 10");
    assert_eq!(converge(&mut team), [18, 18, 10]);
}
