//! Tests of tables from other tools.

mod actions;
mod layouts;
mod people;

use std::{collections::BTreeMap, fmt::Write as _};

use muster_scoring::{answer::AnswerValue, framework::shipped_framework};
use proptest::prelude::*;

use super::*;

fn read_with(framework: &str, bytes: &[u8], change: impl Fn(&mut TableMapping)) -> TableReading {
    let framework = shipped_framework(framework).unwrap();
    let file = TableFile::read(&SourceFile { path: "", bytes }).unwrap();
    let known = members();
    let reader = TableReader::new(&file, &framework, &known, "Response");
    let layouts = reader.find_layouts();
    let mut mapping = reader.propose(
        layouts.first().cloned().unwrap_or_else(|| file.blank_layout(0, TableKind::Ratings)),
    );
    change(&mut mapping);
    reader.read(&mapping, &layouts)
}

/// Three guests, and Cleo, who has Muster.
fn members() -> [KnownPerson; 4] {
    ["Ben Adler", "Tom Berg", "Eva Roth", "Cleo Marsh"].map(|name| KnownPerson {
        name: name.to_owned(),
        address: format!("{}@example.org", words(name).next().unwrap()),
        is_recordable: name != "Cleo Marsh",
    })
}

fn doubts(reading: &TableReading) -> Vec<TableDoubt> {
    reading.doubts.iter().copied().collect()
}

fn read(framework: &str, text: &str) -> TableReading {
    read_with(framework, text.as_bytes(), |_| {})
}

fn workbook(sheets: &[&[&str]]) -> Vec<u8> {
    let mut book = rust_xlsxwriter::Workbook::new();
    for rows in sheets {
        let cells = rows.iter().map(|it| it.split(';'));
        book.add_worksheet().write_row_matrix(0, 0, cells).unwrap();
    }
    book.save_to_buffer().unwrap()
}

fn describe(reading: &TableReading) -> String {
    let answers = reading.content.answers.values().flatten().map(|(id, it)| {
        if let AnswerValue::Option(level) = &it.value {
            format!("{id}={level}")
        } else {
            format!("{id}={:?}", it.value)
        }
    });
    let skipped = reading.skipped.iter().map(|(reason, rows)| {
        format!("{reason:?}{:?}", rows.iter().map(|it| it.line).collect::<Vec<_>>())
    });
    answers.chain(skipped).collect::<Vec<_>>().join(" ")
}

#[test]
fn columns_are_found_below_titles_and_the_scale_is_asked_for() {
    let text = "Plant review,,,,,\nArea,Key,Gap,Goal,Score,Remarks\nGovern,,,,,\n,gv.oc-1,1,3,2,Told in May\n";
    let reading = read("nist-csf-2.0", text);
    assert_eq!(describe(&reading), "GV.OC-01=risk-informed Text[3]");
    assert_eq!(reading.content.answers[&None].values().next().unwrap().note, "Told in May");
    assert_eq!(reading.content.targets.values().next().unwrap().as_str(), "repeatable");
    assert_eq!(doubts(&reading), [TableDoubt::Scale]);
}

#[test]
fn another_scale_is_not_inferred_and_the_users_choice_wins() {
    let text = "Ref,Score\nGV.RM-01,0\nGV.RM-02,2.5\nGV.RM-03,4\nGV.RM-04,5\nGV.RM-05,n/a\n";
    let levels =
        |reading: &TableReading| reading.values.iter().map(|it| it.choice).collect::<Vec<_>>();
    assert!(read("nist-csf-2.0", text).is_scale_open());
    let scale = Some(SourceScale { worst: 0, best: 5 });
    let reading = read_with("nist-csf-2.0", text.as_bytes(), |it| it.scale = scale);
    assert_eq!(levels(&reading)[..4], [1, 2, 3, 4].map(LevelChoice::Level));
    assert_eq!(levels(&reading)[4], LevelChoice::NotApplicable);
    assert_eq!(doubts(&reading), []);
    let chosen = read_with("nist-csf-2.0", text.as_bytes(), |it| {
        it.scale = scale;
        it.levels.insert("0".to_owned(), LevelChoice::LeaveOut);
    });
    assert!(describe(&chosen).ends_with("Unticked[2]"));
}

#[test]
fn rows_that_are_out_of_scope_neither_count_nor_stretch_the_scale() {
    let text =
        "Ref,In Scope?,Score\nGV.RM-01,Yes,3\nGV.RM-01,No,0\nGV.RM-02,No,0\nGV.RM-03,Yes,2\n";
    let reading = read("nist-csf-2.0", text);
    assert_eq!(describe(&reading), "GV.RM-01=repeatable GV.RM-03=risk-informed OutOfScope[3, 4]");
}

#[test]
fn a_clause_is_not_taken_for_the_control_with_its_number() {
    let controls =
        "No,Title,Status\n5.1,Policies,Compliant\n8.13,Backup,In progress\n5.1,Leadership,No\n";
    assert_eq!(
        describe(&read("iso-27001-2022", controls)),
        "A.5.1=implemented A.8.13=partly OtherTitle[4]"
    );
    let clauses = "No,Title,Status\n7.2,Competence,Yes\n7.3,Awareness,Yes\n";
    assert_eq!(describe(&read("iso-27001-2022", clauses)), "OtherTitle[2, 3]");
}

#[test]
fn bare_numbers_are_clauses_from_clause_4_until_they_fall() {
    let clauses = "Ref,Status\n4.1,Implemented\n5.1,Planned\n6.1.2,Planned\n9.2.1,Implemented\n";
    let read_clauses =
        "clause-4.1=implemented clause-5.1=planned clause-6.1.2=planned clause-9.2=implemented";
    assert_eq!(describe(&read("iso-27001-2022", clauses)), read_clauses);
    for control in ["5.1", "A.5.1"] {
        let both = read("iso-27001-2022", &format!("{clauses}{control},Implemented\n"));
        assert_eq!(describe(&both), format!("A.5.1=implemented {read_clauses}"));
    }
}

#[test]
fn bare_numbers_of_annex_a_stay_controls() {
    let rows = "5.1,Planned\n5.4,Planned\n6.1,Planned\n8.13,Planned\n";
    let controls = "A.5.1=planned A.5.4=planned A.6.1=planned A.8.13=planned";
    for first in ["", "4.1,Planned\n"] {
        let described = describe(&read("iso-27001-2022", &format!("Ref,Status\n{first}{rows}")));
        assert!(described.starts_with(controls), "{described}");
    }
}

#[test]
fn ids_of_an_earlier_edition_are_only_proposed_and_the_lowest_level_counts() {
    let text = "Ref,Score\nPR.AC-3,3\nPR.AC-7,2\nID.AM-1,4\n";
    assert_eq!(describe(&read("nist-csf-2.0", text)), "ID.AM-01=adaptive EarlierId[2, 3]");
    let taken =
        read_with("nist-csf-2.0", text.as_bytes(), |it| it.taken = [SkipReason::EarlierId].into());
    assert_eq!(describe(&taken), "ID.AM-01=adaptive PR.AA-03=risk-informed Repeated[2]");
}

#[test]
fn sheets_with_the_same_headings_are_one_table_and_a_lookup_sheet_orders_the_words() {
    let sheets: [&[&str]; 3] = [
        &["Seen;Done;Due;Often;3;2;2;1", "1;Never;Seldom;Often;Always;0;0.25;0.5;1"],
        &[";Level;Answer", "G-SM-A-1-1;1;Often"],
        &[";Level;Answer", "G-SM-A-2-1;2;Seldom"],
    ];
    let reading = read_with("owasp-samm-2", &workbook(&sheets), |_| {});
    assert_eq!(describe(&reading), "G-SM-A-1=most G-SM-A-2=some");
}

#[test]
fn marks_below_yes_and_no_are_one_column_of_answers() {
    let text = "Ref,Answers,,,Notes\n,Yes,No,Not applicable,\nA.5.1,x,,,\nA.5.2,,X,,\nA.5.3,✓,,,\n\
                A.5.4,,,x,No staff\nA.5.5,x,x,,\n";
    let reading = read("iso-27001-2022", text);
    assert_eq!(
        describe(&reading),
        "A.5.1=implemented A.5.2=not-implemented A.5.3=implemented \
         A.5.4=NotApplicable { reason: \"No staff\" } UnmappedValue[7]"
    );
    assert!(
        reading.doubts.contains(&TableDoubt::Words)
            && !reading.doubts.contains(&TableDoubt::Columns)
    );
}

#[test]
fn no_is_good_where_another_sheet_expects_it_and_free_text_gets_no_level() {
    let sheets: [&[&str]; 2] = [
        &[
            "Ref;Answer",
            "A.5.1;No",
            "A.5.2;No",
            "A.5.3;Yes",
            "A.5.4;Yes",
            "A.5.5;24 hours",
            "A.5.6;Version 2 of our handbook covers some of it",
            "A.5.7;Yes, sometimes",
        ],
        &[
            "Ref;Expected answer",
            "A.5.1;Yes",
            "A.5.2;No",
            "A.5.3;No",
            "A.5.4;For information",
            "A.5.7;No",
        ],
    ];
    let reading = read_with("iso-27001-2022", &workbook(&sheets), |_| {});
    assert_eq!(
        describe(&reading),
        "A.5.1=not-implemented A.5.2=implemented A.5.3=not-implemented \
         A.5.4=NotApplicable { reason: \"Yes (Expected answer: For information)\" } UnmappedValue[6, 7, 8]"
    );
}

#[test]
fn the_sheets_of_a_form_are_one_table_although_each_repeats_its_first_questions() {
    let sheets: [&[&str]; 2] = [
        &["A.5.1;Yes", "People;Answer;Comment", "A.6.1;No", "A.6.2;Yes"],
        &["General;Answer", "A.5.1;Yes", "Sites;Answer;Comment", "A.7.1;Yes", "A.7.2;No"],
    ];
    assert_eq!(read_with("iso-27001-2022", &workbook(&sheets), |_| {}).answers(), 5);
}

#[test]
fn ids_that_only_collide_with_those_of_a_framework_name_no_questions() {
    let framework = shipped_framework("iso-27001-2022").unwrap();
    let table = |row: fn(usize) -> String| {
        format!("Ref,Question,Answer\n{}", (1..=30).map(row).collect::<String>())
    };
    let count_tables = |text: String| {
        let file = TableFile::read(&SourceFile { path: "", bytes: text.as_bytes() }).unwrap();
        TableReader::new(&file, &framework, &[], "").find_layouts().len()
    };
    assert_eq!(count_tables(table(|it| format!("A.5.{it},,Yes\n"))), 1);
    assert_eq!(count_tables(table(|it| format!("A.{it}.1,,Yes\n"))), 0, "most are unknown");
    assert_eq!(count_tables(table(|it| format!("SUP-{it},A.5.{},Yes\n", it % 3 + 1))), 0);
    let reading =
        read("iso-27001-2022", &table(|it| format!("A.5.{it},Is lifeboat {it} painted?,Yes\n")));
    assert!(reading.answers() == 0 && reading.is_mostly_foreign());
}

#[test]
fn the_users_change_to_a_row_wins_over_the_mapping() {
    let text = "Ref,Score\nGV.RM-01,2\nGV.RM-02,2\nGV.RM-03,ask Tom\n";
    let reading = read_with("nist-csf-2.0", text.as_bytes(), |it| {
        let value = Some(AnswerValue::Option("adaptive".parse().unwrap()));
        it.edits.insert((1, 1), CellEdit { is_ticked: Some(false), ..CellEdit::default() });
        it.edits.insert((2, 1), CellEdit { value, ..CellEdit::default() });
    });
    assert_eq!(describe(&reading), "GV.RM-01=risk-informed GV.RM-03=adaptive Unticked[3]");
}

#[test]
fn a_value_has_its_meaning_on_each_scale() {
    let table =
        |two: &str, three: &str| format!("Ref,Status\nAC.L2-3.1.1,{two}\nIA.L2-3.5.3,{three}\n");
    let levels = |text: String, chosen: Option<(&str, usize)>| {
        let reading = read_with("cmmc-2-l2", text.as_bytes(), |it| {
            it.levels
                .extend(chosen.map(|(text, level)| (text.to_owned(), LevelChoice::Level(level))));
        });
        let all = describe(&reading);
        all.split(' ').filter_map(|it| it.rsplit('=').next()).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(levels(table("MET", "MET"), None), "met met");
    assert_eq!(levels(table("Partial", "Partial"), None), "not-met partly");
    assert_eq!(levels(table("Partial", "Partial"), Some(("Partial", 1))), "not-met partly");
    assert_eq!(levels(table("green", "green"), Some(("green", 2))), "met met");
    assert_eq!(levels(table("2", "2"), Some(("2", 2))), "met met");
}

#[test]
fn the_note_is_the_observation_and_the_recommendation_is_an_action() {
    let text = "Ref,Observation,Score,Recommended remediation,Owner\nGV.RM-01,The board has never talked about it,2,Brief the board,Ida\nGV.RM-02,It was agreed last May,3,None,Ida\n";
    let reading = read("nist-csf-2.0", text);
    assert_eq!(
        reading.content.answers[&None].values().next().unwrap().note,
        "The board has never talked about it"
    );
    assert_eq!(reading.actions.len(), 1);
    let action = format!("{:?}", reading.actions[0]);
    assert!(
        ["Brief the board", "Ida", "GV.RM-01"].iter().all(|it| action.contains(it)),
        "{action}"
    );
}

#[test]
fn no_number_becomes_a_state_on_any_scale() {
    for id in ["iso-27001-2022", "cmmc-2-l2", "c2m2-2", "nis2"] {
        let question = shipped_framework(id).unwrap().questions()[0].id.clone();
        for (number, best) in [("0", 1), ("1", 5), ("2", 3), ("4", 5), ("100%", 100)] {
            let text = format!("Ref,Maturity (0-{best})\n{question},{number}\n");
            let reading = read_with(id, text.as_bytes(), |it| {
                it.scale = Some(SourceScale { worst: 0, best });
            });
            assert!(
                reading.answers() == 0 && reading.doubts.contains(&TableDoubt::Numbers),
                "{text}"
            );
        }
    }
}

#[test]
fn only_a_heading_that_names_a_rating_is_proposed() {
    for heading in ["Applicability y/n", "requires_client_config", "Selected", "Impact rating", ""]
    {
        let text = format!("Ref,{heading},Legal,Contractual\nA.5.1,Yes,Yes,No\nA.5.2,Yes,No,Yes\n");
        assert_eq!(read("iso-27001-2022", &text).answers(), 0, "{heading}");
    }
}

#[test]
fn the_safeguards_of_another_list_are_not_taken_for_controls_with_their_numbers() {
    let text = "Our control,Safeguard,Title,Status\n5,5.1,Sharpen saws,Yes\n5,5.2,Sweep gravel,No\n6,6.1,Paint fences,No\n";
    assert_eq!(describe(&read("iso-27001-2022", text)), "OtherTitle[2, 3, 4]");
}

#[test]
fn a_missing_answer_is_not_the_lowest_level() {
    let text = "Question text,Dimension,Score,Level reached\nS1,Staffing,2.5,Partial\nS2,Staffing,,No answer that counts\n";
    let report = read("five-dimensions", text);
    assert_eq!(
        (describe(&report).as_str(), doubts(&report)),
        ("staffing.roles=level2 Unanswered[3]", vec![])
    );
    assert_eq!(read("five-dimensions", "ID,Status\nS1,No answer\nS2,Not rated\n").answers(), 0);
}

#[test]
fn a_row_with_the_title_of_another_question_is_doubted() {
    let text = "Ref,Title,Status\nA.5.21,Data theft prevention,No\nA.6.1,Vetting newcomers,Yes\n";
    let reading = read("iso-27001-2022", text);
    assert_eq!(describe(&reading), "A.6.1=implemented OtherTitle[2]");
    assert!(reading.doubts.contains(&TableDoubt::Rows(SkipReason::OtherTitle)));
}

#[test]
fn a_title_in_other_words_is_taken_only_with_its_own_number() {
    let controls = [
        ("A.8.24", "Cryptographic keys"),
        ("A.6.1", "Vetting"),
        ("A.8.7", "Antivirus"),
        ("A.7.4", "CCTV and alarms"),
    ];
    for (id, _) in controls {
        for (own, title) in controls {
            for (headings, separator) in [("Ref,Title", ','), ("Control", ' ')] {
                let text = format!("{headings},Status\n{id}{separator}{title},Implemented\n");
                let expected = if id == own {
                    format!("{id}=implemented")
                } else {
                    "OtherTitle[2]".to_owned()
                };
                assert_eq!(describe(&read("iso-27001-2022", &text)), expected, "{text}");
            }
        }
    }
}

#[test]
fn labels_are_no_notes_and_a_list_of_places_excludes_nothing() {
    let mut text = "Ref,Applicable places,Status,Size of gap\n".to_owned();
    for (number, place) in (1..).zip(["Yard", "Shed", "Quay", "Hall", "Gate", "Roof", "N/A"]) {
        writeln!(text, "A.5.{number},{place},Implemented,Tiny").unwrap();
    }
    let reading = read("iso-27001-2022", &text);
    assert_eq!(describe(&reading).matches("=implemented").count(), 7);
    assert!(reading.cells.values().all(|it| it.note.is_empty()));
}

#[test]
fn codes_can_be_chosen_as_questions_but_numbers_cannot() {
    let bytes = b"Key,Score\nK-1,2\nK-2,3\n";
    let file = TableFile::read(&SourceFile { path: "a.csv", bytes }).unwrap();
    let count = |column: usize| {
        let layout = file.blank_layout(0, TableKind::OwnQuestions);
        let columns = [(column, ColumnMeaning::Wording)].into();
        let own = file.read_questions(&TableMapping { layout, columns, ..TableMapping::default() });
        own.ok().map(|it| it.imported.counts.assessable)
    };
    assert_eq!([0, 1].map(count), [Some(2), None]);
}

#[test]
fn a_very_long_table_is_refused_at_once_unless_it_names_people() {
    let is_refused = |heading: &str| {
        let text = format!("Ref,Score,{heading}\n{}", "S1,2,Ida\n".repeat(2 * MAX_ITEMS));
        let file = TableFile::read(&SourceFile { path: "", bytes: text.as_bytes() });
        matches!(file, Err(ImportError::TooLarge(_)))
    };
    assert_eq!(["Control name", "Name", "Respondent"].map(is_refused), [true, false, false]);
}

#[test]
fn a_priority_names_no_question() {
    let text = "Key,Topic,Status,Priority,Wave\nK1,Oven,Defined,P2,\nK2,Milk,Managed,P1,\n";
    assert_eq!(read("five-dimensions", text).table.questions, 0);
}

#[test]
fn partial_is_above_the_lowest_level_among_statuses() {
    let text = "Ref,Status\nGV.RM-01,Partial\nGV.RM-02,Not implemented\n";
    assert_eq!(describe(&read("nist-csf-2.0", text)), "GV.RM-01=risk-informed GV.RM-02=partial");
}

#[test]
fn no_before_a_noun_is_no_status() {
    let level_of = |status: &str| {
        let text = format!("Ref,Status\nA.5.1,\"{status}\"\nA.5.2,Implemented\nA.5.3,Planned\n");
        let described = describe(&read("iso-27001-2022", &text));
        described.split(' ').find_map(|it| Some(it.strip_prefix("A.5.1=")?.to_owned()))
    };
    for noun in ["change", "incidents", "findings", "worries"] {
        for start in ["No", "no", "Done, no", "Done (no"] {
            assert_eq!(level_of(&format!("{start} {noun}")), None, "{start} {noun}");
        }
    }
    let lowest = level_of("No");
    assert!(lowest.is_some());
    for status in ["No, next year", "No - missing", "Not started"] {
        assert_eq!(level_of(status), lowest, "{status}");
    }
}

#[test]
fn a_control_that_the_statement_of_applicability_excludes_does_not_apply() {
    let text =
        "Control,Applicable?,Status\nA.5.1,No,Not implemented\nA.5.2,No,\nA.5.3,Yes,Implemented\n";
    let reading = read("iso-27001-2022", text);
    let excluded = "NotApplicable { reason: \"Applicable: No\" }";
    assert_eq!(describe(&reading), format!("A.5.1={excluded} A.5.2={excluded} A.5.3=implemented"));
    assert!(reading.doubts.contains(&TableDoubt::Words));
    let first = |heading: &str, cell: &str| {
        describe(&read(
            "iso-27001-2022",
            &format!("Ref,{heading},Status\nA.5.1,{cell},Implemented\n"),
        ))
    };
    assert!(first("Excluded?", "Yes").contains("NotApplicable"));
    assert!(first("Applicable", "No (outsourced)").contains("NotApplicable"));
    assert_eq!(first("Not applicable", "No"), "A.5.1=implemented");
    assert_eq!(first("Applicable to suppliers", "No"), "A.5.1=implemented");
}

#[test]
fn rows_with_several_ids_and_blocks_side_by_side_answer_every_question() {
    let lists =
        "Ref,Score\n\"GV.OC-01, GV.OC-02\",1\nGV.RM-01 - GV.RM-03,2\nGV.RM-04 - Direction,2\n";
    assert_eq!(read("nist-csf-2.0", lists).answers(), 6);
    let blocks = "Ref,Score,,Ref,Score\nGV.OC-01,1,,GV.RM-01,4\nGV.OC-02,1,,,\n";
    assert_eq!(
        describe(&read("nist-csf-2.0", blocks)),
        "GV.OC-01=partial GV.OC-02=partial GV.RM-01=adaptive"
    );
    let swapped = "Ref,Score,Goal,Ref,Goal,Score\nGV.OC-01,1,2,GV.RM-01,4,3\n";
    assert_eq!(describe(&read("nist-csf-2.0", swapped)), "GV.OC-01=partial GV.RM-01=repeatable");
    let titled =
        "Ref,Score\nGV.OC-01 Aims and means (see GV.RM-01; GV.RM-02) and GV.OC-02 Needs,1\n";
    assert_eq!(describe(&read("nist-csf-2.0", titled)), "GV.OC-01=partial GV.OC-02=partial");
    let years = read("nist-csf-2.0", "Ref,Score,,Ref,Score\nGV.OC-01,1,,GV.OC-01,4\n");
    assert!(years.doubts.contains(&TableDoubt::Columns) && years.skipped.is_empty());
}

#[test]
fn a_requirement_is_met_only_if_all_its_objectives_are() {
    let own_ids = "Ref,Status\n3.1.1[a],MET\n3.1.1[b],NOT MET\n3.1.2[a],MET\n3.1.2[b],N/A\n";
    let written_once = "Ref,Status\n3.1.1,MET\n,NOT MET\n3.1.2,MET\n,N/A\n";
    for text in [own_ids, written_once] {
        let all = describe(&read("cmmc-2-l2", text));
        assert_eq!(all, "3.1.1=not-met 3.1.2=met Repeated[2, 5]");
    }
    let unfinished = "Ref,Status\n3.1.1[a],MET\n3.1.1[b],\n3.1.2[a],NOT MET\n3.1.2[b],?\n";
    let expected = "3.1.2=not-met UnmappedValue[2, 5] Unanswered[3]";
    assert_eq!(describe(&read("cmmc-2-l2", unfinished)), expected);
    let subtotal = "Ref,Score\nGV.OC-01,2\nGV.OC-02,3\nGV.OC-03,4\n,3\n";
    assert!(describe(&read("nist-csf-2.0", subtotal)).ends_with("adaptive UnknownId[5]"));
}

#[test]
fn cmmc_identifiers_of_2021_are_only_proposed_and_the_lowest_part_counts() {
    let text = "Ref,Status\nAC.L1-3.1.1,MET\nPE.L1-3.10.3,MET\nPE.L1-3.10.4,NOT MET\n";
    assert_eq!(describe(&read("cmmc-2-l1", text)), "EarlierId[2, 3, 4]");
    let taken =
        read_with("cmmc-2-l1", text.as_bytes(), |it| it.taken = [SkipReason::EarlierId].into());
    assert_eq!(describe(&taken), "3.1.1=met b.1.ix=not-met Repeated[3]");
}

#[test]
fn an_id_that_was_stored_as_a_number_gets_its_zero_back() {
    let text = "Ref,Status\n5.1,Implemented\n5.9,Implemented\n5.1,Not implemented\n";
    assert_eq!(
        describe(&read("iso-27001-2022", text)),
        "A.5.1=implemented A.5.10=not-implemented A.5.9=implemented"
    );
}

#[test]
fn the_scale_in_a_heading_decides_how_numbers_are_read() {
    let levels = |heading: &str| {
        let reading = read("nist-csf-2.0", &format!("Ref,{heading}\nGV.OC-01,1\nGV.OC-02,4\n"));
        (describe(&reading), reading.doubts.contains(&TableDoubt::Scale))
    };
    let expected = |first, second| format!("GV.OC-01={first} GV.OC-02={second}");
    assert_eq!(levels("Tier (1-4)"), (expected("partial", "adaptive"), false));
    assert_eq!(levels("Score for CSF 1.5 in 2025"), (expected("partial", "adaptive"), true));
    assert_eq!(levels("Maturity (1-5)"), (expected("partial", "repeatable"), true));
    for reversed in [
        "Rating (1 = best / 4 = worst)",
        "Tier (1=Adaptive 2=Repeatable 3=Risk informed 4=Partial)",
    ] {
        assert_eq!(levels(reversed), (expected("adaptive", "partial"), true));
    }
}

#[test]
fn the_names_of_levels_outweigh_a_heading() {
    let text = "Control,Plan status,Outcome\nAC.L2-3.1.1,No,MET\nAC.L2-3.1.2,Yes,NOT MET\n";
    let reading = read("cmmc-2-l2", text);
    assert_eq!(describe(&reading), "3.1.1=met 3.1.2=not-met");
    assert!(reading.doubts.contains(&TableDoubt::Columns));
}

#[test]
fn a_section_of_an_earlier_edition_is_not_taken_for_the_control_with_its_id() {
    let text = "Control,Status\nA.6.1,Implemented\nA.6.1.1,Implemented\nA.6.1.2,Not implemented\n";
    let reading = read_with("iso-27001-2022", text.as_bytes(), |it| {
        it.taken = [SkipReason::EarlierId].into();
    });
    assert_eq!(describe(&reading), "A.5.2=implemented A.5.3=not-implemented UnknownId[2]");
}

#[test]
fn numbers_are_kept_and_gaps_that_levels_by_hand_would_hide_are_counted() {
    let text = b"Ref,Score (0-10),Target\nGV.OC-01,3.5,5\nGV.OC-02,5,5\n";
    let kept = read_with("nist-csf-2.0", text, |_| {});
    assert_eq!(kept.content.numbers.unwrap().scores.values().next().unwrap().to_string(), "3.5");
    let by_hand = read_with("nist-csf-2.0", text, |it| {
        it.levels = [("5".to_owned(), LevelChoice::Level(2))].into();
    });
    assert_eq!((kept.lost_gaps, by_hand.lost_gaps, by_hand.content.numbers), (0, 1, None));
}

#[test]
fn groups_are_rated_unless_they_sum_up_questions_or_are_only_referred_to() {
    let rows = "Asset Management (ID.AM),2\nPR.AA,3.5\nDE.CM: Monitoring,1\n";
    let groups = read("nist-csf-2.0", &format!("Category,Score\n{rows}")).content;
    assert_eq!((groups.answers.len(), groups.numbers.unwrap().scores.len()), (0, 3));
    assert_eq!(read("nist-csf-2.0", &format!("Category,Score\n{}", rows.repeat(3))).answers(), 0);
    let summed = read("nist-csf-2.0", "Ref,Score\nGV.OC,2\nGV.OC-01,1\nTotal,17\n");
    assert_eq!(describe(&summed), "GV.OC-01=partial Total[2, 4]");
}

#[test]
fn the_heading_id_is_told_from_the_function_with_that_id() {
    for text in [
        "ID,Score\nID.AM,2\nPR.AA,3\nDE.CM,1\n",
        "Plant review,\nId,Score\nID,2\nPR,3\nDE,1\n",
        "Function,Score\nID,Tier 2\nPR,Tier 3\nDE,Tier 1\n",
    ] {
        let framework = shipped_framework("nist-csf-2.0").unwrap();
        let file = TableFile::read(&SourceFile { path: "", bytes: text.as_bytes() }).unwrap();
        let known = members();
        let reader = TableReader::new(&file, &framework, &known, "Response");
        let table = reader.table(&reader.layout_of(0));
        assert_eq!((table.heading(1), table.questions), ("Score", 3), "{text}");
    }
}

#[test]
fn yes_is_no_level_of_maturity() {
    let yes_in = |framework, text| {
        read(framework, text).values.iter().find(|it| it.text == "Yes").unwrap().choice
    };
    assert_eq!(yes_in("five-dimensions", "ID,Status\nS1,No\nS2,Yes\n"), LevelChoice::LeaveOut);
    assert_eq!(yes_in("iso-27001-2022", "ID,Status\nA.5.1,No\nA.5.2,Yes\n"), LevelChoice::Level(4));
}

#[test]
fn only_a_whole_heading_makes_a_note() {
    for (heading, column) in
        [("Notes (optional)", Some(2)), ("Evidence reference", None), ("Gap", None)]
    {
        let text = format!("ID;Score;{heading}\nGV.OC-01;1;Nobody has asked the board.\n");
        assert_eq!(proposed_column("nist-csf-2.0", &text, &ColumnMeaning::Note(None)), column);
    }
}

#[test]
fn a_similar_wording_is_only_proposed_and_two_levels_in_a_cell_stay_open() {
    let text = "Topic,Answer\nSecurity roles,2 or 3\nStaffing levels,2-3\nSpecialist skills,Yes / partly\nAccountability,Defined\nCanteen,Defined\n";
    let reading = read("five-dimensions", text);
    assert!(describe(&reading).ends_with("=level3 UnknownId[6] UnmappedValue[2, 3, 4]"));
    assert!(reading.doubts.contains(&TableDoubt::Wording));
    let short = read("five-dimensions", "Topic,Answer\nSecurity roles,2\nSecurity plan,2\n");
    assert_eq!(short.inexact["Security plan"], "leadership.plan".parse().ok());
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn a_rated_table_gives_a_confidential_framework_whatever_its_columns_are_taken_for(
        headings in prop::collection::vec("Guidance|Control|Area|Level [12]|[a-z]{4,9}", 3),
        meanings in Just(vec![ColumnMeaning::Wording, ColumnMeaning::Guidance, ColumnMeaning::Dimension]).prop_shuffle(),
        last in prop::sample::select(vec![None, Some(ColumnMeaning::Level(None)), Some(ColumnMeaning::Note(None))]),
        rating in "|[0-5]|Partly|[a-z]{4,9}",
    ) {
        let text = format!("Ref,{},Stav\nS1,Doors,Locks,Keys,\nS2,Lamps,Bulbs,Fuses,{rating}\n", headings.join(","));
        let file = TableFile::read(&SourceFile { path: "a.csv", bytes: text.as_bytes() }).unwrap();
        let layout = TableLayout { tabs: vec![TabRange::below(0, 1)], ..file.blank_layout(0, TableKind::OwnQuestions) };
        let columns = [ColumnMeaning::Question].into_iter().chain(meanings).chain(last).enumerate().collect();
        let own = file.read_questions(&TableMapping { layout, columns, ..TableMapping::default() }).unwrap();
        let worded = crate::questions::wording::attach_wording(&shipped_framework("five-dimensions").unwrap(), &own.imported).unwrap();
        for framework in [own.imported.framework, worded.framework] {
            prop_assert_eq!(framework.pack().confidential, !rating.is_empty());
        }
    }

    #[test]
    fn every_row_is_taken_or_named(rows in prop::collection::vec((
        prop::sample::select(vec!["GV.OC-01", "gv.oc-1", "GV.OC-02 Needs", "PR.AC-3", "XY-9", "GV", ""]),
        prop::sample::select(vec!["1", "4", "2.5", "N/A", "Yes", "soon", "Score", ""]),
        prop::sample::select(vec!["Ana", "Ben", ""]),
    ), 0..25)) {
        let mut text = "Ref,Score,Respondent,Notes\nGV.RM-01,2,,row 2\n".to_owned();
        for (line, (id, level, person)) in (3..).zip(&rows) {
            writeln!(text, "{id},{level},{person},row {line}").unwrap();
        }
        let reading = read("nist-csf-2.0", &text);
        let answers = reading.content.answers.values().flat_map(BTreeMap::values);
        let taken = answers.map(|it| if let AnswerValue::NotApplicable { reason } = &it.value { reason.clone() } else { it.note.clone() });
        let named = reading.skipped.values().flatten().map(|it| format!("row {}", it.line));
        let mut found: Vec<String> = taken.chain(named).collect();
        let mut expected: Vec<String> = (2..rows.len() + 3).map(|it| format!("row {it}")).collect();
        found.sort();
        expected.sort();
        prop_assert_eq!(found, expected);
    }
}

#[test]
fn agreement_is_proposed_as_levels_and_doubt_is_no_level() {
    let text = "ID,Answer\nS1,Disagree\nS2,Strongly agree\nS3,I'm not sure\n";
    let reading = read("five-dimensions", text);
    let choices: Vec<_> = reading.values.iter().map(|it| it.choice).collect();
    assert_eq!(choices, [LevelChoice::Level(2), LevelChoice::Level(5), LevelChoice::DontKnow]);
    assert!(reading.doubts.contains(&TableDoubt::Words));
}

#[test]
fn kinds_of_scores_are_not_people() {
    let text = "Ref,Documentation rating,Subcategory rating,Category rating\nGV.RM-01,1,2,2\nGV.RM-02,3,3,2\n";
    let reading = read("nist-csf-2.0", text);
    assert_eq!(reading.answers(), 2);
    assert!(reading.doubts.contains(&TableDoubt::Columns));
}

#[test]
fn the_numbers_of_a_form_are_not_taken_for_those_that_muster_made_up() {
    let list = SourceFile { path: "a.csv", bytes: b"question\nIs it locked?\nIs it lit?\n" };
    let found = crate::detect::import_framework(&list, &crate::questions::ImportOptions::default())
        .unwrap();
    let bytes = b"Timestamp,Q1 Your floor,Is it locked?,Is it lit?\n2026-03-02 09:10,2,Yes,No\n";
    let file = TableFile::read(&SourceFile { path: "", bytes }).unwrap();
    let reader = TableReader::new(&file, &found.framework, &[], "Response");
    let columns = reader.propose(reader.layout_of(0)).columns;
    let answered =
        columns.iter().filter(|(_, meaning)| meaning.has_answers()).map(|(column, _)| *column);
    assert_eq!(answered.collect::<Vec<_>>(), [2, 3]);
}

/// Returns the position of the column that is proposed for `meaning`.
fn proposed_column(framework: &str, text: &str, meaning: &ColumnMeaning) -> Option<usize> {
    let column = std::cell::Cell::new(None);
    read_with(framework, text.as_bytes(), |it| column.set(it.column_of(meaning)));
    column.get()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn scores_outrank_verdicts_and_a_difference_needs_a_choice(
        scores in proptest::collection::vec(1..=4_usize, 12),
        verdict_heading in prop::sample::select(vec!["compliance_result", "Status", "Answer", "Met"]),
        score_heading in prop::sample::select(vec!["score", "Maturity", "Rating", "Tier"]),
        verdicts in prop::sample::select(vec![["non_compliant", "compliant"], ["Fail", "Pass"], ["No", "Yes"]]),
        is_score_first: bool,
    ) {
        let framework = shipped_framework("nist-csf-2.0").unwrap();
        let row = |id: &str, verdict: &str, score: &str| {
            if is_score_first { format!("{id};{score};{verdict}\n") } else { format!("{id};{verdict};{score}\n") }
        };
        let mut text = row("ref_id", verdict_heading, score_heading);
        for (question, score) in framework.questions().iter().zip(&scores) {
            text += &row(question.id.as_str(), verdicts[usize::from(*score >= 3)], &score.to_string());
        }
        let level = proposed_column("nist-csf-2.0", &text, &ColumnMeaning::Level(None));
        prop_assert_eq!(level, Some(if is_score_first { 1 } else { 2 }));
        let reading = read_with("nist-csf-2.0", text.as_bytes(), |mapping| {
            mapping.scale = Some(SourceScale { worst: 1, best: 4 });
        });
        // A verdict stands for the lowest or the highest level.
        prop_assert_eq!(reading.is_contradicted, scores.iter().any(|it| (2..=3).contains(it)));
    }
}

#[test]
fn an_exact_heading_beats_one_that_contains_it() {
    let text = "ID;Previous score;Score;Reviewer notes;Notes\nL1;1;2;Fine;Written down\nL2;2;3;Vague;Agreed in May\n";
    assert_eq!(proposed_column("five-dimensions", text, &ColumnMeaning::Level(None)), Some(2));
    assert_eq!(proposed_column("five-dimensions", text, &ColumnMeaning::Note(None)), Some(4));
}

#[test]
fn a_planned_level_is_never_proposed_as_the_answer() {
    for today in ["Today", "Rating", "Level"] {
        let text = format!("ID;Level 2028 (planned);{today}\nP1;4;1\nP2;4;2\nP3;5;1\n");
        assert_eq!(proposed_column("five-dimensions", &text, &ColumnMeaning::Level(None)), Some(2));
    }
}

#[test]
fn a_priority_is_no_target() {
    let text =
        "ID;Current CSF Tier;Target Priority;Target CSF Tier\nGV.OC-01;1;2;3\nGV.OC-02;2;1;4\n";
    assert_eq!(proposed_column("nist-csf-2.0", text, &ColumnMeaning::Target), Some(3));
}

#[test]
fn short_titles_under_any_heading_tell_clauses_from_controls() {
    for heading in ["Topic", "Subject", "Thema", "Title"] {
        let text = format!(
            "Clause;{heading};Status\n5.1;Leadership;Partial\n6.2;Objectives;Partial\n7.2;Competence;Partial\n7.4;Communication;Partial\n8.1;Planning;Partial\n"
        );
        assert_eq!(describe(&read("iso-27001-2022", &text)), "OtherTitle[2, 3, 4, 5, 6]");
    }
    let owners = "Control;Owner;Status\n5.1;Hanna;Partial\n6.2;Jonas;Partial\n7.2;Maria;Partial\n";
    assert_eq!(read("iso-27001-2022", owners).answers(), 3);
}

#[test]
fn a_zero_beside_a_status_without_a_rating_is_no_level() {
    let text = "ID;Status;Score\nP1;Not implemented;0\nP2;Implemented;5\nP3;N/A;0\nP5;not_assessed;0\nP7;Unknown;0\n";
    let reading = read_with("five-dimensions", text.as_bytes(), |mapping| {
        mapping.set_column(2, Some(ColumnMeaning::Level(None)));
        mapping.scale = Some(SourceScale { worst: 0, best: 5 });
    });
    let answers = reading.content.answers.values().flatten();
    let levels = answers.filter(|(_, it)| it.value.option().is_some());
    assert_eq!((levels.count(), reading.answers()), (2, 4), "{}", describe(&reading));
}

#[test]
fn a_cell_with_two_levels_stays_open_in_a_table_and_in_a_sheet() {
    let framework = shipped_framework("five-dimensions").unwrap();
    let patterns = "@ (target), # (today)|@ (today), # (target)|@ - target, # today|\
        @ – Ziel; heute #|@ (on paper), # in practice|@ – target, currently #";
    for first in ["4", "Managed", "4 – Managed"] {
        for (pattern, second) in patterns.split('|').flat_map(|it| [(it, "2"), (it, "Partial")]) {
            let cell = pattern.replace('@', first).replace('#', second);
            let text = format!("ID,Level\nL1,3\nL2,\"{cell}\"\n");
            let reading = read("five-dimensions", &text);
            assert_eq!((reading.answers(), reading.open_cells().count()), (1, 1), "{cell}");
            let (read, _) = sheet::read_valid_rows(text.as_bytes(), &framework).unwrap();
            assert_eq!((read.entries.len(), read.unclear.len()), (1, 1), "{cell}");
        }
    }
    for cell in
        ["4 (up from 2)", "4 (2 audits)", "4 (of 5)", "4 – Good (80%)", "Managed – 2 audits a year"]
    {
        let reading = read("five-dimensions", &format!("ID,Level\nL1,3\nL2,\"{cell}\"\n"));
        assert_eq!(reading.answers(), 2, "{cell}");
    }
}

#[test]
fn a_sheet_and_a_table_read_the_same_cells_alike() {
    let framework = shipped_framework("five-dimensions").unwrap();
    let cells =
        ["3", "Defined", "3 = Defined", "Defined – since May", "no idea", "N/A", "entfällt"];
    for name in ["S1", "s-01", &framework.questions()[0].text["de"]] {
        for cell in cells {
            let text = format!("ID,Level,Comment\n\"{name}\",{cell},One site\n");
            let table = read("five-dimensions", &text).content.answers.remove(&None);
            let sheet = sheet::read_answers(text.as_bytes(), &framework).ok();
            let sheet = sheet.map(|it| it.applied_to(&BTreeMap::new()).unwrap());
            assert_eq!(table, sheet.map(BTreeMap::from_iter), "{text}");
            assert!(table.is_some() || name != "S1", "{text}");
        }
    }
}
