//! Reads names and mail addresses from a list that was typed, or pasted from a mail program or a spreadsheet.

use muster_guests::intake::sender::is_address;
use muster_model::{edit::Contact, names::is_same_name};

/// Returns the people in `text`, each once. Line breaks and semicolons separate them, and so does each address.
pub(super) fn parse_people(text: &str) -> Vec<Contact> {
    let mut people: Vec<Contact> = Vec::new();
    for line in text.lines() {
        // A single address in a cell of its own makes the line one person: `Ida Berg;ida@example.com`.
        let is_one_row = line.matches('@').count() == 1 && line.split(';').any(is_address);
        let entries = if is_one_row { vec![line] } else { line.split(';').collect() };
        for person in entries.into_iter().flat_map(parse_entry) {
            let is_repeated =
                |it: &Contact| is_same_name(&it.name, &person.name) && it.address == person.address;
            if !people.iter().any(is_repeated) {
                people.push(person);
            }
        }
    }
    people
}

fn parse_entry(entry: &str) -> Vec<Contact> {
    let is_separator = |it: char| it.is_whitespace() || "<>,;\"()".contains(it);
    let (mut people, mut rest) = (Vec::new(), entry);
    while let Some(address) = rest.split(is_separator).find(|it| is_address(it)) {
        let (before, after) = rest.split_once(address).unwrap_or_default();
        people.push(Contact { name: clean_name(before), address: address.to_owned() });
        rest = after;
    }
    let is_last_named = people.last().is_some_and(|it| !it.name.is_empty());
    if let Some(further) = rest.strip_prefix(">,").filter(|_| is_last_named) {
        people.extend(parse_entry(further));
    } else if people.is_empty() {
        // Several commas separate names. A single one may stand between surname and first name.
        let has_full_names =
            rest.contains(',') && rest.split(',').all(|it| it.trim().contains(' '));
        let is_list = has_full_names || rest.matches(',').count() > 1;
        let names = if is_list { rest.split(',').collect() } else { vec![rest] };
        people.extend(
            names.into_iter().map(|it| Contact { name: clean_name(it), address: String::new() }),
        );
    }
    for person in people.iter_mut().rev().take(1).filter(|it| it.name.is_empty()) {
        person.name = clean_name(rest);
    }
    for person in people.iter_mut().filter(|it| it.name.is_empty()) {
        person.name = name_from_address(&person.address);
    }
    people.retain(|it| !it.name.is_empty());
    people
}

/// Removes the punctuation around a name, and reduces the space in it.
fn clean_name(text: &str) -> String {
    let is_punctuation = |it: char| it.is_whitespace() || "<>,;\"".contains(it);
    let name = text.trim_start_matches(|it| is_punctuation(it) || it == ')');
    let name = name.trim_end_matches(|it| is_punctuation(it) || it == '(');
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns `Ida Berg` for `ida.berg@example.com`.
fn name_from_address(address: &str) -> String {
    let local = address.split('@').next().unwrap_or_default();
    let words = local.split(['.', '_']).filter(|it| !it.is_empty());
    words.map(muster_view::text::labels::capitalize).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_from_mail_programs_and_spreadsheets_are_understood() {
        for (text, expected) in [
            (
                "Ida Berg <ida@x.org>; \"Said, Omar\" <omar@x.org>",
                "Ida Berg=ida@x.org|Said, Omar=omar@x.org",
            ),
            (
                "Ida Berg <ida@x.org>, Omar Said <omar@x.org>",
                "Ida Berg=ida@x.org|Omar Said=omar@x.org",
            ),
            (
                "Ida\tBerg\tida@x.org\n\nomar@x.org;Omar Said",
                "Ida Berg=ida@x.org|Omar Said=omar@x.org",
            ),
            ("ida.berg@x.org, omar@x.org", "Ida Berg=ida.berg@x.org|Omar=omar@x.org"),
            ("Ida Berg (ida@x.org)\nSue Park (IT)", "Ida Berg=ida@x.org|Sue Park (IT)="),
            ("Ida Berg, Omar Said\nPark, Sue\nIda Berg", "Ida Berg=|Omar Said=|Park, Sue="),
            (
                "Ida <ida@x.org>; Omar\nSue <sue@x.org>, Tom",
                "Ida=ida@x.org|Omar=|Sue=sue@x.org|Tom=",
            ),
            (" ; \n", ""),
        ] {
            let people: Vec<_> =
                parse_people(text).iter().map(|it| format!("{}={}", it.name, it.address)).collect();
            assert_eq!(people.join("|"), expected, "{text}");
        }
    }
}
