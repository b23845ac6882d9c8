//! The request with which a device asks to be admitted.

use muster_base::{
    encoding::to_postcard,
    ids::{InviteId, MemberId, WorkspaceId},
};
use muster_model::{
    control::{
        Claimant, JoinClaim,
        op::{ControlOp, DeviceCard},
    },
    rights::{
        checked_name,
        refusal::{NamedItem, Refusal},
    },
};
use serde::{Deserialize, Serialize};

use super::{
    encoding::decode_exact,
    keys::identity::{Identity, RecoverySecret, Signer},
    ticket::{self, ProofPurpose, Ticket},
};

/// Placeholder for the name in a request that gives none, such as a preview or a request for a
/// member's further device. It is refused as the name of a new member.
const NO_NAME: &str = "?";

/// Request of a device that has a ticket or the recovery code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinRequest {
    pub workspace: WorkspaceId,
    /// Invitation of the ticket, or the id of the recovery code.
    pub invite: InviteId,
    /// Public keys and name of the device that asks.
    pub card: DeviceCard,
    /// Name that the person gave.
    pub name: String,
    /// With the recovery code: the owner whose device this is.
    pub owner: Option<MemberId>,
    /// Proof of possession of the ticket and of the device's key.
    pub proof: Vec<u8>,
    /// With the recovery code: `true` if the device only asks which workspace it restores.
    pub is_preview: bool,
}

impl JoinRequest {
    /// Requests admission with `ticket` as `name`, with the device of `card`, for which `signer`
    /// signs.
    pub fn to_join(ticket: &Ticket, card: DeviceCard, name: &str, signer: &Signer) -> Self {
        let name = if name.trim().is_empty() { NO_NAME } else { name.trim() }.to_owned();
        let proof = ticket.prove_possession(&card, signer, ProofPurpose::Join(&name));
        let workspace = ticket.workspace;
        let invite = ticket.invite_id();
        Self { workspace, invite, card, name, owner: None, proof, is_preview: false }
    }

    /// Requests admission with the recovery code, as a device of `owner`.
    pub fn with_code(
        workspace: WorkspaceId,
        code: &RecoverySecret,
        owner: MemberId,
        card: DeviceCard,
        signer: &Signer,
    ) -> Self {
        let request =
            Self::signed_by_code(workspace, code, ProofPurpose::Recover(owner), card, signer);
        Self { owner: Some(owner), ..request }
    }

    /// Asks the device with the network key `host` which workspace the recovery code restores.
    ///
    /// The id of the workspace isn't known yet, so `host` takes its place. No other device accepts
    /// the request.
    pub fn for_restore_preview(host: [u8; 32], code: &RecoverySecret, identity: &Identity) -> Self {
        let workspace = WorkspaceId::from_bytes(host);
        let card = identity.device_card(NO_NAME);
        let request =
            Self::signed_by_code(workspace, code, ProofPurpose::Preview, card, identity.signer());
        Self { is_preview: true, ..request }
    }

    fn signed_by_code(
        workspace: WorkspaceId,
        code: &RecoverySecret,
        purpose: ProofPurpose<'_>,
        card: DeviceCard,
        signer: &Signer,
    ) -> Self {
        let code = code.identity();
        let proof = ticket::prove_with_key(workspace, code.signer(), &card, signer, purpose);
        let invite = InviteId::from_bytes(*code.device_id().as_bytes());
        Self {
            workspace,
            invite,
            card,
            name: NO_NAME.to_owned(),
            owner: None,
            proof,
            is_preview: false,
        }
    }

    /// Returns the request that `op` passes on or grants, unless it is for a guest.
    pub(crate) fn in_op(workspace: WorkspaceId, op: &ControlOp) -> Option<Self> {
        let (ControlOp::Request { invite, card, name, proof }
        | ControlOp::Admit { invite, card, name, proof }) = op
        else {
            return None;
        };
        card.recorder.is_none().then(|| Self {
            workspace,
            invite: *invite,
            card: card.clone(),
            name: name.clone(),
            owner: None,
            proof: proof.clone(),
            is_preview: false,
        })
    }

    /// Returns the statement that the request's proof signs.
    pub(crate) fn claim(&self) -> JoinClaim<'_> {
        let claimant = self.owner.map_or(Claimant::Invited(&self.name), Claimant::Owner);
        JoinClaim { invite: &self.invite, card: &self.card, claimant, proof: &self.proof }
    }

    /// Refuses a name that a new member can't have.
    pub(crate) fn check_name(&self) -> Result<(), Refusal> {
        let given_name = if self.name == NO_NAME { "" } else { &self.name };
        checked_name(given_name, NamedItem::Member)?;
        Ok(())
    }

    /// Encodes the request with postcard. The bytes aren't encrypted.
    pub fn to_bytes(&self) -> Vec<u8> {
        to_postcard(self)
    }

    /// Decodes a request; `None` if it is malformed.
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        decode_exact(bytes)
    }
}
