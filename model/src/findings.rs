//! The work of a facilitator: checks, findings and the summary, and carrying them into the next review. The resulting
//! list is in [`snapshot::findings`](crate::snapshot::findings).

mod carry_over;
mod check;
pub(crate) mod judge;

pub use self::{
    check::{RecordCheck, WithdrawCheck},
    judge::{
        ChangeFindings, FindingChange, HideJudgement, MAX_JUDGEMENT_TEXT, PickQuotation,
        WriteJudgement,
    },
};
