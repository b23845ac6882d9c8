//! Answers that come back as a mail or a sheet.
//!
//! `reader` turns each file into a [`ReceivedResponse`], `sender` decides whose it is, `preview`
//! compares it with the recorded answers, and `record` writes them all in one changeset. Unclear
//! lines are kept `waiting`.

mod budget;
pub mod describe;
pub mod preview;
pub(crate) mod reader;
mod received;
pub mod record;
pub mod sender;
pub mod waiting;

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    time::{Date, Timestamp},
};
use muster_core::import::merge::OlderValues;
use muster_scoring::answer::AnswerRoute;
use serde::Serialize;

pub use self::reader::{
    FileProblem, FileProblemReason, IntakeContext, ReceivedFiles, is_reply, read_files, read_pasted,
};
use crate::mail::{AttachedFile, notice};
pub use received::{AnswerChoice, AnswerDoubt, ReceivedAnswer, UnreadLine, UnreadReason};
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
    /// Whether the file names the review or the user chose it. Otherwise `review` is only a
    /// default.
    pub is_review_named: bool,
    pub route: AnswerRoute,
    /// Day on which the answers were sent.
    pub on: Date,
    /// Time of sending, which orders several responses of one person. If the file states none, its
    /// modification time.
    pub at: Timestamp,
    /// Whether the file names the time of sending or saving.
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
    /// Whether it is from before its review opened.
    pub predates_review: bool,
    /// Whether the user keeps last time's answers to the questions that it leaves out.
    pub keeps_rest: bool,
    /// Whether the user waits for more, instead.
    pub awaits_more: bool,
    /// Whether all its words have been in view.
    pub is_read: bool,
    /// The user's decision on its answers that may be outdated.
    pub older: OlderValues,
    /// States that a mail without answers suggests.
    pub notices: Vec<notice::Notice>,
    /// Parts that weren't read.
    pub unread: Vec<UnreadLine>,
    /// Lines without answers, such as remarks and signatures. They are shown and never recorded.
    pub remarks: Vec<String>,
    /// Number of remarks above the first answer.
    pub remarks_above: usize,
    /// The sender's lines that contain the name or the whole title of a question. They may report a
    /// change.
    pub mentions: BTreeMap<NodeId, String>,
    /// The whole text of a mail.
    pub text: String,
    /// Attachments that weren't read, for the user to open.
    pub attachments: Vec<Arc<AttachedFile>>,
}

impl ReceivedResponse {
    /// Gives the response to the member whom the user named.
    pub fn assign_to(&mut self, member: MemberId) {
        self.respondent = Some(member);
        self.is_foreign = false;
    }

    /// Returns whether the user may take the response as their own answers: it is a sheet without
    /// anyone's code.
    pub fn can_be_own(&self) -> bool {
        self.route == AnswerRoute::Sheet && matches!(self.doubt, Some(SenderDoubt::NoCode { .. }))
    }

    /// Returns whether the response contains words about any question. Answers that are kept from
    /// last time count.
    pub fn has_answers(&self) -> bool {
        !self.answers.is_empty() || self.context.keeps_rest
    }

    /// Returns whether it has words that haven't been in view. Any of them may take a level back.
    pub fn is_unread(&self) -> bool {
        let ResponseContext { is_read, remarks, unread, .. } = &self.context;
        let has_words = self.answers.iter().any(ReceivedAnswer::has_words);
        !is_read && (has_words || !remarks.is_empty() || !unread.is_empty())
    }

    /// Keeps last time's answers to the questions that the response leaves out.
    pub fn keep_rest(&mut self) {
        self.context.keeps_rest = true;
        self.context.awaits_more = false;
        self.context.notices.clear();
    }

    /// Returns whether the response is a person's own reply to this review, so that its silence on
    /// a question can mean “no change”.
    fn can_keep_rest(&self) -> bool {
        let context = &self.context;
        let is_unread = |it: &UnreadLine| {
            matches!(
                it.reason,
                UnreadReason::AutomaticReply
                    | UnreadReason::ReadReceipt
                    | UnreadReason::NotDelivered
                    | UnreadReason::Encrypted
                    | UnreadReason::Packed
            )
        };
        self.original.is_some()
            && self.is_current()
            && !context.unread.iter().any(is_unread)
            && !context.notices.iter().any(|it| it.is_ticked)
    }

    /// Returns whether the response counts for its review, by its date or by the user's decision.
    pub fn is_current(&self) -> bool {
        !self.context.predates_review || self.context.older == OlderValues::Take
    }

    /// Adds an answer, in place of the former one to its question.
    pub fn set_answer(&mut self, answer: ReceivedAnswer) {
        match self.answers.iter_mut().find(|it| it.question == answer.question) {
            Some(former) => *former = answer,
            None => self.answers.push(answer),
        }
    }

    /// Adds a comment on a cell to the note on `question`.
    fn add_comment(&mut self, question: NodeId, text: &str) {
        let index = self.answers.iter().position(|it| it.question == question);
        let mut answer =
            index.map_or_else(|| ReceivedAnswer::blank(question), |it| self.answers.remove(it));
        for joined in [&mut answer.words, answer.entry.note.get_or_insert_default()] {
            joined.extend([if joined.is_empty() { "" } else { " … " }, text]);
        }

        self.answers.push(answer);
    }

    /// Returns the respondent and the review, once the respondent is known.
    fn lane(&self) -> Option<(MemberId, ReviewId)> {
        Some((self.respondent?, self.review))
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
