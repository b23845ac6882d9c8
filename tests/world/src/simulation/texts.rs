//! Random edits of the summary and of a finding. Each writes a text that is unique.

use muster_base::ids::Name;
use muster_model::{
    content::{
        action::{FollowUpKey, FollowUpValue, WrittenSummary},
        edit::Edit,
        finding::FindingEntry,
    },
    snapshot::Workspace,
};

use super::Simulation;
use crate::rng::SeededRng;

/// All versions of the texts so far.
#[derive(Debug, Default)]
pub(super) struct WrittenTexts {
    known: Vec<FollowUpValue>,
    /// Number of edits that settled rival versions.
    pub(super) merged: usize,
}

impl Simulation {
    /// Changes a text, and checks that its author sees exactly what they wrote.
    pub(super) fn edit_text(&mut self, who: usize, seed: u64) -> Result<(), String> {
        let mut rng = SeededRng::new(seed);
        let writers: Vec<usize> =
            (0..self.names.len()).filter(|it| self.may_facilitate(&self.name(*it))).collect();
        let who = if rng.once_in(8) { who } else { *rng.one_of(&writers).unwrap_or(&who) };
        let name = self.name(who);
        let before = self.world.snapshot(&name);
        let Some(review) = before.reviews.get(&self.review) else { return Ok(()) };
        let assessment = review.assessment;
        let text = format!("Remark №{seed}.");
        let (key, value) = if rng.once_in(2) {
            let summary = WrittenSummary { text, day: review.as_of, about: String::new() };
            (FollowUpKey::Summary(review.id), Some(FollowUpValue::Summary(summary)))
        } else {
            FindingEntry::Observation(text).into_follow_up(&Name::nearest("gate"))
        };
        self.texts.known.extend(value.clone());
        self.texts.merged +=
            before.plans.values().filter(|it| it.conflicts.contains_key(&key)).count();
        let is_allowed = self.may_facilitate(&name);
        let entries = vec![(key.clone(), value.clone())];
        let written = self.world.edit(&name, Edit::FollowUp { assessment, entries });
        if written.is_ok() && !is_allowed {
            return Err(format!("{name} could edit a text"));
        }
        let plan = self.world.snapshot(&name).plans.remove(&assessment).unwrap_or_default();
        if written.is_ok()
            && (plan.follow_ups.get(&key) != value.as_ref() || plan.conflicts.contains_key(&key))
        {
            return Err(format!("{name} is shown another text than it wrote"));
        }
        self.record_saved(who, written)
    }

    /// Checks that every version of a text is one that a person wrote.
    pub(super) fn check_texts(&self, name: &str, snapshot: &Workspace) -> Result<(), String> {
        for plan in snapshot.plans.values() {
            let rivals = plan.conflicts.values().flatten().flat_map(|it| &it.value);
            let mut texts = plan.follow_ups.values().chain(rivals).filter(|it| {
                matches!(
                    it,
                    FollowUpValue::Summary(_)
                        | FollowUpValue::Finding(FindingEntry::Observation(_))
                )
            });
            if let Some(text) = texts.find(|it| !self.texts.known.contains(it)) {
                return Err(format!("{name} is shown a text that no one wrote: {text:?}"));
            }
        }
        Ok(())
    }
}
