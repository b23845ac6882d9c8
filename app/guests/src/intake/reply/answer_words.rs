//! Recognition of lines that could be meant as an answer although they can't be parsed as one. They are shown to the
//! user instead of being dropped as remarks.

use super::{
    AnswerForm, AskedQuestion,
    line_text::{OwnedLineText, words_of},
    statement,
};

/// Words that state a level, or that nothing has changed.
const WORDS: &[&str] = &[
    "two",
    "three",
    "four",
    "five",
    "zwei",
    "drei",
    "vier",
    "fünf",
    "same",
    "unchanged",
    "no change",
    "no changes",
    "last time",
    "last year",
    "like before",
    "as before",
    "gleich",
    "unverändert",
    "letztes mal",
    "letzten mal",
    "letztes jahr",
    "zuletzt",
    "wie gehabt",
    "wie bisher",
    "wie vorher",
];
/// Maximum number of digits in a level or percentage. Years are longer.
const MAX_DIGITS: usize = 3;

/// Words in which an answer may be given: names and dimensions of questions, labels of levels, and [`WORDS`].
#[derive(Debug)]
pub(super) struct AnswerWords(Vec<String>);

impl AnswerWords {
    /// Collects the words for answers to `questions`, whose dimensions have these titles.
    pub(super) fn new(questions: &[AskedQuestion], titles: &[String]) -> Self {
        let labels = questions.iter().flat_map(|it| match &it.form {
            AnswerForm::Levels(levels) => levels.as_slice(),
            AnswerForm::Number | AnswerForm::Words => &[],
        });
        let labels = labels.flat_map(|it| &it.labels).map(String::as_str);
        let names = questions.iter().map(|it| it.name.as_str());
        let titles = titles.iter().map(String::as_str);
        let fixed = WORDS.iter().copied().chain(statement::fixed_phrases());
        let all = fixed.chain(labels).chain(names).chain(titles);
        let mut all: Vec<String> =
            all.map(|it| words_of(OwnedLineText::new(it).text().normalized())).collect();
        all.retain(|it| !it.trim().is_empty());
        all.sort();
        all.dedup();
        Self(all)
    }

    /// Returns whether a line contains a short number or an answer word. `words` is the line as [`words_of`] returns
    /// it.
    pub(super) fn are_in(&self, words: &str) -> bool {
        words.split_whitespace().any(is_short_number) || self.0.iter().any(|it| words.contains(it))
    }

    /// Returns whether a line consists of nothing but a short number or one answer word.
    pub(super) fn are_all_of(&self, words: &str) -> bool {
        is_short_number(words.trim()) || self.0.iter().any(|it| words == it)
    }
}

fn is_short_number(word: &str) -> bool {
    word.len() <= MAX_DIGITS && !word.is_empty() && word.bytes().all(|it| it.is_ascii_digit())
}
