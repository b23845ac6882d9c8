//! Text that every part of the product needs: translations, labels, and the sentences for refusals
//! and errors.
//!
//! **Invariant:** it uses no other module of this package.

pub mod advice;
pub mod day;
pub mod duration;
pub mod explain;
pub mod i18n;
pub mod labels;
pub mod money;
pub mod news;
pub mod number;
pub mod promise;
pub mod recording;
pub mod refusal;
pub mod removals;
pub mod rich_text;
pub mod unfinished;
pub mod versions;
pub mod workspace_language;

/// Escapes `text` for XML or HTML, on one line and without the characters that XML can't contain.
pub fn escape_xml(text: &str) -> String {
    let is_forbidden = |it: char| it.is_control() || matches!(it, '\u{FFFE}' | '\u{FFFF}');
    let line = text.replace('\t', " ").replace(is_forbidden, "");
    // Attributes stand in double quotes, so apostrophes can stay readable.
    quick_xml::escape::partial_escape(line).replace('"', "&quot;")
}
