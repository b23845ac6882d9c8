//! The question below a reply that leaves last time's answers open. Only the user can tell what the
//! sender's words mean, so neither button is blue.

use egui::Ui;
use muster_core::text::i18n::tr;
use muster_intake::response::{ReceivedResponse, describe, record::RecordReplies};
use muster_model::snapshot::Workspace;

use super::{reply::draw_lines, split_row};
use crate::{
    theme,
    widgets::{Button, text},
};

/// The user's reading of a reply that leaves last time's answers open.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RestChoice {
    /// The answers from last time are recorded with those in the reply.
    NothingElseChanged,
    /// Only the answers in the reply are recorded, and its sender is still awaited.
    WaitForMore,
}

/// The question about the sender of one reply.
#[derive(Debug, Clone, Copy)]
pub(super) struct RestQuestion<'a> {
    pub workspace: &'a Workspace,
    pub preview: &'a RecordReplies,
    pub response: &'a ReceivedResponse,
    /// Reason why nothing can be recorded.
    pub why_not: Option<&'a str>,
}

impl RestQuestion<'_> {
    /// Draws the question, unless the sender has left nothing open.
    pub(super) fn ui(self, ui: &mut Ui) -> Option<RestChoice> {
        let n = self.preview.count_rest(self.response);
        if n == 0 {
            return None;
        }
        self.draw_other_replies(ui);
        ui.add_space(theme::M);
        let mut choice = None;
        let count = |ui: &mut Ui| drop(text::muted(ui, &tr!("reply-unanswered", n = n)));
        split_row::with_controls(ui, count, |ui| {
            for (label, meaning) in [
                (tr!("reply-wait"), RestChoice::WaitForMore),
                (tr!("reply-nothing-else"), RestChoice::NothingElseChanged),
            ] {
                let button = Button::secondary(label).ignores_enter().why_not(self.why_not).ui(ui);
                if button.clicked() {
                    choice = Some(meaning);
                }
            }
        });
        choice
    }

    /// Draws the words of the sender's other replies, because the choice is made for all of them.
    fn draw_other_replies(self, ui: &mut Ui) {
        let Self { workspace, preview, response, .. } = self;
        let all = preview.answers.responses.iter().map(|it| &it.response);
        let others = all.filter(|it| it.respondent == response.respondent && *it != response);
        for other in others.filter(|it| !it.context.remarks.is_empty()) {
            ui.add_space(theme::M);
            text::caption(
                ui,
                &tr!("reply-wrote-too", name = describe::sender_name(workspace, other)),
            );
            ui.scope(|ui| draw_lines(ui, &other.context.remarks));
        }
    }
}
