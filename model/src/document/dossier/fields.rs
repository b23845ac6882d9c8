//! The summary and the findings in a dossier, stored field by field.
//!
//! The key of such a *part* holds either a whole setting (such as a removal) or a [`FieldBase`]. Each
//! field that was changed has a key of its own, which overrides the base. So two people who begin with the same
//! suggested or carried finding write equal bases, and different fields.
//!
//! Every edit of a text also writes its field. The next edit of that field therefore has all of them as ancestors.

use std::collections::BTreeMap;

use muster_base::{
    ids::{DeviceId, EditId, ReviewId},
    time::Timestamp,
};
use muster_scoring::answer::{
    judgement::{Finding, JudgementKey, JudgementValue},
    setting::{Setting, SettingKey},
};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::{
    Dossier, DossierEntries,
    entry::{DossierKey, from_json, read_setting, to_json},
};
use crate::{
    content::{
        patch::{Patch, TextField},
        splice::{find_splices, merge_texts, padded},
    },
    document::{
        AuthoredValue, InvalidEdit,
        edit::{TextBase, TextEdit, TextId},
        known::is_fully_read,
    },
};

/// Most distinct concurrent values that are read for a field, and most bases for a part.
const MAX_VERSIONS: usize = 16;

/// The fields of a summary or finding by name.
type Fields = Map<String, Value>;

/// The content of a part before its fields were changed.
#[derive(Serialize, Deserialize)]
struct FieldBase {
    base: Fields,
    /// See [`Patch::is_incidental`].
    incidental: bool,
}

/// The value under the key of a field.
#[derive(PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum StoredField {
    Value(Value),
    Text(TextId),
}

/// A current value of a field.
struct FieldValue {
    content: Value,
    /// The text that holds the content.
    text: Option<TextId>,
}

/// A current value of a part.
struct PartVersion {
    content: Option<JudgementValue>,
    /// `None` for a whole setting.
    base: Option<FieldBase>,
}

/// The summary or a finding of a review, as of `heads` or now.
struct Part<'a> {
    dossier: Dossier<'a>,
    review: ReviewId,
    key: &'a JudgementKey,
    heads: Option<&'a [EditId]>,
    /// Entries of the dossier, including all of this part.
    entries: &'a DossierEntries,
}

/// The content of an edit that is being prepared.
#[derive(Default)]
struct Draft {
    entries: BTreeMap<String, String>,
    texts: Vec<TextEdit>,
}

impl Dossier<'_> {
    /// Encodes `patches` as one edit, like [`Self::prepare_edit`].
    ///
    /// # Errors
    ///
    /// [`InvalidEdit::Empty`] if they change nothing, and [`InvalidEdit::TooLarge`].
    pub fn prepare_patches(
        self,
        author: DeviceId,
        at: Timestamp,
        review: ReviewId,
        patches: &[Patch],
    ) -> Result<Vec<u8>, InvalidEdit> {
        let (entries, mut draft) = (&self.settings_and_fields(review, None), Draft::default());
        for it in patches {
            Part { dossier: self, review, key: &it.key, heads: None, entries }
                .apply_patch(it, &mut draft);
        }
        let last = self.0.last_edit_of(author);
        let replaced = draft.entries.keys().flat_map(|key| self.0.unseen_by(last, key));
        let parents = replaced.chain(last).collect();
        self.0.prepare_text_edit(at, parents, draft.entries, &draft.texts)
    }

    /// Returns the settings that were made in `review` as of `heads`, with whole settings in place of the bases.
    pub(super) fn assembled_settings(
        self,
        review: ReviewId,
        heads: Option<&[EditId]>,
    ) -> DossierEntries {
        let fields = self.review_entries("field", review, heads);
        let mut entries = self.review_entries("setting", review, heads);
        for (key, values) in &mut entries {
            if let DossierKey::Setting(_, SettingKey::Judgement(key)) = key
                && matches!(key, JudgementKey::Summary | JudgementKey::Finding(_))
                && values.iter().any(|it| from_json::<FieldBase>(&it.value).is_some())
            {
                let part = Part { dossier: self, review, key, heads, entries: &fields };
                let versions = part.versions(values).into_iter();
                *values = versions
                    .map(|it| it.with_value(part.whole(it.value.content.clone())))
                    .collect();
            }
        }
        entries
    }
}

impl Part<'_> {
    fn own_key(&self) -> DossierKey {
        DossierKey::Setting(Some(self.review), SettingKey::Judgement(self.key.clone()))
    }

    fn field_key(&self, name: &str) -> DossierKey {
        DossierKey::Field(self.review, self.key.clone(), name.to_owned())
    }

    fn stored(&self, key: &DossierKey) -> &[AuthoredValue<String>] {
        self.entries.iter().find(|it| it.0 == *key).map_or(&[], |it| &it.1)
    }

    /// Returns the text of an entry that holds `value` as a whole.
    fn whole(&self, value: Option<JudgementValue>) -> String {
        to_json(&Setting::Judgement { key: self.key.clone(), value })
    }

    /// Returns the distinct values of a field that fit into `base`. The first one counts; texts precede others.
    fn field_values(&self, base: &Fields, name: &str) -> Vec<AuthoredValue<FieldValue>> {
        let (mut seen, mut values) = (Vec::new(), Vec::new());
        let key = self.field_key(name);
        for it in self.stored(&key) {
            if seen.len() == MAX_VERSIONS || seen.contains(&&it.value) {
                continue;
            }
            seen.push(&it.value);
            let value = match from_json(&it.value) {
                Some(StoredField::Value(content)) => FieldValue { content, text: None },
                Some(StoredField::Text(id)) => {
                    let Some(text) = self.dossier.0.text(&key.to_text(), &id, self.heads) else {
                        continue;
                    };
                    FieldValue { content: text.trim().into(), text: Some(id) }
                }
                None => continue,
            };
            let changed = Fields::from_iter([(name.to_owned(), value.content.clone())]);
            if assemble(self.key, base, changed).is_some() {
                values.push(it.with_value(value));
            }
        }
        values.sort_by_key(|it| it.value.text.is_none());
        values
    }

    /// Reads the `stored` values of the part's own key. The first version counts, and differing ones are conflicts.
    fn versions(&self, stored: &[AuthoredValue<String>]) -> Vec<AuthoredValue<PartVersion>> {
        let mut versions: Vec<_> = stored
            .iter()
            .filter_map(|it| Some(it.with_value(self.read_version(&it.value)?)))
            .collect();
        let is_incidental = |it: &AuthoredValue<PartVersion>| {
            it.value.base.as_ref().is_some_and(|it| it.incidental)
        };
        if !versions.iter().all(is_incidental) {
            versions.retain(|it| !is_incidental(it));
        }
        // Words outrank a concurrent removal.
        versions.sort_by_key(|it| it.value.base.is_none());
        versions.truncate(MAX_VERSIONS);
        let first = versions.first().filter(|it| it.value.base.is_some());
        let Some(base) = first.and_then(|it| to_fields(it.value.content.as_ref()?)) else {
            return versions;
        };
        let (mut changed, mut rivals) = (Fields::new(), Vec::new());
        for name in base.keys() {
            let mut values = self.field_values(&base, name).into_iter();
            changed.extend(values.next().map(|it| (name.clone(), it.value.content)));
            // Muster computes these two, so there is nothing for a user to choose.
            if name != "position" && name != "about" {
                rivals.extend(values.map(|it| (name.clone(), it)));
            }
        }
        for it in &mut versions {
            if let Some(own) = &it.value.base {
                it.value.content = assemble(self.key, &own.base, changed.clone());
            }
        }
        for (name, rival) in rivals {
            let mut changed = changed.clone();
            changed.insert(name, rival.value.content.clone());
            versions.push(rival.with_value(PartVersion {
                content: assemble(self.key, &base, changed),
                base: None,
            }));
        }
        versions
    }

    /// Reads a whole setting, or a base without the changed fields.
    fn read_version(&self, text: &str) -> Option<PartVersion> {
        let key = SettingKey::Judgement(self.key.clone());
        if let Some(Setting::Judgement { value, .. }) = read_setting(&key, text) {
            return Some(PartVersion { content: value, base: None });
        }
        let stored: FieldBase = from_json(text)?;
        Some(PartVersion {
            content: Some(assemble(self.key, &stored.base, Fields::new())?),
            base: Some(stored),
        })
    }

    /// Adds the entries and splices for `patch` to `draft`.
    fn apply_patch(&self, patch: &Patch, draft: &mut Draft) {
        let own_key = self.own_key();
        let version = self.versions(self.stored(&own_key)).into_iter().next();
        let (current, base) = version.map_or((None, None), |it| (it.value.content, it.value.base));
        let has_fields = |it: &Option<JudgementValue>| {
            matches!(it, Some(JudgementValue::Summary { .. } | JudgementValue::Finding(_)))
        };
        let is_stale = current != patch.before;
        // Neither a move nor an undo overrules a removal that has arrived meanwhile.
        if is_stale && !has_fields(&current) && (patch.is_incidental || !has_fields(&patch.after)) {
            return;
        }
        let is_removal = patch.after == Some(JudgementValue::Removed);
        if is_removal || !(is_stale || has_fields(&patch.after)) {
            draft.entries.insert(own_key.to_text(), self.whole(patch.after.clone()));
            return;
        }
        let current = fields_or_origin(current.as_ref(), patch);
        self.patch_fields(patch, &current, draft);
        if base.is_none() || !patch.is_incidental {
            let base = FieldBase {
                base: base.map_or(current, |it| it.base),
                incidental: patch.is_incidental,
            };
            draft.entries.insert(own_key.to_text(), to_json(&base));
        }
    }

    /// Applies the difference that `patch` makes to the `current` fields.
    fn patch_fields(&self, patch: &Patch, current: &Fields, draft: &mut Draft) {
        let before = fields_or_origin(patch.before.as_ref(), patch);
        let after = fields_or_origin(patch.after.as_ref(), patch);
        for (name, now) in current {
            let (Some(before), Some(after)) = (before.get(name), after.get(name)) else { continue };
            let field = TextField::from_name(name);
            let wording = |it: &Value| match it.as_str() {
                None | Some("") => {
                    field.and_then(|it| patch.shown.get(&it)).cloned().unwrap_or_default()
                }
                Some(text) => text.to_owned(),
            };
            let wanted = if before == after {
                now.clone()
            } else if field.is_some() && now != before {
                merge_texts(&wording(before), &wording(after), &wording(now)).trim().into()
            } else {
                after.clone()
            };
            let values = self.field_values(current, name);
            // After a whole setting, the key of a field may still hold an earlier value.
            let counted = values.first().filter(|it| it.value.content == *now);
            let is_settled = values.is_empty()
                || (counted.is_some() && (values.len() == 1 || !patch.settles_conflict));
            let text = counted.and_then(|it| it.value.text.clone());
            let stored = match wanted.as_str() {
                _ if wanted == *now && is_settled => continue,
                _ if wanted == *now => text.map_or(StoredField::Value(wanted), StoredField::Text),
                Some(new) if field.is_some() && !new.is_empty() => {
                    let edit = self.edit_text(name, text, &wording(now), new);
                    let id = edit.base.id();
                    draft.texts.push(edit);
                    StoredField::Text(id)
                }
                Some(_) | None => StoredField::Value(wanted),
            };
            draft.entries.insert(self.field_key(name).to_text(), to_json(&stored));
        }
    }

    /// Returns the edit that changes a field from `old` to `new`. It continues `text`, which holds `old`, or begins one.
    fn edit_text(&self, name: &str, text: Option<TextId>, old: &str, new: &str) -> TextEdit {
        let key = self.field_key(name);
        if let Some(id) = text
            && let Some(stored) = self.dossier.0.text(&key.to_text(), &id, None)
        {
            let splices = find_splices(&stored, &padded(new));
            return TextEdit { key: key.to_text(), base: TextBase::Existing(id), splices };
        }
        // A field that was cleared begins a new text, even with the same wording.
        let replaced: Vec<u8> =
            self.stored(&key).iter().flat_map(|it| *it.edit.as_bytes()).collect();
        let (salt, wording) = (*blake3::hash(&replaced).as_bytes(), padded(old));
        let splices = find_splices(&wording, &padded(new));
        TextEdit { key: key.to_text(), base: TextBase::New { salt, wording }, splices }
    }
}

/// Returns `part` with `base` and the `changed` fields; `None` if a field is missing or has the wrong type.
fn assemble(part: &JudgementKey, base: &Fields, changed: Fields) -> Option<JudgementValue> {
    let mut fields = base.clone();
    fields.extend(changed);
    let variant = if *part == JudgementKey::Summary { "summary" } else { "finding" };
    serde_json::from_value(json!({ variant: fields })).ok()
}

/// Returns whether `text` is a base of `part` that this version reads completely.
pub(super) fn is_known_base(part: &JudgementKey, text: &str) -> bool {
    let read = from_json(text).and_then(|stored: FieldBase| {
        let base = to_fields(&assemble(part, &stored.base, Fields::new())?)?;
        Some(FieldBase { base, ..stored })
    });
    matches!(part, JudgementKey::Summary | JudgementKey::Finding(_)) && is_fully_read(text, read)
}

/// Returns whether this version knows the field `name` of `part`, and reads its value `text` completely.
pub(super) fn is_known_field(part: &JudgementKey, name: &str, text: &str) -> bool {
    let read = from_json(text).and_then(|stored| match stored {
        StoredField::Text(_) => TextField::from_name(name).map(|_| stored),
        StoredField::Value(value) => {
            let blank = if *part == JudgementKey::Summary {
                JudgementValue::Summary { text: String::new(), about: String::new() }
            } else {
                JudgementValue::Finding(Finding::default())
            };
            let changed = Fields::from_iter([(name.to_owned(), value)]);
            let mut fields = to_fields(&assemble(part, &to_fields(&blank)?, changed)?)?;
            fields.remove(name).map(StoredField::Value)
        }
    });
    is_fully_read(text, read)
}

fn fields_or_origin(value: Option<&JudgementValue>, patch: &Patch) -> Fields {
    value.and_then(to_fields).or_else(|| to_fields(&patch.origin)).unwrap_or_default()
}

/// Returns the fields of a summary or finding, sorted by name; `None` for other values.
fn to_fields(value: &JudgementValue) -> Option<Fields> {
    let fields = if let JudgementValue::Summary { text, about } = value {
        json!({ "text": text, "about": about })
    } else {
        json!(value.to_finding()?)
    };
    let Value::Object(mut fields) = fields else { return None };
    fields.sort_keys();
    Some(fields)
}
