//! Sentences about the step from working alone to asking other people.

use std::collections::BTreeSet;

use muster_model::{
    intent::Changeset,
    snapshot::{Review, ReviewKind, Workspace},
};

use super::assignment::count_selected;
use crate::text::{i18n::tr, labels};

/// Describes the changes of a review that `changeset` implies, as sentences without a full stop.
pub fn describe_implied(workspace: &Workspace, changeset: &Changeset) -> Vec<String> {
    let mut sentences = Vec::new();
    if let Some(review) = changeset.implied_continuation().and_then(|it| workspace.reviews.get(&it))
    {
        sentences.extend(describe_growth(workspace, review));
    }
    if let Some(day) = changeset.implied_due_date() {
        sentences.push(tr!("collect-team-due", day = labels::format_day(day)));
    }
    sentences
}

/// Says that new people make `review` ask all questions, if it is an estimate. The sentence has no
/// full stop.
pub fn describe_growth(workspace: &Workspace, review: &Review) -> Option<String> {
    if workspace.kind_of(review) != ReviewKind::Estimate {
        return None;
    }
    Some(tr!("collect-team-all", n = count_all(workspace, review)?))
}

/// Says why a team's `review` can't be signed, if it asks only the short form.
pub fn describe_short_form(workspace: &Workspace, review: &Review) -> Option<String> {
    if !workspace.is_team_estimate(review) {
        return None;
    }
    describe_estimate(workspace, review)
}

/// Says that the estimate `review` has to be continued before it can be signed.
pub fn describe_estimate(workspace: &Workspace, review: &Review) -> Option<String> {
    Some(tr!("collect-team-short", title = &review.title, n = count_all(workspace, review)?))
}

fn count_all(workspace: &Workspace, review: &Review) -> Option<usize> {
    let framework = workspace.framework_of(review)?;
    Some(count_selected(framework, Some(&review.settings), &BTreeSet::new()))
}
