//! The consent to background sync: the tick, the question to earlier users, the setting, and a
//! system that refuses.

use std::sync::Arc;

use muster_system::background::{BackgroundSync, Launcher as _};

use super::{
    User,
    invited_colleague::{add_ben, list_ben},
    laptops::FakeSystem,
    team::Team,
};

const TICK: &str = "Keep syncing after I close the window";

fn on_system(mut user: User, system: &Arc<FakeSystem>) -> User {
    let background = BackgroundSync::new(&user.data_dir(), system.clone());
    user.window.state_mut().use_background(background);
    user
}

#[test]
fn the_tick_counts_only_with_the_consent_and_settings_change_it() {
    for (steps, is_on) in [
        (&["Add 1 person", "Print", "Continue", "Done"][..], true),
        (&[TICK, "Add 1 person", "Print", "Continue", "Done"], false),
    ] {
        let team = Team::offline();
        let system = Arc::<FakeSystem>::default();
        let mut mara = on_system(list_ben(&team), &system);
        mara.sees(TICK);
        assert!(!system.has_login_entry());
        mara.click_each(steps);
        assert_eq!(system.has_login_entry(), is_on);
        mara.click_each(&["Open settings", TICK]);
        mara.sees(TICK);
        assert_eq!(system.has_login_entry(), !is_on);
    }
}

/// Mara leaves the question about background sync open. Returns Ben's
/// invitation.
fn invite_without_background(team: &Team) -> String {
    let mut mara = add_ben(team);
    mara.print_code();
    mara.copy("Copy: Ben")
}

#[test]
fn an_invitation_waits_for_the_recovery_code_even_after_a_restart() {
    let team = Team::online();
    let mut mara = add_ben(&team);
    mara.sees("Print");
    assert!(!mara.read().contains("Copy: Ben") && !mara.read().contains("Not now"));
    drop(mara);
    team.start("Mara").print_code();
}

#[test]
fn a_user_who_agreed_to_a_month_is_asked_again() {
    let team = Team::online();
    invite_without_background(&team);
    let mut mara = team.start("Mara");
    mara.click("Keep syncing");
    mara.wait("the answer", |it| !crate::shows(it, "Keep syncing"));
    let data_dir = mara.data_dir();
    drop(mara);
    std::fs::remove_file(data_dir.join("background.lasting")).unwrap();
    let mut mara = team.start("Mara");
    mara.sees("until you turn it off");
    mara.click("Keep syncing");
    mara.wait("the lasting consent", |_| data_dir.join("background.lasting").exists());
}

#[test]
fn a_user_who_syncs_already_is_asked_once() {
    let team = Team::online();
    invite_without_background(&team);
    team.start("Mara").click("No, thanks");
    let mut mara = team.start("Mara");
    mara.sees("Add people");
    assert!(!mara.read().contains("Keep syncing"));
    drop(mara);
    assert_eq!(team.work_a_day(), 0);
}

#[test]
fn where_a_policy_forbids_it_the_window_says_so_and_offers_email() {
    let team = Team::online();
    let invitation = invite_without_background(&team);
    let system = Arc::new(FakeSystem { is_locked_down: true, ..FakeSystem::default() });
    let mut ben = on_system(team.start("Ben"), &system);
    ben.click("I was invited");
    ben.paste(&invitation);
    ben.click("I am Ben");
    ben.answer_all(2);
    ben.click("Send my answers");
    ben.sees("Muster doesn't sync in the background here");
    ben.sees("Email my answers to Mara Okonjo");
}
