//! The real background process and its login entry, in a home folder of the test. It syncs through a folder, without a network.

use std::{fs, path::PathBuf, process::Command, thread, time::Duration};

use muster_sync::store::FileLock;
use muster_system::background::turns::Turn;
use tempfile::TempDir;

struct Home(TempDir);

impl Home {
    fn with_background() -> Self {
        let home = Self(tempfile::tempdir().unwrap());
        fs::create_dir(home.0.path().join("shared")).unwrap();
        home.run(&["init", "Harbour", "--me", "Ana", "--short"]);
        home.run(&["folder", "add", "shared"]);
        assert!(!home.has_login_entry(), "no command starts it unasked");
        home.run(&["config", "background", "on"]);
        wait_until(|| home.is_locked("serve.lock"));
        assert!(home.has_login_entry());
        home
    }

    fn run(&self, args: &[&str]) -> String {
        let mut command = Command::new(env!("CARGO_BIN_EXE_muster"));
        command
            .env_clear()
            .env("HOME", self.0.path())
            .env("DBUS_SESSION_BUS_ADDRESS", "unix:path=/none");
        let output = command.current_dir(self.0.path()).args(args).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    fn data_dir(&self) -> PathBuf {
        self.0.path().join(".local/share/muster")
    }

    fn login_entry(&self) -> PathBuf {
        self.0.path().join(".config/autostart/Muster.desktop")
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
fn it_ends_a_month_after_the_last_use() {
    let home = Home::with_background();
    let last_use = muster_sync::node::clock::now().0 - 30 * 86_400_000;
    fs::write(home.data_dir().join("new"), last_use.to_string()).unwrap();
    fs::rename(home.data_dir().join("new"), home.data_dir().join("background")).unwrap();
    home.wait_until_gone();
    assert_eq!(home.run(&["config", "background"]), "off\n");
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
