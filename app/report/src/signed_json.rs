//! Signatures of the record in JSON.
//!
//! **Invariant:** an accepted file equals, byte for byte, the file that Muster writes for its
//! content.

use muster_base::ids::{DeviceId, NodeId};
use muster_model::snapshot::signing::{self, SignatureClaim};
use muster_sync::format::keys::identity::SignedStatement;
use serde_json::{Map, Value};

use super::{
    IssuerCode, ReportFormat,
    json::{canonical_json, part_digests},
    record::{FORMAT, VERSION},
    signed_file::{GenuineReport, ReportCheckError, check_statement, decode_signature},
};

/// Details of a genuine record, as its issuer states them.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct CheckedRecord {
    /// Title from the file, with workspace, assessment and review.
    pub title: String,
    /// Date of the result.
    pub as_of: String,
    /// The fingerprint of the result; empty if there is none.
    pub fingerprint: String,
    /// Number of questions.
    pub questions: usize,
    /// Sign-offs of the review.
    pub sign_off: Vec<CheckedApproval>,
}

/// A member's sign-off of the review, checked.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct CheckedApproval {
    /// Name of the member, according to the file.
    pub name: String,
    /// The device that signed.
    pub device: DeviceId,
    /// Fingerprint of the signed result.
    pub fingerprint: String,
    /// Whether the signed fingerprint and tier are those that the file states. The other figures
    /// aren't compared.
    pub is_current: bool,
    /// Note of the member.
    pub note: String,
}

/// Returns the part of a report that `author` has to sign; `None` if `bytes` aren't a JSON object.
pub(super) fn bytes_to_sign(bytes: &[u8], author: DeviceId) -> Option<Vec<u8>> {
    let file: Value = serde_json::from_slice(bytes).ok()?;
    Some(signed_part(file.as_object()?, &author.to_string()).into_bytes())
}

/// Returns the report in `bytes` with a signature.
pub(super) fn with_signature(bytes: &[u8], statement: &SignedStatement) -> Option<Vec<u8>> {
    let mut file: Value = serde_json::from_slice(bytes).ok()?;
    let object = file.as_object_mut()?;
    let signature = data_encoding::HEXLOWER.encode(&statement.signature);
    object.insert("author".to_owned(), statement.author.to_string().into());
    object.insert("signature".to_owned(), signature.into());
    Some(canonical_json(&file).into_bytes())
}

/// Checks the issuer, the digests, the form and the sign-offs of a record.
pub(super) fn check_record(
    bytes: &[u8],
    expected: Option<IssuerCode>,
) -> Result<GenuineReport, ReportCheckError> {
    let file: Value = serde_json::from_slice(bytes).or(Err(ReportCheckError::Unsigned))?;
    let object = file.as_object().ok_or(ReportCheckError::Unsigned)?;
    let text = |key: &str| object.get(key).and_then(Value::as_str).unwrap_or_default();
    if text("format") != FORMAT {
        return Err(ReportCheckError::Unsigned);
    }
    if object.get("version").and_then(Value::as_u64) > Some(VERSION.into()) {
        return Err(ReportCheckError::Newer);
    }
    let signed = decode_signature(text("author").as_bytes(), text("signature").as_bytes())
        .ok_or(ReportCheckError::Unsigned)?;
    check_statement(&signed, signed_part(object, text("author")).as_bytes(), expected)?;
    let body = object.get("body").ok_or(ReportCheckError::Changed)?;
    check_parts(body, object.get("digests"))?;
    let known = ["author", "body", "digests", "format", "signature", "version"];
    if object.keys().any(|it| !known.contains(&it.as_str()))
        || canonical_json(&file).as_bytes() != bytes
    {
        return Err(ReportCheckError::Changed);
    }
    let record = checked_record(body, check_approvals(body)?);
    Ok(GenuineReport { issuer: signed.author, format: ReportFormat::Json, record: Some(record) })
}

/// Checks each sign-off of the review.
fn check_approvals(body: &Value) -> Result<Vec<CheckedApproval>, ReportCheckError> {
    let people = body.pointer("/sign_off/people").and_then(Value::as_array);
    let has_proof = |it: &&Value| it.get("proof").is_some_and(Value::is_object);
    let mut out = Vec::new();
    for person in people.into_iter().flatten().filter(has_proof) {
        let name = person.get("name").and_then(Value::as_str).unwrap_or_default();
        out.push(check_approval(body, person, name).ok_or(ReportCheckError::Changed)?);
    }
    Ok(out)
}

/// Checks the signature of `person`, and that the file shows what was signed; `None` if either
/// isn't right.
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
    let stored_tier = body.pointer("/result/tier_id").and_then(Value::as_str);
    Some(CheckedApproval {
        name: name.to_owned(),
        device,
        is_current: stored_fingerprint == Some(&fingerprint) && stored_tier == text("tier"),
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

/// Checks that `body` has exactly the parts whose digests were signed.
fn check_parts(body: &Value, digests: Option<&Value>) -> Result<(), ReportCheckError> {
    let (Some(keys), Some(signed)) = (body.as_object(), digests.and_then(Value::as_object)) else {
        return Err(ReportCheckError::Changed);
    };
    // A key such as `questions/00007` would replace the digest of that question, and an empty list
    // has no digest.
    if keys.keys().any(|it| it.contains('/')) || !keys.contains_key("questions") {
        return Err(ReportCheckError::Changed);
    }
    let found = part_digests(body);
    let changed: Vec<String> = signed
        .iter()
        .filter(|(place, digest)| found.get(*place).map(String::as_str) != digest.as_str())
        .map(|(place, _)| {
            question_at(body, place).map_or_else(|| place.clone(), |it| it.to_string())
        })
        .collect();
    if !changed.is_empty() {
        return Err(ReportCheckError::ChangedParts(changed));
    }
    if found.len() == signed.len() { Ok(()) } else { Err(ReportCheckError::Changed) }
}

/// Returns the question at a place in the body. Its id is parsed, so that a forger can't put
/// sentences into an error.
fn question_at(body: &Value, place: &str) -> Option<NodeId> {
    let index: usize = place.strip_prefix("questions/")?.parse().ok()?;
    body.get("questions")?.get(index)?.get("id")?.as_str()?.parse().ok()
}

fn checked_record(body: &Value, sign_off: Vec<CheckedApproval>) -> CheckedRecord {
    let text = |place: &str| body.pointer(place).and_then(Value::as_str).unwrap_or_default();
    let titles = [text("/workspace"), text("/assessment/title"), text("/review/title")];
    let titles: Vec<&str> = titles.into_iter().filter(|it| !it.is_empty()).collect();
    CheckedRecord {
        title: titles.join(" · "),
        as_of: text("/review/as_of").to_owned(),
        fingerprint: text("/review/fingerprint").to_owned(),
        questions: body.get("questions").and_then(Value::as_array).map_or(0, Vec::len),
        sign_off,
    }
}

/// Returns the name of the device's owner, according to the file.
fn device_owner(body: &Value, device: DeviceId) -> String {
    let id = device.to_string();
    let people = body.get("people").and_then(Value::as_array).into_iter().flatten();
    let owns_device = |person: &&Value| {
        let devices = person.get("devices").and_then(Value::as_array).into_iter().flatten();
        let mut ids = devices.filter_map(|it| it.get("id").and_then(Value::as_str));
        ids.any(|it| it == id)
    };
    let owner = people.into_iter().find(owns_device).and_then(|it| it.get("name")?.as_str());
    owner.unwrap_or_default().to_owned()
}
