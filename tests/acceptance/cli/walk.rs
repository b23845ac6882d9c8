//! The ten commands at the top of `docs/command-line.md` work as they are written.

use std::{fs, path::Path};

use muster_core::text::promise;

use crate::support::devices::Device;

const DOCUMENT: &str = include_str!("../../../docs/command-line.md");

/// Returns the arguments of a line of the document.
fn arguments(line: &str) -> Vec<&str> {
    let parts = line.split('#').next().unwrap().split('"').zip([false, true].into_iter().cycle());
    let words =
        parts.flat_map(
            |(part, is_quoted)| {
                if is_quoted { vec![part] } else { part.split_whitespace().collect() }
            },
        );
    words.skip(1).collect()
}

/// Runs a command in `folder` with automatic sync, on this computer only. It must succeed without a
/// warning.
fn run(device: &Device, folder: &Path, args: &[&str]) -> String {
    let mut program = device.program(&[&["--bind", "127.0.0.1"], args].concat());
    let output = program.current_dir(folder).env_remove("MUSTER_SYNC").output().unwrap();
    let mut remarks = String::from_utf8(output.stderr).unwrap();
    if args[0] == "answer" {
        // Before the first answer, Muster says who will read it.
        let promise =
            promise::for_user(&device.snapshot().workspace, &device.review(), None).unwrap();
        remarks = remarks.replace(&format!("{promise}\n"), "");
    }
    // Without a terminal, it only mentions the recovery code.
    let is_expected =
        |line: &str| line.starts_with("Next: ") || line.starts_with("Your recovery code");
    assert!(output.status.success() && remarks.lines().all(is_expected), "{args:?}: {remarks}");
    String::from_utf8(output.stdout).unwrap()
}

/// Returns the device's questions that have levels.
fn scored_questions(device: &Device) -> Vec<String> {
    let listed = device.json(&["questions"]);
    let scored =
        listed["questions"].as_array().unwrap().iter().filter(|it| it["levels"][0].is_object());
    scored.map(|it| it["reference"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn the_walk_ends_in_one_tier_on_both_computers_and_a_pdf() {
    let temp_dir = tempfile::tempdir().unwrap();
    let folder = temp_dir.path();
    let [ana, ben] = ["ana", "ben"].map(|it| Device::new(folder.join(it)));
    let walk = DOCUMENT.split("```").nth(1).unwrap().strip_prefix("sh\n").unwrap();
    assert_eq!(walk.lines().filter(|it| !it.is_empty()).count(), 10);
    let mut servers = Vec::new();
    for (device, paragraph) in [&ana, &ben, &ana].into_iter().zip(walk.split("\n\n")) {
        for args in paragraph.lines().map(arguments) {
            match args[..] {
                ["serve", "&"] => servers.push(device.serve()),
                // Without a terminal, it prints the next question.
                ["answer"] => {
                    for question in scored_questions(device) {
                        assert!(run(device, folder, &args).contains(&format!("{question}  ")));
                        run(device, folder, &["answer", &question, "3"]);
                    }
                }
                _ => drop(run(device, folder, &args)),
            }
        }
    }
    ben.sync_to(&servers[0]);
    let result = ana.ok(&["result"]);
    assert!(result.contains("Strategic"), "{result}");
    assert_eq!(ben.json(&["result"])["fingerprint"], ana.json(&["result"])["fingerprint"]);
    assert!(fs::read(folder.join("board.pdf")).unwrap().starts_with(b"%PDF"));
}
