//! All facts as versioned, canonical JSON (sorted keys, no whitespace) with a digest of each part.
//!
//! The file is `{"author", "body", "digests", "format", "signature", "version"}`, and its body has
//! the facts of the report. A digest is the BLAKE3 hash of one part of the body in canonical form.
//! It tells which part was changed. The signature, which `signed_json` adds, covers format,
//! version, digests and author.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{
    ReportError,
    record::{FORMAT, RecordFacts, VERSION},
};

/// Context of the digest of a part.
const DIGEST_CONTEXT: &str = "muster report part v1";

/// Writes `record` without a signature.
pub(super) fn write_json(record: &RecordFacts) -> Result<Vec<u8>, ReportError> {
    let body = serde_json::to_value(record)
        .map_err(|err| ReportError::Format { format: "JSON", why: err.to_string() })?;
    let file = json!({
        "format": FORMAT, "version": VERSION, "digests": part_digests(&body), "body": body,
        "author": null, "signature": null,
    });
    Ok(canonical_json(&file).into_bytes())
}

/// Returns the digests of the parts of `body`: one for each question, such as `questions/00007`,
/// and one for each other key.
pub(super) fn part_digests(body: &Value) -> BTreeMap<String, String> {
    let digest = |it: &Value| {
        let hash = blake3::derive_key(DIGEST_CONTEXT, canonical_json(it).as_bytes());
        blake3::Hash::from(hash).to_hex().to_string()
    };
    let mut out = BTreeMap::new();
    for (key, value) in body.as_object().into_iter().flatten() {
        if let Value::Array(questions) = value
            && key == "questions"
        {
            for (index, it) in questions.iter().enumerate() {
                out.insert(format!("{key}/{index:05}"), digest(it));
            }
        } else {
            out.insert(key.clone(), digest(value));
        }
    }
    out
}

/// Returns `value` as JSON with sorted keys and no whitespace.
pub(super) fn canonical_json(value: &Value) -> String {
    let mut sorted = value.clone();
    sorted.sort_all_objects();
    sorted.to_string()
}
