//! Parser for the lines of a reply, one after the other.
//!
//! An answer either names its question (`S1 3 two vacancies`), or it is in a place that belongs to a question: behind
//! or below “Answer S1:”, or between the lines of a quoted question. The next lines may continue its comment. One line
//! can repeat all other answers of the previous review (“everything else as last time”). [`ReplyParser`] keeps the
//! context of the preceding lines.
//!
//! The *request* is the mail with the questions; its quoted lines are never answers. Any other line that can't be
//! parsed is returned as *unread* if it could be meant as an answer, and as a *remark* otherwise.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    AnswerForm, AskedQuestions, NamedLine, ParsedReply, ReplyAnswer, Statement, UnreadLine,
    UnreadReason, as_last_time, courtesy,
    line_text::{LineText, OwnedLineText, words_of},
    reply_line::{self, ReplyLine},
    statement,
};

/// Signs by which guests mark a level in the quoted request. The request itself has none.
const TICKS: &[&str] = &["✓", "✔", "☑", "☒", "✗", "✘", "√", "→", "←", "->", "<-", "=>", "<="];

/// Parses the text of a reply.
pub(super) fn parse_reply(asked: &AskedQuestions, text: &str, sender: &str) -> ParsedReply {
    let lines = reply_line::split_lines(text);
    let words: Vec<String> = lines.iter().map(|it| words_of(it.line.text().normalized())).collect();
    let sender = words_of(sender);
    let is_request = |it: (&ReplyLine, &String)| {
        asked.request_words.certainly_contains(it.1)
            && as_last_time::parse_general(it.0.line.text(), &sender).is_none()
    };
    let request_lines: Vec<bool> = lines.iter().zip(&words).map(is_request).collect();
    let mut parser = ReplyParser {
        asked,
        sender,
        first_request_line: request_lines.iter().position(|it| *it),
        last_request_line: request_lines.iter().rposition(|it| *it),
        repetition: None,
        has_restriction: false,
        reply: ParsedReply::default(),
        answered: BTreeSet::new(),
        request_above: String::new(),
        prompted: None,
        section: None,
        current_comment: None,
        signature_start: None,
        is_in_opening: false,
    };
    for (index, (line, words)) in lines.iter().zip(&words).enumerate() {
        parser.take_line(index, line, words);
    }
    parser.finish()
}

/// Parser with its state between two lines.
struct ReplyParser<'a> {
    asked: &'a AskedQuestions,
    /// Words of the sender’s name.
    sender: String,
    /// Index of the first line that is certainly part of the quoted request; `None` if the reply doesn't quote it.
    first_request_line: Option<usize>,
    /// Index of the last such line.
    last_request_line: Option<usize>,
    reply: ParsedReply,
    /// Questions that `reply` answers.
    answered: BTreeSet<usize>,
    /// Words of the previous line if it is part of the quoted request.
    request_above: String,
    /// Question of the preceding “Answer S1:” that had no answer behind it.
    prompted: Option<PromptedQuestion>,
    /// Question of the quoted request that the line is below.
    section: Option<QuotedQuestion>,
    /// Answer whose comment may continue on the next line.
    current_comment: Option<OpenComment>,
    /// While in a signature: the index in `reply.unread` at which its lines begin.
    signature_start: Option<usize>,
    /// Whether the first paragraph of the quoted request continues on the next line.
    is_in_opening: bool,
    /// A line such as “everything else as last time”, if one was found.
    repetition: Option<RepetitionLine>,
    /// Whether a remark may be an exception to `repetition`, such as “only the budget was cut”.
    has_restriction: bool,
}

/// A line such as “everything else as last time”. Whether it counts is decided at the end, because any other line could
/// be an exception.
#[derive(Debug)]
struct RepetitionLine {
    text: String,
    /// Whether it announces exceptions.
    has_exceptions: bool,
}

/// The question of an “Answer S1:” without an answer behind it.
#[derive(Debug, Clone, Copy)]
struct PromptedQuestion {
    question: usize,
    /// Whether the next line may contain the answer, because no empty line came before.
    is_next: bool,
}

/// A question in the quoted request.
#[derive(Debug, Clone, Copy)]
struct QuotedQuestion {
    question: usize,
    /// Number of `>` before it.
    marks: usize,
}

/// An answer whose comment may continue on the next lines.
#[derive(Debug, Clone, Copy)]
struct OpenComment {
    /// Index of the answer.
    answer: usize,
    /// Number of `>` before its line.
    marks: usize,
    /// Whether an empty line followed the comment.
    is_interrupted: bool,
}

impl ReplyParser<'_> {
    /// Returns whether the quoted request begins above the line `index`, or there.
    fn is_in_or_below_request(&self, index: usize) -> bool {
        self.first_request_line.is_some_and(|it| it <= index)
    }

    /// Returns whether the quoted request goes on below the line `index`.
    fn has_request_below(&self, index: usize) -> bool {
        self.last_request_line.is_some_and(|it| it > index)
    }

    /// Classifies a line and adds it to the reply. The `take_…` methods that return a `bool` say whether they consumed
    /// the line.
    fn take_line(&mut self, index: usize, line: &ReplyLine, words: &str) {
        let text = line.line.text();
        if line.is_heading || line.marks > 0 {
            self.end_signature();
        }
        if line.is_heading {
            self.end_context();
            return;
        }
        if text.is_empty() {
            self.take_empty_line();
            return;
        }
        let is_ticked = TICKS.iter().any(|it| text.typed().contains(it));
        let is_request = self.is_in_or_below_request(index)
            && !is_ticked
            && self.asked.request_words.contains_line(words, &self.request_above);
        // Only lines that the sender typed count: in the reply itself, or between the lines of the quoted request.
        let is_below_first = self.first_request_line.is_some_and(|it| it < index);
        let is_by_sender = line.depth == 0 || (line.depth == 1 && is_below_first);
        let context = LineContext { index, words, is_request, is_by_sender };
        if let Some(named) = self.asked.find_named_question(text) {
            self.take_named(named, line, context);
            if is_request {
                words.clone_into(&mut self.request_above);
            }
            return;
        }
        let is_answer = is_by_sender
            && (self.take_prompted(line, context)
                || self.take_in_section(line, context)
                || self.take_repetition(line, context));
        if is_answer {
            return;
        }
        if is_request {
            self.end_signature();
            words.clone_into(&mut self.request_above);
            (self.prompted, self.current_comment) = (None, None);
            return;
        }
        self.request_above.clear();
        let prompted = self.prompted.take().map(|it| it.question);
        if is_by_sender && !self.continue_comment(index, line) {
            self.take_other(text, line, prompted);
        }
    }

    /// Forgets the previous lines.
    fn end_context(&mut self) {
        self.request_above.clear();
        (self.prompted, self.current_comment) = (None, None);
    }

    /// Moves the lines of a signature to the remarks, except those that name a question or consist of an answer.
    fn end_signature(&mut self) {
        let Some(signature_start) = self.signature_start.take() else { return };
        let signature_start = signature_start.min(self.reply.unread.len());
        for line in self.reply.unread.split_off(signature_start) {
            let words = words_of(OwnedLineText::new(&line.text).text().normalized());
            let is_answer = line.reason != UnreadReason::Unclear
                || self.asked.answer_words.are_all_of(&words)
                || self.asked.is_named_in(&line.text);
            if is_answer {
                self.reply.unread.push(line);
            } else {
                self.reply.remarks.push(line.text);
            }
        }
    }

    fn take_empty_line(&mut self) {
        self.is_in_opening = false;
        if let Some(open) = &mut self.current_comment {
            open.is_interrupted = true;
        }
        if let Some(prompted) = &mut self.prompted {
            prompted.is_next = false;
        }
    }
}

/// Position and origin of a line.
#[derive(Debug, Clone, Copy)]
struct LineContext<'a> {
    index: usize,
    /// Words of the line, as [`words_of`] returns them.
    words: &'a str,
    /// Whether the line is part of the quoted request.
    is_request: bool,
    /// Whether the sender typed the line, so that answers in it count.
    is_by_sender: bool,
}

impl ReplyParser<'_> {
    /// Takes a line that begins with the name of a question.
    fn take_named(&mut self, named: NamedLine<'_>, line: &ReplyLine, context: LineContext<'_>) {
        self.end_context();
        let may_be_quoted = self.is_in_or_below_request(context.index);
        if may_be_quoted {
            self.section = Some(QuotedQuestion { question: named.question, marks: line.marks });
        }
        let is_bare = named.rest.without_leading(statement::SEPARATORS).is_empty();
        if is_bare {
            let is_prompt = named.is_prompted || !may_be_quoted;
            let prompted = PromptedQuestion { question: named.question, is_next: true };
            self.prompted = (is_prompt && context.is_by_sender).then_some(prompted);
            return;
        }
        // A text of the request may itself begin like an answer (`S1 3 of 4 posts …`), and wrapping may leave that
        // beginning alone on a line.
        let is_beginning = self.asked.request_words.contains_beginning(context.words);
        if context.is_request || (may_be_quoted && is_beginning) {
            return;
        }
        if is_beginning {
            return self.add_unread(Some(named.question), line.line.text(), UnreadReason::Unclear);
        }
        self.signature_start = None;
        match self.parse_answers(named, line) {
            Ok(answers) if context.is_by_sender => {
                let is_only = answers.len() == 1;
                for answer in answers {
                    self.add_answer(answer);
                }
                if is_only {
                    self.open_comment(line);
                }
            }
            Ok(answers) => self.reply.quoted.extend(answers),
            Err(reason) if context.is_by_sender => {
                self.add_unread(Some(named.question), line.line.text(), reason);
            }
            Err(_) => {}
        }
    }

    /// Reads all answers of a line: `S1 3, S2 2, S3 4`.
    fn parse_answers(
        &self,
        first: NamedLine<'_>,
        line: &ReplyLine,
    ) -> Result<Vec<ReplyAnswer>, UnreadReason> {
        let mut answers = Vec::new();
        let mut next = Some(first);
        // Each answer keeps only its own part of the line.
        let mut rest = line.line.text().typed();
        while let Some(named) = next {
            let question = self.asked.questions.get(named.question).ok_or(UnreadReason::Unclear)?;
            let is_text = matches!(question.form, AnswerForm::Words);
            let repeated = if named.is_prompted {
                as_last_time::strip_prompted_phrase(named.rest)
            } else {
                as_last_time::strip_phrase(named.rest)
            };
            let repeated = repeated.filter(|it| !is_text || it.is_empty());
            let (statement, comment) = match repeated {
                Some(comment) => (Statement::AsLastTime, comment),
                None => statement::parse_statement(named.rest, question, self.asked)?,
            };
            // A text answer may contain names of other questions.
            next = match question.form {
                AnswerForm::Levels(_) | AnswerForm::Number => {
                    self.asked.find_named_question(comment)
                }
                AnswerForm::Words => None,
            };
            let (comment, following) =
                if next.is_some() { ("", comment.typed()) } else { (comment.typed(), "") };
            let own = rest.strip_suffix(following).unwrap_or_default();
            rest = following;
            answers.push(ReplyAnswer {
                question: named.question,
                statement,
                comment: comment.to_owned(),
                line: own.trim_end().to_owned(),
            });
        }
        Ok(answers)
    }

    /// Takes a line below an empty “Answer S1:”.
    fn take_prompted(&mut self, line: &ReplyLine, context: LineContext<'_>) -> bool {
        let Some(prompted) = self.prompted else { return false };
        let Some(question) = self.asked.questions.get(prompted.question) else { return false };
        let text = line.line.text();
        // The title of the next section may read like a level.
        let is_quoted = line.marks > 0 || !prompted.is_next;
        if is_quoted && self.asked.phrases.contains(context.words) {
            return false;
        }
        if matches!(question.form, AnswerForm::Words) {
            // Free text is accepted only in places that can contain neither a signature nor the request.
            let is_inside = prompted.is_next || self.has_request_below(context.index);
            if context.is_request
                || !is_inside
                || courtesy::is_closing(text, &self.sender)
                || courtesy::is_greeting(text)
            {
                return false;
            }
        }
        self.take_answer(prompted.question, line)
    }

    /// Takes a line typed between the lines of a quoted question.
    fn take_in_section(&mut self, line: &ReplyLine, context: LineContext<'_>) -> bool {
        let Some(QuotedQuestion { question, marks }) = self.section else { return false };
        let is_level = self
            .asked
            .questions
            .get(question)
            .is_some_and(|it| matches!(it.form, AnswerForm::Levels(_)));
        let is_answered = self.answered.contains(&question);
        if context.is_request || !is_level || is_answered || line.marks >= marks {
            return false;
        }
        // Labels aren't accepted here, because a sentence may begin with one.
        let text = line.line.text();
        // Below the end of the request, “as last time” refers to all questions instead of this one.
        let is_inside = self.has_request_below(context.index);
        let is_statement = text.normalized().starts_with(|it: char| it.is_ascii_digit())
            || (is_inside && as_last_time::strip_prompted_phrase(text).is_some());
        is_statement && self.take_answer(question, line)
    }

    /// Takes a line that repeats all other answers of the previous review. It counts only outside the quoted request.
    fn take_repetition(&mut self, line: &ReplyLine, context: LineContext<'_>) -> bool {
        let is_outside = !self.is_in_or_below_request(context.index)
            || self.last_request_line.is_some_and(|it| it < context.index);
        if !is_outside || line.depth > 0 {
            return false;
        }
        let text = line.line.text();
        let Some(repetition) = as_last_time::parse_general(text, &self.sender) else {
            return false;
        };
        // Directly below a comment, a bare “as last time” may be the wrapped end of that comment.
        if self.current_comment.is_some_and(|it| !it.is_interrupted) && !repetition.has_quantifier {
            return false;
        }
        let exceptions = match repetition.exceptions.filter(|it| !it.is_empty()) {
            None => Vec::new(),
            Some(text) => {
                let named = self.asked.find_named_question(text);
                let answers = named.and_then(|it| self.parse_answers(it, line).ok());
                let Some(answers) = answers else { return false };
                answers
            }
        };
        self.end_context();
        for answer in exceptions {
            self.add_answer(answer);
        }
        self.repetition = Some(RepetitionLine {
            text: text.typed().to_owned(),
            has_exceptions: repetition.exceptions.is_some(),
        });
        true
    }

    /// Takes a line that may answer `question` without naming it. Returns whether it does.
    fn take_answer(&mut self, question: usize, line: &ReplyLine) -> bool {
        let named = NamedLine { question, rest: line.line.text(), is_prompted: true };
        let Ok(answers) = self.parse_answers(named, line) else { return false };
        for answer in answers {
            self.add_answer(answer);
        }
        self.end_context();
        self.open_comment(line);
        true
    }

    /// Remembers that the next lines may continue the comment of the latest answer.
    fn open_comment(&mut self, line: &ReplyLine) {
        let answer = self.reply.answers.len().checked_sub(1);
        self.current_comment =
            answer.map(|answer| OpenComment { answer, marks: line.marks, is_interrupted: false });
    }

    /// Adds a line to the comment above it. Returns whether it belongs there.
    fn continue_comment(&mut self, index: usize, line: &ReplyLine) -> bool {
        let Some(open) = self.current_comment else { return false };
        let text = line.line.text();
        // A paragraph belongs to an answer only if it is between two questions of the quoted mail.
        let is_inside = self.section.is_some() && self.has_request_below(index);
        let is_apart = open.is_interrupted && !is_inside;
        if open.marks != line.marks || is_apart || courtesy::is_closing(text, &self.sender) {
            self.current_comment = None;
            return false;
        }
        let Some(answer) = self.reply.answers.get_mut(open.answer) else { return false };
        let words = match &mut answer.statement {
            Statement::Words(words) | Statement::NotApplicable(words) => words,
            Statement::Level(_) | Statement::DontKnow | Statement::AsLastTime => {
                &mut answer.comment
            }
        };
        let between = if open.is_interrupted { "\n" } else { " " };
        if !words.is_empty() {
            words.push_str(between);
        }
        words.push_str(text.typed());
        self.current_comment = Some(OpenComment { is_interrupted: false, ..open });
        true
    }

    /// Takes a line that answers no question. `prompted` is the question of the empty “Answer S1:” above it.
    fn take_other(&mut self, text: LineText<'_>, line: &ReplyLine, prompted: Option<usize>) {
        let words = words_of(text.normalized());
        if self.is_in_opening || self.asked.openings.iter().any(|it| words.contains(it)) {
            self.is_in_opening = !text.normalized().ends_with('.');
            return;
        }
        if courtesy::is_postscript(&words) {
            self.end_signature();
        }
        let may_answer = self.asked.answer_words.are_in(&words);
        if courtesy::is_footer(text) || (!may_answer && courtesy::is_closing(text, &self.sender)) {
            self.signature_start.get_or_insert(self.reply.unread.len());
        } else if may_answer || !courtesy::is_greeting(text) {
            let section = self.section.filter(|it| it.marks > line.marks).map(|it| it.question);
            let question = prompted.or(section).filter(|_| self.signature_start.is_none());
            if may_answer || question.is_some() {
                self.add_unread(question, text, UnreadReason::Unclear);
            } else {
                // Words in a signature are never an exception to “as last time”.
                self.has_restriction |=
                    self.signature_start.is_none() && as_last_time::is_restriction(text.typed());
                self.reply.remarks.push(text.typed().to_owned());
            }
        }
    }

    fn add_unread(&mut self, question: Option<usize>, text: LineText<'_>, reason: UnreadReason) {
        let question = question.and_then(|it| self.asked.questions.get(it));
        let question = question.map(|it| it.name.clone()).unwrap_or_default();
        self.reply.unread.push(UnreadLine { question, text: text.typed().to_owned(), reason });
    }

    fn add_answer(&mut self, answer: ReplyAnswer) {
        self.signature_start = None;
        self.answered.insert(answer.question);
        self.reply.answers.push(answer);
    }

    /// Returns the reply, after the decisions that need all of its lines.
    fn finish(mut self) -> ParsedReply {
        self.end_signature();
        self.refuse_restricted_repetitions();
        let mut reply = without_contradictions(self.asked, self.reply);
        if let Some(line) = self.repetition {
            // Any other line could be an exception.
            let has_clear_answers =
                reply.answers.iter().all(|it| !self.asked.is_named_in(&it.comment));
            let lacks_exceptions = line.has_exceptions && reply.answers.is_empty();
            let is_clear = has_clear_answers && !lacks_exceptions && !self.has_restriction;
            if reply.unread.is_empty() && is_clear {
                reply.repeats_rest = Some(line.text);
            } else {
                let (question, reason) = (String::new(), UnreadReason::Unclear);
                reply.unread.push(UnreadLine { question, text: line.text, reason });
            }
        }
        reply
    }

    /// Moves answers such as “same as last time, but …” to the unread lines, for the user to decide.
    fn refuse_restricted_repetitions(&mut self) {
        for answer in std::mem::take(&mut self.reply.answers) {
            let is_repetition = answer.statement == Statement::AsLastTime;
            if is_repetition && as_last_time::is_restriction(&answer.comment) {
                let question = self.asked.questions.get(answer.question).map(|it| it.name.clone());
                self.reply.unread.push(UnreadLine {
                    question: question.unwrap_or_default(),
                    text: answer.line,
                    reason: UnreadReason::Unclear,
                });
            } else {
                self.reply.answers.push(answer);
            }
        }
    }
}

/// Removes answers that contradict each other, and keeps one answer per question.
fn without_contradictions(asked: &AskedQuestions, reply: ParsedReply) -> ParsedReply {
    let ParsedReply { answers: all, mut unread, mut quoted, remarks, repeats_rest } = reply;
    let mut statements: BTreeMap<usize, &Statement> = BTreeMap::new();
    let mut contradicted = BTreeSet::new();
    for answer in &all {
        if **statements.entry(answer.question).or_insert(&answer.statement) != answer.statement {
            contradicted.insert(answer.question);
        }
    }
    let mut answers: Vec<ReplyAnswer> = Vec::new();
    let mut comments: BTreeSet<(usize, &str)> = BTreeSet::new();
    for answer in &all {
        if contradicted.contains(&answer.question) {
            let name = asked.questions.get(answer.question).map(|it| it.name.clone());
            unread.push(UnreadLine {
                question: name.unwrap_or_default(),
                text: answer.line.clone(),
                reason: UnreadReason::Twice,
            });
        } else if comments.insert((answer.question, &answer.comment)) {
            match answers.iter_mut().find(|it| it.question == answer.question) {
                None => answers.push(answer.clone()),
                Some(first) if first.comment.is_empty() || answer.comment.is_empty() => {
                    first.comment.push_str(&answer.comment);
                }
                Some(first) => first.comment.extend(["\n", &answer.comment]),
            }
        }
    }
    quoted.retain(|it| !statements.contains_key(&it.question));
    quoted.sort_by_key(|it| it.question);
    quoted.dedup_by_key(|it| it.question);
    ParsedReply { answers, repeats_rest, unread, remarks, quoted }
}
