//! Reasons why the user's role doesn't allow something. Pages show them beside the disabled control.

use muster_model::{control::op::Role, refusal::Refusal, rights::Permission, workspace::Workspace};
use muster_view::text::{i18n::tr, refusal};

/// Returns the reason if the user isn't a member of the workspace: not yet, or no longer.
pub fn why_outside(workspace: &Workspace) -> Option<&'static str> {
    match (workspace.my_role(), &workspace.device_exit) {
        (_, Some(_)) => Some(tr!("rights-out")),
        (None, None) => Some(tr!("rights-let-in")),
        (Some(_), None) => None,
    }
}

/// Returns `reason` if the user is neither facilitator nor owner, or the reason why they aren't a member.
pub fn why_not_facilitator(workspace: &Workspace, reason: &'static str) -> Option<&'static str> {
    why_outside(workspace).or_else(|| match workspace.my_role() {
        Some(Role::Facilitator | Role::Owner) => None,
        Some(Role::Observer | Role::Respondent) | None => Some(reason),
    })
}

/// Returns the text of a page without a review, and the button that opens one, if the user may.
pub fn no_review(workspace: Option<&Workspace>, sentence: &str) -> (String, Option<&'static str>) {
    let why_not = match workspace.map(|it| it.may(Permission::OpenReview)) {
        None | Some(Ok(())) => return (sentence.to_owned(), Some(tr!("rights-review-open"))),
        Some(Err(Refusal::RoleTooLow(_))) => tr!("rights-review-opens").to_owned(),
        Some(Err(other)) => refusal::headline(&other),
    };
    (format!("{sentence} {why_not}."), None)
}
