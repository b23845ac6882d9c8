//! Suggested settings for the first review of a workspace.

use std::sync::Arc;

use muster_model::{
    framework::Framework,
    intent::OpenReview,
    time::Timestamp,
    workspace::{Member, Workspace},
};
use muster_view::text::{i18n::tr, labels};

use super::{NewReviewForm, NewReviewStep, title_hint};

/// Returns whether settings are suggested: nothing was assessed in the workspace yet.
fn is_first_review(workspace: &Workspace) -> bool {
    workspace.assessments.is_empty() && workspace.reviews.is_empty()
}

/// Describes the suggested settings with `framework`, if there are any.
pub(super) fn describe_suggestion(
    workspace: &Workspace,
    framework: &Framework,
    now: Timestamp,
) -> Option<String> {
    let parts = [
        framework.localized(&framework.pack().title),
        tr!("new-review-name-hint"),
        &title_hint(now),
        labels::secrecy(OpenReview::FIRST_SECRECY),
    ];
    is_first_review(workspace).then(|| parts.join(" · "))
}

impl NewReviewForm {
    /// Fills in the suggested settings and goes to the last step. Every member who can answer gets all questions. Texts
    /// that the user has entered stay.
    pub fn apply_suggestion(
        &mut self,
        workspace: &Workspace,
        framework: &Arc<Framework>,
        now: Timestamp,
    ) {
        self.choose_framework(framework, workspace);
        self.secrecy = None;
        if self.name.trim().is_empty() {
            tr!("new-review-name-hint").clone_into(&mut self.name);
        }
        if self.title.trim().is_empty() {
            self.title = title_hint(now);
        }
        let can_answer =
            |it: &&Member| workspace.may_be_assigned(it.id, OpenReview::FIRST_SECRECY).is_ok();
        for member in workspace.members.values().filter(can_answer) {
            let dimensions = framework.dimensions().iter();
            self.assigned.extend(dimensions.map(|it| (member.id, it.id.clone())));
        }
        self.step = NewReviewStep::Check;
        self.shows_problems = false;
    }
}
