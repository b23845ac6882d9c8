//! Reading and writing of the files that arguments name, with limits of size; and the default data
//! directory.

use std::{
    io::{self, BufRead as _, IsTerminal as _, Read as _},
    path::{Path, PathBuf},
};

use muster_base::text;
use muster_core::use_case::CaseError;
use muster_model::content::check::CheckFile;
use muster_scoring::answer::evidence::MAX_FILE;
use muster_scoring::answer::evidence::size_in_words;
use muster_sync::format::bundle::Passphrase;
use muster_system::{
    data_location,
    input_files::{self, is_stream},
    installation, output_files,
};

pub(crate) use self::output_files::Overwrite;
use crate::output::failure::Failure;

/// Returns the data directory: the given one, the one beside a portable program, or else the
/// default for this user.
pub(crate) fn data_dir(given: Option<&Path>) -> Result<PathBuf, Failure> {
    let chosen = given.map(Path::to_owned).or_else(installation::portable_data_dir);
    chosen.or_else(data_location::default_data_dir).ok_or_else(|| {
        Failure::failed(
            "Muster can't tell where your data belongs: there is no home directory",
            "Name a folder with --data-dir DIR or MUSTER_DATA_DIR",
        )
    })
}

/// Returns the error for a portable program that couldn't make its data directory `data_dir` at its
/// start.
pub(crate) fn unwritable_stick(data_dir: &Path) -> Option<Failure> {
    let is_missing = installation::portable_data_dir()? == data_dir && !data_dir.is_dir();
    let folder = installation::portable_folder().filter(|_| is_missing)?;
    Some(Failure::failed(
        format!(
            "Muster keeps its data in its own folder, and {} can't be written",
            folder.display()
        ),
        "Copy that folder to a place where you can write, and start Muster there",
    ))
}

/// Reads a file of at most `limit` bytes.
pub(crate) fn read_file(path: &Path, limit: u64) -> Result<Vec<u8>, Failure> {
    input_files::read_file(path, limit).map_err(|err| not_read(path, limit, &err))
}

/// Reads the files to attach to a check.
pub(crate) fn read_check_files(paths: &[PathBuf]) -> Result<Vec<CheckFile>, Failure> {
    let read = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        Ok(CheckFile { name, bytes: read_file(path, MAX_FILE)?.into() })
    };
    paths.iter().map(read).collect()
}

/// Returns the error for a file that may have `limit` bytes, and can't be read.
pub(crate) fn not_read(path: &Path, limit: u64, err: &io::Error) -> Failure {
    if err.kind() == io::ErrorKind::FileTooLarge {
        too_large(limit, &path.display().to_string())
    } else if err.kind() == io::ErrorKind::InvalidInput && is_stream(path) {
        let headline = format!("{} is a pipe or a device, not a file", path.display());
        Failure::failed(headline, "Write to a file first, and name that")
    } else {
        Failure::file("read", path, err)
    }
}

/// Returns the format that the extension of `path` names, in upper or lower case. Without an
/// extension it is the first of `formats`.
pub(crate) fn format_of<T: Copy>(path: &Path, formats: &[(&str, T)]) -> Result<T, Failure> {
    let extension = path.extension().map(|it| it.to_string_lossy().to_lowercase());
    let found = match &extension {
        None => formats.first(),
        Some(wanted) => formats.iter().find(|&&(extension, _)| extension == wanted),
    };
    found.map(|(_, format)| *format).ok_or_else(|| {
        let headline =
            format!("“.{}” is not a supported output format", extension.unwrap_or_default());
        let known: Vec<String> =
            formats.iter().map(|(extension, _)| format!(".{extension}")).collect();
        Failure::usage(headline, format!("Name a file that ends in {}", known.join(", ")))
    })
}

/// Reads standard input, at most `limit` bytes.
pub(crate) fn read_stdin(limit: u64) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    let stdin = io::stdin().lock();
    let to_failure = |err: io::Error| Failure::file("read", Path::new("Standard input"), &err);
    stdin.take(limit.saturating_add(1)).read_to_end(&mut bytes).map_err(to_failure)?;
    check_length(bytes, limit, "Standard input")
}

/// Reads the next line of standard input that isn't blank or a comment, as the file of a recovery
/// code has. Returns an empty text at its end.
pub(crate) fn read_stdin_line() -> Result<String, Failure> {
    for line in io::stdin().lock().take(MAX_PASSPHRASE).lines() {
        let line = line.map_err(|err| Failure::file("read", Path::new("Standard input"), &err))?;
        let line = line.trim_start_matches('\u{feff}');
        if !line.trim().is_empty() && !line.starts_with("# ") {
            return Ok(line.to_owned());
        }
    }
    Ok(String::new())
}

/// Maximum length of a passphrase, in bytes.
const MAX_PASSPHRASE: u64 = 4 << 10;

/// Parses the argument of an option that reads a secret from standard input. Only `-` is accepted,
/// because a secret in an argument would stay in the shell's history.
pub(crate) fn parse_stdin_mark(text: &str) -> Result<String, String> {
    if text == "-" {
        Ok(text.to_owned())
    } else {
        Err("use `-`, and give the passphrase on standard input".to_owned())
    }
}

/// Asks for a secret on the terminal, without showing it. Returns `None` if standard input is a
/// pipe or a file.
pub(crate) fn prompt_secret(prompt: &str) -> Result<Option<String>, Failure> {
    if !io::stdin().is_terminal() {
        return Ok(None);
    }
    rpassword::prompt_password(format!("{prompt} ")).map(Some).map_err(|err| {
        Failure::failed(
            format!("Nothing was read from the terminal: {err}"),
            "Try again, or use a pipe",
        )
    })
}

/// Reads a secret of at most `limit` bytes: one hidden line on a terminal, else all of standard
/// input.
pub(crate) fn read_secret(prompt: &str, limit: u64) -> Result<Vec<u8>, Failure> {
    match prompt_secret(prompt)? {
        Some(typed) => check_length(typed.into_bytes(), limit, "The input"),
        None => read_stdin(limit),
    }
}

/// Reads an existing passphrase from the terminal or from standard input.
pub(crate) fn read_passphrase(prompt: &str) -> Result<Passphrase, Failure> {
    parse_passphrase(&read_secret(prompt, MAX_PASSPHRASE)?)
}

/// Reads a new passphrase. On a terminal it has to be typed twice, because a typing error would
/// lock the user out.
pub(crate) fn read_new_passphrase() -> Result<Passphrase, Failure> {
    let passphrase = read_secret("New passphrase:", MAX_PASSPHRASE)?;
    if prompt_secret("Repeat the passphrase:")?.is_some_and(|it| it.as_bytes() != passphrase) {
        return Err(Failure::failed("The passphrases don't match", "Nothing was changed"));
    }
    parse_passphrase(&passphrase)
}

/// Reads a passphrase from a file.
pub(crate) fn read_passphrase_file(path: &Path) -> Result<Passphrase, Failure> {
    parse_passphrase(&read_file(path, MAX_PASSPHRASE)?)
}

fn parse_passphrase(bytes: &[u8]) -> Result<Passphrase, Failure> {
    // Another guess would be another passphrase.
    let decoded = text::decode(bytes).filter(|it| it.guessed_encoding.is_none());
    let decoded =
        decoded.ok_or_else(|| Failure::failed("The passphrase is not text", "Use UTF-8"))?;
    Ok(Passphrase::new(&decoded.text))
}

/// Decodes `bytes`. The error calls them `name`.
pub(crate) fn to_text(bytes: &[u8], name: &str) -> Result<String, Failure> {
    let decoded = text::decode(bytes).ok_or_else(|| {
        Failure::failed(format!("{name} is not text, or is damaged"), "Save it as text in UTF-8")
    })?;
    Ok(decoded.text.into_owned())
}

fn check_length(bytes: Vec<u8>, limit: u64, name: &str) -> Result<Vec<u8>, Failure> {
    let len = u64::try_from(bytes.len()).unwrap_or(u64::MAX);
    if len <= limit {
        return Ok(bytes);
    }
    Err(too_large(limit, name))
}

fn too_large(limit: u64, name: &str) -> Failure {
    let headline = format!("{name} is larger than {}", size_in_words(limit));
    Failure::failed(headline, "Check that it is the right file")
}

/// Checks before a long task that its output file can be written.
pub(crate) fn check_can_write(path: &Path, overwrite: Overwrite) -> Result<(), Failure> {
    if is_stream(path) {
        return Ok(());
    }
    if overwrite == Overwrite::Never && path.symlink_metadata().is_ok() {
        return Err(CaseError::FileExists(path.to_owned()).into());
    }
    let target = muster_system::symlink::resolve_links(path);
    target
        .and_then(|it| output_files::check_can_write(&it, &[]))
        .map_err(|err| Failure::file("written", path, &err))
}

/// Writes a file atomically, readable by its owner only, and checks it by reading it again. Pipes
/// and devices are written directly.
pub(crate) fn write_file(path: &Path, bytes: &[u8], overwrite: Overwrite) -> Result<(), Failure> {
    output_files::save_file(path, bytes, overwrite)
        .map_err(|err| CaseError::not_written(path, &err).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_is_too_large_is_refused_before_it_is_read() {
        let file = tempfile::NamedTempFile::new().unwrap();
        // A sparse file takes no space on the disk, but reading it would fill the memory.
        file.as_file().set_len(1 << 42).unwrap();
        let message = read_file(file.path(), 1 << 41).unwrap_err().advice().unwrap().headline;
        assert!(message.contains("is larger than"), "{message}");
    }
}
