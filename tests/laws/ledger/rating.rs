//! A second implementation of the agreements that last and the checks that count.

use std::collections::BTreeMap;

use muster_base::{exact::Exact, ids::NodeId};
use muster_scoring::score::{Rating, ScoringInputs, rate_questions};

use super::{Answers, Judged, Ledger, Said};

impl Ledger {
    /// Returns whether a person answers for the first time, or otherwise than they last did.
    pub(crate) fn has_changed(&self, question: &NodeId) -> bool {
        let last = self.last_answers.get(question);
        self.answers[question].iter().any(|(person, said)| {
            *said != Said::DontKnow && last.and_then(|it| it.get(person)) != Some(said)
        })
    }

    /// Decides which agreements and checks count, once all of a review is entered.
    pub(crate) fn settle_ratings(&mut self) {
        let mut decisions = std::mem::take(&mut self.decisions);
        decisions.retain(|id, it| it.round == self.round || !self.has_changed(id));
        self.decisions = decisions;
        let unsupported = self.decisions.iter().filter(|(id, it)| self.is_unsupported(id, it));
        self.unsupported = unsupported.map(|(id, _)| id.clone()).collect();
        self.checks = self.latest_checks.clone();
        self.kept_ratings = BTreeMap::new();
        for (id, check) in self.latest_checks.clone() {
            if check.round < self.round {
                self.settle_earlier_check(&id);
            }
        }
    }

    /// Returns whether colleagues were asked `id`, and only the lead answered.
    pub(crate) fn is_left_to_the_lead(&self, id: &NodeId) -> bool {
        let answers = self.answers.get(id).into_iter().flatten();
        let people: Vec<_> =
            answers.filter(|(_, said)| **said != Said::DontKnow).map(|(by, _)| *by).collect();
        self.asked.is_some() && self.lead.is_some_and(|it| people == [it])
    }

    fn is_unsupported(&self, id: &NodeId, decision: &Judged<usize>) -> bool {
        let mut answers = self.answers[id].clone();
        answers.retain(|_, said| *said != Said::DontKnow);
        let own =
            self.lead.and_then(|it| answers.remove(&it)).filter(|_| !self.is_left_to_the_lead(id));
        let reaches = |said: &Said| said.level() >= Some(decision.value);
        if answers.values().any(reaches) {
            false
        } else if decision.round < self.round {
            self.unsupported.contains(id)
        } else {
            let is_far_below =
                |said: &Said| said.level().is_some_and(|it| it + 2 <= decision.value);
            answers.len() >= 2
                || answers.values().any(is_far_below)
                || !own.as_ref().is_some_and(reaches)
        }
    }

    fn settle_earlier_check(&mut self, id: &NodeId) {
        let decision = self.decisions.get(id);
        let is_agreed_now = decision.is_some_and(|it| it.round == self.round);
        let said = self.combine(id, &self.answers[id], decision.map(|it| it.value));
        if let Some(rating) = &said
            && (self.has_changed(id) || is_agreed_now)
        {
            let is_in_doubt =
                self.has_fallen(id) || is_agreed_now || self.below_check.contains_key(id);
            let (level, _) = self.height(id, rating);
            if is_in_doubt && Some(level) < self.checked_level(id) {
                self.below_check.insert(id.clone(), rating.clone());
            } else {
                self.below_check.remove(id);
            }
        }
        if let Some(rating) = self.below_check.get(id) {
            self.checks.remove(id);
            if said.map(|it| self.height(id, &it)) != Some(self.height(id, rating)) {
                self.kept_ratings.insert(id.clone(), rating.clone());
            }
        }
    }

    fn has_fallen(&self, id: &NodeId) -> bool {
        let mut last = self.last_answers.get(id).cloned().unwrap_or_default();
        last.retain(|_, it| it.level().is_some());
        let [before, now] = [&last, &self.answers[id]]
            .map(|it| Some(self.height(id, &self.combine(id, it, None)?)));
        self.has_changed(id) && (before.is_none() || now < before)
    }

    fn combine(&self, id: &NodeId, answers: &Answers, agreed: Option<usize>) -> Option<Rating> {
        let mut inputs = ScoringInputs::new(self.day);
        let given = answers.iter().map(|(person, said)| (*person, self.answer(id, *said).into()));
        inputs.answers_mut(id.clone()).extend(given);
        inputs.agreed.extend(agreed.map(|it| (id.clone(), self.answer(id, Said::Level(it)).value)));
        rate_questions(&self.framework, &inputs, [id]).remove(id)
    }

    fn height(&self, question: &NodeId, rating: &Rating) -> (usize, Option<Exact>) {
        let Rating::Level { id, value, .. } = rating else { panic!("{rating:?} has no level") };
        (self.position(question, id), value.clone())
    }

    /// Notes the answers of a finished review as each person's last ones.
    pub(crate) fn remember_answers(&mut self) {
        for (id, answers) in &self.answers {
            let given = answers.iter().filter(|(_, said)| **said != Said::DontKnow);
            self.last_answers.entry(id.clone()).or_default().extend(given);
        }
    }
}
