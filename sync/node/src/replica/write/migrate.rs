//! Migration of an assessment to another version of its framework, in one step.

use std::collections::BTreeSet;

use muster_base::{
    ids::{AssessmentId, StreamId},
    time::Timestamp,
};
use muster_model::{
    content::edit::Edit, control::op::Role, document::SharedDocument, editions::is_version_of,
    rights::refusal::Refusal, series::carry_over::carry_over,
};
use muster_scoring::framework::Framework;

use super::{WriteError, WriteResult, refuse_edit};
use crate::replica::Replica;

impl Replica {
    /// Creates a new assessment with the title and scope of `from`, and copies the settings and
    /// plan that still apply.
    ///
    /// `pack` must be another version of the framework of `from`, which itself stays unchanged.
    pub(super) fn migrate_assessment(
        &mut self,
        from: AssessmentId,
        pack: &[u8],
        now: Timestamp,
    ) -> WriteResult {
        let workspace = self.snapshot();
        let assessment = workspace.assessments.get(&from).ok_or(Refusal::NoAssessment)?;
        let title = assessment.title.clone();
        let scope = assessment.scope.clone();
        let Some(old_framework) = workspace.frameworks.get(&assessment.framework) else {
            return refuse_edit(Refusal::PackNotHere);
        };
        let new_framework = Framework::parse_received(pack).ok();
        let new_framework = new_framework.filter(|it| is_version_of(old_framework, it));
        let new_framework = new_framework.ok_or(Refusal::OtherFramework)?;
        let settings = workspace.settings.get(&from).cloned().unwrap_or_default();
        let plan = workspace.plans.get(&from).map(AsRef::as_ref);
        let mut carried = carry_over(old_framework, &new_framework, &settings, plan);
        if let Some(last) = workspace.last_review(assessment) {
            carried.follow_ups.extend(workspace.migrate_findings(last, &new_framework));
        }

        let mut ids = self.write_assessment(pack, title, scope, now)?;
        // The last envelope is the operation that created the new assessment, and gives it its id.
        let Some(assessment) = ids.last().copied().map(AssessmentId::of_op) else { return Ok(ids) };
        if !carried.settings.is_empty() {
            let edit = Edit::Set { assessment, review: None, settings: carried.settings };
            ids.extend(self.write_edit(edit, now)?);
        }
        if !carried.entries.is_empty() {
            ids.extend(self.write_edit(Edit::Plan { assessment, entries: carried.entries }, now)?);
        }
        if !carried.follow_ups.is_empty() {
            ids.extend(self.write_follow_ups(assessment, carried.follow_ups, now)?);
        }
        Ok(ids)
    }

    /// Copies the checks that arrive after their series has moved to a new edition. Returns whether
    /// there were any.
    pub(in crate::replica) fn copy_stranded_checks(
        &mut self,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        let assessments = &self.control().assessments;
        let editions: BTreeSet<_> = assessments.values().map(|it| it.framework).collect();
        if editions.len() < 2 || self.my_role() < Some(Role::Facilitator) {
            return Ok(false);
        }
        let heads =
            assessments.keys().filter_map(|it| self.state.views.document(StreamId::dossier(*it)));
        let state = (self.control().reviews.len(), heads.flat_map(SharedDocument::heads).collect());
        if self.state.checks_copied_at == state {
            return Ok(false);
        }
        self.state.checks_copied_at = state;
        let stranded = self.snapshot().stranded_checks();
        for (assessment, entry) in &stranded {
            self.in_transaction(|it| it.write_follow_ups(*assessment, vec![entry.clone()], now))?;
        }
        Ok(!stranded.is_empty())
    }
}
