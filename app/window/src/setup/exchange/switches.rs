//! The two switches on Sync and backup, and the banner that asks for what this device needs to
//! follow them.

use egui::Ui;
use muster_core::{
    setup::{
        folder, network_mode,
        relay_move::{self, LeftBehind},
    },
    text::i18n::tr,
    use_case::node_calls::{
        DeclineTeamFolder, EndRelayMove, SetDirectSync, SetRelayConsent, TurnFolderOff,
    },
};
use muster_model::rights::Permission;
use muster_sync::{
    format::{
        address::NetworkMode,
        direct_sync::{Consent, DirectSync},
    },
    node::state::{SyncQuestion, SyncedWorkspace},
    transport::folder::FolderKind,
};

use super::{Step, draw_state};
use crate::{
    command::Effect,
    page::{
        PageContext,
        direct_sync::{self, DirectOptions},
    },
    route::Route,
    setup::{PageState, folders},
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, layout,
        picker::{self, SwitchHead},
        text,
    },
};

/// The dialog that is open. Turning a switch off is confirmed, because turning it on again may not
/// reach the others.
#[derive(Debug)]
pub(super) enum SwitchDialog {
    Options(DirectOptions),
    DirectOff,
    FolderOff,
    OldRelayOff,
}

pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    draw_direct_switch(ui, cx, synced);
    layout::rule(ui);
    draw_folder_switch(ui, cx, synced);
}

fn draw_direct_switch(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    let direct = synced.sync.switches.direct.as_ref().unwrap_or(&DirectSync::Off);
    let why_not = cx.why_not(Permission::SetSync);
    let head = SwitchHead {
        icon: icon::GLOBE,
        title: direct_sync::title(direct.mode()),
        is_on: direct.mode() != NetworkMode::Off,
        why_not: why_not.as_deref(),
    };
    let options = || SwitchDialog::Options(DirectOptions::new(&synced.sync.switches));
    let is_pressed = picker::switch_row(ui, &head, |ui| {
        let state = match direct {
            DirectSync::Off => tr!("state-mode-off").to_owned(),
            DirectSync::LocalNetwork => tr!("state-with-no-relay").to_owned(),
            DirectSync::PublicRelays => tr!("state-with-public").to_owned(),
            DirectSync::OwnRelay(relay) => {
                tr!("state-with-relay", url = relay.url.as_str())
            }
        };
        draw_state(ui, &state, |ui| {
            let change =
                Button::link(tr!("state-direct-change")).name(tr!("state-direct-change-name"));
            if head.is_on && why_not.is_none() && change.ui(ui).clicked() {
                cx.page_state.exchange.step = Some(Step::Switch(options()));
            }
            draw_consent_link(ui, cx, synced);
        });
        draw_relay_move(ui, cx, synced);
    });
    if is_pressed {
        cx.page_state.exchange.step =
            Some(Step::Switch(if head.is_on { SwitchDialog::DirectOff } else { options() }));
    }
}

/// Draws the end of the move to another relay, and the link to the email for those who haven't
/// followed.
fn draw_relay_move(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    if let Some(sentence) = relay_move::describe_move(synced, cx.now) {
        draw_state(ui, &sentence, |ui| {
            let may_end = cx.why_not(Permission::SetSync).is_none();
            if may_end && Button::link(tr!("state-move-end")).ui(ui).clicked() {
                cx.page_state.exchange.step = Some(Step::Switch(SwitchDialog::OldRelayOff));
            }
        });
    }
    // Email addresses are kept with the requests of a review.
    if cx.review().is_some()
        && !LeftBehind::new(synced, cx.now).members.is_empty()
        && Button::link(tr!("state-move-email")).why_not(cx.read_only()).ui(ui).clicked()
    {
        cx.page_state.exchange.is_open = false;
        cx.route(Route::EmailNewRelay);
    }
}

/// Draws the link that reverses the user's answer about the relay. An owner who has agreed uses the
/// switch instead.
fn draw_consent_link(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    let Some(operator) = synced.sync.switches.relay_operator() else { return };
    let (label, consent) = match synced.sync.switches.relay_consent {
        Some(Consent::Given) if cx.why_not(Permission::SetSync).is_none() => return,
        Some(Consent::Given) => (tr!("state-ask-decline"), Consent::Declined),
        Some(Consent::Declined) => (tr!("state-ask-allow"), Consent::Given),
        None => return,
    };
    if Button::link(label).why_not(cx.read_only()).ui(ui).clicked() {
        cx.run(SetRelayConsent { workspace: synced.workspace.id, operator, consent });
    }
}

fn draw_folder_switch(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    let name = synced.sync.switches.folder.as_deref();
    let here = folder::shared_folder(&synced.sync);
    let no_right = cx.why_not(Permission::SetSync);
    let busy = folders::why_not(cx);
    let head = SwitchHead {
        icon: icon::FOLDER,
        title: tr!("state-folder-switch"),
        is_on: name.is_some() || here.is_some(),
        why_not: no_right.as_deref().or(busy.as_deref()),
    };
    let is_pressed = picker::switch_row(ui, &head, |ui| {
        if let Some(status) = here {
            return draw_state(ui, &folder::name(&status.path), |ui| {
                let change =
                    Button::link(tr!("state-direct-change")).name(tr!("safety-change-folder"));
                if change.ui(ui).clicked() {
                    cx.page_state.exchange.step = Some(Step::Folders(FolderKind::Shared));
                }
            });
        }
        draw_state(ui, name.unwrap_or(tr!("state-folder-switch-means")), |ui| {
            // A member may learn only from the folder itself that the switch is on.
            let choose = Button::link(tr!("people-folder-choose-shared")).why_not(busy.as_deref());
            if (head.is_on || no_right.is_some()) && choose.ui(ui).clicked() {
                folders::choose_shared(ui.ctx(), cx);
            }
        });
    });
    if is_pressed && head.is_on {
        cx.page_state.exchange.step = Some(Step::Switch(SwitchDialog::FolderOff));
    } else if is_pressed {
        folders::choose_shared(ui.ctx(), cx);
    }
}

/// Returns whether the dialog stays open.
pub(super) fn draw_dialog(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    open: &mut SwitchDialog,
) -> bool {
    let (title, about) = match open {
        SwitchDialog::Options(_)
            if synced.sync.mode.uses_relay() && !synced.sync.peers.is_empty() =>
        {
            (tr!("invite-way-question"), tr!("state-direct-change-means"))
        }
        SwitchDialog::Options(_) => (tr!("invite-way-question"), ""),
        SwitchDialog::DirectOff => (tr!("state-turn-off-title"), tr!("state-direct-off-means")),
        SwitchDialog::FolderOff => (tr!("state-turn-off-title"), tr!("state-folder-off-means")),
        SwitchDialog::OldRelayOff => (tr!("state-move-end-title"), tr!("state-move-end-means")),
    };
    let result = dialog::show(ui, title, 520.0, |ui| {
        dialog::head(ui, title, about);
        if matches!(open, SwitchDialog::OldRelayOff)
            && let Some(names) = LeftBehind::new(synced, cx.now).describe_members(synced)
        {
            feedback::warning_card(ui, &names, "");
        }
        let SwitchDialog::Options(options) = open else {
            return dialog::confirm(ui, Button::danger(tr!("state-turn-off")));
        };
        dialog::scrolled(ui, |ui| options.ui(ui));
        dialog::confirm(
            ui,
            Button::primary(tr!("state-direct-save"))
                .why_not(options.parse().err())
                .ignores_enter(),
        )
    });
    let workspace = synced.workspace.id;
    match (result, open) {
        (DialogResult::Open | DialogResult::Dismissed | DialogResult::With(false), _) => {}
        (_, SwitchDialog::FolderOff) => cx.run(TurnFolderOff { workspace }),
        (_, SwitchDialog::OldRelayOff) => cx.run(EndRelayMove { workspace }),
        (_, SwitchDialog::DirectOff) => {
            cx.run(SetDirectSync { workspace, direct: DirectSync::Off });
        }
        (_, SwitchDialog::Options(options)) => {
            if let Ok(direct) = options.parse() {
                cx.run(SetDirectSync { workspace, direct });
            }
        }
    }
    result == DialogResult::Open
}

/// Asks `question` across the top of the window. Either answer ends it.
pub fn draw_banner(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, question: SyncQuestion) {
    let Some(workspace) = cx.state.workspace else { return };
    let accept = match question {
        SyncQuestion::Folder(_) => tr!("state-ask-locate"),
        SyncQuestion::Relay(_) => tr!("state-ask-allow"),
    };
    let sentence = network_mode::describe_question(&question);
    let answer = ask_across_top(
        ui,
        &sentence,
        accept,
        tr!("state-ask-decline"),
        folders::why_not(cx).as_deref(),
    );
    match (question, answer) {
        (_, None) => {}
        (SyncQuestion::Relay(operator), Some(consent)) => {
            cx.run(SetRelayConsent { workspace, operator, consent });
        }
        (SyncQuestion::Folder(_), Some(Consent::Given)) => folders::choose_shared(ui.ctx(), cx),
        (SyncQuestion::Folder(_), Some(Consent::Declined)) => {
            cx.run(DeclineTeamFolder { workspace });
        }
    }
}

/// Asks a user about background sync who has agreed to sync without seeing its tick.
pub fn draw_background_banner(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let answer = ask_across_top(
        ui,
        tr!("delivery-background-question"),
        tr!("delivery-background-yes"),
        tr!("delivery-background-no"),
        None,
    );
    cx.effects.extend(answer.map(Effect::SetBackground));
}

fn ask_across_top(
    ui: &mut Ui,
    question: &str,
    accept: &str,
    decline: &str,
    why_not: Option<&str>,
) -> Option<Consent> {
    let frame = egui::Frame::new().fill(theme::colors(ui).info.fill);
    let mut answer = None;
    frame.inner_margin(egui::Margin::symmetric(16, 6)).show(ui, |ui| {
        ui.set_width(ui.available_width());
        text::body(ui, question);
        ui.horizontal_wrapped(|ui| {
            for (button, consent) in [
                (Button::primary(accept).ignores_enter(), Consent::Given),
                (Button::secondary(decline), Consent::Declined),
            ] {
                if button.why_not(why_not).ui(ui).clicked() {
                    answer = Some(consent);
                }
            }
        });
    });
    answer
}
