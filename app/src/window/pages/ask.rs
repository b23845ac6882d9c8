//! Dialog with two tasks: it writes mails that ask members for their answers, and it previews the replies before they
//! are imported.
//!
//! The user sends the mails with a mail program, and later imports the replies or drops them on the window. The
//! dialog also writes sheets and the web page for guests.

pub mod data;
mod mails;
mod replies;

use std::path::PathBuf;

use egui::{ScrollArea, Ui};

use crate::{
    text::i18n::tr,
    theme,
    window::widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback,
    },
};

use super::{PageContext, files::BackgroundTask};
use data::{AskRow, DroppedReplies, ReceivedReplies, WrittenRequests};

pub use mails::begin;
pub use replies::{accepts_dropped, open_reply, receive_replies};

/// Width of the dialogs.
const DIALOG_WIDTH: f32 = 560.0;

/// The dialog, while it is open.
#[derive(Debug, Default)]
pub struct AskDraft {
    stage: AskStage,
}

/// Step of the dialog: first those of asking, then those of receiving replies.
#[derive(Debug, Default)]
enum AskStage {
    #[default]
    Closed,
    /// The members who are asked, with their addresses.
    Choosing(Vec<AskRow>),
    /// Mails, sheets or the web page are being written.
    Writing(BackgroundTask<WrittenRequests>),
    /// The files are ready to be sent.
    Written(WrittenRequests),
    /// The user chooses a file or folder with replies.
    Picking(BackgroundTask<PathBuf>),
    /// Replies were opened with Muster. They are read as soon as a workspace is shown.
    Opened(Vec<PathBuf>),
    /// The keys and the guests' recorded answers are requested from the node after this frame. This stage lasts one
    /// frame, so that the results of an earlier request aren't mistaken for the new ones.
    Requesting(DroppedReplies),
    /// The node's results are awaited. The replies can't be read without them.
    Waiting(DroppedReplies),
    /// Replies are being read.
    Reading(BackgroundTask<ReceivedReplies>),
    /// Replies are shown; nothing is changed yet.
    Previewed(ReceivedReplies),
    Failed(String),
}

/// Draws the dialog, whatever page is shown.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    let stage = std::mem::take(&mut cx.drafts.ask.stage);
    cx.drafts.ask.stage = match stage {
        AskStage::Closed => AskStage::Closed,
        AskStage::Choosing(rows) => mails::draw_choice(ui, cx, rows),
        AskStage::Writing(pending) => match pending.result() {
            None => AskStage::Writing(pending),
            Some(None) => AskStage::Closed,
            Some(Some(Ok(mails))) => AskStage::Written(mails),
            Some(Some(Err(sentence))) => AskStage::Failed(sentence),
        },
        AskStage::Written(mails) => mails::draw_written(ui, cx, mails),
        AskStage::Picking(pending) => match pending.result() {
            None => AskStage::Picking(pending),
            Some(None) => AskStage::Closed,
            Some(Some(Ok(path))) => replies::request_inputs(ui.ctx(), cx, vec![path]),
            Some(Some(Err(sentence))) => AskStage::Failed(sentence),
        },
        AskStage::Opened(paths) => replies::request_inputs(ui.ctx(), cx, paths),
        AskStage::Requesting(dropped) => {
            ui.ctx().request_repaint();
            AskStage::Waiting(dropped)
        }
        AskStage::Waiting(dropped) => replies::read_replies(ui.ctx(), cx, dropped),
        AskStage::Reading(pending) => match pending.result() {
            None => AskStage::Reading(pending),
            Some(None) => AskStage::Closed,
            Some(Some(Ok(replies))) => AskStage::Previewed(replies),
            Some(Some(Err(sentence))) => AskStage::Failed(sentence),
        },
        AskStage::Previewed(replies) => replies::draw_preview(ui, cx, replies),
        AskStage::Failed(sentence) => draw_failure(ui, sentence),
    };
}

/// Draws a list that scrolls, so that the buttons below stay in sight.
fn draw_list(ui: &mut Ui, add: impl FnOnce(&mut Ui)) {
    let available = (ui.ctx().content_rect().height() - 340.0).max(120.0);
    let area = ScrollArea::vertical().max_height(available).auto_shrink([false, true]);
    area.show(ui, |ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        add(ui);
    });
}

fn draw_failure(ui: &mut Ui, sentence: String) -> AskStage {
    let result = dialog::show(ui, tr!("ask-title"), DIALOG_WIDTH, |ui| {
        feedback::error_card(ui, &sentence, "", None);
        dialog::buttons(ui, |ui| Button::secondary(tr!("ask-close")).ui(ui).clicked().then_some(()))
    });
    if result == DialogResult::Open { AskStage::Failed(sentence) } else { AskStage::Closed }
}
