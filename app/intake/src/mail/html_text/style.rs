//! The markup and inline styles that hide, strike out or highlight a text. Style sheets, sizes and
//! the colour of text aren't evaluated: the user sees every line that was read.

use html5gum::StartTag;

use super::is_among;

/// Style of the text in an element, including what it inherits.
#[derive(Debug, Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent property of CSS")]
pub(super) struct MailStyle {
    /// Whether the element is hidden with everything in it.
    pub is_hidden: bool,
    /// Whether the text is struck out, or is code instead of text.
    pub is_withdrawn: bool,
    /// Whether line breaks count.
    pub is_preformatted: bool,
    /// Whether the text is bold, underlined or highlighted.
    pub is_emphasised: bool,
    /// Number of quotations around it.
    pub quotes: usize,
}

impl MailStyle {
    pub(super) fn is_shown(self) -> bool {
        !self.is_hidden && !self.is_withdrawn
    }

    /// Returns the style of a child element.
    pub(super) fn of_child(mut self, name: &str, tag: &StartTag<()>) -> Self {
        let css = tag.attributes.get(b"style".as_slice()).map(|it| String::from_utf8_lossy(it));
        let css = css.unwrap_or_default().to_ascii_lowercase().replace(char::is_whitespace, "");
        let has_any = |parts: &str| parts.split(' ').any(|it| css.contains(it));
        self.is_hidden |= name == "template"
            || tag.attributes.contains_key(b"hidden".as_slice())
            || has_any("display:none visibility:hidden mso-hide:all");
        self.is_withdrawn |=
            is_among(name, "s strike del script style title") || has_any("line-through");
        self.is_preformatted |= name == "pre" || has_any("white-space:pre");
        self.is_emphasised |= is_among(name, "b strong u mark")
            || has_any("bold")
            || (name == "span" && has_any("background") && !has_any("white 255,255,255"));
        self.quotes += usize::from(name == "blockquote");
        self
    }
}
