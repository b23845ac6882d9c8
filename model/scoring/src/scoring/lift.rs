//! Lifts: small sets of changed answers that would lead to the next tier.
//!
//! The tiers are the rungs of the *main ladder*, the framework's first ladder at the root.

mod search;
mod what_if;

use serde::Serialize;

use self::{search::LiftSearch, what_if::with_changes};
use super::{
    Exact, ReviewOutcome, ScoringInputs, Tier,
    explanation::{ClauseList, ConditionText},
    score_review,
};
use crate::{
    framework::Framework,
    ids::{LadderId, NodeId, OptionId},
};

/// Maximum number of sets of changes that are tried in the search for the smallest set.
const MAX_TRIES: usize = 4000;

/// A hypothetical answer of all respondents to a question.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct AnswerChange {
    pub question: NodeId,
    /// The option that is assumed instead of the current answers.
    pub to: OptionId,
    /// Whether the answer is also assumed to have evidence and a test, dated on the day of the result. Some rules need
    /// such proof besides the level.
    pub proven: bool,
}

/// A set of changed answers that leads to the next rung of the main ladder.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Lift {
    /// The ladder.
    pub ladder: LadderId,
    /// The rung it leads to.
    pub rung: Tier,
    /// Changes in the order of the framework. Each is necessary, and no smaller step would suffice.
    pub steps: Vec<LiftStep>,
    /// Whether it is proven that no smaller set exists.
    pub is_smallest: bool,
    /// Size up to which all sets of changes were tried without success.
    pub tried_up_to: usize,
}

/// A changed answer with its current value.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LiftStep {
    /// Current option, or the next lower one if the value lies between two options; `None` if unanswered.
    pub from: Option<OptionId>,
    /// Current value, if it lies between two options, as a median can.
    pub between: Option<Exact>,
    pub change: AnswerChange,
}

impl LiftStep {
    /// Returns whether the level can stay, and only evidence and a test are missing.
    pub fn needs_only_proof(&self) -> bool {
        self.change.proven && self.from.as_ref() == Some(&self.change.to)
    }
}

/// Reason why there is no lift.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoLift {
    /// The framework has no ladder at the root.
    NoLadder,
    /// The highest rung is reached.
    AtTop,
    /// No change of answers leads to the next rung.
    OutOfReach {
        /// The name of the next rung.
        rung: String,
        /// Conditions that would still fail.
        why: ClauseList<ConditionText>,
    },
}

/// Returns a small set of changes that leads to the next rung of the main ladder.
///
/// All sets are tried by size, smallest first, up to a limit. After that, the search starts from changing every answer
/// and removes changes that aren't needed. The result may then not be the smallest set, see [`Lift::is_smallest`].
/// Questions that don't apply are never changed.
///
/// # Errors
///
/// Returns the reason why there is no such set.
pub fn find_lift(framework: &Framework, inputs: &ScoringInputs) -> Result<Lift, NoLift> {
    let mut search = LiftSearch::new(framework, inputs)?;
    let (set, tried_up_to) = match search.find_smallest() {
        Ok(set) => {
            let tried_up_to = set.len().saturating_sub(1);
            (set, tried_up_to)
        }
        Err(tried_up_to) => (search.find_by_removing()?, tried_up_to),
    };
    Ok(search.build_lift(&set, tried_up_to))
}

/// Returns the result of `inputs` with `changes`.
pub fn what_if(
    framework: &Framework,
    inputs: &ScoringInputs,
    changes: &[AnswerChange],
) -> ReviewOutcome {
    score_review(framework, &with_changes(framework, inputs, changes))
}
