//! Everything that depends on the operating system.

pub(crate) mod desktop;
pub(crate) mod fonts;
pub(crate) mod input_files;
pub(crate) mod installation;
pub mod keychain;
pub mod local_time;
pub(crate) mod network;
#[cfg(target_os = "linux")]
pub(crate) mod portal;
pub(crate) mod signals;
pub(crate) mod symlink;
