//! Organisations, frameworks and the installation.

mod clients;
mod continuation;
mod diagnostics;
mod framework_imports;
pub(crate) mod framework_versions;
pub(crate) mod frameworks;
mod portable;
mod separate_workspaces;
mod starting;
