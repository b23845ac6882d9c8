//! The entries of a dossier that this version knows.

use muster_scoring::answer::setting::SettingKey;

use super::{
    Dossier,
    entry::{DossierKey, from_json, read_action_entry, read_setting, read_status_report},
    fields::{is_known_base, is_known_field},
};
use crate::{
    content::{
        action::FollowUpValue, agreement::Agreement, retrospect::Retrospect, summary::SignedSummary,
    },
    document::known::is_fully_read,
};

impl Dossier<'_> {
    /// Returns whether this version reads `key` and all of its `text`.
    pub(in crate::document) fn is_known_entry(key: &str, text: &str) -> bool {
        match DossierKey::parse(key) {
            Some(DossierKey::Agreed(..)) => {
                is_fully_read(text, from_json::<Option<Agreement>>(text))
            }
            Some(DossierKey::Field(_, part, name)) => is_known_field(&part, &name, text),
            Some(DossierKey::Setting(Some(_), SettingKey::Judgement(part)))
                if is_known_base(&part, text) =>
            {
                true
            }
            Some(DossierKey::Setting(_, about)) => is_fully_read(text, read_setting(&about, text)),
            Some(DossierKey::Action(_, field)) => {
                read_action_entry(&field, text).is_some_and(|it| {
                    read_status_report(text).is_some() || is_fully_read(text, Some(it))
                })
            }
            Some(DossierKey::Requests(..)) => from_json::<String>(text).is_some(),
            Some(DossierKey::Retrospect(_)) => is_fully_read(text, from_json::<Retrospect>(text)),
            Some(DossierKey::Result(_)) => {
                is_fully_read(text, from_json::<Option<SignedSummary>>(text))
            }
            Some(DossierKey::FollowUp(_)) => {
                is_fully_read(text, from_json::<Option<FollowUpValue>>(text))
            }
            None => false,
        }
    }
}
