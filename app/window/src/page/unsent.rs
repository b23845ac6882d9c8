//! The line on Result and Plan that offers a file for a request to sign which travels in no other
//! way.

use egui::Ui;
use muster_core::{
    collect::delivery::{self, DeliveryNote},
    text::i18n::tr,
};

use super::PageContext;
use crate::{
    route::Route,
    theme::{self, icon},
    widgets::{Button, text},
};

/// Draws the line if a member needs the user's request to sign.
pub fn ui<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>) {
    let Some((synced, review)) = cx.synced_workspace().zip(cx.review()) else { return };
    let note = delivery::describe_unsent_request(synced, review);
    let Some(DeliveryNote { headline, sentence, file: Some(file) }) = note else { return };
    ui.horizontal_wrapped(|ui| {
        text::icon_in(ui, icon::INFO, 16.0, theme::colors(ui).info.ink);
        text::strong(ui, &format!("{headline}."));
        text::body(ui, &sentence);
        if Button::secondary(&file.label).ui(ui).clicked() {
            cx.route(Route::SaveBundleFor(file.recipient));
        }
        if Button::link(tr!("delivery-import")).ui(ui).clicked() {
            cx.route(Route::OpenFile);
        }
    });
}
