//! Opening any file: finds out what it holds, so that the front end can pass it to the right use
//! case.

use std::{
    fs,
    io::Read as _,
    path::{Path, PathBuf},
};

use muster_sync::{
    format::{
        bundle::{BundleCover, BundleError, RequestFile},
        ticket::Ticket,
    },
    transport::folder::ROOT_PREFIX,
};

use crate::import::file_kind::FileKind;

/// Number of bytes by which a file is recognised.
const START_BYTES: u64 = 4096;

/// The content of a file or folder.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OpenedFile {
    Invitation,
    /// A request to join, which may carry answers.
    Request,
    /// Changes from another device.
    Bundle,
    /// A copy that the recovery code opens, at this path.
    Backup(PathBuf),
    /// A spreadsheet or a CSV file.
    Table,
    /// Emails, a text, or a folder of them.
    Replies,
    Other,
}

impl OpenedFile {
    /// Recognises Muster's own files by their first bytes, whatever their name. All others go by
    /// their extension, and so does a damaged one, whose reader then says what is wrong with it.
    pub fn recognise(path: &Path) -> Self {
        if let Some(folder) = find_backup(path) {
            return Self::Backup(folder.to_owned());
        }
        match kind_of_content(&read_start(path)).or_else(|| FileKind::of(path)) {
            Some(FileKind::Ticket) => Self::Invitation,
            Some(FileKind::Request) => Self::Request,
            Some(FileKind::Bundle) => Self::Bundle,
            None if path.is_dir() => Self::Replies,
            // Not translated: file extensions.
            None => match path.extension().unwrap_or_default().to_ascii_lowercase().to_str() {
                Some("xlsx" | "xlsm" | "xls" | "ods" | "csv") => Self::Table,
                Some("eml" | "emlx" | "msg" | "mbox" | "txt") => Self::Replies,
                _ => Self::Other,
            },
        }
    }

    /// Returns whether only Muster writes such a file.
    pub fn is_own(&self) -> bool {
        !matches!(self, Self::Table | Self::Replies | Self::Other)
    }
}

/// Returns the first bytes of a regular file. A pipe can be read only once, and is left alone.
fn read_start(path: &Path) -> Vec<u8> {
    let mut start = Vec::new();
    if path.is_file() {
        // The file's reader reports the error.
        drop(fs::File::open(path).and_then(|it| it.take(START_BYTES).read_to_end(&mut start)));
    }
    start
}

/// Returns the kind of Muster's own file that begins with `start`.
pub fn kind_of_content(start: &[u8]) -> Option<FileKind> {
    if RequestFile::is_request(start) {
        Some(FileKind::Request)
    } else if BundleCover::check_start(start) != Err(BundleError::NotABundle) {
        Some(FileKind::Bundle)
    } else if Ticket::is_start_of_file(&String::from_utf8_lossy(start)) {
        Some(FileKind::Ticket)
    } else {
        None
    }
}

/// Returns the backup or shared folder that `path` is, or to which it belongs.
fn find_backup(path: &Path) -> Option<&Path> {
    let is_root = |folder: &Path| {
        let id = folder.file_name().and_then(|it| it.to_str()?.strip_prefix(ROOT_PREFIX));
        id.is_some_and(|digits| {
            digits.len() == 8 && digits.bytes().all(|it| it.is_ascii_hexdigit())
        })
    };
    if fs::read_dir(path).into_iter().flatten().flatten().any(|it| is_root(&it.path())) {
        return Some(path);
    }
    path.ancestors().take(3).find(|it| is_root(it))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_content_outranks_the_name() {
        let folder = tempfile::tempdir().unwrap();
        let ticket = format!("# An invitation\nmuster{}\n", "a2".repeat(5000));
        for (name, by_name) in [
            ("a.CSV", OpenedFile::Table),
            ("a.txt", OpenedFile::Replies),
            ("a.muster-bundle", OpenedFile::Bundle),
            ("a.muster-request", OpenedFile::Request),
            ("a.muster-ticket", OpenedFile::Invitation),
            ("attachment", OpenedFile::Other),
        ] {
            for (content, expected) in [
                ("MUSTERBUNDLE1", OpenedFile::Bundle),
                ("MUSTERREQUEST1", OpenedFile::Request),
                (ticket.as_str(), OpenedFile::Invitation),
                ("Muster asked me, so: S1 3", by_name.clone()),
                ("", by_name),
            ] {
                let path = folder.path().join(name);
                fs::write(&path, content).unwrap();
                assert_eq!(OpenedFile::recognise(&path), expected, "{name}");
            }
        }
    }

    #[test]
    fn a_backup_is_found_from_around_it_and_from_inside() {
        let folder = tempfile::tempdir().unwrap();
        let drive = folder.path();
        let root = folder.path().join("muster-0123abcd");
        fs::create_dir(drive.join("muster-replies")).unwrap();
        assert_eq!(OpenedFile::recognise(drive), OpenedFile::Replies);
        fs::create_dir(&root).unwrap();
        assert_eq!(OpenedFile::recognise(drive), OpenedFile::Backup(drive.to_owned()));
        for path in [root.clone(), root.join("device/r-1.muster")] {
            assert_eq!(OpenedFile::recognise(&path), OpenedFile::Backup(root.clone()));
        }
    }
}
