//! Finds the responses in files, folders and mailboxes, by their content.

use std::{
    fs,
    io::ErrorKind,
    path::{Path, PathBuf},
    sync::Arc,
    time::UNIX_EPOCH,
};

use muster_base::time::Timestamp;
use muster_system::input_files::{self, ListingError};

use super::{
    FileProblemReason, MAX_BYTES, MAX_FILES, ResponseOrigin, ResponseReader, decode_text, is_sheet,
};
use crate::{
    mail::{self, AttachedFile, MailError, outlook},
    response::sender::ReplyDelivery,
};

impl ResponseReader<'_> {
    /// Reads a file, or the files in a folder and its subfolders.
    pub(super) fn read_path(&mut self, path: &Path) {
        let listing = match input_files::list_files(path, MAX_FILES) {
            Ok(listing) => listing,
            Err(ListingError::TooManyFiles) => {
                return self.add_problem(&source_name(path), FileProblemReason::TooManyFiles);
            }
            Err(ListingError::Unreadable(path, err)) => {
                let reason = FileProblemReason::Unreadable(err.to_string());
                return self.add_problem(&source_name(&path), reason);
            }
        };
        for other in &listing.others {
            self.add_problem(&source_name(other), FileProblemReason::NoFile);
        }
        // Office programs put a file that begins with `~` beside each open document.
        let is_wanted = |it: &&PathBuf| *it == path || !source_name(it).starts_with('~');
        for file in listing.files.iter().filter(is_wanted) {
            self.read_file(file);
        }
    }

    fn read_file(&mut self, path: &Path) {
        let source = source_name(path);
        if self.budget.is_import_used_up() {
            return self.add_problem(&source, FileProblemReason::TooManyFiles);
        }
        match input_files::read_file(path, MAX_BYTES) {
            Ok(bytes) if self.budget.spend_on_file(bytes.len()) => {
                let first = self.received.responses.len();
                self.read_bytes(&source, &bytes, modified_at(path));
                self.set_original(first, AttachedFile { name: source, bytes });
            }
            Ok(_) => self.add_problem(&source, FileProblemReason::TooManyFiles),
            Err(err) if err.kind() == ErrorKind::FileTooLarge => {
                self.add_problem(&source, FileProblemReason::TooLarge);
            }
            Err(err) => self.add_problem(&source, FileProblemReason::Unreadable(err.to_string())),
        }
    }

    /// Sets the original of the responses from the index `first` on, unless they have one.
    pub(super) fn set_original(&mut self, first: usize, file: AttachedFile) {
        let file = Arc::new(file);
        for response in self.received.responses.iter_mut().skip(first) {
            response.original.get_or_insert_with(|| Arc::clone(&file));
        }
    }

    /// Reads the responses in a file with the content `bytes`.
    fn read_bytes(&mut self, source: &str, bytes: &[u8], modified: Option<Timestamp>) {
        if outlook::is_compound_file(bytes) {
            match outlook::read(bytes) {
                Ok(mail) => return self.read_mail_responses(source, &mail, ReplyDelivery::File),
                Err(MailError::TooLarge) => {
                    return self.add_problem(source, FileProblemReason::TooLarge);
                }
                Err(MailError::Damaged) => {}
            }
        }
        if is_sheet(source) {
            return self.read_sheet_response(&ResponseOrigin::of_file(source, modified), bytes);
        }
        let mails = mail::split_mailbox(without_apple_frame(source, bytes));
        if mails.len() > MAX_FILES {
            return self.add_problem(source, FileProblemReason::TooManyFiles);
        }
        if mails.first().is_some_and(|it| mail::is_mail(it)) {
            // A mailbox has the mails of other people too, so each mail is an original of its own.
            let name = Path::new(source).with_extension("eml").to_string_lossy().into_owned();
            for bytes in mails {
                let Some(mail) = self.read_mail(source, bytes) else { continue };
                let first = self.received.responses.len();
                self.read_mail_responses(source, &mail, ReplyDelivery::File);
                self.set_original(
                    first,
                    AttachedFile { name: name.clone(), bytes: bytes.to_vec() },
                );
            }
            return;
        }
        let extension = Path::new(source).extension();
        if extension.is_some_and(|it| it.eq_ignore_ascii_case("msg")) {
            return self.add_problem(source, FileProblemReason::OutlookMail);
        }
        if mail::has_extension(source, &["eml"]) {
            return self.add_problem(source, FileProblemReason::Damaged);
        }
        // A calendar or a JSON file is text too, but its lines are nobody's words.
        let is_prose = extension.is_none() || mail::has_extension(source, &["txt", "text", "md"]);
        match decode_text(bytes).filter(|_| is_prose) {
            Some(text) => {
                let origin = ResponseOrigin::of_file(source, modified);
                let response = self.read_text_response(&origin, "", &[text]);
                if let Some(response) = response {
                    self.add_response(response);
                }
            }
            None => self.add_problem(source, FileProblemReason::Unknown),
        }
    }
}

/// Returns the mail in a file of Apple Mail, whose first line is its length. Any other file is
/// returned as it is.
pub(crate) fn without_apple_frame<'a>(name: &str, bytes: &'a [u8]) -> &'a [u8] {
    let inside = || {
        let (length, rest) =
            bytes.split_at_checked(bytes.iter().position(|it| *it == b'\n')? + 1)?;
        rest.get(..str::from_utf8(length).ok()?.trim().parse().ok()?)
    };
    mail::has_extension(name, &["emlx"]).then(inside).flatten().unwrap_or(bytes)
}

/// Returns the time at which a file was last written.
fn modified_at(path: &Path) -> Option<Timestamp> {
    let modified = fs::metadata(path).ok()?.modified().ok()?;
    let since = modified.duration_since(UNIX_EPOCH).ok()?;
    u64::try_from(since.as_millis()).ok().map(Timestamp)
}

/// Returns the name by which messages call a file.
fn source_name(path: &Path) -> String {
    let name = path.file_name().unwrap_or(path.as_os_str());
    name.to_string_lossy().replace(char::is_control, "?")
}
