//! Members, guests and their devices: joining, roles and removal.

mod guests;
mod impersonation;
mod join_file;
mod joining_in;
mod membership;
mod names;
mod removal_notices;
pub(crate) mod removals;
mod several_devices;
