//! The findings of the series in today's state.

use muster_base::{ids::ActionId, time::Date};
use muster_core::{finding::BriefFinding, plan::PlanFinding};
use serde::Serialize;

/// A finding with the links to its actions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct RecordedFinding {
    #[serde(flatten)]
    pub facts: BriefFinding,
    /// Day on which it was marked as fixed or accepted.
    pub closed_on: Option<Date>,
    pub actions: Vec<ActionId>,
}

impl RecordedFinding {
    pub(super) fn new(row: &PlanFinding) -> Self {
        let closing = row.listed.change.as_ref().filter(|it| !it.state.is_open());
        Self {
            facts: row.finding.clone(),
            closed_on: closing.map(|it| it.occasion.day),
            actions: row.actions.iter().map(|it| it.id).collect(),
        }
    }
}
