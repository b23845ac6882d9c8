//! Finds questions in the sender's own words: by a title that begins a line, or by a name or title
//! anywhere.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    AnswerForm, AskedQuestion, AskedQuestions, ParsedReply, ReplyAnswer, Statement,
    line_text::{LineText, words_of},
    named_line::{NamedLine, NamedPart, without_item_marker},
};

/// Maximum length of the words that are kept with a mention, in characters.
const MAX_MENTION: usize = 2000;

/// Names or titles of questions, for finding them word by word.
#[derive(Debug)]
pub(super) struct SubjectIndex {
    /// The indices of the questions, by the words of a name or title as [`words_of`] returns them.
    questions: BTreeMap<String, BTreeSet<usize>>,
}

impl SubjectIndex {
    /// Indexes the `texts` of each question.
    pub(super) fn new(
        questions: &[AskedQuestion],
        texts: impl Fn(&AskedQuestion) -> &[String],
    ) -> Self {
        let mut index: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
        for (position, question) in questions.iter().enumerate() {
            for text in texts(question) {
                index.entry(words_of(text)).or_default().insert(position);
            }
        }
        Self { questions: index }
    }

    /// Returns the questions of the longest text with which `words` begin, and the number of its
    /// words.
    fn find<'a>(&self, words: impl Iterator<Item = &'a str>) -> Option<(&BTreeSet<usize>, usize)> {
        let mut beginning = String::from(" ");
        let mut longest = None;
        for (word, count) in words.zip(1..) {
            beginning.extend([word, " "]);
            match self.questions.range(beginning.clone()..).next() {
                Some((text, questions)) if *text == beginning => longest = Some((questions, count)),
                Some((text, _)) if text.starts_with(&beginning) => {}
                Some(_) | None => break,
            }
        }
        longest
    }
}

impl AskedQuestions {
    /// Reads a line such as `Security funding - 4`, in which a title takes the place of the name.
    pub(super) fn split_at_title<'a>(&self, line: LineText<'a>) -> Option<NamedLine<'a>> {
        let mut rest = without_item_marker(line);
        let words = words_of(rest.normalized());
        let (questions, count) = self.titles.find(words.split_whitespace())?;
        // A title that several questions share names none of them.
        let question = *questions.first().filter(|_| questions.len() == 1)?;
        for _ in 0..count {
            rest = rest.after(rest.normalized().find(char::is_alphanumeric)?).after_word();
        }
        let rest = rest.without_leading(&[' ', '?', ')', '*', '_', '…']);
        // Otherwise the title is the subject of a sentence.
        let is_set_off = rest.normalized().starts_with([':', '-', '=', '→']);
        let is_text = matches!(self.get(question)?.form, AnswerForm::Words);
        let has_number = !is_text && rest.normalized().starts_with(char::is_numeric);
        let answer = self.read_answer(question, rest)?;
        // A signature may have a title too: “Incident response - Harbour Ltd”.
        let is_answer = !answer.words.is_empty()
            && (answer.statement.is_some() || self.has_level_number(&answer));
        let part = NamedPart { question, rest, is_prompt: false, is_joined: false };
        ((is_set_off || has_number) && is_answer).then(|| NamedLine {
            has_preamble: false,
            begins_with_name: true,
            parts: vec![part],
        })
    }

    /// Returns the questions whose name or whole title is in the remarks or notes of `reply`, each
    /// with the first lines that have it.
    pub(crate) fn find_mentions(&self, reply: &ParsedReply) -> BTreeMap<usize, String> {
        let notes = reply.answers.iter().map(ReplyAnswer::prose);
        let lines: Vec<&str> = reply.remarks.iter().map(String::as_str).chain(notes).collect();
        let plain: Vec<String> = lines.iter().map(|it| words_of(it)).collect();
        // A mail program may have wrapped a title, so the search goes on in the next line.
        let mut words: Vec<(usize, &str)> = Vec::new();
        for (line, text) in plain.iter().enumerate() {
            words.extend(text.split_whitespace().map(|word| (line, word)));
        }
        let mut mentions = BTreeMap::new();
        let mut rest = words.as_slice();
        while let [(first, _), after @ ..] = rest {
            for index in [&self.names_in_text, &self.titles] {
                let Some((questions, count)) = index.find(rest.iter().map(|(_, word)| *word))
                else {
                    continue;
                };
                let last = rest.get(count - 1).map_or(*first, |(line, _)| *line);
                let shown = lines.get(*first..=last).unwrap_or_default();
                for question in questions {
                    mentions
                        .entry(*question)
                        .or_insert_with(|| shown.join(" ").chars().take(MAX_MENTION).collect());
                }
            }
            rest = after;
        }
        mentions
    }
}

impl ReplyAnswer {
    /// Returns its words without a level that was read, which could be taken for the number of
    /// another question.
    fn prose(&self) -> &str {
        let is_read = self.doubt.is_none() && matches!(self.statement, Some(Statement::Level(_)));
        if is_read { &self.comment } else { &self.words }
    }
}
