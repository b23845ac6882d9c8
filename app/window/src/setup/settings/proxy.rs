//! The setting for the proxy through which relays are reached, and the dialog that asks for its
//! address.

use egui::Ui;
use muster_core::{
    text::{advice, i18n::tr},
    use_case::node_calls::SetProxy,
};
use muster_sync::transport::net::ProxyUrl;

use crate::{
    page::PageContext,
    setup::PageState,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field,
    },
};

/// Draws the links that set a proxy, and that return to the system's.
pub(super) fn draw_links(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    if Button::link(tr!("settings-proxy")).ui(ui).clicked() {
        let saved = cx.node_state.proxy.as_ref().map(ProxyUrl::to_string);
        cx.page_state.settings.proxy = Some(saved.unwrap_or_default());
    }
    if cx.node_state.proxy.is_some() && Button::link(tr!("settings-proxy-remove")).ui(ui).clicked()
    {
        cx.run(SetProxy { proxy: None });
    }
}

/// Draws the dialog, if it is open.
pub(super) fn draw_dialog(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(text) = &mut cx.page_state.settings.proxy else { return };
    // The dialog returns the proxy to use, or `None` if the user cancels.
    let result = dialog::show(ui, tr!("settings-proxy"), 560.0, |ui| {
        dialog::head(ui, tr!("settings-proxy-title"), tr!("settings-proxy-about"));
        field::field(ui, tr!("settings-proxy-address"), tr!("settings-proxy-hint"), text);
        let parsed = text.parse::<ProxyUrl>().map_err(advice::on_relay);
        if let Err(advice) = &parsed
            && !text.trim().is_empty()
        {
            ui.add_space(theme::S);
            feedback::error_card(ui, &advice.headline, &advice.remedy, None);
        }
        let why_not = parsed.as_ref().err().map(|it| it.headline.as_str());
        dialog::confirm(ui, Button::primary(tr!("settings-proxy-use")).why_not(why_not))
            .map(|is_confirmed| parsed.clone().ok().filter(|_| is_confirmed))
    });
    match result {
        DialogResult::Open => return,
        DialogResult::Dismissed | DialogResult::With(None) => {}
        DialogResult::With(proxy @ Some(_)) => cx.run(SetProxy { proxy }),
    }
    cx.page_state.settings.proxy = None;
}
