//! Parses comments and notes as a small subset of Markdown.
//!
//! Bold, italics, code, lists, quotes and links are recognised. Headings become bold lines, images
//! become their description and address, and HTML stays text. Nothing is loaded. A text that is too
//! expensive to parse stays as written.

use std::sync::Arc;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// Maximum length of a text that is parsed, in bytes.
const MAX_BYTES: usize = 20_000;

/// Maximum number of spans in a parsed text.
const MAX_SPANS: usize = 2_000;

/// Deepest level of a list that is still indented further.
const MAX_DEPTH: usize = 4;

/// A text as formatted lines.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FormattedText {
    /// Its paragraphs and items.
    pub lines: Vec<FormattedLine>,
}

/// A paragraph, an item of a list or a line of code.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FormattedLine {
    /// Marker before the line.
    pub marker: LineMarker,
    /// Indentation level.
    pub depth: usize,
    /// Text in spans of one style.
    pub spans: Vec<TextSpan>,
}

/// Marker before a line.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum LineMarker {
    #[default]
    None,
    /// The mark of an unordered list.
    Bullet,
    /// A number.
    Number(u64),
    /// The mark of a quote.
    Quote,
}

/// A piece of text with one style.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TextSpan {
    /// The text.
    pub text: String,
    pub style: SpanStyle,
    /// Link target, if any.
    pub link: Option<Arc<str>>,
}

/// Style of a span.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SpanStyle {
    pub strong: bool,
    pub italic: bool,
    pub code: bool,
}

impl FormattedText {
    /// Parses `text`.
    pub fn new(text: &str) -> Self {
        if text.len() > MAX_BYTES {
            return Self::unparsed(text);
        }
        let mut parser = TextParser::default();
        for event in Parser::new_ext(text, Options::empty()) {
            parser.handle(event);
            if parser.span_count > MAX_SPANS {
                return Self::unparsed(text);
            }
        }
        parser.end_line();
        Self { lines: parser.lines }
    }

    /// Returns `text` as one line, as it was typed.
    fn unparsed(text: &str) -> Self {
        let style = SpanStyle::default();
        let span = TextSpan { text: text.trim_end().to_owned(), style, link: None };
        Self { lines: vec![FormattedLine { spans: vec![span], ..FormattedLine::default() }] }
    }

    /// Returns the text if it has no formatting.
    pub fn as_plain_text(&self) -> Option<&str> {
        match self.lines.as_slice() {
            [FormattedLine { marker: LineMarker::None, depth: 0, spans }] => match spans.as_slice()
            {
                [TextSpan { text, style, link: None }] if *style == SpanStyle::default() => {
                    Some(text)
                }
                _ => None,
            },
            _ => None,
        }
    }
}

/// Returns `text` with its markup reduced to list and quote marks, for single lines and files
/// without formatting.
pub fn plain_text(text: &str) -> String {
    let line = |it: &FormattedLine| {
        let marker = match it.marker {
            LineMarker::None => String::new(),
            LineMarker::Bullet => "- ".to_owned(),
            LineMarker::Number(n) => format!("{n}. "),
            LineMarker::Quote => "> ".to_owned(),
        };
        let content: String = it.spans.iter().map(span_text).collect();
        format!("{}{marker}{content}", "  ".repeat(it.depth))
    };
    FormattedText::new(text).lines.iter().map(line).collect::<Vec<_>>().join("\n")
}

/// Returns the text of `span`, followed by its address if that differs.
fn span_text(span: &TextSpan) -> String {
    match &span.link {
        Some(link) if **link != *span.text => format!("{} ({link})", span.text),
        Some(_) | None => span.text.clone(),
    }
}

/// Returns whether a click may open `address`: only web and mail addresses are allowed.
pub fn may_open(address: &str) -> bool {
    let has_prefix = |prefix: &str| {
        address.get(..prefix.len()).is_some_and(|it| it.eq_ignore_ascii_case(prefix))
    };
    ["https://", "http://", "mailto:"].into_iter().any(has_prefix)
        && !address.chars().any(|it| it.is_control() || it.is_whitespace())
}

/// State of the parser: finished lines, the current line, and the open tags.
#[derive(Default)]
struct TextParser {
    lines: Vec<FormattedLine>,
    line: FormattedLine,
    style: SpanStyle,
    link: Option<Arc<str>>,
    /// Open lists, each with the number of its next item if it is ordered.
    lists: Vec<Option<u64>>,
    /// Number of open quotes.
    quotes: usize,
    /// Number of open bold tags.
    strong: usize,
    /// Number of open italic tags.
    italic: usize,
    /// Address of the open image.
    image: Option<String>,
    /// Whether the next text is the first of a list item.
    starts_item: bool,
    /// Number of spans so far, which limits the cost.
    span_count: usize,
}

impl TextParser {
    fn handle(&mut self, event: Event<'_>) {
        match event {
            Event::Start(tag) => self.start(tag),
            Event::End(tag) => self.end(tag),
            Event::Code(text) => {
                self.style.code = true;
                self.add_span(&text);
                self.style.code = false;
            }
            // HTML is text like any other.
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => self.add_text(&text),
            // A single line break is kept, unlike in Markdown, because users expect it.
            Event::SoftBreak | Event::HardBreak => self.add_span("\n"),
            Event::Rule => self.end_line(),
            Event::InlineMath(text) | Event::DisplayMath(text) | Event::FootnoteReference(text) => {
                self.add_span(&text);
            }
            Event::TaskListMarker(_) => {}
        }
    }

    fn start(&mut self, tag: Tag<'_>) {
        match tag {
            Tag::Paragraph | Tag::HtmlBlock => self.begin_line(),
            Tag::Heading { .. } => {
                self.begin_line();
                self.strong += 1;
            }
            Tag::BlockQuote(_) => {
                self.end_line();
                self.quotes += 1;
            }
            Tag::CodeBlock(_) => {
                self.begin_line();
                self.style.code = true;
            }
            Tag::List(first) => {
                self.end_line();
                self.lists.push(first);
            }
            Tag::Item => {
                self.end_line();
                self.starts_item = true;
                self.begin_line();
            }
            Tag::Emphasis => self.italic += 1,
            Tag::Strong => self.strong += 1,
            Tag::Link { dest_url, .. } => {
                self.link = may_open(&dest_url).then(|| Arc::from(&*dest_url));
            }
            Tag::Image { dest_url, .. } => self.image = Some(dest_url.into_string()),
            Tag::FootnoteDefinition(_)
            | Tag::DefinitionList
            | Tag::DefinitionListTitle
            | Tag::DefinitionListDefinition
            | Tag::Table(_)
            | Tag::TableHead
            | Tag::TableRow
            | Tag::TableCell
            | Tag::Strikethrough
            | Tag::Superscript
            | Tag::Subscript
            | Tag::MetadataBlock(_) => {}
        }
        self.update_style();
    }

    fn end(&mut self, tag: TagEnd) {
        match tag {
            TagEnd::Paragraph | TagEnd::HtmlBlock | TagEnd::Item => self.end_line(),
            TagEnd::Heading(_) => {
                self.end_line();
                self.strong = self.strong.saturating_sub(1);
            }
            TagEnd::BlockQuote(_) => {
                self.end_line();
                self.quotes = self.quotes.saturating_sub(1);
            }
            TagEnd::CodeBlock => {
                self.style.code = false;
                self.end_line();
            }
            TagEnd::List(_) => {
                self.end_line();
                self.lists.pop();
            }
            TagEnd::Emphasis => self.italic = self.italic.saturating_sub(1),
            TagEnd::Strong => self.strong = self.strong.saturating_sub(1),
            TagEnd::Link => self.link = None,
            TagEnd::Image => {
                if let Some(address) = self.image.take() {
                    self.add_span(&format!(" ({address})"));
                }
            }
            TagEnd::FootnoteDefinition
            | TagEnd::DefinitionList
            | TagEnd::DefinitionListTitle
            | TagEnd::DefinitionListDefinition
            | TagEnd::Table
            | TagEnd::TableHead
            | TagEnd::TableRow
            | TagEnd::TableCell
            | TagEnd::Strikethrough
            | TagEnd::Superscript
            | TagEnd::Subscript
            | TagEnd::MetadataBlock(_) => {}
        }
        self.update_style();
    }

    /// Updates the current style from the open tags.
    fn update_style(&mut self) {
        self.style.strong = self.strong > 0;
        self.style.italic = self.italic > 0;
    }

    fn begin_line(&mut self) {
        // The first paragraph of a list item is on the same line as its mark.
        if !self.line.spans.is_empty() {
            self.end_line();
        }
        self.line.depth = self.lists.len().saturating_sub(1).min(MAX_DEPTH);
        if std::mem::take(&mut self.starts_item) {
            self.line.marker = match self.lists.last_mut() {
                Some(Some(number)) => {
                    let marker = LineMarker::Number(*number);
                    *number = number.saturating_add(1);
                    marker
                }
                Some(None) | None => LineMarker::Bullet,
            };
        } else if self.quotes > 0 && self.line.marker == LineMarker::None {
            self.line.marker = LineMarker::Quote;
        }
    }

    fn end_line(&mut self) {
        let mut line = std::mem::take(&mut self.line);
        if let Some(last) = line.spans.last_mut() {
            last.text.truncate(last.text.trim_end_matches('\n').len());
            self.lines.push(line);
        }
    }

    /// Adds text. Addresses in it become links.
    fn add_text(&mut self, text: &str) {
        if self.link.is_some() || self.style.code {
            return self.add_span(text);
        }
        let mut rest = text;
        while let Some(at) = ["https://", "http://"].iter().filter_map(|it| rest.find(it)).min() {
            let (before, from_address) = rest.split_at(at);
            let end = from_address.find(char::is_whitespace).unwrap_or(from_address.len());
            // Punctuation at the end belongs to the sentence.
            let address = from_address
                .split_at(end)
                .0
                .trim_end_matches(['.', ',', ';', ':', ')', '!', '?', '>', '"', '”']);
            self.add_span(before);
            self.link = may_open(address).then(|| Arc::from(address));
            self.add_span(address);
            self.link = None;
            rest = from_address.split_at(address.len()).1;
            self.span_count += 1;
            if self.span_count > MAX_SPANS {
                return;
            }
        }
        self.add_span(rest);
    }

    fn add_span(&mut self, text: &str) {
        if text.is_empty() {
            return;
        }
        self.span_count += 1;
        match self.line.spans.last_mut() {
            Some(last) if last.style == self.style && last.link == self.link => {
                last.text.push_str(text);
            }
            Some(_) | None => {
                let style = self.style;
                let link = self.link.clone();
                self.line.spans.push(TextSpan { text: text.to_owned(), style, link });
            }
        }
    }
}

#[cfg(test)]
mod tests;
