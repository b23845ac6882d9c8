//! What a facilitator has taken back since the last signature. A signed finding can't vanish.

use itertools::Itertools as _;
use muster_base::{ids::Name, time::Date};
use muster_model::{
    content::finding::FindingState,
    snapshot::{Review, Workspace, findings::FindingList},
};
use muster_scoring::answer::judgement::Severity;
use serde::Serialize;

use super::PlanFinding;
use crate::{
    finding::describe_findings,
    text::{
        i18n::tr,
        labels::{self, join_filled},
    },
};

/// A finding that was signed, and then deleted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WithdrawnFinding {
    pub id: Name,
    pub number: usize,
    pub title: String,
    /// As it was signed.
    pub severity: Severity,
    pub day: Date,
    /// Empty if the finding was deleted before its signature arrived, or by an older Muster.
    pub reason: String,
}

impl WithdrawnFinding {
    /// Returns its title, severity and reason.
    pub fn describe(&self) -> String {
        join_filled(&[&labels::with_severity(&self.title, self.severity), &self.reason], ": ")
    }
}

impl PlanFinding {
    /// Says what its severity was, if it was lowered since the last signature.
    pub fn describe_lowering(&self) -> Option<String> {
        let value = labels::severity(self.signed_severity?).to_lowercase();
        Some(if self.listed.has_own_severity {
            tr!("board-was", value = value)
        } else {
            tr!("board-was-before-retest", value = value)
        })
    }
}

/// Notes the signed severity in those of `rows` that a person or a retest has lowered, and returns the
/// withdrawn findings of `list`.
pub(super) fn compare_with_signed(
    workspace: &Workspace,
    list: &FindingList<'_>,
    shown: Option<&Review>,
    rows: &mut [PlanFinding],
) -> Vec<WithdrawnFinding> {
    let mut weighed: Vec<_> = rows.iter_mut().collect();
    weighed.retain(|row| {
        let is_retested = row.listed.checks.iter().any(|it| !it.stands());
        (row.listed.has_own_severity || is_retested) && row.finding.state != FindingState::Fixed
    });
    // Reading the signed list takes as long as the plan itself.
    if weighed.is_empty() && list.deleted.is_empty() {
        return Vec::new();
    }
    let signed = workspace.signed_findings(list.newest);
    for row in weighed {
        row.signed_severity =
            signed.get(&row.finding.id).copied().filter(|it| *it > row.finding.severity);
    }
    let deleted = list.deleted.iter().zip(describe_findings(workspace, list, &list.deleted, shown));
    let withdrawn = deleted.filter_map(|(listed, words)| {
        Some(WithdrawnFinding {
            severity: *signed.get(&listed.id)?,
            day: listed.deleted.as_ref()?.day,
            reason: listed.deletion_reason.clone(),
            id: words.id,
            number: words.number,
            title: words.title,
        })
    });
    withdrawn.sorted_by_key(|it| (std::cmp::Reverse(it.severity), it.number)).collect()
}
