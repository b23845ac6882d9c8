//! The use case that records replies with answers.

use std::collections::BTreeSet;

use muster_base::{ids::EnvelopeId, time::Date};
use muster_core::{
    text::{i18n::tr, labels},
    use_case::{CaseContext, CaseError, EditCase, FollowUp, Outcome, Preview},
};
use muster_model::snapshot::{GuestHistory, Workspace};

use super::{
    ReceivedResponse,
    preview::{IntakePreview, PreviewedResponse},
};

/// Records the clear lines of replies, and keeps the unclear ones [waiting](super::waiting).
#[derive(Debug, Clone)]
pub struct RecordReplies {
    pub answers: IntakePreview,
    /// Whether each original is attached to the first answer that it changes.
    pub attaches_originals: bool,
}

impl RecordReplies {
    /// Compares `responses` with the answers of `workspace`.
    pub fn new(
        workspace: &Workspace,
        history: &GuestHistory,
        responses: &[ReceivedResponse],
        today: Date,
    ) -> Self {
        let answers = IntakePreview::with_history(workspace, history, responses.to_vec(), today);
        Self { answers, attaches_originals: false }
    }

    /// Returns the replies of which nothing is recorded or kept, mostly because their sender is in
    /// doubt.
    pub fn left_over(&self) -> Vec<ReceivedResponse> {
        let answers = self
            .answers
            .responses
            .iter()
            .filter(|it| it.obstacle.is_some() && it.response.has_answers());
        answers.map(|it| &it.response).cloned().collect()
    }

    /// Returns whether `response` is one of these replies.
    pub fn contains(&self, response: &ReceivedResponse) -> bool {
        let mut all = self.answers.responses.iter().map(|it| &it.response);
        all.any(|it| it.respondent == response.respondent && it.is_same_reply(response))
    }

    /// Returns the number of last time's answers that the sender of `response` has left open. Only
    /// the user can tell whether their words mean that these still hold.
    pub fn count_rest(&self, response: &ReceivedResponse) -> usize {
        let all = self.answers.responses.iter();
        all.filter(|it| it.response.lane() == response.lane()).map(|it| it.rest).sum()
    }

    /// Returns the replies of the people who have left none of last time's answers open.
    #[must_use]
    pub fn without_undecided(&self) -> Self {
        let undecided = self.answers.responses.iter().filter(|it| it.rest > 0);
        let undecided: BTreeSet<_> = undecided.map(|it| it.response.lane()).collect();
        self.select(|it| !undecided.contains(&it.lane()))
    }

    /// Returns these replies without those that have words but no answer, except the one that is
    /// `in_view`. Recording would take them off the page unread.
    #[must_use]
    pub fn without_unread_words(&self, in_view: &ReceivedResponse) -> Self {
        self.select(|it| {
            let is_noted = it.context.notices.iter().any(|notice| notice.is_ticked);
            it.has_answers() || it.context.remarks.is_empty() || is_noted || it == in_view
        })
    }

    /// Returns all replies of the sender of `response`.
    #[must_use]
    pub fn of_sender(&self, response: &ReceivedResponse) -> Self {
        self.select(|it| it.lane() == response.lane())
    }

    /// Returns these replies, completed with the answers from last time that they leave open.
    #[must_use]
    pub fn with_rest(&self, workspace: &Workspace, history: &GuestHistory, today: Date) -> Self {
        let complete = |previewed: &PreviewedResponse| {
            let mut response = previewed.response.clone();
            if previewed.rest > 0 {
                response.keep_rest();
            }
            response
        };
        let responses = self.answers.responses.iter().map(complete).collect();
        Self { answers: IntakePreview::with_history(workspace, history, responses, today), ..*self }
    }

    /// Returns the replies of some people. Those of different people don't affect each other, so
    /// the comparison holds.
    fn select(&self, is_selected: impl Fn(&ReceivedResponse) -> bool) -> Self {
        let selected = self.answers.responses.iter().filter(|it| is_selected(&it.response));
        Self { answers: IntakePreview { responses: selected.cloned().collect() }, ..*self }
    }
}

impl EditCase for RecordReplies {
    type Facts = ();

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let originals = self.attaches_originals.then(|| self.answers.originals());
        Ok(context.prepare(&(self.answers.intent(), originals))?.into())
    }

    fn conclude(&self, workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<()> {
        let mut headline = tr!("reply-were-recorded", n = self.answers.count_changes());
        // The message may stand beside the next person's reply.
        let senders: BTreeSet<_> =
            self.answers.responses.iter().map(|it| it.response.respondent).collect();
        if let (1, Some(Some(sender))) = (senders.len(), senders.first()) {
            headline = format!("{}: {headline}", labels::member_name(workspace, *sender));
        }
        Outcome {
            follow_up: (!saved.is_empty()).then_some(FollowUp::Undo),
            ..Outcome::new((), headline)
        }
    }
}
