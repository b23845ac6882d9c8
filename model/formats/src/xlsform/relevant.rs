//! Parser for conditions in the column `relevant`.
//!
//! Packs only support conditions on the answer to one other question: `${q} = 'a'`, `selected(${q}, 'a')`, and several
//! of these about the same question, joined by `or`.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::{
    framework::DependsOn,
    ids::{Name, NodeId},
};

/// Parses a condition. Returns `None` if packs don't support it. `node_ids` has the questions by their name in the
/// form, and `options` the option ids of each question.
pub(super) fn parse_condition(
    text: &str,
    node_ids: &BTreeMap<String, NodeId>,
    options: &BTreeMap<NodeId, BTreeSet<String>>,
) -> Option<DependsOn> {
    let mut out: Option<DependsOn> = None;
    for term in text.split(" or ") {
        let (question, option) = parse_term(term.trim())?;
        let node = node_ids.get(question)?;
        if !options.get(node)?.contains(option) {
            return None;
        }
        let option = Name::nearest(option);
        match &mut out {
            None => out = Some(DependsOn { node: node.clone(), options: vec![option] }),
            Some(dependency) if dependency.node == *node => dependency.options.push(option),
            Some(_) => return None,
        }
    }
    out
}

/// Parses `${q} = 'a'` or `selected(${q}, 'a')` into question and option.
fn parse_term(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix('(').and_then(|it| it.strip_suffix(')')).unwrap_or(text).trim();
    let (left, right) = match text.strip_prefix("selected(") {
        Some(arguments) => arguments.strip_suffix(')')?.split_once(',')?,
        None => text.split_once('=')?,
    };
    let question = left.trim().strip_prefix("${")?.strip_suffix('}')?;
    let quoted = right.trim();
    let option = ['\'', '"']
        .into_iter()
        .find_map(|it| quoted.strip_prefix(it)?.strip_suffix(it))
        .or_else(|| quoted.parse::<i64>().is_ok().then_some(quoted))?;
    let is_name = |text: &str| !text.contains(['\'', '"', '$', '(', ')']);
    (is_name(question) && is_name(option)).then_some((question, option))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a condition, and describes it as `question: options`.
    fn describe_condition(text: &str) -> String {
        let node_ids = ["q", "r"].map(|it| (it.to_owned(), it.parse().unwrap()));
        let options = ["q", "r"].map(|it| {
            (it.parse().unwrap(), BTreeSet::from(["a".to_owned(), "b".to_owned(), "1".to_owned()]))
        });
        match parse_condition(text, &node_ids.into(), &options.into()) {
            Some(it) => {
                format!("{}: {}", it.node, it.options.iter().map(Name::as_str).collect::<String>())
            }
            None => "-".to_owned(),
        }
    }

    #[test]
    fn conditions_on_one_question_are_supported() {
        for (text, expected) in [
            ("${q} = 'a'", "q: a"),
            ("${q}=\"b\"", "q: b"),
            ("selected(${q}, 'a')", "q: a"),
            ("${q} = 1", "q: 1"),
            ("(${q} = 'a') or ${q} = 'b'", "q: ab"),
            ("${q} = 'a' or ${r} = 'a'", "-"),
            ("${q} = 'a' and ${r} = 'a'", "-"),
            ("${q} != 'a'", "-"),
            ("${q} > 1", "-"),
            ("not(${q} = 'a')", "-"),
            ("${q} = 'x'", "-"),
            ("${x} = 'a'", "-"),
            ("count(${q}) = 1", "-"),
            ("", "-"),
        ] {
            assert_eq!(describe_condition(text), expected, "{text}");
        }
    }
}
