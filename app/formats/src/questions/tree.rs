//! Conversion of a list of nodes that name their parents to a tree.

use std::collections::BTreeMap;

use muster_base::ids::NodeId;
use muster_scoring::framework::{Node, check::MAX_TREE_DEPTH};

use crate::file::{ImportError, ImportProblem};

/// A node with the id of its parent.
#[derive(Debug)]
pub(crate) struct UnattachedNode {
    pub(crate) node: Node,
    pub(crate) parent: Option<NodeId>,
    pub(crate) line: u32,
}

/// Builds the tree. Siblings keep their order.
pub(crate) fn build_tree(
    path: &str,
    unattached_nodes: Vec<UnattachedNode>,
) -> Result<Vec<Node>, ImportError> {
    let fail = |line, what: String, hint| {
        Err(ImportError::Unsound(ImportProblem::new(path, Some(line), what, hint)))
    };
    let mut positions = BTreeMap::new();
    for (position, unattached) in unattached_nodes.iter().enumerate() {
        let id = unattached.node.id.clone();
        if let Some((_, line)) = positions.insert(id, (position, unattached.line)) {
            let what = format!("“{}” is there twice, first in line {line}", unattached.node.id);
            return fail(unattached.line, what, "give each node its own id");
        }
    }
    let mut tops = Vec::new();
    let mut children: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    let mut lines = Vec::new();
    for (position, unattached) in unattached_nodes.iter().enumerate() {
        lines.push((unattached.line, unattached.node.id.clone()));
        match &unattached.parent {
            None => tops.push(position),
            Some(parent) => {
                let Some((parent, _)) = positions.get(parent) else {
                    let what = format!("“{}” names a parent “{parent}”", unattached.node.id);
                    return fail(unattached.line, what, "no node is called so; correct the name");
                };
                children.entry(*parent).or_default().push(position);
            }
        }
    }
    let mut nodes: Vec<Option<Node>> =
        unattached_nodes.into_iter().map(|it| Some(it.node)).collect();
    let mut roots = Vec::new();
    for top in tops {
        match take_subtree(top, &mut nodes, &children, 1) {
            Ok(node) => roots.extend(node),
            Err(position) => {
                let line = lines.get(position).map_or(0, |(line, _)| *line);
                let what = "the tree is nested too deeply".to_owned();
                return fail(line, what, "24 levels are the limit");
            }
        }
    }
    // Nodes that can't be reached from a top-level node are in a cycle or below one.
    let in_cycle = nodes.iter().position(Option::is_some).and_then(|it| lines.get(it));
    if let Some((line, id)) = in_cycle {
        let what = format!("“{id}” is below itself, in a circle");
        return fail(*line, what, "correct the parents of the nodes in it");
    }
    Ok(roots)
}

/// Takes a node with its descendants from `nodes`.
///
/// # Errors
///
/// Returns the position of a node that is nested too deeply.
fn take_subtree(
    position: usize,
    nodes: &mut [Option<Node>],
    children: &BTreeMap<usize, Vec<usize>>,
    depth: usize,
) -> Result<Option<Node>, usize> {
    if depth > MAX_TREE_DEPTH {
        return Err(position);
    }
    let Some(mut node) = nodes.get_mut(position).and_then(Option::take) else { return Ok(None) };
    for child in children.get(&position).into_iter().flatten() {
        node.children.extend(take_subtree(*child, nodes, children, depth + 1)?);
    }
    Ok(Some(node))
}
