//! *Free text*: what a person typed or said, such as notes, reasons, open answers, evidence,
//! comments, dissent and addresses.
//!
//! Free text is stored apart from levels, under keys that are never published. Each [`Text`] has an
//! envelope of its own and needs no other, so any of them can be erased. The snapshot joins those
//! that this device may read to the levels.
//!
//! **Invariant:** no score, fingerprint or signature depends on a [`Text`].

use std::{collections::BTreeSet, sync::Arc};

use muster_base::{
    encoding::to_postcard,
    ids::{ActionId, DeviceId, EditId, FileId, MemberId, NodeId, ReviewId, StreamId},
    time::Timestamp,
};
use muster_scoring::answer::{AnswerRoute, evidence::Evidence};
use serde::{Deserialize, Serialize};

use crate::control::{FreeTextScope, FreeTextStream, op::Role};

/// A user's change of free text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FreeTextEdit {
    /// Writes a note, with or without a level. For a guest, it is a note of an interview.
    Note { review: ReviewId, member: MemberId, question: NodeId, text: String },
    /// Erases every version of the free text of an answer: the user's own, or a guest's. The level
    /// stays.
    Withdraw { review: ReviewId, member: MemberId, question: NodeId },
    /// Removes a member, unless that has happened, and erases all their free text.
    Erase(MemberId),
    /// Erases all free text of a review that has reached this device.
    EraseNotes(ReviewId),
    /// Keeps a line until a facilitator settles it. An empty text settles it.
    Unclear(UnclearLine),
}

/// A line of a reply that couldn't be recorded. Only facilitators read it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnclearLine {
    pub review: ReviewId,
    /// The sender, or the facilitator if the sender isn't a member.
    pub member: MemberId,
    pub topic: LineTopic,
    /// Time at which the reply was sent.
    pub sent: Timestamp,
    pub text: String,
}

/// The matter that a line of a reply is about.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum LineTopic {
    Question(NodeId, AnswerRoute),
    /// An action, with the name of the owner who was asked.
    Action(ActionId, String),
}

/// The item that a text is for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Subject {
    Answer(NodeId, AnswerField),
    Comment(NodeId),
    /// Dissent from the agreed answer that has the same time as the text.
    Dissent(NodeId),
    ActionComment(ActionId),
    /// The address of the request with this code.
    Address(String),
    /// The free text that goes with the note on a request that has this id, such as the reason for
    /// declining.
    Contact(u64),
    /// An [`UnclearLine`].
    Unclear(LineTopic),
}

/// A part of an answer that consists of free text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum AnswerField {
    Note,
    /// An open answer, or the reason why the question doesn't apply.
    Value,
    /// The stored texts of all pieces, as a JSON list.
    Evidence,
}

/// The payload of an envelope of free text, in postcard. The order of all fields and variants is
/// the format.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TextContent {
    pub stream: FreeTextStream,
    pub subject: Subject,
    pub text: String,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    /// Higher than that of the texts on the same matter that the author had seen.
    pub number: u64,
    /// The edit of the lane whose level the text goes with.
    pub level: Option<EditId>,
    /// Earlier versions. The text doesn't wait for them.
    pub replaces: Vec<EditId>,
    /// Whether it also replaces the earlier versions by other devices, which its author couldn't
    /// decrypt.
    pub replaces_sealed: bool,
}

impl TextContent {
    /// Returns a text that follows no other.
    pub fn new(stream: FreeTextStream, subject: Subject, text: String, at: Timestamp) -> Self {
        Self {
            stream,
            subject,
            text,
            at,
            number: 0,
            level: None,
            replaces: Vec::new(),
            replaces_sealed: false,
        }
    }

    pub fn encode(&self) -> Vec<u8> {
        to_postcard(self)
    }

    /// Returns whether `author` may write it as `role`.
    pub(crate) fn allows_author(&self, author: MemberId, role: Role) -> bool {
        use FreeTextScope::{Answers, Confidential, Discussion, Plan};
        let is_own = author == self.stream.member;
        match (&self.subject, self.stream.scope) {
            (Subject::Answer(..), Answers(_) | Confidential(_)) => {
                is_own && role >= Role::Respondent
            }
            (Subject::Comment(_), Discussion(_)) | (Subject::ActionComment(_), Plan(_)) => is_own,
            (Subject::Dissent(_), Discussion(_))
            | (Subject::Address(_) | Subject::Contact(_) | Subject::Unclear(_), Confidential(_)) => {
                role >= Role::Facilitator
            }
            _ => false,
        }
    }

    /// Returns the attached files that it names.
    pub fn files(&self) -> Vec<FileId> {
        self.evidence().iter().filter_map(Evidence::file_ref).map(|it| it.id).collect()
    }

    pub(crate) fn evidence(&self) -> Vec<Evidence> {
        if matches!(self.subject, Subject::Answer(_, AnswerField::Evidence)) {
            serde_json::from_str(&self.text).unwrap_or_default()
        } else {
            Vec::new()
        }
    }
}

/// One version of a note or other text, with its author.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Text {
    /// Hash of author and payload. Only other texts name it, because it would confirm a guess at
    /// the content.
    pub id: EditId,
    pub author: DeviceId,
    pub content: TextContent,
}

/// The texts of a stream, sorted by subject and then from the oldest to the latest.
pub(crate) type Texts = Arc<Vec<Arc<Text>>>;

impl Text {
    /// Reads the payload of an envelope; `None` if it is no text of `stream`.
    pub fn decode(stream: StreamId, author: DeviceId, payload: &[u8]) -> Option<Self> {
        let Ok((content, [])) = postcard::take_from_bytes::<TextContent>(payload) else {
            return None;
        };
        let mut hasher = blake3::Hasher::new_derive_key("muster words text v1");
        let id = EditId::from_bytes(
            *hasher.update(author.as_bytes()).update(payload).finalize().as_bytes(),
        );
        (content.stream.id() == stream).then_some(Self { id, author, content })
    }

    /// Returns a key that sorts a text after those that its author had seen.
    pub(crate) fn order(&self) -> (u64, Timestamp, EditId) {
        (self.content.number, self.content.at, self.id)
    }
}

/// Returns the versions of `subject` among sorted `texts`.
pub(crate) fn versions_of<'a>(texts: &'a [Arc<Text>], subject: &Subject) -> &'a [Arc<Text>] {
    let start = texts.partition_point(|it| it.content.subject < *subject);
    let end = texts.partition_point(|it| it.content.subject <= *subject);
    texts.get(start..end).unwrap_or_default()
}

/// Keeps those of the sorted `versions` that no other replaces. Several were written concurrently.
pub(crate) fn current_versions(mut versions: Vec<&Text>) -> Vec<&Text> {
    let replaced: BTreeSet<&EditId> = versions.iter().flat_map(|it| &it.content.replaces).collect();
    let restart = versions
        .iter()
        .copied()
        .filter(|it| it.content.replaces_sealed)
        .max_by_key(|it| it.content.at);
    // Clocks may be wrong, so a text that builds on the restart follows it at any time.
    let mut following = BTreeSet::from_iter(restart.map(|it| it.id));
    for text in &versions {
        if text.content.replaces.iter().any(|it| following.contains(it)) {
            following.insert(text.id);
        }
    }
    let precedes_restart = |text: &Text| {
        !following.contains(&text.id)
            && restart.is_some_and(|it| it.author != text.author && text.content.at < it.content.at)
    };
    versions.retain(|it| !replaced.contains(&it.id) && !precedes_restart(it));
    versions
}
