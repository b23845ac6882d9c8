//! Fuzz target: a record from the network, a file or the disk: as it is, and with the right length
//! and checksum.

#![no_main]

use muster_sync::format::envelope::SealedEnvelope;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    check_parse(bytes);
    let len = u32::try_from(bytes.len()).unwrap().to_be_bytes();
    let checksum = blake3::hash(bytes);
    check_parse(&[&len, &checksum.as_bytes()[..8], bytes].concat());
});

fn check_parse(bytes: &[u8]) {
    if let Ok(sealed) = SealedEnvelope::parse(bytes) {
        assert_eq!(sealed.record(), bytes, "a record is never encoded again");
    }
}
