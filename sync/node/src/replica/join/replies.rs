//! *Replies*: answers that an invited person sends before their device is admitted.
//!
//! An invitation can carry the questions, so the invitee can answer at once. The time until the
//! admission is called a [sitting](super::sitting). In it, the device writes ordinary envelopes,
//! but can't add a submission to the control history. A facilitator does that for it:
//!
//! 1. **Pack.** The device signs a [`Reply`] with its envelopes, their two keys and a *claim*: the
//!    submission that it would have written. It encrypts the reply for the facilitators' group key,
//!    and puts it into the *request file*, with which it asks to join.
//! 2. **Open.** A facilitator's device decrypts and verifies the reply.
//! 3. **Keep.** That device stores the sender's envelopes, and adds the rest of the reply to the
//!    log, under the current group key. So every facilitator's device gets it, also a later or a
//!    restored one.
//! 4. **Deliver.** Once the sender is admitted, any of these devices writes the claim to the
//!    control history as a `DeliverReply`, and shares the two keys with their readers.
//!
//! A device may reply several times. Each reply has the device's whole log, so the longest is the
//! latest. A reply is *settled* when there is nothing left to do: it or a later submission is in
//! the control history, or it can never count.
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
    /// The sender's device, with its public keys.
    pub(in crate::replica) card: DeviceCard,
    /// The submission that a facilitator is asked to deliver.
    pub(crate) claim: ReplyClaim,
    /// Signatures over `card` and `claim`, by the invitation's key and by the device. They let all
    /// members verify that the facilitator has changed nothing.
    pub(in crate::replica) proof: Vec<u8>,
    /// The key of the levels.
    pub(in crate::replica) lane_key: [u8; 32],
    /// The key of the notes and other free text.
    pub(in crate::replica) text_key: [u8; 32],
    /// The whole log of the device, in its order. Empty in a kept reply, whose envelopes are
    /// stored separately.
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

    /// Reads the output of `sign`. Returns `None` unless the reply is complete, and one
    /// device that holds the invitation has signed all of it.
    pub fn parse(workspace: WorkspaceId, bytes: &[u8]) -> Option<Self> {
        if bytes.len() > MAX_REPLY {
            return None;
        }
        let (signature, content) = bytes.split_first_chunk()?;
        let reply: Self = decode_exact(content)?;
        let statement = SignedStatement { author: reply.card.device, signature: *signature };
        let is_valid = reply.has_complete_log(workspace)
            && statement.is_valid_for(&signed_bytes(workspace, content))
            && reply.has_valid_claim(&SystemCrypto, workspace);
        is_valid.then_some(reply)
    }

    /// Returns whether `records` is the sender's log, from its start to the length in the claim.
    fn has_complete_log(&self, workspace: WorkspaceId) -> bool {
        let mut length = 0;
        let mut previous = NO_PREV;
        for record in &self.records {
            let Ok(sealed) = SealedEnvelope::parse(record) else { return false };
            let Ok(envelope) = sealed.verify(workspace) else { return false };
            let header = envelope.header();
            let continues_log = header.author == self.card.device && header.prev == previous;
            // Before its admission, a device writes nothing but levels and free text.
            let is_answer = matches!(header.kind, EnvelopeKind::Lane | EnvelopeKind::FreeText);
            // A bare envelope has a valid signature, but lacks its content.
            if !continues_log || !is_answer || envelope.is_bare() {
                return false;
            }
            length = header.seq;
            previous = envelope.id();
        }
        length == self.claim.length
    }

    /// Reads a kept reply: the payload of an [`EnvelopeKind::Reply`].
    pub(in crate::replica) fn parse_kept(
        crypto: &dyn CryptoProvider,
        workspace: WorkspaceId,
        payload: &[u8],
    ) -> Option<Self> {
        let reply: Self = decode_exact(payload)?;
        reply.has_valid_claim(crypto, workspace).then_some(reply)
    }

    /// Returns whether the holder of the invitation signed the claim, and `lane_key` is the key
    /// that it names.
    fn has_valid_claim(&self, crypto: &dyn CryptoProvider, workspace: WorkspaceId) -> bool {
        let Self { invite, card, claim, proof, .. } = self;
        let claimed = JoinClaim { invite, card, claimant: Claimant::Respondent(claim), proof };
        claim.heads.len() <= MAX_HEADS
            && ContentKey::from_bytes(self.lane_key).id() == claim.key
            && ticket::verify_claim(crypto, workspace, &claimed)
    }

    /// Returns the operation that delivers this reply.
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

    /// Returns the request file of the sitting. After a submission it has the reply, with the
    /// attached `files`.
    pub fn pack_reply(
        &mut self,
        files: &[Vec<u8>],
        now: Timestamp,
    ) -> Result<Vec<u8>, TransferError> {
        let mut sitting = self.state.sitting.clone().ok_or(Refusal::MemberAlready)?;
        let mut file = self.pack_request()?;
        // A device that has the real control history sends no more replies.
        if !self.is_provisional() {
            return Ok(file.encode());
        }
        let (Some(claim), Some(questionnaire)) = (sitting.submissions.pop(), sitting.questionnaire)
        else {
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
        let lock = BundleLock::GroupKey(questionnaire.group_key, &questionnaire.group_recipient);
        let content = BundleContent { records: &[signed], files, receipt: None };
        file.reply = Some(bundle::pack_bundle(self.workspace, now, &lock, content, &[])?);
        Ok(file.encode())
    }

    /// Opens the reply in `file`, which holds `request`; `None` if it has none that this device may
    /// read.
    ///
    /// # Errors
    ///
    /// [`BundleError::Damaged`] if it is altered or forged, or belongs to another request.
    pub fn open_reply(
        &self,
        file: &RequestFile,
        request: &JoinRequest,
    ) -> Result<Option<OpenedReply>, BundleError> {
        let Some(bundle) = &file.reply else { return Ok(None) };
        let opened = match self.open_bundle(bundle, None) {
            Ok(opened) => opened,
            // Any member may pass on a request, but the reply is encrypted for facilitators.
            Err(BundleError::NotForUs) => return Ok(None),
            Err(_) => return Err(BundleError::Damaged),
        };
        // A former facilitator may still hold the group key.
        if self.my_role() < Some(Role::Facilitator) {
            return Ok(None);
        }
        let signed = opened.records.first().ok_or(BundleError::Damaged)?;
        let reply = Reply::parse(self.workspace, signed).ok_or(BundleError::Damaged)?;
        let belongs_to_request = reply.invite == request.invite && reply.card == request.card;
        // The proof holds for any invitation key, including one that the sender made up.
        if !belongs_to_request || !self.control().invites.contains_key(&reply.invite) {
            return Err(BundleError::Damaged);
        }
        Ok(Some(OpenedReply { reply, files: opened.files }))
    }

    /// Returns whether `reply` was delivered or replaced, or can never count.
    fn is_settled(&self, reply: &Reply) -> bool {
        self.control().is_reply_settled(reply.invite, reply.card.device, &reply.claim)
    }

    /// Returns whether the log has this reply of `device` or a later one, or doesn't need it.
    pub(crate) fn has_reply(&self, invite: InviteId, device: DeviceId, claim: &ReplyClaim) -> bool {
        if self.control().is_reply_settled(invite, device, claim) {
            return true;
        }
        // A kept reply and the sender's envelopes sync separately, so either may be missing.
        self.has_records_of(device, claim)
            && self.replies_of(device).any(|it| it.claim.length >= claim.length)
    }

    /// Returns the devices that ask to join, and whose reply is in the log.
    pub(crate) fn waiting_replies(&self) -> Vec<DeviceId> {
        let waiting = self.control().requests.keys().copied();
        waiting.filter(|it| self.replies_of(*it).next().is_some()).collect()
    }

    /// Returns the replies of `device` that are in the log.
    fn replies_of(&self, device: DeviceId) -> impl Iterator<Item = &Reply> {
        self.state.replies.iter().filter(move |it| it.card.device == device)
    }

    /// Returns whether the log of `device` is here up to the length in `claim`.
    fn has_records_of(&self, device: DeviceId, claim: &ReplyClaim) -> bool {
        self.state.device_logs.log_head(device).seq >= claim.length
    }

    /// Adds the reply of a waiting or admitted device to the log, from which
    /// [`Self::write_due_operations`] delivers it. Returns whether it is there, and still to be
    /// delivered.
    pub fn keep_reply(&mut self, opened: &OpenedReply, now: Timestamp) -> Result<bool, WriteError> {
        let reply = &opened.reply;
        let device = opened.reply.card.device;
        if self.is_settled(reply) || !self.may_keep(reply, now) {
            return Ok(false);
        }
        // A reply can only be delivered with all its envelopes.
        if self.accept_records(&reply.records)?.iter().any(Result::is_err) {
            return Ok(false);
        }
        // The same file may be opened again, or by several facilitators.
        if !self.has_reply(reply.invite, device, &reply.claim) {
            let payload = to_postcard(&Reply { records: Vec::new(), ..reply.clone() });
            self.in_transaction(|it| {
                let key = it.sealing_key(Audience::Facilitators, now)?;
                it.write_envelope(EnvelopeKind::Reply, KEYS_STREAM, &key, &payload)
            })?;
        }
        Ok(true)
    }

    /// Returns whether `reply` may be added to the log. Anyone with an invitation can send replies,
    /// so there are limits until the sender is admitted.
    fn may_keep(&self, reply: &Reply, now: Timestamp) -> bool {
        let control = self.control();
        let device = reply.card.device;
        let Some(request) = control.requests.get(&device) else {
            // The sender isn't waiting for a decision, so it has to be admitted already.
            return control.devices.contains_key(&device);
        };
        // The sender may answer only as the member that it would become: the one whom the
        // invitation names, or else a new one.
        let named_member = control.invites.get(&request.invite).and_then(|it| it.member);
        let future_member = named_member.unwrap_or_else(|| MemberId::of_first_device(device));
        if reply.claim.member != future_member
            || control.invitation_end(reply.invite, now).is_some()
            || self.replies_of(device).count() >= MAX_KEPT
        {
            return false;
        }
        // All devices that were never admitted share one quota. Replies may fill half of it.
        let mut quota = self.state.quota.for_batch(|it| self.is_known(it));
        quota.max_unknown /= 2;
        let bytes = reply.records.iter().map(Vec::len).sum();
        quota.count_record(None, bytes)
    }

    /// Delivers the latest reply of each admitted device, unless it is settled. Returns whether
    /// anything was written.
    pub(in crate::replica) fn deliver_replies(
        &mut self,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        let mut due: Vec<Reply> =
            self.state.replies.iter().filter(|it| self.can_deliver(it)).cloned().collect();
        // The longest reply of each device sorts first, and contains the earlier ones.
        due.sort_by_key(|it| (it.card.device, std::cmp::Reverse(it.claim.length)));
        due.dedup_by_key(|it| it.card.device);
        for reply in &due {
            self.in_transaction(|it| it.deliver_reply(reply, now))?;
        }
        Ok(!due.is_empty())
    }

    /// Returns whether this device may deliver `reply` now, and has all its envelopes.
    fn can_deliver(&self, reply: &Reply) -> bool {
        let control = self.control();
        self.my_role() >= Some(Role::Facilitator)
            && control.role_of(&reply.card.device) >= Some(Role::Respondent)
            && control.review(reply.claim.review).is_some_and(|it| it.state != ReviewState::Closed)
            && !self.is_settled(reply)
            && self.has_records_of(reply.card.device, &reply.claim)
    }

    /// Delivers and counts the latest reply of `device`, which the user has just accepted, if
    /// collecting has ended. From then on, a delivered submission counts only with another reveal.
    pub(super) fn count_late_reply(
        &mut self,
        device: DeviceId,
        now: Timestamp,
    ) -> Result<Vec<EnvelopeId>, WriteError> {
        let late = self.replies_of(device).filter(|it| self.can_deliver(it) && self.is_late(it));
        let Some(reply) = late.max_by_key(|it| it.claim.length).cloned() else {
            return Ok(Vec::new());
        };
        self.deliver_reply(&reply, now)?;
        self.count_submission(reply.claim.review, reply.claim.member, now)
    }

    /// Returns whether the review of `reply` has moved on from collecting to its discussion.
    fn is_late(&self, reply: &Reply) -> bool {
        let review = self.control().review(reply.claim.review);
        review.is_some_and(|it| it.state == ReviewState::Revealed)
    }

    /// Writes the submission of `reply` to the control history, and shares its keys.
    fn deliver_reply(&mut self, reply: &Reply, now: Timestamp) -> Result<(), WriteError> {
        let review = reply.claim.review;
        let member = reply.claim.member;
        self.write_op(reply.to_op(), now)?;
        self.announce_key(review, member, &ContentKey::from_bytes(reply.lane_key), now)?;
        // Each reply may have its own text key, and all are shared. The text of an earlier reply
        // may count. Even if it doesn't, it has to be read, so that its files are erased with it.
        let kept = self.replies_of(reply.card.device).filter(|it| it.claim.review == review);
        let text_keys: BTreeSet<_> = kept.map(|it| it.text_key).collect();
        for key in text_keys {
            self.share_personal_key(Personal::Notes(member), &ContentKey::from_bytes(key), now)?;
        }
        Ok(())
    }
}
