//! The answers to one question: a respondent's own, and everyone's over time.

use muster_base::{
    ids::{MemberId, NodeId},
    time::Timestamp,
};
use muster_model::{
    editions::QuestionChange,
    snapshot::{Phase, QuestionHistory, Review, Workspace, decisions::AgreementStatus},
};
use muster_scoring::{
    answer::{Answer, AnswerVersion},
    framework::{Framework, Node},
};
use serde::Serialize;

use super::late::offer_late_answers;
use crate::{
    collect::late,
    people::marked_devices,
    text::{i18n::tr, labels},
};

/// One respondent's answer to a question.
#[derive(Debug, Serialize)]
pub struct AnswerView<'a> {
    pub question: &'a NodeId,
    /// The answer; several if two devices wrote it concurrently.
    pub values: Vec<WrittenAnswer<'a>>,
    /// A note without an answer.
    pub note: Option<&'a String>,
    /// Whether the respondent has to choose one of the values.
    pub conflict: bool,
    pub last_time: Option<LastAnswer>,
}

/// The answer of the previous review, or the user's own that didn't arrive in time for it.
#[derive(Debug, Serialize)]
pub struct LastAnswer {
    pub answer: Answer,
    /// Change of the question since then.
    pub question: QuestionChange,
}

/// An answer that was given or taken back.
#[derive(Debug, Serialize)]
pub struct WrittenAnswer<'a> {
    pub at: Timestamp,
    pub name: String,
    /// The name, with the way in which the answer was recorded.
    pub author: String,
    /// `None` if it was taken back, or is the group's.
    pub answer: Option<&'a Answer>,
    pub text: String,
}

/// A person's or the group's answer in the history of a question.
#[derive(Debug, Serialize)]
pub struct HistoryEntry<'a> {
    #[serde(flatten)]
    pub written: WrittenAnswer<'a>,
    pub is_agreed: bool,
    pub counts: bool,
    pub is_late: bool,
    /// Marks it if it is late.
    #[serde(skip)]
    pub late_mark: &'static str,
}

/// A question in a review.
#[derive(Debug, Clone, Copy)]
pub struct AskedQuestion<'a> {
    pub workspace: &'a Workspace,
    pub framework: &'a Framework,
    pub review: &'a Review,
    pub question: &'a Node,
}

impl<'a> AskedQuestion<'a> {
    /// Returns the answer of `member`.
    pub fn answer_of(self, member: MemberId) -> AnswerView<'a> {
        let question = &self.question.id;
        let lane = self.review.lanes.get(&member);
        let mut values = Vec::new();
        if let Some(state) = lane.and_then(|it| it.answers.get(question)) {
            values.push(self.written(member, &state.now));
            if state.is_conflict() {
                values.extend(state.conflicting_values.iter().map(|it| self.written(member, it)));
            }
        }
        let previous = self.workspace.answer_to_repeat(self.review, member, self.question);
        let missed = offer_late_answers(self.workspace, self.review)
            .filter(|_| self.workspace.me == Some(member));
        let missed =
            missed.and_then(|(_, it)| it.answers.into_iter().find(|(id, _)| id == question)?.1);
        AnswerView {
            question,
            conflict: values.len() > 1 && self.review.phase() == Phase::Collecting,
            values,
            note: lane.and_then(|it| it.notes.get(question)),
            last_time: match missed {
                Some(answer) => Some(LastAnswer { answer, question: QuestionChange::Same }),
                None => previous.map(|it| LastAnswer { answer: it.answer, question: it.change }),
            },
        }
    }

    /// Describes each person's answers over time, and then the group's.
    pub fn history(self, history: &'a QuestionHistory) -> Vec<HistoryEntry<'a>> {
        let mut entries = Vec::new();
        for (member, answers) in &history.lanes {
            entries.extend(answers.iter().map(|it| HistoryEntry {
                written: self.written(*member, &it.value),
                is_agreed: false,
                counts: it.counts,
                is_late: it.is_late,
                late_mark: late::mark(self.workspace, self.review, *member),
            }));
        }
        for past in &history.agreed {
            let name = labels::author_name(self.workspace, past.by);
            let text = labels::describe_agreement(
                self.workspace,
                self.framework,
                Some(self.question),
                past.agreed.as_ref(),
            );
            entries.push(HistoryEntry {
                written: WrittenAnswer {
                    at: past.at,
                    author: name.clone(),
                    name,
                    answer: None,
                    text,
                },
                is_agreed: true,
                counts: past.status == AgreementStatus::Current,
                is_late: past.status == AgreementStatus::Late,
                late_mark: tr!("explain-late-mark-lost"),
            });
        }
        entries
    }

    /// Describes an answer with its note and basis.
    pub fn describe(self, answer: &Answer) -> String {
        labels::describe_full_answer(self.framework, Some(self.question), answer)
    }

    fn written(self, member: MemberId, version: &'a AnswerVersion) -> WrittenAnswer<'a> {
        let Self { workspace, review, .. } = self;
        let answer = version.answer.as_deref();
        let mut author = labels::respondent_name(workspace, review, member, answer);
        if let Some(mark) = workspace.mark_of(version).filter(|it| !workspace.is_new_computer(it)) {
            let origin =
                marked_devices::describe_origin(mark, &|it| labels::member_name(workspace, it));
            author = format!("{author} ({origin})");
        }
        WrittenAnswer {
            at: version.at,
            name: labels::lane_name(workspace, review, member),
            author,
            answer,
            text: answer
                .map_or_else(|| tr!("labels-taken-back").to_owned(), |it| self.describe(it)),
        }
    }
}
