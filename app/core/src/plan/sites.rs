//! The sites of a workspace, and their names. A *site* is a series of reviews; most workspaces have
//! one.

use muster_base::ids::AssessmentId;
use muster_model::snapshot::{Phase, Review, Workspace};

use super::dates::join_parts;

/// Returns the last review of each site, in the order of their names.
pub fn last_reviews(workspace: &Workspace) -> Vec<&Review> {
    let sites = workspace.latest_assessments().into_iter();
    let mut reviews: Vec<_> = sites.filter_map(|it| workspace.last_review(it)).collect();
    reviews.sort_by_cached_key(|it| site_name(workspace, it.assessment));
    reviews
}

/// Returns the shortest name that tells a site from the others of its workspace; empty if there are
/// no others.
pub fn site_name(workspace: &Workspace, assessment: AssessmentId) -> String {
    let Some(own) = workspace.assessments.get(&assessment) else { return String::new() };
    let others: Vec<_> =
        workspace.assessments.values().filter(|it| !workspace.is_same_series(own, it)).collect();
    if others.is_empty() {
        String::new()
    } else if !own.scope.is_empty() && others.iter().all(|it| it.scope != own.scope) {
        own.scope.clone()
    } else {
        join_parts(&[&own.title, &own.scope])
    }
}

/// Returns the name of the workspace, followed by the [`site_name`].
pub(crate) fn full_site_name(workspace: &Workspace, assessment: AssessmentId) -> String {
    join_parts(&[&workspace.name, &site_name(workspace, assessment)])
}

/// Returns the review that the site of `last` is working on: an earlier one that is being
/// corrected, or else `last`.
pub fn review_in_hand<'a>(workspace: &'a Workspace, last: &'a Review) -> &'a Review {
    let series = workspace.review_series(last);
    series.into_iter().rfind(|it| it.phase() == Phase::Correcting).unwrap_or(last)
}
