//! Sign-off: what a signature under a review covers, and whether it is valid.
//!
//! **Invariant:** a signature covers stored data. Whether it is valid never depends on the rules of
//! scoring.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EnvelopeId, MemberId, ReviewId, RungId, WorkspaceId},
    time::Timestamp,
};
use muster_scoring::score::ReviewOutcome;

use super::{Review, views};
use crate::control::op::{AuthoredOperation, SignedState};

/// The members who are asked to sign a review, and the signatures so far.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct SignOff {
    /// Members who are asked.
    pub asked: BTreeMap<MemberId, AuthoredOperation>,
    /// Last signature of each signer under each standing result, those of the result that is shown
    /// first.
    pub signatures: Vec<Signature>,
    /// Last signature of each signer in each earlier version. They don't count for the current one.
    pub earlier: Vec<Vec<Signature>>,
}

/// A member's signature under a review.
#[derive(Debug, Clone, PartialEq)]
pub struct Signature {
    /// Operation that contains it.
    pub op: EnvelopeId,
    pub by: MemberId,
    /// Device that signed.
    pub device: DeviceId,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    /// Note by the author; may be empty.
    pub note: String,
    /// Signed state of the documents, with the hash of the result.
    pub state: SignedState,
    /// Fingerprint of the signed result.
    pub fingerprint: String,
    /// Device's signature of [`SignatureClaim::signed_bytes`], which can be verified from an
    /// exported file alone.
    pub proof: Vec<u8>,
    /// Whether the signed heads match the history.
    pub status: SignatureStatus,
    /// Whether the current result has other inputs or figures than the signed one, as after two
    /// concurrent finishes.
    pub outdated: bool,
    /// The signed state of the review, recomputed; `None` if it is the current state or can't be
    /// computed here.
    pub review: Option<Arc<Review>>,
}

/// Result of checking a signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SignatureStatus {
    /// It covers exactly the answers that counted.
    Holds,
    /// Some of what it covers can't be read here.
    Unchecked(MissingInput),
    /// It doesn't cover this member's answers as they counted.
    Broken(MemberId),
}

/// Missing input that is needed to check a signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum MissingInput {
    /// Some answers or decisions have not arrived.
    Changes,
    /// This device can't decrypt some of the answers.
    Key,
    /// The framework pack has not arrived.
    Framework,
    /// The review has a version that this program lacks.
    NewerMuster,
}

/// Progress of a review's sign-off.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SignOffProgress {
    /// No signatures, and no members who are asked.
    None,
    /// An asked member hasn't signed.
    Waiting {
        /// Number of asked members who signed.
        signed: usize,
        /// Number of members who are asked.
        asked: usize,
    },
    /// All asked members have signed this result.
    Signed,
    /// The review was finished concurrently, with different results. A correction settles that.
    Differing,
}

impl SignOff {
    /// Returns the signatures of all versions.
    pub fn all_signatures(&self) -> impl Iterator<Item = &Signature> {
        self.earlier.iter().flatten().chain(&self.signatures)
    }

    /// Returns the signature of `member`.
    pub fn signature_of(&self, member: MemberId) -> Option<&Signature> {
        self.signatures.iter().find(|it| it.by == member)
    }

    /// Returns the members who are asked and haven't signed, or whose signature is invalid here.
    pub fn waiting_members(&self) -> impl Iterator<Item = MemberId> {
        let signed = |it: &MemberId| self.signature_of(*it).is_some_and(Signature::is_valid);
        self.asked.keys().copied().filter(move |it| !signed(it))
    }

    /// Returns the progress.
    pub fn progress(&self) -> SignOffProgress {
        let waiting = self.waiting_members().count();
        let valid = || self.signatures.iter().filter(|it| it.is_valid());
        if valid().any(|it| it.outdated) {
            SignOffProgress::Differing
        } else if waiting > 0 {
            let asked = self.asked.len();
            SignOffProgress::Waiting { signed: asked.saturating_sub(waiting), asked }
        } else if valid().next().is_none() {
            SignOffProgress::None
        } else {
            SignOffProgress::Signed
        }
    }
}

impl Signature {
    /// Returns whether the signature was checked here, and holds.
    pub fn is_valid(&self) -> bool {
        self.status == SignatureStatus::Holds
    }
}

/// Returns the hash of a result's figures: tier, dimensions, measures, ladders and coverage,
/// without texts.
pub fn outcome_digest(outcome: &ReviewOutcome) -> [u8; 32] {
    let tier = |tier: Option<&muster_scoring::score::Tier>| tier.map(|it| it.id.to_string());
    let number = |it: Option<&muster_base::exact::Exact>| it.map(ToString::to_string);
    let dimensions: Vec<_> = outcome
        .dimensions
        .iter()
        .map(|it| (it.id.to_string(), number(it.score.as_ref()), tier(it.tier.as_ref())))
        .collect();
    let measures: Vec<_> = outcome
        .measures
        .iter()
        .map(|it| (it.measure.to_string(), it.node.clone(), number(it.value.as_ref())))
        .collect();
    let ladders: Vec<_> = outcome
        .ladders
        .iter()
        .map(|it| (it.ladder.to_string(), it.node.clone(), tier(it.reached.as_ref())))
        .collect();
    let counts = &outcome.coverage;
    let coverage = [counts.answered, counts.applicable, counts.assigned, counts.people]
        .map(|it| u64::try_from(it).unwrap_or(u64::MAX));
    let figures =
        (outcome.framework, tier(outcome.tier.as_ref()), dimensions, measures, ladders, coverage);
    let bytes = to_postcard(&figures);
    blake3::derive_key("muster result v1", &bytes)
}

/// The statement that a signature covers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignatureClaim {
    /// The workspace.
    pub workspace: WorkspaceId,
    /// The review.
    pub review: ReviewId,
    /// Hash of everything the result depends on.
    pub inputs: [u8; 32],
    /// Hash of the result.
    pub result: [u8; 32],
    /// Hash of the signed state of the documents ([`signed_state_digest`]).
    pub pinned: [u8; 32],
    /// Tier reached, if there is one.
    pub tier: Option<RungId>,
    /// Note by the signer.
    pub note: String,
}

impl SignatureClaim {
    /// Returns the claim of a member who signs `state`.
    pub fn new(workspace: WorkspaceId, review: ReviewId, state: &SignedState, note: &str) -> Self {
        Self {
            workspace,
            review,
            inputs: state.inputs,
            result: state.result,
            pinned: signed_state_digest(state),
            tier: state.tier.clone(),
            note: note.to_owned(),
        }
    }

    /// Returns the bytes that the signer's device signs. They contain everything needed to verify
    /// an exported signature.
    pub fn signed_bytes(&self) -> Vec<u8> {
        let Self { workspace, review, inputs, result, pinned, tier, note } = self;
        let fields = ("muster sign-off v1", workspace, review, inputs, result, pinned, tier, note);
        to_postcard(&fields)
    }
}

/// Returns the hash of everything that counts in `state`.
pub fn signed_state_digest(state: &SignedState) -> [u8; 32] {
    let bytes = to_postcard(&(&state.lanes, &state.assignments, state.day, &state.dossier));
    blake3::derive_key("muster pins v1", &bytes)
}

/// Returns the fingerprint that belongs to the hash of a result's inputs and its tier.
pub fn fingerprint_text(inputs: &[u8; 32], tier: Option<&RungId>) -> String {
    views::fingerprint_text(&blake3::Hash::from_bytes(*inputs), tier)
}
