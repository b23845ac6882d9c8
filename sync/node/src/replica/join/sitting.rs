//! A *sitting*: the time from opening an invitation to the admission, in which the device can
//! already answer.
//!
//! Its log is the real log of the workspace, and its levels and free text are ordinary envelopes,
//! under keys that it derives. Only the control history is missing. Until the genesis arrives, the
//! replica is *provisional*: it folds a small history that it makes up from the ticket. So nothing
//! has to be copied when the device is admitted.
//!
//! **Invariant:** the made-up operations are never signed, stored in the log or sent.

use std::sync::Arc;

use muster_base::{
    encoding::to_postcard,
    ids::{AssessmentId, DeviceId, EnvelopeId, InviteId, MemberId, NodeId, ReviewId, StreamId},
    names::is_same_name,
    time::Timestamp,
};
use muster_model::{
    content::free_text::FreeTextEdit,
    control::{
        Invite, JoinClaim, ReviewState,
        fold::RejectReason,
        op::{ControlBody, ControlEntry, ControlOp, DeviceCard, ReplyClaim, Role},
    },
    rights::refusal::Refusal,
    snapshot::{Review, views::WorkspaceViews},
};
use muster_scoring::framework::{Framework, Node, shipped_framework};
use serde::{Deserialize, Serialize};

use crate::{
    format::{
        crypto_provider::SystemCrypto,
        join_request::JoinRequest,
        keys::{
            Personal,
            identity::{Identity, identity_of_key},
        },
        ticket::{PackSource, Questionnaire, Ticket, TicketHeading},
    },
    replica::{
        Audience, Replica, Sealing, WriteError,
        receive::framework_packs::{PackParts, ReceivedPack, split_pack},
        write::refuse_edit,
    },
    store::{EnvelopeStore as _, SqliteStore, StoreError},
};

/// Name of the local value with the [`Sitting`].
const SITTING: &str = "sitting";
/// Name of the local value with the generation of the key for free text.
const REPLY_GENERATION: &str = "reply generation";
/// Name of the local value with the [`Questionnaire`] of a sitting that has ended.
const INVITATION_PACK: &str = "invitation pack";
/// Most bytes of a compressed pack in a ticket.
const MAX_PACK: usize = 256 << 10;

/// The invitation that this device answers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sitting {
    pub(crate) ticket: Ticket,
    /// It always has the parts of its pack, because an update may replace a shipped one.
    pub(in crate::replica) questionnaire: Option<Questionnaire>,
    pub(crate) request: JoinRequest,
    pub(crate) began: Timestamp,
    /// The latest one comes last.
    pub(in crate::replica) submissions: Vec<ReplyClaim>,
}

impl Sitting {
    /// Prepares to join with `ticket`, and to answer its questions if this program can show them.
    pub fn new(ticket: &Ticket, request: JoinRequest, now: Timestamp) -> Self {
        let questionnaire = ticket.answerable_questionnaire().and_then(Questionnaire::with_pack);
        let ticket = Ticket { questionnaire: None, ..ticket.clone() };
        Self { ticket, questionnaire, request, began: now, submissions: Vec::new() }
    }

    /// Returns whether opening `ticket` as `name` would turn this device into another person's. It
    /// may have been accepted as the first one already, whose name all its answers would then have.
    pub(crate) fn is_for_other_person(&self, ticket: &Ticket, name: &str) -> bool {
        let is_same_invitee = is_same_name(&self.ticket.heading.invitee, &ticket.heading.invitee);
        let corrects_name = is_same_invitee && self.submissions.is_empty();
        !corrects_name && !is_same_name(&self.request.name, name)
    }

    /// Takes over the answers of an `earlier` sitting. They go to other readers only when the user
    /// submits them again. The questions of another review wait for the admission, unless it is a
    /// later one of the same series.
    fn continue_from(&mut self, earlier: &Self) {
        let Some(old) = &earlier.questionnaire else { return };
        self.questionnaire.take_if(|it| it.review != old.review && !it.follows(old));
        let new = self.questionnaire.get_or_insert_with(|| old.clone());
        new.first_device = old.first_device;
        if new.review == old.review && new.group_recipient == old.group_recipient {
            self.submissions.clone_from(&earlier.submissions);
        }
    }

    pub(in crate::replica) fn review(&self) -> Option<ReviewId> {
        self.questionnaire.as_ref().map(|it| it.review)
    }

    /// Returns the first device of the member in whose lane this one writes.
    fn first_device(&self) -> DeviceId {
        self.questionnaire
            .as_ref()
            .and_then(|it| it.first_device)
            .unwrap_or(self.request.card.device)
    }

    fn member(&self) -> MemberId {
        MemberId::of_first_device(self.first_device())
    }

    /// Returns the id of a made-up operation. It changes with the request, which then has to be
    /// sent again.
    fn operation_id(&self, op: &ControlOp) -> EnvelopeId {
        let mut bytes: [u8; 32] = blake3::hash(&to_postcard(&(&self.request, op))).into();
        if matches!(op, ControlOp::Genesis { .. }) {
            bytes = *self.request.workspace.as_bytes();
        } else if let (ControlOp::OpenReview { .. }, Some(half), Some(review)) =
            (op, bytes.first_chunk_mut(), self.review())
        {
            *half = *review.as_bytes();
        }
        EnvelopeId::from_bytes(bytes)
    }

    /// Makes up the inviter's operations, from the genesis to the admission, and returns them with
    /// their author.
    fn opening(&self, identity: &Identity, dimensions: Vec<NodeId>) -> (DeviceId, Vec<ControlOp>) {
        let TicketHeading { workspace, inviter, .. } = self.ticket.heading.clone();
        let [host, recovery] = [0, 1]
            .map(|it| identity.for_guest(InviteId::from_bytes([it; 32])).device_card(&inviter));
        let author = host.device;
        let mut operations = vec![ControlOp::Genesis {
            workspace,
            member: inviter,
            card: host,
            recovery,
            nonce: [0; 16],
        }];
        if let Some(Questionnaire { title, assessment, scope, secrecy, due, framework, .. }) =
            self.questionnaire.clone()
        {
            let creation = ControlOp::CreateAssessment { framework, title: assessment, scope };
            let assessment = AssessmentId::of_op(self.operation_id(&creation));
            let assignments = Vec::new();
            operations.push(creation);
            operations.push(ControlOp::OpenReview {
                assessment,
                title,
                secrecy,
                due,
                assignments,
                date: None,
            });
        }
        operations.extend(self.admission(self.first_device(), dimensions));
        (author, operations)
    }

    /// Makes up the invitation and the admission of one of the user's devices.
    fn admission(&self, device: DeviceId, dimensions: Vec<NodeId>) -> [ControlOp; 2] {
        let JoinRequest { card, name, proof, .. } = self.request.clone();
        let invite = InviteId::from_bytes(*device.as_bytes());
        let role = Role::Respondent;
        let expires = Invite::WHILE_COLLECTING;
        let member = (device != self.first_device()).then(|| self.member());
        [
            ControlOp::Invite { invite, role, member, dimensions, expires, name: name.clone() },
            ControlOp::Admit { invite, card: DeviceCard { device, ..card }, name, proof },
        ]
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
        let device = identity.device_id();
        if device != self.first_device() {
            for op in self.admission(device, Vec::new()) {
                add(self.first_device(), self.operation_id(&op), self.began, op);
            }
        }
        let Some(review) = self.review() else { return entries };
        let key = identity.reply_lane_key(review).id();
        let op = ControlOp::LaneKey { review, member: self.member(), key, open: None };
        add(device, self.operation_id(&op), self.began, op);
        for claim in &self.submissions {
            let op = ControlOp::Submit { review, heads: claim.heads.clone(), keeps_earlier: false };
            add(device, self.submission_id(claim), claim.at, op);
        }
        entries
    }

    fn submission_id(&self, claim: &ReplyClaim) -> EnvelopeId {
        let bytes = to_postcard(&(&self.request, claim));
        EnvelopeId::from_bytes(blake3::hash(&bytes).into())
    }
}

impl Ticket {
    /// Returns a copy that brings a shipped framework along, so that its questions open in a Muster
    /// with another edition. It is too long to be pasted.
    #[must_use]
    pub fn with_framework(&self) -> Self {
        match self.questionnaire.as_deref().and_then(Questionnaire::with_pack) {
            Some(complete) => Self { questionnaire: Some(Arc::new(complete)), ..self.clone() },
            None => self.clone(),
        }
    }
}

impl Questionnaire {
    /// Returns whether it is for a later review of the same series as `other`. Only the due dates
    /// tell their order.
    fn follows(&self, other: &Self) -> bool {
        self.assessment == other.assessment && self.due.is_some() && self.due >= other.due
    }

    /// Returns a copy with the parts of its pack; `None` if that can't be read.
    fn with_pack(&self) -> Option<Self> {
        let framework = self.read_framework()?;
        let parts = split_pack(framework.hash(), &framework.canonical_bytes());
        Some(Self { pack: PackSource::Parts(parts), ..self.clone() })
    }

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

/// Returns the questions that the holder of `invite` answers before the admission.
fn questions_to_ask<'a>(
    review: &Review,
    framework: &'a Framework,
    invite: &Invite,
) -> Vec<&'a Node> {
    match invite.member {
        _ if invite.role < Role::Respondent => Vec::new(),
        Some(member) if !review.assignments.is_empty() => review.questions_of(framework, member),
        Some(_) | None => review.questions_for_invited(framework, invite),
    }
}

/// Returns the place where an invited device finds `framework`.
fn pack_source(framework: &Framework) -> PackSource {
    let id = framework.pack().id.to_string();
    if shipped_framework(&id).is_some_and(|it| it.hash() == framework.hash()) {
        return PackSource::Shipped(id);
    }
    let parts = split_pack(framework.hash(), &framework.canonical_bytes());
    let size: usize = parts.iter().map(Vec::len).sum();
    if size <= MAX_PACK { PackSource::Parts(parts) } else { PackSource::Withheld }
}

impl Replica {
    /// Adds the names and the questions of its invitation to `ticket`.
    pub fn complete_ticket(
        &mut self,
        ticket: Ticket,
        now: Timestamp,
    ) -> Result<Ticket, WriteError> {
        let control = self.control();
        let Some(invite) = control.invites.get(&ticket.invite_id()).cloned() else {
            return refuse_edit(RejectReason::NoSuchInvite);
        };
        let heading = TicketHeading {
            workspace: control.name.clone(),
            inviter: control.members.get(&invite.by).map_or_default(|it| it.name.clone()),
            invitee: invite.name.clone(),
            is_known: invite.member.is_some(),
            needs_words: invite.needs_words(),
        };
        let questionnaire = self.questionnaire_for(&invite, now)?.map(Arc::new);
        Ok(Ticket { heading, questionnaire, ..ticket })
    }

    /// Describes the latest open review with questions for the holder of `invite`, if the user is a
    /// facilitator.
    fn questionnaire_for(
        &mut self,
        invite: &Invite,
        now: Timestamp,
    ) -> Result<Option<Questionnaire>, WriteError> {
        if self.my_role() < Some(Role::Facilitator) {
            return Ok(None);
        }
        let workspace = self.snapshot();
        let control = self.control();
        let open = workspace.reviews.values().filter(|it| it.state == ReviewState::Open);
        let candidates = open.filter_map(|review| {
            let assessment = workspace.assessments.get(&review.assessment)?;
            let framework = workspace.framework_of(review)?;
            // A known person who has begun the review waits for their earlier answers instead.
            let has_begun =
                invite.member.is_some_and(|it| !control.lane_keys(review.id, it).is_empty());
            let questions = questions_to_ask(review, framework, invite);
            (!has_begun && !questions.is_empty())
                .then_some((review, assessment, framework, questions))
        });
        let Some((review, assessment, framework, questions)) =
            candidates.max_by_key(|(review, ..)| review.ordinal)
        else {
            return Ok(None);
        };
        let mut devices = control.devices.keys().chain(control.former.keys()).copied();
        let first_device = devices.find(|it| Some(MemberId::of_first_device(*it)) == invite.member);
        let key = self.in_transaction(|it| it.sealing_key(Audience::Facilitators, now))?;
        Ok(Some(Questionnaire {
            review: review.id,
            title: review.title.clone(),
            assessment: assessment.title.clone(),
            scope: assessment.scope.clone(),
            secrecy: review.secrecy,
            due: review.due,
            framework: framework.hash(),
            pack: pack_source(framework),
            asked: Questionnaire::encode_asked(framework, &questions),
            first_device,
            group_key: key.id(),
            group_recipient: identity_of_key(&key).device_card("").recipient,
        }))
    }

    /// Returns the sitting until this device has received its admission.
    pub(crate) fn pending_sitting(&self) -> Option<&Sitting> {
        let is_unknown = !self.is_known(&self.own_identity.device_id());
        self.state.sitting.as_deref().filter(|_| self.is_provisional() || is_unknown)
    }

    /// Returns whether this device has opened an invitation, and hasn't received its admission.
    pub fn is_joining(&self) -> bool {
        self.pending_sitting().is_some()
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

    /// Opens an invitation. The answers to an earlier one stay. In a later review, they are filled
    /// in and not yet sent.
    pub fn begin_sitting(&mut self, mut sitting: Sitting) -> Result<(), WriteError> {
        let now = sitting.began;
        let earlier_review = self.review_of_sitting();
        self.in_transaction(|it| {
            if let Some(earlier) = &it.state.sitting
                && (it.own_envelopes() > 0
                    || earlier.review().is_some_and(|id| it.state.drafts.has_any(id)))
            {
                sitting.continue_from(earlier);
            }
            it.write_sealed_value(SITTING, &Some(sitting))
        })?;
        self.rebuild_state()?;
        match earlier_review.zip(self.review_of_sitting()) {
            Some(((earlier, framework), (review, _))) if earlier.id != review.id => {
                self.fill_in_from(&earlier, &framework, &review, now)
            }
            Some(_) | None => Ok(()),
        }
    }

    fn review_of_sitting(&mut self) -> Option<(Arc<Review>, Arc<Framework>)> {
        let id = self.state.sitting.as_ref()?.review()?;
        self.snapshot_with_drafts().reviews.get(&id).cloned().zip(self.framework_of(id).ok())
    }

    /// Gives the user's answers in `earlier` again, to the same questions in `review`.
    fn fill_in_from(
        &mut self,
        earlier: &Review,
        earlier_framework: &Framework,
        review: &Review,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let Some(me) = self.me() else { return Ok(()) };
        let framework = self.framework_of(review.id)?;
        let mut answers = Vec::new();
        for question in review.questions_of(&framework, me) {
            if let Some(answer) = earlier.answer_of(me, &question.id)
                && earlier_framework.node(&question.id) == Some(question)
            {
                answers.push((question.id.clone(), Some(answer.clone())));
            }
        }
        if !answers.is_empty() {
            self.in_transaction(|it| it.draft_answers(review.id, &answers, now))?;
        }
        Ok(())
    }

    /// Reads the sitting, which another process may have changed. Adds its keys and pack, and its
    /// history while that is needed.
    pub(in crate::replica) fn read_sitting(&mut self) -> Result<(), StoreError> {
        if self.has_genesis() && self.state.sitting.is_none() {
            return Ok(());
        }
        let stored: Option<Box<Sitting>> = self.read_sealed_value(SITTING)?;
        if stored.is_none() && self.state.sitting.is_none() {
            return self.read_replaced_reply_keys();
        }
        if stored == self.state.sitting {
            return Ok(());
        }
        let earlier = std::mem::replace(&mut self.state.sitting, stored.clone());
        let Some(sitting) = stored else { return Ok(()) };
        if earlier.is_some_and(|it| it.request != sitting.request) {
            return self.rebuild_state();
        }
        let has_genesis = self.store.read_record(self.genesis_id())?.is_some();
        if !has_genesis && !self.is_provisional() {
            // Made-up admissions have no proofs. These views are discarded when the real history
            // arrives.
            let proofs = Arc::new(|_: &JoinClaim<'_>| true);
            self.state.views =
                WorkspaceViews::new(self.workspace, self.identity.device_id(), proofs);
        }
        let mut questions = Vec::new();
        if let Some(asked) = &sitting.questionnaire {
            self.state.keys.keyring.insert(self.identity.reply_lane_key(asked.review));
            self.state.reply_generation = self.read_sealed_value(REPLY_GENERATION)?;
            self.add_reply_text_keys(asked.review, self.state.reply_generation);
            // The pack's envelopes may arrive after the admission.
            let views = &mut self.state.views;
            if let Some(framework) =
                views.framework(asked.framework).or_else(|| asked.read_framework())
            {
                questions = asked.asked_questions(&framework);
                views.add_framework(framework);
            }
        }
        if has_genesis {
            return Ok(());
        }
        self.state.is_provisional = true;
        self.sealing = Sealing::AtOnce;
        for entry in sitting.history(&self.identity, questions) {
            self.state.views.add_operation(entry);
        }
        Ok(())
    }

    /// Adds the keys of a sitting that has ended. No other device may have the replaced ones, and
    /// this one has to read their text to erase it.
    fn read_replaced_reply_keys(&mut self) -> Result<(), StoreError> {
        let last: u32 = self.read_sealed_value(REPLY_GENERATION)?;
        if last > 0
            && let Some(asked) = self.read_sealed_value::<Option<Questionnaire>>(INVITATION_PACK)?
        {
            self.add_reply_text_keys(asked.review, last);
        }
        Ok(())
    }

    fn add_reply_text_keys(&mut self, review: ReviewId, last: u32) {
        for generation in 0..=last {
            self.state.keys.keyring.insert(self.identity.reply_text_key(review, generation));
        }
    }

    /// Adds the pack of the invitation if the log lacks one. The admission arrives before the packs
    /// do.
    pub(in crate::replica) fn read_invitation_pack(&mut self) -> Result<(), StoreError> {
        if self
            .control()
            .assessments
            .values()
            .all(|it| self.state.views.framework(it.framework).is_some())
        {
            return Ok(());
        }
        let asked: Option<Questionnaire> = self.read_sealed_value(INVITATION_PACK)?;
        let missing = asked.filter(|it| self.state.views.framework(it.framework).is_none());
        if let Some(framework) = missing.and_then(|it| it.read_framework()) {
            self.state.views.add_framework(framework);
        }
        Ok(())
    }

    /// Replaces the key for free text. A reply has the whole log, but only the latest key.
    pub(in crate::replica) fn replace_reply_key(
        &mut self,
        review: ReviewId,
    ) -> Result<(), WriteError> {
        let generation = self.state.reply_generation.saturating_add(1);
        self.state.reply_generation = generation;
        self.state.keys.keyring.insert(self.identity.reply_text_key(review, generation));
        self.write_sealed_value(REPLY_GENERATION, &generation)
    }

    /// Stores a submission of a provisional replica, and refuses any other operation.
    pub(in crate::replica) fn write_provisional_op(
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
            member: sitting.member(),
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

    /// Once this device is admitted, announces and submits all that no facilitator has delivered
    /// for it. In a closed review that waits for a correction. Returns whether the sitting has
    /// ended.
    pub(in crate::replica) fn finish_sitting(
        &mut self,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        let Some((sitting, me)) = self.state.sitting.as_ref().zip(self.me()) else {
            return Ok(false);
        };
        let answered = sitting.review().filter(|_| self.own_envelopes() > 0);
        if let Some(review) = answered
            && (self.my_role() < Some(Role::Respondent)
                || self.control().review(review).is_none_or(|it| it.state == ReviewState::Closed)
                || self.framework_of(review).is_err())
        {
            return Ok(false);
        }
        self.in_transaction(|replica| {
            match replica.state.sitting.clone().zip(answered) {
                Some((sitting, review)) if me == sitting.member() => {
                    replica.announce_sitting(&sitting, review, now)?;
                }
                Some((sitting, review)) => replica.repeat_sitting(&sitting, review, me, now)?,
                None => {}
            }
            if let Some(asked) =
                replica.state.sitting.as_ref().and_then(|it| it.questionnaire.clone())
            {
                replica.write_sealed_value(INVITATION_PACK, &Some(asked))?;
            }
            replica.write_sealed_value(SITTING, &None::<Sitting>)
        })?;
        self.state.sitting = None;
        Ok(true)
    }

    fn announce_sitting(
        &mut self,
        sitting: &Sitting,
        review: ReviewId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let me = sitting.member();
        let device = self.identity.device_id();
        let text_key = self.identity.reply_text_key(review, self.state.reply_generation);
        self.share_personal_key(Personal::Notes(me), &text_key, now)?;
        if self.state.device_logs.last_in_lane(StreamId::lane(review, me), device).is_none() {
            return Ok(());
        }
        self.announce_key(review, me, &self.identity.reply_lane_key(review), now)?;
        self.expect_replaced_text(review)?;
        if let Some(claim) = sitting.submissions.last()
            && !self.control().is_reply_settled(sitting.request.invite, device, claim)
        {
            let keeps_earlier = device != sitting.first_device();
            self.write_op(
                ControlOp::Submit { review, heads: claim.heads.clone(), keeps_earlier },
                now,
            )?;
        }
        Ok(())
    }

    /// Gives the answers again as `me`. The user gave them as a new person and was then invited as
    /// that member, so their envelopes belong to no lane. What the member has answered since on
    /// another device stays.
    fn repeat_sitting(
        &mut self,
        sitting: &Sitting,
        review: ReviewId,
        me: MemberId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let mut store = SqliteStore::in_memory()?;
        for name in [SITTING, REPLY_GENERATION] {
            store.set_local_value(name, &self.store.read_local_value(name)?.unwrap_or_default())?;
        }
        let mut copy = Self::open(self.workspace, self.identity.clone(), Box::new(store))?;
        copy.accept_records(&self.own_records()?)?;
        let snapshot = copy.snapshot();
        let Some(lane) =
            snapshot.reviews.get(&review).and_then(|it| it.lanes.get(&sitting.member()))
        else {
            return Ok(());
        };
        let current = self.snapshot();
        let own = current.reviews.get(&review).and_then(|it| it.lanes.get(&me));
        let answered_at = |question: &NodeId| Some(own?.answers.get(question)?.now.at);
        for (question, text) in lane.notes.clone() {
            let has_note = own.is_some_and(|it| it.notes.contains_key(&question));
            if !has_note && answered_at(&question).is_none() {
                self.edit_free_text(
                    FreeTextEdit::Note { review, member: me, question, text },
                    now,
                )?;
            }
        }
        let given = lane
            .answers
            .iter()
            .filter(|(id, it)| it.now.answer.is_some() && answered_at(id) < Some(it.now.at));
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
