//! Tests of imports. Most compare a description of the imported framework, see [`describe_import`].

mod ciso_assistant;
mod cprt;
mod crosswalks;
mod damaged;
mod hostile;
mod oscal;
mod outline;
mod scored;
mod tables;
mod unsupported;
mod versions;
mod wording;
mod workbook;

use std::fmt::Write as _;

use expect_test::Expect;
use muster_scoring::framework::{Node, NodeStatus};

use super::*;

fn import_text(path: &str, text: &str) -> Result<ImportedFramework, ImportError> {
    import_framework(&SourceFile { path, bytes: text.as_bytes() }, &ImportOptions::default())
}

/// Compares the description of an import.
fn check(found: &Result<ImportedFramework, ImportError>, expect: &Expect) {
    expect.assert_eq(&describe_import(found));
}

/// Describes an import: counts, nodes, rules and notes of the framework, or else the error.
fn describe_import(found: &Result<ImportedFramework, ImportError>) -> String {
    let found = match found {
        Ok(found) => found,
        Err(err) => return format!("refused: {err}\n"),
    };
    let counts = &found.counts;
    let pack = found.framework.pack();
    let mut out = format!(
        "{} “{}” {} by {}; {} nodes, {} assessable, {} questions, {} choices, {} withdrawn, {} groups\n",
        found.format,
        pack.id,
        pack.version,
        pack.publisher,
        counts.nodes,
        counts.assessable,
        counts.questions,
        counts.choices,
        counts.withdrawn,
        counts.groups
    );
    pack.nodes.iter().for_each(|it| describe_node(it, 1, &mut out));
    for (name, scale) in &pack.scales {
        let options: Vec<&str> = scale.options.iter().map(|it| it.id.as_str()).collect();
        writeln!(out, "scale {name}: {}", options.join(" ")).unwrap();
    }
    for (name, it) in &pack.baselines {
        writeln!(out, "baseline {name}: {}", it.tags.join(" ")).unwrap();
    }
    for it in &pack.measures {
        writeln!(out, "measure {} {:?}", it.id, it.op).unwrap();
    }
    for ladder in &pack.ladders {
        let rungs: Vec<&str> = ladder.rungs.iter().map(|it| it.id.as_str()).collect();
        writeln!(out, "ladder {}: {}", ladder.id, rungs.join(" ")).unwrap();
    }
    for it in &found.skipped {
        writeln!(out, "note {it}").unwrap();
    }
    out
}

/// Describes a node and those below it. A `?` marks nodes that can be answered, `i` notes, and `-`
/// withdrawn nodes.
fn describe_node(node: &Node, depth: usize, out: &mut String) {
    let mark = match (node.status, node.assessable) {
        (NodeStatus::Withdrawn, _) => "- ",
        (NodeStatus::Info, _) => "i ",
        (NodeStatus::Live, true) => "? ",
        (NodeStatus::Live, false) => "",
    };
    let indent = "  ".repeat(depth);
    write!(out, "{indent}{mark}{} {}", node.kind, node.id).unwrap();
    for text in [&node.text, &node.guidance] {
        for (language, translation) in text {
            write!(out, " | {language}: {}", translation.replace('\n', "⏎")).unwrap();
        }
    }
    if let Some(scale) = &node.scale {
        write!(out, " ({scale})").unwrap();
    }
    if let Some(answer) = &node.answer {
        write!(out, " ({answer:?})").unwrap();
    }
    if !node.tags.is_empty() {
        write!(out, " #{}", node.tags.join(" #")).unwrap();
    }
    if let Some(depends) = &node.depends_on {
        write!(out, " if {} is {:?}", depends.node, depends.options).unwrap();
    }
    out.push('\n');
    node.children.iter().for_each(|it| describe_node(it, depth + 1, out));
}
