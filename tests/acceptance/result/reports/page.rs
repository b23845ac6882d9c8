//! The board summary over time. `tests/laws` recomputes its figures and measures its size.

use muster_base::{ids::ActionId, time::Date};
use muster_model::{
    content::{action::ActionEntry, edit::Edit},
    plan::RequestDecision,
};
use muster_report::{ReportFormat, ReportKind, ReportOptions};
use muster_world::NOW;

use super::{
    FOUNDER, SampleReview, Secrecy,
    deliverables::{assert_has, assert_lacks, export, review_with_a_critic},
    report_text,
};

#[test]
fn the_rating_is_signed_and_the_plan_is_todays() {
    let (_folder, ana) = review_with_a_critic();
    assert_has(&ana.page(), &["Draft:", "Suggested: "]);
    assert_lacks(&ana.page(), &["signed by"]);
    ana.ok(&["review", "finish", "--yes"]);
    let review = ana.review();
    ana.ok(&["action", "add", "--finding", "1", "Buy a lock", "--cost", "3000 EUR"]);
    ana.commit(&RequestDecision { review: review.id, text: "Fund the lock".to_owned() });
    // While the next review is collecting, the board still gets the last rating.
    ana.ok(&["review", "open", "H2"]);
    for text in [ana.page(), export(&ana, "pptx", &[]), export(&ana, "docx", &[])] {
        assert_has(
            &text,
            &[
                "Buy a lock",
                "€3,000",
                "Fund the lock",
                "Ratings signed by Ana",
                &review.fingerprint,
            ],
        );
        assert_lacks(&text, &["Draft:"]);
    }
    assert_has(&export(&ana, "pptx", &[]), &["One action is planned", "Total at least €3,000"]);
    assert_has(&export(&ana, "md", &[]), &[&ana.page().replacen("\n# ", "\n### ", 1)]);
}

#[test]
fn the_facilitators_next_step_shows_until_an_action_is_planned() {
    let (_folder, ana) = review_with_a_critic();
    assert_lacks(&ana.page(), &["Lock the gate"]);
    ana.change_finding(1, crate::result::brief::next_step("Lock the gate"));
    assert_has(&ana.page(), &["Suggested: Lock the gate"]);
    ana.ok(&["action", "add", "--finding", "1", "Buy a lock"]);
    assert_lacks(&ana.page(), &["Lock the gate"]);
}

#[test]
fn a_fixed_finding_is_quoted_and_a_correction_says_so() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["finding", "edit", "1", "--title", "The gate is open"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "correct", "--reason", "A typo"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["finding", "edit", "1", "--state", "fixed"]);
    for text in [ana.page(), export(&ana, "pptx", &[])] {
        assert_has(&text, &["Fixed since ", ", 1 of ", "“The gate is open”", "Corrected on "]);
        assert_lacks(&text.replace("“The gate is open”", ""), &["The gate is open"]);
    }
}

#[test]
fn a_delay_and_an_overrun_show_in_every_deliverable() {
    let mut sample = SampleReview::new(Secrecy::Open);
    let assessment = sample.snapshot(FOUNDER).reviews[&sample.review].assessment;
    for (days, due, cost) in [(1, "2040-05-31", "64000 GBP"), (60, "2040-11-30", "91000 GBP")] {
        let entries = [
            ActionEntry::Title("Separate the networks".to_owned()),
            ActionEntry::Due(due.parse().ok()),
            ActionEntry::Cost(cost.parse().ok()),
        ];
        let edit = Edit::Plan {
            assessment,
            entries: entries.map(|it| (ActionId::from_bytes([1; 16]), it)).into(),
        };
        sample
            .world
            .device(FOUNDER)
            .replica
            .commit_edits(vec![edit], NOW.plus_millis(days * 86_400_000))
            .unwrap();
    }
    for (kind, format) in [
        (ReportKind::Page, ReportFormat::Markdown),
        (ReportKind::Page, ReportFormat::Docx),
        (ReportKind::Slides, ReportFormat::Pptx),
    ] {
        let options = ReportOptions {
            kind,
            today: Date::new(2040, 12, 1).unwrap(),
            ..ReportOptions::default()
        };
        let text = report_text(&sample.snapshot(FOUNDER), sample.review, &options, format);
        assert_has(
            &text,
            &["30 November", "overdue, 6 months late", "£91,000", "was £64,000", "1 December 2040"],
        );
    }
}

#[test]
fn the_terminal_explains_one_question() {
    let (_folder, ana) = review_with_a_critic();
    ana.ok(&["check", "T5", "1", "--tested", "The tape was blank."]);
    assert_has(
        &ana.ok(&["result", "--question", "T5"]),
        &["Level 1", "The tape was blank.", "Finding: ", "Next step: "],
    );
}
