//! Signatures of JSON reports, and their verification without a workspace.
//!
//! **Invariant:** an accepted file equals, byte for byte, the file that Muster writes for its content.

use muster_model::{
    ids::DeviceId,
    signing::{self, SignatureClaim},
};
use muster_sync::identity::SignedStatement;
use serde_json::{Map, Value};

use super::{
    json::{canonical_json, part_digests},
    record::{FORMAT, VERSION},
};

/// Maximum size of a file that is checked, in bytes.
pub const MAX_BYTES: u64 = 512 << 20;

/// A valid report, with the data that a reader compares.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckedReport {
    /// Title from the file, with workspace, assessment and review.
    pub title: String,
    /// Date of the result.
    pub as_of: String,
    /// The fingerprint of the result; empty if there is none.
    pub fingerprint: String,
    /// Number of questions.
    pub questions: usize,
    /// Device that signed it, and the name of its owner according to the file; `None` if it isn't signed.
    pub signed: Option<(DeviceId, String)>,
    /// Sign-offs of the review.
    pub sign_off: Vec<CheckedApproval>,
}

/// A member's sign-off of the review, checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckedApproval {
    /// Name of the member, according to the file.
    pub name: String,
    /// The device that signed.
    pub device: DeviceId,
    /// Fingerprint of the signed result.
    pub fingerprint: String,
    /// Whether the signature covers the result in the file.
    pub is_current: bool,
    /// Note of the member.
    pub note: String,
}

/// A file that isn't a valid report.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReportCheckError {
    /// The file can't be parsed.
    #[error("this is no JSON: line {line}, column {column}")]
    NotJson {
        /// Line, from 1.
        line: usize,
        /// Column, from 1.
        column: usize,
    },
    /// The file is another kind of JSON.
    #[error("this is no report that can be checked")]
    NotAReport,
    /// A newer version made it.
    #[error("this report was made by a newer version of Muster (version {0})")]
    Newer(u64),
    /// A part of the file doesn't match its digest.
    #[error("this report was changed: {}", places.join(", "))]
    Changed {
        /// Readable names of the changed parts.
        places: Vec<String>,
    },
    /// The content is unchanged, but the bytes differ from the canonical form.
    #[error("this report was changed: byte {0} is not as Muster writes it")]
    NotCanonical(usize),
    /// The signature doesn't match the content.
    #[error("this report was changed: its signature does not fit its content")]
    Signature,
}

/// Returns the part of a report that `author` has to sign; `None` if `bytes` aren't a JSON object.
pub fn bytes_to_sign(bytes: &[u8], author: DeviceId) -> Option<Vec<u8>> {
    let file: Value = serde_json::from_slice(bytes).ok()?;
    Some(signed_part(file.as_object()?, &author.to_string()).into_bytes())
}

/// Returns the report in `bytes` with a signature.
pub fn with_signature(bytes: &[u8], statement: &SignedStatement) -> Option<Vec<u8>> {
    let mut file: Value = serde_json::from_slice(bytes).ok()?;
    let object = file.as_object_mut()?;
    let signature = data_encoding::HEXLOWER.encode(&statement.signature);
    object.insert("author".to_owned(), statement.author.to_string().into());
    object.insert("signature".to_owned(), signature.into());
    Some(canonical_json(&file).into_bytes())
}

/// Checks the digests, the form and the signatures of a report.
pub fn check_report(bytes: &[u8]) -> Result<CheckedReport, ReportCheckError> {
    if bytes.trim_ascii_start().first() != Some(&b'{') {
        return Err(ReportCheckError::NotAReport);
    }
    let file: Value = serde_json::from_slice(bytes)
        .map_err(|err| ReportCheckError::NotJson { line: err.line(), column: err.column() })?;
    let object = file.as_object().ok_or(ReportCheckError::NotAReport)?;
    if object.get("format").and_then(Value::as_str) != Some(FORMAT) {
        return Err(ReportCheckError::NotAReport);
    }
    let version =
        object.get("version").and_then(Value::as_u64).ok_or(ReportCheckError::NotAReport)?;
    if version > u64::from(VERSION) {
        return Err(ReportCheckError::Newer(version));
    }
    let body = object.get("body").ok_or(ReportCheckError::NotAReport)?;
    let places = changed_parts(body, object.get("digests"));
    if !places.is_empty() {
        return Err(ReportCheckError::Changed { places });
    }
    let canonical = canonical_json(&file);
    if let Some(at) = first_difference(bytes, canonical.as_bytes()) {
        return Err(ReportCheckError::NotCanonical(at));
    }
    let author = check_signature(object)?;
    let sign_off = check_approvals(body)?;
    Ok(checked_report(body, author, sign_off))
}

/// Checks each sign-off of the review.
fn check_approvals(body: &Value) -> Result<Vec<CheckedApproval>, ReportCheckError> {
    let people = body.pointer("/sign_off/people").and_then(Value::as_array);
    let has_proof = |it: &&Value| it.get("proof").is_some_and(Value::is_object);
    let mut out = Vec::new();
    for person in people.into_iter().flatten().filter(has_proof) {
        let name = person.get("name").and_then(Value::as_str).unwrap_or_default();
        let approval = check_approval(body, person, name);
        out.push(approval.ok_or_else(|| {
            let places = vec![format!("the signature of {name}")];
            ReportCheckError::Changed { places }
        })?);
    }
    Ok(out)
}

/// Checks the signature of `person`, and that the file shows what was signed; `None` if either isn't right.
fn check_approval(body: &Value, person: &Value, name: &str) -> Option<CheckedApproval> {
    let proof = person.get("proof")?;
    let text = |key: &str| proof.get(key).and_then(Value::as_str);
    let bytes = |key: &str| data_encoding::HEXLOWER.decode(text(key)?.as_bytes()).ok();
    let tier = match proof.get("tier")? {
        Value::String(it) => Some(it.parse().ok()?),
        Value::Null => None,
        Value::Bool(_) | Value::Number(_) | Value::Array(_) | Value::Object(_) => return None,
    };
    let claim = SignatureClaim {
        workspace: text("workspace")?.parse().ok()?,
        review: text("review")?.parse().ok()?,
        inputs: bytes("inputs")?.try_into().ok()?,
        result: bytes("result")?.try_into().ok()?,
        pinned: bytes("pinned")?.try_into().ok()?,
        tier,
        note: text("note")?.to_owned(),
    };
    let device: DeviceId = text("device")?.parse().ok()?;
    let statement =
        SignedStatement { author: device, signature: bytes("signature")?.try_into().ok()? };
    let fingerprint = signing::fingerprint_text(&claim.inputs, claim.tier.as_ref());
    let review_matches = body.pointer("/review/id").and_then(Value::as_str) == text("review");
    let fingerprint_matches =
        person.get("fingerprint").and_then(Value::as_str) == Some(&fingerprint);
    let note_matches = person.get("note").and_then(Value::as_str) == Some(&claim.note);
    // The file doesn't list removed devices, so their owner is empty.
    let owner = device_owner(body, device);
    let owner_matches = owner.is_empty() || owner == name;
    if !(statement.is_valid_for(&claim.signed_bytes())
        && review_matches
        && fingerprint_matches
        && note_matches
        && owner_matches)
    {
        return None;
    }
    let stored_fingerprint = body.pointer("/review/fingerprint").and_then(Value::as_str);
    Some(CheckedApproval {
        name: name.to_owned(),
        device,
        is_current: stored_fingerprint == Some(&fingerprint),
        fingerprint,
        note: claim.note,
    })
}

/// Returns the signed part: the file without its body, which is represented by the digests.
fn signed_part(file: &Map<String, Value>, author: &str) -> String {
    let mut part = Map::new();
    part.insert("author".to_owned(), author.into());
    for key in ["digests", "format", "version"] {
        part.insert(key.to_owned(), file.get(key).cloned().unwrap_or(Value::Null));
    }
    canonical_json(&Value::Object(part))
}

/// Checks the signature of the file, and returns the device that signed it; `None` if the file isn't signed.
fn check_signature(file: &Map<String, Value>) -> Result<Option<DeviceId>, ReportCheckError> {
    let known = ["author", "body", "digests", "format", "signature", "version"];
    if file.keys().any(|it| !known.contains(&it.as_str())) {
        return Err(ReportCheckError::Signature);
    }
    match (file.get("author"), file.get("signature")) {
        (Some(Value::Null), Some(Value::Null)) => Ok(None),
        (Some(Value::String(author)), Some(Value::String(signature))) => {
            let id: Option<DeviceId> = author.parse().ok();
            let bytes = data_encoding::HEXLOWER.decode(signature.as_bytes()).ok();
            let signature: Option<[u8; 64]> = bytes.and_then(|it| it.try_into().ok());
            let (Some(author_id), Some(signature)) = (id, signature) else {
                return Err(ReportCheckError::Signature);
            };
            let statement = SignedStatement { author: author_id, signature };
            let is_valid = statement.is_valid_for(signed_part(file, author).as_bytes());
            if is_valid { Ok(Some(author_id)) } else { Err(ReportCheckError::Signature) }
        }
        _ => Err(ReportCheckError::Signature),
    }
}

/// Returns readable names of the parts of `body` that don't match their digests.
fn changed_parts(body: &Value, stated: Option<&Value>) -> Vec<String> {
    let found = part_digests(body);
    let empty = Map::new();
    let stated = stated.and_then(Value::as_object).unwrap_or(&empty);
    let changed = found.iter().filter(|(place, digest)| {
        stated.get(*place).and_then(Value::as_str) != Some(digest.as_str())
    });
    let mut out: Vec<String> = changed.map(|(place, _)| part_name(body, place)).collect();
    let missing = stated.keys().filter(|it| !found.contains_key(*it));
    out.extend(missing.map(|it| format!("{it} is missing")));
    out
}

/// Returns a readable name for a place in the body, such as the title of a question.
fn part_name(body: &Value, place: &str) -> String {
    let question = place.strip_prefix("questions/").and_then(|it| it.parse::<usize>().ok());
    let id = question.and_then(|nth| body.get("questions")?.get(nth)?.get("id")?.as_str());
    match id {
        Some(id) => format!("the question {id}"),
        None => format!("the part “{place}”"),
    }
}

/// Returns the first position at which the two differ, counted from 1.
fn first_difference(a: &[u8], b: &[u8]) -> Option<usize> {
    if a == b {
        return None;
    }
    let same = a.iter().zip(b).take_while(|(a, b)| a == b).count();
    Some(same + 1)
}

fn checked_report(
    body: &Value,
    author: Option<DeviceId>,
    sign_off: Vec<CheckedApproval>,
) -> CheckedReport {
    let text = |place: &str| body.pointer(place).and_then(Value::as_str).unwrap_or_default();
    let titles = [text("/workspace"), text("/assessment/title"), text("/review/title")];
    let titles: Vec<&str> = titles.into_iter().filter(|it| !it.is_empty()).collect();
    CheckedReport {
        title: titles.join(" · "),
        as_of: text("/review/as_of").to_owned(),
        fingerprint: text("/review/fingerprint").to_owned(),
        questions: body.get("questions").and_then(Value::as_array).map_or(0, Vec::len),
        signed: author.map(|it| (it, device_owner(body, it))),
        sign_off,
    }
}

/// Returns the name of the device's owner, according to the file.
fn device_owner(body: &Value, device: DeviceId) -> String {
    let id = device.to_string();
    let people = body.get("people").and_then(Value::as_array).into_iter().flatten();
    let owns_device = |it: &&Value| {
        let devices = it.get("devices").and_then(Value::as_array).into_iter().flatten();
        let mut ids = devices.filter_map(|it| it.get("id").and_then(Value::as_str));
        ids.any(|it| it == id)
    };
    let owner = people.into_iter().find(owns_device).and_then(|it| it.get("name")?.as_str());
    owner.unwrap_or_default().to_owned()
}
