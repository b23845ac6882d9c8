//! Input of the dialog about backup and key, and its checks.

use std::path::PathBuf;

use muster_base::ids::WorkspaceId;
use muster_core::{setup::safety::WorkspaceSafety, text::i18n::tr};
use muster_sync::{format::bundle::Passphrase, node::state::SafetyStep, store::KeyProtection};
use muster_system::data_location::DataFolderKind;

use crate::bridge::safety::{KeyChoice, SecureWorkspace};

/// The user's choices.
#[derive(Default)]
pub(super) struct SafetyForm {
    /// Whether the user has confirmed that they have the recovery code.
    pub(super) has_code: bool,
    /// The new backup folder.
    pub(super) folder: Option<PathBuf>,
    /// The chosen protection; `None` if the key is protected already.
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
    /// Preselects the protection that suits the data folder, unless one was tried or chosen before.
    pub(super) fn new(safety: WorkspaceSafety<'_>) -> Self {
        let was_chosen = safety.synced.sync.safety.steps_taken.contains(&SafetyStep::KeyProtection);
        let key = match safety.location.kind {
            DataFolderKind::UserDefault if !was_chosen => KeyProtection::Keychain,
            DataFolderKind::Portable if !was_chosen => KeyProtection::Passphrase,
            DataFolderKind::UserDefault | DataFolderKind::Portable | DataFolderKind::Named => {
                KeyProtection::Plain
            }
        };
        Self { key: safety.has_plain_key().then_some(key), ..Self::default() }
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

    pub(super) fn to_request(&self, workspace: WorkspaceId) -> SecureWorkspace {
        let key = self.key.map(|it| match it {
            KeyProtection::Keychain => KeyChoice::Keychain,
            KeyProtection::Passphrase => KeyChoice::Passphrase(Passphrase::new(&self.passphrase)),
            KeyProtection::Plain => KeyChoice::Plain,
        });
        SecureWorkspace { workspace, has_code: self.has_code, key }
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
