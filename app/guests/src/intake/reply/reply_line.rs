//! Splits a reply into lines, and finds out how often each was quoted.

use std::collections::BTreeMap;

use super::line_text::{LineText, OwnedLineText};

/// A line of a reply.
#[derive(Debug)]
pub(super) struct ReplyLine {
    pub(super) line: OwnedLineText,
    /// Number of `>` before it.
    pub(super) marks: usize,
    /// Depth of the mail that contains the line: 0 for the reply itself, 1 for the mail it replies to.
    pub(super) depth: usize,
    /// Whether a mail program wrote it above a quoted mail: “On Tuesday Ana wrote:”, `From: …`.
    pub(super) is_heading: bool,
}

/// Endings of an introduction: the line that mail programs put above a quoted mail (“On Tuesday Ana wrote:”).
const INTRODUCTION_ENDINGS: &[&str] = &[
    "wrote",
    "schrieb",
    "geschrieben",
    "a ecrit",
    "a écrit",
    "escribió",
    "escribio",
    "ha scritto",
    "scrisse",
    "schreef",
    "escreveu",
    "napisał",
    "napisał(a)",
    "skrev",
];

/// Beginnings of an introduction.
const INTRODUCTION_BEGINNINGS: &[&str] =
    &["On", "Am", "Le", "El", "Il", "Op", "Em", "Den", "W dniu"];

/// Maximum number of lines in the header that Outlook writes above a quoted mail.
const MAX_HEADER_LINES: usize = 14;
/// Minimum number of fields such as `Subject: …` in that header.
const MIN_HEADER_FIELDS: usize = 3;

/// Splits a reply into its lines.
pub(super) fn split_lines(text: &str) -> Vec<ReplyLine> {
    let mut lines: Vec<ReplyLine> = text.lines().map(read_marks).collect();
    // Headings of mails that are quoted without an extra `>`, as Outlook does. Each is the index of the first line
    // after the heading, and the heading's number of `>`.
    let mut headings: Vec<(usize, usize)> = Vec::new();
    let mut at = 0;
    while at < lines.len() {
        let end = heading_end(&lines, at);
        if end > at {
            let marks = lines.get(at).map_or(0, |it| it.marks);
            headings.push((end, marks));
            for line in lines.iter_mut().take(end).skip(at) {
                line.is_heading = true;
            }
        }
        at = end.max(at + 1);
    }
    let mut headings = headings.into_iter().peekable();
    // Number of headings above the line, by their number of `>`.
    let mut above: BTreeMap<usize, usize> = BTreeMap::new();
    for (at, line) in lines.iter_mut().enumerate() {
        while let Some((_, marks)) = headings.next_if(|(end, _)| *end <= at) {
            *above.entry(marks).or_default() += 1;
        }
        line.depth = line.marks + above.range(..=line.marks).map(|it| it.1).sum::<usize>();
    }
    mark_introductions(&mut lines);
    lines
}

/// Counts and removes the `>` marks before a line.
fn read_marks(line: &str) -> ReplyLine {
    let mut rest = line.trim_start();
    let mut marks = 0;
    while let Some(after) = rest.strip_prefix('>') {
        marks += 1;
        rest = after.trim_start();
    }
    ReplyLine { line: OwnedLineText::new(rest), marks, depth: 0, is_heading: false }
}

/// Returns the end of the heading that begins at `at`: a line such as “On Tuesday Ana wrote:”, or Outlook's header with
/// `From: …` and other fields. Returns `at` if there is none.
fn heading_end(lines: &[ReplyLine], at: usize) -> usize {
    let Some(first) = lines.get(at) else { return at };
    if is_introduction(first.line.text())
        && lines.get(at + 1).is_none_or(|it| it.marks <= first.marks)
    {
        let next = lines.iter().skip(at + 1).find(|it| !it.line.text().is_empty());
        // If the lines below have more `>`, these already give their depth, and `mark_introductions` marks this line.
        return if next.is_some_and(|it| it.marks > first.marks) { at } else { at + 1 };
    }
    if !is_field(first.line.text()) {
        return at;
    }
    let (mut fields, mut end, mut names_sender_or_date) = (0, at, false);
    let block = lines.iter().enumerate().skip(at).take(MAX_HEADER_LINES);
    for (index, line) in block.take_while(|(_, it)| it.marks == first.marks) {
        let text = line.line.text();
        if text.is_empty() {
            continue;
        }
        if !is_field(text) {
            // A long list of recipients may continue on the next line, and a field such as `Cc:` may be empty.
            if text.normalized().contains('@') || field_value(text).is_some() {
                continue;
            }
            break;
        }
        fields += 1;
        end = index + 1;
        names_sender_or_date |= text.normalized().contains('@') || has_year(text.normalized());
    }
    if fields >= MIN_HEADER_FIELDS && names_sender_or_date { end } else { at }
}

/// Returns whether a line has the form `Subject: …`, in any language.
fn is_field(text: LineText<'_>) -> bool {
    field_value(text).is_some_and(|it| !it.is_empty())
}

/// Returns the text behind the name of a field. It may be empty.
fn field_value(text: LineText<'_>) -> Option<&str> {
    let (name, value) = text.normalized().trim_start_matches(['*', ' ']).split_once(':')?;
    let is_name = |it: char| it.is_alphabetic() || matches!(it, ' ' | '*' | '-');
    let has_name = name.chars().count() <= 20
        && name.starts_with(char::is_alphabetic)
        && name.chars().all(is_name);
    has_name.then(|| value.trim_matches(['*', ' ']))
}

fn has_year(text: &str) -> bool {
    text.split(|it: char| !it.is_ascii_digit()).any(|it| it.len() == 4 && it.starts_with("20"))
}

/// Returns whether a line ends like “On 12 March 2027, Ana wrote:”.
fn is_introduction(text: LineText<'_>) -> bool {
    let text = text.normalized().trim_end();
    let Some(before) = text.strip_suffix(':') else { return false };
    let before = before.trim_end().to_lowercase();
    INTRODUCTION_ENDINGS.iter().any(|it| before.ends_with(it))
        && (has_year(&before) || before.contains('@'))
}

/// Marks the lines above each quotation that introduce it.
fn mark_introductions(lines: &mut [ReplyLine]) {
    let mut introductions = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        let deeper = || lines.iter().skip(at + 1).find(|it| !it.line.text().is_empty());
        let ends = line.line.text().normalized().trim_end().ends_with(':');
        if !ends || deeper().is_none_or(|it| it.marks <= line.marks) {
            continue;
        }
        // The heading may be wrapped, with the address or the year on another line.
        let above = lines.iter().enumerate().take(at + 1).rev().take(3);
        let block: Vec<(usize, &ReplyLine)> = above
            .take_while(|(_, it)| it.marks == line.marks && !it.line.text().is_empty())
            .collect();
        let names_author = |it: &&(usize, &ReplyLine)| {
            let text = it.1.line.text().normalized();
            text.contains('@') || has_year(text)
        };
        let Some((first, _)) = block.iter().rev().find(names_author) else { continue };
        let begins = |it: &&(usize, &ReplyLine)| {
            INTRODUCTION_BEGINNINGS.iter().any(|word| it.1.line.text().strip_word(word).is_some())
        };
        let begin = block.iter().find(begins).map_or(*first, |it| it.0.min(*first));
        introductions.push((begin, at));
    }
    for (first, last) in introductions {
        for line in lines.iter_mut().take(last + 1).skip(first) {
            line.is_heading = true;
        }
    }
}
