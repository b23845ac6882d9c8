//! Reads the file of an imported framework from the disk, and recognises its format. Runs on
//! background threads.

use std::{
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_core::{
    setup::library,
    text::{
        advice, explain,
        i18n::{self, tr},
        labels::capitalize,
    },
};
use muster_formats::{
    FrameworkWithWording, GroupMode, ImportError, ImportFault, ImportOptions, ImportProblem,
    ImportedFramework, SourceFile,
};
use muster_model::series::crosswalk::Crosswalk;
use muster_scoring::framework::Framework;
use muster_system::input_files;

/// A file that was read.
#[derive(Debug)]
pub enum OpenedFile {
    /// A table of questions, which the user maps.
    Table(PathBuf),
    Other(Box<ReadingResult>),
}

/// Options for reading a file.
#[derive(Debug, Clone, Default)]
pub struct ReadingOptions {
    /// Interpretation of the implementation groups of a CISO Assistant library.
    pub groups: GroupMode,
    /// The framework that the file translates.
    pub translate_for: Option<Arc<Framework>>,
}

/// Result of reading a file.
#[derive(Debug)]
pub struct ReadingResult {
    /// Name of the file, without its folder.
    pub name: String,
    /// Content of the file, to be parsed again with other options.
    pub source: Arc<[u8]>,
    /// Content that can be stored, if any.
    pub item: Option<ImportedItem>,
    /// Imported framework, or all problems.
    pub framework: Result<Box<ImportedFramework>, Vec<ImportProblem>>,
    /// [`ReadingOptions::translate_for`] with the texts of this file as a translation; or a
    /// sentence about why they don't match.
    pub translation: Option<Result<Box<FrameworkWithWording>, String>>,
    /// Options that were used.
    pub options: ReadingOptions,
}

/// Content of a file that can be stored on this device.
#[derive(Debug, Clone)]
pub enum ImportedItem {
    /// A framework.
    Framework(Arc<Framework>),
    /// Crosswalks, each of which lists the related questions of two frameworks.
    Crosswalks(Vec<Crosswalk>),
}

impl ImportedItem {
    /// Writes it to the folder for imports inside `folder`.
    pub fn store(&self, folder: &Path) -> io::Result<()> {
        match self {
            Self::Framework(it) => library::save_framework(folder, it).map(drop),
            Self::Crosswalks(all) => {
                all.iter().try_for_each(|it| library::save_crosswalk(folder, it).map(drop))
            }
        }
    }

    /// Returns its title, and a sentence about how to use it.
    pub fn describe(&self) -> (String, &'static str) {
        match self {
            Self::Framework(it) => {
                (it.localized(&it.pack().title).to_owned(), tr!("frameworks-kept-remedy"))
            }
            Self::Crosswalks(_) => {
                let title = tr!("frameworks-crosswalk").to_owned();
                (title, tr!("frameworks-crosswalk-remedy"))
            }
        }
    }
}

/// Reads the file at `path`.
pub fn read_path(path: &Path) -> Result<OpenedFile, String> {
    let name = path.file_name().map_or_else(String::new, |it| it.to_string_lossy().into_owned());
    if path.is_dir() {
        let headline = tr!("frameworks-is-folder", name = &name);
        return Err(format!("{headline}. {}.", tr!("frameworks-is-folder-remedy")));
    }
    let limit = u64::try_from(muster_formats::MAX_BYTES).unwrap_or(u64::MAX);
    let bytes = input_files::read_file(path, limit).map_err(|err| {
        if err.kind() == io::ErrorKind::FileTooLarge {
            tr!("frameworks-too-large", name = &name, most = muster_formats::MAX_BYTES >> 20)
        } else {
            tr!("files-not-read", name = &name, why = advice::io_message(&err))
        }
    })?;
    let source: Arc<[u8]> = bytes.into();
    let file = SourceFile { path: &name, bytes: &source };
    if muster_formats::is_table(&file) && read_crosswalks(&file).is_none() {
        return Ok(OpenedFile::Table(path.to_owned()));
    }
    Ok(parse_file(name, source, ReadingOptions::default()))
}

/// Detects the format of `source` and parses it with `options`.
pub fn parse_file(name: String, source: Arc<[u8]>, options: ReadingOptions) -> OpenedFile {
    let file = SourceFile { path: &name, bytes: &source };
    let import_options = ImportOptions { groups: options.groups };
    let imported = muster_formats::import_framework(&file, &import_options);
    let mut imported = imported.map(Box::new).map_err(|err| list_problems(&err));
    if let Ok(imported) = &mut imported {
        imported.framework.set_language(i18n::current_locale().code());
    }
    let translation =
        options.translate_for.as_ref().zip(imported.as_ref().ok()).map(|(framework, texts)| {
            let translation = muster_formats::attach_wording(framework, texts);
            translation.map(Box::new).map_err(|it| explain::wording_error(&it))
        });
    // If the file is a translation, the translated framework is stored instead of the imported one.
    let to_store = match &translation {
        Some(translation) => translation.as_ref().ok().map(|it| &it.framework),
        None => imported.as_ref().ok().map(|it| &it.framework),
    };
    let item = read_crosswalks(&file)
        .or_else(|| Some(ImportedItem::Framework(Arc::new(to_store?.clone()))));
    OpenedFile::Other(Box::new(ReadingResult {
        name,
        source,
        item,
        framework: imported,
        translation,
        options,
    }))
}

/// Returns the crosswalks in a file, if it contains crosswalks.
fn read_crosswalks(file: &SourceFile<'_>) -> Option<ImportedItem> {
    let crosswalks = muster_formats::read_crosswalks(file).ok().flatten()?;
    Some(ImportedItem::Crosswalks(crosswalks.into_iter().map(|it| it.crosswalk).collect()))
}

/// Returns all problems of a file, each as a sentence.
fn list_problems(err: &ImportError) -> Vec<ImportProblem> {
    let as_sentence = |it: &ImportProblem| {
        // A text such as `sheet 2: no column “Text”` begins with a place, and isn't capitalised.
        let what = if let ImportFault::Other(message) = &it.what
            && !message.contains(": ")
        {
            capitalize(message).into()
        } else {
            it.what.clone()
        };
        ImportProblem { what, ..it.clone() }
    };
    err.problems().into_iter().map(as_sentence).collect()
}
