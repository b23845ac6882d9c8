//! The decisions that a review has taken over from the one before.

use std::collections::BTreeSet;

use muster_base::ids::{MemberId, NodeId, OptionId};
use muster_scoring::answer::{
    judgement::{Carried, CarriedContent, CarriedKey, ChosenLevels},
    setting::ReviewSettings,
};

use super::Review;
use crate::{content::agreement::Agreement, document::DossierView};

impl Review {
    /// Returns the origin of the agreed answer to `question`, if that was decided in an earlier review.
    pub fn carried_decision(&self, question: &NodeId) -> Option<&Carried> {
        if self.dossier.decided.contains(question) {
            return None;
        }
        self.settings.carried(CarriedKey::Decision(question.clone()))
    }

    /// Returns the level that an earlier check or decision gave `question`, if that still counts.
    pub fn standing_level(&self, question: &NodeId) -> Option<&OptionId> {
        if let Some(check) = self.check_of(question) {
            return self.carried_check(question).map(|_| &check.level);
        }
        self.carried_decision(question)?;
        self.inputs.as_ref()?.agreed.get(question)?.option()
    }

    /// Returns the levels of the answers to `question` that count.
    pub fn chosen_levels(&self, question: &NodeId) -> ChosenLevels {
        let answers = self.inputs.iter().filter_map(|it| it.answers_to(question)).flatten();
        answers.map(|(member, it)| (*member, it.value.option().cloned())).collect()
    }

    /// Returns whether `question` has answers, and all choose the level of its earlier check or decision.
    pub fn confirms_standing_level(&self, question: &NodeId) -> bool {
        let Some(level) = self.standing_level(question) else { return false };
        let current = self.chosen_levels(question);
        !current.is_empty() && current.values().all(|it| it.as_ref() == Some(level))
    }

    /// Returns the members who answer `question` otherwise than in `earlier`, or for the first time. There are none if
    /// all now choose the level that was decided or checked then.
    pub fn changed_since(&self, question: &NodeId, earlier: &ChosenLevels) -> BTreeSet<MemberId> {
        if self.hides_answers() || self.confirms_standing_level(question) {
            return BTreeSet::new();
        }
        self.chosen_levels(question)
            .into_iter()
            .filter(|(member, level)| earlier.get(member) != Some(level))
            .map(|it| it.0)
            .collect()
    }
}

impl DossierView {
    pub(crate) fn is_left_open(&self, question: &NodeId) -> bool {
        self.agreed.get(question).is_some_and(|all| all.iter().all(|it| it.0.value.is_none()))
    }

    /// Adds the decisions that `settings` carry over, unless their questions were decided again. Leaving one
    /// open decides nothing.
    pub(crate) fn add_carried_decisions(&mut self, settings: &ReviewSettings) {
        for (key, it) in settings.carried_parts() {
            if let CarriedKey::Decision(question) = key
                && let CarriedContent::Decision { value, decision, reason, dissenters, by, at } =
                    it.content.clone()
                && (!self.decided.contains(question) || self.is_left_open(question))
            {
                self.decided.remove(question);
                let dissent = dissenters.into_iter().map(|it| (it, String::new())).collect();
                let agreement = Agreement {
                    value: Some(value),
                    decision,
                    reason,
                    dissent,
                    based_on: Vec::new(),
                };
                self.agreed.insert(question.clone(), vec![(agreement, by, at)]);
            }
        }
    }
}
