//! The promise about readers, which every way of answering gives before the first question.

use muster_base::ids::MemberId;
use muster_model::{
    control::op::Secrecy,
    snapshot::{Phase, Review, Workspace},
};

use crate::text::{i18n::tr, labels};

/// Tells a respondent who can read their answers and when, and what reports say about them.
pub fn describe(secrecy: Secrecy) -> String {
    let readers = match secrecy {
        Secrecy::Open => tr!("ask-promise-open"),
        Secrecy::Blind => tr!("ask-promise-blind"),
    };
    format!("{readers} {}", tr!("ask-promise-reports"))
}

/// Returns the promise to a respondent whose answers stay on their device until they send them.
pub fn describe_with_drafts(secrecy: Secrecy) -> String {
    format!("{} {}", tr!("ask-promise-drafts"), describe(secrecy))
}

/// Returns the promise to the user, or the one that they read out to `guest`. There is none in a
/// closed review, or for a user who works alone and so chooses all readers.
pub fn for_user(workspace: &Workspace, review: &Review, guest: Option<MemberId>) -> Option<String> {
    if workspace.is_alone() {
        return None;
    }
    let secrecy = match review.phase() {
        Phase::Collecting => review.secrecy,
        Phase::Deciding | Phase::Correcting => Secrecy::Open,
        Phase::Finished => return None,
    };
    let Some(guest) = guest else {
        return Some(if workspace.keeps_drafts(review) {
            describe_with_drafts(secrecy)
        } else {
            describe(secrecy)
        });
    };
    let promise = describe_interview();
    Some(tr!("ask-promise-tell", name = labels::member_name(workspace, guest), promise = promise))
}

/// Returns the promise that an interviewer reads out.
pub fn describe_interview() -> String {
    format!("{} {}", tr!("ask-promise-interview"), tr!("ask-promise-reports"))
}

/// Explains why the user sees other people's levels in `review` without their words; `None` for a
/// reader of notes.
pub fn describe_unread_notes(workspace: &Workspace, review: &Review) -> Option<&'static str> {
    (!workspace.reads_notes() && !review.is_secret()).then(|| tr!("notes-unread"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_promise_has_two_sentences() {
        let written = [Secrecy::Open, Secrecy::Blind].map(describe);
        for promise in written.into_iter().chain([describe_interview()]) {
            assert_eq!(promise.matches('.').count(), 2, "{promise}");
        }
    }
}
