//! Finds *late work*: what a device wrote after the cutoff of its removal or demotion, and an owner
//! may accept.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{DeviceId, EnvelopeId, MemberId, ReviewId, StreamId};

use super::WorkspaceViews;
use crate::{
    control::{
        FreeTextScope,
        fold::RejectReason,
        history_event::{EventKind, HistoryLine},
        op::{ControlEntry, ControlOp},
    },
    snapshot::warning::{LateWork, Warning},
};

/// An envelope that may be late work.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct LateEnvelope {
    pub id: EnvelopeId,
    pub author: DeviceId,
    pub stream: StreamId,
}

impl WorkspaceViews {
    /// Returns whether `envelope` is a member's work, or may belong to late work that an owner
    /// accepted.
    pub fn may_count(&self, author: DeviceId, envelope: EnvelopeId) -> bool {
        let control = self.control();
        control.devices.contains_key(&author)
            || control.accepted_work(author).next().is_some()
            || control.former.contains_key(&author)
                && !self.documents.authority.is_cut_off(author, envelope)
    }

    /// Returns the reviews that take no late work: those that are finished, unless a late finish or
    /// correction waits.
    pub fn final_reviews(&self) -> BTreeSet<ReviewId> {
        let control = self.control();
        control
            .reviews
            .values()
            .filter(|it| !it.finishes.is_empty())
            .map(|it| it.id)
            .filter(|it| !self.has_late_version(*it))
            .collect()
    }

    fn has_late_version(&self, id: ReviewId) -> bool {
        let control = self.control();
        control.late_operations.iter().filter_map(|it| self.entries.get(it)).any(|it| {
            matches!(it.body.op, ControlOp::CorrectReview { review, .. } | ControlOp::Finish { review, .. } if review == id)
                && control.decided_work.get(&it.author).is_none_or(|all| !all.contains_key(&it.id))
        })
    }

    /// Returns the late work that no owner has decided on, by the member who wrote or recorded it.
    /// `sealed` are envelopes that this device can't open.
    pub fn late_work(
        &self,
        final_reviews: &BTreeSet<ReviewId>,
        sealed: &[LateEnvelope],
    ) -> BTreeMap<MemberId, BTreeSet<LateEnvelope>> {
        let control = self.control();
        let operations = self.acceptable_operations(final_reviews);
        let content = self.acceptable_content(final_reviews, sealed);
        let mut work = BTreeMap::<_, BTreeSet<_>>::new();
        for late in operations.into_iter().chain(content) {
            let decided = control.decided_work.get(&late.author);
            if decided.is_some_and(|it| it.contains_key(&late.id)) {
                continue;
            }
            // The erasure of a member also covers what arrives later.
            let author = control.member_id_of(&late.author);
            if author.is_some_and(|it| control.erasure.erased.contains(&it)) {
                continue;
            }
            // A guest's answers are the work of the member who recorded them.
            if let Some(member) = control.member_id_of(&self.real_device(late.author)) {
                work.entry(member).or_default().insert(late);
            }
        }
        work
    }

    /// Returns the late operations whose acceptance could still change something.
    fn acceptable_operations(&self, final_reviews: &BTreeSet<ReviewId>) -> Vec<LateEnvelope> {
        let mut operations = Vec::new();
        for id in &self.control().late_operations {
            let Some(entry) = self.entries.get(id) else { continue };
            let review = entry.body.op.worked_review();
            let is_for_final_review = review.is_some_and(|it| final_reviews.contains(&it));
            // An invitation is only offered so that the answers of its holder aren't stranded.
            if is_for_final_review || self.is_unused_invitation(entry) {
                continue;
            }
            let stream = StreamId::CONTROL;
            operations.push(LateEnvelope { id: entry.id, author: entry.author, stream });
        }
        operations
    }

    /// Returns the late edits and free text whose acceptance could still change something.
    fn acceptable_content(
        &self,
        final_reviews: &BTreeSet<ReviewId>,
        sealed: &[LateEnvelope],
    ) -> Vec<LateEnvelope> {
        let authority = &self.documents.authority;
        let mut content = Vec::new();
        for change in self.documents.expired_changes() {
            // An unsent edit has no envelope yet that a decision could name.
            if change.sealing_key.is_some() {
                let id = change.envelope;
                content.push(LateEnvelope { id, author: change.author, stream: change.stream });
            }
        }
        content.extend(self.free_text.void.values().flatten());
        // An envelope that can't be opened is judged by its place in its author's log alone.
        content.extend(sealed.iter().filter(|it| authority.is_cut_off(it.author, it.id)));

        // Acceptance restores former rights, so it doesn't help content that never had them.
        content.retain(|it| authority.has_lost_rights(it.author, it.id));
        // Listing the streams visits every member, and there usually is no late content.
        if !content.is_empty() {
            let open_streams = self.open_streams(final_reviews);
            content.retain(|it| open_streams.contains(&it.stream));
        }
        content
    }

    /// Returns the recorder of a current or former stand-in device, and any other device itself.
    fn real_device(&self, device: DeviceId) -> DeviceId {
        let control = self.control();
        let card =
            control.device_card(&device).or_else(|| Some(&control.former.get(&device)?.card));
        card.and_then(|it| it.recorder).unwrap_or(device)
    }

    /// Returns whether `entry` is an invitation by which nobody was added.
    fn is_unused_invitation(&self, entry: &ControlEntry) -> bool {
        matches!(entry.body.op, ControlOp::Invite { .. }) && self.admissions_by(entry).is_empty()
    }

    /// Returns the admissions with the invitation that `entry` makes, even if they are void.
    fn admissions_by(&self, entry: &ControlEntry) -> Vec<EnvelopeId> {
        let ControlOp::Invite { invite: id, .. } = entry.body.op else { return Vec::new() };
        self.entries
            .values()
            .filter(|it| matches!(it.body.op, ControlOp::Admit { invite, .. } if invite == id))
            .map(|it| it.id)
            .collect()
    }

    /// Returns whether `line` belongs to a void admission, whose device was admitted again since.
    pub(super) fn is_before_admission(&self, line: &HistoryLine) -> bool {
        let admitted = || Some(self.entries.get(&line.op)?.body.op.admitted_card()?.device);
        let device = if line.by.is_none() { Some(line.device) } else { admitted() };
        // A forged admission is still worth a warning.
        line.reject_reason.is_some_and(|it| it != RejectReason::NoProof)
            && device.is_some_and(|it| self.control().member_id_of(&it).is_some())
    }

    /// Returns whether this device sent the answers of `member` in `review` under an admission that
    /// became void.
    pub fn has_submitted_before_admission(&self, review: ReviewId, member: MemberId) -> bool {
        let control = self.control();
        let void = control.log.iter().filter(|it| it.device == self.device && it.by.is_none());
        control.member_id_of(&self.device) == Some(member)
            && void.filter_map(|it| self.entries.get(&it.op)).any(
                |it| matches!(it.body.op, ControlOp::Submit { review: id, .. } if id == review),
            )
    }

    /// Returns the streams that take late work.
    fn open_streams(&self, final_reviews: &BTreeSet<ReviewId>) -> BTreeSet<StreamId> {
        let control = self.control();
        let mut streams: BTreeSet<StreamId> =
            control.assessments.keys().map(|it| StreamId::dossier(*it)).collect();
        for member in control.members.keys().copied() {
            streams.extend(
                control.assessments.keys().map(|it| FreeTextScope::Plan(*it).of(member).id()),
            );
            for review in control
                .reviews
                .values()
                .filter(|it| !final_reviews.contains(&it.id) && !it.is_excluded(member))
            {
                streams.insert(StreamId::lane(review.id, member));
                streams.extend(FreeTextScope::of_review(review.id).map(|it| it.of(member).id()));
            }
        }
        streams
    }

    /// Returns a warning for each member with late work, and the operations that these warnings
    /// cover.
    pub(super) fn late_work_warnings(&self) -> (Vec<Warning>, BTreeSet<EnvelopeId>) {
        let control = self.control();
        let mut warnings = Vec::new();
        let mut covered = BTreeSet::new();
        for (member, envelopes) in self.late_work(&self.final_reviews(), &[]) {
            let mut ids: BTreeSet<EnvelopeId> = envelopes.iter().map(|it| it.id).collect();
            // The admission of a person with Muster stays void. Once their invitation counts, they
            // wait to be accepted again.
            let operations = envelopes.iter().filter_map(|it| self.entries.get(&it.id));
            ids.extend(operations.flat_map(|it| self.admissions_by(it)));
            let events = control.log.iter().filter(|it| ids.contains(&it.op)).map(|it| &it.what);
            let is_technical = |it: &EventKind| {
                matches!(
                    it,
                    EventKind::AnnouncedKey(_)
                        | EventKind::Invited(..)
                        | EventKind::PreparedDevice(_)
                )
            };
            let mut steps: Vec<_> = events.filter(|it| !is_technical(&it.kind)).cloned().collect();
            steps.dedup();
            let is_removed = envelopes
                .iter()
                .any(|it| control.former.contains_key(&self.real_device(it.author)));
            warnings.push(Warning::LateWork(LateWork {
                member,
                name: control.name_of(member).to_owned(),
                is_removed,
                steps,
            }));
            covered.extend(ids);
        }
        // The operations of a person whose admission is late have no known author.
        let admitted: BTreeSet<DeviceId> = covered
            .iter()
            .filter_map(|it| Some(self.entries.get(it)?.body.op.admitted_card()?.device))
            .collect();
        covered
            .extend(control.log.iter().filter(|it| admitted.contains(&it.device)).map(|it| it.op));
        (warnings, covered)
    }
}
