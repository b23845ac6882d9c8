//! Tests of the command palette, list filters, copying text, and files on desktops without a file
//! dialog.

use egui::{Key, Modifiers, OutputCommand, Vec2};
use egui_kittest::{Harness, kittest::Queryable as _};
use muster_core::navigation::screen::Screen;
use muster_model::control::{ReviewState, op::Secrecy};
use muster_window::{app::App, files};

use super::{
    fake_node, happens, open, open_on, press, press_key, press_shortcut, shows, shows_text,
    test_review::{TestReview, framework, node_id},
    type_into, wait_for,
};

/// Opens `test_review` on `screen`.
fn open_page(test_review: TestReview, screen: Screen) -> Harness<'static, App> {
    open_on(screen, test_review.node_state()).0
}

/// Searches for `query` in the command palette, and opens the first result.
fn open_first_result(window: &mut Harness<'_, App>, query: &str) {
    press_shortcut(window, Modifiers::COMMAND, Key::K);
    window.get_by_label("Search").type_text(query);
    window.run();
    press_key(window, Key::Enter);
}

#[test]
fn the_palette_finds_pages_by_synonym_and_also_questions_people_and_reviews() {
    let mut window = open_page(TestReview::with_disagreements(), Screen::Collect);
    open_first_result(&mut window, "pdf");
    wait_for(&mut window, "Save the page");
    press(&mut window, "Done");
    open_first_result(&mut window, "S1");
    let state = window.state().state();
    assert_eq!(state.screen, Screen::Answer);
    let question = state.question.clone().unwrap();
    let framework = framework();
    assert_eq!(framework.node(&question).unwrap().reference, "S1");
    open_first_result(&mut window, "jonas weber");
    assert_eq!(window.state().state().screen, Screen::Collect);
    open_first_result(&mut window, "2026 h2");
    assert_eq!(window.state().state().screen, Screen::Collect);
}

#[test]
fn the_palette_finds_writing_and_restoring_a_backup() {
    for (query, shown) in
        [("write a backup", "Save as a file"), ("restore a backup", "Use the recovery code")]
    {
        let mut window = open_page(TestReview::with_disagreements(), Screen::Collect);
        open_first_result(&mut window, query);
        assert!(shows(&window, shown), "{query}");
    }
}

#[test]
fn the_palette_leads_to_the_reading_as_another_framework() {
    for query in ["read as", "crosswalk", "CSF", "ISO"] {
        let mut window = open_page(TestReview::with_disagreements(), Screen::Collect);
        open_first_result(&mut window, query);
        assert_eq!(window.state().state().screen, Screen::Result, "{query}");
        assert!(shows_text(&window, "Which answers relate to the requirements"), "{query}");
    }
}

#[test]
fn a_list_is_filtered_by_words_and_ctrl_f_focuses_the_filter() {
    let mut window = open_page(TestReview::with_disagreements(), Screen::Discuss);
    press(&mut window, "All questions");
    let rows = |it: &Harness<'_, App>| it.query_all_by_label_contains(": n 2, median").count();
    assert_eq!(rows(&window), 2);
    press_shortcut(&mut window, Modifiers::COMMAND, Key::F);
    let framework = framework();
    let question = framework.node(&node_id("staffing.capacity")).unwrap();
    // The filter ignores case.
    window.event(egui::Event::Text(framework.localized(&question.text).to_uppercase()));
    window.run();
    assert_eq!(rows(&window), 1);
    window.event(egui::Event::Text(" nothing like it".to_owned()));
    window.run();
    assert!(shows(&window, "Nothing matches your search"));
    press_key(&mut window, Key::Escape);
    assert_eq!(rows(&window), 2, "Escape clears the filter");
}

#[test]
fn the_list_of_questions_is_filtered_by_the_words_of_their_levels() {
    let mut window = open_page(TestReview::begin(Secrecy::Open, ReviewState::Open), Screen::Answer);
    let rows = |it: &Harness<'_, App>| it.query_all_by_label_contains(": not answered").count();
    press_shortcut(&mut window, Modifiers::COMMAND, Key::F);
    let all = rows(&window);
    let framework = framework();
    let question = framework.node(&node_id("leadership.ownership")).unwrap();
    let lowest = framework.localized(question.anchors.values().next().unwrap());
    let words: Vec<&str> = lowest.split(' ').take(12).collect();
    window.event(egui::Event::Text(words.join(" ")));
    window.run();
    assert!(all > 5 && rows(&window) == 1, "{} of {all}", rows(&window));
}

#[test]
fn a_comment_can_be_selected_and_copied_while_clicks_still_open_rows() {
    let mut window = open_page(TestReview::with_disagreements(), Screen::Discuss);
    press(&mut window, "All questions");
    let comment = "The mandate was never signed";
    let rect = window.get_by_label(comment).rect();
    let from = rect.left_center();
    let to = rect.right_center();
    window.hover_at(from + Vec2::new(1.0, 0.0));
    window.run();
    window.drag_at(from + Vec2::new(1.0, 0.0));
    window.run();
    window.hover_at(to - Vec2::new(1.0, 0.0));
    window.run();
    window.event(egui::Event::Copy);
    window.step();
    let copied = window.output().platform_output.commands.iter().any(
        |it| matches!(it, OutputCommand::CopyText(text) if text.contains("mandate was never")),
    );
    assert!(copied, "{:?}", window.output().platform_output.commands);

    window.drop_at(to);
    window.run();

    // Press and release without moving: a click.
    let row = window.query_all_by_label_contains(": n 2, median").next_back().unwrap().rect();
    let text = row.left_center() + Vec2::new(40.0, 0.0);
    window.hover_at(text);
    window.run();
    window.drag_at(text);
    window.run();
    window.drop_at(text);
    window.run();
    assert!(window.state().state().question.is_some(), "a click on the text of a row counts");
}

#[test]
fn a_right_click_on_a_row_offers_to_copy_its_text() {
    let mut window = open_page(TestReview::with_disagreements(), Screen::Discuss);
    press(&mut window, "All questions");
    window.query_all_by_label_contains(": n 2, median").next_back().unwrap().click_secondary();
    window.run();
    window.get_by_label("Copy").click();
    window.step();
    let commands = &window.output().platform_output.commands;
    let copied = |it: &OutputCommand| matches!(it, OutputCommand::CopyText(it) if it.contains('?'));
    assert!(commands.iter().any(copied), "{commands:?}");
    window.run();
    assert!(!shows(&window, "Copy"), "the menu is closed");
}

#[test]
fn without_a_file_dialog_the_window_asks_for_the_path_and_offers_to_open_the_saved_file() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_page(TestReview::with_disagreements(), Screen::Plan);
    files::ask_in_window(&window.ctx);
    super::show_report_options(&mut window);
    wait_for(&mut window, "Save the report");
    press(&mut window, "Save the report");
    wait_for(&mut window, "File path");
    window.get_by_label("File path").focus();
    window.run();
    window.key_press_modifiers(Modifiers::COMMAND, Key::A);
    let missing_folder = folder.path().join("no such folder").join("report.pdf");
    window.event(egui::Event::Text(missing_folder.display().to_string()));
    window.run();
    press(&mut window, "Save");
    wait_for(
        &mut window,
        &format!("There is no folder {}", missing_folder.parent().unwrap().display()),
    );
    let path = folder.path().join("report.pdf");
    window.get_by_label("File path").focus();
    window.run();
    window.key_press_modifiers(Modifiers::COMMAND, Key::A);
    window.event(egui::Event::Text(path.display().to_string()));
    window.run();
    press_key(&mut window, Key::Enter);
    wait_for(&mut window, "Show in folder");
    assert!(shows(&window, "Open"));
    assert!(path.is_file());
}

#[test]
fn without_a_file_dialog_the_window_asks_for_the_path_of_a_ticket() {
    let (mut window, _) = open(fake_node::several_workspaces());
    window.state_mut().state_mut().go(Screen::Join);
    files::ask_in_window(&window.ctx);
    window.run();
    press(&mut window, "Open a file");
    wait_for(&mut window, "File path");
    type_into(&mut window, "File path", "no-such-file");
    press(&mut window, "Open");
    assert!(happens(&mut window, |it| { shows_text(it, "There is no file") }));
}

#[test]
fn the_palette_offers_to_rename_and_to_remove_a_review() {
    for (query, button) in [("remove review", "Undo"), ("rename review", "Save")] {
        let mut window = open_page(TestReview::with_disagreements(), Screen::Collect);
        open_first_result(&mut window, query);
        assert!(shows(&window, button), "{query}");
    }
}
