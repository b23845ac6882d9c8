//! Finds out whether an agreed answer is outdated.
//!
//! An agreed answer records its *basis*: for each member, the edit that wrote their answer at that
//! time. If Ben answered 2, the group agreed, and Ben now says 3, the agreement is outdated. If he
//! returns to 2, his answer is *restored*, and the agreement is up to date again, although another
//! edit wrote that answer.
//!
//! The basis is empty if nobody had answered. A first answer then outdates the agreement like any
//! other change.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{EditId, MemberId, NodeId};
use muster_scoring::answer::{AnswerValue, AnswerVersion, PastAnswer};

use super::{LaneAccess, LaneView, Review};
use crate::{content::agreement::Agreement, document::DossierView};

impl Review {
    /// Returns the answers to `question` that count and that this device can read: the member, and
    /// the change that wrote the answer. An agreed answer records them as its basis.
    pub fn current_answers(&self, question: &NodeId) -> Vec<(MemberId, EditId)> {
        let current = self.lanes.values().filter_map(|lane| {
            let state = lane.counted.get(question)?;
            state.now.answer.as_ref()?;
            Some((lane.member, state.now.change))
        });
        current.collect()
    }

    /// Returns the members whose answer to `question` differs from the one at the time of the
    /// agreement: changed, given or cleared since. An answer that was changed and changed back
    /// counts as unchanged. So does a first answer that is the agreed one or “don't know”. Members
    /// with sealed lanes are left out.
    pub fn changed_since_agreement(
        &self,
        question: &NodeId,
        agreed: &Agreement,
    ) -> BTreeSet<MemberId> {
        // The basis doesn't pass into later reviews, into copies, or to readers from whom the
        // answers are hidden.
        let has_lost_basis = agreed.based_on.is_empty()
            && (self.earlier_agreement(question).is_some()
                || self.origin().is_some()
                || self.hides_answers());
        if has_lost_basis {
            return BTreeSet::new();
        }
        let current: BTreeSet<(MemberId, EditId)> =
            self.current_answers(question).into_iter().collect();
        let basis: BTreeSet<(MemberId, EditId)> = agreed.based_on.iter().copied().collect();
        let readable = |member: &MemberId| {
            self.lanes.get(member).is_some_and(|it| it.access != LaneAccess::Sealed)
        };
        let changed = current.symmetric_difference(&basis).map(|(member, _)| *member);
        let is_unchanged = |member: &MemberId| {
            if let Some(&(_, edit)) = agreed.based_on.iter().find(|it| it.0 == *member) {
                return self.dossier.restored_answers.contains(&(question.clone(), edit));
            }
            let state = self.lanes.get(member).and_then(|it| it.counted.get(question));
            state.and_then(|it| it.now.answer.as_ref()).is_some_and(|it| {
                it.value == AnswerValue::DontKnow || agreed.value.as_ref() == Some(&it.value)
            })
        };
        changed.filter(readable).filter(|it| !is_unchanged(it)).collect()
    }
}

/// Returns the restored answers: the question, and the edit in the basis whose value equals the
/// member's current answer.
///
/// `history` returns all answers that a member ever gave to a question.
pub(super) fn restored_answers(
    dossier: &DossierView,
    lanes: &BTreeMap<MemberId, LaneView>,
    history: impl Fn(MemberId, &NodeId) -> Vec<PastAnswer>,
) -> BTreeSet<(NodeId, EditId)> {
    let value = |version: &AnswerVersion| version.answer.as_ref().map(|it| it.value.clone());
    let mut found = BTreeSet::new();
    for (question, agreements) in &dossier.agreed {
        for (member, change) in agreements.iter().flat_map(|(agreement, ..)| &agreement.based_on) {
            let lane = lanes.get(member).filter(|it| it.access != LaneAccess::Sealed);
            let current = lane.and_then(|it| it.counted.get(question)).map(|it| &it.now);
            let Some(current) = current.filter(|it| it.answer.is_some() && it.change != *change)
            else {
                continue;
            };
            let all = history(*member, question);
            let recorded = all.iter().map(|it| &it.value).find(|it| it.change == *change);
            if recorded.is_some_and(|it| value(it) == value(current)) {
                found.insert((question.clone(), *change));
            }
        }
    }
    found
}
