//! Devices that begin with a copy of another one's records.

use std::sync::Arc;

use muster_base::ids::{MemberId, WorkspaceId};
use muster_sync::{
    format::{
        envelope::VerifiedEnvelope,
        join_request::JoinRequest,
        keys::identity::{Identity, RecoverySecret},
    },
    replica::Replica,
};

use super::{Device, World, identity, store_in_memory};

impl World {
    /// Adds the device `name` with the keys and records of `original`, as a cloned machine has
    /// them.
    pub fn clone_machine(&mut self, original: &str, name: &str) {
        let identity = self.device(original).replica.identity().clone();
        self.add_copy(original, name, identity);
        let unsent = self.unsent_records(original);
        self.adopt_unsent(name, &unsent);
    }

    /// Restores the founder on the new device `name`, from the records of `source` and with the
    /// recovery code.
    ///
    /// # Panics
    /// If that fails.
    pub fn restore_founder(&mut self, source: &str, name: &str) {
        let identity = self.new_identity();
        let code = self.first_code();
        let owner = MemberId::of_first_device(super::identity(1).device_id());
        self.add_copy(source, name, identity.clone());
        let now = self.clock_time(name);
        let replica = &mut self.device(name).replica;
        let card = identity.device_card(name);
        let request =
            JoinRequest::with_code(replica.workspace(), &code, owner, card, identity.signer());
        replica.enter_recovery_code(&code).expect("the log can be read");
        replica.admit_with_code(&request, owner, now).expect("the code restores its workspace");
        self.write_due_operations(name);
        // The code isn't stored, so the next start is without it.
        self.reopen(name);
    }

    /// Returns the recovery code with which the workspace was founded.
    pub(crate) fn first_code(&self) -> RecoverySecret {
        RecoverySecret::parse(&self.recovery_code).expect("the code is valid")
    }

    /// Returns whether the first code is the current one on the device `name`.
    pub(crate) fn accepts_first_code(&mut self, name: &str) -> bool {
        let code = self.first_code().device_id();
        !self.device(name).replica.is_code_replaced(code.as_bytes())
    }

    /// Returns the first recovery code.
    pub fn recovery_code(&self) -> &str {
        &self.recovery_code
    }

    /// Returns keys that no device has yet.
    pub fn new_identity(&mut self) -> Identity {
        self.device_count += 1;
        identity(self.device_count)
    }

    /// Adds the device `name`, which was admitted and has only the first envelope yet.
    pub fn add_newcomer(&mut self, name: &str, identity: Identity, genesis: VerifiedEnvelope) {
        self.add_with_envelopes(name, identity, genesis.workspace(), &[genesis]);
    }

    fn add_copy(&mut self, source: &str, name: &str, identity: Identity) {
        let workspace = self.device(source).replica.workspace();
        let records = self.records(source);
        let verified: Vec<_> = records.iter().map(|it| self.verify(workspace, it)).collect();
        self.add_with_envelopes(name, identity, workspace, &verified);
    }

    fn add_with_envelopes(
        &mut self,
        name: &str,
        identity: Identity,
        workspace: WorkspaceId,
        envelopes: &[VerifiedEnvelope],
    ) {
        let (store, disk_fault) = store_in_memory(&identity, envelopes);
        let read_rows = store.row_reader();
        let crypto = Arc::clone(&self.crypto);
        let replica = Replica::open_with(crypto, workspace, identity, Box::new(store), None);
        let replica = replica.expect("a copy can be opened");
        let device = Device { name: name.to_owned(), replica, disk_fault, read_rows, ahead: 0 };
        self.devices.insert(name.to_owned(), device);
    }
}
