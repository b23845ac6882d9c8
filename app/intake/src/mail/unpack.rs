//! Takes Muster's own files out of saved emails, so that opening an email is the same as opening
//! its attachment.

use std::{
    io,
    path::{Path, PathBuf},
};

use muster_core::import::{
    file_kind::FileKind,
    open_file::{OpenedFile, kind_of_content},
};
use muster_system::{input_files, output_files};
use tempfile::TempDir;

use super::{AttachedFile, ReceivedMail, outlook};
use crate::response::reader::{MAX_BYTES, MAX_FILES, without_apple_frame};

/// Files, sorted by whether only Muster writes them.
#[derive(Debug, Default)]
pub struct UnpackedFiles {
    /// Invitations and sync files. Those from emails exist as long as this value.
    pub own: Vec<PathBuf>,
    /// All other files, and the folders that hold only such files.
    pub others: Vec<PathBuf>,
    folders: Vec<TempDir>,
}

impl UnpackedFiles {
    /// Sorts files and the content of folders. Anything unreadable is among the others, whose
    /// reader says why.
    ///
    /// # Errors
    ///
    /// An attachment can't be written to a temporary folder.
    pub fn read(paths: &[PathBuf]) -> io::Result<Self> {
        let mut all = Self::default();
        for path in paths {
            let own_before = all.own.len();
            let mut others = Vec::new();
            let files = match OpenedFile::recognise(path) {
                OpenedFile::Backup(_) => vec![path.clone()],
                OpenedFile::Table | OpenedFile::Other => Vec::new(),
                OpenedFile::Invitation
                | OpenedFile::Request
                | OpenedFile::Bundle
                | OpenedFile::Replies => {
                    input_files::list_files(path, MAX_FILES).map_or_default(|it| it.files)
                }
            };
            for file in files {
                if OpenedFile::recognise(&file).is_own() {
                    all.own.push(file);
                } else if !all.unpack(&file)? {
                    others.push(file);
                }
            }
            all.others.extend(if all.own.len() == own_before {
                vec![path.clone()]
            } else {
                others
            });
        }
        Ok(all)
    }

    /// Adds the files that the emails at `path` carry. Returns whether each of them had one, and so
    /// needs no further reading.
    fn unpack(&mut self, path: &Path) -> io::Result<bool> {
        let name = path.to_string_lossy();
        if !path.is_file() || !super::has_extension(&name, &["eml", "emlx", "msg", "mbox"]) {
            return Ok(false);
        }
        let Ok(bytes) = input_files::read_file(path, MAX_BYTES) else { return Ok(false) };
        let is_outlook = outlook::is_compound_file(&bytes);
        let mails = super::split_mailbox(without_apple_frame(&name, &bytes));
        let mut is_complete = (1..=MAX_FILES).contains(&mails.len());
        for mail in mails.into_iter().take(MAX_FILES) {
            let read = if is_outlook { outlook::read(mail) } else { super::read(mail) };
            is_complete &= self.add_attachments(&read.unwrap_or_default())?;
        }
        Ok(is_complete)
    }

    fn add_attachments(&mut self, mail: &ReceivedMail) -> io::Result<bool> {
        // A bounce returns the user's own attachment.
        if mail.unread.is_some() {
            return Ok(false);
        }
        let mut has_own = false;
        for file in mail.attachments.iter().filter(|it| is_own(it)) {
            if self.own.len() >= MAX_FILES {
                return Err(io::ErrorKind::FileTooLarge.into());
            }
            let folder = tempfile::Builder::new().prefix("muster-").tempdir()?;
            let path = folder.path().join(output_files::portable_name(&file.name));
            output_files::write_file(&path, &file.bytes)?;
            self.folders.push(folder);
            self.own.push(path);
            has_own = true;
        }
        let mut is_complete = (has_own || !mail.forwarded.is_empty()) && !may_have_answers(mail);
        for inner in &mail.forwarded {
            is_complete &= self.add_attachments(inner)?;
        }
        Ok(is_complete)
    }
}

fn is_own(file: &AttachedFile) -> bool {
    kind_of_content(&file.bytes).or_else(|| FileKind::of(Path::new(&file.name))).is_some()
}

/// Returns whether `mail` has a sheet, or a line such as `L1: 3`. Muster's emails with a sync file
/// have neither.
fn may_have_answers(mail: &ReceivedMail) -> bool {
    let is_answer = |line: &str| {
        line.trim_start_matches(['>', ' ']).split_once(':').is_some_and(|(code, _)| {
            code.starts_with(char::is_alphabetic)
                && code.contains(char::is_numeric)
                && !code.contains(' ')
        })
    };
    mail.attachments.iter().any(|it| super::has_extension(&it.name, &["xlsx", "ods", "csv"]))
        || mail.texts.iter().flat_map(|it| it.lines()).any(is_answer)
}
