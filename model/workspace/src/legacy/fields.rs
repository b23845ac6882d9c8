//! Reads the summary and the findings of format 3, which stored them with their review, field by
//! field.
//!
//! The key of such a *part* holds either a whole setting (such as a removal) or a [`FieldBase`].
//! Each field that was changed has a key of its own, which overrides the base. So two people who
//! begin with the same suggested or carried finding write equal bases, and different fields.
//!
//! Every edit of a text also writes its field. The next edit of that field therefore has all of
//! them as ancestors.

use muster_base::{
    encoding::to_json,
    ids::{EditId, ReviewId},
};
use muster_scoring::answer::{
    judgement::{Finding, JudgementKey, JudgementValue},
    setting::{Setting, SettingKey},
};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::document::{
    AuthoredValue,
    dossier::{
        Dossier, DossierEntries,
        entry::{DossierKey, from_json, read_setting},
    },
    edit::TextId,
    known::is_fully_read,
};

/// Most distinct concurrent values that are read for a field, and most bases for a part.
const MAX_VERSIONS: usize = 16;

/// The fields that merged as text.
const TEXT_FIELDS: [&str; 6] =
    ["text", "title", "observation", "next_step", "consequence", "response"];

/// The fields of a summary or finding by name.
type Fields = Map<String, Value>;

/// The content of a part before its fields were changed.
#[derive(Serialize, Deserialize)]
struct FieldBase {
    base: Fields,
    /// Whether it only kept a finding's place while another one changed. It then yields to
    /// concurrent values.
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

impl Dossier<'_> {
    /// Returns the settings that were made in `review` as of `heads`, with whole settings in place
    /// of the bases.
    pub(crate) fn assembled_settings(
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
    fn field_key(&self, name: &str) -> DossierKey {
        DossierKey::Field(self.review, self.key.clone(), name.to_owned())
    }

    fn stored(&self, key: &DossierKey) -> &[AuthoredValue<String>] {
        self.entries.iter().find(|(known, _)| *known == *key).map_or(&[], |(_, values)| values)
    }

    /// Returns the text of an entry that holds `value` as a whole.
    fn whole(&self, value: Option<JudgementValue>) -> String {
        to_json(&Setting::Judgement { key: self.key.clone(), value })
    }

    /// Returns the distinct values of a field that fit into `base`. The first one counts; texts
    /// precede others.
    fn field_values(&self, base: &Fields, name: &str) -> Vec<AuthoredValue<FieldValue>> {
        let mut seen = Vec::new();
        let mut values = Vec::new();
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

    /// Reads the `stored` values of the part's own key. The first version counts, and differing
    /// ones are conflicts.
    fn versions(&self, stored: &[AuthoredValue<String>]) -> Vec<AuthoredValue<PartVersion>> {
        let mut versions: Vec<_> = stored
            .iter()
            .filter_map(|it| Some(it.with_value(self.read_version(&it.value)?)))
            .collect();
        let is_incidental = |version: &AuthoredValue<PartVersion>| {
            version.value.base.as_ref().is_some_and(|it| it.incidental)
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
        let mut changed = Fields::new();
        let mut rivals = Vec::new();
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
}

/// Returns `part` with `base` and the `changed` fields; `None` if a field is missing or has the
/// wrong type.
fn assemble(part: &JudgementKey, base: &Fields, changed: Fields) -> Option<JudgementValue> {
    let mut fields = base.clone();
    fields.extend(changed);
    let variant = if *part == JudgementKey::Summary { "summary" } else { "finding" };
    serde_json::from_value(json!({ variant: fields })).ok()
}

/// Returns whether `text` is a base of `part` that this version reads completely.
pub(crate) fn is_known_base(part: &JudgementKey, text: &str) -> bool {
    let read = from_json(text).and_then(|stored: FieldBase| {
        let base = to_fields(&assemble(part, &stored.base, Fields::new())?)?;
        Some(FieldBase { base, ..stored })
    });
    matches!(part, JudgementKey::Summary | JudgementKey::Finding(_)) && is_fully_read(text, read)
}

/// Returns whether this version knows the field `name` of `part`, and reads its value `text`
/// completely.
pub(crate) fn is_known_field(part: &JudgementKey, name: &str, text: &str) -> bool {
    let read = from_json(text).and_then(|stored| match stored {
        StoredField::Text(_) => TEXT_FIELDS.contains(&name).then_some(stored),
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
