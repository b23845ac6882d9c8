//! The document as JSON, which the typst template reads as `report.json`. Characters that no font
//! has are replaced.

use muster_base::{names::is_invisible, time::Date};
use muster_core::text::i18n::{current_locale, tr};
use muster_scoring::answer::judgement::Severity::{Critical, High, Low, Medium};
use serde_json::{Value, json};

use crate::document::{Document, badge};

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
    let badges = [Some(Critical), Some(High), Some(Medium), Some(Low), None];
    let data = json!({
        "document": document,
        "date": document.date.parse::<Date>().map_or((2000, 1, 1), Date::parts),
        "badges": badges.map(|it| (it, badge(it))),
        "logo": logo,
        "language": current_locale().code(),
        "labels": {
            "name": tr!("reports-name"),
            "signature": tr!("reports-signature"),
            "date": tr!("reports-date"),
            "summary": tr!("report-section-summary"),
            "logo": tr!("report-logo"),
        },
    });
    make_printable(data, "", has_glyph)
}

/// Replaces the missing characters in all texts of `value`, and lets their long words break.
fn make_printable(value: Value, key: &str, has_glyph: HasGlyph<'_>) -> Value {
    let printable = |it: char| match it {
        _ if it == '\n' || has_glyph(it) => Some(it),
        _ if it.is_whitespace() => Some(' '),
        _ if it.is_control() || is_invisible(it) => None,
        _ => Some(if has_glyph('□') { '□' } else { '?' }),
    };
    match value {
        Value::String(text) => {
            let text: String = text.chars().filter_map(printable).collect();
            if matches!(key, "svg" | "path") { text } else { break_long_words(&text) }.into()
        }
        Value::Array(all) => all.into_iter().map(|it| make_printable(it, key, has_glyph)).collect(),
        Value::Object(all) => all
            .into_iter()
            .map(|(key, it)| (key.clone(), make_printable(it, &key, has_glyph)))
            .collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) => value,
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
