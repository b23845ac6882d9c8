//! Edits as envelopes. A transaction asks the model whether the user may write them, and checks
//! that what they name exists.
//!
//! An [`Edit`] is a change that the user asks for. It becomes *operations* of the control history
//! (members, reviews, keys), changes to a lane or dossier, or both. An operation gets an envelope
//! of its own; changes may wait as [`unsent`] edits. `commit_*` methods run a transaction, and the
//! `write_*` methods here must be called within one.

pub(super) mod amendments;
mod continuation;
mod dossier;
pub(super) mod drafts;
pub(super) mod founding;
pub(super) mod free_text;
mod guest_batches;
mod guest_requests;
pub(super) mod guests;
mod judgement;
mod large_reviews;
mod migrate;
pub(super) mod names;
mod past_reviews;
mod removal;
mod sign_off;
pub(super) mod submission;
pub(super) mod unsent;

use std::iter;

use muster_base::{
    ids::{AssessmentId, EnvelopeId, FrameworkHash, NodeId, ReviewId, StreamId},
    progress::WorkProgress,
    time::Timestamp,
};
use muster_model::{
    content::{
        action,
        edit::{Edit, GuestEdit},
        free_text::{FreeTextEdit, Subject},
    },
    control::{
        FreeTextScope, ReviewState,
        fold::RejectReason,
        op::{ControlBody, ControlEntry, ControlOp as Op, RevealedLane, ReviewDate},
    },
    rights::{
        checked_name,
        refusal::{NamedItem, Refusal},
    },
};
use muster_scoring::{answer::setting::Setting, framework::Framework};

use self::guests::with_recording;
use super::{
    Replica,
    keys::rule::{Audience, SealingKey},
    receive::{device_logs::LogWriter, framework_packs},
};
use crate::{
    format::{
        envelope::{EnvelopeKind, VerifiedEnvelope},
        randomness::RandomnessError,
    },
    store::StoreError,
};

/// Reason why nothing was written.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    /// The edit is invalid or not allowed.
    #[error("the edit was refused")]
    Refused(Refusal),
    /// The log could not be written.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The operating system gives no randomness.
    #[error(transparent)]
    NoRandomness(#[from] RandomnessError),
}

impl From<Refusal> for WriteError {
    fn from(why: Refusal) -> Self {
        Self::Refused(why)
    }
}

/// Ids of the envelopes and unsent edits that were asked for, in order, or the reason why none was
/// written.
pub(super) type WriteResult = Result<Vec<EnvelopeId>, WriteError>;

pub(super) fn refuse_edit<T>(why: impl Into<Refusal>) -> Result<T, WriteError> {
    Err(WriteError::Refused(why.into()))
}

/// Returns the payload for `body`. Only an operation of a newer version has none.
fn encode_control_body(body: &ControlBody) -> Result<Vec<u8>, WriteError> {
    body.encode().or_else(|_err| refuse_edit(RejectReason::Newer))
}

/// Returns whether `edit` changes a lane or dossier, and computes no pin or cutoff.
fn is_document_edit(edit: &Edit) -> bool {
    matches!(
        edit,
        Edit::Answer { .. }
            | Edit::Guest(GuestEdit::Answer { .. })
            | Edit::FreeText(FreeTextEdit::Note { .. })
            | Edit::Agree { .. }
            | Edit::Comment { .. }
            | Edit::CommentAction { .. }
            | Edit::Set { .. }
            | Edit::Plan { .. }
            | Edit::FollowUp { .. }
    )
}

/// Returns the review whose settings or state `edit` changes.
fn amended_review(edit: &Edit) -> Option<ReviewId> {
    let (Edit::Set { review: Some(review), .. }
    | Edit::AcceptLate { review, .. }
    | Edit::DiscardCorrection(review)
    | Edit::RemoveReview(review)
    | Edit::RestoreReview(review)) = edit
    else {
        return edit.concluded_review();
    };
    Some(*review)
}

impl Replica {
    /// Writes an edit of the user. Returns the ids of its envelopes and unsent edits, which are on
    /// disk then. After an error nothing has changed.
    pub fn commit_edit(&mut self, edit: Edit, now: Timestamp) -> WriteResult {
        self.commit_edits(vec![edit], now)
    }

    /// Writes several edits like [`Self::commit_edit`], in one transaction. Each sees the effects
    /// of those before it.
    pub fn commit_edits(&mut self, edits: Vec<Edit>, now: Timestamp) -> WriteResult {
        self.commit_unless(edits, now, |_, _| Ok(false))
    }

    /// Like [`Self::save_edits`]. Cancelling `progress` ends the transaction without a change.
    pub(crate) fn save_counted(
        &mut self,
        edits: Vec<Edit>,
        now: Timestamp,
        progress: &WorkProgress,
    ) -> WriteResult {
        // Answers take nearly all the time of a large change.
        let answers = edits.iter().filter(|it| {
            matches!(
                it,
                Edit::Answer { .. }
                    | Edit::Guest(GuestEdit::Answer { .. } | GuestEdit::AnswerByName { .. })
            )
        });
        self.saving = Some(progress.count_to(answers.count() as u64));
        let saved = self.save_edits(edits, now);
        self.saving = None;
        saved
    }

    /// Adds `edits` to the progress of the change. Fails if the user has cancelled it.
    fn count_saved(&self, edits: usize) -> Result<(), Refusal> {
        self.saving.iter().try_for_each(|it| it.advance(edits)).map_err(|_err| Refusal::Cancelled)
    }

    /// Writes those of `edits` that `is_taken` doesn't take, in the same transaction.
    fn commit_unless(
        &mut self,
        edits: Vec<Edit>,
        now: Timestamp,
        is_taken: impl Fn(&mut Self, &Edit) -> Result<bool, WriteError>,
    ) -> WriteResult {
        self.new_recovery_code = None;
        self.in_transaction(|replica| {
            let mut envelopes = Vec::new();
            let mut edits = edits.into_iter().peekable();
            let mut workspace = replica.snapshot();
            let mut has_written_operations = false;
            let overfull = replica.overfull_reviews();
            while let Some(first) = edits.next() {
                // Only operations change rights, and the fold checks those that follow them.
                if has_written_operations && !workspace.permissions_for(&first).is_empty() {
                    workspace = replica.snapshot();
                    has_written_operations = false;
                }
                let similar = guest_batches::take_similar(&first, &mut edits);
                iter::once(&first).chain(&similar).try_for_each(|it| workspace.may_write(it))?;
                has_written_operations |= !is_document_edit(&first);
                if !is_taken(replica, &first)? {
                    envelopes.extend(replica.write_with_similar(first, similar, now)?);
                }
            }
            replica.check_number_of_people(&overfull)?;
            replica.count_saved(0)?;
            // An edit that was sealed meanwhile precedes one of the other envelopes in its log.
            envelopes.retain(|id| replica.is_unsent(id) || replica.state.index.contains(id));
            Ok(envelopes)
        })
    }

    /// Writes one operation in a transaction of its own.
    pub(super) fn commit_op(&mut self, op: Op, now: Timestamp) -> Result<EnvelopeId, WriteError> {
        self.in_transaction(|it| it.write_op(op, now))
    }

    /// Runs `work` in one transaction that no other process can interleave with.
    pub(super) fn in_transaction<T>(
        &mut self,
        work: impl FnOnce(&mut Self) -> Result<T, WriteError>,
    ) -> Result<T, WriteError> {
        self.store.begin()?;
        if let Err(err) = self.read_new_records() {
            self.store.rollback()?;
            return Err(err.into());
        }
        let before = (self.revision, self.unsent_edits());
        let done = work(self).and_then(|done| {
            if self.state.lacks_document() {
                let why = std::io::Error::other("earlier answers could not be read");
                return Err(StoreError::Io(why).into());
            }
            self.write_applied_heads()?;
            self.store.commit()?;
            Ok(done)
        });
        if done.is_err() {
            self.store.rollback()?;
            // The state may contain envelopes and edits that weren't stored.
            if (self.revision, self.unsent_edits()) != before {
                self.rebuild_state()?;
            }
        } else if let Err(err) = self.erase_ordered() {
            // The change is stored. `finish_erasure` tries again, and returns the error.
            tracing::warn!(%err, "content that was erased is still on the disk");
        }
        done
    }

    #[expect(clippy::too_many_lines, reason = "one arm for each edit")]
    pub(super) fn write_edit(&mut self, edit: Edit, now: Timestamp) -> WriteResult {
        // The choice of a side decides who may read this device's unsent edits.
        if !matches!(edit, Edit::ChooseSide(_)) && !is_document_edit(&edit) {
            self.write_unsent_edits()?;
        }
        if let Some(review) = edit.changed_review().or_else(|| amended_review(&edit)) {
            self.read_review(review)?;
        }
        match edit {
            Edit::Answer { review, answers } => self.write_in_lane(review, None, now, |it| {
                it.write_answers(review, &with_recording(answers, None), now)
            }),
            Edit::FreeText(edit) => self.edit_free_text(edit, now),
            Edit::Guest(edit) => self.edit_guest(edit, now),
            Edit::Agree { review, agreed } => self.write_agreements(review, agreed, now),
            Edit::Comment { review, question, text } => self.comment(review, question, text, now),
            Edit::CommentAction { assessment, action, text } => {
                self.comment_action(assessment, action, text, now)
            }
            Edit::Set { assessment, review, settings } => {
                self.write_settings(assessment, review, &settings, now)
            }
            Edit::FollowUp { assessment, entries } => {
                self.write_follow_ups(assessment, entries, now)
            }
            Edit::Plan { assessment, entries } => self.write_plan(assessment, &entries, now),
            Edit::Accept(device) => self.admit_waiting(device, now),
            Edit::Refuse(device) => self.write_one(Op::Refuse { device }, now),
            Edit::RevokeInvite(invite) => self.write_one(Op::RevokeInvite { invite }, now),
            Edit::Invite { invite, role, member, dimensions, expires, name } => {
                let name = checked_name(&name, NamedItem::Member)?;
                self.write_one(Op::Invite { invite, role, member, dimensions, expires, name }, now)
            }
            Edit::CreateAssessment { pack, title, scope } => {
                self.create_assessment(&pack, &title, &scope, now)
            }
            Edit::Migrate { from, pack } => self.migrate_assessment(from, &pack, now),
            Edit::OpenReview { .. }
            | Edit::OpenFirstReview { .. }
            | Edit::OpenWithQuestions { .. } => self.write_opening(edit, None, now),
            Edit::ExtendReview { open } => self.extend_review(*open, now),
            Edit::OpenPastReview { open, day, imported } => {
                self.open_past_review(*open, day, imported, now)
            }
            Edit::Assign { review, member, add, remove } => {
                self.write_assignment(Op::Assign { review, member, add, remove }, now)
            }
            Edit::Submit(review) => self.write_in_lane(review, None, now, |it| {
                it.send_drafts(review, now)?;
                it.write_submission(review, now)
            }),
            Edit::Reveal(review) => self.write_reveal(review, now),
            Edit::AcceptLate { review, member } => self.accept_late(review, member, now),
            Edit::CloseReview(review) => self.close_review(review, now),
            Edit::Rename { of, to } => self.correct_name(of, &to, now),
            Edit::SetDue { review, due } => self.write_one(Op::SetDue { review, due }, now),
            Edit::DiscardCorrection(review) => self.discard_correction(review, now),
            Edit::CorrectReview { review, reason } => self.correct_review(review, reason, now),
            Edit::RemoveReview(review) => self.write_one(Op::RemoveReview { review }, now),
            Edit::RestoreReview(review) => self.restore_review(review, now),
            Edit::SetRole { member, role } => self.set_role(member, role, now),
            Edit::Remove(member) => self.remove_member(member, now),
            Edit::RemoveWithAnswers(member) => self.remove_with_answers(member, now),
            Edit::RevokeDevice(device) => self.revoke_device(device, now),
            Edit::ApproveDevice(device) => self.write_one(Op::ApproveDevice { device }, now),
            Edit::DecideWork { member, decision } => self.decide_work(member, decision, now),
            Edit::ChooseSide(claim) => self.choose_side(claim, now),
            Edit::EraseInterviews => self.erase_interviews(now),
            Edit::ReplaceRecoveryCode => self.write_code_to_show(now),
            Edit::AskToSign { review, add, remove } => {
                self.write_one(Op::AskToSign { review, add, remove }, now)
            }
            Edit::SignOff { review, fingerprint, note } => {
                self.sign_off(review, &fingerprint, note.trim(), now)
            }
            Edit::Finish { review, fingerprint, note, author } => {
                self.check_fingerprint(review, &fingerprint)?;
                self.finish_review(review, note.trim(), author, now)
            }
        }
    }

    fn comment(
        &mut self,
        review: ReviewId,
        question: NodeId,
        text: String,
        now: Timestamp,
    ) -> WriteResult {
        self.check_question(review, &question)?;
        action::check_comment(&text).map_err(Refusal::from)?;
        let me = self.me().ok_or(Refusal::NotAdmitted)?;
        self.append_text(
            FreeTextScope::Discussion(review).of(me),
            Subject::Comment(question),
            text,
            now,
        )
    }

    /// Writes an operation like [`Self::write_op`] and returns its envelope as a list.
    pub(super) fn write_one(&mut self, op: Op, now: Timestamp) -> WriteResult {
        Ok(vec![self.write_op(op, now)?])
    }

    /// Writes an operation to the control history, sealed with the current control key, and applies
    /// it. An operation that the fold would reject is refused.
    pub(super) fn write_op(&mut self, op: Op, now: Timestamp) -> Result<EnvelopeId, WriteError> {
        if self.is_provisional() {
            return self.write_provisional_op(op, now);
        }
        let key = self.key_for_operations(now)?;
        self.write_op_under(&key, op, now)
    }

    /// Seals the unsent edits, which precede every operation, and returns the control key.
    pub(super) fn key_for_operations(&mut self, now: Timestamp) -> Result<SealingKey, WriteError> {
        self.write_unsent_edits()?;
        self.sealing_key(Audience::Members, now)
    }

    /// Writes an operation like [`Self::write_op`], under `key`. The operations of one removal
    /// share a key, which the removed devices have.
    pub(super) fn write_op_under(
        &mut self,
        key: &SealingKey,
        op: Op,
        now: Timestamp,
    ) -> Result<EnvelopeId, WriteError> {
        let body = ControlBody { parents: self.state.views.next_parents(), at: now, op };
        let payload = encode_control_body(&body)?;
        let envelope =
            self.next_envelope(EnvelopeKind::Control, StreamId::CONTROL, key, &payload)?;
        let id = envelope.id();
        let author = self.identity.device_id();
        // `check_effect` returns the reason if the fold would reject the operation. Refusing it
        // before it is appended spares rebuilding the state.
        match self.state.views.check_effect(ControlEntry {
            id,
            author,
            sealing_key: Some(key.id()),
            body,
        }) {
            Some(why) => refuse_edit(why),
            None => self.append_envelope(envelope),
        }
    }

    /// Encrypts, signs, appends and applies one envelope.
    pub(super) fn write_envelope(
        &mut self,
        kind: EnvelopeKind,
        stream: StreamId,
        key: &SealingKey,
        payload: &[u8],
    ) -> Result<EnvelopeId, WriteError> {
        let envelope = self.next_envelope(kind, stream, key, payload)?;
        self.append_envelope(envelope)
    }

    /// Writes several envelopes, and applies their edits together.
    fn write_envelopes(
        &mut self,
        kind: EnvelopeKind,
        stream: StreamId,
        key: &SealingKey,
        payloads: impl Iterator<Item = Vec<u8>>,
    ) -> WriteResult {
        let mut ids = Vec::new();
        for payload in payloads {
            let envelope = self.next_envelope(kind, stream, key, &payload)?;
            ids.push(self.store_envelope(envelope)?);
        }
        self.process_pending();
        Ok(ids)
    }

    /// Seals and signs the envelope that comes next in this device's log.
    fn next_envelope(
        &self,
        kind: EnvelopeKind,
        stream: StreamId,
        key: &SealingKey,
        payload: &[u8],
    ) -> Result<VerifiedEnvelope, WriteError> {
        let mut writer = LogWriter {
            crypto: &*self.crypto,
            identity: &self.identity,
            workspace: Some(self.workspace),
            head: self.state.device_logs.log_head(self.identity.device_id()),
        };
        writer.next_envelope(kind, stream, key, payload)
    }

    fn append_envelope(&mut self, envelope: VerifiedEnvelope) -> Result<EnvelopeId, WriteError> {
        let id = self.store_envelope(envelope)?;
        self.process_pending();
        Ok(id)
    }

    fn store_envelope(&mut self, envelope: VerifiedEnvelope) -> Result<EnvelopeId, WriteError> {
        self.count_saved(0)?;
        let id = envelope.id();
        self.read_review_of(envelope.header().stream)?;
        self.store.append_envelopes(std::slice::from_ref(&envelope))?;
        self.store.copy_records(&[id])?;
        self.apply_envelope(envelope);
        Ok(id)
    }

    /// Writes an assessment, and its framework if that is new.
    pub(super) fn write_assessment(
        &mut self,
        pack: &[u8],
        title: String,
        scope: String,
        now: Timestamp,
    ) -> WriteResult {
        let framework = Framework::parse_received(pack).map_err(|problems| {
            let first = problems.first().map_or_default(ToString::to_string);
            WriteError::Refused(Refusal::BadPack { problems: problems.len(), first })
        })?;
        let hash = framework.hash();
        let mut ids = Vec::new();
        if self.state.views.framework(hash).is_none() {
            ids.extend(self.write_pack(hash, &framework.canonical_bytes(), now)?);
        }
        ids.push(self.write_op(Op::CreateAssessment { framework: hash, title, scope }, now)?);
        Ok(ids)
    }

    fn write_pack(&mut self, hash: FrameworkHash, canonical: &[u8], now: Timestamp) -> WriteResult {
        let key = self.sealing_key(Audience::Members, now)?;
        let parts = framework_packs::split_pack(hash, canonical);
        parts
            .iter()
            .map(|part| self.write_envelope(EnvelopeKind::Pack, StreamId::PACKS, &key, part))
            .collect()
    }

    fn write_assignment(&mut self, op: Op, now: Timestamp) -> WriteResult {
        if let Op::Assign { review, add, .. } = &op {
            for node in add {
                if self.framework_of(*review)?.node(node).is_none() {
                    return refuse_edit(Refusal::AssignedUnknown { node: node.clone() });
                }
            }
        }
        self.write_one(op, now)
    }

    /// Writes an edit that opens a review, and refuses any other.
    pub(super) fn write_opening(
        &mut self,
        edit: Edit,
        date: Option<ReviewDate>,
        now: Timestamp,
    ) -> WriteResult {
        if let Edit::OpenWithQuestions { open, baselines } = edit {
            let mut ids = self.write_opening(*open, date, now)?;
            let workspace = self.snapshot();
            let opened = ids.iter().find_map(|it| workspace.reviews.get(&ReviewId::of_op(*it)));
            let opened = opened.ok_or(Refusal::NoReview)?;
            if opened.settings.baselines() != baselines {
                let settings = [Setting::Baselines(baselines)];
                ids.extend(self.write_settings(
                    opened.assessment,
                    Some(opened.id),
                    &settings,
                    now,
                )?);
            }
            return Ok(ids);
        }
        if let Edit::OpenReview { assessment, title, secrecy, due, assignments } = edit {
            let op = Op::OpenReview { assessment, title, secrecy, due, assignments, date };
            return self.open_review(op, now);
        }
        let Edit::OpenFirstReview { create, title, secrecy, due, assignments } = edit else {
            return refuse_edit(Refusal::NoReview);
        };
        let mut ids = self.write_edit(*create, now)?;
        let mut created = ids.iter().copied().map(AssessmentId::of_op);
        let assessment = created.find(|it| self.control().assessments.contains_key(it));
        let assessment = assessment.ok_or(Refusal::NoAssessment)?;
        let op = Op::OpenReview { assessment, title, secrecy, due, assignments, date };
        ids.extend(self.open_review(op, now)?);
        Ok(ids)
    }

    fn open_review(&mut self, op: Op, now: Timestamp) -> WriteResult {
        if let Op::OpenReview { assessment, title, assignments, .. } = &op {
            checked_name(title, NamedItem::Review)?;
            self.check_review_title(*assessment, title)?;
            let framework = self.assessment_framework(*assessment)?;
            for (member, node) in assignments {
                if !self.control().members.contains_key(member) {
                    return refuse_edit(Refusal::AssignedStranger);
                }
                if framework.node(node).is_none() {
                    return refuse_edit(Refusal::AssignedUnknown { node: node.clone() });
                }
            }
        }
        let opening = self.write_opening_op(op, now)?;
        self.store_previous_ratings(ReviewId::of_op(opening), now)?;
        self.clear_foreign_author(ReviewId::of_op(opening), now)?;
        Ok(vec![opening])
    }

    /// Writes the reveal. It names each lane's heads that count, and publishes the lane keys that
    /// this device has.
    ///
    /// A lane with several keys gets one entry per key.
    fn write_reveal(&mut self, review: ReviewId, now: Timestamp) -> WriteResult {
        let control = self.control();
        let folded_review = control.reviews.get(&review).ok_or(Refusal::NoReview)?;
        if folded_review.state == ReviewState::Revealed {
            return refuse_edit(RejectReason::AlreadyRevealed);
        }
        let mut lanes = Vec::new();
        // The reveal pins the heads of each lane: the latest edits that count. A lane has none, and
        // is left out, if its member submitted nothing and its answers can't be read here.
        let pinned_heads = self.state.views.heads_to_pin(review);
        for (member, heads) in pinned_heads.into_iter().filter(|(_, heads)| !heads.is_empty()) {
            let keys_to_publish: Vec<[u8; 32]> =
                self.keys_of_lane(review, member).map(|it| *it.as_bytes()).collect();
            if keys_to_publish.is_empty() {
                lanes.push(RevealedLane { member, key: None, heads });
                continue;
            }
            for key in keys_to_publish {
                lanes.push(RevealedLane { member, key: Some(key), heads: heads.clone() });
            }
        }
        let written = self.write_one(Op::Reveal { review, lanes }, now)?;
        // Decisions about the previous review may have arrived since this one was opened.
        self.store_previous_ratings(review, now)?;

        Ok(written)
    }

    pub(super) fn reveal_if_open(&mut self, review: ReviewId, now: Timestamp) -> WriteResult {
        if self.control().review(review).is_some_and(|it| it.reveal.is_none()) {
            self.write_edit(Edit::Reveal(review), now)
        } else {
            Ok(Vec::new())
        }
    }

    pub(super) fn framework_of(
        &self,
        review: ReviewId,
    ) -> Result<std::sync::Arc<Framework>, WriteError> {
        let folded_review = self.control().review(review).ok_or(Refusal::NoReview)?;
        self.assessment_framework(folded_review.assessment)
    }

    pub(super) fn assessment_framework(
        &self,
        assessment: AssessmentId,
    ) -> Result<std::sync::Arc<Framework>, WriteError> {
        let record = self.control().assessments.get(&assessment).ok_or(Refusal::NoAssessment)?;
        let pack = self.state.views.framework(record.framework);
        pack.ok_or(WriteError::Refused(Refusal::PackNotHere))
    }

    pub(super) fn check_question(
        &self,
        review: ReviewId,
        question: &NodeId,
    ) -> Result<(), WriteError> {
        let framework = self.framework_of(review)?;
        if framework.node(question).is_some_and(muster_scoring::framework::Node::is_question) {
            Ok(())
        } else {
            refuse_edit(Refusal::NoQuestion { question: question.clone() })
        }
    }
}
