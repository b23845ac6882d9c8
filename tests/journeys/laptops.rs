//! The laptops of a team while their windows are closed: login entries, background sync, and the
//! network between them.
//!
//! A node in this process stands in for `muster serve --background`. `tests/system/background.sh`
//! plays the real one.

use std::{
    collections::BTreeMap,
    io,
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering::SeqCst},
    },
    thread,
};

use muster_base::ids::DeviceId;
use muster_core::use_case::node_calls::Dial;
use muster_model::snapshot::Phase;
use muster_sync::node::state::{NodeState, SyncedWorkspace};
use muster_system::background::{BackgroundSync, Duty, Launcher};
use muster_window::bridge::{AnyCall, Call, NodeBridge as _, NodeThread, requests::Run};
use muster_window_tests::{loopback_options, pauses};

/// A system whose login entry and process are only flags.
#[derive(Debug, Default)]
pub(super) struct FakeSystem {
    pub(super) has_login_entry: AtomicBool,
    pub(super) has_process: AtomicBool,
    /// Whether a policy forbids login entries.
    pub(super) is_locked_down: bool,
}

impl Launcher for FakeSystem {
    fn program(&self) -> &Path {
        Path::new("muster")
    }

    fn has_login_entry(&self) -> bool {
        self.has_login_entry.load(SeqCst)
    }

    fn add_login_entry(&self) -> io::Result<()> {
        if self.is_locked_down {
            return Err(io::ErrorKind::PermissionDenied.into());
        }
        self.has_login_entry.store(true, SeqCst);
        Ok(())
    }

    fn remove_login_entry(&self) -> io::Result<()> {
        self.has_login_entry.store(false, SeqCst);
        Ok(())
    }

    fn start_process(&self) -> io::Result<()> {
        self.has_process.store(true, SeqCst);
        Ok(())
    }
}

/// All laptops, by their data folders.
#[derive(Default)]
pub(super) struct Laptops {
    systems: BTreeMap<PathBuf, Arc<FakeSystem>>,
    syncing: BTreeMap<PathBuf, NodeThread>,
    has_open_window: bool,
}

impl Laptops {
    /// Pauses background sync for a window, and returns it for that window's use.
    pub(super) fn open_window(&mut self, data_dir: &Path) -> BackgroundSync {
        assert!(!std::mem::replace(&mut self.has_open_window, true), "two windows are open");
        self.syncing.remove(data_dir);
        BackgroundSync::new(data_dir, self.systems.entry(data_dir.to_owned()).or_default().clone())
    }

    pub(super) fn close_window(&mut self, data_dir: &Path) {
        self.has_open_window = false;
        if self.systems[data_dir].has_process.load(SeqCst) {
            self.start_background(data_dir);
        }
    }

    pub(super) fn shut_down(&mut self) {
        self.syncing.clear();
        for system in self.systems.values() {
            system.has_process.store(false, SeqCst);
        }
    }

    pub(super) fn log_in(&mut self) {
        for (data_dir, system) in self.systems.clone() {
            if system.has_login_entry() && !self.syncing.contains_key(&data_dir) {
                self.start_background(&data_dir);
            }
        }
    }

    pub(super) fn count_login_entries(&self) -> usize {
        self.systems.values().filter(|it| it.has_login_entry()).count()
    }

    fn start_background(&mut self, data_dir: &Path) {
        let background = BackgroundSync::new(data_dir, self.systems[data_dir].clone());
        if background.duty() != Duty::Serve {
            return background.retire().unwrap();
        }
        let options = loopback_options(data_dir);
        let mut node = NodeThread::start(options, || {}).unwrap();
        wait_until("the background is online", || online(&node.poll()).is_some());
        for call in self.introduce(online(&node.poll()).unwrap()) {
            node.send(call);
        }
        self.syncing.insert(data_dir.to_owned(), node);
    }

    /// Does the relay's job of finding a device by its key, whichever port it got. Returns the
    /// calls for the node of `woken`.
    pub(super) fn introduce(&mut self, woken: &SyncedWorkspace) -> Vec<Box<dyn AnyCall>> {
        let mut calls = Vec::new();
        for node in self.syncing.values_mut() {
            let state = node.poll();
            let Some(other) = online(&state) else { continue };
            if let Some(call) = look_up(woken, other) {
                calls.push(call);
            } else if let Some(call) = look_up(other, woken) {
                node.send(call);
            }
        }
        calls
    }

    /// Waits until all laptops that sync in the background have the same changes.
    pub(super) fn wait_until_synced(&mut self) {
        wait_until("the laptops have synced", || {
            let states: Vec<_> = self.syncing.values_mut().map(NodeThread::poll).collect();
            let all: Vec<_> = states.iter().filter_map(|it| online(it)).collect();
            all.iter().all(|one| {
                let mut others = all
                    .iter()
                    .map(|it| it.workspace.device)
                    .filter(|it| *it != one.workspace.device);
                others.all(|other| is_up_to_date(one, other))
            })
        });
    }
}

pub(super) fn online(state: &NodeState) -> Option<&SyncedWorkspace> {
    state.workspaces.values().find(|it| it.sync.address.is_some()).map(AsRef::as_ref)
}

/// Returns the call that gives `from` the address of `to`, if it has a reason to look for that
/// device.
fn look_up(from: &SyncedWorkspace, to: &SyncedWorkspace) -> Option<Box<dyn AnyCall>> {
    let is_host = from.sync.joining.is_some() && to.workspace.is_facilitating();
    let is_peer = to.sync.joining.is_none() && from.sync.peers.contains_key(&to.workspace.device);
    let dial = Dial { workspace: from.workspace.id, address: to.sync.address.clone()? };
    (is_host || is_peer).then(|| Call::start(Run(Arc::new(dial))).0)
}

fn wait_until(expected: &str, mut condition: impl FnMut() -> bool) {
    for pause in pauses() {
        if condition() {
            return;
        }
        thread::sleep(pause);
    }
    panic!("this never became true: {expected}");
}

/// Returns whether `other` has all changes of `one`, and has reported a finished result, which
/// takes a moment longer.
fn is_up_to_date(one: &SyncedWorkspace, other: DeviceId) -> bool {
    let Some(peer) = one.sync.peers.get(&other) else { return false };
    let finished = one.workspace.current_review().filter(|it| it.phase() == Phase::Finished);
    peer.has_everything
        && finished.is_none_or(|it| peer.fingerprints.get(&it.id) == Some(&it.fingerprint))
}
