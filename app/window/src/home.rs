//! Home: every workspace on this device, and those that can't be opened.

pub mod data;

use egui::Ui;
use muster_model::{control::op::RenameTarget, ids::WorkspaceId};
use muster_sync::{bundle::Passphrase, node::state::PendingJoin};
use muster_view::text::{folder, i18n::tr, screen::Screen};

use crate::{
    bridge::{
        requests::{RemoveWorkspace, Unlock},
        safety::UnlockFromKeychain,
    },
    command::Effect,
    page::PageContext,
    route::Route,
    theme::{self, ColorPair, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field,
        layout::{self, PageHead},
        people::{self, PersonBadge},
        progress, status, text,
    },
};
use data::{HomePage, WorkspaceCard, WorkspaceStatus};

/// Open dialogs on Home.
#[derive(Debug, Default)]
pub struct HomeDraft {
    /// Workspace to remove, while the dialog asks for confirmation.
    removing: Option<WorkspaceId>,
    /// Workspace to unlock, with the passphrase typed so far.
    unlocking: Option<(WorkspaceId, String)>,
}

/// Goes to Home and asks for confirmation to remove `workspace`.
pub fn ask_to_remove(cx: &mut PageContext<'_, HomeDraft>, workspace: WorkspaceId) {
    cx.drafts.removing = Some(workspace);
    cx.push_effect(Effect::Go(Screen::Home));
}

/// Draws Home.
pub fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, HomeDraft>,
    draw_restore_button: impl FnOnce(&mut Ui, &mut PageContext<'_, HomeDraft>),
) {
    let home = HomePage::new(cx.node_state, cx.now);
    let head = PageHead { title: tr!("home-title"), subtitle: tr!("home-about") };
    let mut effects = Vec::new();
    let actions = |ui: &mut Ui| {
        if Button::primary(tr!("home-new")).icon(icon::PLUS).ui(ui).clicked() {
            effects.push(Effect::Go(Screen::Welcome));
        }
        let join = Button::secondary(tr!("home-join")).icon(icon::TICKET);
        if join.hint(tr!("home-join-hint")).ui(ui).clicked() {
            effects.push(Effect::Go(Screen::Join));
        }
        let frameworks = Button::ghost(tr!("home-frameworks")).icon(icon::LAYERS);
        if frameworks.hint(tr!("home-frameworks-hint")).ui(ui).clicked() {
            effects.push(Effect::Go(Screen::Frameworks));
        }
    };
    layout::page(ui, theme::PAGE, &head, actions, |ui| {
        if home.reading > 0 {
            feedback::waiting(ui, &tr!("home-reading", n = home.reading));
            text::small(ui, tr!("home-reading-about"));
        } else if home.is_empty() {
            let sentence = tr!("home-empty");
            if layout::empty(ui, icon::FOLDER_OPEN, sentence, Some(tr!("home-begin"))) {
                cx.push_effect(Effect::Go(Screen::Welcome));
            }
        }
        for card in &home.workspaces {
            draw_workspace(ui, cx, card);
            ui.add_space(theme::XS);
        }
        for request in &cx.node_state.pending_joins {
            draw_pending_join(ui, cx, request);
            ui.add_space(theme::XS);
        }
        for (id, path) in &home.locked {
            layout::card(ui, |ui| draw_locked_workspace(ui, cx, *id, path));
            ui.add_space(theme::XS);
        }
        for path in &home.in_keychain {
            layout::card(ui, |ui| draw_keychain_workspace(ui, cx, path));
        }
        for damaged in &home.damaged {
            let headline = tr!("home-damaged", why = &damaged.sentence);
            let remedy = tr!("home-damaged-remedy", path = damaged.path.display().to_string());
            if feedback::error_card(ui, &headline, &remedy, Some(tr!("home-remove-dialog"))) {
                cx.drafts.removing = damaged.id();
            }
            ui.add_space(theme::XS);
        }
        draw_restore_button(ui, cx);
    });
    cx.effects.extend(effects);
    draw_removal_dialog(ui, cx, &home);
    draw_unlock_dialog(ui, cx, &home);
}

/// Draws a request to join that waits in a folder. It leads to Join, which has the details.
fn draw_pending_join(ui: &mut Ui, cx: &mut PageContext<'_, HomeDraft>, request: &PendingJoin) {
    let title = tr!("join-folder-request");
    let state = folder::on_pending_join(request).headline;
    let card = layout::card_button(ui, title, |ui| {
        text::heading(ui, title);
        text::small(ui, &state);
    });
    if card.clicked() {
        cx.push_effect(Effect::Go(Screen::Join));
    }
}

/// Draws a workspace with a key file that is protected by a passphrase.
fn draw_locked_workspace(
    ui: &mut Ui,
    cx: &mut PageContext<'_, HomeDraft>,
    id: WorkspaceId,
    path: &std::path::Path,
) {
    ui.horizontal(|ui| {
        text::icon(ui, icon::LOCK);
        text::heading(ui, tr!("home-locked"));
        ui.with_layout(egui::Layout::right_to_left(egui::Align::Center), |ui| {
            if Button::primary(tr!("home-unlock")).ui(ui).clicked() {
                cx.drafts.unlocking = Some((id, String::new()));
            }
            if Button::ghost(tr!("home-remove-dialog")).ui(ui).clicked() {
                cx.drafts.removing = Some(id);
            }
        });
    });
    let folder = path.file_name().map(|it| it.to_string_lossy().into_owned()).unwrap_or_default();
    text::small(ui, &tr!("home-locked-about", folder = folder));
}

/// Draws a workspace that the keychain didn't open.
fn draw_keychain_workspace(
    ui: &mut Ui,
    cx: &mut PageContext<'_, HomeDraft>,
    path: &std::path::Path,
) {
    text::heading(ui, tr!("safety-keychain-title"));
    let (headline, remedy) = (tr!("safety-keychain-locked"), tr!("safety-keychain-locked-remedy"));
    if feedback::error_card(ui, headline, remedy, Some(tr!("safety-keychain-retry"))) {
        cx.send(UnlockFromKeychain);
    }
    ui.horizontal_wrapped(|ui| {
        if Button::secondary(tr!("safety-keychain-enter")).icon(icon::KEY_ROUND).ui(ui).clicked() {
            cx.route(Route::RestoreLocked(path.to_owned()));
        }
        if Button::ghost(tr!("home-remove-dialog")).ui(ui).clicked() {
            cx.drafts.removing =
                cx.node_state.unopened.iter().find(|it| it.path == path).and_then(|it| it.locked);
        }
    });
    text::small(ui, &tr!("safety-keychain-folder", path = path.display().to_string()));
}

/// Asks for the passphrase of a workspace.
fn draw_unlock_dialog(ui: &mut Ui, cx: &mut PageContext<'_, HomeDraft>, home: &HomePage) {
    let Some((id, mut passphrase)) = cx.drafts.unlocking.take() else { return };
    if !home.locked.iter().any(|(it, _)| *it == id) {
        return;
    }
    let result = dialog::show(ui, tr!("home-unlock"), 460.0, |ui| {
        dialog::head(ui, tr!("home-passphrase-title"), tr!("home-passphrase-about"));
        field::secret(ui, tr!("home-passphrase"), "", &mut passphrase);
        let why_not = passphrase.is_empty().then_some(tr!("home-passphrase-missing"));
        dialog::confirm(ui, Button::primary(tr!("home-unlock")).why_not(why_not))
    });
    match result {
        DialogResult::With(true) => {
            cx.send(Unlock { workspace: id, passphrase: Passphrase::new(&passphrase) });
            // If the passphrase was wrong, the user can type it again.
            cx.drafts.unlocking = Some((id, String::new()));
        }
        DialogResult::Open => cx.drafts.unlocking = Some((id, passphrase)),
        DialogResult::Dismissed | DialogResult::With(false) => {}
    }
}

/// Asks for confirmation to remove a workspace.
fn draw_removal_dialog(ui: &mut Ui, cx: &mut PageContext<'_, HomeDraft>, home: &HomePage) {
    let Some(id) = cx.drafts.removing else { return };
    let card = home.workspaces.iter().find(|it| it.id == id);
    if card.is_none() && !cx.node_state.unopened.iter().any(|it| it.id() == Some(id)) {
        cx.drafts.removing = None;
        return;
    }
    let why_not = card.and_then(|it| it.why_not_remove.as_deref());
    let result = dialog::show(ui, tr!("home-remove-dialog"), 460.0, |ui| {
        if let Some(card) = card {
            let title = tr!("home-remove-title", name = &card.name);
            dialog::head(ui, &title, why_not.unwrap_or(&card.loss));
            if !card.is_example {
                text::small(ui, tr!("home-remove-everywhere"));
            }
        } else {
            dialog::head(ui, tr!("home-remove-unopened"), tr!("home-remove-unopened-about"));
        }
        let remove = Button::danger(tr!("home-remove")).icon(icon::TRASH_2).why_not(why_not);
        dialog::choice(ui, Button::secondary(tr!("home-keep")), remove)
    });
    if result == DialogResult::With(true) {
        cx.send(RemoveWorkspace { workspace: id });
    }
    if result != DialogResult::Open {
        cx.drafts.removing = None;
    }
}

fn draw_workspace(ui: &mut Ui, cx: &mut PageContext<'_, HomeDraft>, card: &WorkspaceCard) {
    let read_only = cx.state.read_only.as_deref();
    let name = tr!("home-open", name = &card.name);
    let (mut removing, mut renaming) = (false, false);
    let opened = layout::card_button(ui, &name, |ui| {
        ui.spacing_mut().item_spacing.y = 6.0;
        ui.horizontal(|ui| {
            text::heading(ui, &card.name);
            ui.with_layout(egui::Layout::right_to_left(egui::Align::Center), |ui| {
                let (icon, pair) = status_style(ui, card.status);
                if card.status != WorkspaceStatus::Empty {
                    status::chip(ui, icon, card.status.label(), pair);
                }
                if card.is_example {
                    status::chip(ui, icon::EYE, tr!("home-example"), theme::colors(ui).info);
                }
            });
        });
        ui.horizontal(|ui| {
            text::body(ui, &card.review);
            if let Some((n, of)) = card.own_progress {
                ui.add_space(theme::S);
                ui.scope(|ui| {
                    ui.set_max_width(220.0);
                    progress::bar(ui, tr!("home-my-questions"), n, of);
                });
            }
            ui.with_layout(egui::Layout::right_to_left(egui::Align::Center), |ui| {
                let people: Vec<PersonBadge<'_>> = card
                    .people
                    .iter()
                    .map(|(name, seniority)| PersonBadge { name, seniority: *seniority })
                    .collect();
                people::stack(ui, &people, 5);
            });
        });
        if let Some(delivery) = &card.delivery {
            text::strong(ui, delivery);
        }
        let controls = |ui: &mut Ui| {
            let name = tr!("home-remove-button", name = &card.name);
            let button = Button::icon_only(icon::TRASH_2, &name).why_not(read_only);
            removing = button.ui(ui).clicked();
            let name = tr!("correct-workspace-name", name = &card.name);
            let button = Button::icon_only(icon::PENCIL, &name).why_not(read_only);
            renaming = card.can_rename && button.ui(ui).clicked();
        };
        let status = format!("{} · {}", card.changed, card.sync_status);
        layout::row_with_controls(ui, controls, |ui| text::small_line(ui, &status));
    })
    .clicked();
    if removing {
        cx.drafts.removing = Some(card.id);
    } else if renaming {
        cx.route(Route::Rename(card.id, RenameTarget::Workspace, card.name.clone()));
    } else if opened {
        cx.push_effect(Effect::Open(card.id));
    }
}

fn status_style(ui: &Ui, state: WorkspaceStatus) -> (icon::Icon, ColorPair) {
    let colors = theme::colors(ui);
    match state {
        WorkspaceStatus::Waiting => (icon::CLOCK, colors.warn),
        WorkspaceStatus::Empty => (icon::CIRCLE_DASHED, colors.info),
        WorkspaceStatus::Open => (icon::CIRCLE_DOT, colors.selected),

        WorkspaceStatus::Revealed => (icon::EYE, colors.info),
        WorkspaceStatus::Closed => (icon::LOCK, colors.info),
        WorkspaceStatus::ReadOnly => (icon::LOCK, colors.warn),
    }
}
