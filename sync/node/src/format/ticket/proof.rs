//! Proof that a joining device has a ticket, and that its user chose the name that others will see.
//!
//! It consists of two signatures, by the ticket's key and by the device's. A proof with the
//! recovery code is made likewise.
//!
//! The id of an invitation is the public key of its ticket, just as the id of a device is its
//! public key. Therefore the functions that sign and verify for devices serve for tickets too.

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, InviteId, MemberId, WorkspaceId},
};
use muster_model::control::{
    Claimant, JoinClaim,
    op::{DeviceCard, ReplyClaim},
};

use crate::format::{crypto_provider::CryptoProvider, keys::identity::Signer};

/// Purpose of a proof. Each is signed in a context of its own, so that no proof can be used for
/// another purpose.
#[derive(Debug, Clone, Copy)]
pub enum ProofPurpose<'a> {
    /// Joining with a ticket, under this name.
    Join(&'a str),
    /// Joining with the recovery code, as this owner.
    Recover(MemberId),
    /// Asking which workspace a recovery code restores.
    Preview,
    /// Submitting answers before the admission.
    Reply(&'a ReplyClaim),
}

/// Proves possession of the ticket or recovery code whose key is `code_key`, by the device of
/// `card`.
pub fn prove_with_key(
    workspace: WorkspaceId,
    code_key: &Signer,
    card: &DeviceCard,
    device_key: &Signer,
    purpose: ProofPurpose<'_>,
) -> Vec<u8> {
    let invite = InviteId::from_bytes(*code_key.device_id().as_bytes());
    let digest = proof_digest(workspace, &invite, card, purpose);
    [code_key.sign_digest(&digest), device_key.sign_digest(&digest)].concat()
}

/// Returns whether the holder of the ticket or recovery code and the device signed the claim.
pub fn verify_claim(
    crypto: &dyn CryptoProvider,
    workspace: WorkspaceId,
    claim: &JoinClaim<'_>,
) -> bool {
    let purpose = match claim.claimant {
        Claimant::Invited(name) => ProofPurpose::Join(name),
        Claimant::Owner(owner) => ProofPurpose::Recover(owner),
        Claimant::Respondent(reply) => ProofPurpose::Reply(reply),
    };
    verify_proof(crypto, workspace, claim, purpose)
}

/// Returns whether the holder of the code and the device requested a preview, which signs no name.
pub fn verify_preview(
    crypto: &dyn CryptoProvider,
    workspace: WorkspaceId,
    claim: &JoinClaim<'_>,
) -> bool {
    verify_proof(crypto, workspace, claim, ProofPurpose::Preview)
}

fn verify_proof(
    crypto: &dyn CryptoProvider,
    workspace: WorkspaceId,
    claim: &JoinClaim<'_>,
    purpose: ProofPurpose<'_>,
) -> bool {
    let Some((by_code, rest)) = claim.proof.split_first_chunk::<64>() else { return false };
    let Ok(by_device) = <&[u8; 64]>::try_from(rest) else { return false };
    let digest = proof_digest(workspace, claim.invite, claim.card, purpose);
    let code_key = DeviceId::from_bytes(*claim.invite.as_bytes());
    crypto.verify_signature(&code_key, &digest, by_code)
        && crypto.verify_signature(&claim.card.device, &digest, by_device)
}

/// Returns the digest that both signatures cover.
fn proof_digest(
    workspace: WorkspaceId,
    invite: &InviteId,
    card: &DeviceCard,
    purpose: ProofPurpose<'_>,
) -> [u8; 32] {
    let (context, claimant) = match &purpose {
        ProofPurpose::Join(name) => ("muster join v1", Some(name.as_bytes().to_vec())),
        ProofPurpose::Recover(owner) => ("muster recover v1", Some(owner.as_bytes().to_vec())),
        ProofPurpose::Preview => ("muster look v1", None),
        ProofPurpose::Reply(claim) => ("muster reply v1", Some(to_postcard(claim))),
    };
    let DeviceCard { device, recipient, endpoint, name, recorder } = card;
    let mut hasher = blake3::Hasher::new_derive_key(context);
    hasher.update(workspace.as_bytes()).update(invite.as_bytes());
    hasher.update(device.as_bytes()).update(endpoint);
    for text in [recipient, name] {
        hasher.update(blake3::hash(text.as_bytes()).as_bytes());
    }
    if let Some(recorder) = recorder {
        hasher.update(recorder.as_bytes());
    }
    if let Some(claimant) = claimant {
        hasher.update(blake3::hash(&claimant).as_bytes());
    }
    *hasher.finalize().as_bytes()
}
