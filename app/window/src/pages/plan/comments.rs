//! Comments on an action, and the field for a new one.

use egui::Ui;
use muster_model::plan::{self, Action};
use muster_view::text::{advice::headlines::plan_headline, i18n::tr};

use super::data::{self, PlanContext};
use crate::{
    theme::{self, icon},
    widgets::{Button, field, form, prose::prose, text},
};

/// Draws the comments. Returns a new comment if the user adds one, which every member may do.
pub(super) fn ui(
    ui: &mut Ui,
    context: &PlanContext<'_>,
    action: &Action,
    typed: &mut String,
    read_only: Option<&str>,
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
    let problem = plan::check_comment(typed).err().map(|it| plan_headline(&it));
    let problem = match problem {
        Some(_) if typed.trim().is_empty() => Some(tr!("plan-comment-empty").to_owned()),
        other => other,
    };
    let why_not = read_only.or(problem.as_deref());
    let add = Button::secondary(tr!("plan-comment-add")).icon(icon::MESSAGE_SQUARE_PLUS);
    let pressed = add.why_not(why_not).ui(ui).clicked() || (is_entered && why_not.is_none());
    pressed.then(|| std::mem::take(typed).trim().to_owned())
}
