//! The use case that records replies with answers.

use muster_base::{ids::EnvelopeId, time::Date};
use muster_core::{
    text::i18n::tr,
    use_case::{CaseContext, CaseError, EditCase, FollowUp, Outcome, Preview},
};
use muster_model::snapshot::{GuestHistory, Workspace};

use super::{ReceivedResponse, preview::IntakePreview};

/// Records the clear lines of replies, and keeps the unclear ones [waiting](super::waiting).
#[derive(Debug, Clone)]
pub struct RecordReplies {
    pub answers: IntakePreview,
}

impl RecordReplies {
    /// Compares `responses` with the answers of `workspace`.
    pub fn new(
        workspace: &Workspace,
        history: &GuestHistory,
        responses: &[ReceivedResponse],
        today: Date,
    ) -> Self {
        Self { answers: IntakePreview::with_history(workspace, history, responses.to_vec(), today) }
    }

    /// Returns the replies of which nothing is recorded or kept, mostly because their sender is in doubt.
    pub fn left_over(&self) -> Vec<ReceivedResponse> {
        let answers = self
            .answers
            .responses
            .iter()
            .filter(|it| it.obstacle.is_some() && it.response.has_answers());
        answers.map(|it| &it.response).cloned().collect()
    }

    /// Returns the replies without any answer that may mean “no changes”. Only the user can tell, so they stay in the
    /// preview when other replies are recorded.
    pub fn undecided(&self) -> Vec<ReceivedResponse> {
        if self.answers.count_changes() == 0 {
            return Vec::new();
        }
        let silent =
            self.answers.responses.iter().filter(|it| it.rest > 0 && !it.reports_changes());
        silent.map(|it| it.response.clone()).collect()
    }

    /// Returns the replies that one button completes with last time's answers: those that report changes, and the one at
    /// the position `shown`. Any other may be a refusal that the user hasn't read.
    pub fn to_complete(&self, shown: usize) -> impl Iterator<Item = &ReceivedResponse> {
        let all = self.answers.responses.iter().enumerate();
        all.filter(move |(index, it)| it.rest > 0 && (it.reports_changes() || *index == shown))
            .map(|(_, it)| &it.response)
    }

    /// Returns the position of the first reply that [`Self::to_complete`] leaves out.
    pub fn next_to_read(&self, shown: usize) -> Option<usize> {
        let mut all = self.answers.responses.iter().enumerate();
        all.position(|(index, it)| it.rest > 0 && !it.reports_changes() && index != shown)
    }
}

impl EditCase for RecordReplies {
    type Facts = ();

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let changeset = context.prepare(&self.answers.intent())?;
        Ok(Preview { changeset, doubts: Vec::new() })
    }

    fn conclude(&self, _workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<()> {
        let headline = tr!("reply-were-recorded", n = self.answers.count_changes());
        Outcome {
            follow_up: (!saved.is_empty()).then_some(FollowUp::Undo),
            ..Outcome::new((), headline)
        }
    }
}
