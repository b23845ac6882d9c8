//! Reasons why the user's role doesn't allow something. Pages show them beside the disabled control.

use egui::Ui;
use muster_model::{refusal::Refusal, rights::Permission};
use muster_view::text::{i18n::tr, refusal, screen::Screen};

use super::PageContext;
use crate::{command::Effect, theme::icon::Icon, widgets::layout};

/// Draws a page without a review: `sentence`, and the button that starts one or the reason why the user can't.
pub fn draw_no_review(ui: &mut Ui, cx: &mut PageContext<'_>, icon: Icon, sentence: &str) {
    let why_not = match cx.workspace().and_then(|it| it.may(Permission::OpenReview).err()) {
        None => None,
        Some(Refusal::RoleTooLow(_)) => Some(tr!("rights-review-opens").to_owned()),
        Some(other) => Some(refusal::headline(&other)),
    };
    if let Some(reason) = why_not {
        layout::empty(ui, icon, &format!("{sentence} {reason}."), None);
    } else if layout::empty(ui, icon, sentence, Some(tr!("rights-review-open"))) {
        cx.push_effect(Effect::Go(Screen::NewReview));
    }
}
