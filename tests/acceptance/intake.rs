//! Asking by mail, sheet or form, and importing replies and tables.

mod asking;
mod confirmed_answers;
mod hostile_replies;
mod large_files;
mod mapped_tables;
mod merging;
mod open_file;
pub(crate) mod replies;
mod reply_senders;
mod second_review;
mod sheets;
pub(crate) mod status_requests;
mod tables;
mod unseen_parts;
