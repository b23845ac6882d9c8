//! The entries of a board that this version knows.

use muster_scoring::answer::setting::SettingKey;

use super::{
    Board,
    entry::{BoardKey, from_json, read_action_entry, read_setting, read_status_report},
    fields::{is_known_base, is_known_field},
};
use crate::{
    content::{
        action::FollowUpValue, agreement::Agreement, retrospect::Retrospect, summary::SignedSummary,
    },
    document::known::is_fully_read,
};

impl Board<'_> {
    /// Returns whether this version reads `key` and all of its `text`.
    pub(in crate::document) fn is_known_entry(key: &str, text: &str) -> bool {
        match BoardKey::parse(key) {
            Some(BoardKey::Agreed(..)) => is_fully_read(text, from_json::<Option<Agreement>>(text)),
            Some(BoardKey::Field(_, part, name)) => is_known_field(&part, &name, text),
            Some(BoardKey::Setting(Some(_), SettingKey::Judgement(part)))
                if is_known_base(&part, text) =>
            {
                true
            }
            Some(BoardKey::Setting(_, about)) => is_fully_read(text, read_setting(&about, text)),
            Some(BoardKey::Action(_, field)) => read_action_entry(&field, text).is_some_and(|it| {
                read_status_report(text).is_some() || is_fully_read(text, Some(it))
            }),
            Some(BoardKey::Requests(..)) => from_json::<String>(text).is_some(),
            Some(BoardKey::Retrospect(_)) => is_fully_read(text, from_json::<Retrospect>(text)),
            Some(BoardKey::Result(_)) => {
                is_fully_read(text, from_json::<Option<SignedSummary>>(text))
            }
            Some(BoardKey::FollowUp(_)) => {
                is_fully_read(text, from_json::<Option<FollowUpValue>>(text))
            }
            None => false,
        }
    }
}
