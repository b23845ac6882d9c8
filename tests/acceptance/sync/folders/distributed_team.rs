//! A team that is never online together holds two reviews through a shared folder. After joining,
//! no command is run only to move changes.
//!
//! `tests/system/folders.sh` plays the same story over real synchronisation programs. `MUSTER_FOLDERS`
//! then lists the copies of the folder, like `PATH`, and `MUSTER_CARRY` is a Bash command that
//! returns when they are equal.

use std::{cell::Cell, env, path::PathBuf, process::Command};

use serde_json::{Value, json};
use tempfile::TempDir;

use super::{member, shared_folder};
use crate::{
    collect::evidence::{attach, fetch_file},
    support::devices::{Device, FRAMEWORK},
};

const RESPONDENTS: [&str; 5] = ["Ben", "Cleo", "Dev", "Eli", "Fay"];
/// All devices. Neighbours in this list use different copies of the folder.
const DEVICES: [&str; 8] =
    ["Ana", "Ben", "Cleo", "Dev", "Eli", "Fay", "Ben's tablet", "Eli's new laptop"];
const MINUTES: &[u8] = b"minutes of the exercise";

struct Company {
    temp_dir: TempDir,
    copies: Vec<PathBuf>,
    /// Copy that the last command used.
    last_copy: Cell<usize>,
}

impl Company {
    fn new() -> Self {
        let temp_dir = tempfile::tempdir().unwrap();
        let copies = match env::var_os("MUSTER_FOLDERS") {
            Some(paths) => env::split_paths(&paths).collect(),
            None => vec![shared_folder(temp_dir.path()).into()],
        };
        Self { temp_dir, copies, last_copy: Cell::new(0) }
    }

    /// Switches to the device called `name`, whose copy of the folder has caught up by then.
    fn on(&self, name: &str) -> Device {
        let number = DEVICES.iter().position(|it| *it == name).unwrap();
        let copy = number % self.copies.len();
        if self.last_copy.replace(copy) != copy {
            let carry = env::var_os("MUSTER_CARRY").expect("several copies need MUSTER_CARRY");
            assert!(Command::new("bash").arg("-c").arg(carry).status().unwrap().success());
        }
        Device::new(self.temp_dir.path().join(name))
    }

    /// Returns the copy of the folder that the current device uses.
    fn folder(&self) -> &str {
        self.copies[self.last_copy.get()].to_str().unwrap()
    }

    /// Asks to join on the device `name`, and returns the verification words.
    fn ask_to_join(&self, name: &str, ticket: &str, options: &[&str]) -> String {
        let device = self.on(name);
        let join = ["join", ticket.trim(), "--folder", self.folder(), "--device", name];
        let asked = device.json(&[&join[..], options].concat());
        assert_eq!(asked["joined"], json!(false), "{asked}");
        asked["verification_words"].as_str().unwrap_or_default().to_owned()
    }

    /// Reveals, signs and closes the review. Returns the signed fingerprint, which all `devices`
    /// have to show.
    fn finish_review(&self, title: &str, devices: &[&str]) -> Value {
        // Without --yes, the reveal fails unless all submissions have arrived.
        self.on("Ana").ok(&["review", "end", "--yes"]);
        self.on("Ana").ok(&["review", "sign", "--ask", "me", "Ben"]);
        let signed = self.on("Ana").json(&["review", "finish", "--yes"])["fingerprint"].clone();
        assert!(signed.as_str().is_some_and(|it| !it.is_empty()), "{signed}");
        let sign_off = self.on("Ben").json(&["review", "sign"]);
        assert_eq!(sign_off["headline"], json!("Signed by 2 people"));
        for name in devices {
            let device = self.on(name);
            let result = device.json(&["result", "--review", title]);
            assert_eq!(
                (&result["fingerprint"], &result["sealed"]),
                (&signed, &json!(false)),
                "{name}"
            );
            assert_eq!(
                device.json(&["review", "sign", "--list", "--review", title]),
                sign_off,
                "{name}"
            );
        }
        signed
    }
}

#[test]
fn six_people_who_are_never_online_together_sign_two_reviews() {
    let company = Company::new();
    invite_everybody(&company);
    let first = hold_first_review(&company);
    remove_fay_and_replace_a_laptop(&company);

    company.on("Ana").ok(&["review", "open", "2026 H2"]);
    let devices = ["Ana", "Cleo", "Eli's new laptop", "Dev", "Ben's tablet", "Ben"];
    for name in &devices[..5] {
        company.on(name).ok(&["answer", "S2", "4"]);
        company.on(name).ok(&["send"]);
    }
    assert_ne!(company.finish_review("2026 H2", &devices), first);

    let laptop = company.on("Eli's new laptop");
    assert_eq!(laptop.json(&["result", "--review", "2026 H1"])["fingerprint"], first);
    assert_eq!(laptop.json(&["config"])["sync"], json!("off"));
    assert_eq!(laptop.json(&["verify"])["ok"], json!(true));
    assert_eq!(member(&company.on("Ana"), "Cleo")["has_current_key"], json!(true));
    for name in ["Fay", "Eli"] {
        let output = company.on(name).run(&["review", "list"]);
        assert_eq!(
            company.on(name).run(&["sync"]).code,
            1,
            "{name} is told that syncing has ended"
        );
        assert!(output.err.contains("this device was removed"), "{name}: {output:?}");
        assert!(
            output.out.contains("2026 H1") && !output.out.contains("2026 H2"),
            "{name}: {output:?}"
        );
    }
}

fn invite_everybody(company: &Company) {
    let ana = company.on("Ana");
    ana.create_org("Harbour", "Ana");
    ana.ok(&["folder", "add", company.folder()]);
    ana.create_assessment(FRAMEWORK, "Security");
    ana.ok(&["review", "open", "2026 H1", "--assign", "me=all"]);
    let tickets =
        RESPONDENTS.map(|it| ana.ok(&["invite", it, "--out=-", "--dimensions", "staffing"]));
    for (name, ticket) in RESPONDENTS.iter().zip(&tickets) {
        company.ask_to_join(name, ticket, &["--me", name]);
    }
    // Ana's next command lets them in, whatever it is.
    company.on("Ana").ok(&["answer", "S2", "3"]);
    company.on("Ana").ok(&["send"]);
    assert_eq!(company.on("Ana").json(&["config"])["sync"], json!("off"));
}

/// Returns the signed fingerprint.
fn hold_first_review(company: &Company) -> Value {
    let file = attach(&company.on("Ben"), "minutes.pdf", MINUTES);
    let ticket = company.on("Ben").ok(&["invite", "me", "--out=-"]);
    company.ask_to_join("Ben's tablet", &ticket, &[]);
    for (name, level) in RESPONDENTS.into_iter().zip(["1", "2", "3", "4", "5"]) {
        company.on(name).ok(&["answer", "S1", level]);
        company.on(name).ok(&["send"]);
    }
    let signed = company.finish_review("2026 H1", &DEVICES[..7]);
    assert_eq!(fetch_file(&company.on("Ben's tablet"), &file), MINUTES);
    signed
}

fn remove_fay_and_replace_a_laptop(company: &Company) {
    let ana = company.on("Ana");
    let removed = ana.run(&["member", "remove", "Fay", "--yes"]);
    assert!(removed.code == 0 && removed.err.contains("access to the folder"), "{removed:?}");
    assert!(!removed.err.contains("network"), "the folder was read, which is enough: {removed:?}");
    let listed = ana.ok(&["member"]);
    let unconfirmed = listed.lines().find(|it| it.contains("latest removal")).unwrap();
    assert!(unconfirmed.contains("Cleo") && !unconfirmed.contains("Fay"), "{listed}");

    let ticket = ana.ok(&["invite", "--out=-", "Eli"]);
    let words = company.ask_to_join("Eli's new laptop", &ticket, &[]);
    // Only an owner lets a device in for an existing member.
    company.on("Dev").ok(&["review", "list"]);
    let waiting = company.on("Eli's new laptop").run(&["status"]);
    assert!(waiting.code == 1 && waiting.err.contains(&words), "{waiting:?}");
    let ana = company.on("Ana");
    assert_eq!(ana.json_undecided(&["resolve"])["waiting"][0]["words"], json!(words));
    let old_laptop = ana.laptop_id("Eli");
    ana.ok(&["member", "accept", "Eli"]);
    ana.ok(&["member", "remove", "--device", &old_laptop, "--yes"]);
}
