//! Comparison and cleaning of names and notes that users type.

/// Returns whether two names are the same to a reader: case, invisible characters and the number of spaces make no
/// difference.
pub fn is_same_name(one: &str, other: &str) -> bool {
    let words = |name: &str| {
        let visible = name.replace(is_invisible, "");
        visible.split_whitespace().map(str::to_lowercase).collect::<Vec<_>>()
    };
    words(one) == words(other)
}

/// Returns whether a character has no shape of its own: Unicode's default ignorable code points and annotation marks.
fn is_invisible(character: char) -> bool {
    matches!(
        character,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}'..='\u{1160}' | '\u{17b4}'..='\u{17b5}'
            | '\u{180b}'..='\u{180f}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}' | '\u{3164}' | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' | '\u{ffa0}'
            | '\u{fff0}'..='\u{fffb}' | '\u{1bca0}'..='\u{1bca3}' | '\u{1d173}'..='\u{1d17a}'
            | '\u{e0000}'..='\u{e0fff}'
    )
}

/// Returns `text` without control characters except line breaks, cut to `max_chars` characters.
pub fn printable_lines(text: &str, max_chars: usize) -> String {
    let is_kept = |it: &char| !it.is_control() || *it == '\n';
    let cleaned: String = text.chars().filter(is_kept).take(max_chars).collect();
    cleaned.trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_compared_without_case_and_extra_spaces() {
        assert!(is_same_name("2026 H2", " 2026  h2"));
        assert!(is_same_name("ÜBUNG", "Übung"));
        assert!(!is_same_name("2026 H2", "2026H2"));
    }

    #[test]
    fn invisible_characters_make_no_other_name() {
        for name in ["Rotter\u{200b}dam", "Rotter\u{ad}dam", "\u{feff}rotterdam \u{2060}"] {
            assert!(is_same_name("Rotterdam", name), "{name:?}");
        }
    }
}
