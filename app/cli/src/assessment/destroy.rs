//! `muster assessment destroy`: exports an assessment, then deletes its answers on every device.

use std::path::PathBuf;

use clap::ArgGroup;
use muster_model::{
    edit::Edit,
    ids::AssessmentId,
    workspace::{Review, ReviewState, Workspace},
};
use muster_report::final_export::{FinalExport, FinalExportError, secret_reviews_warning};
use muster_view::text::labels;
use serde_json::json;

use super::{
    super::{
        clock_check::check_clock, failure::Failure, find, out::CliOutput, session::CliSession,
    },
    AssessmentArgument,
};
use crate::notes;

/// Destroy the answers, decisions and plan of a finished assessment, on every device
///
/// Only an owner can do this, once each review of the assessment is closed. First a readable report of each review, a
/// signed JSON report, and all evidence files on this device are written to a folder. Then every device that receives
/// the order wipes answers, agreed answers, comments, targets, actions and evidence from its disk. The history keeps
/// who did what and when, and who signed which result.
///
/// This can't be undone. Copies elsewhere, such as backups and exported files, are not destroyed.
#[derive(Debug, clap::Args)]
#[command(group(ArgGroup::new("before").args(["export", "without_export"]).required(true)))]
pub(crate) struct DestroyCommand {
    #[command(flatten)]
    assessment: AssessmentArgument,
    /// Folder to which reports and evidence are written first; it is created if necessary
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
        let reviews = closed_reviews(workspace, assessment.id)?;
        if let (Some(warning), Some(_)) =
            (secret_reviews_warning(workspace, assessment.id), &self.export)
        {
            out.note(warning)?;
        }
        let n = labels::count(reviews.len(), "review", "reviews");
        let confirmation = if self.yes {
            Ok(())
        } else {
            Err(Failure::decision(
                format!("“{}” with {n} would be destroyed on every device", assessment.title),
                "Use --yes to do it. It can't be undone",
            ))
        };
        let edit = Edit::Destroy(assessment.id);
        check_clock(workspace, &edit, self.yes.into(), confirmation, out)?;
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
        session.edit(workspace.id, edit).await?;
        let synced = session.synced_workspace()?;
        out.line(format!(
            "What was in “{}” is destroyed here. Every other device does the same when it next syncs",
            assessment.title
        ))?;
        if let Some(progress) = notes::destruction_progress(&synced) {
            out.line(format!("{progress}. `muster sync` passes it on."))?;
        }
        out.json(json!({
            "assessment": assessment.id, "title": assessment.title, "reviews": reviews.len(), "files": written,
        }))
    }
}

/// Returns the reviews of `assessment`. Fails if one of them isn't closed.
fn closed_reviews(
    workspace: &Workspace,
    assessment: AssessmentId,
) -> Result<Vec<&Review>, Failure> {
    let all = workspace.reviews.values().map(AsRef::as_ref);
    let mut reviews: Vec<&Review> = all.filter(|it| it.assessment == assessment).collect();
    reviews.sort_by_key(|it| it.ordinal);
    if let Some(open) = reviews.iter().find(|it| it.state != ReviewState::Closed) {
        return Err(Failure::failed(
            format!("“{}” is not closed", open.title),
            "Only an assessment that is over can be destroyed: close its reviews with `muster review close` first",
        ));
    }
    Ok(reviews)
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
