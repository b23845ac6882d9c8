//! The decisions and comments of one review, as they are read from a dossier.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{DeviceId, EditId, MemberId, NodeId},
    time::Timestamp,
};
use muster_scoring::answer::Answer;

use crate::content::{
    agreement::{Agreement, SharedDecision},
    retrospect::Retrospect,
};

/// Shared decisions of an assessment, for one review.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct DossierView {
    /// Agreed answers by question, each with author and time. Several were written concurrently;
    /// the first one counts.
    pub agreed: BTreeMap<NodeId, Vec<(Agreement, Option<MemberId>, Timestamp)>>,
    /// Agreed answers that were written concurrently. A value can also be the removal of an agreed
    /// answer.
    pub conflicts: ConflictingAgreements,
    /// Comments, oldest first: question, author, time, text.
    pub comments: Vec<(NodeId, Option<MemberId>, Timestamp, String)>,
    /// Lines of replies that a facilitator kept for later.
    pub unclear_lines: Vec<crate::content::free_text::UnclearLine>,
    /// Answers that were changed after the group agreed and then changed back, so that they don't
    /// make the agreement outdated.
    ///
    /// Each entry is the question and the edit that [`Agreement::based_on`] names.
    pub restored_answers: BTreeSet<(NodeId, EditId)>,
    /// In a closed review: decisions that came too late to count.
    pub late: Vec<LateDecision>,
    /// Questions that were decided in this review, also if that was taken back. Other agreed
    /// answers are carried over.
    pub decided: BTreeSet<NodeId>,
    /// Questions that were left undecided in this review, so that the agreement of an earlier one
    /// stands.
    pub left_standing: BTreeSet<NodeId>,
    /// The comparison that was stored for the latest signature.
    pub retrospect: Option<Arc<Retrospect>>,
}

/// A decision about a closed review that the author of the closing hadn't seen. It is kept and
/// doesn't count.
#[derive(Debug, Clone, PartialEq, serde::Serialize, serde::Deserialize)]
pub struct LateDecision {
    pub decision: SharedDecision,
    /// Author; `None` if unknown.
    pub by: Option<MemberId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
}

/// Concurrent values of agreed answers, by question, the one that counts first.
pub type ConflictingAgreements = BTreeMap<NodeId, Vec<ConflictingValue>>;

/// One of several values that were written concurrently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConflictingValue {
    pub content: ConflictContent,
    /// Author, or the member who recorded a guest's answer; `None` if unknown.
    pub by: Option<MemberId>,
    /// The device that wrote it; `None` if unknown.
    pub device: Option<DeviceId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
}

/// The content of a value; `None` if it removes the previous one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ConflictContent {
    /// One person's answer.
    Answer(Option<Answer>),
    /// The agreed answer of the group.
    Agreed(Option<Agreement>),
}
