//! The founder leaves, in friendship or not, and the successor signs the next review under their
//! own name.

use muster_model::control::history_event::EventKind;

use super::{User, assert_no_warnings, lost_laptop::restore, team::Team};
use crate::safety::shown_code;

/// Waits for a recovery code, and closes its dialog.
fn note_code(user: &mut User) -> String {
    user.wait("the recovery code", |it| shown_code(it).is_some());
    let code = shown_code(&user.window).unwrap();
    user.click("I have written it down");
    code
}

/// Removes an owner, and returns the new recovery code.
fn remove(user: &mut User, name: &str) -> String {
    user.click("Collect");
    user.click(&format!("More for {name}"));
    user.click("Remove");
    user.click(&format!("Remove {name}"));
    note_code(user)
}

fn sign(user: &mut User) {
    user.click("End collecting");
    user.click("End now");
    user.click("Finish review");
    user.click("Sign and finish");
    user.sees("Start the next review");
}

/// Returns the names on the valid signatures of all reviews, the oldest first.
fn signers(user: &User) -> Vec<&str> {
    let workspace = user.workspace();
    let mut reviews: Vec<_> = workspace.reviews.values().collect();
    reviews.sort_by_key(|it| it.ordinal);
    let signatures = reviews
        .into_iter()
        .filter_map(|it| workspace.sign_offs.get(&it.id))
        .flat_map(|it| &it.signatures);
    signatures
        .filter(|it| it.is_valid())
        .map(|it| workspace.members[&it.by].name.as_str())
        .collect()
}

fn start_with(mara: &mut User, name: &str) {
    mara.click("Assess with others");
    mara.click("Start review");
    mara.click("Add people");
    mara.type_into("Paste names and addresses", name);
    mara.give_names();
}

/// Mara opens a review. Returns Ben's invitation.
pub(super) fn invite_ben(team: &Team) -> String {
    let mut mara = team.start("Mara");
    start_with(&mut mara, "Ben");
    mara.click("Management: Ben");
    mara.click("Add 1 person");
    mara.print_code();

    let invitation = mara.copy("Copy: Ben");
    mara.click("Done");
    mara.agree_to_sync();
    invitation
}

/// Mara opens a review, and Ben accepts her invitation.
pub(super) fn team_of_two() -> Team {
    let team = Team::online();
    team.accept("Ben", &invite_ben(&team));
    team.work_a_day();
    team
}

/// Mara signs a first review with Ben's answers.
pub(super) fn signed_team() -> Team {
    let team = team_of_two();

    let mut ben = team.start("Ben");
    ben.answer_all(2);
    ben.click("Send my answers");
    drop(ben);
    team.shut_down_for(1);
    team.work_a_day();

    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    mara.click("Answer: Mara Okonjo");
    mara.answer_all(2);
    mara.click("Finish");
    sign(&mut mara);
    drop(mara);
    team.work_a_day();
    team
}

/// Mara signs a first review, and makes Ben an owner.
fn handed_over_team() -> Team {
    let team = signed_team();
    let mut mara = team.start("Mara");
    mara.wait_for_peer();
    mara.click_each(&["Collect", "More for Ben", "Change role", "Make owner…", "Make owner"]);
    mara.sees("Ben is now an owner");
    assert_eq!(shown_code(&mara.window), None);
    drop(mara);
    team.work_a_day();
    team
}

fn ben_goes_on(team: &Team) -> String {
    let mut ben = team.start("Ben");
    let code = remove(&mut ben, "Mara Okonjo");
    lead_next_review(&mut ben);
    code
}

fn lead_next_review(ben: &mut User) {
    ben.click("Result");
    ben.click("Start the next review");
    ben.click("Answer: Ben");
    ben.answer_all(3);
    ben.click("Finish");
    sign(ben);
    ben.sees("was 2.0 when other people answered");
    assert_eq!((ben.tier().as_str(), signers(ben)), ("Strategic", vec!["Mara Okonjo", "Ben"]));
}

#[test]
fn a_successor_signs_the_next_review_and_the_only_new_code_restores_both() {
    let team = handed_over_team();
    let code = ben_goes_on(&team);
    assert_no_warnings();
    let mut mara = team.start("Mara");
    mara.sees("removed");
    assert_eq!(mara.workspace().reviews.len(), 1);
    drop(mara);
    team.shut_down_for(1);
    let mut spare = team.start("Spare laptop");
    restore(&mut spare, &team.data_dir("Ben"), &code, "Ben");
    assert_eq!(signers(&spare), ["Mara Okonjo", "Ben"]);
    let events = spare.workspace().events.iter();
    assert_eq!(events.filter(|it| it.what.kind == EventKind::ReplacedRecoveryCode).count(), 1);
}

#[test]
fn after_the_founder_has_left_the_successor_is_led_to_a_code_that_restores() {
    let team = handed_over_team();
    let mut mara = team.start("Mara");
    mara.wait_for_peer();
    mara.click_each(&["Collect", "More for Mara Okonjo", "Leave", "Leave now"]);
    mara.wait("her departure", |window| {
        let app = window.state();
        app.state().workspace(app.node_state()).is_some_and(|it| it.owners().count() == 1)
    });
    drop(mara);
    let mut ben = team.start("Ben");
    ben.follow_blue(&["Create a new code"]);
    let code = note_code(&mut ben);
    drop(ben);
    team.shut_down_for(1);
    let mut spare = team.start("Spare laptop");
    restore(&mut spare, &team.data_dir("Ben"), &code, "Ben");
    assert_eq!(signers(&spare), ["Mara Okonjo"]);
}

#[test]
fn a_founder_who_leaves_while_her_successor_is_offline_is_led_to_a_file_for_him() {
    let team = signed_team();
    team.shut_down_for(1);
    let mut mara = team.start("Mara");
    mara.click_each(&["Collect", "More for Ben", "Change role", "Make owner…", "Make owner"]);
    mara.click_each(&["More for Mara Okonjo", "Leave"]);
    let file = mara.save("Leave and save a file…");
    drop(mara);
    team.shut_down_for(1);
    std::fs::remove_dir_all(team.data_dir("Mara")).unwrap();

    let mut ben = team.start("Ben");
    ben.drop_file(&file);
    ben.wait("the only owner", |it| {
        let app = it.state();
        app.state().workspace(app.node_state()).is_some_and(|workspace| {
            workspace.owners().map(|owner| owner.name.as_str()).eq(["Ben"])
        })
    });
    lead_next_review(&mut ben);
}

#[test]
fn a_removed_founder_who_demotes_her_successor_changes_nothing_for_him() {
    let team = handed_over_team();
    // Mara's laptop is off, and doesn't learn of her removal.
    team.shut_down_for(1);
    ben_goes_on(&team);
    team.shut_down_for(1);
    let mut mara = team.start("Mara");
    for step in [
        "Collect",
        "More for Ben",
        "Change role",
        "Observer: Reads results once collecting has ended",
        "Assign this role",
    ] {
        mara.click(step);
    }
    note_code(&mut mara);
    mara.click("More for Ben");
    let file = mara.save("Save a file with the latest changes…");
    drop(mara);
    team.shut_down_for(1);
    let mut ben = team.start("Ben");
    ben.drop_file(&file);
    ben.sees("Mara Okonjo made Ben an observer");
    ben.click("Leave it aside");
    assert_eq!((ben.tier().as_str(), signers(&ben)), ("Strategic", vec!["Mara Okonjo", "Ben"]));
    assert_eq!(ben.workspace().members.values().filter(|it| it.removed.is_none()).count(), 1);
}

#[test]
fn a_client_takes_over_from_a_consultant_by_file() {
    let team = Team::offline();
    let mut mara = team.start("Mara");
    start_with(&mut mara, "Dora");
    mara.choose_in_menu("Questions for Dora", "All questions");
    mara.click("Interview");
    mara.click("Add 1 person");
    mara.click("Interview Dora");
    mara.answer_all(2);
    mara.click("Finish the interview");
    sign(&mut mara);
    mara.click("Collect");
    mara.click("More for Mara Okonjo");
    mara.click("Hand over by file…");
    let file = mara.save("Make owner");
    let code = note_code(&mut mara);

    let mut tom = team.start("Tom");
    tom.choose_file("Open a file", &file);
    tom.sees("their successor uses this file");
    tom.click("Use the recovery code");
    tom.type_into("Recovery code", &code);
    tom.type_into("Your own name", "Tom");
    tom.click("Use the code");
    tom.sees("or taking over?");
    tom.click("I am new here, and am taking over");
    tom.click("Use the code");
    tom.sees("Mara Okonjo is still an owner");
    remove(&mut tom, "Mara Okonjo");
    tom.click("Result");
    tom.click("Start the next review");
    tom.click("Interview Dora");
    tom.answer_all(3);
    tom.click("Finish the interview");
    sign(&mut tom);
    tom.sees("up from 2.0");
    assert_eq!((tom.tier().as_str(), signers(&tom)), ("Strategic", vec!["Mara Okonjo", "Tom"]));
}

#[test]
fn in_a_new_organisation_the_next_step_invites_a_colleague_who_used_muster() {
    let team = signed_team();
    let mut mara = team.start("Mara");
    mara.run_command("Continue in a new organisation");
    mara.click("Create and copy");
    mara.sees("It was signed by");
    mara.click_each(&["Start the next review", "Invite Ben"]);
    mara.print_code();
    mara.sees("You compare six words");
}
