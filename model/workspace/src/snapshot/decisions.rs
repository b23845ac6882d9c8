//! Shared decisions over time: earlier agreed answers.

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    time::Timestamp,
};

use crate::content::agreement::Agreement;

/// An answer that the group agreed on at some time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PastAgreement {
    pub review: ReviewId,
    pub question: NodeId,
    /// The agreed answer; `None` takes the previous one back.
    pub agreed: Option<Agreement>,
    /// The agreed answers that it replaced: several after a conflict, none if it was the first.
    pub replaced: Vec<Option<Agreement>>,
    /// Author; `None` if unknown.
    pub by: Option<MemberId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    pub status: AgreementStatus,
}

/// Validity of a past agreed answer today.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum AgreementStatus {
    /// It is valid, or one of several that are.
    Current,
    /// A later one took its place.
    Replaced,
    /// The review was closed without it: it doesn't count.
    Late,
}
