//! Tests of question lists without a fixed format, and of exported frameworks.

use expect_test::expect;
use muster_scoring::framework::{Framework, Pack, ScaleOption, shipped_frameworks};
use proptest::prelude::*;

use super::{check, import_text};
use crate::{
    answers::sheet,
    detect::import_framework,
    file::SourceFile,
    questions::{ImportOptions, SourceFormat, export},
};

#[test]
fn a_section_heading_that_is_repeated_without_rows_keeps_its_earlier_questions() {
    let text = "id,question\nTools,\nA1,Are they sharp?\nPaths,\nB1,Are they swept?\nTools,\n";
    let imported = import_text("shed.csv", text).unwrap();
    let sections = imported.framework.pack().nodes.iter();
    let questions: Vec<Vec<&str>> =
        sections.map(|it| it.children.iter().map(|child| child.id.as_str()).collect()).collect();
    assert_eq!(questions, [["A1"], ["B1"]]);
}

#[test]
fn the_columns_of_a_list_are_recognized_by_their_names() {
    let text = "\u{feff}Control ID;Family;Control Title;Guidance;Owner;Maturity Level\n\
                SH-1;Tools;Hang up tools;On hooks;Ida;1\n\
                SH-2;Tools;\"Sharpen; oil\";;;2\n\
                \n\
                SH-3;Paths;Sweep paths;With a broom;Bo;1\n";
    check(
        &import_text("my shed.csv", text),
        &expect![[r"
            list “my-shed” 1 by ; 5 nodes, 3 assessable, 0 questions, 0 choices, 0 withdrawn, 0 groups
              dimension tools-11a2d6f6 | en: Tools
                ? question SH-1 | en: Hang up tools | en: On hooks (compliance)
                ? question SH-2 | en: Sharpen; oil (compliance)
              dimension paths-fe8ba0a3 | en: Paths
                ? question SH-3 | en: Sweep paths | en: With a broom (compliance)
            scale compliance: not-met partly met
            measure part Share
            measure overall Share
        "]],
    );
}

#[test]
fn columns_that_describe_levels_become_the_scale() {
    let text = "dimension,title,level1,level2,level3\n\
                Tools,Who mends tools?,Nobody,One of us,A named person\n\
                Tools,Who counts them?,Nobody,,Everybody\n";
    let file = SourceFile { path: "shed.csv", bytes: text.as_bytes() };
    let found = import_framework(&file, &ImportOptions::default()).unwrap().framework;
    let questions = found.questions();
    let names: Vec<&str> = questions.iter().map(|it| it.reference.as_str()).collect();
    assert_eq!(names, ["Q1", "Q2"], "questions without an id have a short reference");
    let levels = &found.scale_of(questions[0]).unwrap().options;
    let descriptions = |index: usize| -> Vec<&str> {
        let texts = levels.iter().map(|it| questions[index].anchors.get(&it.id));
        texts.map(|text| text.map_or("", |it| it["en"].as_str())).collect()
    };
    assert_eq!(descriptions(0), ["Nobody", "One of us", "A named person"]);
    assert_eq!(descriptions(1), ["Nobody", "", "Everybody"]);
}

/// Imports a list with these headings for levels. Returns the numbers and labels of its levels,
/// lowest first, and the framework.
fn import_levels(headings: &str) -> (Vec<usize>, Vec<String>, Framework) {
    let cells: Vec<String> = headings.split(',').map(|it| format!("as in {it}")).collect();
    let text = format!("Question,{headings}\nIs there a policy?,{}\n", cells.join(","));
    let found = import_text("q.csv", &text).unwrap().framework;
    let scale = found.scale_of(found.questions()[0]).unwrap();
    let label = |it: &ScaleOption| it.label["en"].clone();
    let (numbers, labels) = scale.numbered_levels().map(|(number, it)| (number, label(it))).unzip();
    (numbers, labels, found)
}

#[test]
fn levels_keep_the_numbers_and_names_of_their_list() {
    for (headings, numbers, labels) in [
        ("Level 0,Level 1,Level 2", vec![0, 1, 2], "Level 0,Level 1,Level 2"),
        ("Stufe 0,Stufe 1,Stufe 3", vec![0, 1, 3], "Stufe 0,Stufe 1,Stufe 3"),
        ("Level 2,Level 1,Level 0", vec![0, 1, 2], "Level 0,Level 1,Level 2"),
        ("0,1,2,3", vec![0, 1, 2, 3], "0,1,2,3"),
        ("L1,L2,L3", vec![1, 2, 3], "L1,L2,L3"),
        ("Maturity 2,Maturity 4", vec![2, 4], "Maturity 2,Maturity 4"),
        ("1 - Initial,2 - Managed", vec![1, 2], "Initial,Managed"),
        ("Level 3: Lived,Level 2: Approved", vec![2, 3], "Approved,Lived"),
    ] {
        let (found_numbers, found_labels, framework) = import_levels(headings);
        assert_eq!(
            (found_numbers, found_labels.join(",")),
            (numbers.clone(), labels.to_owned()),
            "{headings}"
        );
        let question = framework.questions()[0];
        let scale = framework.scale_of(question).unwrap();
        for heading in headings.split(',') {
            let digits: String = heading.chars().filter(char::is_ascii_digit).collect();
            for typed in [heading, digits.as_str(), &format!("Level {digits}")] {
                let level = sheet::find_option(scale, typed).unwrap();
                let text = &question.anchors[&level.id]["en"];
                assert_eq!(*text, format!("as in {heading}"), "{typed} of {headings}");
            }
        }
        assert_eq!(sheet::find_option(scale, "9"), None, "{headings}");
    }
}

#[test]
fn ticks_years_and_numbered_headings_are_not_read_as_levels() {
    for text in [
        "id,requirement,level1,level2,level3\na.1,Lock the door,✓,✓,✓\na.2,Bolt it,,X,x\n",
        "1. Question,2. Answer,3. Comment\nIs there a policy?,maybe soon,see the shelf\n",
        "Question,2024,2025\nIs there a policy?,planned,written\n",
    ] {
        let found = import_text("q.csv", text).unwrap().framework;
        assert!(found.pack().scales.contains_key(&"compliance".parse().unwrap()), "{text}");
    }
}

/// Imports a list. Returns its questions, each with the headings above it.
fn list_questions(path: &str, bytes: &[u8]) -> Vec<String> {
    let found = import_framework(&SourceFile { path, bytes }, &ImportOptions::default());
    let found = found.unwrap_or_else(|err| panic!("{err}"));
    let mut questions = Vec::new();
    let mut to_visit: Vec<(String, &muster_scoring::framework::Node)> =
        found.framework.pack().nodes.iter().rev().map(|it| (String::new(), it)).collect();
    while let Some((parent_path, node)) = to_visit.pop() {
        let node_path = format!("{parent_path}{}", node.text["en"]);
        if node.assessable {
            questions.push(node_path.clone());
        }
        to_visit.extend(node.children.iter().rev().map(|it| (format!("{node_path} > "), it)));
    }
    questions
}

#[test]
fn questions_are_found_whatever_their_column_is_called() {
    for text in [
        "Control ID,Control Description\nA,Is it locked?\n",
        "Nr.;Frage;Gewicht\n1;Is it locked?;0,5\n",
        "\"Question\r\n(as asked)\",Weight\nIs it locked?,1\n",
        "id,question text,description\nA,Is it locked?,at night\n",
        "Code,What we look at,Owner\nA,Is it locked?,Ida\n",
        "Yard 2026,,\n,,\nID,Question,Answer\nA,Is it locked?,\n",
        "sep=;\r\nid;question\r\nA;Is it locked?\r\n",
        "A1,Is it locked?\n",
        "id,question\nPart A: Yard,\nA1,Is it locked?\nThank you,\n",
    ] {
        let questions = list_questions("a.csv", text.as_bytes());
        assert!(matches!(&questions[..], [it] if it.ends_with("Is it locked?")), "{questions:?}");
    }
}

#[test]
fn headings_and_totals_are_not_read_as_questions() {
    for (text, expected) in [
        (
            "id,title\nY-1,Gate\nY-2,Lamp\nQ-1,Rope\nQ-2,Hook\n",
            &["Y > Gate", "Y > Lamp", "Q > Rope", "Q > Hook"][..],
        ),
        ("id,title\nA.5,Yard\nA.5.1,Gate\nA.5.2,Lamp\n", &["Yard > Gate", "Yard > Lamp"][..]),
        (
            "Section #,Check #,Title\n1,,Yard\n1,1.1,Gate\n2,,Quay\n2,2.1,Lamp\n",
            &["Yard > Gate", "Quay > Lamp"],
        ),
        (
            "id,question,weight\nYard,,\na,Gate,1\nb,Lamp,1\nTotal,,2\n",
            &["Yard > Gate", "Yard > Lamp"],
        ),
        (
            "area,topic,question\nYard,Wall,Gate\n,,Lamp\n,Quay,Rope\nHall,,Door\n",
            &["Yard > Wall > Gate", "Yard > Wall > Lamp", "Yard > Quay > Rope", "Hall > Door"],
        ),
    ] {
        assert_eq!(list_questions("a.csv", text.as_bytes()), expected, "{text}");
    }
}

#[test]
fn errors_in_a_list_have_their_line() {
    for (text, expected) in [
        ("id,question,weight\na,One?,1\nb,Two?,n/a\n", "line 3: “n/a” is no weight"),
        ("id,question\na,\"One?\nb,Two?\n", "line 2: a quotation mark opens a cell"),
        ("id,question\na,Is it locked, and lit?\n", "line 2: there is text below no heading"),
        ("id,question\n1.1,One\n1.10,Two\n1.1,Ten\n", "line 4: “1.1” is there twice"),
        ("one,two\na,b\n", "no column holds questions"),
    ] {
        let err = import_text("a.csv", text).unwrap_err().to_string();
        assert!(err.contains(expected), "{err}");
    }
    let text = "area,question\nYard,Locked?\nYard,Locked?\nQuay,Locked?\n";
    assert_eq!(list_questions("a.csv", text.as_bytes()).len(), 3);
}

#[test]
fn withdrawn_rows_are_not_asked() {
    let found = import_text("a.csv", "id,question\na,Locked?\nb,[Withdrawn: see a]\n").unwrap();
    assert_eq!((found.counts.assessable, found.counts.withdrawn), (1, 1));
}

#[test]
fn numbers_and_people_never_become_questions() {
    for text in
        ["No,Question\n1,2.5\n2,3\n", "ID,Name,Backups\n1,Ben Adler,Now and then\n2,Eva Roth,3\n"]
    {
        assert!(import_text("a.csv", text).is_err(), "{text}");
    }
}

/// Headings above a client's findings.
const PRIVATE: [&str; 16] = [
    "Gap",
    "Gap description",
    "Description",
    "Details",
    "Current state",
    "Control implementation",
    "Existing controls",
    "Risk category",
    "Recommendation",
    "Rationale",
    "Finding title",
    "Control owner",
    "Control in place",
    "Requirement gap",
    "Zjištění",
    "",
];

proptest! {
    #[test]
    fn the_usual_columns_of_findings_are_not_proposed_for_a_framework(
        private in prop::sample::subsequence(PRIVATE.to_vec(), 1..8).prop_shuffle(),
        wording in prop::sample::select(&["Question", "Control", "Requirement", "Title", "Control area"][..]),
        position in 0..8_usize,
    ) {
        let row = |first: &str, asked: &str, mut cells: Vec<String>, status: &str| {
            cells.insert(position.min(cells.len()), asked.to_owned());
            format!("{first},{},{status}\n", cells.join(","))
        };
        let secret = |n| vec![format!("The secret door {n} is open"); private.len()];
        let text = [
            row("Ref", wording, private.iter().copied().map(str::to_owned).collect(), "Status"),
            row("K1", "Doors are locked", secret(1), "Partial"),
            row("", "", secret(2), ""),
            row("K2", "Keys are counted", secret(3), "Compliant"),
        ];
        let found = import_text("a.csv", &text.concat()).unwrap();
        let pack = String::from_utf8(found.framework.canonical_bytes()).unwrap();
        prop_assert!(pack.contains("Keys are counted") && !pack.contains("secret"), "{pack}");
    }
}

#[test]
fn an_assessors_column_is_neither_wording_nor_guidance_nor_dimension() {
    for heading in ["Control deficiencies", "Auditor guidance", "Help needed", "Problem area"] {
        let text = format!(
            "Ref,Title,Status,{heading}\nK1,Doors are locked,Partial,A secret door\nK2,Keys are counted,Compliant,A secret key\n"
        );
        let found = import_text("a.csv", &text).unwrap();
        let pack = String::from_utf8(found.framework.canonical_bytes()).unwrap();
        assert!(pack.contains("Keys are counted") && !pack.contains("secret"), "{heading}");
    }
}

#[test]
fn all_errors_in_a_list_are_listed() {
    let text = "id,question,weight\na,One?,heavy\nb,Two?,1\nc,Three?,light\n";
    let err = import_text("l.csv", text).unwrap_err();
    let lines: Vec<_> = err.problems().iter().map(|it| it.line).collect();
    assert_eq!(lines, [Some(2), Some(4)], "{err}");
}

/// Exports a framework to every format, and checks that the import gives the same framework.
fn check_round_trip(framework: &Framework) {
    for (path, bytes) in
        [("f.yaml", export::export_yaml(framework)), ("f.json", framework.canonical_bytes())]
    {
        let found =
            import_framework(&SourceFile { path, bytes: &bytes }, &ImportOptions::default());
        let found = found
            .unwrap_or_else(|err| panic!("{path}: {err}\n{}", String::from_utf8_lossy(&bytes)));
        assert_eq!(found.framework.pack(), framework.pack(), "{path}");
        assert_eq!(found.framework.hash(), framework.hash(), "{path}");
        assert_eq!(found.format, SourceFormat::Pack);
    }
}

#[test]
fn shipped_frameworks_are_unchanged_by_export_and_import() {
    for framework in shipped_frameworks() {
        check_round_trip(&framework);
    }
}

/// Framework with unknown keys, and with texts that a parser could misread.
const UNUSUAL_PACK: &str = r#"{"muster_pack": 1, "id": "odd", "version": "1", "title": {"en": "Odd", "de": "Sonderbar"},
  "languages": ["en", "de"], "house": {"number": 7, "half": 0.5},
  "scales": {"s": {"options": [{"id": "=1", "label": {"en": "-"}, "value": "-1", "met": false},
                               {"id": "b", "value": "7/3", "met": true, "credit": "1", "met_if": [{"tag": "t,1", "needs": "tested"}]}],
                   "numbers": [0, 2], "na": "deny", "value": 3, "color": "red"}},
  "nodes": [{"id": "d", "kind": "dimension", "text": {"en": "=SUM(A1)", "de": " mit\nZeilen\t"}, "value": 5, "label": {"x": 1}, "row": "r", "Owner": "Ida",
     "number": "12", "list": "[not json", "empty": "", "nothing": null, "anchor:en:b": "no anchor", "-x": true, " y": 1,
     "children": [{"id": "q1", "kind": "question", "ref": "1.10", "text": {"en": "'quoted'"}, "assessable": true, "scale": "s",
        "anchors": {"=1": {"en": "low"}, "b": {"de": "hoch"}}, "recommendation": {"b": {"en": "rest"}},
        "tags": ["t,1", "a|b", " ", "\\"], "weight": "0.5", "level": 2, "points": "3", "status": "live",
        "evidence": {"kind": "log", "max_age_days": 9}},
       {"id": "q2", "kind": "question", "text": {"en": "yes"}, "assessable": true, "answer": "percent", "tags": ["[1]"],
        "depends_on": {"node": "q1", "options": ["b"]}}]}],
  "measures": [{"id": "m", "at": "root", "of": "items", "op": "mean", "blank": {"value": "1"}, "na": "exclude"}],
  "mappings": [{"node": "q1", "framework": "other", "other": "=x", "relation": "equal"}],
  "baselines": {"small": {"title": {"en": "Small"}, "tags": ["t,1"]}}}"#;

#[test]
fn unknown_keys_formulas_blanks_and_brackets_are_unchanged_by_export_and_import() {
    let framework = Framework::parse(UNUSUAL_PACK.as_bytes(), "odd.json").unwrap();
    check_round_trip(&framework);
}

#[test]
fn an_export_as_json_is_indented_and_gives_the_same_pack() {
    let framework = Framework::parse(UNUSUAL_PACK.as_bytes(), "odd.json").unwrap();
    let exported = export::export_json(&framework);
    assert!(exported.starts_with(b"{\n  \""), "each value has a line");
    assert_eq!(Framework::parse(&exported, "odd.json").unwrap(), framework);
}

fn any_value() -> impl Strategy<Value = serde_json::Value> {
    use serde_json::{Value, json};
    let leaf = prop_oneof![
        Just(Value::Null),
        any::<bool>().prop_map(Value::from),
        any::<i64>().prop_map(Value::from),
        (-1.0e9_f64..1.0e9).prop_map(Value::from),
        any_text().prop_map(Value::from),
    ];
    leaf.prop_recursive(3, 12, 4, |inner| {
        prop_oneof![
            prop::collection::vec(inner.clone(), 0..4).prop_map(Value::from),
            prop::collection::btree_map(any_text(), inner, 0..4).prop_map(|it| json!(it)),
        ]
    })
}

fn any_text() -> impl Strategy<Value = String> {
    prop_oneof![
        "[ a-z=@+'\",;|\\\\\\[{:#&<>_x0-9\n\t-]{0,12}",
        "\\PC{0,8}",
        Just("_x0041_".to_owned()),
        Just("~".to_owned()),
        Just("2026-01-01".to_owned()),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]
    #[test]
    fn random_texts_and_keys_are_unchanged_by_export_and_import(
        keys in prop::collection::btree_map(any_text(), any_value(), 0..5),
        words in any_text(),
        tags in prop::collection::vec(any_text(), 0..3),
    ) {
        let mut pack: Pack = serde_json::from_str(UNUSUAL_PACK).unwrap();
        let node = &mut pack.nodes[0].children[1];
        node.tags = tags;
        node.guidance.insert("en".to_owned(), format!("{words}."));
        node.extra.extend(keys);
        // Only valid frameworks can be exported.
        let Ok(framework) = Framework::from_pack(pack) else { return Ok(()) };
        check_round_trip(&framework);
    }
}
