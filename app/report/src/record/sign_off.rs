//! Sign-off of the review: requests, signatures and their proofs.

use muster_base::{
    ids::{DeviceId, MemberId, ReviewId, RungId, WorkspaceId},
    time::Timestamp,
};
use muster_core::{
    result::sign_off::{self, SignOffRow, SignOffRowState},
    text::recording,
};
use muster_model::snapshot::signing::{SignOff, SignOffProgress, Signature, SignatureClaim};
use serde::Serialize;

use crate::ReportSource;

/// The sign-off of the review.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct SignOffFacts {
    /// Number of signatures, as a sentence.
    pub headline: String,
    /// Whether all requested signatures are there and match the current result.
    pub complete: bool,
    /// Whether a signature is for another result.
    pub changed: bool,
    pub people: Vec<ApprovalFacts>,
    /// Sentence about guests whose answers count, and the members who recorded them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) guest_note: Option<String>,
}

/// One member's part in the sign-off.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct ApprovalFacts {
    pub name: String,
    pub state: SignOffRowState,
    /// Description of the state.
    pub text: String,
    pub at: Option<Timestamp>,
    pub fingerprint: String,
    pub note: String,
    /// Data to check the signature without the workspace.
    pub proof: Option<SignatureProof>,
}

/// Signed data ([`SignatureClaim`]) with its hashes in hexadecimal, and the signature of the
/// device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct SignatureProof {
    pub workspace: WorkspaceId,
    pub review: ReviewId,
    /// Hash of everything that the result depends on.
    pub inputs: String,
    /// Hash of the result.
    pub result: String,
    /// Hash of the state of the documents (lanes and dossier) that was signed.
    pub pinned: String,
    pub tier: Option<RungId>,
    pub note: String,
    pub device: DeviceId,
    pub signature: String,
}

/// Collects requests to sign, signatures and their proofs.
pub(super) fn gather_signatures(source: ReportSource<'_>) -> SignOffFacts {
    let ReportSource { workspace, review, .. } = source;
    let name = |it: MemberId| source.name_of(it);
    let sign_off = workspace.sign_off(review.id);
    let progress = sign_off.map_or(SignOffProgress::None, SignOff::progress);
    let approval = |(index, row): (usize, SignOffRow)| {
        let signature = sign_off.and_then(|it| it.signatures.get(index));
        ApprovalFacts {
            name: row.name,
            state: row.state,
            text: row.text,
            at: signature.map(|it| it.at),
            fingerprint: row.fingerprint,
            note: row.note,
            proof: signature.map(|it| signature_proof(workspace.id, review.id, it)),
        }
    };
    SignOffFacts {
        headline: sign_off::describe_progress(sign_off),
        complete: progress == SignOffProgress::Signed,
        changed: progress == SignOffProgress::Differing,
        people: sign_off::sign_off_rows(workspace, review, &name)
            .into_iter()
            .enumerate()
            .map(approval)
            .collect(),
        guest_note: recording::list_guests(review, &name),
    }
}

fn signature_proof(workspace: WorkspaceId, review: ReviewId, it: &Signature) -> SignatureProof {
    let hex = |bytes: &[u8]| data_encoding::HEXLOWER.encode(bytes);
    let claim = SignatureClaim::new(workspace, review, &it.state, &it.note);
    SignatureProof {
        workspace,
        review,
        inputs: hex(&claim.inputs),
        result: hex(&claim.result),
        pinned: hex(&claim.pinned),
        tier: claim.tier,
        note: claim.note,
        device: it.device,
        signature: hex(&it.proof),
    }
}
