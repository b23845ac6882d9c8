//! Files of reports: the same review gives the same bytes, and no text can damage them.

use std::{
    io::{Cursor, Read as _},
    sync::Arc,
};

use muster_core::text::i18n::Locale;
use muster_model::{content::edit::Edit, control::op::Secrecy};
use muster_report::{
    ReportFormat, ReportKind, ReportOptions, ReportSource,
    actions::{self, PlanFormat},
};
use muster_world::World;

use super::{
    FOUNDER, answer, contents::check_actions, full_review, level, make_report, node_id,
    readable_text, report_text, usual_options,
};

#[test]
fn every_format_can_hold_a_text_of_any_length() {
    let mut sample = full_review();
    let mut snapshot = sample.snapshot(FOUNDER);
    // Commands refuse a text this long, so it is put into the snapshot directly.
    let long = format!("{} the end", "ä".repeat(40_000));
    let plan = Arc::make_mut(snapshot.plans.values_mut().next().unwrap());
    plan.actions.values_mut().next().unwrap().description = long;
    for format in ReportFormat::ALL {
        let report_file = make_report(&snapshot, sample.review, &usual_options(format), format);
        let text = readable_text(&report_file, format);
        let is_handled = match format {
            ReportFormat::Xlsx => text.contains("truncated: the text has 40008 characters"),
            ReportFormat::Pdf => report_file.counts.pages > Some(10),
            ReportFormat::Json | ReportFormat::Markdown | ReportFormat::Docx => {
                text.contains("ä the end")
            }
            // These formats have no descriptions of actions.
            ReportFormat::Csv | ReportFormat::Pptx => true,
        };
        assert!(is_handled, "{}", format.name());
    }
}

#[test]
fn the_same_review_gives_the_same_bytes() {
    let mut sample = full_review();
    for format in ReportFormat::ALL {
        let first = sample.report_by(FOUNDER, format);
        let again = sample.report_by(FOUNDER, format);
        assert!(first == again, "{} differs", format.name());
    }
}

#[test]
fn a_plan_file_contains_every_action_and_no_formulas() {
    let mut sample = full_review();
    let snapshot = sample.snapshot(FOUNDER);
    let review = &snapshot.reviews[&sample.review];
    let framework = snapshot.framework_of(review).unwrap();
    let source = ReportSource { workspace: &snapshot, review, framework };
    let today = "2026-12-25".parse().unwrap();
    for format in PlanFormat::ALL {
        let report = actions::make_plan_file(source, None, format, today).unwrap();
        check_actions(&report, format);
        assert_eq!(report.actions, 2, "{}", format.name());
        let again = actions::make_plan_file(source, None, format, today).unwrap();
        assert_eq!(again, report, "{} differs", format.name());
        let text = match format {
            PlanFormat::Xlsx => {
                let mut archive = zip::ZipArchive::new(Cursor::new(&report.bytes)).unwrap();
                let mut text = String::new();
                archive.by_name("xl/sharedStrings.xml").unwrap().read_to_string(&mut text).unwrap();
                text
            }
            PlanFormat::Csv | PlanFormat::Ics => {
                String::from_utf8(report.bytes.clone()).unwrap().replace("\r\n ", "")
            }
        };
        for needle in ["Fill the =vacant= posts", "Elmwick Crewing", "Rehearse the radio silence"] {
            assert!(text.contains(needle), "{} lacks {needle}: {text}", format.name());
        }
    }
    let csv = actions::make_plan_file(source, None, PlanFormat::Csv, today).unwrap().bytes;
    let csv = String::from_utf8(csv).unwrap();
    assert!(csv.contains(",in progress,,Elmwick Crewing,2026-12-24,"), "{csv}");
    assert!(csv.contains(",yes,"), "one is overdue: {csv}");
}

#[test]
fn texts_of_people_become_neither_formulas_nor_scripts() {
    let name = "=cmd|'/c calc'!A1";
    let mut world = World::new(name);
    let review = world.open_review(Secrecy::Open);
    let note = "=1+1\n<script>alert(1)</script>";
    let answers = vec![(node_id("staffing.capacity"), Some(answer(level("level1"), note)))];
    drop(world.edit(name, Edit::Answer { review, answers }).unwrap());
    let snapshot = world.snapshot(name);
    let sheet = make_report(&snapshot, review, &ReportOptions::record(), ReportFormat::Csv);
    let text = readable_text(&sheet, ReportFormat::Csv);
    assert!(text.contains("'=1+1") && text.contains("'=cmd"), "{text}");
    assert!(!text.contains(",=") && !text.contains("\"=") && !text.contains("\n="), "{text}");
    let book = report_text(&snapshot, review, &ReportOptions::record(), ReportFormat::Xlsx);
    assert!(!book.contains("<f>") && book.contains(">=1+1"), "{book}");
    assert!(!book.contains("<script") && book.contains("&lt;script&gt;"));
}

#[test]
fn a_name_with_characters_that_the_font_lacks_is_accepted() {
    let name = "李娜 🦀 عمر";
    let mut world = World::new(name);
    let review = world.open_review(Secrecy::Open);
    let answers = vec![(node_id("staffing.capacity"), Some(answer(level("level1"), "")))];
    drop(world.edit(name, Edit::Answer { review, answers }).unwrap());
    let snapshot = world.snapshot(name);
    for format in ReportFormat::ALL {
        let report = make_report(&snapshot, review, &usual_options(format), format);
        assert!(!report.bytes.is_empty());
    }
}

#[test]
fn as_pdf_the_summary_is_one_page_in_every_language() {
    let mut sample = full_review();
    let snapshot = sample.snapshot(FOUNDER);
    let pages = |language: Locale, kind: ReportKind| {
        let options = ReportOptions { language, kind, ..ReportOptions::default() };
        make_report(&snapshot, sample.review, &options, ReportFormat::Pdf).counts.pages
    };
    assert!(pages(Locale::German, ReportKind::Report) > Some(1));
    assert_eq!(pages(Locale::German, ReportKind::Page), Some(1));
    assert_eq!(pages(Locale::English, ReportKind::Page), Some(1));
}
