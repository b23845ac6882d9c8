//! Finds the [stage](DeliveryStage) of everything that a facilitator needs from the user: each
//! submission, and their ticks, comments and signatures.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{DeviceId, EnvelopeId, FileId, MemberId, ReviewId},
    progress::WorkProgress,
    time::{DAY_MS, Timestamp},
};
use muster_model::content::edit::Edit;
use serde::{Deserialize, Serialize};

use super::OpenWorkspace;
use crate::{
    format::{index::DevicePrefix, receipt::Holdings},
    node::{
        clock,
        command::CommandError,
        local_values,
        state::{
            FolderStatus, PeerDevice,
            delivery::{self, Delivery, DeliveryStage, WaitingWork},
        },
    },
    replica::{Sealing, SubmittedEnvelopes},
    transport::folder::FolderKind,
};

/// Name of the local value with the submissions that are in a saved bundle.
const EXPORTED: &str = "exported";
/// Name of the local value with the [`OwnWork`].
const OWN_WORK: &str = "own work";

/// The user's latest work other than answers. A facilitator may have it by now.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct OwnWork {
    /// See [`WaitingWork::since`].
    since: Timestamp,
    envelopes: BTreeSet<EnvelopeId>,
}

fn is_needed_by_facilitator(edit: &Edit) -> bool {
    matches!(
        edit,
        Edit::Plan { .. }
            | Edit::FollowUp { .. }
            | Edit::Comment { .. }
            | Edit::CommentAction { .. }
            | Edit::SignOff { .. }
    )
}

type Peers = BTreeMap<DeviceId, PeerDevice>;

/// Returns the folders that other members read, which leaves out backups.
fn shared(folders: &[FolderStatus]) -> impl Iterator<Item = &FolderStatus> {
    folders.iter().filter(|it| it.kind == FolderKind::Shared)
}

impl OpenWorkspace {
    pub(super) fn read_exported_submissions(&mut self) -> Result<(), CommandError> {
        self.exported_submissions = local_values::read_value(&mut self.replica, EXPORTED)?;
        self.own_work = local_values::read_value(&mut self.replica, OWN_WORK)?;
        Ok(())
    }

    /// Writes the user's edits, and follows those that a facilitator needs until one has them.
    pub(in crate::node) fn save_edits(
        &mut self,
        edits: Vec<Edit>,
        progress: &WorkProgress,
    ) -> Result<Vec<EnvelopeId>, CommandError> {
        let now = clock::now();
        if self.workspace.is_facilitating() || !edits.iter().any(is_needed_by_facilitator) {
            return self.write(|it| it.save_counted(edits, now, progress));
        }
        let envelopes = self.write(|replica| {
            // Receipts list only envelopes.
            replica.set_sealing(Sealing::AtOnce);
            replica.save_counted(edits, now, progress)
        })?;
        match self.synced.sync.waiting_work.map(|it| it.delivery.stage) {
            None => self.own_work = OwnWork { since: now, envelopes: BTreeSet::new() },
            Some(DeliveryStage::InBundle | DeliveryStage::InFolder) => self.own_work.since = now,
            Some(_) => {}
        }
        self.own_work.envelopes.extend(&envelopes);
        // The edits are saved, so the command must not report a failure.
        if let Err(err) = local_values::write_value(&mut self.replica, OWN_WORK, &self.own_work) {
            tracing::warn!(%err, "work that waits for a facilitator is known only in this run");
        }
        Ok(envelopes)
    }

    pub(super) fn waiting_work(
        &self,
        peers: &Peers,
        folders: &[FolderStatus],
    ) -> Option<WaitingWork> {
        let OwnWork { since, envelopes } = &self.own_work;
        if envelopes.is_empty() {
            return None;
        }
        let work = SubmittedEnvelopes {
            operations: envelopes.iter().copied().collect(),
            own: envelopes.clone(),
            authors: [self.workspace.device].into(),
            ..SubmittedEnvelopes::default()
        };
        let delivery = self.find_delivery(&work, &[], peers, folders)?;
        let waiting = WaitingWork { since: *since, changes: envelopes.len(), delivery };
        (delivery.stage != DeliveryStage::Delivered).then_some(waiting)
    }

    /// Returns the envelopes by which a saved bundle is known to have the user's submissions and
    /// other work.
    fn envelopes_to_deliver(&self) -> impl Iterator<Item = EnvelopeId> {
        let submissions = self.own_submissions().flat_map(|(_, it)| it.operations);
        submissions.chain(self.own_work.envelopes.iter().copied())
    }

    /// Notes that a bundle with `submissions` was saved. Those that were replaced since are
    /// forgotten.
    pub(in crate::node) fn note_bundle_saved(
        &mut self,
        submissions: &[EnvelopeId],
    ) -> Result<(), CommandError> {
        let is_exported =
            |it: &EnvelopeId| submissions.contains(it) || self.exported_submissions.contains(it);
        let exported: BTreeSet<EnvelopeId> =
            self.envelopes_to_deliver().filter(is_exported).collect();
        // A workspace that is read-only can still be exported.
        if exported == self.exported_submissions || self.read_only.is_some() {
            return Ok(());
        }
        self.exported_submissions = exported;
        self.has_changed = true;
        local_values::write_value(&mut self.replica, EXPORTED, &self.exported_submissions)
    }

    /// Notes a bundle that `sender` wrote at `written`. If a facilitator still lacked a submission
    /// by then, the file with it is lost.
    pub(in crate::node) fn forget_lost_bundles(
        &mut self,
        sender: MemberId,
        written: Timestamp,
    ) -> Result<(), CommandError> {
        /// Time in which two emails may cross.
        const CROSSING_MS: u64 = DAY_MS;
        let lanes =
            self.workspace.reviews.values().filter_map(|it| it.lanes.get(&self.workspace.me?));
        let sent = lanes.filter_map(|it| it.submitted.as_ref()).map(|(time, _)| *time).max();
        let sent = sent.max(self.synced.sync.waiting_work.map(|it| it.since));
        let is_later = sent.is_some_and(|it| written.0.saturating_sub(it.0) >= CROSSING_MS);
        if !is_later || !self.workspace.members.get(&sender).is_some_and(delivery::is_facilitator) {
            return Ok(());
        }
        self.exported_submissions.clear();
        self.has_changed = true;
        local_values::write_value(&mut self.replica, EXPORTED, &self.exported_submissions)
    }

    /// Returns the user's submissions that a bundle for `recipient`, or for all, takes to a
    /// facilitator.
    pub(super) fn submissions_in_bundle(&self, recipient: Option<MemberId>) -> Vec<EnvelopeId> {
        let member = recipient.and_then(|it| self.workspace.members.get(&it));
        // A bundle for another member may leave out answers that the facilitator lacks.
        if member.is_some_and(|it| !delivery::is_facilitator(it)) {
            return Vec::new();
        }
        self.envelopes_to_deliver().collect()
    }

    /// Returns the user's submissions that have to reach a facilitator.
    fn own_submissions(&self) -> impl Iterator<Item = (ReviewId, SubmittedEnvelopes)> {
        self.workspace.reviews.values().filter_map(|review| {
            let me = self.workspace.me.filter(|me| delivery::awaits_submission(review, *me))?;
            Some((review.id, self.replica.submitted_envelopes(review.id, me)?))
        })
    }

    pub(super) fn deliveries(
        &self,
        peers: &Peers,
        folders: &[FolderStatus],
    ) -> BTreeMap<ReviewId, Delivery> {
        let deliveries = self.own_submissions().filter_map(|(review, submitted)| {
            Some((review, self.find_delivery(&submitted, &self.own_files(review), peers, folders)?))
        });
        deliveries.collect()
    }

    /// Returns the files on this device that the user's answers in `review` refer to.
    pub(super) fn own_files(&self, review: ReviewId) -> Vec<FileId> {
        let lane = self.workspace.reviews.get(&review).zip(self.workspace.me);
        let lane = lane.and_then(|(review, me)| review.lanes.get(&me));
        let answers = lane.into_iter().flat_map(|it| it.sent_answers().values());
        let evidence = answers.filter_map(|it| it.now.answer.as_ref()).flat_map(|it| &it.evidence);
        let files = evidence.filter_map(|it| Some(it.file_ref()?.id));
        files.filter(|it| self.files.local_files().contains_key(it)).collect()
    }

    /// Returns the furthest stage that a submission and its attached `files` have reached; `None`
    /// if the user is no longer a member, or there is no facilitator to name.
    fn find_delivery(
        &self,
        submitted: &SubmittedEnvelopes,
        files: &[FileId],
        peers: &Peers,
        folders: &[FolderStatus],
    ) -> Option<Delivery> {
        // Before the admission, the answers travel as a reply inside the join request.
        if let Some(stage) = self.reply_stage(folders) {
            let facilitator = delivery::nearest_facilitator(&self.workspace, &peers.values())?;
            return Some(Delivery { facilitator, stage });
        }
        let me = self.workspace.own_member()?;
        if self.is_removed() {
            return None;
        }
        // A facilitator's own answers are on a facilitator's device already.
        if delivery::is_facilitator(me) {
            return Some(Delivery { facilitator: me.id, stage: DeliveryStage::Delivered });
        }
        if let Some(delivery) = self.delivery_under_way(submitted, files, peers, folders) {
            return Some(delivery);
        }

        // No route to a facilitator is known, so the stage says where else the submission is.
        let is_exported =
            submitted.operations.iter().all(|it| self.exported_submissions.contains(it));
        // The user's own other devices bring it no closer to a facilitator.
        let mut colleagues =
            peers.iter().filter(|(_, peer)| peer.member != me.id && !self.is_facilitator(peer));
        let stage = if is_exported {
            DeliveryStage::InBundle
        } else if let Some((_, colleague)) =
            colleagues.find(|(device, _)| self.has_submission(**device, submitted, files))
        {
            DeliveryStage::WithColleague(colleague.member)
        } else if shared(folders).any(|it| self.folder_holds(&it.path, &submitted.own, files)) {
            DeliveryStage::InUnusedFolder
        } else {
            DeliveryStage::Saved
        };
        let facilitator = delivery::nearest_facilitator(&self.workspace, &peers.values())?;
        Some(Delivery { facilitator, stage })
    }

    /// Returns the delivery if a facilitator has the submission, or will get it without the user's
    /// help. Each stage is tried for all facilitators before the next, so that the furthest wins.
    fn delivery_under_way(
        &self,
        submitted: &SubmittedEnvelopes,
        files: &[FileId],
        peers: &Peers,
        folders: &[FolderStatus],
    ) -> Option<Delivery> {
        let facilitators: Vec<_> =
            peers.iter().filter(|(_, peer)| self.is_facilitator(peer)).collect();
        for &(device, peer) in &facilitators {
            if self.has_submission(*device, submitted, files) {
                return Some(Delivery {
                    facilitator: peer.member,
                    stage: DeliveryStage::Delivered,
                });
            }
        }
        for &(device, peer) in &facilitators {
            let mut used = shared(folders).filter(|it| it.devices.contains(device));
            if used.any(|it| self.folder_holds(&it.path, &submitted.own, files)) {
                return Some(Delivery { facilitator: peer.member, stage: DeliveryStage::InFolder });
            }
        }
        for &(device, peer) in &facilitators {
            let mut used = shared(folders).filter(|it| it.devices.contains(device));
            if peer.online || used.any(|it| it.problem.is_none()) {
                return Some(Delivery { facilitator: peer.member, stage: DeliveryStage::Leaving });
            }
        }
        None
    }

    fn is_facilitator(&self, peer: &PeerDevice) -> bool {
        self.workspace.members.get(&peer.member).is_some_and(delivery::is_facilitator)
    }

    /// Returns whether `device` has confirmed that it has the submission and all attached `files`.
    fn has_submission(
        &self,
        device: DeviceId,
        submitted: &SubmittedEnvelopes,
        files: &[FileId],
    ) -> bool {
        self.holdings_of(device).any(|it| self.counts(submitted, it))
            && files.iter().all(|it| self.has_file(device, it))
    }

    /// Returns whether a device with `holdings` can count the submission.
    fn counts(&self, submitted: &SubmittedEnvelopes, holdings: &Holdings) -> bool {
        let index = self.replica.index();
        let groups = submitted.authors.iter().map(DevicePrefix::of_device);
        let mut missing = groups.flat_map(|it| holdings.missing_in_group(index, it));
        !submitted.has_gap
            && !missing.any(|it| submitted.own.contains(&it))
            && !holdings.certainly_missing(index).any(|it| submitted.history.contains(&it))
    }
}
