//! Writing, withdrawing and erasing people's words. Levels and signatures aren't affected.

use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_scoring::answer::{Answer, AnswerValue};

use super::{Caution, EditPlan, Intent, IntentContext, RemoveMember, check_answer};
use crate::{edit::Edit, refusal::Refusal, rights::Permission, words::WordsEdit};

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
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let (Self { review, guest, question, text }, workspace) = (self.clone(), context.workspace);
        workspace.may(Permission::Answer(review, guest))?;
        let framework =
            workspace.framework_of(workspace.review(review)?).ok_or(Refusal::PackNotHere)?;
        // The note follows the rules for that of an answer.
        let answer = Answer { note: text.trim().to_owned(), ..Answer::new(AnswerValue::DontKnow) };
        check_answer(framework, &question, &answer, context.today)?;
        let edit = WordsEdit::Note {
            review,
            member: workspace.respondent(guest)?,
            question,
            text: answer.note,
        };
        Ok(EditPlan::new(context, vec![Edit::Words(edit)]))
    }
}

/// Erases every version of the note, text and evidence of one answer, on all devices.
///
/// # Errors
///
/// The refusals of [`Permission::WithdrawWords`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WithdrawWords {
    /// The review, which may be closed and signed.
    pub review: ReviewId,
    /// The guest who answered; `None` for the user.
    pub guest: Option<MemberId>,
    pub question: NodeId,
}

impl Intent for WithdrawWords {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let (Self { review, guest, question }, workspace) = (self.clone(), context.workspace);
        workspace.may(Permission::WithdrawWords(review, guest))?;
        let edit = WordsEdit::Withdraw { review, member: workspace.respondent(guest)?, question };
        Ok(EditPlan::new(context, vec![Edit::Words(edit)]).with_cautions([Caution::WithdrawsWords]))
    }
}

/// Removes a member, unless that has happened, and erases their words and address.
///
/// # Errors
///
/// The refusals of [`Permission::Erase`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EraseMember(pub MemberId);

impl Intent for EraseMember {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        context.workspace.may(Permission::Erase(self.0))?;
        let member = context.workspace.known_member(self.0)?;
        if member.is_erased {
            return Ok(EditPlan::default());
        }
        let mut cautions = vec![Caution::Erases(self.0)];
        if member.removed.is_none() {
            cautions.extend(RemoveMember::KeepAnswers(self.0).plan(context)?.cautions);
            cautions.retain(|it| !matches!(it, Caution::AnswersStay { .. } | Caution::Clock(_)));
        }
        Ok(EditPlan::new(context, vec![Edit::Words(WordsEdit::Erase(self.0))])
            .with_cautions(cautions))
    }
}

/// Erases everyone's words and addresses in a review that is closed or removed.
///
/// # Errors
///
/// The refusals of [`Permission::EraseNotes`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EraseNotes(pub ReviewId);

impl Intent for EraseNotes {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        context.workspace.may(Permission::EraseNotes(self.0))?;
        let edit = Edit::Words(WordsEdit::EraseNotes(self.0));
        let title = match context.workspace.removed_reviews.get(&self.0) {
            Some(removed) => removed.title.clone(),
            None => context.workspace.review(self.0)?.title.clone(),
        };
        Ok(EditPlan::new(context, vec![edit]).with_cautions([Caution::ErasesNotes(title)]))
    }
}
