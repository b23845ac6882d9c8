//! Adds the official wording of a framework, which a user imported, to the questions with the same
//! identifiers.
//!
//! The questions themselves don't change, because their scales and advice are written for them. The
//! official wording is added at the beginning of the guidance, and stored under the key `official`.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools as _;
use muster_base::ids::NodeId;
use muster_model::series::crosswalk::normalize_reference;
use muster_scoring::framework::{
    Framework, LocalizedText, Node, PackProblem, check::MAX_TEXT_BYTES,
};
use serde_json::json;

use super::ImportedFramework;

/// Key under which official wording is kept with a node.
pub const OFFICIAL: &str = "official";

/// A framework with official wording, and a report of matched nodes.
#[derive(Debug, Clone, PartialEq)]
pub struct FrameworkWithWording {
    /// The framework.
    pub framework: Framework,
    /// Number of nodes with official wording.
    pub matched: usize,
    /// Questions of the framework that got no official wording, because the source doesn't have
    /// them.
    pub questions_without_text: Vec<NodeId>,
    /// References or ids of the questions in the source that match no node of the framework.
    pub unmatched_text_ids: Vec<String>,
}

/// Reason why the wording wasn't attached.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum WordingError {
    /// The framework and the source have no common identifier.
    #[error("none of the {0} questions has an identifier that occurs in the source")]
    NoCommonIds(usize),
    /// The framework would be invalid with the official wording.
    #[error("with these words the framework does not hold together: {0}")]
    Unsound(PackProblem),
}

/// Adds the texts of `source` to the nodes of `framework` with the same identifier.
///
/// # Errors
///
/// Returns the reason why the wording can't be attached.
pub fn attach_wording(
    framework: &Framework,
    source: &ImportedFramework,
) -> Result<FrameworkWithWording, WordingError> {
    let official_nodes = source.framework.nodes();
    let mut by_reference: BTreeMap<String, &Node> = BTreeMap::new();
    for node in official_nodes.iter().rev() {
        by_reference.entry(normalize_reference(node.id.as_str())).or_insert(node);
    }
    // References take precedence over ids.
    for node in official_nodes.iter().filter(|it| !it.reference.is_empty()) {
        by_reference.insert(normalize_reference(&node.reference), node);
    }
    let mut pack = framework.pack().clone();
    let mut used = BTreeSet::new();
    let mut matched = 0;
    let mut to_visit: Vec<&mut Node> = pack.nodes.iter_mut().collect();
    while let Some(node) = to_visit.pop() {
        let names = [node.reference.as_str(), node.id.as_str()];
        let official = names
            .iter()
            .filter(|it| !it.is_empty())
            .find_map(|it| by_reference.get(&normalize_reference(it)));
        if let Some(official) = official {
            matched += 1;
            used.insert(official.id.clone());
            attach_node(node, official);
        }
        to_visit.extend(node.children.iter_mut());
    }
    let questions = framework.questions();
    if matched == 0 {
        return Err(WordingError::NoCommonIds(questions.len()));
    }
    let from = source.framework.pack();
    pack.confidential |= from.confidential;
    for language in &from.languages {
        if !pack.languages.contains(language) {
            pack.languages.push(language.clone());
        }
    }
    let title = from.in_english(&from.title);
    pack.copyright = join_rights(&pack.copyright, &[&source.copyright, title]);
    pack.licence = join_rights(&pack.licence, &[&from.licence]);
    let framework = Framework::from_pack(pack).map_err(|problems| {
        // An invalid pack always has a problem.
        let first = problems.into_iter().next();
        first.map_or(WordingError::NoCommonIds(0), WordingError::Unsound)
    })?;
    let questions_without_text =
        framework.questions().into_iter().filter(|it| !it.extra.contains_key(OFFICIAL));
    let questions_without_text = questions_without_text.map(|it| it.id.clone()).collect();
    let unmatched_text_ids =
        source.framework.questions().into_iter().filter(|it| !used.contains(&it.id));
    let unmatched_text_ids = unmatched_text_ids
        .map(|it| if it.reference.is_empty() { it.id.to_string() } else { it.reference.clone() })
        .collect();
    Ok(FrameworkWithWording { framework, matched, questions_without_text, unmatched_text_ids })
}

/// Joins copyright or licence lines, without repetitions.
fn join_rights(own: &str, more: &[&str]) -> String {
    let lines = std::iter::once(&own).chain(more).map(|it| it.trim());
    lines.filter(|it| !it.is_empty()).unique().join("; ")
}

/// Adds the official wording of one node.
fn attach_node(node: &mut Node, official: &Node) {
    let mut wording: LocalizedText = official.text.clone();
    // Some sources have only the reference as text.
    wording.retain(|_language, it| *it != official.reference);
    for (language, guidance) in &official.guidance {
        let text = wording.entry(language.clone()).or_default();
        *text = [text.as_str(), guidance]
            .iter()
            .filter(|it| !it.is_empty())
            .copied()
            .collect::<Vec<_>>()
            .join("\n\n");
    }
    node.extra
        .insert(OFFICIAL.to_owned(), json!({"text": official.text, "guidance": official.guidance}));
    for (language, official) in wording {
        let guidance = node.guidance.get(&language).cloned().unwrap_or_default();
        let parts = [official.as_str(), guidance.as_str()];
        let joined =
            parts.iter().filter(|it| !it.is_empty()).copied().collect::<Vec<_>>().join("\n\n");
        // Texts that would be too long for guidance are only stored under `official`.
        if joined.len() <= MAX_TEXT_BYTES {
            node.guidance.insert(language, joined);
        }
    }
}
