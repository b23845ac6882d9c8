//! File formats: the bytes of each are fixed, and data in an unknown format is refused with a
//! message.

use std::{fs, path::Path};

use expect_test::{Expect, expect};
use muster_core::text::advice;
use muster_model::snapshot::warning::EnvelopeFlaw;
use muster_scoring::framework::Framework;
use muster_sync::format::{
    envelope::SealedEnvelope,
    keys::{KeysPayload, identity::Identity},
    ticket::Ticket,
};

use crate::support::devices::Device;

#[test]
fn files_of_newer_versions_are_refused_with_an_explanation() {
    let check = |refused: String, expected: Expect| expected.assert_eq(&refused);
    let ticket = "muster6abc".parse::<Ticket>().unwrap_err();
    check(
        advice::on_ticket(ticket).headline,
        expect!["This invitation is from a newer version of Muster, so update Muster to open it"],
    );
    assert_eq!(KeysPayload::parse(&[3]).map(drop), Err(EnvelopeFlaw::NewerKeyPayloadFormat(3)));
    let pack = Framework::parse(b"muster_pack: 2\nid: x\n", "pack.yaml").map(drop).unwrap_err();
    check(
        pack[0].to_string(),
        expect![
            "line 1: this pack has format 2, made for a newer version of Muster (update Muster, then open it again)"
        ],
    );

    let temp_dir = tempfile::tempdir().unwrap();
    let device = Device::new(temp_dir.path().join("ana"));
    device.create_org("Harbour", "Ana");
    let log = device.log();
    let key = log.with_file_name("key");
    let text = fs::read_to_string(&key).unwrap();
    let newer = text.replacen("key 1", "key 3", 1);
    assert_ne!(text, newer);
    fs::write(&key, newer).unwrap();
    check(
        Identity::load(&key).map(drop).unwrap_err().to_string(),
        expect!["the key file was made by a newer version of Muster (format 3)"],
    );
    check(
        device.run(&["result"]).err,
        expect![[r"
        muster: The only organisation here can't be opened: the key file was made by a newer version of Muster (format 3).
        `muster doctor` has details.
    "]],
    );
    fs::write(&key, text).unwrap();
    let mut bytes = fs::read(&log).unwrap();
    // The format is the `user_version` in the header of the database file.
    bytes[63] += 1;
    fs::write(&log, &bytes).unwrap();
    check(
        device.run(&["result"]).err,
        expect![[r"
        muster: An organisation on this device is from a newer version of Muster, so update Muster to open it.
    "]],
    );
    assert_eq!(fs::read(&log).unwrap(), bytes, "and is left as it is");
}

#[test]
fn records_of_newer_versions_are_refused_with_an_explanation() {
    // The first byte of an envelope is its format. The length is the one of the smallest envelope:
    // header, padded content, authentication tag and signature.
    let mut signed = vec![2; 142 + 256 + 16 + 64];
    let mut record = u32::try_from(signed.len()).unwrap().to_be_bytes().to_vec();
    record.extend_from_slice(&blake3::hash(&signed).as_bytes()[..8]);
    record.append(&mut signed);
    assert_eq!(SealedEnvelope::parse(&record), Err(EnvelopeFlaw::NewerFormat(2)));
}

#[test]
fn every_format_has_a_test_that_fixes_its_bytes() {
    let tests = [
        ("sync/node/src/format/envelope/tests.rs", "the_encoding_is_stable"),
        ("sync/node/src/transport/engine/wire/tests.rs", "the_bytes_of_messages_stay_as_they_are"),
        ("sync/node/src/format/ticket/tests.rs", "the_text_format_of_a_ticket_is_stable"),
        ("sync/node/src/format/keys/tests.rs", "the_encoding_of_sealed_keys_is_stable"),
        ("sync/node/src/format/keys/identity/tests.rs", "the_keys_derived_from_a_seed_are_stable"),
        (
            "sync/node/src/format/keys/identity/tests.rs",
            "the_text_format_of_the_key_file_is_stable",
        ),
        ("sync/node/src/format/keys/identity/tests.rs", "the_recovery_code_format_is_stable"),
        ("model/workspace/src/control/op/tests.rs", "the_bytes_of_other_operations_stay_the_same"),
        ("model/workspace/src/control/op/tests.rs", "the_bytes_of_signatures_stay_the_same"),
        (
            "model/workspace/src/control/op/tests.rs",
            "the_bytes_of_operations_on_free_text_stay_the_same",
        ),
        ("model/workspace/src/control/op/tests.rs", "the_bytes_of_corrections_stay_the_same"),
    ];
    for (file, test) in tests {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().join(file);
        let text = fs::read_to_string(path).unwrap();
        assert!(text.contains(&format!("fn {test}(")), "{file} has no test {test}");
    }
}
