//! `muster export`: a review as one Automerge document.

use std::path::PathBuf;

use muster_sync::node::clock;
use muster_view::review::export::ReviewExport;

use super::{failure::Failure, files, json, out::CliOutput, session::CliSession};

/// Write a review as one Automerge document, for other programs
///
/// The root map has `result`, `summary`, `findings`, `actions` and `questions`. Each question has the `answers` that
/// count, with `by`, `level`, `note` and `at`, and may have `agreed`, `check` and `comments`. Empty texts are left out.
/// While a review's answers are secret, the file has only yours. It has no history and is not encrypted. Muster can't
/// read it back: `muster answers export` writes a sheet that can be imported again.
#[derive(Debug, clap::Args)]
pub(super) struct ExportCommand {
    /// Automerge file to write
    #[arg(long, value_name = "FILE")]
    automerge: PathBuf,
    /// Overwrite the file if it exists
    #[arg(long)]
    force: bool,
}

impl ExportCommand {
    pub(super) fn run(self, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
        files::check_can_write(&self.automerge, self.force.into())?;
        let context = session.context()?;
        let title = &context.review.title;
        let export = ReviewExport::new(context.workspace(), context.review.id, clock::now())
            .ok_or_else(|| Failure::failed(format!("“{title}” couldn't be exported"), ""))?;
        files::write_file(&self.automerge, &export.bytes, self.force.into())?;
        let file = self.automerge.display().to_string();
        out.line(format!("{file} holds “{title}”"))?;
        if export.is_partial {
            out.note(
                "It has no result, and lacks the answers that are secret or can't be read here.",
            )?;
        }
        out.note("The file says who answered what, and is not encrypted.")?;
        out.json(json::FileWritten { file, bytes: export.bytes.len() })
    }
}
