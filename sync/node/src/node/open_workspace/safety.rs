//! Precautions against the loss or theft of this device: the recovery code until it is written
//! down, and the protection of the key file.
//!
//! The code is a sealed file of its own, so that no copy of the log holds it after it was erased.

use std::{collections::BTreeSet, fs};

use muster_base::ids::DeviceId;
use zeroize::Zeroizing;

use super::OpenWorkspace;
use crate::{
    format::keys::identity::{Identity, RecoverySecret},
    node::{
        command::CommandError,
        local_values,
        state::{SafetyState, SafetyStep},
        workspace_dir::WorkspaceDir,
    },
    replica::{CodeAccess, Replica},
    store::{KeyProtection, folder},
};

/// Name of the local value with the [`SafetyStep`]s that were taken.
const STEPS: &str = "safety-steps";
/// Name under which the recovery code is sealed.
const CODE: &str = "recovery-code";

/// Precautions as they were last read from disk.
#[derive(Debug, Default)]
pub(super) struct Precautions {
    key: KeyProtection,
    /// Public key of the stored recovery code.
    kept_code: Option<DeviceId>,
    code_access: CodeAccess,
    steps_taken: BTreeSet<SafetyStep>,
}

impl Precautions {
    pub(super) fn to_state(
        &self,
        replica: &Replica,
        complete_devices: BTreeSet<DeviceId>,
    ) -> SafetyState {
        let keeps_recovery_code = self.kept_code.is_some();
        let steps_taken = self.steps_taken.clone();
        SafetyState {
            key: self.key,
            keeps_recovery_code,
            code_access: self.code_access,
            closed_to_code: replica.reviews_closed_to_code(),
            steps_taken,
            complete_devices,
        }
    }
}

impl OpenWorkspace {
    /// Reads the precautions again. Another process may have changed them.
    pub(super) fn read_precautions(&mut self) {
        self.precautions = Precautions {
            key: KeyProtection::of_file(&self.dir.key_path()).unwrap_or(self.precautions.key),
            kept_code: self.kept_recovery_code().map(|it| it.device_id()),
            code_access: self.precautions.code_access,
            steps_taken: local_values::read_value(&mut self.replica, STEPS).unwrap_or_default(),
        };
        self.check_recovery_code();
    }

    /// Stores that `step` was taken. The write to the log also makes other processes read the
    /// precautions again.
    pub(in crate::node) fn note_safety_step(
        &mut self,
        step: SafetyStep,
    ) -> Result<(), CommandError> {
        self.read_precautions();
        self.has_changed = true;
        self.check_writable()?;
        self.precautions.steps_taken.insert(step);
        local_values::write_value(&mut self.replica, STEPS, &self.precautions.steps_taken)
    }

    /// Stores `code` under the local key. Durable on return.
    pub(in crate::node) fn keep_recovery_code(&mut self, code: &str) -> Result<(), CommandError> {
        write_recovery_code(&self.dir, self.replica.identity(), code)?;
        self.read_precautions();
        self.has_changed = true;
        Ok(())
    }

    pub(in crate::node) fn kept_recovery_code(&self) -> Option<RecoverySecret> {
        let sealed = fs::read(self.dir.recovery_code_path()).ok()?;
        let text = self.replica.identity().local_key().open_local_value(CODE, &sealed)?;
        RecoverySecret::parse(std::str::from_utf8(&Zeroizing::new(text)).ok()?).ok()
    }

    pub(in crate::node) fn erase_recovery_code(&mut self) -> Result<(), CommandError> {
        let path = self.dir.recovery_code_path();
        let erased = folder::remove_if_exists(&path).and_then(|()| folder::sync_folder(&path));
        erased.map_err(|source| CommandError::DataDir { path, source })?;
        self.note_safety_step(SafetyStep::Code)
    }

    /// Finds out whether the user has the current code, and erases a stored one that an owner has
    /// replaced: the user must not write down a code that no longer works.
    pub(super) fn check_recovery_code(&mut self) {
        self.precautions.code_access = self.replica.code_access().unwrap_or(CodeAccess::NotEntered);
        let replaced =
            self.precautions.kept_code.take_if(|it| self.replica.is_code_replaced(it.as_bytes()));
        if replaced.is_some()
            && let Err(err) = folder::remove_if_exists(&self.dir.recovery_code_path())
        {
            tracing::warn!(%err, "a replaced recovery code can't be erased");
        }
    }
}

/// Keeps `code` in `dir`, sealed under the device's key.
pub(in crate::node) fn write_recovery_code(
    dir: &WorkspaceDir,
    identity: &Identity,
    code: &str,
) -> Result<(), CommandError> {
    let path = dir.recovery_code_path();
    let sealed = local_values::seal_value(&identity.local_key(), CODE, code.as_bytes());
    let written = sealed.and_then(|it| folder::write_durably(&path, &it));
    written.map_err(|source| CommandError::DataDir { path, source })
}
