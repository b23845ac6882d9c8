//! Unclear lines that wait for a facilitator. They are stored with their senders'
//! [free text](muster_model::content::free_text), so they are synced, backed up and erased like
//! notes.

use muster_base::{ids::MemberId, names::printable_lines};
use muster_core::collect::participation::{MAX_LINE, waiting_lines};
use muster_model::{
    content::free_text::{LineTopic, UnclearLine},
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    answer::{AnswerRoute, AnswerValue},
    framework::OpenAnswerKind,
};
use muster_system::local_time;

use super::{ReceivedAnswer, ReceivedResponse, ResponseContext};

/// Returns the waiting lines about the questions of `review`, as the replies that they came in.
pub fn about_questions(workspace: &Workspace, review: &Review) -> Vec<ReceivedResponse> {
    let mut replies: Vec<ReceivedResponse> = Vec::new();
    for line in waiting_lines(workspace, review) {
        let LineTopic::Question(question, route) = &line.topic else { continue };
        let mut answer = ReceivedAnswer::unclear(question.clone(), &line.text);
        let node = workspace.framework_of(review).and_then(|it| it.node(question));
        if node.is_some_and(|it| it.answer == Some(OpenAnswerKind::Text)) {
            answer.entry.value = Some(AnswerValue::Text(line.text.clone()));
        } else {
            answer.entry.note = Some(line.text.clone());
        }
        let reply = empty_reply(line, *route);
        match replies
            .iter_mut()
            .find(|it| it.respondent == reply.respondent && it.is_same_reply(&reply))
        {
            Some(known) => known.answers.push(answer),
            None => replies.push(ReceivedResponse { answers: vec![answer], ..reply }),
        }
    }
    replies
}

fn empty_reply(line: &UnclearLine, route: AnswerRoute) -> ReceivedResponse {
    ReceivedResponse {
        source: String::new(),
        original: None,
        respondent: Some(line.member),
        doubt: None,
        sender: String::new(),
        address: String::new(),
        review: line.review,
        is_review_named: true,
        route,
        on: local_time::local_day(line.sent),
        at: line.sent,
        is_dated: true,
        is_foreign: false,
        answers: Vec::new(),
        context: ResponseContext::default(),
    }
}

impl ReceivedResponse {
    /// Returns `text` as a line of this reply, to be kept among the words of `member`.
    pub(crate) fn to_line(&self, member: MemberId, topic: LineTopic, text: &str) -> UnclearLine {
        UnclearLine {
            review: self.review,
            member,
            topic,
            sent: self.at,
            text: printable_lines(text, MAX_LINE),
        }
    }
}
