//! Retention: an assessment is exported, then deleted on every device.

use std::{fs, path::Path};

use serde_json::json;

use crate::{
    devices::{Team, read_files},
    evidence::{attach, stored_files},
};

#[test]
fn a_finished_assessment_is_exported_and_deleted_on_every_device() {
    let team = Team::new(&[]);
    let folder = team.ana.dir.join("kept");
    let export_options = ["--export", folder.to_str().unwrap(), "--yes"];
    attach(&team.ben, "minutes.pdf", &vec![7; 30_000]);
    team.ben.ok(&["submit"]);
    team.ben.sync_with(&team.ana);
    team.cleo.sync_with(&team.ana);
    assert_eq!((stored_files(&team.ana).len(), stored_files(&team.ben).len()), (1, 1));

    // An open assessment can't be deleted, and only an owner can delete one, after a confirmation.
    let destroy = ["assessment", "destroy"];
    let output = team.ana.run(&[&destroy[..], &export_options].concat());
    assert_eq!(output.code, 1, "{output:?}");
    assert!(output.err.contains("is not finished"), "{output:?}");
    team.ana.ok(&["review", "close", "--yes"]);
    team.ben.sync_with(&team.ana);
    let output = team.ben.run(&[&destroy[..], &["--without-export", "--yes"]].concat());
    assert!(output.code == 1 && output.err.contains("Only an owner can destroy"), "{output:?}");
    assert_eq!(team.ana.run(&destroy).code, 2, "it asks for an export folder");
    let output = team.ana.run(&[&destroy[..], &export_options[..2]].concat());
    assert_eq!(output.code, 3, "{output:?}");
    assert!(!folder.exists());
    let result = team.ana.json(&["result"]);

    check_failed_exports(&team, &result);
    // Files that earlier processes left beside the log are deleted too.
    let leftover_files = [&team.ana, &team.ben].map(|it| {
        let names =
            ["draft.new-1", "log.sqlite.damaged-1", "log.sqlite.damaged-1-wal", "log.sqlite.new-1"];
        names.map(|name| it.log().with_file_name(name))
    });
    leftover_files.as_flattened().iter().for_each(|it| fs::write(it, "what was said").unwrap());
    let output = team.ana.json(&[&destroy[..], &export_options].concat());
    assert_eq!(output["files"], json!(3), "{output}");
    let mut written: Vec<_> = fs::read_dir(&folder).unwrap().map(|it| it.unwrap().path()).collect();
    written.sort();
    let is_report = |it: &&std::path::PathBuf| it.extension().is_some_and(|it| it == "json");
    let report = written.iter().find(is_report).unwrap();
    let checked =
        team.ana.json(&["verify", report.to_str().unwrap(), "--from", &team.ana.issuer_code()]);
    assert_eq!(checked["fingerprint"], result["fingerprint"], "{checked}");
    // The names of the two reports begin with the number of the review. The third file is Ben's evidence.
    let is_of_review =
        |it: &std::path::PathBuf| it.file_name().unwrap().to_str().unwrap().starts_with("1-");
    let minutes = written.iter().find(|it| !is_of_review(it)).unwrap();
    assert_eq!(fs::read(minutes).unwrap(), vec![7; 30_000]);

    // Each device deletes the answers once its user confirms the order, and reports the deletion.
    team.ben.sync_with(&team.ana);
    team.cleo.sync_with(&team.ben);
    confirm_on_other_devices(&team);
    for device in [&team.ana, &team.ben, &team.cleo] {
        let listed = device.json(&["assessment", "list"]);
        assert_eq!(listed["assessments"], json!([]));
        assert_eq!(listed["destroyed"][0]["reviews"].as_array().unwrap().len(), 1, "{listed}");
        assert_eq!(stored_files(device).len(), 0);
        let output = device.run(&["result"]);
        assert_eq!(output.code, 1, "{output:?}");
        assert!(output.err.contains("destroyed"), "{output:?}");
        let verified = device.json(&["verify"]);
        assert_eq!(verified["report"]["problems"], json!([]), "{verified}");
    }
    assert!(
        leftover_files.as_flattened().iter().all(|it| !it.exists()),
        "copies of the data are left"
    );
    assert!(team.cleo.ok(&["history"]).contains("destroyed the content of"));
}

#[test]
fn mail_drafts_with_earlier_answers_are_destroyed_on_every_device() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["members", "add", "Dora", "--dimensions", "staffing"]);
    ana.ok(&["answer", "S1", "3", "--for", "Dora"]);
    ana.ok(&["review", "close", "--yes"]);
    ana.ok(&["review", "open", "2027 H1", "--open"]);
    ana.ok(&["members", "role", "Ben", "facilitator"]);
    ben.sync_with(ana);
    let has_answer = |folder: &Path| {
        let mut files = read_files(folder).into_iter();
        files.any(|(_, bytes)| String::from_utf8_lossy(&bytes).contains("Last time: 3"))
    };
    for device in [ana, ben] {
        device.ok(&["ask", "Dora"]);
        assert!(has_answer(&device.dir));
    }
    ana.ok(&["review", "close", "--yes"]);
    ana.ok(&["assessment", "destroy", "--without-export", "--yes"]);
    ben.sync_with(ana);
    for device in [ana, ben] {
        assert!(!has_answer(&device.dir));
        assert!(!device.log().with_file_name("requests").exists());
    }
}

fn confirm_on_other_devices(team: &Team) {
    assert_eq!(team.ben.run(&["erasure", "cancel", "--yes"]).code, 1, "he is no owner");
    assert_eq!((team.ben.run(&["erasure", "confirm"]).code, stored_files(&team.ben).len()), (3, 1));
    team.ben.ok(&["erasure", "confirm", "--yes"]);
    team.cleo.ok(&["erasure", "confirm", "--yes"]);
}

/// Checks that nothing is deleted if the export fails.
fn check_failed_exports(team: &Team, result: &serde_json::Value) {
    let destroy_into = |folder: &Path| {
        let folder = folder.to_str().unwrap().to_owned();
        team.ana.run(&["assessment", "destroy", "--export", &folder, "--yes"])
    };
    // The folder can't be created.
    let blocked = team.ana.dir.join("blocked");
    fs::write(&blocked, "a file").unwrap();
    assert_eq!(destroy_into(&blocked).code, 1);
    assert_eq!(team.ana.json(&["result"]), *result);
    // Ben's evidence is missing, so the export would be incomplete.
    let file = stored_files(&team.ana).remove(0);
    let aside = file.with_extension("aside");
    fs::rename(&file, &aside).unwrap();
    let output = destroy_into(&team.ana.dir.join("other"));
    assert!(output.code == 1 && output.err.contains("minutes.pdf"), "{output:?}");
    assert!(output.err.contains("Nothing was destroyed"), "{output:?}");
    assert_eq!(team.ana.json(&["result"]), *result);
    fs::rename(&aside, &file).unwrap();
}

#[test]
fn a_destruction_is_incomplete_while_a_folder_is_missing() {
    let (temp_dir, ana) = crate::devices::start_review(crate::devices::FRAMEWORK);
    let stick = temp_dir.path().join("stick");
    fs::create_dir(&stick).unwrap();
    ana.ok(&["folder", "add", "--backup", stick.to_str().unwrap()]);
    ana.ok(&["answer", "S1", "2"]);
    ana.ok(&["review", "finish", "--yes"]);
    fs::rename(&stick, stick.with_file_name("away")).unwrap();
    let output = ana.run(&["assessment", "destroy", "--without-export", "--yes"]);
    assert!(output.code == 4 && output.err.contains("The content is still in"), "{output:?}");
}

#[test]
fn a_code_that_is_made_while_content_is_hidden_comes_with_a_warning() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    ana.ok(&["members", "role", "Ben", "owner", "--yes"]);
    ana.ok(&["answer", "S1", "2", "--note", "No deputy"]);
    ana.ok(&["review", "finish", "--yes"]);
    ben.sync_with(ana);
    ana.ok(&["assessment", "destroy", "--without-export", "--yes"]);
    ben.sync_with(ana);
    let warns =
        || ben.run(&["workspace", "new-recovery-code"]).err.contains("new code doesn't open");
    assert!(warns());
    ben.ok(&["erasure", "cancel", "--yes"]);
    assert!(!warns());
}
