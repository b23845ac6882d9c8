//! Reads names, email addresses and job titles from a list that was typed, or pasted from a mail program or a spreadsheet.

use std::collections::BTreeMap;

use muster_base::names::is_same_name;
use muster_model::{content::edit::Contact, people::jobs::Job};

use crate::response::sender::is_address;

/// A person in a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedPerson {
    pub contact: Contact,
    pub job: Option<Job>,
}

impl ListedPerson {
    /// Reads one person. Without an address or a job title, all of `text` is their name.
    pub fn parse(text: &str) -> Self {
        match parse(text).as_slice() {
            [only] if only.job.is_some() || !only.contact.address.is_empty() => only.clone(),
            _ => Self {
                contact: Contact { name: text.to_owned(), address: String::new() },
                job: None,
            },
        }
    }
}

/// Returns the people in `text`. A person who has a line of their own may have a job title after the name.
pub fn parse(text: &str) -> Vec<ListedPerson> {
    let (mut lines, mut jobs) = (Vec::new(), BTreeMap::new());
    let rows: Vec<&str> = text.lines().filter(|it| !is_heading(it)).collect();
    let column = find_title_column(&rows);
    for line in rows {
        if let Some((rest, job)) =
            column.and_then(|it| split_column(line, it)).or_else(|| split_title(line))
            && let [person] = parse_people(&rest).as_slice()
        {
            jobs.insert(person.name.clone(), job);
            lines.push(rest);
        } else {
            lines.push(line.to_owned());
        }
    }
    let people = parse_people(&lines.join("\n")).into_iter();
    people.map(|contact| ListedPerson { job: jobs.get(&contact.name).copied(), contact }).collect()
}

/// Returns whether `line` is the heading of a spreadsheet.
fn is_heading(line: &str) -> bool {
    let is_label = |cell: &str| {
        ["name", "email", "e-mail"].iter().any(|it| cell.trim().eq_ignore_ascii_case(it))
    };
    line.contains('\t') && !line.contains('@') && line.split('\t').any(is_label)
}

/// Returns the cell of a spreadsheet's `row` at `column`, unless it is an address.
fn text_cell(row: &str, column: usize) -> Option<&str> {
    row.split('\t').nth(column).filter(|it| !it.contains('@'))
}

/// Returns the first column after the name in which most cells are known job titles.
fn find_title_column(rows: &[&str]) -> Option<usize> {
    let width = rows.iter().map(|it| it.split('\t').count()).max()?;
    (1..width).find(|&column| {
        let cells = rows.iter().filter_map(|it| text_cell(it, column));
        let (known, unknown): (Vec<_>, Vec<_>) =
            cells.filter(|it| !it.trim().is_empty()).partition(|it| Job::of_title(it).is_some());
        known.len() > unknown.len()
    })
}

/// Returns `row` without its cell in the `column` of job titles, and that job.
fn split_column(row: &str, column: usize) -> Option<(String, Job)> {
    let job = Job::of_title(text_cell(row, column)?).unwrap_or(Job::Other);
    let mut cells: Vec<&str> = row.split('\t').collect();
    cells.remove(column);
    Some((cells.join("\t"), job))
}

/// Returns `line` without the first part after the name that is a job title, and that job.
fn split_title(line: &str) -> Option<(String, Job)> {
    let is_separator = |it: char| "\t,;()<>".contains(it);
    let mut parts: Vec<&str> = line.split_inclusive(is_separator).collect();
    let mut candidates = parts.iter().enumerate().skip(1).filter(|it| !it.1.contains('@'));
    let (index, job) = candidates.find_map(|(index, it)| Some((index, Job::of_title(it)?)))?;
    parts.remove(index);
    Some((parts.concat().trim_end_matches(is_separator).to_owned(), job))
}

/// Returns the people in `text`, each once. Line breaks and semicolons separate them, and so does each address.
fn parse_people(text: &str) -> Vec<Contact> {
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
    words.map(muster_core::text::labels::capitalize).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_job_title_is_neither_a_person_nor_part_of_a_name() {
        for (line, job) in [
            ("Ida Berg, CFO", Job::Finance),
            ("Ida Berg\tHead of IT\tida@x.org", Job::It),
            ("Ida Berg, Head of Legal", Job::Other),
            ("Ida Berg, Logistics", Job::Other),
            ("Ida Berg, Communications", Job::Other),
            ("Ida Berg, Coordinator", Job::Other),
        ] {
            let [person] = parse(line).try_into().unwrap();
            assert_eq!((person.contact.name.as_str(), person.job), ("Ida Berg", Some(job)));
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
        let expected =
            [("Ida Berg", Job::Finance), ("Omar Said", Job::Other), ("Sue Park", Job::Finance)];
        for columns in [&[0, 1, 2][..], &[0, 2, 1], &[2, 0, 1], &[0, 1]] {
            let rows =
                table.map(|row| columns.iter().map(|it| row[*it]).collect::<Vec<_>>().join("\t"));
            for text in [rows.join("\n"), rows[1..].join("\n")] {
                let people = parse(&text);
                let read = people.iter().map(|it| (it.contact.name.as_str(), it.job.unwrap()));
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
