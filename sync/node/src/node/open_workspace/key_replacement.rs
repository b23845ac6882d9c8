//! What a device's next key inherits, if the keychain or the passphrase of this one is lost.
//!
//! Local values are sealed with the device's key, and are lost with it. So these few facts are also
//! kept in a file under the members' shared secret, which the recovery code brings back.

use std::{fs, io, path::PathBuf};

use muster_base::{encoding::to_json, ids::DeviceId};
use muster_model::content::edit::Edit;
use serde::{Deserialize, Serialize};

use super::OpenWorkspace;
use crate::{
    format::keys::LocalKey,
    node::{clock, command::CommandError, local_values},
    store::folder,
    transport::folder::FolderKind,
};

/// Name of the file, and of the value that is sealed.
const NAME: &str = "inheritance";

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Inheritance {
    device: DeviceId,
    folders: Vec<(PathBuf, FolderKind)>,
}

impl OpenWorkspace {
    fn inheritance_key(&self) -> Option<LocalKey> {
        let secret = self.replica.shared_secret()?;
        Some(LocalKey::from_bytes(blake3::derive_key("muster inheritance v1", &secret)))
    }

    fn read_inheritance(&self) -> Option<Inheritance> {
        let sealed = fs::read(self.dir.folder().join(NAME)).ok()?;
        serde_json::from_slice(&self.inheritance_key()?.open_local_value(NAME, &sealed)?).ok()
    }

    /// Stores this device's id and folders, unless they are stored already.
    pub(super) fn store_inheritance(&self) {
        // A new key that isn't admitted yet still needs those of its predecessor.
        let Some(key) = self.inheritance_key().filter(|_| self.workspace.me.is_some()) else {
            return;
        };
        let present =
            Inheritance { device: self.workspace.device, folders: self.folder_settings() };
        if self.read_only.is_some() || self.read_inheritance().as_ref() == Some(&present) {
            return;
        }
        let store = || -> io::Result<()> {
            let sealed = local_values::seal_value(&key, NAME, to_json(&present).as_bytes())?;
            folder::write_durably(&self.dir.folder().join(NAME), &sealed)
        };
        if let Err(err) = store() {
            tracing::warn!(%err, "a new key would not know this device's folders");
        }
    }

    /// Takes over the folders of the key that this one has replaced, and revokes that key's device.
    pub(in crate::node) fn inherit_from_lost_key(&mut self) -> Result<(), CommandError> {
        let Some(Inheritance { device, folders }) = self.read_inheritance() else { return Ok(()) };
        if device != self.workspace.device && self.workspace.device_of_member(device).is_some() {
            self.write(|it| it.save_edits(vec![Edit::RevokeDevice(device)], clock::now()))?;
            self.process_changes();
        }
        for (path, kind) in folders {
            self.set_folder(&path, Some(kind))?;
        }
        self.store_inheritance();
        Ok(())
    }
}
