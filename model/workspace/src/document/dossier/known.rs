//! The entries of a dossier that this version knows.

use muster_scoring::answer::setting::SettingKey;

use super::{
    Dossier,
    entry::{DossierKey, from_json, read_setting},
};
use crate::{
    content::{
        action::{FollowUpKey, FollowUpValue},
        agreement::Agreement,
        last_ratings::RatingsPart,
    },
    document::known::is_fully_read,
    legacy::fields::{is_known_base, is_known_field},
};

impl Dossier<'_> {
    /// Returns whether this version reads `key` and all of its `text`, as far as a result may
    /// depend on them.
    ///
    /// None depends on actions or findings, and a stored result that can't be read is calculated
    /// again.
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
            Some(DossierKey::FollowUp(FollowUpKey::CheckRecord(_) | FollowUpKey::Check(..))) => {
                is_fully_read(text, from_json::<Option<FollowUpValue>>(text))
            }
            Some(DossierKey::Ratings(..)) => is_fully_read(text, from_json::<RatingsPart>(text)),
            Some(DossierKey::Requests(..)) => from_json::<String>(text).is_some(),
            Some(
                DossierKey::Retrospect(_)
                | DossierKey::Result(_)
                | DossierKey::Copy(_)
                | DossierKey::CopyPart(..)
                | DossierKey::Action(..)
                | DossierKey::FollowUp(_),
            ) => true,
            None => key.starts_with(r#"{"follow-up":"#),
        }
    }
}
