//! *Replies*: the answers of a [sitting](super::sitting), on their way to a facilitator inside a request file.
//!
//! A facilitator's device keeps a reply beside its log until the sender is admitted. It then stores the sender's
//! envelopes, delivers the submission to the control history, and passes both keys on to their readers.
//!
//! **Invariant:** no envelope of a reply enters the log before its author is admitted.

use muster_model::{
    control::{
        Claimant, JoinClaim,
        op::{ControlOp, DeviceCard, ReplyClaim, Role},
    },
    ids::{DeviceId, EnvelopeId, InviteId, MemberId, WorkspaceId},
    refusal::Refusal,
    time::Timestamp,
    words::WordsScope,
    workspace::{ReviewState, Workspace, warning::Warning},
};
use serde::{Deserialize, Serialize};

use super::{JoinRequest, Replica, WriteError};
use crate::{
    bundle::{self, BundleContent, BundleError, BundleLock, RequestFile},
    crypto_provider::SystemCrypto,
    encoding::{byte_strings, decode_exact},
    engine::index::DevicePrefix,
    envelope::{EnvelopeKind, NO_PREV, SealedEnvelope},
    identity::{SignedStatement, Signer},
    keys::ContentKey,
    node::command::CommandError,
    store::StoreError,
    ticket::{self, ProofPurpose},
};

/// Name of the local value with the replies that wait.
const WAITING: &str = "waiting replies";
/// Name of the local value with each [`RefusedReply`].
const REFUSED: &str = "refused replies";
/// Most replies to one invitation that wait.
const MAX_WAITING: usize = 100;
/// Largest reply without its attached files, in bytes.
const MAX_REPLY: usize = 8 << 20;

/// The answers of an invited person, with their keys.
#[derive(Clone, Serialize, Deserialize)]
pub struct Reply {
    pub(super) invite: InviteId,
    pub(super) card: DeviceCard,
    pub(crate) claim: ReplyClaim,
    pub(super) proof: Vec<u8>,
    pub(super) lane_key: [u8; 32],
    pub(super) word_key: [u8; 32],
    /// The whole log of the device, in its order.
    #[serde(with = "byte_strings")]
    pub(super) records: Vec<Vec<u8>>,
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

/// A reply that could not be delivered. Its answers and keys aren't kept, because no erasure would reach them.
#[derive(Serialize, Deserialize)]
struct RefusedReply {
    invite: InviteId,
    device: DeviceId,
    claim: ReplyClaim,
}

fn signed_bytes(workspace: WorkspaceId, content: &[u8]) -> Vec<u8> {
    [b"muster reply file v1".as_slice(), workspace.as_bytes(), content].concat()
}

impl Reply {
    /// Returns a signature, followed by the reply.
    pub(super) fn sign(&self, workspace: WorkspaceId, signer: &Signer) -> Vec<u8> {
        let content = postcard::to_stdvec(self).unwrap_or_default();
        let statement = SignedStatement::sign(signer, &signed_bytes(workspace, &content));
        [statement.signature.as_slice(), &content].concat()
    }

    /// Reads a reply; `None` unless it is complete, and one device with the ticket has signed all of it.
    pub fn parse(workspace: WorkspaceId, bytes: &[u8]) -> Option<Self> {
        let (signature, content) =
            bytes.split_first_chunk().filter(|_| bytes.len() <= MAX_REPLY)?;
        let reply: Self = decode_exact(content)?;
        let Self { invite, card, claim, proof, .. } = &reply;
        let (mut length, mut last) = (0, NO_PREV);
        for record in &reply.records {
            let envelope = SealedEnvelope::parse(record).ok()?.verify(workspace).ok()?;
            let header = envelope.header();
            let is_answer = matches!(header.kind, EnvelopeKind::Lane | EnvelopeKind::Words);
            if header.author != card.device
                || header.prev != last
                || !is_answer
                || envelope.is_bare()
            {
                return None;
            }
            (length, last) = (header.seq, envelope.id());
        }
        let statement = SignedStatement { author: card.device, signature: *signature };
        let claimed = JoinClaim { invite, card, claimant: Claimant::Respondent(claim), proof };
        let is_valid = length == claim.length
            && ContentKey::from_bytes(reply.lane_key).id() == claim.key
            && statement.is_valid_for(&signed_bytes(workspace, content))
            && ticket::verify_claim(&SystemCrypto, workspace, &claimed);
        is_valid.then_some(reply)
    }

    pub(super) fn to_op(&self) -> ControlOp {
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

    /// Returns the request file of the sitting. After a submission it has the reply, with the attached `files`.
    pub fn pack_reply(
        &mut self,
        files: &[Vec<u8>],
        now: Timestamp,
    ) -> Result<Vec<u8>, CommandError> {
        let mut sitting = self.state.sitting.clone().ok_or(Refusal::MemberAlready)?;
        let mut file = RequestFile::seal(&sitting.request, self.crypto.random_bytes()?);
        let Some(claim) = sitting.submissions.pop() else { return Ok(file.encode()) };
        let JoinRequest { invite, card, .. } = sitting.request;
        let reply = Reply {
            records: self.own_records()?,
            proof: sitting.ticket.prove_possession(
                &card,
                self.identity.signer(),
                ProofPurpose::Reply(&claim),
            ),
            lane_key: *self.identity.reply_lane_key(claim.review).as_bytes(),
            word_key: *self.identity.reply_word_key(claim.review).as_bytes(),
            invite,
            card,
            claim,
        };
        let signed = reply.sign(self.workspace, self.identity.signer());
        if signed.len() > MAX_REPLY {
            return Err(BundleError::TooLarge.into());
        }
        let lock =
            BundleLock::Devices(sitting.questionnaire.readers.iter().map(String::as_str).collect());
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

    /// Keeps `reply` until [`Self::write_due_operations`] can deliver it. Returns `false` if it isn't needed.
    pub fn keep_reply(&mut self, reply: Reply) -> Result<bool, WriteError> {
        self.in_transaction(|replica| {
            let mut waiting: Vec<Reply> = replica.read_sealed_value(WAITING)?;
            let is_same_sender =
                |it: &Reply| (it.invite, it.card.device) == (reply.invite, reply.card.device);
            waiting.retain(|it| !is_same_sender(it) || it.claim.length > reply.claim.length);
            if replica.is_settled(&reply)
                || waiting.iter().any(is_same_sender)
                || waiting.iter().filter(|it| it.invite == reply.invite).count() >= MAX_WAITING
            {
                return Ok(false);
            }
            waiting.push(reply);
            replica.state.replies_checked_at = None;
            replica.write_sealed_value(WAITING, &waiting).map(|()| true)
        })
    }

    /// Delivers the replies whose senders are admitted, and forgets those that are settled. Returns whether anything was
    /// written to the log.
    pub(super) fn deliver_replies(&mut self, now: Timestamp) -> Result<bool, WriteError> {
        if self.state.replies_checked_at == Some(self.state.views.operation_count()) {
            return Ok(false);
        }
        // A damaged list says nothing about later reviews.
        if !self.has_running_review() && self.read_refused_replies()?.is_none() {
            self.in_transaction(|it| it.write_sealed_value(REFUSED, &Vec::<RefusedReply>::new()))?;
        }
        let mut wrote = false;
        for reply in self.read_sealed_value::<Vec<Reply>>(WAITING)? {
            if !self.is_settled(&reply) {
                if !self.can_deliver(&reply) {
                    continue;
                }
                match self.deliver_reply(&reply, now) {
                    Ok(()) => wrote = true,
                    Err(WriteError::Refused(err)) => {
                        tracing::warn!(?err, "a reply was refused");
                        self.note_refused_reply(&reply)?;
                    }
                    Err(err) => return Err(err),
                }
            }
            self.in_transaction(|replica| {
                let mut waiting: Vec<Reply> = replica.read_sealed_value(WAITING)?;
                waiting.retain(|it| it.proof != reply.proof);
                replica.write_sealed_value(WAITING, &waiting)
            })?;
        }
        self.state.replies_checked_at = Some(self.state.views.operation_count());
        Ok(wrote)
    }

    fn note_refused_reply(&mut self, reply: &Reply) -> Result<(), WriteError> {
        let (invite, device) = (reply.invite, reply.card.device);
        self.in_transaction(|replica| {
            let mut refused: Vec<RefusedReply> = replica.read_sealed_value(REFUSED)?;
            refused.retain(|it| it.device != device);
            refused.push(RefusedReply { invite, device, claim: reply.claim.clone() });
            replica.write_sealed_value(REFUSED, &refused)
        })?;
        // The snapshot gains a warning, even if the log is as it was.
        self.revision = self.revision.wrapping_add(1);
        Ok(())
    }

    /// Reads the list of refused replies; `None` if it is damaged.
    fn read_refused_replies(&mut self) -> Result<Option<Vec<RefusedReply>>, StoreError> {
        let Some(sealed) = self.store.read_local_value(REFUSED)? else {
            return Ok(Some(Vec::new()));
        };
        let bytes = self.own_identity.local_key().open_local_value(REFUSED, &sealed);
        Ok(bytes.and_then(|it| decode_exact(&it)))
    }

    fn has_running_review(&self) -> bool {
        let mut reviews = self.control().reviews.values();
        reviews.any(|it| it.removed.is_none() && it.state != ReviewState::Closed)
    }

    /// Returns a warning for each refused reply whose answers are still missing from a running review.
    pub(super) fn refused_reply_warnings(&mut self, workspace: &Workspace) -> Vec<Warning> {
        let Ok(Some(mut refused)) = self.read_refused_replies() else {
            return Vec::from_iter(self.has_running_review().then_some(Warning::RefusalsLost));
        };
        refused.retain(|it| !self.control().is_reply_settled(it.invite, it.device, &it.claim));
        let to_warning = |reply: &RefusedReply| {
            let member = workspace.members.get(&MemberId::of_first_device(reply.device))?;
            let review = workspace.reviews.get(&reply.claim.review)?;
            (review.state != ReviewState::Closed).then(|| Warning::ReplyRefused {
                member: member.name.clone(),
                review: review.title.clone(),
            })
        };
        refused.iter().filter_map(to_warning).collect()
    }

    fn can_deliver(&self, reply: &Reply) -> bool {
        let control = self.control();
        self.my_role() >= Some(Role::Facilitator)
            && control.role_of(&reply.card.device) >= Some(Role::Respondent)
            && control.review(reply.claim.review).is_some_and(|it| it.state != ReviewState::Closed)
    }

    fn deliver_reply(&mut self, reply: &Reply, now: Timestamp) -> Result<(), WriteError> {
        for accepted in self.accept_records(&reply.records)? {
            accepted.map_err(Refusal::Envelope)?;
        }
        let (review, member) = (reply.claim.review, MemberId::of_first_device(reply.card.device));
        self.in_transaction(|it| {
            it.write_op(reply.to_op(), now)?;
            let record = it.control().review(review).ok_or(Refusal::NoReview)?;
            it.write_op(
                it.announce_key(record, member, &ContentKey::from_bytes(reply.lane_key)),
                now,
            )?;
            it.share_reply_word_key(
                WordsScope::Answers(review).of(member),
                &ContentKey::from_bytes(reply.word_key),
            )
        })
    }
}
