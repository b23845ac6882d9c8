//! A *sitting*: an invited device answers before it is admitted.
//!
//! Its log is the real log of the workspace, and its levels and words are ordinary envelopes, under keys that it derives.
//! Only the control history is missing. Until the genesis arrives, the replica is *provisional*: it folds a small history
//! that it makes up from the ticket's [`Questionnaire`]. So nothing has to be copied when the device is admitted.
//!
//! **Invariant:** the made-up operations are never signed, stored in the log or sent.

use std::sync::Arc;

use muster_model::{
    control::op::{ControlBody, ControlEntry, ControlOp, ReplyClaim, Role},
    framework::Framework,
    ids::{AssessmentId, DeviceId, EnvelopeId, InviteId, MemberId, NodeId, ReviewId, StreamId},
    refusal::Refusal,
    time::Timestamp,
    words::{WordsEdit, WordsScope},
    workspace::{Invite, ReviewState},
};
use serde::{Deserialize, Serialize};

use super::{
    JoinRequest, Replica, Sealing, WriteError,
    framework_packs::{PackParts, ReceivedPack, split_pack},
    write::refuse_edit,
};
use crate::{
    crypto_provider::SystemCrypto,
    identity::Identity,
    keys::keys_stream_key,
    store::{EnvelopeStore as _, SqliteStore, StoreError},
    ticket::{PackSource, Questionnaire, Ticket},
};

/// Name of the local value with the [`Sitting`].
const SITTING: &str = "sitting";
/// Most bytes of a compressed pack in a ticket.
const MAX_PACK: usize = 256 << 10;

/// The invitation that this device answers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sitting {
    pub(super) ticket: Ticket,
    /// It always has the parts of its pack, because an update may replace a shipped one.
    pub(super) questionnaire: Questionnaire,
    pub(super) request: JoinRequest,
    began: Timestamp,
    /// The latest one comes last.
    pub(super) submissions: Vec<ReplyClaim>,
}

impl Sitting {
    /// Prepares to answer `ticket`; `None` if it has no questions that this program can show.
    pub fn new(ticket: &Ticket, request: JoinRequest, now: Timestamp) -> Option<Self> {
        let mut questionnaire = ticket.answerable_questionnaire()?.clone();
        match questionnaire.shipped_framework() {
            Some(it) => {
                questionnaire.pack =
                    PackSource::Parts(split_pack(it.hash(), &it.canonical_bytes()).ok()?);
            }
            None => drop(questionnaire.read_framework()?),
        }
        let ticket = Ticket { questionnaire: None, ..ticket.clone() };
        Some(Self { ticket, questionnaire, request, began: now, submissions: Vec::new() })
    }

    fn member(&self) -> MemberId {
        MemberId::of_first_device(self.request.card.device)
    }

    /// Returns the id of a made-up operation. It changes with the request, which then has to be sent again.
    fn operation_id(&self, op: &ControlOp) -> EnvelopeId {
        let mut bytes: [u8; 32] =
            blake3::hash(&postcard::to_stdvec(&(&self.request, op)).unwrap_or_default()).into();
        if matches!(op, ControlOp::Genesis { .. }) {
            bytes = *self.request.workspace.as_bytes();
        } else if let (ControlOp::OpenReview { .. }, Some(half)) = (op, bytes.first_chunk_mut()) {
            *half = *self.questionnaire.review.as_bytes();
        }
        EnvelopeId::from_bytes(bytes)
    }

    /// Makes up the inviter's operations, from the genesis to the admission, and returns them with their author.
    fn opening(&self, identity: &Identity, dimensions: Vec<NodeId>) -> (DeviceId, Vec<ControlOp>) {
        let Questionnaire {
            workspace,
            inviter,
            title,
            assessment,
            scope,
            secrecy,
            due,
            framework,
            ..
        } = self.questionnaire.clone();
        let JoinRequest { invite, card, name, proof, .. } = self.request.clone();
        let [host, recovery] = [0, 1]
            .map(|it| identity.for_guest(InviteId::from_bytes([it; 32])).device_card(&inviter));
        let creation = ControlOp::CreateAssessment { framework, title: assessment, scope };
        let (author, assessment) = (host.device, AssessmentId::of_op(self.operation_id(&creation)));
        let operations = vec![
            ControlOp::Genesis { workspace, member: inviter, card: host, recovery, nonce: [0; 16] },
            // Nothing is sealed with this key.
            ControlOp::ChangeKey { key: keys_stream_key(self.request.workspace).id() },
            creation,
            ControlOp::OpenReview {
                assessment,
                title,
                secrecy,
                due,
                assignments: Vec::new(),
                date: None,
            },
            ControlOp::Invite {
                invite,
                role: Role::Respondent,
                member: None,
                dimensions,
                uses: 1,
                expires: Invite::WHILE_COLLECTING,
                auto_admit: true,
                note: String::new(),
            },
            ControlOp::Admit { invite, card, name, proof },
        ];
        (author, operations)
    }

    /// Makes up the whole history.
    fn history(&self, identity: &Identity, questions: Vec<NodeId>) -> Vec<ControlEntry> {
        let mut entries: Vec<ControlEntry> = Vec::new();
        let mut add = |author, id, at, op| {
            let parents = Vec::from_iter(entries.last().map(|it| it.id));
            entries.push(ControlEntry {
                id,
                author,
                sealing_key: None,
                body: ControlBody { parents, at, op },
            });
        };
        let (inviter, opening) = self.opening(identity, questions);
        for op in opening {
            add(inviter, self.operation_id(&op), self.began, op);
        }
        let (review, device) = (self.questionnaire.review, identity.device_id());
        let key = identity.reply_lane_key(review).id();
        let op = ControlOp::LaneKey {
            review,
            member: self.member(),
            key,
            open: None,
            wraps: Vec::new(),
        };
        add(device, self.operation_id(&op), self.began, op);
        for claim in &self.submissions {
            let op = ControlOp::Submit { review, heads: claim.heads.clone(), keeps_earlier: false };
            add(device, self.submission_id(claim), claim.at, op);
        }
        entries
    }

    fn submission_id(&self, claim: &ReplyClaim) -> EnvelopeId {
        let bytes = postcard::to_stdvec(&(&self.request, claim)).unwrap_or_default();
        EnvelopeId::from_bytes(blake3::hash(&bytes).into())
    }
}

impl Questionnaire {
    /// Reads its framework; `None` if it has none that this program can show.
    pub fn read_framework(&self) -> Option<Arc<Framework>> {
        let PackSource::Parts(parts) = &self.pack else { return self.shipped_framework() };
        let (last, others) = parts.split_last()?;
        let mut received = PackParts::default();
        for part in others {
            received.add_part(&SystemCrypto, part).ok()?;
        }
        let Ok(ReceivedPack::Readable(framework)) = received.add_part(&SystemCrypto, last) else {
            return None;
        };
        (framework.hash() == self.framework).then_some(framework)
    }
}

impl Replica {
    /// Describes the latest open review in which a new respondent with `invite` has questions, if there is one.
    pub fn questionnaire_for(&mut self, invite: InviteId) -> Option<Questionnaire> {
        let workspace = self.snapshot();
        let invite = workspace
            .invites
            .get(&invite)
            .filter(|it| it.member.is_none() && it.role == Role::Respondent)?;
        let open = workspace.reviews.values().filter(|it| it.state == ReviewState::Open);
        let candidates = open.filter_map(|review| {
            let framework = workspace.framework_of(review)?;
            let questions = review.questions_for_invited(framework, invite);
            (!questions.is_empty()).then_some((review, framework, questions))
        });
        let (review, framework, questions) =
            candidates.max_by_key(|(review, ..)| review.ordinal)?;
        let assessment = workspace.assessments.get(&review.assessment)?;
        let mut questionnaire = Questionnaire {
            workspace: workspace.name.clone(),
            inviter: workspace.own_member()?.name.clone(),
            review: review.id,
            title: review.title.clone(),
            assessment: assessment.title.clone(),
            scope: assessment.scope.clone(),
            secrecy: review.secrecy,
            due: review.due,
            framework: framework.hash(),
            pack: PackSource::Shipped(framework.pack().id.to_string()),
            asked: Questionnaire::encode_asked(framework, &questions),
            readers: self.control().facilitator_cards().map(|it| it.recipient.clone()).collect(),
        };
        if questionnaire.shipped_framework().is_none() {
            let parts = split_pack(framework.hash(), &framework.canonical_bytes()).ok()?;
            let fits = parts.iter().map(Vec::len).sum::<usize>() <= MAX_PACK;
            questionnaire.pack = if fits { PackSource::Parts(parts) } else { PackSource::Withheld };
        }
        Some(questionnaire)
    }

    /// Returns whether the control history is made up from an invitation.
    pub fn is_provisional(&self) -> bool {
        self.state.is_provisional
    }

    /// Returns whether the first envelope of the workspace is here.
    pub(crate) fn has_genesis(&self) -> bool {
        self.state.index.contains(&self.genesis_id())
    }

    fn genesis_id(&self) -> EnvelopeId {
        EnvelopeId::from_bytes(*self.workspace.as_bytes())
    }

    /// Begins to answer an invitation. After an earlier one to the same review the answers stay, but they go to other
    /// readers only when the user submits them again.
    pub fn begin_sitting(&mut self, mut sitting: Sitting) -> Result<(), WriteError> {
        self.in_transaction(|it| {
            if let Some(earlier) = &it.state.sitting
                && earlier.questionnaire.review == sitting.questionnaire.review
                && earlier.questionnaire.readers == sitting.questionnaire.readers
            {
                sitting.submissions.clone_from(&earlier.submissions);
            }
            it.write_sealed_value(SITTING, &Some(sitting))
        })?;
        Ok(self.rebuild_state()?)
    }

    /// Reads the sitting, which another process may have changed. Adds its keys and pack, and its history while that is needed.
    pub(super) fn read_sitting(&mut self) -> Result<(), StoreError> {
        if self.has_genesis() && self.state.sitting.is_none() {
            return Ok(());
        }
        let stored: Option<Box<Sitting>> = self.read_sealed_value(SITTING)?;
        if stored == self.state.sitting {
            return Ok(());
        }
        let earlier = std::mem::replace(&mut self.state.sitting, stored.clone());
        let Some(sitting) = stored else { return Ok(()) };
        if earlier.is_some_and(|it| it.request != sitting.request) {
            return self.rebuild_state();
        }
        let Questionnaire { review, framework, .. } = sitting.questionnaire;
        self.state.keys.keyring.insert(self.identity.reply_lane_key(review));
        self.state.keys.keyring.insert(self.identity.reply_word_key(review));
        // The pack's envelopes may arrive after the admission.
        let views = &mut self.state.views;
        let mut questions = Vec::new();
        if let Some(framework) =
            views.framework(framework).or_else(|| sitting.questionnaire.read_framework())
        {
            questions = sitting.questionnaire.asked_questions(&framework);
            views.add_framework(framework);
        }
        if self.store.read_record(self.genesis_id())?.is_some() {
            return Ok(());
        }
        (self.state.is_provisional, self.sealing) = (true, Sealing::AtOnce);
        for entry in sitting.history(&self.identity, questions) {
            self.state.views.add_operation(entry);
        }
        Ok(())
    }

    /// Stores a submission of a provisional replica, and refuses any other operation.
    pub(super) fn write_provisional_op(
        &mut self,
        op: ControlOp,
        at: Timestamp,
    ) -> Result<EnvelopeId, WriteError> {
        let (ControlOp::Submit { review, heads, .. }, Some(mut sitting)) =
            (op, self.state.sitting.clone())
        else {
            return refuse_edit(Refusal::NotAdmitted);
        };
        let length = self.state.device_logs.log_head(self.identity.device_id()).seq;
        let claim = ReplyClaim {
            review,
            key: self.identity.reply_lane_key(review).id(),
            heads,
            length,
            at,
        };
        let id = sitting.submission_id(&claim);
        sitting.submissions.push(claim);
        self.write_sealed_value(SITTING, &Some(sitting))?;
        self.read_sitting()?;
        self.process_pending();
        Ok(id)
    }

    /// Returns the review and the id of a provisional replica's latest submission.
    pub(crate) fn provisional_submission(&self) -> Option<(ReviewId, EnvelopeId)> {
        let sitting = self.state.sitting.as_ref().filter(|_| self.is_provisional())?;
        sitting.submissions.last().map(|it| (it.review, sitting.submission_id(it)))
    }

    /// Once this device is admitted, announces and submits all that no facilitator has delivered for it. In a closed
    /// review that waits for a correction. Returns whether the sitting has ended.
    pub(super) fn finish_sitting(&mut self, now: Timestamp) -> Result<bool, WriteError> {
        let review = self.state.sitting.as_ref().map(|it| it.questionnaire.review);
        let Some((review, me)) = review.zip(self.me()) else { return Ok(false) };
        if self.my_role() < Some(Role::Respondent)
            || self.control().review(review).is_none_or(|it| it.state == ReviewState::Closed)
            || self.framework_of(review).is_err()
        {
            return Ok(false);
        }
        self.in_transaction(|it| {
            let Some(sitting) = it.state.sitting.clone() else { return Ok(()) };
            if me == sitting.member() {
                it.announce_sitting(&sitting, now)?;
            } else {
                it.repeat_sitting(&sitting, me, now)?;
            }
            it.write_sealed_value(SITTING, &None::<Sitting>)
        })?;
        self.state.sitting = None;
        Ok(true)
    }

    fn announce_sitting(&mut self, sitting: &Sitting, now: Timestamp) -> Result<(), WriteError> {
        let (review, me, device) =
            (sitting.questionnaire.review, sitting.member(), self.identity.device_id());
        let word_key = self.identity.reply_word_key(review);
        self.share_reply_word_key(WordsScope::Answers(review).of(me), &word_key)?;
        if self.state.device_logs.last_in_lane(StreamId::lane(review, me), device).is_none() {
            return Ok(());
        }
        let record = self.control().review(review).ok_or(Refusal::NoReview)?;
        self.write_op(self.announce_key(record, me, &self.identity.reply_lane_key(review)), now)?;
        if let Some(claim) = sitting.submissions.last()
            && !self.control().is_reply_settled(sitting.request.invite, device, claim)
        {
            self.write_op(
                ControlOp::Submit { review, heads: claim.heads.clone(), keeps_earlier: false },
                now,
            )?;
        }
        Ok(())
    }

    /// Gives the answers again as `me`. This device was admitted as a further one of that member, so its envelopes belong
    /// to no lane.
    fn repeat_sitting(
        &mut self,
        sitting: &Sitting,
        me: MemberId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let (review, mut store) = (sitting.questionnaire.review, SqliteStore::in_memory()?);
        store
            .set_local_value(SITTING, &self.store.read_local_value(SITTING)?.unwrap_or_default())?;
        let mut copy = Self::open(self.workspace, self.identity.clone(), Box::new(store))?;
        copy.accept_records(&self.own_records()?)?;
        let snapshot = copy.snapshot();
        let Some(lane) =
            snapshot.reviews.get(&review).and_then(|it| it.lanes.get(&sitting.member()))
        else {
            return Ok(());
        };
        for (question, text) in lane.notes.clone() {
            self.edit_words(WordsEdit::Note { review, member: me, question, text }, now)?;
        }
        let given = lane.answers.iter().filter(|(_, it)| it.now.answer.is_some());
        let answers: Vec<_> =
            given.map(|(id, it)| (id.clone(), it.now.answer.as_deref().cloned())).collect();
        if !answers.is_empty() {
            self.write_answers(review, &answers, now)?;
            if lane.submitted.is_some() {
                self.write_submission(review, now)?;
            }
        }
        Ok(())
    }
}
