//! Encoding of the values that Muster signs, hashes, stores and sends.
//!
//! Serde reports errors that depend on the type of a value, and these functions panic on them. An
//! empty result would be worse: it would be signed or hashed as if it were the value. Code with a
//! type that can fail calls the library itself, and returns the error.

use serde::Serialize;
use serde_json::Value;

/// Encodes `value` with postcard.
///
/// # Panics
///
/// If it has a flattened field, a sequence of unknown length, a skipped variant or a path that
/// isn't UTF-8.
#[expect(clippy::expect_used, reason = "callers pass only types that postcard always encodes")]
pub fn to_postcard(value: &(impl Serialize + ?Sized)) -> Vec<u8> {
    postcard::to_vec(value).expect("the type can be encoded with postcard")
}

/// Encodes `value` as JSON on one line.
///
/// # Panics
///
/// If it has a map with keys other than text or numbers, a skipped variant or a path that isn't
/// UTF-8.
#[expect(clippy::expect_used, reason = "callers pass only types that always have a JSON form")]
pub fn to_json(value: &(impl Serialize + ?Sized)) -> String {
    serde_json::to_string(value).expect("the type can be encoded as JSON")
}

/// Converts `value` to a JSON tree.
///
/// # Panics
///
/// In the same cases as [`to_json`].
#[expect(clippy::expect_used, reason = "callers pass only types that always have a JSON form")]
pub fn to_json_value(value: &(impl Serialize + ?Sized)) -> Value {
    serde_json::to_value(value).expect("the type can be encoded as JSON")
}
