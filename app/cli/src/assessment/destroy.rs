//! `muster assessment destroy`: exports an assessment, then deletes its answers on every device.

use std::path::PathBuf;

use clap::ArgGroup;
use muster_model::intent::DestroyAssessment;
use muster_report::final_export::{FinalExport, FinalExportError, secret_reviews_warning};
use muster_sync::node::unfinished::StepKind;
use muster_view::text::{folder, labels};
use serde_json::json;

use super::AssessmentArgument;
use crate::{
    failure::Failure,
    find, notes,
    out::CliOutput,
    session::{self, CliSession},
};

/// Destroy the answers, decisions and plan of a finished assessment, on every device
///
/// Only an owner can do this, once each review of the assessment is finished. First the readable record of each review, a
/// signed JSON report, and all evidence files on this device are written to a folder. Then every device that receives
/// the order wipes answers, agreed answers, comments, targets, actions and evidence from its disk. The history keeps
/// who did what and when, and who signed which result.
///
/// This can't be undone. Muster cleans the folders that it uses, but not the bin and version history of their provider.
/// Other copies, such as bundles and exported files, are not destroyed.
#[derive(Debug, clap::Args)]
#[command(group(ArgGroup::new("before").args(["export", "without_export"]).required(true)))]
pub(crate) struct DestroyCommand {
    #[command(flatten)]
    assessment: AssessmentArgument,
    /// Folder to which records and evidence are written first; it is created if necessary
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
        let plan = session::plan(workspace, &DestroyAssessment { assessment: assessment.id })?;
        if let (Some(warning), Some(_)) =
            (secret_reviews_warning(workspace, assessment.id), &self.export)
        {
            out.note(warning)?;
        }
        if let Some(limits) = folder::describe_destruction_limits(&synced.sync) {
            out.note(limits)?;
        }
        session::confirm_cautions(workspace, plan.cautions(), self.yes.into())?;
        let written = match &self.export {
            Some(folder) => {
                let mut paths: Vec<PathBuf> = Vec::new();
                let (node, assessment) = (session.node(), assessment.id);
                let final_export = FinalExport { node, workspace, assessment, folder };
                let written = final_export.write(&mut |path| paths.push(path.to_owned())).await;
                for path in paths {
                    out.line(format!("Written: {}", path.display()))?;
                }
                written.map_err(|err| export_failure(&err))?
            }
            None => 0,
        };
        session.commit_confirmed(workspace.id, plan).await?;
        session
            .require_finished(workspace.id, &[StepKind::WipeLog, StepKind::DeleteDestroyedFiles])?;
        let reviews = workspace.reviews.values().filter(|it| it.assessment == assessment.id);
        let synced = session.synced_workspace()?;
        out.line(format!(
            "What was in “{}” is destroyed here. Every other device does the same when it next syncs",
            assessment.title
        ))?;
        if let Some(progress) = notes::destruction_progress(&synced) {
            let carrier = match folder::shared_folder(&synced.sync) {
                Some(_) => "The shared folder",
                None => "`muster sync`",
            };
            out.line(format!("{progress}. {carrier} passes it on."))?;
        }
        out.json(json!({
            "assessment": assessment.id, "title": assessment.title, "reviews": reviews.count(), "files": written,
        }))
    }
}

/// Returns the error for an incomplete export. Nothing was deleted.
fn export_failure(err: &FinalExportError) -> Failure {
    let remedy = match err {
        FinalExportError::Folder { .. } => {
            "Name a folder that can be written; nothing was destroyed"
        }
        FinalExportError::Write { .. } => {
            "Name an empty folder that can be written; nothing was destroyed"
        }
        FinalExportError::NoFramework => "Sync first; nothing was destroyed",
        FinalExportError::Missing { .. } => {
            "Nothing was destroyed. Sync with a device that has it, then begin again with another folder; or say \
             --without-export"
        }
        FinalExportError::Report(_) => return Failure::Failed(err.advice()),
    };
    Failure::failed(labels::capitalize(&err.to_string()), remedy)
}
