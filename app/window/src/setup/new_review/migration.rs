//! Draws the preview of migrating an assessment to another version of its framework.

use egui::Ui;
use muster_core::text::i18n::tr;

use super::data::migration::MigrationPreview;
use crate::{
    theme::{self, icon},
    widgets::{card, list, table, text},
};

/// Number of questions and answers that are listed at first.
const MAX_LISTED: usize = 6;

/// Draws the effect on questions and answers.
pub(super) fn ui(ui: &mut Ui, migration: &MigrationPreview) {
    card(ui, |ui| {
        text::caption(ui, tr!("new-review-becomes"));
        text::strong(ui, &migration.versions);
        let change_width = 96.0;
        let width = ui.available_width() - change_width;
        for (change, questions, answers) in &migration.counts {
            table::row(ui, &[change_width, width * 0.45, width * 0.55], |row| {
                row.text(text::strong, change);
                row.text(text::body, questions);
                row.text(text::muted, answers);
            });
        }

        if !migration.changed.is_empty() {
            ui.add_space(theme::XS);
            text::caption(ui, tr!("new-review-not-same"));
        }
        list::shortened(
            ui,
            tr!("new-review-not-same"),
            &migration.changed,
            MAX_LISTED,
            |ui, (change, questions)| {
                text::small(ui, &format!("{change}: {questions}"));
            },
        );
        if !migration.skipped_answers.is_empty() {
            ui.add_space(theme::XS);
            let title = tr!("new-review-staying", n = migration.skipped_answers.len());
            text::caption(ui, &title);
            list::shortened(ui, &title, &migration.skipped_answers, MAX_LISTED, |ui, answer| {
                text::small(ui, answer);
            });
        }
        for note in &migration.notes {
            ui.horizontal_top(|ui| {
                text::icon(ui, icon::INFO);
                text::body(ui, note);
            });
        }
        text::small(ui, tr!("new-review-offered-again"));
    });
}
