//! Converts an HTML mail to the text that its reader sees, with `>` before each quoted line.
//!
//! Struck-out text counts as withdrawn. Hidden text is returned separately, so that the user can be
//! told about it.
//!
//! **Invariant:** time and memory are at most proportional to the length of the HTML.

mod style;

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

use super::reply::EMPHASIS;
use crate::mail::MailError;
use style::MailStyle;

/// Maximum number of open elements, as in browsers.
const MAX_DEPTH: usize = 512;
/// Maximum length of the HTML, in bytes. It may contain pictures.
const MAX_HTML: usize = 4 << 20;
/// Maximum length of the text, in bytes.
const MAX_TEXT: usize = 4 << 20;
/// Number of comparisons with open elements that are allowed for each byte of HTML.
const STEPS_PER_BYTE: usize = 32;

/// Elements that begin and end a line.
const BLOCKS: &str = "address article aside blockquote center dd details div dl dt fieldset figure footer form h1 h2 \
    h3 h4 h5 h6 header hr li main nav ol p pre section table tr ul";
/// Elements without content or end tag.
const VOID: &str = "area base br col embed hr img input link meta param source track wbr";
/// Elements that go on after the end of their parent, until their own end tag.
const FORMATTING: &str = "a b big code em font i nobr s small strike strong tt u";
/// Parts of a table. Their end tags also end an open cell.
const TABLE_PARTS: &str = "table tbody tfoot thead tr td th";

fn is_among(name: &str, names: &str) -> bool {
    names.split(' ').any(|it| it == name)
}

/// Text of an HTML mail.
#[derive(Debug)]
pub(crate) struct HtmlText {
    /// The text that a mail program shows.
    pub shown: String,
    /// The same with the hidden text in its place.
    pub with_hidden: String,
}

/// Converts an HTML mail to text.
pub(crate) fn convert(html: &str) -> Result<HtmlText, MailError> {
    if html.len() > MAX_HTML {
        return Err(MailError::TooLarge);
    }
    // The tokenizer keeps an error for each such character until the text around it ends.
    let html = &html.replace(is_forbidden, "");
    let mut converter = HtmlConverter {
        open: Vec::new(),
        shown: TextLines::default(),
        with_hidden: TextLines::default(),
        steps: 0,
        item_number: None,
    };
    let max_steps = (html.len() + MAX_DEPTH) * STEPS_PER_BYTE;
    for token in tokens(html) {
        if let Token::StartTag(tag) = &token {
            converter.start_element(tag);
        } else if let Token::EndTag(tag) = &token {
            converter.end_element(&String::from_utf8_lossy(&tag.name));
        } else if let Token::String(content) = &token {
            converter.add_text(&String::from_utf8_lossy(content));
        }
        let is_too_long = converter.shown.is_full() || converter.with_hidden.is_full();
        if is_too_long || converter.open.len() > MAX_DEPTH || converter.steps > max_steps {
            return Err(MailError::TooLarge);
        }
    }
    converter.write(MailStyle::default(), TextLines::end_line);
    Ok(HtmlText { shown: converter.shown.finished, with_hidden: converter.with_hidden.finished })
}

/// Returns whether a character is a control character or a noncharacter, which HTML doesn't allow.
fn is_forbidden(character: char) -> bool {
    (character.is_control() && !character.is_ascii_whitespace())
        || matches!(character, '\u{fdd0}'..='\u{fdef}')
        || u32::from(character) & 0xfffe == 0xfffe
}

fn tokens(html: &str) -> impl Iterator<Item = Token> {
    let mut emitter = DefaultEmitter::default();
    // The content of `script`, `style` and `title` is read as text, even if it looks like tags.
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter).flatten()
}

/// An element whose end hasn't been read yet.
#[derive(Debug)]
struct OpenElement {
    name: String,
    style: MailStyle,
    is_block: bool,
    is_formatting: bool,
    /// Number of the next item, in a numbered list.
    next_number: Option<usize>,
}

impl OpenElement {
    /// Returns whether end tags inside it can't end the elements around it.
    fn is_boundary(&self) -> bool {
        matches!(self.name.as_str(), "table" | "td" | "th" | "caption" | "template" | "object")
    }
}

/// State of a conversion between two tokens.
#[derive(Debug)]
struct HtmlConverter {
    open: Vec<OpenElement>,
    shown: TextLines,
    with_hidden: TextLines,
    /// Number of comparisons so far.
    steps: usize,
    /// Number of the item of a list whose text hasn't begun yet.
    item_number: Option<usize>,
}

impl HtmlConverter {
    fn current_style(&self) -> MailStyle {
        self.open.last().map_or_default(|it| it.style)
    }

    fn start_element(&mut self, tag: &StartTag<()>) {
        let name = String::from_utf8_lossy(&tag.name).into_owned();
        let is_block = is_among(&name, BLOCKS);
        self.end_implied(&name);
        let parent = self.current_style();
        let style = parent.of_child(&name, tag);
        // A line break inside a quotation still belongs to it, so the line has the depth of the
        // parent.
        let place = MailStyle { quotes: parent.quotes, ..style };
        match name.as_str() {
            "br" => self.write(place, TextLines::break_line),
            "td" | "th" => self.write(place, |text, _| text.line.push(' ')),
            _ if is_block => self.write(place, TextLines::end_line),
            _ => {}
        }
        if name == "li" && !style.is_hidden {
            let next = self.open.last_mut().and_then(|it| it.next_number.as_mut());
            self.item_number = next.map(|it| std::mem::replace(it, it.saturating_add(1)));
        }
        // Browsers ignore the slash in `<div/>`. It matters only if the element hides what follows.
        let is_empty = is_among(&name, VOID) || (tag.self_closing && style.is_shown());
        if !is_empty {
            let is_formatting = is_among(&name, FORMATTING);
            let start =
                || str::from_utf8(tag.attributes.get(b"start".as_slice())?).ok()?.parse().ok();
            let next_number = (name == "ol").then(|| start().unwrap_or(1));
            self.open.push(OpenElement { name, style, is_block, is_formatting, next_number });
        }
    }

    /// Ends the open elements whose end tag may be left out before the element `next`.
    fn end_implied(&mut self, next: &str) {
        if is_among(next, BLOCKS) && next != "table" {
            self.end_element("p");
        }
        let siblings: &[&str] = match next {
            "td" | "th" => &["td", "th"],
            "tr" => &["tr"],
            "li" => &["li"],
            "dd" | "dt" => &["dd", "dt"],
            _ => return,
        };
        let is_list = |name: &str| matches!(name, "table" | "ul" | "ol" | "dl");
        let found =
            self.find_open(|it| siblings.contains(&it.name.as_str()), |it| is_list(&it.name));
        if let Some(index) = found {
            self.close_from(index);
        }
    }

    fn end_element(&mut self, name: &str) {
        // Text after these end tags is still part of the body.
        if matches!(name, "body" | "html") {
            return;
        }
        let is_named = |it: &OpenElement| it.name == name;
        if is_among(name, FORMATTING) {
            if let Some(index) = self.find_open(is_named, OpenElement::is_boundary) {
                self.open.remove(index);
            }
            return;
        }
        let found = if is_among(name, TABLE_PARTS) {
            self.find_open(is_named, |it| it.name == "table")
        } else if is_among(name, BLOCKS) {
            self.find_open(is_named, OpenElement::is_boundary)
        } else {
            self.find_open(is_named, |it| it.is_block || it.is_boundary())
        };
        if let Some(index) = found {
            self.close_from(index);
        }
    }

    /// Returns the index of the innermost wanted element, unless a barrier is inside it.
    fn find_open(
        &mut self,
        is_wanted: impl Fn(&OpenElement) -> bool,
        is_barrier: impl Fn(&OpenElement) -> bool,
    ) -> Option<usize> {
        let index = self.open.iter().rposition(|it| is_wanted(it) || is_barrier(it));
        self.steps += self.open.len() - index.unwrap_or(0);
        index.filter(|index| self.open.get(*index).is_some_and(&is_wanted))
    }

    /// Ends the open element with this index, and those in it.
    fn close_from(&mut self, index: usize) {
        let closed = self.open.split_off(index);
        for element in closed.iter().rev().filter(|it| it.is_block) {
            self.write(element.style, TextLines::end_line);
        }
        self.item_number.take_if(|_| closed.iter().any(|it| it.name == "li"));
        let parent = self.current_style();
        let mut outer = parent;
        for mut element in closed {
            let conceals = outer.is_shown() && !element.style.is_shown();
            outer = element.style;
            if element.is_boundary() {
                break;
            }
            if element.is_formatting && conceals {
                element.style.quotes = parent.quotes;
                self.open.push(element);
            }
        }
    }

    fn add_text(&mut self, content: &str) {
        let style = self.current_style();
        if style.is_withdrawn {
            return;
        }
        if let Some(number) = self.item_number.take_if(|_| !content.trim().is_empty()) {
            self.add_text(&format!("{number}. "));
        }
        if style.is_shown() {
            self.shown.add_text(content, style);
        }
        self.with_hidden.add_text(content, style);
    }

    /// Makes a change of the layout, such as a line break, in the texts in which an element with
    /// `style` takes space.
    fn write(&mut self, style: MailStyle, change: impl Fn(&mut TextLines, usize)) {
        if !style.is_hidden {
            change(&mut self.shown, style.quotes);
        }
        change(&mut self.with_hidden, style.quotes);
    }
}

/// Text that is being built.
#[derive(Debug, Default)]
struct TextLines {
    finished: String,
    /// The current line, without its `>` prefix.
    line: String,
    /// Whether a part of the current line stands out.
    is_emphasised: bool,
}

impl TextLines {
    fn is_full(&self) -> bool {
        self.finished.len() + self.line.len() > MAX_TEXT
    }

    fn add_text(&mut self, content: &str, style: MailStyle) {
        self.is_emphasised |= style.is_emphasised && content.contains(char::is_alphanumeric);
        for character in content.chars() {
            match character {
                _ if self.is_full() => return,
                '\n' if style.is_preformatted => self.break_line(style.quotes),
                ' ' | '\t' | '\r' | '\n' if self.line.ends_with(' ') => {}
                '\t' | '\r' | '\n' => self.line.push(' '),
                other => self.line.push(other),
            }
        }
    }

    /// Ends the current line if it isn't empty.
    fn end_line(&mut self, quotes: usize) {
        if !self.line.trim_matches(' ').is_empty() {
            self.break_line(quotes);
        }
        self.line.clear();
    }

    fn break_line(&mut self, quotes: usize) {
        let line = format!("{} {}", ">".repeat(quotes), self.line.trim_matches(' '));
        self.finished.push_str(line.trim_matches(' '));
        // Guests choose a level by marking its line: `3 = Defined`.
        if std::mem::take(&mut self.is_emphasised) && self.line.contains(" = ") {
            self.finished.push(EMPHASIS);
        }
        self.finished.push('\n');
        self.line.clear();
    }
}

#[cfg(test)]
mod tests;
