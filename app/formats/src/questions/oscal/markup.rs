//! Conversion of OSCAL prose from Markdown to plain text.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// Bytes of a text that are read. The parser needs many times their size in memory, and a pack
/// keeps far less.
const MAX_BYTES: usize = 100_000;
/// Depth of nested lists from which items aren't indented further.
const MAX_INDENT: usize = 4;

/// Converts Markdown to plain text. The markup of emphasis, links, headings and tables is removed;
/// list markers are kept.
pub(super) fn strip_markdown(markdown: &str) -> String {
    let markdown = markdown.get(..markdown.floor_char_boundary(MAX_BYTES)).unwrap_or_default();
    let mut text = PlainText::default();
    for event in Parser::new_ext(markdown, parser_options(markdown)) {
        text.add_event(event);
    }
    text.out.trim_end().to_owned()
}

/// Enables tables, unless the text could be one that is mostly empty. The parser fills short rows
/// with cells, so a hostile text of a few kilobytes could unfold to hundreds of thousands.
fn parser_options(markdown: &str) -> Options {
    let columns = markdown.lines().map(|it| it.matches('|').count()).max().unwrap_or(0);
    let cells = columns.saturating_mul(markdown.matches(['\n', '\r']).count());
    if cells <= markdown.len() { Options::ENABLE_TABLES } else { Options::empty() }
}

/// Plain text that is being written.
#[derive(Debug, Default)]
struct PlainText {
    out: String,
    /// Open lists, the outermost first, each with the number of its next item; `None` for bullets.
    lists: Vec<Option<u64>>,
    /// Whether a marker ends the text, so that the next block continues its line.
    is_after_marker: bool,
}

impl PlainText {
    fn add_event(&mut self, event: Event<'_>) {
        match event {
            Event::Start(tag) => self.begin_element(&tag),
            Event::End(TagEnd::List(_)) => drop(self.lists.pop()),
            Event::End(TagEnd::TableCell) => self.add_text(" | "),
            Event::End(TagEnd::TableHead | TagEnd::TableRow) => {
                self.out.truncate(self.out.strip_suffix("| ").unwrap_or(&self.out).len());
            }
            // OSCAL has no HTML, so angle brackets are part of the text.
            Event::Text(text) | Event::Code(text) | Event::Html(text) | Event::InlineHtml(text) => {
                self.add_text(&text);
            }
            Event::SoftBreak | Event::HardBreak => self.begin_line("\n"),
            Event::End(_)
            | Event::Rule
            | Event::InlineMath(_)
            | Event::DisplayMath(_)
            | Event::FootnoteReference(_)
            | Event::TaskListMarker(_) => {}
        }
    }

    fn begin_element(&mut self, tag: &Tag<'_>) {
        let is_block = matches!(
            tag,
            Tag::Paragraph
                | Tag::Heading { .. }
                | Tag::BlockQuote(_)
                | Tag::CodeBlock(_)
                | Tag::HtmlBlock
                | Tag::List(_)
                | Tag::Table(_)
        );
        if is_block && !self.is_after_marker {
            self.begin_line(if self.lists.is_empty() { "\n\n" } else { "\n" });
        }
        if let Tag::List(first_number) = tag {
            self.lists.push(*first_number);
        } else if matches!(tag, Tag::Item) {
            self.begin_item();
        } else if matches!(tag, Tag::BlockQuote(_)) {
            // A text such as “> 5 days” would change its meaning without the mark.
            self.add_marker("> ");
        } else if matches!(tag, Tag::TableRow) {
            self.begin_line("\n");
        }
    }

    fn begin_item(&mut self) {
        if !self.out.ends_with('\n') {
            self.begin_line("\n");
        }
        let indent = "  ".repeat(self.lists.len().saturating_sub(1).min(MAX_INDENT));
        let marker = if let Some(Some(next)) = self.lists.last_mut() {
            let number = std::mem::replace(next, next.saturating_add(1));
            format!("{indent}{number}. ")
        } else {
            format!("{indent}- ")
        };
        self.add_marker(&marker);
    }

    /// Replaces the white space at the end by line breaks. The text never begins with one.
    fn begin_line(&mut self, breaks: &str) {
        self.out.truncate(self.out.trim_end().len());
        if !self.out.is_empty() {
            self.out.push_str(breaks);
        }
        self.is_after_marker = false;
    }

    fn add_marker(&mut self, marker: &str) {
        self.out.push_str(marker);
        self.is_after_marker = true;
    }

    /// Appends text with single spaces, and with none at the start of a line.
    fn add_text(&mut self, text: &str) {
        for symbol in text.chars() {
            if !matches!(symbol, ' ' | '\t' | '\u{a0}') {
                self.out.push(symbol);
            } else if !self.out.is_empty() && !self.out.ends_with([' ', '\n']) {
                self.out.push(' ');
            }
        }
        self.is_after_marker = false;
    }
}

#[cfg(test)]
mod tests {
    use super::strip_markdown;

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
            ("_Keep_ the\\_keys &copy;", "Keep the_keys ©"),
            ("1. one\n   - inner\n1. two", "1. one\n  - inner\n2. two"),
            ("> 5 days", "> 5 days"),
            ("Enter <name> here", "Enter <name> here"),
            ("a *", "a *"),
            ("**", "**"),
            ("{{ insert: param, a_b_c }}", "{{ insert: param, a_b_c }}"),
        ] {
            assert_eq!(strip_markdown(markdown), text, "{markdown}");
        }
    }

    #[test]
    fn a_table_of_empty_cells_is_not_unfolded() {
        let table = ["a|".repeat(500), "-|".repeat(500), "a\n".repeat(500)].join("\n");
        assert!(strip_markdown(&table).contains("-|-"), "it stays a text");
    }

    #[test]
    fn many_unclosed_marks_are_handled_quickly() {
        for mark in ["*a ", "[a ", "**a*", "[a](", "*[", "*", "> "] {
            let text = mark.repeat(200_000);
            assert!(strip_markdown(&text).len() <= text.len(), "{mark}");
        }
    }
}
