//! Ids of everything that is stored.
//!
//! Workspaces, members, devices, reviews and the like have ids of 16 or 32 bytes, written in
//! hexadecimal. The parts of a framework have the names that its author gave them ([`Name`]).
//!
//! **Invariant:** an id never changes, neither when its object is renamed nor when it moves in a
//! list.

use std::{borrow::Cow, cmp::Ordering, fmt, str::FromStr, sync::Arc};

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};

/// Reason why a text isn't a valid id.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum IdError {
    /// The text has the wrong length or contains other characters than hexadecimal digits.
    #[error("“{0}” is not {1} hexadecimal digits")]
    NotHex(String, usize),
    /// The name is empty, longer than [`Name::MAX`] bytes or holds a control character.
    #[error("“{0}” is not a name: use 1 to 200 printable characters")]
    NotAName(String),
}

macro_rules! bytes_id {
    ($(#[$doc:meta])* $name:ident, $len:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Hash, JsonSchema)]
        #[schemars(with = "String", extend("pattern" = format!("^[0-9a-f]{{{}}}$", $len * 2)))]
        pub struct $name([u8; $len]);

        impl $name {
            /// Length in bytes.
            pub const LEN: usize = $len;

            /// Wraps raw bytes.
            pub const fn from_bytes(bytes: [u8; $len]) -> Self {
                Self(bytes)
            }

            /// Returns the raw bytes.
            pub const fn as_bytes(&self) -> &[u8; $len] {
                &self.0
            }

            /// Returns the first eight hexadecimal digits, for people.
            pub fn short(&self) -> String {
                self.0.iter().take(4).map(|byte| format!("{byte:02x}")).collect()
            }
        }

        impl Ord for $name {
            /// Compares the bytes. The first eight nearly always decide, and take one instruction.
            #[cfg_attr(not(debug_assertions), inline)]
            fn cmp(&self, other: &Self) -> Ordering {
                let start = |id: &Self| id.0.first_chunk().copied().map(u64::from_be_bytes);
                start(self).cmp(&start(other)).then_with(|| self.0.cmp(&other.0))
            }
        }

        impl PartialOrd for $name {
            fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
                Some(self.cmp(other))
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                let mut parts = self.0.as_chunks().0.iter();
                parts.try_for_each(|it| write!(f, "{:032x}", u128::from_be_bytes(*it)))
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}({})", stringify!($name), self.short())
            }
        }

        impl FromStr for $name {
            type Err = IdError;

            fn from_str(text: &str) -> Result<Self, IdError> {
                decode_hex(text).map(Self).ok_or_else(|| IdError::NotHex(text.to_owned(), $len * 2))
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                if to.is_human_readable() { to.collect_str(self) } else { to.serialize_bytes(&self.0) }
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                if from.is_human_readable() {
                    String::deserialize(from)?.parse().map_err(D::Error::custom)
                } else {
                    let bytes = read_bytes(from)?;
                    <[u8; $len]>::try_from(bytes)
                        .map(Self)
                        .map_err(|it| D::Error::invalid_length(it.len(), &stringify!($len)))
                }
            }
        }
    };
}

/// Reads a byte string as one value. Serde's own implementation for `Vec<u8>` would read a sequence
/// of numbers.
fn read_bytes<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<u8>, D::Error> {
    struct BytesVisitor;
    impl serde::de::Visitor<'_> for BytesVisitor {
        type Value = Vec<u8>;
        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("bytes")
        }
        fn visit_bytes<E>(self, bytes: &[u8]) -> Result<Vec<u8>, E> {
            Ok(bytes.to_vec())
        }
    }
    from.deserialize_bytes(BytesVisitor)
}

fn decode_hex<const N: usize>(text: &str) -> Option<[u8; N]> {
    // Digits and letters alternate at random, so code that branches on them is several times
    // slower.
    let is_hex = text.bytes().filter(u8::is_ascii_hexdigit).count() == text.len();
    let value = |digit: u8| (digit & 0xf) + 9 * (digit >> 6);
    let mut bytes = [0; N];
    for (byte, [high, low]) in bytes.iter_mut().zip(text.as_bytes().as_chunks::<2>().0) {
        *byte = (value(*high) << 4) | value(*low);
    }
    (is_hex && text.len() == 2 * N).then_some(bytes)
}

bytes_id!(
    /// A device: its Ed25519 public key in one workspace.
    DeviceId,
    32
);
bytes_id!(
    /// An envelope; for a control envelope also the id of its operation.
    EnvelopeId,
    32
);
bytes_id!(
    /// A file attached to an answer: BLAKE3 of its ciphertext.
    FileId,
    32
);
bytes_id!(
    /// A workspace: the id of its first envelope.
    WorkspaceId,
    32
);
bytes_id!(
    /// A member, derived from their first device ([`MemberId::of_first_device`]).
    MemberId,
    16
);
bytes_id!(
    /// An assessment: the first half of the id of the operation that created it.
    AssessmentId,
    16
);
bytes_id!(
    /// A review: the first half of the id of the operation that opened it.
    ReviewId,
    16
);
bytes_id!(
    /// An action of a plan: random.
    ActionId,
    16
);
bytes_id!(
    /// A check: derived from its question, its day and its first words.
    CheckId,
    16
);
bytes_id!(
    /// An invitation: the Ed25519 public key derived from its ticket's secret.
    InviteId,
    32
);
bytes_id!(
    /// A stream of envelopes that build one view: the control history, a lane or a dossier.
    StreamId,
    16
);
bytes_id!(
    /// A content key: BLAKE3 of the key itself.
    KeyId,
    32
);
bytes_id!(
    /// A framework's content: BLAKE3 of its canonical form.
    FrameworkHash,
    32
);
bytes_id!(
    /// An edit of a lane or dossier: the number of its first entry in the document, followed by a
    /// hash of its stream, author and content.
    EditId,
    32
);

impl KeyId {
    /// Returns the id of `key`.
    pub fn of_key(key: &[u8; 32]) -> Self {
        Self(*blake3::hash(key).as_bytes())
    }
}

impl MemberId {
    /// Returns the id of the member who joined with `device`.
    pub fn of_first_device(device: DeviceId) -> Self {
        Self(first_half(blake3::derive_key("muster member v1", device.as_bytes())))
    }
}

impl AssessmentId {
    /// Returns the assessment created by the operation `op`.
    pub fn of_op(op: EnvelopeId) -> Self {
        Self(first_half(*op.as_bytes()))
    }
}

impl ReviewId {
    /// Returns the review opened by the operation `op`.
    pub fn of_op(op: EnvelopeId) -> Self {
        Self(first_half(*op.as_bytes()))
    }
}

impl StreamId {
    /// The one control stream of a workspace.
    pub const CONTROL: Self = Self([0; 16]);
    /// The one stream of framework packs.
    pub const PACKS: Self = Self([1; 16]);

    /// Returns the stream that holds one respondent's answers in one review.
    pub fn lane(review: ReviewId, member: MemberId) -> Self {
        Self(first_half(derive_id("muster lane v1", &[review.as_bytes(), member.as_bytes()])))
    }

    /// Returns the stream that holds the free text of `member` in the encoded `scope`.
    pub fn free_text(scope: &[u8], member: MemberId) -> Self {
        Self(first_half(derive_id("muster words stream v1", &[scope, member.as_bytes()])))
    }

    /// Returns the stream that holds an assessment's shared decisions.
    pub fn dossier(assessment: AssessmentId) -> Self {
        Self(first_half(derive_id("muster board v1", &[assessment.as_bytes()])))
    }
}

fn derive_id(context: &str, parts: &[&[u8]]) -> [u8; 32] {
    let mut hasher = blake3::Hasher::new_derive_key(context);
    for part in parts {
        hasher.update(part);
    }
    *hasher.finalize().as_bytes()
}

fn first_half(bytes: [u8; 32]) -> [u8; 16] {
    let mut half = [0; 16];
    half.iter_mut().zip(bytes).for_each(|(to, from)| *to = from);
    half
}

/// An id that a framework gives to one of its parts, such as `staffing.roles`: 1 to 200 printable
/// characters.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Name(Arc<str>);

impl Name {
    /// Longest name, in bytes.
    pub const MAX: usize = 200;

    /// Returns the name as text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns whether `text` is a valid name.
    pub fn is_valid(text: &str) -> bool {
        let fits = !text.is_empty() && text.len() <= Self::MAX && text.trim() == text;
        fits && !text.chars().any(char::is_control)
    }

    /// Returns a valid name close to `text`: control characters are removed, long text is cut, and
    /// empty text becomes `_`.
    pub fn nearest(text: &str) -> Self {
        let printable: String = text.chars().filter(|it| !it.is_control()).collect();
        let trimmed = printable.trim();
        let mut end = trimmed.len().min(Self::MAX);
        while !trimmed.is_char_boundary(end) {
            end -= 1;
        }
        let name = trimmed.get(..end).unwrap_or_default().trim_end();
        Self(if name.is_empty() { "_" } else { name }.into())
    }
}

impl TryFrom<String> for Name {
    type Error = IdError;

    fn try_from(text: String) -> Result<Self, IdError> {
        text.parse()
    }
}

impl From<Name> for String {
    fn from(name: Name) -> Self {
        name.0.as_ref().to_owned()
    }
}

impl FromStr for Name {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        Arc::<str>::from(text).try_into()
    }
}

impl TryFrom<Arc<str>> for Name {
    type Error = IdError;

    /// Checks a text and uses it as a name without copying it.
    fn try_from(text: Arc<str>) -> Result<Self, IdError> {
        if Self::is_valid(&text) {
            Ok(Self(text))
        } else {
            let beginning: String = text.chars().take(40).collect();
            Err(IdError::NotAName(beginning))
        }
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl AsRef<str> for Name {
    fn as_ref(&self) -> &str {
        &self.0
    }
}

/// A node of a framework: dimension, topic, question or criterion.
pub type NodeId = Name;
/// An option of a scale.
pub type OptionId = Name;
/// A scale of a framework.
pub type ScaleId = Name;
/// A measure of a framework.
pub type MeasureId = Name;
/// A ladder of a framework.
pub type LadderId = Name;
/// A rung of a ladder: on the framework's main ladder, a tier.
pub type RungId = Name;

impl JsonSchema for Name {
    fn schema_name() -> Cow<'static, str> {
        "Name".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": "string", "minLength": 1, "maxLength": Self::MAX})
    }
}

#[cfg(test)]
mod tests;
