//! State and events that the node publishes. State is watched, events are queued.

pub mod delivery;
pub mod unfinished;

use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
    sync::Arc,
};

use muster_base::{
    ids::{DeviceId, FileId, InviteId, MemberId, ReviewId, WorkspaceId},
    time::Timestamp,
    version::OtherFormat,
};
use muster_model::{
    control::ReviewState,
    rights::Permission,
    snapshot::{Review, visible::Visible},
};
use serde::{Deserialize, Serialize};

use self::{
    delivery::{Delivery, WaitingWork},
    unfinished::UnfinishedStep,
};
use super::command::{CommandError, FolderSummary};
use crate::{
    format::{
        address::{DeviceAddress, NetworkMode},
        direct_sync::{Consent, DirectSync, RelayMove, RelayOperator},
        receipt::Fingerprints,
        relay::Relay,
        request_book::ContactLog,
    },
    replica::CodeAccess,
    store::KeyProtection,
    transport::{
        attachments::FileStatus,
        engine::wire::DisconnectReason,
        folder::{FolderKind, FolderNotice, FolderProblem, PendingErasure, SkippedFile},
        net::{self, ProxyUrl, RelayStatus, Transport},
    },
};

/// Everything this data directory holds.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct NodeState {
    /// Workspaces that can be shown.
    pub workspaces: BTreeMap<WorkspaceId, Arc<SyncedWorkspace>>,
    /// Workspaces that failed to open: they are damaged, or locked with a passphrase.
    pub unopened: Vec<UnopenedWorkspace>,
    /// Folders of workspaces in a format that this program can't read, as found at the start. The
    /// node never opens or changes them.
    pub other_formats: Vec<(PathBuf, OtherFormat)>,
    /// The user's setting for the proxy on the way to relays; `None` leaves it to the environment.
    pub proxy: Option<ProxyUrl>,
    /// Number of workspaces that can't be shown yet, because their logs are still being read.
    pub loading_count: usize,
    /// Failed steps that the user has to know of.
    pub unfinished: Vec<UnfinishedStep>,
}

/// State of this device's request to join, until its admission arrives.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct JoinStatus {
    pub inviter: String,
    /// Time at which the user opened the invitation.
    pub since: Timestamp,
    /// The verification words, if the admission needs them.
    pub words: Option<String>,
    /// Whether a member's device has said that the request waits for a facilitator.
    pub is_listed: bool,
    /// Whether it is in a shared folder that the team still uses.
    pub is_in_folder: bool,
    /// Name of the facilitator who has the latest submission.
    pub keeper: Option<String>,
    /// Whether the submitted answers have attached files. No connection carries those before the
    /// admission.
    pub has_files: bool,
    /// Reason why a member's device refused it, in English. Another member may still admit it.
    pub refusal: Option<String>,
    /// Set if the inviter's Muster wrote another format at the last contact.
    pub other_format: Option<OtherFormat>,
}

impl NodeState {
    /// Returns whether nothing changed since `previous`. Workspaces are compared by pointer.
    pub(super) fn is_same(&self, previous: &Self) -> bool {
        let mut pairs = self.workspaces.values().zip(previous.workspaces.values());
        self.workspaces.keys().eq(previous.workspaces.keys())
            && pairs.all(|(a, b)| Arc::ptr_eq(a, b))
            && self.proxy == previous.proxy
            && self.unopened == previous.unopened
            && self.other_formats == previous.other_formats
            && self.loading_count == previous.loading_count
            && self.unfinished == previous.unfinished
    }
}

/// A workspace that can't be opened: it is damaged or locked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnopenedWorkspace {
    /// Folder of the workspace.
    pub path: PathBuf,
    /// Error message for the user.
    pub sentence: String,
    /// Id of the workspace if it is merely locked with a passphrase; `None` if it is damaged.
    pub locked: Option<WorkspaceId>,
    /// Whether it is locked with a passphrase that the system's keychain holds, and the user
    /// doesn't know.
    pub needs_keychain: bool,
    /// Whether it would open, or be repaired, if no other process had its log open.
    pub is_in_use: bool,
}

impl UnopenedWorkspace {
    /// Returns the id of the workspace, after which its folder is named.
    pub fn id(&self) -> Option<WorkspaceId> {
        self.path.file_name()?.to_str()?.parse().ok()
    }
}

/// The snapshot of a workspace, published together with its synchronisation state.
#[derive(Debug, Clone, PartialEq)]
pub struct SyncedWorkspace {
    /// The part of the snapshot that the user may see.
    pub workspace: Visible,
    pub sync: SyncState,
}

impl SyncedWorkspace {
    /// Returns whether a process in the background has anything to do for it. One that the user has
    /// left counts only until the others know.
    pub fn needs_sync(&self) -> bool {
        let has_left = self.workspace.device_exit.is_some() && self.sync.only_here == 0;
        self.sync.can_be_served() && !has_left && self.removal_reporter().is_none()
    }

    /// Returns whether the user is asked how to sync before they invite the first other device.
    pub fn needs_sync_choice(&self) -> bool {
        self.sync.switches.direct.is_none()
            && self.sync.mode == NetworkMode::Off
            && self.sync.peers.is_empty()
            && self.workspace.may(Permission::SetSync).is_ok()
    }

    /// Returns the questions that the user hasn't answered yet.
    pub fn sync_questions(&self) -> Vec<SyncQuestion> {
        let switches = &self.sync.switches;
        let mut questions = Vec::new();
        if self.workspace.me.is_none() {
            return questions;
        }
        if !switches.is_folder_declined
            && self.sync.folders.iter().all(|it| it.kind != FolderKind::Shared)
        {
            questions.extend(switches.folder.clone().map(SyncQuestion::Folder));
        }
        if switches.relay_consent.is_none() {
            // No consent could make this computer use a forbidden relay.
            let usable = switches.relay_operator().filter(|it| !net::is_forbidden(it));
            questions.extend(usable.map(SyncQuestion::Relay));
        }
        questions
    }

    /// Returns the question about the team's new relay, if the team has moved and the user hasn't
    /// answered it.
    pub fn move_question(&self) -> Option<SyncQuestion> {
        let question =
            self.sync_questions().into_iter().find(|it| matches!(it, SyncQuestion::Relay(_)));
        question.filter(|_| self.sync.switches.relay_move.is_some())
    }

    /// Returns the workspace with the names that members have in `review` (see
    /// [`muster_model::snapshot::Workspace::with_names_of`]).
    pub fn with_names_of(self: Arc<Self>, review: &Review) -> Arc<Self> {
        match self.workspace.with_names_of(review) {
            Some(renamed) => Arc::new(Self {
                workspace: self.workspace.reworded(renamed),
                sync: self.sync.clone(),
            }),
            None => self,
        }
    }

    /// Returns the workspace with the reviews that the user has decided to read early (see
    /// [`Visible::read_early`]).
    pub fn read_early(&self, is_chosen: impl Fn(ReviewId) -> bool) -> Arc<Self> {
        Arc::new(Self { workspace: self.workspace.read_early(is_chosen), sync: self.sync.clone() })
    }

    /// Returns a device that reported that this one was removed from the workspace, over the
    /// network or by a bundle.
    pub fn removal_reporter(&self) -> Option<DeviceId> {
        let removed = Some(DisconnectReason::Removed);
        let mut peers = self.sync.peers.iter();
        peers.find(|(_, it)| it.last_disconnect == removed).map(|(device, _)| *device)
    }

    /// Returns whether nothing changed since `previous`. Snapshots are compared by pointer: a deep
    /// comparison would compute values that aren't needed.
    pub(super) fn is_same(&self, previous: &Self) -> bool {
        Arc::ptr_eq(&self.workspace, &previous.workspace) && self.sync == previous.sync
    }
}

/// The way to sync that the owners have set, and this user's answers to it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SyncSwitches {
    /// `None` until an owner sets it.
    pub direct: Option<DirectSync>,
    /// Name of the team's shared folder, if that switch is on.
    pub folder: Option<String>,
    /// The user's answer about the relay of `direct`.
    pub relay_consent: Option<Consent>,
    /// Whether the user doesn't want to be asked for the folder's location.
    pub is_folder_declined: bool,
    /// The move to the relay of `direct`, if the team had another before.
    pub relay_move: Option<RelayMove>,
    /// The other devices that aren't known to have followed that move.
    pub left_behind: BTreeSet<DeviceId>,
}

impl SyncSwitches {
    pub fn relay_operator(&self) -> Option<RelayOperator> {
        self.direct.as_ref()?.operator()
    }

    /// Returns the team's own relay, and then those that it is leaving.
    pub fn known_relays(&self) -> Vec<Relay> {
        let old = self.relay_move.iter().flat_map(|it| it.from.iter().rev());
        self.direct.iter().chain(old).filter_map(DirectSync::own_relay).cloned().collect()
    }
}

/// Something that this device needs from its user to follow the switches.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SyncQuestion {
    /// The location of the shared folder with this name.
    Folder(String),
    /// Consent to this relay.
    Relay(RelayOperator),
}

/// Synchronisation state of a workspace. Derived from what peers reported, never from the absence
/// of errors.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SyncState {
    /// Whether the demo made this workspace.
    pub is_example: bool,
    pub switches: SyncSwitches,
    /// Set until the admission of this device arrives.
    pub joining: Option<JoinStatus>,
    /// The mode of this device in this run. It follows from the switches, the user's consent and
    /// the options.
    pub mode: NetworkMode,
    /// The relay of [`NetworkMode::Relay`].
    pub relay: Option<Relay>,
    /// State of the connection to the relay. In a mode with a relay, this device is online only
    /// while it is connected.
    pub relay_status: RelayStatus,
    /// Address of this device while it is online.
    pub address: Option<DeviceAddress>,
    /// All devices of members except this one and guests' stand-in devices.
    pub peers: BTreeMap<DeviceId, PeerDevice>,
    /// Files that answers refer to.
    pub files: Arc<BTreeMap<FileId, FileAvailability>>,
    /// Devices, this one included, that lack an attached file which they can open and another
    /// device has.
    pub lacking_files: BTreeSet<DeviceId>,
    /// Shared folders and backups, in the order in which they were added.
    pub folders: Vec<FolderStatus>,
    /// Envelopes written here that no other device and no folder is known to have.
    pub only_here: usize,
    /// Number of envelopes that a connected device has offered, and that are still to be requested.
    pub incoming: usize,
    /// Protection of this device's key, and progress of the steps that keep the workspace safe.
    pub safety: SafetyState,
    /// Orders of other devices to erase content that this device's backups still have.
    pub pending_erasures: Vec<PendingErasure>,
    /// Whereabouts of the user's submissions in open reviews, and of late ones that can still be
    /// accepted.
    pub deliveries: BTreeMap<ReviewId, Delivery>,
    /// The user's ticks, comments and signatures, until a facilitator has them.
    pub waiting_work: Option<WaitingWork>,
    /// Devices that ask to join, and whose answers are on this device.
    pub waiting_replies: Vec<DeviceId>,
    /// Reason why the workspace is read-only, if so.
    pub read_only: Option<String>,
    /// Damage found when the workspace was opened, and its repair.
    pub repair_notice: Option<String>,
    /// Description of the current problem with the network, if there is one.
    pub network_problem: Option<String>,
    /// Whether another computer has been online with this device's key in the last minutes.
    pub is_copy_online: bool,
    /// Email addresses by name that only this device keeps: those of people whom it has invited,
    /// and its inviter's.
    pub email_addresses: BTreeMap<String, String>,
    /// The progress of asking people. It is empty for members who aren't facilitators.
    pub contact_log: Arc<ContactLog>,
    pub handouts: Handouts,
    /// Envelopes that went through folders since this process opened the workspace.
    pub folder_totals: FolderSummary,
}

/// Invitations and pages that the user got from this device to pass on. No other device knows of
/// them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Handouts {
    /// The time at which the user last got each invitation; `None` if it was made, and not yet
    /// written, copied or saved.
    pub invitations: BTreeMap<InviteId, Option<Timestamp>>,
    /// The finished reviews of which a page was saved.
    pub shared_reviews: BTreeSet<ReviewId>,
}

impl Handouts {
    /// Describes the handing out of one invitation.
    pub fn of_invitation(id: InviteId, at: Timestamp) -> Self {
        Self { invitations: [(id, Some(at))].into(), ..Self::default() }
    }

    /// Adds `later`. An invitation that was handed out stays so.
    pub fn add(&mut self, later: Self) {
        for (id, at) in later.invitations {
            let known = self.invitations.entry(id).or_default();
            *known = at.max(*known);
        }
        self.shared_reviews.extend(later.shared_reviews);
    }
}

impl SyncState {
    /// Returns the progress of `member` in `review` on their devices, if they have sent nothing.
    pub fn unsent_count(&self, review: &Review, member: MemberId) -> usize {
        if review.state == ReviewState::Closed
            || review.lanes.get(&member).is_some_and(|it| it.submitted.is_some())
        {
            return 0;
        }
        let devices = self.peers.values().filter(|it| it.member == member);
        devices.filter_map(|it| it.unsent.get(&review.id).copied()).max().unwrap_or(0)
    }

    /// Returns whether so many envelopes are [incoming](Self::incoming) that the user should see
    /// the progress.
    pub fn is_catching_up(&self) -> bool {
        self.incoming >= 500
    }

    /// Returns whether changes leave this device without the user: a shared folder works, or the
    /// network is on.
    pub fn has_automatic_way(&self) -> bool {
        let works = |it: &FolderStatus| it.kind == FolderKind::Shared && it.problem.is_none();
        self.mode != NetworkMode::Off || self.folders.iter().any(works)
    }

    /// Returns whether the network should run, and didn't start. It is tried again every minute.
    pub fn has_failed_to_go_online(&self) -> bool {
        let is_busy = self.network_problem == Some(CommandError::NetworkBusy.to_string());
        self.mode != NetworkMode::Off
            && self.address.is_none()
            && self.network_problem.is_some()
            && !is_busy
    }

    /// Returns the state of this device's way to others over the network.
    pub fn route(&self) -> Route {
        if self.mode == NetworkMode::Off || self.has_failed_to_go_online() {
            return Route::Missing;
        }
        match self.relay_status {
            RelayStatus::Failed(_) => Route::Missing,
            RelayStatus::Unused | RelayStatus::Connecting if self.mode.uses_relay() => {
                Route::Unknown
            }
            RelayStatus::Unused | RelayStatus::Connecting | RelayStatus::Connected => {
                Route::Working
            }
        }
    }

    /// Returns whether a running Muster has anything to do: the network is on, or there is a shared
    /// folder.
    pub fn can_be_served(&self) -> bool {
        self.mode != NetworkMode::Off || self.folders.iter().any(|it| it.kind == FolderKind::Shared)
    }

    /// Returns whether there is another device to sync with than `device`.
    pub fn has_peer_besides(&self, device: DeviceId) -> bool {
        self.peers.keys().any(|it| *it != device)
    }
}

/// State of the way to other devices over the network. It says nothing about whether they are
/// online.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Route {
    /// The relay is connected, or the mode needs none.
    Working,
    /// The relay has neither answered nor failed yet.
    Unknown,
    Missing,
}

/// State of a shared folder or a backup.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct FolderStatus {
    /// The folder that the user chose, as an absolute path.
    pub path: PathBuf,
    pub kind: FolderKind,
    /// Reason why the last attempt to read or write it failed.
    pub problem: Option<FolderProblem>,
    pub notice: Option<FolderNotice>,
    /// Whether it held, when it was last read, all that this device has to put there now. A stick
    /// that is unplugged stays current until the next change.
    pub is_current: bool,
    /// Whether it lacks changes of colleagues that this device has, and leaves to them to write.
    pub awaits_colleagues: bool,
    /// Time at which it was last read; `None` if that hasn't succeeded in this run.
    pub checked: Option<Timestamp>,
    /// Time at which this device last wrote to it.
    pub written: Option<Timestamp>,
    /// Files that can't be taken in at the moment.
    pub skipped: Vec<SkippedFile>,
    /// Other current devices that use it.
    pub devices: Vec<DeviceId>,
}

/// Precautions against the loss or theft of this device.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SafetyState {
    /// Protection of the key file, as it is on disk now.
    pub key: KeyProtection,
    /// Whether the current recovery code is stored here, because the user hasn't written it down
    /// yet.
    pub keeps_recovery_code: bool,
    pub code_access: CodeAccess,
    /// Reviews with answers that the recovery code doesn't open, so that no backup brings them
    /// back.
    pub closed_to_code: BTreeSet<ReviewId>,
    /// Steps that were taken on this device.
    pub steps_taken: BTreeSet<SafetyStep>,
    /// Other devices that had all envelopes and attached files of this one at their last report.
    pub complete_devices: BTreeSet<DeviceId>,
}

/// A precaution that is taken only once.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub enum SafetyStep {
    /// The user has written the recovery code down.
    Code,
    /// The command line explains how to set a backup folder.
    Advice,
    /// The key has moved into the keychain. Any protection that the user chooses, even none, counts
    /// as this step.
    KeyProtection,
}

/// Places that have a file which an answer refers to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileAvailability {
    /// Status on this device.
    pub status: FileStatus,
    /// Devices that are connected now and have it.
    pub online_holders: Vec<DeviceId>,
}

/// Sync status of another device in the workspace, which may also be one of the user's own.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PeerDevice {
    pub member: MemberId,
    /// Whether it is connected to this device now.
    pub online: bool,
    /// Whether it has ever synced with this device over a connection.
    pub was_connected: bool,
    /// Time of the last connection, or the time that its newest receipt claims if that is later.
    pub last_seen: Option<Timestamp>,
    /// Whether it has all changes that this device has, and those of the user's attached files that
    /// it can open.
    pub has_everything: bool,
    /// Whether its newest receipt lists more changes than this device has.
    pub has_more: bool,
    /// The results in its newest receipt.
    pub fingerprints: Fingerprints,
    /// Number of envelopes written by this device that the peer lacks, as far as known.
    pub lacks: usize,
    /// Whether it is known to have the key that replaced an earlier one after a removal. Until it
    /// has, a removed member with access to the shared folder can read what it writes.
    pub has_current_key: bool,
    /// The number of answers that its user hasn't sent, by review.
    pub unsent: BTreeMap<ReviewId, usize>,
    /// Transport while it is connected.
    pub transport: Option<Transport>,
    /// Set if it wrote another format at the last contact. The older of the two devices receives
    /// nothing until it is updated.
    pub other_format: Option<OtherFormat>,
    /// Reason that the peer gave when it last refused or closed a connection, unless that was
    /// routine (leaving, or replacing a duplicate link). Cleared by the next finished sync round.
    pub last_disconnect: Option<DisconnectReason>,
}

/// An event to show or to log. Lasting facts are in [`NodeState`].
#[derive(Debug, Clone)]
pub enum NodeEvent {
    /// Envelopes came from a device.
    Received { workspace: WorkspaceId, from: DeviceId, envelopes: usize },
    /// A device connected or disconnected.
    Peer { workspace: WorkspaceId, device: DeviceId, online: bool },
    /// A device was admitted or asks to be.
    JoinRequested {
        workspace: WorkspaceId,
        device: DeviceId,
        /// Name of the person: as given, or as known here if they come with a further device.
        name: String,
        /// `true` if the device was admitted, `false` if it waits for a decision.
        admitted: bool,
    },
    /// The relay was connected, or there is a new reason why it isn't.
    Relay { workspace: WorkspaceId, status: RelayStatus },
    /// [`SyncState::is_copy_online`] became true.
    CopyOnline { workspace: WorkspaceId },
    /// A step was added to [`NodeState::unfinished`].
    StepFailed(UnfinishedStep),
    /// Text that is typed and not saved yet could not be stored.
    UnsavedTextNotStored { workspace: WorkspaceId },
    /// A warning for the user.
    Warning { workspace: WorkspaceId, sentence: String },
}
