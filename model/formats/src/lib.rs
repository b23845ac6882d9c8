//! Import and export of frameworks, answers, actions and crosswalks in other formats. Callers read and write the files.
//!
//! [`import_framework`] detects the format of a file by its content, and returns a checked framework with a
//! list of everything that wasn't imported.
//!
//! **Invariant:** invalid or hostile input never causes a panic or unlimited use of time and memory, only an error with a
//! place and a remedy.

pub mod answer_table;
mod build;
mod cell_values;
mod ciso_assistant;
mod cprt;
mod crosswalk;
mod day;
mod delimited;
mod detect;
pub mod export;
mod fault;
mod level_heading;
mod oscal;
mod outline;
pub mod sheet;
mod sheet_language;
pub mod slide_template;
mod source;
mod table;
mod tree;
mod unsupported;
mod wording;
mod workbook;

use std::{collections::BTreeMap, fmt};

use muster_scoring::framework::{Framework, PackProblem};
use serde::Serialize;

pub use crosswalk::{ImportedCrosswalk, read_crosswalks};
pub use day::parse_day;
pub use detect::is_table;
pub use fault::{ImportFault, ImportHint};
pub use wording::{FrameworkWithWording, OFFICIAL, WordingError, attach_wording};

/// Largest file read, in bytes.
pub const MAX_BYTES: usize = 32 << 20;

/// A file to import.
#[derive(Debug, Clone, Copy)]
pub struct SourceFile<'a> {
    /// Path as shown to users.
    pub path: &'a str,
    pub bytes: &'a [u8],
}

/// Detected format of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum SourceFormat {
    /// Framework pack of Muster.
    Pack,
    /// NIST OSCAL catalog.
    OscalCatalog,
    /// NIST CPRT export.
    Cprt,
    /// CISO Assistant library.
    CisoAssistant,
    /// A list of questions, as CSV or XLSX.
    List,
    /// Any other tree of questions, as YAML or JSON.
    Outline,
}

impl fmt::Display for SourceFormat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Pack => "Muster pack",
            Self::OscalCatalog => "NIST OSCAL catalog",
            Self::Cprt => "NIST CPRT export",
            Self::CisoAssistant => "CISO Assistant library",

            Self::List => "list",
            Self::Outline => "tree",
        })
    }
}

/// Options of an import.
#[derive(Debug, Clone, Default)]
pub struct ImportOptions {
    /// Interpretation of the groups of a CISO Assistant library.
    pub groups: GroupMode,
}

/// Whether each implementation group of a CISO Assistant library includes the groups before it. These groups are named
/// subsets of the requirements, and become baselines.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum GroupMode {
    /// Detected by the names and the content of the groups. The decision is reported.
    #[default]
    Detect,
    /// A group contains only the requirements that name it.
    AsWritten,
    /// A group also contains the requirements of all groups before it.
    Cumulative,
}

/// An imported framework with a report of the import.
#[derive(Debug, Clone, PartialEq)]
pub struct ImportedFramework {
    /// The framework.
    pub framework: Framework,
    /// Format of the file.
    pub format: SourceFormat,
    /// Numbers of items found.
    pub counts: ImportCounts,
    /// Copyright line, as the source has it.
    pub copyright: String,
    /// Items that weren't imported, and decisions made during the import.
    pub skipped: Vec<SkippedItem>,
}

/// Numbers of items found, in the terms of the source. Some sources ask several questions about one requirement, so
/// `questions` may differ from `assessable`, the nodes that respondents answer.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ImportCounts {
    /// Nodes of the tree.
    pub nodes: usize,
    /// Active nodes that can be assessed.
    pub assessable: usize,
    /// Questions that the source asks about its nodes.
    pub questions: usize,
    /// Answers that the source offers for its questions.
    pub choices: usize,
    /// Nodes that the source has withdrawn.
    pub withdrawn: usize,
    /// Implementation groups or levels.
    pub groups: usize,
    /// Number of items of each kind, by the source's own name.
    pub kinds: BTreeMap<String, usize>,
}

/// An item that wasn't imported, or not unchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SkippedItem {
    /// Place in the source; empty for the whole.
    pub place: String,
    /// Description of the item and of the consequence.
    pub what: String,
}

impl fmt::Display for SkippedItem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.place.is_empty() {
            write!(f, "{}: ", self.place)?;
        }
        f.write_str(&self.what)
    }
}

/// Reason why nothing was imported.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ImportError {
    /// The file is too large.
    #[error("{0}")]
    TooLarge(ImportProblem),
    /// The file is damaged or can't be parsed.
    #[error("{0}")]
    Broken(ImportProblem),
    /// The format is unknown.
    #[error("{0}")]
    Unknown(ImportProblem),
    /// The format is known, but the file contains no framework.
    #[error("{0}")]
    NoFramework(ImportProblem),
    /// The file was parsed, but the framework in it is invalid.
    #[error("{0}")]
    Unsound(ImportProblem),
    /// The framework has several problems.
    #[error("{}", first.with_more(others.len()))]
    Several {
        /// The most important one.
        first: Box<ImportProblem>,
        /// All others, in the order of the file.
        others: Vec<ImportProblem>,
    },
}

impl ImportError {
    /// Combines several problems into one error; `None` if there are none.
    fn from_problems(problems: Vec<ImportProblem>) -> Option<Self> {
        let mut problems = problems.into_iter();
        let first = problems.next()?;
        let others: Vec<ImportProblem> = problems.collect();
        Some(if others.is_empty() {
            Self::Unsound(first)
        } else {
            Self::Several { first: Box::new(first), others }
        })
    }

    /// Returns the problem, or the most important of several.
    pub fn main_problem(&self) -> &ImportProblem {
        match self {
            Self::TooLarge(it)
            | Self::Broken(it)
            | Self::Unknown(it)
            | Self::NoFramework(it)
            | Self::Unsound(it) => it,
            Self::Several { first, .. } => first,
        }
    }

    /// Returns all problems, in the order of the file.
    pub fn problems(&self) -> Vec<&ImportProblem> {
        let mut all = vec![self.main_problem()];
        if let Self::Several { others, .. } = self {
            all.extend(others);
            all.sort_by_key(|it| (it.path.as_str(), it.line.is_none(), it.line));
        }
        all
    }
}

/// A problem in a file: its place, a description and a remedy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ImportProblem {
    /// Path of the file.
    pub path: String,
    /// Line, beginning with 1.
    pub line: Option<u32>,
    /// Description of the problem.
    pub what: ImportFault,
    pub hint: ImportHint,
}

impl ImportProblem {
    fn new(
        path: &str,
        line: Option<u32>,
        what: impl Into<ImportFault>,
        hint: impl Into<ImportHint>,
    ) -> Self {
        Self { path: path.to_owned(), line, what: what.into(), hint: hint.into() }
    }

    /// Returns the problem with the number of further problems added to its description.
    fn with_more(&self, more: usize) -> Self {
        let more = build::count_text(more, "more problem", "more problems");
        Self { what: format!("{}, and {more}", self.what).into(), ..self.clone() }
    }

    /// Returns a problem of the pack in a file.
    fn from_pack_problem(path: &str, problem: PackProblem) -> Self {
        let what = match problem.place.as_str() {
            "" => problem.what,
            place => format!("{place}: {}", problem.what),
        };
        let (what, hint) = (what.into(), problem.hint.into());
        Self { path: path.to_owned(), line: problem.line, what, hint }
    }
}

impl fmt::Display for ImportProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.path.is_empty() {
            write!(f, "{}: ", self.path)?;
        }
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        write!(f, "{} ({})", self.what, self.hint)
    }
}

/// Reads a framework from a file.
///
/// # Errors
///
/// - [`ImportError::TooLarge`] above [`MAX_BYTES`], or above a limit of the format
/// - [`ImportError::Broken`], [`ImportError::Unknown`] or [`ImportError::NoFramework`] if no framework can be read from
///   the file
/// - [`ImportError::Unsound`] or [`ImportError::Several`] if the framework has mistakes, which
///   [`ImportError::problems`] lists
///
/// An import can succeed without being complete: see [`ImportedFramework::skipped`].
pub fn import_framework(
    file: &SourceFile<'_>,
    options: &ImportOptions,
) -> Result<ImportedFramework, ImportError> {
    source::check_size(file)?;
    detect::import_detected(file, options)
}

#[cfg(test)]
mod tests;
