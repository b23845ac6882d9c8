//! Checks sign-offs: compares the heads that each finish pins with its own history.
//!
//! A signature *holds* if its finish lists exactly the answers that counted. If another result is
//! shown, it still holds, but is *outdated*. It is *broken* if the finish lists other answers, and
//! *unchecked* while edits, keys or the framework are missing here. No rule of scoring decides any
//! of this; [`signed_result`](crate::snapshot::signed_result) compares the figures.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::ids::{EditId, EnvelopeId, MemberId, ReviewId, StreamId};

use super::{
    HasLaneKey, WorkspaceViews,
    free_text::{FreeTextStore, ShownFreeText},
};
use crate::{
    control::{
        ReviewState,
        fold::{FoldedFinish, FoldedReview, FoldedSignature},
        op::SignedState,
    },
    snapshot::{
        LaneAccess, Review, Workspace,
        signing::{self, MissingInput, SignOff, Signature, SignatureStatus},
        warning::Warning,
    },
};

#[derive(Debug, Clone)]
pub(super) struct CheckedSignature {
    cache_key: SignatureCacheKey,
    status: SignatureStatus,
    /// The review as it was signed.
    review: Option<Arc<Review>>,
    /// The current review that it was last compared with, and whether that has another result.
    compared: Option<(Arc<Review>, bool)>,
}

/// Cache key of a verified signature. A valid signature stays valid until one of its documents is
/// rebuilt, or another lane becomes readable.
#[derive(Debug, Clone, PartialEq, Eq)]
struct SignatureCacheKey {
    /// For each stream that the signature depends on, the number of times that it was rebuilt.
    generations: Vec<u64>,
    /// Revisions of these streams. They are compared only for unchecked or broken signatures, which
    /// new edits may still make valid.
    revisions: Vec<u64>,
    /// Members whose lanes can be read here. The signed review is shown with them.
    readable_lanes: BTreeSet<MemberId>,
    /// The signature doesn't cover free text, but the signed review must not keep any that was
    /// erased.
    free_text: ShownFreeText,
    has_pack: bool,
    /// Number of operations received. Operations from before the signature may arrive late.
    operations: usize,
}

impl WorkspaceViews {
    /// Returns the state of `review` as it was shown last, for a signature; `None` if it has no
    /// result yet, or inputs that can't be read here.
    pub fn state_to_sign(&self, review: &Review) -> Option<SignedState> {
        let outcome = review.result.as_ref().filter(|_| !review.sealed)?;
        let folded = self.control().review(review.id)?;
        let stream = StreamId::dossier(review.assessment);
        let mut dossier = self.documents.heads(stream);
        if let Some(listed) =
            folded.finish().map(|it| &it.state.dossier).filter(|it| **it != dossier)
        {
            self.document(stream).filter(|it| it.has_edits(listed))?;
            dossier.clone_from(listed);
        }
        Some(SignedState {
            lanes: folded.pinned_lanes(),
            assignments: review.assignments.clone(),
            day: review.as_of,
            dossier,
            inputs: *blake3::Hash::from_hex(&review.inputs_hash).ok()?.as_bytes(),
            result: signing::outcome_digest(outcome),
            tier: outcome.tier.as_ref().map(|it| it.id.clone()),
        })
    }

    /// Verifies each signed finish. One whose documents didn't change since isn't computed again.
    pub(super) fn verify_signatures(
        &mut self,
        shown: &Workspace,
        readable: HasLaneKey<'_>,
    ) -> BTreeMap<ReviewId, SignOff> {
        let mut old_cache = std::mem::take(&mut self.checked_signatures);
        let mut new_cache = BTreeMap::new();
        let mut out = BTreeMap::new();
        for folded in self.control().reviews.values() {
            if folded.asked_to_sign.is_empty() && folded.all_signatures().next().is_none() {
                continue;
            }
            let Some(review) = shown.reviews.get(&folded.id) else { continue };
            let sign_off = build_sign_off(folded, |finish| {
                let known = old_cache.remove(&finish.op);
                let Some(checked) = self.check_finish(finish, review, known, readable) else {
                    return Vec::new();
                };
                let signatures = build_signatures(finish, &checked);
                new_cache.insert(finish.op, checked);
                signatures
            });
            out.insert(folded.id, sign_off);
        }
        self.checked_signatures = new_cache;
        out
    }

    /// Checks the state of `finish`, unless `known` is still valid, and compares it with the
    /// `current` review.
    fn check_finish(
        &self,
        finish: &FoldedFinish,
        current: &Arc<Review>,
        known: Option<CheckedSignature>,
        readable: HasLaneKey<'_>,
    ) -> Option<CheckedSignature> {
        let folded = self.control().review(current.id)?;
        let cache_key = self.signature_cache_key(folded, finish, readable);
        if self.needs_newer_program(folded.id) {
            let status = SignatureStatus::Unchecked(MissingInput::NewerMuster);
            return Some(CheckedSignature { cache_key, status, review: None, compared: None });
        }
        let mut known = known.filter(|it| it.cache_key.is_still_valid(it.status, &cache_key));
        if let Some(unchanged) = known.take_if(|it| {
            it.compared.as_ref().is_some_and(|(compared, _)| Arc::ptr_eq(compared, current))
        }) {
            return Some(unchanged);
        }
        if folded.finish().is_some()
            && finish.corrections == current.corrections
            && finish.altered_lane.is_none()
            && current.settings.targets_at_closing.is_none()
            && self.state_to_sign(current).as_ref() == Some(&finish.state)
            && current.recalculation.is_none()
        {
            let compared = Some((Arc::clone(current), false));
            return Some(CheckedSignature {
                cache_key,
                status: SignatureStatus::Holds,
                review: None,
                compared,
            });
        }
        // A state that held as the current one was never computed by itself.
        let known = known.filter(|it| it.status != SignatureStatus::Holds || it.review.is_some());
        let checked =
            known.unwrap_or_else(|| self.recompute_signed(folded, finish, cache_key, readable));
        let assessment = self.control().assessments.get(&folded.assessment)?;
        let differs = match (&checked.review, self.frameworks.get(&assessment.framework)) {
            (Some(signed), Some(framework)) => !signed.has_same_result(current, framework),
            _ => false,
        };
        Some(CheckedSignature { compared: Some((Arc::clone(current), differs)), ..checked })
    }

    fn signature_cache_key(
        &self,
        folded: &FoldedReview,
        finish: &FoldedFinish,
        readable: HasLaneKey<'_>,
    ) -> SignatureCacheKey {
        let lanes = finish.state.lanes.keys();
        let lanes = lanes.map(|it| StreamId::lane(folded.id, *it));
        let streams: Vec<StreamId> = lanes.chain([StreamId::dossier(folded.assessment)]).collect();
        let participants = folded.participants().into_iter();
        let assessment = self.control().assessments.get(&folded.assessment);
        SignatureCacheKey {
            generations: streams.iter().map(|it| self.documents.generation(*it)).collect(),
            revisions: streams.iter().map(|it| self.documents.revision(*it)).collect(),
            free_text: self.free_text.shown.of_review(folded.id),
            readable_lanes: participants.filter(|it| readable(folded.id, *it)).collect(),
            has_pack: assessment.is_some_and(|it| self.frameworks.contains_key(&it.framework)),
            operations: self.entries.len(),
        }
    }

    /// Computes the review again from the edits that `finish` names.
    fn recompute_signed(
        &self,
        folded: &FoldedReview,
        finish: &FoldedFinish,
        cache_key: SignatureCacheKey,
        readable: HasLaneKey<'_>,
    ) -> CheckedSignature {
        let signed = &finish.state;
        let dossier = StreamId::dossier(folded.assessment);
        let mut heads: BTreeMap<StreamId, BTreeSet<EditId>> = BTreeMap::new();
        heads.entry(dossier).or_default().extend(&signed.dossier);
        for (member, listed) in &signed.lanes {
            heads.insert(StreamId::lane(folded.id, *member), listed.clone());
        }
        // While a newcomer receives the log, this spares computing each signed review after every
        // batch.
        if !cache_key.has_pack
            || heads.iter().any(|(stream, edits)| !self.have_arrived(*stream, edits))
        {
            let missing = if !cache_key.has_pack {
                MissingInput::Framework
            } else if signed.lanes.keys().all(|it| readable(folded.id, *it)) {
                MissingInput::Changes
            } else {
                MissingInput::Key
            };
            let status = SignatureStatus::Unchecked(missing);
            return CheckedSignature { cache_key, status, review: None, compared: None };
        }
        let mut past = self.known_at_operation(finish.op, &heads);
        past.process_pending();
        past.free_text = FreeTextStore::fixed(cache_key.free_text.clone());
        let source = past.review_source(readable);
        let review = self.cache.past_review(&self.documents, &source, folded.id);
        let status = match &review {
            Some(review) => past.compare_signed(review, finish),
            None => SignatureStatus::Unchecked(MissingInput::Changes),
        };
        let review = review.filter(|_| status == SignatureStatus::Holds);
        CheckedSignature { cache_key, status, review, compared: None }
    }

    /// Returns whether `edits` are on this device, whether they count or not.
    fn have_arrived(&self, stream: StreamId, edits: &BTreeSet<EditId>) -> bool {
        let heads = self.documents.heads(stream);
        edits.iter().all(|edit| {
            heads.contains(edit)
                || self.documents.changes_of(stream).any(|it| it.edit_id() == Some(*edit))
        })
    }

    /// Compares `finish` with the `review` that these views show. They must have only that
    /// operation and its ancestors.
    fn compare_signed(&self, review: &Review, finish: &FoldedFinish) -> SignatureStatus {
        let signed = &finish.state;
        if review.inputs.is_none() {
            return SignatureStatus::Unchecked(MissingInput::Framework);
        }
        let is_sealed =
            |member| review.lanes.get(member).is_some_and(|it| it.access == LaneAccess::Sealed);
        if review.sealed && signed.lanes.keys().any(is_sealed) {
            return SignatureStatus::Unchecked(MissingInput::Key);
        }
        if self.state_to_sign(review).is_none() {
            return SignatureStatus::Unchecked(MissingInput::Changes);
        }
        let as_written = self.control().review(review.id).and_then(|it| it.finishes.last());
        match as_written.and_then(|it| it.altered_lane) {
            Some(member) => SignatureStatus::Broken(member),
            None => SignatureStatus::Holds,
        }
    }
}

impl SignatureCacheKey {
    /// Returns whether a status with this cache key is also valid for the `current` key.
    fn is_still_valid(&self, status: SignatureStatus, current: &Self) -> bool {
        match status {
            SignatureStatus::Holds => {
                self.generations == current.generations
                    && self.readable_lanes == current.readable_lanes
                    && self.free_text == current.free_text
            }
            SignatureStatus::Unchecked(_) | SignatureStatus::Broken(_) => self == current,
        }
    }
}

fn latest_signatures(all: &[FoldedSignature]) -> impl Iterator<Item = &FoldedSignature> {
    let mut last: BTreeMap<MemberId, EnvelopeId> = BTreeMap::new();
    last.extend(all.iter().map(|it| (it.by, it.op)));
    all.iter().filter(move |it| last.get(&it.by) == Some(&it.op))
}

/// Sorts the signatures of `folded` by version. `check` returns those of one finish.
fn build_sign_off(
    folded: &FoldedReview,
    mut check: impl FnMut(&FoldedFinish) -> Vec<Signature>,
) -> SignOff {
    let mut sign_off = SignOff { asked: folded.asked_to_sign.clone(), ..SignOff::default() };
    let mut current = folded.standing_finishes();
    current.retain(|it| folded.state == ReviewState::Closed && !it.signatures.is_empty());
    for signature in current.iter().flat_map(|it| check(it)) {
        let is_same = |it: &Signature| {
            (it.by, &it.fingerprint, it.status)
                == (signature.by, &signature.fingerprint, signature.status)
        };
        if !sign_off.signatures.iter().any(is_same) {
            sign_off.signatures.push(signature);
        }
    }
    for version in 0..folded.corrections().len() {
        let corrected = folded.finishes.iter().filter(|finish| {
            finish.corrections.len() == version
                && !finish.signatures.is_empty()
                && current.iter().all(|it| it.op != finish.op)
        });
        let mut corrected: Vec<_> = corrected.collect();
        corrected.sort_by_cached_key(|it| it.precedence(&|_| true));
        sign_off.earlier.push(corrected.into_iter().flat_map(&mut check).collect());
    }
    sign_off
}

/// Returns the last signature of each signer of `finish`, as it is shown.
fn build_signatures(finish: &FoldedFinish, checked: &CheckedSignature) -> Vec<Signature> {
    let state = &finish.state;
    let build = |it: &FoldedSignature| Signature {
        op: it.op,
        by: it.by,
        device: it.device,
        at: it.at,
        note: it.note.clone(),
        fingerprint: signing::fingerprint_text(&state.inputs, state.tier.as_ref()),
        state: state.clone(),
        proof: it.proof.clone(),
        status: checked.status,
        outdated: checked.compared.as_ref().is_some_and(|&(_, is_same)| is_same),
        review: checked.review.clone(),
    };
    latest_signatures(&finish.signatures).map(build).collect()
}

/// Returns warnings about invalid signatures.
pub(super) fn broken_signatures(workspace: &Workspace) -> Vec<Warning> {
    let mut out = Vec::new();
    let name = |member: MemberId| workspace.members.get(&member).map(|it| it.name.clone());
    for (id, sign_off) in &workspace.sign_offs {
        let title = workspace.reviews.get(id).map_or("", |it| it.title.as_str());
        for it in sign_off.all_signatures() {
            if let SignatureStatus::Broken(member) = it.status {
                out.push(Warning::SignatureBroken {
                    by: name(it.by),
                    review: title.to_owned(),
                    whose: name(member),
                });
            }
        }
    }
    out
}
