//! Requests to the members who still have questions to answer: a mail for each, and a reminder for
//! the due day.

use std::{collections::BTreeMap, io, sync::Arc};

use muster_base::{
    ids::{MemberId, NodeId},
    names::spoken_name,
    time::Date,
};
use muster_core::{
    collect::{last_time::last_answers, participation::MissingRespondent},
    text::{duration, i18n::tr, labels, promise, versions::with_download_address},
};
use muster_formats::answers::sheet::{QuestionnaireTexts, write_questionnaire};
use muster_model::{
    content::action::Action,
    snapshot::{
        Phase, Review, Workspace, last_answers::LastAnswerStatus, progress::required_questions,
    },
};
use muster_scoring::{
    answer::{AnswerRoute, AnswerValue},
    framework::{Framework, Node},
};
use muster_sync::format::request_book::{Letter, RequestBook};

use super::question_text;
use crate::status;

/// Maximum number of required questions in the text of a mail. More are asked in an attached sheet.
pub const MAX_IN_TEXT: usize = 20;

/// Subject and text of a request to one member.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestText {
    pub subject: String,
    /// Paragraphs are single lines: mail programs wrap them.
    pub body: String,
}

/// Properties that all requests of a review share.
#[derive(Debug, Clone, Copy)]
pub struct RequestContext<'a> {
    pub workspace: &'a Workspace,
    pub review: &'a Review,
    /// In the language of the mails.
    pub framework: &'a Arc<Framework>,
    /// Codes and addresses. The requests must have been recorded.
    pub requests: &'a RequestBook,
    /// The overdue actions of all people.
    pub overdue: &'a [&'a Action],
    pub today: Date,
}

impl RequestContext<'_> {
    /// Returns the due date. It doesn't apply to a request after the end of collecting.
    pub(crate) fn due(&self) -> Option<Date> {
        if self.review.phase() == Phase::Collecting { self.review.due } else { None }
    }

    /// Title of the assessment.
    pub(crate) fn title(&self) -> &str {
        let assessment = self.workspace.assessments.get(&self.review.assessment);
        assessment.map_or("", |it| it.title.as_str())
    }

    /// Returns whether a guest gets their questions in a sheet: they are many, or this way was
    /// chosen.
    pub(crate) fn attaches_sheet(&self, respondent: &MissingRespondent<'_>) -> bool {
        let is_chosen = self.requests.route(respondent.member.id) == Some(AnswerRoute::Sheet);
        let required = required_questions(self.framework, &respondent.questions);
        respondent.member.guest && (is_chosen || required.len() > MAX_IN_TEXT)
    }

    /// Writes the request to a member, in the current language.
    pub fn write(&self, respondent: &MissingRespondent<'_>) -> RequestText {
        let member = respondent.member;
        let code = self.requests.code(self.review.id, member.id).unwrap_or_default();
        let n = required_questions(self.framework, &respondent.questions).len();
        let subject = tr!("ask-subject", title = self.title(), review = &self.review.title, n = n);
        let last = last_answers(self.workspace, self.review, member.id);
        let has_last = respondent.questions.iter().any(|it| last.contains_key(&it.id));
        let (subject, opening) =
            if respondent.letter(self.requests, self.review.id) == Letter::Request {
                // Whoever answered last time knows the purpose.
                let is_short = has_last && member.guest && self.requests.opening().is_none();
                let intro = tr!("ask-intro", title = self.title(), review = &self.review.title);
                (subject, if is_short { intro } else { self.opening() })
            } else {
                let arrived = match (member.guest, respondent.has_begun) {
                    (false, _) if respondent.has_submitted => tr!("ask-remind-member-rest"),
                    (false, _) => tr!("ask-remind-member"),
                    (true, false) => tr!("ask-remind-none"),
                    (true, true) => tr!("ask-remind-rest"),
                };
                // Questions that were added since are new to the person.
                let subject = if respondent.has_begun {
                    subject
                } else {
                    tr!("ask-remind-subject", subject = subject)
                };
                (subject, arrived.to_owned())
            };
        let hello = tr!("ask-hello", name = spoken_name(&member.name));
        let mut paragraphs = vec![hello, opening, self.time_and_date(respondent)];
        paragraphs.extend(status::request::describe_overdue(self, member.id));
        let closing = format!("{}\n{}", tr!("ask-thanks"), self.sender());
        if !member.guest {
            let opening = with_download_address(tr!("ask-member"));
            paragraphs.push(format!("{opening} {}", tr!("ask-new-computer")));
            paragraphs.extend(has_last.then(|| tr!("ask-repeat-member").to_owned()));
            paragraphs.push(closing);
            return RequestText { subject, body: paragraphs.join("\n\n") + "\n" };
        }
        let mut appendix = Vec::new();
        if self.attaches_sheet(respondent) {
            let promise = promise::describe(self.review.current_secrecy());
            paragraphs.extend([promise, tr!("ask-sheet").to_owned()]);
            paragraphs.extend(has_last.then(|| tr!("ask-repeat-sheet").to_owned()));
        } else {
            appendix = self.add_questions(respondent, &last, &mut paragraphs);
        }
        paragraphs.push(closing);
        paragraphs.extend(appendix);
        // It ends the last question, so that text below it belongs to none.
        paragraphs.push(format!("{} {code}", tr!("ask-reference")));
        RequestText { subject: format!("{subject} [{code}]"), body: paragraphs.join("\n\n") + "\n" }
    }

    /// Adds a guest's questions to `paragraphs`. Returns those that follow the signature.
    fn add_questions(
        &self,
        respondent: &MissingRespondent<'_>,
        last: &BTreeMap<NodeId, AnswerValue>,
        paragraphs: &mut Vec<String>,
    ) -> Vec<String> {
        let promise = promise::describe(self.review.current_secrecy());
        let mut appendix = Vec::new();
        let remark = |it: &Node| self.remark_on_last_time(respondent.member.id, it, last);
        let (known, new): (Vec<&Node>, Vec<&Node>) = respondent
            .questions
            .iter()
            .partition(|it| last.get(&it.id).is_some_and(|it| it.option().is_some()));
        // An optional question is no reason for a long request.
        let is_short = !known.is_empty() && new.iter().all(|it| it.scale.is_none());
        let rules = [promise, tr!("ask-how").to_owned(), tr!("ask-else").to_owned()];
        let new = write_questions(self.framework, &new, last, &remark);
        let is_first = known.is_empty();
        let (repeated, levels) = repeat_questions(self.framework, &known, last, &remark);
        if is_short {
            appendix.extend([rules[0].clone(), rules[2].clone()]);
            paragraphs.push(tr!("ask-repeat").to_owned());
            paragraphs.extend(repeated.into_iter().chain(new));
        } else {
            paragraphs.extend(rules.into_iter().chain(new));
            paragraphs.extend((!is_first).then(|| tr!("ask-repeat").to_owned()));
            paragraphs.extend(repeated);
        }
        appendix.extend(levels);
        appendix
    }

    /// Returns the line with an agreed or checked level, if that isn't the person's `last` answer,
    /// or the request for a new answer, if their old one can't be kept.
    fn remark_on_last_time(
        &self,
        member: MemberId,
        question: &Node,
        last: &BTreeMap<NodeId, AnswerValue>,
    ) -> Option<String> {
        let Some(own) = last.get(&question.id) else {
            let old = self.workspace.last_answers(self.review, member, &[question]);
            let is_outdated = matches!(
                old.get(&question.id)?.status,
                LastAnswerStatus::Fixed | LastAnswerStatus::Changed
            );
            // A question without levels may be optional.
            return (is_outdated && question.scale.is_some())
                .then(|| tr!("ask-answer-again").to_owned());
        };
        let level =
            self.review.standing_level(&question.id).filter(|it| Some(*it) != own.option())?;
        question_text::standing_line(self.framework, question, level)
    }

    /// Returns a workbook with the guest's questions.
    pub fn sheet(&self, respondent: &MissingRespondent<'_>) -> io::Result<Vec<u8>> {
        let member = respondent.member;
        let last = last_answers(self.workspace, self.review, member.id);
        let last_time = respondent.questions.iter().filter_map(|question| {
            let answer = last.get(&question.id).map(|it| {
                tr!(
                    "ask-last-time",
                    answer = labels::describe_statement(self.framework, question, it)
                )
            });
            let remark = self.remark_on_last_time(member.id, question, &last);
            let lines: Vec<String> = answer.into_iter().chain(remark).collect();
            (!lines.is_empty()).then(|| (question.id.clone(), lines.join("\n")))
        });
        let expected_numbers = respondent.questions.iter().filter_map(|question| {
            Some((question.id.clone(), question_text::expected_number(question)?.to_owned()))
        });
        let code = self.requests.code(self.review.id, member.id).unwrap_or_default();
        let texts = QuestionnaireTexts {
            name: tr!("ask-sheet-name"),
            titles: vec![
                tr!("ask-sheet-title", name = &member.name, sender = self.sender()),
                labels::capitalize(&self.opening()),
                format!(
                    "{} {}",
                    self.time_and_date(respondent),
                    promise::describe(self.review.current_secrecy())
                ),
                tr!("ask-sheet-how").to_owned(),
                tr!("ask-sheet-code", code = code),
            ],
            headings: [
                tr!("ask-sheet-id"),
                tr!("ask-sheet-question"),
                tr!("ask-sheet-levels"),
                tr!("ask-sheet-level"),
                tr!("ask-sheet-comment"),
            ],
            other_choices: [tr!("ask-sheet-unknown"), tr!("ask-sheet-applies")],
            expected_numbers: expected_numbers.collect(),
            last_time: last_time.collect(),
            answers: last,
        };
        write_questionnaire(self.framework, &respondent.questions, &texts).map_err(io::Error::other)
    }

    pub(crate) fn sender(&self) -> &str {
        self.workspace.own_member().map_or("", |it| it.name.as_str())
    }

    /// Returns the reason for the request, in the facilitator's own words if there are any.
    pub(crate) fn opening(&self) -> String {
        self.requests
            .opening()
            .map_or_else(|| default_opening(self.workspace, self.review), str::to_owned)
    }

    /// Returns the sentences about the time needed and the due date.
    fn time_and_date(&self, respondent: &MissingRespondent<'_>) -> String {
        let time =
            tr!("ask-time", time = duration::describe(self.framework, &respondent.questions));
        [time].into_iter().chain(self.describe_due()).collect::<Vec<_>>().join(" ")
    }

    /// Returns the sentence about the due date, which may have passed.
    pub(crate) fn describe_due(&self) -> Option<String> {
        let due = self.due()?;
        let day = labels::format_day(due);
        Some(if due < self.today {
            tr!("ask-was-due", day = day)
        } else {
            tr!("ask-due", day = day)
        })
    }
}

/// Returns the text with which requests begin unless the facilitator has written their own.
pub fn default_opening(workspace: &Workspace, review: &Review) -> String {
    let title = workspace.assessments.get(&review.assessment).map_or("", |it| it.title.as_str());
    format!("{}\n\n{}", tr!("ask-intro", title = title, review = &review.title), tr!("ask-purpose"))
}

/// Writes questions below the titles of their dimensions, each with its levels, the last answer and
/// its answer line. `framework` is in the language of the mail.
pub(crate) fn write_questions(
    framework: &Framework,
    questions: &[&Node],
    last: &BTreeMap<NodeId, AnswerValue>,
    remark_on: &dyn Fn(&Node) -> Option<String>,
) -> Vec<String> {
    let names = question_text::question_names(framework);
    let mut paragraphs = Vec::new();
    let mut dimension = None;
    for question in questions {
        let question_dimension =
            framework.dimension_of(&question.id).map(|(_, dimension)| dimension);
        // The closing question is about everything, whichever dimension lists it.
        if question_dimension.map(|it| &it.id) != dimension
            && !framework.is_closing_question(&question.id)
        {
            paragraphs
                .extend(question_dimension.map(|it| framework.localized(&it.text).to_owned()));
            dimension = question_dimension.map(|it| &it.id);
        }
        let name = names.get(&question.id).copied().unwrap_or_default();
        let mut lines = question_text::question_lines(framework, question, name);
        let answer = last.get(&question.id);
        lines
            .extend(answer.and_then(|it| question_text::last_answer_line(framework, question, it)));
        lines.extend(remark_on(question));
        lines.push(question_text::answer_line(framework, question, name, answer));
        paragraphs.push(lines.join("\n"));
    }
    paragraphs
}

/// Writes the questions that have a level from last time: a short paragraph for each, with the
/// sentence of that level, and then another with all levels.
fn repeat_questions(
    framework: &Framework,
    questions: &[&Node],
    last: &BTreeMap<NodeId, AnswerValue>,
    remark_on: &dyn Fn(&Node) -> Option<String>,
) -> (Vec<String>, Vec<String>) {
    let names = question_text::question_names(framework);
    let write = |question: &&Node| {
        let name = names.get(&question.id).copied().unwrap_or_default();
        let answer = last.get(&question.id)?;
        // Without its number, a quoted sentence can't be taken for an answer.
        let sentence = match question.anchors.get(answer.option()?) {
            Some(anchor) => framework.localized(anchor).to_owned(),
            None => question_text::last_answer_line(framework, question, answer)?,
        };
        let prompt = question_text::answer_line(framework, question, name, Some(answer));
        let lines = [&sentence, &remark_on(question).unwrap_or_default(), &prompt];
        let short = labels::join_filled(&lines.map(String::as_str), "\n");
        Some((short, question_text::question_lines(framework, question, name).join("\n")))
    };
    questions.iter().filter_map(write).unzip()
}
