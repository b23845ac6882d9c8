//! Evidence for an answer: a text, a link, or a file that is exchanged in sealed form.
//!
//! Each piece of evidence is stored as one text. Plain texts and links are stored as typed. Files,
//! and evidence with a kind or date, are stored as `muster-evidence/1` followed by a JSON object.
//! Older versions of Muster treat that as text.
//!
//! **Invariant:** only [`Evidence::stored_text`], [`FileRef::key`] and binary formats contain the
//! key of a file. Display, debug output and JSON never do.

use std::fmt;

use muster_base::{encoding::to_json, ids::FileId, time::Date};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize, Serializer};

use crate::answer::level::PLACEHOLDER;

/// Prefix of structured evidence, before its version.
const PREFIX: &str = "muster-evidence/";
const VERSION: u32 = 1;
/// Largest file that may be attached, in bytes.
pub const MAX_FILE: u64 = 25 * 1024 * 1024;
/// Longest name of a file or kind, in characters.
const MAX_NAME: usize = 120;

/// One piece of evidence, as stored in the answer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Evidence(String);

/// Content of a piece of evidence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EvidenceContent {
    /// A description, or the name of something that is kept elsewhere.
    Text(String),
    /// An address.
    Link(String),
    /// A file attached to the answer.
    File(FileRef),
    /// Written by a newer version of Muster: stored and exchanged, but not understood.
    Newer,
    /// Withdrawn, or not for this reader. Only its kind and date are known.
    Withheld,
}

/// Id and key of an attached file.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileRef {
    /// BLAKE3 of its ciphertext.
    #[serde(rename = "file")]
    pub id: FileId,
    /// Key that decrypts the file. Only members who can read the answer have it.
    #[serde(with = "hex_key")]
    pub key: [u8; 32],
    /// Length of the plaintext in bytes, as claimed by the author.
    pub size: u64,
    /// Its name, without a path.
    pub name: String,
}

/// Structured evidence as JSON. It has either a file or a link.
#[derive(Serialize, Deserialize)]
struct StructuredEvidence {
    #[serde(flatten, default, skip_serializing_if = "Option::is_none")]
    file: Option<FileRef>,
    /// A link or a description.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    link: Option<String>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    kind: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    date: Option<Date>,
}

impl StructuredEvidence {
    fn to_evidence(&self) -> Evidence {
        let json = to_json(self);
        Evidence(format!("{PREFIX}{VERSION} {json}"))
    }
}

impl Evidence {
    /// Returns evidence from a typed or a stored text.
    pub fn new(text: impl Into<String>) -> Self {
        Self(text.into())
    }

    /// Returns evidence for an attached file. `kind` is the framework's name for this kind of
    /// evidence, and may be empty. `date` is the day it documents.
    pub fn of_file(mut file: FileRef, kind: &str, date: Option<Date>) -> Self {
        file.name = printable_name(&file.name);
        StructuredEvidence { file: Some(file), link: None, kind: printable_name(kind), date }
            .to_evidence()
    }

    /// Returns evidence for a link or description, with its kind and date if they are known.
    pub fn of_text(text: &str, kind: &str, date: Option<Date>) -> Self {
        let text = text.trim().to_owned();
        let kind = printable_name(kind);
        if kind.is_empty() && date.is_none() {
            return Self(text);
        }
        StructuredEvidence { file: None, link: Some(text), kind, date }.to_evidence()
    }

    /// Returns evidence of the same kind and date, without the content.
    #[must_use]
    pub fn withheld(&self) -> Self {
        let link = Some(PLACEHOLDER.to_owned());
        match self.structured() {
            Some(it) => StructuredEvidence { file: None, link, ..it }.to_evidence(),
            None if self.is_blank() => Self::new(""),
            None => Self::new(PLACEHOLDER),
        }
    }

    /// Returns the stored text. It may contain the key of a file.
    pub fn stored_text(&self) -> &str {
        &self.0
    }

    /// Returns whether it is empty.
    pub fn is_blank(&self) -> bool {
        self.0.trim().is_empty()
    }

    /// Returns the content.
    pub fn content(&self) -> EvidenceContent {
        match self.structured() {
            Some(StructuredEvidence { file: Some(file), .. }) => EvidenceContent::File(file),
            Some(StructuredEvidence { link: Some(link), .. }) if is_link(&link) => {
                EvidenceContent::Link(link)
            }
            Some(StructuredEvidence { link: Some(words), .. }) if words == PLACEHOLDER => {
                EvidenceContent::Withheld
            }
            None if self.0 == PLACEHOLDER => EvidenceContent::Withheld,
            Some(StructuredEvidence { link: Some(words), .. }) => EvidenceContent::Text(words),
            Some(_) => EvidenceContent::Newer,
            None if self.is_newer() => EvidenceContent::Newer,
            None if is_link(&self.0) => EvidenceContent::Link(self.0.clone()),
            None => EvidenceContent::Text(self.0.clone()),
        }
    }

    /// Returns the attached file, if there is one.
    pub fn file_ref(&self) -> Option<FileRef> {
        self.structured()?.file
    }

    /// Returns whether the text only names an attached file, as in an exported sheet:
    /// `minutes.pdf (file 1a2b3c4d, 14 KiB)`.
    pub fn names_file(&self) -> bool {
        let begins_with_short_id = |text: &str| {
            text.get(..8).is_some_and(|id| id.bytes().all(|byte| byte.is_ascii_hexdigit()))
                && text.get(8..).is_some_and(|rest| rest.starts_with(", ") && rest.ends_with(')'))
        };
        self.structured().is_none() && self.0.split(" (file ").skip(1).any(begins_with_short_id)
    }

    /// Returns the kind of evidence; may be empty.
    pub fn kind(&self) -> String {
        self.structured().map_or_default(|it| it.kind)
    }

    /// Returns whether it is of this `kind`, ignoring case and treating spaces, hyphens and
    /// underscores alike.
    pub fn is_of_kind(&self, kind: &str) -> bool {
        let normalise = |it: &str| it.trim().to_lowercase().replace([' ', '_'], "-");
        normalise(&self.kind()) == normalise(kind)
    }

    /// Returns the day that it documents, if known.
    pub fn date(&self) -> Option<Date> {
        self.structured()?.date
    }

    /// Replaces each of `pieces` by the piece in `stored` with the same printed text. An imported
    /// sheet contains evidence as printed, so the keys of its files are missing.
    pub fn restore_keys(pieces: &mut [Self], stored: &[Self]) {
        for piece in pieces {
            let printed = piece.to_string();
            if let Some(original) = stored.iter().find(|it| it.to_string() == printed) {
                piece.clone_from(original);
            }
        }
    }

    fn structured(&self) -> Option<StructuredEvidence> {
        let rest = self.0.strip_prefix(PREFIX)?;
        let (version, json) = rest.split_once(' ')?;
        if version.parse() != Ok(VERSION) {
            return None;
        }
        let mut structured: StructuredEvidence = serde_json::from_str(json).ok()?;
        structured.kind = printable_name(&structured.kind);
        if let Some(file) = &mut structured.file {
            file.name = printable_name(&file.name);
        }
        (structured.file.is_some() || structured.link.is_some()).then_some(structured)
    }

    fn is_newer(&self) -> bool {
        let version = self.0.strip_prefix(PREFIX).and_then(|it| it.split_once(' '));
        version.and_then(|(it, _)| it.parse::<u32>().ok()).is_some_and(|it| it > VERSION)
    }
}

impl From<&str> for Evidence {
    fn from(text: &str) -> Self {
        Self::new(text)
    }
}

impl From<String> for Evidence {
    fn from(text: String) -> Self {
        Self(text)
    }
}

/// Writes the evidence for readers, without the key of a file.
impl fmt::Display for Evidence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let structured = self.structured();
        let (kind, date) = structured.map_or_else(Default::default, |it| (it.kind, it.date));
        let mut details = Vec::new();
        match self.content() {
            EvidenceContent::Text(words) | EvidenceContent::Link(words) => f.write_str(&words)?,
            EvidenceContent::Withheld => f.write_str(PLACEHOLDER)?,
            EvidenceContent::Newer => f.write_str("evidence that a newer Muster wrote")?,
            EvidenceContent::File(file) => {
                f.write_str(&file.name)?;
                details.extend([format!("file {}", file.id.short()), size_in_words(file.size)]);
            }
        }
        if !kind.is_empty() {
            details.push(kind);
        }
        details.extend(date.map(|it| it.to_string()));
        if details.is_empty() { Ok(()) } else { write!(f, " ({})", details.join(", ")) }
    }
}

impl fmt::Debug for Evidence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", self.to_string())
    }
}

impl fmt::Debug for FileRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "FileRef({:?}, {})", self.name, self.id.short())
    }
}

/// Binary formats are hashed for fingerprints, and contain the stored text. JSON contains the
/// printed text, without the key.
impl Serialize for Evidence {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if to.is_human_readable() { to.collect_str(self) } else { to.serialize_str(&self.0) }
    }
}

/// Formats a number of bytes: `812 bytes`, `14 KiB`, `2.3 MiB`, `25 MiB`.
pub fn size_in_words(bytes: u64) -> String {
    const KIB: u64 = 1 << 10;
    const MIB: u64 = 1 << 20;
    match (bytes / MIB, bytes % MIB * 10 / MIB) {
        (0, _) if bytes < KIB => format!("{bytes} bytes"),
        (0, _) => format!("{} KiB", bytes / KIB),
        (whole, 0) => format!("{whole} MiB"),
        (whole, tenths) => format!("{whole}.{tenths} MiB"),
    }
}

/// Returns whether a text is an address that a browser can open.
fn is_link(text: &str) -> bool {
    let text = text.trim();
    ["https://", "http://"].iter().any(|it| text.len() > it.len() && text.starts_with(it))
}

/// Returns the last part of a path without control and text direction characters, cut to
/// [`MAX_NAME`] characters.
fn printable_name(name: &str) -> String {
    let last = name.rsplit(['/', '\\']).next().unwrap_or_default();
    let is_visible = |it: &char| {
        !it.is_control()
            && !matches!(it, '\u{200e}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    let clean: String = last.chars().filter(is_visible).take(MAX_NAME).collect();
    clean.trim().trim_start_matches('.').to_owned()
}

/// Format of a key in JSON: 64 hexadecimal digits, written and read in the same way as an id.
mod hex_key {
    use muster_base::ids::FileId;
    use serde::{Deserialize as _, Deserializer, Serializer, de::Error as _};

    pub(crate) fn serialize<S: Serializer>(key: &[u8; 32], to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(&FileId::from_bytes(*key))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<[u8; 32], D::Error> {
        let text = String::deserialize(from)?;
        let key: FileId = text.parse().map_err(|_err| D::Error::custom("not a key"))?;
        Ok(*key.as_bytes())
    }
}
