//! Importing answers: a sheet of one respondent, or the replies of many guests.

use std::collections::BTreeSet;

use muster_base::{
    ids::{MemberId, ReviewId},
    names::is_same_name,
};

use super::RecordAnswers;
use crate::{
    content::{
        edit::{Edit, GuestEdit},
        free_text::{FreeTextEdit, UnclearLine},
    },
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    snapshot::{Review, Workspace},
};

/// Records the replies of guests, and submits the answers of those who are done. All of it is
/// written, or nothing.
///
/// # Errors
///
/// - the refusals of [`Permission::ImportReplies`], if a guest is involved
/// - those of [`RecordAnswers`] for each reply, and of [`Permission::Answer`] for each submission
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ImportReplies {
    /// Changed answers of each reply, in the order of sending. A sheet may have the user's own.
    pub replies: Vec<RecordAnswers>,
    /// Guests whose answers are submitted afterwards, each with the review.
    pub submissions: BTreeSet<(MemberId, ReviewId)>,
    /// Lines that wait for a facilitator. An empty one ends the wait.
    pub unclear: Vec<UnclearLine>,
}

impl Intent for ImportReplies {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        if self.replies.iter().any(|it| it.guest().is_some()) || !self.submissions.is_empty() {
            context.workspace.may(Permission::ImportReplies)?;
        }
        let mut edits = Vec::new();
        for reply in &self.replies {
            edits.extend(reply.prepare(context)?.into_edits());
        }
        for &(guest, review) in &self.submissions {
            // `SubmitAnswers` would judge by the snapshot, which lacks the answers above.
            context.workspace.may(Permission::Answer(review, Some(guest)))?;
            edits.push(Edit::Guest(GuestEdit::Submit { guest, review }));
        }
        for line in &self.unclear {
            context.workspace.may(Permission::ImportReplies)?;
            if line.stored_in(context.workspace.review(line.review)?) != *line {
                edits.push(Edit::FreeText(FreeTextEdit::Unclear(line.clone())));
            }
        }
        Ok(Changeset::new(context, edits))
    }
}

/// Respondent and review that a sheet names. An exported sheet names both, and one made by hand
/// usually neither.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SheetOrigin {
    /// Name of the respondent.
    pub respondent: Option<String>,
    /// Title of the review.
    pub review: Option<String>,
}

/// Reason why a sheet isn't taken as the user's own until the user says whose it is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SheetDoubt<'a> {
    /// The sheet names no respondent, and the user records for guests. A guest's sheet without its
    /// code looks the same.
    Unnamed,
    /// The sheet names this guest, which proves nothing without their code.
    NamesGuest(&'a str),
    /// The sheet names this other person.
    NamesOther(&'a str),
}

impl SheetOrigin {
    /// Returns the doubt about a sheet without a guest's code; `None` if it can only be the user's
    /// own.
    pub fn doubt(&self, workspace: &Workspace) -> Option<SheetDoubt<'_>> {
        let mut guests = workspace.members.values().filter(|it| it.guest);
        let Some(name) = self.respondent.as_deref() else {
            return guests.any(|it| workspace.may_record_for(it.id)).then_some(SheetDoubt::Unnamed);
        };
        if workspace.own_member().is_some_and(|it| is_same_name(&it.name, name)) {
            None
        } else if guests.any(|it| is_same_name(&it.name, name)) {
            Some(SheetDoubt::NamesGuest(name))
        } else {
            Some(SheetDoubt::NamesOther(name))
        }
    }

    /// Returns a caution each if the sheet was made for another respondent than `guest` or the
    /// user, or for another review.
    pub fn cautions(
        &self,
        workspace: &Workspace,
        review: &Review,
        guest: Option<MemberId>,
    ) -> Vec<Caution> {
        let mut cautions = Vec::new();
        let member = guest.or(workspace.me).and_then(|it| workspace.members.get(&it));
        if let (Some(member), Some(named)) = (member, &self.respondent)
            && !is_same_name(named, &member.name)
        {
            let named = named.clone();
            let respondent = member.name.clone();
            cautions.push(Caution::SheetOfOtherRespondent { named, respondent });
        }
        if let Some(named) = &self.review
            && *named != review.title
        {
            let named = named.clone();
            let review = review.title.clone();
            cautions.push(Caution::SheetOfOtherReview { named, review });
        }
        cautions
    }
}

/// Records the answers of one sheet.
///
/// # Errors
///
/// The refusals of [`RecordAnswers`]. A sheet that names another respondent or review is only a
/// caution.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportSheet {
    /// The answers that are new or differ.
    pub changes: RecordAnswers,
    /// Respondent and review that the sheet names.
    pub origin: SheetOrigin,
}

impl Intent for ImportSheet {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let changes = &self.changes;
        let changeset = changes.prepare(context)?;
        let review = workspace.review(changes.review)?;
        let foreign = self.origin.cautions(workspace, review, changes.guest());
        Ok(changeset.with_cautions(foreign))
    }
}

impl UnclearLine {
    /// Returns the version that `review` has of this line, or else an empty one.
    #[must_use]
    pub fn stored_in(&self, review: &Review) -> Self {
        let mut lines = review.dossier.unclear_lines.iter();
        let stored = lines.find(|it| it.member == self.member && it.topic == self.topic);
        stored.cloned().unwrap_or_else(|| Self { text: String::new(), ..self.clone() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        control::op::Role,
        intent::tests::{TestWorkspace, member},
    };

    #[test]
    fn a_sheet_without_a_name_is_in_doubt_only_for_a_user_who_records_for_guests() {
        let workspace = |role, is_guest| {
            let mut it = TestWorkspace::new(role).with_member("Gus", Role::Respondent).0;
            it.members.get_mut(&member(1)).unwrap().guest = is_guest;
            it
        };
        let unnamed = SheetOrigin::default();
        assert_eq!(unnamed.doubt(&workspace(Role::Facilitator, true)), Some(SheetDoubt::Unnamed));
        assert_eq!(unnamed.doubt(&workspace(Role::Facilitator, false)), None);
        assert_eq!(unnamed.doubt(&workspace(Role::Respondent, true)), None);

        let workspace = workspace(Role::Owner, true);
        let named = |name: &str| SheetOrigin { respondent: Some(name.to_owned()), review: None };
        assert_eq!(named("mara").doubt(&workspace), None);
        assert_eq!(named("Gus").doubt(&workspace), Some(SheetDoubt::NamesGuest("Gus")));
        assert_eq!(named("Zoe").doubt(&workspace), Some(SheetDoubt::NamesOther("Zoe")));
    }
}
