//! Devices, data and steps that the tests share.

pub(crate) mod answering;
pub(crate) mod devices;
mod fixtures;
pub(crate) mod in_process;
pub(crate) mod network_proxy;
pub(crate) mod reviewing;
pub(crate) mod window_steps;
