//! All that a review's result says about earlier reviews, now and as it was signed.
//!
//! Earlier reviews can be changed, removed or imported afterwards. So a facilitator's signature
//! stores the [`Retrospect`] in the dossier.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::ids::{NodeId, ReviewId};
use muster_scoring::{framework::Framework, score::QuestionValue};

use super::causes::ComparedAnswers;
use crate::{
    content::retrospect::{Causes, ImportedScores, PastResult, Retrospect},
    snapshot::{Review, Workspace, basis::QuestionCounts, signing::Signature},
};

impl Workspace {
    /// Returns the first signature that covers the current result of `review`.
    pub fn covering_signature(&self, review: &Review) -> Option<&Signature> {
        self.sign_off(review.id)?.signatures.iter().find(|it| it.is_valid() && !it.outdated)
    }

    /// Returns the retrospect that deliverables of `review` show; `None` for the first review of a
    /// series.
    pub fn retrospect(&self, review: &Review) -> Option<Arc<Retrospect>> {
        let mut earlier = self.earlier_results(review);
        if let Some(signature) = self.covering_signature(review) {
            if let Some(stored) = self.signed_retrospect(review) {
                return Some(Arc::clone(stored));
            }
            // There was nothing to store, or the review was imported and signed later.
            let before = self.events.iter().take_while(|it| it.op != signature.op);
            let known: BTreeSet<ReviewId> = before.map(|it| ReviewId::of_op(it.op)).collect();
            earlier.retain(|it| known.contains(&it.id));
        }
        self.look_back(review, &earlier).map(Arc::new)
    }

    fn signed_retrospect<'a>(&'a self, review: &'a Review) -> Option<&'a Arc<Retrospect>> {
        let signed = self.covering_signature(review)?.review.as_deref().unwrap_or(review);
        signed.dossier.retrospect.as_ref().filter(|it| it.about == retrospect_subject(signed))
    }

    /// Returns the previous result with which `review` was signed, if that has since been corrected
    /// or removed.
    pub fn withdrawn_comparison<'a>(&'a self, review: &'a Review) -> Option<&'a PastResult> {
        if !self.follows_correction(review) {
            return None;
        }
        let signed = &self.signed_retrospect(review)?.previous;
        let figures = |result: &PastResult| {
            (result.day, result.score.clone(), result.tier.clone().map(|it| it.id))
        };
        let mut current =
            self.earlier_results(review).into_iter().filter_map(|it| self.past_result(it));
        current.all(|it| figures(&it) != figures(signed)).then_some(signed)
    }

    /// Returns the retrospect of `review` with today's reviews.
    pub fn current_retrospect(&self, review: &Review) -> Option<Retrospect> {
        self.look_back(review, &self.earlier_results(review))
    }

    fn look_back(&self, review: &Review, earlier: &[&Review]) -> Option<Retrospect> {
        let (previous, older) = earlier.split_last()?;
        let earlier_judgements = &self.lead_judgements(previous);
        let judgements = &self.lead_judgements(review);
        let before = ComparedAnswers::of(self, previous, earlier_judgements)?;
        // In reverse, so that the first measure of each node remains.
        let measures = before.outcome.measures.iter().rev();
        let scores = measures
            .filter_map(|it| Some((it.node.clone()?, (it.measure.clone(), it.value.clone()))));
        let figure = |id: &NodeId| {
            let QuestionValue::Value { value, .. } = &before.outcome.questions.get(id)?.value
            else {
                return None;
            };
            Some((id.clone(), value.clone()?))
        };
        Some(Retrospect {
            about: retrospect_subject(review),
            older: older.iter().filter_map(|it| self.past_result(it)).collect(),
            previous: self.past_result(previous)?,
            scores: scores.collect(),
            figures: before.framework.pack().featured.iter().filter_map(figure).collect(),
            causes: Causes::new(before, ComparedAnswers::of(self, review, judgements)?),
            has_other_edition: before.framework.hash() != self.framework_of(review)?.hash(),
            people: if previous.is_imported() { 0 } else { before.outcome.coverage.people },
            follows_copy: previous.origin().is_some() && review.origin().is_none(),
            imported: previous.is_imported().then(|| {
                if previous.rates_groups() {
                    ImportedScores::Groups
                } else {
                    ImportedScores::Questions
                }
            }),
        })
    }

    /// Returns the overall result of `review`; `None` if its framework isn't here. An unread review
    /// stays unread.
    pub fn past_result(&self, review: &Review) -> Option<PastResult> {
        if review.is_unread() {
            let signed = review.summary.as_ref()?.result.clone();
            return Some(PastResult { title: review.title.clone(), ..signed });
        }
        PastResult::new(self.framework_of(review)?, review)
    }
}

impl PastResult {
    pub(crate) fn new(framework: &Framework, review: &Review) -> Option<Self> {
        let outcome = review.result.as_ref()?;
        let stated = QuestionCounts::new(framework, outcome).suffices(framework).then_some(outcome);
        let overall = stated.and_then(|it| it.overall());
        Some(Self {
            title: review.title.clone(),
            day: review.as_of,
            tier: stated.and_then(|it| it.tier.clone()).filter(|_| framework.has_tier_headline()),
            range: overall.and_then(|it| it.range.clone()),
            score: overall.and_then(|it| Some((it.measure.clone(), it.value.clone()?))),
        })
    }
}

/// Returns the value of [`Retrospect::about`]. A version may have the same inputs as the one before
/// it.
fn retrospect_subject(review: &Review) -> String {
    match review.version() {
        1 => review.inputs_hash.clone(),
        version => format!("{}/{version}", review.inputs_hash),
    }
}
