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

    /// Returns the replies that the user's one button records. A person's replies wait together
    /// while any has unread words, or leaves last time's answers open without a decision.
    #[must_use]
    pub fn ready(&self) -> Self {
        let waits = |it: &PreviewedResponse| {
            it.response.is_unread() || (it.rest > 0 && !it.response.context.awaits_more)
        };
        let all = &self.answers.responses;
        let held: BTreeSet<_> =
            all.iter().filter(|it| waits(it)).filter_map(|it| it.response.lane()).collect();
        // The replies of different people don't affect each other, so the comparison holds.
        let ready = all
            .iter()
            .filter(|it| !waits(it) && it.response.lane().is_none_or(|it| !held.contains(&it)));
        Self { answers: IntakePreview { responses: ready.cloned().collect() }, ..*self }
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
