//! The question how to sync, which comes before the first invitation: on the page that adds people,
//! or else as a dialog.

use egui::Ui;
use muster_core::{
    setup::{
        folder,
        network_mode::{self, suggested_sync},
    },
    text::i18n::tr,
    use_case::node_calls::{SetDirectSync, TurnFolderOff},
};
use muster_sync::{
    format::{address::NetworkMode, direct_sync::DirectSync},
    node::state::{SyncSwitches, SyncedWorkspace},
    store::KeyProtection,
    transport::net::RelayStatus,
};

use crate::{
    collect::{PageState, SyncActivity},
    page::{
        PageContext,
        background::BackgroundTick,
        direct_sync::{self, DirectOptions},
    },
    route::Route,
    state::sync_status,
    task::Task,
    theme::icon,
    widgets::{
        Button, card,
        dialog::{self, DialogResult},
        feedback,
        picker::{self, SwitchHead},
        text,
    },
};

/// The user's input in the dialog.
#[derive(Debug, Default)]
pub(super) struct WayQuestion {
    is_direct_off: bool,
    /// The options of direct sync, once they are unfolded.
    options: Option<DirectOptions>,
    background: BackgroundTick,
    saving: Task<()>,
}

impl WayQuestion {
    fn syncs(&self, synced: &SyncedWorkspace) -> bool {
        !self.is_direct_off || synced.sync.can_be_served()
    }

    fn parse(&self) -> Result<DirectSync, &'static str> {
        if self.is_direct_off {
            return Ok(DirectSync::Off);
        }
        self.options.as_ref().map_or_else(|| Ok(suggested_sync()), DirectOptions::parse)
    }
}

/// Asks the question if an invitation needs its answer. Returns whether tickets can be made now.
pub(super) fn ask_if_needed(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    activity: SyncActivity,
) -> bool {
    if cx.page_state.invite.wanted.is_none() {
        return true;
    }
    if cx.page_state.invite.way.saving.poll().is_running() {
        dialog::progress(ui, tr!("invite-letter"), tr!("invite-being-made"));
        return false;
    }
    match cx.page_state.invite.way.saving.take() {
        Some(Ok(())) => return true,
        Some(Err(failure)) => cx.show_failure(failure),
        None => {}
    }
    if synced.needs_sync_choice() {
        draw_question(ui, cx, synced, activity);
        return false;
    }
    // A ticket that is made now wouldn't name the folder that is being added.
    !activity.in_folders
}

fn draw_question(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    activity: SyncActivity,
) {
    let title = tr!("invite-way-question");
    let why_not = cx.read_only().or(activity.in_folders.then_some(tr!("people-under-way")));
    let result = dialog::show(ui, title, super::DIALOG_WIDTH, |ui| {
        dialog::head(ui, title, "");
        dialog::scrolled(ui, |ui| draw_switches(ui, cx, synced, why_not));
        let why_not = why_not.or(find_problem(cx, synced));
        // Enter may be meant for the previous form, and must not give consent.
        dialog::confirm(
            ui,
            Button::primary(tr!("state-direct-continue")).why_not(why_not).ignores_enter(),
        )
    });
    match result {
        DialogResult::Open => {}
        DialogResult::With(true) => confirm(cx, synced),
        DialogResult::Dismissed | DialogResult::With(_) => cx.page_state.invite.wanted = None,
    }
}

/// Draws the question as part of a page, unless it is answered.
pub(crate) fn draw_on_page(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
) {
    if synced.needs_sync_choice() {
        text::heading(ui, tr!("invite-way-question"));
        draw_switches(ui, cx, synced, cx.read_only());
    }
}

/// Returns the reason why the input doesn't answer the question.
pub(crate) fn find_problem(
    cx: &PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
) -> Option<&'static str> {
    cx.page_state.invite.way.parse().err().filter(|_| synced.needs_sync_choice())
}

/// Saves the answer, unless there is one already.
pub(crate) fn confirm(cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    let way = &mut cx.page_state.invite.way;
    let Some(direct) = way.parse().ok().filter(|_| synced.needs_sync_choice()) else { return };
    if way.syncs(synced) {
        cx.effects.extend(way.background.confirm());
    }
    cx.page_state.invite.way.saving =
        cx.start(SetDirectSync { workspace: synced.workspace.id, direct });
}

fn draw_switches(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    why_not: Option<&str>,
) {
    card(ui, |ui| draw_direct_switch(ui, &mut cx.page_state.invite.way));
    card(ui, |ui| draw_folder_switch(ui, cx, synced, why_not));
    if cx.page_state.invite.way.syncs(synced) {
        cx.page_state.invite.way.background.ui(ui, cx.state.background);
        if synced.sync.safety.key == KeyProtection::Passphrase {
            text::small(ui, tr!("delivery-background-passphrase"));
        }
    }
}

fn draw_direct_switch(ui: &mut Ui, state: &mut WayQuestion) {
    // The relay that IT suggests probably needs a token, and invitations that are made without it
    // never connect.
    if state.options.is_none() && suggested_sync().own_relay().is_some() {
        state.options = Some(DirectOptions::new(&SyncSwitches::default()));
    }
    let title = direct_sync::title(
        state.options.as_ref().map_or_else(|| suggested_sync().mode(), |it| it.mode),
    );
    let head = SwitchHead { icon: icon::GLOBE, title, is_on: !state.is_direct_off, why_not: None };
    state.is_direct_off ^= picker::switch_row(ui, &head, |ui| match &mut state.options {
        Some(options) if head.is_on => {
            if options.mode == NetworkMode::Relay && suggested_sync().own_relay().is_some() {
                text::muted(ui, &network_mode::describe_suggested_sync());
            }
            options.ui(ui);
        }
        Some(_) | None => {
            text::muted(ui, &network_mode::describe_suggested_sync());
            if head.is_on && Button::link(tr!("state-direct-options")).ui(ui).clicked() {
                state.options = Some(DirectOptions::new(&SyncSwitches::default()));
            }
        }
    });
}

fn draw_folder_switch(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    why_not: Option<&str>,
) {
    let name = folder::shared_folder(&synced.sync).map(|it| folder::name(&it.path));
    let head = SwitchHead {
        icon: icon::FOLDER,
        title: tr!("state-folder-switch"),
        is_on: name.is_some(),
        why_not,
    };
    let is_pressed = picker::switch_row(ui, &head, |ui| {
        text::muted(ui, name.as_deref().unwrap_or(tr!("state-folder-switch-means")));
    });
    if is_pressed && head.is_on {
        cx.run(TurnFolderOff { workspace: synced.workspace.id });
    } else if is_pressed {
        cx.route(Route::ChooseSharedFolder);
    }
}

/// Warns if colleagues can't reach this device, unless the user has chosen that.
pub(crate) fn draw_unreachable(ui: &mut Ui, synced: &SyncedWorkspace) {
    if folder::shared_folder(&synced.sync).is_none()
        && !matches!(synced.sync.mode, NetworkMode::Off | NetworkMode::Loopback)
        && synced.sync.relay_status != RelayStatus::Connecting
        && let Some(reason) = sync_status::why_unreachable(&synced.sync)
    {
        feedback::warning_card(ui, reason, "");
    }
}
