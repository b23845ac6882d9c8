//! Names: a signed or closed review keeps them, and those that look alike are pointed out.

use crate::support::devices::{Device, FRAMEWORK, start_review};

const NOTE: &str = "the boss is the problem";

/// Returns the outputs that attribute answers or signatures to people.
fn views(ana: &Device) -> Vec<String> {
    let commands =
        [vec!["discuss", "--all"], vec!["discuss", "S2"], vec!["review", "sign", "--list"]];
    let record = ana.record_json();
    let named = format!("{}{}", record["questions"], record["people"]);
    [named, crate::result::reports::deliverables::export(ana, "csv", &[])]
        .into_iter()
        .chain(commands.iter().map(|it| ana.ok(it)))
        .collect()
}

#[test]
fn names_cannot_be_swapped_under_a_signature() {
    let (_folder, ana) = start_review(FRAMEWORK);
    for (name, level, note) in [("Ben", "1", NOTE), ("Cem", "5", "all is well")] {
        ana.ok(&["member", "add", name, "--dimensions", "leadership"]);
        ana.ok(&["answer", "S2", level, "--for", name, "--via", "mail", "--note", note]);
    }
    ana.ok(&["review", "finish", "--yes"]);
    let signed = views(&ana);
    assert!(signed[0].contains(NOTE), "{}", signed[0]);

    for [from, to] in [["Ben", "Other"], ["Cem", "Ben"], ["Other", "Cem"], ["me", "Eva"]] {
        ana.ok(&["member", "edit", from, "--name", to]);
    }
    assert_eq!(views(&ana), signed);
    ana.ok(&["member", "edit", "me", "--name", "Zoe"]);
    assert_eq!(views(&ana), signed);
    assert!(ana.ok(&["member", "list"]).contains("Zoe"));

    ana.ok(&["review", "open", "2026 H2", "--open"]);
    assert!(ana.ok(&["status"]).contains("Zoe"));
}

#[test]
fn a_typo_in_a_name_is_corrected_under_a_signature_unless_it_gives_the_name_of_another() {
    let (_folder, ana) = start_review(FRAMEWORK);
    ana.ok(&["member", "edit", "me", "--name", "Ana Slvia"]);
    for (name, level) in [("Tom", "1"), ("Tim", "5")] {
        ana.ok(&["member", "add", name, "--dimensions", "leadership"]);
        ana.ok(&["answer", "S2", level, "--for", name, "--via", "mail"]);
    }
    ana.ok(&["review", "finish", "--yes"]);
    let signed = views(&ana);
    for [from, to] in [["Tom", "Other"], ["Tim", "Tom"], ["Other", "Tim"]] {
        ana.ok(&["member", "edit", from, "--name", to]);
    }
    assert_eq!(views(&ana), signed);
    ana.ok(&["member", "edit", "me", "--name", "Ana Silva"]);
    let report = ana.ok(&["report", "-"]);
    assert!(report.contains("Ana Silva") && !report.contains("Slvia"), "{report}");
}

#[test]
fn a_report_names_the_title_that_was_signed() {
    let (_folder, ana) = start_review(FRAMEWORK);
    ana.answer_and_finish();
    ana.ok(&["review", "edit", "--title", "2031"]);
    ana.rename_assessment("Security", "Whole group");
    let report = ana.ok(&["report", "-"]);
    assert!(report.contains("“2026 H1” is now “2031”"), "{report}");
    assert!(report.contains("“Whole group” was added later"), "{report}");
}

#[test]
fn names_that_look_alike_are_pointed_out() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let warning = "names that look alike";
    assert!(
        !ana.run(&["member", "add", "Dora Lind", "--dimensions", "leadership"])
            .err
            .contains(warning)
    );
    let added = ana.run(&["member", "add", "D\u{43e}ra Lind", "--dimensions", "staffing"]);
    assert!(added.err.contains(warning), "{added:?}");
    for args in [&["member", "list"][..], &["status"], &["export", "-", "--record"]] {
        let output = ana.run(args);
        assert!(
            output.out.contains(warning) || output.err.contains(warning),
            "{args:?}: {output:?}"
        );
    }
}
