//! Unsaved input of all pages, as it is stored on this device between sessions.

use muster_base::{
    encoding::to_json,
    ids::{NodeId, ReviewId, WorkspaceId},
};
use muster_model::snapshot::Workspace;
use serde::{Deserialize, Serialize};

use crate::{answer, discuss, setup::new_review, shell::page_states::ShellState};

/// Unsaved input of one workspace.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct UnsavedText {
    /// Answers on Answer.
    answers: Vec<(answer::data::AnswerPlace, answer::data::AnswerFields)>,
    /// Agreed answers on Discuss.
    agreements: Vec<(ReviewId, NodeId, discuss::data::AgreementForm)>,
    /// Checks on Discuss.
    checks: Vec<(ReviewId, discuss::check_form::CheckForm)>,
    /// Comments on questions on Discuss.
    comments: Vec<(ReviewId, NodeId, String)>,
    /// The summary on Result.
    judgements: Vec<(ReviewId, crate::result::editor::Editor)>,
    /// The form on New review.
    review: Option<new_review::data::NewReviewForm>,
}

impl UnsavedText {
    /// Reads the output of [`Self::bytes`]. Input stored by another version in an unknown format is
    /// dropped.
    pub fn read(bytes: &[u8]) -> Self {
        serde_json::from_slice(bytes).unwrap_or_default()
    }

    /// Returns the input as it is stored; empty if nothing is unsaved.
    pub fn bytes(&self) -> Vec<u8> {
        if *self == Self::default() {
            return Vec::new();
        }
        to_json(self).into_bytes()
    }
}

impl ShellState {
    /// Returns the unsaved input for `workspace`, without input for removed reviews.
    pub fn unsaved(&self, workspace: &Workspace) -> UnsavedText {
        let (agreements, comments) = self.discuss.page.unsaved(workspace.id);
        let mut unsaved = UnsavedText {
            answers: self.answer.unsaved(workspace.id),
            agreements,
            comments,
            checks: self.discuss.page.checks.unsaved(workspace),
            judgements: self.result.page.editors.unsaved(workspace),

            review: self.setup.new_review.unsaved(workspace.id),
        };
        let exists = |review: &ReviewId| workspace.reviews.contains_key(review);
        unsaved.answers.retain(|(place, _)| {
            exists(&place.review) && !place.guest.is_some_and(|it| workspace.is_erased(it))
        });
        unsaved.agreements.retain(|(review, _, _)| exists(review));
        unsaved.comments.retain(|(review, _, _)| exists(review));
        unsaved
    }

    /// Restores unsaved input for `workspace`. Fields in which the user has typed since stay as
    /// they are.
    pub fn restore(&mut self, workspace: WorkspaceId, unsaved: UnsavedText) {
        self.answer.restore(unsaved.answers);
        self.result.page.editors.restore(unsaved.judgements);
        self.discuss.page.checks.restore(unsaved.checks);
        self.discuss.page.restore(workspace, unsaved.agreements, unsaved.comments);
        if let Some(form) = unsaved.review {
            self.setup.new_review.restore(workspace, form);
        }
    }
}
