//! Finds an owner's words about each action in a reply to a request for status.
//!
//! The request is recognised by its letters and digits alone, so wrapping and quoting don't matter. All other text is
//! the sender's: it belongs to the action above it or to the one whose number it begins with, or else it is a remark.

use muster_sync::format::request_book::AskedAction;

use super::reply_line::{ReplyLine, split_lines};
use crate::status::{ReportedStatus, StatusLine, request::StatusMail, statement::mentions_date};

/// First words of the lines that mail programs write above a quotation.
const HEADINGS: &str =
    "on am from von sent gesendet date datum to an cc subject betreff wrote schrieb";

/// The sender's words in a reply.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ParsedStatus {
    /// One for each action that was asked about.
    pub lines: Vec<StatusLine>,
    pub remarks: Vec<String>,
}

/// The origin of a character in a reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Source {
    Sender,
    /// The request's line about the action with this index.
    Prompt(usize),
    /// Any other part of the request.
    Request,
}

/// Successive words of the sender about one action.
struct Passage {
    action: usize,
    words: String,
    is_quoted: bool,
}

/// Parses a reply. `mails` is the request about `actions`, in each language.
pub(crate) fn parse_reply(
    mails: &[StatusMail],
    actions: &[AskedAction],
    text: &str,
) -> ParsedStatus {
    let characters = mark_request(mails, &split_lines(text));
    // An action's line can look like “On 1 June 2027 at 10:30 Ana wrote:”, so headings are found without it.
    let without_prompts =
        text.lines().zip(characters.split(|it| it.0 == '\n')).map(|(line, all)| {
            let is_prompt = all.iter().any(|it| matches!(it.1, Source::Prompt(_)));
            let shown = if is_prompt { line.replace(':', ";") } else { line.to_owned() };
            shown + "\n"
        });
    let lines = split_lines(&without_prompts.collect::<String>());
    let marked = || lines.iter().zip(characters.split(|it| it.0 == '\n'));
    let mut reader = PassageReader {
        action_count: actions.len(),
        is_thread: marked()
            .any(|(line, all)| line.depth > 1 && all.iter().any(|it| it.1 != Source::Sender)),
        ..PassageReader::default()
    };
    for (line, characters) in marked() {
        reader.read_line(line, characters);
    }
    let mut remarks = reader.remarks;
    let mut lines = Vec::new();
    for (index, asked) in actions.iter().enumerate() {
        let passages =
            reader.passages.iter().filter(|it| it.action == index && !it.words.is_empty());
        let is_quoted = passages.clone().all(|it| it.is_quoted);
        let (newest, earlier): (Vec<_>, Vec<_>) =
            passages.partition(|it| it.is_quoted == is_quoted);
        remarks.extend(earlier.iter().map(|it| format!("> {}: {}", asked.title, it.words)));
        let mut words: Vec<&str> = newest.iter().map(|it| it.words.as_str()).collect();
        words.dedup();
        lines.push(StatusLine {
            asked: asked.clone(),
            is_quoted: is_quoted && !words.is_empty(),
            words: words.join(" | "),
            typed: String::new(),
            choice: None,
        });
    }
    ParsedStatus { lines, remarks }
}

/// Returns the characters of `lines` with their origin. Each line ends with a line break.
fn mark_request(mails: &[StatusMail], lines: &[ReplyLine]) -> Vec<(char, Source)> {
    let all = lines.iter().flat_map(|it| it.line.text().typed().chars().chain(['\n']));
    let mut characters: Vec<(char, Source)> = all.map(|it| (it, Source::Sender)).collect();
    // For each byte of `letters`, `places` has the index of its character.
    let (mut letters, mut places) = (String::new(), Vec::new());
    for (place, (character, _)) in
        characters.iter().enumerate().filter(|it| it.1.0.is_alphanumeric())
    {
        letters.push(*character);
        places.resize(letters.len(), place);
    }
    let mut parts = Vec::new();
    for mail in mails {
        parts.extend(mail.other_texts().map(|it| (it, Source::Request)));
        parts.extend(
            mail.prompts.iter().enumerate().map(|it| (it.1.as_str(), Source::Prompt(it.0))),
        );
    }
    // The longest first, because line 11 may contain line 1.
    parts.sort_by_key(|it| std::cmp::Reverse(it.0.len()));
    for (part, source) in parts {
        let wanted = part.replace(|it: char| !it.is_alphanumeric(), "");
        let ending = part.rsplit(char::is_alphanumeric).next().unwrap_or_default();
        let first_word = part.split(|it: char| !it.is_alphanumeric()).next().unwrap_or_default();
        for (start, _) in letters.match_indices(&wanted) {
            let Some(&[first, .., last]) = places.get(start..start + wanted.len()) else {
                continue;
            };
            let behind = characters.iter().skip(last + 1).zip(ending.chars());
            let end = last + behind.take_while(|(found, wanted)| found.0 == *wanted).count();
            let found = characters.get_mut(first..=end).unwrap_or_default();
            // A “1” at the end of the sender's words and the “2” of the next line aren't the number 12.
            let is_unbroken = found.iter().zip(first_word.chars()).all(|(it, own)| it.0 == own);
            if is_unbroken && found.iter().all(|it| it.1 == Source::Sender) {
                for character in found {
                    character.1 = source;
                }
            }
        }
    }
    characters
}

/// Sorts the sender's text into passages and remarks.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
struct PassageReader {
    action_count: usize,
    /// Whether other mails lie between the request and the reply.
    is_thread: bool,
    passages: Vec<Passage>,
    /// Whether further words continue the last passage.
    is_in_passage: bool,
    /// Whether the last passage follows a line of the request.
    is_below_prompt: bool,
    /// Whether the line above ends without punctuation.
    is_in_sentence: bool,
    remarks: Vec<String>,
}

impl PassageReader {
    fn read_line(&mut self, line: &ReplyLine, characters: &[(char, Source)]) {
        let text = line.line.text().typed();
        if text.chars().all(|it| "-_=* ".contains(it)) {
            self.is_in_passage &= text.is_empty() && self.is_below_prompt;
            self.is_in_sentence = false;
            return;
        }
        if is_heading(line) && !characters.iter().any(|it| matches!(it.1, Source::Prompt(_))) {
            self.is_in_passage = false;
            return;
        }
        for (index, run) in characters.chunk_by(|a, b| a.1 == b.1).enumerate() {
            let words: String = run.iter().map(|it| it.0).collect();
            match run.first().map(|it| it.1) {
                Some(Source::Prompt(action)) => {
                    self.begin(Passage { action, words: String::new(), is_quoted: false });
                    self.is_below_prompt = true;
                }
                Some(Source::Sender) if index == 0 => self.read_words(words.trim(), line.depth),
                Some(Source::Sender) => self.append(words.trim(), line.depth),
                Some(Source::Request) | None => self.is_in_passage = false,
            }
        }
    }

    fn awaits_words(&self) -> bool {
        self.is_in_passage && self.passages.last().is_some_and(|it| it.words.is_empty())
    }

    fn begin(&mut self, passage: Passage) {
        self.passages.push(passage);
        (self.is_in_passage, self.is_below_prompt) = (true, false);
    }

    /// Reads words at the beginning of a line.
    fn read_words(&mut self, words: &str, depth: usize) {
        let is_quoted = depth > 0;
        // Below an action, “2 done” may count its parts.
        if (is_quoted || !self.is_below_prompt || !self.awaits_words())
            && let Some((action, rest)) = self.strip_number(words)
        {
            // “1 done, 2 on track” is about two actions.
            let parts = words.split([',', ';']).map(|it| self.strip_number(it.trim()));
            let several: Option<Vec<_>> =
                parts.map(|part| part.filter(|it| ReportedStatus::is_beginning_of(it.1))).collect();
            for (action, words) in several.unwrap_or_else(|| vec![(action, rest)]) {
                self.begin(Passage { action, words: words.to_owned(), is_quoted });
            }
            return;
        }
        // A capital letter begins another matter, such as the closing. Any other line may continue a sentence.
        let is_new = words.starts_with(char::is_uppercase);
        if is_new && !self.awaits_words() && !(is_quoted && self.is_below_prompt) {
            self.is_in_passage = false;
        }
        let is_alone = self.action_count == 1 && !is_quoted && !self.is_in_passage;
        if is_alone && (is_new || !self.is_in_sentence) && ReportedStatus::is_beginning_of(words) {
            self.begin(Passage { action: 0, words: String::new(), is_quoted });
        }
        self.is_in_sentence = words.ends_with(char::is_alphabetic);
        self.append(words, depth);
    }

    fn append(&mut self, words: &str, depth: usize) {
        match self.passages.last_mut() {
            _ if words.is_empty() => {}
            Some(passage) if self.is_in_passage => {
                let gap = if passage.words.is_empty() { "" } else { " " };
                passage.words.extend([gap, words]);
                passage.is_quoted |= self.is_thread && depth > 0;
            }
            Some(_) | None => self.remarks.push(words.to_owned()),
        }
    }

    /// Splits “2: done” into the index of the action and the words. “2 May” is a date.
    fn strip_number<'a>(&self, words: &'a str) -> Option<(usize, &'a str)> {
        let prefixes = ["#", "Zu ", "zu ", "Nr. ", "No. "];
        let text = prefixes.iter().find_map(|it| words.strip_prefix(it)).unwrap_or(words);
        let rest = text.trim_start_matches(|it: char| it.is_ascii_digit());
        let index = text.strip_suffix(rest)?.parse::<usize>().ok()?.checked_sub(1)?;
        // “1 Harbour Street” is part of a signature.
        let is_name = |it: &str| {
            it.starts_with(char::is_uppercase)
                && !ReportedStatus::is_beginning_of(it)
                && !mentions_date(it)
        };
        if rest.strip_prefix(' ').is_some_and(is_name)
            && self.passages.iter().any(|it| it.action == index)
        {
            return None;
        }
        let rest = rest.strip_prefix([' ', '\u{a0}', '\t', '.', ':', ')'])?;
        let rest = rest.trim_start_matches([' ', ':', ')', '-', '–']).trim();
        (index < self.action_count && !ReportedStatus::is_beginning_of(text))
            .then_some((index, rest))
    }
}

/// Returns whether the first word of `line` is one of `words`.
fn begins_with_any(line: &str, words: &str) -> bool {
    let first = line.split(|it: char| !it.is_alphabetic()).find(|it| !it.is_empty());
    first.is_some_and(|first| words.split(' ').any(|it| it.eq_ignore_ascii_case(first)))
}

/// Returns whether a mail program wrote the line. The sender's own “Backup: done” can look like a field of a header.
fn is_heading(line: &ReplyLine) -> bool {
    let text = line.line.text().typed();
    let is_rule = text.starts_with("--") && begins_with_any(text, "original ursprüngliche");
    is_rule || (line.is_heading && (text.contains('@') || begins_with_any(text, HEADINGS)))
}
