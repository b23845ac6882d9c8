//! The dialog that adds a guest: a person without Muster, whose answers facilitators record.

use egui::Ui;
use muster_model::intent::AddGuest;
use muster_view::text::i18n::tr;

use crate::{
    pages::PageContext,
    theme::{self, icon},
    widgets::{Button, dialog, field, text},
};

/// Input of the dialog.
#[derive(Debug)]
pub struct GuestDraft {
    is_open: bool,
    name: String,
    /// Whether every dimension of the open review is assigned to the guest.
    answers_all: bool,
}

impl Default for GuestDraft {
    fn default() -> Self {
        Self { is_open: false, name: String::new(), answers_all: true }
    }
}

impl GuestDraft {
    /// Opens the dialog with empty fields.
    pub fn open(&mut self) {
        *self = Self { is_open: true, ..Self::default() };
    }
}

/// Draws the dialog while it is open.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    if !cx.drafts.people.guest.is_open {
        return;
    }
    let Some(workspace) = cx.workspace() else { return };
    let mut draft = std::mem::take(&mut cx.drafts.people.guest);
    let result = dialog::show(ui, tr!("people-guest"), 480.0, |ui| {
        dialog::head(ui, tr!("people-guest"), tr!("people-guest-about"));
        field::field(ui, tr!("people-guest-name"), "", &mut draft.name);
        let mut intent = AddGuest::suggested(workspace, &draft.name);
        let has_dimensions = !intent.dimensions.is_empty();
        if !draft.answers_all {
            intent.dimensions.clear();
        }
        let why_not = cx.plan(&intent).err();
        if let Some(reason) = &why_not
            && !draft.name.trim().is_empty()
        {
            text::small(ui, reason);
        }
        if has_dimensions {
            ui.add_space(theme::XS);
            if let Some(answers_all) =
                field::tick(ui, tr!("people-guest-answers"), draft.answers_all)
            {
                draft.answers_all = answers_all;
            }
        }
        dialog::buttons(ui, |ui| {
            let add = Button::primary(tr!("people-guest-add")).icon(icon::PLUS);
            if add.why_not(why_not.as_deref()).ui(ui).clicked() {
                return Some(Some(intent));
            }
            Button::secondary(tr!("people-not-now")).ui(ui).clicked().then_some(None)
        })
    });
    match result {
        dialog::DialogResult::Open => cx.drafts.people.guest = draft,
        dialog::DialogResult::Dismissed | dialog::DialogResult::With(None) => {}
        dialog::DialogResult::With(Some(intent)) => cx.commit(&intent),
    }
}
