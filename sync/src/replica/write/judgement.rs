//! Judgement that a facilitator's device writes along with an edit: copies from the previous review, own tests as
//! checks, and the figures that are signed.

use muster_base::{ids::ReviewId, time::Timestamp};
use muster_model::{
    content::{action::FollowUpKey, edit::Edit, summary::SignedSummary},
    control::{ReviewState, fold::FoldedReview, op::Role},
    document::DossierEdit,
    rights::refusal::Refusal,
    snapshot::Review,
};
use muster_scoring::{
    answer::{
        judgement::{JudgementKey, JudgementValue},
        setting::Setting,
    },
    score::StoredResult,
};

use crate::replica::{Replica, WriteError};

/// Maximum number of settings in one edit. With the longest texts, more would exceed the size of an edit.
pub(in crate::replica) const MAX_SETTINGS: usize = 4;

/// Returns the review whose judgement `edit` may change, so that later reviews need a new copy.
pub(super) fn judged_review(edit: &Edit) -> Option<ReviewId> {
    if let Edit::FollowUp { entries, .. } = edit
        && let Some((FollowUpKey::Verdict(review, _), _)) = entries.first()
    {
        return Some(*review);
    }
    let (Edit::Agree { review, .. }
    | Edit::Set { review: Some(review), .. }
    | Edit::Patch { review, .. }
    | Edit::AcceptLate { review, .. }
    | Edit::SignOff { review, .. }
    | Edit::Finish { review, .. }
    | Edit::Reveal(review)
    | Edit::CloseReview(review)
    | Edit::DiscardCorrection(review)
    | Edit::RemoveReview(review)
    | Edit::RestoreReview(review)) = edit
    else {
        return None;
    };
    Some(*review)
}

impl Replica {
    /// Renews the copies in the reviews of the series after `changed` that are neither signed nor closed.
    pub(super) fn carry_judgement_from(
        &mut self,
        changed: ReviewId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let control = self.control();
        let Some(changed) = control.reviews.get(&changed) else { return Ok(()) };
        let subject = |it: &FoldedReview| {
            control.assessments.get(&it.assessment).map(|it| (&it.title, &it.scope))
        };
        let later = control
            .reviews
            .values()
            .filter(|it| it.ordinal > changed.ordinal && subject(it) == subject(changed));
        let mut later: Vec<(usize, ReviewId)> = later.map(|it| (it.ordinal, it.id)).collect();
        later.sort_unstable();
        later.into_iter().try_for_each(|(_, id)| self.carry_judgement_into(id, now))
    }

    /// Copies the previous review's judgement into the review `id`, unless that is signed, closed or imported.
    pub(super) fn carry_judgement_into(
        &mut self,
        id: ReviewId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let control = self.control();
        let is_running = control.review(id).is_some_and(|it| it.state != ReviewState::Closed);
        if !is_running || control.reviews.len() < 2 || self.my_role() < Some(Role::Facilitator) {
            return Ok(());
        }
        let workspace = self.snapshot();
        let Some(review) = workspace.reviews.get(&id).filter(|it| !it.is_imported()) else {
            return Ok(());
        };
        self.write_judgement(review, &workspace.settings_to_carry(review), now)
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
        let (workspace, key) = (self.snapshot(), JudgementKey::PreparedBy);
        let Some(review) = workspace.reviews.get(&id) else { return Ok(()) };
        if review
            .settings
            .judgement
            .get(&key)
            .is_some_and(|it| it.now.value.is_some() && it.now.by != workspace.me)
        {
            self.write_judgement(review, &[Setting::Judgement { key, value: None }], now)?;
        }
        Ok(())
    }

    /// Records as checks the user's own tests that other answers would outvote.
    pub(super) fn record_own_tests(
        &mut self,
        id: ReviewId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let workspace = self.snapshot();
        let review = workspace.reviews.get(&id).ok_or(Refusal::NoReview)?;
        let (Some(framework), Some(me), None) =
            (workspace.framework_of(review), workspace.me, &review.fixed_names)
        else {
            return Ok(());
        };
        let checks = review.own_tests_as_checks(framework, me).into_iter();
        let settings: Vec<Setting> = checks
            .map(|(question, it)| Setting::Judgement {
                key: JudgementKey::Check(question),
                value: Some(JudgementValue::Check(it)),
            })
            .collect();
        self.write_judgement(review, &settings, now)
    }

    fn write_judgement(
        &mut self,
        review: &Review,
        settings: &[Setting],
        now: Timestamp,
    ) -> Result<(), WriteError> {
        for part in settings.chunks(MAX_SETTINGS) {
            self.write_settings(review.assessment, Some(review.id), part, now)?;
        }
        Ok(())
    }

    /// Stores the summary and the signed copy of the review `id`, so that the signature that follows covers them.
    pub(super) fn store_result(&mut self, id: ReviewId, now: Timestamp) -> Result<(), WriteError> {
        if self.my_role() < Some(Role::Facilitator) {
            return Ok(());
        }
        let workspace = self.snapshot();
        let review = workspace.reviews.get(&id).ok_or(Refusal::NoReview)?;
        let framework = workspace.framework_of(review).ok_or(Refusal::PackNotHere)?;
        let outcome = review.result.as_ref().ok_or(Refusal::PackNotHere)?;

        let earlier = workspace.review_series(review).into_iter().rev().skip(1);
        let builds_on = earlier
            .filter(|it| !it.is_imported())
            .find_map(|it| Some(self.control().review(it.id)?.last_finish()?.op));
        let mut edits =
            DossierEdit::for_signed_copy(id, builds_on, StoredResult::new(framework, outcome));
        let summary = SignedSummary::new(framework, review).map(Box::new);
        edits.push(DossierEdit::Result { review: id, summary });
        for edit in edits {
            self.write_dossier(review.assessment, &[edit], now)?;
        }
        Ok(())
    }

    /// Stores the comparison of the review `id` with earlier ones, so that the signature that follows covers it.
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
