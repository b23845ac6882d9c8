//! Notices about other versions of Muster, above a page or in its place.

use egui::{Frame, Panel, Ui};
use muster_core::{
    navigation::{content, screen::Screen},
    setup::updates,
    text::{i18n::tr, refusal, versions},
};
use muster_model::rights::{Permission, refusal::Refusal};

use super::page_states::ShellContext;
use crate::{
    route::Route,
    theme,
    widgets::{feedback, layout, text},
};

/// Names the person who has to update Muster. No other banner takes its place.
pub(super) fn draw_needed_update(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    if let Some(sentences) = describe_needed_update(cx) {
        let panel = Panel::top("update").frame(Frame::new()).show_separator_line(false);
        let can_ask = cx.why_not(Permission::ImportReplies).is_none()
            && cx.synced_workspace().is_some_and(|it| !updates::members_to_update(it).is_empty());
        let button = can_ask.then_some(tr!("versions-email"));
        if panel.resizable(false).show(ui, |ui| feedback::notice(ui, &sentences, button)).inner {
            cx.route(Route::EmailUpdate);
        }
    }
}

fn describe_needed_update(cx: &ShellContext<'_>) -> Option<String> {
    let synced = cx.synced_workspace()?;
    let review = cx.review()?;
    let workspace = &synced.workspace;
    let screen = cx.state.screen;
    if screen == Screen::Result
        && let Err(refused @ Refusal::UpdateToSign { .. }) =
            workspace.may(Permission::CloseReview(review.id))
    {
        return Some(format!("{}.", refusal::headline(&refused)));
    }
    if !content::shows_needed_update(synced, review, screen) {
        return None;
    }
    let advice = updates::describe_needed_update(synced)?;
    Some(format!("{}. {}", advice.headline, advice.remedy))
}

/// Draws a notice in place of a page of a review that needs a newer program. Returns whether it
/// did.
pub(super) fn draw_newer_review(screen: Screen, ui: &mut Ui, cx: &ShellContext<'_>) -> bool {
    let shows_review = match screen {
        // Without a framework, Collect only lists the members.
        Screen::Collect => cx.framework().is_some(),
        Screen::Answer | Screen::Discuss | Screen::Result | Screen::Plan => true,
        Screen::Welcome
        | Screen::Home
        | Screen::Join
        | Screen::NewReview
        | Screen::Conflicts
        | Screen::Settings => false,
    };
    if shows_review
        && let Some((workspace, review)) = cx.workspace().zip(cx.review())
        && let Some(advice) = versions::describe_newer_review(workspace, review)
    {
        layout::column(ui, theme::PAGE, |ui| {
            text::title(ui, screen.title());
            feedback::warning_card(ui, &advice.headline, &advice.remedy);
        });
        return true;
    }
    false
}
