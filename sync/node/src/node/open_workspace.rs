//! One open workspace: its replica, attached files and connections, and what other devices are
//! known to have.
//!
//! An *endpoint* (`[u8; 32]`) is a device's network key. A *link* is an open connection. *Local
//! values* are stored beside the log and never leave this device. Methods that change something
//! only set `has_changed`; [`OpenWorkspace::process_changes`] then updates the snapshot and the
//! published state.

mod addresses;
mod attachments;
mod bundles;
mod connections;
mod deliveries;
mod emails;
mod erasure;
mod folders;
mod introductions;
mod joining;
mod key_replacement;
mod network;
mod news;
mod peer_holdings;
mod receipts;
mod records;
mod relay_move;
mod replies;
mod route;
mod safety;
mod single_exchange;
mod switches;

pub(super) use self::safety::write_recovery_code;
use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Display,
    path::PathBuf,
    sync::Arc,
    time::Duration,
};

use muster_base::{
    ids::{DeviceId, EnvelopeId, FileId, KeyId, WorkspaceId},
    time::Timestamp,
};
use muster_model::snapshot::{Workspace, visible::Visible};
use serde::{Deserialize, Serialize};

pub(super) use self::{connections::LinkId, folders::FolderChange, joining::RequestStamp};
use self::{
    connections::PeerLink, folders::Folder, network::NetworkState,
    peer_holdings::ConnectedHoldings, records::ReceivedRecords, switches::LocalSettings,
};
use super::{
    command::{CommandError, FolderSummary},
    context::NodeContext,
    local_values,
    opening::OpenedReplica,
    pace::{Routine, SLOW_INTERVAL},
    pending_replies::PendingReplies,
    state::{
        FileAvailability, NodeEvent, SyncState, SyncedWorkspace,
        unfinished::{StepKind, UnfinishedStep},
    },
    workspace_dir::{WorkspaceDir, stored_name},
};
use crate::{
    format::{
        address::{DeviceAddress, NetworkMode},
        join_request::JoinRequest,
        keys::identity::Identity,
        legacy::implied_format,
        receipt::Receipt,
        request_book::ContactLog,
    },
    node::state::Handouts,
    replica::{Replica, Sealing, VerifyProblem, VerifyReport, WriteError},
    store::{StoreError, attachments::FileStore},
    transport::{
        attachments::WorkspaceFiles,
        engine::{
            files::FileInput, peers::PeerInput, session::SessionInput, wire::DisconnectReason,
        },
        net::RelayStatus,
    },
};

// Names of local values.
/// The [`LocalSettings`].
const SETTINGS: &str = "network";
/// Endpoints of devices that reported the removal of this one.
const REMOVED_BY: &str = "removed-by";
const ADDRESSES: &str = "addresses";
/// The [`LastSeen`] of each device.
const LAST_SEEN: &str = "seen";
/// The request with which this device admitted itself, if it was restored from a copy.
const INTRODUCTION: &str = "introduction";
/// Last address of this device.
const OWN_ADDRESS: &str = "address";
/// `true` in a workspace that the demo made.
const EXAMPLE: &str = "example";

const GOSSIP_INTERVAL: Duration = Duration::from_mins(1);
/// Time between two saves of when devices were last seen.
const SAVE_INTERVAL: Duration = Duration::from_secs(10);

/// Last known state of another device.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
struct LastSeen {
    at: Timestamp,
    /// Total number of envelopes here at that time, if the peer had all of them; otherwise 0. The
    /// peer is up to date while this equals the current total.
    complete_count: u64,
    /// Number of envelopes written by this device that the peer had.
    own_envelopes: u64,
    /// The control key here when the peer last had everything.
    key: Option<KeyId>,
    /// The format of that connection.
    #[serde(default = "implied_format")]
    format: u8,
}

#[derive(Debug)]
pub(super) struct OpenWorkspace {
    pub(super) dir: WorkspaceDir,
    pub(super) replica: Replica,
    pub(super) files: WorkspaceFiles,
    context: NodeContext,
    /// Network mode in use.
    pub(super) mode: NetworkMode,
    /// The mode that a command asked for, for the rest of this run.
    pub(super) requested_mode: Option<NetworkMode>,
    /// Time since which the network waits to follow a changed switch.
    switched_at: Option<Duration>,
    settings: LocalSettings,
    is_example: bool,
    relay_move: relay_move::KnownMove,
    pub(super) network: Option<NetworkState>,
    links: BTreeMap<LinkId, PeerLink>,
    last_link: LinkId,
    gossip: Routine,
    save: Routine,

    /// Records that aren't stored yet.
    unstored_records: ReceivedRecords,
    /// Whether something may have changed that isn't processed yet.
    has_changed: bool,
    pub(super) pending_replies: PendingReplies,
    /// Endpoints that the user named by address. If there are any, `muster sync` waits for no
    /// others to (re)connect.
    requested_devices: BTreeSet<[u8; 32]>,
    pub(super) workspace: Arc<Workspace>,
    /// Replica revision that `workspace` was built from.
    snapshot_revision: Option<u64>,
    /// Time at which changes were last processed in full.
    processed_at: Duration,
    addresses: BTreeMap<[u8; 32], DeviceAddress>,
    last_seen: BTreeMap<DeviceId, LastSeen>,
    connected_holdings: BTreeMap<DeviceId, ConnectedHoldings>,
    /// Submissions of the user that are in a saved bundle.
    exported_submissions: BTreeSet<EnvelopeId>,
    own_work: deliveries::OwnWork,
    /// The newest receipt of each other device.
    receipts: BTreeMap<DeviceId, Receipt>,
    /// Devices whose entry in `receipts` isn't stored yet.
    unsaved_receipts: BTreeSet<DeviceId>,
    own_receipt: Option<Box<receipts::OwnReceipt>>,
    folders: Vec<Folder>,
    join_progress: joining::JoinProgress,
    /// Join request that is sent before the first connection to each device, which may not know of
    /// this one yet.
    introduction: Option<JoinRequest>,
    /// Latest reason for which each peer refused or closed a connection, by endpoint. Routine
    /// reasons are left out.
    disconnects: BTreeMap<[u8; 32], DisconnectReason>,
    email_addresses: BTreeMap<String, String>,
    /// As of `workspace`.
    contact_log: Arc<ContactLog>,
    handouts: Handouts,
    folder_totals: FolderSummary,
    precautions: safety::Precautions,
    /// State to publish, as of the last [`Self::process_changes`].
    pub(super) synced: Arc<SyncedWorkspace>,
    /// Reason why the workspace can't be written, if so.
    read_only: Option<String>,
    repair_notice: Option<String>,
    network_problem: Option<String>,
    /// Result of the last trial of the relay while this process didn't run the network.
    tried_relay: RelayStatus,
    pub(super) unfinished: Vec<UnfinishedStep>,
}

impl OpenWorkspace {
    pub(super) fn new(
        dir: WorkspaceDir,
        opened: OpenedReplica,
        context: NodeContext,
    ) -> Result<Self, CommandError> {
        let OpenedReplica { mut replica, repair_notice, read_only } = opened;
        let addresses: Vec<DeviceAddress> = local_values::read_value(&mut replica, ADDRESSES)?;
        let removed_by: Vec<[u8; 32]> = local_values::read_value(&mut replica, REMOVED_BY)?;
        let introduction = local_values::read_value(&mut replica, INTRODUCTION)?;
        let workspace = Arc::new(replica.snapshot_with_drafts());
        let contact_log = Arc::new(replica.contact_log());
        let files = WorkspaceFiles::open(FileStore::new(dir.files_path()))?;
        let synced = SyncedWorkspace {
            workspace: Visible::for_user(Arc::clone(&workspace)),
            sync: SyncState::default(),
        };
        let mut open = Self {
            dir,
            replica,
            files,
            mode: NetworkMode::Off,
            requested_mode: None,
            switched_at: None,
            settings: LocalSettings::default(),
            is_example: false,
            relay_move: relay_move::KnownMove::default(),
            network: None,
            links: BTreeMap::new(),
            last_link: 0,
            gossip: Routine::every(GOSSIP_INTERVAL),
            save: Routine::every(SAVE_INTERVAL),
            unstored_records: ReceivedRecords::new(),
            has_changed: false,
            pending_replies: PendingReplies::default(),
            requested_devices: BTreeSet::new(),
            workspace,
            snapshot_revision: None,
            processed_at: Duration::ZERO,
            addresses: addresses.into_iter().map(|it| (it.endpoint, it)).collect(),
            last_seen: BTreeMap::new(),
            connected_holdings: BTreeMap::new(),
            exported_submissions: BTreeSet::new(),
            own_work: deliveries::OwnWork::default(),
            receipts: BTreeMap::new(),
            unsaved_receipts: BTreeSet::new(),
            own_receipt: None,
            folders: Vec::new(),
            join_progress: joining::JoinProgress::default(),
            introduction,
            disconnects: removed_by.into_iter().map(|it| (it, DisconnectReason::Removed)).collect(),
            email_addresses: BTreeMap::new(),
            contact_log,
            handouts: Handouts::default(),
            folder_totals: FolderSummary::default(),
            precautions: safety::Precautions::default(),
            synced: Arc::new(synced),
            read_only,
            repair_notice,
            network_problem: None,
            tried_relay: RelayStatus::Unused,
            unfinished: Vec::new(),
            context,
        };
        open.resume()?;
        tracing::info!(
            read_only = open.read_only.is_some(),
            repaired = open.repair_notice.is_some(),
            "a workspace was opened"
        );
        Ok(open)
    }

    /// Reads what earlier runs have stored, and continues their work.
    fn resume(&mut self) -> Result<(), CommandError> {
        self.is_example = local_values::read_value(&mut self.replica, EXAMPLE)?;
        self.read_shared_values()?;
        self.read_relay_move();
        self.mode = self.mode_for_run();
        self.read_precautions();
        self.files.update_references(&self.workspace);
        self.continue_erasure();
        self.store_name();
        self.store_inheritance();
        self.update_news();
        self.synced = Arc::new(self.current_state());
        Ok(())
    }

    fn store_name(&self) {
        let key = self.replica.identity().local_key();
        if let Err(err) = stored_name::write_name(&self.dir, &key, &self.workspace.name) {
            tracing::info!(%err, "the name of a workspace can't be stored");
        }
    }

    pub(super) fn id(&self) -> WorkspaceId {
        self.replica.workspace()
    }

    pub(super) fn warn(&self, sentence: impl Into<String>) {
        let workspace = self.id();
        let sentence: String = sentence.into();
        tracing::warn!(err = sentence, "a workspace reported a problem");
        self.context.send_event(NodeEvent::Warning { workspace, sentence });
    }

    pub(super) fn warn_of(&self, err: &CommandError) {
        self.warn(self.context.describe_error(err));
    }

    /// Shows `notice` for the rest of this run, after any earlier one.
    pub(super) fn add_repair_notice(&mut self, notice: &str) {
        let earlier = self.repair_notice.take().map_or_default(|it| it + "; ");
        self.repair_notice = Some(earlier + notice);
        self.has_changed = true;
    }

    fn note_unfinished(&mut self, kind: StepKind, path: PathBuf, err: &dyn Display) {
        self.unfinished.push(UnfinishedStep::new(self.id(), kind, path, err));
    }

    fn is_unfinished(&self, kind: StepKind) -> bool {
        self.unfinished.iter().any(|it| it.kind == kind)
    }

    pub(super) fn retry_unfinished_steps(&mut self) {
        // Keys are distributed whenever changes are processed.
        self.has_changed |= self.is_unfinished(StepKind::DistributeKeys);
        if self.is_unfinished(StepKind::WipeLog) {
            self.wipe_log();
        }
        if self.is_unfinished(StepKind::DeleteErasedFiles) {
            self.delete_erased_files();
        }
    }

    pub(super) fn check_writable(&self) -> Result<(), CommandError> {
        self.read_only.clone().map_or(Ok(()), |why| Err(CommandError::ReadOnly(why)))
    }

    /// Stops writing after the disk failed. Stored data stays.
    fn stop_writing(&mut self, err: &StoreError) {
        tracing::error!(%err, "a workspace became read-only");
        self.read_only = Some(err.to_string());
        self.has_changed = true;
    }

    /// Changes the log with `change`. Stops writing if the disk fails.
    pub(super) fn write<T>(
        &mut self,
        change: impl FnOnce(&mut Replica) -> Result<T, WriteError>,
    ) -> Result<T, CommandError> {
        self.check_writable()?;
        self.has_changed = true;
        let sealing = if self.links.is_empty() { Sealing::Later } else { Sealing::AtOnce };
        self.replica.set_sealing(sealing);
        let written = change(&mut self.replica).map_err(CommandError::from);
        if let Err(CommandError::Store(err)) = &written {
            self.stop_writing(err);
        }
        self.handle_peer_input(PeerInput::Changed);
        written
    }

    /// Puts the unsent edits into envelopes. After a failure they stay on disk, and are still
    /// counted as only here.
    pub(super) fn seal_unsent_edits(&mut self) {
        if self.replica.unsent_edits() == 0 || self.read_only.is_some() {
            return;
        }
        match self.replica.seal_unsent_edits() {
            Ok(_) => {}
            Err(WriteError::Store(err)) => self.stop_writing(&err),
            Err(err) => tracing::warn!(?err, "unsent edits could not be sealed"),
        }
    }

    /// Seals the unsent edits unless the key file alone opens them. So the recovery code restores
    /// everything from a copy of a closed data folder.
    pub(super) fn seal_if_key_is_protected(&mut self) {
        if self.replica.unsent_edits() > 0 && Identity::load(&self.dir.key_path()).is_err() {
            self.seal_unsent_edits();
        }
    }

    /// Stores the request with which this restored device introduces itself to members' devices.
    pub(super) fn set_introduction(&mut self, request: &JoinRequest) -> Result<(), CommandError> {
        self.introduction = Some(request.clone());
        local_values::write_value(&mut self.replica, INTRODUCTION, &self.introduction)
    }

    /// Records the progress of all connected devices again. `note_progress` skips a peer that isn't
    /// known as a member's device, and envelopes that just arrived may have made it known.
    fn refresh_progress(&mut self) {
        let index = self.replica.index();
        let links = self.links.values();
        let updates = links.filter_map(|it| Some((it.endpoint, it.session.peer_progress(index)?)));
        for (endpoint, progress) in updates.collect::<Vec<_>>() {
            self.note_progress(&endpoint, progress);
        }
    }

    /// Checks every signature and file, and rebuilds every view from the log.
    pub(in crate::node) fn verify(&mut self) -> Result<VerifyReport, CommandError> {
        self.replica.refresh()?;
        let mut report = self.replica.verify()?;
        self.read_all_reviews()?;
        let damaged = self.files.verify_files()?;
        self.has_changed = true;
        let references = self.files.referenced_files();
        for file in &damaged {
            let name = self.file_name(file);
            report.problems.push(VerifyProblem::Other(format!(
                "the attached file “{name}” is damaged; it is fetched again from whoever has it"
            )));
        }
        let local_files = self.files.local_files();
        report.files = local_files.len().saturating_add(damaged.len());
        for id in references.keys().filter(|id| !local_files.contains_key(id)) {
            report.files_missing += 1;
            if !damaged.contains(id) {
                let name = self.file_name(id);
                let problem = format!("the attached file “{name}” is not on this device");
                report.problems.push(VerifyProblem::Other(problem));
            }
        }
        Ok(report)
    }

    /// Returns whether this device was removed from the workspace, by the log or by the report of
    /// another device.
    pub(super) fn is_removed(&self) -> bool {
        self.replica.is_device_removed()
            || self.disconnects.values().any(|reason| *reason == DisconnectReason::Removed)
    }

    pub(super) fn mark_as_example(&mut self) -> Result<(), CommandError> {
        local_values::write_value(&mut self.replica, EXAMPLE, &true)?;
        self.is_example = true;
        self.has_changed = true;
        Ok(())
    }

    /// Reads the local values about consent, folders, peers and exports, which another process may
    /// change.
    fn read_shared_values(&mut self) -> Result<(), CommandError> {
        // While this process has connections, it knows more of them than is stored.
        if self.links.is_empty() {
            self.read_last_seen()?;
        }
        self.settings = local_values::read_value(&mut self.replica, SETTINGS)?;
        self.read_exported_submissions()?;
        self.read_email_addresses()?;
        self.read_handouts()?;
        self.read_join_progress()?;
        self.read_receipts()?;
        self.read_folders()
    }

    /// Reads envelopes that another process on this data directory wrote, and applies the network
    /// settings that it changed.
    pub(super) async fn read_external_changes(&mut self) {
        let refreshed = match self.replica.has_external_changes() {
            Ok(false) => return,
            Ok(true) => self.replica.refresh(),
            Err(err) => Err(err),
        };
        if let Err(err) = refreshed {
            return self.stop_writing(&err);
        }
        self.has_changed = true;
        self.read_precautions();
        self.files.refresh();
        self.handle_peer_input(PeerInput::Changed);
        if let Err(err) = self.read_shared_values() {
            self.warn_of(&err);
        }
        if let Err(err) = self.follow_direct_switch().await {
            self.warn_of(&err);
        }
    }

    /// Returns whether something is under way that a slow tick would delay.
    pub(super) fn is_busy(&self) -> bool {
        let now = self.context.now();
        let dials_soon = |it: &NetworkState| it.peers.has_dial_between(now, now + SLOW_INTERVAL);
        self.pending_replies.is_waiting()
            || self.switched_at.is_some()
            || !self.files.is_idle()
            || !self.links.values().all(PeerLink::is_idle)
            || self.network.as_ref().is_some_and(dials_soon)
    }

    pub(super) fn on_tick(&mut self) {
        let now = self.context.now();
        if let Some(network) = &mut self.network {
            network.remove_finished_tasks();
        }
        if self.gossip.take_due(now) {
            self.gossip_to_all();
        }
        self.has_changed |= self.replica.has_review_to_read();
        self.ask_again_if_changed();
        self.handle_session_inputs(&SessionInput::Tick);
        for link in self.links.keys().copied().collect::<Vec<_>>() {
            self.serve_files(link);
        }
        self.handle_file_input(FileInput::Tick);
        self.handle_peer_input(PeerInput::Tick);
        if self.save.take_due(now) && !self.links.is_empty() {
            self.save_last_seen();
        }
    }

    /// Builds the state to publish: the snapshot, with the status of the network, the peers and the
    /// files.
    fn current_state(&self) -> SyncedWorkspace {
        let me = self.replica.identity().device_id();
        let own_envelopes = self.replica.own_envelopes();
        let unsent = self.replica.unsent_edits();
        let mut peers = BTreeMap::new();
        for member in self.workspace.members.values() {
            for card in member.own_devices().filter(|it| it.device != me) {
                peers.insert(card.device, self.peer_device(member.id, card.device, &card.endpoint));
            }
        }
        // Envelopes that no other device has: as many as the most up-to-date peer lacks, or all if
        // none was ever reached.
        let reached = peers.values().filter(|it| it.last_seen.is_some());
        let only_here = reached
            .map(|it| it.lacks)
            .min()
            .unwrap_or_else(|| to_usize(own_envelopes).saturating_add(unsent));
        let not_in_folder = own_envelopes.saturating_sub(self.own_envelopes_in_folders());
        let only_here = only_here.min(to_usize(not_in_folder).saturating_add(unsent));
        let address = self.network.as_ref().map(|it| it.net.address());
        let health = self.network.as_ref().map_or_default(|it| it.net.health());
        let folders = self.folder_statuses();
        let sync = SyncState {
            is_example: self.is_example,
            deliveries: self.deliveries(&peers, &folders),
            waiting_work: self.waiting_work(&peers, &folders),
            safety: self.precautions.to_state(&self.replica, self.devices_with_everything(&peers)),
            waiting_replies: self.replica.waiting_replies(),
            joining: self.join_status(&folders),
            mode: self.mode,
            switches: self.switches(),
            relay: self.relay(),
            relay_status: self.relay_status(),
            address,
            only_here,
            incoming: self.incoming_envelopes(),
            files: Arc::new(self.file_availability()),
            lacking_files: self.devices_lacking_files(),
            peers,
            folders,
            pending_erasures: self.pending_erasures(),
            read_only: self.read_only.clone(),
            repair_notice: self.repair_notice.clone(),
            network_problem: health.problem.or_else(|| self.network_problem.clone()),
            is_copy_online: self.network.as_ref().is_some_and(|it| it.peers.is_copy_online()),
            email_addresses: self.email_addresses.clone(),
            contact_log: Arc::clone(&self.contact_log),
            handouts: self.handouts.clone(),
            folder_totals: self.folder_totals,
        };
        SyncedWorkspace { workspace: self.visible(), sync }
    }

    /// Returns the part of the snapshot that the user may see. It keeps its pointer while the
    /// snapshot is unchanged.
    fn visible(&self) -> Visible {
        let published = &self.synced.workspace;
        if Arc::ptr_eq(published.unredacted(), &self.workspace) {
            published.clone()
        } else {
            Visible::for_user(Arc::clone(&self.workspace))
        }
    }

    /// Stores the documents that have changed, so that the next start needn't build them.
    pub(super) fn store_documents(&mut self) {
        if self.read_only.is_none()
            && !self.replica.is_provisional()
            && let Err(err) = self.replica.store_documents()
        {
            tracing::info!(%err, "no documents are stored for the next start");
        }
    }

    /// Returns the status of every file that an answer refers to.
    fn file_availability(&self) -> BTreeMap<FileId, FileAvailability> {
        let endpoints = self.member_endpoints();
        let device = |link: LinkId| endpoints.get(&self.links.get(&link)?.endpoint).copied();
        let files = self.files.referenced_files().keys().chain(self.files.files_of_drafts().keys());
        let availability = files.map(|id| {
            let online_holders = self.files.holders(*id).filter_map(device).collect();
            (*id, FileAvailability { status: self.files.file_status(*id), online_holders })
        });
        availability.collect()
    }
}

fn to_usize(count: u64) -> usize {
    usize::try_from(count).unwrap_or(usize::MAX)
}
