//! Warnings about a workspace. They are data, with names and titles already looked up; the app
//! words the sentences.

mod envelope_flaw;

use muster_base::ids::{DeviceId, EnvelopeId, KeyId, MemberId};

pub use self::envelope_flaw::{EnvelopeFlaw, PackFlaw};
use crate::{
    control::{
        ReviewAlarm,
        fold::{Dispute, RejectReason},
        history_event::HistoryEvent,
    },
    document::EditError,
};

/// A warning. Members are given by name; `None` stands for an unknown person.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Warning {
    /// Owners contradict each other.
    Dispute(Dispute),
    /// Work waits for an owner's decision.
    LateWork(LateWork),
    /// An entry of the control history has no effect.
    NoEffect {
        /// The operation without effect.
        what: HistoryEvent,
        why: RejectReason,
    },
    /// Number of entries of the control history that wait for others that are not here yet.
    HistoryWaits(usize),
    /// Changes of another member don't count, because they were written after that member lost the
    /// right to.
    ChangesExpired {
        changes: usize,
        by: Option<String>,
        /// Title of the review or assessment.
        title: Option<String>,
    },
    /// Expired changes count nevertheless, because a reveal or closing names them or valid changes
    /// build on them.
    ExpiredChangesAccepted {
        changes: usize,
        by: Option<String>,
        /// Title of the review or assessment.
        title: Option<String>,
    },
    /// A change of a lane or dossier never counts.
    ChangeRefused { by: Option<String>, why: ChangeRefusal },
    /// Problem with a member's answers in a revealed review.
    ReviewAlarm {
        member: Option<String>,
        /// Title of the review.
        review: String,
        alarm: ReviewAlarm,
    },
    /// A sign-off claims another result than the one that this device computes from the signed
    /// edits.
    SignatureBroken {
        by: Option<String>,
        /// Title of the review.
        review: String,
        /// Name of the member whose answers differ.
        whose: Option<String>,
    },
    /// A device was added for the user, who hasn't approved it.
    UnapprovedDevice {
        /// Name of the device.
        device: String,
        /// Name of the member who admitted it; `None` if it presented the recovery code.
        by: Option<String>,
    },
    /// A device presented a replaced recovery code.
    SuspendedRecovery {
        /// Name of the device.
        device: String,
        /// Name of the member whom it claims to belong to.
        member: String,
    },
    /// The recovery code was made by a member who is no longer an owner.
    NoRecoveryCode,
    /// This restored device lacks keys that the recovery code opens. They arrived after the code
    /// was entered.
    NeedsRecoveryCode,
    /// Number of further warnings, which are left out of the list.
    More(usize),
    /// A record of the log is damaged.
    InvalidRecord { row: u64, why: EnvelopeFlaw },
    /// The content of an envelope is invalid.
    InvalidEnvelope { envelope: EnvelopeId, device: DeviceId, why: EnvelopeFlaw },
    /// A key that was sent to this device does not open.
    UnusableKey { key: KeyId, from: Vec<DeviceId> },
    /// The log of a device has forked: it signed two envelopes with the same predecessor.
    ForkedLog(DeviceId),
    /// Number of envelopes that wait for earlier ones of their author.
    EnvelopesWait(usize),
    /// Number of envelopes that arrived without their content, although no order erases it.
    MissingContent(usize),
}

/// Work that one member wrote or recorded without knowing of a removal or demotion.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LateWork {
    pub member: MemberId,
    pub name: String,
    /// Whether some of it comes from a removed device, which may be in other hands.
    pub is_removed: bool,
    /// Its operations, such as added guests. Answers, notes and decisions aren't listed.
    pub steps: Vec<HistoryEvent>,
}

impl super::Workspace {
    /// Returns the dispute between owners, if this device knows of one.
    pub fn dispute(&self) -> Option<&Dispute> {
        self.warnings
            .iter()
            .find_map(|warning| if let Warning::Dispute(it) = warning { Some(it) } else { None })
    }

    /// Returns the work that waits for an owner's decision.
    pub fn late_work(&self) -> impl Iterator<Item = &LateWork> {
        self.warnings
            .iter()
            .filter_map(|warning| if let Warning::LateWork(it) = warning { Some(it) } else { None })
    }

    /// Returns whether changes are here whose predecessors haven't arrived.
    pub fn lacks_changes(&self) -> bool {
        let is_gap =
            |it: &Warning| matches!(it, Warning::EnvelopesWait(_) | Warning::HistoryWaits(_));
        self.warnings.iter().any(is_gap)
    }
}

impl Warning {
    /// Returns whether the user has to act on a device or on the recovery code.
    pub fn concerns_access(&self) -> bool {
        matches!(
            self,
            Self::UnapprovedDevice { .. }
                | Self::SuspendedRecovery { .. }
                | Self::NoRecoveryCode
                | Self::NeedsRecoveryCode
        )
    }

    /// Returns whether data is damaged or missing on this device.
    pub fn is_loss(&self) -> bool {
        matches!(
            self,
            Self::InvalidRecord { .. }
                | Self::EnvelopesWait(_)
                | Self::HistoryWaits(_)
                | Self::MissingContent(_)
        )
    }
}

/// Reason why a change of a lane or dossier never counts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ChangeRefusal {
    /// These are the answers of another member.
    ForeignLane,
    /// An observer doesn't answer.
    Observer,
    /// In a dossier, members other than facilitators and owners may only comment and report the
    /// status of actions.
    OnlyComments,
    /// The edit is invalid, or not for this kind of document.
    InvalidEdit(EditError),
}

/// Reason why this device left a workspace.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DeviceExit {
    /// Its member left.
    Left,
    /// Its member was removed, by the member with this name.
    Removed(Option<String>),
    /// The device alone was revoked; its member may have others.
    Revoked,
}
