//! Members, guests and their devices: inviting and removing them, their roles, and the questions
//! that each one gets.

mod add_guest;
mod after_removal;
pub mod area;
mod change_device;
mod change_member;
mod erase;
mod hand_over;
mod invite;
mod invite_guest;
pub mod sharing;

pub use self::{
    add_guest::{AddGuest, AddGuests, ImportGuest},
    after_removal::{ChooseSide, DecideWork},
    change_device::{ApproveDevice, RevokeDevice},
    change_member::{RemoveMember, SetRole},
    erase::{EraseMember, EraseNotes},
    hand_over::MakeOwner,
    invite::{CreateTicket, DecideRequest, InvitationTerms, Invitee, RevokeInvitation},
    invite_guest::InviteGuest,
};
