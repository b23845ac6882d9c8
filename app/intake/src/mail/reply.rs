//! Parser for replies to a mail with questions.
//!
//! A guest fills in the answer lines of the quoted mail (`S1: 3, two vacancies`), or types such
//! lines above it. The parser finds the words for each question. A line is either read, or open
//! with a reason. The user settles the open ones in the preview.
//!
//! **Invariant:** the quoted mail itself contains no answers, however a mail program wrapped or
//! quoted it.

mod line_text;
mod merge;
mod named_line;
mod numbered_list;
mod parser;
mod reply_line;
mod request_words;
mod statement;
mod subjects;
mod vocabulary;

use crate::response::AnswerDoubt;
use line_text::{LineText, OwnedLineText, words_of};
pub(crate) use reply_line::EMPHASIS;
use request_words::RequestWords;
pub(crate) use statement::{Statement, strip_same};
use subjects::SubjectIndex;

/// A question as a mail asked it.
#[derive(Debug, Clone)]
pub(crate) struct AskedQuestion {
    /// Reference of the question, or its id, as the mail shows it.
    pub name: String,
    /// Short title and text, in every language. Either may stand between the name and an answer.
    pub titles: Vec<String>,
    pub form: AnswerForm,
    /// Whether “not applicable” is not a valid answer.
    pub always_applies: bool,
    /// Texts of the question and its levels as mails show them, in every language.
    pub texts: Vec<String>,
}

/// The kind of answer that a question takes.
#[derive(Debug, Clone)]
pub(crate) enum AnswerForm {
    /// One of these levels.
    Levels(Vec<AskedLevel>),
    /// A number or percentage.
    Number,
    /// Free text.
    Words,
}

/// A level as a mail offers it.
#[derive(Debug, Clone)]
pub(crate) struct AskedLevel {
    /// Number that the guest writes.
    pub number: String,
    /// Labels, in every language.
    pub labels: Vec<String>,
    /// Descriptions for this question, in every language.
    pub descriptions: Vec<String>,
}

/// Questions that a reply can answer, prepared for parsing many replies.
#[derive(Debug)]
pub(crate) struct AskedQuestions {
    questions: Vec<AskedQuestion>,
    /// Normalised names of the questions.
    names: Vec<String>,
    /// The same names, as words of a sentence.
    names_in_text: SubjectIndex,
    titles: SubjectIndex,
    /// All texts of the mail.
    request_words: RequestWords,
}

/// Words about a question in a reply.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ReplyAnswer {
    /// Index of the question in [`AskedQuestions`].
    pub question: usize,
    /// The answer. With a doubt, it is only offered to the user.
    pub statement: Option<Statement>,
    /// Comment after the answer; may be empty.
    pub comment: String,
    /// The words as they were typed.
    pub words: String,
    pub doubt: Option<AnswerDoubt>,
}

/// Contents of a reply.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct ParsedReply {
    /// At most one for each question, in the order of the questions.
    pub answers: Vec<ReplyAnswer>,
    /// All other lines that the sender wrote.
    pub remarks: Vec<String>,
    /// Number of remarks above the first answer.
    pub remarks_above: usize,
    /// Answers in versions of the text that mail programs don't show.
    pub hidden: Vec<String>,
}

impl ParsedReply {
    /// Lists the answers of `other`, a version of the reply that mail programs don't show, unless
    /// this one has them too.
    pub(crate) fn add_hidden(&mut self, asked: &AskedQuestions, other: Self) {
        for answer in other.answers.into_iter().filter(|it| it.doubt.is_none()) {
            let is_shown = self
                .answers
                .iter()
                .any(|it| it.question == answer.question && it.states_same_as(&answer));
            if !is_shown {
                self.hidden.push(asked.describe(&answer));
            }
        }
    }
}

impl ReplyAnswer {
    fn add_note(&mut self, text: &str) {
        for joined in [&mut self.comment, &mut self.words] {
            joined.extend([if joined.is_empty() { "" } else { " " }, text]);
        }
    }

    fn states_same_as(&self, other: &Self) -> bool {
        let both = self.statement.as_ref().zip(other.statement.as_ref());
        both.is_some_and(|(one, other)| one.is_same_answer(other))
    }
}

impl AskedQuestions {
    /// Prepares a parser for `questions`. `phrases` are all other texts of the mails.
    pub(crate) fn new(questions: Vec<AskedQuestion>, phrases: &[String]) -> Self {
        let titled = questions.iter().flat_map(|question| {
            question.titles.iter().map(|title| format!("{} {title}", question.name))
        });
        let titled: Vec<String> = titled.collect();
        let texts = phrases.iter().chain(questions.iter().flat_map(|it| &it.texts)).chain(&titled);
        let request_words = RequestWords::new(texts.map(String::as_str));
        let names = questions.iter().map(|it| normalize(&it.name)).collect();
        let names_in_text = SubjectIndex::new(&questions, |it| std::slice::from_ref(&it.name));
        let title_index = SubjectIndex::new(&questions, |it| &it.titles);
        Self { questions, names, names_in_text, titles: title_index, request_words }
    }

    /// Returns the question with this index.
    pub(crate) fn get(&self, index: usize) -> Option<&AskedQuestion> {
        self.questions.get(index)
    }

    /// Returns whether `words` begin the line with name and text of the question with this index.
    fn begins_question(&self, index: usize, words: &str) -> bool {
        self.get(index).is_some_and(|question| {
            let mut lines = question.titles.iter().map(|it| format!("{} {it}", question.name));
            lines.any(|it| words_of(&normalize(&it)).starts_with(words))
        })
    }

    /// Parses a reply.
    pub(crate) fn parse_reply(&self, text: &str) -> ParsedReply {
        parser::parse_reply(self, text)
    }

    /// Reads `words` as the answer to the question with this index.
    pub(crate) fn parse_answer(&self, question: usize, words: &str) -> Option<ReplyAnswer> {
        self.read_answer(question, OwnedLineText::new(words).text())
    }

    fn read_answer(&self, question: usize, text: LineText<'_>) -> Option<ReplyAnswer> {
        let rest = text.without_leading(statement::SEPARATORS);
        let statement::Reading { statement, comment, mut doubt } =
            statement::read(rest, self.get(question)?);
        let comment = comment.to_owned();
        let mut words = rest.typed().to_owned();
        // “-1” may mean one level less, while “T5 - 1” is level 1.
        if text.before(rest).normalized().ends_with('-') && words.starts_with(char::is_numeric) {
            words.insert(0, '-');
            doubt.get_or_insert(AnswerDoubt::Unclear);
        }
        Some(ReplyAnswer { question, statement, comment, words, doubt })
    }

    /// Returns whether the words of `answer` have the number of a level of its question.
    fn has_level_number(&self, answer: &ReplyAnswer) -> bool {
        let Some(AnswerForm::Levels(levels)) = self.get(answer.question).map(|it| &it.form) else {
            return false;
        };
        words_of(&answer.words).split(' ').any(|word| levels.iter().any(|it| it.number == word))
    }

    /// Returns the words of an answer after the name of its question.
    pub(crate) fn describe(&self, answer: &ReplyAnswer) -> String {
        let name = self.get(answer.question).map_or("", |it| it.name.as_str());
        format!("{name} {}", answer.words)
    }
}

fn normalize(text: &str) -> String {
    OwnedLineText::new(text).text().normalized().to_owned()
}

#[cfg(test)]
mod tests;
