//! Giving the questions that nobody rated their ratings of last time.

use std::collections::BTreeMap;

use muster_base::ids::{NodeId, OptionId, ReviewId};
use muster_scoring::{
    answer::{AnswerValue, judgement::Decision},
    framework::Framework,
    score::QuestionValue,
};

use super::Agree;
use crate::{
    content::edit::Edit,
    editions::{self, QuestionChange},
    intent::{Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    snapshot::{Review, Workspace},
};

/// Records the [`Workspace::ratings_to_keep`] of a review as the facilitator's decisions.
///
/// # Errors
///
/// The refusals of [`Permission::Agree`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KeepLastRatings(pub ReviewId);

impl Intent for KeepLastRatings {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::Agree(self.0))?;
        let review = workspace.review(self.0)?;
        let mut agreed = Vec::new();
        for (question, level) in workspace.ratings_to_keep(review) {
            let decision = Agree {
                review: review.id,
                question: question.clone(),
                value: Some(AnswerValue::Option(level)),
                decision: Decision::Facilitator,
                reason: String::new(),
                dissent: Vec::new(),
            };
            agreed.push((question, Some(decision.agreement(review))));
        }
        if agreed.is_empty() {
            return Ok(Changeset::default());
        }
        Ok(Changeset::new(context, vec![Edit::Agree { review: review.id, agreed }]))
    }
}

impl Workspace {
    /// Returns the last rating of each question that has no answer, check or decision in `review`.
    ///
    /// It leaves out those that need a fresh look: the question has changed, its finding was fixed since, or its rating
    /// lay between two levels.
    pub fn ratings_to_keep(&self, review: &Review) -> BTreeMap<NodeId, OptionId> {
        let mut unrated = review.stakes();
        unrated.retain(|(id, stake)| {
            stake.is_unrated()
                && !review.dossier.agreed.contains_key(*id)
                && review.check_of(id).is_none()
        });
        let Some(before) = self.previous_result(review).filter(|_| !unrated.is_empty()) else {
            return BTreeMap::new();
        };
        let Some((old, new)) = self.framework_of(before).zip(self.framework_of(review)) else {
            return BTreeMap::new();
        };
        let fixed = self.questions_fixed_since_last(review);
        let last_rating = |question: &NodeId| {
            if old.hash() == new.hash() {
                return whole_level(old, before, question);
            }
            let found = editions::find_match(old, new, question);
            let earlier = found.before.first().filter(|_| found.change == QuestionChange::Same)?;
            whole_level(old, before, earlier)
        };
        unrated
            .into_iter()
            .filter(|(id, _)| !fixed.contains(*id))
            .filter_map(|(id, _)| Some((id.clone(), last_rating(id)?)))
            .collect()
    }
}

/// Returns the rating of `question` in `review`, if it is exactly one level.
fn whole_level(framework: &Framework, review: &Review, question: &NodeId) -> Option<OptionId> {
    let outcome = review.result.as_ref()?.questions.get(question)?;
    let QuestionValue::Value { value, .. } = &outcome.value else { return None };
    let level = framework.scale_of(framework.node(question)?)?.options.get(outcome.option?)?;
    (level.value == *value).then(|| level.id.clone())
}
