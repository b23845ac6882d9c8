//! A shared folder as a cloud service keeps it: one copy on its server, and one on each device.

use std::{collections::BTreeMap, sync::Arc};

use muster_sync::transport::folder::{FileStamp, FolderListing};

use crate::rng::SeededRng;

/// A file with the number of its version, which stands for the time of its last change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct CloudFile {
    pub(super) bytes: Arc<[u8]>,
    version: u64,
}

impl CloudFile {
    pub(super) fn stamp(&self) -> FileStamp {
        FileStamp {
            length: self.bytes.len().try_into().unwrap_or(u64::MAX),
            modified: self.version,
        }
    }
}

type Files = BTreeMap<String, CloudFile>;

/// Returns the paths of `files`, the oldest file first. Names contain random hashes, so a seed
/// can't choose by them.
fn paths_by_age(files: &Files) -> Vec<String> {
    let mut paths: Vec<_> = files.iter().map(|(path, it)| (it.version, path.clone())).collect();
    paths.sort();
    paths.into_iter().map(|(_, path)| path).collect()
}

/// The copy of the folder on one device.
#[derive(Debug, Default)]
struct LocalCopy {
    files: Files,
    /// Paths that the device has written or deleted, and the server hasn't heard of.
    changed: Vec<String>,
}

/// Damage to the copy on the server, which then spreads to all devices.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Mishap {
    /// A file loses its end, or all of its content.
    Cut,
    Rename,
    /// A conflict copy appears.
    Duplicate,
    Delete,
    /// All files are deleted.
    Empty,
    /// The folder returns to an earlier state.
    RollBack,
    /// A file of another program appears.
    Junk,
}

impl Mishap {
    pub(super) const ALL: [Self; 7] = [
        Self::Cut,
        Self::Rename,
        Self::Duplicate,
        Self::Delete,
        Self::Empty,
        Self::RollBack,
        Self::Junk,
    ];
}

#[derive(Debug, Default)]
pub(super) struct Cloud {
    server: Files,
    /// States of the server after earlier uploads.
    history: Vec<Files>,
    copies: BTreeMap<String, LocalCopy>,
    last_version: u64,
}

impl Cloud {
    fn new_file(&mut self, bytes: &[u8]) -> CloudFile {
        self.last_version += 1;
        CloudFile { bytes: bytes.into(), version: self.last_version }
    }

    fn copy(&mut self, device: &str) -> &mut LocalCopy {
        self.copies.entry(device.to_owned()).or_default()
    }

    pub(super) fn server_files(&self) -> impl Iterator<Item = (&String, &CloudFile)> {
        self.server.iter()
    }

    pub(super) fn list(&mut self, device: &str) -> FolderListing {
        self.copy(device).files.iter().map(|(path, it)| (path.clone(), Some(it.stamp()))).collect()
    }

    pub(super) fn read(&mut self, device: &str, path: &str) -> Vec<u8> {
        self.copy(device).files.get(path).map_or_default(|it| it.bytes.to_vec())
    }

    pub(super) fn write(&mut self, device: &str, path: &str, bytes: &[u8]) -> FileStamp {
        let file = self.new_file(bytes);
        let stamp = file.stamp();
        let copy = self.copy(device);
        copy.files.insert(path.to_owned(), file);
        copy.changed.push(path.to_owned());
        stamp
    }

    pub(super) fn delete(&mut self, device: &str, path: &str) {
        let copy = self.copy(device);
        copy.files.remove(path);
        copy.changed.push(path.to_owned());
    }

    /// Brings the changes of `device` to the server. With `rng`, about half of them are left for
    /// later.
    pub(super) fn upload(&mut self, device: &str, mut rng: Option<&mut SeededRng>) {
        let copy = self.copies.entry(device.to_owned()).or_default();
        let is_now = |_: &mut String| rng.as_mut().is_none_or(|it| it.once_in(2));
        for path in copy.changed.extract_if(.., is_now) {
            match copy.files.get(&path) {
                Some(file) => drop(self.server.insert(path, file.clone())),
                None => drop(self.server.remove(&path)),
            }
        }
        self.history.push(self.server.clone());
    }

    /// Brings the server's changes to `device`. With `rng`, some are left for later, and some files
    /// arrive in part.
    pub(super) fn download(&mut self, device: &str, mut rng: Option<&mut SeededRng>) {
        let mut copy = self.copies.remove(device).unwrap_or_default();
        for path in [paths_by_age(&copy.files), paths_by_age(&self.server)].concat() {
            let on_server = self.server.get(&path).cloned();
            if copy.changed.contains(&path) || on_server.as_ref() == copy.files.get(&path) {
                continue;
            }
            let arrived = match rng.as_mut().map(|it| (it.below(6), it.below(1_000))) {
                Some((0 | 1, _)) => continue,
                Some((2, share)) => on_server.map(|it| self.cut(&it, share)),
                _ => on_server,
            };
            match arrived {
                Some(file) => drop(copy.files.insert(path, file)),
                None => drop(copy.files.remove(&path)),
            }
        }
        self.copies.insert(device.to_owned(), copy);
    }

    /// Returns the first `share` thousandths of `file`.
    fn cut(&mut self, file: &CloudFile, share: usize) -> CloudFile {
        self.new_file(file.bytes.get(..file.bytes.len() * share / 1_000).unwrap_or_default())
    }

    pub(super) fn suffer(&mut self, mishap: Mishap, rng: &mut SeededRng) {
        let paths = paths_by_age(&self.server);
        let Some(path) = rng.one_of(&paths) else { return };
        let Some(file) = self.server.get(path).cloned() else { return };
        let other_name = path.replace(".muster", " (conflicted copy).muster");
        match mishap {
            Mishap::Cut => {
                let cut = self.cut(&file, if rng.once_in(4) { 0 } else { rng.below(1_000) });
                self.server.insert(path.clone(), cut);
            }
            Mishap::Rename => {
                self.server.remove(path);
                self.server.insert(other_name, file);
            }
            Mishap::Duplicate => {
                let copy = self.new_file(&file.bytes);
                self.server.insert(
                    if rng.once_in(3) { format!("copy of {path}") } else { other_name },
                    copy,
                );
            }
            Mishap::Delete => drop(self.server.remove(path)),
            Mishap::Empty => self.server.clear(),
            Mishap::RollBack => {
                self.server = rng.one_of(&self.history).cloned().unwrap_or_default();
            }
            Mishap::Junk => {
                let junk = self.new_file(&rng.bytes(40));
                self.server.insert(format!("{path}.txt"), junk);
            }
        }
    }
}
