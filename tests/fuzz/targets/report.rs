//! Fuzz target: a report that a reader checks, as it is and signed by the expected issuer; a logo.

#![no_main]

use std::sync::LazyLock;

use muster_report::{IssuerCode, ReportFormat, logo::Logo, signed_file};
use muster_sync::format::keys::identity::{Identity, SignedStatement};
use serde_json::Value;

static ISSUER: LazyLock<Identity> = LazyLock::new(|| Identity::from_seed([1; 32]));

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    assert!(!is_genuine(bytes), "this issuer hasn't signed it");
    sign_and_check(bytes, ReportFormat::Pdf);
    if let Some(record) = with_new_digests(bytes) {
        sign_and_check(&record, ReportFormat::Json);
    }
    let _logo = Logo::new(bytes.to_vec());
});

fn is_genuine(bytes: &[u8]) -> bool {
    signed_file::check_report(bytes, Some(IssuerCode::of(ISSUER.device_id()))).is_ok()
}

fn sign_and_check(bytes: &[u8], format: ReportFormat) {
    let Some(statement) = signed_file::bytes_to_sign(bytes, format, ISSUER.device_id()) else {
        return;
    };
    let signed = SignedStatement::sign(ISSUER.signer(), &statement);
    let mut file = signed_file::with_signature(bytes, format, &signed).unwrap();
    if is_genuine(&file) {
        file.push(b' ');
        assert!(!is_genuine(&file), "the signature covers every byte");
    }
}

/// Returns a record whose digests fit its parts, except for the questions.
fn with_new_digests(bytes: &[u8]) -> Option<Vec<u8>> {
    let mut record: Value = serde_json::from_slice(bytes).ok()?;
    let body = record.get("body")?.clone();
    for (name, digest) in record.get_mut("digests")?.as_object_mut()? {
        if let Some(part) = body.get(name.as_str()) {
            let hash = blake3::derive_key("muster report part v1", part.to_string().as_bytes());
            *digest = Value::String(blake3::Hash::from_bytes(hash).to_string());
        }
    }
    Some(record.to_string().into_bytes())
}
