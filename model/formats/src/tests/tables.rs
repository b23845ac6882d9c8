//! Tests of question lists without a fixed format, and of the spreadsheets that frameworks are exported to.

use expect_test::expect;
use muster_model::framework::{Framework, Pack, ScaleOption, shipped_frameworks};
use proptest::prelude::*;

use super::{check, import_text};
use crate::{
    ColumnRole, ImportError, ImportOptions, SourceFile, SourceFormat, export, import_framework,
    preview_list, sheet,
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
    let text = "\u{feff}Control ID;Family;Control Title;Description;Owner;Maturity Level\n\
                SH-1;Tools;Hang up tools;On hooks;Ida;1\n\
                SH-2;Tools;\"Sharpen; oil\";;;2\n\
                \n\
                SH-3;Paths;Sweep paths;With a broom;Bo;1\n";
    check(
        &import_text("my shed.csv", text),
        &expect![[r"
            list “my-shed” 1 by ; 5 nodes, 3 assessable, 0 questions, 0 choices, 0 withdrawn, 0 groups
              family tools-11a2d6f6 | en: Tools
                ? question SH-1 | en: Hang up tools | en: On hooks (compliance)
                ? question SH-2 | en: Sharpen; oil (compliance)
              family paths-fe8ba0a3 | en: Paths
                ? question SH-3 | en: Sweep paths | en: With a broom (compliance)
            scale compliance: not-met partly met
            measure part Share
            measure overall Share
            note columns: “Control ID” is the id, “Family” is the heading, “Control Title” is the text, “Description” is the guidance, “Maturity Level” is the level
        "]],
    );
    let preview =
        preview_list(&SourceFile { path: "my shed.csv", bytes: text.as_bytes() }).unwrap();
    assert_eq!(preview.total, 3);
    assert_eq!(
        preview.roles,
        [
            ColumnRole::Id,
            ColumnRole::Group,
            ColumnRole::Text,
            ColumnRole::Guidance,
            ColumnRole::Keep,
            ColumnRole::Level
        ]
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
        texts.map(|it| it.map_or("", |it| it["en"].as_str())).collect()
    };
    assert_eq!(descriptions(0), ["Nobody", "One of us", "A named person"]);
    assert_eq!(descriptions(1), ["Nobody", "", "Everybody"]);
}

/// Imports a list with these headings for levels. Returns the numbers and labels of its levels, lowest first, and the
/// framework.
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

#[test]
fn the_roles_of_columns_can_be_set() {
    let text = "A,B,C\nx,Lock,nights\n";
    let file = SourceFile { path: "list.csv", bytes: text.as_bytes() };
    let err = import_framework(&file, &ImportOptions::default());
    assert!(matches!(err, Err(ImportError::Unknown(_))), "{err:?}");
    let roles = Some(vec![ColumnRole::Id, ColumnRole::Text, ColumnRole::Ignore]);
    let found = import_framework(&file, &ImportOptions { roles, ..ImportOptions::default() });
    check(
        &found,
        &expect![[r"
            list “list” 1 by ; 1 nodes, 1 assessable, 0 questions, 0 choices, 0 withdrawn, 0 groups
              ? question x | en: Lock (compliance)
            scale compliance: not-met partly met
            measure part Share
            measure overall Share
            note columns: “A” is the id, “B” is the text
        "]],
    );
}

#[test]
fn a_list_may_have_ids_and_points_without_texts() {
    check(
        &import_text("points.csv", "identifier,value,partial_value\n03.01,5,0\n03.02,3,1\n"),
        &expect![[r"
            list “points” 1 by ; 2 nodes, 2 assessable, 0 questions, 0 choices, 0 withdrawn, 0 groups
              ? question 03.01 | en: 03.01 (compliance)
              ? question 03.02 | en: 03.02 (compliance)
            scale compliance: not-met partly met
            measure part Share
            measure overall Share
            note columns: “identifier” is the id, “value” is the points, “partial_value” is the points if partly met
        "]],
    );
}

/// Imports a list. Returns its questions, each with the headings above it, and the notes.
fn list_questions(path: &str, bytes: &[u8]) -> (Vec<String>, Vec<String>) {
    let found = import_framework(&SourceFile { path, bytes }, &ImportOptions::default());
    let found = found.unwrap_or_else(|err| panic!("{err}"));
    let mut questions = Vec::new();
    let mut to_visit: Vec<(String, &muster_model::framework::Node)> =
        found.framework.pack().nodes.iter().rev().map(|it| (String::new(), it)).collect();
    while let Some((parent_path, node)) = to_visit.pop() {
        let node_path = format!("{parent_path}{}", node.text["en"]);
        if node.assessable {
            questions.push(node_path.clone());
        }
        to_visit.extend(node.children.iter().rev().map(|it| (format!("{node_path} > "), it)));
    }
    (questions, found.skipped.iter().map(ToString::to_string).collect())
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
        let questions = list_questions("a.csv", text.as_bytes()).0;
        assert!(matches!(&questions[..], [it] if it.ends_with("Is it locked?")), "{questions:?}");
    }
}

#[test]
fn headings_and_totals_are_not_read_as_questions() {
    for (text, expected) in [
        ("id,title\nA.5,Yard\nA.5.1,Gate\nA.5.2,Lamp\n", &["Yard > Gate", "Yard > Lamp"][..]),
        (
            "Section #,Check #,Title\n1,,Yard\n1,1.1,Gate\n2,,Quay\n2,2.1,Lamp\n",
            &["Yard > Gate", "Quay > Lamp"],
        ),
        ("assessable,depth,ref_id,name\n,1,A,Yard\nx,2,A.1,Gate\n", &["Yard > Gate"]),
        (
            "id,question,weight\nYard,,\na,Gate,1\nb,Lamp,1\nTotal,,2\n",
            &["Yard > Gate", "Yard > Lamp"],
        ),
        (
            "area,topic,question\nYard,Wall,Gate\n,,Lamp\n,Quay,Rope\nHall,,Door\n",
            &["Yard > Wall > Gate", "Yard > Wall > Lamp", "Yard > Quay > Rope", "Hall > Door"],
        ),
    ] {
        assert_eq!(list_questions("a.csv", text.as_bytes()).0, expected, "{text}");
    }
}

#[test]
fn errors_in_a_list_have_their_line() {
    for (text, expected) in [
        ("id,question,weight\na,One?,1\nb,Two?,n/a\n", "line 3: “n/a” is no weight"),
        (
            "id,question,weight\na,One?,1\nb,,2\n",
            "line 3: “b” has no words in the column “question”",
        ),
        ("id,question\na,\"One?\nb,Two?\n", "line 2: a quotation mark opens a cell"),
        ("id,question\na,Is it locked, and lit?\n", "line 2: there is text below no heading"),
        ("id,question\n1.1,One\n1.10,Two\n1.1,Ten\n", "formatted as text"),
        ("one,two\na,b\n", "line 1: none of the columns “one”, “two” holds questions"),
    ] {
        let err = import_text("a.csv", text).unwrap_err().to_string();
        assert!(err.contains(expected), "{err}");
    }
    let text = "area,question\nYard,Locked?\nYard,Locked?\nQuay,Locked?\n";
    let (questions, notes) = list_questions("a.csv", text.as_bytes());
    assert_eq!(questions.len(), 3);
    let twice = "“Locked?” is there twice under “Yard”, in lines 2 and 3; both are kept";
    assert!(notes.iter().any(|it| it == twice), "{notes:?}");
}

#[test]
fn duplicate_ids_and_sheets_of_answers_are_refused() {
    let text = "id,parent,question\na,,One\na,,Two\n";
    let roles = Some(vec![ColumnRole::Id, ColumnRole::Parent, ColumnRole::Text]);
    let file = SourceFile { path: "l.csv", bytes: text.as_bytes() };
    let err =
        import_framework(&file, &ImportOptions { roles, ..ImportOptions::default() }).unwrap_err();
    assert_eq!(
        err.to_string(),
        "l.csv: line 3: “a” is there twice, first in line 2 (give each node its own id)"
    );
    let err = import_text("a.csv", "question,level,na,dont_know\nq,1,,\n").unwrap_err();
    assert!(err.to_string().contains("a sheet of answers"), "{err}");
}

#[test]
fn errors_in_an_exported_spreadsheet_have_their_line() {
    let text = "row,id,parent,text:en,assessable,scale,weight,value,data\n\
                framework,id,,,,,,,shed\n\
                framework,version,,,,,,,\"\"\"1\"\"\"\n\
                framework,languages,,,,,,,\"[\"\"en\"\"]\"\n\
                framework,title,,Shed,,,,,\n\
                scale,level,,,,,,,\n\
                option,low,level,Low,,,,1,\n\
                option,high,level,High,,,,2,\n\
                node,d,,Tools,,,,,\n\
                node,q,d,Hooks?,yes,levl,1,,\n";
    check(
        &import_text("shed.csv", text),
        &expect![[r"
            refused: shed.csv: line 10: nodes[0].children[0].scale: there is no scale “levl”, and 1 more problem (check the spelling, or add it)
        "]],
    );
    let text =
        text.replace("levl", "level").replace("Hooks?,yes,level,1", "Hooks?,yes,level,heavy");
    check(
        &import_text("shed.csv", &text),
        &expect![[r"
            refused: shed.csv: line 10: nodes[0].children[0].weight: “heavy” is not an exact number: write it like 3, 2.6 or 7/3 (write it in the form that is expected here)
        "]],
    );
    let text = text.replace("heavy", "2").replace("node,q,d", "node,q,e");
    check(
        &import_text("shed.csv", &text),
        &expect![[r"
            refused: shed.csv: line 10: “q” stands below “e” (no row above is a node called so; put the parent first)
        "]],
    );
    let text = text.replace("node,q,e", "node,q,d");
    check(
        &import_text("shed.csv", &text),
        &expect![[r"
            Muster spreadsheet “shed” 1 by ; 2 nodes, 1 assessable, 1 questions, 2 choices, 0 withdrawn, 0 groups
              question d | en: Tools
                ? question q | en: Hooks? (level)
            scale level: low high
        "]],
    );
}

#[test]
fn all_errors_in_a_workbook_are_listed_with_sheet_and_line() {
    let mut book = rust_xlsxwriter::Workbook::new();
    let sheets: [(&str, &[&[&str]]); 2] = [
        (
            "Pack",
            &[
                &["row", "id", "parent", "text", "data"],
                &["framework", "id", "", "", "shed"],
                &["framework", "version", "", "", "2026"],
                &["framework", "title", "", "Shed", ""],
                &["luck", "", "", "", ""],
            ],
        ),
        (
            "Questions",
            &[
                &["row", "id", "parent", "text", "data"],
                &["node", "d", "", "Tools", ""],
                &["node", "q", "d", "Hooks?", "{broken"],
                &["node", "r", "d", "Saws?", "[broken"],
            ],
        ),
    ];
    for (name, rows) in sheets {
        let sheet = book.add_worksheet();
        sheet.set_name(name).unwrap();
        for (row, cells) in (0..).zip(rows) {
            for (column, cell) in (0..).zip(*cells) {
                sheet.write(row, column, *cell).unwrap();
            }
        }
    }
    let bytes = book.save_to_buffer().unwrap();
    let file = SourceFile { path: "shed.xlsx", bytes: &bytes };
    let err = import_framework(&file, &ImportOptions::default()).unwrap_err();
    assert!(err.to_string().contains(", and 2 more problems ("), "{err}");
    let places: Vec<_> = err.problems().iter().map(|it| (it.path.as_str(), it.line)).collect();
    let (pack, questions) = ("shed.xlsx, sheet “Pack”", "shed.xlsx, sheet “Questions”");
    assert_eq!(places, [(pack, Some(5)), (questions, Some(3)), (questions, Some(4))]);
}

#[test]
fn all_errors_in_a_list_are_listed() {
    let text = "id,question,weight\na,One?,heavy\nb,Two?,1\nc,Three?,light\n";
    let err = import_text("l.csv", text).unwrap_err();
    let lines: Vec<_> = err.problems().iter().map(|it| it.line).collect();
    assert_eq!(lines, [Some(2), Some(4)], "{err}");
}

#[test]
fn a_version_typed_as_a_number_is_text() {
    let text = "row,id,parent,text,assessable,scale,ref,data\n\
                framework,id,,,,,,2026\n\
                framework,version,,,,,,2026.10\n\
                framework,languages,,,,,,\"[\"\"en\"\"]\"\n\
                framework,title,,Shed,,,,\n\
                scale,level,,,,,,\n\
                option,1,level,Low,,,,\n\
                option,2,level,High,,,,\n\
                node,1,,Hooks?,yes,level,1.10,\n";
    let found = import_text("shed.csv", text).unwrap().framework;
    let pack = found.pack();
    assert_eq!((pack.id.as_str(), pack.version.as_str()), ("2026", "2026.10"));
    assert_eq!((pack.nodes[0].id.as_str(), pack.nodes[0].reference.as_str()), ("1", "1.10"));
}

/// Exports a framework to every format, and checks that the import gives the same framework.
fn check_round_trip(framework: &Framework) {
    for (path, bytes) in [
        ("f.csv", export::export_csv(framework)),
        ("f.xlsx", export::export_xlsx(framework).unwrap()),
        ("f.yaml", export::export_yaml(framework)),
        ("f.json", framework.canonical_bytes()),
    ] {
        let found =
            import_framework(&SourceFile { path, bytes: &bytes }, &ImportOptions::default());
        let found = found
            .unwrap_or_else(|err| panic!("{path}: {err}\n{}", String::from_utf8_lossy(&bytes)));
        assert_eq!(found.framework.pack(), framework.pack(), "{path}");
        assert_eq!(found.framework.hash(), framework.hash(), "{path}");
        let format = if path.ends_with("csv") || path.ends_with("xlsx") {
            SourceFormat::Layout
        } else {
            SourceFormat::Pack
        };
        assert_eq!(found.format, format);
    }
}

#[test]
fn shipped_frameworks_are_unchanged_by_export_and_import() {
    for framework in shipped_frameworks() {
        check_round_trip(&framework);
    }
}

/// Framework with unknown keys, and with texts that spreadsheets could misread.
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
