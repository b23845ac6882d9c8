//! `muster folder list`.

use muster_core::{setup::folder, text::advice};
use serde_json::json;

use crate::{
    output::{
        CliOutput,
        failure::Failure,
        folder::{describe_status, print_notice},
    },
    session::CliSession,
};

/// List the folders with their state, and the files in them that were skipped
#[derive(Debug, clap::Args)]
pub(crate) struct Args;

pub(super) async fn run(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    session.node().exchange_folders(session.synced_workspace()?.workspace.id).await?;
    let synced = session.synced_workspace()?;
    if synced.sync.folders.is_empty() {
        out.line("This organisation uses no folder. `muster folder add PATH` adds one.")?;
    }
    for status in &synced.sync.folders {
        out.line(describe_status(&synced, status))?;
        print_notice(&synced.workspace, status, out)?;
        if let Some(problem) = &status.problem {
            out.line(format!("  {}", advice::folder::on_problem(&status.path, problem).remedy))?;
        }
        for file in folder::skipped_files(&synced.workspace, status) {
            out.line(format!("  {}", folder::describe_skipped(file)))?;
        }
    }
    session.mark_folders_reported();
    out.json(json!({ "folders": synced.sync.folders }))
}
