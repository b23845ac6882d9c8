//! Frameworks in YAML or JSON with no known format: tables with an id and a name, and lists of such
//! tables in them.
//!
//! A *table* is a map of keys and values. Each becomes a node, whose kind is the name of the list
//! that holds it (`domains`, `objectives`, `practices` …). A table without a list of tables inside
//! can be assessed. Unknown keys aren't kept: they may hold findings, and a framework is passed on
//! to others.

use muster_scoring::framework::{
    Node,
    parse::tree::{LocatedValue, TableEntry},
};

use super::{
    ImportedFramework, SourceFormat,
    build::{self, PackBuilder, ScoringRule},
};
use crate::{
    file::{ImportError, ImportProblem, SourceFile},
    table::cell_values,
};

/// Keys that may hold the id.
const ID: [&str; 9] =
    ["id", "urn", "identifier", "code", "short_code", "ref_id", "ref", "key", "number"];
/// Keys that may hold the text.
const TEXT: [&str; 7] =
    ["question", "text", "requirement", "title", "full_name", "name", "statement"];
/// Keys that may hold the guidance.
const HELP: [&str; 5] = ["guidance", "description", "purpose", "help", "discussion"];
/// Keys that may hold the level.
const LEVEL: [&str; 3] = ["level", "mil", "maturity"];
/// Maximum depth of the tree.
const MAX_DEPTH: usize = 12;

/// Returns the list of tables that continues the tree inside a table: the most deeply nested one,
/// or else the longest.
fn inner_list(table: &LocatedValue) -> Option<&TableEntry> {
    let lists = table.entries()?.iter().filter(|it| {
        let items = it.value.items().unwrap_or_default();
        !items.is_empty() && items.iter().all(is_named_table)
    });
    lists.max_by_key(|it| {
        (tree_height(&it.value, 0), it.value.items().map_or(0, <[LocatedValue]>::len))
    })
}

/// Returns whether a value is a table with an id. The id can serve as its name.
fn is_named_table(value: &LocatedValue) -> bool {
    value.entries().is_some()
        && !value.first_text(&ID).is_empty()
        && !value.first_text(&[&TEXT[..], &ID[..]].concat()).is_empty()
}

fn tree_height(list: &LocatedValue, depth: usize) -> usize {
    if depth > MAX_DEPTH {
        return 0;
    }
    let first = list.items().and_then(<[LocatedValue]>::first).and_then(inner_list);
    1 + first.map_or(0, |it| tree_height(&it.value, depth + 1))
}

/// Returns whether this is a tree with at least two levels, or a flat list of several tables with
/// texts.
pub(crate) fn is_outline(tree: &LocatedValue) -> bool {
    inner_list(tree).is_some_and(|list| {
        let items = list.value.items().unwrap_or_default();
        let has_texts = items.len() > 1 && items.iter().all(|it| !it.first_text(&TEXT).is_empty());
        has_texts || tree_height(&list.value, 0) >= 2
    })
}

/// Reads a file.
pub(crate) fn import_outline(
    file: &SourceFile<'_>,
    tree: &LocatedValue,
) -> Result<ImportedFramework, ImportError> {
    let mut builder = PackBuilder::new(SourceFormat::Outline, file);
    builder.pack.languages = vec!["en".to_owned()];
    let title = tree.first_text(&["full_name", "title", "name"]).to_owned();
    builder.pack.title =
        build::english_text(if title.is_empty() { builder.pack.id.as_str() } else { &title });
    let name = tree.first_text(&["id", "ref_id", "name", "title"]);
    builder.pack.id = build::pack_id(name, builder.pack.id.as_str());
    if !tree.text_at("version").is_empty() {
        tree.text_at("version").clone_into(&mut builder.pack.version);
    }
    tree.first_text(&["publisher", "provider", "source_publisher"])
        .clone_into(&mut builder.pack.publisher);
    tree.text_at("copyright").clone_into(&mut builder.pack.copyright);
    tree.first_text(&["source", "url", "source_url"]).clone_into(&mut builder.pack.source);
    let mut nodes = Vec::new();
    if let Some(list) = inner_list(tree) {
        for item in list.value.items().unwrap_or_default() {
            nodes.push(read_node(&mut builder, &list.key, item, "", 0)?);
        }
    }
    builder.pack.nodes = nodes;
    build::add_measures(&mut builder.pack, ScoringRule::Share);
    builder.finish()
}

fn read_node(
    builder: &mut PackBuilder,
    list: &str,
    table: &LocatedValue,
    parent_id: &str,
    depth: usize,
) -> Result<Node, ImportError> {
    let kind = match (list.strip_suffix("ies"), list.strip_suffix('s')) {
        (Some(stem), _) => format!("{stem}y"),
        (None, Some(stem)) => stem.to_owned(),
        (None, None) => list.to_owned(),
    };
    let own_id = table.first_text(&ID);
    // A number is unique among its siblings only.
    let is_number = own_id.bytes().all(|it| it.is_ascii_digit()) && !parent_id.is_empty();
    let id = if is_number { format!("{parent_id}-{own_id}") } else { own_id.to_owned() };
    let mut node = build::new_node(builder.node_id(&id, table.line)?, &kind);
    builder.add_unique(&node.id, table.line)?;
    node.reference.clone_from(&id);
    let text = table.first_text(&TEXT);
    let help = table.first_text(&HELP);
    // A question always has a text.
    let node_text = [text, help, own_id].into_iter().find(|it| !it.is_empty()).unwrap_or_default();
    builder.add_text(&mut node.text, "en", node_text);
    builder.add_text(&mut node.guidance, "en", if text.is_empty() { "" } else { help });
    node.level = table.first_text(&LEVEL).parse().ok();
    node.weight = match table.text_at("weight") {
        "" => None,
        weight => Some(cell_values::parse_number(weight).map_err(|what| {
            let hint = "write a number like 0.5, or leave the weight out";
            ImportError::Unsound(ImportProblem::new(&builder.path, Some(table.line), what, hint))
        })?),
    };
    node.tags = table.text_list("tags").into_iter().map(str::to_owned).collect();
    builder.count_kind(&kind);
    let list = inner_list(table).filter(|_| depth < MAX_DEPTH);
    for item in list.and_then(|it| it.value.items()).unwrap_or_default() {
        let key = list.map_or("", |it| it.key.as_str());
        node.children.push(read_node(builder, key, item, &id, depth + 1)?);
    }
    if node.children.is_empty() {
        node.assessable = true;
        node.scale = Some(build::compliance_scale(&mut builder.pack));
        if let Some(level) = node.level {
            builder.count_kind(&format!("level {level}"));
        }
    }
    Ok(node)
}
