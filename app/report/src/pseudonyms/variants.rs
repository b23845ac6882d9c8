//! Names as people write them in a sentence: inflected (“Annas”), shortened (“Jürg” for Jürgen), transliterated
//! (“Juergen”) or as initials. The parent module finds exact names.

use std::collections::BTreeSet;

/// Endings that a name takes in a sentence.
const ENDINGS: [&str; 6] = ["s", "es", "n", "en", "ns", "ens"];
/// Endings of short forms of names: Andi, Andy, Annie.
const SHORT_ENDINGS: [&str; 3] = ["ie", "i", "y"];
/// Common words that begin like a first name, and aren't replaced.
const COMMON_WORDS: [&str; 37] = [
    "and", "the", "for", "man", "her", "his", "all", "can", "but", "one", "our", "out", "not",
    "new", "see", "will", "just", "ever", "even", "many", "any", "der", "die", "das", "den", "ein",
    "ist", "war", "was", "wir", "sie", "ihr", "mit", "bei", "aus", "von", "nur",
];
/// Ordinary English and German words that are also names. In lower case they aren't replaced.
const WORDS_AND_NAMES: [&str; 130] = [
    "alt", "an", "art", "baker", "bald", "ball", "banks", "bar", "bell", "best", "bill", "black",
    "bond", "braun", "brown", "bush", "case", "chance", "chase", "church", "cook", "cross", "da",
    "dawn", "day", "drew", "ernst", "faith", "fein", "field", "fisher", "forest", "frei", "ganz",
    "good", "grace", "grant", "gray", "green", "grey", "gross", "groß", "grün", "gut", "guy",
    "hand", "hart", "hell", "hill", "hoch", "hope", "house", "hunt", "hunter", "joy", "jung",
    "kalt", "king", "klar", "klein", "klug", "kurz", "kühl", "kühn", "lane", "lang", "lange",
    "laut", "law", "lieb", "little", "long", "love", "mark", "may", "miles", "mill", "miller",
    "neu", "north", "page", "park", "power", "powers", "price", "rau", "recht", "reich", "rein",
    "rice", "rich", "rock", "rosa", "rose", "rot", "rush", "sauer", "scharf", "schnell", "schon",
    "schwarz", "schön", "sharp", "short", "small", "smart", "so", "stark", "still", "stolz",
    "stone", "strong", "summer", "süß", "treu", "voll", "warm", "waters", "weich", "weiss", "weit",
    "weiß", "west", "white", "wild", "wise", "wohl", "wood", "woods", "young",
];
/// Words that often follow a verb at the beginning of a sentence, as in “Mark the date”, but hardly ever follow a name.
const AFTER_VERB: [&str; 9] = ["the", "a", "an", "this", "these", "each", "every", "den", "diesen"];
/// Titles that precede a name.
const TITLES: [&str; 7] = ["herr", "herrn", "frau", "mr", "mrs", "ms", "dr"];

/// Inflected and shortened forms of names, with their replacements.
#[derive(Debug, Default)]
pub(super) struct NameVariants {
    people: Vec<NamedPerson>,
}

#[derive(Debug)]
struct NamedPerson {
    /// Parts of the name in lower case, the first name in front.
    parts: Vec<String>,
    /// First letters of the parts, in capitals.
    initials: String,
    replacement: String,
}

impl NameVariants {
    /// Adds a person. Their name is replaced by `replacement`.
    pub(super) fn add(&mut self, name: &str, replacement: &str) {
        for name in name_spellings(name) {
            let parts: Vec<String> = split_words(&name).map(str::to_lowercase).collect();
            let initials = parts.iter().filter_map(|it| it.chars().next());
            let initials = initials.flat_map(char::to_uppercase).collect();
            self.people.push(NamedPerson { parts, initials, replacement: replacement.to_owned() });
        }
    }

    /// Returns the length in bytes of an inflected or shortened name at the start of `text`, and its replacement.
    pub(super) fn variant_at_start(&self, text: &str) -> Option<(usize, &str)> {
        let word = split_words(text).next().filter(|it| text.starts_with(it))?;
        let lower_case = word.to_lowercase();
        let is_capital = word.chars().next().is_some_and(char::is_uppercase);
        // In lower case only the most common ending is accepted: “marken” is no form of Mark.
        let endings = if is_capital { &ENDINGS[..] } else { &["s"] };
        let is_form = |it: &&NamedPerson| {
            let mut parts = it.parts.iter().filter(|it| is_capital || !is_ordinary_word(it));
            let inflected = parts.any(|part| is_inflected(&lower_case, part, endings));
            let first = it.parts.first();
            inflected
                || (is_capital && first.is_some_and(|first| is_short_form(&lower_case, first)))
        };
        let person = self.people.iter().find(is_form)?;
        Some((word.len(), person.replacement.as_str()))
    }

    /// Returns words of `text` that may identify a person but are kept: initials, words after “Mr” or “Frau”, names
    /// that are ordinary words in lower case, and capitalised words that begin with a name, such as “Nowakowa”.
    pub(super) fn doubtful(&self, text: &str) -> BTreeSet<String> {
        let mut found = BTreeSet::new();
        let mut follows_title = false;
        for word in split_words(text) {
            let lower_case = word.to_lowercase();
            let is_name = |it: &NamedPerson| it.parts.contains(&lower_case);
            let is_initials =
                word.chars().count() > 1 && self.people.iter().any(|it| it.initials == word);
            let is_capital = word.chars().next().is_some_and(char::is_uppercase);
            let is_word_and_name =
                !is_capital && is_ordinary_word(&lower_case) && self.people.iter().any(is_name);
            // Titles can follow each other: “Frau Dr. Meier”.
            let is_title = TITLES.contains(&lower_case.as_str());
            let is_unknown_name =
                follows_title && is_capital && !is_title && !self.people.iter().any(is_name);
            let extends_name = is_capital && self.extends_name(word);
            if is_initials || is_word_and_name || is_unknown_name || extends_name {
                found.insert(word.to_owned());
            }
            follows_title = is_title;
        }
        found
    }

    /// Returns whether `word` is a name with an ending that [`Self::variant_at_start`] doesn't know.
    fn extends_name(&self, word: &str) -> bool {
        let lower_case = word.to_lowercase();
        let parts = || self.people.iter().flat_map(|it| &it.parts);
        let is_start = |part: &String| {
            part.chars().count() >= 4 && !is_ordinary_word(part) && lower_case.starts_with(part)
        };
        parts().any(is_start)
            && !parts().any(|it| *it == lower_case)
            && self.variant_at_start(word).is_none()
    }
}

/// Returns the words of `text`: runs of letters and digits.
fn split_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty())
}

/// Returns whether `name`, which is in lower case, is also an ordinary word.
pub(super) fn is_ordinary_word(name: &str) -> bool {
    WORDS_AND_NAMES.contains(&name) || COMMON_WORDS.contains(&name)
}

/// Returns whether `name`, between the texts `before` and `after`, is a verb that begins a sentence: “Mark the date”.
/// Any other capitalised match at the start of a sentence is treated as a name.
pub(super) fn is_verb_at_start(before: &str, name: &str, after: &str) -> bool {
    let is_start = before.ends_with('\n')
        || before.trim_end().chars().next_back().is_none_or(|it| ['.', '!', '?'].contains(&it));
    let next = after.strip_prefix(' ').and_then(|it| split_words(it).next());
    is_start
        && is_ordinary_word(&name.to_lowercase())
        && next.is_some_and(|it| AFTER_VERB.contains(&it))
}

/// Returns whether `word` is `name` with one of `endings`. All are in lower case.
fn is_inflected(word: &str, name: &str, endings: &[&str]) -> bool {
    let ending = word.strip_prefix(name).filter(|_| name.chars().count() >= 3);
    ending.is_some_and(|it| endings.contains(&it))
}

/// Returns whether `word` is a short form of the name `first`: its beginning, as in Jürg for Jürgen, also with an
/// ending, as in Andi for Andrea or Danny for Daniel.
fn is_short_form(word: &str, first: &str) -> bool {
    let stems = SHORT_ENDINGS.iter().filter_map(|it| word.strip_suffix(it));
    let stems = stems.flat_map(|stem| [stem, without_doubled_end(stem)]);
    let begins = |stem: &str| stem.chars().count() >= 3 && first.starts_with(stem) && first != stem;
    !COMMON_WORDS.contains(&word) && std::iter::once(word).chain(stems).any(begins)
}

/// Removes the last letter of `stem` if it repeats the one before: “dann” becomes “dan”.
fn without_doubled_end(stem: &str) -> &str {
    let mut letters = stem.chars();
    let last = letters.next_back();
    let rest = letters.as_str();
    if last.is_some_and(|it| rest.ends_with(it)) { rest } else { stem }
}

/// Returns the spellings of `name`, with and without umlauts, accents and apostrophes: Jürgen, Juergen, Jurgen.
pub(super) fn name_spellings(name: &str) -> BTreeSet<String> {
    let german = |letter: char| match letter {
        'ä' => "ae".to_owned(),
        'ö' => "oe".to_owned(),
        'ü' => "ue".to_owned(),
        'Ä' => "Ae".to_owned(),
        'Ö' => "Oe".to_owned(),
        'Ü' => "Ue".to_owned(),
        'ß' => "ss".to_owned(),
        other => other.to_string(),
    };
    let plain = |letter: char| match letter {
        'à'..='å' | 'ā' | 'ă' | 'ą' => 'a',
        'ç' | 'ć' | 'č' => 'c',
        'è'..='ë' | 'ē' | 'ė' | 'ę' | 'ě' => 'e',
        'ì'..='ï' | 'ī' | 'į' | 'ı' => 'i',
        'ł' => 'l',
        'ñ' | 'ń' | 'ň' => 'n',
        'ò'..='ö' | 'ø' | 'ō' | 'ő' => 'o',
        'ř' => 'r',
        'ś' | 'ş' | 'š' => 's',
        'ù'..='ü' | 'ū' | 'ů' | 'ű' => 'u',
        'ý' | 'ÿ' => 'y',
        'ź' | 'ż' | 'ž' => 'z',
        'Ö' | 'Ø' => 'O',
        'Ä' | 'Å' => 'A',
        'Ü' => 'U',
        'É' => 'E',
        'Ł' => 'L',
        'Ś' | 'Š' => 'S',
        'Ž' | 'Ż' => 'Z',
        other => other,
    };
    BTreeSet::from([
        name.to_owned(),
        name.chars().map(german).collect(),
        name.chars().map(plain).collect(),
        name.replace(['\'', '’'], ""),
    ])
}

/// Returns forms of `name` in lower case in which some parts are initials with a full stop.
pub(super) fn with_initials(name: &str) -> Vec<String> {
    let all: Vec<String> = split_words(name).map(str::to_lowercase).collect();
    let (Some(first), Some(last)) = (all.first(), all.last()) else { return Vec::new() };
    let (Some(first_initial), Some(last_initial)) = (first.chars().next(), last.chars().next())
    else {
        return Vec::new();
    };
    if all.len() < 2 {
        return Vec::new();
    }
    // For Anna Okafor: “a. okafor”, “a.okafor”, “anna o.”, “a.o.” and “a. o.”.
    vec![
        format!("{first_initial}. {last}"),
        format!("{first_initial}.{last}"),
        format!("{first} {last_initial}."),
        format!("{first_initial}.{last_initial}."),
        format!("{first_initial}. {last_initial}."),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn variants() -> NameVariants {
        let mut all = NameVariants::default();
        for name in ["Jürgen Weiß", "Anna Okafor", "Andrea Mark"] {
            all.add(name, "X");
        }
        all
    }

    #[test]
    fn inflected_and_shortened_names_are_recognised() {
        let all = variants();
        for form in
            ["Annas", "annas", "Okafors", "Jürg", "Jürgens", "Juergens", "Andi", "Andy", "Weißens"]
        {
            assert_eq!(all.variant_at_start(form), Some((form.len(), "X")), "{form}");
        }
        for word in ["And", "Market", "marken", "July", "Annex", "An", "the", ""] {
            assert_eq!(all.variant_at_start(word), None, "{word}");
        }
    }

    #[test]
    fn words_that_may_identify_a_person_are_listed() {
        let found = variants().doubtful("AO asked Frau Dr. Meier; Mr Okafor and IT agree");
        assert_eq!(found.into_iter().collect::<Vec<_>>(), ["AO", "Meier"]);
    }

    #[test]
    fn names_that_are_ordinary_words_are_kept_in_lower_case_and_listed() {
        let mut all = NameVariants::default();
        all.add("Will Mark", "X");
        assert_eq!(all.variant_at_start("marks"), None);
        assert_eq!(all.variant_at_start("Marks"), Some((5, "X")));
        let found = all.doubtful("This will work, says Will");
        assert_eq!(found.into_iter().collect::<Vec<_>>(), ["will"]);
    }

    #[test]
    fn initials_with_full_stops_belong_to_a_name() {
        assert_eq!(with_initials("Anna Okafor")[..3], ["a. okafor", "a.okafor", "anna o."]);
        assert!(with_initials("Anna").is_empty());
    }
}
