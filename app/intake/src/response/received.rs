//! Parts of a received response: the answer to each question with the user's decision, and the
//! parts that weren't read.

use muster_base::ids::NodeId;
use muster_core::text::i18n::tr;
use muster_formats::answers::sheet::AnswerEntry;
use muster_scoring::{answer::AnswerValue, framework::Scale};
use serde::Serialize;

use crate::mail::reply::strip_same;

/// Everything that a response says about one question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ReceivedAnswer {
    pub question: NodeId,
    /// The words that the person typed; empty if they chose from a list.
    pub words: String,
    /// The answer. With a doubt, its value is only offered to the user.
    #[serde(skip)]
    pub entry: AnswerEntry,
    /// Whether it is kept from the previous review.
    pub repeats_last: bool,
    pub doubt: Option<AnswerDoubt>,
    /// The user's decision, which overrides the doubt.
    #[serde(skip)]
    pub choice: Option<AnswerChoice>,
    /// The value that was read, once the user has chosen one.
    pub read_value: Option<AnswerValue>,
}

/// A decision of the user about a received answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AnswerChoice {
    Take,
    LeaveOut,
}

/// A reason why words aren't recorded as an answer until the user has decided.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum AnswerDoubt {
    /// The words name no level, or several.
    Unclear,
    NoSuchLevel,
    /// “Not applicable” needs a reason.
    NoReason,
    /// The question always applies.
    AlwaysApplies,
    /// There is a comment, but no answer.
    NoAnswer,
    /// The reply answers the question twice, and differently.
    Twice,
    /// The words are in a quoted mail, which may have another author.
    Quoted,

    /// Only its place in a list ties it to the question.
    ByOrder,
}

/// A part of a response that wasn't read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnreadLine {
    /// Its text or name; empty if the reason concerns the whole mail.
    pub text: String,
    pub reason: UnreadReason,
}

/// A reason why a part of a response wasn't read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum UnreadReason {
    /// A file of a kind that holds no readable answers.
    Attachment,
    Encrypted,
    /// The text is inside a signature or another container of a mail program.
    Packed,
    /// A mail server returned the request.
    NotDelivered,
    AutomaticReply,
    /// A mail program confirms that the request was shown.
    #[serde(rename = "receipt")]
    ReadReceipt,
    /// The text is the heading of a sheet column that the import doesn't know.
    UnknownColumn,
    /// Another sheet of a workbook; the text is its name.
    OtherSheet,
    /// The text describes the problem with a row of a sheet.
    SheetRow,
    /// The line is in the mail, but mail programs don't show it.
    Hidden,
    /// The text of the struck-out cells in a row of a sheet.
    StruckOut,
    /// The text names a question of an earlier request that the review no longer asks in this form.
    ChangedQuestion,
}

impl ReceivedAnswer {
    /// Creates an answer without a doubt, as a sheet gives it.
    pub fn new(question: NodeId, entry: AnswerEntry) -> Self {
        Self {
            question,
            words: String::new(),
            entry,
            repeats_last: false,
            doubt: None,
            choice: None,
            read_value: None,
        }
    }

    /// Creates an answer without value and note.
    pub fn blank(question: NodeId) -> Self {
        Self::new(
            question,
            AnswerEntry { value: None, ..AnswerEntry::new(AnswerValue::DontKnow, None) },
        )
    }

    /// Creates an open line for `words`, which name no level that could be read.
    pub(super) fn unclear(question: NodeId, words: &str) -> Self {
        Self { words: words.to_owned(), doubt: Some(AnswerDoubt::Unclear), ..Self::blank(question) }
    }

    /// Returns the note; empty if there is none.
    pub fn note(&self) -> &str {
        self.entry.note.as_deref().unwrap_or_default()
    }

    /// Returns all that the person typed. A sheet has the note in a cell of its own.
    pub fn words_with_note(&self) -> String {
        match (self.words.as_str(), self.note()) {
            ("", note) => note.to_owned(),
            (words, note) if words.contains(note) => words.to_owned(),
            (words, note) => format!("{words}, {note}"),
        }
    }

    /// Returns the values that unclear words may mean: the one that is offered, or else the levels
    /// whose numbers they have.
    pub fn candidates(&self, scale: Option<&Scale>) -> Vec<AnswerValue> {
        self.entry.value.clone().map_or_else(|| self.named_levels(scale), |it| vec![it])
    }

    /// Takes last time's answer into account. “Same” is that answer, and any other open line without
    /// a number offers it.
    pub(super) fn relate_to_last(&mut self, last: &AnswerValue) {
        let is_open = self.entry.value.is_none() && self.doubt == Some(AnswerDoubt::Unclear);
        if is_open && let Some(note) = strip_same(&self.words) {
            self.entry.value = Some(last.clone());
            self.entry.note = Some(note).filter(|it| !it.is_empty());
            self.doubt = None;
        } else if is_open && !self.words.contains(char::is_numeric) {
            self.entry.value = Some(last.clone());
        }
    }

    /// Returns whether it is more than a code and a level, so that a person has to read it.
    pub(super) fn has_words(&self) -> bool {
        let is_bare =
            matches!(self.entry.value, Some(AnswerValue::Option(_) | AnswerValue::DontKnow));
        !is_bare || self.doubt.is_some() || !self.note().is_empty()
    }

    /// Takes the answer `value` without the note that is recorded with it.
    pub fn remove_note(&mut self, value: AnswerValue) {
        self.choose(value);
        self.entry.note = Some(String::new());
    }

    fn named_levels(&self, scale: Option<&Scale>) -> Vec<AnswerValue> {
        let numbers = named_numbers(&self.words);
        let levels = scale.into_iter().flat_map(Scale::numbered_levels);
        let named = levels.filter(|(number, _)| numbers.contains(number));
        named.map(|(_, level)| AnswerValue::Option(level.id.clone())).collect()
    }

    /// Returns whether the user replaced a clear value, or took 5 for “2 or 3”. Any other choice
    /// only interprets the reply.
    pub(crate) fn is_overruled(&self, scale: Option<&Scale>) -> bool {
        let was_clear =
            self.read_value.is_some() && self.doubt.is_none_or(|it| it == AnswerDoubt::Quoted);
        let contradicts = was_clear || {
            let named = self.named_levels(scale);
            self.words.starts_with(char::is_numeric)
                && !named.is_empty()
                && named.iter().all(|it| Some(it) != self.entry.value.as_ref())
        };
        self.choice.is_some() && contradicts && self.read_value != self.entry.value
    }

    /// Notes the user's decision.
    pub fn decide(&mut self, choice: AnswerChoice) {
        if self.choice.replace(choice).is_none() {
            self.read_value.clone_from(&self.entry.value);
        }
    }

    /// Takes `value` as the answer. Without a reason, “not applicable” gets the note or the
    /// person's words. An unclear line of several words is kept whole as its note.
    pub fn choose(&mut self, mut value: AnswerValue) {
        if self.choice.is_none()
            && matches!(self.doubt, Some(AnswerDoubt::Unclear | AnswerDoubt::Twice))
            && matches!(value, AnswerValue::Option(_) | AnswerValue::DontKnow)
            && self.words.split_whitespace().filter(|it| !it.contains(char::is_numeric)).count()
                >= 3
        {
            self.entry.note = Some(self.words_with_note());
        }
        self.decide(AnswerChoice::Take);
        if let AnswerValue::NotApplicable { reason } = &mut value
            && reason.is_empty()
        {
            let note = self.entry.note.take().filter(|it| !it.trim().is_empty());
            let words = Some(self.words.clone()).filter(|it| !it.is_empty());
            *reason = note.or(words).unwrap_or_else(|| tr!("reply-as-stated").to_owned());
        }
        self.entry.value = Some(value);
    }
}

/// Returns the whole numbers in `words`. A half, such as “2,5”, stands for the two numbers around
/// it.
fn named_numbers(words: &str) -> Vec<usize> {
    const MARKS: [char; 2] = [',', '.'];
    let mut numbers = Vec::new();
    for word in words.split(|it: char| !it.is_alphanumeric() && !MARKS.contains(&it)) {
        if let Some((whole, "5")) = word.trim_matches(MARKS).split_once(MARKS)
            && let Ok(below) = whole.parse::<usize>()
        {
            numbers.extend([below, below.saturating_add(1)]);
        } else {
            numbers.extend(word.split(MARKS).filter_map(|it| it.parse::<usize>().ok()));
        }
    }
    numbers
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_half_names_the_levels_around_it() {
        for words in ["2,5", "about 2.5.", "2,3", "2-3"] {
            assert_eq!(named_numbers(words), [2, 3], "{words}");
        }
        assert_eq!(named_numbers("2, 5"), [2, 5]);
    }
}
