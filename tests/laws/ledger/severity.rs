//! The table of severity and the order of gaps, written out again, so that the laws don't take them
//! from the product.

use std::{cmp::Reverse, sync::LazyLock};

use muster_base::ids::NodeId;
use muster_scoring::{answer::judgement::Severity, framework::Framework};
use serde_json::Value;

use super::{Ledger, Round};

static PRIORITIES: LazyLock<Value> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../assets/advice/priorities.json")).unwrap()
});

fn listed_at(framework: &Framework, question: &NodeId) -> Option<usize> {
    let listed = PRIORITIES[framework.pack().id.as_str()]["questions"].as_array()?;
    listed.iter().position(|it| it == question.as_str())
}

/// Returns the severity of a gap of `question` at `level`.
pub(crate) fn gap_severity(framework: &Framework, question: &NodeId, level: usize) -> Severity {
    let is_essential = framework.node(question).unwrap().essential;
    match (is_essential, listed_at(framework, question).is_some(), level) {
        (true, _, 0) => Severity::Critical,
        (true, _, _) | (false, true, 0) => Severity::High,
        (false, true, _) | (false, false, 0) => Severity::Medium,
        (false, false, _) => Severity::Low,
    }
}

/// Returns the sort key of `question` among gaps of equal severity. Those with equal keys have the
/// order of the pack.
pub(crate) fn priority_key(framework: &Framework, question: &NodeId) -> impl Ord + use<> {
    let node = framework.node(question).unwrap();
    (listed_at(framework, question).unwrap_or(usize::MAX), node.level, Reverse(node.points.clone()))
}

/// A subject below its goal.
#[derive(Debug, Clone)]
pub(crate) struct Weakness {
    pub(crate) question: NodeId,
    pub(crate) severity: Severity,
    /// Whether it falls short of more than a higher target.
    pub(crate) is_gap: bool,
    pub(crate) is_checked: bool,
    /// Whether its check was made after the rating.
    pub(crate) is_later: bool,
}

impl Weakness {
    pub(crate) fn has_failed_check(&self) -> bool {
        self.is_gap && self.is_checked
    }
}

impl Ledger {
    /// Returns the subjects that fall short by the ratings of `rated`, or by a check since then.
    /// The worst is first.
    pub(crate) fn weaknesses(&self, rated: &Round) -> Vec<Weakness> {
        let then = &rated.ledger;
        let mut all = Vec::new();
        for question in self.scored_questions().into_iter().map(|it| &it.id) {
            let check = self.latest_checks.get(question);
            let is_later = check != then.latest_checks.get(question);
            let level = match check.filter(|_| is_later) {
                Some(check) => Some(self.position(question, &check.value.level)),
                None => rated.level(question),
            };
            let Some(level) = level.filter(|it| then.is_below_goal(question, *it)) else {
                continue;
            };
            let is_gap = level < self.sufficient(question);
            all.push(Weakness {
                question: question.clone(),
                severity: if is_gap {
                    gap_severity(&self.framework, question, level)
                } else {
                    Severity::Low
                },
                is_gap,
                is_checked: is_later || then.checks.contains_key(question),
                is_later,
            });
        }
        all.sort_by_cached_key(|it| {
            (Reverse(it.severity), !it.is_gap, priority_key(&self.framework, &it.question))
        });
        all
    }
}
