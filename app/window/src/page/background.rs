//! The tick with which the user agrees to background sync.

use egui::Ui;
use muster_core::text::{advice, i18n::tr};
use muster_sync::{format::direct_sync::Consent, store::KeyProtection};
use muster_system::background::BackgroundState;

use super::PageContext;
use crate::{
    command::Effect,
    widgets::{field, text},
};

/// The tick in a consent to sync. It takes effect with that consent.
#[derive(Debug, Default)]
pub struct BackgroundTick {
    /// `None` until the user has seen it.
    is_ticked: Option<bool>,
}

impl BackgroundTick {
    /// Draws the tick, if the data folder has background sync.
    pub fn ui(&mut self, ui: &mut Ui, state: BackgroundState) {
        if !matches!(state, BackgroundState::Unavailable | BackgroundState::Forbidden) {
            draw_tick(ui, self.is_ticked.get_or_insert(state != BackgroundState::Off));
        }
    }

    /// Returns the effect that stores the answer, if the tick was drawn.
    pub fn confirm(&mut self) -> Option<Effect> {
        let consent = if self.is_ticked.take()? { Consent::Given } else { Consent::Declined };
        Some(Effect::SetBackground(consent))
    }
}

fn draw_tick(ui: &mut Ui, is_ticked: &mut bool) {
    ui.vertical(|ui| {
        ui.spacing_mut().item_spacing.y = 0.0;
        field::bare_tick(ui, is_ticked, tr!("delivery-background-keep"));
        ui.spacing_mut().interact_size.y = 0.0;
        ui.horizontal_wrapped(|ui| {
            ui.add_space(ui.spacing().icon_width + ui.spacing().icon_spacing);
            text::small(ui, tr!("delivery-background-means"));
        });
    });
}

/// Draws the tick as a setting, which takes effect at once.
pub fn draw_setting<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>) {
    if cx.state.background == BackgroundState::Forbidden {
        let advice = advice::on_forbidden_background();
        text::body(ui, &advice.headline);
        text::small(ui, &advice.remedy);
        return;
    }
    let is_on = cx.state.background.is_on();
    let mut tick = BackgroundTick { is_ticked: Some(is_on) };
    tick.ui(ui, cx.state.background);
    if tick.is_ticked != Some(is_on) {
        cx.effects.extend(tick.confirm());
    }
    if cx.node_state.workspaces.values().any(|it| it.sync.safety.key == KeyProtection::Passphrase) {
        text::small(ui, tr!("delivery-background-passphrase"));
    }
}
