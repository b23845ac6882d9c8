//! Tests of reading workbooks: sound, damaged and malicious ones.

use std::{
    fmt::Write as _,
    io::{Cursor, Write as _},
};

use zip::{ZipWriter, write::SimpleFileOptions};

use crate::{
    answers::sheet,
    detect::import_framework,
    file::{ImportError, SourceFile},
    questions::ImportOptions,
    table::workbook,
};

/// Writes a ZIP archive with these files.
fn zip_files(parts: &[(&str, &[u8])]) -> Vec<u8> {
    let mut out = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in parts {
        out.start_file(*name, SimpleFileOptions::default()).unwrap();
        out.write_all(bytes).unwrap();
    }
    out.finish().unwrap().into_inner()
}

/// Imports a workbook and returns the error.
fn import_error(bytes: &[u8]) -> ImportError {
    import_framework(&SourceFile { path: "book.xlsx", bytes }, &ImportOptions::default())
        .unwrap_err()
}

fn list_workbook() -> Vec<u8> {
    altered_workbook(rows(&[&["Area", "Requirement"], &["Yard", "Locked?"]]), &[])
}

#[test]
fn a_workbook_that_unpacks_to_a_huge_size_is_refused() {
    let small_archive = zip_files(&[("xl/workbook.xml", &vec![b' '; 4 << 20])]);
    let mut bomb = ZipWriter::new(Cursor::new(Vec::new()));
    for copy in 0..9 {
        let mut archive = zip::ZipArchive::new(Cursor::new(&small_archive)).unwrap();
        let part = archive.by_index_raw(0).unwrap();
        bomb.raw_copy_file_rename(part, format!("part{copy}.xml")).unwrap();
    }
    let bytes = bomb.finish().unwrap().into_inner();
    assert!(bytes.len() < 1 << 20);
    assert!(matches!(import_error(&bytes), ImportError::TooLarge(_)));
}

#[test]
fn a_workbook_that_claims_more_texts_than_it_holds_is_refused() {
    for count in ["99999999999999", "99999999999999999999999999"] {
        let text = format!("<sst xmlns=\"x\" uniqueCount=\"{count}\"><si><t>a</t></si></sst>");
        let bytes = zip_files(&[("xl/SharedStrings.xml", text.as_bytes())]);
        assert!(matches!(import_error(&bytes), ImportError::TooLarge(_)), "{count}");
    }
}

#[test]
fn a_single_distant_cell_takes_little_memory() {
    let rows =
        [vec!["id".to_owned(), "question".to_owned()], vec!["a".to_owned(), "Locked?".to_owned()]];
    let far = "<row r=\"1048576\"><c r=\"XFD1048576\" t=\"inlineStr\"><is><t>far</t></is></c></row></sheetData>";
    let bytes = altered_workbook(rows.to_vec(), &[("</sheetData>", far)]);
    let found = import_framework(
        &SourceFile { path: "book.xlsx", bytes: &bytes },
        &ImportOptions::default(),
    )
    .unwrap();
    assert_eq!(found.counts.assessable, 1);
}

#[test]
fn a_damaged_workbook_is_one_error() {
    let book = list_workbook();
    for end in (0..book.len()).step_by(book.len() / 40) {
        if let Some(cut) = book.get(..end) {
            import_framework(
                &SourceFile { path: "book.xlsx", bytes: cut },
                &ImportOptions::default(),
            )
            .unwrap_err();
        }
    }
    // A workbook is recognized by its first bytes, or else by its file name.
    let framework = muster_scoring::framework::shipped_frameworks().into_iter().next().unwrap();
    let error_text = |path: &str, bytes: &[u8]| {
        let found = import_framework(&SourceFile { path, bytes }, &ImportOptions::default());
        found.unwrap_err().main_problem().what.to_string()
    };
    let mut garbled = book.clone();
    garbled[2] = 0;
    let mut headless = book.clone();
    headless[..4].copy_from_slice(&[0xfe, 0xed, 0, 0]);
    for (path, bytes) in [
        ("book.xlsx", &book[..100]),
        ("book", &book[..100]),
        ("book", &garbled),
        ("book.xlsx", &headless),
        ("empty.xlsx", &b"PK\x05\x06\xff"[..]),
    ] {
        let text = error_text(path, bytes);
        assert!(text.starts_with("this spreadsheet is damaged"), "{text}");
    }
    for bytes in [&book[..100], &garbled] {
        let problems = sheet::read_answers(bytes, &framework).unwrap_err();
        assert!(problems[0].text.starts_with("this spreadsheet is damaged"), "{problems:?}");
    }
    for position in (0..book.len()).step_by(book.len() / 60) {
        let mut bytes = book.clone();
        bytes[position] ^= 0x55;
        // The result may differ, but nothing panics.
        drop(import_framework(
            &SourceFile { path: "book.xlsx", bytes: &bytes },
            &ImportOptions::default(),
        ));
    }
}

#[test]
fn answers_in_a_workbook_are_read_with_dates_and_line_numbers() {
    let framework = muster_scoring::framework::shipped_frameworks().into_iter().next().unwrap();
    let question = framework.questions().into_iter().find(|it| it.scale.is_some()).unwrap();
    let level = framework.scale_of(question).unwrap().options[1].id.to_string();
    let row = |cells: &[&str]| cells.iter().map(|it| (*it).to_owned()).collect::<Vec<String>>();
    let sheet = |level: &str| {
        let rows = vec![
            row(&["question", "level", "basis", "date", "note"]),
            row(&[]),
            row(&[question.id.as_str(), level, "tested", "2026-01-05", "seen"]),
        ];
        let other = vec![row(&["remark"]), row(&["not this one"])];
        workbook::write_workbook(&[("about".to_owned(), other), ("answers".to_owned(), rows)])
            .unwrap()
    };
    let read = sheet::read_answers(&sheet(&level), &framework).unwrap();
    assert_eq!(read.entries.len(), 1);
    assert_eq!(read.entries[0].1.note.as_deref(), Some("seen"));
    let problems = sheet::read_answers(&sheet("nowhere"), &framework).unwrap_err();
    assert_eq!((problems[0].line, problems[0].column.as_str()), (3, "level"));
    assert!(sheet::read_answers(&list_workbook(), &framework).is_err());
}

fn rows(rows: &[&[&str]]) -> Vec<Vec<String>> {
    rows.iter().map(|row| row.iter().map(|it| (*it).to_owned()).collect()).collect()
}

/// Writes a workbook with one sheet, and replaces texts in its XML.
fn altered_workbook(rows: Vec<Vec<String>>, changes: &[(&str, &str)]) -> Vec<u8> {
    let bytes = workbook::write_workbook(&[("list".to_owned(), rows)]).unwrap();
    let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
    let mut parts = Vec::new();
    for index in 0..archive.len() {
        let mut part = archive.by_index(index).unwrap();
        let mut text = String::new();
        std::io::Read::read_to_string(&mut part, &mut text).unwrap();
        for (from, to) in changes {
            text = text.replace(from, to);
        }
        parts.push((part.name().unwrap().into_owned(), text));
    }
    let parts: Vec<(&str, &[u8])> =
        parts.iter().map(|(name, xml)| (name.as_str(), xml.as_bytes())).collect();
    zip_files(&parts)
}

#[test]
fn the_questionnaire_is_read_and_not_the_longer_list_of_choices() {
    let countries: Vec<Vec<String>> =
        (0..40).map(|it| vec![format!("C{it}"), format!("Country {it}")]).collect();
    let lookups = [rows(&[&["Code", "Name"]]), countries].concat();
    let questions = rows(&[&["ID", "Question"], &["a", "Locked?"], &["b", "Lit?"]]);
    let more_questions = rows(&[&["ID", "Question"], &["c", "Dry?"]]);
    let sheets = [("Yard", questions), ("Lookups", lookups), ("Quay", more_questions)];
    let bytes =
        workbook::write_workbook(&sheets.map(|(name, rows)| (name.to_owned(), rows))).unwrap();
    let file = SourceFile { path: "book.xlsx", bytes: &bytes };
    let found = import_framework(&file, &ImportOptions::default()).unwrap();
    assert_eq!((found.counts.assessable, found.counts.kinds["dimension"]), (3, 2));
}

#[test]
fn merged_headings_apply_to_all_rows_and_missing_values_are_errors() {
    let list =
        rows(&[&["Domain", "ID", "Question"], &["Yard", "a", "Locked?"], &["", "b", "Lit?"]]);
    let merged = "</sheetData><mergeCells count=\"1\"><mergeCell ref=\"A2:A3\"/></mergeCells>";
    let bytes = altered_workbook(list.clone(), &[("</sheetData>", merged)]);
    let found = import_framework(
        &SourceFile { path: "book.xlsx", bytes: &bytes },
        &ImportOptions::default(),
    )
    .unwrap();
    assert_eq!((found.counts.assessable, found.counts.nodes), (2, 3));

    let formula = "<row r=\"4\"><c r=\"C4\"><f>C3</f><v></v></c></row></sheetData>";
    let error = "<row r=\"4\"><c r=\"C4\" t=\"e\"><v>#REF!</v></c></row></sheetData>";
    for (row, expected) in
        [(formula, "C4 has a formula without a value"), (error, "C4 shows the error #REF!")]
    {
        let err =
            import_error(&altered_workbook(list.clone(), &[("</sheetData>", row)])).to_string();
        assert!(err.contains("line 4") && err.contains(expected), "{err}");
    }
}

#[test]
fn impossible_cell_references_and_too_many_empty_cells_are_refused() {
    let list = rows(&[&["id", "question"], &["a", "Locked?"]]);
    for (from, to) in [
        ("r=\"A2\"", "r=\"A9999999999\""),
        ("r=\"A2\"", "r=\"ABCDEFGHIJ2\""),
        ("<row r=\"2\"", "<row r=\"99999999999\""),
        ("<dimension ref=\"A1:B2\"", "<dimension ref=\"B2:A1\""),
    ] {
        let err = import_error(&altered_workbook(list.clone(), &[(from, to)]));
        assert!(err.to_string().contains("damaged"), "{to}: {err}");
    }
    let mut far = String::new();
    for row in 3..6000 {
        write!(far, "<row r=\"{row}\"><c r=\"BXX{row}\"><v>1</v></c></row>").unwrap();
    }
    let err = import_error(&altered_workbook(list, &[("</sheetData>", &(far + "</sheetData>"))]));
    assert!(matches!(err, ImportError::TooLarge(_)), "{err}");
}

fn compound_file(name: &str, content: &[u8]) -> Vec<u8> {
    let mut file =
        cfb::CompoundFile::create_with_version(cfb::Version::V3, Cursor::new(Vec::new())).unwrap();
    file.create_stream(name).unwrap().write_all(content).unwrap();
    file.flush().unwrap();
    file.into_inner().into_inner()
}

/// Writes an XLS workbook with one sheet. Each record is its type and its data.
fn xls(shared: &[(u16, &[u8])], cells: &[(u16, &[u8])]) -> Vec<u8> {
    let write = |records: &[(u16, &[u8])]| -> Vec<u8> {
        let all = [&[(0x809, &[0_u8, 6][..])], records, &[(0x0A, &[])]].concat();
        let head = |kind: u16, data: &[u8]| {
            [kind, data.len().try_into().unwrap()].map(u16::to_le_bytes).concat()
        };
        all.iter().flat_map(|(kind, data)| [&head(*kind, data), *data].concat()).collect()
    };
    let position = u32::try_from(write(shared).len() + 13).unwrap();
    let sheet = [&position.to_le_bytes()[..], b"\0\0\x01\0A"].concat();
    compound_file(
        "/Workbook",
        &[write(&[shared, &[(0x85, &sheet)]].concat()), write(cells)].concat(),
    )
}

fn ods(rows: &str) -> Vec<u8> {
    zip_files(&[(
        "content.xml",
        format!("<table:table table:name='A'>{rows}</table:table>").as_bytes(),
    )])
}

/// Returns the rows of the first sheet, each with its line.
fn cells_of(bytes: &[u8]) -> Vec<String> {
    let table = workbook::read_sheets(&SourceFile { path: "", bytes }).unwrap().remove(0);
    let rows = table.rows.iter().map(|it| format!("{} {}", it.line, it.cells.join("|")));
    std::iter::once(table.header.join("|")).chain(rows).collect()
}

#[test]
fn an_xls_workbook_is_read_and_no_altered_byte_causes_a_panic() {
    // The text goes on in a second record, with two bytes for each character.
    let shared: [(u16, &[u8]); 4] = [
        (0xE0, b"\0\0\x09\0"),
        (0xE0, b"\0\0\x0e\0"),
        (0xFC, b"\x01\0\0\0\x01\0\0\0\x03\0\0ab"),
        (0x3C, b"\x01\xac\x20"),
    ];
    let cells: [(u16, &[u8]); 2] =
        [(0xFD, &[0; 10]), (0xBD, b"\x02\0\x01\0\0\0\x57\x01\0\0\x01\0\xc2\xce\x02\0\x02\0")];
    let book = xls(&shared, &cells);
    assert_eq!(cells_of(&book), ["ab€", "3 |85%|2025-12-09"]);
    for position in (0..book.len()).filter(|it| book[*it] != 0xff) {
        let mut bytes = book.clone();
        bytes[position] ^= 0xf5;
        drop(workbook::read_sheets(&SourceFile { path: "", bytes: &bytes }));
    }
}

#[test]
fn an_ods_workbook_is_read_without_its_comments_and_empty_rows() {
    let book = ods("<table:table-row><table:table-cell table:number-columns-repeated='2'>\
        <office:annotation><text:p>aside</text:p></office:annotation><text:p>R&amp;D</text:p></table:table-cell></table:table-row>\
        <table:table-row table:number-rows-repeated='900000'><table:table-cell table:number-columns-repeated='16000'/></table:table-row>\
        <table:table-row><table:table-cell office:value-type='float' office:value='1.1'><text:p>1.10</text:p></table:table-cell>\
        <table:table-cell office:value-type='percentage' office:value='0.285'><text:p>29 %</text:p></table:table-cell></table:table-row>");
    assert_eq!(cells_of(&book), ["R&D|R&D", "900002 1.10|28.5%"]);
}

#[test]
fn texts_that_are_repeated_beyond_the_limit_are_refused_in_xls_and_ods() {
    let text = "x".repeat(60_000);
    let strings = [b"\x01\0\0\0\x01\0\0\0\x60\xea\0", text.as_bytes()].concat();
    let cell = format!("<table:table-cell><text:p>{text}</text:p></table:table-cell>");
    for book in [
        xls(&[(0xFC, &strings)], &vec![(0xFD, &[0_u8; 10][..]); 600]),
        ods(&format!(
            "<table:table-row table:number-rows-repeated='4000000000'>{cell}</table:table-row>"
        )),
    ] {
        assert!(matches!(import_error(&book), ImportError::TooLarge(_)));
    }
}

#[test]
fn encrypted_foreign_and_damaged_files_are_named_as_such() {
    let manifest: &[u8] = b"<manifest:encryption-data/>";
    for (bytes, expected) in [
        (compound_file("/EncryptedPackage", b"x"), "is encrypted"),
        (xls(&[(0x2F, &[1, 0])], &[]), "is encrypted"),
        (zip_files(&[("META-INF/manifest.xml", manifest), ("content.xml", b"x")]), "is encrypted"),
        (compound_file("/WordDocument", b"x"), "not a spreadsheet"),
        (zip_files(&[("content.xml", b"<office:text/>")]), "not a spreadsheet"),
        (xls(&[], &[])[..600].to_vec(), "is damaged"),
    ] {
        let text = import_error(&bytes).to_string();
        assert!(text.contains(expected), "{text}");
    }
}
