//! A file to import, and the reasons why it may be refused.

pub(crate) mod fault;

use std::fmt;

use muster_scoring::framework::PackProblem;
use serde::Serialize;

use self::fault::{ImportFault, ImportHint};

/// Largest file read, in bytes.
pub const MAX_BYTES: usize = 32 << 20;

/// A file to import.
#[derive(Debug, Clone, Copy)]
pub struct SourceFile<'a> {
    /// Path as shown to users.
    pub path: &'a str,
    pub bytes: &'a [u8],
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
    pub(crate) fn from_problems(problems: Vec<ImportProblem>) -> Option<Self> {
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
    pub(crate) fn new(
        path: &str,
        line: Option<u32>,
        what: impl Into<ImportFault>,
        hint: impl Into<ImportHint>,
    ) -> Self {
        Self { path: path.to_owned(), line, what: what.into(), hint: hint.into() }
    }

    /// Returns the problem with the number of further problems added to its description.
    fn with_more(&self, more: usize) -> Self {
        let more = count_text(more, "more problem", "more problems");
        Self { what: format!("{}, and {more}", self.what).into(), ..self.clone() }
    }

    /// Returns a problem of the pack in a file.
    pub(crate) fn from_pack_problem(path: &str, problem: PackProblem) -> Self {
        let what = match problem.place.as_str() {
            "" => problem.what,
            place => format!("{place}: {}", problem.what),
        };
        let what = what.into();
        let hint = problem.hint.into();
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

/// Returns a count with its noun: `1 file`, `2 files`.
pub(crate) fn count_text(count: usize, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

/// Checks the size of a file before it is parsed.
pub(crate) fn check_size(file: &SourceFile<'_>) -> Result<(), ImportError> {
    let size = file.bytes.len();
    if size > MAX_BYTES {
        let what = ImportFault::TooManyBytes(size >> 20);
        let hint = ImportHint::StayBelowSizeLimit;
        return Err(ImportError::TooLarge(ImportProblem::new(file.path, None, what, hint)));
    }
    Ok(())
}

/// Refuses some well-known binary formats, before the file is read as text.
pub(super) fn refuse_foreign(file: &SourceFile<'_>) -> Result<(), ImportError> {
    let what = match file.bytes {
        [b'%', b'P', b'D', b'F', ..] => ImportFault::Pdf,
        [0x89, b'P', b'N', b'G', ..] | [0xff, 0xd8, 0xff, ..] => ImportFault::Picture,
        [0x1f, 0x8b, ..] => ImportFault::Compressed,
        _ => return Ok(()),
    };
    Err(unknown_format(file, what))
}

pub(crate) fn unknown_format(file: &SourceFile<'_>, what: impl Into<ImportFault>) -> ImportError {
    ImportError::Unknown(ImportProblem::new(
        file.path,
        None,
        what,
        ImportHint::ListSupportedFormats,
    ))
}
