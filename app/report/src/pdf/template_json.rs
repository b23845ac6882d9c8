//! The document as JSON, which the typst template reads as `report.json`. Characters that no font
//! has are replaced.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{names::is_invisible, time::Date};
use muster_core::text::{i18n::tr, labels};
use muster_pdf_call::Photo;
use muster_scoring::answer::judgement::Severity;
use serde_json::{Value, json};

use super::photo_name;
use crate::{
    document::{Block, CellAlign, Document, DocumentCell, LineStyle, Table, severity_colors},
    photos::printed_size,
};

const SEVERITIES: [Severity; 4] =
    [Severity::Critical, Severity::High, Severity::Medium, Severity::Low];

/// Returns whether a character can be shown.
type HasGlyph<'a> = &'a dyn Fn(char) -> bool;

/// Converts `document` to JSON for the template.
///
/// `logo` is the name of the file with the logo.
pub(super) fn template_data(
    document: &Document,
    logo: Option<&str>,
    has_glyph: HasGlyph<'_>,
) -> Value {
    let mut writer = TemplateWriter { has_glyph, photos: 0 };
    let sections: Vec<Value> = document
        .sections
        .iter()
        .map(|section| {
            let blocks: Vec<Value> = section.blocks.iter().map(|it| writer.block(it)).collect();
            let gauge = section.gauge.clone().map(|it| writer.block(&Block::Chart(it)));
            json!({ "title": writer.text(&section.heading), "gauge": gauge, "blocks": blocks })
        })
        .collect();
    json!({
        "sections": sections,
        "title": writer.text(&document.title),
        "subtitle": writer.text(&document.subtitle),
        "date": document.date.parse::<Date>().map_or((2000, 1, 1), Date::parts),
        "status_notice": document.status_notice.as_ref().map(|it| writer.text(it)),
        "marking": writer.text(&document.marking),
        "page": writer.value(json!(document.page)),
        "chart": document.page.chart.as_ref().map(|it| writer.block(&Block::Chart(it.clone()))),
        "severities": BTreeMap::from(SEVERITIES.map(|it| (it, severity_json(it)))),
        "footer": writer.text(&document.footer),
        "cover": writer.value(json!(document.cover)),
        "logo": logo,
        "language": muster_core::text::i18n::current_locale().code(),
        "labels": {
            "name": tr!("reports-name"),
            "signature": tr!("reports-signature"),
            "date": tr!("reports-date"),
            "summary": tr!("report-section-summary"),
            "logo": tr!("report-logo"),
        },
    })
}

struct TemplateWriter<'a> {
    has_glyph: HasGlyph<'a>,
    /// Number of photos so far.
    photos: usize,
}

impl TemplateWriter<'_> {
    /// Returns `text` with missing characters replaced, and with possible line breaks in long
    /// words.
    fn text(&self, text: &str) -> String {
        break_long_words(&self.printable(text))
    }

    /// Returns `text` with missing characters replaced.
    fn printable(&self, text: &str) -> String {
        let mut out = String::with_capacity(text.len());
        for character in text.chars() {
            if character == '\n' || (self.has_glyph)(character) {
                out.push(character);
            } else if character.is_whitespace() {
                out.push(' ');
            } else if !character.is_control() && !is_invisible(character) {
                out.push(if (self.has_glyph)('□') { '□' } else { '?' });
            }
        }
        out
    }

    fn texts(&self, all: &[String]) -> Vec<String> {
        all.iter().map(|it| self.text(it)).collect()
    }

    fn pairs(&self, all: &[(String, String)]) -> Vec<[String; 2]> {
        all.iter().map(|(label, value)| [self.text(label), self.text(value)]).collect()
    }

    fn block(&mut self, block: &Block) -> Value {
        match block {
            Block::Heading(text) => json!({ "kind": "heading", "text": self.text(text) }),
            Block::Text(text) => json!({ "kind": "text", "text": self.text(text) }),
            Block::Note(text) => json!({ "kind": "note", "text": self.text(text) }),
            Block::Callout(parts) => json!({ "kind": "callout", "items": self.texts(parts) }),
            Block::List(all) => json!({ "kind": "list", "items": self.texts(all) }),
            Block::Facts(all) => json!({ "kind": "facts", "items": self.pairs(all) }),
            Block::Aside(text) => json!({ "kind": "aside", "text": self.text(text) }),
            Block::Finding(it) => {
                let mut describe = |(caption, photo): &(String, Arc<Photo>)| {
                    self.photos += 1;
                    let (file, (width, _)) = (photo_name(self.photos - 1), printed_size(photo));
                    json!({ "file": file, "width": width, "caption": self.text(caption) })
                };
                let photos: Vec<Value> = it.photos.iter().map(&mut describe).collect();
                json!({
                    "kind": "finding", "severity": badge_json(it.badge()), "title": self.text(&it.title),
                    "reference": self.text(&it.reference), "fields": self.pairs(&it.fields),
                    "photos": photos, "photos_after": it.photos_after,
                })
            }
            Block::Table(it) => self.table(it),
            Block::Chart(scene) => json!({
                "kind": "chart", "svg": self.printable(&scene.svg()), "alt": self.text(&scene.describe()),
                "width": scene.width,
            }),
            Block::Signatures(all) => json!({ "kind": "signatures", "items": self.texts(all) }),
        }
    }

    /// Makes all texts in `value` printable.
    fn value(&self, value: Value) -> Value {
        match value {
            Value::String(it) => self.text(&it).into(),
            Value::Array(all) => all.into_iter().map(|it| self.value(it)).collect(),
            Value::Object(all) => all.into_iter().map(|(key, it)| (key, self.value(it))).collect(),
            Value::Null | Value::Bool(_) | Value::Number(_) => value,
        }
    }

    fn table(&self, it: &Table) -> Value {
        let columns: Vec<Value> = it
            .columns
            .iter()
            .map(|column| {
                let align = match column.align {
                    CellAlign::Start => "start",
                    CellAlign::End => "end",
                };
                json!({ "title": self.text(&column.title), "share": column.share, "align": align })
            })
            .collect();
        let cell = |cell: &DocumentCell| -> Value {
            cell.lines.iter().map(|(style, text)| line_json(*style, &self.text(text))).collect()
        };
        let rows: Vec<Vec<Value>> =
            it.rows.iter().map(|row| row.iter().map(cell).collect()).collect();
        json!({ "kind": "table", "caption": self.text(&it.caption), "columns": columns, "rows": rows })
    }
}

/// Maximum length of an unbroken word, in characters.
const MAX_WORD: usize = 40;
/// Distance between possible line breaks in a longer word, in characters.
const WORD_PART: usize = 10;
/// Maximum number of characters without a possible line break, in any script.
const MAX_PART: usize = 1_000;

/// Inserts zero-width spaces into words that may be longer than a table column. Without them typst
/// doesn't break such words.
fn break_long_words(text: &str) -> String {
    // Latin, Greek and Cyrillic, without combining marks. Scripts such as Chinese already allow a
    // break anywhere.
    let may_break_before = |it: char| matches!(it, '\0'..'\u{300}' | '\u{370}'..'\u{530}');
    let mut out = String::with_capacity(text.len());
    for word in text.split_inclusive(char::is_whitespace) {
        let is_long = word.chars().nth(MAX_WORD).is_some();
        let mut part = 0;
        for character in word.chars() {
            let may_break = part >= MAX_PART || (part >= WORD_PART && may_break_before(character));
            if is_long && may_break {
                out.push('\u{200B}');
                part = 0;
            }
            out.push(character);
            part += 1;
        }
    }
    out
}

fn severity_json(severity: Severity) -> Value {
    badge_json((labels::severity(severity), severity_colors(severity)))
}

fn badge_json((label, [fill, ink]): (&str, [&str; 2])) -> Value {
    json!({ "label": label, "fill": fill, "ink": ink })
}

fn line_json(style: LineStyle, text: &str) -> Value {
    // Not translated: keys of the template.
    let (style, detail) = match style {
        LineStyle::Plain => ("plain", Value::Null),
        LineStyle::Strong => ("strong", Value::Null),
        LineStyle::Muted => ("muted", Value::Null),
        LineStyle::Advice => ("advice", Value::Null),
        LineStyle::Alert => ("alert", Value::Null),
        LineStyle::Severity(it) => ("severity", severity_json(it)),
        LineStyle::Level(it) => ("level", json!([it.index, it.count])),
    };
    json!({ "style": style, "text": text, "detail": detail })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn characters_without_a_glyph_are_replaced() {
        let document = Document { title: "李 and 李".to_owned(), ..Document::default() };
        let data = template_data(&document, None, &|it| it != '李').to_string();
        assert!(data.contains("□ and □"), "{data}");
    }
}
