//! The result of a review, as the window draws it and as the command line and reports print it.

pub mod crosswalk_reading;
pub mod export;
pub mod finish;
pub mod justifications;
pub mod overview;
pub mod remarks;
pub mod seal;
pub mod sign_off;
pub mod site_comparison;
pub mod version;
