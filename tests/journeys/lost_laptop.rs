//! The laptop dies: a new one, the recovery code and a colleague or a backup bring the work back.

use std::path::Path;

use super::{User, assert_no_warnings, team::Team};
use crate::safety::shown_code;

/// Sets up a backup in a folder called “stick”, and returns the recovery code.
fn back_up(user: &mut User, stick: &Path) -> String {
    user.click("Status: Set up a backup");
    user.wait("the recovery code", |it| shown_code(it).is_some());
    let code = user.print_code();
    user.choose_folder("Choose a backup folder", stick);
    user.sees("stick");
    user.click("Start backup");
    user.wait("the backup", |it| !crate::shows_text(it, "Set up a backup"));
    code
}

pub(super) fn restore(user: &mut User, folder: &Path, code: &str, name: &str) {
    user.click("Use the recovery code");
    user.choose_folder("Choose a backup or shared folder", folder);
    user.type_into("Recovery code", code);
    user.type_into("Your own name", name);
    user.click("Use the code");
    user.sees("is restored");
}

/// Mara invites Ben and Cleo. Ben's answers reach her, and then her laptop is destroyed. Returns
/// her code and Cleo's invitation.
fn lose_laptop(team: &Team) -> (String, String) {
    let mut mara = team.start("Mara");
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.type_into("Paste names and addresses", "Ben\nCleo");
    mara.give_names();
    mara.sees("can see all results");
    mara.click_each(&["Management: Ben", "IT: Cleo", "Add 2 people"]);
    let code = mara.print_code();
    let [for_ben, for_cleo] = ["Copy: Ben", "Copy: Cleo"].map(|it| mara.copy(it));
    mara.click("Done");
    mara.agree_to_sync();
    drop(mara);
    team.accept("Ben", &for_ben);
    let mut ben = team.start("Ben");
    ben.answer_all(2);
    ben.click("Send my answers");
    drop(ben);
    team.work_a_day();
    team.shut_down_for(1);
    std::fs::remove_dir_all(team.data_dir("Mara")).unwrap();
    (code, for_cleo)
}

#[test]
fn with_the_code_and_one_colleague_the_review_is_finished_on_a_new_laptop() {
    let team = Team::online();
    let (code, for_cleo) = lose_laptop(&team);
    team.accept("Cleo", &for_cleo);
    let mut cleo = team.start("Cleo");
    cleo.answer_all(2);
    cleo.click("Send my answers");
    drop(cleo);
    let mut ben = team.start("Ben");
    ben.click("Organisation menu");
    let file = ben.save("Help a colleague restore");
    drop(ben);

    let mut mara = team.start("New laptop");
    mara.drop_file(&file);
    mara.sees("isn't on this computer yet");
    mara.click("Use the recovery code");
    mara.type_into("Recovery code", &code);
    mara.type_into("Your own name", "Mara Okonjo");
    mara.click("Use the code");
    mara.sees("Invite Cleo again");
    drop(mara);

    team.shut_down_for(2);
    let mut cleo = team.start("Cleo");
    cleo.click("Email my answers to Mara Okonjo");
    let email = cleo.send_email("Open the draft for Mara Okonjo");
    drop(cleo);
    let mut mara = team.start("New laptop");
    mara.drop_file(&email);
    mara.click("Accept");
    mara.sees("Their answers have arrived and count");
    drop(mara);

    let mut mara = team.start("New laptop");
    mara.click("Start answering");
    mara.answer_all(2);
    mara.click_each(&["Finish", "End collecting"]);
    mara.sees("Done: 3 of 3.");
    mara.click_each(&["End now", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    let result = mara.workspace().current_review().unwrap().result.as_ref();
    assert_eq!(result.unwrap().coverage.answered, 46);
    assert_no_warnings();
}

#[test]
fn a_new_laptop_has_everything_that_was_shown_as_backed_up() {
    let place = tempfile::tempdir().unwrap();
    let [old, new, stick] = ["old", "new", "stick"].map(|it| place.path().join(it));
    std::fs::create_dir(&stick).unwrap();
    let mut mara = User::start(&old);
    mara.assess_alone(3);
    mara.click("Finish review");
    mara.give_names();
    mara.click("Sign and finish");

    let code = back_up(&mut mara, &stick);
    mara.sees("Backed up");
    let fingerprint = mara.workspace().current_review().unwrap().fingerprint.clone();
    drop(mara);
    std::fs::remove_dir_all(&old).unwrap();

    let mut mara = User::start(&new);
    restore(&mut mara, &stick, &code, "Mara Okonjo");
    mara.sees("46 answers");
    assert_eq!(mara.workspace().current_review().unwrap().fingerprint, fingerprint);
    assert_eq!(mara.tier(), "Strategic");
    mara.click("Start the next review");
}
