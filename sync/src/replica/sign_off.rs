//! Signing a review off.

use muster_model::{
    control::op::ControlOp,
    ids::ReviewId,
    names::printable_lines,
    refusal::{LimitedText, Refusal},
    signing::{MAX_NOTE, SignatureClaim},
    time::Timestamp,
};

use super::{
    Replica,
    write::{WriteResult, refuse_edit},
};
use crate::identity::SignedStatement;

impl Replica {
    /// Signs the current state of `review`, if its fingerprint is still the one that the signer was shown.
    pub(super) fn sign_off(
        &mut self,
        review: ReviewId,
        fingerprint: &str,
        note: &str,
        now: Timestamp,
    ) -> WriteResult {
        let snapshot = self.snapshot();
        let review_view = snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?;
        if review_view.is_secret() {
            return refuse_edit(Refusal::NotRevealed);
        }
        if review_view.sealed {
            return refuse_edit(Refusal::SealedToSign);
        }
        let state = self.state.views.state_to_sign(review_view).ok_or(Refusal::NothingToSign)?;
        if review_view.fingerprint != fingerprint {
            return refuse_edit(Refusal::ResultMoved {
                fingerprint: review_view.fingerprint.clone(),
            });
        }
        LimitedText::SignOffNote.check_length(note, MAX_NOTE)?;
        // Receivers remove unprintable characters from the note before they verify, so the cleaned note is signed.
        let note = printable_lines(note, MAX_NOTE);
        let statement = SignatureClaim::new(self.workspace, review, &state, &note).signed_bytes();
        let proof = SignedStatement::sign(self.identity.signer(), &statement).signature.to_vec();
        self.write_one(ControlOp::Sign { review, state, note, proof }, now)
    }
}
