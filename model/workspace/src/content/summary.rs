//! The summary that is stored with a finished review: all that later reviews show of it.

use std::collections::BTreeSet;

use muster_base::ids::{FileId, MemberId, Name, NodeId};
use serde::{Deserialize, Serialize};

use super::retrospect::PastResult;

/// The summary of a finished review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedSummary {
    /// Its title is empty, because a review can be renamed.
    pub result: PastResult,
    /// Whether anything was answered, imported, decided or checked in the review.
    pub has_own_ratings: bool,
    /// Only format 3 lists any.
    pub resolved: Vec<ResolvedFinding>,
    /// The files to fetch and to back up. A snapshot lists only those that the user may read.
    pub files: BTreeSet<ListedFile>,
}

/// A finding that a review lists for the last time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResolvedFinding {
    pub id: Name,
    pub number: usize,
    /// Empty if it is named after `question`.
    pub title: String,
    pub question: Option<NodeId>,
    /// The observation of the check that it passed.
    pub seen: Option<String>,
}

/// An attached file, without its name and key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ListedFile {
    pub id: FileId,
    /// Length in bytes.
    pub size: u64,
    /// The respondent, or the author of the check.
    pub member: MemberId,
    pub origin: FileOrigin,
}

/// The kind of entry to which a file is attached. It decides who may read the file; the kind with
/// the most readers sorts first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FileOrigin {
    Check,
    Answer,
    Interview,
}
