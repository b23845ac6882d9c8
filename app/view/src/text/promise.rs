//! The promise about readers, which every way of answering gives before the first question.

use muster_model::{
    control::op::Secrecy,
    ids::MemberId,
    workspace::{Review, ReviewState, Workspace},
};

use super::{i18n::tr, labels};

/// Tells a respondent who can read their answers and when, and what reports say about them.
pub fn describe(secrecy: Secrecy) -> String {
    let readers = match secrecy {
        Secrecy::Open => tr!("ask-promise-open").to_owned(),
        Secrecy::Blind => format!("{} {}", tr!("ask-promise-blind"), tr!("ask-promise-then")),
        Secrecy::Strict => format!("{} {}", tr!("ask-promise-strict"), tr!("ask-promise-then")),
    };
    format!("{readers} {}", tr!("ask-promise-reports"))
}

/// Returns the promise to the user, or the one that they read out to `guest`. There is none in a closed review, or for
/// a user who works alone and so chooses all readers.
pub fn for_user(workspace: &Workspace, review: &Review, guest: Option<MemberId>) -> Option<String> {
    if workspace.is_alone() {
        return None;
    }
    let promise = match review.state {
        ReviewState::Open => describe(review.secrecy),
        ReviewState::Revealed => describe(Secrecy::Open),
        ReviewState::Closed => return None,
    };
    let Some(guest) = guest else { return Some(promise) };
    Some(tr!("ask-promise-tell", name = labels::member_name(workspace, guest), promise = promise))
}
