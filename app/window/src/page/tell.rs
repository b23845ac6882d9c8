//! The offer to tell everyone the result and the plan, which Result and Plan share.

use egui::Ui;
use muster_core::{plan::telling, text::i18n::tr};
use muster_model::rights::Permission;

use super::{PageContext, ShownReview};
use crate::{route::Route, widgets::picker};

/// Draws the menu entry that writes the email with the result and the plan, if there is anyone to
/// tell.
pub fn draw_menu_entry<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>) {
    let Some(ShownReview { workspace, review, .. }) = cx.shown() else { return };
    if cx.why_not(Permission::ImportReplies).is_none()
        && !telling::people_concerned(workspace, review, cx.now).is_empty()
        && picker::list_entry(ui, false, tr!("ask-result-offer")).clicked()
    {
        cx.route(Route::Thank);
        ui.close();
    }
}
