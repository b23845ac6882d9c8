//! `muster framework export`.

use std::path::{Path, PathBuf};

use muster_core::setup::{framework::FrameworkView, library::Shareable};

use crate::{
    arguments::files,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::framework::find_framework,
};

/// Write a framework to a file that you can edit and import
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Id or title
    pub(super) framework: String,
    /// File to write: .yaml or .json
    file: PathBuf,
    /// Overwrite the file if it exists
    #[arg(long)]
    force: bool,
}

pub(super) fn run(args: &Args, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let framework = find_framework(session, &args.framework)?;
    let allowed = Shareable::new(&framework).map_err(Failure::Failed)?;
    files::write_file(&args.file, &write_framework(allowed, &args.file)?, args.force.into())?;
    let view = FrameworkView::new(&framework);
    out.line(format!("{} is in {}", view.title, args.file.display()))?;
    out.json(view)
}

/// Converts `framework` to the format that the extension of `file` names.
fn write_framework(framework: Shareable<'_>, file: &Path) -> Result<Vec<u8>, Failure> {
    let extension = file.extension().and_then(|it| it.to_str()).unwrap_or_default();
    match extension.to_ascii_lowercase().as_str() {
        "json" => Ok(framework.to_json()),
        "yaml" | "yml" => Ok(framework.to_yaml()),
        _ => Err(Failure::usage(
            format!("{} has an unsupported extension", file.display()),
            "Use .yaml or .json",
        )),
    }
}
