//! The questions that a person was asked, and their section in a form.

use std::collections::BTreeSet;

use muster_base::ids::{MemberId, NodeId};
use muster_model::snapshot::Review;
use muster_scoring::framework::Framework;
use muster_sync::format::request_book::{FormOutline, FormPart};

/// Returns the questions to which the imported answers of `member` are limited, unless the user
/// takes others too.
///
/// Returns `None` for a member without questions of their own. They answer everything, or were
/// added only so that the user can record their answers.
pub fn expected_questions(
    review: &Review,
    framework: &Framework,
    member: MemberId,
) -> Option<BTreeSet<NodeId>> {
    let asked = review.questions_of(framework, member);
    (!asked.is_empty()).then(|| asked.into_iter().map(|it| it.id.clone()).collect())
}

/// Returns the section of `form` that has exactly the questions of `member`.
pub fn find_section<'a>(
    form: &'a FormOutline,
    review: &Review,
    framework: &Framework,
    member: MemberId,
) -> Option<&'a FormPart> {
    let in_review: BTreeSet<&NodeId> =
        review.questions(framework).iter().map(|it| &it.id).collect();
    let own = if review.assignments.is_empty() {
        in_review.clone()
    } else {
        review.questions_of(framework, member).iter().map(|it| &it.id).collect()
    };
    form.parts.iter().find(|section| {
        // Questions may have been left out since the form was written.
        let questions: BTreeSet<_> =
            section.questions.iter().filter(|it| in_review.contains(it)).collect();
        !questions.is_empty() && questions == own
    })
}
