//! Answers of people without Muster (guests): requests that a facilitator sends, and the replies that come back.
//!
//! `request` and `outbox` write the requests. A reply arrives as a mail, a sheet or the encrypted answers of a web
//! page. `response_reader` turns each into a [`ReceivedResponse`], `sender` decides whose it is, `preview` compares it
//! with the recorded answers, and one plan imports them all.

mod budget;
pub mod describe;
pub mod fuzzing;
mod html_text;
mod mail;
pub mod mail_draft;
pub mod outbox;
mod outlook;
pub mod page;
pub mod page_answers;
pub mod preview;
mod question_text;
mod reply;
pub mod request;
mod request_code;
mod response_reader;
pub mod sender;

use std::sync::Arc;

use muster_formats::sheet::AnswerEntry;
use muster_model::{
    answer::AnswerRoute,
    ids::{MemberId, NodeId, ReviewId},
    time::{Date, Timestamp},
};

pub use mail::AttachedFile;
pub use reply::{UnreadLine, UnreadReason};
pub use response_reader::{
    FileProblem, FileProblemReason, IntakeContext, ReceivedFiles, is_reply, read_files,
};
use sender::SenderDoubt;

/// Answers that one person sent back, as read from a file. Nothing is recorded yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReceivedResponse {
    /// Name of the file.
    pub source: String,
    /// The mail or file as it arrived; `None` for a phone in the room.
    pub original: Option<Arc<AttachedFile>>,
    /// The respondent; `None` until the user has settled the doubt.
    pub respondent: Option<MemberId>,
    /// Reason why the file doesn't prove whose answers it contains.
    pub doubt: Option<SenderDoubt>,
    /// Name that the mail or the phone gives as its sender; empty if it gives none.
    pub sender: String,
    /// Address that the mail gives as its sender's; empty if it gives none.
    pub address: String,
    /// Review that the answers are for.
    pub review: ReviewId,
    /// Whether the file names the review or the user chose it. Otherwise `review` is only a default.
    pub is_review_named: bool,
    pub route: AnswerRoute,
    /// Day on which the answers were sent.
    pub on: Date,
    /// Time of sending, which orders several responses of one person. If the file states none, its modification time.
    pub at: Timestamp,
    /// Whether the file names the time of sending.
    pub is_dated: bool,
    /// Whether the file answers a request that isn't known here, such as one of another workspace.
    pub is_foreign: bool,
    pub answers: Vec<(NodeId, AnswerEntry)>,
    /// Questions that were answered with “same as last time”.
    pub repeated: Vec<RepeatedAnswer>,
    /// A line such as “everything else as last time”, which repeats the previous review's answers to all other
    /// questions.
    pub repeats_rest: Option<String>,
    /// Answers in older mails that the file quotes. They are never imported: the preview ignores those that are already
    /// recorded, and lists the others as unread lines.
    pub quoted: Vec<QuotedAnswer>,
    /// Lines that couldn't be parsed, for the user to read.
    pub unread: Vec<UnreadLine>,
    /// Lines without answers, such as remarks and signatures.
    pub remarks: Vec<String>,
}

impl ReceivedResponse {
    /// Gives the response to the member whom the user named.
    pub fn assign_to(&mut self, member: MemberId) {
        (self.respondent, self.is_foreign) = (Some(member), false);
    }

    /// Returns whether the response contains any answer. “Same as last time” counts as one.
    pub fn has_answers(&self) -> bool {
        !self.answers.is_empty() || !self.repeated.is_empty() || self.repeats_rest.is_some()
    }
}

/// An answer such as “same as last time”.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RepeatedAnswer {
    pub question: NodeId,
    /// Comment that the guest added this time; may be empty.
    pub comment: String,
    /// The typed line, shown to the user if the previous review has no answer to repeat.
    pub line: UnreadLine,
}

/// An answer in an older mail that a reply quotes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuotedAnswer {
    pub question: NodeId,
    pub entry: AnswerEntry,
    /// The typed line, shown to the user unless this answer is already recorded.
    pub line: UnreadLine,
}

#[cfg(test)]
mod tests;
