//! Entries that a facilitator's device writes along with an edit: the signed copy, and the
//! proposals that finishing takes.

use muster_base::{ids::ReviewId, time::Timestamp};
use muster_model::{
    content::{
        check::{CheckPlace, CheckRecord},
        summary::SignedSummary,
    },
    control::op::Role,
    document::DossierEdit,
    rights::refusal::Refusal,
    snapshot::Phase,
};
use muster_scoring::{
    answer::{judgement::JudgementKey, setting::Setting},
    score::StoredResult,
};

use super::WriteResult;
use crate::replica::{Replica, WriteError};

impl Replica {
    /// Stores the last ratings of the review before `id`, if no signed copy in the same dossier has
    /// them: that review isn't finished, has another edition, or is of format 3.
    pub(super) fn store_previous_ratings(
        &mut self,
        id: ReviewId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        if self.control().reviews.len() < 2 || self.my_role() < Some(Role::Facilitator) {
            return Ok(());
        }
        let workspace = self.snapshot();
        let review = workspace.reviews.get(&id).ok_or(Refusal::NoReview)?;
        let mut earlier = workspace.review_series(review).into_iter().rev().skip(1);
        let Some(previous) =
            earlier.find(|it| !it.is_imported() && !it.sealed && it.shareable().is_ok())
        else {
            return Ok(());
        };
        let Some(framework) = workspace.framework_of(review) else { return Ok(()) };
        let has_copy = previous.assessment == review.assessment && previous.has_signed_copy();
        if has_copy || review.is_imported() {
            return Ok(());
        }
        let Some(ratings) = workspace.migrate_ratings(previous, framework) else { return Ok(()) };
        if ratings == review.earlier.ratings {
            return Ok(());
        }
        let mut edits = DossierEdit::for_last_ratings(previous.id, ratings);
        for question in
            workspace.framework_of(previous).into_iter().flat_map(|it| previous.outgrown_checks(it))
        {
            if review.earlier_check(&question) != previous.earlier_check(&question) {
                continue;
            }
            let checks = review.earlier.log.of_question(&question).iter();
            for check in checks.filter(|it| !it.is_withdrawn() && it.place.review != id) {
                let withdrawn = Some(CheckPlace::after(previous.id));
                let record = CheckRecord { withdrawn, ..check.record.clone() };
                edits.push(DossierEdit::FollowUp(record.into_follow_up(check.id)));
            }
        }
        for edit in edits {
            self.write_dossier(review.assessment, &[edit], now)?;
        }
        Ok(())
    }

    /// Stores the findings of the series as they are listed. That includes the proposals if `id` is
    /// the running review behind them.
    pub(super) fn store_findings(&mut self, id: ReviewId, now: Timestamp) -> WriteResult {
        let workspace = self.snapshot();
        let review = workspace.reviews.get(&id).ok_or(Refusal::NoReview)?;
        let mut list = workspace.findings(review);
        if list.rated.is_none_or(|it| it.id != id || it.phase() == Phase::Finished) {
            list.findings.retain(|it| !it.is_proposed);
        }
        list.number_new_findings(review);
        let entries = list.entries_to_take_all(&list.occasion(workspace.me, now.date()));
        if entries.is_empty() || self.my_role() < Some(Role::Facilitator) {
            return Ok(Vec::new());
        }
        self.write_follow_ups(list.assessment, entries, now)
    }

    /// Clears the author line that the new review `id` inherits, if another member wrote it.
    pub(super) fn clear_foreign_author(
        &mut self,
        id: ReviewId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        if self.control().reviews.len() < 2 {
            return Ok(());
        }
        let workspace = self.snapshot();
        let key = JudgementKey::PreparedBy;
        let Some(review) = workspace.reviews.get(&id) else { return Ok(()) };
        if review
            .settings
            .judgement
            .get(&key)
            .is_some_and(|it| it.now.value.is_some() && it.now.by != workspace.me)
        {
            self.write_settings(
                review.assessment,
                Some(id),
                &[Setting::Judgement { key, value: None }],
                now,
            )?;
        }
        Ok(())
    }

    /// Stores the summary and the signed copy of the review `id`, so that the signature that
    /// follows covers them.
    pub(super) fn store_result(&mut self, id: ReviewId, now: Timestamp) -> Result<(), WriteError> {
        if self.my_role() < Some(Role::Facilitator) {
            return Ok(());
        }
        let workspace = self.snapshot();
        let review = workspace.reviews.get(&id).ok_or(Refusal::NoReview)?;
        let framework = workspace.framework_of(review).ok_or(Refusal::PackNotHere)?;
        let outcome = review.result.as_ref().ok_or(Refusal::PackNotHere)?;

        let builds_on = review.earlier.builds_on;
        let mut edits =
            DossierEdit::for_signed_copy(id, builds_on, StoredResult::new(framework, outcome));
        if !review.is_imported() {
            edits.extend(DossierEdit::for_last_ratings(id, review.last_ratings(framework)));
        }
        let summary = SignedSummary::new(framework, review).map(Box::new);
        edits.push(DossierEdit::Result { review: id, summary });
        for edit in edits {
            self.write_dossier(review.assessment, &[edit], now)?;
        }
        Ok(())
    }

    /// Stores the comparison of the review `id` with earlier ones, so that the signature that
    /// follows covers it.
    pub(super) fn store_retrospect(
        &mut self,
        id: ReviewId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let workspace = self.snapshot();
        let review = workspace.reviews.get(&id).ok_or(Refusal::NoReview)?;
        if self.my_role() >= Some(Role::Facilitator)
            && let Some(retrospect) = workspace.current_retrospect(review)
            && review.dossier.retrospect.as_deref() != Some(&retrospect)
        {
            let edit = DossierEdit::Retrospect { review: id, retrospect: Box::new(retrospect) };
            self.write_dossier(review.assessment, &[edit], now)?;
            self.write_unsent_edits()?;
        }
        Ok(())
    }
}
