//! Changing the framework of a review that was opened with the wrong one.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::ids::ReviewId;
use muster_scoring::framework::Framework;

use super::{OpenReview, RemoveReview, ReviewedAssessment};
use crate::{
    control::Assessment,
    intent::{Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    series::{CreateAssessment, Migrate},
    snapshot::Workspace,
};

/// Removes a review, and opens one with the same title, scope, people, secrecy and dates for
/// another framework. The answers stay with the removed review.
///
/// # Errors
///
/// - the refusals of [`Permission::ChangeFramework`] and of [`OpenReview`]
/// - [`Refusal::SameFramework`] if nothing would change
#[derive(Debug, Clone)]
pub struct ChangeFramework {
    /// A review that is neither signed nor closed.
    pub review: ReviewId,
    pub to: Arc<Framework>,
    /// Title of the assessment, if the framework needs a new one.
    pub title: String,
}

impl ChangeFramework {
    /// Returns the assessment that takes the place of `from`. Another version of its framework
    /// continues its series. An existing assessment is used only if it has no reviews left, because
    /// these might be about something else.
    fn assessment(&self, workspace: &Workspace, from: &Assessment) -> ReviewedAssessment {
        let migrate = Migrate { from: from.id, to: Arc::clone(&self.to) };
        let abandoned = workspace.assessments.values().find(|it| {
            it.framework == self.to.hash()
                && it.scope == from.scope
                && workspace.is_abandoned(it.id)
        });
        if migrate.successor(workspace).is_ok() {
            ReviewedAssessment::Migrated(migrate)
        } else if let Some(it) = abandoned {
            ReviewedAssessment::Existing(it.id)
        } else {
            let title = self.title.clone();
            let scope = from.scope.clone();
            let create = CreateAssessment { framework: migrate.to, title, scope };
            ReviewedAssessment::New(create, BTreeSet::new())
        }
    }
}

impl Intent for ChangeFramework {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::ChangeFramework(self.review))?;
        let review = workspace.review(self.review)?;
        let from = workspace.assessments.get(&review.assessment).ok_or(Refusal::NoAssessment)?;
        if from.framework == self.to.hash() {
            return Err(Refusal::SameFramework);
        }
        let assessment = self.assessment(workspace, from);
        let assignments = if let ReviewedAssessment::Migrated(_) = assessment {
            workspace.next_assignments(review, &self.to)
        } else {
            let people = review.assignments.keys();
            people
                .filter(|it| workspace.may_be_assigned(**it).is_ok())
                .flat_map(|member| self.to.dimensions().iter().map(|it| (*member, it.id.clone())))
                .collect()
        };
        let open = OpenReview {
            assessment,
            title: review.title.clone(),
            secrecy: review.secrecy,
            due: review.due,
            date: review.date.map(|it| it.day),
            assignments,
        };
        // The title is free once the review is removed.
        let mut remaining = workspace.clone();
        remaining.reviews.remove(&review.id);
        let opening = open.prepare(&IntentContext { workspace: &remaining, ..*context })?;
        Ok(RemoveReview { review: review.id }.prepare(context)?.then(opening))
    }
}
