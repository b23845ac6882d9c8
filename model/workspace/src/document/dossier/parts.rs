//! Parts of a dossier that are read separately, so that the cost of a review doesn't grow with the
//! others.
//!
//! Keys are sorted, and begin with their kind and review. A part is therefore a few ranges of keys.

use muster_base::{
    encoding::to_json,
    ids::{EditId, ReviewId},
};
use muster_scoring::answer::{judgement::JudgementKey, setting::SettingKey};

use super::{Dossier, DossierEntries, entry::DossierKey};
use crate::{content::action::FollowUpKey, document::DocumentEdit};

/// Beginnings of the settings that every review adds and no other inherits. Those of other reviews
/// aren't even parsed.
const NOT_INHERITED: [&str; 4] = [
    r#"{"judgement":"summary""#,
    r#"{"judgement":{"carried":"#,
    r#"{"judgement":{"check":"#,
    r#"{"judgement":{"finding":"#,
];

/// A part of a dossier. Only the views that read it have to be computed again when it changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DossierPart {
    /// The entries that concern only this review.
    Review(ReviewId),
    /// The settings, checks and ratings that later reviews depend on.
    Inherited,
    Plan,
    Requests,
}

impl DossierKey {
    fn part(&self) -> DossierPart {
        match self {
            Self::Agreed(review, _)
            | Self::Retrospect(review)
            | Self::Result(review)
            | Self::Copy(review)
            | Self::CopyPart(review, _)
            | Self::Field(review, ..) => DossierPart::Review(*review),
            Self::Setting(
                _,
                SettingKey::Judgement(JudgementKey::Check(_) | JudgementKey::Carried(_)),
            ) => DossierPart::Inherited,
            Self::Setting(Some(review), key) if !key.is_inherited() => DossierPart::Review(*review),
            Self::Setting(..)
            | Self::Ratings(..)
            | Self::FollowUp(
                FollowUpKey::CheckRecord(_)
                | FollowUpKey::Check(..)
                | FollowUpKey::ReplacedCheck { .. },
            ) => DossierPart::Inherited,
            Self::Action(..) | Self::FollowUp(_) => DossierPart::Plan,
            Self::Requests(..) => DossierPart::Requests,
        }
    }
}

impl DossierPart {
    /// Returns the parts that `edit` writes.
    pub(crate) fn written_by(edit: &DocumentEdit) -> impl Iterator<Item = Self> {
        edit.written_keys().filter_map(|it| Some(DossierKey::parse(it)?.part()))
    }
}

impl Dossier<'_> {
    /// Returns the entries of one `kind` as of `heads`, or now. A kind is the stored name of a
    /// variant of [`DossierKey`].
    pub(super) fn entries(self, kind: &str, heads: Option<&[EditId]>) -> DossierEntries {
        self.read_range(&format!(r#"{{"{kind}":"#), heads, |_| true)
    }

    /// Returns the entries of one `kind` in `review`, as of `heads` or now. Heads that haven't
    /// arrived are ignored.
    pub(crate) fn review_entries(
        self,
        kind: &str,
        review: ReviewId,
        heads: Option<&[EditId]>,
    ) -> DossierEntries {
        self.read_range(&format!(r#"{{"{kind}":[{},"#, to_json(&review)), heads, |_| true)
    }

    /// Returns the settings that were made in `review`, followed by the fields of its summary and
    /// findings.
    pub(super) fn settings_and_fields(
        self,
        review: ReviewId,
        heads: Option<&[EditId]>,
    ) -> DossierEntries {
        ["setting", "field"]
            .into_iter()
            .flat_map(|it| self.review_entries(it, review, heads))
            .collect()
    }

    /// Returns the settings that `review` can inherit. For `None` they include those from before
    /// the first review.
    pub(super) fn inherited_entries(
        self,
        review: Option<ReviewId>,
        heads: Option<&[EditId]>,
    ) -> DossierEntries {
        let own_scope = review.map(|it| to_json(&it));
        let mut entries = self.read_range(r#"{"setting":["#, heads, |rest| {
            rest.split_once(',').is_some_and(|(scope, key)| {
                own_scope.as_deref() != Some(scope)
                    && !NOT_INHERITED.iter().any(|it| key.starts_with(it))
            })
        });
        entries.retain(
            |(entry, _)| matches!(entry, DossierKey::Setting(of, key) if *of == review || key.is_inherited()),
        );
        entries
    }

    pub(super) fn read_range(
        self,
        prefix: &str,
        heads: Option<&[EditId]>,
        is_wanted: impl Fn(&str) -> bool,
    ) -> DossierEntries {
        let read = |(key, values): (String, _)| Some((DossierKey::parse(&key)?, values));
        self.0.entries(prefix, heads, is_wanted).into_iter().filter_map(read).collect()
    }
}
