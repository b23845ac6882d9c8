//! Frameworks and crosswalks that were imported on this device.
//!
//! An imported framework can be chosen for a new assessment. Only then is it exchanged with other
//! devices, as a part of the workspace. A crosswalk relates the requirements of two frameworks. It
//! is never exchanged.
//!
//! The files are in the folder of the workspace for which they were imported. Without any workspace
//! they are in the data directory; the first workspace that is created adopts them. A framework is
//! offered in other workspaces only if the user puts it into the [`profile_folder`], and never if
//! it is confidential.

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
};

use itertools::Itertools as _;
use muster_formats::{SourceFile, questions::export, read_crosswalks};
use muster_model::series::crosswalk::Crosswalk;
use muster_scoring::framework::Framework;
use muster_system::input_files;

use crate::text::{advice::Advice, i18n::tr};

/// Maximum size of a framework or crosswalk, in bytes.
const MAX_FILE_SIZE: u64 = 64 << 20;
/// Maximum number of frameworks, and of crosswalks, that are read.
const MAX_FILES: usize = 500;
/// File extension of frameworks. Their files are called `ID-HASH.json`, with the beginning of the
/// hash.
const FRAMEWORK_EXTENSION: &str = "json";
/// Number of characters of a hash in the name of a file.
const HASH_LENGTH: usize = 8;
/// File extension of crosswalks, which are in the same folder.
const CROSSWALK_EXTENSION: &str = "crosswalk";

/// Imported frameworks and crosswalks.
#[derive(Debug, Clone, Default)]
pub struct FrameworkLibrary {
    /// Frameworks, in the order of their file names.
    pub frameworks: Vec<Arc<Framework>>,
    /// Crosswalks, in the order of their file names.
    pub crosswalks: Vec<Arc<Crosswalk>>,
    /// Files that could not be read, a sentence each.
    pub problems: Vec<String>,
}

/// Returns the folder for everything that the user chose to share among the workspaces of this
/// device.
pub fn profile_folder(data_dir: &Path) -> PathBuf {
    data_dir.join("profile")
}

/// Returns the folders whose frameworks are offered in the workspace that has `workspace_folder`.
/// The last one is its own.
pub fn roots(data_dir: &Path, workspace_folder: Option<PathBuf>) -> Vec<PathBuf> {
    [profile_folder(data_dir), data_dir.to_owned()].into_iter().chain(workspace_folder).collect()
}

/// A framework that may leave its workspace. Frameworks are exported and shared only through this
/// type.
#[derive(Debug, Clone, Copy)]
pub struct Shareable<'a>(&'a Framework);

impl<'a> Shareable<'a> {
    /// Refuses a confidential framework.
    pub fn new(framework: &'a Framework) -> Result<Self, Advice> {
        if framework.pack().confidential {
            return Err(Advice::new(
                tr!("frameworks-confidential"),
                tr!("frameworks-confidential-remedy"),
            ));
        }
        Ok(Self(framework))
    }

    /// Offers the framework in all workspaces.
    pub fn share(self, data_dir: &Path) -> io::Result<()> {
        save_framework(&profile_folder(data_dir), self.0).map(drop)
    }

    /// Returns the framework as a JSON pack.
    pub fn to_json(self) -> Vec<u8> {
        export::export_json(self.0)
    }

    /// Returns the framework as a YAML pack.
    pub fn to_yaml(self) -> Vec<u8> {
        export::export_yaml(self.0)
    }
}

/// Returns whether `framework` is offered in all workspaces.
pub fn is_shared(data_dir: &Path, framework: &Framework) -> bool {
    shared_path(data_dir, framework).exists()
}

/// Stops offering `framework` in all workspaces. Those that imported or use it keep their copies.
pub fn unshare(data_dir: &Path, framework: &Framework) -> io::Result<()> {
    if is_shared(data_dir, framework) {
        fs::remove_file(shared_path(data_dir, framework))
    } else {
        Ok(())
    }
}

fn shared_path(data_dir: &Path, framework: &Framework) -> PathBuf {
    library_folder(&profile_folder(data_dir)).join(framework_file_name(framework))
}

fn framework_file_name(framework: &Framework) -> String {
    let id = file_name_part(framework.pack().id.as_str());
    format!("{id}-{}.{FRAMEWORK_EXTENSION}", framework.hash().short())
}

fn library_folder(root: &Path) -> PathBuf {
    root.join("frameworks")
}

/// Reads the frameworks and crosswalks that were imported into `roots`: folders of workspaces, or
/// the data directory. Damaged files are reported and don't affect the others.
pub fn read_library(roots: &[PathBuf]) -> FrameworkLibrary {
    let mut library = read_matching(roots, |_name| true);
    for path in files_in(roots, CROSSWALK_EXTENSION).into_iter().take(MAX_FILES) {
        match read_crosswalk(&path) {
            Ok(found) => library.crosswalks.extend(found),
            Err(why) => library.problems.push(format!("{}: {why}", path.display())),
        }
    }
    library
}

/// Reads only the frameworks whose file name matches `wanted`, which is an id, a hash (or its
/// beginning), or both as `ID-HASH`.
pub fn read_named(roots: &[PathBuf], wanted: &str) -> FrameworkLibrary {
    let id_prefix = format!("{}-", file_name_part(wanted));
    let suffix = |hash: &str| format!("-{hash}.{FRAMEWORK_EXTENSION}");
    let short_hash: String = wanted.chars().take(HASH_LENGTH).collect();
    let hash_after_id = wanted.rsplit_once('-').map_or("", |(_, hash)| hash);
    read_matching(roots, |name| {
        name.starts_with(&id_prefix)
            || (wanted.len() >= HASH_LENGTH && name.ends_with(&suffix(&short_hash)))
            || (hash_after_id.len() == HASH_LENGTH && name.ends_with(&suffix(hash_after_id)))
    })
}

/// Reads the frameworks whose file name `is_wanted` accepts; confidential ones only from the last
/// of `roots`.
fn read_matching(roots: &[PathBuf], is_wanted: impl Fn(&str) -> bool) -> FrameworkLibrary {
    let mut library = FrameworkLibrary::default();
    let own_folder = roots.last().map(|it| library_folder(it));
    let has_wanted_name =
        |path: &PathBuf| path.file_name().is_some_and(|it| is_wanted(&it.to_string_lossy()));
    for path in
        files_in(roots, FRAMEWORK_EXTENSION).into_iter().filter(has_wanted_name).take(MAX_FILES)
    {
        match read_pack(&path) {
            Ok(it) if Shareable::new(&it).is_err() && path.parent() != own_folder.as_deref() => {}
            Ok(copy) if library.frameworks.iter().any(|it| it.hash() == copy.hash()) => {}
            Ok(framework) => library.frameworks.push(Arc::new(framework)),
            Err(why) => library.problems.push(format!("{}: {why}", path.display())),
        }
    }
    library
}

/// Returns the imported files with this extension, sorted.
fn files_in(roots: &[PathBuf], extension: &str) -> Vec<PathBuf> {
    let folders = roots.iter().filter_map(|it| fs::read_dir(library_folder(it)).ok());
    let paths = folders.flatten().filter_map(|it| Some(it.ok()?.path()));
    paths.filter(|path| path.extension().is_some_and(|it| it == extension)).sorted().collect()
}

/// Returns the content of the file at `path`, unless it is too large.
fn read_bytes(path: &Path) -> Result<Vec<u8>, String> {
    input_files::read_file(path, MAX_FILE_SIZE).map_err(|err| err.to_string())
}

fn read_crosswalk(path: &Path) -> Result<Vec<Arc<Crosswalk>>, String> {
    let bytes = read_bytes(path)?;
    let name = path.display().to_string();
    let found = read_crosswalks(&SourceFile { path: &name, bytes: &bytes });
    let found = found.map_err(|err| err.to_string())?.ok_or("it is no crosswalk")?;
    Ok(found.into_iter().map(|it| Arc::new(it.crosswalk)).collect())
}

fn read_pack(path: &Path) -> Result<Framework, String> {
    let bytes = read_bytes(path)?;
    let name = path.display().to_string();
    Framework::parse(&bytes, &name).map_err(|problems| {
        problems.first().map_or_else(|| "it is no sound pack".to_owned(), ToString::to_string)
    })
}

/// Saves `framework` in `root`, and returns its file. An existing file isn't changed.
pub fn save_framework(root: &Path, framework: &Framework) -> io::Result<PathBuf> {
    let name = framework_file_name(framework);
    save_new_file(&library_folder(root), &name, &framework.canonical_bytes())
}

/// Saves `crosswalk` in `root`, and returns its file. An existing file isn't changed.
pub fn save_crosswalk(root: &Path, crosswalk: &Crosswalk) -> io::Result<PathBuf> {
    let bytes = crosswalk.to_bytes();
    let hash: String = blake3::hash(&bytes).to_hex().chars().take(HASH_LENGTH).collect();
    save_new_file(&library_folder(root), &format!("{hash}.{CROSSWALK_EXTENSION}"), &bytes)
}

/// Saves `bytes` as the file `name` in `folder`, and returns its path. An existing file isn't
/// changed.
fn save_new_file(folder: &Path, name: &str, bytes: &[u8]) -> io::Result<PathBuf> {
    let path = folder.join(name);
    if !path.exists() {
        write_file(&path, bytes)?;
    }
    Ok(path)
}

/// Writes a file and its folder. An existing file is replaced.
fn write_file(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let folder = path.parent().unwrap_or(path);
    fs::create_dir_all(folder)?;
    muster_system::output_files::write_file(path, bytes)
}

/// Replaces the characters of `id` that a file name can't have on every system.
fn file_name_part(id: &str) -> String {
    let replace = |it: char| if it.is_ascii_alphanumeric() || it == '.' { it } else { '-' };
    id.chars().map(replace).take(80).collect()
}

#[cfg(test)]
mod tests {
    use muster_scoring::framework::shipped_framework;

    use super::*;

    #[test]
    fn a_confidential_framework_is_offered_only_in_its_own_workspace() {
        let root = tempfile::tempdir().unwrap();
        let mut pack = shipped_framework("five-dimensions").unwrap().pack().clone();
        pack.confidential = true;
        let framework = Framework::from_pack(pack).unwrap();
        let folders = ["own", "other"].map(|it| roots(root.path(), Some(root.path().join(it))));
        for folder in &folders[0] {
            save_framework(folder, &framework).unwrap();
        }
        assert_eq!(folders.map(|it| read_library(&it).frameworks.len()), [1, 0]);
    }

    #[test]
    fn saved_frameworks_are_read_again_and_a_damaged_file_is_reported() {
        let root = tempfile::tempdir().unwrap();
        let roots = [root.path().to_owned()];
        assert!(read_library(&roots).frameworks.is_empty());
        let framework = shipped_framework("five-dimensions").unwrap();
        let path = save_framework(root.path(), &framework).unwrap();
        assert_eq!(
            save_framework(root.path(), &framework).unwrap(),
            path,
            "a second time changes nothing"
        );
        fs::write(root.path().join("frameworks/bad.json"), "{").unwrap();
        let short = framework.hash().short();
        let both = format!("five-dimensions-{short}");
        for wanted in ["five-dimensions", short.as_str(), both.as_str()] {
            let found = read_named(&roots, wanted);
            assert_eq!(found.frameworks, [Arc::clone(&framework)], "{wanted}");
            assert!(found.problems.is_empty(), "no other file is read");
        }
        assert!(read_named(&roots, "other").frameworks.is_empty());
        let library = read_library(&roots);
        assert_eq!(library.frameworks, [framework]);
        assert_eq!(library.problems.len(), 1);
        assert!(library.problems[0].contains("bad.json"), "{:?}", library.problems);
    }
}
