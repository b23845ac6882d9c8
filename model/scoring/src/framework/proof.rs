//! Proof that a framework can require of an answer.

use serde::{Deserialize, Serialize};

/// Proof without which an answer doesn't count as met.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ProofKind {
    /// At least one piece of evidence.
    Evidence,
    /// A document or a test.
    Documented,
    /// A test.
    Tested,
    /// A note that gives the reason.
    Reason,
}

/// Requirement for answering “not applicable”.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum NaRequirement {
    /// A reason.
    Reason,
    /// An agreed answer.
    Approval,
}
