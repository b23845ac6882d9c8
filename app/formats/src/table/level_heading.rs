//! Parser for levels that are written with their number: “Level 2”, “L2”, “2 – Defined”.

use super::{plain_header, vocabulary::WORDS};

/// Marks between the number and the name of a level.
const MARKS: [char; 9] = ['-', '–', '—', ':', '.', ')', '(', '=', '_'];
/// Highest number of a level. Higher ones may be years.
const MAX_NUMBER: usize = 100;

/// A level with its number, and its name if it has one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct LevelHeading<'a> {
    pub(crate) number: usize,
    /// Name after the number; may be empty.
    pub(crate) name: &'a str,
}

impl<'a> LevelHeading<'a> {
    /// Parses a heading, label or cell. Returns `None` for amounts such as “5 days”, “1–2” or “10
    /// %”.
    pub(crate) fn parse(text: &'a str) -> Option<Self> {
        let is_digit = |it: char| it.is_ascii_digit();
        let text = text.trim();
        let from_number = text.trim_start_matches(|it| !is_digit(it));
        let word = text.strip_suffix(from_number)?;
        let rest = from_number.trim_start_matches(is_digit);
        let number = from_number.strip_suffix(rest)?.parse().ok()?;
        let is_bare = word.is_empty();
        if number > MAX_NUMBER
            || !(is_bare || WORDS.before_level.contains(&plain_header(word).as_str()))
        {
            return None;
        }
        let name = rest.trim_start_matches(|it: char| it.is_whitespace() || MARKS.contains(&it));
        let is_separated = rest.trim_start().starts_with(MARKS)
            || (!is_bare && rest.starts_with(char::is_whitespace));
        if !name.is_empty() && (!is_separated || name.starts_with(is_digit)) {
            return None;
        }
        let in_brackets = rest.trim_start().starts_with('(');
        let name = if in_brackets { name.trim_end_matches(')') } else { name };
        Some(Self { number, name })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn levels_are_distinguished_from_amounts() {
        for (text, number, name) in [
            ("Level 0", 0, ""),
            ("level3", 3, ""),
            ("Stufe 12", 12, ""),
            ("L1", 1, ""),
            ("Maturity 2", 2, ""),
            ("0", 0, ""),
            ("1 - Initial", 1, "Initial"),
            ("1. Ad hoc", 1, "Ad hoc"),
            ("Level 4: Managed, measured", 4, "Managed, measured"),
            ("Reifegrad 2 (Definiert)", 2, "Definiert"),
            ("Level 5\nOptimizing", 5, "Optimizing"),
        ] {
            assert_eq!(LevelHeading::parse(text), Some(LevelHeading { number, name }), "{text}");
        }
        for text in [
            "",
            "Level",
            "-1",
            "1.5",
            "1–2 times",
            "5 days",
            "10 %",
            "1/2",
            "2026",
            "Hint 1",
            "1st",
            "Level 1a",
        ] {
            assert_eq!(LevelHeading::parse(text), None, "{text}");
        }
    }
}
