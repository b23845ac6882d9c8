//! Splits a reply into lines, and finds out how often each was quoted.

use std::collections::BTreeMap;

use super::line_text::{LineText, OwnedLineText};

/// A line of a reply.
#[derive(Debug)]
pub(super) struct ReplyLine {
    pub(super) line: OwnedLineText,
    /// Number of `>` before it.
    pub(super) marks: usize,
    /// Depth of the mail that contains the line: 0 for the reply itself, 1 for the mail it replies
    /// to.
    pub(super) depth: usize,
    /// Whether a mail program wrote it above a quoted mail: “On Tuesday Ana wrote:”, `From: …`.
    pub(super) is_heading: bool,
    /// Whether it is in bold or highlighted.
    pub(super) is_emphasised: bool,
}

/// Invisible character that ends a line which an HTML mail shows in bold or highlighted.
pub(crate) const EMPHASIS: char = '\u{2063}';

/// Maximum number of lines of an introduction: the text that mail programs put above a quoted mail.
const MAX_INTRODUCTION_LINES: usize = 3;
/// Maximum number of lines in the header that Outlook writes above a quoted mail.
const MAX_HEADER_LINES: usize = 14;
/// Minimum number of fields such as `Subject: …` in that header.
const MIN_HEADER_FIELDS: usize = 3;

/// Splits a reply into its lines.
pub(super) fn split_lines(text: &str) -> Vec<ReplyLine> {
    let mut lines: Vec<ReplyLine> = text.lines().map(read_marks).collect();
    // Headings of mails that are quoted without an extra `>`, as Outlook does. Each is the index of
    // the first line after the heading, and the heading's number of `>`.
    let mut headings: Vec<(usize, usize)> = Vec::new();
    let mut at = 0;
    let mut marks_above = 0;
    while let Some(line) = lines.get(at) {
        let end = heading_end(&lines, at);
        let marks = line.marks;
        // Apple Mail puts the heading inside the quotation, whose `>` already gives the depth.
        let begins_quotation = marks > marks_above;
        if !line.line.text().is_empty() {
            marks_above = marks;
        }
        if end > at {
            if !begins_quotation {
                headings.push((end, marks));
            }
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
        line.depth = line.marks + above.range(..=line.marks).map(|(_, depth)| depth).sum::<usize>();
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
    let is_emphasised = rest.ends_with(EMPHASIS);
    ReplyLine { line: OwnedLineText::new(rest), marks, depth: 0, is_heading: false, is_emphasised }
}

/// Returns the end of the heading that begins at `at`: a line such as “On Tuesday Ana wrote:”, or
/// Outlook's header with `From: …` and other fields. Returns `at` if there is none.
fn heading_end(lines: &[ReplyLine], at: usize) -> usize {
    let Some(first) = lines.get(at) else { return at };
    if is_introduction(first.line.text().normalized())
        && lines.get(at + 1).is_none_or(|it| it.marks <= first.marks)
    {
        let next = lines.iter().skip(at + 1).find(|it| !it.line.text().is_empty());
        // If the lines below have more `>`, these already give their depth, and
        // `mark_introductions` marks this line.
        return if next.is_some_and(|it| it.marks > first.marks) { at } else { at + 1 };
    }
    if !is_field(first.line.text()) {
        return at;
    }
    let mut fields = 0;
    let mut end = at;
    let mut has_date = false;
    let block = lines.iter().enumerate().skip(at).take(MAX_HEADER_LINES);
    for (index, line) in block.take_while(|(_, it)| it.marks == first.marks) {
        let text = line.line.text();
        if text.is_empty() {
            continue;
        }
        if !is_field(text) {
            // A long list of recipients may continue on the next line, and a field such as `Cc:`
            // may be empty.
            if text.normalized().contains('@') || field_value(text).is_some() {
                continue;
            }
            break;
        }
        fields += 1;
        end = index + 1;
        // A signature has fields and an address too, but no date.
        has_date |= field_value(text).is_some_and(is_date);
    }
    if fields >= MIN_HEADER_FIELDS && has_date { end } else { at }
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

/// Returns whether the value of a field has a time, or a year and a word. A telephone number has
/// neither.
fn is_date(value: &str) -> bool {
    let is_time = |it: &[u8]| matches!(it, [b'0'..=b'9', b':', b'0'..=b'9']);
    value.as_bytes().windows(3).any(is_time)
        || (has_year(value) && value.contains(char::is_alphabetic))
}

fn has_year(text: &str) -> bool {
    text.split(|it: char| !it.is_ascii_digit()).any(|it| it.len() == 4 && it.starts_with("20"))
}

/// Returns whether a text reads like “On 12 March 2027 at 10:14, Ana wrote:”, in any language. It
/// ends with a colon or a rule, and has two of year, time, address and numeric date, or “wrote” and
/// one of them.
fn is_introduction(text: &str) -> bool {
    let text = text.trim_end();
    if !text.ends_with(':') && !text.ends_with("--") {
        return false;
    }
    let count_between_digits = |signs: &[u8]| {
        let is_found = |it: &&[u8]| matches!(it, [a, sign, b] if a.is_ascii_digit() && signs.contains(sign) && b.is_ascii_digit());
        text.as_bytes().windows(3).filter(is_found).count()
    };
    let has_day = has_year(text) || count_between_digits(b"/") > 1;
    let signs =
        [has_day, count_between_digits(b":") > 0, text.contains('@'), text.ends_with(" wrote:")];
    signs.into_iter().filter(|it| *it).count() > 1
}

/// Marks the lines above each quotation that introduce it. An introduction may be wrapped.
fn mark_introductions(lines: &mut [ReplyLine]) {
    let mut introductions = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        let deeper = || lines.iter().skip(at + 1).find(|it| !it.line.text().is_empty());
        let ends = line.line.text().normalized().trim_end().ends_with(':');
        if !ends || deeper().is_none_or(|it| it.marks <= line.marks) {
            continue;
        }
        let above = lines.iter().enumerate().take(at + 1).rev().take(MAX_INTRODUCTION_LINES);
        let mut text = String::new();
        for (first, part) in above.take_while(|(_, other)| other.marks == line.marks) {
            if part.line.text().is_empty() {
                break;
            }
            text = format!("{} {text}", part.line.text().normalized());
            if is_introduction(&text) {
                introductions.push((first, at));
                break;
            }
        }
    }
    for (first, last) in introductions {
        for line in lines.iter_mut().take(last + 1).skip(first) {
            line.is_heading = true;
        }
    }
}
