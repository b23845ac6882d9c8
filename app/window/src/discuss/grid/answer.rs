//! Draws one person's answer.

use egui::Ui;
use muster_core::text::{
    i18n::tr,
    labels::{self, PersonLabel},
};

use super::data::GridAnswer;
use crate::{
    page::{PageContext, evidence},
    theme::icon,
    widgets::{
        layout,
        people::{self, PersonBadge},
        prose::prose,
        text,
    },
};

/// Draws the answer of one person.
pub(super) fn draw_answer<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>, answer: &GridAnswer) {
    layout::rule(ui);
    ui.horizontal_top(|ui| {
        let PersonLabel { name, seniority, .. } = &answer.who;
        if name.is_empty() {
            text::icon(ui, icon::CIRCLE_USER);
        } else {
            people::avatar(ui, PersonBadge { name, seniority: *seniority }, 24.0);
        }
        layout::stack(ui, 2.0, |ui| {
            text::strong(ui, &labels::capitalize(&answer.text));
            if answer.is_private {
                text::small(ui, tr!("notes-private-mark"));
            }
            if !answer.note.is_empty() {
                prose(ui, &answer.note);
            }
            let who = if name.is_empty() { tr!("compare-somebody") } else { name };
            let line = if answer.late {
                tr!("compare-late", who = who, known = &answer.basis)
            } else {
                format!("{who} · {}", answer.basis)
            };
            text::small(ui, &line);
            for (by, file) in &answer.files {
                ui.horizontal_wrapped(|ui| evidence::ui(ui, cx, *by, file));
            }
        });
    });
}
