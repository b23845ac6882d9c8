//! `muster assessment destroy`: exports an assessment, then deletes its answers on every device.

use std::{path::PathBuf, sync::Arc};

use clap::ArgGroup;
use muster_report::destroy::Destroy;
use muster_view::text::folder;

use super::AssessmentArgument;
use crate::{
    UserConsent,
    failure::Failure,
    find,
    out::{CliOutput, OutputFormat},
    session::CliSession,
};

/// Destroy the answers, decisions and plan of a finished assessment, on every device
///
/// Only an owner can do this, once each review of the assessment is finished. First the readable record of each review, a
/// signed JSON report, and all evidence files on this device are written to a folder. Then this device wipes answers,
/// agreed answers, comments, targets, actions and evidence from its disk. Other devices hide them, and erase them after 14
/// days unless an owner cancels there (`muster erasure`). The history keeps who did what and when, and who signed which result.
///
/// You can't undo this here. Muster cleans the folders that it uses, but not the bin and version history of their provider.
/// Other copies, such as bundles and exported files, are not destroyed.
#[derive(Debug, clap::Args)]
#[command(group(ArgGroup::new("before").args(["export", "without_export"]).required(true)))]
pub(crate) struct DestroyCommand {
    #[command(flatten)]
    assessment: AssessmentArgument,
    /// Folder to which records and evidence are written first, without interview notes; it is created if necessary
    #[arg(long, value_name = "FOLDER")]
    export: Option<PathBuf>,
    /// Destroy without writing anything
    #[arg(long)]
    without_export: bool,
    /// Confirm the destruction
    #[arg(long)]
    yes: bool,
}

impl DestroyCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let synced = session.synced_workspace()?;
        let workspace = &synced.workspace;
        let assessment = find::assessment(workspace, self.assessment.name())?;
        if let Some(wanted) = self.assessment.name() {
            find::check_full_name("assessment", wanted, &assessment.title, &assessment.id.short())?;
        }
        let case = Destroy {
            workspace: Arc::clone(workspace),
            assessment: assessment.id,
            export: self.export,
            on_written: Box::new(|path| {
                // The export goes on if the terminal is gone.
                drop(
                    CliOutput::standard(OutputFormat::Text)
                        .note(format!("Written: {}", path.display())),
                );
            }),
        };
        let outcome = session.run(&case, UserConsent::from(self.yes)).await?;
        if !outcome.warnings.is_empty() {
            // The session prints its own unfinished steps when it ends.
            if synced.sync.folders.iter().any(|it| it.problem.is_some()) {
                out.describe(&outcome)?;
            }
            return Err(Failure::Unfinished);
        }
        out.describe(&outcome)?;
        if !synced.sync.peers.is_empty() && folder::shared_folder(&synced.sync).is_none() {
            out.note("`muster sync` passes the order on.")?;
        }
        out.json(outcome)
    }
}
