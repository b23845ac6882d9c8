//! The pages that the user is offered, by their role and the stage of the review.

pub mod content;
pub mod guide;
pub mod help;
pub mod screen;

use muster_model::{
    control::op::Secrecy,
    rights::Permission,
    snapshot::{Phase, Review, Workspace, progress::Progress},
};

use self::screen::Screen;

/// The user's part in a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UserPart {
    /// No other person is involved.
    Alone,
    /// An owner or facilitator.
    Leads,
    /// A respondent or observer, or a person who waits to be admitted.
    TakesPart,
}

impl UserPart {
    /// Returns the part that the user has in `workspace`.
    pub fn of(workspace: &Workspace) -> Self {
        if !workspace.is_facilitating() {
            Self::TakesPart
        } else if workspace.is_alone() {
            Self::Alone
        } else {
            Self::Leads
        }
    }
}

/// Returns the pages of the sidebar, in order.
pub fn offered_pages(workspace: &Workspace, review: Option<&Review>) -> &'static [Screen] {
    let Some(review) = review else {
        let leads = UserPart::of(workspace) != UserPart::TakesPart;
        return if leads { &[Screen::NewReview] } else { &[Screen::Answer] };
    };
    let is_hidden = review.phase() == Phase::Collecting && review.secrecy != Secrecy::Open;
    match UserPart::of(workspace) {
        UserPart::Leads => {
            &[Screen::Collect, Screen::Discuss, Screen::Result, Screen::Plan, Screen::Answer]
        }
        UserPart::TakesPart if is_hidden || workspace.is_provisional => &[Screen::Answer],
        UserPart::TakesPart if matches!(review.phase(), Phase::Deciding | Phase::Correcting) => {
            &[Screen::Answer, Screen::Discuss, Screen::Result, Screen::Plan]
        }
        UserPart::Alone if review.disagreements.iter().any(|it| it.is_exclusion) => {
            &[Screen::Answer, Screen::Discuss, Screen::Result, Screen::Plan]
        }
        UserPart::Alone | UserPart::TakesPart => &[Screen::Answer, Screen::Result, Screen::Plan],
    }
}

/// Returns whether the user takes part in `review` and has yet to send their answers. Those can
/// count until it is finished.
pub fn is_awaited(workspace: &Workspace, review: &Review) -> bool {
    UserPart::of(workspace) == UserPart::TakesPart
        && review.phase() != Phase::Finished
        && workspace.may(Permission::Answer(review.id, None)).is_ok()
        && workspace.me.is_some_and(|me| workspace.awaited_members(review).contains(&me))
}

/// Returns the page on which the user can give a question of `review` its rating; `None` if there
/// is none.
pub fn rating_page(workspace: &Workspace, review: &Review) -> Option<Screen> {
    let is_collecting = review.phase() == Phase::Collecting || workspace.is_alone();
    if is_collecting && workspace.may(Permission::Answer(review.id, None)).is_ok() {
        return Some(Screen::Answer);
    }
    workspace.may(Permission::Agree(review.id)).is_ok().then_some(Screen::Discuss)
}

/// Returns the user's progress with the questions that are assigned to them.
pub fn own_progress(workspace: &Workspace, review: &Review) -> Progress {
    let (Some(framework), Some(me)) = (workspace.framework_of(review), workspace.me) else {
        return Progress::default();
    };
    let answers = review.lanes.get(&me).map(|it| &it.answers);
    Progress::count(framework, &review.questions_of(framework, me), |question| {
        answers.and_then(|it| it.get(question)).is_some_and(|it| it.now.answer.is_some())
    })
}
