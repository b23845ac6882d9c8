//! Comparison and cleaning of names and notes that users type.

use std::collections::BTreeMap;

use unicode_normalization::UnicodeNormalization as _;

/// Cyrillic, Greek and other letters, and below each the Latin letter that it looks like.
const LOOKALIKES: [(&str, &str); 4] = [
    ("АВЕЅІЈКМНОРСТУХԚԜҮӀ", "ABESIJKMHOPCTYXQWYI"),
    ("аеѕіјорсухԁһԛԝӏүѵ", "aesijopcyxdhqwlyv"),
    ("ΑΒΕΖΗΙΚΜΝΟΡΤΥΧαικνορυγϳ", "ABEZHIKMNOPTYXaikvopuyj"),
    ("ıɑɡօսոհ’‘ʼ‐‑–", "iagounh'''---"),
];

/// Reserved names: in commands they refer to the user, so no member can have them.
const RESERVED_NAMES: [&str; 2] = ["me", "myself"];

/// Returns whether `name` refers to the user, like `me`.
pub fn is_reserved_name(name: &str) -> bool {
    RESERVED_NAMES.contains(&name)
}

/// Returns a name as it is said: `Ben Adler` for `Adler, Ben` from an address book.
pub fn spoken_name(name: &str) -> String {
    let is_name = |word: &str| {
        word.chars().skip(1).any(char::is_lowercase)
            && word.chars().all(|it| it.is_alphabetic() || " -'’".contains(it))
    };
    // `Ben Adler, Finance` is in the right order already, and `van Dam, Sue` isn't.
    let is_surname = |text: &str| !text.contains(' ') || text.starts_with(char::is_lowercase);
    match name.split_once(", ") {
        Some((last, first)) if is_surname(last) && is_name(first) => format!("{first} {last}"),
        Some(_) | None => name.to_owned(),
    }
}

/// Returns whether two names are [the same](is_same_name) when they are [spoken](spoken_name).
pub fn is_same_person(one: &str, other: &str) -> bool {
    is_same_name(&spoken_name(one), &spoken_name(other))
}

/// Returns whether two names are the same to a reader: case, invisible characters and the number of
/// spaces make no difference.
pub fn is_same_name(one: &str, other: &str) -> bool {
    // An import compares each name with all others. Most differ at one end, which takes no
    // allocation to see.
    let ends = |name: &str| {
        [name.bytes().next(), name.bytes().next_back()].map(|it| it.filter(u8::is_ascii_graphic))
    };
    let mut pairs = ends(one).into_iter().zip(ends(other)).filter_map(|(a, b)| a.zip(b));
    pairs.all(|(a, b)| a.eq_ignore_ascii_case(&b)) && lowercase_words(one) == lowercase_words(other)
}

/// Returns `text` without the accents on its letters: “Nunez” for “Núñez”.
pub fn without_accents(text: &str) -> String {
    // Only this block: in other scripts, combining marks are vowels that tell names apart.
    let is_accent = |it: &char| ('\u{300}'..='\u{36f}').contains(it);
    text.nfd().filter(|it| !is_accent(it)).nfc().collect()
}

fn lowercase_words(name: &str) -> Vec<String> {
    name.replace(is_invisible, "").split_whitespace().map(str::to_lowercase).collect()
}

/// Returns whether a reader could take one name for the other, such as “Dora” with a Latin and with
/// a Cyrillic o.
///
/// This covers the usual confusions with Latin letters, not all that Unicode allows.
pub fn look_alike(one: &str, other: &str) -> bool {
    let one = appearance(one);
    let other = appearance(other);
    one.0 == other.0 || one.1 == other.1
}

/// Returns whether two titles [look alike](look_alike) in any case, and whatever their spaces and
/// punctuation.
pub fn titles_look_alike(one: &str, other: &str) -> bool {
    // The letters are converted first, because a Greek or Cyrillic one may look Latin in only one
    // case.
    let [one, other] = [one, other]
        .map(|title| to_latin(title).replace(|it: char| !it.is_alphanumeric() && it != '|', ""));
    // A title of symbols alone has nothing left to compare.
    !one.is_empty()
        && (look_alike(&one, &other)
            || look_alike(&one.to_uppercase(), &other.to_uppercase())
            || look_alike(&one.to_lowercase(), &other.to_lowercase()))
}

/// Returns for each name the position of the first one that it [looks like](look_alike), which may
/// be its own.
pub fn first_lookalikes(names: &[&str]) -> Vec<usize> {
    let mut by_words = BTreeMap::new();
    let mut by_shapes = BTreeMap::new();
    let mut positions = Vec::new();
    for (position, name) in names.iter().enumerate() {
        let (words, shapes) = appearance(name);
        positions.push(usize::min(
            *by_words.entry(words).or_insert(position),
            *by_shapes.entry(shapes).or_insert(position),
        ));
    }
    positions
}

/// Returns the words of `name` in Latin letters: in lower case, and with one letter for all of a
/// similar shape.
fn appearance(name: &str) -> (Vec<String>, Vec<String>) {
    let latin = to_latin(name);
    let shapes = latin.replace(['I', '1', '|'], "l").replace('0', "O").replace("rn", "m");
    (lowercase_words(&latin), shapes.split_whitespace().map(str::to_owned).collect())
}

/// Returns `name` with each character replaced by the Latin one that it looks like.
fn to_latin(name: &str) -> String {
    if name.is_ascii() {
        return name.to_owned();
    }
    let latin = |character: char| {
        let mut pairs =
            LOOKALIKES.iter().flat_map(|(other, latin)| other.chars().zip(latin.chars()));
        pairs.find(|&(from, _)| from == character).map_or(character, |(_, to)| to)
    };
    name.nfkd().filter(|it| !is_invisible(*it)).map(latin).collect()
}

/// Returns whether a character has no shape of its own: Unicode's default ignorable code points and
/// annotation marks.
pub fn is_invisible(character: char) -> bool {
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
    fn names_in_other_scripts_and_forms_look_alike() {
        for (one, other) in [
            ("Dora Lind", "D\u{43e}ra Lind"),
            ("Ben", "\u{392}\u{435}n"),
            ("Jörg", "Jo\u{308}rg"),
            ("Ana", "\u{ff21}na"),
            ("Emil", "EmiI"),
            ("Arne", "Ame"),
        ] {
            assert!(look_alike(one, other), "{one} and {other}");
        }
        for (one, other) in [("Jörg", "Jorg"), ("Ian", "Lan"), ("Ana", "Anna"), ("Вера", "Вега")]
        {
            assert!(!look_alike(one, other), "{one} and {other}");
        }
        for (other, latin) in LOOKALIKES {
            assert_eq!(other.chars().count(), latin.chars().count(), "{other}");
        }
    }

    #[test]
    fn titles_look_alike_whatever_their_case_spaces_and_punctuation() {
        for other in [
            "Harbour Ltd",
            " HARBOUR  ltd.",
            "HarbourLtd",
            "Harbour-Ltd",
            "Harb0ur Ltd",
            "Harb\u{43e}ur\u{200b} Ltd",
            "\u{41d}arbour Ltd",
        ] {
            assert!(titles_look_alike("Harbour Ltd", other), "{other}");
        }
        assert!(titles_look_alike("Acme", "ACrne"));
        assert!(!titles_look_alike("Harbour Ltd", "Harvest Ltd"));
        assert!(!titles_look_alike("+", "?"));
    }

    #[test]
    fn the_first_lookalike_is_the_one_found_by_comparing_all_pairs() {
        let mut names = ["Emil", "EmiI", "emii", "EMIL", "Arne", "Ame", "ame", "Ben", "B\u{435}n"];
        for _ in 0..names.len() {
            names.rotate_left(1);
            let expected =
                names.map(|name| names.iter().position(|it| look_alike(it, name)).unwrap());
            assert_eq!(first_lookalikes(&names), expected, "{names:?}");
        }
    }

    #[test]
    fn invisible_characters_make_no_other_name() {
        for name in ["Rotter\u{200b}dam", "Rotter\u{ad}dam", "\u{feff}rotterdam \u{2060}"] {
            assert!(is_same_name("Rotterdam", name), "{name:?}");
        }
    }
}
