//! The entries of a *signed copy*: the ratings, scores and tiers that are stored when a review is
//! finished.

use std::collections::BTreeMap;

use muster_base::ids::{NodeId, ReviewId};
use muster_scoring::score::NodeFigures;
use serde::{Deserialize, Serialize};

/// The first entry of a signed copy. The review's tier is in its `Finish`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CopyHeader {
    /// The review whose [last ratings](super::last_ratings) it was rated with.
    pub builds_on: Option<ReviewId>,
    pub overall: NodeFigures,
    /// Number of [parts](CopyPart). Further ones are left over from an earlier version of the
    /// review.
    pub parts: usize,
}

/// The figures of as many questions and groups as fit into one edit.
pub type CopyPart = BTreeMap<NodeId, NodeFigures>;
