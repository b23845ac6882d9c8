//! Reads names, email addresses and job titles from a list that was typed, or pasted from a mail
//! program or a spreadsheet.

use muster_base::{
    language::COMMON_WORDS,
    names::{is_same_name, spoken_name},
};
use muster_core::people::add_people::ListedPerson;
use muster_model::{
    content::edit::Contact,
    people::{
        area::{Area, is_job_title},
        sharing::Share,
    },
};

use crate::response::sender::is_address;

/// Most lines above the heading of a table.
const MAX_TITLE_ROWS: usize = 3;

/// Reads one person. Without an address or a job title, all of `text` is their name.
pub fn parse_person(text: &str) -> ListedPerson {
    let (_, titles) = split_titles(text);
    match parse(text).as_slice() {
        [only] if !titles.is_empty() || !only.contact.address.is_empty() => only.clone(),
        _ => listed(Contact { name: text.to_owned(), address: String::new() }, &[]),
    }
}

/// Returns the people in `text`, each once. A person who has a line of their own may have a job
/// title after the name.
pub fn parse(text: &str) -> Vec<ListedPerson> {
    let filled = text.trim_start_matches('\u{feff}').lines().filter(|it| !it.trim().is_empty());
    // A title may stand above the heading.
    let above = filled.clone().take_while(|it| !it.contains('@')).take(MAX_TITLE_ROWS + 1);
    let heading = above.enumerate().find_map(|(nth, it)| Some((nth, delimiter_of_heading(it)?)));
    let (titles, delimiter) = heading.unwrap_or((0, '\t'));
    let filled = filled.skip(titles);
    let (rows, lines): (Vec<&str>, Vec<&str>) =
        filled.map(without_label).partition(|it| it.contains(delimiter) && !it.contains('<'));
    let mut all = parse_table(&rows, delimiter);
    for line in &lines {
        let (rest, titles) = split_titles(line);
        if lines.len() > 1 && rest.matches(',').count() == 1 && !rest.contains(['@', ';']) {
            // In a list with one person on each line, the comma stands between surname and first
            // name.
            let contact = Contact { name: clean_name(&rest), address: String::new() };
            all.push(listed_alone(line, contact, &titles));
        } else if let [person] = parse_people(&rest).as_slice() {
            all.push(listed_alone(line, person.clone(), &titles));
        } else {
            all.extend(parse_people(line).into_iter().map(|it| listed(it, &[])));
        }
    }
    let mut people: Vec<ListedPerson> = Vec::new();
    for mut person in all {
        person.contact.name = spoken_name(&person.contact.name);
        if !person.contact.name.is_empty() && !people.iter().any(|it| is_repeat(it, &person)) {
            people.push(person);
        }
    }
    people
}

/// Returns whether two entries of a list have the same name and address.
pub fn is_repeat(one: &ListedPerson, other: &ListedPerson) -> bool {
    is_same_name(&one.contact.name, &other.contact.name)
        && one.contact.address == other.contact.address
}

/// Returns whether the address of `person` is empty, or looks like an email address.
pub fn has_valid_address(person: &Contact) -> bool {
    person.address.is_empty() || is_address(&person.address)
}

fn listed(contact: Contact, titles: &[&str]) -> ListedPerson {
    // Security comes first, because its lead often works in another department.
    let area =
        titles.iter().filter_map(|it| Area::of_title(it)).min_by_key(|it| *it != Area::Security);
    // A table also has cells such as a staff number, so a cell that looks like a job title goes
    // first.
    let words = titles.iter().filter(|it| it.contains(char::is_alphabetic));
    let title = words.min_by_key(|it| (Area::of_title(it) != area, !is_job_title(it)));
    let title = title.map_or_default(|it| clean_title(it));
    ListedPerson { contact, title, share: area.map(Share::Area) }
}

/// Lists a person who has a `line` of their own. What follows a full name and a comma is a job
/// title, whatever its words are. Only a mail program puts first names there.
fn listed_alone(line: &str, contact: Contact, titles: &[&str]) -> ListedPerson {
    match spoken_name(&contact.name).split_once(',') {
        Some((name, title)) if name.contains(' ') && !line.contains(['<', '"']) => {
            listed(Contact { name: clean_name(name), ..contact }, &[titles, &[title]].concat())
        }
        Some(_) | None => listed(contact, titles),
    }
}

/// Removes the `To:` or `Cc:` before the recipients of an email, in any language.
fn without_label(line: &str) -> &str {
    match line.split_once(':') {
        Some((label, rest)) if label.len() <= 3 && rest.contains(['<', ';']) => rest.trim_start(),
        Some(_) | None => line,
    }
}

fn is_name_heading(text: &str) -> bool {
    text.to_lowercase().ends_with("name") && !text.contains('@')
}

/// Returns the delimiter of a table that begins with `line`, if that is a heading.
fn delimiter_of_heading(line: &str) -> Option<char> {
    let delimiter = ['\t', ';', ','].into_iter().find(|it| line.contains(*it))?;
    split_cells(line, delimiter).into_iter().any(is_name_heading).then_some(delimiter)
}

fn split_cells(line: &str, delimiter: char) -> Vec<&str> {
    let mut is_quoted = false;
    let cells = line.split(|it| {
        is_quoted ^= it == '"';
        it == delimiter && !is_quoted
    });
    cells.map(|it| it.trim().trim_matches('"')).collect()
}

/// Reads rows of a spreadsheet. Each is one person, and unused cells are dropped.
fn parse_table(lines: &[&str], delimiter: char) -> Vec<ListedPerson> {
    let mut rows: Vec<Vec<&str>> = lines.iter().map(|it| split_cells(it, delimiter)).collect();
    let heading = if has_heading(&rows) { rows.remove(0) } else { Vec::new() };
    let name_columns = find_name_columns(&heading, &rows);
    let address_column = find_address_column(&rows, &name_columns);
    let to_person = |row: &Vec<&str>| {
        let address = match address_column {
            Some(column) => address_in(&[cell(row, column)]),
            None => address_in(row),
        };
        let address = address.unwrap_or_default().to_owned();
        let parts: Vec<&str> = name_columns.iter().map(|it| cell(row, *it)).collect();
        let mut name = clean_name(&parts.join(" "));
        if name.is_empty() {
            name = name_from_address(&address);
        }
        let others = (0..row.len()).filter(|it| !name_columns.contains(it)).map(|it| cell(row, it));
        listed(
            Contact { name, address },
            &others.filter(|it| !it.contains('@')).collect::<Vec<_>>(),
        )
    };
    rows.iter().map(to_person).collect()
}

fn cell<'a>(row: &[&'a str], column: usize) -> &'a str {
    row.get(column).copied().unwrap_or_default()
}

fn address_in<'a>(row: &[&'a str]) -> Option<&'a str> {
    row.iter().copied().find(|it| is_address(it))
}

/// Returns whether the first row is a heading: it says “name”, or has words above an address.
fn has_heading(rows: &[Vec<&str>]) -> bool {
    let Some((first, others)) = rows.split_first() else { return false };
    let is_label = |(column, text): (usize, &&str)| {
        let is_above_address = others.iter().any(|row| is_address(cell(row, column)));
        is_name_heading(text) || (is_above_address && text.len() > "n/a".len())
    };
    address_in(first).is_none() && first.iter().enumerate().any(is_label)
}

/// Returns the column whose addresses resemble the names most, if rows have several. Another may be
/// a manager's.
fn find_address_column(rows: &[Vec<&str>], name_columns: &[usize]) -> Option<usize> {
    let sample = rows.iter().find(|row| row.iter().filter(|it| is_address(it)).count() > 1)?;
    let resembles = |row: &[&str], column: usize| {
        let address = cell(row, column).to_lowercase();
        let local = address.split('@').next().unwrap_or_default();
        let mut words = name_columns.iter().flat_map(|it| cell(row, *it).split([' ', ',']));
        words.any(|it| it.len() > 2 && local.contains(&it.to_lowercase()))
    };
    let columns = (0..sample.len()).filter(|it| is_address(cell(sample, *it)));
    columns.min_by_key(|column| rows.iter().filter(|row| !resembles(row, *column)).count())
}

/// Returns the first column of words that aren't job titles, preferably one headed “name”.
/// If it holds half a name, the next one has the other half.
fn find_name_columns(heading: &[&str], rows: &[Vec<&str>]) -> Vec<usize> {
    let mostly = |column: usize, test: &dyn Fn(&str) -> bool| {
        2 * rows.iter().filter(|it| test(cell(it, column))).count() > rows.len()
    };
    let is_name = |text: &str| {
        !text.is_empty()
            && !text.contains('@')
            && !text.split(' ').next().is_some_and(|it| it.contains(char::is_numeric))
            && !is_job_title(text)
    };
    let width = rows.iter().map(Vec::len).max().unwrap_or(0);
    let candidates = (0..width).filter(|it| mostly(*it, &is_name));
    let Some(first) = candidates.min_by_key(|it| !is_name_heading(cell(heading, *it))) else {
        return if mostly(0, &is_address) { Vec::new() } else { vec![0] };
    };
    let second = first + 1;
    if mostly(first, &|it| it.contains(' ')) || !mostly(second, &is_name) {
        return vec![first];
    }
    let initial = |text: &str| text.to_lowercase().chars().next();
    // An address usually begins like the first name.
    let votes = |column| {
        rows.iter()
            .filter(|it| address_in(it).and_then(initial) == initial(cell(it, column)))
            .count()
    };
    let is_first_name = COMMON_WORDS
        .first_name_starts
        .iter()
        .any(|it| cell(heading, second).to_lowercase().starts_with(it));
    if is_first_name || votes(second) > votes(first) {
        vec![second, first]
    } else {
        vec![first, second]
    }
}

/// Returns `line` without the parts after the name that are job titles, and those parts.
fn split_titles(line: &str) -> (String, Vec<&str>) {
    let is_separator = |it: char| ",;()<>–|".contains(it);
    let mut rest = String::new();
    let mut titles = Vec::new();
    for part in line.split_inclusive(is_separator).flat_map(|it| it.split_inclusive(" - ")) {
        if !rest.is_empty() && !part.contains('@') && is_job_title(part) {
            titles.push(part);
        } else {
            rest.push_str(part);
        }
    }
    if !titles.is_empty() {
        rest.truncate(rest.trim_end_matches(is_separator).len());
    }
    (rest, titles)
}

/// Returns the people in `line`. Semicolons separate them, and so does each address.
fn parse_people(line: &str) -> Vec<Contact> {
    // A single address in a cell of its own makes the line one person: `Ida Berg;ida@example.com`.
    if line.matches('@').count() == 1 && line.split(';').any(|it| is_address(it.trim())) {
        return parse_entry(line);
    }
    line.split(';').flat_map(parse_entry).collect()
}

fn parse_entry(entry: &str) -> Vec<Contact> {
    let is_separator = |it: char| it.is_whitespace() || "<>,;\"()".contains(it);
    let mut people = Vec::new();
    let mut rest = entry;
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
    let is_punctuation = |it: char| it.is_whitespace() || "<>,;\"-–|".contains(it);
    let name = text.trim_start_matches(|it| is_punctuation(it) || it == ')');
    let name = name.trim_end_matches(|it| is_punctuation(it) || it == '(');
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Removes the separators around a job title.
fn clean_title(text: &str) -> String {
    let title = clean_name(text);
    if title.contains('(') { title } else { title.trim_end_matches(')').to_owned() }
}

/// Returns `Ida Berg` for `ida.berg@example.com`.
fn name_from_address(address: &str) -> String {
    let local = address.split('@').next().unwrap_or_default();
    let words = local.split(['.', '_']).filter(|it| !it.is_empty());
    words.map(muster_core::text::labels::capitalize).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_job_title_is_neither_a_person_nor_part_of_a_name() {
        for (line, title, area) in [
            ("Ida Berg, CFO", "CFO", Some(Area::Finance)),
            ("Ida Berg (CFO), ida@x.org", "CFO", Some(Area::Finance)),
            ("Ida Berg\tHead of IT\tida@x.org", "Head of IT", Some(Area::It)),
            ("Ida Berg, System Administrator", "System Administrator", Some(Area::It)),
            ("Ida Berg, Head of Legal, ida@x.org", "Head of Legal", None),
            ("Ida Berg, Backup Driver, ida@x.org", "Backup Driver", None),
            ("Ida Berg,Data Entry Clerk,ida@x.org", "Data Entry Clerk", None),
            ("Ida Berg, Logistics", "Logistics", Some(Area::Operations)),
            ("Ida Berg, Communications", "Communications", None),
            ("Ida Berg - Coordinator", "Coordinator", None),
            ("Ida Berg\t17\tFire Warden\tida@x.org", "Fire Warden", None),
            ("Ida Berg, Partner Network Manager", "Partner Network Manager", None),
            ("Ida Berg, Site Reliability Engineer", "Site Reliability Engineer", None),
            ("Ida Berg, Security Guard Supervisor", "Security Guard Supervisor", None),
            ("Ida Berg\tSales Director\tHull Site\tida@x.org", "Sales Director", None),
            ("Ida Berg <ida@x.org>", "", None),
        ] {
            let [person] = parse(line).try_into().unwrap();
            assert_eq!((person.contact.name.as_str(), person.title.as_str()), ("Ida Berg", title));
            assert_eq!(person.share, area.map(Share::Area));
        }
    }

    #[test]
    fn a_spreadsheet_gives_one_person_for_each_row_whatever_their_title() {
        let table = [
            ["Name", "Job", "Email"],
            ["Ida Berg", "CFO", "ida@x.org"],
            ["Omar Said", "Works Council Chair", "omar@x.org"],
            ["Sue Park", "Director, Finance", "sue@x.org"],
        ];
        let expected = [
            ("Ida Berg", Some(Share::Area(Area::Finance))),
            ("Omar Said", None),
            ("Sue Park", Some(Share::Area(Area::Finance))),
        ];
        for columns in [&[0, 1, 2][..], &[0, 2, 1], &[2, 0, 1], &[0, 1]] {
            let rows =
                table.map(|row| columns.iter().map(|it| row[*it]).collect::<Vec<_>>().join("\t"));
            for text in [rows.join("\n"), rows[1..].join("\n")] {
                let people = parse(&text);
                let read = people.iter().map(|it| (it.contact.name.as_str(), it.share.clone()));
                assert_eq!(read.collect::<Vec<_>>(), expected, "{text}");
            }
        }
    }

    #[test]
    fn a_surname_that_is_also_a_title_leaves_the_other_surnames_alone() {
        let people = parse("Ida\tHead\nOmar\tSaid\nSue\tPark");
        assert_eq!([1, 2].map(|it| people[it].contact.name.as_str()), ["Omar Said", "Sue Park"]);
    }

    #[test]
    fn lists_from_mail_programs_and_spreadsheets_are_understood() {
        for (text, expected) in [
            (
                "Ida Berg <ida@x.org>; \"Said, Omar\" <omar@x.org>",
                "Ida Berg=ida@x.org|Omar Said=omar@x.org",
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
            ("Ida Berg (ida@x.org)\nSue Park (IT)", "Ida Berg=ida@x.org|Sue Park="),
            ("Ida Berg, Omar Said", "Ida Berg=|Omar Said="),
            ("Ida Berg\nvan Dam, Sue Ann\nIda Berg", "Ida Berg=|Sue Ann van Dam="),
            ("Ida Berg, Backup Driver\nPark, Sue", "Ida Berg=|Sue Park="),
            ("Garcia Lopez, Ida <ida@x.org>", "Garcia Lopez, Ida=ida@x.org"),
            ("To: Ida <ida@x.org>\nCc: Sue <sue@x.org>", "Ida=ida@x.org|Sue=sue@x.org"),
            ("Ida Berg - CFO\nSue Park-Lee – Head of IT", "Ida Berg=|Sue Park-Lee="),
            ("Ida Berg,Finance,CFO,ida@x.org", "Ida Berg=ida@x.org"),
            (
                "No.\tSurname\tGiven\tAddress\tReports to\n7\tBerg\tIda\tida@x.org\ttom@x.org",
                "Ida Berg=ida@x.org",
            ),
            ("Ida Berg\t3/1/27, 9:00\tida@x.org\tib@x.org\tHost", "Ida Berg=ida@x.org"),
            (
                "Ida <ida@x.org>; Omar\nSue <sue@x.org>, Tom",
                "Ida=ida@x.org|Omar=|Sue=sue@x.org|Tom=",
            ),
            ("Name,Title,Email\n\"Berg, Ida\",CFO,ida@x.org", "Ida Berg=ida@x.org"),
            ("\u{feff}Last_Name;First_Name;No\nBerg;Ida;7", "Ida Berg="),
            ("Team\tName\nNorth Depot\tIda Berg", "Ida Berg="),
            (
                "Ida Berg\ttom@x.org\t\nSue Park\ttom@x.org\tsue@x.org",
                "Ida Berg=|Sue Park=sue@x.org",
            ),
            (
                "Team 2027\t\t\n\t\t\nName\tJob\tEmail\nIda Berg\tCFO\tida@x.org",
                "Ida Berg=ida@x.org",
            ),
            (" ; \n", ""),
        ] {
            let people: Vec<_> = parse(text)
                .iter()
                .map(|it| format!("{}={}", it.contact.name, it.contact.address))
                .collect();
            assert_eq!(people.join("|"), expected, "{text}");
        }
    }
}
