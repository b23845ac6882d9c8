//! Reports as slides for the board of directors: their content, notes and charts. Workbooks have the same charts.

use std::{collections::BTreeMap, fs};

use muster_model::{
    control::op::Secrecy,
    edit::Edit,
    ids::ActionId,
    plan::{ActionAssignee, ActionEntry, ActionOrigin, ActionState},
    setting::{Setting, TargetLevel},
};
use muster_report::{PeopleNaming, ReportFormat, ReportOptions};
use muster_view::text::i18n::Locale;

use super::{
    FOUNDER, SampleReview, answer, archive_files, full_review, level, make_report, node_id,
};
use crate::devices::Device;

/// Returns the files of a presentation about the sample.
fn presentation(sample: &mut SampleReview, options: &ReportOptions) -> BTreeMap<String, String> {
    let snapshot = sample.snapshot(FOUNDER);
    archive_files(&make_report(&snapshot, sample.review, options, ReportFormat::Pptx).bytes)
}

/// Returns the text of the slide that contains `needle`, and that of its notes.
fn slide_with<'a>(files: &'a BTreeMap<String, String>, needle: &str) -> (&'a str, &'a str) {
    let is_slide = |it: &&String| it.starts_with("ppt/slides/slide") && files[*it].contains(needle);
    let name = files.keys().find(is_slide).unwrap_or_else(|| panic!("no slide has {needle}"));
    (&files[name], &files[&name.replace("slides/slide", "notesSlides/notes")])
}

#[test]
fn slides_have_the_plan_and_their_notes_have_the_sources() {
    let files = presentation(&mut full_review(), &ReportOptions::default());
    let (plan, notes) = slide_with(&files, "Plan of action");
    for needle in ["Fill the =vacant= posts", "Elmwick Crewing", "2026-12-24", "In progress"] {
        assert!(plan.contains(needle), "{needle} is missing: {plan}");
    }
    assert!(!plan.contains("Rehearse the radio silence"), "a closed action is in the plan");
    assert!(notes.contains("Ask the crane crews of pier four first"), "{notes}");
    // The first slide is the title.
    let all_notes = files.keys().filter(|it| it.starts_with("ppt/notesSlides/notes")).skip(1);
    for name in all_notes {
        assert!(files[name].contains("Source: review"), "{name} names no source");
    }
    let (_, notes) = slide_with(&files, "Where people disagree");
    assert!(notes.contains("Ludovic Fernhill"), "{notes}");
}

#[test]
fn every_relationship_of_a_presentation_leads_to_a_part_with_a_content_type() {
    let files = presentation(&mut full_review(), &ReportOptions::default());
    let types = &files["[Content_Types].xml"];
    for (name, text) in files.iter().filter(|it| it.0.contains("_rels/")) {
        for target in text.split("Target=\"").skip(1).map(|it| it.split('"').next().unwrap()) {
            // Some targets are relative to the folder of their part.
            let part = target.trim_start_matches("../").trim_start_matches('/');
            let part = files.keys().find(|it| it.ends_with(part));
            let part = part.unwrap_or_else(|| panic!("{name} refers to {target}"));
            assert!(types.contains(&format!("PartName=\"/{part}\"")), "{part} has no type");
        }
    }
}

#[test]
fn charts_of_a_later_review_compare_it_with_the_previous_one() {
    let mut sample = full_review();
    let (first, snapshot) = (sample.review, sample.snapshot(FOUNDER));
    sample.edit(FOUNDER, Edit::CloseReview(first));
    sample.review = sample.world.open_review(Secrecy::Open);
    assert_eq!(sample.snapshot(FOUNDER).reviews.len(), snapshot.reviews.len() + 1);
    let answers = vec![(node_id("staffing.capacity"), Some(answer(level("level3"), "")))];
    sample.edit(FOUNDER, Edit::Answer { review: sample.review, answers });

    let files = presentation(&mut sample, &ReportOptions::default());
    let chart = files.iter().find(|it| it.0.starts_with("ppt/charts/figures")).unwrap().1;
    assert_eq!(chart.matches("<c:ser>").count(), 2, "a series for each review: {chart}");
    assert!(chart.contains("Sheet1!$C$2"), "{chart}");
    assert!(files.keys().any(|it| it.starts_with("ppt/embeddings/")));

    let snapshot = sample.snapshot(FOUNDER);
    let options = ReportOptions::default();
    let book = make_report(&snapshot, sample.review, &options, ReportFormat::Xlsx);
    let book = archive_files(&book.bytes);
    assert_eq!(book["xl/charts/chart1.xml"].matches("<c:ser>").count(), 2);
}

#[test]
fn a_text_that_is_too_long_for_a_slide_is_complete_in_its_notes() {
    let mut sample = full_review();
    let snapshot = sample.snapshot(FOUNDER);
    let assessment = snapshot.reviews[&sample.review].assessment;
    let owner = format!("{}the end", "the keepers of the lamps on the pier, ".repeat(5));
    let entries = (10..15).flat_map(|id| {
        let owner = Some(ActionAssignee::Named(owner.clone()));
        let entries = [ActionEntry::Title("Replace a lamp".to_owned()), ActionEntry::Owner(owner)];
        entries.map(|it| (ActionId::from_bytes([id; 16]), it))
    });
    sample.edit(FOUNDER, Edit::Plan { assessment, entries: entries.collect() });
    let files = presentation(&mut sample, &ReportOptions::default());
    let (slide, notes) = slide_with(&files, "Replace a lamp");
    assert!(slide.contains("the keepers of the lamps") && !slide.contains("the end"), "{slide}");
    assert!(notes.contains(&owner), "{notes}");
}

#[test]
fn slides_are_translated_and_name_people_only_if_asked() {
    let mut sample = full_review();
    let options = ReportOptions {
        language: Locale::German,
        naming: PeopleNaming::Anonymous,
        ..ReportOptions::default()
    };
    let text: String = presentation(&mut sample, &options).into_values().collect();
    for needle in ["Dimensionen", "Quelle: Durchgang", "24.12.2026", "lang=\"de\""] {
        assert!(text.contains(needle), "{needle} is missing");
    }
    for needle in ["Elmwick", "Quenby", "Fernhill", "Plan of action", "Source:", "Reached"] {
        assert!(!text.contains(needle), "{needle} is in the slides");
    }
}

#[test]
fn slides_before_the_reveal_have_no_result() {
    let mut sample = SampleReview::new(Secrecy::Blind);
    let files = presentation(&mut sample, &ReportOptions::default());
    assert!(!files.keys().any(|it| it.starts_with("ppt/charts")));
    slide_with(&files, "This review is blind");
}

#[test]
fn notes_of_anonymous_slides_have_one_line_for_each_level() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.ok(&["workspace", "create", "Harbour", "--me", "Ana"]);
    ana.ok(&["assessment", "create", "--title", "Security"]);
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    ana.ok(&["answer", "S2", "2", "--note", "two vacancies"]);
    for (name, level) in [("Ben", "2"), ("Cem", "4")] {
        ana.ok(&["members", "add", name, "--dimensions", "staffing"]);
        ana.ok(&["answer", "S2", level, "--for", name]);
    }
    let path = temp_dir.path().join("board.pptx");
    ana.ok(&["report", "--anonymous", "--out", path.to_str().unwrap()]);
    let files = archive_files(&fs::read(path).unwrap());
    let (_, notes) = slide_with(&files, "Where people disagree");
    assert!(notes.contains("– 2 people: ") && notes.contains("– 1 person: "), "{notes}");
}

#[test]
fn the_slide_without_gaps_says_what_was_reached() {
    let mut sample = SampleReview::new(Secrecy::Open);
    let first = sample.review;
    sample.edit(FOUNDER, Edit::CloseReview(first));
    sample.review = sample.world.open_review(Secrecy::Open);
    let (review, question) = (sample.review, node_id("staffing.capacity"));
    let files = presentation(&mut sample, &ReportOptions::default());
    slide_with(&files, "Gaps show once questions are answered");

    let assessment = sample.snapshot(FOUNDER).reviews[&review].assessment;
    let target_level = Some(TargetLevel::Option("level3".parse().unwrap()));
    let settings = vec![Setting::Target { node: question.clone(), target_level }];
    sample.edit(FOUNDER, Edit::Set { assessment, review: Some(review), settings });
    let answers = vec![(question, Some(answer(level("level4"), "")))];
    sample.edit(FOUNDER, Edit::Answer { review, answers });
    let files = presentation(&mut sample, &ReportOptions::default());
    slide_with(&files, "every question with a target has reached it");
}

#[test]
fn exercises_are_not_counted_as_actions() {
    let mut sample = full_review();
    let assessment = sample.snapshot(FOUNDER).reviews[&sample.review].assessment;
    let entries = [
        ActionEntry::Title("Exercise: Ransomware".to_owned()),
        ActionEntry::Origin(Some(ActionOrigin::Exercise("ransomware".to_owned()))),
        ActionEntry::Status(ActionState::Done("2026-11-17".parse().unwrap())),
    ];
    let entries = entries.map(|it| (ActionId::from_bytes([9; 16]), it)).into();
    sample.edit(FOUNDER, Edit::Plan { assessment, entries });
    let files = presentation(&mut sample, &ReportOptions::default());
    assert!(slide_with(&files, "Plan of action").0.contains("2 actions, 1 of them closed"));
}
