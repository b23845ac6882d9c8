//! The use case that saves the plan by itself.

use std::{path::PathBuf, sync::Arc};

use muster_base::{ids::EnvelopeId, time::Date};
use muster_core::{
    text::i18n::tr,
    use_case::{CaseContext, CaseError, FollowUp, Outcome, UseCase},
};
use muster_model::snapshot::{Review, Workspace};
use muster_scoring::framework::Framework;
use muster_sync::node::NodeHandle;
use muster_system::output_files::{self, Overwrite};
use serde::Serialize;

use super::{FinishedPlan, PlanFormat, make_plan_file};
use crate::ReportSource;

/// Saves the plan that a review belongs to.
#[derive(Debug)]
pub struct SavePlan {
    pub workspace: Arc<Workspace>,
    pub review: Arc<Review>,
    pub framework: Arc<Framework>,
    pub format: PlanFormat,
    pub today: Date,
    pub file: PathBuf,
    pub overwrite: Overwrite,
}

/// A plan that was saved.
#[derive(Debug, Serialize)]
pub struct PlanSaved {
    file: String,
    /// Number of actions in the file.
    actions: usize,
}

impl SavePlan {
    /// Returns the input of the file.
    pub fn source(&self) -> ReportSource<'_> {
        ReportSource {
            workspace: &self.workspace,
            review: &self.review,
            framework: &self.framework,
        }
    }
}

impl UseCase for SavePlan {
    type Done = FinishedPlan;
    type Facts = PlanSaved;
    const IS_CHANGE: bool = false;

    async fn run(&self, node: &NodeHandle) -> Result<FinishedPlan, CaseError> {
        let book = node.request_book(self.workspace.id).await?;
        let plan = make_plan_file(self.source(), Some(&book), self.format, self.today)?;
        output_files::save_file(&self.file, &plan.bytes, self.overwrite)
            .map_err(|err| CaseError::not_written(&self.file, &err))?;
        Ok(plan)
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        plan: FinishedPlan,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<PlanSaved>, CaseError> {
        let file = self.file.display().to_string();
        let headline = tr!("plan-saved-as", path = &file);
        let details = vec![tr!("plan-read-again", n = plan.actions)];
        let outcome = Outcome::new(PlanSaved { file, actions: plan.actions }, headline);
        Ok(Outcome { details, follow_up: Some(FollowUp::Open(self.file.clone())), ..outcome })
    }
}
