//! Sync and backup, the page behind the status line: the whole status, folders, backup, files and the network.

pub mod data;
mod network;
mod recovery;
pub mod switches;

use egui::Ui;
use muster_sync::folder::FolderKind;
use muster_view::text::{i18n::tr, labels, screen::Screen};

use super::{Drafts, bundles, folders, join_file, safety};
use crate::{
    command::{Effect, WindowCommand},
    page::{PageContext, rights::shown_safety},
    state::sync_status::{self, StatusEntry, Urgency},
    theme::{
        self,
        icon::{self, Icon},
    },
    widgets::{Button, card, layout, section, text},
};
use data::ExchangePage;

/// Input on Sync and backup.
#[derive(Debug, Default)]
pub struct ExchangeDraft {
    /// Address of another device, as typed.
    address: String,
    shows_addresses: bool,
    switch_dialog: Option<switches::SwitchDialog>,
    recovery: Option<recovery::RecoveryDialog>,
}

/// Draws the page. `why_not_sync` is set while an exchange is running.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, why_not_sync: Option<&str>) {
    let Some(synced) = cx.synced_workspace() else { return };
    let page = ExchangePage::new(synced);
    layout::column(ui, theme::WIDE, |ui| {
        layout::title_with_controls(ui, Screen::Exchange.title(), |ui| {
            let why_not = why_not_sync.or(WindowCommand::SyncNow.why_not(cx.state, cx.node_state));
            if Button::primary(tr!("people-sync-now")).key("F5").why_not(why_not).ui(ui).clicked() {
                cx.push_effect(Effect::Run(WindowCommand::SyncNow));
            }
        });
        text::muted(
            ui,
            &sync_status::status_line(&synced.workspace, &synced.sync, cx.state.saving, cx.now),
        );
        ui.add_space(theme::S);
        card(ui, |ui| {
            for entry in data::findings(synced, shown_safety(cx)) {
                draw_entry(ui, cx, &entry);
            }
            draw_entry(ui, cx, &page.own_changes);
        });
        ui.add_space(theme::S);
        draw_topic(ui, tr!("state-switches"), |ui| switches::ui(ui, cx, synced, &page));
        draw_topic(ui, tr!("people-backup"), |ui| {
            folders::draw_list(ui, cx, synced, FolderKind::Backup);
            ui.horizontal_wrapped(|ui| {
                safety::draw_button(ui, cx);
                recovery::draw_button(ui, cx);
            });
        });
        draw_topic(ui, tr!("people-by-file"), |ui| draw_file_exchange(ui, cx));
        draw_notes(ui, &page);
    });
    recovery::draw_dialog(ui, cx);
    folders::draw_removal_dialog(ui, cx, synced);
}

/// Returns the icon of a statement in the status.
pub fn urgency_icon(urgency: Urgency) -> Icon {
    match urgency {
        Urgency::Working => icon::LOADER,
        Urgency::Failure | Urgency::Risk => icon::TRIANGLE_ALERT,
        Urgency::Pending => icon::CLOCK,
        Urgency::Hint => icon::INFO,
        Urgency::Protected => icon::SHIELD_CHECK,
        Urgency::Settled => icon::CIRCLE_CHECK,
    }
}

fn draw_entry(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, entry: &StatusEntry) {
    let colors = theme::colors(ui);
    let is_warning = matches!(entry.urgency, Urgency::Failure | Urgency::Risk);
    ui.horizontal_top(|ui| {
        let ink = if is_warning { colors.warn.ink } else { colors.muted };
        text::icon_in(ui, urgency_icon(entry.urgency), 15.0, ink);
        layout::stack(ui, 2.0, |ui| {
            text::body(ui, &entry.text);
            text::optional(ui, text::small, &entry.detail);
            if let Some(screen) = entry.settled_on
                && Button::link(screen.go_title()).ui(ui).clicked()
            {
                cx.push_effect(Effect::Go(screen));
            }
        });
    });
}

/// Draws `content` beside its title, or below it on a narrow page, and then a line.
fn draw_topic(ui: &mut Ui, title: &str, content: impl FnOnce(&mut Ui)) {
    if ui.available_width() < theme::PAGE {
        text::heading(ui, title);
        content(ui);
    } else {
        ui.horizontal_top(|ui| {
            ui.vertical(|ui| {
                ui.set_width(140.0);
                ui.add_space(theme::XS);
                text::heading(ui, title);
            });
            ui.vertical(content);
        });
    }
    ui.add_space(theme::XS);
    layout::rule(ui);
    ui.add_space(theme::XS);
}

/// Draws the buttons for exchanging changes by file, for devices without a network.
fn draw_file_exchange(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    ui.horizontal_wrapped(|ui| {
        let button = Button::secondary(tr!("people-write-bundle")).icon(icon::UPLOAD);
        if button.hint(tr!("people-write-bundle-hint")).ui(ui).clicked() {
            bundles::begin_export(cx);
        }
        let read_only = cx.read_only();
        let button = Button::secondary(tr!("people-take-in")).icon(icon::DOWNLOAD);
        let button = button.hint(tr!("people-take-in-hint")).why_not(read_only);
        if button.ui(ui).clicked() {
            bundles::choose_bundle(ui.ctx(), cx);
        }
        let button = Button::secondary(tr!("join-file-open")).icon(icon::USER_PLUS);
        if button.hint(tr!("people-take-in-hint")).why_not(read_only).ui(ui).clicked() {
            join_file::choose_request(ui.ctx(), cx);
        }
    });
    text::small(ui, tr!("people-by-file-about"));
}

/// Draws warnings about the workspace.
fn draw_notes(ui: &mut Ui, page: &ExchangePage) {
    if page.notes.is_empty() {
        return;
    }
    section(ui, tr!("people-notes"), |ui| {
        for note in &page.notes {
            ui.horizontal_wrapped(|ui| {
                text::icon(ui, icon::INFO);
                text::body(ui, &labels::capitalize(note));
            });
        }
    });
}
