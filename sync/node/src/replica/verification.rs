//! Verification of everything that this device has: the log, the state that follows from it, and
//! sign-offs.

use muster_base::ids::{MemberId, ReviewId};
use muster_model::snapshot::{
    LaneAccess, LaneView, Workspace,
    signing::{Signature, SignatureClaim, SignatureStatus},
    warning::{EnvelopeFlaw, Warning},
};

use super::{PAGE, Replica};
use crate::{format::keys::identity::SignedStatement, store::StoreError};

/// Counts and problems of a verification.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize)]
pub struct VerifyReport {
    /// Envelopes read and checked.
    pub envelopes: usize,
    /// Number of these that this device can't decrypt.
    pub sealed: usize,
    /// Number of lanes and dossiers that were rebuilt from the log.
    pub views: usize,
    /// Valid sign-offs.
    #[serde(skip_serializing_if = "is_zero")]
    pub signatures: usize,
    /// Sign-offs that can't be checked, because some of their answers can't be read here.
    #[serde(skip_serializing_if = "is_zero")]
    pub signatures_unchecked: usize,
    /// Attached files read and checked.
    pub files: usize,
    /// Files that answers name and that are not here, or are damaged.
    pub files_missing: usize,
    /// Problems, in the order in which they were found.
    #[serde(skip)]
    pub problems: Vec<VerifyProblem>,
    /// Warnings about data that is missing here.
    #[serde(skip)]
    pub losses: Vec<Warning>,
}

/// Returns whether the count is zero. It is left out of the output then.
#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde hands out references")]
fn is_zero(count: &usize) -> bool {
    *count == 0
}

/// A problem that the verification found in the log, the derived state or a sign-off.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum VerifyProblem {
    /// A record of the log is invalid.
    InvalidRecord { row: u64, why: EnvelopeFlaw },
    /// A signature doesn't cover the answers that counted.
    BrokenSignature {
        /// Name of the member who signed.
        signer: String,
        /// Title of the review.
        review: String,
        /// Name of the member whose answers differ.
        whose: String,
    },
    /// A description in English.
    Other(String),
}

impl Replica {
    /// Checks the signature of every envelope and sign-off. Also rebuilds the state from the log,
    /// and reports if the result differs from the snapshot that was shown.
    pub fn verify(&mut self) -> Result<VerifyReport, StoreError> {
        let mut report = VerifyReport::default();
        let unread = self.store.records_after(self.state.last_row, usize::MAX)?;
        let end = unread.last().map_or(self.state.last_row, |it| it.row);
        self.verify_log(&mut report)?;
        self.read_all_reviews().or_else(|_err| self.rebuild_state())?;
        let shown = self.snapshot();
        let unsent = self.state.unsent.ids();
        self.rebuild_state()?;
        let rebuilt = self.snapshot();
        self.verify_signatures(&rebuilt, &mut report);
        // Warnings aren't compared: after a removal, the running and the rebuilt state can hold
        // different keys of the removed member, and so warn about different envelopes.
        let without_warnings =
            |it: &Workspace| Workspace { warnings: Vec::new(), expired: Vec::new(), ..it.clone() };
        // If another process wrote meanwhile, the snapshots differ without a fault.
        let is_same_log = self.state.last_row <= end && self.state.unsent.ids() == unsent;
        if is_same_log && without_warnings(&shown) != without_warnings(&rebuilt) {
            let sentence = "what was shown differed from what the log says; it was built again";
            report.problems.push(VerifyProblem::Other(sentence.to_owned()));
        }
        // `verify_log` has already reported damaged records.
        let is_loss = |it: &&Warning| it.is_loss() && !matches!(it, Warning::InvalidRecord { .. });
        report.losses = rebuilt.warnings.iter().filter(is_loss).cloned().collect();
        report.sealed = self.sealed_count();
        let is_readable = |it: &&LaneView| it.access != LaneAccess::Sealed;
        let lanes =
            rebuilt.reviews.values().map(|it| it.lanes.values().filter(is_readable).count());
        report.views = lanes.sum::<usize>().saturating_add(rebuilt.assessments.len());
        Ok(report)
    }

    fn verify_log(&mut self, report: &mut VerifyReport) -> Result<(), StoreError> {
        let mut row = 0;
        loop {
            let page = self.store.records_after(row, PAGE)?;
            let Some(last) = page.last() else { return Ok(()) };
            row = last.row;
            for stored in page {
                report.envelopes = report.envelopes.saturating_add(1);
                if let Err(why) = stored.verify_fully(self.workspace) {
                    report.problems.push(VerifyProblem::InvalidRecord { row: stored.row, why });
                }
            }
        }
    }

    /// Adds the status of every sign-off to `report`: whether it covers the answers that counted,
    /// and whether the cryptographic signature is valid. `rebuilt` was just built from the log.
    fn verify_signatures(&self, rebuilt: &Workspace, report: &mut VerifyReport) {
        let name_of = |member: MemberId| {
            let member = rebuilt.members.get(&member);
            member.map_or_else(|| "an unknown member".to_owned(), |it| it.name.clone())
        };
        for (review, sign_off) in &rebuilt.sign_offs {
            let title = rebuilt.reviews.get(review).map_or("", |it| it.title.as_str());
            for signature in sign_off.all_signatures() {
                let signer = name_of(signature.by);
                match signature.status {
                    SignatureStatus::Holds => {
                        report.signatures = report.signatures.saturating_add(1);
                    }
                    SignatureStatus::Unchecked(_) => {
                        report.signatures_unchecked = report.signatures_unchecked.saturating_add(1);
                    }
                    SignatureStatus::Broken(member) => {
                        report.problems.push(VerifyProblem::BrokenSignature {
                            signer: signer.clone(),
                            review: title.to_owned(),
                            whose: name_of(member),
                        });
                    }
                }
                if !self.is_proof_valid(*review, signature) {
                    report.problems.push(VerifyProblem::Other(format!(
                        "the signature of {signer} under “{title}” carries a proof that does not fit it"
                    )));
                }
            }
        }
    }

    /// Returns whether the device of `signature` signed what it states.
    fn is_proof_valid(&self, review: ReviewId, signature: &Signature) -> bool {
        let Signature { device, state, note, proof, .. } = signature;
        let Ok(proof) = <[u8; 64]>::try_from(proof.as_slice()) else { return false };
        let claim = SignatureClaim::new(self.workspace, review, state, note);
        let statement = SignedStatement { author: *device, signature: proof };
        statement.is_valid_for(&claim.signed_bytes())
    }
}
