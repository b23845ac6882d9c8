//! Assessments to choose from for the new review.

use muster_core::text::i18n::tr;
use muster_model::{control::Assessment, snapshot::Workspace};
use muster_scoring::framework::Framework;

use super::{ReviewSubject, migration};

/// An assessment, as a choice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AssessmentChoice {
    pub subject: ReviewSubject,
    pub title: String,
    /// Scope, with the number of reviews or the framework used so far.
    pub facts: String,
}

impl AssessmentChoice {
    /// Returns the assessments with `framework`, those that can be migrated to it, and a new one.
    pub(super) fn all(workspace: &Workspace, framework: &Framework) -> Vec<Self> {
        let mut choices = Vec::new();
        for it in workspace.assessments.values().filter(|it| it.framework == framework.hash()) {
            let n = workspace.reviews.values().filter(|review| review.assessment == it.id).count();
            choices.push(Self::new(
                ReviewSubject::Existing(it.id),
                it,
                tr!("new-review-n-reviews", n = n),
            ));
        }
        for it in migration::migration_candidates(workspace, framework) {
            let Some(current) = workspace.frameworks.get(&it.framework) else { continue };
            let title = current.localized(&current.pack().title);
            let facts = if title == framework.localized(&framework.pack().title) {
                tr!("new-review-by-version", version = &current.pack().version)
            } else {
                tr!("new-review-by-edition", title = title)
            };
            choices.push(Self::new(ReviewSubject::Migrated(it.id), it, facts));
        }
        choices.push(Self {
            subject: ReviewSubject::New,
            title: tr!("new-review-new").to_owned(),
            facts: tr!("new-review-new-about").to_owned(),
        });
        choices
    }

    fn new(subject: ReviewSubject, assessment: &Assessment, facts: String) -> Self {
        let scope = &assessment.scope;
        let facts = if scope.is_empty() { facts } else { format!("{scope} · {facts}") };
        Self { subject, title: assessment.title.clone(), facts }
    }
}
