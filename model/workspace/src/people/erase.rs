//! Erasing people's free text. Levels and signatures aren't affected.

use muster_base::ids::{MemberId, ReviewId};

use super::RemoveMember;
use crate::{
    content::{edit::Edit, free_text::FreeTextEdit},
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
};

/// Removes a member, unless that has happened, and erases their free text and address.
///
/// # Errors
///
/// The refusals of [`Permission::Erase`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EraseMember(pub MemberId);

impl Intent for EraseMember {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::Erase(self.0))?;
        let member = context.workspace.known_member(self.0)?;
        if member.is_erased {
            return Ok(Changeset::default());
        }
        let mut cautions = vec![Caution::Erases(self.0)];
        if member.removed.is_none() {
            cautions
                .extend_from_slice(RemoveMember::KeepAnswers(self.0).prepare(context)?.cautions());
            cautions.retain(|it| !matches!(it, Caution::AnswersStay { .. } | Caution::Clock(_)));
        }
        Ok(Changeset::new(context, vec![Edit::FreeText(FreeTextEdit::Erase(self.0))])
            .with_cautions(cautions))
    }
}

/// Erases everyone's free text and addresses in a review that is closed or removed.
///
/// # Errors
///
/// The refusals of [`Permission::EraseNotes`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EraseNotes(pub ReviewId);

impl Intent for EraseNotes {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::EraseNotes(self.0))?;
        let edit = Edit::FreeText(FreeTextEdit::EraseNotes(self.0));
        let title = match context.workspace.removed_reviews.get(&self.0) {
            Some(removed) => removed.title.clone(),
            None => context.workspace.review(self.0)?.title.clone(),
        };
        Ok(Changeset::new(context, vec![edit]).with_cautions([Caution::ErasesNotes(title)]))
    }
}
