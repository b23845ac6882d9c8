//! Explanations of problems with shared folders and backups.

use std::path::Path;

use muster_sync::transport::folder::{FolderError, FolderProblem};

use super::Advice;
use crate::text::i18n::tr;

/// Explains why the folder at `path` can't be used at the moment.
pub fn on_problem(path: &Path, problem: &FolderProblem) -> Advice {
    let path = path.display().to_string();
    match problem {
        FolderProblem::Missing => {
            Advice::new(tr!("folder-missing", path = path), tr!("folder-missing-remedy"))
        }
        FolderProblem::TooSlow => {
            Advice::new(tr!("folder-too-slow", path = path), tr!("folder-too-slow-remedy"))
        }
        FolderProblem::Unreadable(why) => Advice::new(
            tr!("folder-unreadable", path = path, why = why),
            tr!("folder-unreadable-remedy"),
        ),
        FolderProblem::Unwritable(why) => Advice::new(
            tr!("folder-unwritable", path = path, why = why),
            tr!("folder-unwritable-remedy"),
        ),
    }
}

/// Explains why a folder wasn't added, removed or joined through.
pub fn on_error(err: &FolderError) -> Advice {
    match err {
        FolderError::Unusable { path, problem: FolderProblem::Missing } => Advice::new(
            tr!("folder-not-found", path = path.display().to_string()),
            tr!("folder-not-found-remedy"),
        ),
        FolderError::Unusable { path, problem } => on_problem(path, problem),
        FolderError::NotThisWorkspace(path) => Advice::new(
            tr!("folder-not-this-workspace", path = path.display().to_string()),
            tr!("folder-not-this-workspace-remedy"),
        ),
        FolderError::Incomplete(path) => Advice::new(
            tr!("folder-incomplete", path = path.display().to_string()),
            tr!("folder-incomplete-remedy"),
        ),
        FolderError::InsideDataFolder(path) => Advice::new(
            tr!("folder-inside-data", path = path.display().to_string()),
            tr!("folder-inside-data-remedy"),
        ),
        FolderError::HoldsRecoveryCode(file) => code_beside_data(file),
        FolderError::NotAdded(path) => Advice::new(
            tr!("folder-not-added", path = path.display().to_string()),
            tr!("folder-not-added-remedy"),
        ),
    }
}

/// Returns the advice for a recovery code in the file or folder at `path`, which also has the data.
pub(crate) fn code_beside_data(path: &Path) -> Advice {
    let headline = tr!("safety-code-in-folder", path = path.display().to_string());
    Advice::new(headline, tr!("safety-code-in-folder-remedy"))
}
