//! Tests of matching questions in two versions of a list, with changed ids, reference numbers or
//! file names.

use std::fmt::Write as _;

use expect_test::{Expect, expect};
use muster_base::ids::{MemberId, Name};
use muster_scoring::framework::Framework;

use crate::{
    editions::{is_version_of, match_questions},
    series::carry_over::migrate_assignments,
};

/// Returns a pack of questions, one a line: `id|reference|text`.
fn pack(id: &str, version: &str, questions: &str) -> Framework {
    let mut out = format!(
        "muster_pack: 1\nid: {id}\nversion: '{version}'\ntitle: {{en: T}}\nlanguages: [en]\n\
         scales: {{s: {{options: [{{id: a, value: '0'}}, {{id: b, value: '1'}}]}}}}\nnodes:\n"
    );
    for line in questions.lines().filter(|it| !it.trim().is_empty()) {
        let [id, reference, text] = line.split('|').map(str::trim).collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let reference =
            if reference.is_empty() { String::new() } else { format!("ref: '{reference}', ") };
        writeln!(
            out,
            "  - {{id: '{id}', {reference}assessable: true, scale: s, text: {{en: '{text}'}}}}"
        )
        .unwrap();
    }
    Framework::parse(out.as_bytes(), "a.yaml").unwrap()
}

/// Asserts the matches between the questions of two frameworks.
fn check_matches(before: &Framework, after: &Framework, expect: &Expect) {
    let mut out = String::new();
    for pair in match_questions(before, after) {
        let names = |it: &[Name]| it.iter().map(Name::as_str).collect::<Vec<_>>().join("+");
        let by = pair.by.map_or_default(|it| format!("{it:?}"));
        writeln!(out, "{:?}: {} → {}  {by}", pair.change, names(&pair.before), names(&pair.after))
            .unwrap();
    }
    expect.assert_eq(&out);
}

#[test]
fn questions_of_a_renumbered_list_are_matched_by_words() {
    let old = pack(
        "old",
        "1",
        "A1||Is there an inventory of devices?
         A2||Are backups tested every month?
         A3||Do employees get phishing training?
         A4||Is there a firewall?",
    );
    let new = "A1||Who owns the security budget?
         A2||Is there an inventory of devices?
         A3||Are backups tested every month?
         A4||Do all employees get phishing training?
         A5||Are visitors registered?";
    let expected = expect![[r"
        New:  → A1  
        Same: A1 → A2  Words
        Same: A2 → A3  Words
        Reworded: A3 → A4  SimilarWords
        New:  → A5  
        Removed: A4 →   
    "]];
    check_matches(&old, &pack("new", "1", new), &expected);
    // The same applies to two versions of one pack, although authors usually keep ids.
    check_matches(&old, &pack("old", "2", new), &expected);
}

#[test]
fn a_new_question_with_an_old_id_is_not_matched() {
    let old = pack("list", "1", "A1||Is there a firewall?\nA2||Is there an inventory?");
    let new = pack("list", "1", "A1||Are visitors registered?\nA2||Is there an inventory?");
    check_matches(
        &old,
        &new,
        &expect![[r"
            New:  → A1  
            Same: A2 → A2  Id
            Removed: A1 →   
        "]],
    );
}

#[test]
fn a_reworded_question_is_matched_by_id_in_a_later_version_of_the_pack() {
    let old = pack("five", "1", "lead.who||Who answers for it?\nlead.money||How is it paid?");
    let new = pack("five", "2", "lead.who||Is somebody accountable?\nlead.money||How is it paid?");
    check_matches(
        &old,
        &new,
        &expect![[r"
            Reworded: lead.who → lead.who  Id
            Same: lead.money → lead.money  Id
        "]],
    );
}

#[test]
fn questions_with_different_ids_are_matched_by_reference_number() {
    let old = pack(
        "scf-2024",
        "1",
        "x:2024:gov-01|GOV-01|Security governance program
         x:2024:gov-02|GOV-02|Publishing security documentation
         x:2024:gov-03|GOV-03|Policy",
    );
    let new = pack(
        "scf-2025",
        "1",
        "x:2025:gov-01|GOV-01|Security and privacy governance program
         x:2025:gov-02|GOV-02|Publishing security documentation
         x:2025:gov-03|GOV-03|Steering committee",
    );
    check_matches(
        &old,
        &new,
        &expect![[r"
            Reworded: x:2024:gov-01 → x:2025:gov-01  Reference
            Same: x:2024:gov-02 → x:2025:gov-02  Reference
            New:  → x:2025:gov-03  
            Removed: x:2024:gov-03 →   
        "]],
    );
    assert!(is_version_of(&old, &new));
    assert!(!is_version_of(&old, &pack("other", "1", "x|GOV-01|Rain\ny|GOV-02|Snow\nz||Sun")));
}

/// Id and title of a section, and id and text of its questions.
type Section<'a> = (&'a str, &'a str, &'a [(&'a str, &'a str)]);

/// Returns a pack of two sections.
fn pack_with_sections(id: &str, sections: [Section<'_>; 2]) -> Framework {
    let head =
        "title: {en: T}\nlanguages: [en]\nscales: {s: {options: [{id: a}, {id: b}]}}\nnodes:\n";
    let mut out = format!("muster_pack: 1\nid: {id}\nversion: '1'\n{head}");
    for (number, title, questions) in sections {
        writeln!(out, "  - id: '{number}'\n    text: {{en: {title}}}\n    children:").unwrap();
        for (id, text) in questions {
            writeln!(
                out,
                "      - {{id: '{id}', assessable: true, scale: s, text: {{en: '{text}'}}}}"
            )
            .unwrap();
        }
    }
    Framework::parse(out.as_bytes(), "a.yaml").unwrap()
}

#[test]
fn questions_with_equal_words_are_distinguished_by_their_section() {
    let locked = "Is it locked?";
    let key = "Who has a key?";
    let pane = "Is the pane whole?";
    let old = pack_with_sections(
        "old",
        [("1", "Doors", &[("1.1", locked), ("1.2", key)]), ("2", "Windows", &[("2.1", locked)])],
    );
    let new = pack_with_sections(
        "new",
        [("1", "Windows", &[("1.1", pane), ("1.2", locked)]), ("2", "Doors", &[("2.3", locked)])],
    );
    check_matches(
        &old,
        &new,
        &expect![[r"
            New:  → 1.1  
            Same: 2.1 → 1.2  Words
            Same: 1.1 → 2.3  Words
            Removed: 1.2 →   
        "]],
    );
}

#[test]
fn assignments_follow_a_section_to_its_new_id() {
    let doors: &[(&str, &str)] = &[("d1", "Who checks the doors?"), ("d2", "Are doors locked?")];
    let windows: &[(&str, &str)] = &[("w1", "Who checks the windows?")];
    let old = pack_with_sections("old", [("1", "Doors", doors), ("2", "Windows", windows)]);
    let new = pack_with_sections("new", [("1", "Windows", windows), ("2", "Doors", doors)]);
    let ana = MemberId::from_bytes([1; 16]);
    let migrated = |id: &str| {
        let assigned = [(ana, [id.parse().unwrap()].into())].into();
        let found = migrate_assignments(&old, &new, &assigned);
        assert!(found.gone.is_empty(), "{found:?}");
        found.assigned.into_iter().map(|it| it.1.to_string()).collect::<Vec<_>>()
    };
    assert_eq!(migrated("1"), ["2"]);
    assert_eq!(migrated("w1"), ["w1"]);
}
