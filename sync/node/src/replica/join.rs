//! Admission of devices: their requests, and the answers of members.

mod introduction;
pub(super) mod recovery;
pub(super) mod replies;
pub(super) mod sitting;

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EnvelopeId},
    time::Timestamp,
};
use muster_model::{
    control::{
        ReviewState,
        fold::RejectReason,
        op::{ControlOp, Role},
    },
    rights::refusal::Refusal,
};
use serde::{Deserialize, Serialize};

use super::{
    Replica, RestorePreview, WriteError,
    write::{WriteResult, refuse_edit},
};
use crate::{
    format::{
        bundle::RequestFile,
        encoding::{byte_strings, decode_exact},
        join_request::JoinRequest,
        keys::parse_recipient,
        ticket,
    },
    store::StoreError,
};

/// A member's response to a [`JoinRequest`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum JoinAnswer {
    /// The device is a member's now, and can sync.
    Admitted {
        /// The first envelope of the workspace.
        genesis: Vec<u8>,
    },
    /// The request is in the list that waits for a facilitator.
    Waiting {
        /// Name of the facilitator who answers, if they have kept the reply that came with the
        /// request.
        keeper: Option<String>,
    },
    /// The request was refused, with the reason.
    Refused(String),
    /// The recovery code restores this workspace.
    Restorable(RestorePreview),
    /// The control history, which admits the sender of a request file. It replaces their made-up
    /// history in one step.
    History(#[serde(with = "byte_strings")] Vec<Vec<u8>>),
}

impl JoinAnswer {
    /// Encodes the response with postcard. The bytes aren't encrypted.
    pub fn to_bytes(&self) -> Vec<u8> {
        to_postcard(self)
    }

    /// Decodes a response; `None` if it is malformed.
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        decode_exact(bytes)
    }
}

impl Replica {
    /// Answers a join request, and admits the device or lists it for a decision.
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
            return refuse_edit("the device that was asked does not know this invitation");
        };
        // Only a new member needs a name. An invitation with `member` set is for a further device
        // of that member.
        if invite.member.is_none() {
            request.check_name()?;
        }
        self.check_ticket(request)?;
        // A repeated request of an admitted device succeeds, even though it has used up the
        // invitation.
        if control.devices.contains_key(&request.card.device) {
            return Ok(JoinAnswer::Admitted { genesis: self.genesis_record()? });
        }
        if let Some(end) = control.invitation_end(invite.id, now) {
            return refuse_edit(Refusal::InvitationEnded(end));
        }
        let is_new =
            control.is_new_request(invite.id, request.card.device).map_err(Refusal::from)?;
        if control.admits_unasked(self.identity.device_id(), invite.id, &request.name, now) {
            self.in_transaction(|it| it.admit_device(request, now))?;
            return Ok(JoinAnswer::Admitted { genesis: self.genesis_record()? });
        }
        if is_new {
            // Without a review, no answers are at stake.
            if !invite.is_open() && !self.has_running_review() {
                return if invite.revoked {
                    refuse_edit(RejectReason::InviteRevoked)
                } else {
                    refuse_edit("it was already used")
                };
            }
            self.list_request(request.clone(), now)?;
        }
        Ok(JoinAnswer::Waiting { keeper: None })
    }

    /// Writes a request to the control history, so that it can be decided on any device.
    fn list_request(&mut self, request: JoinRequest, now: Timestamp) -> Result<(), WriteError> {
        let JoinRequest { invite, card, name, proof, .. } = request;
        self.commit_op(ControlOp::Request { invite, card, name, proof }, now).map(drop)
    }

    pub(super) fn has_running_review(&self) -> bool {
        let mut reviews = self.control().reviews.values();
        reviews.any(|it| it.removed.is_none() && it.state != ReviewState::Closed)
    }

    /// Lists the devices again whose request or admission became void, and admits the waiting ones
    /// that need no decision. Returns whether anything was written.
    pub(super) fn write_due_admissions(&mut self, now: Timestamp) -> Result<bool, WriteError> {
        let me = self.identity.device_id();
        let before = self.state.views.operation_count();
        for request in self.void_requests() {
            if self.control().is_new_request(request.invite, request.card.device) == Ok(true)
                && self.check_ticket(&request).is_ok()
            {
                self.list_request(request, now)?;
            }
        }
        for (device, request) in self.control().requests.clone() {
            if request.card.recorder.is_none()
                && self.control().admits_unasked(me, request.invite, &request.name, now)
            {
                self.in_transaction(|it| it.admit_waiting(device, now))?;
            }
        }
        Ok(self.state.views.operation_count() != before)
    }

    /// Returns the requests in void operations, if the user is a facilitator.
    fn void_requests(&self) -> Vec<JoinRequest> {
        if self.my_role() < Some(Role::Facilitator) {
            return Vec::new();
        }
        let void = self.control().log.iter().filter(|it| it.reject_reason.is_some());
        void.filter_map(|it| self.state.join_requests.get(&it.op)).cloned().collect()
    }

    /// Returns whether the history has a request of the device with the network key `endpoint`.
    pub(crate) fn has_request_from(&self, endpoint: &[u8; 32]) -> bool {
        self.state.join_requests.values().any(|it| it.card.endpoint == *endpoint)
    }

    /// Returns the records of the control history and its keys, for [`Self::accept_admission`].
    pub fn control_records(&mut self) -> Result<Vec<Vec<u8>>, StoreError> {
        Ok(self.read_records(&self.control_envelopes(), usize::MAX)?.0)
    }

    /// Stores `records` if they admit this device, and returns whether they do.
    pub fn accept_admission(&mut self, records: &[Vec<u8>]) -> Result<bool, StoreError> {
        if Self::preview_admission(self.workspace, &self.identity, records)?.is_none() {
            return Ok(false);
        }
        self.accept_records(records)?;
        Ok(!self.is_joining())
    }

    /// Opens the join request in `file`. `None` if it is for no invitation that is known here.
    pub fn open_request_file(&self, file: &RequestFile) -> Option<JoinRequest> {
        file.open(self.control().invites.keys()).filter(|it| !it.is_preview)
    }

    /// Returns the name of the person who requests to join. A member with a further device already
    /// has a name here.
    pub fn requester_name(&self, request: &JoinRequest) -> String {
        let control = self.control();
        let invited = control.invites.get(&request.invite).and_then(|it| it.member);
        let member = control.devices.get(&request.card.device).copied().or(invited);
        let known = member.and_then(|it| control.members.get(&it));
        known.map_or(&request.name, |it| &it.name).clone()
    }

    /// Refuses a request without a valid proof for its ticket and name.
    fn check_ticket(&self, request: &JoinRequest) -> Result<(), WriteError> {
        if request.card.recorder.is_none()
            && ticket::verify_claim(&*self.crypto, self.workspace, &request.claim())
        {
            Ok(())
        } else {
            refuse_edit("the proof that you hold the invitation does not hold")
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
        let mut ids = self.admit_device(&request, now)?;
        ids.extend(self.count_late_reply(device, now)?);
        Ok(ids)
    }

    /// Writes the admission, and the keys for the new device.
    pub(super) fn admit_device(&mut self, request: &JoinRequest, now: Timestamp) -> WriteResult {
        let JoinRequest { invite, card, name, proof, .. } = request.clone();

        parse_recipient(&card.recipient).ok_or(Refusal::NoUsableKey)?;
        let mut ids = self.write_one(ControlOp::Admit { invite, card, name, proof }, now)?;
        if request.card.recorder.is_none() {
            ids.extend(self.renew_keys(now)?);
        }
        Ok(ids)
    }
}
