//! The way by which a team exchanges changes. It is asked before the first invitation; Collect names it in a line.

use egui::Ui;
use muster_sync::node::{command::NetworkMode, state::SyncedWorkspace};
use muster_view::text::{folder, i18n::tr, network_mode, screen::Screen};

use crate::{
    collect::{Drafts, SyncActivity},
    command::Effect,
    page::PageContext,
    route::Route,
    state::{Overlay, sync_status},
    theme::{
        self,
        icon::{self, Icon},
    },
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, layout, status, text,
    },
};

/// The user's progress with the question about the way.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum WayQuestion {
    /// The question is asked if the workspace has no way, no invitation and no other device yet.
    #[default]
    IfNeeded,
    /// The user wants to change the way.
    Reopened,
    /// The user has chosen files, which need no setting.
    AnsweredWithFiles,
    /// The user has chosen a network. A ticket has to wait for the address of this device.
    AnsweredWithNetwork,
}

/// An answer to the question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Way {
    Folder,
    Network(NetworkMode),
    Files,
}

impl WayQuestion {
    /// Returns whether the question has to be asked before a ticket is made.
    fn is_open(self, synced: &SyncedWorkspace) -> bool {
        match self {
            Self::IfNeeded | Self::AnsweredWithNetwork => {
                folder::shared_folder(&synced.sync).is_none()
                    && synced.sync.mode == NetworkMode::Off
                    && synced.workspace.invites.is_empty()
                    && synced.sync.peers.is_empty()
            }
            Self::Reopened => true,
            Self::AnsweredWithFiles => false,
        }
    }
}

/// Asks the question if the user wants to change the way, or an invitation needs one. Returns whether tickets can be
/// made now.
pub(super) fn ask_if_needed(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    synced: &SyncedWorkspace,
    activity: SyncActivity,
) -> bool {
    let (question, sync) = (cx.drafts.invite.way, &synced.sync);
    if cx.drafts.invite.wanted.is_empty() && question != WayQuestion::Reopened {
        return true;
    }
    // A ticket that is made now wouldn't name the folder or relay that is being chosen in another dialog.
    if activity.in_folders || cx.state.overlay != Overlay::None {
        return false;
    }
    if question.is_open(synced) {
        draw_question(ui, cx, synced);
        return false;
    }
    let is_starting = question == WayQuestion::AnsweredWithNetwork
        && sync.mode != NetworkMode::Off
        && sync.address.is_none()
        && sync.network_problem.is_none();
    if is_starting {
        dialog::progress(ui, tr!("invite-letter"), tr!("invite-being-made"));
    }
    !is_starting
}

fn draw_question(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, synced: &SyncedWorkspace) {
    let lan = Way::Network(NetworkMode::Lan);
    let relay = Way::Network(NetworkMode::Relay);
    let choices = [
        (Way::Folder, icon::FOLDER, tr!("invite-way-folder"), tr!("invite-way-folder-means")),
        (lan, icon::WIFI, tr!("invite-way-office"), tr!("invite-way-office-means")),
        (relay, icon::NETWORK, tr!("invite-way-relay"), tr!("invite-way-relay-means")),
        (Way::Files, icon::MAIL, tr!("invite-way-files"), tr!("invite-way-files-means")),
    ];
    let title = tr!("invite-way-question");
    let result = dialog::show(ui, title, super::DIALOG_WIDTH, |ui| {
        dialog::head(ui, title, cx.read_only().unwrap_or(tr!("invite-way-later")));
        let mut chosen = None;
        dialog::scrolled(ui, |ui| {
            for (way, icon, title, meaning) in choices {
                if draw_choice(ui, way, icon, title, meaning) {
                    chosen = Some(way);
                }
            }
        });
        let is_cancelled =
            dialog::buttons(ui, |ui| Button::secondary(tr!("widgets-cancel")).ui(ui).clicked());
        (is_cancelled || chosen.is_some()).then_some(chosen)
    });
    if result != DialogResult::Open {
        cx.drafts.invite.way = WayQuestion::IfNeeded;
    }
    let way = match result {
        DialogResult::Open => return,
        DialogResult::Dismissed | DialogResult::With(None) => {
            return cx.drafts.invite.wanted.clear();
        }
        DialogResult::With(Some(way)) => way,
    };
    match way {
        Way::Folder => cx.route(Route::ChooseSharedFolder),
        Way::Network(mode) => {
            cx.drafts.invite.way = WayQuestion::AnsweredWithNetwork;
            cx.push_effect(Effect::SetMode(mode));
        }
        Way::Files => {
            cx.drafts.invite.way = WayQuestion::AnsweredWithFiles;
            if synced.sync.mode != NetworkMode::Off {
                cx.push_effect(Effect::SetMode(NetworkMode::Off));
            }
        }
    }
}

/// Draws one answer. Returns whether it was pressed.
fn draw_choice(ui: &mut Ui, way: Way, icon: Icon, title: &str, meaning: &str) -> bool {
    let colors = theme::colors(ui);
    let card = layout::card_button(ui, title, |ui| {
        ui.horizontal_wrapped(|ui| {
            text::icon_in(ui, icon, 18.0, colors.accent);
            text::strong(ui, title);
            if way == Way::Folder {
                status::chip(ui, icon::CHECK, tr!("invite-way-recommended"), colors.good);
            }
        });
        text::small(ui, meaning);
    });
    card.clicked()
}

/// Draws a line that names the way, and a warning if a ticket can't work by it.
pub(crate) fn draw_summary(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    synced: &SyncedWorkspace,
) {
    let (shared, mode) = (folder::shared_folder(&synced.sync), synced.sync.mode);
    let (icon, sentence) = match shared {
        Some(it) => (icon::FOLDER, tr!("invite-by-folder", name = folder::name(&it.path))),
        None if mode == NetworkMode::Off => (icon::MAIL, tr!("invite-by-file").to_owned()),
        None => (icon::WIFI, tr!("invite-by-network", mode = network_mode::mode_within(mode))),
    };
    ui.horizontal_wrapped(|ui| {
        text::icon(ui, icon);
        text::muted(ui, &sentence);
        let change = Button::link(tr!("invite-way-change")).name(tr!("invite-way-change-name"));
        if change.why_not(cx.read_only()).ui(ui).clicked() {
            // A shared folder is always used, so it has to be removed in the list of folders first.
            match shared {
                Some(_) => cx.push_effect(Effect::Go(Screen::Exchange)),
                None => cx.drafts.invite.way = WayQuestion::Reopened,
            }
        }
    });
    if shared.is_none()
        && mode != NetworkMode::Off
        && let Some(reason) = sync_status::why_unreachable(&synced.sync)
    {
        feedback::warning_card(ui, reason, "");
    }
}
