//! Fuzz target: a signed statement, and a recovery code.

#![no_main]

use muster_base::ids::DeviceId;
use muster_sync::format::keys::identity::{RecoverySecret, SignedStatement};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    if let Some((author, rest)) = bytes.split_first_chunk::<32>()
        && let Some((signature, content)) = rest.split_first_chunk::<64>()
    {
        let statement =
            SignedStatement { author: DeviceId::from_bytes(*author), signature: *signature };
        assert!(!statement.is_valid_for(content), "the signature is forged");
    }
    if let Ok(text) = std::str::from_utf8(bytes)
        && let Ok(code) = RecoverySecret::parse(text)
    {
        assert_eq!(
            RecoverySecret::parse(&code.to_text()).map(|it| it.device_id()).ok(),
            Some(code.device_id())
        );
    }
});
