//! Reads and writes the folder with a user's report template: `template` in the data directory, or any other.

use std::{
    collections::BTreeMap,
    fs, io,
    path::{Path, PathBuf},
};

use crate::report::{
    slides::template::shipped_presentation,
    template::{MAX_BYTES, MAX_FILES, ReportTemplate, SHIPPED, SLIDES_FILE, TemplateError},
};

/// Maximum number of nested folders.
const MAX_DEPTH: usize = 4;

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
        /// Folder.
        path: PathBuf,
        /// Reason.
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

/// Reads the template at `path`, which is a folder or a PowerPoint presentation. In a folder, links, hidden files and
/// folders more than four levels deep are ignored.
pub fn read_template(path: &Path) -> Result<ReportTemplate, FolderError> {
    if path.is_file() {
        return read_presentation(path);
    }
    let mut content = FolderContent { files: BTreeMap::new(), remaining_bytes: MAX_BYTES };
    read_folder(path, "", MAX_DEPTH, &mut content)?;
    ReportTemplate::new(content.files)
        .map_err(|why| FolderError::Template { path: path.to_owned(), why })
}

/// Reads a presentation whose masters and layouts slides should use.
pub fn read_presentation(path: &Path) -> Result<ReportTemplate, FolderError> {
    let no_template = |why| FolderError::Template { path: path.to_owned(), why };
    let read_error = |why| FolderError::Read { path: path.to_owned(), why };
    let len = fs::metadata(path).map_err(read_error)?.len();
    if usize::try_from(len).map_or(true, |it| it > MAX_BYTES) {
        return Err(no_template(TemplateError::TooLarge));
    }
    let bytes = fs::read(path).map_err(read_error)?;
    ReportTemplate::from_presentation(bytes).map_err(no_template)
}

/// Files that were read so far.
struct FolderContent {
    files: BTreeMap<String, Vec<u8>>,
    /// Number of bytes that may still be read.
    remaining_bytes: usize,
}

/// Adds the files of `folder` to `content`, with `prefix` before their names. Folders are read up to `depth` levels
/// below.
fn read_folder(
    folder: &Path,
    prefix: &str,
    depth: usize,
    content: &mut FolderContent,
) -> Result<(), FolderError> {
    let read_error = |path: &Path| {
        let path = path.to_owned();
        move |why| FolderError::Read { path, why }
    };
    let too_large =
        || FolderError::Template { path: folder.to_owned(), why: TemplateError::TooLarge };
    for entry in fs::read_dir(folder).map_err(read_error(folder))? {
        let entry = entry.map_err(read_error(folder))?;
        let kind = entry.file_type().map_err(read_error(&entry.path()))?;
        let Ok(name) = entry.file_name().into_string() else { continue };
        if name.starts_with('.') {
            continue;
        }
        let name_in_template = format!("{prefix}{name}");
        if kind.is_dir() && depth > 0 {
            read_folder(
                &entry.path(),
                &format!("{name_in_template}/"),
                depth.saturating_sub(1),
                content,
            )?;
        } else if kind.is_file() {
            let len = entry.metadata().map_err(read_error(&entry.path()))?.len();
            let len = usize::try_from(len).unwrap_or(usize::MAX);
            content.remaining_bytes =
                content.remaining_bytes.checked_sub(len).ok_or_else(too_large)?;
            // The message is the same for too many files and for too many bytes.
            if content.files.len() >= MAX_FILES {
                return Err(too_large());
            }
            content.files.insert(
                name_in_template,
                fs::read(entry.path()).map_err(read_error(&entry.path()))?,
            );
        }
    }
    Ok(())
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
