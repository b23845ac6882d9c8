//! Reads the checks of all reviews, and those that were made between them.

use muster_base::ids::{EditId, NodeId, ReviewId};
use muster_scoring::answer::{
    judgement::{CarriedContent, CarriedKey, Check, JudgementKey, JudgementValue},
    setting::Setting,
};

use super::{
    Dossier,
    entry::{DossierKey, from_json, read_setting},
};
use crate::content::{
    action::{FollowUpKey, FollowUpValue},
    check::{CheckStage, StoredChecks},
};

/// Beginnings of the settings that tell of checks. Others aren't parsed.
const SETTINGS: [&str; 3] = [
    r#"{"judgement":{"check":"#,
    r#"{"judgement":{"carried":{"check":"#,
    r#"{"judgement":{"carried":"list""#,
];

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
                    stored.add_setting(review, key, value);
                }
            }
        }
        for (key, values) in self.read_range(r#"{"follow-up":{"check":"#, heads, |_| true) {
            let DossierKey::FollowUp(FollowUpKey::Check(review, question)) = key else { continue };
            for written in values {
                if let Some(FollowUpValue::Check(check)) = from_json(&written.value) {
                    stored.add_check(review, CheckStage::After, question.clone(), check);
                }
            }
        }
        stored
    }
}

impl StoredChecks {
    fn add_setting(&mut self, review: ReviewId, key: JudgementKey, value: JudgementValue) {
        match (key, value) {
            (JudgementKey::Check(question), JudgementValue::Check(check)) => {
                self.add_check(review, CheckStage::During, question, Some(check));
            }
            (JudgementKey::Check(question), _) => {
                self.add_check(review, CheckStage::During, question, None);
            }
            (JudgementKey::Carried(CarriedKey::Check(question)), JudgementValue::Carried(copy)) => {
                if let CarriedContent::Check(check) = &copy.content {
                    self.add_check(review, CheckStage::Before, question, Some(check.clone()));
                }
            }
            (JudgementKey::Carried(CarriedKey::List), _) => {
                self.complete_copies.insert(review);
            }
            _ => {}
        }
    }

    fn add_check(
        &mut self,
        review: ReviewId,
        stage: CheckStage,
        question: NodeId,
        check: Option<Check>,
    ) {
        self.places.entry((review, stage)).or_default().entry(question).or_default().extend(check);
    }
}
