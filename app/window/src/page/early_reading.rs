//! Confirmation before a facilitator who hasn't answered yet reads other answers of a blind review.

use std::collections::BTreeSet;

use egui::Ui;
use muster_model::{ids::ReviewId, workspace::Workspace};
use muster_view::{
    review::early_access,
    text::{i18n::tr, screen::Screen},
};

use crate::{
    command::Effect,
    page::PageContext,
    theme::{self, icon},
    widgets::{
        Button,
        layout::{self, column},
        text,
    },
};

/// Reviews that the user decided to read early.
#[derive(Debug, Default)]
pub struct EarlyReadingDraft {
    accepted: BTreeSet<ReviewId>,
}

impl EarlyReadingDraft {
    /// Returns the reviews whose results stay hidden until the user answers, or decides to read them early.
    pub(crate) fn hidden_reviews(&self, workspace: &Workspace) -> BTreeSet<ReviewId> {
        let all = workspace
            .reviews
            .values()
            .filter(|it| early_access::should_answer_first(workspace, it));
        all.map(|it| it.id).filter(|it| !self.accepted.contains(it)).collect()
    }
}

/// Draws the confirmation instead of `screen`, if that page shows answers that the user hasn't decided to read. Returns
/// whether it did.
pub(crate) fn draw_confirmation<D>(
    screen: Screen,
    ui: &mut Ui,
    cx: &mut PageContext<'_, D>,
) -> bool {
    let shows_answers = matches!(screen, Screen::Discuss | Screen::Result);
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return false };
    let is_accepted = cx.shared.early_reading.accepted.contains(&review.id);
    if !shows_answers || is_accepted || !early_access::should_answer_first(workspace, review) {
        return false;
    }
    let id = review.id;
    column(ui, theme::PAGE, |ui| {
        ui.add_space(theme::L);
        layout::callout(ui, theme::colors(ui).selected, icon::EYE_OFF, |ui| {
            text::strong(ui, tr!("early-title"));
            text::body(ui, tr!("early-text"));
        });
        ui.add_space(theme::M);
        ui.horizontal_wrapped(|ui| {
            if Button::primary(tr!("early-answer-first")).ui(ui).clicked() {
                cx.push_effect(Effect::Go(Screen::Answer));
            }
            if Button::secondary(tr!("early-show")).icon(icon::EYE).ui(ui).clicked() {
                cx.shared.early_reading.accepted.insert(id);
            }
        });
    });
    true
}
