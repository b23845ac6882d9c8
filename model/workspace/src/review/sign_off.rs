//! Asking members to sign a review off, and signing it.

use muster_base::ids::{MemberId, ReviewId};

use crate::{
    content::edit::Edit,
    control::{MAX_NOTE, fold::RejectReason},
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    snapshot::{Review, Workspace, signing::Signature},
};

/// Changes which members are asked to sign a review off.
///
/// # Errors
///
/// - the refusals of [`Permission::AskToSign`]
/// - [`Refusal::GuestRole`] if a guest is asked, and [`RejectReason::MemberRemoved`] if a former
///   member is
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AskToSign {
    /// A review in any state.
    pub review: ReviewId,
    /// Members who are asked. They can sign whatever their role is.
    pub add: Vec<MemberId>,
    /// Members who are no longer asked. Their signatures stay.
    pub remove: Vec<MemberId>,
}

impl Intent for AskToSign {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { review, add, remove } = self.clone();
        context.workspace.may(Permission::AskToSign(review))?;
        for id in &add {
            let member = context.workspace.members.get(id).ok_or(RejectReason::NoSuchMember)?;
            if member.removed.is_some() {
                return Err(RejectReason::MemberRemoved.into());
            }
            if member.guest {
                return Err(Refusal::GuestRole);
            }
        }
        Ok(Changeset::new(context, vec![Edit::AskToSign { review, add, remove }]))
    }
}

/// Adds a signature to a finished review. The edit is refused if the result has changed when it is
/// written.
///
/// # Errors
///
/// - the refusals of [`Permission::SignOff`], such as [`Refusal::NotFinished`] or
///   [`Refusal::SealedToSign`]
/// - [`Refusal::TooLong`] for the note
/// - [`Refusal::SignedAlready`] if the user has signed this result with the same note
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignOff {
    /// A finished review whose answers can all be read here.
    pub review: ReviewId,
    /// Note with the signature; may be empty.
    pub note: String,
}

impl SignOff {
    /// Returns a signature with the note of the user's last one, which it replaces.
    pub fn suggested(workspace: &Workspace, review: &Review) -> Self {
        let note = own_signature(workspace, review).map(|it| it.note.clone());
        Self { review: review.id, note: note.unwrap_or_default() }
    }
}

impl Intent for SignOff {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::SignOff(self.review))?;
        let review = workspace.review(self.review)?;
        let note = self.note.trim();
        LimitedText::SignOffNote.check_length(note, MAX_NOTE)?;
        let is_same = |it: &Signature| it.fingerprint == review.fingerprint && it.note == note;
        if own_signature(workspace, review).is_some_and(|it| it.is_valid() && is_same(it)) {
            return Err(Refusal::SignedAlready);
        }
        let fingerprint = review.fingerprint.clone();
        let note = note.to_owned();
        let edit = Edit::SignOff { review: review.id, fingerprint, note };
        let differing = review.differing_result().map(|_| Caution::OtherResult(review.id));
        Ok(Changeset::new(context, vec![edit]).with_cautions(differing))
    }
}

fn own_signature<'a>(workspace: &'a Workspace, review: &Review) -> Option<&'a Signature> {
    workspace.sign_off(review.id)?.signature_of(workspace.me?)
}
