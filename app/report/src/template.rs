//! Reads the user's presentation whose masters and layouts the slides use.

use std::{io, path::Path};

use muster_formats::slide_template::SlideTemplate;
use muster_system::input_files;

use crate::ReportError;

/// Maximum size of a presentation, in bytes.
pub(crate) const MAX_BYTES: u64 = 32 << 20;

/// Reads a presentation.
///
/// # Errors
///
/// Returns [`ReportError::Template`] with the path and the reason if the file can't be read or
/// used.
pub fn read_template(path: &Path) -> Result<SlideTemplate, ReportError> {
    let why = match input_files::read_file(path, MAX_BYTES).map(|it| SlideTemplate::read(&it)) {
        Ok(Ok(template)) => return Ok(template),
        Ok(Err(err)) => err.to_string(),
        Err(err) if err.kind() == io::ErrorKind::FileTooLarge => {
            format!("it is larger than {} MiB", MAX_BYTES >> 20)
        }
        Err(err) => err.to_string(),
    };
    Err(ReportError::Template(format!("{}: {why}", path.display())))
}
