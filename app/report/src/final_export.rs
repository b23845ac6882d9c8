//! Writes a last export into a folder before an assessment is destroyed: the record, readable and as JSON, of every
//! review, and all attached files (evidence).
//!
//! **Invariant:** existing files aren't overwritten, and every file that can't be written causes an error.

use std::{
    collections::BTreeMap,
    fs, io,
    path::{Path, PathBuf},
};

use muster_model::{
    ids::{AssessmentId, FileId},
    workspace::{LaneView, Review, Workspace, visible::Visible},
};
use muster_sync::node::NodeHandle;
use muster_system::output_files::{self, portable_name};
use muster_view::text::{
    advice::{self, Advice},
    i18n::{self, tr},
};

use crate::{ReportError, ReportFormat, ReportOptions};

/// Reason why the export is incomplete. Files that were written before are kept.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.advice().headline)]
pub enum FinalExportError {
    /// The folder can't be created.
    #[error(
        "{}",
        tr!("advice-final-export-folder", path = path.display().to_string(), why = source.to_string())
    )]
    Folder {
        path: PathBuf,
        /// Reason from the operating system.
        source: io::Error,
    },
    /// A file can't be written, or exists already.
    #[error(
        "{}",
        tr!("advice-final-export-write", path = path.display().to_string(), why = source.to_string())
    )]
    Write {
        path: PathBuf,
        /// Reason from the operating system.
        source: io::Error,
    },
    /// The framework is missing, and answers can't be read without it.
    NoFramework,
    /// A review needs a newer Muster.
    #[error("{}", .0.headline)]
    Newer(Advice),
    /// A report can't be made.
    #[error(transparent)]
    Report(#[from] ReportError),
    /// Evidence isn't on this device.
    Missing {
        /// Names of the files.
        names: Vec<String>,
    },
}

impl FinalExportError {
    /// Explains the failed export. Nothing was deleted.
    pub fn advice(&self) -> Advice {
        match self {
            Self::Folder { path, source } => Advice::new(
                tr!(
                    "advice-final-export-folder",
                    path = path.display().to_string(),
                    why = advice::io_message(source)
                ),
                tr!("advice-final-export-folder-remedy"),
            ),
            Self::Write { path, source } => Advice::new(
                tr!(
                    "advice-final-export-write",
                    path = path.display().to_string(),
                    why = advice::io_message(source)
                ),
                tr!("advice-final-export-folder-remedy"),
            ),
            Self::NoFramework => Advice::new(
                tr!("advice-final-export-no-framework"),
                tr!("advice-final-export-sync-remedy"),
            ),
            Self::Missing { names } => Advice::new(
                tr!("advice-final-export-missing", names = names.join(", ")),
                tr!("advice-final-export-missing-remedy"),
            ),
            Self::Newer(advice) => advice.clone(),
            Self::Report(err) => err.advice(),
        }
    }
}

/// Content and target folder of a final export.
#[derive(Debug, Clone, Copy)]
pub struct FinalExport<'a> {
    /// The node that signs and opens files.
    pub node: &'a NodeHandle,
    /// The workspace.
    pub workspace: &'a Workspace,
    /// The assessment that is to be destroyed.
    pub assessment: AssessmentId,
    /// The folder, which is created if it doesn't exist.
    pub folder: &'a Path,
}

impl FinalExport<'_> {
    /// Writes all files, reports each one, and returns their number.
    pub async fn write(
        &self,
        on_written: &mut (dyn FnMut(&Path) + Send),
    ) -> Result<usize, FinalExportError> {
        fs::create_dir_all(self.folder)
            .map_err(|source| FinalExportError::Folder { path: self.folder.to_owned(), source })?;
        let reviews = self.reviews();
        let assessment = self.workspace.assessments.get(&self.assessment);
        let framework = assessment.and_then(|it| self.workspace.frameworks.get(&it.framework));
        if let Some(advice) = reviews
            .iter()
            .find_map(|it| muster_view::text::versions::describe_newer_review(self.workspace, it))
        {
            return Err(FinalExportError::Newer(advice));
        }
        let framework = framework.ok_or(FinalExportError::NoFramework)?;
        let evidence =
            evidence_files(&Visible::for_others(self.workspace.clone()), self.assessment);
        self.check_evidence(&evidence).await?;
        let mut written = 0_usize;
        for (number, review) in (1..).zip(&reviews) {
            let name = format!("{number}-{}", portable_name(&review.title));
            let source = crate::ReportSource { workspace: self.workspace, review, framework };
            for (extension, bytes) in self.review_files(source).await? {
                on_written(&self.write_file(&format!("{name}.{extension}"), &bytes)?);
                written = written.saturating_add(1);
            }
        }
        for (file, name) in evidence {
            let Some(bytes) = self.read_evidence(file).await else {
                return Err(FinalExportError::Missing { names: vec![name] });
            };
            let name = format!("{}-{}", file.short(), portable_name(&name));
            let path = self.write_file(&name, &bytes)?;
            output_files::mark_as_foreign(&path);
            on_written(&path);
            written = written.saturating_add(1);
        }
        Ok(written)
    }

    /// Checks that all files of `evidence` are on this device. This comes before any file is written, so that the user
    /// can sync and export into the same folder again.
    async fn check_evidence(
        &self,
        evidence: &BTreeMap<FileId, String>,
    ) -> Result<(), FinalExportError> {
        let mut names = Vec::new();
        for (file, name) in evidence {
            if self.read_evidence(*file).await.is_none() {
                names.push(name.clone());
            }
        }
        if names.is_empty() { Ok(()) } else { Err(FinalExportError::Missing { names }) }
    }

    /// Returns the content of an attached file; `None` if it can't be read on this device.
    async fn read_evidence(&self, file: FileId) -> Option<Vec<u8>> {
        match self.node.open_file(self.workspace.id, file).await {
            Ok(opened) => Some(opened.bytes),
            Err(err) => {
                tracing::debug!(%err, "evidence that is not here");
                None
            }
        }
    }

    /// Returns the record of a review for people, and the signed one for programs, each with its file extension.
    async fn review_files(
        &self,
        source: crate::ReportSource<'_>,
    ) -> Result<[(&'static str, Vec<u8>); 2], FinalExportError> {
        let options = ReportOptions { language: i18n::current_locale(), ..ReportOptions::record() };
        let format = ReportFormat::for_printing();
        let readable = crate::make_signed_report(self.node, source, &options, format).await?.bytes;
        let signed =
            crate::make_signed_report(self.node, source, &options, ReportFormat::Json).await?.bytes;
        Ok([(format.extension(), readable), (ReportFormat::Json.extension(), signed)])
    }

    /// Returns the reviews of the assessment, oldest first.
    fn reviews(&self) -> Vec<&Review> {
        let all = self.workspace.reviews.values().map(AsRef::as_ref);
        let mut all: Vec<&Review> = all.filter(|it| it.assessment == self.assessment).collect();
        all.sort_by_key(|it| it.ordinal);
        all
    }

    /// Writes a file. An existing file isn't overwritten.
    fn write_file(&self, name: &str, bytes: &[u8]) -> Result<PathBuf, FinalExportError> {
        let path = self.folder.join(name);
        let written = output_files::write_new_file(&path, bytes);
        written.map_err(|source| FinalExportError::Write { path: path.clone(), source })?;
        Ok(path)
    }
}

/// Returns a warning if the export of `assessment` would lack answers because a review was never revealed.
pub fn secret_reviews_warning(workspace: &Workspace, assessment: AssessmentId) -> Option<String> {
    let secret = workspace
        .reviews
        .values()
        .filter(|it| it.assessment == assessment && it.shareable().is_err());
    let titles: Vec<String> = secret.map(|it| tr!("words-quoted", text = &it.title)).collect();
    (!titles.is_empty()).then(|| tr!("destroyed-secret", titles = titles.join(", ")))
}

/// Returns the files that are attached to answers as evidence, with their names.
fn evidence_files(seen: &Visible, assessment: AssessmentId) -> BTreeMap<FileId, String> {
    let reviews = seen.reviews.values().filter(|it| it.assessment == assessment);
    let files = reviews.flat_map(|it| it.lanes.values()).flat_map(LaneView::files);
    files.map(|it| (it.id, it.name)).collect()
}
