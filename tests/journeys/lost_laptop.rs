//! The laptop dies: a new one, the recovery code and a folder bring the work back.

use super::User;
use crate::safety::shown_code;

#[test]
fn a_new_laptop_has_everything_that_was_shown_as_backed_up() {
    let place = tempfile::tempdir().unwrap();
    let [old, new, stick] = ["old", "new", "stick"].map(|it| place.path().join(it));
    std::fs::create_dir(&stick).unwrap();
    let mut mara = User::start(&old);
    mara.click("Find out");
    mara.answer_all(3);
    mara.click("See the result");
    mara.click("Finish review");
    mara.give_names();
    mara.click("Sign and finish");

    // There is something to lose now, so Muster asks by itself.
    mara.wait("the recovery code", |it| shown_code(it).is_some());
    let code = shown_code(&mara.window).unwrap();
    mara.click("I have");
    mara.choose_folder("Choose a backup folder", &stick);
    mara.sees("stick");
    mara.click("Start");
    mara.sees("Backed up");
    let fingerprint = mara.workspace().current_review().unwrap().fingerprint.clone();
    drop(mara);
    std::fs::remove_dir_all(&old).unwrap();

    let mut mara = User::start(&new);
    mara.click("Restore a backup");
    mara.choose_folder("Choose a backup or shared folder", &stick);
    mara.type_into("Recovery code", &code);
    mara.type_into("Your own name", "Mara Okonjo");
    mara.click("Restore");
    mara.sees("16 answers");
    assert_eq!(mara.workspace().current_review().unwrap().fingerprint, fingerprint);
    assert_eq!(mara.tier(), "Strategic");
    mara.click("Start the next review");
}
