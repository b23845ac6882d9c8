//! The result of a finished review: the figures that were signed, beside those that today's rules
//! give.
//!
//! Tier and fingerprint come from the `Finish`, the overall score from the
//! [summary](super::summary), and all other figures from the
//! [signed copy](crate::content::signed_copy). 0.3.0 stored no copy, so those figures of its
//! reviews are calculated.
//!
//! **Invariant:** the result is always calculated too, and any difference is kept as a
//! [`Recalculation`]. A device can't tell a changed rule from a false claim, so it reports both in
//! the same way.

use std::sync::Arc;

use muster_base::derived::DerivedValue;
use muster_scoring::{
    framework::Framework,
    score::{Firmness, ReviewOutcome, ScoringInputs, StoredResult, score_review},
};

use super::{Review, ReviewContent, signing};
use crate::control::op::SignedState;

/// The result that this version calculates for a finished review, where it isn't the signed one.
#[derive(Debug, Clone, PartialEq)]
pub struct Recalculation {
    pub outcome: Arc<ReviewOutcome>,
    /// See [`ReviewContent::inputs_hash`].
    pub inputs_hash: String,
    /// Whether the review has no signed copy, and the calculated figures that stand in for it
    /// aren't the signed ones.
    pub has_other_details: bool,
    signed: Arc<StoredResult>,
}

impl Review {
    /// Replaces the calculated result by the one that was finished with `state` and `copy`.
    pub fn show_as_signed(
        &mut self,
        framework: &Framework,
        state: &SignedState,
        copy: Option<StoredResult>,
    ) {
        let Some(calculated) = self.result.clone() else { return };
        let Some(mut inputs) = self.inputs.clone() else { return };
        let has_copy = copy.is_some();
        let mut signed = StoredResult { tier: state.tier.clone(), ..copy.unwrap_or_default() };
        if let Some((measure, score)) = self.summary.as_ref().and_then(|it| it.result.score.clone())
        {
            signed.overall.scores.insert(measure, Some(score));
        }

        let ratings = signed.ratings_unlike(framework, &calculated);
        let mut shown = if ratings.is_empty() {
            ReviewOutcome::clone(&calculated)
        } else {
            Arc::make_mut(&mut inputs).signed_ratings = ratings;
            score_review(framework, &inputs)
        };
        signed.apply_to(&mut shown);

        let inputs_hash = blake3::Hash::from_bytes(state.inputs).to_string();
        let has_other_figures = shown != *calculated;
        let has_other_details = !has_copy && signing::outcome_digest(&shown) != state.result;
        if has_other_figures || has_other_details || inputs_hash != self.inputs_hash {
            self.recalculation = Some(Recalculation {
                outcome: calculated,
                inputs_hash: self.inputs_hash.clone(),
                has_other_details,
                signed: Arc::new(signed),
            });
        }
        if has_other_figures {
            self.result = Some(Arc::new(shown));
            self.inputs = Some(inputs);
            // Its doubts are about the calculated tier.
            self.firmness = DerivedValue::default();
        }
        self.inputs_hash = inputs_hash;
        self.fingerprint = signing::fingerprint_text(&state.inputs, state.tier.as_ref());
    }
}

impl ReviewContent {
    /// Returns the result that this version calculates, if any of its figures differs from the
    /// signed one.
    pub fn differing_result(&self) -> Option<&ReviewOutcome> {
        let calculated = &self.recalculation.as_ref()?.outcome;
        (self.result.as_ref() != Some(calculated)).then_some(calculated)
    }

    /// Returns whether this version calculates another tier than the signed one.
    pub fn has_other_tier(&self) -> bool {
        let tier = |it: &ReviewOutcome| it.tier.as_ref().map(|tier| tier.id.clone());
        let both = self.differing_result().zip(self.result.as_deref());
        both.is_some_and(|(calculated, signed)| tier(calculated) != tier(signed))
    }

    /// Returns whether `other` has the same inputs and figures. Equal fingerprints don't prove
    /// that, as signers state them.
    pub(super) fn has_same_result(&self, other: &Self, framework: &Framework) -> bool {
        let figures = |it: &Self| Some(StoredResult::new(framework, it.result.as_ref()?));
        self.fingerprint == other.fingerprint
            && self.calculated_inputs_hash() == other.calculated_inputs_hash()
            && figures(self) == figures(other)
    }

    fn calculated_inputs_hash(&self) -> &str {
        self.recalculation.as_ref().map_or(&self.inputs_hash, |it| &it.inputs_hash)
    }

    /// Gives the result the texts of `framework`, which is its own in another language. No figure
    /// changes.
    pub fn translate_result(&mut self, framework: Arc<Framework>) {
        let Some(inputs) = self.inputs.clone() else { return };
        let mut shown = score_review(&framework, &inputs);
        if let Some(recalculation) = &mut self.recalculation {
            recalculation.signed.apply_to(&mut shown);
            let mut unsigned = ScoringInputs::clone(&inputs);
            unsigned.signed_ratings.clear();
            recalculation.outcome = Arc::new(score_review(&framework, &unsigned));
        }
        self.result = Some(Arc::new(shown));
        if self.differing_result().is_none() {
            // It names tiers, too.
            self.firmness = DerivedValue::new(move || Firmness::new(&framework, &inputs));
        }
    }
}
