//! Errors at the start of a command: no display, no writable folder, a second instance, unknown
//! arguments. Each prints one sentence, returns the documented exit code and changes nothing.

use std::{fmt::Write as _, fs};

use expect_test::{Expect, expect};
use serde_json::json;

use crate::support::devices::{Device, Team};

const LOOPBACK_ONLY: [&str; 2] = ["--bind", "127.0.0.1"];

fn device(temp_dir: &tempfile::TempDir) -> Device {
    Device::new(temp_dir.path().join("ana"))
}

/// Checks that each command fails with one sentence and at most one remedy. `expected` lists the
/// exit codes and sentences.
fn check_errors(device: &Device, commands: &[&[&str]], expected: &Expect) {
    let mut text = String::new();
    let folder = device.dir.parent().unwrap().to_str().unwrap();
    for args in commands {
        let output = device.run(args);
        assert_eq!(output.out, "", "{args:?}");
        let mut lines = output.err.lines();
        let headline = lines.next().unwrap_or_default();
        let remedy = lines.next();
        assert!(headline.starts_with("muster: ") || output.code == 2, "{args:?}: {output:?}");
        assert!(headline.starts_with("error: ") || lines.next().is_none(), "{args:?}: {output:?}");
        assert!(remedy.is_none_or(|it| it.is_empty() || it.ends_with('.')), "{args:?}: {output:?}");
        let headline = headline.replace(folder, "PLACE");
        writeln!(text, "{} {headline}", output.code).unwrap();
    }
    expected.assert_eq(&text);
}

#[test]
fn without_a_display_the_error_says_what_to_do() {
    let temp_dir = tempfile::tempdir().unwrap();
    let output = device(&temp_dir).run(&[]);
    assert_eq!((output.code, output.out.as_str()), (1, ""));
    expect![[r"
        muster: No window can be opened here: neither DISPLAY nor WAYLAND_DISPLAY is set.
        Start Muster on a desktop, or use the command line: `muster --help` shows the first steps.
    "]]
    .assert_eq(&output.err);
}

#[test]
fn doctor_checks_the_computer_and_says_what_to_do() {
    let temp_dir = tempfile::tempdir().unwrap();
    let report = device(&temp_dir).json(&["doctor"]);
    assert_eq!(report["ok"], true, "nothing of this is an error: {report}");
    let findings = report["findings"].as_array().unwrap();
    let finding = |what: &str| findings.iter().find(|it| it["subject"] == what).unwrap();
    let remedy = finding("display")["remedy"].as_str().unwrap();
    assert!(remedy.contains("muster --help"), "{remedy}");
    for what in ["fonts", "keychain", "network"] {
        assert_ne!(finding(what)["text"], "", "{what}");
    }
}

#[test]
fn an_unwritable_folder_is_named() {
    let temp_dir = tempfile::tempdir().unwrap();
    let file = Device::new(temp_dir.path().join("file"));
    fs::write(&file.dir, "a file stands where the folder should be").unwrap();
    check_errors(
        &file,
        &[&["init", "Harbour", "--me", "Ana"], &["org", "list"], &["result"]],
        &expect![[r"
            1 muster: The folder PLACE/file can't be used: not a directory.
            1 muster: The folder PLACE/file can't be used: not a directory.
            1 muster: The folder PLACE/file can't be used: not a directory.
        "]],
    );
    let doctor = file.run(&["doctor"]);
    assert_eq!(doctor.code, 1);
    assert!(doctor.out.contains("can't be written"), "{doctor:?}");
    assert!(doctor.out.contains("choose another folder with --data-dir"), "{doctor:?}");
    assert_eq!(fs::read_to_string(&file.dir).unwrap(), "a file stands where the folder should be");
}

#[test]
fn a_command_that_cannot_start_creates_no_files() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = device(&temp_dir);
    check_errors(
        &ana,
        &[
            &["result"],
            &["init", "", "--me", "Ana"],
            &["init", "Harbour", "--me", "a\nb"],
            &["join", "hello", "--me", "Ben"],
            &["join", "muster3abc", "--me", "Ben"],
            &["join", "muster6abc", "--me", "Ben"],
        ],
        &expect![[r"
            1 muster: There is no organisation here yet.
            1 muster: An organisation needs a name of 1 to 200 printable characters.
            1 muster: A member needs a name of 1 to 200 printable characters.
            1 muster: This is not an invitation; an invitation code begins with “muster”.
            1 muster: The invitation is incomplete or mistyped.
            1 muster: This invitation is from a newer version of Muster, so update Muster to open it.
        "]],
    );
    assert!(!ana.dir.join("workspaces").exists(), "nothing was begun");
    let taken = temp_dir.path().join("taken");
    fs::write(&taken, "mine").unwrap();
    let taken = taken.to_str().unwrap();
    let create = ["init", "Harbour", "--me", "Ana"];
    for wrong in [["--framework", "no.such"], ["--review", " "]] {
        assert_ne!(ana.run(&[&create[..], &wrong].concat()).code, 0);
        assert!(!ana.dir.join("workspaces").exists(), "{wrong:?}");
    }
    ana.ok(&create);
    let output = ana.run(
        &[&LOOPBACK_ONLY[..], &["invite", "Ben", "--area", "management", "--out", taken]].concat(),
    );
    assert!(output.code == 1 && output.err.contains("already exists"), "{output:?}");
    assert_eq!(ana.json(&["member", "list"])["invited"], json!([]), "nobody was invited");
    assert_eq!(fs::read_to_string(taken).unwrap(), "mine");
}

/// A device in the middle of a review that opened a moment ago.
fn device_in_review(temp_dir: &tempfile::TempDir) -> Device {
    let ana = device(temp_dir);
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "Ana=all"]);
    ana.ok(&["answer", "staffing.capacity", "2"]);
    ana
}

#[test]
fn invalid_arguments_for_a_review_change_nothing() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = device_in_review(&temp_dir);
    let before = ana.json(&["verify"]);
    let sheet = temp_dir.path().join("sheet.csv");
    fs::write(&sheet, "something else").unwrap();
    check_errors(
        &ana,
        &[
            &["answer", "staffing.capacity", "9"],
            &["answer", "no.such", "2"],
            &["answer", "staffing.capacity", "2", "--basis", "tested"],
            &["answer", "staffing.capacity", "--na", " "],
            &["review", "open", "--framework", "no.such"],
            &["review", "open", "X", "--open", "--assign", "Zoe=all"],
            &["invite", "--withdraw", "zzz"],
            &["sync", "--to", "nonsense"],
            &["--offline", "sync"],
            &["--org", "Other", "result"],
            &["--review", "2025", "result"],
            &["import", "no such file"],
            &["export", sheet.to_str().unwrap()],
            &["org", "delete", "Harbour"],
            &["frobnicate"],
            &["--bind", "10.0.0.1", "sync"],
        ],
        &expect![[r"
            2 muster: “S2” has no level “9”.
            2 muster: There is no question “no.such”.
            2 muster: When was it tested?
            1 muster: Question “staffing.capacity”: “not applicable” needs a reason.
            2 muster: There is no framework “no.such”.
            2 muster: There is no member “Zoe”.
            2 muster: There is no unused invitation for “zzz”.
            2 muster: An address looks like ENDPOINT@IP:PORT, as `muster serve` prints it.
            1 muster: Syncing needs the network, and --offline switches it off.
            2 muster: There is no organisation “Other”.
            2 muster: There is no review “2025”.
            1 muster: no such file can't be read: no such file or directory.
            1 muster: PLACE/sheet.csv already exists.
            3 muster: “Harbour” would be permanently deleted from this device.
            2 muster: There is no command “frobnicate”.
            2 muster: Invalid value '10.0.0.1' for '--bind <127.0.0.1>': only 127.0.0.1 can be bound to; to use this network, omit --bind.
        "]],
    );
    assert_eq!(before, ana.json(&["verify"]), "nothing was written");
}

#[test]
fn a_sheet_with_problems_changes_nothing_and_all_are_listed_by_line() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = device_in_review(&temp_dir);
    let before = ana.json(&["verify"]);
    let sheet = temp_dir.path().join("sheet.csv");
    fs::write(&sheet, "question,level\nstaffing.skills,3\nstaffing.capacity,9\nno.such,1\n")
        .unwrap();
    let import = ana.run(&["import", sheet.to_str().unwrap()]);
    assert_eq!((import.code, import.out.as_str()), (1, ""));
    expect![[r"
        line 3, level: “staffing.capacity” has no level “9” (levels are 1 (Ad hoc), 2 (Partial), 3 (Defined), 4 (Managed), 5 (Optimizing))
        line 4, question: there is no question “no.such” in this framework (`muster questions` lists them)
        muster: The sheet has 2 problems; nothing was changed.
        Correct the lines named above, then import again.
    "]].assert_eq(&import.err);
    assert_eq!(before, ana.json(&["verify"]), "nothing was written");
}

#[test]
fn serve_waits_for_the_process_that_has_the_network() {
    use std::{
        io::{BufRead as _, BufReader},
        process::Stdio,
    };

    let Team { ana, .. } = &Team::new(&[]);
    let first = ana.serve();
    let mut command = ana.program(&["--bind", "127.0.0.1", "serve"]);
    let mut second = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(second.stderr.take().unwrap()).lines().map(Result::unwrap);
    let waiting = lines.next().unwrap_or_default();
    drop(first);
    let online = lines.next().unwrap_or_default();
    second.kill().unwrap();
    second.wait().unwrap();
    assert!(waiting.contains("takes over") && online.contains("is online"), "{waiting}\n{online}");
}

#[test]
fn a_second_process_can_edit_but_only_the_first_uses_the_network() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    // `online` is the first process. Each further command of Ana runs as a second process on the
    // same data directory.
    let online = ana.serve();
    assert!(ana.run_online(&["sync"]).contains("Another Muster is running here"));
    // Changes of the second process are sent by the first.
    ana.ok(&["answer", "staffing.capacity", "2"]);
    ben.sync_to(&online);
    assert_eq!(ben.review().lanes[&ben.member("Ana")].answers.len(), 1);
    // Changes that the first process receives are shown by the second.
    ben.ok(&["answer", "staffing.capacity", "4", "--note", "from afar"]);
    ben.sync_to(&online);
    assert!(ana.ok(&["discuss"]).contains("from afar"));
    assert_eq!(ana.json(&["verify"])["ok"], json!(true));
}

#[test]
fn a_used_or_revoked_ticket_is_refused() {
    let temp_dir = tempfile::tempdir().unwrap();
    let [ana, ben, cleo] = ["ana", "ben", "cleo"].map(|it| Device::new(temp_dir.path().join(it)));
    ana.create_org("Harbour", "Ana");
    let used = ana.invite(&["Ben"]);
    let revoked = ana.invite(&["Cleo"]);
    ana.ok(&["invite", "Cleo", "--withdraw"]);
    let online = ana.serve();

    ben.run_online(&["join", &used, "--me", "Ben"]);
    let join = |ticket| [&LOOPBACK_ONLY[..], &["join", ticket, "--me", "Cleo"]].concat();
    check_errors(
        &cleo,
        &[&join(&used), &join(&revoked)],
        &expect![[r"
        1 muster: Your request to join was not accepted: it was already used.
        1 muster: Your request to join was not accepted: the invitation was withdrawn.
    "]],
    );
    check_errors(
        &ben,
        &[&join(&used)],
        &expect![[r"
        1 muster: You are already a member of this organisation on this device.
    "]],
    );
    assert_eq!(ana.snapshot().workspace.members.len(), 2);
    drop(online);
}

#[cfg(unix)]
#[test]
fn a_terminated_server_closes_its_connections_and_loses_no_data() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    let mut online = ana.serve();
    let signalled =
        std::process::Command::new("kill").args(["-TERM", &online.id().to_string()]).status();
    assert!(signalled.unwrap().success());
    assert!(online.wait_until_end().success(), "it ends with exit code 0");
    assert_eq!(ana.json(&["verify"])["ok"], serde_json::json!(true));
}

#[test]
fn a_failure_is_json_too() {
    let temp_dir = tempfile::tempdir().unwrap();
    for args in [["result", "--json"], ["no-such-command", "--json"]] {
        let output = device(&temp_dir).run(&args);
        let printed: serde_json::Value = serde_json::from_str(&output.out).unwrap();
        assert!(output.err.contains(printed["error"]["headline"].as_str().unwrap()), "{output:?}");
    }
}
