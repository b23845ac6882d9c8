//! Converts an HTML mail to text, with `>` before each quoted line.

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

/// Elements that begin and end a line.
const BLOCK_ELEMENTS: &[&[u8]] = &[
    b"address",
    b"article",
    b"blockquote",
    b"body",
    b"dd",
    b"div",
    b"dl",
    b"dt",
    b"footer",
    b"form",
    b"h1",
    b"h2",
    b"h3",
    b"h4",
    b"h5",
    b"h6",
    b"header",
    b"hr",
    b"li",
    b"ol",
    b"p",
    b"pre",
    b"section",
    b"table",
    b"tr",
    b"ul",
];

/// Elements whose content is skipped. Struck-out text counts as withdrawn.
const SKIPPED: &[&[u8]] = &[b"head", b"style", b"script", b"title", b"s", b"strike", b"del"];

/// Converts an HTML mail to text.
pub(super) fn convert(html: &str) -> String {
    let mut emitter = DefaultEmitter::default();
    // The content of `script`, `style` and `title` is read as text, even if it looks like tags.
    emitter.naively_switch_states(true);
    let mut text = HtmlText::default();
    for token in Tokenizer::new_with_emitter(html, emitter) {
        match token {
            Ok(Token::StartTag(tag)) => text.start_element(&tag),
            Ok(Token::EndTag(tag)) => text.end_element(&tag.name),
            Ok(Token::String(content)) => text.add_text(&String::from_utf8_lossy(&content)),
            Ok(_) => {}
        }
    }
    text.end_line();
    text.finished_lines
}

/// Text that is being built.
#[derive(Debug, Default)]
struct HtmlText {
    finished_lines: String,
    /// The current line, without its `>` prefix.
    line: String,
    /// Number of open quotations.
    quotes: usize,
    /// Open elements whose content is skipped.
    skipped: Vec<Vec<u8>>,
    /// Number of open `pre` elements, in which line breaks count.
    preformatted: usize,
}

impl HtmlText {
    fn start_element(&mut self, tag: &StartTag<()>) {
        let name: &[u8] = &tag.name;
        if BLOCK_ELEMENTS.contains(&name) {
            self.end_line();
            // These elements can't be in the head, whose end tag may be left out.
            self.end_skipped(b"head");
        }
        match name {
            b"br" => self.break_line(),
            b"td" | b"th" => self.line.push(' '),
            b"blockquote" => self.quotes += 1,
            b"pre" => self.preformatted += 1,
            _ if SKIPPED.contains(&name) && !tag.self_closing => self.skipped.push(name.to_vec()),
            _ => {}
        }
    }

    fn end_element(&mut self, name: &[u8]) {
        if BLOCK_ELEMENTS.contains(&name) {
            self.end_line();
        }
        match name {
            b"blockquote" => self.quotes = self.quotes.saturating_sub(1),
            b"pre" => self.preformatted = self.preformatted.saturating_sub(1),
            _ => self.end_skipped(name),
        }
    }

    /// Ends the skipped element `name` with everything in it, if it is open.
    fn end_skipped(&mut self, name: &[u8]) {
        if let Some(index) = self.skipped.iter().rposition(|it| it == name) {
            self.skipped.truncate(index);
        }
    }

    fn add_text(&mut self, content: &str) {
        if !self.skipped.is_empty() {
            return;
        }
        for character in content.chars() {
            match character {
                '\n' if self.preformatted > 0 => self.break_line(),
                ' ' | '\t' | '\r' | '\n' if self.line.ends_with(' ') => {}
                '\t' | '\r' | '\n' => self.line.push(' '),
                other => self.line.push(other),
            }
        }
    }

    /// Ends the current line if it isn't empty.
    fn end_line(&mut self) {
        if !self.line.trim_matches(' ').is_empty() {
            self.break_line();
        }
        self.line.clear();
    }

    fn break_line(&mut self) {
        let marks = ">".repeat(self.quotes);
        let space = if self.quotes > 0 { " " } else { "" };
        self.finished_lines.push_str(
            format!("{marks}{space}{}", self.line.trim_matches(' ')).trim_end_matches(' '),
        );
        self.finished_lines.push('\n');
        self.line.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_head_ends_where_the_body_begins_even_without_an_end_tag() {
        assert_eq!(convert("<head><title>Re: Review</title><body><p>L1: 3</p>"), "L1: 3\n");
    }
}
