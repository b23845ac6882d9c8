//! Holds the decrypted content of a workspace's envelopes, and builds the
//! [`Workspace`](super::Workspace) snapshot from it.
//!
//! There are two kinds of content: *operations* of the control history, and *changes*, each of
//! which is an edit of a lane or dossier with the data of its envelope. The control history decides
//! who may write which document.
//!
//! Envelopes may arrive in any order and repeatedly. Changes that can't be applied yet wait, and
//! unauthorised ones are refused. If new operations alter write permissions, the affected lanes and
//! dossiers are rebuilt.

mod agreements;
mod ancestors;
mod authority;
mod batch;
mod documents;
mod expired;
mod fingerprint;
mod free_text;
mod lane;
mod late_work;
mod log_order;
mod reports;
mod review;
mod settings;
mod sign_off;
mod snapshot;
mod unread;
mod unreadable;

#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    sync::{Arc, OnceLock},
};

use muster_base::{
    ids::{
        AssessmentId, DeviceId, EditId, EnvelopeId, FrameworkHash, InviteId, KeyId, MemberId,
        NodeId, ReviewId, StreamId, WorkspaceId,
    },
    tasks::TaskRunner,
};
use muster_scoring::framework::Framework;

pub(crate) use self::fingerprint::fingerprint_text;
use self::{
    documents::DocumentStore, free_text::FreeTextStore, lane::pinned_edits, log_order::LogOrder,
    review::ReviewCache, sign_off::CheckedSignature, unread::UnreadReviews,
};
pub use self::{
    documents::{DocumentSource, DocumentSummary},
    free_text::replaced::ReplacedTexts,
    late_work::LateEnvelope,
    log_order::LogLink,
    unread::ReviewLoader,
};
use super::{GuestHistory, QuestionHistory};
use crate::{
    control::{
        Visibility,
        fold::{ControlState, FoldedReview, JoinClaim, RejectReason, Standpoint, fold_history},
        history_event::HistoryLine,
        op::ControlEntry,
    },
    document::{DocumentEdit, Dossier, EditError, Lane, SharedDocument},
};

/// Returns whether the holder of the key and the device signed a claim. The cryptography lives
/// elsewhere.
pub type VerifyClaim = Arc<dyn Fn(&JoinClaim<'_>) -> bool + Send + Sync>;

/// Returns whether this device can read the lane of a member in a review.
pub type HasLaneKey<'a> = &'a (dyn Fn(ReviewId, MemberId) -> bool + Sync);

/// Decrypted content of one workspace on this device, with caches for building its snapshots.
/// Content may be added in any order.
pub struct WorkspaceViews {
    workspace: WorkspaceId,
    device: DeviceId,
    verify_claim: VerifyClaim,
    entries: Arc<BTreeMap<EnvelopeId, ControlEntry>>,
    /// Cache for the signature checks of join claims, by operation: the public key that was used,
    /// and whether the proof was valid.
    ///
    /// The history is folded often, and signatures are slow to check.
    checked_proofs: BTreeMap<EnvelopeId, OnceLock<(InviteId, bool)>>,
    standpoint: Standpoint,
    /// Folded on first use.
    control: OnceLock<ControlState>,
    /// The operation that [`Self::check_effect`] tried last, and the state with it. If that
    /// operation is added next, the history needn't be folded again.
    next_state: Option<(EnvelopeId, OnceLock<ControlState>)>,
    batch: Option<batch::OperationBatch>,
    /// Whether the lanes and dossiers were built with the current control history.
    is_up_to_date: bool,
    frameworks: BTreeMap<FrameworkHash, Arc<Framework>>,
    /// Packs that have arrived, but can't be read.
    newer_packs: BTreeSet<FrameworkHash>,
    /// Envelopes that can't be read, with their authors.
    unknown_envelopes: BTreeMap<EnvelopeId, DeviceId>,
    logs: LogOrder,
    documents: DocumentStore,
    free_text: FreeTextStore,
    /// The control history as snapshots show it.
    events: OnceLock<Arc<Vec<HistoryLine>>>,
    cache: ReviewCache,
    past_plans: reports::PastPlans,
    unread: UnreadReviews,
    /// Checked signatures, by operation.
    checked_signatures: BTreeMap<EnvelopeId, CheckedSignature>,
}

/// A change of a lane or dossier, as an opened envelope carries it. The same edit may come in
/// several envelopes; it counts if one of them does.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DocumentChange {
    /// For an edit that is in no envelope yet, an id of its own that is in no log.
    pub envelope: EnvelopeId,
    /// Its place among the edits of the envelope, from 0.
    pub position: u16,
    /// The device that signed it.
    pub author: DeviceId,
    /// The lane or dossier that it belongs to.
    pub stream: StreamId,
    /// The key its envelope is sealed with; `None` where nothing was sealed.
    pub sealing_key: Option<KeyId>,
    /// The decoded edit, or the reason why the payload is none.
    pub edit: Result<Arc<DocumentEdit>, EditError>,
}

/// The envelope of a change, and its position there.
type ChangeId = (EnvelopeId, u16);

impl DocumentChange {
    /// Reads the first edit in an envelope that `author` signed.
    pub fn decode(
        envelope: EnvelopeId,
        author: DeviceId,
        stream: StreamId,
        sealing_key: Option<KeyId>,
        payload: &[u8],
    ) -> Self {
        let edit = DocumentEdit::decode(stream, author, payload).map(Arc::new);
        Self { envelope, position: 0, author, stream, sealing_key, edit }
    }

    fn id(&self) -> ChangeId {
        (self.envelope, self.position)
    }

    fn edit_id(&self) -> Option<EditId> {
        self.edit.as_ref().ok().map(|it| it.id)
    }

    /// Returns whether it only reports the status of actions. In a dossier, every member may do
    /// that.
    fn only_reports_status(&self) -> bool {
        self.edit.as_ref().is_ok_and(|it| Dossier::only_reports_status(it))
    }
}

impl fmt::Debug for WorkspaceViews {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("WorkspaceViews")
            .field("workspace", &self.workspace)
            .field("device", &self.device)
            .field("operations", &self.entries.len())
            .finish_non_exhaustive()
    }
}

impl WorkspaceViews {
    /// Makes the views of `workspace` on `device`, with nothing in them.
    pub fn new(workspace: WorkspaceId, device: DeviceId, verify_claim: VerifyClaim) -> Self {
        Self {
            workspace,
            device,
            verify_claim,
            checked_proofs: BTreeMap::new(),
            entries: Arc::default(),
            standpoint: Standpoint::new(device),
            control: OnceLock::new(),
            next_state: None,
            batch: None,
            is_up_to_date: false,
            frameworks: BTreeMap::new(),
            newer_packs: BTreeSet::new(),
            unknown_envelopes: BTreeMap::new(),
            logs: LogOrder::default(),
            documents: DocumentStore::default(),
            free_text: FreeTextStore::default(),
            events: OnceLock::new(),
            cache: ReviewCache::default(),
            past_plans: BTreeMap::new(),
            unread: UnreadReviews::default(),
            checked_signatures: BTreeMap::new(),
        }
    }

    /// Lets `runner` build and read several documents in parallel.
    pub fn set_task_runner(&mut self, runner: TaskRunner) {
        self.documents.runner = runner;
    }

    /// Adds an operation of the control history, which is folded on next use.
    pub fn add_operation(&mut self, entry: ControlEntry) {
        let id = entry.id;
        if self.entries.contains_key(&id) {
            return;
        }
        if let Some(list) = self.waiting_list(&entry.body.op) {
            return list.push(entry);
        }
        self.standpoint.add_operation(&entry);
        Arc::make_mut(&mut self.entries).insert(id, entry);
        self.checked_proofs.insert(id, OnceLock::new());
        let next_state = self.next_state.take().filter(|&(tried, _)| tried == id);
        self.control = next_state.map_or_default(|(_, state)| state);
        self.is_up_to_date = false;
    }

    /// Returns how many operations were added. As long as there are no more, the folded history is
    /// the same.
    pub fn operation_count(&self) -> usize {
        self.entries.len()
    }

    /// Returns the operation in the envelope `id`, whether or not it has effect.
    pub fn operation(&self, id: EnvelopeId) -> Option<&ControlEntry> {
        self.entries.get(&id)
    }

    /// Returns why `entry` would have no effect, if so. It isn't added. In a batch,
    /// [`Self::end_batch`] may tell instead.
    pub fn check_effect(&mut self, entry: ControlEntry) -> Option<RejectReason> {
        let id = entry.id;
        if self.entries.contains_key(&id) || self.waiting_list(&entry.body.op).is_some() {
            return None;
        }
        // The history is folded with the operation, which is then taken out again.
        let control = std::mem::take(&mut self.control);
        let is_up_to_date = self.is_up_to_date;
        self.add_operation(entry);
        let line = self.control().log.iter().find(|it| it.op == id);
        let reject_reason = line.and_then(|it| it.reject_reason);
        Arc::make_mut(&mut self.entries).remove(&id);
        self.checked_proofs.remove(&id);
        let next = std::mem::replace(&mut self.control, control);
        self.is_up_to_date = is_up_to_date;
        self.next_state = Some((id, next));
        reject_reason
    }

    /// Records the place of an envelope in its author's log.
    ///
    /// Call this for every envelope, also one that can't be decrypted, and before adding its
    /// content. If the device is removed, only the changes up to a certain point of its log count.
    pub fn add_log_link(&mut self, link: LogLink) {
        if self.logs.add_link(link) && self.documents.authority.has_cutoffs(link.author) {
            self.is_up_to_date = false;
        }
    }

    /// Returns whether [`Self::add_log_link`] recorded `envelope` as number `seq` of `author`.
    pub fn has_log_link(&self, author: DeviceId, seq: u32, envelope: EnvelopeId) -> bool {
        self.logs.contains(author, seq, envelope)
    }

    /// Makes a framework available to the assessments that name its hash. Adding it again has no
    /// effect.
    pub fn add_framework(&mut self, framework: impl Into<Arc<Framework>>) {
        let framework = framework.into();
        self.frameworks.entry(framework.hash()).or_insert(framework);
    }

    /// Adds changes, in any order. Adding many in one call is much quicker than one by one.
    pub fn add_changes(&mut self, changes: Vec<DocumentChange>) {
        // Folding is slow, so it is put off if the permissions known so far allow all of these
        // changes.
        if !self.documents.permits(&changes) {
            self.process_pending();
        }
        self.documents.add_changes(changes);
    }

    /// Takes out changes that were in no envelope, by the ids that they had instead. That is quick
    /// if their edits have been added again in an envelope.
    pub fn remove_unsent_changes(&mut self, stream: StreamId, ids: &[EnvelopeId]) {
        self.documents.remove_changes(stream, ids);
    }

    /// Returns the edits of `stream` that arrived in an envelope, whether they count or not.
    pub fn sealed_edits(&self, stream: StreamId) -> BTreeSet<EditId> {
        let sealed = self.documents.changes_of(stream).filter(|it| it.sealing_key.is_some());
        sealed.filter_map(DocumentChange::edit_id).collect()
    }

    pub fn control(&self) -> &ControlState {
        let verify_claim = |id: EnvelopeId, claim: &JoinClaim<'_>| {
            let check = || (*claim.invite, (self.verify_claim)(claim));
            match self.checked_proofs.get(&id).map(|it| it.get_or_init(check)) {
                Some((key, holds)) if key == claim.invite => *holds,
                // The cached check used another key, because a different recovery code was valid
                // then.
                Some(_) | None => (self.verify_claim)(claim),
            }
        };
        self.control.get_or_init(|| {
            self.standpoint
                .fold_own_side(&self.entries, &|it| fold_history(self.workspace, it, &verify_claim))
        })
    }

    /// Returns the heads that [`Self::set_applied_heads`] set.
    pub fn applied_heads(&self) -> &BTreeSet<EnvelopeId> {
        &self.standpoint.applied
    }

    /// Sets the part of the history that this device keeps to in a dispute. It counts from the next
    /// operation on.
    pub fn set_applied_heads(&mut self, heads: BTreeSet<EnvelopeId>) {
        self.standpoint.applied = heads;
    }

    /// Makes this device prefer the side of a dispute on which the recovery code with the public
    /// key `code` works.
    pub fn side_with_code(&mut self, code: DeviceId) {
        self.standpoint.keys.push(code);
    }

    /// Returns the framework called `hash`, if its pack is here.
    pub fn framework(&self, hash: FrameworkHash) -> Option<Arc<Framework>> {
        self.frameworks.get(&hash).cloned()
    }

    /// Returns the lane of `member` in `review`, if something was written there.
    pub fn lane(&self, review: ReviewId, member: MemberId) -> Option<Lane<'_>> {
        self.documents.lane(review, member)
    }

    /// Returns whether this device's member may see the answers of `author` in `review`. A removed
    /// device keeps the rights of its member's last role.
    pub fn may_read_lane(&self, review: &FoldedReview, author: MemberId) -> bool {
        let control = self.control();
        let me = control.member_id_of(&self.device);
        let role = me.and_then(|it| control.members.get(&it)).map(|it| it.role);
        me == Some(author) || review.visibility(role) != Visibility::OwnOnly
    }

    /// Returns the dossier of `assessment`, if something was written there.
    pub fn dossier(&self, assessment: AssessmentId) -> Option<Dossier<'_>> {
        self.documents.dossier(assessment)
    }

    /// Returns the document of a lane or dossier, if something was written there.
    pub fn document(&self, stream: StreamId) -> Option<&SharedDocument> {
        self.documents.document(stream)
    }

    /// Returns the heads of a lane, for submitting it; none where nothing was written.
    pub fn lane_heads(&self, review: ReviewId, member: MemberId) -> Vec<EditId> {
        self.documents.heads(StreamId::lane(review, member))
    }

    /// Returns whether `member` answered all questions with levels that `review` assigns to them,
    /// as far as this device can read the lane.
    ///
    /// A member without assignments has answered all once their lane contains anything.
    pub fn has_answered_all(&self, review: ReviewId, member: MemberId) -> bool {
        let control = self.control();
        let Some(folded) = control.reviews.get(&review) else { return false };
        let Some(lane) = self.lane(review, member) else { return false };
        let assessment = control.assessments.get(&folded.assessment);
        let framework = assessment.and_then(|it| self.frameworks.get(&it.framework));
        let Some(framework) = framework else { return false };
        let Some(assigned) = folded.assignments.get(&member) else { return true };
        let settings = self.review_source(&|_, _| true).review_settings(folded);
        let answers = lane.answers();
        let is_answered =
            |question: &NodeId| answers.get(question).is_some_and(|it| it.now.answer.is_some());
        let asked = settings.asked_among(framework, framework.assigned_questions(assigned));
        asked.iter().all(|it| framework.scale_of(it).is_none() || is_answered(&it.id))
    }

    /// Returns the heads that a reveal of `review` must name, by member: the heads of the lane on
    /// this device, plus the submitted heads, whose edits may not have arrived yet.
    pub fn heads_to_pin(&self, review: ReviewId) -> BTreeMap<MemberId, Vec<EditId>> {
        let Some(folded) = self.control().reviews.get(&review) else { return BTreeMap::new() };
        let heads = |member: MemberId| {
            let submitted = folded.lanes.get(&member).and_then(|it| it.last_submission());
            let mut heads = self.lane_heads(review, member);
            heads.extend(submitted.into_iter().flat_map(|(_, heads)| heads));
            heads.sort_unstable();
            heads.dedup();
            heads
        };
        let people = self.documents.lane_members(folded);
        people.into_iter().map(|it| (it, heads(it))).collect()
    }

    /// Returns every answer ever given to `question` in the lanes that this device has, and every
    /// agreed answer.
    ///
    /// With `only_member`, the answers of other members are left out.
    pub fn history(
        &self,
        review: ReviewId,
        question: &NodeId,
        only_member: Option<MemberId>,
    ) -> QuestionHistory {
        let folded = self.control().reviews.get(&review);
        let mut people = folded.map_or_default(|it| self.documents.counted_members(it));
        people.retain(|member| only_member.is_none_or(|it| it == *member));
        people.retain(|member| folded.is_some_and(|it| self.may_read_lane(it, *member)));
        let folded = folded.filter(|it| it.is_pinned());
        let readable = |_: ReviewId, _: MemberId| true;
        let source = self.review_source(&readable);
        let pasts = people.into_iter().filter_map(|member| {
            let counted = folded.map(|_| pinned_edits(&source, review, member).heads);
            let levels = self.lane(review, member)?.history(question, counted.as_deref());
            Some((member, self.answer_free_text(review, member).history(question, levels)))
        });
        QuestionHistory {
            lanes: pasts.filter(|(_, past)| !past.is_empty()).collect(),
            agreed: self.question_agreements(review, question),
        }
    }

    /// Returns all answers that were recorded for guests in reviews that aren't closed.
    pub fn guest_history(&self) -> GuestHistory {
        let mut history = GuestHistory::new();
        for folded in self.control().reviews.values().filter(|it| it.finish().is_none()) {
            for member in self.documents.lane_members(folded) {
                let Some(lane) = self.lane(folded.id, member) else { continue };
                let answers = lane.answers();
                // A withdrawn answer may have been recorded for a guest.
                let recorded = answers.iter().filter(|(_, state)| {
                    state.now.answer.as_ref().is_none_or(|it| it.recording.is_some())
                });
                for (question, _) in recorded {
                    let key = (folded.id, member, question.clone());
                    let free_text = self.answer_free_text(folded.id, member);
                    history.insert(key, free_text.history(question, lane.history(question, None)));
                }
            }
        }
        history
    }

    /// Brings the lanes and dossiers up to date with the control history: applies changes that new
    /// operations allow, and takes out those that they forbid.
    pub fn process_pending(&mut self) {
        if self.is_up_to_date && !self.has_pending_texts() {
            return;
        }
        // Folds the history. The field is then read directly, so that `documents` can be borrowed
        // mutably.
        self.control();
        let Some(control) = self.control.get() else { return };
        if !self.is_up_to_date {
            self.documents.update_authority(control, &self.logs);
            self.free_text.update_control(control);
            self.unread.invalidate();
            self.events.take();
            self.is_up_to_date = true;
        }
        self.free_text.update_shown(control, &self.documents.authority, self.device);
    }
}
