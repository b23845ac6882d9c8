//! Tests of answer sheets.

use std::sync::{Arc, LazyLock};

use expect_test::{Expect, expect};
use muster_scoring::{answer::evidence::Evidence, framework::shipped_framework};
use proptest::prelude::*;

use super::*;

static FRAMEWORK: LazyLock<Arc<Framework>> =
    LazyLock::new(|| shipped_framework("five-dimensions").unwrap());

fn framework() -> &'static Framework {
    &FRAMEWORK
}

/// Reads a sheet and formats its answers or problems.
fn read_and_format(bytes: &[u8]) -> String {
    let read = read_answers(bytes, framework());
    match read.and_then(|it| Ok((it.applied_to(&BTreeMap::new())?, it.blank))) {
        Ok((answers, blank)) => {
            let line = |(id, it): &(NodeId, Answer)| {
                format!("{id}: {:?} {:?} {:?} {:?}", it.value, it.note, it.basis, it.evidence)
            };
            let mut lines: Vec<String> = answers.iter().map(line).collect();
            lines.push(format!("{blank} blank\n"));
            lines.join("\n")
        }
        Err(problems) => {
            let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
            lines.join("\n") + "\n"
        }
    }
}

/// Asserts the answers or problems of a sheet.
fn check_sheet(sheet: &str, expected: &Expect) {
    expected.assert_eq(&read_and_format(sheet.as_bytes()));
}

#[test]
fn levels_are_read_by_id_number_or_label() {
    check_sheet(
        "question,level,note\n\
         leadership.plan,level3,\n\
         leadership.budget,4,\"money, mostly\"\n\
         leadership.agenda,deFINED,\n\
         leadership.ownership,,\n",
        &expect![[r#"
            leadership.plan: Option(Name("level3")) "" Claimed []
            leadership.budget: Option(Name("level4")) "money, mostly" Claimed []
            leadership.agenda: Option(Name("level3")) "" Claimed []
            1 blank
        "#]],
    );
}

#[test]
fn a_row_with_totals_is_left_out_with_a_note() {
    let text = "question,level,note\nleadership.plan,3,\nTotal,3,\n,,Summe\n";
    let read = read_answers(text.as_bytes(), framework()).unwrap();
    assert_eq!(read.entries.len(), 1);
    let expected = ["line 3 is left out: it holds totals", "line 4 is left out: it holds totals"];
    assert_eq!(read.notes, expected);
}

/// Two scales whose option ids are 0 and 1, as after some imports, while their level numbers are 1
/// and 2. In the scale `digits`, the labels are 0 and 1 too.
const SCORES: &str = r#"
muster_pack: 1
id: scores
version: "1"
title: {en: Scores}
languages: [en]
scales:
  named: {options: [{id: "0", label: {en: None}, value: 0}, {id: "1", label: {en: Some}, value: 1}]}
  digits: {options: [{id: "0", label: {en: "0"}, value: 0}, {id: "1", label: {en: "1"}, value: 1}]}
nodes:
  - {id: a, kind: dimension, text: {en: A}, children: [{id: q, assessable: true, scale: named, text: {en: Q}}, {id: r, assessable: true, scale: digits, text: {en: R}}]}
"#;

#[test]
fn a_number_is_read_as_level_number_not_as_value_or_id() {
    let framework = Framework::parse(SCORES.as_bytes(), "a.yaml").unwrap();
    let level = |question: &str, text: &str| {
        let scale = framework.scale_of(framework.node(&question.parse().unwrap()).unwrap());
        find_option(scale.unwrap(), text).map(|it| it.id.to_string())
    };
    let levels = |question: &str, texts: &[&str]| -> Vec<Option<String>> {
        texts.iter().map(|it| level(question, it)).collect()
    };
    let first = Some("0".to_owned());
    let second = Some("1".to_owned());
    assert_eq!(levels("q", &["1", "1.0", "1 – None", "1 (None)", "none"]), vec![first.clone(); 5]);
    assert_eq!(levels("q", &["2", "2,0", "2 – Some", "some"]), vec![second.clone(); 4]);
    // Earlier versions wrote the value before the label.
    assert_eq!(levels("q", &["0 – None", "1 – Some"]), [first.clone(), second.clone()]);
    assert_eq!(levels("q", &["0", "3", "100 %"]), [None, None, None]);
    // Here “1” is ambiguous: the first level, or the one with this label.
    assert_eq!(levels("r", &["1", "1 – 0", "2 – 1", "2"]), [None, first, second.clone(), second]);

    let questions = framework.questions();
    let answer = |option: &str| Answer::new(AnswerValue::Option(option.parse().unwrap()));
    for option in ["0", "1"] {
        let answers = questions.iter().map(|it| (it.id.clone(), answer(option))).collect();
        let book = write_workbook(&framework, &questions, &answers, SheetForm::default()).unwrap();
        for sheet in [write_answers(&framework, &questions, &answers, SheetForm::default()), book] {
            let read = read_answers(&sheet, &framework).unwrap().applied_to(&BTreeMap::new());
            assert_eq!(read.unwrap().into_iter().collect::<BTreeMap<_, _>>(), answers);
        }
    }
}

const GERMAN_HEADINGS: &str = "ID; Dimension; Frage; Reifegrad; Kommentar; Trifft nicht zu, weil; Weiß nicht; \
    Antwort in Worten; Grundlage; Geprüft am; Nachweise; Reifegrade; Stand beim Export";

#[test]
fn a_german_sheet_is_read_in_both_languages() {
    let german = shipped_framework("five-dimensions").unwrap().in_language("de");
    let questions = german.questions();
    let with_scale: Vec<&Node> = questions.into_iter().filter(|it| it.scale.is_some()).collect();
    let answer = |n: usize| Answer::new(AnswerValue::Option(format!("level{n}").parse().unwrap()));
    let mut answers: BTreeMap<NodeId, Answer> =
        with_scale.iter().zip(1..=5).map(|(it, n)| (it.id.clone(), answer(n))).collect();
    let unknown = Answer { basis: AnswerBasis::Documented, ..Answer::new(AnswerValue::DontKnow) };
    answers.insert(with_scale[0].id.clone(), unknown);
    let language = SheetLanguage(muster_base::language::Locale::German);
    let form = SheetForm { language, ..SheetForm::default() };
    let book = write_workbook(&german, &with_scale, &answers, form).unwrap();
    let table = books::read_sheets(&SourceFile { path: "", bytes: &book }).unwrap().swap_remove(0);
    let headings = table.header.join("; ");
    assert_eq!((&*table.name, &*headings), ("Antworten", GERMAN_HEADINGS));
    let first = &table.rows[0].cells;
    let second = &table.rows[1].cells;
    assert_eq!([&*first[0], &*first[6], &*first[8]], [&*with_scale[0].reference, "ja", "belegt"]);
    let dimension = german.localized(&german.dimensions()[0].text);
    assert_eq!([&*second[1], &*second[3]], [dimension, "2 – Teilweise"]);
    let csv = write_answers(&german, &with_scale, &answers, form);
    for sheet in [book, csv] {
        for framework in [framework(), &german] {
            let read = read_answers(&sheet, framework).unwrap().applied_to(&BTreeMap::new());
            assert_eq!(read.unwrap().into_iter().collect::<BTreeMap<_, _>>(), answers);
        }
    }
    check_sheet(
        "question,level\nleadership.plan,gesteuert\nleadership.budget,5 – optimiert\n",
        &expect![[r#"
            leadership.plan: Option(Name("level4")) "" Claimed []
            leadership.budget: Option(Name("level5")) "" Claimed []
            0 blank
        "#]],
    );
}

#[test]
fn questions_are_found_by_reference_or_text() {
    let framework = framework();
    let question = |id: &str| framework.node(&id.parse().unwrap()).unwrap();
    let plan = question("leadership.plan");
    let share = question("staffing.preparing-share");
    check_sheet(
        &format!(
            "Frage;Stufe;Kommentar;Antwort;Weiß nicht;Grundlage\n{};3;gut;;nein;belegt\n{};;;12,5;;\n\
             measurement.review;;;;ja;\n",
            plan.text["de"], share.reference
        ),
        &expect![[r#"
            leadership.plan: Option(Name("level3")) "gut" Documented []
            staffing.preparing-share: Number("12.5") "" Claimed []
            measurement.review: DontKnow "" Claimed []
            0 blank
        "#]],
    );
}

#[test]
fn other_delimiters_and_spellings_are_read() {
    check_sheet(
        "\u{feff}Question;Title;Level;Na;Dont know;Basis;Date;Evidence;Text\r\n\
         processes.exercises;x;4;;;tested;2026-03-01;Record A | Record B;\r\n\
         processes.travel;x;;nobody travels;;;;;\r\n\
         \r\n\
         measurement.review;x;;;x;;;;\r\n\
         staffing.preparing-share;x;;;;;;;35 %\r\n",
        &expect![[r#"
            processes.exercises: Option(Name("level4")) "" Tested(Date(2026-03-01)) ["Record A", "Record B"]
            processes.travel: NotApplicable { reason: "nobody travels" } "" Claimed []
            measurement.review: DontKnow "" Claimed []
            staffing.preparing-share: Number("35") "" Claimed []
            0 blank
        "#]],
    );
    check_sheet(
        "question;level;dont_know\r\nmeasurement.review;;x\r\n\r\nmeasurement.speed;;vielleicht\r\n",
        &expect![[r"
            line 4, dont_know: “vielleicht” is neither yes nor no (write yes, or leave it empty)
        "]],
    );
}

#[test]
fn all_problems_are_reported_at_once() {
    check_sheet(
        "question,level,na,dont_know,note,basis,date,text\n\
         leadership.plan,9,,,,,,\n\
         leadership.plan,3,,,,,,\n\
         nowhere,3,,,,,,\n\
         ,3,,,,,,\n\
         leadership.budget,3,because,,,,,\n\
         leadership.agenda,3,,,,tested,,\n\
         leadership.ownership,3,,,,claimed,2026-01-01,\n\
         leadership.risk-acceptance,3,,,,heard,,\n\
         leadership.night,3,,,,,,\n\
         leadership.speaking-up,,,,,,,words\n\
         staffing.preparing-share,,,,,,,120\n\
         leadership.crisis-decisions,3,,,,tested,2026-02-30,\n\
         leadership.one-programme,,,,only a note,,,\n",
        &expect![[r"
            line 2, level: “leadership.plan” has no level “9” (levels are 1 (Ad hoc), 2 (Partial), 3 (Defined), 4 (Managed), 5 (Optimizing))
            line 3, question: “leadership.plan” was answered in line 2 already (keep one of the two lines)
            line 4, question: there is no question “nowhere” in this framework (`muster questions` lists them)
            line 5, question: the question is missing
            line 6: the line says more than one thing (give one of level, na, dont_know, text)
            line 7, basis: the day of the test is missing (give a date like 2026-11-21)
            line 8, basis: a date goes with basis tested only (say tested, or drop the date)
            line 9, basis: there is no basis “heard” (use claimed, documented or tested)
            line 10, level: “leadership.night” has no levels (answer it in the column text)
            line 11, text: “leadership.speaking-up” is answered with a level, not with text
            line 12, text: “120” is not a number from 0 to 100
            line 13, date: “2026-02-30” is not a day: write it as YYYY-MM-DD
        "]],
    );
}

#[test]
fn an_anonymous_report_is_refused_in_one_sentence() {
    check_sheet(
        "question,level,respondent\nleadership.plan,3,\nleadership.plan,4,\n",
        &expect![[r"
            the sheet does not say whose answers it holds (an anonymous report can't be imported)
        "]],
    );
}

#[test]
fn a_sheet_with_other_columns_is_refused() {
    check_sheet(
        "level,comment,level\nx\n",
        &expect![[r"
            line 1: there is no column “question”, so this is not a sheet of answers (columns are question, level, na, dont_know, note, basis, date, evidence, text)
        "]],
    );
    check_sheet(
        "",
        &expect![[r"
            the file is empty (choose another one)
        "]],
    );
    expect![[r"
        line 2, question: there is no question “léadership.plan” in this framework (`muster questions` lists them)
    "]]
    .assert_eq(&read_and_format(b"question,level\nl\xe9adership.plan,3\n"));
}

fn tested_answer(note: &str) -> Answer {
    let basis = AnswerBasis::Tested("2026-03-01".parse().unwrap());
    let evidence = vec![Evidence::new("minutes")];
    let value = AnswerValue::Option("level3".parse().unwrap());
    Answer { note: note.to_owned(), basis, evidence, ..Answer::new(value) }
}

/// Applies a sheet to an existing answer.
fn apply_sheet(sheet: &str, existing: &Answer) -> Answer {
    let existing = BTreeMap::from([("leadership.plan".parse().unwrap(), existing.clone())]);
    let read = read_answers(sheet.as_bytes(), framework()).unwrap();
    read.applied_to(&existing).unwrap().remove(0).1
}

#[test]
fn a_missing_column_changes_nothing() {
    let existing = tested_answer("seen");
    let level = AnswerValue::Option("level4".parse().unwrap());
    let with_note = |note: &str| Answer { note: note.to_owned(), ..tested_answer("seen") };
    for (sheet, expected) in [
        // The test proved the old level, so the basis falls back to “claimed”.
        (
            "question,level\nleadership.plan,4\n",
            Answer { value: level, basis: AnswerBasis::Claimed, ..tested_answer("seen") },
        ),
        ("question,note\nleadership.plan,new\n", with_note("new")),
        ("question,level,note\nleadership.plan,3,\n", with_note("")),
        ("question,level,note\nleadership.plan,,new\n", with_note("new")),
        ("question,level,basis\nleadership.plan,3,tested\n", existing.clone()),
        (
            "question,level,basis\nleadership.plan,3,\n",
            Answer { basis: AnswerBasis::Claimed, ..tested_answer("seen") },
        ),
        (
            "question,level,evidence\nleadership.plan,3,\n",
            Answer { evidence: vec![], ..tested_answer("seen") },
        ),
    ] {
        assert_eq!(apply_sheet(sheet, &existing), expected, "{sheet}");
    }
    let problems = read_new_answers(b"question,level,note\nleadership.plan,,new\n").unwrap_err();
    assert_eq!(
        problems[0].to_string().split(" (").next(),
        Some("line 2, note: there is a note but no answer")
    );
    let blank = read_answers(b"question,level,note\nleadership.plan,,\n", framework()).unwrap();
    assert_eq!((blank.entries.len(), blank.blank), (0, 1));
}

#[test]
fn an_exported_row_tells_whether_it_was_edited_and_which_answer_it_is_based_on() {
    let framework = framework();
    let original = tested_answer("seen");
    let other = tested_answer("later");
    let plan = framework.node(&"leadership.plan".parse().unwrap()).unwrap();
    let answers = BTreeMap::from([(plan.id.clone(), original.clone())]);
    let book = write_workbook(framework, &[plan], &answers, SheetForm::default()).unwrap();
    let csv = write_sheet(&[("leadership.plan", original.clone())]);
    let entry = |bytes: &[u8]| read_answers(bytes, framework).unwrap().entries.remove(0).1;
    for entry in [entry(&book), entry(csv.as_bytes())] {
        assert!(entry.is_unedited() && entry.is_based_on(Some(&original)));
        assert!(!entry.is_based_on(Some(&other)) && !entry.is_based_on(None));
    }
    let changed = entry(csv.replace("level3", "level4").as_bytes());
    assert!(!changed.is_unedited() && changed.is_based_on(Some(&original)));
    let handwritten = entry(b"question,level\nleadership.plan,3\n");
    assert!(
        !handwritten.is_unedited()
            && handwritten.is_based_on(None)
            && !handwritten.is_based_on(Some(&original))
    );
}

#[test]
fn unknown_columns_are_ignored_with_a_note() {
    let text = "ID,Level,My remarks\nL1,3,ask Tom\n";
    let read = read_answers(text.as_bytes(), framework()).unwrap();
    assert_eq!((read.entries.len(), read.unread_columns), (1, vec!["My remarks".to_owned()]));
    assert_eq!(read.notes, ["answers have no column “My remarks”, which was not read"]);
}

#[test]
fn dates_numbers_and_levels_are_read_as_spreadsheets_write_them() {
    check_sheet(
        "sep=;\r\nID;Question;Level;Comment;Tested on\r\n\
         leadership.plan;any words;3 – Defined;;01.03.2026\r\n\
         staffing.preparing-share;;12,5;;\r\n",
        &expect![[r#"
            leadership.plan: Option(Name("level3")) "" Tested(Date(2026-03-01)) []
            staffing.preparing-share: Number("12.5") "" Claimed []
            0 blank
        "#]],
    );
}

#[test]
fn a_file_of_another_kind_gives_one_problem() {
    let pack = framework().canonical_bytes();
    let problems = |bytes: &[u8]| read_answers(bytes, framework()).unwrap_err();
    for bytes in [&pack, &b"%PDF-1.7"[..].to_vec()] {
        assert_eq!(problems(bytes).len(), 1, "{:?}", problems(bytes));
    }
    assert_eq!(problems(&pack)[0].text, "this is JSON, not a table");
    let long = problems(b"question,level,note\nleadership.plan,4,seen, twice\n");
    assert_eq!((long.len(), long[0].line), (1, 2), "{long:?}");
    let open = problems(b"question,level,note\nleadership.plan,4,\"seen\nleadership.budget,2,no\n");
    assert_eq!((open.len(), open[0].line), (1, 2), "{open:?}");
}

#[test]
fn the_number_of_reported_problems_is_limited() {
    let rows = "nowhere,3\n".repeat(1000);
    let problems =
        read_answers(format!("question,level\nL1,3\n{rows}").as_bytes(), framework()).unwrap_err();
    assert_eq!(problems.len(), MAX_PROBLEMS + 1);
    assert_eq!(problems.last().unwrap().text, "800 more problems follow");
    let other = read_answers(format!("question,level\n{rows}").as_bytes(), framework());
    let problems = other.unwrap_err();
    assert_eq!(problems.len(), 1, "{problems:?}");
    assert_eq!(problems[0].text, "no row names a question of this framework");
}

#[test]
fn cells_are_protected_against_formulas() {
    for text in ["=1+1", "+1", "-1", "@SUM(A1)", "\tx", "\r=1", "'=1", "'", "＝1"] {
        let mut answer = Answer::new(AnswerValue::Option("level3".parse().unwrap()));
        text.clone_into(&mut answer.note);
        let written = write_sheet(&[("leadership.plan", answer.clone())]);
        let mut reader = csv::Reader::from_reader(written.as_bytes());
        let record = reader.records().next().unwrap().unwrap();
        assert!(record.iter().all(|it| !it.starts_with(['=', '+', '-', '@', '\t', '\r', '＝'])));
        assert_eq!(
            read_new_answers(written.as_bytes()),
            Ok(vec![("leadership.plan".parse().unwrap(), answer)])
        );
    }
}

/// Reads a sheet for questions without answers.
fn read_new_answers(bytes: &[u8]) -> Result<Vec<(NodeId, Answer)>, Vec<SheetProblem>> {
    read_answers(bytes, framework())?.applied_to(&BTreeMap::new())
}

/// Writes a CSV sheet.
fn write_sheet(answers: &[(&str, Answer)]) -> String {
    let framework = framework();
    let questions = framework.questions();
    let answers = answers.iter().map(|(id, it)| (id.parse().unwrap(), it.clone())).collect();
    String::from_utf8(write_answers(framework, &questions, &answers, SheetForm::default())).unwrap()
}

/// Random texts, some of which could be run as formulas.
fn random_text() -> impl Strategy<Value = String> {
    prop_oneof!["[ -~]{0,12}", "[='+@,;\"|\\\\\t\r\n'a]{0,8}", "\\PC{0,8}"]
}

fn basis() -> impl Strategy<Value = AnswerBasis> {
    prop_oneof![
        Just(AnswerBasis::Claimed),
        Just(AnswerBasis::Documented),
        (0_i64..30_000).prop_map(|it| AnswerBasis::Tested(muster_base::time::Date::of_days(it))),
    ]
}

fn any_value() -> impl Strategy<Value = AnswerValue> {
    let reason = random_text()
        .prop_map(|it| it.trim().to_owned())
        .prop_filter("a reason", |it| !it.is_empty());
    prop_oneof![
        (1_u8..=5)
            .prop_map(|it| AnswerValue::Option(format!("level{it}").parse::<OptionId>().unwrap())),
        reason.prop_map(|reason| AnswerValue::NotApplicable { reason }),
        Just(AnswerValue::DontKnow),
    ]
}

fn evidence() -> impl Strategy<Value = Vec<Evidence>> {
    let item = random_text().prop_map(|it| it.trim().to_owned());
    let item = item.prop_filter("an item", |it| !it.is_empty()).prop_map(Evidence::new);
    prop::collection::vec(item, 0..3)
}

proptest! {
    #[test]
    fn an_exported_answer_reads_back_the_same(
        value in any_value(), note in random_text(), basis in basis(), evidence in evidence()
    ) {
        let answer = Answer { note, basis, evidence, ..Answer::new(value) };
        let written = write_sheet(&[("leadership.plan", answer.clone())]);
        let expected = Ok(vec![("leadership.plan".parse().unwrap(), answer.clone())]);
        prop_assert_eq!(read_new_answers(written.as_bytes()), expected.clone(), "{}", written);
        // Even if the file is split at semicolons, no cell begins like a formula.
        let cells = written.lines().flat_map(|it| it.split([';', '\t', '\r']));
        for cell in cells.map(|it| it.trim_start_matches('"')) {
            prop_assert!(!cell.starts_with(['=', '+', '-', '@', '＝']), "{}", written);
        }
        let answers = BTreeMap::from([("leadership.plan".parse().unwrap(), answer)]);
        let question = framework().node(&"leadership.plan".parse().unwrap()).unwrap();
        let book = write_workbook(framework(), &[question], &answers, SheetForm::default()).unwrap();
        prop_assert_eq!(read_new_answers(&book), expected);
    }

    #[test]
    fn an_exported_text_reads_back_the_same(text in random_text()) {
        prop_assume!(!text.trim().is_empty());
        let answer = Answer::new(AnswerValue::Text(text));
        let written = write_sheet(&[("leadership.night", answer.clone())]);
        prop_assert_eq!(&read_new_answers(written.as_bytes()).unwrap()[0].1, &answer);
    }

    #[test]
    fn arbitrary_bytes_never_cause_a_panic(
        bytes in prop_oneof![
            prop::collection::vec(any::<u8>(), 0..200),
            "(question|level|na|leadership.plan|3|[,;\"'\n\r=]){0,40}".prop_map(String::into_bytes),
        ]
    ) {
        let framework = framework();
        if let Ok(sheet) = read_answers(&bytes, framework) {
            for (id, _) in &sheet.entries {
                prop_assert!(framework.node(id).is_some());
            }
        }
    }
}

/// Returns a workbook. Each sheet is given by its name and its rows, with commas between the cells.
fn workbook_of(sheets: &[(&str, &[&str])]) -> Vec<u8> {
    let mut book = rust_xlsxwriter::Workbook::new();
    for (name, rows) in sheets {
        let sheet = book.add_worksheet().set_name(*name).unwrap();
        for (line, row) in (0..).zip(*rows) {
            sheet.write_row(line, 0, row.split(',')).unwrap();
        }
    }
    book.save_to_buffer().unwrap()
}

#[test]
fn sheets_with_the_same_columns_are_all_read_and_others_are_named() {
    let book = workbook_of(&[
        ("Leadership", &["question,level", "L1,3"]),
        ("Staffing", &["question,level", "S2,2"]),
        ("Processes", &["question,level,note", "P1,4,new"]),
    ]);
    let read = read_answers(&book, framework()).unwrap();
    assert_eq!(read.entries.len(), 2);
    let note = "the sheet “Processes” was not read; to import its rows, add them to the sheet “Leadership”";
    assert_eq!(read.notes, [note]);
    assert_eq!(read.unread_sheets.len(), 1);
}

#[test]
fn a_problem_names_its_sheet_if_several_are_read() {
    let rows: &[&str] = &["question,level", "L1,3"];
    let problems =
        read_and_format(&workbook_of(&[("2025", rows), ("2026", &["question,level", "L1,4"])]));
    assert!(problems.contains("in the sheet “2026”, “L1” was answered in line 2"), "{problems}");
}

#[test]
fn a_column_of_remarks_holds_the_notes() {
    for heading in ["remark", "Remarks", "Anmerkung"] {
        let text = format!("question,level,{heading}\nP1,3,ask Tom\n");
        let read = read_answers(text.as_bytes(), framework()).unwrap();
        assert_eq!(read.entries[0].1.note.as_deref(), Some("ask Tom"), "{heading}");
    }
}

#[test]
fn the_one_column_of_a_questionnaire_takes_every_kind_of_answer() {
    let framework = shipped_framework("five-dimensions").unwrap();
    let text = "ID,Your answer,Note (optional)\nS1,Not applicable,no staff\nleadership.night,Floods,\nS2,Not applicable,\n";
    let (sheet, problems) = read_valid_rows(text.as_bytes(), &framework).unwrap();
    let values: Vec<_> = sheet.entries.into_iter().filter_map(|(_, entry)| entry.value).collect();
    let excluded = |reason: &str| AnswerValue::NotApplicable { reason: reason.to_owned() };
    let text = AnswerValue::Text("Floods".to_owned());
    assert_eq!(values, [excluded("no staff"), text, excluded("Not applicable")]);
    assert_eq!(problems.len(), 0);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn an_answer_is_found_in_whichever_copy_of_the_sheet_it_is(
        copies in prop::collection::vec(prop::array::uniform4(0..3_usize), 1..4),
    ) {
        let mut book = rust_xlsxwriter::Workbook::new();
        for levels in &copies {
            let sheet = book.add_worksheet().write_row(0, 0, ["question", "level"]).unwrap();
            sheet.write_column(1, 0, ["S1", "S2", "S3", "S4"]).unwrap();
            sheet.write_column(1, 1, levels.map(|it| ["", "1", "2"][it])).unwrap();
        }
        let (read, _) = read_valid_rows(&book.save_to_buffer().unwrap(), framework()).unwrap();
        let has = |row: usize, level| copies.iter().any(|it| it[row] == level);
        prop_assert_eq!(read.entries.len(), (0..4).filter(|it| has(*it, 1) || has(*it, 2)).count());
        prop_assert_eq!(read.differing.len(), (0..4).filter(|it| has(*it, 1) && has(*it, 2)).count());
    }
}

#[test]
fn a_struck_out_level_is_left_open_in_every_kind_of_workbook() {
    // LibreOffice wrote these files. The second level is struck out.
    let files: [&[u8]; 3] = [
        include_bytes!("tests/struck-out.xlsx"),
        include_bytes!("tests/struck-out.ods"),
        include_bytes!("tests/struck-out.xls"),
    ];
    for file in files {
        let read = read_answers(file, framework()).unwrap();
        let answered = read.entries.iter().filter(|(_, entry)| entry.value.is_some());
        assert_eq!((answered.count(), &read.struck_out[..]), (1, &["4".to_owned()][..]));
    }
}

#[test]
fn comments_are_read_from_every_kind_of_workbook() {
    // LibreOffice wrote these files.
    let files: [&[u8]; 3] = [
        include_bytes!("tests/comment.xlsx"),
        include_bytes!("tests/comment.ods"),
        include_bytes!("tests/comment.xls"),
    ];
    for file in files {
        let read = read_answers(file, framework()).unwrap();
        let question = Some(read.entries[1].0.clone());
        assert_eq!(read.comments, [("B3".to_owned(), "Nur F&E, später mehr".to_owned(), question)]);
    }
}
