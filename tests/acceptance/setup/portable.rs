//! Portable mode: with the file `muster-portable.txt` beside the program, everything is written
//! beside the program.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Command, Output},
};

use tempfile::TempDir;

use crate::support::devices::PROGRAM;

/// Program on a USB stick, and the home directory of the machine that the stick is plugged into.
struct Stick {
    /// Removes the folders when it is dropped.
    _temp_dir: TempDir,
    folder: PathBuf,
    home: PathBuf,
}

impl Stick {
    fn new() -> Self {
        // The folder is on the same file system as the program, so that a hard link can be used
        // instead of a copy.
        let parent = Path::new(PROGRAM).parent().unwrap();
        let temp_dir = tempfile::tempdir_in(parent).unwrap();
        let [folder, home] = ["stick", "home"].map(|it| temp_dir.path().join(it));
        fs::create_dir(&folder).unwrap();
        fs::create_dir(&home).unwrap();
        fs::hard_link(PROGRAM, folder.join("muster")).unwrap();
        Self { _temp_dir: temp_dir, folder, home }
    }

    fn run(&self, args: &[&str]) -> Output {
        let mut command = Command::new(self.folder.join("muster"));
        command.args(args).env_clear().env("HOME", &self.home).env("TMPDIR", &self.home);
        command.output().unwrap()
    }
}

fn is_empty(folder: &Path) -> bool {
    fs::read_dir(folder).unwrap().next().is_none()
}

#[test]
fn a_portable_program_leaves_nothing_on_the_machine() {
    let stick = Stick::new();
    fs::write(stick.folder.join("muster-portable.txt"), "").unwrap();
    let created = stick.run(&["init", "Harbour", "--me", "Ana"]);
    assert!(created.status.success(), "{created:?}");
    let protected = stick.run(&["org", "protect", "keychain"]);
    let message = String::from_utf8(protected.stderr).unwrap();
    assert!(message.contains("portable mode"), "{message}");
    let advice = String::from_utf8(created.stderr).unwrap();
    assert!(advice.contains("Set a passphrase with"), "{advice}");
    let listed = stick.run(&["org", "list"]);
    assert!(String::from_utf8(listed.stdout).unwrap().contains("Harbour"));
    assert!(is_empty(&stick.home), "something was written to the home directory");
    assert!(!is_empty(&stick.folder.join("muster-data")));
}

#[test]
fn a_portable_program_that_can_not_write_says_so_and_leaves_nothing_on_the_machine() {
    let stick = Stick::new();
    fs::write(stick.folder.join("muster-portable.txt"), "").unwrap();
    // Permissions don't stop an administrator, but a file in the place of the folder does.
    fs::write(stick.folder.join("muster-data"), "").unwrap();
    for args in [&["demo"][..], &["init", "Harbour", "--me", "Ana"]] {
        let message = String::from_utf8(stick.run(args).stderr).unwrap();
        assert!(message.contains("stick can't be written"), "{args:?}: {message}");
    }
    assert!(is_empty(&stick.home), "something was written to the home directory");
}

#[test]
fn a_missing_file_is_not_taken_for_a_command() {
    let message = String::from_utf8(Stick::new().run(&["ben.ticket"]).stderr).unwrap();
    assert_eq!(message, "muster: There is no file ben.ticket.\nSee `muster --help`.\n");
}

#[test]
fn without_the_marker_file_data_is_written_to_the_home_directory() {
    let stick = Stick::new();
    let created = stick.run(&["init", "Harbour", "--me", "Ana"]);
    assert!(created.status.success(), "{created:?}");
    assert!(!is_empty(&stick.home));
    assert!(!stick.folder.join("muster-data").exists());
}

#[test]
fn opening_a_file_without_a_display_suggests_the_matching_command() {
    let stick = Stick::new();
    fs::write(stick.home.join("for ben.ticket"), "").unwrap();
    let opened = stick.run(&[stick.home.join("for ben.ticket").to_str().unwrap()]);
    assert_eq!(opened.status.code(), Some(1));
    let message = String::from_utf8(opened.stderr).unwrap();
    assert!(
        message.contains("muster import '") && message.contains("for ben.ticket'`"),
        "{message}"
    );
}
