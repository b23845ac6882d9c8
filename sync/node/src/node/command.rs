//! Arguments, results and errors of the commands on [`NodeHandle`](super::NodeHandle).
//!
//! *Verification words* are derived from the key of a joining device. The joiner and a member
//! compare them by phone or in person before the device is admitted.

use std::{fmt, path::PathBuf};

use muster_base::{
    ids::{DeviceId, EnvelopeId, WorkspaceId},
    time::Timestamp,
};
use muster_model::{content::edit::Edit, rights::refusal::Refusal, snapshot::Workspace};

use crate::{
    format::{
        address::{DeviceAddress, NetworkMode},
        bundle::{BundleError, BundleSource, Passphrase, UnwrittenFile},
        keys::identity::RecoverySecret,
        relay::RelayToken,
    },
    replica::{BundleSummary, RestoreError, TransferError, WriteError},
    transport::{folder::FolderError, net::RelayProblem},
};

/// Outcome of a changeset that is on disk.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Committed {
    /// The envelopes written, in order; empty if nothing changed.
    pub envelopes: Vec<EnvelopeId>,
    /// The new recovery code, if the changeset removed or demoted an owner. It has to be shown
    /// once.
    pub recovery_code: Option<String>,
}

/// Request to restore a workspace on a new device.
#[derive(Debug, Clone)]
pub struct RestoreRequest {
    pub source: RestoreSource,
    pub code: RecoverySecret,
    /// Name of the owner whose device this becomes; needed only if there are several.
    pub owner: Option<String>,
    /// Whether a name that no owner has makes a new one. The user confirms that, because it may be
    /// a typing mistake.
    pub allows_new_owner: bool,
    /// Whether a replaced code restores the part of a folder that it still opens. That is the last
    /// resort of a user who never got the new code.
    pub allows_old_code: bool,
    /// Name of this device.
    pub device: String,
}

/// A complete copy of a workspace.
#[derive(Clone)]
pub enum RestoreSource {
    /// The workspace as this device has it. The user becomes an owner, and reads what is sealed for
    /// the code.
    ThisDevice(WorkspaceId),
    Bundle {
        file: BundleSource,
        passphrase: Option<Passphrase>,
    },
    /// A shared folder or a backup, which the restored device goes on using. Or a copy of any
    /// member's data folder, or of one workspace's folder in it, which is only read.
    DataFolder(PathBuf),
    /// A member's device that is online.
    Device {
        address: DeviceAddress,
        /// Token for the relay in the address, if it asks for one.
        relay_token: Option<RelayToken>,
    },
}

impl fmt::Debug for RestoreSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Bundle { .. } => f.write_str("Bundle"),
            Self::ThisDevice(workspace) => write!(f, "ThisDevice({workspace})"),
            Self::DataFolder(path) => write!(f, "DataFolder({})", path.display()),
            Self::Device { address, .. } => write!(f, "Device({address})"),
        }
    }
}

/// The user's decision on a request file. It only matters if the ticket doesn't admit the device
/// automatically.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JoinDecision {
    /// The user hasn't decided. The device is admitted if its ticket allows automatic admission.
    /// Otherwise the request waits until a member has compared the verification words.
    AsTicketAllows,
    /// The verification words were compared, and the device is admitted.
    Admit,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BundleImportMode {
    /// Preview only. Nothing changes.
    DryRun,
    Apply,
}

/// A new recovery code, which can restore ownership. It isn't stored, so it can be shown only once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewRecoveryCode {
    /// The workspace that was created, or whose code was replaced.
    pub workspace: WorkspaceId,
    /// The code as the user writes it down.
    pub text: String,
}

/// An attached file, decrypted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OpenedFile {
    /// The name given by the member who attached it.
    pub name: String,
    /// The content as it was attached.
    pub bytes: Vec<u8>,
}

/// A packed bundle.
#[derive(Debug, Clone, Default)]
pub struct ExportedFile {
    pub content: UnwrittenFile,
    /// Number of envelopes that the bundle holds.
    pub envelopes: usize,
    /// Number of attached files in it.
    pub files: usize,
    /// Number of files that are here and did not fit.
    pub left_out: usize,
    /// Whether it leaves out what its recipient has.
    pub is_partial: bool,
    /// The user's submissions that it takes to a facilitator, for `NodeHandle::note_bundle_saved`.
    pub submissions: Vec<EnvelopeId>,
}

/// Result of importing a bundle, or of its preview.
#[derive(Debug, Clone)]
pub struct ImportedBundle {
    /// The workspace that the bundle names.
    pub workspace: WorkspaceId,
    /// Counts of its new, known and refused parts.
    pub summary: BundleSummary,
}

/// The answer to a request file.
#[derive(Debug, Clone)]
pub struct JoinFile {
    pub workspace: WorkspaceId,
    /// Device that asks to join. Both sides compare its verification words.
    pub device: DeviceId,
    /// Name of the person who asks to join.
    pub name: String,
    /// Whether answers came with the request.
    pub has_reply: bool,
    /// The bundle that admits the device; `None` while the request waits for a decision.
    pub bundle: Option<UnwrittenFile>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize)]
pub struct SyncSummary {
    /// Received envelopes.
    pub received: usize,
    /// Sent envelopes.
    pub sent: usize,
    /// Members' devices reached.
    pub reached: Vec<DeviceId>,
    /// Devices whose connection broke during the exchange, and that were not reached again.
    pub interrupted: Vec<DeviceId>,
    /// `true` if the exchange finished, `false` if the time limit ended it.
    pub idle: bool,
}

/// Numbers of envelopes that were exchanged through folders.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize)]
pub struct FolderSummary {
    /// Envelopes that were new here.
    pub received: usize,
    /// Envelopes that were written, counted once for each folder.
    pub sent: usize,
}

/// Returns the edits with which a new workspace begins.
pub type FirstEdits = Box<dyn FnOnce(&Workspace) -> Result<Vec<Edit>, Refusal> + Send>;

/// Reason why a command failed.
#[derive(Debug, thiserror::Error)]
pub enum CommandError {
    #[error("there is no such organisation on this device")]
    NoWorkspace,
    #[error("the organisation's data can't be opened: {0}")]
    Unopened(String),
    /// A new workspace is on disk, whole, and a later step has failed.
    #[error("the organisation is stored, but can't be opened yet: {0}")]
    StoredUnopened(String),
    /// `Display` leaves out the reason, whose sentence only the package `app` has.
    #[error("the edit was refused")]
    Refused(Refusal),
    /// The device to restore from writes another format.
    #[error("the other device runs an incompatible version of Muster")]
    OtherVersion,
    #[error("the invitation was not accepted: {0}")]
    Ticket(String),
    #[error("the invitation has expired")]
    TicketExpired { at: Timestamp, inviter: String },
    /// A request file isn't accepted.
    #[error("the request to join was not accepted: {0}")]
    Request(String),
    #[error("the network is switched off for this organisation")]
    NetworkOff,
    /// No device was reached, and neither was the relay. `Display` leaves out the reason, as for
    /// `Refused`.
    #[error("there is no connection to the relay")]
    Relay(RelayProblem),
    #[error("the network can't be used: {0}")]
    Network(String),
    #[error("Muster is already running on this data directory and syncs for it")]
    NetworkBusy,
    #[error("the folder {} can't be used: {source}", path.display())]
    DataDir { path: PathBuf, source: std::io::Error },
    /// `Display` leaves out the reason, as for `Refused`.
    #[error("the bundle can't be used")]
    Bundle(BundleError),
    /// `Display` leaves out the reason, as for `Refused`.
    #[error("the organisation's data can't be restored")]
    Restore(RestoreError),
    /// `Display` leaves out the reason, as for `Refused`.
    #[error("the folder can't be used")]
    Folder(FolderError),
    #[error(transparent)]
    File(#[from] crate::format::attachment::FileError),
    #[error(transparent)]
    Store(#[from] crate::store::StoreError),
    #[error(transparent)]
    Identity(#[from] crate::format::keys::identity::IdentityError),
    #[error("this organisation's data is open read-only: {0}")]
    ReadOnly(String),
    #[error(transparent)]
    NoRandomness(#[from] crate::format::randomness::RandomnessError),
    #[error("Muster is shutting down")]
    Stopped,
}

impl From<Refusal> for CommandError {
    fn from(why: Refusal) -> Self {
        Self::Refused(why)
    }
}

impl From<BundleError> for CommandError {
    fn from(err: BundleError) -> Self {
        Self::Bundle(err)
    }
}

impl From<FolderError> for CommandError {
    fn from(err: FolderError) -> Self {
        Self::Folder(err)
    }
}

impl From<RestoreError> for CommandError {
    fn from(err: RestoreError) -> Self {
        Self::Restore(err)
    }
}

impl From<TransferError> for CommandError {
    fn from(err: TransferError) -> Self {
        match err {
            TransferError::Bundle(err) => err.into(),
            TransferError::Restore(err) => err.into(),
            TransferError::Write(err) => err.into(),
        }
    }
}

impl From<WriteError> for CommandError {
    fn from(err: WriteError) -> Self {
        match err {
            WriteError::Refused(why) => Self::Refused(why),
            WriteError::Store(err) => Self::Store(err),
            WriteError::NoRandomness(err) => Self::NoRandomness(err),
        }
    }
}

#[derive(Debug, Clone)]
pub struct NodeOptions {
    pub data_dir: PathBuf,
    /// Overrides every workspace's mode for this run, also for joining (`--offline`,
    /// `--bind 127.0.0.1`).
    pub mode: Option<NetworkMode>,
    /// Whether to start the network for workspaces whose mode allows it.
    pub network: bool,
    /// Returns the English sentence of a refusal. The node sends it to a device whose join request
    /// is refused.
    pub describe_refusal: fn(&Refusal) -> String,
}

/// The attachment of an email with the user's answers.
#[derive(Debug, Clone, Default)]
pub struct EmailFile {
    pub bytes: Vec<u8>,
    /// Names of the attached files that didn't fit.
    pub left_out: Vec<String>,
    /// See [`ExportedFile::submissions`].
    pub submissions: Vec<EnvelopeId>,
}
