//! Members and their devices: adding, inviting, joining, handing over and removing.

pub mod add_people;
pub mod assignment;
pub mod devices;
pub mod erase_person;
pub mod invitation;
pub mod invite;
pub mod join;
pub mod make_owner;
pub mod marked_devices;
pub mod member;
pub mod members;
pub mod team;
pub mod tickets;
pub mod waiting;
