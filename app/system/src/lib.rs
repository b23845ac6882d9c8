//! Everything that depends on the operating system.

pub mod background;
pub mod cloud;
pub mod data_location;
pub mod decrypted_copies;
pub mod desktop;
pub mod diagnostics;
pub mod input_files;
pub mod installation;
pub mod keychain;
pub mod local_time;
pub mod machine_settings;
pub mod network;
pub mod notification;
pub mod output_files;
#[cfg(target_os = "linux")]
pub mod portal;
pub mod signals;
pub mod symlink;
