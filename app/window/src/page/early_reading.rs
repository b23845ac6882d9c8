//! Confirmation before a facilitator who hasn't answered yet reads other answers of a blind review.

use std::{collections::BTreeSet, sync::Arc};

use egui::Ui;
use muster_base::ids::ReviewId;
use muster_core::{navigation::screen::Screen, text::i18n::tr};
use muster_model::snapshot::visible::Seal;
use muster_sync::node::state::NodeState;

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
pub struct EarlyReadingState {
    accepted: BTreeSet<ReviewId>,
    /// The last state of the node, and the same with those reviews. It keeps the pages' caches
    /// valid between frames.
    last: Option<(Arc<NodeState>, Arc<NodeState>)>,
}

impl EarlyReadingState {
    /// Returns `published` with the answers that the user decided to read.
    pub(crate) fn apply(&mut self, published: Arc<NodeState>) -> Arc<NodeState> {
        if self.accepted.is_empty() {
            return published;
        }
        self.last.take_if(|(source, _)| !Arc::ptr_eq(source, &published));
        let (_, opened) = self.last.get_or_insert_with(|| {
            let mut opened = NodeState::clone(&published);
            for synced in opened.workspaces.values_mut() {
                *synced = synced.read_early(|it| self.accepted.contains(&it));
            }
            (published, Arc::new(opened))
        });
        Arc::clone(opened)
    }
}

/// Draws the confirmation instead of `screen`, if that page shows answers that the user hasn't
/// decided to read. Returns whether it did.
pub(crate) fn draw_confirmation<D>(
    screen: Screen,
    ui: &mut Ui,
    cx: &mut PageContext<'_, D>,
) -> bool {
    let shows_answers = matches!(screen, Screen::Discuss | Screen::Result);
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return false };
    if !shows_answers || workspace.reading(review) != Err(Seal::AnswerFirst) {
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
                cx.shared.early_reading.last = None;
            }
        });
    });
    if cx.shared.early_reading.accepted.contains(&id) {
        // The answers come with the next frame.
        ui.ctx().request_repaint();
    }
    true
}
