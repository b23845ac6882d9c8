//! The control history: signed operations on members, roles, reviews and keys ([`op`]), the state
//! that follows from them ([`fold`]), and their description for people ([`history_event`]).

pub mod fold;
mod free_text;
pub mod history_event;
mod member;
pub mod op;
mod review;

pub use self::{
    fold::{Claimant, ControlState, JoinClaim, fold_history},
    free_text::{ERASED_NAME, FreeTextScope, FreeTextStream},
    member::{InvitationEnd, Invite, JoinRequest, Member, WaitReason},
    review::{
        Amendment, AmendmentKind, Assessment, Correction, FixedNames, MAX_NOTE, ReviewAlarm,
        ReviewState, Visibility,
    },
};
