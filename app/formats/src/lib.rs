//! Import and export of frameworks, answers, actions and crosswalks in other formats. Callers read
//! and write the files.
//!
//! [`import_framework`] detects the format of a file by its content, and returns a checked
//! framework with a list of everything that wasn't imported.
//!
//! **Invariant:** invalid or hostile input never causes a panic or unlimited use of time and
//! memory, only an error with a place and a remedy.

pub mod answers;
mod detect;
mod file;
pub mod questions;
pub mod slide_template;
mod table;

pub use self::{
    detect::{import_framework, is_table},
    file::{
        ImportError, ImportProblem, MAX_BYTES, SourceFile,
        fault::{ImportFault, ImportHint},
    },
    questions::{
        GroupMode, ImportCounts, ImportOptions, ImportedFramework, SkippedItem, SourceFormat,
        crosswalk::{ImportedCrosswalk, read_crosswalks},
        wording::{FrameworkWithWording, OFFICIAL, WordingError, attach_wording},
    },
    table::day::parse_day,
};

#[cfg(test)]
mod tests;
