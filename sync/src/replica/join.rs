//! Admission of devices: their requests, and the answers of members.

use muster_model::{
    control::{
        Claimant, JoinClaim,
        fold::RejectReason,
        op::{ControlOp, DeviceCard},
    },
    ids::{DeviceId, EnvelopeId, InviteId, MemberId, WorkspaceId},
    names::{checked_name, is_same_name},
    refusal::{NamedItem, Refusal},
    time::Timestamp,
    workspace::{Invite, ReviewState},
};
use serde::{Deserialize, Serialize};

use super::{
    Replica, RestorePreview, WriteError,
    write::{WriteResult, refuse_edit},
};
use crate::{
    bundle::RequestFile,
    encoding::decode_exact,
    identity::{Identity, RecoverySecret, Signer},
    node::command::InvitePreview,
    ticket::{self, ProofPurpose, Ticket},
};

/// Placeholder for the name in a request that gives none, such as a preview or a request for a member's further device.
/// It is refused as the name of a new member.
const NO_NAME: &str = "?";

/// Reason in the refusal by a device that the invitation hasn't reached yet. It says nothing about the ticket.
pub const UNKNOWN_INVITATION: &str = "the device that was asked does not know this invitation";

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
    /// `true` if only a preview is requested, and the device isn't to be admitted.
    pub is_preview: bool,
}

impl JoinRequest {
    /// Requests admission with `ticket` as `name`, with the device of `card`, for which `signer` signs.
    pub fn to_join(ticket: &Ticket, card: DeviceCard, name: &str, signer: &Signer) -> Self {
        let name = if name.trim().is_empty() { NO_NAME } else { name.trim() }.to_owned();
        let proof = ticket.prove_possession(&card, signer, ProofPurpose::Join(&name));
        let (workspace, invite) = (ticket.workspace, ticket.invite_id());
        Self { workspace, invite, card, name, owner: None, proof, is_preview: false }
    }

    /// Requests a preview of `ticket`. The signature can't be used to join.
    pub fn for_preview(ticket: &Ticket, card: DeviceCard, signer: &Signer) -> Self {
        let proof = ticket.prove_possession(&card, signer, ProofPurpose::Preview);
        let (workspace, invite) = (ticket.workspace, ticket.invite_id());
        Self {
            workspace,
            invite,
            card,
            name: NO_NAME.to_owned(),
            owner: None,
            proof,
            is_preview: true,
        }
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
    /// The id of the workspace isn't known yet, so `host` takes its place. No other device accepts the request.
    pub fn for_restore_preview(host: [u8; 32], code: &RecoverySecret, identity: &Identity) -> Self {
        let (workspace, card) = (WorkspaceId::from_bytes(host), identity.device_card(NO_NAME));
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

    /// Returns the statement that the request's proof signs.
    pub(super) fn claim(&self) -> JoinClaim<'_> {
        let claimant = self.owner.map_or(Claimant::Invited(&self.name), Claimant::Owner);
        JoinClaim { invite: &self.invite, card: &self.card, claimant, proof: &self.proof }
    }

    /// Refuses a name that a new member can't have.
    pub(crate) fn check_name(&self) -> Result<(), WriteError> {
        let given_name = if self.name == NO_NAME { "" } else { &self.name };
        checked_name(given_name, NamedItem::Member)?;
        Ok(())
    }

    /// Encodes the request with postcard. The bytes aren't encrypted.
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_stdvec(self).unwrap_or_default()
    }

    /// Decodes a request; `None` if it is malformed.
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        decode_exact(bytes)
    }
}

/// A member's response to a [`JoinRequest`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum JoinAnswer {
    /// Description of the invitation, in reply to a request for a preview.
    Preview(InvitePreview),
    /// The device is a member's now, and can sync.
    Admitted {
        /// The first envelope of the workspace.
        genesis: Vec<u8>,
    },
    /// An owner has to decide.
    Waiting {
        /// Verification words, which the joiner and the owner compare.
        words: String,
        /// The first envelope of the workspace.
        genesis: Vec<u8>,
    },
    /// The request was refused, with the reason.
    Refused(String),
    /// The recovery code restores this workspace.
    Restorable(RestorePreview),
}

impl JoinAnswer {
    /// Encodes the response with postcard. The bytes aren't encrypted.
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_stdvec(self).unwrap_or_default()
    }

    /// Decodes a response; `None` if it is malformed.
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        decode_exact(bytes)
    }
}

impl Replica {
    /// Answers a join request, and admits the device if its ticket allows that. A request that arrives after its
    /// invitation has expired waits for a decision, because it may have been written in time.
    ///
    /// The caller turns an error into [`JoinAnswer::Refused`].
    pub fn answer_join_request(
        &mut self,
        request: &JoinRequest,
        now: Timestamp,
    ) -> Result<JoinAnswer, WriteError> {
        // Another process on this data directory may have admitted the device a moment ago.
        self.refresh()?;
        if request.is_preview
            && *request.workspace.as_bytes() == self.identity.device_card("").endpoint
        {
            return self.answer_restore_preview(request);
        }
        if request.workspace != self.workspace {
            return refuse_edit("it is for another organisation");
        }
        let control = self.control();
        if self.me().is_none() || self.is_provisional() {
            return refuse_edit("the device that was asked is not a member itself yet");
        }
        if let Some(owner) = request.owner {
            self.admit_with_code(request, owner, now)?;
            return Ok(JoinAnswer::Admitted { genesis: self.genesis_record()? });
        }
        let Some(invite) = control.invites.get(&request.invite).cloned() else {
            return refuse_edit(UNKNOWN_INVITATION);
        };
        // Only a new member needs a name. An invitation with `member` set is for a further device of that member.
        if invite.member.is_none() && !request.is_preview {
            request.check_name()?;
        }
        self.check_ticket(request)?;
        // A repeated request of an admitted device succeeds, even though it has used up the invitation.
        if control.devices.contains_key(&request.card.device) {
            return Ok(JoinAnswer::Admitted { genesis: self.genesis_record()? });
        }
        // While answers can still count, a second use waits for a decision, which also tells the inviter of it.
        let is_running = control
            .reviews
            .values()
            .any(|it| it.state != ReviewState::Closed && it.removed.is_none());
        if !is_running || !control.allows_second_use(&invite) {
            check_available(&invite)?;
        }
        if request.is_preview {
            if now >= invite.expires && !control.requests.contains_key(&request.card.device) {
                return refuse_edit(format!("it expired on {}", invite.expires));
            }
            return Ok(JoinAnswer::Preview(self.invite_preview(&invite, &request.card, now)));
        }
        let genesis = self.genesis_record()?;
        // A namesake may be that member on a new laptop, who would then count twice.
        let is_namesake = invite.member.is_none()
            && self
                .control()
                .members
                .values()
                .any(|it| it.removed.is_none() && is_same_name(&it.name, &request.name));
        if self.admits_immediately(&invite, now) && !is_namesake {
            self.in_transaction(|it| it.admit_device(request, now))?;
            return Ok(JoinAnswer::Admitted { genesis });
        }
        // The request is written to the control history once, so that it can be approved on any device.
        if !self.control().requests.contains_key(&request.card.device) {
            let JoinRequest { invite, card, name, proof, .. } = request.clone();
            self.commit_op(ControlOp::Request { invite, card, name, proof }, now)?;
        }
        let words = ticket::verification_words(self.workspace, &request.card.device);
        Ok(JoinAnswer::Waiting { words, genesis })
    }

    /// Opens the join request in `file`. `None` if it is for no invitation that is known here.
    pub fn open_request_file(&self, file: &RequestFile) -> Option<JoinRequest> {
        file.open(self.control().invites.keys())
    }

    /// Returns the name of the person who requests to join. A member with a further device already has a name here.
    pub fn requester_name(&self, request: &JoinRequest) -> String {
        let control = self.control();
        let invited = control.invites.get(&request.invite).and_then(|it| it.member);
        let member = control.devices.get(&request.card.device).copied().or(invited);
        let known = member.and_then(|it| control.members.get(&it));
        known.map_or(&request.name, |it| &it.name).clone()
    }

    /// Refuses a request without a valid proof for its ticket and name.
    fn check_ticket(&self, request: &JoinRequest) -> Result<(), WriteError> {
        let verify = if request.is_preview { ticket::verify_preview } else { ticket::verify_claim };
        if verify(&*self.crypto, self.workspace, &request.claim()) {
            Ok(())
        } else {
            refuse_edit("the proof that you hold the invitation does not hold")
        }
    }

    /// Returns whether a device is admitted without a decision by an owner: the invitation allows it, or the user
    /// made it for a device of their own, and it hasn't expired. A person who was invited twice gets one such admission.
    fn admits_immediately(&self, invite: &Invite, now: Timestamp) -> bool {
        let is_own_device = invite.member == Some(invite.by) && invite.member == self.me();
        let is_second_use =
            self.control().invites.values().any(|it| it.uses_left == 0 && it.repeats(invite));
        now < invite.expires
            && invite.uses_left > 0
            && (invite.auto_admit && !is_second_use || is_own_device)
    }

    fn invite_preview(&self, invite: &Invite, card: &DeviceCard, now: Timestamp) -> InvitePreview {
        let control = self.control();
        InvitePreview {
            workspace: control.name.clone(),
            inviter: control.members.get(&invite.by).map(|it| it.name.clone()).unwrap_or_default(),
            role: invite.role,
            dimensions: self.state.views.node_titles(&invite.dimensions),
            auto_admit: self.admits_immediately(invite, now),
            words: ticket::verification_words(self.workspace, &card.device),
        }
    }

    /// Returns the record of the workspace's first envelope, whose id is the workspace's id.
    fn genesis_record(&mut self) -> Result<Vec<u8>, WriteError> {
        let id = EnvelopeId::from_bytes(*self.workspace.as_bytes());
        let record = self.store.read_record(id)?;
        record.map_or_else(|| refuse_edit("the first envelope of the organisation is not here"), Ok)
    }

    /// Admits a device whose request was waiting for approval.
    pub(super) fn admit_waiting(&mut self, device: DeviceId, now: Timestamp) -> WriteResult {
        let pending = self.control().requests.get(&device).cloned().ok_or(Refusal::NotWaiting)?;
        let request = JoinRequest {
            workspace: self.workspace,
            invite: pending.invite,
            card: pending.card,
            name: pending.name,
            owner: None,
            proof: pending.proof,
            is_preview: false,
        };
        self.admit_device(&request, now)
    }

    /// Admits a waiting device as a further one of `member`.
    pub(super) fn admit_waiting_as(
        &mut self,
        device: DeviceId,
        member: MemberId,
        now: Timestamp,
    ) -> WriteResult {
        let card = self.control().requests.get(&device).ok_or(Refusal::NotWaiting)?.card.clone();
        Ok(vec![self.write_op(ControlOp::AdmitAs { device, member }, now)?, self.send_keys(&card)?])
    }

    /// Writes the admission, and every key of the control history for the new device.
    pub(super) fn admit_device(&mut self, request: &JoinRequest, now: Timestamp) -> WriteResult {
        let JoinRequest { invite, card, name, proof, .. } = request.clone();
        // The fold can't be relied on to refuse this: it accepts admissions by members who may not have known that the
        // invitation was revoked or used up.
        let control = self.control();
        if let Some(invite) = control.invites.get(&invite)
            && !(control.requests.contains_key(&card.device) && control.allows_second_use(invite))
        {
            check_available(invite)?;
        }
        let admitted = self.write_op(ControlOp::Admit { invite, card, name, proof }, now)?;
        let keys = self.send_keys(&request.card)?;
        Ok(vec![admitted, keys])
    }
}

/// Refuses an invitation that was revoked or is used up.
pub(super) fn check_available(invite: &Invite) -> Result<(), WriteError> {
    if invite.revoked {
        return refuse_edit(RejectReason::InviteRevoked);
    }
    if invite.uses_left == 0 {
        return refuse_edit("it was already used");
    }
    Ok(())
}
