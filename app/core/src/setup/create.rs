//! Creating an organisation, if wanted with its first review.

use std::sync::Arc;

use muster_base::ids::{EnvelopeId, WorkspaceId};
use muster_model::{
    content::edit::Edit,
    control::op::Secrecy,
    intent::{Intent as _, IntentContext},
    review::OpenReview,
    rights::{
        checked_name,
        refusal::{NamedItem, Refusal},
    },
    series::CreateAssessment,
    snapshot::Workspace,
};
use muster_scoring::framework::Framework;
use muster_sync::node::{NodeHandle, clock, command::FirstEdits};
use muster_system::local_time;

use super::defaults::{self, QuestionSet};
use crate::{
    text::i18n::{self, Locale},
    use_case::{CaseContext, CaseError, Outcome, Preview, UseCase},
};

/// Creates a workspace that keeps its recovery code, with its first review or not at all.
#[derive(Debug)]
pub struct CreateWorkspace {
    pub name: String,
    /// The founder's name.
    pub me: String,
    /// The name of this device.
    pub device: String,
    pub first_review: Option<FirstReview>,
}

/// The choices for a first review that differ from the defaults.
#[derive(Debug, Clone)]
pub struct FirstReview {
    pub framework: Arc<Framework>,
    pub questions: QuestionSet,
    pub title: Option<String>,
    pub secrecy: Secrecy,
    /// Whether the answers get the usual due date.
    pub has_due_date: bool,
    /// The language of its default names.
    pub locale: Locale,
}

impl FirstReview {
    /// Returns the review of a user who answers the short form alone and at once.
    pub fn estimate() -> Option<Self> {
        Some(Self {
            framework: defaults::framework()?,
            questions: QuestionSet::Short,
            title: None,
            secrecy: OpenReview::FIRST_SECRECY,
            has_due_date: false,
            locale: i18n::current_locale(),
        })
    }

    fn to_edits(&self, workspace: &Workspace) -> Result<Vec<Edit>, Refusal> {
        let context = IntentContext { workspace, now: clock::now(), today: local_time::today() };
        let mut open = i18n::with_locale(self.locale, || {
            let assessment =
                defaults::new_assessment(workspace, Arc::clone(&self.framework), self.questions);
            defaults::review(workspace, assessment, context.today)
        });
        open.title = self.title.clone().unwrap_or(open.title);
        open.secrecy = self.secrecy;
        if !self.has_due_date {
            open.due = None;
        }
        Ok(open.prepare(&context)?.into_edits())
    }
}

impl UseCase for CreateWorkspace {
    type Done = WorkspaceId;
    type Facts = WorkspaceId;

    const NEEDS_WORKSPACE: bool = false;

    fn preview(&self, _context: CaseContext<'_>) -> Result<Preview, CaseError> {
        if let Some(first) = &self.first_review {
            CreateAssessment::check_framework(&first.framework)?;
            first.title.as_deref().map(|it| checked_name(it, NamedItem::Review)).transpose()?;
        }
        Ok(Preview::default())
    }

    async fn run(&self, node: &NodeHandle) -> Result<WorkspaceId, CaseError> {
        let Self { name, me, device, first_review } = self;
        let review = first_review.clone();
        let first: FirstEdits =
            Box::new(|workspace| review.map_or(Ok(Vec::new()), |it| it.to_edits(workspace)));
        Ok(node
            .create_workspace_keeping_code(name.clone(), me.clone(), device.clone(), first)
            .await?)
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        id: WorkspaceId,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<WorkspaceId>, CaseError> {
        Ok(Outcome::silent(id))
    }
}
