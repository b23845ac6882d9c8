//! Checks of what the user may do, for controls that several pages offer.

use egui::Ui;
use muster_core::{
    navigation::screen::Screen,
    setup::safety::WorkspaceSafety,
    text::{i18n::tr, refusal},
};
use muster_model::{
    rights::{Permission, refusal::Refusal},
    snapshot::Workspace,
};

use super::{PageContext, remedies};
use crate::{command::Effect, route::Remedy, theme::icon::Icon, widgets::layout};

/// Draws a page without a review: `sentence`, and the button that starts one or the reason why the
/// user can't.
pub fn draw_no_review<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>, icon: Icon, sentence: &str) {
    if let Some(reason) = cx.workspace().and_then(why_no_new_review) {
        layout::empty(ui, icon, &format!("{sentence} {reason}."), None);
    } else if layout::empty(ui, icon, sentence, Some(tr!("rights-review-open"))) {
        cx.push_effect(Effect::Go(Screen::NewReview));
    }
    remedies::draw_links(ui, cx, &[Remedy::Restore]);
}

/// Returns the reason why the user can't start a review, without a full stop.
pub fn why_no_new_review(workspace: &Workspace) -> Option<String> {
    match workspace.may(Permission::OpenReview).err() {
        None => None,
        Some(Refusal::RoleTooLow(_)) => Some(tr!("rights-review-opens").to_owned()),
        Some(other) => Some(refusal::headline(&other)),
    }
}

/// Returns whether the user may import an earlier review.
pub fn may_import_review<D>(cx: &PageContext<'_, D>) -> bool {
    cx.workspace().is_some() && cx.why_not(Permission::OpenReview).is_none()
}

/// Returns the safety of the workspace shown, unless it is the example, which is no loss.
pub fn shown_safety<'a, D>(cx: &PageContext<'a, D>) -> Option<WorkspaceSafety<'a>> {
    WorkspaceSafety::of(cx.synced_workspace()?, &cx.state.location, cx.now)
}
