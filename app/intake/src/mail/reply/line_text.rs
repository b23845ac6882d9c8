//! Lines of a reply in two forms: as typed, and normalised. Mail programs replace dashes, quotes
//! and spaces while people type, and the normalised form undoes that.

use std::borrow::Cow;

/// A line, or the rest of it after its beginning was read. `normalized` has as many characters as
/// `typed`, with plain spaces, dashes, quotes and digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct LineText<'a> {
    normalized: &'a str,
    typed: &'a str,
}

/// A whole line in both forms, which [`LineText`] refers to.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct OwnedLineText {
    normalized: String,
    typed: String,
}

impl OwnedLineText {
    /// Creates a line without invisible characters and without the addresses that mail programs add
    /// to links.
    pub(super) fn new(text: &str) -> Self {
        let visible: String = text.chars().filter(|it| !is_invisible(*it)).collect();
        let typed = without_link_addresses(&visible).trim().to_owned();
        Self { normalized: typed.chars().map(normalize).collect(), typed }
    }

    pub(super) fn text(&self) -> LineText<'_> {
        LineText { normalized: &self.normalized, typed: &self.typed }
    }
}

/// Removes `<https://…>` and `<mailto:…>`, which Outlook writes behind every link it makes.
fn without_link_addresses(text: &str) -> Cow<'_, str> {
    let mut rest = text;
    let mut out = String::new();
    while let Some((before, link)) = rest.split_once('<') {
        let is_link = ["http://", "https://", "mailto:"].iter().any(|it| link.starts_with(it));
        if is_link {
            let Some((_, after)) = link.split_once('>') else { break };
            out.push_str(before);
            rest = after;
        } else {
            out.push_str(before);
            out.push('<');
            rest = link;
        }
    }
    if out.is_empty() { Cow::Borrowed(text) } else { Cow::Owned(out + rest) }
}

fn is_invisible(character: char) -> bool {
    muster_base::names::is_invisible(character) || (character.is_control() && character != '\t')
}

/// Returns the ASCII character that was typed for `character`.
fn normalize(character: char) -> char {
    match character {
        '\t'
        | '\u{a0}'
        | '\u{1680}'
        | '\u{2000}'..='\u{200a}'
        | '\u{202f}'
        | '\u{205f}'
        | '\u{3000}' => ' ',
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{fe58}' | '\u{fe63}' | '\u{ff0d}' => '-',
        '\u{2018}'..='\u{201b}' | '\u{2032}' | '`' | '\u{b4}' => '\'',
        '\u{201c}'..='\u{201f}' | '\u{2033}' | '«' | '»' => '"',
        '\u{ff10}'..='\u{ff19}' => {
            char::from_digit(u32::from(character) - 0xff10, 10).unwrap_or(character)
        }
        '\u{ff1a}' => ':',
        '\u{ff0c}' | '\u{3001}' => ',',
        '\u{3002}' | '\u{ff0e}' => '.',
        '\u{ff1b}' => ';',
        '\u{ff05}' => '%',
        '\u{ff08}' => '(',
        '\u{ff09}' => ')',
        other => other,
    }
}

impl<'a> LineText<'a> {
    /// Returns the normalised text.
    pub(super) fn normalized(self) -> &'a str {
        self.normalized
    }

    pub(super) fn is_empty(self) -> bool {
        self.normalized.trim().is_empty()
    }

    /// Returns the text as it was typed, without spaces around it.
    pub(super) fn typed(self) -> &'a str {
        self.typed.trim()
    }

    /// Returns the text after the first `length` bytes of the normalised text.
    pub(super) fn after(self, length: usize) -> Self {
        let Some((skipped, normalized)) = self.normalized.split_at_checked(length) else {
            return self;
        };
        let mut typed = self.typed.chars();
        for _ in skipped.chars() {
            typed.next();
        }
        Self { normalized, typed: typed.as_str() }
    }

    /// Returns the text up to `end`, which is a later part of it.
    pub(super) fn before(self, end: Self) -> Self {
        let cut = |all: &'a str, end: &str| all.strip_suffix(end).unwrap_or(all);
        Self { normalized: cut(self.normalized, end.normalized), typed: cut(self.typed, end.typed) }
    }

    /// Returns the text after the letters and digits at its beginning.
    pub(super) fn after_word(self) -> Self {
        let rest = self.normalized.trim_start_matches(char::is_alphanumeric);
        self.after(self.normalized.len() - rest.len())
    }

    /// Like [`Self::strip_word`], with any number of spaces between the words.
    pub(super) fn strip_words(self, words: &str) -> Option<Self> {
        words
            .split_whitespace()
            .try_fold(self, |it, word| it.without_leading(&[' ']).strip_word(word))
    }

    /// Returns the text after the longest of `phrases` that begins it.
    pub(super) fn strip_any(self, phrases: &[&str]) -> Option<Self> {
        phrases.iter().filter_map(|it| self.strip_word(it)).min_by_key(|it| it.normalized.len())
    }

    /// Returns the text without any of `characters` at its beginning.
    pub(super) fn without_leading(self, characters: &[char]) -> Self {
        self.after(self.normalized.len() - self.normalized.trim_start_matches(characters).len())
    }

    /// Returns the text after `word` if the text begins with this whole word, in upper or lower
    /// case.
    pub(super) fn strip_word(self, word: &str) -> Option<Self> {
        let mut rest = self.normalized.chars();
        for wanted in word.chars() {
            let found = rest.next()?;
            if !found.to_lowercase().eq(wanted.to_lowercase()) {
                return None;
            }
        }
        let rest = rest.as_str();
        let ends_in_word = word.chars().next_back().is_some_and(char::is_alphanumeric);
        let goes_on = rest.starts_with(char::is_alphanumeric);
        (!ends_in_word || !goes_on).then(|| self.after(self.normalized.len() - rest.len()))
    }
}

/// Returns the words of a text in lower case, with a space before and after each.
pub(super) fn words_of(normalized: &str) -> String {
    let mut words = String::from(" ");
    for word in normalized.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()) {
        words.extend(word.chars().flat_map(char::to_lowercase));
        words.push(' ');
    }
    words
}
