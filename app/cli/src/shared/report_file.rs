//! Saves a report or the record.

use std::{path::Path, sync::Arc};

use muster_report::{ReportFormat, ReportOptions, package::PackageContents, share::ShareReport};
use muster_system::output_files::Overwrite;

use crate::{
    arguments::{UserConsent, files},
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// A file to write. The path `-` stands for the standard output.
pub(crate) struct ReportFile<'a> {
    pub path: &'a Path,
    pub format: ReportFormat,
    pub options: ReportOptions,
    pub package: Option<PackageContents>,
    pub overwrite: Overwrite,
}

/// Picks one of `formats` by the extension of `path`, or the first one for the standard output.
pub(crate) fn format_of(path: &Path, formats: &[ReportFormat]) -> Result<ReportFormat, Failure> {
    files::format_of(path, &formats.iter().map(|it| (it.extension(), *it)).collect::<Vec<_>>())
}

pub(crate) async fn save(
    file: ReportFile<'_>,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let ReportFile { path, format, options, package, overwrite } = file;
    let file = (path.as_os_str() != "-").then(|| path.to_owned());
    // This is checked first, because making a report takes a while.
    file.iter().try_for_each(|it| files::check_can_write(it, overwrite))?;
    let context = session.context()?;
    let case = ShareReport {
        workspace: Arc::clone(&context.synced.workspace),
        review: context.review,
        framework: context.framework,
        options,
        format,
        package,
        profile_dir: Some(session.data_dir().to_owned()),
        file,
        overwrite,
        progress: session.progress().clone(),
    };
    let outcome = session.run(&case, UserConsent::Missing).await?;
    if case.file.is_some() { out.outcome(&outcome) } else { out.raw(&outcome.facts.content) }
}
