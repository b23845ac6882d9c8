//! The question whether a member's earlier computer is gone. It follows the admission of their new
//! one, by whichever route that came.

use std::collections::BTreeSet;

use egui::Ui;
use muster_base::ids::DeviceId;
use muster_core::{navigation::screen::Screen, text::i18n::tr};
use muster_model::{rights::Permission, snapshot::Workspace};

use super::{
    PageState,
    member_actions::{MemberDialog, data::MemberAction},
};
use crate::{
    command::Effect,
    page::PageContext,
    widgets::{
        Button,
        dialog::{self, DialogResult},
    },
};

#[derive(Debug, Default)]
pub(super) struct OldComputerState {
    /// The marked devices at the last frame; `None` before the first.
    marked: Option<BTreeSet<DeviceId>>,
    /// The devices to ask about.
    open: Vec<DeviceId>,
}

impl OldComputerState {
    fn follow(&mut self, workspace: &Workspace) {
        let marks = &workspace.marks;
        let known = self.marked.get_or_insert_with(|| marks.keys().copied().collect());
        for (device, mark) in marks {
            if known.insert(*device) && mark.other_holder() == workspace.me {
                self.open.extend(workspace.devices_replaced_by(*device).iter().map(|it| it.device));
            }
        }
        self.open.retain(|it| workspace.may(Permission::RevokeDevice(*it)).is_ok());
    }
}

/// Draws the question while there is one.
pub(crate) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(workspace) = cx.workspace() else { return };
    cx.page_state.old_computer.follow(workspace);
    let asked = cx.page_state.old_computer.open.last();
    let Some((member, card)) = asked.and_then(|it| workspace.device_of_member(*it)) else { return };
    if cx.page_state.member_dialog.is_some() {
        return;
    }
    let title = tr!("people-old-computer", name = &member.name, device = &card.name);
    let result = dialog::show(ui, &title, 460.0, |ui| {
        dialog::head(ui, &title, tr!("people-old-computer-means"));
        let gone = Button::primary(tr!("people-old-computer-gone")).ignores_enter();
        dialog::choice(ui, Button::secondary(tr!("people-old-computer-kept")), gone)
    });
    if result != DialogResult::Open {
        cx.page_state.old_computer.open.pop();
    }
    if result == DialogResult::With(true) {
        // That dialog syncs first, and names the work that would be lost.
        cx.page_state.member_dialog =
            Some(MemberDialog::new(MemberAction::RevokeDevice(card.device)));
        cx.push_effect(Effect::Go(Screen::Collect));
    }
}
