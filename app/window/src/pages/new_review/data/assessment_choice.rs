//! Existing assessments to choose from for the new review.

use muster_model::{framework::Framework, ids::AssessmentId, workspace::Workspace};
use muster_view::text::i18n::tr;

use super::{NewReviewForm, migration};

/// An existing assessment, as a choice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AssessmentChoice {
    pub id: AssessmentId,
    /// Its title.
    pub title: String,
    /// Scope, with the number of reviews or the framework used so far.
    pub facts: String,
}

/// Returns the assessments with the chosen framework.
pub(super) fn existing_assessments(
    workspace: &Workspace,
    form: &NewReviewForm,
) -> Vec<AssessmentChoice> {
    let assessments =
        workspace.assessments.values().filter(|it| Some(it.framework) == form.framework);
    let choices = assessments.map(|it| {
        let count = workspace.reviews.values().filter(|review| review.assessment == it.id).count();
        let reviews = tr!("new-review-n-reviews", n = count);
        let facts =
            if it.scope.is_empty() { reviews } else { format!("{} · {reviews}", it.scope) };
        AssessmentChoice { id: it.id, title: it.title.clone(), facts }
    });
    choices.collect()
}

/// Returns the assessments that can be migrated to `framework`.
pub(super) fn migratable_assessments(
    workspace: &Workspace,
    framework: Option<&Framework>,
) -> Vec<AssessmentChoice> {
    let choices = migration::migration_candidates(workspace, framework).map(|it| {
        let current = workspace.frameworks.get(&it.framework);
        let title = |it: &Framework| it.localized(&it.pack().title).to_owned();
        let facts = match current.map(|it| title(it)) {
            Some(current_title) if framework.is_some_and(|it| title(it) != current_title) => {
                tr!("new-review-by-edition", title = current_title)
            }
            Some(_) | None => {
                let version = current.map_or("", |it| it.pack().version.as_str());
                tr!("new-review-by-version", version = version)
            }
        };
        let facts = match it.scope.as_str() {
            "" => facts,
            scope => format!("{scope} · {facts}"),
        };
        AssessmentChoice { id: it.id, title: it.title.clone(), facts }
    });
    choices.collect()
}
