//! The history of agreed answers.

use muster_base::ids::{EditId, NodeId, ReviewId};

use super::WorkspaceViews;
use crate::{
    content::agreement::Agreement,
    control::fold::FoldedReview,
    document::{Dossier, PastValue},
    snapshot::decisions::{AgreementStatus, PastAgreement},
};

impl WorkspaceViews {
    /// Returns everything that the group agreed on for `question` in `review`.
    pub(super) fn question_agreements(
        &self,
        review: ReviewId,
        question: &NodeId,
    ) -> Vec<PastAgreement> {
        let folded = self.control().reviews.get(&review).filter(|it| it.removed.is_none());
        let Some(folded) = folded else { return Vec::new() };
        let Some(dossier) = self.documents.dossier(folded.assessment) else { return Vec::new() };
        let all = dossier.agreement_history(review, question, None);
        let counted = counted_history(dossier, folded, question).unwrap_or_else(|| all.clone());
        let with_text = |mut agreed: Option<Agreement>, at| {
            if let Some(agreed) = &mut agreed {
                self.free_text.shown.join_dissent(review, question, agreed, at);
            }
            agreed
        };
        let agreement = |past: PastValue<Option<Agreement>>| PastAgreement {
            review,
            question: question.clone(),
            status: agreement_status(&counted, past.written.edit),
            agreed: with_text(past.written.value, past.written.at),
            replaced: past.replaced.into_iter().map(|it| with_text(it.value, it.at)).collect(),
            by: self.control().member_id_of(&past.written.device),
            at: past.written.at,
        };
        all.into_iter().map(agreement).collect()
    }
}

/// Returns the history of the agreed answer to `question` up to the closing. `None` if the review
/// isn't closed, or edits that the closing names haven't arrived.
fn counted_history(
    dossier: Dossier<'_>,
    folded: &FoldedReview,
    question: &NodeId,
) -> Option<Vec<PastValue<Option<Agreement>>>> {
    let heads = &folded.finish()?.state.dossier;
    dossier.0.has_edits(heads).then(|| dossier.agreement_history(folded.id, question, Some(heads)))
}

/// Returns the status of the agreed answer that `edit` wrote. `counted` is the history up to the
/// closing, or all of it if there is none.
fn agreement_status(counted: &[PastValue<Option<Agreement>>], edit: EditId) -> AgreementStatus {
    if !counted.iter().any(|it| it.written.edit == edit) {
        AgreementStatus::Late
    } else if counted.iter().flat_map(|it| &it.replaced).any(|it| it.edit == edit) {
        AgreementStatus::Replaced
    } else {
        AgreementStatus::Current
    }
}
