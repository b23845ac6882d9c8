//! Estimates the space that texts need on a slide, and shortens those that no slide can hold.
//!
//! The fonts of a template are unknown, so widths are estimated for a common font, with room for a
//! wider one.

/// Width of a wide font, such as the fallback of many Linux systems, relative to
/// [`character_width`].
pub(super) const WIDE_FONT: f32 = 1.12;
/// The same for bold text.
pub(super) const WIDE_BOLD_FONT: f32 = 1.27;

/// A text that fits into a number of lines.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct FittedText {
    /// The text, or its beginning with an ellipsis.
    pub(super) text: String,
    /// Number of lines.
    pub(super) lines: usize,
    /// Whether a part is missing.
    pub(super) is_shortened: bool,
    /// Whether a word is longer than a line.
    pub(super) breaks_word: bool,
}

/// Shortens `text` to at most `max_lines` lines of the width `max_width`, in hundredths of the font
/// size.
pub(super) fn fit_text(text: &str, max_width: i64, max_lines: usize) -> FittedText {
    let whole = wrap_text(text, max_width, max_lines);
    if whole.fitting == text.len() {
        return FittedText {
            text: text.to_owned(),
            lines: whole.lines,
            is_shortened: false,
            breaks_word: whole.breaks_word,
        };
    }
    // The ellipsis needs space, too.
    let fitting = wrap_text(text, max_width - 100, max_lines).fitting;
    let beginning = text.get(..fitting).unwrap_or_default().trim_end();
    let beginning = beginning.trim_end_matches([',', ';', ':', '.', '–']);
    FittedText {
        text: format!("{beginning}…"),
        lines: max_lines,
        is_shortened: true,
        breaks_word: whole.breaks_word,
    }
}

/// Result of wrapping a text.
struct WrappedText {
    lines: usize,
    /// Length in bytes of the part that fits.
    fitting: usize,
    breaks_word: bool,
}

fn wrap_text(text: &str, max_width: i64, max_lines: usize) -> WrappedText {
    let mut lines = 1_usize;
    let mut position = 0_i64;
    let mut fitting = 0_usize;
    let mut breaks_word = false;
    for word in text.split_inclusive(char::is_whitespace) {
        let width: i64 = word.trim_end().chars().map(character_width).sum();
        if position > 0 && position + width > max_width {
            lines += 1;
            position = 0;
        }
        if lines > max_lines {
            return WrappedText { lines, fitting, breaks_word };
        }
        if width > max_width {
            // A word that is longer than a line is broken anywhere.
            breaks_word = true;
            let free = i64::try_from(max_lines - lines + 1).unwrap_or(0) * max_width;
            if width > free {
                fitting += length_within(word, free);
                return WrappedText { lines, fitting, breaks_word };
            }
            lines += usize::try_from((width - 1) / max_width).unwrap_or(0);
            position = (width - 1) % max_width + 1;
        } else {
            position += width;
        }
        fitting += word.len();
        position += character_width(' ');
        if word.ends_with('\n') {
            lines += 1;
            position = 0;
        }
    }
    WrappedText { lines, fitting, breaks_word }
}

/// Returns the length in bytes of the beginning of `word` that is at most `width` wide.
fn length_within(word: &str, width: i64) -> usize {
    let mut remaining = width;
    let fits = |it: &char| {
        remaining -= character_width(*it);
        remaining >= 0
    };
    word.chars().take_while(fits).map(char::len_utf8).sum()
}

/// Returns the width of a character in hundredths of the font size.
fn character_width(character: char) -> i64 {
    match character {
        'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | ';' | '\'' | '’' | '|' | '!' => 27,
        'f' | 'r' | 't' | ' ' | '(' | ')' | '-' | '/' | '“' | '”' => 35,
        'm' | 'w' | 'M' | 'W' | '%' | '@' | '…' | '→' => 90,
        'A'..='Z' => 67,
        '\u{0}'..='\u{2FF}' => 56,
        '\u{300}'..='\u{10FF}' => 65,
        _ => 100,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_texts_are_shortened_between_words_and_long_words_anywhere() {
        let text = "Fill the vacant posts of the night watch";
        let fitted = fit_text(text, 1000, 1);
        assert!(fitted.is_shortened && fitted.text.ends_with("…"), "{fitted:?}");
        assert_eq!(fitted.text, "Fill the vacant…");
        let short = fit_text("Fill the posts", 1000, 1);
        assert_eq!(
            (short.text.as_str(), short.lines, short.is_shortened),
            ("Fill the posts", 1, false)
        );
        for text in ["W".repeat(40_000), "ä ".repeat(40_000), "\n".repeat(500)] {
            let fitted = fit_text(&text, 1000, 3);
            assert!(fitted.is_shortened && fitted.text.chars().count() < 80, "{fitted:?}");
            assert_eq!(fitted.lines, 3);
        }
    }
}
