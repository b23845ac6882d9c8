//! Output of commands: they name the objects they change, show what a decision needs, and
//! distinguish sealed answers from missing ones. Errors name the cause and a remedy.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::devices::{Device, FRAMEWORK, Team, start_review};

/// Question S2.
const QUESTION: &str = "staffing.capacity";

/// Returns the device of a consultant who assesses two plants, each with an open review.
fn two_plants() -> (TempDir, Device) {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    for plant in ["Hamburg", "Munich"] {
        ana.create_assessment(FRAMEWORK, plant);
        ana.ok(&["review", "open", &format!("{plant} H2"), "--open", "--site", plant]);
    }
    (temp_dir, ana)
}

#[test]
fn with_two_assessments_every_change_needs_a_review_and_its_output_names_it() {
    let (_temp_dir, ana) = two_plants();
    for change in [
        &["answer", "S2", "3"][..],
        &["agree", "S2", "3", "--kind", "agreed"],
        &["review", "edit", "--target", "staffing=4"],
        &["action", "add", "Fill the rota"],
        &["send"],
        &["review", "end"],
        &["review", "finish"],
        &["review", "delete"],
        &["review", "edit", "--due", "2999-01-01"],
    ] {
        let output = ana.run(change);
        let names_both = output.err.contains("Hamburg H2") && output.err.contains("Munich H2");
        assert!(output.code == 2 && names_both, "{change:?}: {output:?}");
    }
    let in_hamburg = ["--review", "Hamburg H2"];
    let output = ana.run(&[&in_hamburg[..], &["answer", "S2", "3"]].concat());
    assert!(output.code == 0 && output.err.contains("In “Hamburg H2” of “Hamburg”:"), "{output:?}");
    let output = ana.run(&[&in_hamburg[..], &["action", "add", "Fill the rota"]].concat());
    assert!(output.code == 0 && output.err.contains("In “Hamburg”:"), "{output:?}");
}

#[test]
fn repeating_a_closing_or_removal_never_affects_another_object() {
    let (_temp_dir, ana) = two_plants();
    for review in ["Munich H2", "Hamburg H2"] {
        ana.ok(&["answer", "S2", "3", "--review", review]);
    }
    let close = ["review", "finish", "--yes"];
    let named = [&close[..], &["--review", "Munich H2"]].concat();
    assert!(ana.ok(&named).contains("“Munich H2” of “Munich” is signed and finished"));
    let again = ana.run(&named);
    assert!(again.code == 1 && again.err.contains("The review is finished"), "{again:?}");
    // Only one open review is left, so it needs no name. After that there is none to close.
    assert!(ana.ok(&close).contains("“Hamburg H2”"));
    assert_ne!(ana.run(&close).code, 0);
    assert_ne!(ana.run(&["review", "delete"]).code, 0, "a closed review is named");
    let reviews = ana.ok(&["review", "list"]);
    assert!(reviews.lines().next().unwrap().contains(" site "), "{reviews}");
    for plant in ["Hamburg", "Munich"] {
        assert!(reviews.contains(&format!("{plant}: The next review is due")), "{reviews}");
    }

    // The same holds for two reviews of one assessment.
    for title in ["2027 H1", "2027 H2"] {
        ana.ok(&["review", "open", title, "--open", "--site", "Hamburg"]);
    }
    let output = ana.run(&close);
    assert!(output.code == 2 && output.err.contains("Several reviews are open"), "{output:?}");

    // A repeated removal must not match another object whose name begins with the removed name.
    ana.ok(&["review", "open", "2027 H1 Altona", "--open", "--site", "Hamburg"]);
    for name in ["Gus", "Gus Meyer"] {
        ana.ok(&["member", "add", name, "--area", "management"]);
    }
    for command in [&["review", "delete", "2027 H1"][..], &["member", "remove", "Gus", "--yes"]] {
        let remove = [&["--offline"], command].concat();
        ana.ok(&remove);
        let again = ana.run(&remove);
        assert!(again.code == 1 && again.err.contains("was already removed"), "{again:?}");
    }
    let altona = ana.run(&["review", "delete", "Altona"]);
    assert!(altona.code == 2 && altona.err.contains("“2027 H1 Altona”?"), "{altona:?}");
}

#[test]
fn a_request_to_join_shows_the_name_and_the_verification_words() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    let output = ana.run(&[
        "--bind",
        "127.0.0.1",
        "invite",
        "Dora",
        "--dimensions",
        "leadership",
        "--out=-",
        "--role",
        "facilitator",
    ]);
    assert!(output.err.contains("compare six words"), "{output:?}");
    let dora = Device::new(ben.dir.with_file_name("dora"));
    let new_device_of_ben = Device::new(ben.dir.with_file_name("bens-new-device"));
    let reinvitation = ana.invite(&["Ben"]);
    let online = ana.serve();
    let words = [
        (&dora, output.out.trim(), &["--me", "Dora"][..]),
        (&new_device_of_ben, &reinvitation, &[]),
    ]
    .map(|(device, ticket, more)| {
        let args = [&["--bind", "127.0.0.1", "join", ticket, "--json"], more].concat();
        let output = device.run(&args);
        let output: Value = serde_json::from_str(&output.out).unwrap();
        output["verification_words"].as_str().unwrap().to_owned()
    });
    drop(online);
    let listed = ana.run(&["resolve"]).out;
    let requests = ana.json_undecided(&["resolve"])["waiting"].clone();
    for (name, words) in ["Dora", "Ben"].into_iter().zip(&words) {
        assert!(listed.contains(&format!("{name}: Asks to")), "{listed}");
        assert!(listed.contains(words), "{listed}");
        let request = requests.as_array().unwrap().iter().find(|it| it["name"] == name).unwrap();
        assert_eq!(request["words"], json!(words));
        let output = ana.run(&["member", "accept", name]);
        assert!(output.out.contains(&format!("{name} is in")), "{output:?}");
    }
}

#[test]
fn before_the_reveal_other_answers_are_hidden_from_members_who_still_have_to_answer() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    ben.ok(&["answer", QUESTION, "2", "--evidence", "walnut-biscuit"]);
    ben.ok(&["--offline", "send", "--yes"]);
    ana.sync_with(ben);
    let commands: [&[&str]; 4] = [
        &["result"],
        &["result", "--question", "S2"],
        &["result", "--explain"],
        &["discuss", "--all"],
    ];
    for command in commands {
        let output = ana.run(command);
        assert!(output.code == 3 && output.err.contains("--early"), "{command:?}: {output:?}");
        let early = ana.run(&[command, &["--early"]].concat());
        assert!(!early.err.contains("add --early"), "{command:?}: {early:?}");
    }
    assert!(ana.ok(&["finding", "list"]).contains("when collecting has ended"));
    assert_eq!(ana.run(&["discuss", QUESTION]).code, 3);
    assert!(ana.ok(&["discuss", QUESTION, "--early"]).contains("walnut-biscuit"));
}

#[test]
fn the_next_review_keeps_the_assignments_by_default() {
    let team = Team::new(&[]);
    let Team { ana, .. } = &team;
    ana.ok(&[
        "member",
        "edit",
        "Ben",
        "--dimensions",
        "leadership,processes,technology,measurement",
    ]);
    ana.ok(&["member", "remove", "Cleo", "--yes"]);
    ana.answer_and_finish();
    let output = ana.ok(&["review", "open", "2027 H1", "--open"]);
    assert!(output.contains("for 2 people"), "{output}");
    let assigned_nodes = |name| ana.dimensions_of(name).as_array().unwrap().len();
    assert_eq!(assigned_nodes("Ana"), assigned_nodes("Ben") + 1, "Ben lacks one dimension");
    ana.answer_and_finish();
    let output = ana.ok(&["review", "open", "2027 H2", "--open", "--assign", "none"]);
    assert!(output.contains("for 0 people"), "{output}");
    ana.ok(&["member", "edit", "Ben", "--dimensions", "All"]);
    let output = ana.run(&["member", "edit", "Ben", "--dimensions", "nowhere"]);
    assert!(output.err.contains("Available: all, "), "{output:?}");
}

#[test]
fn a_guest_has_neither_a_device_nor_an_invitation() {
    let (_temp_dir, ana) = two_plants();
    ana.ok(&["member", "add", "Eva Schmidt", "--dimensions", "ALL"]);
    assert_eq!(ana.json(&["member", "list"])["invited"], json!([]));
    let output = ana.run(&["member", "remove", "--device", "no such device"]);
    assert!(output.code == 2 && !output.err.contains("Eva"), "{output:?}");
}

#[test]
fn refusals_name_the_limit_and_a_remedy() {
    let (temp_dir, ana) = two_plants();
    let run = |args: &[&str]| ana.run(&[&["--review", "Hamburg H2"], args].concat());
    let long = "ä".repeat(20_000);
    let output = run(&["answer", "S2", "3", "--note", &long]);
    assert!(output.code == 1 && output.err.contains("longer than 32 KiB"), "{output:?}");
    let output = run(&["member", "edit", "me", "--name", "me"]);
    assert!(output.code == 1 && output.err.contains("refers to you"), "{output:?}");
    let renamed = ana.ok(&["member", "edit", "me", "--name", "Ana\u{200d}\u{202e}!"]);
    assert!(renamed.contains("\nAna! "), "invisible characters are removed: {renamed:?}");

    let file = temp_dir.path().join("minutes.txt");
    fs::write(&file, "quince-marmalade").unwrap();
    let add = ["answer", "S2", "--evidence", file.to_str().unwrap()];
    assert_eq!(run(&["answer", "S2", "3"]).code, 0);
    assert!(run(&add).out.contains("Saved here"));
    assert_eq!(run(&add).code, 0);
    let shown = run(&["answer", "S2"]).out;
    assert_eq!(shown.matches("Evidence: minutes.txt").count(), 1, "{shown}");
    let large = fs::File::create(&file).unwrap();
    large.set_len(26 << 20).unwrap();
    let output = run(&add);
    assert!(output.err.contains("is larger than 25 MiB"), "{output:?}");
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_reported_as_such() {
    let (_temp_dir, ana) = two_plants();
    let output = ana.run(&["--review", "Hamburg H2", "export", "/dev/full"]);
    assert!(output.code == 1 && output.err.contains("Free some space"), "{output:?}");
}

#[test]
fn the_json_of_a_framework_preview_names_its_format() {
    let (temp_dir, ana) = two_plants();
    let pack = temp_dir.path().join("five.yaml").display().to_string();
    ana.ok(&["framework", "export", "five-dimensions", &pack]);
    let found = ana.json(&["framework", "import", &pack, "--dry-run"]);
    assert_eq!((&found["format"], found["read_as"].is_string()), (&json!(1), true));
}

#[test]
fn the_status_of_a_review_begins_with_its_state() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    assert!(ana.ok(&["status"]).starts_with("Harbour · 2026 H1: open, due "));
}
