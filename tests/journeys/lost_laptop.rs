//! The laptop dies: a new one, the recovery code and a folder bring the work back.

use std::path::Path;

use super::{User, assert_no_warnings, founder_leaves::team_of_two};
use crate::safety::shown_code;

/// Sets up a backup in a folder called “stick”, and returns the recovery code.
fn back_up(user: &mut User, stick: &Path) -> String {
    user.click("Status: Set up a backup");
    user.wait("the recovery code", |it| shown_code(it).is_some());
    let code = shown_code(&user.window).unwrap();
    user.click("I have the code");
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

#[test]
fn the_teams_answers_keep_arriving_after_a_restore() {
    let (team, place) = (team_of_two(), tempfile::tempdir().unwrap());
    let stick = place.path().join("stick");
    std::fs::create_dir(&stick).unwrap();
    let mut mara = team.start("Mara");
    mara.sees("Remind: Ben");
    let code = back_up(&mut mara, &stick);
    drop(mara);
    team.shut_down_for(1);
    std::fs::remove_dir_all(team.data_dir("Mara")).unwrap();
    // Ben begins while Mara has no laptop, and sends once she has a new one.
    let answers = team.start("Ben").answer_all(2);

    let mut mara = team.start("New laptop");
    restore(&mut mara, &stick, &code, "Mara Okonjo");
    mara.agree_to_sync();
    drop(mara);
    let mut ben = team.start("Ben");
    ben.click("Done");
    ben.sees("Mara Okonjo has your answers");
    let member = ben.workspace().me.unwrap();
    drop(ben);

    let mut mara = team.start("New laptop");
    mara.sees("Done · ");
    mara.click("Answer: Mara Okonjo");
    mara.answer_all(2);
    mara.click_each(&["Finish", "End collecting", "End now"]);
    mara.sees("Finish review");
    assert_eq!(mara.workspace().current_review().unwrap().lanes[&member].counted.len(), answers);
    assert_no_warnings();
}

#[test]
fn a_new_laptop_has_everything_that_was_shown_as_backed_up() {
    let place = tempfile::tempdir().unwrap();
    let [old, new, stick] = ["old", "new", "stick"].map(|it| place.path().join(it));
    std::fs::create_dir(&stick).unwrap();
    let mut mara = User::start(&old);
    mara.click("Find out: 16 questions, about 20 minutes");
    mara.answer_all(3);
    mara.click("See the result");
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
    mara.sees("16 answers");
    assert_eq!(mara.workspace().current_review().unwrap().fingerprint, fingerprint);
    assert_eq!(mara.tier(), "Strategic");
    mara.click("Start the next review");
}
