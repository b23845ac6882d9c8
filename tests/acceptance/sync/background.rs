//! The real background process and its login entry, in a home folder of the test. It syncs through
//! a folder, without a network.

use std::{
    fs,
    path::PathBuf,
    process::{Command, Output},
    thread,
    time::Duration,
};

use muster_sync::store::FileLock;
use muster_system::background::turns::Turn;
use tempfile::TempDir;

struct Home(TempDir);

impl Home {
    fn with_background() -> Self {
        let home = Self(tempfile::tempdir().unwrap());
        fs::create_dir(home.0.path().join("shared")).unwrap();
        home.run(&["init", "Harbour", "--me", "Ana"]);
        home.run(&["folder", "add", "shared"]);
        assert!(!home.has_login_entry(), "no command starts it unasked");
        home.run(&["config", "background", "on"]);
        wait_until(|| home.is_locked("serve.lock"));
        assert!(home.has_login_entry());
        home
    }

    fn try_run(&self, args: &[&str]) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_muster"));
        command
            .env_clear()
            .env("HOME", self.0.path())
            .env("XDG_CONFIG_HOME", self.0.path().join("configuration"))
            .env("MUSTER_SETTINGS", self.0.path().join("settings.toml"))
            .env("DBUS_SESSION_BUS_ADDRESS", "unix:path=/none");
        command.current_dir(self.0.path()).args(args).output().unwrap()
    }

    /// Replaces a file in one step, because the background process may read it at any time.
    fn write(&self, path: &str, text: &str) {
        fs::write(self.0.path().join("new"), text).unwrap();
        fs::rename(self.0.path().join("new"), self.0.path().join(path)).unwrap();
    }

    fn set_day_of_consent(&self, days_from_now: i64) {
        let now = muster_sync::node::clock::now().0;
        let time = now.checked_add_signed(days_from_now * 86_400_000).unwrap();
        self.write(".local/share/muster/background", &time.to_string());
    }

    /// Makes the process read its files and the data again.
    fn restart_turn(&self) {
        let window = Turn::for_foreground(&self.data_dir());
        wait_until(|| !self.is_locked("serve.lock"));
        drop(window);
    }

    fn run(&self, args: &[&str]) -> String {
        let output = self.try_run(args);
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    fn data_dir(&self) -> PathBuf {
        self.0.path().join(".local/share/muster")
    }

    fn login_entry(&self) -> PathBuf {
        self.0.path().join("configuration/autostart/Muster.desktop")
    }

    fn has_login_entry(&self) -> bool {
        self.login_entry().exists()
    }

    fn is_locked(&self, name: &str) -> bool {
        FileLock::try_take(&self.data_dir().join(name)).unwrap().is_none()
    }

    fn wait_until_gone(&self) {
        wait_until(|| !self.is_locked("background.lock") && !self.has_login_entry());
    }
}

#[track_caller]
fn wait_until(condition: impl Fn() -> bool) {
    for _ in 0..2400 {
        if condition() {
            return;
        }
        thread::sleep(Duration::from_millis(50));
    }
    panic!("the condition never came true");
}

#[test]
fn it_pauses_for_a_window_runs_once_and_leaves_nothing_when_it_is_turned_off() {
    let home = Home::with_background();
    let window = Turn::for_foreground(&home.data_dir());
    wait_until(|| !home.is_locked("serve.lock"));
    drop(window);
    wait_until(|| home.is_locked("serve.lock"));
    // A second one ends at once.
    home.run(&["serve", "--background"]);
    home.run(&["config", "background", "off"]);
    home.wait_until_gone();
}

#[test]
fn no_clock_ends_it() {
    let home = Home::with_background();
    home.run(&["answer", "L1", "2"]);
    home.run(&["review", "finish", "--yes"]);
    for days in [-400, 400] {
        home.set_day_of_consent(days);
        home.restart_turn();
        wait_until(|| home.is_locked("serve.lock"));
        assert_eq!(home.run(&["config", "background"]), "on\n");
        assert!(home.has_login_entry());
    }
}

#[test]
fn a_consent_for_a_month_lasts_while_a_review_is_open() {
    let home = Home::with_background();
    fs::remove_file(home.data_dir().join("background.lasting")).unwrap();
    home.set_day_of_consent(-100);
    home.restart_turn();
    wait_until(|| home.is_locked("serve.lock"));
    assert!(home.run(&["doctor"]).contains("on only while a review is open"));
    home.run(&["answer", "L1", "2"]);
    home.run(&["review", "finish", "--yes"]);
    home.wait_until_gone();
}

#[test]
fn a_fault_is_remembered_until_sync_works_again() {
    let home = Home::with_background();
    let fault = home.data_dir().join("background.fault");
    let [shared, away] = ["shared", "away"].map(|it| home.0.path().join(it));
    fs::rename(&shared, &away).unwrap();
    home.restart_turn();
    wait_until(|| fault.exists());
    fs::rename(&away, &shared).unwrap();
    home.restart_turn();
    wait_until(|| !fault.exists());
}

#[test]
fn it_ends_with_the_last_organisation() {
    let home = Home::with_background();
    home.run(&["org", "delete", "Harbour", "--yes"]);
    home.wait_until_gone();
}

#[test]
fn removing_the_login_entry_turns_it_off() {
    let home = Home::with_background();
    fs::remove_file(home.login_entry()).unwrap();
    home.wait_until_gone();
    assert_eq!(home.run(&["config", "background"]), "off\n");
}

#[test]
fn disabling_the_login_entry_turns_it_off() {
    let home = Home::with_background();
    let entry = fs::read_to_string(home.login_entry()).unwrap();
    fs::write(home.login_entry(), entry + "\nHidden=true\n").unwrap();
    wait_until(|| !home.is_locked("background.lock"));
    assert_eq!(home.run(&["config", "background"]), "off\n");
}

#[test]
fn the_settings_file_ends_it_and_keeps_it_off() {
    let home = Home::with_background();
    home.write("settings.toml", "background = false");
    home.wait_until_gone();
    assert_eq!(home.run(&["config", "background"]), "off\n");
    let refusal = String::from_utf8(home.try_run(&["config", "background", "on"]).stderr).unwrap();
    assert!(refusal.contains("Your IT department doesn't allow"), "{refusal}");
    assert!(!home.has_login_entry());
}

#[test]
fn a_damaged_settings_file_stops_it_until_it_is_corrected() {
    let home = Home::with_background();
    home.write("settings.toml", "\nbackground = maybe");
    wait_until(|| !home.is_locked("serve.lock"));
    assert_eq!(home.run(&["config", "background"]), "off\n");
    let doctor = String::from_utf8(home.try_run(&["doctor"]).stdout).unwrap();
    assert_eq!(doctor.matches("settings.toml (line 2").count(), 1, "{doctor}");
    home.write("settings.toml", "background = true");
    wait_until(|| home.is_locked("serve.lock"));
    assert!(home.has_login_entry());
    assert_eq!(home.run(&["config", "background"]), "on\n");
}
