//! Work on the plan between two reviews. The stored form of an action is in
//! [`content::action`](crate::content::action).

mod change_actions;
mod follow_up;
mod tick;

pub use self::{
    change_actions::{ChangeActions, CommentOnAction, ImportActions},
    follow_up::{
        CompleteRoutine, RecordUpdate, RequestDecision, SetInterval, WithdrawCompletion,
        WriteParagraph, WriteSummary,
    },
    tick::{PostponeCheck, SetActionState, SetFindingState},
};
