//! Reader for OSCAL in XML, which returns the same tree as for JSON.
//!
//! Files with a document type are refused, so a file can't define entities or refer to other files.

use muster_model::framework::parse::tree::{LocatedValue, TableEntry, ValueData};
use quick_xml::{
    XmlVersion,
    events::{BytesStart, Event},
    reader::Reader,
};

use super::markup::escape_markdown;
use crate::{ImportError, ImportProblem, SourceFile, source};

/// Maximum nesting depth.
const MAX_DEPTH: usize = 64;
/// Maximum number of elements.
const MAX_ELEMENTS: usize = 500_000;

/// Elements that are lists in JSON, with the key of the list.
const LISTS: [(&str, &str); 25] = [
    ("group", "groups"),
    ("control", "controls"),
    ("part", "parts"),
    ("prop", "props"),
    ("param", "params"),
    ("link", "links"),
    ("party", "parties"),
    ("role", "roles"),
    ("import", "imports"),
    ("include-controls", "include-controls"),
    ("exclude-controls", "exclude-controls"),
    ("with-id", "with-ids"),
    ("matching", "matching"),
    ("set-parameter", "set-parameters"),
    ("alter", "alters"),
    ("add", "adds"),
    ("remove", "removes"),
    ("value", "values"),
    ("choice", "choice"),
    ("resource", "resources"),
    ("rlink", "rlinks"),
    ("guideline", "guidelines"),
    ("constraint", "constraints"),
    ("test", "tests"),
    ("insert-controls", "insert-controls"),
];
/// Elements with text, which may contain inline elements.
const TEXT_ELEMENTS: [&str; 12] = [
    "title",
    "version",
    "name",
    "label",
    "with-id",
    "value",
    "choice",
    "published",
    "last-modified",
    "short-name",
    "text",
    "expression",
];
/// Elements whose text is Markdown in JSON.
const MARKDOWN_ELEMENTS: [&str; 4] = ["title", "label", "choice", "text"];
/// Elements whose paragraphs are joined into one text in JSON.
const PROSE_ELEMENTS: [&str; 3] = ["remarks", "description", "usage"];
/// Elements that are paragraphs.
const PARAGRAPHS: [&str; 9] = ["p", "li", "pre", "h1", "h2", "h3", "td", "th", "blockquote"];
/// Elements for parts of a paragraph.
const INLINE_ELEMENTS: [&str; 9] = ["a", "em", "strong", "i", "b", "code", "sub", "sup", "span"];
/// Elements that are lists in prose.
const LIST_ELEMENTS: [&str; 2] = ["ul", "ol"];

/// Returns whether a text is OSCAL, judged by its first element.
pub(crate) fn is_oscal(text: &str) -> bool {
    let mut reader = Reader::from_str(text);
    // Declarations, comments and blank text may precede the first element.
    for _ in 0..64 {
        match reader.read_event() {
            Ok(Event::Start(start)) => {
                return ["catalog", "profile"].contains(&start.local_name().as_ref());
            }
            Ok(Event::Eof) | Err(_) => return false,
            Ok(_) => {}
        }
    }
    false
}

/// Reads a file.
pub(crate) fn read_xml(file: &SourceFile<'_>) -> Result<LocatedValue, ImportError> {
    let text = source::read_text(file)?;
    let mut builder = XmlTreeBuilder {
        path: file.path,
        text,
        counted_to: 0,
        line: 1,
        elements: 0,
        open: Vec::new(),
    };
    let mut reader = Reader::from_str(text);
    loop {
        let event = reader.read_event();
        builder.advance_to(reader.buffer_position());
        match event {
            Err(err) => return builder.fail(&format!("this is not XML: {err}")),
            Ok(event) => {
                if let Some(closed) = builder.handle_event(event)? {
                    return Ok(closed);
                }
            }
        }
    }
}

/// An element that is not closed yet.
struct OpenElement {
    name: String,
    line: u32,
    entries: Vec<TableEntry>,
    text: String,
    /// Number of list items so far.
    item_count: usize,
}

struct XmlTreeBuilder<'a> {
    path: &'a str,
    text: &'a str,
    /// Offset up to which lines are counted.
    counted_to: usize,
    line: u32,
    elements: usize,
    open: Vec<OpenElement>,
}

impl XmlTreeBuilder<'_> {
    fn fail<T>(&self, what: &str) -> Result<T, ImportError> {
        let hint = "take the file as it was published, or its JSON";
        Err(ImportError::Broken(ImportProblem::new(self.path, Some(self.line), what, hint)))
    }

    /// Updates the current line.
    fn advance_to(&mut self, position: u64) {
        let end = usize::try_from(position).unwrap_or(usize::MAX).min(self.text.len());
        let passed = self.text.as_bytes().get(self.counted_to..end).unwrap_or_default();
        let lines = passed.split(|it| *it == b'\n').skip(1).count();
        self.line = self.line.saturating_add(u32::try_from(lines).unwrap_or(u32::MAX));
        self.counted_to = end.max(self.counted_to);
    }

    /// Processes an event. Returns the tree once its root element is closed.
    fn handle_event(&mut self, event: Event<'_>) -> Result<Option<LocatedValue>, ImportError> {
        match event {
            Event::Start(start) => self.begin_element(&start).map(|()| None),
            Event::Empty(start) => {
                self.begin_element(&start)?;
                self.end_element()
            }
            Event::End(_) => self.end_element(),
            Event::Text(text) => {
                self.add_text(&text.xml_content(XmlVersion::Explicit1_0));
                Ok(None)
            }
            Event::CData(text) => {
                self.add_text(&text.xml_content(XmlVersion::Explicit1_0));
                Ok(None)
            }
            Event::GeneralRef(name) => self.add_reference(&name),
            Event::DocType(_) => {
                self.fail("the file defines a document type, which OSCAL never does")
            }
            Event::Eof => self.fail("the file ends too early"),
            Event::Comment(_) | Event::Decl(_) | Event::PI(_) => Ok(None),
        }
    }

    /// Adds a character that is given by number or name, such as `&amp;`.
    fn add_reference(
        &mut self,
        name: &quick_xml::events::BytesRef<'_>,
    ) -> Result<Option<LocatedValue>, ImportError> {
        if let Ok(Some(char)) = name.resolve_char_ref() {
            self.add_text(&char.to_string());
            return Ok(None);
        }
        let word = name.xml_content(XmlVersion::Explicit1_0);
        let known = [("amp", "&"), ("lt", "<"), ("gt", ">"), ("quot", "\""), ("apos", "'")];
        let Some((_, char)) = known.iter().find(|(known_name, _)| *known_name == word) else {
            return self.fail("an entity is named here that the file cannot know");
        };
        self.add_text(char);
        Ok(None)
    }

    fn add_text(&mut self, text: &str) {
        if let Some(open) = self.open.last_mut() {
            open.text.push_str(text);
        }
    }

    fn begin_element(&mut self, start: &BytesStart<'_>) -> Result<(), ImportError> {
        self.elements += 1;
        if self.open.len() >= MAX_DEPTH {
            return self.fail("the file is nested too deeply");
        }
        if self.elements > MAX_ELEMENTS {
            return self.fail("the file has more than 500,000 elements");
        }
        let line = self.line;
        let mut entries = Vec::new();
        for attribute in start.attributes() {
            let value = attribute
                .as_ref()
                .ok()
                .and_then(|it| it.normalized_value(XmlVersion::Explicit1_0).ok());
            let (Ok(attribute), Some(value)) = (&attribute, value) else {
                return self.fail("an attribute is broken here");
            };
            let key = attribute.key.local_name().as_ref().to_owned();
            entries.push(new_entry(&key, line, ValueData::Text(value.into_owned())));
        }
        let name = start.local_name().as_ref().to_owned();
        self.open.push(OpenElement { name, line, entries, text: String::new(), item_count: 0 });
        Ok(())
    }

    fn end_element(&mut self) -> Result<Option<LocatedValue>, ImportError> {
        let Some(closed) = self.open.pop() else {
            return self.fail("an element is closed that is not open");
        };
        let Some(parent) = self.open.last_mut() else {
            let root = LocatedValue { line: closed.line, data: ValueData::Table(closed.entries) };
            let data = ValueData::Table(vec![TableEntry {
                key: closed.name,
                line: closed.line,
                value: root,
            }]);
            return Ok(Some(LocatedValue { line: closed.line, data }));
        };
        let name = closed.name.as_str();
        let is_inside_text = TEXT_ELEMENTS.contains(&parent.name.as_str())
            || PARAGRAPHS.contains(&parent.name.as_str());
        if name == "insert" {
            let id =
                closed.entries.iter().find(|it| ["id-ref", "param-id"].contains(&it.key.as_str()));
            let id = id.and_then(|it| it.value.text_value()).unwrap_or_default();
            parent.text.push_str(&["{{ insert: param, ", id, " }}"].concat());
        } else if name == "q" {
            parent.text.push_str(&["\"", &closed.text, "\""].concat());
        } else if PARAGRAPHS.contains(&name) {
            end_paragraph(parent, &closed);
        } else if name == "tr" {
            let cells = closed.plain_text();
            add_paragraph(parent, closed.line, cells.strip_prefix("| ").unwrap_or(&cells));
        } else if name == "table" {
            // The rows become the lines of one paragraph.
            add_paragraph(parent, closed.line, &closed.paragraphs().replace("\n\n", "\n"));
        } else if LIST_ELEMENTS.contains(&name) {
            add_paragraph(parent, closed.line, &closed.paragraphs());
        } else if is_inside_text || INLINE_ELEMENTS.contains(&name) {
            parent.text.push_str(&closed.text);
        } else {
            let text = closed.plain_text();
            let data = if MARKDOWN_ELEMENTS.contains(&name) {
                ValueData::Text(escape_markdown(&text))
            } else if TEXT_ELEMENTS.contains(&name) {
                ValueData::Text(text)
            } else if PROSE_ELEMENTS.contains(&name) {
                ValueData::Text(closed.paragraphs())
            } else {
                ValueData::Table(closed.entries)
            };
            add_element(parent, &closed.name, LocatedValue { line: closed.line, data });
        }
        Ok(None)
    }
}

fn new_entry(key: &str, line: u32, data: ValueData) -> TableEntry {
    TableEntry { key: key.to_owned(), line, value: LocatedValue { line, data } }
}

impl OpenElement {
    /// Returns the text with single spaces.
    fn plain_text(&self) -> String {
        self.text.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Returns the paragraphs inside the element.
    fn paragraphs(&self) -> String {
        let prose = self.entries.iter().find(|it| it.key == "prose");
        prose.and_then(|it| it.value.text_value()).unwrap_or_default().to_owned()
    }
}

/// Adds a closed paragraph, list item or table cell to its parent, as Markdown.
fn end_paragraph(parent: &mut OpenElement, closed: &OpenElement) {
    let (own, inside) = (escape_markdown(&closed.plain_text()), closed.paragraphs());
    let between = if own.is_empty() || inside.is_empty() { "" } else { "\n\n" };
    let text = [own.as_str(), between, &inside].concat();
    match closed.name.as_str() {
        "td" | "th" => {
            let cell = text.split_whitespace().collect::<Vec<_>>().join(" ");
            parent.text.push_str(&["| ", &cell, " "].concat());
        }
        "li" => {
            parent.item_count += 1;
            let mark = if parent.name == "ol" {
                format!("{}. ", parent.item_count)
            } else {
                "- ".to_owned()
            };
            // Further paragraphs and inner lists belong to the item only if they are indented.
            let text = text.replace("\n\n", &format!("\n\n{}", " ".repeat(mark.len())));
            add_paragraph(parent, closed.line, &[mark.as_str(), &text].concat());
        }
        _ => add_paragraph(parent, closed.line, &text),
    }
}

/// Adds a paragraph to the prose of an element.
fn add_paragraph(parent: &mut OpenElement, line: u32, text: &str) {
    if text.is_empty() {
        return;
    }
    match parent.entries.iter_mut().find(|it| it.key == "prose").map(|it| &mut it.value.data) {
        Some(ValueData::Text(prose)) => {
            prose.push_str("\n\n");
            prose.push_str(text);
        }
        _ => parent.entries.push(new_entry("prose", line, ValueData::Text(text.to_owned()))),
    }
}

/// Adds a closed element to its parent as in JSON: to a list, or under its name.
fn add_element(parent: &mut OpenElement, name: &str, value: LocatedValue) {
    let Some((_, key)) = LISTS.iter().find(|(element, _)| *element == name) else {
        parent.entries.push(TableEntry { key: name.to_owned(), line: value.line, value });
        return;
    };
    match parent.entries.iter_mut().find(|it| it.key == *key).map(|it| &mut it.value.data) {
        Some(ValueData::List(items)) => items.push(value),
        _ => parent.entries.push(new_entry(key, value.line, ValueData::List(vec![value]))),
    }
}
