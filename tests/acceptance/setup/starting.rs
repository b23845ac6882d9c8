//! A new user's first organisation, review and people.

use crate::support::devices::Device;

fn start(name: &str) -> (tempfile::TempDir, Device) {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.ok(&["init", name, "--me", "Ana", "--review", "First"]);
    (temp_dir, ana)
}

#[test]
fn a_review_of_another_framework_replaces_the_first_only_if_no_one_has_worked_on_it() {
    let kinds_of_work: [&[&str]; 6] = [
        &["status"],
        &["answer", "S2", "3"],
        &["check", "T5", "4", "--tested", "The restore worked."],
        &["finding", "add", "No tape"],
        &["action", "add", "Buy a tape"],
        &["review", "edit", "--summary", "A good start."],
    ];
    for work in kinds_of_work {
        let (_temp_dir, ana) = start("Harbour");
        ana.ok(work);
        ana.ok(&["review", "open", "Second", "--framework", "nis2", "--yes"]);
        let reviews = ana.ok(&["review", "list"]);
        assert!(reviews.contains("Second"), "{reviews}");
        assert_eq!(reviews.contains("First"), work != ["status"], "{work:?}: {reviews}");
    }
}

#[test]
fn a_list_of_people_keeps_its_accents_in_every_encoding() {
    let list = "Jörg Müller\r\nRenée Faure\r\n";
    let windows = list.chars().map(|it| u8::try_from(it).unwrap()).collect();
    let marked = format!("\u{feff}{list}");
    let utf_16 = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [windows, utf_16, marked.into_bytes(), list.into()] {
        let (_temp_dir, ana) = start("Harbour");
        let output = ana.run_with_input(&bytes, &["member", "add", "-", "--yes"]);
        assert_eq!(output.code, 0, "{output:?}");
        let members = ana.ok(&["member", "list"]);
        assert!(list.lines().all(|it| members.contains(it)), "{members}");
    }
}

#[test]
fn an_organisation_with_the_name_of_the_example_is_treated_like_any_other() {
    let advice = ["Harbour", "Example: Saltmere Ferries"].map(|name| {
        let (_temp_dir, ana) = start(name);
        ana.ok(&["answer", "S2", "3"]);
        ana.ok(&["review", "finish", "--yes"]);
        let refusal = ana.run(&["org", "delete", name]);
        (refusal.code, refusal.err.replace(name, "NAME"))
    });
    assert!(advice[0].1.contains("only"), "{advice:?}");
    assert_eq!(advice[0], advice[1]);
}
