//! Imports of frameworks: files in other formats, and hostile files.

use std::{fmt::Write as _, fs, path::Path, process::Command};

use expect_test::expect;
use serde_json::Value;

use crate::support::devices::{Device, PROGRAM};

fn path(temp_dir: &tempfile::TempDir, name: &str) -> String {
    temp_dir.path().join(name).to_str().unwrap().to_owned()
}

#[test]
fn a_list_is_imported_exported_and_assessed() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    let list = path(&temp_dir, "harbour.csv");
    fs::write(
        &list,
        "id,section,question\nG1,Gates,Are the gates locked at night?\nG2,Gates,Who holds the keys?\n\
         B1,Boats,Are the boats counted each evening?\n",
    )
    .unwrap();
    ana.create_org("Harbour", "Ana");
    let preview = ana.json(&["framework", "import", &list, "--dry-run"]);
    assert_eq!(preview["saved_to"], Value::Null);
    let listed = |device: &Device| device.ok(&["framework", "list"]).contains("harbour");
    assert!(!listed(&ana), "a dry run keeps nothing");
    let imported = ana.json(&["framework", "import", &list]);
    let read_as = (imported["read_as"].as_str(), imported["counts"]["assessable"].as_u64());
    assert_eq!(read_as, (Some("list"), Some(3)), "three questions");
    assert!(listed(&ana));

    let pack = path(&temp_dir, "harbour.yaml");
    ana.ok(&["framework", "export", "harbour", &pack]);
    let from_pack = ana.json(&["framework", "import", &pack, "--dry-run"]);
    let hash = |it: &Value| it["framework"]["hash"].clone();
    assert_eq!(hash(&from_pack), hash(&imported), "the pack has the whole framework");

    ana.ok(&[
        "review",
        "open",
        "--framework",
        "harbour",
        "2026 H2",
        "--open",
        "--assign",
        "Ana=all",
    ]);
    let before = ana.json(&["result"]);
    assert_eq!(before["coverage"]["answered"], 0);
    let questions = ana.json(&["questions"]);
    assert_eq!(questions["questions"].as_array().map(Vec::len), Some(3), "{questions}");
}

/// Returns names and contents of hostile files.
fn hostile_files() -> Vec<(&'static str, Vec<u8>)> {
    let mut aliases = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n".to_owned();
    for level in 1..12 {
        let row = vec![format!("*a{}", level - 1); 10].join(", ");
        writeln!(aliases, "a{level}: &a{level} [{row}]").unwrap();
    }
    let wide = "id,question\na,Why?\n".encode_utf16().flat_map(u16::to_le_bytes);
    let entities =
        "<!DOCTYPE x [<!ENTITY a \"aaaa\"><!ENTITY b \"&a;&a;\">]><catalog>&b;</catalog>";
    vec![
        (
            "cut.json",
            br#"{"catalog": {"metadata": {"title": "x"}, "controls": [{"id": "a""#.to_vec(),
        ),
        ("wide.json", [vec![0xff, 0xfe], wide.collect()].concat()),
        ("stray.yaml", b"urn: caf\xe9\n".to_vec()),
        ("deep.json", "[".repeat(3_000_000).into_bytes()),
        ("deep.yaml", "[".repeat(300_000).into_bytes()),
        ("deep.xml", format!("<catalog>{}", "<group>".repeat(300_000)).into_bytes()),
        ("aliases.yaml", aliases.into_bytes()),
        ("entities.xml", entities.into()),
        ("twice.csv", b"id,question\na,Why?\na,How?\n".to_vec()),
        ("book.xlsx", b"PK\x03\x04 and then nothing of a workbook".to_vec()),
        ("letter.pdf", b"%PDF-1.7".to_vec()),
        ("nothing.json", Vec::new()),
    ]
}

/// Imports a file with limited memory and processor time on Linux. Returns the exit code, the
/// output and the errors.
fn import_with_limits(device: &Device, path: &Path) -> (Option<i32>, String, String) {
    let limits = "ulimit -v 3000000; ulimit -t 60; exec \"$0\" \"$@\"";
    let line: &[&str] =
        if cfg!(target_os = "linux") { &["sh", "-c", limits, PROGRAM] } else { &[PROGRAM] };
    let mut command = Command::new(line[0]);
    command.args(&line[1..]).arg("--data-dir").arg(&device.dir);
    let output = command.args(["framework", "import"]).arg(path).output().unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    (output.status.code(), text(output.stdout), text(output.stderr))
}

#[test]
fn a_hostile_file_gives_one_sentence_and_stores_nothing() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    let before = ana.json(&["framework", "list"]);
    let big = temp_dir.path().join("big.json");
    fs::File::create(&big).unwrap().set_len(100 << 20).unwrap();
    let mut paths = vec![big, temp_dir.path().to_owned()];
    for (name, bytes) in hostile_files() {
        let path = temp_dir.path().join(name);
        fs::write(&path, bytes).unwrap();
        paths.push(path);
    }
    let mut output = String::new();
    for path in &paths {
        let (code, out, err) = import_with_limits(&ana, path);
        assert_eq!((code, out.as_str()), (Some(1), ""), "{}: {err}", path.display());
        let err =
            err.replace(temp_dir.path().to_str().unwrap(), "PLACE").replace("PLACE\\", "PLACE/");
        let lines: Vec<&str> = err.lines().collect();
        assert_eq!(lines.len(), 2, "what happened, and what to do: {err}");
        writeln!(output, "{}", lines.join("  ").trim_start_matches("muster: ")).unwrap();
    }
    expect![[r"
        PLACE/big.json is larger than 32 MiB.  Check that it is the right file.
        PLACE is a folder.  Import one file, such as a list of questions in CSV or XLSX; OWASP SAMM already comes with Muster.
        cut.json, line 1: a comma or the end of the table is expected: the file ends too early.  This is not JSON; look at commas, quotes and brackets here.
        wide.json, line 1: the file is written in UTF-16.  Save it as UTF-8.
        stray.yaml, line 1: there are bytes here that are not UTF-8 text.  Save the file as UTF-8.
        deep.json, line 1: the file is nested too deeply.  64 levels are the limit; a framework needs about ten.
        deep.yaml, line 1: this is not YAML, at column 256: recursion limit exceeded.  Look at this line and the one above: indentation, quotes, brackets.
        deep.xml: Muster doesn't read the format XML.  Muster reads its own packs, OSCAL catalogs, NIST CPRT and CISO Assistant libraries as YAML or JSON, and lists as CSV, XLSX, XLS or ODS.
        aliases.yaml, line 6: the file unfolds to more than this program reads.  One million values and 32 MiB of text are the limit; take a smaller part of the source.
        entities.xml: Muster doesn't read the format XML.  Muster reads its own packs, OSCAL catalogs, NIST CPRT and CISO Assistant libraries as YAML or JSON, and lists as CSV, XLSX, XLS or ODS.
        twice.csv, line 3: “a” is there twice, first in line 2.  Give each node its own id.
        book.xlsx: This spreadsheet is damaged.  Open it in a spreadsheet and save it again as .xlsx.
        letter.pdf: this is a PDF, which has no structure to read.  Muster reads its own packs, OSCAL catalogs, NIST CPRT and CISO Assistant libraries as YAML or JSON, and lists as CSV, XLSX, XLS or ODS.
        nothing.json: the file is empty.  Choose another one.
    "]].assert_eq(&output);
    assert!(!ana.dir.join("frameworks").exists());
    assert_eq!(ana.json(&["framework", "list"]), before);
}
