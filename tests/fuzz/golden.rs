//! Ana's device in the golden data. Its keys and requests let a target get past encryption and
//! codes.

use std::{
    fs, io,
    path::{Path, PathBuf},
    process,
};

use muster_base::{ids::WorkspaceId, time::Timestamp};
use muster_intake::mail::unpack::UnpackedFiles;
use muster_sync::{
    format::{
        bundle::{BundleCover, LockKind, VERSION},
        keys::{self, identity::Identity},
    },
    replica::Replica,
    store::SqliteStore,
};

/// The golden data that all targets and their seeds come from. It has to be in the format that
/// Muster writes today.
const GOLDEN: &str = "../golden/0.6.0";

/// A time on the day after the data was made.
pub const NOW: Timestamp = Timestamp(1_768_557_600_000);

/// Returns the path of a golden file.
pub fn golden_path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(GOLDEN).join(name)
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

/// Returns a bundle in today's format that `replica` decrypts to `content`.
pub fn seal_bundle(replica: &Replica, content: &[u8]) -> Vec<u8> {
    let workspace = replica.workspace();
    let recipient = replica.identity().device_card("").recipient;
    let lock_kind = LockKind::Members;
    let cover = BundleCover { workspace, created: NOW, lock_kind, key: None, is_for_devices: true };
    // The version and the cover stand both outside and inside. The zero is an empty removal notice.
    let head = postcard::to_vec(&(VERSION, cover)).unwrap();
    let locked = keys::encrypt_for(&recipient, &[head.as_slice(), content].concat()).unwrap();
    [b"MUSTERBUNDLE".to_vec(), head, vec![0], locked].concat()
}

/// Saves `email` as the temporary file `name`, and takes Muster's own files out of it.
pub fn unpack_email(name: &str, email: &[u8]) -> UnpackedFiles {
    let path = scratch_path(name);
    fs::write(&path, email).unwrap();
    match UnpackedFiles::read(&[path]) {
        Err(err) if err.kind() == io::ErrorKind::FileTooLarge => UnpackedFiles::default(),
        // Any other error would keep the user from reading all the emails that were opened with
        // this one.
        unpacked => unpacked.unwrap(),
    }
}
