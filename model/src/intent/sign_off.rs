//! Asking members to sign a review off, and signing it.

use super::{Caution, EditPlan, Intent, IntentContext, end_review::about};
use crate::{
    basis::EvidenceCounts,
    control::fold::RejectReason,
    edit::Edit,
    ids::{MemberId, ReviewId},
    judgement::{JudgementKey, JudgementValue, result_mark},
    refusal::{LimitedText, Refusal},
    rights::Permission,
    signing::{MAX_NOTE, Signature},
    workspace::{Review, Workspace},
    xray,
};

/// Changes which members are asked to sign a review off.
///
/// # Errors
///
/// - the refusals of [`Permission::AskToSign`]
/// - [`Refusal::GuestRole`] if a guest is asked, and [`RejectReason::MemberRemoved`] if a former member is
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
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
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
        Ok(EditPlan::new(context, vec![Edit::AskToSign { review, add, remove }]))
    }
}

/// Signs the result that the snapshot shows. The edit is refused if the result has changed when it is written.
///
/// # Errors
///
/// - the refusals of [`Permission::SignOff`], such as [`Refusal::NotRevealed`] or [`Refusal::SealedToSign`]
/// - [`Refusal::TooLong`] for the note
/// - [`Refusal::SignedAlready`] if the user has signed this result with the same note
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignOff {
    /// A review that isn't secret, and whose answers can all be read here.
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
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::SignOff(self.review))?;
        let (review, note) = (workspace.review(self.review)?, self.note.trim());
        LimitedText::SignOffNote.check_length(note, MAX_NOTE)?;
        let is_same = |it: &Signature| it.fingerprint == review.fingerprint && it.note == note;
        if own_signature(workspace, review).is_some_and(|it| it.is_valid() && is_same(it)) {
            return Err(Refusal::SignedAlready);
        }
        let framework = workspace.framework_of(review).ok_or(Refusal::PackNotHere)?;
        let findings = xray::run_checks(workspace, framework, review, context.today);
        let findings = about(findings, |it| Caution::FindingsAtSigning(review.id, it));
        let invited = about(workspace.invited_people(review), Caution::StillInvited);
        let doubt = outdated_summary(review).into_iter().chain(doubt_about_result(review));
        let (fingerprint, note) = (review.fingerprint.clone(), note.to_owned());
        let edit = Edit::SignOff { review: review.id, fingerprint, note };
        Ok(EditPlan::new(context, vec![edit])
            .with_cautions(invited)
            .with_cautions(doubt)
            .with_cautions(findings))
    }
}

/// Returns a caution if the result of `review` isn't firm.
pub(super) fn doubt_about_result(review: &Review) -> Option<Caution> {
    let evidence = EvidenceCounts::new(review.inputs.as_ref()?, review.result.as_ref()?);
    let has_doubt = review.firmness.is_fragile() || evidence.is_mostly_claimed();
    has_doubt.then_some(Caution::NotFirm(review.id))
}

/// Returns a caution if the result of `review` has changed since its summary was written.
pub(super) fn outdated_summary(review: &Review) -> Option<Caution> {
    let JudgementValue::Summary { about, .. } = review.settings.judged(&JudgementKey::Summary)?
    else {
        return None;
    };
    (*about != result_mark(review.result.as_ref()?)).then_some(Caution::SummaryOutdated)
}

fn own_signature<'a>(workspace: &'a Workspace, review: &Review) -> Option<&'a Signature> {
    workspace.sign_offs.get(&review.id)?.signature_of(workspace.me?)
}
