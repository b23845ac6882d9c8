//! Answers that come back as a mail or a sheet.
//!
//! `reader` turns each file into a [`ReceivedResponse`], `sender` decides whose it is, `preview` compares it with the
//! recorded answers, and `record` writes them all in one changeset. Unclear lines are kept `waiting`.

mod budget;
pub mod describe;
pub mod preview;
pub(crate) mod reader;
mod received;
pub mod record;
pub mod sender;
pub mod waiting;

use std::sync::Arc;

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    time::{Date, Timestamp},
};
use muster_scoring::answer::AnswerRoute;
use serde::Serialize;

pub use self::reader::{
    FileProblem, FileProblemReason, IntakeContext, ReceivedFiles, is_reply, read_files, read_pasted,
};
use crate::mail::{AttachedFile, notice};
pub use received::{
    AnswerChoice, AnswerDoubt, ReceivedAnswer, RepeatedRest, UnreadLine, UnreadReason,
};
use sender::SenderDoubt;

/// Answers that one person sent back, as read from a file. Nothing is recorded yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ReceivedResponse {
    /// Name of the file.
    pub source: String,
    /// The mail or file as it arrived. Lines that waited have none.
    #[serde(skip)]
    pub original: Option<Arc<AttachedFile>>,
    /// The respondent; `None` until the user has settled the doubt.
    pub respondent: Option<MemberId>,
    /// Reason why the file doesn't prove whose answers it contains.
    #[serde(skip)]
    pub doubt: Option<SenderDoubt>,
    /// Name that the mail gives as its sender; empty if it gives none.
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
    /// At most one for each question.
    #[serde(skip)]
    pub answers: Vec<ReceivedAnswer>,
    #[serde(skip)]
    pub context: ResponseContext,
}

/// Parts of a response besides its answers.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ResponseContext {
    /// Members who may be the respondent, by the code and by the sender's address.
    pub candidates: Vec<MemberId>,
    /// A line that repeats the previous review's answers to all other questions.
    pub repeats_rest: Option<RepeatedRest>,
    /// States that a mail without answers suggests.
    pub notices: Vec<notice::Notice>,
    /// Parts that weren't read.
    pub unread: Vec<UnreadLine>,
    /// Lines without answers, such as remarks and signatures. They are shown and never recorded.
    pub remarks: Vec<String>,
    /// Number of remarks above the first answer.
    pub remarks_above: usize,
    /// The whole text of a mail.
    pub text: String,
    /// Attachments that weren't read, for the user to open.
    pub attachments: Vec<Arc<AttachedFile>>,
}

impl ReceivedResponse {
    /// Gives the response to the member whom the user named.
    pub fn assign_to(&mut self, member: MemberId) {
        (self.respondent, self.is_foreign) = (Some(member), false);
    }

    /// Returns whether the user may take the response as their own answers: it is a sheet without anyone's code.
    pub fn can_be_own(&self) -> bool {
        self.route == AnswerRoute::Sheet && matches!(self.doubt, Some(SenderDoubt::NoCode { .. }))
    }

    /// Returns whether the response contains words about any question. “Same as last time” counts.
    pub fn has_answers(&self) -> bool {
        !self.answers.is_empty() || self.context.repeats_rest.is_some()
    }

    /// Adds an answer, in place of the former one to its question.
    pub fn set_answer(&mut self, answer: ReceivedAnswer) {
        match self.answers.iter_mut().find(|it| it.question == answer.question) {
            Some(former) => *former = answer,
            None => self.answers.push(answer),
        }
    }

    /// Proposes a comment on a cell as part of the note on `question`. It may change the meaning of the answer.
    fn add_comment(&mut self, question: NodeId, text: &str) {
        let index = self.answers.iter().position(|it| it.question == question);
        let mut answer =
            index.map_or_else(|| ReceivedAnswer::blank(question), |it| self.answers.remove(it));
        for joined in [&mut answer.words, answer.entry.note.get_or_insert_default()] {
            joined.extend([if joined.is_empty() { "" } else { " … " }, text]);
        }
        answer.doubt.get_or_insert(AnswerDoubt::Commented);
        self.answers.push(answer);
    }

    /// Returns whether both were read from the same mail, text or file.
    pub fn is_same_reply(&self, other: &Self) -> bool {
        let is_same_time =
            self.at == other.at || (!self.is_dated && self.route == AnswerRoute::Mail);
        // A mail may be saved under any name, and with other line breaks.
        let is_same_file =
            self.source == other.source || (self.is_dated && self.route == AnswerRoute::Mail);
        is_same_time
            && is_same_file
            && (&self.address, self.route, self.review)
                == (&other.address, other.route, other.review)
            && self.context.text.split_whitespace().eq(other.context.text.split_whitespace())
    }
}

#[cfg(test)]
pub(crate) mod tests;
