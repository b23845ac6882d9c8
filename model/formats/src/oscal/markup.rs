//! Conversion of OSCAL prose from Markdown to plain text.
//!
//! OSCAL in JSON has Markdown. Prose from XML is converted to Markdown first, so both give the same text.

use std::collections::BTreeMap;

/// Characters that a backslash escapes in Markdown.
const ESCAPABLE: &str = "\\*`[]{}()#+-.!_&<>|\"'~^$%,/:;=?@";

/// Characters by their name after `&`.
const ENTITIES: [(&str, char); 5] =
    [("lt;", '<'), ("gt;", '>'), ("amp;", '&'), ("quot;", '"'), ("nbsp;", ' ')];

/// Converts Markdown to plain text. The markup of emphasis, links, headings and tables is removed; list markers are
/// kept.
pub(super) fn strip_markdown(markdown: &str) -> String {
    let mut out = String::new();
    let mut previous: Option<LineKind> = None;
    let (mut follows_blank, mut number) = (false, 0_u32);
    for line in markdown.lines() {
        let line = line.trim();
        if line.is_empty() {
            follows_blank = true;
            continue;
        }
        let Some((kind, mut text)) = read_line(line) else { continue };
        if kind == LineKind::Numbered {
            // In Markdown, all items may have the number 1.
            let (first, rest) = text.split_once(". ").unwrap_or_default();
            let is_next = previous == Some(LineKind::Numbered);
            number = if is_next { number.saturating_add(1) } else { first.parse().unwrap_or(1) };
            text = format!("{number}. {rest}");
        }
        if let Some(previous) = previous {
            let in_same_block = previous == kind && kind != LineKind::Text;
            out.push_str(if follows_blank && !in_same_block { "\n\n" } else { "\n" });
        }
        out.push_str(&text);
        (previous, follows_blank) = (Some(kind), false);
    }
    out
}

/// Escapes a text so that [`strip_markdown`] returns it unchanged.
pub(super) fn escape_markdown(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for symbol in text.chars() {
        if matches!(symbol, '\\' | '*' | '`' | '[' | ']') {
            out.push('\\');
        }
        out.push(symbol);
    }
    out
}

/// Kind of a line of Markdown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LineKind {
    Text,
    Bullet,
    Numbered,
    TableRow,
}

/// Returns the kind and text of a line, or `None` for the line between a table's header and body.
fn read_line(line: &str) -> Option<(LineKind, String)> {
    if line.starts_with('|') && line.ends_with('|') && line.len() > 1 {
        let cells = line.trim_matches('|').split('|').map(|it| strip_inline(it.trim()));
        let cells: Vec<String> = cells.collect();
        let is_ruler = |cell: &String| cell.chars().all(|it| matches!(it, '-' | ':'));
        return (!cells.iter().all(is_ruler)).then(|| (LineKind::TableRow, cells.join(" | ")));
    }
    let heading = line.trim_start_matches('#');
    if heading.len() < line.len() && heading.starts_with(' ') {
        return Some((LineKind::Text, strip_inline(heading.trim())));
    }
    if let Some(item) = line.strip_prefix("* ") {
        return Some((LineKind::Bullet, ["- ", &strip_inline(item)].concat()));
    }
    let number = line.trim_start_matches(|it: char| it.is_ascii_digit());
    let kind = if number.len() < line.len() && number.starts_with(". ") {
        LineKind::Numbered
    } else if line.starts_with("- ") {
        LineKind::Bullet
    } else {
        LineKind::Text
    };
    Some((kind, strip_inline(line)))
}

/// Converts the text of a line, with single spaces.
fn strip_inline(line: &str) -> String {
    let mut out = String::with_capacity(line.len());
    // Closing marks that lie ahead and will be skipped: the offset of their end, by the offset of their start.
    let mut closing: BTreeMap<usize, usize> = BTreeMap::new();
    let mut offset = 0;
    while let Some(symbol) = line.get(offset..).and_then(|rest| rest.chars().next()) {
        if let Some(end) = closing.remove(&offset) {
            offset = end;
            continue;
        }
        let after = offset + symbol.len_utf8();
        let next = line.get(after..).and_then(|rest| rest.chars().next());
        offset = after;
        match symbol {
            '\\' if next.is_some_and(|it| ESCAPABLE.contains(it)) => {
                out.extend(next);
                offset += 1;
            }
            '*' | '`' => {
                let marks = marks_at(line, after - 1, symbol);
                offset = after - 1 + marks.len();
                match end_of_emphasis(line, offset, marks) {
                    Some(end) if symbol == '*' => drop(closing.insert(end, end + marks.len())),
                    // In code every character stands for itself.
                    Some(end) => {
                        out.push_str(line.get(offset..end).unwrap_or_default());
                        offset = end + marks.len();
                    }
                    None => out.push_str(marks),
                }
            }
            '[' => match end_of_link(line, after) {
                Some((text_end, link_end)) => drop(closing.insert(text_end, link_end)),
                None => out.push(symbol),
            },
            '&' => {
                let rest = line.get(after..).unwrap_or_default();
                if let Some((name, character)) =
                    ENTITIES.iter().find(|(name, _)| rest.starts_with(name))
                {
                    out.push(*character);
                    offset = after + name.len();
                } else {
                    out.push(symbol);
                }
            }
            ' ' | '\t' | '\u{a0}' if out.ends_with(' ') => {}
            '\t' | '\u{a0}' => out.push(' '),
            _ => out.push(symbol),
        }
    }
    out.trim().to_owned()
}

/// Returns the run of equal marks at an offset.
fn marks_at(line: &str, start: usize, mark: char) -> &str {
    let run = line.get(start..).unwrap_or_default();
    let rest = run.trim_start_matches(mark);
    run.get(..run.len() - rest.len()).unwrap_or_default()
}

/// Returns the offset of the marks that close an emphasis whose text begins at `start`.
fn end_of_emphasis(line: &str, start: usize, marks: &str) -> Option<usize> {
    let inside = line.get(start..)?;
    let text = inside.get(..inside.find(marks)?)?;
    let is_escaped = !marks.starts_with('`') && text.ends_with('\\');
    let is_tight = !text.is_empty() && text.trim() == text && !is_escaped;
    is_tight.then_some(start + text.len())
}

/// Returns the end of a link's text, and the end of the whole link.
fn end_of_link(line: &str, start: usize) -> Option<(usize, usize)> {
    let inside = line.get(start..)?;
    let end = inside.find(['[', ']'])?;
    let address = inside.get(end..)?.strip_prefix("](")?;
    let length = address.find([')', ' ', '['])?;
    let is_closed = address.get(length..)?.starts_with(')');
    is_closed.then_some((start + end, start + end + 2 + length + 1))
}

#[cfg(test)]
mod tests {
    use super::{escape_markdown, strip_markdown};

    #[test]
    fn markdown_loses_its_marks_and_keeps_its_lists() {
        for (markdown, text) in [
            ("*Keep* the **keys** in `safe-1`", "Keep the keys in safe-1"),
            ("See [AU-2a.](#au-2_smt.a) first", "See AU-2a. first"),
            ("# Keys\n\nCount \\& number them.", "Keys\n\nCount & number them."),
            ("Do:\n\n- one\n\n- two\n", "Do:\n\n- one\n- two"),
            ("1. one\n1. two\n\n1. three", "1. one\n2. two\n3. three"),
            ("| A |  B |\n|---|----|\n| 1 | 2  |", "A | B\n1 | 2"),
            (" 2 * 3 * 4 [x] \\*", "2 * 3 * 4 [x] *"),
            ("a  b\nc", "a b\nc"),
            ("&lt;a&gt; &amp; b &c", "<a> & b &c"),
            ("*", "*"),
            ("**", "**"),
            ("{{ insert: param, a_b_c }}", "{{ insert: param, a_b_c }}"),
        ] {
            assert_eq!(strip_markdown(markdown), text, "{markdown}");
        }
    }

    #[test]
    fn escaped_text_is_unchanged() {
        for text in ["C:\\temp\\*.log", "a *b* `c` [d](e)", "\\", "**"] {
            assert_eq!(strip_markdown(&escape_markdown(text)), text);
        }
    }

    #[test]
    fn many_unclosed_marks_are_handled_quickly() {
        for mark in ["*a ", "[a ", "**a*", "[a](", "*[", "*"] {
            let text = mark.repeat(200_000);
            assert!(strip_markdown(&text).len() <= text.len(), "{mark}");
        }
    }
}
