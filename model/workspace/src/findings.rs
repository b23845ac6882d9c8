//! The work of a facilitator: checks, findings, and the texts of a report. The resulting list is in
//! [`snapshot::findings`](crate::snapshot::findings).

mod change;
mod check;
pub(crate) mod judge;

pub(crate) use self::change::prepare_follow_up;
pub use self::{
    change::{ChangeFinding, DeleteFinding},
    check::{CheckRelation, RecordCheck, WithdrawCheck},
    judge::{HideJudgement, MAX_JUDGEMENT_TEXT, PickQuotation, WriteJudgement},
};
