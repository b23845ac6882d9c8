//! Assessments and reviews, as far as the control history describes them.

use std::collections::BTreeMap;

use muster_base::{
    ids::{AssessmentId, EnvelopeId, FrameworkHash, MemberId},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use super::{
    fold::FoldedReview,
    op::{Role, Secrecy},
};

/// Maximum length of a signature's note, in characters.
pub const MAX_NOTE: usize = 2_000;

/// One framework applied to one scope.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Assessment {
    pub id: AssessmentId,
    /// Content hash of the pack, which is the key in
    /// [`Workspace::frameworks`](crate::snapshot::Workspace::frameworks).
    pub framework: FrameworkHash,
    pub title: String,
    /// Unit of analysis.
    pub scope: String,
    /// Time of creation, as claimed.
    pub created: Timestamp,
}

/// Phase of a review. A review can be closed without a reveal, so a closed one may still be secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReviewState {
    /// People answer.
    Open,
    /// All members see everything.
    Revealed,
    /// It is over.
    Closed,
}

/// Problem with a lane in a revealed or closed review.
///
/// Every device compares the reveal with the submissions, so that a facilitator can't alter or
/// leave out submitted answers unnoticed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReviewAlarm {
    /// The reveal names other answers than were submitted. Those submitted count.
    Altered,
    /// The reveal leaves out answers that were submitted. They count.
    LeftOut,
    /// Not all answers that count can be read here yet.
    NotReceived,
}

impl ReviewAlarm {
    /// Returns whether it proves a manipulation: no honest device causes it.
    pub fn is_tampering(self) -> bool {
        match self {
            Self::Altered | Self::LeftOut => true,
            Self::NotReceived => false,
        }
    }
}

/// A decision about the answers of one member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Amendment {
    #[serde(skip)]
    pub op: EnvelopeId,
    pub kind: AmendmentKind,
    /// Author of the answers.
    pub member: MemberId,
    /// Member who decided.
    pub by: MemberId,
    /// Time, as claimed.
    pub at: Timestamp,
}

impl Amendment {
    /// Returns whether it takes the answers of `member` out.
    pub fn excludes(&self, member: MemberId) -> bool {
        self.kind == AmendmentKind::Excluded && self.member == member
    }
}

/// Kind of an amendment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum AmendmentKind {
    /// A late submission counts. The reveal hadn't reached its author's device yet.
    AcceptedUnaware,
    /// A late submission counts. The reveal had reached its author's device, so the other answers
    /// could be read there.
    AcceptedAware,
    /// The answers of a removed member don't count.
    Excluded,
}

/// The beginning of a new version of a review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Correction {
    pub by: MemberId,
    /// Time, as claimed.
    pub at: Timestamp,
    /// One line that all members and the readers of reports see.
    pub reason: String,
}

/// Names and titles as the first signer knew them, or else the member who closed the review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FixedNames {
    pub people: BTreeMap<MemberId, String>,
    /// Name of the workspace, title and scope of the assessment, and title of the review.
    pub titles: [String; 4],
}

/// The answers of a review that a member may see.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Visibility {
    /// All answers, and they may be passed on: the review has no secrecy, or is revealed.
    Shared,
    /// All answers, but on screen only: the member is a facilitator or owner in a blind review that
    /// is still secret.
    Early,
    /// Only the member's own answers.
    OwnOnly,
}

impl Visibility {
    /// Returns the visibility of a review for a member with `role`, which is `None` for a device
    /// without a member. `reveal` is any trace of its reveal, if there was one.
    pub(crate) fn new<T>(secrecy: Secrecy, reveal: Option<&T>, role: Option<Role>) -> Self {
        if secrecy == Secrecy::Open || reveal.is_some() {
            Self::Shared
        } else if role >= Some(Role::Facilitator) {
            Self::Early
        } else {
            Self::OwnOnly
        }
    }
}

impl FoldedReview {
    /// Returns the answers that a member with `role` may see.
    pub(crate) fn visibility(&self, role: Option<Role>) -> Visibility {
        Visibility::new(self.secrecy, self.reveal.as_ref(), role)
    }

    /// Returns whether this is a blind review that isn't revealed. It may be closed.
    pub fn is_secret(&self) -> bool {
        self.visibility(None) != Visibility::Shared
    }
}
