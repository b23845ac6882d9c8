//! All that a review's result says about earlier reviews, now and as it was signed.
//!
//! Earlier reviews can be changed, removed or imported afterwards. So a facilitator's signature
//! stores the [`Retrospect`] in the dossier.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{NodeId, ReviewId},
};
use muster_scoring::{
    framework::{Framework, Node},
    score::QuestionValue,
};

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
        match self.signed_retrospect(review) {
            Some(stored) => Some(Arc::clone(stored)),
            // It is unsigned, there was nothing to store, or it was imported and signed later.
            None => self.look_back(review, &self.results_known_to(review)).map(Arc::new),
        }
    }

    /// Returns the review that deliverables of `review` compare it with, for details that the
    /// retrospect doesn't hold. `None` if there was none, or it has since been removed.
    pub fn compared_review<'a>(&'a self, review: &'a Review) -> Option<&'a Review> {
        let Some(stored) = self.signed_retrospect(review) else {
            return self.results_known_to(review).pop();
        };
        // The retrospect has no id for it, only its day and whether it was imported.
        self.earlier_results(review).into_iter().rfind(|it| {
            it.as_of == stored.previous.day && it.is_imported() == stored.imported.is_some()
        })
    }

    /// Returns the last review before `review` that rated `question`.
    pub fn last_rated_in<'a>(
        &'a self,
        review: &'a Review,
        question: &NodeId,
    ) -> Option<&'a Review> {
        let mut earlier = self.compared_review(review)?;
        while earlier.result.as_ref()?.questions.get(question).is_none_or(|it| it.option.is_none())
        {
            // Older reviews stay unread unless someone is known to have answered the question.
            earlier.earlier.ratings.get(question)?;
            earlier = self.compared_review(earlier)?;
        }
        Some(earlier)
    }

    /// Returns the earlier results, without those that were imported after `review` was signed.
    fn results_known_to<'a>(&'a self, review: &'a Review) -> Vec<&'a Review> {
        let mut earlier = self.earlier_results(review);
        if let Some(signature) = self.covering_signature(review) {
            let before = self.events.iter().take_while(|it| it.op != signature.op);
            let known: BTreeSet<ReviewId> = before.map(|it| ReviewId::of_op(it.op)).collect();
            earlier.retain(|it| known.contains(&it.id));
        }
        earlier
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
        let after = ComparedAnswers::of(self, review, judgements)?;
        let lift = |node: &Node| Some((node.id.clone(), lift_by_silence(before, after, node)?));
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
            causes: Causes::new(before, after),
            lifts_by_silence: after.framework.nodes().into_iter().filter_map(lift).collect(),
            has_other_edition: before.framework.hash() != after.framework.hash(),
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

/// Returns the levels that the questions below `node` seem to have gained in all, because weaker
/// ones have lost their ratings. `None` unless some have lost theirs and some have kept it.
fn lift_by_silence(
    before: ComparedAnswers<'_>,
    after: ComparedAnswers<'_>,
    node: &Node,
) -> Option<Exact> {
    let mut kept = Vec::new();
    let mut dropped = Vec::new();
    for id in node.questions().into_iter().map(|it| &it.id) {
        let Some(QuestionValue::Value { value: Some(value), .. }) =
            before.outcome.questions.get(id).map(|it| &it.value)
        else {
            continue;
        };
        let level = before.framework.as_level_number(id, value);
        match after.outcome.questions.get(id).map(|it| &it.value) {
            Some(QuestionValue::Blank) => dropped.push(level),
            Some(QuestionValue::Value { .. }) => kept.push(level),
            Some(QuestionValue::NotApplicable) | None => {}
        }
    }
    if kept.is_empty() || dropped.is_empty() {
        return None;
    }
    let all: Exact = kept.iter().chain(&dropped).sum();
    let mean = all.checked_div(&Exact::count(kept.len() + dropped.len()))?;
    Some(kept.iter().map(|it| it - &mean).sum())
}

/// Returns the value of [`Retrospect::about`]. A version may have the same inputs as the one before
/// it.
fn retrospect_subject(review: &Review) -> String {
    match review.version() {
        1 => review.inputs_hash.clone(),
        version => format!("{}/{version}", review.inputs_hash),
    }
}
