//! Reads what formats 3 and 4 stored, and translates it into today's types.
//!
//! Format 3 copied checks, decisions and findings from review to review, and stored neither ratings
//! nor suggested findings. Signatures cover what its rules gave, so those rules stay here, frozen.

pub(crate) mod checks;
pub(crate) mod fields;
pub(crate) mod findings;
mod ratings;
pub(crate) mod splice;
