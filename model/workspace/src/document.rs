//! Lanes and dossiers: documents that several devices write offline and that end up the same on
//! every device.
//!
//! Devices exchange a [`DocumentEdit`]: texts to put under keys, and the edits that its author had
//! seen. Each device applies it to its own [`SharedDocument`]. A [`Lane`] reads and writes such
//! texts as answers, a [`Dossier`] as shared decisions.

pub(crate) mod answer_free_text;
pub(crate) mod dossier;
mod dossier_view;
pub(crate) mod edit;
mod export;
pub(crate) mod known;
pub(crate) mod lane;
mod shared_document;

use muster_base::{
    ids::{DeviceId, EditId},
    time::Timestamp,
};

pub(crate) use self::dossier::DossierPart;
pub use self::{
    answer_free_text::AnswerFreeText,
    dossier::{Dossier, DossierEdit, SettingsPage},
    dossier_view::{
        ConflictContent, ConflictingAgreements, ConflictingValue, DossierView, LateDecision,
    },
    edit::{DocumentEdit, EditError, InvalidEdit},
    export::{ExportedValue, export_document},
    lane::Lane,
    shared_document::{DocumentKind, SharedDocument},
};

/// A value in a document, with the device and the edit that wrote it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AuthoredValue<T> {
    pub value: T,
    /// The device that wrote it.
    pub device: DeviceId,
    /// The moment that the author claimed.
    pub at: Timestamp,
    /// The edit that wrote it.
    pub edit: EditId,
}

/// A value that was written at some time, and the values that it replaced.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PastValue<T> {
    pub written: AuthoredValue<T>,
    /// Values that the author had seen under the key: several after a conflict, none for the first
    /// value.
    pub replaced: Vec<AuthoredValue<T>>,
}

impl<T> AuthoredValue<T> {
    pub(crate) fn with_value<U>(&self, value: U) -> AuthoredValue<U> {
        AuthoredValue { value, device: self.device, at: self.at, edit: self.edit }
    }
}

#[cfg(test)]
mod tests;
