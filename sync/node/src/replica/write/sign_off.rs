//! Signing a review off, and finishing it.

use muster_base::{ids::ReviewId, names::printable_lines, time::Timestamp};
use muster_model::{
    control::{
        MAX_NOTE,
        op::{ControlOp, Endorsement, SignedState},
    },
    rights::refusal::{LimitedText, Refusal},
    snapshot::signing::{SignatureClaim, outcome_digest},
};
use muster_scoring::answer::{
    judgement::{JudgementKey, JudgementValue},
    setting::Setting,
};

use super::{WriteResult, refuse_edit};
use crate::{
    format::keys::identity::SignedStatement,
    replica::{Replica, WriteError},
};

impl Replica {
    pub(super) fn check_fingerprint(
        &mut self,
        review: ReviewId,
        seen: &str,
    ) -> Result<(), WriteError> {
        let snapshot = self.snapshot();
        let fingerprint = &snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?.fingerprint;
        if fingerprint != seen {
            return refuse_edit(Refusal::ResultMoved { fingerprint: fingerprint.clone() });
        }
        Ok(())
    }

    /// Writes [`Edit::Finish`](muster_model::content::edit::Edit::Finish).
    pub(super) fn finish_review(
        &mut self,
        review: ReviewId,
        note: &str,
        author: Option<String>,
        now: Timestamp,
    ) -> WriteResult {
        let seen = self.snapshot().reviews.get(&review).cloned().ok_or(Refusal::NoReview)?;
        if let Some(author) = author {
            let value = Some(JudgementValue::Text(author));
            let line = Setting::Judgement { key: JudgementKey::PreparedBy, value };
            self.write_settings(seen.assessment, Some(review), &[line], now)?;
        }
        let mut written = self.reveal_if_open(review, now)?;
        let revealed = self.snapshot().reviews.get(&review).cloned().ok_or(Refusal::NoReview)?;
        // Evidence may have expired, or an answer may have ended an agreement. The user has to see
        // that result before signing it.
        let [before, after] = [&seen, &revealed].map(|it| it.result.as_deref().map(outcome_digest));
        if before == after {
            written.extend(self.write_finish(review, Some(note), now)?);
        }
        Ok(written)
    }

    /// Writes [`Edit::CloseReview`](muster_model::content::edit::Edit::CloseReview).
    pub(super) fn close_review(&mut self, review: ReviewId, now: Timestamp) -> WriteResult {
        let is_dated = self.control().review(review).is_some_and(|it| it.date.is_some());
        let mut written = self.reveal_if_open(review, now)?;
        written.extend(self.write_finish(review, if is_dated { None } else { Some("") }, now)?);
        Ok(written)
    }

    /// Finishes the revealed `review`. With a `note`, which may be empty, the user signs it.
    fn write_finish(
        &mut self,
        review: ReviewId,
        note: Option<&str>,
        now: Timestamp,
    ) -> WriteResult {
        let folded = self.control().review(review).ok_or(Refusal::NoReview)?;
        if folded.finish().is_some() {
            return refuse_edit(Refusal::ReviewClosed);
        }
        let replaces = folded.finishes.iter().map(|it| it.op).collect();
        // The hash of the result includes the number of assigned questions, so this comes before
        // anything is stored.
        let mut ids = self.make_room_for_finish(review, now)?;
        if note.is_some() {
            self.store_findings(review, now)?;
            self.store_retrospect(review, now)?;
        }
        self.store_result(review, now)?;
        self.write_unsent_edits()?;
        let snapshot = self.snapshot();
        let shown = snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?;
        if note.is_some() {
            snapshot.check_fully_known(shown)?;
        }
        if shown.sealed {
            return refuse_edit(Refusal::SealedToSign);
        }
        let state = self.state.views.state_to_sign(shown).ok_or(Refusal::PackNotHere)?;
        let signature = note.map(|it| self.endorse(review, &state, it)).transpose()?;
        ids.push(self.write_op(ControlOp::Finish { review, state, replaces, signature }, now)?);
        Ok(ids)
    }

    /// Signs the finished `review`, if its fingerprint is still the one that the signer was shown.
    pub(in crate::replica) fn sign_off(
        &mut self,
        review: ReviewId,
        fingerprint: &str,
        note: &str,
        now: Timestamp,
    ) -> WriteResult {
        let snapshot = self.snapshot();
        let review_view = snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?;
        let finish =
            self.control().review(review).and_then(|it| it.finish()).ok_or(Refusal::NotFinished)?;
        snapshot.check_fully_known(review_view)?;
        if review_view.sealed {
            return refuse_edit(Refusal::SealedToSign);
        }
        // With all that the finish pins, this device shows the figures that the signature will
        // cover.
        self.state.views.state_to_sign(review_view).ok_or(Refusal::PackNotHere)?;
        if review_view.fingerprint != fingerprint {
            return refuse_edit(Refusal::ResultMoved {
                fingerprint: review_view.fingerprint.clone(),
            });
        }
        let signature = self.endorse(review, &finish.state, note)?;
        self.write_one(ControlOp::Sign { review, finish: finish.op, signature }, now)
    }

    pub(in crate::replica) fn endorse(
        &self,
        review: ReviewId,
        state: &SignedState,
        note: &str,
    ) -> Result<Endorsement, WriteError> {
        LimitedText::SignOffNote.check_length(note, MAX_NOTE)?;
        // Receivers remove unprintable characters from the note before they verify, so the cleaned
        // note is signed.
        let note = printable_lines(note, MAX_NOTE);
        let statement = SignatureClaim::new(self.workspace, review, state, &note).signed_bytes();
        let proof = SignedStatement::sign(self.identity.signer(), &statement).signature.to_vec();
        Ok(Endorsement { note, proof })
    }
}
