//! A series goes on in a new workspace.

use super::User;
use crate::safety::shown_code;

#[test]
fn the_window_continues_in_a_new_workspace_with_a_code_of_its_own() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(3);
    mara.click("Finish review");
    mara.give_names();
    mara.click("Sign and finish");
    mara.sees("Start the next review");
    mara.click("Status: Set up a backup");
    mara.wait("the recovery code", |it| shown_code(it).is_some());
    let old = mara.workspace().id;
    let code = shown_code(&mara.window);
    mara.window.key_press(egui::Key::Escape);

    mara.run_command("Continue in a new organisation");
    mara.sees("aren't copied");
    mara.click("Create and copy");
    mara.sees("It was signed by");
    assert_ne!(mara.workspace().id, old);
    assert_eq!(mara.tier(), "Strategic");
    mara.click("Status: Set up a backup");
    mara.wait("the new recovery code", |it| shown_code(it).is_some());
    assert_ne!(shown_code(&mara.window), code);
}
