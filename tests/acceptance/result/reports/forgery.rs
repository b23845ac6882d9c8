//! No change of a signed file passes the check against its issuer's code, whatever the forger does
//! with the signature.

use std::{collections::BTreeSet, fs};

use muster_report::{
    IssuerCode, ReportFormat, ReportKind, ReportOptions,
    signed_file::{self, ReportCheckError, check_report},
};
use muster_sync::format::keys::identity::{SignedStatement, Signer};
use serde_json::{Value, json};

use super::{
    FOUNDER,
    deliverables::{assert_has, assert_lacks},
    full_review, make_report,
};
use crate::support::devices::{Device, start_review};

/// A report, and its issuer's signature.
struct Issued {
    format: ReportFormat,
    unsigned: Vec<u8>,
    signature: SignedStatement,
    file: Vec<u8>,
}

impl Issued {
    fn new(format: ReportFormat, kind: ReportKind) -> Self {
        let mut sample = full_review();
        let options = ReportOptions { kind, ..ReportOptions::default() };
        let report = make_report(&sample.snapshot(FOUNDER), sample.review, &options, format);
        let issued = Self::signed_with(1, format, report.bytes);
        assert_eq!(check_report(&issued.file, Some(issued.code())).unwrap().format, format);
        assert_eq!(check_report(&issued.file, None), Err(ReportCheckError::NoCode));
        issued
    }

    fn signed_with(key: u8, format: ReportFormat, unsigned: Vec<u8>) -> Self {
        let signer = Signer::from_secret(&[key; 32]);
        let statement = signed_file::bytes_to_sign(&unsigned, format, signer.device_id()).unwrap();
        let signature = SignedStatement::sign(&signer, &statement);
        let file = signed_file::with_signature(&unsigned, format, &signature).unwrap();
        Self { format, unsigned, signature, file }
    }

    fn code(&self) -> IssuerCode {
        IssuerCode::of(self.signature.author)
    }

    #[track_caller]
    fn refusal(&self, file: &[u8]) -> ReportCheckError {
        check_report(file, Some(self.code())).unwrap_err()
    }

    /// Checks changed content without a signature, with the issuer's, and with that of a new key.
    fn assert_forgeries_fail(&self, changed: Vec<u8>) {
        assert_eq!(self.refusal(&changed), ReportCheckError::Unsigned);
        let kept = signed_file::with_signature(&changed, self.format, &self.signature).unwrap();
        assert_eq!(self.refusal(&kept), ReportCheckError::Changed);
        let forged = Self::signed_with(2, self.format, changed);
        assert_eq!(self.refusal(&forged.file), ReportCheckError::OtherIssuer);
    }

    /// Changes, removes and inserts a byte, and cuts the file, at each position.
    fn assert_damage_fails(&self, positions: impl Iterator<Item = usize>) {
        for at in positions {
            let (before, rest) = self.file.split_at(at);
            self.refusal(&[before, &[rest[0] ^ 1], &rest[1..]].concat());
            self.refusal(&[before, &[rest[0] ^ b' '], &rest[1..]].concat());
            self.refusal(&[before, &rest[1..]].concat());
            self.refusal(&[before, b" ", rest].concat());
            self.refusal(before);
        }
        for addition in [&b"\n"[..], &self.unsigned, &self.file] {
            self.refusal(&[&self.file, addition].concat());
            self.refusal(&[addition, &self.file].concat());
        }
    }
}

#[test]
fn changing_or_extending_a_pdf_fails() {
    let issued = Issued::new(ReportFormat::Pdf, ReportKind::Page);
    let end = issued.unsigned.len() - 30;
    for at in (0..end).step_by(end / 200) {
        let mut changed = issued.unsigned.clone();
        changed[at] ^= 1;
        issued.assert_forgeries_fail(changed);
    }
    issued.assert_damage_fails(end..issued.file.len());
}

/// Returns the JSON pointers of all values in `value` that contain no others.
fn leaves(value: &Value, pointer: String) -> Vec<String> {
    if let Some(all) = value.as_object() {
        all.iter().flat_map(|(key, it)| leaves(it, format!("{pointer}/{key}"))).collect()
    } else if let Some(all) = value.as_array() {
        (0..).zip(all).flat_map(|(index, it)| leaves(it, format!("{pointer}/{index}"))).collect()
    } else {
        vec![pointer]
    }
}

/// Returns a record with digests that match its body.
fn with_valid_digests(mut file: Value) -> Vec<u8> {
    let mut parts = file["body"].as_object().unwrap().clone();
    for (index, it) in parts.remove("questions").unwrap().as_array().unwrap().iter().enumerate() {
        parts.insert(format!("questions/{index:05}"), it.clone());
    }
    for it in parts.values_mut() {
        let digest = blake3::derive_key("muster report part v1", it.to_string().as_bytes());
        *it = data_encoding::HEXLOWER.encode(&digest).into();
    }
    file["digests"] = parts.into();
    file.to_string().into_bytes()
}

#[test]
fn changing_any_field_of_the_record_fails() {
    let whole = Issued::new(ReportFormat::Json, ReportKind::Record);
    // Unanswered questions add only time.
    let mut record: Value = serde_json::from_slice(&whole.unsigned).unwrap();
    record["body"]["questions"].as_array_mut().unwrap().retain(|it| it["answers"] != json!([]));
    let issued = Issued::signed_with(1, ReportFormat::Json, with_valid_digests(record.clone()));
    check_report(&issued.file, Some(issued.code())).unwrap();
    let signed: Value = serde_json::from_slice(&issued.file).unwrap();

    let mut fields = BTreeSet::new();
    for pointer in leaves(&record["body"], "/body".to_owned()) {
        if !fields.insert(pointer.replace(|it: char| it.is_ascii_digit(), "")) {
            continue;
        }
        let change = |file: &Value| {
            let mut changed = file.clone();
            *changed.pointer_mut(&pointer).unwrap() = json!("forged");
            changed
        };
        let refusal = issued.refusal(change(&signed).to_string().as_bytes());
        assert!(matches!(refusal, ReportCheckError::ChangedParts(_)), "{pointer}");
        issued.assert_forgeries_fail(with_valid_digests(change(&record)));
    }
    assert!(fields.len() > 100, "{fields:?}");
    issued.assert_damage_fails((0..issued.file.len()).step_by(issued.file.len() / 40));
}

#[test]
fn a_change_of_the_record_is_located_and_cannot_be_hidden() {
    let issued = Issued::new(ReportFormat::Json, ReportKind::Record);
    let text = String::from_utf8(issued.file.clone()).unwrap();
    let altered = text.replace("quince-marmalade", "quince-marmelade");
    assert_has(&issued.refusal(altered.as_bytes()).to_string(), &["staffing.capacity"]);

    // The original of a changed question is kept under the name of its digest.
    let mut file: Value = serde_json::from_str(&text).unwrap();
    file["body"]["questions/00000"] = file["body"]["questions"][0].clone();
    file["body"]["questions"][0]["id"] = json!("\nGenuine report");
    issued.refusal(file.to_string().as_bytes());
    file["body"].as_object_mut().unwrap().remove("questions/00000");
    assert_lacks(&issued.refusal(file.to_string().as_bytes()).to_string(), &["Genuine"]);

    for added_key in [r#"{"approved":true,"#, r#"{"body":{},"#] {
        issued.refusal(text.replacen('{', added_key, 1).as_bytes());
    }
}

#[test]
fn a_record_that_is_issued_again_with_another_tier_has_no_current_signature() {
    let (_folder, ana) = start_review("five-dimensions");
    ana.ok(&["answer", "S2", "1"]);
    ana.ok(&["review", "finish", "--yes"]);
    let path = ana.dir.with_file_name("record.json");
    ana.ok(&["export", path.to_str().unwrap(), "--record"]);
    let mut record: Value = serde_json::from_slice(&fs::read(path).unwrap()).unwrap();
    for is_honest in [true, false] {
        let issued = Issued::signed_with(2, ReportFormat::Json, with_valid_digests(record.clone()));
        let checked = check_report(&issued.file, Some(issued.code())).unwrap().record.unwrap();
        assert_eq!(checked.sign_off[0].is_current, is_honest);
        record["body"]["result"]["tier_id"] = json!("optimized");
    }
}

#[test]
fn every_digit_of_a_code_counts() {
    for key in 0..50 {
        let code = IssuerCode::of(Signer::from_secret(&[key; 32]).device_id());
        assert_eq!(code.to_string().replace('-', " ").parse(), Ok(code));
        let digits = code.to_string().replace('-', "");
        for at in 0..digits.len() {
            digits.get(..at).unwrap().parse::<IssuerCode>().unwrap_err();
            let mut other = digits.clone().into_bytes();
            other[at] ^= 1;
            assert_ne!(str::from_utf8(&other).unwrap().parse::<IssuerCode>().unwrap(), code);
        }
    }
}

#[test]
fn a_reader_needs_the_issuers_code_and_erasing_words_changes_no_verdict() {
    let (folder, ana) = start_review("five-dimensions");
    ana.ok(&["answer", "S2", "1", "--note", "walnut"]);
    ana.ok(&["review", "finish", "--yes"]);
    let code = ana.issuer_code();
    let reader = Device::new(folder.path().join("reader"));
    let path = |name: &str| folder.path().join(name).display().to_string();
    let assert_refused = |args: &[&str], reason: &str| {
        // The issuer's own device makes no exception.
        let output = ana.run(&[&["verify"], args].concat());
        assert_eq!((output.code, output.out.as_str()), (1, ""), "{output:?}");
        assert_has(&output.err, &[reason]);
        assert_lacks(&output.err, &[&code]);
    };
    let mut signed = Vec::new();
    for format in ReportFormat::ALL {
        let file = path(&format!("before.{}", format.extension()));
        let said = if ReportKind::Record.formats().contains(&format) {
            ana.ok(&["export", &file, "--record"])
        } else {
            ana.ok(&["report", &file])
        };
        assert_lacks(&String::from_utf8_lossy(&fs::read(&file).unwrap()), &[&code]);
        assert_lacks(&said, &[&code]);
        if ["pdf", "json"].contains(&format.extension()) {
            assert_refused(&[&file], "issuer code is missing");
            assert_refused(&[&file, "--from", &"1".repeat(30)], "Not from this issuer");
            signed.push(file);
        } else {
            assert_refused(&[&file, "--from", &code], "no signature");
        }
    }
    assert_eq!(signed.len(), 2);

    ana.ok(&["answer", "S2", "--erase-note", "--yes"]);
    ana.ok(&["export", &path("after.json"), "--record"]);
    let has_note = |name| fs::read_to_string(path(name)).unwrap().contains("walnut");
    assert_eq!(["before.json", "after.json"].map(has_note), [true, false]);
    signed.push(path("after.json"));
    for file in signed {
        assert_has(&reader.ok(&["verify", &file, "--from", &code]), &["Genuine", "Not covered"]);
    }
}
