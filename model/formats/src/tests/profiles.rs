//! Tests of OSCAL profiles that import other profiles or several catalogs.

use expect_test::expect;

use super::{check, import_text, import_texts};

const QUAY: &str = r#"{"catalog": {"uuid": "01", "metadata": {"title": "Quay"}, "groups": [
  {"id": "q", "title": "Quay", "controls": [
    {"id": "q-1", "title": "Bollards", "params": [{"id": "q-1_p", "label": "number"}],
     "parts": [{"name": "statement", "prose": "There are {{ insert: param, q-1_p }} bollards."}]},
    {"id": "q-2", "title": "Ladders", "controls": [{"id": "q-2.1", "title": "Painted ladders"}]},
    {"id": "q-3", "title": "Lights"}]}]}}"#;
const CREW: &str = r#"{"catalog": {"uuid": "02", "metadata": {"title": "Crew"}, "groups": [
  {"id": "c", "title": "Crew", "controls": [{"id": "c-1", "title": "Watches"}, {"id": "q-3", "title": "Questions"}]}]}}"#;

/// Writes a profile. `rest` holds further fields, each with a comma before it.
fn profile(title: &str, imports: &str, rest: &str) -> String {
    format!(
        r#"{{"profile": {{"uuid": "03", "metadata": {{"title": "{title}"}}, "imports": [{imports}]{rest}}}}}"#
    )
}

/// Import of two controls from the catalog `QUAY`.
const QUAY_IMPORT: &str =
    r#"{"href": "quay.json", "include-controls": [{"with-ids": ["q-1", "q-2.1"]}]}"#;

#[test]
fn a_profile_imports_the_controls_and_changes_of_another_profile() {
    let lower = profile(
        "Lower",
        QUAY_IMPORT,
        r#", "modify": {"set-parameters": [{"param-id": "q-1_p", "values": ["four"]}],
            "alters": [{"control-id": "q-1", "adds": [{"title": "Strong bollards"}]}]}"#,
    );
    let upper = profile("Upper", r#"{"href": "lower.json", "include-all": {}}"#, "");
    let files = [("upper.json", upper.as_str()), ("lower.json", &lower), ("quay.json", QUAY)];
    let expected = expect![[r"
        NIST OSCAL profile “upper” 1 by ; 4 nodes, 2 assessable, 0 questions, 0 choices, 0 withdrawn, 1 groups
          group q | en: Quay
            ? control q-1 | en: Strong bollards | en: There are four bollards. (compliance)
            control q-2 | en: Ladders
              ? control q-2.1 | en: Painted ladders (compliance)
        scale compliance: not-met partly met
        measure part Share
        measure overall Share
        note modify.alters: 1 changes to controls made as the profile says
    "]];
    check(&import_texts(&files), &expected);
    let reversed = [files[2], files[1], files[0]];
    check(&import_texts(&reversed), &expected);
    // Settings of the importing profile take precedence.
    let upper = profile(
        "Upper",
        r#"{"href": "lower.json"}"#,
        r#", "modify": {"set-parameters": [{"param-id": "q-1_p", "values": ["six"]}]}"#,
    );
    let found = import_texts(&[("upper.json", &upper), files[1], files[2]]).unwrap();
    let bollards = found.framework.node(&"q-1".parse().unwrap()).unwrap();
    assert_eq!(bollards.guidance["en"], "There are six bollards.");
}

#[test]
fn several_catalogs_are_merged_and_controls_with_equal_ids_are_kept() {
    let both = r#"{"href": "quay.json", "include-controls": [{"with-ids": ["q-2", "q-3"]}]},
        {"href": "crew.json", "include-all": {}}"#;
    let import_with = |profile: &str| {
        import_texts(&[("p.json", profile), ("quay.json", QUAY), ("crew.json", CREW)])
    };
    check(
        &import_with(&profile("Both", both, "")),
        &expect![[r"
        NIST OSCAL profile “both” 1 by ; 6 nodes, 4 assessable, 0 questions, 0 choices, 0 withdrawn, 2 groups
          group q | en: Quay
            ? control q-2 | en: Ladders (compliance)
            ? control q-3 | en: Lights (compliance)
          group c | en: Crew
            ? control c-1 | en: Watches (compliance)
            ? control crew:q-3 | en: Questions (compliance)
        scale compliance: not-met partly met
        measure part Share
        measure overall Share
        note q-3: another source has it too, with another title: crew:q-3
    "]],
    );
    let first = r#", "merge": {"combine": {"method": "use-first"}, "as-is": true}"#;
    check(
        &import_with(&profile("Both", both, first)),
        &expect![[r"
        NIST OSCAL profile “both” 1 by ; 5 nodes, 3 assessable, 0 questions, 0 choices, 0 withdrawn, 2 groups
          group q | en: Quay
            ? control q-2 | en: Ladders (compliance)
            ? control q-3 | en: Lights (compliance)
          group c | en: Crew
            ? control c-1 | en: Watches (compliance)
        scale compliance: not-met partly met
        measure part Share
        measure overall Share
        note q-3: several sources have a control of this id; the first one is taken
    "]],
    );
    let custom = r#", "merge": {"custom": {"groups": [{"title": "By night",
        "insert-controls": [{"include-controls": [{"with-ids": ["q-3", "c-1"]}]}]}]}}"#;
    check(
        &import_with(&profile("Both", both, custom)),
        &expect![[r"
        NIST OSCAL profile “both” 1 by ; 5 nodes, 4 assessable, 0 questions, 0 choices, 0 withdrawn, 1 groups
          group by-night | en: By night
            ? control q-3 | en: Lights (compliance)
            ? control c-1 | en: Watches (compliance)
          ? control q-2 | en: Ladders (compliance)
          ? control crew:q-3 | en: Questions (compliance)
        scale compliance: not-met partly met
        measure overall Share
        note q-3: another source has it too, with another title: crew:q-3
        note merge: 2 controls stand at the end: the profile's own groups have no place for them
    "]],
    );
}

#[test]
fn missing_and_circular_imports_are_errors_that_name_the_file() {
    let lower = profile("Lower", QUAY_IMPORT, "");
    let upper = profile("Upper", r#"{"href": "profiles/lower.json", "include-all": {}}"#, "");
    check(
        &import_texts(&[("upper.json", &upper), ("quay.json", QUAY)]),
        &expect![[r"
        refused: upper.json: this OSCAL profile chooses controls from “lower.json”, which is not here (import it together with that file: name both, or put them into one folder)
    "]],
    );
    check(
        &import_texts(&[("upper.json", &upper), ("lower.json", &lower)]),
        &expect![[r"
        refused: lower.json: this OSCAL profile chooses 2 controls from “quay.json”, which is not here (import it together with that file: name both, or put them into one folder)
    "]],
    );
    let far = r#"{"href": "https://example.org/a/quay.json"}"#;
    check(
        &import_text("far.json", &profile("Far", far, "")),
        &expect![[r"
        refused: far.json: this OSCAL profile chooses controls from “quay.json”, which is not here (import it together with that file, from https://example.org/a/quay.json)
    "]],
    );
    let circle = profile("Circle", r#"{"href": "circle2.json"}"#, "");
    let back = profile("Back", r#"{"href": "circle.json"}"#, "");
    check(
        &import_texts(&[("circle.json", &circle), ("circle2.json", &back)]),
        &expect![[r"
        refused: circle.json: these OSCAL profiles import each other in a circle (take the files as they were published)
    "]],
    );
    check(
        &import_texts(&[("a.json", &lower), ("b.json", &lower), ("quay.json", QUAY)]),
        &expect![[r"
        refused: a.json: there are 2 OSCAL profiles here that do not build on one another: a.json, b.json (import one of them at a time, with the files that it imports)
    "]],
    );
}

#[test]
fn a_renamed_catalog_is_found_if_it_is_the_only_one() {
    let href = r#"{"href": "https://example.org/quay_catalog.json", "include-controls": [{"with-ids": ["q-3"]}]}"#;
    check(
        &import_texts(&[("p.json", &profile("P", href, "")), ("downloaded.json", QUAY)]),
        &expect![[r"
        NIST OSCAL profile “p” 1 by ; 2 nodes, 1 assessable, 0 questions, 0 choices, 0 withdrawn, 1 groups
          group q | en: Quay
            ? control q-3 | en: Lights (compliance)
        scale compliance: not-met partly met
        measure part Share
        measure overall Share
        note p.json: “downloaded.json” is taken for the catalog it imports
    "]],
    );
}
