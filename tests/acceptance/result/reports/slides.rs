//! Reports as slides for the board of directors: their content, notes and charts.

use std::collections::BTreeMap;

use muster_base::ids::ActionId;
use muster_core::text::i18n::Locale;
use muster_model::{
    content::{
        action::{ActionAssignee, ActionEntry},
        edit::Edit,
    },
    control::op::Secrecy,
};
use muster_report::{ReportFormat, ReportKind, ReportOptions, logo::Logo};
use muster_scoring::answer::judgement::{JudgementKey, JudgementValue};

use super::{
    FOUNDER, SECOND, SampleReview, Setting, answer, archive_files, full_review, level, make_report,
    node_id,
};

/// Returns the files of a presentation about the sample.
fn presentation(sample: &mut SampleReview, options: &ReportOptions) -> BTreeMap<String, String> {
    let snapshot = sample.snapshot(FOUNDER);
    let options = ReportOptions { kind: ReportKind::Slides, ..options.clone() };
    archive_files(&make_report(&snapshot, sample.review, &options, ReportFormat::Pptx).bytes)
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
    let (plan, _) = slide_with(&files, "One action is planned");
    for needle in ["Fill the =vacant= posts", "Elmwick Crewing", "Plan and cost"] {
        assert!(plan.contains(needle), "{needle} is missing: {plan}");
    }
    assert!(!plan.contains("Rehearse the radio silence"), "a closed action is in the plan");
    // The first slide is the title.
    let all_notes = files.keys().filter(|it| it.starts_with("ppt/notesSlides/notes")).skip(1);
    for name in all_notes {
        assert!(files[name].contains("Source: review"), "{name} names no source");
    }
}

#[test]
fn every_relationship_of_a_presentation_leads_to_a_part_with_a_content_type() {
    let logo = Logo::new(include_bytes!("../../../../assets/board-page.png").to_vec());
    let files =
        presentation(&mut full_review(), &ReportOptions { logo, ..ReportOptions::default() });
    assert!(files["ppt/slides/slide1.xml"].contains("r:embed=\"logo\""));
    let types = &files["[Content_Types].xml"];
    for (name, text) in files.iter().filter(|(name, _)| name.contains("_rels/")) {
        for target in text.split("Target=\"").skip(1).map(|it| it.split('"').next().unwrap()) {
            // Some targets are relative to the folder of their part.
            let part = target.trim_start_matches("../").trim_start_matches('/');
            let part = files.keys().find(|it| it.ends_with(part));
            let part = part.unwrap_or_else(|| panic!("{name} refers to {target}"));
            assert!(types.contains(&format!("PartName=\"/{part}\"")), "{part} has no type");
        }
    }
}

/// Answers enough questions on staffing with `option` for the dimension to have a score.
fn answer_staffing(sample: &mut SampleReview, option: &str) {
    let questions = ["staffing.roles", "staffing.capacity", "staffing.skills"];
    let answers = questions.map(|it| (node_id(it), Some(answer(level(option), "")))).into();
    sample.sync();
    sample.edit(SECOND, Edit::Answer { review: sample.review, answers });
    sample.sync();
}

#[test]
fn charts_of_a_later_review_compare_it_with_the_previous_one() {
    let mut sample = SampleReview::new(Secrecy::Open);
    answer_staffing(&mut sample, "level2");
    let first = sample.review;
    let snapshot = sample.snapshot(FOUNDER);
    sample.edit(FOUNDER, Edit::CloseReview(first));
    sample.review = sample.world.open_review(Secrecy::Open);
    assert_eq!(sample.snapshot(FOUNDER).reviews.len(), snapshot.reviews.len() + 1);
    answer_staffing(&mut sample, "level3");

    let files = presentation(&mut sample, &ReportOptions::default());
    let (chart, _) = slide_with(&files, "Where we stand");
    assert!(chart.contains(">Staffing<") && chart.contains(">now<"), "{chart}");
}

#[test]
fn a_text_that_is_too_long_for_a_slide_is_complete_in_its_notes() {
    let mut sample = SampleReview::new(Secrecy::Open);
    let snapshot = sample.snapshot(FOUNDER);
    let assessment = snapshot.reviews[&sample.review].assessment;
    let text = format!("{}the end", "the keepers of the lamps on the pier, ".repeat(150));
    let value = Some(JudgementValue::Summary { text: text.clone(), about: String::new() });
    let settings = vec![Setting::Judgement { key: JudgementKey::Summary, value }];
    sample.edit(FOUNDER, Edit::Set { assessment, review: Some(sample.review), settings });
    let files = presentation(&mut sample, &ReportOptions::default());
    let (slide, notes) = slide_with(&files, "the keepers");
    assert!(slide.contains('…') && !slide.contains("the end"), "{slide}");
    assert!(notes.contains(&text), "{notes}");
}

#[test]
fn a_summary_that_fits_the_page_is_complete_on_its_slide() {
    let text = ["Nobody checked whether the backups can be restored soon."; 5].join(" ")
        + " Replacement equipment remains unavailable.";
    let mut sample = SampleReview::new(Secrecy::Open);
    let assessment = sample.snapshot(FOUNDER).reviews[&sample.review].assessment;
    let value = Some(JudgementValue::Summary { text: text.clone(), about: String::new() });
    let settings = vec![Setting::Judgement { key: JudgementKey::Summary, value }];
    sample.edit(FOUNDER, Edit::Set { assessment, review: Some(sample.review), settings });
    let files = presentation(&mut sample, &ReportOptions::default());
    assert!(slide_with(&files, "Nobody checked").0.contains(&text));
}

#[test]
fn a_full_plan_continues_on_another_slide() {
    let title = format!("Replace a lamp{}", " and another".repeat(12));
    for (count, slides) in [(4, 1), (6, 2)] {
        let mut sample = SampleReview::new(Secrecy::Open);
        let assessment = sample.snapshot(FOUNDER).reviews[&sample.review].assessment;
        let entries = (10..10 + count).flat_map(|id| {
            let owner = Some(ActionAssignee::Named("Lamp keepers".to_owned()));
            let entries = [ActionEntry::Title(title.clone()), ActionEntry::Owner(owner)];
            entries.map(|it| (ActionId::from_bytes([id; 16]), it))
        });
        sample.edit(FOUNDER, Edit::Plan { assessment, entries: entries.collect() });
        let files = presentation(&mut sample, &ReportOptions::default());
        let plan: Vec<&str> =
            files.values().map(String::as_str).filter(|it| it.contains("Plan and cost")).collect();
        let counts = [format!(">{title}<"), ">Lamp keepers<".to_owned()]
            .map(|it| plan.concat().matches(&it).count());
        assert_eq!((plan.len(), counts), (slides, [usize::from(count); 2]));
    }
}

#[test]
fn slides_are_translated() {
    let mut sample = full_review();
    let options = ReportOptions { language: Locale::German, ..ReportOptions::default() };
    let text: String = presentation(&mut sample, &options).into_values().collect();
    for needle in ["Eine Maßnahme ist geplant", "Quelle: Durchgang", "lang=\"de\""] {
        assert!(text.contains(needle), "{needle} is missing");
    }
    for needle in ["is planned", "Source:", "Next step"] {
        assert!(!text.contains(needle), "{needle} is in the slides");
    }
}

#[test]
fn slides_before_the_reveal_have_no_result() {
    let mut sample = SampleReview::new(Secrecy::Blind);
    let files = presentation(&mut sample, &ReportOptions::default());
    assert!(files.values().all(|it| !it.contains("Staffing") && !it.contains("ellipse")));
    slide_with(&files, "This review is blind");
}

#[test]
fn a_slide_without_content_is_left_out() {
    let mut sample = SampleReview::new(Secrecy::Open);
    let first = sample.review;
    sample.edit(FOUNDER, Edit::RemoveReview(first));
    sample.review = sample.world.open_review(Secrecy::Open);
    let files = presentation(&mut sample, &ReportOptions::default());
    slide_with(&files, "No result");
    assert_eq!(files.keys().filter(|it| it.starts_with("ppt/slides/slide")).count(), 2);
}
