//! The dialog that adds a guest: a person without Muster, whose answers facilitators record.

use egui::Ui;
use muster_model::{
    control::op::{Role, Secrecy},
    edit::{Edit, GuestEdit},
    ids::NodeId,
    names::is_same_name,
    workspace::{Review, ReviewState, Workspace},
};
use muster_view::text::i18n::tr;

use crate::{
    pages::{PageContext, rights},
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

/// Returns the reason why the user can't add a guest, if so.
pub fn why_not(workspace: &Workspace) -> Option<&'static str> {
    match workspace.my_role() {
        None => rights::why_outside(workspace),
        Some(Role::Observer | Role::Respondent) => Some(tr!("people-guest-why-not")),
        Some(Role::Facilitator | Role::Owner) => None,
    }
}

/// Returns the review that a guest can answer now.
fn open_review(workspace: &Workspace) -> Option<&Review> {
    let review = workspace.current_review()?;
    let is_open = review.state == ReviewState::Open && review.secrecy != Secrecy::Strict;
    is_open.then_some(review.as_ref())
}

/// Draws the dialog while it is open.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    if !cx.drafts.people.guest.is_open {
        return;
    }
    let Some(workspace) = cx.workspace() else { return };
    let review = open_review(workspace);
    let why_not = cx.read_only().or_else(|| why_not(workspace));
    let draft = &mut cx.drafts.people.guest;
    let result = dialog::show(ui, tr!("people-guest"), 480.0, |ui| {
        dialog::head(ui, tr!("people-guest"), tr!("people-guest-about"));
        field::field(ui, tr!("people-guest-name"), "", &mut draft.name);
        let mut members = workspace.members.values().filter(|it| it.removed.is_none());
        let is_taken = members.any(|it| is_same_name(&it.name, &draft.name));
        let taken = is_taken.then_some(tr!("correct-taken"));
        if let Some(sentence) = taken {
            text::small(ui, sentence);
        }
        if let Some(review) = review {
            ui.add_space(theme::XS);
            let label = tr!("people-guest-answers", review = &review.title);
            if let Some(answers_all) = field::tick(ui, &label, draft.answers_all) {
                draft.answers_all = answers_all;
            }
        }
        let nameless = draft.name.trim().is_empty().then_some(tr!("people-guest-name-first"));
        let why_not = why_not.or(nameless).or(taken);
        dialog::buttons(ui, |ui| {
            let add = Button::primary(tr!("people-guest-add")).icon(icon::PLUS).why_not(why_not);
            if add.ui(ui).clicked() {
                return Some(true);
            }
            Button::secondary(tr!("people-not-now")).ui(ui).clicked().then_some(false)
        })
    });
    match result {
        dialog::DialogResult::Open => return,
        dialog::DialogResult::Dismissed | dialog::DialogResult::With(false) => {}
        dialog::DialogResult::With(true) => {
            let name = draft.name.trim().to_owned();
            let review = review.filter(|_| draft.answers_all);
            let framework = review.and_then(|it| workspace.framework_of(it));
            let dimensions = framework.into_iter().flat_map(|it| it.dimensions());
            let dimensions: Vec<NodeId> = dimensions.map(|it| it.id.clone()).collect();
            cx.edit(Edit::Guest(GuestEdit::Add { name, dimensions }));
        }
    }
    cx.drafts.people.guest = GuestDraft::default();
}
