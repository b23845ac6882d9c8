//! Tests of OSCAL catalogs.

use expect_test::expect;

use super::{check, import_text};

const CATALOG: &str = r##"{"catalog": {"uuid": "0f", "metadata": {"title": "Garden rules", "version": "3.1",
  "parties": [{"name": "The allotment club"}]},
  "groups": [{"id": "wt", "class": "family", "title": "Water", "controls": [
    {"id": "wt-2", "class": "GR", "title": "Rain barrels", "props": [{"name": "sort-id", "value": "wt-02"},
      {"name": "label", "value": "WT-2"}, {"name": "status", "value": "withdrawn"}]},
    {"id": "wt-1", "class": "GR", "title": "Watering", "params": [
        {"id": "wt-1_p1", "label": "time of day"},
        {"id": "wt-1_p2", "select": {"how-many": "one-or-more", "choice": ["by can", "by {{ insert: param, wt-1_p1 }}"]}}],
      "props": [{"name": "sort-id", "value": "wt-01"}, {"name": "label", "value": "WT-1"}],
      "links": [{"rel": "reference", "href": "#book"}, {"rel": "related", "href": "#wt-2"}],
      "parts": [{"name": "statement", "prose": "Water the beds:", "parts": [
          {"name": "item", "props": [{"name": "label", "value": "a."}], "prose": "at {{ insert: param, wt-1_p1 }};"},
          {"name": "item", "props": [{"name": "label", "value": "b."}], "prose": "{{ insert: param, wt-1_p2 }}."}]},
        {"name": "guidance", "prose": "Evenings are best."}],
      "controls": [{"id": "wt-1.1", "class": "GR-enhancement", "title": "Timer", "params": [],
        "parts": [{"name": "statement", "prose": "A clock opens the tap."}]}]}]}]}}"##;

#[test]
fn a_catalog_keeps_order_labels_prose_and_withdrawn_controls() {
    check(
        &import_text("garden.json", CATALOG),
        &expect![[r"
            NIST OSCAL catalog “garden-rules” 3.1 by The allotment club; 4 nodes, 2 assessable, 0 questions, 0 choices, 1 withdrawn, 1 groups
              family wt | en: Water
                ? GR wt-1 | en: Watering | en: Water the beds:⏎a. at [time of day];⏎b. [one or more of: by can; by [time of day]].⏎⏎Evenings are best. (compliance)
                  ? GR-enhancement wt-1.1 | en: Timer | en: A clock opens the tap. (compliance)
                - GR wt-2 | en: Rain barrels
            scale compliance: not-met partly met
            measure part Share
            measure overall Share
            note 1 link to literature left out
        "]],
    );
}

#[test]
fn a_requirement_is_assessed_as_a_whole_not_by_its_parts() {
    let text = r#"{"catalog": {"metadata": {"title": "Parts"}, "groups": [{"id": "g", "title": "G", "controls": [
        {"id": "r1", "class": "requirement", "title": "Gate", "controls": [
            {"id": "r1a", "class": "security_requirement", "title": "r1a",
             "parts": [{"name": "statement", "prose": "The gate has a lock."}]}]}]}]}}"#;
    check(
        &import_text("parts.json", text),
        &expect![[r"
        NIST OSCAL catalog “parts” 1 by ; 3 nodes, 1 assessable, 0 questions, 0 choices, 0 withdrawn, 1 groups
          group g | en: G
            ? requirement r1 | en: Gate (compliance)
              security_requirement r1a | en: The gate has a lock.
        scale compliance: not-met partly met
        measure part Share
        measure overall Share
    "]],
    );
}

#[test]
fn subcategories_without_examples_are_withdrawn_if_nothing_else_marks_them() {
    let text = r#"{"catalog": {"metadata": {"title": "Two editions"}, "groups": [{"id": "F", "class": "function",
      "title": "F", "controls": [
        {"id": "F.A", "class": "category", "title": "Alive", "controls": [
          {"id": "F.A-1", "class": "subcategory", "title": "F.A-1", "parts": [
            {"name": "statement", "prose": "Keys are counted."}, {"name": "example", "prose": "Count them on Mondays"}]},
          {"id": "F.A-2", "class": "subcategory", "title": "F.A-2", "parts": [
            {"name": "statement", "prose": "Keys are numbered."}]}]},
        {"id": "F.B", "class": "category", "title": "Gone", "controls": [
          {"id": "F.B-1", "class": "subcategory", "title": "F.B-1"}]}]}]}}"#;
    check(
        &import_text("two.json", text),
        &expect![[r"
        NIST OSCAL catalog “two-editions” 1 by ; 6 nodes, 1 assessable, 0 questions, 0 choices, 3 withdrawn, 1 groups
          function F | en: F
            category F.A | en: Alive
              ? subcategory F.A-1 | en: Keys are counted. | en: Example: Count them on Mondays (compliance)
              - subcategory F.A-2 | en: Keys are numbered.
            - category F.B | en: Gone
              - subcategory F.B-1 | en: F.B-1
        scale compliance: not-met partly met
        measure part Share
        measure overall Share
        note subcategories without an example are taken as withdrawn: this edition marks them by nothing else
    "]],
    );
}

#[test]
fn the_error_for_another_oscal_document_names_its_kind() {
    let plan = r#"{"system-security-plan": {"metadata": {"title": "x"}}}"#;
    let err = import_text("ssp.json", plan).unwrap_err().to_string();
    assert!(err.contains("an OSCAL system security plan"), "{err}");
}

#[test]
fn groups_need_no_id_and_may_have_the_same_title() {
    let text = r#"{"catalog": {"metadata": {"title": "Logs"}, "groups": [
        {"title": "Logs", "controls": [{"id": "l-1", "title": "Keep"}]},
        {"title": "Logs", "controls": [{"id": "l-2", "class": "control", "title": "Read"}]},
        {"title": "People", "groups": [{"title": "Logs", "controls": [{"id": "l-3", "title": "Ask"}]},
          {"title": "Logs", "controls": [{"id": "logs", "title": "A control may be called so too"}]}]}]}}"#;
    let found = import_text("logs.json", text);
    check(
        &found,
        &expect![[r"
        NIST OSCAL catalog “logs” 1 by ; 9 nodes, 4 assessable, 0 questions, 0 choices, 0 withdrawn, 5 groups
          group logs-2 | en: Logs
            ? control l-1 | en: Keep (compliance)
          group logs-3 | en: Logs
            ? control l-2 | en: Read (compliance)
          group people | en: People
            group people/logs | en: Logs
              ? control l-3 | en: Ask (compliance)
            group people/logs-2 | en: Logs
              ? control logs | en: A control may be called so too (compliance)
        scale compliance: not-met partly met
        measure overall Share
    "]],
    );
    assert_eq!(found.unwrap().counts.kinds["control"], 4, "each control counts once");
}

#[test]
fn long_titles_that_differ_at_the_end_give_different_ids() {
    let id = |level: &str| {
        let title = format!(
            "Manual of the harbour for {}, maturity level {level}",
            "many people, ".repeat(9)
        );
        import_text("a.json", &CATALOG.replace("Garden rules", &title))
            .unwrap()
            .framework
            .pack()
            .id
            .to_string()
    };
    assert_ne!(id("one"), id("two"));
    assert_eq!(id("one"), id("one"));
    assert!(id("one").starts_with("manual-of-the-harbour-for-many-people"), "{}", id("one"));
}

#[test]
fn the_markdown_of_a_catalog_becomes_plain_text() {
    let json = r##"{"catalog": {"uuid": "0f", "metadata": {"title": "Garden *rules*", "version": "3"}, "groups": [
        {"id": "w", "title": "Water", "controls": [{"id": "w-1", "title": "Cans \\& hoses",
          "params": [{"id": "w-1_p", "label": "a [time](#t) of day",
             "guidelines": [{"prose": "Evenings are *best*."}]}],
          "props": [{"name": "place", "value": "shed[1]", "remarks": "Behind the door."}],
          "links": [{"rel": "related", "href": "#w-2"}],
          "parts": [{"id": "w-1_s", "name": "statement",
             "prose": "Water at {{ insert: param, w-1_p }} the [beds](#beds):\n\n- *roses*\n\n- `C:\\*.log`\n\nSay \"stop\".\n\n| A |  B  |\n|---|-----|\n| 1 | two |"}]}]}]}}"##;
    let json = import_text("garden.json", json).unwrap();
    let can = json.framework.node(&"w-1".parse().unwrap()).unwrap();
    expect![[r#"
        Water at [a time of day] the beds:

        - roses
        - C:\*.log

        Say "stop".

        A | B
        1 | two"#]]
    .assert_eq(&can.guidance["en"]);
}
