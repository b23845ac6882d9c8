//! Entries of a dossier: their keys and texts, both JSON.

use muster_base::{
    encoding::to_json,
    ids::{ActionId, KeyId, NodeId, ReviewId},
    work,
};
use muster_scoring::answer::{
    judgement::JudgementKey,
    setting::{Setting, SettingKey},
};
use serde::{Deserialize, Serialize, de::DeserializeOwned};

use super::DossierEdit;
use crate::content::action::{ActionEntry, ActionField, ActionState, FollowUpKey};

/// Key of an entry in a dossier. The document stores it as text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum DossierKey {
    Agreed(ReviewId, NodeId),
    /// A setting, with the review in which it was made; `None` if it was made before the first
    /// review.
    Setting(Option<ReviewId>, SettingKey),
    /// A field of an action, by name. A later version may have more fields.
    Action(ActionId, String),
    /// Requests to guests, with the key that seals them. The entry can't be overwritten.
    Requests(KeyId, RequestsId),
    Retrospect(ReviewId),
    Result(ReviewId),
    Copy(ReviewId),
    CopyPart(ReviewId, usize),
    Ratings(ReviewId, usize),
    FollowUp(FollowUpKey),
    /// A field of the summary or of a finding, by name.
    Field(ReviewId, JudgementKey, String),
}

/// Id of an entry of requests, derived from the edit that writes it, so that no later edit can
/// overwrite the entry.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RequestsId {
    /// The `start` of the edit: a logical clock, higher than that of all its ancestors.
    pub(super) start: u32,
    /// Tells apart several entries of one edit: the index in the list passed to
    /// `Dossier::prepare_edit`.
    pub(super) number: u32,
}

/// Status of an action as reported by a member who isn't a facilitator. It counts if the action was
/// assigned to them.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum StatusReport {
    Reported(ActionState),
}

impl DossierKey {
    /// Returns the key that `edit` writes; only requests use `id`.
    pub(super) fn for_edit(edit: &DossierEdit, id: RequestsId) -> Self {
        match edit {
            DossierEdit::Agree { review, question, .. } => Self::Agreed(*review, question.clone()),
            DossierEdit::Requests { key, .. } => Self::Requests(*key, id),
            DossierEdit::Retrospect { review, .. } => Self::Retrospect(*review),
            DossierEdit::Result { review, .. } => Self::Result(*review),
            DossierEdit::Copy { review, .. } => Self::Copy(*review),
            DossierEdit::CopyPart { review, number, .. } => Self::CopyPart(*review, *number),
            DossierEdit::Ratings { review, number, .. } => Self::Ratings(*review, *number),
            DossierEdit::FollowUp((key, _)) => Self::FollowUp(key.clone()),
            DossierEdit::Set { review, setting } => Self::Setting(*review, setting.key()),
            DossierEdit::Plan { action, entry } => {
                Self::Action(*action, entry.field().name().to_owned())
            }
            DossierEdit::ReportStatus { action, .. } => {
                Self::Action(*action, ActionField::Status.name().to_owned())
            }
        }
    }

    /// Reads a key; `None` if this version doesn't know such a key.
    pub(super) fn parse(key: &str) -> Option<Self> {
        work::count(|it| &it.dossier_keys_parsed);
        let parsed: Self = from_json(key)?;
        // Only the canonical spelling is accepted, so that two different texts never stand for the
        // same key.
        (parsed.to_text() == key).then_some(parsed)
    }

    pub(crate) fn to_text(&self) -> String {
        to_json(self)
    }

    /// Returns the id in the key of requests; `None` for other keys.
    pub(super) fn requests_id(key: &str) -> Option<RequestsId> {
        if let Self::Requests(_, id) = Self::parse(key)? { Some(id) } else { None }
    }
}

/// Returns the text that `edit` puts under its key.
pub(super) fn entry_text(edit: &DossierEdit) -> String {
    match edit {
        DossierEdit::Agree { agreed, .. } => to_json(agreed),
        DossierEdit::Retrospect { retrospect, .. } => to_json(retrospect),
        DossierEdit::Result { summary, .. } => to_json(summary),
        DossierEdit::Copy { header, .. } => to_json(header),
        DossierEdit::CopyPart { part, .. } => to_json(part),
        DossierEdit::Ratings { part, .. } => to_json(part),
        DossierEdit::FollowUp((_, value)) => to_json(value),
        DossierEdit::Set { setting, .. } => to_json(setting),
        DossierEdit::Plan { entry, .. } => to_json(entry),
        DossierEdit::Requests { sealed, .. } => to_json(sealed),
        DossierEdit::ReportStatus { status, .. } => to_json(&StatusReport::Reported(*status)),
    }
}

/// Reads the setting under `key`; `None` where this version can't read it.
pub(crate) fn read_setting(key: &SettingKey, text: &str) -> Option<Setting> {
    from_json(text).filter(|it: &Setting| it.key() == *key)
}

/// Reads the content of the field of an action called `field`; `None` where this version can't read
/// it.
pub(super) fn read_action_entry(field: &str, text: &str) -> Option<ActionEntry> {
    let entry = from_json(text).or_else(|| read_status_report(text).map(ActionEntry::Status));
    entry.filter(|it| it.field().name() == field)
}

/// Reads the status of an action from a [`StatusReport`]; `None` for other texts.
pub(super) fn read_status_report(text: &str) -> Option<ActionState> {
    let StatusReport::Reported(status) = from_json(text)?;
    Some(status)
}

/// Reads a text; `None` where this version can't read it.
pub(crate) fn from_json<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_str(text).ok()
}
