//! Writing and withdrawing the free text of an answer. Levels and signatures aren't affected.

use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_scoring::answer::{Answer, AnswerValue};

use crate::{
    content::{edit::Edit, free_text::FreeTextEdit},
    intent::{Caution, Changeset, Intent, IntentContext, check_answer},
    rights::{Permission, refusal::Refusal},
};

/// Writes the note on a question, which needs no answer. A guest's note is an interview note.
///
/// # Errors
///
/// - the refusals of [`Permission::Answer`]
/// - [`Refusal::Answer`] for an unknown question, or a text that is too long
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WriteNote {
    /// A review that isn't closed.
    pub review: ReviewId,
    /// The guest who is interviewed; `None` for the user's own note.
    pub guest: Option<MemberId>,
    pub question: NodeId,
    /// A blank text removes the note.
    pub text: String,
}

impl Intent for WriteNote {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { review, guest, question, text } = self.clone();
        let workspace = context.workspace;
        workspace.may(Permission::Answer(review, guest))?;
        let framework =
            workspace.framework_of(workspace.review(review)?).ok_or(Refusal::PackNotHere)?;
        // The note follows the rules for that of an answer.
        let answer = Answer { note: text.trim().to_owned(), ..Answer::new(AnswerValue::DontKnow) };
        check_answer(framework, &question, &answer, context.today)?;
        let edit = FreeTextEdit::Note {
            review,
            member: workspace.respondent(guest)?,
            question,
            text: answer.note,
        };
        Ok(Changeset::new(context, vec![Edit::FreeText(edit)]))
    }
}

/// Erases every version of the note, text and evidence of one answer, on all devices.
///
/// # Errors
///
/// The refusals of [`Permission::WithdrawFreeText`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WithdrawFreeText {
    /// The review, which may be closed and signed.
    pub review: ReviewId,
    /// The guest who answered; `None` for the user.
    pub guest: Option<MemberId>,
    pub question: NodeId,
}

impl Intent for WithdrawFreeText {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { review, guest, question } = self.clone();
        let workspace = context.workspace;
        workspace.may(Permission::WithdrawFreeText(review, guest))?;
        let edit =
            FreeTextEdit::Withdraw { review, member: workspace.respondent(guest)?, question };
        Ok(Changeset::new(context, vec![Edit::FreeText(edit)])
            .with_cautions([Caution::WithdrawsFreeText]))
    }
}
