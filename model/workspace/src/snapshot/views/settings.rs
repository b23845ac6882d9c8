//! Finds the settings that apply to a review: targets, baselines, and *facts* (numbers that a
//! framework asks for).
//!
//! A setting is stored with the review in which it was made, its *scope*. Later reviews inherit it
//! until it is set again: a target from “2026 H1” also applies in “2026 H2”.
//! [`SettingKey::is_inherited`] names the exceptions.

use std::collections::BTreeSet;

use muster_base::ids::{AssessmentId, Name, ReviewId};
use muster_scoring::answer::{
    judgement::JudgementKey,
    setting::{AuthoredSetting, EffectiveSetting, ReviewSettings, Setting, SettingKey},
};

use super::WorkspaceViews;
use crate::{
    content::check::{CheckPlace, CheckRecord},
    control::fold::{ControlState, FoldedReview},
    document::{AuthoredValue, DossierEdit, SettingsPage},
};

/// Scopes in which to look for a setting, in this order: the review itself, earlier reviews from
/// the latest to the first, and `None` for settings made before the first review.
pub(super) type SettingScopes = Vec<Option<ReviewId>>;

impl WorkspaceViews {
    /// Returns the entries that take back what the correction of the review `id` would pass on to
    /// the next review. `None` if it isn't being corrected, or its dossier is incomplete.
    pub fn entries_before_correction(&self, id: ReviewId) -> Option<Vec<DossierEdit>> {
        let control = self.control();
        let folded = control.review(id)?;
        let finish = folded.last_finish()?;
        let correction = folded.open_correction()?;
        let dossier =
            self.dossier(folded.assessment).filter(|it| it.0.has_edits(&finish.state.dossier))?;
        let heads = dossier.heads_until(id, &finish.state.dossier, correction.at);
        let before = dossier.settings(Some(id), Some(heads.as_slice()));
        let current = dossier.settings(Some(id), None);
        let scopes = setting_scopes(control, folded.assessment, Some(id));
        let mut edits = Vec::new();
        for ((scope, key), values) in &current {
            if *scope != Some(id) || !reaches_next_review(key) {
                continue;
            }
            let own = before.get(&(*scope, key.clone()));
            let mut earlier_scopes = scopes.iter().filter(|it| *it != scope);
            let inherited = earlier_scopes.find_map(|it| current.get(&(*it, key.clone())));
            let old = own.or(inherited).and_then(|it| it.first());
            let old = old.map_or_else(|| key.clone().into_cleared(), |it| it.value.clone());
            if own != Some(values) && values.iter().any(|it| it.value != old) {
                edits.push(DossierEdit::Set { review: Some(id), setting: old });
            }
        }

        let framework =
            self.frameworks.get(&control.assessments.get(&folded.assessment)?.framework)?;
        let ordinal = |place: CheckPlace| Some(control.reviews.get(&place.review)?.ordinal);
        let before = dossier.checks(Some(&heads)).log(framework, ordinal);
        let place = CheckPlace::during(id);
        for check in dossier.checks(None).log(framework, ordinal).all() {
            if check.is_legacy || (check.place != place && check.withdrawn != Some(place)) {
                continue;
            }
            // A check that the correction added stays in the record.
            let old = before.get(check.id).map_or_else(
                || CheckRecord { withdrawn: Some(place), ..check.record.clone() },
                |it| it.record.clone(),
            );
            if old != check.record {
                edits.push(DossierEdit::FollowUp(old.into_follow_up(check.id)));
            }
        }
        Some(edits)
    }
}

/// Returns whether the next review takes over a value under `key` that came after the closing. The
/// author line is left out, because it passes only to the member who wrote it.
fn reaches_next_review(key: &SettingKey) -> bool {
    matches!(key, SettingKey::Judgement(JudgementKey::Check(_) | JudgementKey::Finding(_)))
        || (key.is_inherited() && *key != SettingKey::Judgement(JudgementKey::PreparedBy))
}

/// Returns the scopes that apply to `review`; those of the next review of `assessment`, if it is
/// `None`.
///
/// The targets of an imported review go when it is removed. Only reviews that were closed before
/// that keep them.
pub(super) fn setting_scopes(
    control: &ControlState,
    assessment: AssessmentId,
    review: Option<ReviewId>,
) -> SettingScopes {
    let folded = review.and_then(|it| control.reviews.get(&it));
    let until = folded.map(|it| it.ordinal);
    let closed_at = folded.and_then(|it| Some(it.finishes.first()?.at));
    let is_withdrawn = |review: &FoldedReview| {
        review.date.is_some_and(|it| it.imported)
            && review.removed.is_some_and(|removed| closed_at.is_none_or(|at| at >= removed.at))
    };
    let of_assessment = control.reviews.values().filter(|it| it.assessment == assessment);
    let mut reviews: Vec<(usize, ReviewId)> = of_assessment
        .filter(|it| until.is_none_or(|until| it.ordinal <= until) && !is_withdrawn(it))
        .map(|it| (it.ordinal, it.id))
        .collect();
    reviews.sort_unstable();
    reviews.into_iter().rev().map(|(_, id)| Some(id)).chain([None]).collect()
}

/// Returns the settings in `page` that apply to `review`, or to the next one if it is `None`.
/// `scopes` are its scopes.
pub(super) fn effective_settings(
    control: &ControlState,
    page: &SettingsPage,
    scopes: &SettingScopes,
    review: Option<ReviewId>,
) -> ReviewSettings {
    let mut out = ReviewSettings::default();
    let keys: BTreeSet<&SettingKey> = page.keys().map(|(_, key)| key).collect();
    for key in keys {
        let mut scopes =
            scopes.iter().filter(|it| key.is_inherited() || (review.is_some() && **it == review));
        let nearest = scopes.find_map(|since| Some((*since, page.get(&(*since, key.clone()))?)));
        let Some((since, values)) = nearest else { continue };
        match key {
            SettingKey::Target(node) => {
                let setting = effective_setting(control, since, values, |it| match it {
                    Setting::Target { target_level, .. } => target_level.clone(),
                    Setting::Baselines(_) | Setting::Fact { .. } | Setting::Judgement { .. } => {
                        None
                    }
                });
                out.targets.extend(setting.map(|it| (node.clone(), it)));
            }
            SettingKey::Baselines => {
                out.baselines = effective_setting(control, since, values, |it| match it {
                    Setting::Baselines(names) => Some(names.clone()),
                    Setting::Target { .. } | Setting::Fact { .. } | Setting::Judgement { .. } => {
                        None
                    }
                });
                // No baselines mean all questions, as if they had never been set.
                let is_everything = |it: &EffectiveSetting<BTreeSet<Name>>| {
                    it.conflicting_values.is_empty()
                        && it.now.value.as_ref().is_none_or(BTreeSet::is_empty)
                };
                out.baselines.take_if(|it| is_everything(it));
            }
            SettingKey::Fact(id) => {
                let setting = effective_setting(control, since, values, |it| match it {
                    Setting::Fact { number, .. } => number.clone(),
                    Setting::Target { .. } | Setting::Baselines(_) | Setting::Judgement { .. } => {
                        None
                    }
                });
                out.facts.extend(setting.map(|it| (id.clone(), it)));
            }
            SettingKey::Judgement(key) => {
                let setting = effective_setting(control, since, values, |it| match it {
                    Setting::Judgement { value, .. } => value.clone(),
                    Setting::Target { .. } | Setting::Baselines(_) | Setting::Fact { .. } => None,
                });
                out.judgement.extend(setting.map(|it| (key.clone(), it)));
            }
        }
    }
    out
}

/// Combines the concurrent `values` of one setting, made in the scope `since`. The first one
/// counts, and differing ones are conflicts.
///
/// Returns `None` if the setting was cleared and there is no conflict.
fn effective_setting<T: PartialEq>(
    control: &ControlState,
    since: Option<ReviewId>,
    values: &[AuthoredValue<Setting>],
    read: impl Fn(&Setting) -> Option<T>,
) -> Option<EffectiveSetting<T>> {
    let mut authored = values.iter().map(|it| AuthoredSetting {
        value: read(&it.value),
        by: control.member_id_of(&it.device),
        at: it.at,
    });
    let now = authored.next()?;
    let conflicting_values: Vec<AuthoredSetting<T>> =
        authored.filter(|it| it.value != now.value).collect();
    (now.value.is_some() || !conflicting_values.is_empty()).then_some(EffectiveSetting {
        now,
        conflicting_values,
        since,
    })
}
