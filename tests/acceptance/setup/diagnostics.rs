//! The diagnostic log and the report for support record failures, and hold none of the user's data.

use std::fs;

use crate::support::devices::{Device, FRAMEWORK, start_review};

#[test]
fn a_log_of_the_whole_demo_contains_none_of_its_names_or_notes() {
    let temp_dir = tempfile::tempdir().unwrap();
    let user = Device::new(temp_dir.path().join("own"));
    let dir = temp_dir.path().join("example");
    let args = ["-v", "demo", "--json", "--dir", dir.to_str().unwrap()];
    let output = user.run_with_variables(&[("RUST_LOG", "debug")], &args);
    assert_eq!(output.code, 0, "{output:?}");
    assert!(output.err.contains("DEBUG") && output.err.contains("iroh"), "libraries logged too");
    assert!(!user.dir.exists());
    let demo: serde_json::Value = serde_json::from_str(&output.out).unwrap();
    let devices = demo["devices"].as_array().unwrap();
    let first = Device::new(devices[0]["data_dir"].as_str().unwrap());
    let log = fs::read_to_string(first.dir.join("diagnostics.log")).unwrap();
    assert!(log.contains("a workspace was opened") && log.contains("a round is over"), "{log}");

    // The demo takes long, so its other promises are checked here too.
    assert_eq!(devices.len(), 4);
    for device in devices {
        let device = Device::new(device["data_dir"].as_str().unwrap());
        assert_eq!(device.review().fingerprint, devices[0]["fingerprint"]);
        let result = device.json(&["result"]).to_string();
        let merged = "on paper. We could not warn the piers at night. An alerting service";
        assert!(result.contains(merged), "{result}");
    }

    let file = temp_dir.path().join("report.txt");
    first.run(&["doctor", "--report", file.to_str().unwrap()]);
    let report = fs::read_to_string(file).unwrap();
    assert!(report.contains(&log) && report.contains("data folder"), "{report}");

    let literals = include_str!("../../../app/demo/src/content.rs").split('"').skip(1).step_by(2);
    let lines = literals.flat_map(str::lines).map(|it| it.trim_matches([' ', '\\']));
    let mut private: Vec<&str> = lines.filter(|it| it.contains(' ')).collect();
    assert!(private.len() > 40 && private.contains(&"Security programme"), "{private:?}");
    private.extend(devices.iter().flat_map(|it| it["person"].as_str().unwrap().split(' ')));
    private.extend(["Saltmere", "127.0.0.1", "iroh", temp_dir.path().to_str().unwrap()]);
    private.push(demo["workspace"].as_str().unwrap());
    for text in private {
        assert!(!report.contains(text), "“{text}” is in {report}");
    }
}

#[test]
fn the_text_of_an_error_reaches_the_terminal_but_not_the_log() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    let quiet = ana.run(&["import", "Okafor.bundle"]);
    assert!(!quiet.err.contains("a command failed"), "{quiet:?}");
    let verbose = ana.run(&["-v", "import", "Okafor.bundle"]);
    let event = verbose.err.lines().find(|it| it.contains("a command failed")).unwrap();
    assert!(event.contains("Okafor"), "{event}");
    let log = fs::read_to_string(ana.dir.join("diagnostics.log")).unwrap();
    assert_eq!(log.matches("a command failed code=1").count(), 2, "{log}");
    assert!(!log.contains("Okafor"), "{log}");
}

#[test]
fn a_damaged_document_is_rebuilt_and_logged() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["answer", "S1", "2"]);
    ana.ok(&["review", "finish", "--yes"]);
    let result = ana.json(&["result"]);
    for entry in fs::read_dir(ana.log().with_file_name("documents")).unwrap() {
        fs::write(entry.unwrap().path(), "damaged").unwrap();
    }
    assert_eq!(ana.json(&["result"]), result);
    let log = fs::read_to_string(ana.dir.join("diagnostics.log")).unwrap();
    assert!(log.contains("a stored document is damaged"), "{log}");
}

#[cfg(unix)]
#[test]
fn a_pipe_in_place_of_a_document_is_not_read() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["answer", "S1", "2"]);
    ana.ok(&["review", "finish", "--yes"]);
    let result = ana.json(&["result"]);
    let entries = fs::read_dir(ana.log().with_file_name("documents")).unwrap();
    let paths: Vec<_> = entries.map(|it| it.unwrap().path()).collect();
    assert!(!paths.is_empty());
    for path in paths {
        fs::remove_file(&path).unwrap();
        assert!(std::process::Command::new("mkfifo").arg(&path).status().unwrap().success());
    }
    assert_eq!(ana.json(&["result"]), result);
}
