//! Forged operations of a malicious member: correctly encrypted and signed, but without the right
//! to write them.
//!
//! **Invariant:** no device may show forged content. So that checks can find it, every forged text
//! contains [`FORGED`]. The exception is [`Attack::Equivocate`]: its two status reports are
//! allowed, and devices keep both.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{
    encoding::to_postcard,
    ids::{
        ActionId, AssessmentId, EnvelopeId, InviteId, KeyId, MemberId, NodeId, ReviewId, StreamId,
        WorkspaceId,
    },
    time::Timestamp,
};
use muster_model::{
    content::{action::ActionState, agreement::Agreement},
    control::op::{
        ControlBody, ControlOp as Op, DeviceCard, Endorsement, RenameTarget, Role, SignedState,
        WrappedKey,
    },
    document::{DocumentKind, Dossier, DossierEdit, Lane, SharedDocument},
    snapshot::Workspace,
};
use muster_scoring::answer::{Answer, AnswerValue, judgement::Decision};
use muster_sync::format::{
    crypto_provider::{CryptoProvider, SystemCrypto},
    envelope::{
        self, EnvelopeKind as Kind, HeaderFields, NO_PREV, SealedEnvelope, VerifiedEnvelope,
        edit_list,
    },
    keys::{self, ContentKey, KeysPayload, identity::Identity, keys_stream_key},
};

use crate::rng::SeededRng;

/// Text in all forged operations.
pub const FORGED: &str = "forged";

/// Forged operation that a malicious member writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Attack {
    /// Reveals a review.
    Reveal,
    /// Closes a review.
    Close,
    /// Erases the notes of the review.
    EraseNotes,
    /// Invites an owner.
    InviteOwner,
    /// Changes the assignments of another member.
    Assign,
    /// Announces a key of the attacker for another member's lane.
    ForeignKey,
    /// Writes into another member's lane.
    ForeignLane,
    /// Writes two envelopes with the same sequence number.
    Equivocate,
    /// Records an agreed answer.
    Agree,
    /// Encrypts an answer with a key that no other member has.
    UnknownKey,
    /// Writes random bytes as a payload.
    Nonsense,
    /// Writes a damaged edit.
    DamagedEdit,
    /// Skips sequence numbers.
    SkipNumbers,
    /// Writes with a key that only one other member gets.
    PrivateKey,
}

impl Attack {
    /// All attacks.
    pub const ALL: [Self; 14] = [
        Self::Reveal,
        Self::Close,
        Self::EraseNotes,
        Self::InviteOwner,
        Self::Assign,
        Self::ForeignKey,
        Self::ForeignLane,
        Self::Equivocate,
        Self::Agree,
        Self::UnknownKey,
        Self::Nonsense,
        Self::DamagedEdit,
        Self::SkipNumbers,
        Self::PrivateKey,
    ];
}

/// Member, review and question that an attack is aimed at.
#[derive(Debug, Clone)]
#[expect(missing_docs, reason = "the names of the fields say it")]
pub struct AttackTarget {
    pub review: ReviewId,
    pub assessment: AssessmentId,
    pub attacker: MemberId,
    pub victim: MemberId,
    pub question: NodeId,
    /// Value of a forged answer to the question.
    pub value: AnswerValue,
    /// A device of the victim, if there is one left.
    pub device: Option<DeviceCard>,
}

impl AttackTarget {
    /// Chooses a target in the attacker's workspace; `None` if there is no review or no other
    /// member.
    pub fn choose(snapshot: &Workspace, rng: &mut SeededRng) -> Option<Self> {
        let review = snapshot.current_review()?;
        let framework = snapshot.framework_of(review)?;
        let attacker = snapshot.me?;
        let others: Vec<MemberId> =
            snapshot.members.keys().copied().filter(|it| *it != attacker).collect();
        let questions = framework.questions();
        let answerable = questions.iter().filter_map(|it| {
            let option = framework.scale_of(it)?.options.first()?;
            Some((it.id.clone(), AnswerValue::Option(option.id.clone())))
        });
        let answerable: Vec<_> = answerable.collect();
        let (question, value) = rng.one_of(&answerable)?.clone();
        let victim = *rng.one_of(&others)?;
        let device = snapshot.members.get(&victim).and_then(|it| it.devices.first().cloned());
        let assessment = review.assessment;
        let review = review.id;
        Some(Self { review, assessment, attacker, victim, question, value, device })
    }
}

/// Device of a malicious member, which writes any operation.
#[derive(Debug)]
pub struct Insider {
    identity: Identity,
    workspace: WorkspaceId,
    keys: BTreeMap<KeyId, ContentKey>,
    /// Current key of the control history.
    control_key: Option<ContentKey>,
    /// Latest operations of the control history, which the next one follows.
    parents: Vec<EnvelopeId>,
    /// Sequence number and id of the device's last envelope.
    seq: u32,
    prev: EnvelopeId,
    rng: SeededRng,
    crypto: Arc<dyn CryptoProvider>,
}

impl Insider {
    /// Creates an attacker with the keys that the device of `identity` finds in `records`.
    pub fn new(
        identity: &Identity,
        workspace: WorkspaceId,
        records: &[Vec<u8>],
        rng: SeededRng,
    ) -> Self {
        Self::with_crypto(Arc::new(SystemCrypto), identity, workspace, records, rng)
    }

    /// Creates an attacker like [`Self::new`], with `crypto`.
    pub fn with_crypto(
        crypto: Arc<dyn CryptoProvider>,
        identity: &Identity,
        workspace: WorkspaceId,
        records: &[Vec<u8>],
        rng: SeededRng,
    ) -> Self {
        let mut insider = Self {
            identity: identity.clone(),
            workspace,
            keys: BTreeMap::new(),
            control_key: None,
            parents: Vec::new(),
            seq: 0,
            prev: NO_PREV,
            rng,
            crypto,
        };
        let parsed = records.iter().filter_map(|it| SealedEnvelope::parse(it).ok());
        let me = identity.device_id();
        let is_needed = |it: &SealedEnvelope| {
            it.header().author == me || matches!(it.header().kind, Kind::Control | Kind::Keys)
        };
        let parsed = parsed.filter(is_needed);
        let all: Vec<VerifiedEnvelope> =
            parsed.filter_map(|it| it.verify_with(&*insider.crypto, workspace).ok()).collect();
        for envelope in &all {
            insider.collect_keys(envelope);
        }
        insider.find_control_heads(&all);
        insider
    }

    /// Takes the keys for this device from an envelope. If this device wrote the envelope, also
    /// updates the end of its log.
    fn collect_keys(&mut self, envelope: &VerifiedEnvelope) {
        let header = envelope.header();
        if header.author == self.identity.device_id() && header.seq > self.seq {
            self.seq = header.seq;
            self.prev = envelope.id();
        }
        if header.kind != Kind::Keys {
            return;
        }
        let opened = envelope.open_payload(&keys_stream_key(self.workspace)).ok();
        let Some(keys) = opened.and_then(|it| KeysPayload::parse(&it).ok()) else { return };
        for (id, wrap) in keys.wraps {
            if wrap.device == self.identity.device_id()
                && let Ok(key) = self.crypto.unwrap_key(&wrap.sealed, &self.identity)
            {
                self.keys.insert(id, key);
            }
        }
    }

    fn find_control_heads(&mut self, all: &[VerifiedEnvelope]) {
        let mut ops: BTreeMap<EnvelopeId, ControlBody> = BTreeMap::new();
        for envelope in all.iter().filter(|it| it.header().kind == Kind::Control) {
            let Some(key) = self.keys.get(&envelope.header().key) else { continue };
            let Ok(payload) = envelope.open_payload(key) else { continue };
            if let Ok(body) = ControlBody::decode(&payload) {
                ops.insert(envelope.id(), body);
                self.control_key = Some(key.clone());
            }
        }
        let mut heads: Vec<EnvelopeId> = ops.keys().copied().collect();
        heads.retain(|id| !ops.values().any(|it| it.parents.contains(id)));
        self.parents = heads;
    }

    /// Returns the forged records of `attack`; none if this device has no control key yet.
    pub fn perform(&mut self, attack: Attack, target: &AttackTarget) -> Vec<Vec<u8>> {
        let Some(control_key) = self.control_key.clone() else { return Vec::new() };
        let AttackTarget { review, assessment, attacker, victim, .. } = target;
        let own_lane = StreamId::lane(*review, *attacker);
        let victim_lane = StreamId::lane(*review, *victim);
        let dossier = StreamId::dossier(*assessment);
        match attack {
            Attack::Reveal => self.forge_op(Op::Reveal { review: *review, lanes: Vec::new() }),
            Attack::Close => self.forge_op(empty_finish(*review)),
            Attack::EraseNotes => {
                self.forge_op(Op::EraseNotes { review: *review, envelopes: Vec::new() })
            }
            Attack::InviteOwner => self.forge_op(owner_invitation()),
            Attack::Assign => {
                let add = Vec::new();
                let remove = vec![target.question.clone()];
                self.forge_op(Op::Assign { review: *review, member: *victim, add, remove })
            }
            Attack::ForeignKey => {
                let key = self.random_key().id();
                self.forge_op(Op::LaneKey { review: *review, member: *victim, key, open: None })
            }
            Attack::ForeignLane => {
                let edit_bytes = forged_answer_edit(target);
                self.forge_edit(Kind::Lane, victim_lane, &control_key, &edit_bytes)
            }
            Attack::Equivocate => self.equivocate(dossier, &control_key),
            Attack::Agree => {
                let edit_bytes = self.agreement(target);
                self.forge_edit(Kind::Dossier, dossier, &control_key, &edit_bytes)
            }
            Attack::UnknownKey => {
                let key = self.random_key();
                let edit_bytes = forged_answer_edit(target);
                self.forge_edit(Kind::Lane, own_lane, &key, &edit_bytes)
            }
            Attack::Nonsense => {
                let kinds =
                    [Kind::Control, Kind::Lane, Kind::Dossier, Kind::Pack, Kind::Other(200)];
                let kind = *self.rng.one_of(&kinds).unwrap_or(&Kind::Control);
                let len = self.rng.below(2_000);
                let payload = self.rng.bytes(len);
                self.forge_envelope(kind, own_lane, &control_key, &payload)
            }
            Attack::DamagedEdit => {
                let edit_bytes = self.rng.corrupt(&self.agreement(target));
                self.forge_edit(Kind::Dossier, dossier, &control_key, &edit_bytes)
            }
            Attack::SkipNumbers => {
                self.seq = self.seq.saturating_add(7);
                self.prev = EnvelopeId::from_bytes([7; 32]);
                self.forge_op(empty_finish(*review))
            }
            Attack::PrivateKey => self.forge_with_private_key(target, dossier),
        }
    }

    /// Writes operations that only the victim can decrypt. If the victim's device built on them,
    /// all other devices would wait for them forever.
    fn forge_with_private_key(&mut self, target: &AttackTarget, dossier: StreamId) -> Vec<Vec<u8>> {
        let key = self.random_key();
        let wrap = target.device.as_ref().and_then(|it| {
            let sealed = self.crypto.wrap_key(&key, &it.recipient).ok()?;
            Some(WrappedKey { device: it.device, sealed })
        });
        let Some(wrap) = wrap else { return Vec::new() };
        let payload = KeysPayload { wraps: vec![(key.id(), wrap)], links: Vec::new() };
        let mut records = self.forge_envelope(
            Kind::Keys,
            keys::KEYS_STREAM,
            &keys_stream_key(self.workspace),
            &payload.encode(),
        );
        let edit_bytes = self.agreement(target);
        records.extend(self.forge_edit(Kind::Dossier, dossier, &key, &edit_bytes));
        self.control_key = Some(key);
        let rename =
            Op::Rename { of: RenameTarget::Member(target.attacker), to: FORGED.to_owned() };
        records.extend(self.forge_op(rename));
        records
    }

    fn random_key(&mut self) -> ContentKey {
        let bytes = self.rng.bytes(32);
        ContentKey::from_bytes(bytes.try_into().unwrap_or([5; 32]))
    }

    fn agreement(&self, target: &AttackTarget) -> Vec<u8> {
        let agreed = Agreement {
            value: Some(target.value.clone()),
            decision: Decision::Agreed,
            reason: FORGED.to_owned(),
            dissent: Vec::new(),
            based_on: Vec::new(),
        };
        let review = target.review;
        let question = target.question.clone();
        let edit = DossierEdit::Agree { review, question, agreed: Some(agreed) };
        self.first_dossier_edit(&edit)
    }

    /// Returns `edit` as written in an empty dossier.
    fn first_dossier_edit(&self, edit: &DossierEdit) -> Vec<u8> {
        let empty = SharedDocument::new(DocumentKind::Dossier);
        let author = self.identity.device_id();
        let prepared =
            Dossier(&empty).prepare_edit(author, Timestamp(1), std::slice::from_ref(edit));
        prepared.unwrap_or_default()
    }

    /// Returns an envelope with `edit` in the dossier of `assessment`, written as if the dossier
    /// were empty.
    pub fn forge_dossier_edit(
        &mut self,
        assessment: AssessmentId,
        edit: &DossierEdit,
    ) -> Vec<Vec<u8>> {
        let Some(control_key) = self.control_key.clone() else { return Vec::new() };
        let edit_bytes = self.first_dossier_edit(edit);
        self.forge_edit(Kind::Dossier, StreamId::dossier(assessment), &control_key, &edit_bytes)
    }

    /// Writes two status reports with the same sequence number.
    fn equivocate(&mut self, dossier: StreamId, control_key: &ContentKey) -> Vec<Vec<u8>> {
        let seq = self.seq;
        let prev = self.prev;
        let mut records = Vec::new();
        for status in [ActionState::Open, ActionState::InProgress] {
            self.seq = seq;
            self.prev = prev;
            let edit = DossierEdit::ReportStatus { action: ActionId::from_bytes([1; 16]), status };
            let edit_bytes = self.first_dossier_edit(&edit);
            records.extend(self.forge_edit(Kind::Dossier, dossier, control_key, &edit_bytes));
        }
        records
    }

    /// Returns a control envelope with `op`, allowed or not.
    pub fn forge_op(&mut self, op: Op) -> Vec<Vec<u8>> {
        let Some(control_key) = self.control_key.clone() else { return Vec::new() };
        let body = ControlBody { parents: self.parents.clone(), at: Timestamp(1), op };
        self.forge_envelope(Kind::Control, StreamId::CONTROL, &control_key, &to_postcard(&body))
    }

    /// Returns an envelope with one edit of a lane or dossier.
    fn forge_edit(
        &mut self,
        kind: Kind,
        stream: StreamId,
        key: &ContentKey,
        edit: &[u8],
    ) -> Vec<Vec<u8>> {
        let payload = edit_list::encode(stream, self.identity.device_id(), &[edit]);
        self.forge_envelope(kind, stream, key, &payload)
    }

    /// Returns an envelope with `payload`, next in this device's log.
    pub fn forge_envelope(
        &mut self,
        kind: Kind,
        stream: StreamId,
        key: &ContentKey,
        payload: &[u8],
    ) -> Vec<Vec<u8>> {
        let nonce = self.rng.bytes(24).try_into().unwrap_or([3; 24]);
        self.seq = self.seq.saturating_add(1);
        let fields = HeaderFields { seq: self.seq, prev: self.prev, stream, kind, nonce };
        let sealed = envelope::seal_envelope(
            self.identity.signer(),
            Some(self.workspace),
            &fields,
            key,
            payload,
        );
        let Ok(envelope) = sealed else { return Vec::new() };
        self.prev = envelope.id();
        vec![envelope.record().to_vec()]
    }
}

fn owner_invitation() -> Op {
    Op::Invite {
        invite: InviteId::from_bytes([6; 32]),
        role: Role::Owner,
        member: None,
        dimensions: Vec::new(),
        expires: Timestamp(u64::MAX),
        name: FORGED.to_owned(),
    }
}

/// Returns an answer that says [`FORGED`], as the first edit of a lane.
fn forged_answer_edit(target: &AttackTarget) -> Vec<u8> {
    let answer = Answer { note: FORGED.to_owned(), ..Answer::new(target.value.clone()) };
    let answers = [(target.question.clone(), Some(answer))];
    Lane(&SharedDocument::new(DocumentKind::Lane))
        .prepare_edit(Timestamp(1), &answers)
        .unwrap_or_default()
}

/// Returns a finish of `review` in which nothing counts, with a false signature.
pub fn empty_finish(review: ReviewId) -> Op {
    Op::Finish {
        review,
        state: SignedState::empty(Timestamp(0).date()),
        replaces: Vec::new(),
        signature: Some(Endorsement::default()),
    }
}
