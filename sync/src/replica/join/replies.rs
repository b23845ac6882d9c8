//! *Replies*: the answers of a [sitting](super::sitting), on their way to a facilitator inside a request file.
//!
//! A reply is sealed for the facilitators' group key. The first facilitator to open it stores the sender's envelopes, and
//! adds the submission with its keys to the log, under the current group key. So every facilitator's device gets it, also a later
//! or a restored one. Once the sender is admitted, any of them delivers the submission to the control history.
//!
//! **Invariant:** the keys of a reply open nothing before its author is admitted.

use std::collections::BTreeSet;

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EnvelopeId, InviteId, MemberId, WorkspaceId},
    time::Timestamp,
};
use muster_model::{
    control::{
        Claimant, JoinClaim, ReviewState,
        op::{ControlOp, DeviceCard, ReplyClaim, Role},
    },
    rights::refusal::Refusal,
};
use serde::{Deserialize, Serialize};

use crate::{
    format::{
        bundle::{self, BundleContent, BundleError, BundleLock, RequestFile},
        crypto_provider::{CryptoProvider, SystemCrypto},
        encoding::{byte_strings, decode_exact},
        envelope::{EnvelopeKind, NO_PREV, SealedEnvelope},
        index::DevicePrefix,
        join_request::JoinRequest,
        keys::{
            ContentKey, KEYS_STREAM, Personal,
            identity::{SignedStatement, Signer},
        },
        ticket::{self, ProofPurpose},
    },
    replica::{Audience, Replica, TransferError, WriteError},
    store::StoreError,
};

/// Most replies of one device that are kept before its admission.
const MAX_KEPT: usize = 100;
/// Most heads in a reply. The lane of one device has one.
const MAX_HEADS: usize = 16;
/// Largest reply without its attached files, in bytes.
const MAX_REPLY: usize = 8 << 20;

/// The answers of an invited person, with their keys.
#[derive(Clone, Serialize, Deserialize)]
pub struct Reply {
    pub(in crate::replica) invite: InviteId,
    pub(in crate::replica) card: DeviceCard,
    pub(crate) claim: ReplyClaim,
    pub(in crate::replica) proof: Vec<u8>,
    pub(in crate::replica) lane_key: [u8; 32],
    pub(in crate::replica) text_key: [u8; 32],
    /// The whole log of the device, in its order.
    #[serde(with = "byte_strings")]
    pub(in crate::replica) records: Vec<Vec<u8>>,
}

impl std::fmt::Debug for Reply {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Reply").field("claim", &self.claim).finish_non_exhaustive()
    }
}

/// A verified reply, with its attached files in their stored format.
#[derive(Debug)]
pub struct OpenedReply {
    pub reply: Reply,
    pub files: Vec<Vec<u8>>,
}

impl OpenedReply {
    pub(crate) fn sender(&self) -> DeviceId {
        self.reply.card.device
    }
}

fn signed_bytes(workspace: WorkspaceId, content: &[u8]) -> Vec<u8> {
    [b"muster reply file v1".as_slice(), workspace.as_bytes(), content].concat()
}

impl Reply {
    /// Returns a signature, followed by the reply.
    pub(in crate::replica) fn sign(&self, workspace: WorkspaceId, signer: &Signer) -> Vec<u8> {
        let content = to_postcard(self);
        let statement = SignedStatement::sign(signer, &signed_bytes(workspace, &content));
        [statement.signature.as_slice(), &content].concat()
    }

    /// Reads a reply; `None` unless it is complete, and one device with the ticket has signed all of it.
    pub fn parse(workspace: WorkspaceId, bytes: &[u8]) -> Option<Self> {
        let (signature, content) =
            bytes.split_first_chunk().filter(|_| bytes.len() <= MAX_REPLY)?;
        let reply: Self = decode_exact(content)?;
        let Self { card, claim, .. } = &reply;
        let mut length = 0;
        let mut last = NO_PREV;
        for record in &reply.records {
            let envelope = SealedEnvelope::parse(record).ok()?.verify(workspace).ok()?;
            let header = envelope.header();
            let is_answer = matches!(header.kind, EnvelopeKind::Lane | EnvelopeKind::FreeText);
            if header.author != card.device
                || header.prev != last
                || !is_answer
                || envelope.is_bare()
            {
                return None;
            }
            length = header.seq;
            last = envelope.id();
        }
        let statement = SignedStatement { author: card.device, signature: *signature };
        let is_valid = length == claim.length
            && statement.is_valid_for(&signed_bytes(workspace, content))
            && reply.is_proven(&SystemCrypto, workspace);
        is_valid.then_some(reply)
    }

    /// Reads the payload of an [`EnvelopeKind::Reply`].
    pub(in crate::replica) fn parse_kept(
        crypto: &dyn CryptoProvider,
        workspace: WorkspaceId,
        payload: &[u8],
    ) -> Option<Self> {
        decode_exact(payload).filter(|it: &Self| it.is_proven(crypto, workspace))
    }

    fn is_proven(&self, crypto: &dyn CryptoProvider, workspace: WorkspaceId) -> bool {
        let Self { invite, card, claim, proof, .. } = self;
        let claimed = JoinClaim { invite, card, claimant: Claimant::Respondent(claim), proof };
        claim.heads.len() <= MAX_HEADS
            && ContentKey::from_bytes(self.lane_key).id() == claim.key
            && ticket::verify_claim(crypto, workspace, &claimed)
    }

    pub(in crate::replica) fn to_op(&self) -> ControlOp {
        ControlOp::DeliverReply {
            invite: self.invite,
            card: self.card.clone(),
            claim: self.claim.clone(),
            proof: self.proof.clone(),
        }
    }
}

impl Replica {
    /// Returns the records that this device wrote, in the order of its log.
    pub(super) fn own_records(&mut self) -> Result<Vec<Vec<u8>>, StoreError> {
        let ids: Vec<EnvelopeId> =
            self.state.index.ids_of(DevicePrefix::of_device(&self.identity.device_id())).collect();
        Ok(self.read_records(&ids, usize::MAX)?.0)
    }

    /// Returns the request file of the sitting, without a reply.
    pub fn pack_request(&self) -> Result<RequestFile, TransferError> {
        let sitting = self.state.sitting.as_ref().ok_or(Refusal::MemberAlready)?;
        Ok(RequestFile::seal(&sitting.request, self.crypto.random_bytes()?))
    }

    /// Returns the request file of the sitting. After a submission it has the reply, with the attached `files`.
    pub fn pack_reply(
        &mut self,
        files: &[Vec<u8>],
        now: Timestamp,
    ) -> Result<Vec<u8>, TransferError> {
        let mut sitting = self.state.sitting.clone().ok_or(Refusal::MemberAlready)?;
        let mut file = self.pack_request()?;
        let submitted = sitting.submissions.pop().zip(sitting.questionnaire);
        let Some((claim, asked)) = submitted.filter(|_| self.is_provisional()) else {
            return Ok(file.encode());
        };
        let JoinRequest { invite, card, .. } = sitting.request;
        let reply = Reply {
            records: self.own_records()?,
            proof: sitting.ticket.prove_possession(
                &card,
                self.identity.signer(),
                ProofPurpose::Reply(&claim),
            ),
            lane_key: *self.identity.reply_lane_key(claim.review).as_bytes(),
            text_key: *self
                .identity
                .reply_text_key(claim.review, self.state.reply_generation)
                .as_bytes(),
            invite,
            card,
            claim,
        };
        let signed = reply.sign(self.workspace, self.identity.signer());
        if signed.len() > MAX_REPLY {
            return Err(BundleError::TooLarge.into());
        }
        let lock = BundleLock::GroupKey(asked.group_key, &asked.group_recipient);
        let content = BundleContent { records: &[signed], files, receipt: None };
        file.reply = Some(bundle::pack_bundle(self.workspace, now, &lock, content, &[])?);
        Ok(file.encode())
    }

    /// Opens the reply in `file`, which holds `request`; `None` if it has none that this device may read.
    ///
    /// # Errors
    ///
    /// [`BundleError::Damaged`] if it is altered or forged, or belongs to another request.
    pub fn open_reply(
        &self,
        file: &RequestFile,
        request: &JoinRequest,
    ) -> Result<Option<OpenedReply>, BundleError> {
        let opened = match file.reply.as_ref().map(|it| self.open_bundle(it, None)) {
            Some(Ok(opened)) if self.my_role() >= Some(Role::Facilitator) => opened,
            None | Some(Ok(_) | Err(BundleError::NotForUs)) => return Ok(None),
            Some(Err(_)) => return Err(BundleError::Damaged),
        };
        match opened.records.first().and_then(|it| Reply::parse(self.workspace, it)) {
            Some(reply)
                if reply.invite == request.invite
                    && reply.card == request.card
                    && self.control().invites.contains_key(&reply.invite) =>
            {
                Ok(Some(OpenedReply { reply, files: opened.files }))
            }
            Some(_) | None => Err(BundleError::Damaged),
        }
    }

    fn is_settled(&self, reply: &Reply) -> bool {
        self.control().is_reply_settled(reply.invite, reply.card.device, &reply.claim)
    }

    /// Returns whether the log has this reply of `device` or a later one, or doesn't need it.
    pub(crate) fn has_reply(&self, invite: InviteId, device: DeviceId, claim: &ReplyClaim) -> bool {
        self.control().is_reply_settled(invite, device, claim)
            || self.has_records_of(device, claim)
                && self.replies_of(device).any(|it| it.claim.length >= claim.length)
    }

    /// Returns the devices that ask to join, and whose reply is in the log.
    pub(crate) fn waiting_replies(&self) -> Vec<DeviceId> {
        let waiting = self.control().requests.keys().copied();
        waiting.filter(|it| self.replies_of(*it).next().is_some()).collect()
    }

    fn replies_of(&self, device: DeviceId) -> impl Iterator<Item = &Reply> {
        self.state.replies.iter().filter(move |it| it.card.device == device)
    }

    fn has_records_of(&self, device: DeviceId, claim: &ReplyClaim) -> bool {
        self.state.device_logs.log_head(device).seq >= claim.length
    }

    /// Adds the reply of a waiting or admitted device to the log, from which [`Self::write_due_operations`] delivers it.
    /// Returns whether it is there, and still to be delivered.
    pub fn keep_reply(&mut self, opened: &OpenedReply, now: Timestamp) -> Result<bool, WriteError> {
        let reply = &opened.reply;
        let device = opened.reply.card.device;
        if self.is_settled(reply) || !self.may_keep(reply, now) {
            return Ok(false);
        }
        if self.accept_records(&reply.records)?.iter().any(Result::is_err) {
            return Ok(false);
        }
        if !self.has_reply(reply.invite, device, &reply.claim) {
            let payload = to_postcard(&Reply { records: Vec::new(), ..reply.clone() });
            self.in_transaction(|it| {
                let key = it.sealing_key(Audience::Facilitators, now)?;
                it.write_envelope(EnvelopeKind::Reply, KEYS_STREAM, &key, &payload)
            })?;
        }
        Ok(true)
    }

    /// Returns whether the sender is admitted, or waits and has written as the invited person. Those who wait may fill half
    /// the quota of unknown devices.
    fn may_keep(&self, reply: &Reply, now: Timestamp) -> bool {
        let control = self.control();
        let device = reply.card.device;
        let Some(request) = control.requests.get(&device) else {
            return control.devices.contains_key(&device);
        };
        let known = control.invites.get(&request.invite).and_then(|it| it.member);
        let mut quota = self.state.quota.for_batch(|it| self.is_known(it));
        quota.max_unknown /= 2;
        reply.claim.member == known.unwrap_or_else(|| MemberId::of_first_device(device))
            && control.invitation_end(reply.invite, now).is_none()
            && self.replies_of(device).count() < MAX_KEPT
            && quota.count_record(None, reply.records.iter().map(Vec::len).sum())
    }

    /// Delivers the latest reply of each admitted device, unless it is settled. Returns whether anything was written.
    pub(in crate::replica) fn deliver_replies(
        &mut self,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        let mut due: Vec<Reply> =
            self.state.replies.iter().filter(|it| self.can_deliver(it)).cloned().collect();
        due.sort_by_key(|it| (it.card.device, std::cmp::Reverse(it.claim.length)));
        due.dedup_by_key(|it| it.card.device);
        for reply in &due {
            self.in_transaction(|it| it.deliver_reply(reply, now))?;
        }
        Ok(!due.is_empty())
    }

    fn can_deliver(&self, reply: &Reply) -> bool {
        let control = self.control();
        self.my_role() >= Some(Role::Facilitator)
            && control.role_of(&reply.card.device) >= Some(Role::Respondent)
            && control.review(reply.claim.review).is_some_and(|it| it.state != ReviewState::Closed)
            && !self.is_settled(reply)
            && self.has_records_of(reply.card.device, &reply.claim)
    }

    /// Delivers and counts the reply of `device`, which the user has just accepted, if collecting has ended.
    pub(super) fn count_late_reply(
        &mut self,
        device: DeviceId,
        now: Timestamp,
    ) -> Result<Vec<EnvelopeId>, WriteError> {
        let late = self.replies_of(device).filter(|reply| {
            self.can_deliver(reply)
                && self
                    .control()
                    .review(reply.claim.review)
                    .is_some_and(|it| it.state == ReviewState::Revealed)
        });
        let Some(reply) = late.max_by_key(|it| it.claim.length).cloned() else {
            return Ok(Vec::new());
        };
        self.deliver_reply(&reply, now)?;
        self.count_submission(reply.claim.review, reply.claim.member, now)
    }

    fn deliver_reply(&mut self, reply: &Reply, now: Timestamp) -> Result<(), WriteError> {
        let review = reply.claim.review;
        let member = reply.claim.member;
        self.write_op(reply.to_op(), now)?;
        self.announce_key(review, member, &ContentKey::from_bytes(reply.lane_key), now)?;
        // The text of an earlier reply may count. Otherwise it has to be read, so that its files are erased with it.
        let kept = self.replies_of(reply.card.device).filter(|it| it.claim.review == review);
        for key in kept.map(|it| it.text_key).collect::<BTreeSet<_>>() {
            self.share_personal_key(Personal::Notes(member), &ContentKey::from_bytes(key), now)?;
        }
        Ok(())
    }
}
