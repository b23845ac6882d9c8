//! Finds the names of questions in a line, and the words that belong to each.

use super::{
    AnswerForm, AskedQuestions, line_text::LineText, normalize, numbered_list::split_item,
    statement::SEPARATORS, vocabulary::WORDS,
};

/// Characters of lists and emphasis that may precede a name.
const BULLETS: &[char] = &[' ', '*', '•', '·', '-', '_', '#', '"', '\''];

/// A part of a line that begins with the name of a question.
#[derive(Debug, Clone, Copy)]
pub(super) struct NamedPart<'a> {
    pub(super) question: usize,
    /// Text after the name and the title.
    pub(super) rest: LineText<'a>,
    /// Whether a colon follows name or title, as in the answer lines of a request.
    pub(super) is_prompt: bool,
    /// Whether the name is joined to more. `S1-3` may mean “from S1 to S3”.
    pub(super) is_joined: bool,
}

impl NamedPart<'_> {
    /// Returns whether nothing follows name and title.
    pub(super) fn is_bare(&self) -> bool {
        self.rest.without_leading(SEPARATORS).is_empty()
    }

    /// Returns whether a number follows name and title.
    fn has_number(&self) -> bool {
        self.rest.without_leading(SEPARATORS).normalized().starts_with(char::is_numeric)
    }
}

/// A line, split at the names of questions.
#[derive(Debug, Default)]
pub(super) struct NamedLine<'a> {
    /// Whether a sentence precedes the first name.
    pub(super) has_preamble: bool,
    /// Whether nothing but a bullet precedes it.
    pub(super) begins_with_name: bool,
    pub(super) parts: Vec<NamedPart<'a>>,
}

impl NamedLine<'_> {
    /// Returns whether the line begins with a name and has no other.
    pub(super) fn is_alone(&self) -> bool {
        self.parts.len() == 1 && !self.has_preamble
    }

    /// Returns whether any names are only mentioned: none begins the line, and none has a colon or
    /// number after it.
    pub(super) fn is_prose(&self) -> bool {
        let is_answer = |it: &NamedPart<'_>| it.is_prompt || it.has_number();
        !self.begins_with_name && !self.parts.iter().any(is_answer)
    }
}

impl AskedQuestions {
    /// Splits a line at the names of questions. `searches` is the number of words inside lines that
    /// may still be compared with the names.
    pub(super) fn split_at_names<'a>(
        &self,
        line: LineText<'a>,
        searches: &mut usize,
    ) -> NamedLine<'a> {
        let line = line.without_leading(BULLETS);
        let mut named = NamedLine::default();
        let mut current =
            self.find_name(line).or_else(|| self.find_name(without_item_marker(line)));
        named.begins_with_name = current.is_some();
        if let Some(first) = current
            && let Some(last) = self.find_range_end(first)
            && let Some(left) = searches.checked_sub(last.question - first.question)
        {
            *searches = left;
            let last = NamedPart { is_prompt: false, is_joined: true, ..last };
            let others = first.question..last.question;
            named.parts.extend(others.map(|question| NamedPart { question, ..last }));
            current = Some(last);
        }
        let mut rest = current.map_or(line, |it| it.rest);
        while *searches > 0
            && let Some(word) = next_possible_name(rest)
        {
            *searches -= 1;
            // A text answer or a note may mention another question.
            let is_in_text = current.and_then(|it| self.get(it.question));
            let is_in_text = is_in_text.is_some_and(|it| matches!(it.form, AnswerForm::Words));
            let before = line.normalized().get(..line.normalized().len() - word.normalized().len());
            let follows_word =
                before.is_some_and(|it| it.trim_end().ends_with(char::is_alphabetic));
            let is_part = |it: &NamedPart<'_>| {
                let is_mention = is_in_text || it.is_bare() || (follows_word && !it.has_number());
                it.is_prompt || current.is_none() || !is_mention
            };
            let Some(next) = self.find_name(word).filter(is_part) else {
                rest = word.after_word();
                continue;
            };
            if let Some(part) = current {
                named.parts.push(NamedPart { rest: part.rest.before(word), ..part });
            } else {
                // One word may introduce an answer line: `Question S1: 3`.
                let words = line.before(word).normalized().split_whitespace().count();
                named.has_preamble = words > usize::from(next.is_prompt);
            }
            current = Some(next);
            rest = next.rest;
        }
        named.parts.extend(current);
        named
    }

    /// Returns the end of a range such as `P4-P8`. With numbers as names, `1 - 3` is an answer
    /// instead.
    fn find_range_end<'a>(&self, first: NamedPart<'a>) -> Option<NamedPart<'a>> {
        let end = first
            .rest
            .without_leading(&[' '])
            .strip_any(&WORDS.question_range)?
            .without_leading(&[' ']);
        let is_word = end.normalized().starts_with(char::is_alphabetic);
        self.find_name(end).filter(|it| is_word && it.question > first.question)
    }

    /// Returns the question whose name begins a text.
    fn find_name<'a>(&self, text: LineText<'a>) -> Option<NamedPart<'a>> {
        let first = text.normalized().chars().next()?.to_ascii_lowercase();
        let has_same_first_letter =
            |label: &str| label.chars().next().map(|it| it.to_ascii_lowercase()) == Some(first);
        let candidates =
            self.names.iter().enumerate().filter(|&(_, name)| has_same_first_letter(name));
        let named =
            candidates.filter_map(|(question, name)| Some((question, strip_name(text, name)?)));
        // The longest name is meant: `Part 1 a` also begins with `Part 1`.
        let (question, rest) = named.min_by_key(|(_, rest)| rest.normalized().len())?;
        let mut next = rest.normalized().chars();
        let has_connector = next.next().is_some_and(|it| matches!(it, '.' | '-' | '/' | '_' | ','));
        let joined = next.next().filter(|it| has_connector && it.is_alphanumeric());
        // `5.1` also begins `5.1.2`.
        if (joined.is_some() && first.is_ascii_digit()) || ends_postcode(rest.normalized()) {
            return None;
        }
        let title = rest.without_leading(&[' ', '*', '_']);
        let titles = self.get(question)?.titles.iter().filter(|it| !it.is_empty());
        let after_title = titles.filter_map(|it| title.strip_words(&normalize(it)));
        let rest = after_title.min_by_key(|it| it.normalized().len()).unwrap_or(rest);
        let is_prompt = rest.without_leading(&[' ', '*', '_']).normalized().starts_with(':');
        Some(NamedPart { question, rest, is_prompt, is_joined: joined.is_some() })
    }
}

/// Returns a line without the bullet or number of a list.
pub(super) fn without_item_marker(line: LineText<'_>) -> LineText<'_> {
    let line = line.without_leading(BULLETS);
    let Some((_, item)) = split_item(line.normalized()) else { return line };
    line.after(line.normalized().len() - item.len()).without_leading(BULLETS)
}

/// Returns whether the text after a name makes it a postcode, as in `M1 4BT`, and begins no
/// sentence.
fn ends_postcode(rest: &str) -> bool {
    let [b' ', b'0'..=b'9', b'A'..=b'Z', b'A'..=b'Z', after @ ..] = rest.as_bytes() else {
        return false;
    };
    !rest.starts_with(" 2FA") && !matches!(after, [b' ', b'a'..=b'z', ..])
}

/// Returns the text from the next word that begins with a letter and has a digit. Other names, such
/// as `5.1`, can't be told from ordinary text inside a line.
fn next_possible_name(mut text: LineText<'_>) -> Option<LineText<'_>> {
    /// Number of characters of a word that are searched for a digit.
    const MAX_NAME: usize = 16;
    loop {
        text = text.after(text.normalized().find(char::is_alphanumeric)?);
        let mut word = text.normalized().chars().take(MAX_NAME).take_while(|it| *it != ' ');
        if word.next().is_some_and(char::is_alphabetic) && word.any(|it| it.is_ascii_digit()) {
            return Some(text);
        }
        text = text.after_word();
    }
}

/// Returns the text after `name` at the beginning of a text. Phones insert a space between letters
/// and digits: `S 1`.
fn strip_name<'a>(text: LineText<'a>, name: &str) -> Option<LineText<'a>> {
    text.strip_word(name).or_else(|| {
        let letters = name.trim_end_matches(|it: char| it.is_ascii_digit());
        let digits = name.strip_prefix(letters).filter(|it| !it.is_empty())?;
        if letters.is_empty() || !letters.chars().all(char::is_alphabetic) {
            return None;
        }
        let rest = text.strip_word(letters)?;
        rest.normalized().starts_with(' ').then(|| rest.after(1))?.strip_word(digits)
    })
}
