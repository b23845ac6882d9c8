//! Reads and writes the folder with a user's report template: `template` in the data directory, or any other.

use std::{
    collections::BTreeMap,
    ffi::OsStr,
    fs, io,
    path::{Path, PathBuf},
};

use muster_system::input_files::{self, ListingError};

use crate::{
    slides::template::shipped_presentation,
    template::{MAX_BYTES, MAX_FILES, ReportTemplate, SHIPPED, SLIDES_FILE, TemplateError},
};

/// A template folder can't be used.
#[derive(Debug, thiserror::Error)]
pub enum FolderError {
    /// It can't be read.
    #[error("{} can't be read: {why}", path.display())]
    Read {
        /// Folder or file.
        path: PathBuf,
        /// Reason from the operating system.
        #[source]
        why: io::Error,
    },
    /// It holds no template.
    #[error("{} is no template: {why}", path.display())]
    Template {
        path: PathBuf,
        #[source]
        why: TemplateError,
    },
}

/// Returns the folder with the template for all reports of this device. It may not exist.
pub fn default_folder(data_dir: &Path) -> PathBuf {
    data_dir.join("template")
}

/// Reads the template in the data directory; `None` if there is none.
pub fn read_default(data_dir: &Path) -> Result<Option<ReportTemplate>, FolderError> {
    let folder = default_folder(data_dir);
    if folder.is_dir() { read_template(&folder).map(Some) } else { Ok(None) }
}

/// Reads the template at `path`, which is a folder or a PowerPoint presentation. In a folder, links and hidden files
/// are ignored.
pub fn read_template(path: &Path) -> Result<ReportTemplate, FolderError> {
    if !path.is_dir() {
        return read_presentation(path);
    }
    let no_template = |why| FolderError::Template { path: path.to_owned(), why };
    let listing = input_files::list_files(path, MAX_FILES).map_err(|err| match err {
        ListingError::Unreadable(path, why) => FolderError::Read { path, why },
        ListingError::TooManyFiles => no_template(TemplateError::TooLarge),
    })?;
    let (mut files, mut remaining) = (BTreeMap::new(), MAX_BYTES);
    for file in listing.files {
        let steps = file.strip_prefix(path).unwrap_or(&file).iter().map(OsStr::to_str);
        let Some(steps) = steps.collect::<Option<Vec<&str>>>() else { continue };
        let bytes = read_file(&file, remaining, path)?;
        remaining = remaining.saturating_sub(bytes.len());
        files.insert(steps.join("/"), bytes);
    }
    ReportTemplate::new(files).map_err(no_template)
}

/// Reads a presentation whose masters and layouts slides should use.
pub fn read_presentation(path: &Path) -> Result<ReportTemplate, FolderError> {
    ReportTemplate::from_presentation(read_file(path, MAX_BYTES, path)?)
        .map_err(|why| FolderError::Template { path: path.to_owned(), why })
}

/// Reads a file of `template` that has at most `limit` bytes.
fn read_file(path: &Path, limit: usize, template: &Path) -> Result<Vec<u8>, FolderError> {
    input_files::read_file(path, u64::try_from(limit).unwrap_or(u64::MAX)).map_err(|why| {
        if why.kind() == io::ErrorKind::FileTooLarge {
            FolderError::Template { path: template.to_owned(), why: TemplateError::TooLarge }
        } else {
            FolderError::Read { path: path.to_owned(), why }
        }
    })
}

/// Writes the shipped template into `folder` as a starting point for changes. Existing files are kept.
/// Returns the written files.
pub fn write_shipped(folder: &Path) -> io::Result<Vec<PathBuf>> {
    fs::create_dir_all(folder)?;
    let mut written = Vec::new();
    let slides = shipped_presentation().map_err(io::Error::other)?;
    let texts = SHIPPED.iter().map(|(name, text)| (*name, text.as_bytes()));
    for (name, bytes) in texts.chain([(SLIDES_FILE, slides.as_slice())]) {
        let path = folder.join(name);
        if !path.exists() {
            fs::write(&path, bytes)?;
            written.push(path);
        }
    }
    Ok(written)
}
