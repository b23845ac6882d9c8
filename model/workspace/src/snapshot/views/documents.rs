//! The lanes and dossiers of a workspace, built from every change that arrived for them and may be
//! written.
//!
//! A *change* is an edit with the data of its envelope. It is *expired* if its author had lost the
//! right to write it. An expired change is still applied (*adopted*) if a reveal or closing pinned
//! it, or if a valid change builds on it. Otherwise removing a member would alter finished results,
//! or block other members' edits.

mod stored;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, OnceLock},
};

use muster_base::{
    ids::{AssessmentId, DeviceId, EditId, EnvelopeId, MemberId, ReviewId, StreamId},
    tasks::TaskRunner,
};

use self::stored::StoredDocument;
pub use self::stored::{DocumentSource, DocumentSummary};
use super::{
    ChangeId, DocumentChange,
    authority::{StreamTarget, WriteAuthority, WriteVerdict},
    log_order::LogOrder,
};
use crate::{
    content::action::ActionPlan,
    control::fold::{ControlState, FoldedReview},
    document::{DocumentKind, Dossier, DossierPart, EditError, Lane, SharedDocument},
    snapshot::warning::ChangeRefusal,
};

#[derive(Default)]
pub(super) struct DocumentStore {
    /// Write permissions with which the documents were built.
    pub(super) authority: WriteAuthority,
    streams: BTreeMap<StreamId, DocumentStream>,
    /// Documents that are loaded on demand. They aren't in `streams`.
    stored: BTreeMap<StreamId, StoredDocument>,
    /// For each part of a dossier, a number that increases whenever the part may have changed.
    part_revisions: BTreeMap<(StreamId, DossierPart), u64>,
    pub(super) runner: TaskRunner,
}

/// Applied edits with entries that this version doesn't know: their author, and the number of these
/// entries.
type UnknownEntries = BTreeMap<EditId, (DeviceId, usize)>;

/// All changes of one lane or dossier, and the document that they build.
#[derive(Debug, Default)]
struct DocumentStream {
    changes: BTreeMap<ChangeId, DocumentChange>,
    /// Changes that are not in the document.
    left_out: BTreeMap<ChangeId, ExclusionReason>,
    /// Expired changes that are applied nevertheless (see the module documentation).
    adopted: BTreeSet<ChangeId>,
    unknown_entries: UnknownEntries,
    document: Option<SharedDocument>,
    /// The action plan of a dossier, read from the document on first use.
    action_plan: OnceLock<Arc<ActionPlan>>,
    /// Increases whenever pending changes are processed. Caches use it to detect that the document
    /// may have changed.
    revision: u64,
    /// Number of times that the document was rebuilt from scratch, which may take edits out of it.
    generation: u64,
}

/// The reason why a change is not in its document.
#[derive(Debug, Clone, PartialEq, Eq)]
enum ExclusionReason {
    /// It was not considered yet, or the control history doesn't say yet whether it may be written.
    Undecided,
    /// It follows an edit that is not here.
    Incomplete,
    /// It was written after its author lost the right to: after a removal, a revoked device or a
    /// change of role.
    Expired,
    Refused(ChangeRefusal),
}

/// The result of looking up a list of heads in a document that may lack some of them.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct PresentEdits {
    /// The heads, sorted. A head that isn't in the document is replaced by its nearest ancestors
    /// that are.
    pub(super) heads: Vec<EditId>,
    /// Whether some of the edits are missing and may still arrive or be applied. Expired and
    /// refused ones aren't awaited.
    pub(super) is_partial: bool,
}

impl DocumentStream {
    /// Returns the document, if something was written there.
    fn written_document(&self) -> Option<&SharedDocument> {
        self.document.as_ref().filter(|it| !it.is_empty())
    }

    /// Adds a change, to be applied later. One that is known already changes nothing.
    fn add_change(&mut self, change: DocumentChange) {
        if !self.changes.contains_key(&change.id()) {
            self.left_out.insert(change.id(), ExclusionReason::Undecided);
            self.changes.insert(change.id(), change);
        }
    }

    /// Applies all permitted changes that aren't in the document yet.
    fn apply_pending(&mut self, id: StreamId, authority: &WriteAuthority) {
        let Some(target) = authority.target(id) else { return };
        let kind = target.kind();
        self.revision = self.revision.saturating_add(1);
        self.apply_changes(kind, authority);
        while self.adopt_expired_changes(id, authority) {
            self.apply_changes(kind, authority);
        }
    }

    fn apply_changes(&mut self, kind: DocumentKind, authority: &WriteAuthority) {
        let mut permitted: Vec<&DocumentChange> = Vec::new();
        for (id, why) in &mut self.left_out {
            if !matches!(why, ExclusionReason::Undecided | ExclusionReason::Incomplete) {
                continue;
            }
            let Some(change) = self.changes.get(id) else { continue };
            match authority.check_change(change) {
                WriteVerdict::Expired if !self.adopted.contains(id) => {
                    *why = ExclusionReason::Expired;
                }
                WriteVerdict::Allowed | WriteVerdict::Expired => permitted.push(change),
                WriteVerdict::Unknown => *why = ExclusionReason::Undecided,
                WriteVerdict::Refused(refusal) => *why = ExclusionReason::Refused(refusal),
            }
        }
        if permitted.is_empty() {
            return;
        }
        let document = self.document.get_or_insert_with(|| SharedDocument::new(kind));
        let refused =
            document.apply_edits(permitted.iter().filter_map(|it| it.edit.as_deref().ok()));
        for change in permitted {
            let error = match &change.edit {
                Ok(edit) => refused.get(&edit.id),
                Err(error) => Some(error),
            };
            let why = match error {
                None => {
                    self.left_out.remove(&change.id());
                    if let Ok(edit) = &change.edit
                        && let count @ 1.. = kind.count_unknown_entries(edit)
                    {
                        self.unknown_entries.insert(edit.id, (edit.author, count));
                    }
                    continue;
                }
                Some(EditError::Missing(_)) => ExclusionReason::Incomplete,
                Some(error) => ExclusionReason::Refused(ChangeRefusal::InvalidEdit(error.clone())),
            };
            self.left_out.insert(change.id(), why);
        }
    }

    /// Adopts the expired changes that are pinned, or are ancestors of a pinned or permitted
    /// change. Returns whether there were any; they still have to be applied.
    fn adopt_expired_changes(&mut self, id: StreamId, authority: &WriteAuthority) -> bool {
        if !self.left_out.values().any(|it| *it == ExclusionReason::Expired) {
            return false;
        }
        let mut expired: BTreeMap<EditId, (ChangeId, &[EditId])> = BTreeMap::new();
        let mut needed: Vec<EditId> = authority.pinned_heads_of(id).collect();
        for change in self.changes.values() {
            let Ok(edit) = &change.edit else { continue };
            match self.left_out.get(&change.id()) {
                Some(ExclusionReason::Expired) => {
                    expired.insert(edit.id, (change.id(), &edit.parents));
                }
                None | Some(ExclusionReason::Incomplete) => needed.extend(&edit.parents),
                Some(ExclusionReason::Undecided | ExclusionReason::Refused(_)) => {}
            }
        }
        let mut adopted = Vec::new();
        while let Some(edit) = needed.pop() {
            if let Some((change, parents)) = expired.remove(&edit) {
                adopted.push(change);
                needed.extend(parents);
            }
        }
        for change in &adopted {
            self.left_out.insert(*change, ExclusionReason::Undecided);
        }
        self.adopted.extend(&adopted);
        !adopted.is_empty()
    }

    /// Looks up `heads` in the document. A head that isn't in it is replaced by its nearest
    /// ancestors that are.
    fn find_edits(&self, heads: &[EditId]) -> PresentEdits {
        let is_here =
            |edits: &[EditId]| self.document.as_ref().is_some_and(|it| it.has_edits(edits));
        if is_here(heads) {
            return PresentEdits { heads: heads.to_vec(), is_partial: false };
        }
        let edits = self.changes.values().filter_map(|it| Some((it.edit.as_deref().ok()?, it)));
        let known: BTreeMap<EditId, &DocumentChange> =
            edits.map(|(edit, change)| (edit.id, change)).collect();
        let mut to_visit = heads.to_vec();
        let mut visited = BTreeMap::new();
        let mut is_partial = false;
        while let Some(edit) = to_visit.pop() {
            let is_present = is_here(&[edit]);
            if visited.insert(edit, is_present).is_some() || is_present {
                continue;
            }
            let change = known.get(&edit);
            is_partial |= change.is_none_or(|it| !self.is_expired_or_refused(it));
            to_visit.extend(change.iter().flat_map(|it| &it.edit).flat_map(|it| &it.parents));
        }
        let heads = visited.into_iter().filter(|(_, is_present)| *is_present);
        PresentEdits { heads: heads.map(|(edit, _)| edit).collect(), is_partial }
    }

    /// Returns whether `change` arrived but is expired or refused, so that there is no point in
    /// waiting for it.
    fn is_expired_or_refused(&self, change: &DocumentChange) -> bool {
        let why = self.left_out.get(&change.id());
        matches!(why, Some(ExclusionReason::Expired | ExclusionReason::Refused(_)))
    }

    fn is_complete(&self) -> bool {
        self.left_out.is_empty() && self.adopted.is_empty()
    }

    fn has_changes_of(&self, devices: &BTreeSet<DeviceId>) -> bool {
        !devices.is_empty() && self.changes.values().any(|it| devices.contains(&it.author))
    }

    /// Returns whether any change is expired, adopted or not.
    fn has_expired_changes(&self) -> bool {
        !self.adopted.is_empty() || self.left_out.values().any(|it| *it == ExclusionReason::Expired)
    }

    /// Returns the expired changes, adopted or not: one for each edit, and none for an edit that
    /// also came in time.
    fn expired_edits(&self) -> Vec<&DocumentChange> {
        if !self.has_expired_changes() {
            return Vec::new();
        }
        let (mut expired, others): (Vec<_>, Vec<_>) = self.changes.values().partition(|it| {
            self.adopted.contains(&it.id())
                || self.left_out.get(&it.id()) == Some(&ExclusionReason::Expired)
        });
        let mut seen: BTreeSet<EditId> = others.iter().filter_map(|it| it.edit_id()).collect();
        expired.retain(|it| it.edit_id().is_none_or(|edit| seen.insert(edit)));
        expired
    }

    /// Takes every change out of the document.
    fn reset(&mut self) {
        self.document = None;
        self.action_plan.take();
        self.adopted.clear();
        self.unknown_entries.clear();
        self.left_out = self.changes.keys().map(|it| (*it, ExclusionReason::Undecided)).collect();
        self.generation = self.generation.saturating_add(1);
    }
}

impl DocumentStore {
    /// Returns whether the current write permissions allow all of `changes`.
    pub(super) fn permits(&self, changes: &[DocumentChange]) -> bool {
        changes.iter().all(|it| self.authority.check_change(it) == WriteVerdict::Allowed)
    }

    /// Returns the document of `stream`, if something was written there.
    pub(super) fn document(&self, stream: StreamId) -> Option<&SharedDocument> {
        self.stream(stream)?.written_document()
    }

    /// Returns a lane, if something was written there.
    pub(super) fn lane(&self, review: ReviewId, member: MemberId) -> Option<Lane<'_>> {
        self.document(StreamId::lane(review, member)).map(Lane)
    }

    /// Returns a dossier, if something was written there.
    pub(super) fn dossier(&self, assessment: AssessmentId) -> Option<Dossier<'_>> {
        self.document(StreamId::dossier(assessment)).map(Dossier)
    }

    /// Returns whether the dossier has all edits that the finish of `folded` pins, if there is one.
    pub(super) fn has_signed_dossier(&self, folded: &FoldedReview) -> bool {
        let heads = folded.finish().map_or_default(|it| it.state.dossier.as_slice());
        self.dossier(folded.assessment).map_or(heads.is_empty(), |it| it.0.has_edits(heads))
    }

    /// Returns the action plan in a dossier, if something was written there.
    pub(super) fn action_plan(
        &self,
        assessment: AssessmentId,
        member_id_of: &dyn Fn(&DeviceId) -> Option<MemberId>,
    ) -> Option<Arc<ActionPlan>> {
        let stream = self.stream(StreamId::dossier(assessment))?;
        let dossier = Dossier(stream.written_document()?);
        Some(Arc::clone(stream.action_plan.get_or_init(|| Arc::new(dossier.plan(member_id_of)))))
    }

    /// Returns the latest edits of a lane or dossier, sorted; none where nothing was written.
    pub(super) fn heads(&self, stream: StreamId) -> Vec<EditId> {
        match self.stored.get(&stream) {
            Some(stored) => stored.summary.heads.clone(),
            None => self.document(stream).map_or_default(SharedDocument::heads),
        }
    }

    /// Returns the members who should have a lane in `folded`: those with assignments, a lane key
    /// or answers.
    pub(super) fn lane_members(&self, folded: &FoldedReview) -> BTreeSet<MemberId> {
        let mut people = folded.participants();
        for (id, stream) in &self.streams {
            if let Some(StreamTarget::Lane(review, member)) = self.authority.target(*id)
                && review == folded.id
                && stream.written_document().is_some()
            {
                people.insert(member);
            }
        }
        people
    }

    /// Returns [`Self::lane_members`] without those whose answers are excluded.
    pub(super) fn counted_members(&self, folded: &FoldedReview) -> BTreeSet<MemberId> {
        let mut people = self.lane_members(folded);
        people.retain(|it| !folded.is_excluded(*it));
        people
    }

    /// Finds `heads` in a lane.
    pub(super) fn present_edits(&self, lane: StreamId, heads: &[EditId]) -> PresentEdits {
        if self.stored.get(&lane).is_some_and(|it| it.summary.heads == heads) {
            return PresentEdits { heads: heads.to_vec(), is_partial: false };
        }
        let nothing = || PresentEdits { heads: Vec::new(), is_partial: true };
        self.stream(lane).map_or_else(nothing, |it| it.find_edits(heads))
    }

    /// Returns a number that changes whenever the content of `stream` does.
    pub(super) fn revision(&self, stream: StreamId) -> u64 {
        let stored = || Some(self.stored.get(&stream)?.revision);
        self.streams.get(&stream).map(|it| it.revision).or_else(stored).unwrap_or(0)
    }

    /// Returns a number that changes whenever something that was in the document of `stream` may
    /// not be there any more.
    pub(super) fn generation(&self, stream: StreamId) -> u64 {
        let stored = || Some(self.stored.get(&stream)?.generation);
        self.streams.get(&stream).map(|it| it.generation).or_else(stored).unwrap_or(0)
    }

    /// Returns numbers that change whenever the dossier changes in a way that can affect `folded`.
    pub(super) fn dossier_revision(&self, folded: &FoldedReview) -> [u64; 3] {
        let dossier = StreamId::dossier(folded.assessment);
        let revision = |part| self.part_revisions.get(&(dossier, part)).copied().unwrap_or(0);
        [
            self.generation(dossier),
            revision(DossierPart::Inherited),
            revision(DossierPart::Review(folded.id)),
        ]
    }

    /// Returns every change that has arrived for `stream`, in its document or not.
    pub(super) fn changes_of(&self, stream: StreamId) -> impl Iterator<Item = &DocumentChange> {
        let loaded = self.streams.get(&stream).into_iter().flat_map(|it| it.changes.values());
        loaded.chain(self.stored.get(&stream).into_iter().flat_map(move |it| it.changes(stream)))
    }

    pub(super) fn expired_changes(&self) -> impl Iterator<Item = &DocumentChange> {
        self.streams.values().flat_map(|stream| {
            stream.expired_edits().into_iter().filter(|it| !stream.adopted.contains(&it.id()))
        })
    }

    /// Returns the expired changes that count nevertheless, because they are pinned or valid
    /// changes build on them.
    pub(super) fn adopted_changes(&self) -> impl Iterator<Item = &DocumentChange> {
        self.streams.values().flat_map(|stream| {
            stream.expired_edits().into_iter().filter(|it| stream.adopted.contains(&it.id()))
        })
    }

    /// Returns every change that never counts: its author, and the reason.
    pub(super) fn refused_changes(&self) -> impl Iterator<Item = (DeviceId, &ChangeRefusal)> {
        self.left_out().filter_map(|(change, why)| {
            let ExclusionReason::Refused(refusal) = why else { return None };
            Some((change.author, refusal))
        })
    }

    /// Returns the stream, author and number of unknown entries. An edit that can't be decoded
    /// counts as one.
    pub(super) fn unknown_entries(&self) -> impl Iterator<Item = (StreamId, DeviceId, usize)> {
        let undecoded = ExclusionReason::Refused(ChangeRefusal::InvalidEdit(EditError::Unreadable));
        let refused = self.left_out().filter(move |(_, why)| **why == undecoded);
        let loaded = self.streams.iter().map(|(id, it)| (id, &it.unknown_entries));
        let stored = self.stored.iter().map(|(id, it)| (id, &it.summary.unknown_entries));
        let applied = loaded.chain(stored).flat_map(|(id, entries)| {
            entries.values().map(|(author, count)| (*id, *author, *count))
        });
        applied.chain(refused.map(|(it, _)| (it.stream, it.author, 1)))
    }

    /// Returns every change that is not in its document, with the reason.
    fn left_out(&self) -> impl Iterator<Item = (&DocumentChange, &ExclusionReason)> {
        self.streams.values().flat_map(|stream| {
            let change = |(id, why)| Some((stream.changes.get(id)?, why));
            stream.left_out.iter().filter_map(change)
        })
    }

    /// Applies new write permissions. A document is built again only if they concern its changes.
    pub(super) fn update_authority(&mut self, control: &ControlState, logs: &LogOrder) {
        let updated = WriteAuthority::new(control, logs);
        if updated == self.authority {
            return;
        }
        let changed = updated.changed_devices(&self.authority);
        // Stored documents that may have to be rebuilt are loaded first, still under the old
        // permissions.
        let affected = self.stored.iter().filter(|(id, it)| {
            !updated.keeps_stream(**id, &self.authority)
                || !it.summary.devices.is_disjoint(&changed)
        });
        for id in affected.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.load_stream(id);
        }
        let old_authority = std::mem::replace(&mut self.authority, updated);
        for (id, stream) in &mut self.streams {
            if !self.authority.keeps_stream(*id, &old_authority)
                || stream.has_changes_of(&changed)
                || stream.has_expired_changes()
                    && self.authority.has_other_keys_or_pins(*id, &old_authority)
            {
                stream.reset();
            }
        }
        let streams = self.streams.keys().copied().collect();
        self.apply_pending(&streams);
    }

    /// Adds changes and applies those that are permitted. One that is known already changes
    /// nothing.
    pub(super) fn add_changes(&mut self, changes: Vec<DocumentChange>) {
        let streams: BTreeSet<StreamId> = changes.iter().map(|it| it.stream).collect();
        for id in &streams {
            self.load_stream(*id);
        }
        for change in changes {
            self.streams.entry(change.stream).or_default().add_change(change);
        }
        self.apply_pending(&streams);
    }

    /// Removes the only changes of `envelopes`. The document is built again unless other changes
    /// hold their edits.
    pub(super) fn remove_changes(&mut self, id: StreamId, envelopes: &[EnvelopeId]) {
        self.load_stream(id);
        let Some(stream) = self.streams.get_mut(&id) else { return };
        let mut applied = BTreeSet::new();
        for change in envelopes.iter().map(|it| (*it, 0)) {
            let removed = stream.changes.remove(&change);
            stream.adopted.remove(&change);
            if stream.left_out.remove(&change).is_none() {
                applied.extend(removed.and_then(|it| it.edit_id()));
            }
        }
        let others = stream.changes.values().filter(|it| !stream.left_out.contains_key(&it.id()));
        for edit in others.filter_map(DocumentChange::edit_id) {
            applied.remove(&edit);
        }
        if !applied.is_empty() {
            stream.reset();
            stream.apply_pending(id, &self.authority);
        }
    }

    /// Marks the parts of the dossier `id` that its pending changes write.
    fn mark_changed_parts(&mut self, id: StreamId) {
        let Some(stream) = self.streams.get_mut(&id) else { return };
        let pending =
            stream.left_out.keys().filter_map(|it| stream.changes.get(it)?.edit.as_deref().ok());
        for part in pending.flat_map(DossierPart::written_by) {
            *self.part_revisions.entry((id, part)).or_default() += 1;
            // The plan also lists the checks.
            if matches!(part, DossierPart::Plan | DossierPart::Inherited) {
                stream.action_plan.take();
            }
        }
    }

    fn apply_pending(&mut self, streams: &BTreeSet<StreamId>) {
        for id in streams {
            if let Some(StreamTarget::Dossier(_)) = self.authority.target(*id) {
                self.mark_changed_parts(*id);
            }
        }
        let authority = &self.authority;
        let pending = self
            .streams
            .iter_mut()
            .filter(|(id, it)| !it.left_out.is_empty() && streams.contains(id));
        self.runner.map(pending, |(id, stream)| stream.apply_pending(*id, authority));
    }
}
