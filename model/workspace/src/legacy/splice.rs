//! Splices: changes of a text, counted in Unicode scalars. Format 3 wrote the summary and findings
//! with them.

use serde::{Deserialize, Serialize};

/// The replacement of a range. All splices of a list refer to the text before the first of them.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Splice {
    pub(crate) at: usize,
    pub(crate) delete: usize,
    pub(crate) insert: String,
}

impl Splice {
    pub(crate) fn end(&self) -> usize {
        self.at.saturating_add(self.delete)
    }
}
