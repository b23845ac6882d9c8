//! Draws every widget and chart with long and unusual texts, and checks their accessible names and
//! sizes.

use egui_kittest::{Harness, kittest::Queryable as _};
use muster_core::charts::trend::{TrendReview, draw_trend};
use muster_window::{
    theme::{self, icon},
    widgets::{
        Button, chart, feedback, field, layout, level,
        level_list::{self, ListedLevel},
        people, picker, strip, text,
    },
};

const NAMES: [&str; 5] = ["Mara Okafor", "Jonas Weber", "Łukasz Żak", "Zoë", "Ana Ruiz"];

/// Draws every widget once.
pub(super) fn draw_gallery(ui: &mut egui::Ui, typed: &mut String) {
    layout::column(ui, theme::WIDE, |ui| {
        ui.columns(2, |columns| {
            if let [left, right] = columns {
                draw_answer_widgets(left, typed);
                draw_result_widgets(right);
            }
        });
    });
}

fn draw_answer_widgets(ui: &mut egui::Ui, typed: &mut String) {
    text::title(ui, "Backups are tested by restoring them");
    let level =
        |key, label, sentence, note| ListedLevel { key, label, sentence, note, people: Vec::new() };
    let levels = [
        level("1", "Absent", "Nobody has restored a backup that we know of.", ""),
        level(
            "2",
            "Ad hoc",
            "Somebody restores a file when it is needed, and it mostly works.",
            "",
        ),
        level(
            "3",
            "Defined",
            "Each system has a restore plan; at least once a year one of them is followed from the \
             first to the last step and the time is written down.",
            "last time",
        ),
        level("4", "Managed", "Restores are rehearsed every quarter, with targets.", ""),
        level("5", "Improving", "Each rehearsal changes the plan.", ""),
    ];
    level_list::show(ui, &levels, Some(2), None);
    ui.horizontal_wrapped(|ui| {
        picker::chip(ui, Some(icon::CIRCLE_HELP), "Don't know", "0", false);
        picker::chip(ui, None, "Not applicable", "N", true);
    });
    picker::segmented(ui, "Basis", &["Claimed", "Documented", "Tested"], Some(1));
    field::area(ui, "Comment", "Why this level", 2, typed);
    field::tick(ui, "Names off", true);
    ui.horizontal(|ui| {
        Button::primary("Submit").icon(icon::CHECK).key("Ctrl+Enter").ui(ui);
        Button::secondary("Skip").ui(ui);
        Button::ghost("Clear").why_not(Some("Nothing is answered yet")).ui(ui);
        Button::danger("Remove").icon(icon::TRASH_2).ui(ui);
    });
    feedback::warning_card(ui, "Two devices said different things", "Choose which one counts");
    feedback::note_card(ui, "Hidden until collecting ends", "");
}

fn draw_result_widgets(ui: &mut egui::Ui) {
    level::rise(ui, "2", "3", "From 2 to 3");
    level::range(ui, egui::vec2(96.0, 28.0), 1..=3, 5, "3 answers, from 2 to 4");
    let all: Vec<people::PersonBadge<'_>> = NAMES
        .iter()
        .enumerate()
        .map(|(seniority, name)| people::PersonBadge { name, seniority })
        .collect();
    let levels_chosen = [0, 2, 2, 2, 4];
    let dots: Vec<strip::StripDot<'_>> = all
        .iter()
        .zip(levels_chosen)
        .map(|(person, level)| strip::StripDot { person: *person, level })
        .collect();
    strip::row(ui, "Five people on backups", &dots, &[1, 2, 3, 4, 5]);
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 2.0;
        for at in 0..5 {
            let figure = (at + 1).to_string();
            let name = format!("Level {figure}");
            level::cell(ui, egui::vec2(32.0, 28.0), Some((at, 5)), &figure, &name);
        }
        level::cell(ui, egui::vec2(32.0, 28.0), None, "?", "Doesn't know");
    });
    draw_charts(ui);
}

fn draw_charts(ui: &mut egui::Ui) {
    let titles = ["Govern", "Identify people and assets", "Protect", "Detect", "Respond & recover"];
    let shares = [0.62_f32, 0.4, 0.85, 0.2, 0.55];
    let titles_and_shares = || titles.iter().zip(shares);
    let review = |(title, share): (&&str, f32)| TrendReview {
        title: (*title).to_owned(),
        share: Some(share),
        value_label: format!("{:.1}", share * 5.0),
    };
    chart::show(
        ui,
        &draw_trend("Overall", &titles_and_shares().map(review).collect::<Vec<_>>(), 480.0),
    );
}

#[test]
fn every_widget_is_drawn_and_named_in_both_themes() {
    for theme in [egui::Theme::Light, egui::Theme::Dark] {
        let mut harness = Harness::builder()
            .with_size([1280.0, 1700.0])
            .with_theme(theme)
            .with_context_setup(theme::install)
            .build_ui_state(|ui, typed: &mut String| draw_gallery(ui, typed), String::new());
        harness.run();
        let chosen = "3 · Defined · Each system has a restore plan; at least once a year one of them is followed \
             from the first to the last step and the time is written down. · last time";
        harness.get_by_label(chosen);
        harness.get_by_label("From 2 to 3");
    }
}

#[test]
fn a_level_without_a_description_takes_one_row() {
    let mut harness = Harness::builder().with_context_setup(theme::install).build_ui(|ui| {
        let level = |key, label| ListedLevel { key, label, ..ListedLevel::default() };
        level_list::show(ui, &[level("1", "Not met"), level("2", "Met")], None, None);
    });
    harness.run();
    assert!((harness.get_by_label("1 · Not met").rect().height() - 44.0).abs() < 0.5);
}

#[test]
fn a_column_does_not_move_when_the_scroll_bar_appears() {
    let left_edge = |lines: usize| {
        let mut harness = Harness::builder()
            .with_size([900.0, 400.0])
            .with_context_setup(theme::install)
            .build_ui(move |ui| {
                layout::column(ui, theme::PAGE, |ui| {
                    text::title(ui, "Title");
                    for _ in 0..lines {
                        text::body(ui, "line");
                    }
                });
            });
        harness.run();
        harness.get_by_label("Title").rect().left()
    };
    assert_eq!(left_edge(1).to_bits(), left_edge(100).to_bits(), "100 lines need a scroll bar");
}

#[test]
fn a_checkbox_without_a_label_is_as_wide_as_its_box() {
    let mut harness = Harness::builder().with_context_setup(theme::install).build_ui(|ui| {
        field::bare_tick(ui, &mut true, "").accessible_name("Mara: Leadership");
    });
    harness.run();
    let place = harness.get_by_label("Mara: Leadership").rect();
    assert!(place.width() <= place.height().min(20.0), "{place:?}");
}
