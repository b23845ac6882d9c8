//! The part of a row on Collect that unfolds: a member's role, mail address and devices.
//!
//! Two people compare the *verification words* of a device to check that they mean the same one.

pub mod data;

use std::collections::{BTreeMap, BTreeSet};

use egui::{Frame, Margin, Ui};
use muster_base::ids::MemberId;
use muster_core::text::{i18n::tr, labels};
use muster_intake::response::sender::is_address;
use muster_model::{
    control::{Member, op::RenameTarget},
    rights::Permission,
    snapshot::Phase,
};
use muster_sync::format::request_book::AskedMember;

use super::{
    PageState,
    action::{self, CollectAction},
    data::{CollectRow, Stage},
    invite,
};
use crate::{
    page::PageContext,
    route::Route,
    theme::{self},
    widgets::{Button, dialog, field, text},
};
use data::{DeviceRow, PersonDetails};

/// Space around the details. At the left, they line up with the person's name.
const MARGIN: Margin = Margin { left: 36, right: 4, top: 0, bottom: 8 };
/// Width of the captions at the left.
const CAPTION_WIDTH: f32 = 104.0;

/// The unfolded rows, and the text that was typed into them and isn't saved yet.
#[derive(Debug, Default)]
pub struct PersonState {
    pub(super) unfolded: BTreeSet<MemberId>,
    /// A row that the table scrolls to when it is drawn next.
    pub(super) sought: Option<MemberId>,
    addresses: BTreeMap<MemberId, String>,
}

impl PersonState {
    /// Unfolds the row of `member`, and brings it into view.
    pub fn unfold(&mut self, member: MemberId) {
        self.unfolded.insert(member);
        self.sought = Some(member);
    }
}

/// Draws the details of `row` if it is unfolded.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    row: &CollectRow,
    chosen: &mut Option<CollectAction>,
) {
    let Some(synced) = cx.synced_workspace() else { return };
    let Some(member) = row.member.and_then(|it| synced.workspace.members.get(&it)) else { return };
    let frame = Frame::new().inner_margin(MARGIN);
    if !row.words.is_empty() && row.stage != Stage::Done {
        frame.show(ui, |ui| text::small(ui, &tr!("labels-quoted", text = &row.words)));
    }
    if !cx.page_state.person.unfolded.contains(&member.id) {
        return;
    }
    let details = PersonDetails::new(synced, member, cx.now);
    frame.show(ui, |ui| {
        // A finished review keeps the names of its time.
        if labels::member_label(&synced.workspace, member.id).name != row.name {
            draw_line(ui, tr!("people-name-now"), |ui| drop(text::body(ui, &member.name)));
        }
        draw_line(ui, tr!("collect-add-role"), |ui| drop(text::body(ui, &details.summary)));
        if let Some(received) = &details.received {
            draw_line(ui, tr!("people-sync"), |ui| drop(text::body(ui, received)));
        }
        draw_address(ui, cx, row, member);
        for device in &details.devices {
            ui.push_id(device.id, |ui| draw_device(ui, cx, member, device, chosen));
        }
        for (state, offer) in &details.invitations {
            draw_line(ui, tr!("people-device"), |ui| {
                text::body(ui, state);
                offer.draw(ui, Button::ghost(&offer.label), cx.read_only(), chosen);
            });
        }
        if synced.workspace.me == Some(member.id) {
            draw_line(ui, "", |ui| {
                if Button::secondary(tr!("people-add-device"))
                    .why_not(cx.read_only())
                    .ui(ui)
                    .clicked()
                {
                    invite::add_own_device(cx);
                }
            });
        }
    });
}

/// Draws a caption, and `content` in a row beside it that wraps.
fn draw_line(ui: &mut Ui, caption: &str, content: impl FnOnce(&mut Ui)) {
    ui.horizontal_top(|ui| {
        ui.horizontal(|ui| {
            ui.set_width(CAPTION_WIDTH);
            text::optional(ui, text::caption, caption);
        });
        ui.vertical(|ui| ui.horizontal_wrapped(content));
    });
}

fn draw_device(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    member: &Member,
    device: &DeviceRow,
    chosen: &mut Option<CollectAction>,
) {
    draw_line(ui, tr!("people-device"), |ui| {
        text::body(ui, &format!("{} · {}", device.name, device.status));
        let target = RenameTarget::Device(device.id);
        let name = tr!("correct-device-name", device = &device.name);
        if let Some(workspace) = cx.state.workspace
            && cx.why_not(Permission::Rename(target)).is_none()
            && Button::ghost(tr!("people-rename")).name(&name).ui(ui).clicked()
        {
            cx.route(Route::Rename(workspace, target, device.name.clone()));
        }
        let name = tr!("people-revoke-name", device = &device.name, name = &member.name);
        device.revoke.draw(
            ui,
            Button::ghost(&device.revoke.label).name(&name),
            cx.read_only(),
            chosen,
        );
    });
    ui.add_space(-theme::M);
    draw_line(ui, "", |ui| {
        text::small(ui, &tr!("people-words", words = &device.words))
            .on_hover_text(tr!("people-words-about"));
    });
    if let Some(issuer) = device.issuer {
        let [code, purpose] = issuer.instructions();
        ui.add_space(-theme::M);
        draw_line(ui, "", |ui| {
            text::small(ui, &code).on_hover_text(purpose);
        });
    }
}

/// Draws the address that requests go to. It is stored with the requests of a review, so it needs
/// an unfinished one.
fn draw_address(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    row: &CollectRow,
    member: &Member,
) {
    let (Some(review), Some(book)) = (cx.review(), cx.page_state.page.requests.book.clone()) else {
        return;
    };
    let is_asked = !row.is_me && member.removed.is_none() && review.phase() != Phase::Finished;
    if !is_asked || cx.why_not(Permission::ImportReplies).is_some() {
        return;
    }
    let saved = book.address(review.id, member.id);
    draw_line(ui, tr!("ask-address"), |ui| {
        let Some(address) = draw_address_field(ui, &mut cx.page_state.person, member, saved) else {
            return;
        };
        if address.trim().is_empty() || is_address(&address) {
            let asked = AskedMember {
                member: member.id,
                address: Some(address),
                route: row.route,
                entry: None,
            };
            action::record_contact(cx, asked);
        } else {
            cx.show_warning(&tr!("ask-address-wrong", name = &member.name), "");
            cx.page_state.person.addresses.insert(member.id, address);
        }
    });
}

/// Draws the field, and keeps a changed text in `own_state`. Returns the text when the user saves
/// it.
fn draw_address_field(
    ui: &mut Ui,
    own_state: &mut PersonState,
    member: &Member,
    saved: &str,
) -> Option<String> {
    let mut value = own_state.addresses.remove(&member.id).unwrap_or_else(|| saved.to_owned());
    let width = (ui.available_width() - 120.0).clamp(100.0, 260.0);
    let field = field::bare(ui, &tr!("people-mail-of", name = &member.name), "", width, &mut value);
    if value == saved {
        return None;
    }
    let is_entered = field.lost_focus() && ui.input(|it| it.key_pressed(egui::Key::Enter));
    let save_name = tr!("people-mail-save", name = &member.name);
    if Button::secondary(tr!("files-save")).name(&save_name).ui(ui).clicked() || is_entered {
        return Some(value);
    }
    dialog::mark_unsaved_text(ui);
    own_state.addresses.insert(member.id, value);
    None
}
