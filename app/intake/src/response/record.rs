//! The use case that records replies of both kinds at once: answers, and the status of actions.

use muster_base::{ids::EnvelopeId, time::Date};
use muster_core::{
    text::i18n::tr,
    use_case::{CaseContext, CaseError, EditCase, FollowUp, Outcome, Preview},
};
use muster_model::snapshot::{GuestHistory, Workspace};

use super::{ReceivedResponse, preview::IntakePreview};
use crate::status::preview::StatusPreview;

/// Records the clear lines of replies, and keeps the unclear ones [waiting](super::waiting).
#[derive(Debug, Clone)]
pub struct RecordReplies {
    pub answers: IntakePreview,
    pub status: StatusPreview,
}

impl RecordReplies {
    /// Compares `responses` with the answers and the plan of `workspace`.
    pub fn new(
        workspace: &Workspace,
        history: &GuestHistory,
        responses: &[ReceivedResponse],
        today: Date,
    ) -> Self {
        let answers = responses.iter().filter(|it| !it.is_status()).cloned().collect();
        Self {
            answers: IntakePreview::with_history(workspace, history, answers, today),
            status: StatusPreview::new(workspace, responses),
        }
    }

    /// Returns the number of lines that are recorded.
    pub fn count_taken(&self) -> usize {
        self.answers.count_changes() + self.status.count_taken()
    }

    /// Returns the number of lines that will wait.
    pub fn count_waiting(&self) -> usize {
        self.answers.count_waiting() + self.status.count_waiting()
    }

    /// Returns the replies of which nothing is recorded or kept, mostly because their sender is in doubt.
    pub fn left_over(&self) -> Vec<ReceivedResponse> {
        let answers = self
            .answers
            .responses
            .iter()
            .filter(|it| it.obstacle.is_some() && it.response.has_answers());
        let status =
            self.status.replies.iter().filter(|it| it.doubt.is_some() && it.count_open() > 0);
        answers.map(|it| &it.response).chain(status.map(|it| &it.response)).cloned().collect()
    }
}

impl EditCase for RecordReplies {
    type Facts = ();

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let mut import = self.answers.intent();
        import.unclear.extend(self.status.unclear_lines(context.seen()?));
        let changeset = self.status.prepare(context)?.then(context.prepare(&import)?);
        Ok(Preview { changeset, doubts: Vec::new() })
    }

    fn conclude(&self, _workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<()> {
        let headline = tr!("reply-were-recorded", n = self.count_taken());
        Outcome {
            follow_up: (!saved.is_empty()).then_some(FollowUp::Undo),
            ..Outcome::new((), headline)
        }
    }
}
