//! Problems in a framework pack: place, description and remedy.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::{self, Write as _},
};

use serde::Serialize;

use super::parse::tree::LocatedValue;

/// A problem in a pack.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct PackProblem {
    /// Path in the pack (`nodes[3].scale`); empty for the whole file.
    pub place: String,
    /// Line in the file, the first being 1.
    pub line: Option<u32>,
    /// Description of the problem.
    pub what: String,
    pub hint: String,
}

impl PackProblem {
    pub(crate) fn of_file(
        line: Option<u32>,
        what: impl Into<String>,
        hint: impl Into<String>,
    ) -> Self {
        Self { place: String::new(), line, what: what.into(), hint: hint.into() }
    }
}

impl fmt::Display for PackProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        if !self.place.is_empty() {
            write!(f, "{}: ", self.place)?;
        }
        write!(f, "{} ({})", self.what, self.hint)
    }
}

/// A step from a value to one of its parts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum PathStep {
    /// Into a table.
    Key(String),
    /// Into a list.
    Index(usize),
}

/// Path from the top of a pack to a value, such as `nodes[3].scale`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ValuePath(Vec<PathStep>);

impl ValuePath {
    /// Returns the path extended by a key of a table.
    pub(crate) fn with_key(&self, key: impl fmt::Display) -> Self {
        self.with_step(PathStep::Key(key.to_string()))
    }

    /// Returns the path extended by a position in a list.
    pub(crate) fn with_index(&self, index: usize) -> Self {
        self.with_step(PathStep::Index(index))
    }

    fn with_step(&self, step: PathStep) -> Self {
        let mut steps = self.0.clone();
        steps.push(step);
        Self(steps)
    }

    pub(crate) fn steps(&self) -> &[PathStep] {
        &self.0
    }
}

impl fmt::Display for ValuePath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = String::new();
        for step in &self.0 {
            match step {
                PathStep::Key(key) if text.is_empty() => write!(text, "{key}")?,
                PathStep::Key(key) => write!(text, ".{key}")?,
                PathStep::Index(index) => write!(text, "[{index}]")?,
            }
        }
        f.write_str(&text)
    }
}

/// Collects problems and finds their lines.
#[derive(Debug)]
pub(crate) struct PackProblems<'a> {
    tree: Option<&'a LocatedValue>,
    found: Vec<PackProblem>,
    /// Positions of items that couldn't be read, by the path of their list.
    dropped: BTreeMap<String, BTreeSet<usize>>,
    phase: CheckPhase,
}

/// Origin of the paths of reported problems. Positions in the pack differ from those in the file if
/// items were dropped.
#[derive(Debug, PartialEq, Eq)]
enum CheckPhase {
    /// Paths refer to the file.
    Reading,
    /// Paths refer to the pack that was read from it.
    Checking,
}

impl<'a> PackProblems<'a> {
    /// Maximum number of reported problems.
    const MAX: usize = 1000;

    pub(crate) fn new(tree: Option<&'a LocatedValue>) -> Self {
        Self { tree, found: Vec::new(), dropped: BTreeMap::new(), phase: CheckPhase::Reading }
    }

    /// Records that the item at `index` of the list at `path` couldn't be read and isn't part of
    /// the pack.
    pub(crate) fn drop_item(&mut self, path: &ValuePath, index: usize) {
        self.dropped.entry(path.to_string()).or_default().insert(index);
    }

    /// Switches to checking: paths now refer to the pack that was read.
    pub(crate) fn begin_checking(&mut self) {
        self.phase = CheckPhase::Checking;
    }

    /// Returns whether a problem at `path` was already reported.
    pub(crate) fn has_problem_at(&self, path: &ValuePath) -> bool {
        let place = self.path_in_file(path).to_string();
        self.found.iter().any(|it| it.place == place)
    }

    /// Converts a path in the pack to a path in the file, where dropped items still count.
    fn path_in_file(&self, path: &ValuePath) -> ValuePath {
        if self.phase == CheckPhase::Reading || self.dropped.is_empty() {
            return path.clone();
        }
        let mut file_path = ValuePath::default();
        for step in path.steps() {
            file_path = match step {
                PathStep::Key(key) => file_path.with_key(key),
                PathStep::Index(index) => {
                    let mut index = *index;
                    // In ascending order: each dropped item moves the following ones by one.
                    for dropped in self.dropped.get(&file_path.to_string()).into_iter().flatten() {
                        index += usize::from(*dropped <= index);
                    }
                    file_path.with_index(index)
                }
            };
        }
        file_path
    }

    /// Reports a problem at `path`.
    pub(crate) fn add_problem(
        &mut self,
        path: &ValuePath,
        what: impl Into<String>,
        hint: impl Into<String>,
    ) {
        if self.found.len() > Self::MAX {
            return;
        }
        if self.found.len() == Self::MAX {
            let hint = "fix these first, then check again";
            self.found.push(PackProblem::of_file(None, "there are more problems than these", hint));
            return;
        }
        let path = self.path_in_file(path);
        let line = self.tree.map(|tree| tree.line_at(path.steps()));
        self.found.push(PackProblem {
            place: path.to_string(),
            line,
            what: what.into(),
            hint: hint.into(),
        });
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.found.is_empty()
    }

    /// Returns the problems sorted by line. Those without a line come last.
    pub(crate) fn into_sorted(mut self) -> Vec<PackProblem> {
        self.found.sort_by_key(|it| (it.line.is_none(), it.line));
        self.found
    }
}
