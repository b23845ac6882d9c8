//! The way to sync belongs to the organisation: an owner sets it, and every device follows with its
//! user's consent.

use std::fs;

use muster_sync::format::{address::NetworkMode, ticket::Ticket};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::devices::Device;

struct Team {
    temp_dir: TempDir,
    ana: Device,
    ben: Device,
}

impl Team {
    /// Creates Ana's organisation, which Ben hasn't joined yet.
    fn new() -> Self {
        let temp_dir = tempfile::tempdir().unwrap();
        let [ana, ben] = ["ana", "ben"].map(|it| Device::new(temp_dir.path().join(it)));
        let team = Self { temp_dir, ana, ben };
        fs::write(team.path("code"), team.ana.create_org("Harbour", "Ana")).unwrap();
        team
    }

    fn with_ben() -> Self {
        let team = Self::new();
        let ticket = team.ana.invite(&["Ben"]);
        let _online = team.ana.serve();
        team.ben.run_online(&["join", &ticket, "--me", "Ben"]);
        team
    }

    fn path(&self, name: &str) -> String {
        self.temp_dir.path().join(name).to_str().unwrap().to_owned()
    }

    fn folder(&self, name: &str) -> String {
        fs::create_dir_all(self.path(name)).unwrap();
        self.path(name)
    }
}

fn mode(device: &Device) -> Value {
    device.json(&["config"])["sync"].clone()
}

fn is_asked(device: &Device, about: &str) -> bool {
    device.run(&["config"]).err.lines().any(|it| it.starts_with("Your team") && it.contains(about))
}

#[test]
fn the_first_invitation_needs_one_consent_and_then_names_the_public_relays() {
    let team = Team::new();
    let refused = team.ana.run(&["invite", "Ben", "--out=-"]);
    assert!(refused.code == 3 && refused.err.contains("public relay"), "{refused:?}");
    assert_eq!(mode(&team.ana), "off");
    assert_eq!(team.ana.json(&["member", "list"])["invited"], json!([]));
    for args in [
        &["--offline", "invite", "Ben", "--out=-", "--yes"][..],
        &["--offline", "invite", "Ben", "--out=-"],
    ] {
        let ticket: Ticket = team.ana.ok(args).trim().parse().unwrap();
        assert_eq!(ticket.required_mode(), NetworkMode::Public);
    }
    assert_eq!(mode(&team.ana), "public");

    // If the harness didn't forbid the public relays, this proxy on a closed port would be tried.
    team.ana.ok(&["config", "proxy", "127.0.0.1:1"]);
    assert!(!team.ana.run(&["doctor"]).out.contains("relay, "));

    team.ana.ok(&["config", "sync", "lan"]);
    team.ana.ok(&["--offline", "invite", "Ben", "--out=-", "--yes"]);
    assert_eq!(mode(&team.ana), "lan", "--yes overrules no decision");
}

#[test]
fn a_member_follows_the_owner_and_is_asked_once_for_each_relay() {
    let Team { ana, ben, .. } = &Team::with_ben();
    let refused = ben.run(&["config", "sync", "lan"]);
    assert!(refused.code == 1 && refused.err.contains("owners can change"), "{refused:?}");
    let set = |args: &[&str]| {
        ana.ok(&[&["config", "sync"], args].concat());
        ben.sync_with(ana);
    };
    set(&["public", "--yes"]);
    assert!(mode(ben) == "lan" && is_asked(ben, "public relay"));
    ben.ok(&["config", "relay", "public"]);
    assert_eq!(mode(ben), "public");
    set(&["lan"]);
    assert_eq!(mode(ben), "lan");
    set(&["public", "--yes"]);
    assert!(mode(ben) == "public" && !is_asked(ben, "relay"));

    set(&["https://127.0.0.1:1"]);
    assert!(mode(ben) == "public" && is_asked(ben, "https://127.0.0.1:1"));
    for command in ["status", "questions"] {
        let said = ben.run(&["--offline", command]).err;
        assert!(said.contains("`muster config relay https://127.0.0.1:1`"), "{command}: {said}");
    }
    assert_eq!(ben.run(&["config", "relay", "public"]).code, 3, "it has changed since");
    assert!(is_asked(ben, "https://127.0.0.1:1"));
    ben.ok(&["config", "relay", "none"]);
    assert!(mode(ben) == "lan" && !is_asked(ben, "relay"));
    ben.ok(&["config", "relay", "https://127.0.0.1:1"]);
    assert_eq!(mode(ben), "https://127.0.0.1:1");
}

#[test]
fn a_relay_is_set_and_agreed_to_while_another_muster_runs_the_network() {
    let Team { ana, ben, .. } = &Team::with_ben();
    let online = ana.serve();
    ana.ok(&["config", "sync", "https://127.0.0.1:1"]);
    ben.sync_to(&online);
    let _online = ben.serve();
    ben.ok(&["config", "relay", "https://127.0.0.1:1"]);
    assert_eq!(mode(ben), "https://127.0.0.1:1");
}

#[test]
fn those_at_the_old_relay_are_named_and_an_email_brings_them_the_new_one() {
    let team = Team::with_ben();
    let Team { ana, ben, .. } = &team;
    // Her `serve` was killed, perhaps before it had stored that she has met him.
    ana.sync_with(ben);
    let notes = || ana.ok(&["--offline", "status"]);
    let old_relay = |device: &Device| device.json(&["--offline", "config"])["old-relay"].clone();
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H1", "--open", "--assign", "me=all"]);
    ana.ok(&["config", "sync", "public", "--yes"]);
    ana.invite(&["Cleo", "--dimensions", "staffing"]);
    assert!(!notes().contains("relay"));

    ana.ok(&["--offline", "config", "sync", "https://127.0.0.1:1"]);
    assert!(notes().contains("Ben hasn't moved") && notes().contains("invitation for Cleo"));
    ana.invite(&["Cleo", "--dimensions", "staffing"]);
    assert!(!notes().contains("invitation for Cleo"));

    let written = ana.json(&["--offline", "ask", "--new-relay", "--out", &team.folder("emails")]);
    ben.ok(&["--offline", "import", written["files"][0]["file"].as_str().unwrap()]);
    assert!(is_asked(ben, "https://127.0.0.1:1"));
    assert_eq!(old_relay(ben), "public");

    assert_eq!(ben.run(&["--offline", "config", "old-relay", "none"]).code, 1);
    let asked = ana.run(&["--offline", "config", "old-relay", "none"]);
    assert!(asked.code == 3 && asked.err.contains("Ben hasn't moved"), "{asked:?}");
    ana.ok(&["--offline", "config", "old-relay", "none", "--yes"]);
    assert!(notes().contains("Ben hasn't moved"), "he is cut off now");
    ben.sync_with(ana);
    assert_eq!(old_relay(ben), "none");
    assert!(notes().contains("Ben hasn't moved"), "he has been asked, but hasn't agreed");
}

#[test]
fn those_without_a_new_token_are_named_until_they_report_it() {
    let team = Team::with_ben();
    let Team { ana, ben, .. } = &team;
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H1", "--open", "--assign", "me=all"]);
    let enter = |token: &str| {
        let command = ["--offline", "config", "sync", "https://127.0.0.1:1", "--token", "-"];
        let output = ana.run_with_input(token, &command);
        assert_eq!(output.code, 0, "{output:?}");
        output.out + &output.err
    };
    enter("first");
    ana.sync_with(ben);
    ana.invite(&["Cleo", "--dimensions", "staffing"]);
    let said = enter("second");
    assert!(said.contains("Ben doesn't have the relay's new token"), "{said}");
    assert!(said.contains("Invite Cleo again") && !said.contains("old relay"), "{said}");

    let written = ana.json(&["--offline", "ask", "--new-relay", "--out", &team.folder("emails")]);
    ben.ok(&["--offline", "import", written["files"][0]["file"].as_str().unwrap()]);
    assert_eq!(ben.snapshot().sync.switches.direct, ana.snapshot().sync.switches.direct);
    ana.sync_with(ben);
    assert!(!ana.ok(&["--offline", "status"]).contains("Ben doesn't have"));
}

#[test]
fn a_member_is_asked_for_the_folder_and_leaves_it_when_it_is_turned_off() {
    let team = Team::with_ben();
    let ana = &team.ana;
    let ben = &team.ben;
    let folder = team.folder("Team Drive");
    let has_folder = |it: &Device| it.json(&["folder", "list"])["folders"] != json!([]);
    ana.ok(&["folder", "add", &folder]);
    ben.sync_with(ana);
    assert!(is_asked(ben, "“Team Drive”"));
    ben.ok(&["folder", "add", &folder]);
    assert!(!is_asked(ben, "folder"));
    assert_eq!(ben.run(&["folder", "remove", &folder, "--for-all"]).code, 1);

    ana.ok(&["folder", "remove", &folder, "--for-all"]);
    assert!(!is_asked(ben, "folder") && !has_folder(ben) && !has_folder(ana));
    ben.ok(&["folder", "add", &folder]);
    assert!(has_folder(ben), "it may bring the news that the switch is on again");
}

#[test]
fn a_restored_device_knows_both_switches() {
    let team = Team::new();
    team.ana.ok(&["config", "sync", "public", "--yes"]);
    team.ana.ok(&["folder", "add", &team.folder("Team Drive")]);
    team.ana.ok(&["folder", "add", &team.folder("backup"), "--backup"]);
    let laptop = Device::new(team.path("laptop"));
    let restored = laptop.run(&[
        "--offline",
        "restore",
        &team.path("backup"),
        "--me",
        "Ana",
        "--code",
        &team.path("code"),
    ]);
    assert!(
        restored.err.contains("“Team Drive”") && restored.err.contains("public relay"),
        "{restored:?}"
    );
    assert!(
        !laptop.run(&["export", &team.path("all.bundle")]).err.contains("Your team"),
        "it asks once"
    );
    laptop.ok(&["config", "relay", "public"]);
    assert_eq!(mode(&laptop), "public");
}

#[test]
fn a_command_searches_the_network_only_for_devices_that_lack_the_folder() {
    let team = Team::with_ben();
    let ana = &team.ana;
    let ben = &team.ben;
    let folder = team.folder("Team Drive");
    let meets_ana = || {
        let online = ana.serve();
        ben.sync_to(&online);
        let command = ["--bind", "127.0.0.1", "-v", "member", "list"];
        ben.run_with_variables(&[("MUSTER_SYNC", "")], &command).err.contains("Ana is here")
    };
    ben.ok(&["folder", "add", &folder]);
    assert!(meets_ana());
    ana.ok(&["folder", "add", &folder]);
    assert!(!meets_ana());
}

#[test]
fn the_settings_file_suggests_a_relay_names_the_download_and_forbids_other_relays() {
    let team = Team::new();
    let file = team.path("settings.toml");
    let settings = "relays = ['127.0.0.1']\nsuggested-relay = 'http://127.0.0.1:1'\ndownload = 'https://it.example/muster'";
    fs::write(&file, settings).unwrap();
    let run = |device: &Device, args: &[&str]| {
        let output = device.run_with_variables(&[("MUSTER_SETTINGS", &file)], args);
        (output.code, output.out + &output.err)
    };
    let (code, question) = run(&team.ana, &["invite", "Ben", "--out=-"]);
    assert!(code == 3 && question.contains("relay http://127.0.0.1:1"), "it replaces no consent");
    let ticket = team.path("ben.muster-ticket");
    run(&team.ana, &["--offline", "invite", "Ben", "--out", &ticket, "--yes"]);
    assert_eq!(mode(&team.ana), "http://127.0.0.1:1");
    assert!(fs::read_to_string(&ticket).unwrap().contains("here: https://it.example/muster\n"));
    for other in ["public", "https://localhost:1"] {
        let (code, refusal) = run(&team.ana, &["config", "sync", other, "--yes"]);
        assert!(code == 1 && refusal.contains("IT department doesn't allow"), "{refusal}");
    }

    fs::write(&file, "relays = []").unwrap();
    let (_, joined) = run(&team.ben, &["join", &ticket]);
    assert!(joined.contains("IT department doesn't allow this relay"), "{joined}");
    assert!(joined.contains("muster export"), "{joined}");
    assert!(!run(&team.ben, &["doctor"]).1.contains("relay, connection"), "it isn't even tried");
}
