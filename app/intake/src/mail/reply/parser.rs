//! Parser for the lines of a reply, one after the other.
//!
//! The *request* is the mail with the questions. Each has a *section* with its text and levels,
//! which ends with an empty *prompt* (`S1 Budget:`). A later request has most of its prompts
//! above the sections. Words belong to a question if they follow its name or title, or stand below
//! its prompt or in its section.
//!
//! Only two places are certainly the sender's: their own text, and the request to which they reply.
//! Words in any other place stay open. Text between two answers is the first one's note. The
//! sender's other lines are returned as *remarks*.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    AnswerForm, AskedQuestions, ParsedReply, ReplyAnswer, Statement,
    line_text::words_of,
    merge::{self, FoundAnswer},
    named_line::{NamedLine, NamedPart},
    reply_line::{self, ReplyLine},
    request_words::SEQUENCE_LENGTH,
};
use crate::response::AnswerDoubt;

/// Signs by which guests mark a level in the quoted request. The request itself has none.
const TICKS: &[&str] = &["✓", "✔", "☑", "☒", "✗", "✘", "√", "→", "←", "->", "<-", "=>", "<=", "*"];
/// Maximum number of words inside lines that are compared with the names of the questions.
const MAX_SEARCHES: usize = 2000;
/// Lengths of a line that a mail program has wrapped, in characters.
const WRAPPED: std::ops::RangeInclusive<usize> = 60..=80;
/// Maximum length of an answer that a further line continues, in bytes.
const MAX_WRAPPED: usize = 1000;
/// Maximum length of a line that is shown whole beside each question that it names, in bytes.
const MAX_SHARED_LINE: usize = 300;

/// Role of a line in a reply.
#[derive(Debug)]
enum LineRole<'a> {
    Empty,
    /// A mail program wrote it above a quoted mail.
    Heading,
    /// The line of the request that begins the section of this question.
    Section(usize),
    /// Any other line of the request.
    Request,
    Named(NamedLine<'a>),
    Other,
}

/// A line with its role.
#[derive(Debug)]
struct ClassifiedLine<'a> {
    source: &'a ReplyLine,
    role: LineRole<'a>,
    /// Whether it is outside all quoted mails.
    is_own: bool,
}

impl ClassifiedLine<'_> {
    /// Returns whether the line has only one or two capitalised words.
    fn may_be_signature(&self) -> bool {
        let mut words = self.source.line.text().typed().split_whitespace().enumerate();
        words.all(|(index, it)| {
            index < 2 && it.starts_with(char::is_uppercase) && !it.ends_with('.')
        })
    }

    fn is_prompt(&self) -> bool {
        matches!(&self.role, LineRole::Named(it) if it.parts.iter().any(|it| it.is_prompt))
    }
}

/// Parses the text of a reply.
pub(super) fn parse_reply(asked: &AskedQuestions, text: &str) -> ParsedReply {
    let lines = reply_line::split_lines(text);
    let lines = classify(asked, &lines);
    let is_request =
        |it: &ClassifiedLine<'_>| matches!(it.role, LineRole::Section(_) | LineRole::Request);
    let mut parser = ReplyParser {
        asked,
        request_depths: lines
            .iter()
            .filter(|it| is_request(it))
            .map(|it| it.source.depth)
            .collect(),
        last_request_line: lines.iter().rposition(|it| is_request(it) || it.is_prompt()),
        end_of_sections: find_end_of_sections(&lines),
        last_section: None,
        place: None,
        wrapped: None,
        note: None,
        found: Vec::new(),
        empty_prompts: BTreeMap::new(),
        levels: BTreeMap::new(),
        reply: ParsedReply::default(),
    };
    // For each line, whether the next one that names a question is a prompt.
    let mut precedes_prompt = vec![false; lines.len()];
    let mut is_next_prompt = false;
    for (line, precedes) in lines.iter().zip(&mut precedes_prompt).rev() {
        *precedes = is_next_prompt;
        if !matches!(line.role, LineRole::Empty | LineRole::Other) {
            is_next_prompt = line.is_prompt();
        }
    }
    for (index, (line, precedes_prompt)) in lines.iter().zip(precedes_prompt).enumerate() {
        parser.take_line(line, LinePosition { index, precedes_prompt });
    }
    parser.finish()
}

/// Returns the index of the prompt that ends the last section, or else that of the section's first
/// line.
fn find_end_of_sections(lines: &[ClassifiedLine<'_>]) -> Option<usize> {
    let start = lines.iter().rposition(|it| matches!(it.role, LineRole::Section(_)))?;
    let section = lines.get(start)?;
    let ends_section = |line: &ClassifiedLine<'_>| {
        let (LineRole::Section(question), LineRole::Named(named)) = (&section.role, &line.role)
        else {
            return false;
        };
        line.source.depth == section.source.depth
            && named.parts.first().is_some_and(|it| it.is_prompt && it.question == *question)
    };
    Some(start + lines.iter().skip(start).position(ends_section).unwrap_or(0))
}

/// Tells the lines of the request from the others.
fn classify<'a>(asked: &AskedQuestions, lines: &'a [ReplyLine]) -> Vec<ClassifiedLine<'a>> {
    let request = &asked.request_words;
    let mut above = String::new();
    let mut searches = MAX_SEARCHES;
    // Depth of the first line of the request. It is 0 in a copied text, which may have no marks of
    // quotation.
    let mut request_depth = None;
    let classify_line = |source: &'a ReplyLine| {
        let text = source.line.text();
        let words = words_of(text.normalized());
        let is_own = source.depth == 0 && request_depth != Some(0);
        let is_certain = request.certainly_contains(&words);
        let may_be_request = !is_own || !above.is_empty();
        // Narrow wrapping leaves only the first words of a level or a heading on its line.
        let is_telling = text.normalized().contains(" =") || words.split_whitespace().count() > 1;
        let is_beginning = !above.is_empty() && is_telling && request.begins_text(&words);
        let is_request = is_certain
            || is_beginning
            || (may_be_request
                && words.split_whitespace().count() < SEQUENCE_LENGTH
                && request.contains_line(&words, &above));
        let named = asked.split_at_names(text, &mut searches);
        let first = named.parts.first().filter(|_| !named.has_preamble);
        let role = match first {
            _ if source.is_heading => LineRole::Heading,
            _ if text.is_empty() => LineRole::Empty,
            Some(part) if part.is_prompt => LineRole::Named(named),
            Some(part)
                if (is_certain || !is_own || !part.is_bare())
                    && asked.begins_question(part.question, &words) =>
            {
                LineRole::Section(part.question)
            }
            _ if is_request => LineRole::Request,
            // A wrapped line of the request may begin with a title, so only the sender's own lines
            // are searched.
            _ if is_own
                && named.is_prose()
                && let Some(titled) = asked.split_at_title(text) =>
            {
                LineRole::Named(titled)
            }
            _ if named.parts.is_empty() => LineRole::Other,
            _ => LineRole::Named(named),
        };
        match &role {
            LineRole::Section(_) | LineRole::Request => {
                if is_certain {
                    request_depth.get_or_insert(source.depth);
                }
                above = words;
            }
            LineRole::Empty => {}
            LineRole::Heading | LineRole::Named(_) | LineRole::Other => above.clear(),
        }
        ClassifiedLine { source, role, is_own }
    };
    lines.iter().map(classify_line).collect()
}

/// Parser with its state between two lines.
struct ReplyParser<'a> {
    asked: &'a AskedQuestions,
    /// Depths at which the reply quotes the request.
    request_depths: BTreeSet<usize>,
    last_request_line: Option<usize>,
    end_of_sections: Option<usize>,
    /// Depth and question of the nearest section above the line.
    last_section: Option<(usize, usize)>,
    /// The prompt or section that the line is below.
    place: Option<Place>,
    /// Number of `>` of the previous line, if it has an answer and may have been wrapped.
    wrapped: Option<usize>,
    /// The text since the last answer.
    note: Option<PendingNote>,
    found: Vec<FoundAnswer>,
    /// Order of the prompts without an answer behind them, by depth and question.
    empty_prompts: BTreeMap<(usize, usize), usize>,
    /// Lines of levels in the sections, by depth and question.
    levels: BTreeMap<(usize, usize), Vec<LevelLine>>,
    reply: ParsedReply,
}

#[derive(Debug, Clone, Copy)]
struct LinePosition {
    index: usize,
    /// Whether a prompt follows before any line of the request.
    precedes_prompt: bool,
}

/// Remarks that become the note of the answer above them if another question follows.
#[derive(Debug, Clone, Copy)]
struct PendingNote {
    /// Index of the first of these remarks.
    start: usize,
    /// Depth of the line that names the question.
    depth: usize,
}

/// A prompt or a section.
#[derive(Debug, Clone, Copy)]
struct Place {
    question: usize,
    kind: PlaceKind,
    marks: usize,
    depth: usize,
    /// Whether no empty line has followed yet.
    is_adjacent: bool,
    /// Whether words were found here, so that further lines are remarks.
    is_answered: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PlaceKind {
    Section,
    /// The prompt that ends the section of its question.
    EndOfSection,
    /// A prompt in a list of prompts, or one that the sender typed.
    Prompt,
}

impl Place {
    fn is_prompt(self) -> bool {
        self.kind != PlaceKind::Section
    }

    fn new(question: usize, line: &ReplyLine) -> Self {
        let ReplyLine { marks, depth, .. } = *line;
        let kind = PlaceKind::Section;
        Self { question, kind, marks, depth, is_adjacent: true, is_answered: false }
    }
}

/// The line of a level in a section.
#[derive(Debug)]
struct LevelLine {
    level: usize,
    text: String,
    /// Whether it is highlighted or ticked.
    is_marked: bool,
    /// Whether it differs from the request in another way, which a mail program may have caused.
    is_edited: bool,
}

impl LevelLine {
    fn new(level: usize, line: &ReplyLine) -> Self {
        let text = line.line.text().typed();
        let words = words_of(text);
        let is_marked = line.is_emphasised
            || TICKS.iter().any(|it| text.contains(it))
            || words.starts_with(" x ")
            || words.ends_with(" x ");
        Self { level, text: text.to_owned(), is_marked, is_edited: false }
    }
}

impl ReplyParser<'_> {
    fn take_line(&mut self, line: &ClassifiedLine<'_>, position: LinePosition) {
        let wrapped = self.wrapped.take();
        if self.found.is_empty() {
            self.reply.remarks_above = self.reply.remarks.len();
        }
        self.end_note(line, position);
        let count = self.found.len();
        match &line.role {
            LineRole::Empty => {
                if let Some(place) = &mut self.place {
                    place.is_adjacent = false;
                }
            }
            LineRole::Heading => self.place = None,
            LineRole::Section(question) => {
                self.last_section = Some((line.source.depth, *question));
                self.place = Some(Place::new(*question, line.source));
            }
            LineRole::Request => self.take_request_line(line, position),
            LineRole::Named(named) => self.take_named(named, line),
            LineRole::Other if wrapped == Some(line.source.marks) && !line.may_be_signature() => {
                self.continue_answer(line);
            }
            LineRole::Other => self.take_other(line, position),
        }
        if self.found.len() > count {
            let depth = self.place.map_or(line.source.depth, |it| it.depth);
            self.note = Some(PendingNote { start: self.reply.remarks.len(), depth });
        }
    }

    /// Gives the last answer the text below it, if `line` continues the same list. A signature is
    /// followed by none.
    fn end_note(&mut self, line: &ClassifiedLine<'_>, position: LinePosition) {
        let continues_list = match &line.role {
            LineRole::Empty | LineRole::Other => return,
            LineRole::Heading => false,
            LineRole::Named(named) => named.begins_with_name,
            LineRole::Section(_) => true,
            LineRole::Request => self.place.is_some_and(|place| {
                // The title of a dimension stands between two sections.
                let is_between_sections = place.kind == PlaceKind::EndOfSection
                    && self.end_of_sections > Some(position.index);
                !line.is_own && (place.is_adjacent || is_between_sections)
            }),
        };
        if let Some(note) = self.note.take()
            && continues_list
            && note.depth == line.source.depth
            && let Some(found) = self.found.last_mut()
        {
            // The title of a dimension may stand between two answers.
            let is_note =
                |text: &mut String| !self.asked.request_words.contains_line(&words_of(text), "");
            for text in self.reply.remarks.extract_if(note.start.., is_note) {
                found.answer.add_note(&text);
            }
        }
    }

    /// Notes the lines of levels, which the sender may have marked, deleted or copied below a
    /// prompt.
    fn take_request_line(&mut self, line: &ClassifiedLine<'_>, position: LinePosition) {
        let Some(place) = self.place else { return };
        if place.is_prompt() {
            let is_copied = self.level_of(place, line.source).is_some()
                && !place.is_answered
                && (place.is_adjacent || line.source.marks < place.marks);
            if is_copied {
                self.take_below(place, line, position);
            } else {
                self.place = None;
            }
        } else if let Some(level) = self.level_of(place, line.source) {
            let is_edited = line.source.marks < place.marks;
            self.note_level(place, LevelLine { is_edited, ..LevelLine::new(level, line.source) });
        }
    }

    fn note_level(&mut self, place: Place, line: LevelLine) {
        self.levels.entry((place.depth, place.question)).or_default().push(line);
    }

    /// Returns the level whose line in the request begins like `line`.
    fn level_of(&self, place: Place, line: &ReplyLine) -> Option<usize> {
        let AnswerForm::Levels(levels) = &self.asked.get(place.question)?.form else { return None };
        let (before, _) = line.line.text().normalized().split_once(" =")?;
        let number = before.rsplit(|it: char| !it.is_ascii_digit()).next()?;
        let is_beginning = before.chars().filter(|it| it.is_alphabetic()).count() < 2;
        levels.iter().position(|it| is_beginning && it.number == number)
    }

    /// Takes a line that names questions.
    fn take_named(&mut self, named: &NamedLine<'_>, line: &ClassifiedLine<'_>) {
        let source = line.source;
        let first = self.found.len();
        let whole = source.line.text().typed();
        let is_alone = named.is_alone();
        let mut is_mixed =
            named.has_preamble && !(line.is_own && named.parts.iter().all(|it| it.is_prompt));
        for part in &named.parts {
            let is_empty = part.is_bare()
                || (!line.is_own
                    && self
                        .asked
                        .request_words
                        .certainly_contains(&words_of(part.rest.normalized()))
                    && !is_alone);
            if part.is_prompt || (is_empty && is_alone) {
                self.place =
                    Some(Place { is_answered: !is_empty, ..self.prompt(part.question, source) });
                if is_empty {
                    let position = self.empty_prompts.len();
                    self.empty_prompts.entry((source.depth, part.question)).or_insert(position);
                    continue;
                }
            } else if line.is_own || !is_alone {
                self.place = None;
            }
            let Some(answer) = self.read_part(named, part, line) else { continue };
            is_mixed |= answer.doubt.is_some() && !is_alone;
            // A sentence or signature may merely contain a name: “Building P2”.
            if named.has_preamble
                && !part.is_prompt
                && answer.statement.is_none()
                && !self.asked.has_level_number(&answer)
            {
                continue;
            }
            let fills_prompt = part.is_prompt && !line.is_own;
            self.found.push(FoundAnswer { answer, depth: source.depth, fills_prompt });
        }
        if line.is_own && (named.has_preamble || (is_mixed && whole.len() > MAX_SHARED_LINE)) {
            self.reply.remarks.push(whole.to_owned());
        }
        if is_mixed {
            // Each part may change the meaning of the others.
            for found in self.found.iter_mut().skip(first) {
                found.answer.doubt.get_or_insert(AnswerDoubt::Unclear);
                if whole.len() <= MAX_SHARED_LINE {
                    whole.clone_into(&mut found.answer.words);
                }
            }
        } else if is_alone && self.found.len() > first && WRAPPED.contains(&whole.chars().count()) {
            self.wrapped = Some(source.marks);
        }
    }

    /// Returns the place below the prompt for `question` in `line`.
    fn prompt(&self, question: usize, line: &ReplyLine) -> Place {
        let ends_section = self.last_section == Some((line.depth, question));
        let kind = if ends_section { PlaceKind::EndOfSection } else { PlaceKind::Prompt };
        Place { kind, ..Place::new(question, line) }
    }

    /// Reads the words after the name of a question. Returns `None` for a mere mention in a quoted
    /// mail.
    fn read_part(
        &mut self,
        named: &NamedLine<'_>,
        part: &NamedPart<'_>,
        line: &ClassifiedLine<'_>,
    ) -> Option<ReplyAnswer> {
        let is_alone = named.is_alone();
        let mut answer = self.asked.read_answer(part.question, part.rest)?;
        if part.is_bare() {
            answer.statement = None;
            answer.doubt = Some(AnswerDoubt::Unclear);
        }
        if part.is_joined {
            answer.doubt = Some(AnswerDoubt::Unclear);
            line.source.line.text().typed().clone_into(&mut answer.words);
        }
        if line.is_own || (part.is_prompt && self.is_replied_to(line.source.depth)) {
            return Some(answer);
        }
        if is_alone && !part.is_prompt {
            // The sender may have typed behind the text of the question.
            self.place =
                Some(Place { is_answered: true, ..Place::new(part.question, line.source) });
        }
        let is_answer =
            part.is_prompt || (is_alone && (answer.statement.is_some() || line.source.depth < 2));
        is_answer.then_some(ReplyAnswer { doubt: Some(AnswerDoubt::Quoted), ..answer })
    }

    /// Returns whether the mail at `depth` is the request to which the sender replies.
    fn is_replied_to(&self, depth: usize) -> bool {
        depth <= 1 && self.request_depths.contains(&depth)
    }

    /// Adds a line to the wrapped answer above it.
    fn continue_answer(&mut self, line: &ClassifiedLine<'_>) {
        let Some(FoundAnswer { answer, .. }) = self.found.last_mut() else { return };
        let text = line.source.line.text().typed();
        let words = format!("{} {text}", answer.words);
        if let Some(whole) = self.asked.parse_answer(answer.question, &words) {
            *answer = ReplyAnswer { doubt: answer.doubt.or(whole.doubt), ..whole };
        }
        if WRAPPED.contains(&text.chars().count()) && words.len() < MAX_WRAPPED {
            self.wrapped = Some(line.source.marks);
        }
    }

    /// Takes a line that names no question and isn't part of the request.
    fn take_other(&mut self, line: &ClassifiedLine<'_>, position: LinePosition) {
        let source = line.source;
        let is_above = |last: Option<usize>| last.is_some_and(|it| it > position.index);
        let place = self.place.filter(|place| {
            let is_enclosed = match place.kind {
                PlaceKind::Section => is_above(self.end_of_sections),
                PlaceKind::EndOfSection => is_above(self.last_request_line),
                PlaceKind::Prompt => {
                    position.precedes_prompt || (!line.is_own && is_above(self.last_request_line))
                }
            };
            let is_inserted = source.marks < place.marks && is_above(self.last_request_line);
            place.is_adjacent || is_enclosed || is_inserted
        });
        if let Some(place) = place.filter(|it| !it.is_prompt())
            && let Some(level) = self.level_of(place, source)
        {
            return self
                .note_level(place, LevelLine { is_edited: true, ..LevelLine::new(level, source) });
        }
        if let Some(place) = place.filter(|it| !it.is_answered)
            && self.take_below(place, line, position)
        {
            return;
        }

        // Other text in the request is the facilitator's.
        let is_above_request = source.depth < self.request_depths.first().copied().unwrap_or(2);
        let text = source.line.text();
        let is_rule = !text.normalized().contains(char::is_alphanumeric)
            || (text.normalized().starts_with("---") && text.normalized().ends_with("---"));
        if (source.depth == 0 || is_above_request || place.is_some()) && !is_rule {
            self.reply.remarks.push(text.typed().to_owned());
        }
    }

    /// Takes a line below a prompt or in a section as words about its question. Returns whether it
    /// did.
    fn take_below(
        &mut self,
        place: Place,
        line: &ClassifiedLine<'_>,
        position: LinePosition,
    ) -> bool {
        let source = line.source;
        let Some(mut answer) = self.asked.read_answer(place.question, source.line.text()) else {
            return false;
        };
        if answer.words.is_empty() {
            return false;
        }
        let question = self.asked.get(place.question);
        let is_text = question.is_some_and(|it| matches!(it.form, AnswerForm::Words));
        // A quotation may be cut off in the middle of a line.
        let is_inside = self.last_request_line > Some(position.index);
        // Any line, such as a signature, reads like the answer to a question without levels.
        if is_text || !(line.is_own || place.is_prompt() || is_inside) {
            answer.doubt.get_or_insert(AnswerDoubt::Unclear);
        }
        if !line.is_own && !self.is_replied_to(source.depth) {
            answer.doubt = Some(AnswerDoubt::Quoted);
        }
        self.found.push(FoundAnswer { answer, depth: source.depth, fills_prompt: false });
        self.place = Some(Place { is_answered: true, ..place });
        true
    }

    /// Reads the levels that the sender marked. One that is only edited, or the only one left,
    /// stays open.
    fn read_marked_levels(&mut self) {
        for ((depth, question), lines) in std::mem::take(&mut self.levels) {
            let marked: Vec<&LevelLine> =
                lines.iter().filter(|it| it.is_marked || it.is_edited).collect();
            let chosen = match lines.as_slice() {
                [only] => vec![only],
                _ if marked.len() < lines.len() => marked,
                _ => Vec::new(),
            };
            // Two are enough to leave the question open.
            for line in chosen.into_iter().take(2) {
                let doubt = if depth > 1 {
                    Some(AnswerDoubt::Quoted)
                } else {
                    (!line.is_marked).then_some(AnswerDoubt::Unclear)
                };
                let statement = Some(Statement::Level(line.level));
                let mut answer = ReplyAnswer {
                    question,
                    statement,
                    comment: String::new(),
                    words: line.text.clone(),
                    doubt,
                };
                let is_reason = |it: &mut FoundAnswer| {
                    it.answer.question == question
                        && it.answer.statement.is_none()
                        && it.answer.doubt == Some(AnswerDoubt::Unclear)
                        && !it.answer.words.contains(char::is_numeric)
                };
                for reason in self.found.extract_if(.., is_reason) {
                    answer.add_note(&reason.answer.words);
                }
                self.found.push(FoundAnswer { answer, depth, fills_prompt: false });
            }
        }
    }

    /// Reads the items of a list without names as answers to the empty prompts, in their order.
    /// They have a `doubt` unless the request is quoted with its levels.
    fn read_list(&mut self, doubt: Option<AnswerDoubt>) {
        let newest = self.empty_prompts.keys().map(|(depth, _)| depth).min();
        let mut prompts: Vec<_> =
            self.empty_prompts.iter().filter(|((depth, _), _)| Some(depth) == newest).collect();
        prompts.sort_by_key(|(_, position)| *position);
        let order: Vec<usize> = prompts.into_iter().map(|((_, question), _)| *question).collect();
        for mut answer in self.asked.take_list(&mut self.reply.remarks, &order) {
            answer.doubt = answer.doubt.or(doubt);
            self.found.push(FoundAnswer { answer, depth: 0, fills_prompt: false });
        }
    }

    /// Returns the reply, after the decisions that need all of its lines.
    fn finish(mut self) -> ParsedReply {
        let doubt = self.levels.is_empty().then_some(AnswerDoubt::ByOrder);
        self.read_marked_levels();
        if self.found.is_empty() {
            self.read_list(doubt);
        }
        for found in &mut self.found {
            // If the real prompt is still empty, the facilitator may have added this line.
            let key = (found.depth, found.answer.question);
            if found.fills_prompt && found.depth > 0 && self.empty_prompts.contains_key(&key) {
                found.answer.doubt = Some(AnswerDoubt::Quoted);
            }
        }
        let mut reply = self.reply;
        merge::add_answers(self.asked, self.found, &mut reply);
        reply
    }
}
