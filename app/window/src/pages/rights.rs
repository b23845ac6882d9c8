//! Reasons why the user's role doesn't allow something. Pages show them beside the disabled control.

use muster_model::{refusal::Refusal, rights::Permission, workspace::Workspace};
use muster_view::text::{i18n::tr, refusal};

/// Returns the text of a page without a review, and the button that opens one, if the user may.
pub fn no_review(workspace: Option<&Workspace>, sentence: &str) -> (String, Option<&'static str>) {
    let why_not = match workspace.map(|it| it.may(Permission::OpenReview)) {
        None | Some(Ok(())) => return (sentence.to_owned(), Some(tr!("rights-review-open"))),
        Some(Err(Refusal::RoleTooLow(_))) => tr!("rights-review-opens").to_owned(),
        Some(Err(other)) => refusal::headline(&other),
    };
    (format!("{sentence} {why_not}."), None)
}
