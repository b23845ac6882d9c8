//! Sync and backup, the dialog behind the status line: two switches, the backup, the recovery code
//! and files.

mod backup;
pub mod data;
mod network;
pub mod switches;
mod timeline;

use egui::Ui;
use muster_core::{
    people::devices::DeviceAgreement,
    text::{explain, i18n::tr, labels},
};
use muster_sync::{node::state::SyncedWorkspace, transport::folder::FolderKind};

use super::{PageState, bundles, folders, safety};
use crate::{
    command::{Effect, WindowCommand},
    page::{PageContext, rights::shown_safety},
    route::Route,
    state::sync_status::{self, Remedy, StatusEntry, Urgency},
    theme::{
        self,
        icon::{self, Icon},
    },
    widgets::{
        Button,
        dialog::{self, DialogResult},
        layout,
        people::{self, PersonBadge},
        text,
    },
};

const MAX_AVATARS: usize = 5;
/// Largest number of warnings in the details.
const MAX_NOTES: usize = 20;

/// State of the dialog.
#[derive(Debug, Default)]
pub struct ExchangeState {
    is_open: bool,
    /// The dialog that takes its place for a moment.
    step: Option<Step>,
    shows_details: bool,
    /// Address of another device, as typed.
    address: String,
    /// Whether the user has asked to see a dispute in which they have chosen a side.
    pub(crate) shows_dispute: bool,
}

#[derive(Debug)]
enum Step {
    Switch(switches::SwitchDialog),
    Folders(FolderKind),
    ReplaceCode,
}

impl ExchangeState {
    pub(crate) fn open(&mut self) {
        *self = Self { is_open: true, ..Self::default() };
    }
}

/// Draws the dialog while it is open. `why_not_sync` is set while an exchange is running.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, why_not_sync: Option<&str>) {
    let Some(synced) = cx.synced_workspace() else { return };
    if !cx.page_state.exchange.is_open || cx.page_state.safety.is_open() {
        return;
    }
    let Some(mut step) = cx.page_state.exchange.step.take() else {
        return draw_overview(ui, cx, synced, why_not_sync);
    };
    let stays_open = match &mut step {
        Step::Switch(open) => switches::draw_dialog(ui, cx, synced, open),
        Step::Folders(kind) => folders::draw_dialog(ui, cx, synced, *kind),
        Step::ReplaceCode => backup::confirm_replacement(ui, cx, synced),
    };
    cx.page_state.exchange.step = stays_open.then_some(step);
}

fn draw_overview(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    why_not_sync: Option<&str>,
) {
    let title = tr!("command-page-exchange");
    let entries = data::status(cx, synced);
    let result = dialog::show(ui, title, 530.0, |ui| {
        let close = |ui: &mut Ui| {
            if Button::icon_only(icon::X, tr!("shell-close")).ui(ui).clicked() {
                cx.page_state.exchange.is_open = false;
            }
        };
        layout::row_with_controls(ui, close, |ui| text::title(ui, title));
        ui.add_space(theme::XS);
        dialog::scrolled(ui, |ui| {
            if let Some(agreement) =
                DeviceAgreement::new(synced, cx.review().map(AsRef::as_ref), cx.now)
            {
                draw_agreement(ui, synced, &agreement);
            }
            for entry in entries.iter().filter(|it| it.needs_attention()) {
                draw_entry(ui, cx, entry);
            }
            ui.spacing_mut().item_spacing.y = theme::M;
            ui.add_space(theme::XS);
            text::muted(ui, tr!("state-switches"));
            switches::ui(ui, cx, synced);
            layout::rule(ui);
            backup::ui(ui, cx, synced);
            layout::rule(ui);
            ui.spacing_mut().item_spacing.y = theme::S;
            draw_links(ui, cx);
            if cx.page_state.exchange.shows_details {
                draw_details(ui, cx, synced, why_not_sync);
            }
        });
        if cx.page_state.exchange.address.is_empty() {
            dialog::mark_saved_text(ui);
        }
        (!cx.page_state.exchange.is_open).then_some(())
    });
    cx.page_state.exchange.is_open = result == DialogResult::Open;
}

fn draw_agreement(ui: &mut Ui, synced: &SyncedWorkspace, agreement: &DeviceAgreement) {
    let colors = theme::colors(ui);
    let (tone, mark) = if agreement.is_complete() {
        (colors.good, icon::CIRCLE_CHECK)
    } else {
        (colors.info, icon::CLOCK)
    };
    let mut members: Vec<_> = synced.workspace.members_by_seniority().collect();
    members.retain(|member| agreement.devices.iter().any(|it| it.member == member.id && it.agrees));
    let avatars = |ui: &mut Ui| {
        for it in members.iter().take(MAX_AVATARS).rev() {
            people::avatar(ui, PersonBadge { name: &it.name, seniority: it.seniority }, 24.0);
            ui.add_space(-theme::XS);
        }
    };
    egui::Frame::new().fill(tone.fill).corner_radius(theme::CORNER_CARD).inner_margin(10).show(
        ui,
        |ui| {
            layout::row_with_controls(ui, avatars, |ui| {
                text::icon_in(ui, mark, 18.0, tone.ink);
                text::strong(ui, &agreement.headline());
            });
        },
    );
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

fn draw_entry(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, entry: &StatusEntry) {
    let colors = theme::colors(ui);
    let is_warning = matches!(entry.urgency, Urgency::Failure | Urgency::Risk);
    ui.horizontal_top(|ui| {
        let ink = if is_warning { colors.warn.ink } else { colors.muted };
        text::icon_in(ui, urgency_icon(entry.urgency), 15.0, ink);
        layout::stack(ui, 2.0, |ui| {
            text::body(ui, &labels::capitalize(&entry.text));
            text::optional(ui, text::small, &entry.detail);
            match entry.remedy {
                Some(Remedy::Page(screen)) if Button::link(screen.go_title()).ui(ui).clicked() => {
                    cx.push_effect(Effect::Go(screen));
                    cx.page_state.exchange.is_open = false;
                }
                Some(Remedy::Passphrase)
                    if Button::secondary(tr!("safety-set-passphrase")).ui(ui).clicked() =>
                {
                    cx.route(Route::SetPassphrase);
                }
                Some(Remedy::Page(_) | Remedy::Passphrase) | None => {}
            }
        });
    });
}

fn draw_links(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = theme::L;
        if Button::link(tr!("people-write-bundle")).ui(ui).clicked() {
            cx.page_state.exchange.is_open = false;
            bundles::save_for(cx, None);
        }
        if Button::link(tr!("command-do-open-file")).why_not(cx.read_only()).ui(ui).clicked() {
            cx.page_state.exchange.is_open = false;
            cx.route(Route::OpenFile);
        }
        layout::fold_link(ui, tr!("people-details"), &mut cx.page_state.exchange.shows_details);
    });
}

/// Draws the history, and what only troubleshooting needs.
fn draw_details(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    why_not_sync: Option<&str>,
) {
    let SyncedWorkspace { workspace, sync } = synced;
    text::muted(ui, &sync_status::status_line(workspace, sync, cx.state.saving, cx.now));
    for note in explain::describe_notes(workspace).iter().rev().take(MAX_NOTES) {
        text::small(ui, &labels::capitalize(note));
    }
    ui.horizontal_wrapped(|ui| {
        let why_not = why_not_sync.or(WindowCommand::SyncNow.why_not(cx.state, cx.node_state));
        if Button::secondary(tr!("people-sync-now")).why_not(why_not).ui(ui).clicked() {
            cx.push_effect(Effect::Run(WindowCommand::SyncNow));
        }
        if shown_safety(cx).is_some_and(|it| it.has_plain_key())
            && Button::secondary(tr!("safety-open")).why_not(cx.read_only()).ui(ui).clicked()
        {
            safety::open(ui.ctx(), cx, safety::Subject::Key);
        }
        if workspace.dispute().is_some()
            && Button::secondary(tr!("safety-show-dispute")).ui(ui).clicked()
        {
            cx.page_state.exchange =
                ExchangeState { shows_dispute: true, ..ExchangeState::default() };
        }
    });
    network::ui(ui, cx, sync);
    timeline::ui(ui, workspace);
}

/// Draws the second line of a row: its state, and the `links` that change it.
fn draw_state(ui: &mut Ui, state: &str, links: impl FnOnce(&mut Ui)) {
    // The height of a link, so that text and link share a baseline.
    ui.spacing_mut().interact_size.y = 22.0;
    ui.horizontal_wrapped(|ui| {
        text::muted(ui, state);
        links(ui);
    });
}
