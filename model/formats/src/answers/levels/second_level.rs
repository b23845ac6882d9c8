//! Answers that name two levels, such as “4 (target), 2 (today)”. Only a person can tell which one is meant.

/// Words that say when or for what a level holds.
const QUALIFIERS: &str = "target goal aim planned desired should future later soon eventually today now currently current \
    actual actually really reality practice paper realistically still only at in on for is it's we're we are be but \
    and level ziel soll geplant später bald künftig heute jetzt aktuell derzeit momentan ist eigentlich real noch \
    aber und stufe reifegrad";
/// Those of [`QUALIFIERS`] that also begin the object of a count: “2 in Berlin”, “3 are vacant”.
const LINKS: &str = "at in on for is are be and we ist und current actual planned future level";
/// Words before a number that make it an earlier level or a total: “up from 3”, “last time 2”, “two of 5”.
const BEFORE_OTHER_NUMBER: &str = "from was were previously before time year of in max than every \
    von war vorher zuletzt bisher mal vorjahr als alle";

/// Returns whether `text` states a level for which `is_other` holds. It is given a number or a label in lower case.
///
/// A number that counts something, as in “2 vacancies”, states no level. Neither does a label inside a sentence.
pub fn states_other_level(text: &str, is_other: impl Fn(&str) -> bool) -> bool {
    let text = text.to_lowercase().replace(['–', '—', '→'], ";").replace(" - ", ";");
    // A comma or full stop inside a number has no space after it.
    let text = text.replace(", ", ";").replace(". ", ";").replace(" / ", ";");
    text.split([';', '(', ')', '[', ']', '\n']).any(|clause| {
        let words = clause.split([' ', ':', '=']).map(|it| it.trim_matches([',', '.', '!', '?']));
        let words: Vec<&str> = words.filter(|it| !it.is_empty()).collect();
        let label: Vec<&str> = words.iter().copied().filter(|it| !is_in(it, QUALIFIERS)).collect();
        is_other(&words.join(" "))
            || label.len() < words.len() && is_label(&label.join(" "), &is_other)
            || (0..words.len()).any(|it| is_level_number(&words, it, &is_other))
    })
}

fn is_label(text: &str, is_other: impl Fn(&str) -> bool) -> bool {
    text.starts_with(char::is_alphabetic) && is_other(text)
}

/// Returns whether the word at `position` is the number of another level, and counts nothing.
fn is_level_number(words: &[&str], position: usize, is_other: impl Fn(&str) -> bool) -> bool {
    let Some((before, [number, after @ ..])) = words.split_at_checked(position) else {
        return false;
    };
    let counts_nothing = match after {
        []
        | ["in", "practice" | "reality", ..]
        | ["at", "the" | "present", ..]
        | ["for", "now", ..] => true,
        [next, ..] => is_in(next, QUALIFIERS) && !is_in(next, LINKS),
    };
    number.starts_with(char::is_numeric)
        && is_other(number)
        && counts_nothing
        && before.last().is_none_or(|it| !is_in(it, BEFORE_OTHER_NUMBER))
}

fn is_in(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it == word)
}
