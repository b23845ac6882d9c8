//! Sync over the network, through folders and by file.

mod agreement;
#[cfg(target_os = "linux")]
mod background;
mod bundles;
mod clocks;
mod convergence;
mod folders;
mod large_files;
mod meeting;
mod network;
mod random_histories;
mod switches;
mod synchronisation;
