//! A result as data: its ratings, scores and tiers, without texts or explanations.
//!
//! A finished review is shown from these figures, so a later change of the scoring rules doesn't
//! change it.
//!
//! **Invariant:** [`NodeFigures`] and [`Rating`] are stored as JSON, and never gain a field or a
//! variant.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{LadderId, MeasureId, NodeId, OptionId, RungId},
};
use serde::{Deserialize, Serialize};

use super::{
    LadderOutcome, QuestionValue, ReviewOutcome, Tier,
    explanation::{Clause, ValueSource},
};
use crate::framework::Framework;

/// The figures of a result. Any that it lacks are calculated.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StoredResult {
    /// `None` if the result has no tier.
    pub tier: Option<RungId>,
    pub overall: NodeFigures,
    pub nodes: BTreeMap<NodeId, NodeFigures>,
}

/// The figures of a question, a group or the whole framework.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeFigures {
    /// Set for a scored question that belongs to the review.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rating: Option<Rating>,
    /// The value of each measure; `None` if it has none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub scores: BTreeMap<MeasureId, Option<Exact>>,
    /// The rung reached on each ladder; `None` if there is none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub tiers: BTreeMap<LadderId, Option<RungId>>,
}

/// The value that counts for a question, after its answers, agreement and check were combined.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Rating {
    /// The fields after `id` are those of [`QuestionValue::Value`].
    Level {
        /// For a value between two levels, the lower one.
        id: OptionId,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        value: Option<Exact>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        met: Option<bool>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        credit: Option<Exact>,
    },
    NotApplicable,
    /// It depends on an answer to another question that wasn't given.
    NotAsked,
    Unrated,
}

impl Rating {
    /// Returns the rating of `question` in `outcome`; `None` if it is an open question, or outside
    /// the review.
    fn new(framework: &Framework, outcome: &ReviewOutcome, question: &NodeId) -> Option<Self> {
        let scale = framework.scale_of(framework.node(question)?)?;
        let rated = outcome.questions.get(question)?;
        if rated.how.is_outside() {
            return None;
        }
        if matches!(rated.how.source, ValueSource::NotAsked | ValueSource::NotYetAsked) {
            return Some(Self::NotAsked);
        }
        Some(match rated.value.clone() {
            QuestionValue::Value { value, met, credit } => {
                let id = scale.options.get(rated.option?)?.id.clone();
                Self::Level { id, value, met, credit }
            }
            QuestionValue::NotApplicable => Self::NotApplicable,
            QuestionValue::Blank => Self::Unrated,
        })
    }
}

impl StoredResult {
    /// Collects the figures of `outcome`, except scores of more than [`Exact::MAX_DIGITS`] digits,
    /// which can't be read back.
    pub fn new(framework: &Framework, outcome: &ReviewOutcome) -> Self {
        let mut stored = Self { tier: rung_id(outcome.tier.as_ref()), ..Self::default() };
        for question in outcome.questions.keys() {
            if let Some(rating) = Rating::new(framework, outcome, question) {
                stored.figures_mut(Some(question)).rating = Some(rating);
            }
        }
        for measure in &outcome.measures {
            if measure.value.as_ref().is_none_or(|it| it.to_string().parse::<Exact>().is_ok()) {
                let figures = stored.figures_mut(measure.node.as_ref());
                figures.scores.insert(measure.measure.clone(), measure.value.clone());
            }
        }
        for ladder in &outcome.ladders {
            let figures = stored.figures_mut(ladder.node.as_ref());
            figures.tiers.insert(ladder.ladder.clone(), rung_id(ladder.reached.as_ref()));
        }
        stored
    }

    /// Returns the stored ratings that aren't those of `outcome`.
    pub fn ratings_unlike(
        &self,
        framework: &Framework,
        outcome: &ReviewOutcome,
    ) -> BTreeMap<NodeId, Rating> {
        let mut differing = BTreeMap::new();
        for (question, figures) in &self.nodes {
            if let Some(stored) = &figures.rating
                && Rating::new(framework, outcome, question).is_some_and(|it| it != *stored)
            {
                differing.insert(question.clone(), stored.clone());
            }
        }
        differing
    }

    /// Gives `outcome` the stored scores and tiers. Ratings enter scoring as
    /// [`ScoringInputs::signed_ratings`](super::ScoringInputs::signed_ratings).
    pub fn apply_to(&self, outcome: &mut ReviewOutcome) {
        for measure in &mut outcome.measures {
            if let Some(figures) = self.figures(measure.node.as_ref())
                && let Some(score) = figures.scores.get(&measure.measure)
                && *score != measure.value
            {
                let measure = Arc::make_mut(measure);
                measure.value.clone_from(score);
                measure.blocked = score.is_none().then_some(Clause::NoValue);
            }
        }
        for ladder in &mut outcome.ladders {
            if let Some(figures) = self.figures(ladder.node.as_ref())
                && let Some(rung) = figures.tiers.get(&ladder.ladder)
            {
                ladder.set_reached(rung.as_ref());
            }
        }
        if let Some(main) = outcome.ladders.iter_mut().find(|it| it.node.is_none()) {
            main.set_reached(self.tier.as_ref());
            if outcome.tier != main.reached {
                outcome.tier.clone_from(&main.reached);
                outcome.undetermined.clone_from(&main.undetermined);
                outcome.provisional = None;
            }
        }
        for dimension in &mut outcome.dimensions {
            let node = Some(&dimension.id);
            let measure = outcome.measures.iter().find(|it| it.node.as_ref() == node);
            let ladder = outcome.ladders.iter().find(|it| it.node.as_ref() == node);
            dimension.score = measure.and_then(|it| it.value.clone());
            dimension.tier = ladder.and_then(|it| it.reached.clone());
        }
    }

    fn figures(&self, node: Option<&NodeId>) -> Option<&NodeFigures> {
        match node {
            Some(id) => self.nodes.get(id),
            None => Some(&self.overall),
        }
    }

    fn figures_mut(&mut self, node: Option<&NodeId>) -> &mut NodeFigures {
        match node {
            Some(id) => self.nodes.entry(id.clone()).or_default(),
            None => &mut self.overall,
        }
    }
}

impl LadderOutcome {
    /// Replaces the rung that was calculated, and drops what explained it. An unknown `rung` counts
    /// as none.
    fn set_reached(&mut self, rung: Option<&RungId>) {
        let found = self.rungs.iter().enumerate().find(|(_, it)| Some(&it.id) == rung);
        let reached =
            found.map(|(rank, it)| Tier { id: it.id.clone(), name: it.name.clone(), rank });
        if reached != self.reached {
            self.undetermined = reached.is_none().then_some(Clause::NoValue);
            self.reached = reached;
            self.stopped_by = None;
            self.provisional = None;
        }
    }
}

fn rung_id(tier: Option<&Tier>) -> Option<RungId> {
    tier.map(|it| it.id.clone())
}
