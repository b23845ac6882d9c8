//! Input of the dialog about backup and key, and its checks.

use std::path::PathBuf;

use muster_base::ids::WorkspaceId;
use muster_core::{
    setup::{
        protect_key::{KeyChoice, ProtectKey},
        safety::WorkspaceSafety,
    },
    text::i18n::tr,
};
use muster_sync::{format::bundle::Passphrase, node::state::SafetyStep, store::KeyProtection};
use muster_system::data_location::DataFolderKind;

use super::Subject;

/// The user's choices.
#[derive(Default)]
pub(super) struct SafetyForm {
    /// The new backup folder.
    pub(super) folder: Option<PathBuf>,
    /// The chosen protection; `None` leaves it as it is.
    pub(super) key: Option<KeyProtection>,
    pub(super) passphrase: String,
    pub(super) repeated: String,
}

impl std::fmt::Debug for SafetyForm {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("SafetyForm").field("folder", &self.folder).finish_non_exhaustive()
    }
}

impl SafetyForm {
    /// Preselects the protection that suits `subject` and the data folder.
    pub(super) fn new(safety: WorkspaceSafety<'_>, subject: Subject) -> Self {
        let was_chosen = safety.synced.sync.safety.steps_taken.contains(&SafetyStep::KeyProtection);
        let key = match (subject, safety.location.kind) {
            (Subject::Passphrase, _) => Some(KeyProtection::Passphrase),
            // A portable program has no keychain, so its user has to choose.
            (_, DataFolderKind::Portable) if !was_chosen => Some(KeyProtection::Passphrase),
            (Subject::Key, DataFolderKind::UserDefault) if !was_chosen => {
                Some(KeyProtection::Keychain)
            }
            (Subject::Key, _) => Some(KeyProtection::Plain),
            (Subject::Backup | Subject::Code, _) => None,
        };
        Self { key: key.filter(|_| safety.has_plain_key()), ..Self::default() }
    }

    /// Returns the reason why the choices can't be carried out yet.
    pub(super) fn why_not(&self) -> Option<String> {
        if self.key != Some(KeyProtection::Passphrase) {
            None
        } else if self.passphrase.chars().count() < Passphrase::SHORTEST {
            Some(tr!("safety-passphrase-short", n = Passphrase::SHORTEST))
        } else {
            (self.passphrase != self.repeated).then(|| tr!("safety-passphrase-differs").to_owned())
        }
    }

    pub(super) fn to_request(&self, workspace: WorkspaceId) -> Option<ProtectKey> {
        let key = match self.key? {
            KeyProtection::Keychain => KeyChoice::Keychain,
            KeyProtection::Passphrase => KeyChoice::Passphrase(Passphrase::new(&self.passphrase)),
            KeyProtection::Plain => KeyChoice::Plain,
        };
        Some(ProtectKey { workspace, key })
    }
}

/// Returns the protections that can be chosen in a data folder of `kind`, with their names and
/// explanations.
pub(super) fn key_options(
    kind: DataFolderKind,
) -> Vec<(KeyProtection, &'static str, &'static str)> {
    let mut options = vec![
        (KeyProtection::Keychain, tr!("safety-key-keychain"), tr!("safety-key-keychain-about")),
        (KeyProtection::Passphrase, tr!("home-passphrase"), tr!("safety-key-passphrase-about")),
        (KeyProtection::Plain, tr!("safety-key-plain"), tr!("safety-key-plain-about")),
    ];
    options.retain(|&(protection, ..)| {
        kind != DataFolderKind::Portable || protection != KeyProtection::Keychain
    });
    options
}
