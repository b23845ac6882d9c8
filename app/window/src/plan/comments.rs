//! Comments on an action, and the field for a new one.

use egui::Ui;
use muster_base::ids::ActionId;
use muster_core::text::i18n::tr;
use muster_model::{content::action::Action, plan::CommentOnAction};

use super::{
    Drafts,
    data::{self, PlanContext},
};
use crate::{
    page::PageContext,
    theme::{self, icon},
    widgets::{Button, field, form, prose::prose, text},
};

/// Draws the comments. Returns a new comment if the user adds one, which every member may do.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    context: &PlanContext<'_>,
    action: &Action,
    typed: &mut String,
) -> Option<String> {
    ui.add_space(theme::S);
    text::heading(ui, tr!("plan-comments"));
    let comments = data::list_comments(context, action);
    if comments.is_empty() {
        text::muted(ui, tr!("plan-no-comments"));
    }
    for (author, comment) in &comments {
        text::small(ui, author);
        prose(ui, comment);
        ui.add_space(theme::XS);
    }
    let field = field::area(ui, tr!("plan-comment"), tr!("plan-comment-hint"), 2, typed);
    let is_entered = form::is_entered(ui, &field);
    let why_not = why_not(cx, context, action.id, typed);
    let add = Button::secondary(tr!("plan-comment-add")).icon(icon::MESSAGE_SQUARE_PLUS);
    let pressed =
        add.why_not(why_not.as_deref()).ui(ui).clicked() || (is_entered && why_not.is_none());
    pressed.then(|| std::mem::take(typed))
}

/// Returns the reason why `text` can't be added as a comment, if there is one.
pub(super) fn why_not(
    cx: &PageContext<'_, Drafts>,
    context: &PlanContext<'_>,
    action: ActionId,
    text: &str,
) -> Option<String> {
    let assessment = context.review.assessment;
    cx.prepare(&CommentOnAction { assessment, action, text: text.to_owned() }).err()
}
