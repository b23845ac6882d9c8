//! Asks before the window closes while it holds typed text that isn't stored, answers that aren't
//! sent, or replies that aren't recorded.

use egui::{Context, Id, Ui, ViewportCommand};
use muster_core::{collect::delivery, navigation::screen::Screen, text::i18n::tr};

use crate::{
    answer::{self, AnswerPageState},
    command::Effect,
    page::PageContext,
    widgets::{
        Button,
        dialog::{self, DialogResult},
    },
};

/// Mark in egui's memory: the window closes without asking.
#[derive(Debug, Clone, Copy)]
struct ConfirmedClose;

/// Closes the window, even if typed text is lost.
pub fn close_without_asking(ctx: &Context) {
    ctx.data_mut(|it| it.insert_temp(Id::NULL, ConfirmedClose));
    ctx.send_viewport_cmd(ViewportCommand::Close);
    ctx.request_repaint();
}

/// State of the question before closing.
#[derive(Debug, Default)]
pub(super) struct CloseGuard {
    /// Whether unsaved text was marked in the last frame.
    has_unsaved_text: bool,
    /// Whether the user had answers to send in the last frame.
    has_unsent_answers: bool,
    /// Number of opened replies that weren't recorded in the last frame.
    pub(super) unrecorded_replies: usize,
    is_asking: bool,
}

impl CloseGuard {
    /// Cancels a request to close the window if there is a question, and opens it. Unsent answers
    /// are saved, and replies have their files, so a second request goes through.
    pub(super) fn check_request(&mut self, ctx: &Context) {
        let is_requested = ctx.input(|it| it.viewport().close_requested());
        let is_confirmed = ctx.data(|it| it.get_temp::<ConfirmedClose>(Id::NULL)).is_some();
        let has_reminder = self.has_unsent_answers || self.unrecorded_replies > 0;
        if is_requested
            && (self.has_unsaved_text || has_reminder && !self.is_asking)
            && !is_confirmed
        {
            ctx.send_viewport_cmd(ViewportCommand::CancelClose);
            ctx.send_viewport_cmd(ViewportCommand::Minimized(false));
            ctx.send_viewport_cmd(ViewportCommand::Focus);
            self.is_asking = true;
        }
    }

    /// Draws the question while it is open. Called after everything else is drawn.
    pub(super) fn ui(&mut self, ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>) {
        self.has_unsent_answers = cx.read_only().is_none() && answer::has_unsent_input(cx);
        self.has_unsaved_text = dialog::take_unsaved_mark(ui.ctx());
        if !self.is_asking {
            return;
        }
        if self.unrecorded_replies > 0 && !self.has_unsaved_text {
            self.is_asking = offer_replies(ui, cx, self.unrecorded_replies);
            return;
        }
        if self.has_unsent_answers && !self.has_unsaved_text {
            self.is_asking = offer_send(ui, cx);
            return;
        }
        let title = tr!("widgets-quit");
        let result = dialog::show(ui, title, 420.0, |ui| {
            dialog::head(ui, title, "");
            let keep = Button::primary(tr!("widgets-discard-not"));
            dialog::choice(ui, keep, Button::danger(tr!("widgets-quit-do")))
        });
        self.is_asking = result == DialogResult::Open;
        if result == DialogResult::With(true) {
            close_without_asking(ui.ctx());
        }
    }
}

/// Offers to go back to `n` replies, and returns whether the question is still open.
fn offer_replies(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, n: usize) -> bool {
    let title = tr!("reply-unrecorded", n = n);
    let result = dialog::show(ui, &title, 460.0, |ui| {
        dialog::head(ui, &title, tr!("reply-unrecorded-means"));
        let show = Button::primary(tr!("reply-unrecorded-show"));
        dialog::choice(ui, Button::secondary(tr!("reply-unrecorded-close")), show)
    });
    match result {
        // Going to the page that is shown would close the replies on it.
        DialogResult::With(true) if cx.state.screen != Screen::Collect => {
            cx.push_effect(Effect::Go(Screen::Collect));
        }
        DialogResult::With(false) => close_without_asking(ui.ctx()),
        DialogResult::With(true) | DialogResult::Open | DialogResult::Dismissed => {}
    }
    result == DialogResult::Open
}

/// Offers to send the user's answers, and returns whether the question is still open. After Send
/// the window stays, because the answers may need an email.
fn offer_send(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>) -> bool {
    let Some(shown) = cx.shown() else { return false };
    let status = delivery::describe_drafts(shown.workspace, shown.review);
    let result = dialog::show(ui, &status.headline, 460.0, |ui| {
        dialog::head(ui, &status.headline, &status.sentence);
        if answer::is_ready_to_send(cx) {
            let send = Button::primary(tr!("answer-send-now")).ignores_enter();
            dialog::choice(ui, Button::secondary(tr!("answer-close-unsent")), send)
        } else {
            let close = Button::primary(tr!("answer-close-unfinished"));
            dialog::choice(ui, Button::secondary(tr!("answer-send-now")), close)
                .map(|closes| !closes)
        }
    });
    match result {
        DialogResult::With(true) => answer::send(cx),
        DialogResult::With(false) => close_without_asking(ui.ctx()),
        DialogResult::Open | DialogResult::Dismissed => {}
    }
    result == DialogResult::Open
}
