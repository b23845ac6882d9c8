//! Asking people by mail, sheet or form, and taking in their replies.
//!
//! [`ask`] and [`form`] write the requests. [`mail`] reads the mails that come back, and
//! [`response`] turns mails and sheets into answers. [`status`] asks the owners of actions in the
//! same way.

pub mod ask;
pub mod form;
pub mod fuzzing;
pub mod mail;
pub mod response;
pub mod status;
