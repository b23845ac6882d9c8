//! Random edits of the summary and of a finding. Each adds one sentence that is unique, and some delete a suggested one.

use std::collections::BTreeSet;

use muster_base::ids::Name;
use muster_model::{
    content::{
        edit::Edit,
        patch::{Patch, TextField},
    },
    snapshot::Workspace,
};
use muster_scoring::answer::judgement::{Finding, JudgementKey, JudgementValue};

use super::Simulation;
use crate::rng::SeededRng;

/// The wording with which all devices begin. Only the sentences that begin with “Optional” are ever deleted.
const SUGGESTION: &str = "Die Tür ist offen. Optional 🦀. Backups are untested. Optional too.";

/// All versions of the texts so far.
#[derive(Debug, Default)]
pub(super) struct WrittenTexts {
    known: BTreeSet<String>,
    /// Number of versions that no single device wrote.
    pub(super) merged: usize,
}

fn written_parts() -> [(JudgementKey, TextField); 2] {
    [
        (JudgementKey::Summary, TextField::Summary),
        (JudgementKey::Finding(Name::nearest("gate")), TextField::Observation),
    ]
}

fn sentences(text: &str) -> Vec<&str> {
    text.split_inclusive('.').map(str::trim).collect()
}

impl Simulation {
    /// Changes a text, and checks that its author sees exactly what they wrote.
    pub(super) fn edit_text(&mut self, who: usize, seed: u64) -> Result<(), String> {
        let mut rng = SeededRng::new(seed);
        let writers: Vec<usize> =
            (0..self.names.len()).filter(|it| self.may_facilitate(&self.name(*it))).collect();
        let who = if rng.once_in(8) { who } else { *rng.one_of(&writers).unwrap_or(&who) };
        let name = self.name(who);
        let [summary, finding] = written_parts();
        let (key, field) = if rng.once_in(2) { summary } else { finding };
        let content = |text: String| {
            if field == TextField::Summary {
                JudgementValue::Summary { text, about: String::new() }
            } else {
                JudgementValue::Finding(Finding { observation: text, ..Finding::default() })
            }
        };
        let before = self.stored_part(&name, &key);
        let shown = before.as_ref().map_or_else(|| SUGGESTION.to_owned(), |it| field.read(it));
        let (mut changed, remark) = (sentences(&shown), format!("Remark №{seed}."));
        changed.retain(|it| !(it.starts_with("Optional") && rng.once_in(3)));
        changed.insert(rng.below(changed.len() + 1), &remark);
        if before.is_some() && self.texts.known.insert(shown.clone()) {
            self.texts.merged += 1;
        }
        self.texts.known.insert(changed.join(" "));
        let after = Some(content(changed.join(" ")));
        let patches = vec![Patch {
            key: key.clone(),
            before,
            after: after.clone(),
            origin: content(String::new()),
            shown: [(field, shown)].into(),
            is_incidental: false,
            settles_conflict: false,
        }];
        let is_allowed = self.may_facilitate(&name);
        let written = self.world.edit(&name, Edit::Patch { review: self.review, patches });
        if written.is_ok() && !is_allowed {
            return Err(format!("{name} could edit a text"));
        }
        if written.is_ok() && self.stored_part(&name, &key) != after {
            return Err(format!("{name} is shown another text than it wrote"));
        }
        self.record_saved(who, written)
    }

    fn stored_part(&mut self, name: &str, key: &JudgementKey) -> Option<JudgementValue> {
        self.world.snapshot(name).reviews.get(&self.review)?.settings.judged(key).cloned()
    }

    /// Checks that the texts have no conflict, and that no sentence is doubled or torn.
    pub(super) fn check_texts(&self, name: &str, snapshot: &Workspace) -> Result<(), String> {
        let Some(review) = snapshot.reviews.get(&self.review) else { return Ok(()) };
        let is_whole = |sentence: &str| {
            let number = sentence.strip_prefix("Remark №").and_then(|it| it.strip_suffix('.'));
            number.is_some_and(|it| it.parse::<u64>().is_ok())
                || sentences(SUGGESTION).contains(&sentence)
        };
        for (key, field) in written_parts() {
            let Some(part) = review.settings.judgement.get(&key) else { continue };
            let text = part.now.value.as_ref().map(|it| field.read(it)).unwrap_or_default();
            let mut seen = BTreeSet::new();
            let is_intact = sentences(&text).into_iter().all(|it| is_whole(it) && seen.insert(it))
                && sentences(SUGGESTION)
                    .iter()
                    .all(|it| it.starts_with("Optional") || seen.contains(it));
            if !is_intact || !part.conflicting_values.is_empty() {
                return Err(format!("{name} is shown a badly merged text: {part:?}"));
            }
        }
        Ok(())
    }
}
