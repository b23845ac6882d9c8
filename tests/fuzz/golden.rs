//! Ana's device in the golden data. Its keys and requests let a target get past encryption and codes.

use std::{
    fs,
    path::{Path, PathBuf},
    process,
};

use muster_base::{ids::WorkspaceId, time::Timestamp};
use muster_sync::{format::keys::identity::Identity, replica::Replica, store::SqliteStore};

/// A time on the day after the data was made.
pub const NOW: Timestamp = Timestamp(1_768_557_600_000);

/// Returns the path of a golden file.
pub fn golden_path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../golden/0.3.0").join(name)
}

/// Returns a path for a temporary file of this process.
pub fn scratch_path(name: &str) -> PathBuf {
    std::env::temp_dir().join(format!("muster-fuzz-{}-{name}", process::id()))
}

/// Opens a copy of Ana's workspace. A process can do that once.
pub fn open_replica() -> Replica {
    let folder = fs::read_dir(golden_path("data/workspaces")).unwrap().next().unwrap().unwrap();
    let workspace: WorkspaceId = folder.file_name().to_str().unwrap().parse().unwrap();
    let identity = Identity::load(&folder.path().join("key")).unwrap();
    let log = scratch_path("log.sqlite");
    fs::copy(folder.path().join("log.sqlite"), &log).unwrap();
    Replica::open(workspace, identity, Box::new(SqliteStore::open(&log).unwrap())).unwrap()
}
