//! Work on the plan between two reviews. The stored form of an action is in
//! [`content::action`](crate::content::action).

mod change_actions;
mod follow_up;
mod tick;

pub use self::{
    change_actions::{ChangeActions, CommentOnAction},
    follow_up::{
        CompleteRoutine, RequestDecision, SetInterval, WithdrawCompletion, WriteParagraph,
        WriteSummary,
    },
    tick::{SetActionState, SetFindingState},
};
