//! Edits: the changes to lanes and dossiers that devices send each other.
//!
//! A [`DocumentEdit`] is the stored form of a change to one document. The user's request,
//! `edit::Edit`, becomes one or more of them, or an operation of the control history.
//! [`InvalidEdit`] is the error for writing one on this device, and [`EditError`] for applying one
//! that was received.
//!
//! An edit puts texts under keys; each such pair is an *entry*. Entries are numbered consecutively,
//! like Automerge's operations. If an edit has `start` 5 and two entries, these are 5 and 6, and an
//! edit with it as only parent has `start` 7.
//!
//! An edit of a dossier may also splice texts. Each inserted or deleted character has a number too,
//! after the entries.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EditId, NodeId, StreamId},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::legacy::splice::Splice;

/// Longest encoded edit, in bytes.
const MAX_BYTES: usize = 255 * 1024;
/// Most entries in an edit.
const MAX_ENTRIES: usize = 5_000;
/// Longest key, in bytes.
const MAX_KEY: usize = 1024;
/// Most edits that an edit names as its parents.
pub(super) const MAX_PARENTS: usize = 256;
/// Highest allowed `start` of an edit. Automerge numbers operations with 32 bits.
const MAX_START: u32 = 1 << 30;
/// Most texts that an edit splices.
const MAX_TEXTS: usize = 8;
/// Most operations that create and splice the texts of an edit.
const MAX_TEXT_OPERATIONS: usize = 40_000;

/// An edit of a lane or dossier: texts to put under keys.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DocumentEdit {
    /// Id: `start`, followed by a hash of stream, author and content. An edit therefore sorts after
    /// its ancestors.
    pub id: EditId,
    /// The device that signed it.
    pub author: DeviceId,
    /// The latest edits that the author had seen; sorted, and each once.
    pub parents: Vec<EditId>,
    /// Logical clock: the number of the first entry, which is one more than the highest number in
    /// the parents and in the wordings of new texts.
    pub start: u32,
    /// The moment that the author claimed.
    pub at: Timestamp,
    /// Keys and their texts, sorted by key. A slice, because most edits have one entry and a map
    /// would waste memory.
    pub entries: Box<[(String, String)]>,
    pub(super) texts: Box<[TextEdit]>,
}

/// Id of a text among those of its key: a hash of its salt and first wording, in hexadecimal.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct TextId(pub(super) String);

/// Splices of one text. A list of these follows the [`EditContent`], unless it is empty.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct TextEdit {
    /// The key that the text belongs to. The edit has to write it, so that all splices of a text
    /// are ancestors of the key's current values.
    pub(super) key: String,
    pub(super) base: TextBase,
    /// In ascending order, and apart from each other.
    pub(super) splices: Vec<Splice>,
}

/// The text in which splices count.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum TextBase {
    /// A first wording. All edits with the same key, salt and wording change one text.
    New { salt: [u8; 32], wording: String },
    /// A text as of the edit's parents.
    Existing(TextId),
}

impl TextBase {
    pub(super) fn id(&self) -> TextId {
        match self {
            Self::New { salt, wording } => {
                let mut hasher = blake3::Hasher::new_derive_key("muster text v1");
                TextId(hasher.update(salt).update(wording.as_bytes()).finalize().to_string())
            }
            Self::Existing(id) => id.clone(),
        }
    }

    /// Returns the number of operations that create the text: one for itself, and one for each
    /// character.
    fn operations(&self) -> usize {
        match self {
            Self::New { wording, .. } => wording.chars().count() + 1,
            Self::Existing(_) => 0,
        }
    }
}

/// Returns the number of operations that create and splice `texts`.
pub(super) fn count_operations(texts: &[TextEdit]) -> usize {
    let spliced = texts
        .iter()
        .flat_map(|it| &it.splices)
        .flat_map(|it| [it.delete, it.insert.chars().count()]);
    spliced.chain(texts.iter().map(|it| it.base.operations())).fold(0, usize::saturating_add)
}

/// Returns the lowest `start` of an edit with `texts`: it follows the operations that create them.
pub(super) fn lowest_start(texts: &[TextEdit]) -> u32 {
    let created = texts.iter().map(|it| it.base.operations()).max().unwrap_or(0);
    u32::try_from(created + 1).unwrap_or(u32::MAX)
}

/// Returns `parents` sorted, and each once. If there are too many, the latest are kept.
pub(super) fn latest_parents(mut parents: Vec<EditId>) -> Vec<EditId> {
    parents.sort_unstable();
    parents.dedup();
    parents.drain(..parents.len().saturating_sub(MAX_PARENTS));
    parents
}

fn are_texts_valid(texts: &[TextEdit], content: &EditContent) -> bool {
    let has_valid_splices = |text: &TextEdit| {
        text.splices.is_sorted_by(|one, next| one.end() < next.at)
            && text.splices.iter().all(|it| it.delete > 0 || !it.insert.is_empty())
    };
    (1..=MAX_TEXTS).contains(&texts.len())
        && count_operations(texts) <= MAX_TEXT_OPERATIONS
        && texts.iter().all(has_valid_splices)
        && texts.iter().all(|it| content.entries.contains_key(&it.key))
        && texts.iter().map(|it| &it.key).collect::<BTreeSet<_>>().len() == texts.len()
}

/// An edit as it travels in an envelope. Author and stream are in the header of the envelope.
#[derive(Serialize, Deserialize)]
pub(super) struct EditContent {
    pub(super) parents: Vec<EditId>,
    pub(super) start: u32,
    pub(super) at: Timestamp,
    pub(super) entries: BTreeMap<String, String>,
}

/// Reason why a received edit can't be applied to its document.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EditError {
    /// It follows an edit that is not here yet. It can be applied once that one is.
    Missing(EditId),
    /// The bytes aren't an edit, or are larger than an edit may be.
    Unreadable,
    /// It writes a key that such a document doesn't have, or one that belongs to another edit; or
    /// it splices a text or a range that its parents don't have.
    Misplaced,
    /// Its `start` isn't one more than the highest number in its parents.
    Misnumbered,
    /// Its device has reached the limit of edits in this document, which bounds the memory that one
    /// author can take.
    TooMany,
    /// Automerge can't apply it.
    Inapplicable,
}

/// Reason why a new edit can't be prepared on this device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum InvalidEdit {
    /// It would write nothing.
    Empty,
    /// It has two answers, or two agreed answers, to this question.
    Twice(NodeId),
    /// It writes one setting, or one field of an action, twice.
    SetTwice,
    /// It exceeds a limit of the format, such as 255 KiB or 5,000 entries.
    TooLarge,
}

impl DocumentEdit {
    pub(super) fn written_keys(&self) -> impl Iterator<Item = &str> {
        self.entries.iter().map(|(key, _)| key.as_str())
    }

    /// Reads an edit of `stream` that `author` signed, and checks all that doesn't depend on the
    /// document.
    pub fn decode(stream: StreamId, author: DeviceId, bytes: &[u8]) -> Result<Self, EditError> {
        if bytes.len() > MAX_BYTES {
            return Err(EditError::Unreadable);
        }
        let read = postcard::take_from_bytes::<EditContent>(bytes);
        let (content, rest) = read.map_err(|_err| EditError::Unreadable)?;
        let texts = match postcard::take_from_bytes::<Vec<TextEdit>>(rest) {
            Ok((texts, [])) if are_texts_valid(&texts, &content) => texts.into(),
            Err(_) if rest.is_empty() => Box::default(),
            Ok(_) | Err(_) => return Err(EditError::Unreadable),
        };
        if !content.is_valid() {
            return Err(EditError::Unreadable);
        }
        let id = content.edit_id(stream, author, bytes);
        let EditContent { mut parents, start, at, entries } = content;
        parents.shrink_to_fit();
        let entries = entries.into_iter().collect();
        Ok(Self { id, author, parents, start, at, entries, texts })
    }
}

impl EditContent {
    /// Returns the edit as it travels in an envelope.
    pub(super) fn encode(&self) -> Result<Vec<u8>, InvalidEdit> {
        if self.entries.is_empty() {
            return Err(InvalidEdit::Empty);
        }
        let bytes = to_postcard(self);
        let fits = self.is_valid() && bytes.len() <= MAX_BYTES;
        if fits { Ok(bytes) } else { Err(InvalidEdit::TooLarge) }
    }

    /// Returns the edit, followed by `texts` if there are any.
    pub(super) fn encode_with(&self, texts: &[TextEdit]) -> Result<Vec<u8>, InvalidEdit> {
        let mut bytes = self.encode()?;
        if texts.is_empty() {
            return Ok(bytes);
        }
        bytes.extend(to_postcard(texts));
        let fits = are_texts_valid(texts, self) && bytes.len() <= MAX_BYTES;
        if fits { Ok(bytes) } else { Err(InvalidEdit::TooLarge) }
    }

    /// Returns the id of the edit that `author` signs as `bytes` in `stream`.
    pub(super) fn edit_id(&self, stream: StreamId, author: DeviceId, bytes: &[u8]) -> EditId {
        let mut hasher = blake3::Hasher::new_derive_key("muster document edit v1");
        hasher.update(stream.as_bytes()).update(author.as_bytes()).update(bytes);
        let hash = hasher.finalize();
        let mut id = [0; EditId::LEN];
        let source = self.start.to_be_bytes().into_iter().chain(hash.as_bytes().iter().copied());
        id.iter_mut().zip(source).for_each(|(to, from)| *to = from);
        EditId::from_bytes(id)
    }

    fn is_valid(&self) -> bool {
        let parents = self.parents.len() <= MAX_PARENTS
            && self.parents.is_sorted_by(|earlier, later| earlier < later);
        let entries = (1..=MAX_ENTRIES).contains(&self.entries.len())
            && self.entries.keys().all(|key| (1..=MAX_KEY).contains(&key.len()));
        parents && entries && (1..=MAX_START).contains(&self.start)
    }
}
