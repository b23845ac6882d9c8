//! A consultant with two clients, whose workspaces are in one data directory: the workspaces share
//! no data, and removing one removes all of its files.

use std::{
    fs,
    path::{Path, PathBuf},
};

use crate::support::devices::Device;

/// Occurs in everything that is entered for the first client, and nowhere else.
const NEEDLE: &str = "zwetschge";

/// A questionnaire of the client's own.
const QUESTIONS: &str = r#"
muster_pack: 1
id: zwetschge-questions
version: "1"
title: {en: Zwetschge questions}
languages: [en]
scales:
  levels:
    options:
      - {id: low, value: "1"}
      - {id: high, value: "2"}
nodes:
  - id: d
    kind: dimension
    text: {en: Zwetschge dimension}
    children: [{id: q, assessable: true, scale: levels, text: {en: Zwetschge question}}]
"#;

/// Creates the workspace of a client, and enters a text that begins with `prefix` into each field.
fn create_workspace(laptop: &Device, files: &Path, prefix: &str) {
    let prefixed = &|what: &str| format!("{prefix} {what}");
    let file = |name: &str, bytes: &[u8]| {
        let path = files.join(prefixed(name));
        fs::write(&path, bytes).unwrap();
        path.to_str().unwrap().to_owned()
    };
    // The client has the same name as its workspace.
    let client = prefixed("client");
    let create = ["init", &client, "--me", &prefixed("consultant")];
    laptop.ok(&[&create[..], &["--device", &prefixed("laptop")]].concat());
    let ok = |args: &[&str]| laptop.ok(&[&["--org", &client], args].concat());
    if client.starts_with(NEEDLE) {
        ok(&["framework", "import", &file("questions.yaml", QUESTIONS.as_bytes())]);
    }
    ok(&["review", "delete"]);
    ok(&["review", "open", &prefixed("review"), "--open", "--site", &prefixed("site")]);
    ok(&["answer", "L1", "2", "--note", &prefixed("note"), "--evidence", &prefixed("folder")]);
    ok(&["answer", "L1", "--evidence", &file("minutes.txt", prefixed("minutes").as_bytes())]);

    ok(&["agree", "L1", "3", "--kind", "agreed", "--reason", &prefixed("reason")]);
    ok(&["action", "add", &prefixed("action"), "--owner", &prefixed("owner")]);
    ok(&["review", "end", "--yes"]);
}

/// Adds the files below `folder` whose name or content contains [`NEEDLE`] to `found`.
fn find_needle(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_string_lossy().to_lowercase();
        if path.is_dir() {
            find_needle(&path, found);
        } else if name.contains(NEEDLE)
            || String::from_utf8_lossy(&fs::read(&path).unwrap()).to_lowercase().contains(NEEDLE)
        {
            found.push(path);
        }
    }
}

#[test]
fn data_of_a_client_never_appears_for_another_nor_outlives_its_workspace() {
    let temp_dir = tempfile::tempdir().unwrap();
    let laptop = Device::new(temp_dir.path().join("laptop"));
    let files = temp_dir.path().join("files");
    fs::create_dir(&files).unwrap();
    create_workspace(&laptop, &files, NEEDLE);
    create_workspace(&laptop, &files, "other");
    let output = laptop.run(&["member"]);
    assert_eq!(output.code, 2, "with two clients, it asks which: {output:?}");

    let commands: [&[&str]; 11] = [
        &["status"],
        &["member", "list"],
        &["review", "list"],
        &["framework", "list"],
        &["result", "--explain"],
        &["discuss", "--all"],
        &["result", "--explain"],
        &["action", "list"],
        &["discuss", "L1"],
        &["resolve"],
        &["export", "-"],
    ];
    for command in commands {
        for format in [&[][..], &["--json"]] {
            let args = [&["--org", "other client"], command, format].concat();
            let output = laptop.ok(&args).to_lowercase();
            assert!(!output.contains(NEEDLE), "{args:?}: {output}");
        }
    }
    for format in ["md", "csv", "json"] {
        let output = crate::result::reports::deliverables::export(
            &laptop,
            format,
            &["--org", "other client"],
        )
        .to_lowercase();
        assert!(output.contains("other") && !output.contains(NEEDLE), "{format}: {output}");
    }

    laptop.ok(&["org", "delete", &format!("{NEEDLE} client"), "--yes"]);
    let mut found = Vec::new();
    find_needle(&laptop.dir, &mut found);
    assert!(found.is_empty(), "{found:?}");
    assert!(laptop.ok(&["action", "list"]).contains("other action"));
}

#[test]
fn a_command_for_a_locked_workspace_never_uses_another() {
    let temp_dir = tempfile::tempdir().unwrap();
    let laptop = Device::new(temp_dir.path());
    for client in ["Harbour", "Orchard"] {
        laptop.create_org(client, "Ana");
    }
    let protect = ["--org", "Orchard", "org", "protect", "passphrase"];
    let output = laptop.run_with_input("seven quiet herons at noon\n", &protect);
    assert_eq!(output.code, 0, "{output:?}");

    let unnamed = laptop.run(&["member", "list"]);
    assert_eq!(unnamed.code, 2, "one is open and one is locked: {unnamed:?}");
    assert!(
        unnamed.err.contains("Harbour") && unnamed.err.contains("1 organisation is locked"),
        "{unnamed:?}"
    );
    for name in ["Orchard", "Harb"] {
        let output = laptop.run(&["--org", name, "member", "list"]);
        assert_eq!(output.code, 2, "{output:?}");
        assert!(output.err.contains("1 organisation is locked"), "{output:?}");
    }
    assert!(laptop.ok(&["org", "list"]).contains("locked: "));
    laptop.ok(&["--org", "Harbour", "member", "list"]);
    let unlocked = ["--unlock", "-", "--org", "Orchard", "member", "list"];
    assert_eq!(laptop.run_with_input("seven quiet herons at noon\n", &unlocked).code, 0);
}

#[test]
fn a_command_opens_only_the_workspace_that_it_names() {
    let temp_dir = tempfile::tempdir().unwrap();
    let laptop = Device::new(temp_dir.path());
    for client in ["Harbour", "Harbour East", "Orchard"] {
        laptop.create_org(client, "Ana");
    }
    let code_and_opened = |name: &str| {
        let output = laptop.run(&["-v", "--org", name, "member", "list"]);
        (output.code, output.err.matches("a workspace was opened").count())
    };
    assert_eq!(["Harbour", "east", "Harb"].map(code_and_opened), [(0, 1), (0, 1), (2, 3)]);
    assert_eq!(laptop.run(&["--org", "Orchard", "org", "edit", "--name", "harbour"]).code, 1);

    let folders = fs::read_dir(laptop.dir.join("workspaces")).unwrap();
    let files = folders.map(|it| it.unwrap().path().join("name"));
    let outdated: Vec<_> = files.map(|it| (fs::read(&it).unwrap(), it)).collect();
    laptop.ok(&["--org", "Orchard", "org", "edit", "--name", "Quarry"]);
    assert_eq!(code_and_opened("Quarry"), (0, 1));
    for (bytes, file) in outdated {
        fs::write(file, bytes).unwrap();
    }
    assert_eq!(["Orchard", "Quarry"].map(code_and_opened), [(2, 3), (0, 1)], "the log decides");
}
