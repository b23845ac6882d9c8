//! Setup: the first start, joining and restoring, new reviews and frameworks, folders, bundles and backup, and settings.

pub mod bundles;
pub mod folders;
pub mod frameworks;
pub mod join;
pub mod join_file;
pub mod new_review;
pub mod recovery_code;
pub mod safety;
pub mod settings;
pub mod welcome;
