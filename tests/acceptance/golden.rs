//! The files that released versions wrote still open, with the same answers and the same
//! fingerprint. Those of 0.2.0, from before the formats were frozen, are refused.
//!
//! A failure here is a fault of the program: never make the data of a released version again. No
//! test depends on the day or the time zone.

mod edition;
mod findings;

use std::{collections::BTreeMap, fs, path::Path};

use muster_sync::format::ticket::Ticket;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::{
    devices::{Device, copy_folder, read_files},
    window_steps::comments,
};

const VERSIONS: &[&str] = &["0.3.0", "0.4.0", "0.5.0", "0.6.0"];

/// A copy of the golden data of one version.
struct Golden {
    folder: TempDir,
}

impl Golden {
    fn copy(version: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let original = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/golden").join(version);
        copy_folder(&original, folder.path());
        Self { folder }
    }

    fn all() -> impl Iterator<Item = Self> {
        VERSIONS.iter().copied().map(Self::copy)
    }

    fn path(&self, name: &str) -> String {
        self.folder.path().join(name).to_str().unwrap().to_owned()
    }

    fn text(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap().trim().to_owned()
    }

    fn ana(&self) -> Device {
        Device::new(self.path("data"))
    }

    fn new_device(&self) -> Device {
        Device::new(self.path("new"))
    }

    fn restore(&self, source: &str) -> Device {
        let device = self.new_device();
        let code = self.path("recovery-code.txt");
        offline(&device, &["restore", &self.path(source), "--me", "Ana", "--code", &code]);
        device
    }

    /// Checks the signature, the result, the answers, the comments and the attached file of the
    /// finished review.
    fn assert_first_review(&self, device: &Device) {
        let verified = offline(device, &["verify"]);
        assert_eq!(verified["ok"], true, "{verified}");
        self.assert_signed_result(device, &verified);

        let files = read_files(&self.ana().dir);
        let (file, _) = files.iter().find(|(_, bytes)| bytes.starts_with(b"MUSTERFILE")).unwrap();
        let id = file.file_name().unwrap().to_str().unwrap();
        assert_eq!(
            crate::collect::evidence::fetch_file(device, id).trim_ascii(),
            b"Minutes of a test."
        );
    }

    /// Checks all of the finished review but its file. `verified` is the output of `verify`.
    fn assert_signed_result(&self, device: &Device, verified: &Value) {
        assert_eq!(verified["report"]["signatures"], 2, "{verified}");
        assert_eq!(verified["warnings"], json!([]));

        let result = offline(device, &["result", "--review", "First"]);
        assert_eq!(result["fingerprint"], self.text("fingerprint.txt"));
        assert_eq!(result["tier_id"], "strategic");
        assert_eq!(
            answers(device, "First", "S1"),
            ["Ana level4 named in writing", "Ben level2 Zuständigkeit offen"]
        );
        assert_eq!(comments(device), ["Ana: Ask HR first.", "Ana: Who stands in?"]);
    }
}

fn offline(device: &Device, args: &[&str]) -> Value {
    device.json(&[&["--offline"], args].concat())
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().unwrap().iter()
}

fn finding_numbers(listed: &Value) -> BTreeMap<&str, u64> {
    items(&listed["findings"])
        .chain(listed["earlier_findings"].as_array().into_iter().flatten())
        .map(|it| (it["title"].as_str().unwrap(), it["number"].as_u64().unwrap()))
        .collect()
}

/// Returns name, option and note of each answer to `question` that counts, sorted.
fn answers(device: &Device, review: &str, question: &str) -> Vec<String> {
    let history = offline(device, &["discuss", "--review", review, question, "--early"]);
    let mut lines = Vec::new();
    for value in
        items(&history["answers"]).filter(|it| it["counts"] == true && it["is_agreed"] == false)
    {
        let parts = [&value["name"], &value["answer"]["value"]["option"], &value["answer"]["note"]];
        lines.push(parts.map(|it| it.as_str().unwrap()).join(" "));
    }
    lines.sort();
    lines
}

#[test]
fn the_data_folder_opens_with_its_plan_and_its_unsent_answer() {
    for golden in Golden::all() {
        let ana = golden.ana();
        golden.assert_first_review(&ana);
        assert_eq!(answers(&ana, "Second", "S2"), ["Ana level4 in no envelope yet"]);
        let action = &offline(&ana, &["action", "list"])["actions"][0];
        assert_eq!([&action["title"], &action["due"]], ["Name a deputy", "2026-06-30"]);
    }
}

#[test]
fn a_status_request_is_kept_and_its_reply_is_recognised() {
    for golden in Golden::all() {
        let ana = golden.ana();
        let action = &offline(&ana, &["action", "list"])["actions"][0];
        assert_eq!(action["asked"], "2026-01-15");
    }
    let golden = Golden::copy("0.5.0");
    let ana = golden.ana();
    let refusal = ana.run(&["--offline", "import", &golden.path("status.eml")]).err;
    assert!(refusal.contains("doesn't read status replies"), "{refusal}");
    assert!(!ana.action("Name a deputy").is_closed());
}

#[test]
fn the_shared_folder_restores_the_workspace() {
    for golden in Golden::all() {
        golden.assert_first_review(&golden.restore("folder"));
    }
}

#[test]
fn the_bundle_restores_the_workspace() {
    for (version, golden) in VERSIONS.iter().zip(Golden::all()) {
        let device = golden.restore("ben.muster-bundle");
        if ["0.3.0", "0.4.0"].contains(version) {
            golden.assert_first_review(&device);
        } else {
            // Since 0.5.0, a respondent such as Ben doesn't hold the files of others.
            let output = device.run(&["--offline", "verify", "--json"]).out;
            let verified: Value = serde_json::from_str(&output).unwrap();
            let missing = "the attached file “minutes.txt” is not on this device";
            assert_eq!(verified["problems"], json!([missing]));
            golden.assert_signed_result(&device, &verified);
        }
    }
}

#[test]
fn the_bundle_and_the_replies_bring_their_answers() {
    for golden in Golden::all() {
        let ana = golden.ana();
        offline(&ana, &["import", &golden.path("ben.muster-bundle")]);
        offline(&ana, &["import", &golden.path("reply.eml")]);
        assert_eq!(
            answers(&ana, "Second", "S1"),
            ["Ben level5 from the bundle", "Jana level3 from the mail"]
        );
    }
}

#[test]
fn the_ticket_is_read_and_its_request_is_admitted() {
    for golden in Golden::all() {
        let join = ["--offline", "join", &golden.path("dora.muster-ticket")];
        let refused = golden.new_device().run(&join);
        assert!(
            refused.code == 1
                && refused.err.contains("expired on 2")
                && refused.err.contains("January 2026"),
            "{refused:?}"
        );

        let ana = golden.ana();
        // An owner can still accept a request that was made in time.
        offline(&ana, &["member", "accept", &golden.path("dora.muster-request"), "--yes"]);
        let ticket: Ticket = golden.text("dora.muster-ticket").parse().unwrap();
        assert!(ticket.hosts[0].sockets[0].ip().is_loopback());
        assert_eq!(ana.snapshot().workspace.invites[&ticket.invite_id()].joined.len(), 1);
    }
}

#[test]
fn the_signed_report_verifies_without_a_workspace() {
    for golden in Golden::all() {
        let code = golden.text("issuer-code.txt");
        let checked = offline(
            &golden.new_device(),
            &["verify", &golden.path("report.json"), "--from", &code],
        );
        assert_eq!(checked["record"]["fingerprint"], golden.text("fingerprint.txt"));
        assert!(checked["author"].is_string(), "{checked}");
        assert_eq!(checked["record"]["sign_off"][0]["name"], "Ana");
        assert_eq!(checked["record"]["sign_off"][0]["is_current"], true);
    }
}

#[test]
fn the_check_the_finding_the_correction_and_the_erasure_are_kept() {
    for golden in Golden::all() {
        let ana = golden.ana();
        let report = ana.ok(&["--offline", "report", "-", "--review", "First", "--full"]);
        for words in ["The restore took an hour.", "Seen twice.", "A test had the wrong level."] {
            assert!(report.contains(words), "{words}: {report}");
        }
        let listed = offline(&ana, &["finding", "list", "--review", "First"]);
        let kept: Value = serde_json::from_str(&golden.text("findings.json")).unwrap();
        assert_eq!(finding_numbers(&listed), finding_numbers(&kept));
        assert_eq!(answers(&ana, "First", "S4"), ["Ana level3 ", "Former participant level3 "]);
    }
}

#[test]
fn the_backup_restores_the_workspace() {
    for golden in Golden::all() {
        golden.assert_first_review(&golden.restore("backup"));
    }
}

#[test]
fn a_successor_takes_over_with_the_file_of_the_handover() {
    for golden in Golden::all() {
        let hana = golden.new_device();
        let [file, code] =
            ["handover.muster-bundle", "handover-code.txt"].map(|it| golden.path(it));
        let restored =
            offline(&hana, &["restore", &file, "--code", &code, "--yes", "--me", "Hana"]);
        assert_eq!(restored["role"], "owner");
        golden.assert_first_review(&hana);
    }
}

#[test]
fn the_form_and_the_sitting_are_recorded() {
    for golden in Golden::all() {
        let ana = golden.ana();
        offline(&ana, &["import", &golden.path("form.csv")]);
        assert_eq!(answers(&ana, "Second", "M1"), ["Fay level2 "]);
        offline(&ana, &["member", "accept", &golden.path("emil.muster-request"), "--yes"]);
        assert_eq!(answers(&ana, "Second", "S5"), ["Emil level4 from the sitting"]);
    }
}

#[test]
fn the_pages_for_the_board_verify_without_a_workspace() {
    for golden in Golden::all() {
        let reader = golden.new_device();
        let code = golden.text("issuer-code.txt");
        let checked = offline(&reader, &["verify", &golden.path("board.pdf"), "--from", &code]);
        assert_eq!(checked["ok"], true);
    }
}

#[test]
fn older_data_is_refused_in_one_sentence_and_stays_as_it_was() {
    let old = Golden::copy("0.2.0");
    let all_files = || -> BTreeMap<_, _> {
        let files = read_files(old.folder.path()).into_iter();
        files
            .filter(|(path, _)| {
                !path.ends_with("diagnostics.log") && !path.ends_with("foreground.lock")
            })
            .collect()
    };
    let before = all_files();
    let ana = old.ana();
    let assert_refused = |args: &[&str], what: &str| {
        let output = ana.run(&[&["--offline"], args].concat());
        let reason = "is from an older version of Muster and can't be opened with this one";
        assert_eq!(
            (output.code, output.err),
            (1, format!("muster: {what} {reason}.\n")),
            "{args:?}"
        );
    };
    assert_refused(&["result"], "An organisation on this device");
    assert_refused(&["join", &old.path("dora.muster-ticket"), "--me", "Dora"], "This invitation");
    let code = old.path("recovery-code.txt");
    let bundle = old.path("ben.muster-bundle");
    for folder in ["data", "backup", "folder"] {
        assert_refused(&["restore", &old.path(folder), "--code", &code], "This folder");
    }
    assert_refused(&["restore", &bundle, "--code", &code], "This file");
    assert!(all_files() == before, "{:#?}", all_files().keys());

    // A new organisation beside the old one is the only one, and only `doctor` mentions the other.
    offline(&ana, &["init", "Harbour", "--me", "Ana"]);
    for command in [&["status"][..], &["org", "list"]] {
        let output = ana.run(&[&["--offline"], command].concat());
        assert!(output.code == 0 && !format!("{output:?}").contains("older version"), "{output:?}");
    }
    assert!(ana.run(&["--offline", "doctor"]).out.contains("older version"));
    assert_refused(&["import", &bundle], "This file");
    for request in ["dora.muster-request", "emil.muster-request"] {
        assert_refused(&["member", "accept", &old.path(request)], "This file");
    }
    offline(&ana, &["folder", "add", &old.path("folder")]);
    let mut after = all_files();
    // The id of the old workspace.
    after
        .retain(|path, _| before.contains_key(path) || path.to_str().unwrap().contains("d5bfedb5"));
    assert!(after == before, "{:#?}", after.keys());
}

#[test]
fn the_organisation_with_every_operation_is_restored() {
    for golden in Golden::all() {
        let olga = golden.new_device();
        let [file, code] =
            ["operations.muster-bundle", "operations-code.txt"].map(|it| golden.path(it));
        offline(&olga, &["restore", &file, "--code", &code, "--me", "Olga"]);
        assert_eq!(offline(&olga, &["verify"])["report"]["signatures"], 2);
    }
}

#[test]
fn a_signed_report_and_its_update_keep_their_checks_and_texts() {
    let golden = Golden::copy("0.6.0");
    let nora = golden.new_device();
    let [file, code] =
        ["engagement.muster-bundle", "engagement-code.txt"].map(|it| golden.path(it));
    offline(&nora, &["restore", &file, "--code", &code, "--me", "Nora"]);
    for (version, has_retest) in [("--signed-version", false), ("--update", true)] {
        let report = nora.ok(&["--offline", "report", "-", "--full", version, "1"]);
        for words in ["tape was blank", "log is complete", "sold in June", "days at the mill"] {
            assert!(report.contains(words), "{version}, {words}: {report}");
        }
        assert_eq!(report.contains("The new tape restores."), has_retest, "{report}");
    }
}

#[test]
fn the_routines_of_the_demo_keep_their_completions() {
    for golden in Golden::all() {
        let mara = golden.new_device();
        let [file, code] = ["demo.muster-bundle", "demo-code.txt"].map(|it| golden.path(it));
        offline(&mara, &["restore", &file, "--code", &code, "--me", "Mara Okonjo"]);
        let synced = mara.snapshot();
        let plan = synced.workspace.plans.values().next().unwrap();
        let completions = plan.routines().flat_map(|it| plan.completions(it.id));
        assert_eq!(completions.filter(|it| it.figure.is_some()).count(), 3);
    }
}

#[test]
fn every_finished_review_of_the_series_is_shown_as_it_was() {
    let golden = Golden::copy("0.3.0-series");
    for name in ["engagement", "ana", "ben", "cleo", "editions", "correction"] {
        let device = Device::new(golden.path(name));
        let recorded: Value = serde_json::from_str(&golden.text(&format!("{name}.json"))).unwrap();
        for review in items(&recorded).filter(|it| it["result"]["state"] == "closed") {
            let title = review["title"].as_str().unwrap();
            let show =
                |command: &[&str]| offline(&device, &[command, &["--review", title]].concat());
            let result = show(&["result"]);
            for key in ["tier_id", "fingerprint"] {
                assert_eq!(result[key], review["result"][key], "{name}, {title}");
            }
            // 0.3.0 rounded to the nearest tenth, and this version rounds down.
            let difference =
                tenths(&review["result"]["score"]) - tenths(&result["page"]["standing"]["score"]);
            assert!(matches!(difference, 0 | 1), "{name}, {title}");
            assert_eq!(
                column(&result["dimensions"], "score"),
                column(&review["result"]["dimensions"], "score")
            );
            let signatures = show(&["review", "sign", "--list"]);
            assert_eq!(
                column(&signatures["people"], "state"),
                column(&review["signatures"], "state")
            );
            // An imported review has no findings of its own.
            if items(&review["signatures"]).next().is_some() {
                let listed = show(&["finding", "list"]);
                let numbers = finding_numbers(&listed);
                for (finding, number) in finding_numbers(review) {
                    assert_eq!(numbers.get(finding), Some(&number), "{name}, {title}: {finding}");
                }
            }
        }
        let verified = offline(&device, &["verify"]);
        assert_eq!([&verified["warnings"], &verified["differences"]], [&json!([]); 2], "{name}");
    }
}

/// Returns 23 for “2.3 of 5”.
fn tenths(score: &Value) -> i32 {
    score.as_str().unwrap().get(..3).unwrap().replace('.', "").parse().unwrap()
}

fn column<'a>(rows: &'a Value, key: &str) -> Vec<&'a Value> {
    items(rows).map(|it| &it[key]).collect()
}

#[test]
fn a_team_updates_in_the_middle_of_a_review_and_finishes_it() {
    let golden = Golden::copy("0.3.0-series");
    let [ana, ben, cleo] = ["ana", "ben", "cleo"].map(|it| Device::new(golden.path(it)));
    let add_folder = |device| offline(device, &["folder", "add", &golden.path("folder")]);
    let status = || {
        offline(&ana, &["sync"]);
        ana.ok(&["--offline", "status"])
    };
    add_folder(&ana);
    assert!(status().contains("Ben and Cleo may need to update Muster"));
    add_folder(&cleo);
    offline(&cleo, &["send", "--yes"]);
    assert!(status().contains("Ben may need to update Muster"));
    offline(&ana, &["review", "end", "--yes"]);
    assert_eq!(answers(&ana, "Second", "S1"), ["Ana level3 ", "Ben level4 A deputy was named."]);
    assert_eq!(answers(&ana, "Second", "T1"), ["Ana level3 ", "Cleo level4 "]);
    offline(&ana, &["review", "finish", "--yes"]);
    add_folder(&ben);
    assert!(!status().contains("update Muster"));
    for device in [&ben, &cleo] {
        offline(device, &["sync"]);
        assert_eq!(
            offline(device, &["result"])["fingerprint"],
            offline(&ana, &["result"])["fingerprint"]
        );
        assert_eq!(offline(device, &["verify"])["report"]["signatures"], 3);
    }
}

#[test]
fn a_correction_is_finished_and_the_version_before_it_can_still_be_exported() {
    let golden = Golden::copy("0.3.0-series");
    let dana = Device::new(golden.path("correction"));
    let recorded: Value = serde_json::from_str(&golden.text("editions.json")).unwrap();
    let first = &recorded[1]["result"];
    let assert_first_version = || {
        let report = dana.ok(&["--offline", "report", "-", "--full", "--signed-version", "1"]);
        for key in ["fingerprint", "score"] {
            assert!(report.contains(first[key].as_str().unwrap()), "{key}: {report}");
        }
        assert!(
            report.contains("Version 1, signed on") && report.contains("signed by Dana"),
            "{report}"
        );
        assert!(!report.contains("nine hours"), "{report}");
    };
    assert_first_version();
    offline(&dana, &["review", "finish", "--yes"]);
    assert_first_version();
    assert!(dana.ok(&["--offline", "report", "-", "--full"]).contains("nine hours"));
    let second = dana.ok(&["--offline", "report", "-", "--full", "--signed-version", "2"]);
    assert!(second.contains("nine hours"), "{second}");
    let refused = dana.run(&["--offline", "report", "-", "--signed-version", "3"]);
    assert!(refused.err.contains("no signed version 3"), "{refused:?}");
}

#[test]
fn the_first_start_locks_the_older_program_out_but_waits_until_it_has_quit() {
    let golden = Golden::copy("0.3.0");
    let ana = golden.ana();
    let user_version = || fs::read(ana.log()).unwrap()[63];
    // Every program holds this lock while it has the log open.
    let older_program = fs::File::create(ana.log().with_extension("sqlite.guard")).unwrap();
    older_program.lock_shared().unwrap();
    let refused = ana.run(&["--offline", "status"]);
    assert!(refused.err.contains("older version of Muster is still running"), "{refused:?}");
    assert_eq!(user_version(), 7);
    older_program.unlock().unwrap();
    offline(&ana, &["status"]);
    assert_eq!(user_version(), 9);
}
