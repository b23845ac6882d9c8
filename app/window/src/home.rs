//! Home: the next step of each site, everything that is due, a row for each workspace or site on
//! this device, and those that can't be opened.

pub mod data;
mod due;
mod sites;
mod steps;

use std::{collections::BTreeMap, path::PathBuf, sync::Arc};

use egui::Ui;
use muster_base::{ids::WorkspaceId, time::Date};
use muster_core::{
    navigation::screen::Screen,
    next_step::SiteStep,
    plan::dates::weekday,
    result::overview::SiteSummary,
    setup::{example, recovery::Recovery},
    text::{i18n::tr, labels, refusal},
    use_case::node_calls::{RemoveWorkspace, Unlock, UnlockFromKeychain},
};
use muster_sync::format::bundle::Passphrase;
use muster_system::{background::BackgroundState, local_time};

use crate::{
    command::Effect,
    page::{PageContext, memo::PageMemo, recovery_code::CodeDialog},
    route::Route,
    task::Task,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field,
        layout::{self, PageHead},
        text,
    },
};
use data::{Agenda, HomePage};

/// Open dialogs and caches of Home.
#[derive(Debug, Default)]
pub struct HomeState {
    /// Workspace to remove, while the dialog asks for confirmation.
    removing: Option<WorkspaceId>,
    /// The recovery code of that workspace, while the user takes it first.
    code: Option<CodeDialog>,
    /// Workspace to unlock, with the passphrase typed so far.
    unlocking: Option<(WorkspaceId, String)>,
    agenda: Option<Arc<Agenda>>,
    rows: BTreeMap<WorkspaceId, PageMemo<Date, Vec<SiteSummary>>>,
    /// Keyed by the [time](crate::page::next_step::quarter_hour) and the state of background sync.
    steps: BTreeMap<WorkspaceId, PageMemo<(u64, BackgroundState), Vec<SiteStep>>>,
    /// The calendar file, while it is being saved.
    calendar: Task<PathBuf, String>,
}

/// Goes to Home and asks for confirmation to remove `workspace`.
pub fn ask_to_remove(cx: &mut PageContext<'_, HomeState>, workspace: WorkspaceId) {
    cx.page_state.removing = Some(workspace);
    cx.push_effect(Effect::Go(Screen::Home));
}

/// Draws Home.
pub fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, HomeState>,
    agenda: &Agenda,
    draw_restore_button: impl FnOnce(&mut Ui, &mut PageContext<'_, HomeState>),
) {
    let home = HomePage::new(cx.node_state);
    let today = local_time::local_day(cx.now);
    let subtitle = format!("{}, {}", weekday(today), labels::format_day(today));
    let head = PageHead { title: tr!("home-title"), subtitle: &subtitle };
    let mut adds = false;
    let mut saves_dates = false;
    let has_dates = agenda.dates.iter().any(|it| it.has_deadline) || !agenda.closed.is_empty();
    let actions = |ui: &mut Ui| {
        saves_dates = has_dates && Button::link(tr!("home-calendar")).ui(ui).clicked();
        adds = Button::secondary(tr!("home-begin")).ui(ui).clicked();
    };
    layout::page(ui, theme::WIDE, &head, actions, |ui| {
        if home.reading > 0 {
            feedback::waiting(ui, &tr!("home-reading", n = home.reading));
            text::small(ui, tr!("home-reading-about"));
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
                cx.page_state.removing = damaged.id();
            }
            ui.add_space(theme::XS);
        }
        // A locked workspace needs no backup, and has its own way to the recovery code.
        if !home.damaged.is_empty() {
            draw_restore_button(ui, cx);
        }
        if !cx.node_state.workspaces.is_empty() {
            let has_steps = steps::ui(ui, cx);
            if !has_steps {
                due::draw_nothing_due(ui, cx, agenda);
            }
            due::ui(ui, cx, agenda);
            sites::ui(ui, cx);
        }
    });
    if saves_dates {
        due::save_calendar(ui, cx, agenda);
    }
    due::finish_saving(cx);
    if adds {
        cx.push_effect(Effect::Go(Screen::Welcome));
    }
    draw_removal_dialog(ui, cx);
    draw_unlock_dialog(ui, cx, &home);
}

/// Draws a workspace with a key file that is protected by a passphrase.
fn draw_locked_workspace(
    ui: &mut Ui,
    cx: &mut PageContext<'_, HomeState>,
    id: WorkspaceId,
    path: &std::path::Path,
) {
    ui.horizontal(|ui| {
        text::icon(ui, icon::LOCK);
        text::heading(ui, tr!("home-locked"));
        ui.with_layout(egui::Layout::right_to_left(egui::Align::Center), |ui| {
            if Button::primary(tr!("home-unlock")).ui(ui).clicked() {
                cx.page_state.unlocking = Some((id, String::new()));
            }
            if Button::ghost(tr!("home-remove-dialog")).ui(ui).clicked() {
                cx.page_state.removing = Some(id);
            }
        });
    });
    let folder = path.file_name().map_or_default(|it| it.to_string_lossy().into_owned());
    text::small(ui, &tr!("home-locked-about", folder = folder));
}

/// Draws a workspace that the keychain didn't open.
fn draw_keychain_workspace(
    ui: &mut Ui,
    cx: &mut PageContext<'_, HomeState>,
    path: &std::path::Path,
) {
    text::heading(ui, tr!("safety-keychain-title"));
    let headline = tr!("safety-keychain-locked");
    let remedy = tr!("safety-keychain-locked-remedy");
    if feedback::error_card(ui, headline, remedy, Some(tr!("people-folder-retry"))) {
        cx.run(UnlockFromKeychain {});
    }
    ui.horizontal_wrapped(|ui| {
        if Button::secondary(tr!("safety-keychain-enter")).icon(icon::KEY_ROUND).ui(ui).clicked() {
            cx.route(Route::RestoreLocked(path.to_owned()));
        }
        if Button::ghost(tr!("home-remove-dialog")).ui(ui).clicked() {
            cx.page_state.removing =
                cx.node_state.unopened.iter().find(|it| it.path == path).and_then(|it| it.locked);
        }
    });
    text::small(ui, &tr!("safety-keychain-folder", path = path.display().to_string()));
}

/// Asks for the passphrase of a workspace.
fn draw_unlock_dialog(ui: &mut Ui, cx: &mut PageContext<'_, HomeState>, home: &HomePage) {
    let Some((id, mut passphrase)) = cx.page_state.unlocking.take() else { return };
    let Some((_, path)) = home.locked.iter().find(|(it, _)| *it == id) else { return };
    let result = dialog::show(ui, tr!("home-unlock"), 460.0, |ui| {
        dialog::head(ui, tr!("home-passphrase-title"), tr!("home-passphrase-about"));
        field::secret(ui, tr!("home-passphrase"), "", &mut passphrase);
        if Button::link(tr!("safety-keychain-enter")).ui(ui).clicked() {
            cx.route(Route::RestoreLocked(path.clone()));
            return Some(false);
        }
        let why_not = passphrase.is_empty().then_some(tr!("home-passphrase-missing"));
        dialog::confirm(ui, Button::primary(tr!("home-unlock")).why_not(why_not))
    });
    match result {
        DialogResult::With(true) => {
            cx.run(Unlock { workspace: id, passphrase: Passphrase::new(&passphrase) });
            // If the passphrase was wrong, the user can type it again.
            cx.page_state.unlocking = Some((id, String::new()));
        }
        DialogResult::Open => cx.page_state.unlocking = Some((id, passphrase)),
        DialogResult::Dismissed | DialogResult::With(false) => {}
    }
}

/// Asks for confirmation to remove a workspace.
fn draw_removal_dialog(ui: &mut Ui, cx: &mut PageContext<'_, HomeState>) {
    let Some(id) = cx.page_state.removing else { return };
    let synced = cx.node_state.workspaces.get(&id);
    if synced.is_none() && !cx.node_state.unopened.iter().any(|it| it.id() == Some(id)) {
        cx.page_state.removing = None;
        return;
    }
    if let Some((synced, mut code)) = synced.zip(cx.page_state.code.take())
        && code.ui(ui, cx, synced, None) == DialogResult::Open
    {
        cx.page_state.code = Some(code);
        return;
    }
    let recovery = synced.map(|it| (it, Recovery::of(it, cx.now)));
    let offers_code = recovery.as_ref().is_some_and(|(synced, it)| it.offers_code(synced));
    let refused = synced.and_then(|it| example::may_delete(it).err());
    let reason = refused.map(|it| refusal::headline(&it));
    let why_not = reason.as_deref();
    let result = dialog::show(ui, tr!("home-remove-dialog"), 460.0, |ui| {
        if let Some((synced, recovery)) = &recovery {
            let title = tr!("home-remove-title", name = &synced.workspace.name);
            dialog::head(ui, &title, why_not.unwrap_or(&recovery.describe_copy(synced)));
            let losses = recovery.describe_losses(synced);
            if why_not.is_none() && !losses.is_empty() {
                feedback::warning_card(ui, &losses, "");
            }
        } else {
            dialog::head(ui, tr!("home-remove-unopened"), tr!("home-remove-unopened-about"));
        }
        if offers_code
            && why_not.is_none()
            && Button::primary(tr!("safety-code-show")).ui(ui).clicked()
        {
            cx.page_state.code = Some(CodeDialog::default());
        }
        let remove = Button::danger(tr!("home-remove")).icon(icon::TRASH_2).why_not(why_not);
        dialog::choice(ui, Button::secondary(tr!("widgets-cancel")), remove)
    });
    if result == DialogResult::With(true) {
        cx.run(RemoveWorkspace { workspace: id });
    }
    if result != DialogResult::Open {
        cx.page_state.removing = None;
    }
}
