//! Tests of the dialog Share: content, format, language and the record.

use egui::accesskit::Toggled;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_model::control::{ReviewState, op::Secrecy};
use muster_sync::node::state::NodeState;
use muster_window::{app::App, files};

use super::{
    DEFAULT_SIZE, SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NO_REQUESTS},
    open_sized, press, press_anywhere, shows, shows_text,
    test_review::TestReview,
    wait_for,
};

fn open_page(node_state: NodeState, size: egui::Vec2) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_sized(node_state, size);
    window.state_mut().state_mut().open(fake_node::workspace_id(1));
    super::show_report_options(&mut window);
    (window, fake_node)
}

fn revealed() -> NodeState {
    TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3).node_state()
}

#[test]
fn each_kind_of_file_offers_only_its_formats() {
    let (mut window, fake_node) = open_page(revealed(), DEFAULT_SIZE);
    wait_for(&mut window, "Save the report");

    let offered = |window: &Harness<'_, App>| {
        ["PDF", "Word", "Markdown", "PowerPoint", "Excel"].map(|it| shows(window, it))
    };
    assert_eq!(offered(&window), [true, true, true, false, false]);
    press_anywhere(&mut window, "Slides");
    assert_eq!(offered(&window), [false, false, false, true, false]);
    press(&mut window, "Board summary");
    assert_eq!(window.get_by_label("PDF").accesskit_node().toggled(), Some(Toggled::True));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn while_answers_are_hidden_the_preview_has_no_result() {
    let node_state =
        TestReview::begin(Secrecy::Blind, ReviewState::Open).answer_all(3).node_state();
    let (mut window, _) = open_sized(node_state, DEFAULT_SIZE);
    super::open_workspace_on(&mut window, Screen::Result);
    assert!(!shows(&window, "Share"));
    super::press_shortcut(&mut window, egui::Modifiers::COMMAND, egui::Key::K);
    window.get_by_label("Search").type_text("pdf");
    window.run();
    super::press_key(&mut window, egui::Key::Enter);
    super::wait_until(&mut window, |it| shows_text(it, "No result yet\n"));
}

#[test]
fn the_preview_shows_the_page_for_the_board_and_slides_can_be_saved() {
    let folder = tempfile::tempdir().unwrap();
    let (mut window, _) = open_page(revealed(), DEFAULT_SIZE);
    files::save_into(&window.ctx, folder.path());
    press(&mut window, "Back to the preview");
    press(&mut window, "Board summary");
    super::wait_until(&mut window, |it| shows_text(it, "Next steps towards Optimized:\n"));
    press(&mut window, "Slides");
    assert!(!shows_text(&window, "Next steps towards Optimized:\n"));
    let place = window.get_by_label("Save the slides").rect();
    press(&mut window, "Save the slides");
    wait_for(&mut window, "Show in folder");
    window.run_steps(3);
    assert_eq!(window.get_by_label("Save the slides").rect(), place);
    assert!(folder.path().join("northwind-hospitals-report-2026-h2.pptx").exists());
}

#[test]
fn the_plan_can_be_saved_by_itself() {
    let folder = tempfile::tempdir().unwrap();
    let (mut window, _) = open_page(super::plan::test_review().node_state(), DEFAULT_SIZE);
    files::save_into(&window.ctx, folder.path());
    press_anywhere(&mut window, "Save the plan as CSV sheet");
    super::wait_until(&mut window, |it| shows_text(it, "Checked and complete"));
    let table = std::fs::read_to_string(folder.path().join("northwind-hospitals-plan.csv"));
    assert!(table.unwrap().contains("Rehearse the alarm"));
}

#[test]
fn the_report_can_have_another_language_than_the_window() {
    let (mut window, _) = open_page(revealed(), DEFAULT_SIZE);
    let is_chosen = |window: &Harness<'_, App>, language: &str| {
        window.get_by_label(language).accesskit_node().toggled() == Some(Toggled::True)
    };
    assert!(is_chosen(&window, "English") && !is_chosen(&window, "Deutsch"));
    press(&mut window, "Deutsch");
    assert!(is_chosen(&window, "Deutsch"));
    assert!(shows(&window, "Save the report"), "the window stays in English");
    for button in ["Record, for your own files", "JSON"] {
        press(&mut window, button);
    }
    assert!(!shows(&window, "Deutsch"), "a format for programs has no language");
}

#[test]
fn only_the_entry_of_the_record_leads_to_answers_with_names() {
    let folder = tempfile::tempdir().unwrap();
    let (mut window, _) = open_page(revealed(), DEFAULT_SIZE);
    files::save_into(&window.ctx, folder.path());
    press(&mut window, "Record, for your own files");
    wait_for(&mut window, "Excel");
    assert!(shows_text(&window, "don't share it") && !shows(&window, "PDF"));
    for button in ["CSV", "Save record"] {
        press(&mut window, button);
    }
    wait_for(&mut window, "Show in folder");
    assert!(folder.path().join("northwind-hospitals-record-2026-h2.csv").exists());

    for button in ["Back to the preview", "Report", "Options"] {
        press(&mut window, button);
    }
    wait_for(&mut window, "Word");
    assert!(!["CSV", "JSON", "Excel"].iter().any(|it| shows(&window, it)));
}

#[test]
fn the_options_fit_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_page(revealed(), size);
        wait_for(&mut window, "Save the report");
        assert_fits(&window);
    }
}

#[test]
fn the_slides_and_the_report_are_previewed_page_by_page() {
    let (mut window, _) = open_page(revealed(), DEFAULT_SIZE);
    press(&mut window, "Back to the preview");
    for (kind, first, second) in [
        ("Slides", "Early-Stage\nStrategic\nOptimized", "\n3.0 of 5\n"),
        ("Report", "\nBasis of this assessment", "Next steps towards Optimized:\n"),
    ] {
        press(&mut window, kind);
        super::wait_until(&mut window, |it| shows_text(it, first));
        press(&mut window, "Next");
        super::wait_until(&mut window, |it| shows_text(it, second));
    }
    let ((), work) = muster_base::work::measure(|| {
        for (button, text) in [
            ("Next", "\nBasis of this assessment"),
            ("Previous", "Next steps towards Optimized:\n"),
        ] {
            press(&mut window, button);
            super::wait_until(&mut window, |it| shows_text(it, text));
        }
    });
    assert_eq!(work.layouts, 0, "the layout of the first page serves all");
}
