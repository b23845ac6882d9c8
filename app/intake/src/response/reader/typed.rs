//! Reads the answers that someone typed into a reply.

use std::collections::BTreeMap;

use muster_base::{
    ids::{NodeId, ReviewId},
    names::printable_lines,
};
use muster_core::{collect::last_time::last_answers, text::labels};
use muster_formats::answers::sheet::{AnswerEntry, parse_number_answer};
use muster_scoring::{
    answer::{AnswerRoute, AnswerValue},
    framework::{Framework, Node, OpenAnswerKind},
};

use super::{FileProblemReason, ResponseOrigin, ResponseReader, ReviewQuestions};
use crate::{
    ask::{question_text, request_code::contains_code},
    mail::{
        self,
        reply::{AskedQuestions, ParsedReply, ReplyAnswer, Statement},
    },
    response::{
        AnswerDoubt, ReceivedAnswer, ReceivedResponse, ResponseContext, UnreadLine, UnreadReason,
    },
    status::request::quotes_request,
};

/// Maximum length of the text that is kept to be shown, in characters.
const MAX_SHOWN_TEXT: usize = 50_000;

impl ResponseReader<'_> {
    /// Reads the text of a reply. The first of `texts` is the one that a mail program shows.
    pub(super) fn read_text_response(
        &mut self,
        origin: &ResponseOrigin<'_>,
        subject: &str,
        texts: &[String],
    ) -> Option<ReceivedResponse> {
        if !texts.iter().all(|it| self.budget.spend_on_text(it)) {
            self.budget.spend_on_refused();
            self.add_problem(origin.source, FileProblemReason::TooLarge);
            return None;
        }
        self.read_typed_response(origin, subject, texts)
    }

    /// Returns whether a mail replies to a request for status. A code in the subject outranks one
    /// in a quotation.
    pub(super) fn is_status_reply(&self, subject: &str, texts: &[String]) -> bool {
        let written = std::iter::once(subject).chain(texts.iter().map(String::as_str));
        let mut searched = written.take_while(|it| self.codes.find(it).is_none());
        searched.any(quotes_request)
    }

    /// Reads the answers that the sender typed.
    fn read_typed_response(
        &mut self,
        origin: &ResponseOrigin<'_>,
        subject: &str,
        texts: &[String],
    ) -> Option<ReceivedResponse> {
        if self.is_status_reply(subject, texts) {
            self.add_problem(origin.source, FileProblemReason::StatusReply);
            return None;
        }
        let mut written = std::iter::once(subject).chain(texts.iter().map(String::as_str));
        let found = written.find_map(|it| self.codes.find(it));
        let request = found.map(|(request, _)| request);
        let review = request.map_or(self.context.review, |it| self.asked_review(it));
        let Some(questions) = self.questions(review) else {
            self.add_problem(origin.source, FileProblemReason::NoFramework);
            return None;
        };
        let code = found.map_or_default(|(_, code)| code.to_owned());
        let mut reply = parse_shown_text(&questions.asked, texts, &code);
        let mut response = self.empty_response(origin, request, AnswerRoute::Mail);
        if reply.answers.is_empty()
            && let Some(member) = response.respondent
            && let Some(review) = self.context.workspace.reviews.get(&review)
        {
            let all = questions.framework.questions();
            let theirs = review.questions_asked_of(&questions.framework, member);
            let order = theirs.iter().filter_map(|one| all.iter().position(|it| it.id == one.id));
            reply.answers =
                questions.asked.take_list(&mut reply.remarks, &order.collect::<Vec<_>>());
            // The request isn't quoted, and may have had other questions or another order.
            for answer in &mut reply.answers {
                answer.doubt.get_or_insert(AnswerDoubt::ByOrder);
            }
        }
        response.is_foreign = request.is_none() && contains_code(subject);
        let mentions = questions.find_mentions(&reply);
        response.answers = reply
            .answers
            .into_iter()
            .filter_map(|it| to_answer(&questions.framework, it))
            .collect();
        self.add_overwritten_levels(&mut response, review, &shown_text(texts));
        let hidden =
            reply.hidden.into_iter().map(|text| UnreadLine { text, reason: UnreadReason::Hidden });
        response.context = ResponseContext {
            unread: hidden.collect(),
            remarks: reply.remarks,
            remarks_above: reply.remarks_above,
            mentions,
            text: shown_text(texts),
            ..response.context
        };
        self.list_changed_questions(&mut response, &questions.framework);
        Some(response)
    }

    /// Adds an open line wherever the sender typed over last time's level in the request for
    /// `review`, as in `S1 Roles (last time 4):`.
    fn add_overwritten_levels(
        &self,
        response: &mut ReceivedResponse,
        review: ReviewId,
        text: &str,
    ) {
        let workspace = self.context.workspace;
        let Some((review, member)) = workspace.reviews.get(&review).zip(response.respondent) else {
            return;
        };
        let Some(framework) = workspace.framework_of(review) else { return };
        let names = question_text::question_names(framework);
        let mut unanswered = last_answers(workspace, review, member);
        unanswered.retain(|id, _| response.answers.iter().all(|it| it.question != *id));
        for (id, last) in unanswered {
            let found = text.lines().find_map(|line| {
                let words = line
                    .trim_start_matches(['>', ' '])
                    .strip_prefix(names.get(&id)?)?
                    .strip_prefix(' ')?;
                let (_, number) = words.trim_end().strip_suffix("):")?.rsplit_once(' ')?;
                let level = framework
                    .scale_of(framework.node(&id)?)?
                    .level_by_number(number.parse().ok()?)?;
                Some((words, AnswerValue::Option(level.id.clone())))
            });
            if let Some((words, value)) = found
                && value != last
            {
                response.answers.push(ReceivedAnswer {
                    words: words.to_owned(),
                    doubt: Some(AnswerDoubt::Unclear),
                    ..ReceivedAnswer::new(id, AnswerEntry::new(value, None))
                });
            }
        }
    }
}

impl ReviewQuestions {
    /// Returns the questions that the sender's words mention, each with those words.
    fn find_mentions(&self, reply: &ParsedReply) -> BTreeMap<NodeId, String> {
        let questions = self.framework.questions();
        let mentions = self.asked.find_mentions(reply).into_iter();
        mentions
            .filter_map(|(index, words)| Some((questions.get(index)?.id.clone(), words)))
            .collect()
    }

    /// Reads `words`, which a sheet has in place of a level, like a line of a mail.
    pub(super) fn read_cell(
        &self,
        question: &NodeId,
        words: &str,
        note: Option<String>,
    ) -> Option<ReceivedAnswer> {
        let index = self.framework.questions().iter().position(|it| it.id == *question)?;
        let mut answer = to_answer(&self.framework, self.asked.parse_answer(index, words)?)?;
        if let Some(note) = note {
            answer.entry.note = Some(labels::join_filled(&[answer.note(), &note], "\n"));
        }
        Some(answer)
    }
}

/// Returns the version of a text that a mail program shows.
pub(super) fn shown_text(texts: &[String]) -> String {
    let text = texts.first().map_or_default(|it| it.replace(mail::reply::EMPHASIS, ""));
    printable_lines(&text, MAX_SHOWN_TEXT)
}

/// Parses the first of `texts`, which a mail program shows. Answers that only the other versions of
/// the text have become unread lines. `code` is the code of the request.
pub(crate) fn parse_shown_text(
    asked: &AskedQuestions,
    texts: &[String],
    code: &str,
) -> ParsedReply {
    let mut replies = texts.iter().map(|text| {
        let text = if code.is_empty() { text.clone() } else { text.replace(code, "") };
        asked.parse_reply(&text)
    });
    let mut shown = replies.next().unwrap_or_default();
    replies.for_each(|it| shown.add_hidden(asked, it));
    shown
}

/// Converts parsed words to an answer to the question of `framework`.
fn to_answer(framework: &Framework, parsed: ReplyAnswer) -> Option<ReceivedAnswer> {
    let questions = framework.questions();
    let question: &Node = questions.get(parsed.question)?;
    let mut answer = ReceivedAnswer::blank(question.id.clone());

    answer.entry.value = parsed.statement.and_then(|it| to_value(framework, question, it));
    answer.entry.note = Some(parsed.comment).filter(|it| !it.is_empty());
    // In “2 – Partially met”, the number may belong to the scale of another question.
    let levels = framework.pack().scales.values().flat_map(|it| &it.options);
    let names_other_level =
        levels.flat_map(|it| it.label.values()).any(|it| !it.is_empty() && it == answer.note());
    let is_unclear = answer.entry.value.is_none() || names_other_level;
    let doubt = parsed.doubt.or(is_unclear.then_some(AnswerDoubt::Unclear));
    Some(ReceivedAnswer { words: parsed.words, doubt, ..answer })
}

fn to_value(framework: &Framework, question: &Node, statement: Statement) -> Option<AnswerValue> {
    Some(match statement {
        Statement::Level(level) => {
            let (_, level) = framework.scale_of(question)?.numbered_levels().nth(level)?;
            AnswerValue::Option(level.id.clone())
        }
        Statement::NotApplicable(reason) => AnswerValue::NotApplicable { reason },
        Statement::DontKnow => AnswerValue::DontKnow,

        Statement::Words(words) => match &question.answer {
            Some(kind @ (OpenAnswerKind::Percent | OpenAnswerKind::Number)) => {
                AnswerValue::Number(parse_number_answer(kind, &words)?)
            }
            Some(OpenAnswerKind::Text) | None => AnswerValue::Text(words),
        },
    })
}
