//! Differences between two snapshots of a workspace, without what differs by chance: new ids and
//! exact times.
//!
//! They are found in the `Debug` output of the whole snapshot, so a new field is compared without a
//! change here.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    path::Path,
    sync::Arc,
};

use muster_base::time::Timestamp;
use muster_model::snapshot::Workspace;
use muster_sync::node;
use muster_window_tests::offline_options;

const HOUR_MS: u64 = 3_600_000;

/// Lines that were added (a positive count) or removed (a negative one). Each is a value with the
/// path to it.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Changes(BTreeMap<String, i32>);

impl Changes {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether a line contains all of `words`. As it is printed, it begins with `+` or `-`.
    pub(super) fn has_line_with(&self, words: &[String]) -> bool {
        self.to_string().lines().any(|line| words.iter().all(|it| line.contains(it)))
    }

    pub(super) fn without(&self, other: &Self) -> Self {
        let own = self.0.iter().filter(|(line, count)| other.0.get(*line) != Some(count));
        Self(own.map(|(line, count)| (line.clone(), *count)).collect())
    }
}

impl fmt::Display for Changes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(line, count)| writeln!(f, "{count:+} {line}"))
    }
}

/// The workspace before a row is played.
pub(super) struct Snapshot<'a> {
    /// Names of fields that aren't compared.
    ignored: &'a [String],
    lines: Vec<String>,
    /// Ids that are the same in both copies.
    known_ids: BTreeSet<String>,
}

impl<'a> Snapshot<'a> {
    pub(super) fn new(workspace: &Workspace, ignored: &'a [String]) -> Self {
        let lines = flatten(workspace, ignored);
        let words = lines.iter().flat_map(|it| split_words(it));
        let known_ids = words.filter_map(id_in).map(str::to_owned).collect();
        Self { ignored, lines, known_ids }
    }

    /// Returns the changes that are stored in `data_dir`.
    pub(super) fn changes_in(&self, data_dir: &Path) -> Changes {
        self.changes_to(&read_workspace(data_dir))
    }

    pub(super) fn changes_to(&self, after: &Workspace) -> Changes {
        let mut counts = BTreeMap::new();
        for line in &self.lines {
            *counts.entry(line.clone()).or_default() -= 1;
        }
        let is_new = |id: &str| {
            !self.known_ids.contains(id) && after.frameworks.keys().all(|it| it.short() != id)
        };
        let mask = |word: &str| match id_in(word) {
            Some(id) if is_new(id) => word.replace(id, "new"),
            Some(_) | None => word.to_owned(),
        };
        for line in flatten(after, self.ignored) {
            *counts.entry(split_words(&line).map(mask).collect()).or_default() += 1;
        }
        counts.retain(|_, count| *count != 0);
        Changes(counts)
    }
}

/// Returns the only workspace in `data_dir`.
pub(super) fn read_workspace(data_dir: &Path) -> Workspace {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let node_state = runtime.block_on(async {
        let node = node::start_node(offline_options(data_dir)).await.unwrap();
        let node_state = Arc::clone(&node.watch_state().borrow());
        node.stop().await;
        node_state
    });
    Workspace::clone(node_state.workspaces.values().next().unwrap().workspace.unredacted())
}

/// Returns one line for each value of the snapshot, such as
/// `reviews: ReviewId(1a2b3c4d): Review secrecy: Blind`.
fn flatten(workspace: &Workspace, ignored: &[String]) -> Vec<String> {
    let founded = workspace.events[0].at;
    let text = format!("{:#?}", without_derived_values(workspace));
    let is_ignored = |line: &str| {
        line.split_once(':').is_some_and(|(field, _)| ignored.iter().any(|it| it == field))
    };
    let mut path: Vec<String> = Vec::new();
    let mut lines = Vec::new();
    let mut last_value = String::new();
    for line in text.lines().map(|it| it.trim().trim_end_matches(',')) {
        let mut line = line.to_owned();
        if let Some(rest) = line.strip_prefix(['}', ']', ')']) {
            path.pop();
            if rest.is_empty() {
                continue;
            }
            // The bracket ends the key of a map, and the value follows.
            line = format!("{last_value}{rest}");
        }
        if let Some(opened) = line.strip_suffix(['{', '[', '(']) {
            path.push(opened.trim_end().to_owned());
            continue;
        }
        if !path.iter().any(|it| is_ignored(it)) && !is_ignored(&line) {
            let is_time = path.last().is_some_and(|it| it.ends_with("Timestamp"));
            let value = if is_time { hours_since(founded, &line) } else { line.clone() };
            lines.push(format!("{} {value}", path[1..].join(" ")));
        }
        last_value = line;
    }
    lines
}

/// Removes large values that follow from the others. A framework is compared by its hash, in its
/// assessments.
fn without_derived_values(workspace: &Workspace) -> Workspace {
    let mut workspace = workspace.clone();
    workspace.frameworks.clear();
    for review in workspace.reviews.values_mut().map(Arc::make_mut) {
        review.result = None;
        review.inputs = None;
    }
    workspace
}

/// Rounds a time down to hours, so that only a period such as the validity of a ticket makes a
/// difference.
fn hours_since(start: Timestamp, millis: &str) -> String {
    match Timestamp(millis.parse().unwrap()) {
        muster_model::control::Invite::WHILE_COLLECTING => "while collecting".to_owned(),
        time => format!("{} h", time.0.saturating_sub(start.0) / HOUR_MS),
    }
}

/// Splits a line into words, each with the character after it.
fn split_words(line: &str) -> impl Iterator<Item = &str> {
    line.split_inclusive(|it: char| !it.is_alphanumeric())
}

/// Returns the id in `word`, if it is one: eight hexadecimal digits.
fn id_in(word: &str) -> Option<&str> {
    let id = word.trim_end_matches(|it: char| !it.is_alphanumeric());
    (id.len() == 8 && id.bytes().all(|it| it.is_ascii_hexdigit())).then_some(id)
}
