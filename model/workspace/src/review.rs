//! The course of one review: opening it, answering, deciding, finishing, signing and correcting.

mod agree;
pub mod answer_patch;
mod change_framework;
mod conflicts;
mod correct;
mod end;
mod extend;
mod finish;
mod import;
mod import_answers;
mod invited;
mod keep_value;
mod leave_out;
mod merge;
mod notes;
mod open;
mod record_answers;
mod remove;
mod rename;
mod set_due;
mod sign_off;
pub mod size;
pub mod stake;
mod submit_answers;

pub use self::{
    agree::{Agree, CommentOnQuestion, WithdrawAgreement},
    change_framework::ChangeFramework,
    correct::{CorrectReview, DiscardCorrection},
    end::{AcceptLate, Reveal},
    extend::ExtendReview,
    finish::FinishReview,
    import::ImportReview,
    import_answers::{ImportReplies, ImportSheet, SheetDoubt, SheetOrigin},
    keep_value::KeepValue,
    leave_out::LeaveOut,
    merge::MergeReviews,
    notes::{WithdrawFreeText, WriteNote},
    open::{Assign, OpenReview, ReviewedAssessment},
    record_answers::{AddEvidence, ClearAnswers, GuestSource, RecordAnswers},
    remove::{RemoveReview, RestoreReview},
    rename::{Corrections, Rename},
    set_due::SetDue,
    sign_off::{AskToSign, SignOff},
    submit_answers::{SubmitAfterSaving, SubmitAnswers},
};
