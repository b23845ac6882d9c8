//! Reads the checks, decisions and findings of format 3, which copied them from review to review.
//!
//! It stored neither ratings nor suggested findings. So its rules remain here, frozen, for the
//! reviews that it finished.

pub(super) mod findings;
mod ratings;
