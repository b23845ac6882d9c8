//! Data on disk: durability, backups, restoring and erasure.

pub(crate) mod backup;
mod crash;
mod formats;
mod interrupted_start;
mod queued_commands;
mod recovery;
pub(crate) mod restore;
mod retention;
mod unfinished_steps;
mod unread_reviews;
