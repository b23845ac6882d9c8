//! The use case that exports an assessment and then destroys its content on every device.

use std::{
    fmt,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_model::{
    ids::{AssessmentId, EnvelopeId},
    intent::DestroyAssessment,
    workspace::Workspace,
};
use muster_sync::node::{NodeHandle, state::SyncedWorkspace};
use muster_view::{
    text::{folder, i18n::tr, unfinished},
    use_case::{CaseContext, CaseError, Doubt, FollowUp, Outcome, Preview, UseCase},
};
use schemars::JsonSchema;
use serde::Serialize;

use crate::final_export::{FinalExport, secret_reviews_warning};

/// Destroys an assessment. If the export fails, nothing is destroyed.
pub struct Destroy {
    pub workspace: Arc<Workspace>,
    pub assessment: AssessmentId,
    /// Folder for the export; `None` skips it.
    pub export: Option<PathBuf>,
    /// Receives the path of each file that was exported.
    pub on_written: Box<dyn Fn(&Path) + Send + Sync>,
}

impl fmt::Debug for Destroy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Destroy").field("export", &self.export).finish_non_exhaustive()
    }
}

/// An assessment whose content was destroyed.
#[derive(Debug, Serialize, JsonSchema)]
pub struct AssessmentDestroyed {
    assessment: AssessmentId,
    title: String,
    /// Number of its reviews.
    reviews: usize,
    /// Number of files that were exported first.
    files: usize,
}

impl UseCase for Destroy {
    /// Number of exported files.
    type Done = usize;
    type Facts = AssessmentDestroyed;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let plan = context.plan(&DestroyAssessment { assessment: self.assessment })?;
        let limits = folder::describe_destruction_limits(&context.synced()?.sync);
        let mut doubts = Vec::from_iter(limits.map(|it| Doubt::note(it, "")));
        if self.export.is_some() {
            let secret = secret_reviews_warning(context.seen()?, self.assessment);
            doubts.extend(secret.map(|it| Doubt::note(it, "")));
        }
        Ok(Preview { plan, doubts })
    }

    async fn run(&self, node: &NodeHandle) -> Result<usize, CaseError> {
        let Some(folder) = &self.export else { return Ok(0) };
        let export =
            FinalExport { node, workspace: &self.workspace, assessment: self.assessment, folder };
        export.write(&mut |path| (self.on_written)(path)).await.map_err(|err| err.advice().into())
    }

    fn without_work(&self) -> Option<usize> {
        self.export.is_none().then_some(0)
    }

    /// The outcome has warnings only if content is left on this device or in one of its folders.
    fn outcome(
        &self,
        context: CaseContext<'_>,
        done: usize,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<AssessmentDestroyed>, CaseError> {
        let (before, assessment) = (&self.workspace, self.assessment);
        let title =
            before.assessments.get(&assessment).map(|it| it.title.clone()).unwrap_or_default();
        let reviews = before.reviews.values().filter(|it| it.assessment == assessment).count();
        let mut warnings = unfinished::left_on_device(context.node_state, before.id);
        let headline = if warnings.is_empty() {
            tr!("destroyed-done", title = &title)
        } else {
            tr!("destroyed-partly", title = &title)
        };
        warnings.extend(unfinished::left_in_folders(&context.synced()?.sync));
        let exported = self
            .export
            .iter()
            .map(|it| tr!("destroyed-written", folder = it.display().to_string()));
        let mut details: Vec<String> = exported.collect();
        if let Some(progress) = describe_progress(context.synced()?) {
            details.extend([progress, tr!("destroyed-others").to_owned()]);
        }
        let facts = AssessmentDestroyed { assessment, title, reviews, files: done };
        Ok(Outcome {
            facts,
            headline,
            details,
            warnings,
            follow_up: self.export.clone().map(FollowUp::Open),
        })
    }
}

/// Says how many other devices have received the destructions; `None` without destructions or other devices.
pub fn describe_progress(synced: &SyncedWorkspace) -> Option<String> {
    let peers = &synced.sync.peers;
    if synced.workspace.destroyed.is_empty() || peers.is_empty() {
        return None;
    }
    let reached = peers.values().filter(|it| it.has_everything).count();
    Some(tr!("destroyed-reached", reached = reached, n = peers.len()))
}
