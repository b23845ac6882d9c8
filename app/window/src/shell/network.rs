//! Dialogs that open before data leaves the local network: address of the user's own relay, and consent to public
//! relays.

use egui::Ui;
use muster_sync::node::command::{NetworkMode, Relay};
use muster_view::text::{advice::Advice, i18n::tr, network_mode};

use super::drafts::ShellContext;
use crate::{
    command::Effect,
    state::relay::RelayDraft,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, text,
    },
};

/// Draws the dialog for the address of the user's own relay.
pub(super) fn draw_own_relay_dialog(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let saved = cx.synced_workspace().and_then(|it| it.sync.relay.clone());
    cx.drafts.relay.fill(saved.as_ref());
    let draft = &mut cx.drafts.relay;
    // The dialog returns the relay to use, or `None` if the user cancels.
    let result = dialog::show(ui, tr!("shell-relay-dialog"), 560.0, |ui| {
        dialog::head(ui, tr!("shell-relay-title"), tr!("shell-relay-about"));
        let (name, hint) = (tr!("shell-relay-address"), tr!("shell-relay-address-hint"));
        field::field(ui, name, hint, &mut draft.url);
        ui.add_space(theme::XS);
        let hint = if draft.has_token {
            tr!("shell-relay-token-keep")
        } else {
            tr!("shell-relay-token-hint")
        };
        field::secret(ui, tr!("shell-relay-token"), hint, &mut draft.token);
        ui.add_space(theme::S);
        let parsed = draft.parse(saved.as_ref());
        draw_problem(ui, parsed.as_ref());
        text::small(ui, network_mode::relay_learns());
        let why_not = match &parsed {
            None => Some(tr!("shell-relay-address-missing")),
            Some(Err(_)) => Some(tr!("shell-relay-wrong")),
            Some(Ok(_)) => None,
        };
        let is_confirmed =
            dialog::confirm(ui, Button::primary(tr!("shell-relay-use")).why_not(why_not))?;
        Some(parsed.and_then(Result::ok).filter(|_| is_confirmed))
    });
    close_relay_dialog(cx, result);
}

/// Draws the reason why the input is wrong, or a warning about a token that is sent unencrypted.
fn draw_problem(ui: &mut Ui, parsed: Option<&Result<Relay, Advice>>) {
    match parsed {
        Some(Err(it)) => {
            feedback::error_card(ui, &it.headline, &it.remedy, None);
        }
        Some(Ok(relay)) if relay.url.is_unencrypted() && relay.token.is_some() => {
            feedback::warning_card(ui, tr!("shell-relay-open"), network_mode::unencrypted_relay());
        }
        Some(Ok(_)) | None => {}
    }
    ui.add_space(theme::XS);
}

/// Uses the relay that the dialog returned, if any, and closes the dialog.
fn close_relay_dialog(cx: &mut ShellContext<'_>, result: DialogResult<Option<Relay>>) {
    match result {
        DialogResult::Open => return,
        DialogResult::Dismissed | DialogResult::With(None) => {}
        DialogResult::With(Some(relay)) => cx.effects.push(Effect::UseRelay(relay)),
    }
    cx.drafts.relay = RelayDraft::default();
    cx.effects.push(Effect::CloseOverlay);
}

/// Draws the dialog that explains what public relays learn. It is shown once.
pub(super) fn draw_public_relays_dialog(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let result = dialog::show(ui, tr!("shell-public-dialog"), 560.0, |ui| {
        dialog::head(ui, tr!("shell-public-title"), network_mode::public_relays());
        text::body(ui, network_mode::relay_learns());
        ui.add_space(theme::XS);
        text::small(ui, tr!("shell-public-about"));
        dialog::confirm(ui, Button::primary(tr!("shell-public-use")).ignores_enter())
    });
    match result {
        DialogResult::Open => return,
        DialogResult::With(true) => {
            cx.effects.push(Effect::ConfirmPublicRelays);
            cx.effects.push(Effect::SetMode(NetworkMode::Public));
        }
        DialogResult::Dismissed | DialogResult::With(false) => {}
    }
    cx.effects.push(Effect::CloseOverlay);
}
