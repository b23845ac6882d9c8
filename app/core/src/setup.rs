//! Setting up an organisation and keeping it safe: frameworks, new reviews, folders, the network
//! and recovery.

pub mod add_folder;
pub mod continue_workspace;
pub mod create;
pub mod defaults;
pub mod example;
pub mod folder;
pub mod framework;
pub mod library;
pub mod migration;
pub mod network_mode;
pub mod organisation;
pub mod protect_key;
pub mod recovery;
pub mod relay_move;
pub mod restore;
pub mod safety;
pub mod silence;
pub mod start_review;
pub mod updates;
