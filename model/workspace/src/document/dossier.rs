//! Dossiers: the shared decisions of one assessment.
//!
//! A dossier maps keys to texts, both JSON (see `entry`). It holds agreed answers, settings and the
//! fields of actions. A key has several current values if devices wrote it concurrently; the first
//! one counts. A closed review reads the dossier as of the *heads* (latest edits) that its closing
//! names.

mod checks;
pub(crate) mod entry;
mod known;
mod parts;
mod plan;
mod signed_copy;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{ActionId, DeviceId, EditId, KeyId, MemberId, NodeId, ReviewId, StreamId},
    time::Timestamp,
};
use muster_scoring::answer::{
    judgement::JudgementKey,
    setting::{Setting, SettingKey},
};

use self::entry::{
    DossierKey, RequestsId, entry_text, from_json, read_setting, read_status_report,
};
pub(crate) use self::parts::DossierPart;
use super::{
    AuthoredValue, ConflictContent, ConflictingValue, DocumentEdit, DossierView, InvalidEdit,
    LateDecision, PastValue,
    edit::{EditContent, latest_parents},
    shared_document::SharedDocument,
};
use crate::content::{
    action::{ActionEntry, ActionField, ActionState, FollowUpEntry},
    agreement::{Agreement, SharedDecision},
    last_ratings::RatingsPart,
    retrospect::Retrospect,
    signed_copy::{CopyHeader, CopyPart},
    summary::SignedSummary,
};

/// The shared decisions of one assessment: a document that several people write.
#[derive(Debug, Clone, Copy)]
pub struct Dossier<'a>(pub &'a SharedDocument);

/// An entry to write in a dossier. Several can travel in one edit of the document.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DossierEdit {
    /// Records what the group agreed on.
    Agree {
        review: ReviewId,
        question: NodeId,
        /// The agreed answer; `None` takes it back.
        agreed: Option<Agreement>,
    },
    /// Changes a setting.
    Set {
        /// First review that it applies to; `None` if it applies to all reviews.
        review: Option<ReviewId>,
        setting: Setting,
    },
    /// Writes a field of an action.
    Plan { action: ActionId, entry: ActionEntry },
    /// Writes the status of an action that is assigned to the author, who may have no right to
    /// plan.
    ReportStatus { action: ActionId, status: ActionState },
    /// Writes a follow-up.
    FollowUp(FollowUpEntry),
    /// Adds requests to guests. Their secrets and addresses are sealed with `key`, which only
    /// facilitators have.
    Requests { key: KeyId, sealed: String },
    /// Stores the comparison with earlier reviews that is about to be signed.
    Retrospect { review: ReviewId, retrospect: Box<Retrospect> },
    /// Stores the summary of the result that is about to be signed.
    Result { review: ReviewId, summary: Option<Box<SignedSummary>> },
    /// Stores the header of the signed copy.
    Copy { review: ReviewId, header: Box<CopyHeader> },
    /// Stores a part of the signed copy. They are numbered from 0.
    CopyPart { review: ReviewId, number: usize, part: CopyPart },
    /// Stores a part of the last ratings. They are numbered from 0.
    Ratings { review: ReviewId, number: usize, part: RatingsPart },
}

/// Settings by the review in which they were made (`None`: before the first review) and by key.
/// Each has all its concurrent values; the first one counts.
pub type SettingsPage = BTreeMap<(Option<ReviewId>, SettingKey), Vec<AuthoredValue<Setting>>>;

/// Entries of a dossier with their current values, the value that counts first.
pub(crate) type DossierEntries = Vec<(DossierKey, Vec<AuthoredValue<String>>)>;

impl Dossier<'_> {
    /// Returns whether an edit with the logical clock `start` may write an entry under `key`.
    ///
    /// The key of requests contains the `start` of the edit that wrote it. All descendants of that
    /// edit have a higher one, so none of them can overwrite them.
    pub(super) fn allows_key(key: &str, start: u32) -> bool {
        DossierKey::requests_id(key).is_none_or(|it| it.start == start)
    }

    /// Encodes `edits` as one [`DocumentEdit`]. The document only changes when that is applied.
    ///
    /// Its only parents are the author's last edit and the edits whose values it replaces, not all
    /// heads. So if a member is removed and their edits expire, unrelated edits by other members
    /// don't depend on them.
    pub fn prepare_edit(
        self,
        author: DeviceId,
        at: Timestamp,
        edits: &[DossierEdit],
    ) -> Result<Vec<u8>, InvalidEdit> {
        let parents = self.parents_for(author, edits);
        let entries = entries_of(edits, self.0.next_start(&parents))?;
        self.0.prepare_edit(at, parents, entries)
    }

    /// Encodes `edits` that are too large for one [`DocumentEdit`] of `stream` as several. Each
    /// follows the one before, so that they can be applied together.
    pub fn prepare_chain(
        self,
        stream: StreamId,
        author: DeviceId,
        at: Timestamp,
        edits: &[DossierEdit],
    ) -> Result<Vec<Vec<u8>>, InvalidEdit> {
        let mut parents = self.parents_for(author, edits);
        let mut start = self.0.next_start(&parents);
        let mut chain = Vec::new();
        let mut parts = vec![edits];
        while let Some(part) = parts.pop() {
            let entries = entries_of(part, start)?;
            let content = EditContent { parents: parents.clone(), start, at, entries };
            match content.encode() {
                Err(InvalidEdit::TooLarge) if part.len() > 1 => {
                    parts.extend(part.chunks(part.len().div_ceil(2)).rev());
                }
                encoded => {
                    let bytes = encoded?;
                    parents = vec![content.edit_id(stream, author, &bytes)];
                    start = content.entries.keys().fold(start, |it, _| it.saturating_add(1));
                    chain.push(bytes);
                }
            }
        }
        Ok(chain)
    }

    fn parents_for(self, author: DeviceId, edits: &[DossierEdit]) -> Vec<EditId> {
        let last = self.0.last_edit_of(author);
        // The key of new requests holds no value yet, whatever its number.
        let keys = edits.iter().map(|it| DossierKey::for_edit(it, RequestsId::default()).to_text());
        let keys = keys.chain(plan::presence_entries(edits).into_keys());
        latest_parents(last.into_iter().chain(self.0.unseen_by(last, keys)).collect())
    }

    /// Returns whether `edit` only reports the status of actions. Every member may write such an
    /// edit.
    ///
    /// The status “dropped” is excluded: only facilitators and owners may drop an action.
    pub fn only_reports_status(edit: &DocumentEdit) -> bool {
        if !edit.texts.is_empty() {
            return false;
        }
        edit.entries.iter().all(|(key, text)| {
            let Some(DossierKey::Action(_, field)) = DossierKey::parse(key) else { return false };
            let status = read_status_report(text).filter(|_| field == ActionField::Status.name());
            status.is_some_and(|it| !matches!(it, ActionState::Dropped(_)))
        })
    }

    /// Returns the questions that `edit` decides.
    pub fn questions_in(edit: &DocumentEdit) -> BTreeSet<NodeId> {
        let question = |key: &str| {
            let DossierKey::Agreed(_, question) = DossierKey::parse(key)? else { return None };
            Some(question)
        };
        edit.written_keys().filter_map(question).collect()
    }

    /// Returns the agreed answers of `review`. `member_id_of` returns the member to whom a device
    /// belongs.
    ///
    /// For a closed review, `heads` are those that the closing names. The agreed answers are then
    /// read as of these heads, and later decisions are listed as late.
    pub fn review_page(
        self,
        review: ReviewId,
        heads: Option<&[EditId]>,
        member_id_of: &dyn Fn(&DeviceId) -> Option<MemberId>,
    ) -> DossierView {
        let mut page = DossierView::default();
        let mut counted = self.review_entries("agreed", review, heads);
        for (key, values) in &counted {
            if let DossierKey::Agreed(_, question) = key {
                page.decided.insert(question.clone());
                add_agreements(&mut page, question, values, member_id_of);
            }
        }
        let stored = self.0.values(&DossierKey::Retrospect(review).to_text(), heads);
        page.retrospect = stored.first().and_then(|it| from_json(&it.value)).map(Arc::new);
        // While one of `heads` is missing here, decisions from before the closing could be mistaken
        // for late ones.
        if heads.is_some_and(|it| self.0.has_edits(it)) {
            counted.extend(self.settings_and_fields(review, heads));
            let mut current = self.review_entries("agreed", review, None);
            current.extend(self.assembled_settings(review, None));
            let late = later_decisions(review, &counted, &current).into_iter();
            let decision = |it: AuthoredValue<SharedDecision>| LateDecision {
                decision: it.value,
                by: member_id_of(&it.device),
                at: it.at,
            };
            page.late = late.map(decision).collect();
        }
        if !page.late.is_empty() {
            let at_closing = self.settings(Some(review), heads);
            page.late.retain(|it| !decides_nothing(&it.decision, review, &at_closing));
        }
        page
    }

    /// Returns the summary of `review` as of `heads`; `None` if there is none, or some of `heads`
    /// are missing.
    pub fn signed_summary(self, review: ReviewId, heads: &[EditId]) -> Option<SignedSummary> {
        if !self.0.has_edits(heads) {
            return None;
        }
        from_json(&self.0.values(&DossierKey::Result(review).to_text(), Some(heads)).first()?.value)
    }

    /// Returns `heads` and the edits that changed a check, or a setting of `review`, after them but
    /// before the claimed time `until`.
    pub(crate) fn heads_until(
        self,
        review: ReviewId,
        heads: &[EditId],
        until: Timestamp,
    ) -> Vec<EditId> {
        let mut edits: BTreeSet<EditId> = heads.iter().copied().collect();
        let checks = self.read_range(r#"{"follow-up":{"check-record":"#, None, |_| true);
        for (key, values) in self.settings_and_fields(review, None).into_iter().chain(checks) {
            let text = key.to_text();
            if values != self.0.values(&text, Some(heads)) {
                let written = self.0.history(&text, None).into_iter().map(|it| it.written);
                edits.extend(written.filter(|it| it.at < until).map(|it| it.edit));
            }
        }
        edits.into_iter().collect()
    }

    /// Returns every agreed answer that was ever written for `question` in `review`, in causal
    /// order, up to `heads` if given.
    ///
    /// A value of `None` means that the agreed answer was taken back.
    pub fn agreement_history(
        self,
        review: ReviewId,
        question: &NodeId,
        heads: Option<&[EditId]>,
    ) -> Vec<PastValue<Option<Agreement>>> {
        let key = DossierKey::Agreed(review, question.clone()).to_text();
        let read = |it: &AuthoredValue<String>| it.with_value(from_json(&it.value));
        let read_past = |it: PastValue<String>| PastValue {
            written: read(&it.written),
            replaced: it.replaced.iter().map(read).collect(),
        };
        self.0.history(&key, heads).into_iter().map(read_past).collect()
    }

    /// Returns the sealed requests to guests, each with its key, in the same order on every device.
    pub fn sealed_requests(self) -> Vec<(KeyId, AuthoredValue<String>)> {
        let mut requests = Vec::new();
        for (key, values) in self.entries("requests", None) {
            let DossierKey::Requests(key, _) = key else { continue };
            let read =
                |it: &AuthoredValue<String>| Some((key, it.with_value(from_json(&it.value)?)));
            requests.extend(values.iter().filter_map(read));
        }
        requests
    }

    /// Returns the settings as of `heads`, or the current ones for `None`. A value that this
    /// version can't read is left out, and so are those of other reviews that `review` can't
    /// inherit.
    pub fn settings(self, review: Option<ReviewId>, heads: Option<&[EditId]>) -> SettingsPage {
        let mut page = SettingsPage::new();
        let own = review.into_iter().flat_map(|it| self.assembled_settings(it, heads));
        for (key, values) in own.chain(self.inherited_entries(review, heads)) {
            let DossierKey::Setting(of, about) = key else { continue };
            let read =
                |it: AuthoredValue<String>| Some(it.with_value(read_setting(&about, &it.value)?));
            let values: Vec<AuthoredValue<Setting>> = values.into_iter().filter_map(read).collect();
            if !values.is_empty() {
                page.insert((of, about), values);
            }
        }
        page
    }
}

/// Adds the agreed answers of a question to `page`, and lists them as a conflict if they differ.
fn add_agreements(
    page: &mut DossierView,
    question: &NodeId,
    values: &[AuthoredValue<String>],
    member_id_of: &dyn Fn(&DeviceId) -> Option<MemberId>,
) {
    let values = distinct_agreements(values);
    let agreed: Vec<_> = values
        .iter()
        .filter_map(|it| Some((it.value.clone()?, member_id_of(&it.device), it.at)))
        .collect();
    if !agreed.is_empty() {
        page.agreed.insert(question.clone(), agreed);
    }
    if values.len() > 1 {
        let conflicting = values.into_iter().map(|it| ConflictingValue {
            content: ConflictContent::Agreed(it.value),
            by: member_id_of(&it.device),
            device: Some(it.device),
            at: it.at,
        });
        page.conflicts.insert(question.clone(), conflicting.collect());
    }
}

/// Reads the current agreed answers of a question. Of those that say the same, only the first is
/// kept.
fn distinct_agreements(values: &[AuthoredValue<String>]) -> Vec<AuthoredValue<Option<Agreement>>> {
    let mut distinct: Vec<AuthoredValue<Option<Agreement>>> = Vec::new();
    for it in values {
        let agreed = it.with_value(from_json::<Agreement>(&it.value));
        let is_same = |other: &AuthoredValue<Option<Agreement>>| match (&other.value, &agreed.value)
        {
            (Some(one), Some(other)) => one.is_same_outcome(other),
            (one, other) => one.is_none() && other.is_none(),
        };
        if !distinct.iter().any(is_same) {
            distinct.push(agreed);
        }
    }
    distinct
}

/// Returns whether `late` only keeps the numbers of findings, or puts a check or finding back as it
/// was at the closing. A discarded correction leaves both behind.
fn decides_nothing(late: &SharedDecision, review: ReviewId, at_closing: &SettingsPage) -> bool {
    let SharedDecision::Set(setting @ Setting::Judgement { key, value }) = late else {
        return false;
    };
    let before = at_closing.get(&(Some(review), setting.key())).and_then(|it| it.first());
    let is_unchanged = before.map_or(value.is_none(), |it| it.value == *setting);
    *key == JudgementKey::FindingNumbers
        || (is_unchanged && matches!(key, JudgementKey::Check(_) | JudgementKey::Finding(_)))
}

/// Returns the decisions about `review` that are in the `current` entries and were written after
/// the `earlier` ones.
fn later_decisions(
    review: ReviewId,
    earlier: &DossierEntries,
    current: &DossierEntries,
) -> Vec<AuthoredValue<SharedDecision>> {
    // A current value is late unless the edit that wrote it also appears among the `earlier`
    // entries.
    let known: BTreeSet<EditId> =
        earlier.iter().flat_map(|(_, values)| values).map(|it| it.edit).collect();
    let mut later = Vec::new();
    for (key, values) in current {
        let read = |text: &String| match key {
            DossierKey::Agreed(of, question) if *of == review => {
                Some(SharedDecision::Agreed { question: question.clone(), agreed: from_json(text) })
            }
            DossierKey::Setting(Some(of), about) if *of == review => {
                read_setting(about, text).map(SharedDecision::Set)
            }
            DossierKey::Agreed(..)
            | DossierKey::Setting(..)
            | DossierKey::Action(..)
            | DossierKey::Requests(..)
            | DossierKey::Field(..)
            | DossierKey::FollowUp(_)
            | DossierKey::Result(_)
            | DossierKey::Copy(_)
            | DossierKey::CopyPart(..)
            | DossierKey::Ratings(..)
            | DossierKey::Retrospect(_) => None,
        };
        let new = values.iter().filter(|it| !known.contains(&it.edit));
        later.extend(new.filter_map(|it| Some(it.with_value(read(&it.value)?))));
    }
    later
}

/// Returns the keys and texts of `edits`, for an edit with the logical clock `start`.
fn entries_of(edits: &[DossierEdit], start: u32) -> Result<BTreeMap<String, String>, InvalidEdit> {
    let mut entries = plan::presence_entries(edits);
    for (edit, number) in edits.iter().zip(0_u32..) {
        let key = DossierKey::for_edit(edit, RequestsId { start, number });
        if entries.insert(key.to_text(), entry_text(edit)).is_some() {
            return Err(if let DossierEdit::Agree { question, .. } = edit {
                InvalidEdit::Twice(question.clone())
            } else {
                InvalidEdit::SetTwice
            });
        }
    }
    Ok(entries)
}
