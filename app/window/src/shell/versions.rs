//! Notices about data that this version can't read, above a page or in its place.

use egui::{Frame, Panel, Ui};
use muster_core::{navigation::screen::Screen, text::versions};

use super::drafts::ShellContext;
use crate::{
    theme,
    widgets::{feedback, layout, text},
};

/// Names the unreadable entries of the review shown. No other banner takes their place.
pub(super) fn draw_unreadable(ui: &mut Ui, cx: &ShellContext<'_>) {
    if matches!(cx.state.screen, Screen::Collect | Screen::Discuss | Screen::Result)
        && let Some((workspace, review)) = cx.workspace().zip(cx.review())
        && let Some(sentences) = versions::describe_unreadable_in(workspace, review)
    {
        let panel = Panel::top("unreadable").frame(Frame::new()).show_separator_line(false);
        panel.resizable(false).show(ui, |ui| feedback::alert(ui, &sentences, None));
    }
}

/// Draws a notice in place of a page of a review that needs a newer program. Returns whether it did.
pub(super) fn draw_newer_review(screen: Screen, ui: &mut Ui, cx: &ShellContext<'_>) -> bool {
    let shows_review = match screen {
        // Without a framework, Collect only lists the members.
        Screen::Collect => cx.framework().is_some(),
        Screen::Answer | Screen::Discuss | Screen::Result | Screen::Plan => true,
        Screen::Welcome
        | Screen::Home
        | Screen::Join
        | Screen::NewReview
        | Screen::Frameworks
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
