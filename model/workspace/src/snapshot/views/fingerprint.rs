//! Fingerprint of a result: a code that members read to each other. Equal codes mean equal inputs
//! and tier.

use std::collections::BTreeMap;

use muster_base::{
    encoding::to_postcard,
    ids::{EditId, FrameworkHash, MemberId, NodeId, ReviewId, RungId},
    time::Date,
};
use muster_scoring::answer::{
    judgement::JudgementKey,
    setting::{EffectiveSetting, ReviewSettings},
};
use serde::Serialize;

use crate::{
    content::{agreement::Agreement, check::CheckPlace},
    document::DossierView,
    snapshot::rating::EarlierJudgement,
};

/// Letters that neither look nor sound alike.
const LETTERS: [char; 16] =
    ['A', 'C', 'F', 'H', 'J', 'K', 'M', 'N', 'P', 'Q', 'R', 'T', 'U', 'W', 'X', 'Y'];

/// The inputs of a review's result that the fingerprint covers.
pub(super) struct FingerprintInputs<'a> {
    pub(super) review: ReviewId,
    pub(super) framework: FrameworkHash,
    /// The heads that count in each lane in which anything counts.
    pub(super) lanes: BTreeMap<MemberId, Vec<EditId>>,
    pub(super) dossier: &'a DossierView,
    pub(super) settings: &'a ReviewSettings,
    pub(super) earlier: &'a EarlierJudgement,
    pub(super) as_of: Date,
}

impl FingerprintInputs<'_> {
    /// Returns the hash of all of it, without authors and times.
    pub(super) fn hash(&self) -> blake3::Hash {
        let agreed = self.dossier.agreed.iter().map(|(question, values)| {
            (question, values.iter().map(|(agreement, _, _)| agreement).collect())
        });
        let agreed: BTreeMap<&NodeId, Vec<&Agreement>> = agreed.collect();
        let ReviewSettings { baselines, facts, targets, judgement, .. } = self.settings;
        let baselines = baselines.as_ref().map(EffectiveSetting::values);
        let settings = (baselines, setting_values(facts), setting_values(targets));
        let mut scored = hash_value(
            "muster inputs v1",
            &(self.framework, &self.lanes, agreed, self.as_of, settings),
        );
        let EarlierJudgement { checks, log, ratings, is_format_3, .. } = self.earlier;
        if !is_format_3 && !checks.is_empty() {
            let checks: Vec<_> = checks
                .iter()
                .map(|(question, check)| (question, check, ratings.get(question)))
                .collect();
            scored = hash_value("muster checks v1", &(scored.as_bytes(), checks));
        }
        // The checks of older formats are among the settings.
        let place = CheckPlace::during(self.review);
        let own: Vec<_> = log
            .all()
            .filter(|it| !it.is_legacy && (it.place == place || it.withdrawn == Some(place)))
            .map(|it| (&it.question, &it.check, &it.retests, it.is_withdrawn()))
            .collect();
        if !own.is_empty() {
            scored = hash_value("muster check records v1", &(scored.as_bytes(), own));
        }
        let mut judgement = setting_values(judgement);
        // Merely beginning a correction doesn't change the fingerprint.
        judgement.retain(|key, _| **key != JudgementKey::FindingNumbers);
        if judgement.is_empty() {
            return scored;
        }
        hash_value("muster judgement v1", &(scored.as_bytes(), judgement))
    }
}

fn setting_values<K: Ord, T>(
    settings: &BTreeMap<K, EffectiveSetting<T>>,
) -> BTreeMap<&K, Vec<Option<&T>>> {
    settings.iter().map(|(name, setting)| (name, setting.values())).collect()
}

/// Returns four groups of four letters for these inputs and this tier.
pub(crate) fn fingerprint_text(inputs: &blake3::Hash, tier: Option<&RungId>) -> String {
    let hash = hash_value("muster fingerprint v1", &(inputs.as_bytes(), tier));
    let mut out = String::new();
    for (i, byte) in hash.as_bytes().iter().take(8).enumerate() {
        if i > 0 && i % 2 == 0 {
            out.push('-');
        }
        let letters = [byte >> 4, byte & 15].map(|it| LETTERS.get(usize::from(it)));
        out.extend(letters.into_iter().flatten());
    }
    out
}

fn hash_value(context: &str, value: &impl Serialize) -> blake3::Hash {
    let bytes = to_postcard(value);
    blake3::Hash::from_bytes(blake3::derive_key(context, &bytes))
}
