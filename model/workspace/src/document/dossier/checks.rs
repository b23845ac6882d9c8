//! Reads the checks of all reviews, and those that were made between them.

use muster_base::ids::EditId;
use muster_scoring::answer::setting::Setting;

use super::{
    Dossier,
    entry::{DossierKey, from_json, read_setting},
};
use crate::content::{
    action::{FollowUpKey, FollowUpValue},
    check::{CheckPlace, CheckStage, StoredChecks},
};

/// Beginnings of the settings that tell of checks. Others aren't parsed.
const SETTINGS: [&str; 3] = [
    r#"{"judgement":{"check":"#,
    r#"{"judgement":{"carried":{"check":"#,
    r#"{"judgement":{"carried":"list""#,
];

/// Beginnings of the follow-ups that tell of checks.
const FOLLOW_UPS: [&str; 2] = [r#"{"follow-up":{"check"#, r#"{"follow-up":{"replaced-check":"#];

impl Dossier<'_> {
    /// Returns the checks as of `heads`, or the current ones for `None`.
    pub(crate) fn checks(self, heads: Option<&[EditId]>) -> StoredChecks {
        let mut stored = StoredChecks::default();
        let is_wanted = |rest: &str| {
            rest.split_once(',')
                .is_some_and(|(_, key)| SETTINGS.iter().any(|it| key.starts_with(it)))
        };
        for (key, values) in self.read_range(r#"{"setting":["#, heads, is_wanted) {
            let DossierKey::Setting(Some(review), key) = key else { continue };
            for setting in values.iter().filter_map(|it| read_setting(&key, &it.value)) {
                if let Setting::Judgement { key, value: Some(value) } = setting {
                    stored.legacy.add_setting(review, key, value);
                }
            }
        }
        for (key, values) in FOLLOW_UPS.iter().flat_map(|it| self.read_range(it, heads, |_| true)) {
            let DossierKey::FollowUp(key) = key else { continue };
            for value in values.iter().filter_map(|it| from_json(&it.value)) {
                stored.add_follow_up(key.clone(), value);
            }
        }
        stored
    }
}

impl StoredChecks {
    fn add_follow_up(&mut self, key: FollowUpKey, value: FollowUpValue) {
        match (key, value) {
            (FollowUpKey::CheckRecord(id), FollowUpValue::CheckRecord(record)) => {
                self.records.entry(id).or_default().push(*record);
            }
            (FollowUpKey::Check(review, question), FollowUpValue::Check(check)) => {
                self.legacy.add_check(CheckPlace::after(review), question, check);
            }
            (
                FollowUpKey::ReplacedCheck { review, question, is_after_review },
                FollowUpValue::Check(Some(check)),
            ) => {
                let stage = if is_after_review { CheckStage::After } else { CheckStage::During };
                self.legacy.replaced.insert((CheckPlace { review, stage }, question), check);
            }
            _ => {}
        }
    }
}
