//! Frameworks and crosswalks in the formats of other programs, and the report of their import.

pub(crate) mod build;
pub(crate) mod ciso_assistant;
pub(crate) mod cprt;
pub(crate) mod crosswalk;
pub mod export;
pub(crate) mod oscal;
pub(crate) mod outline;
pub(crate) mod source;
pub(crate) mod tree;
pub(crate) mod unsupported;
pub(crate) mod wording;

use std::{collections::BTreeMap, fmt};

use muster_scoring::framework::Framework;
use serde::Serialize;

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

/// Whether each implementation group of a CISO Assistant library includes the groups before it.
/// These groups are named subsets of the requirements, and become baselines.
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

/// Numbers of items found, in the terms of the source. Some sources ask several questions about one
/// requirement, so `questions` may differ from `assessable`, the nodes that respondents answer.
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
