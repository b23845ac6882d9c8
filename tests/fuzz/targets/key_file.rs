//! Fuzz target: a key file, read with and without a passphrase.

#![no_main]

use std::fs;

use muster_sync::format::{bundle::Passphrase, keys::identity::Identity};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let path = muster_fuzz::scratch_path("key");
    if fs::write(&path, bytes).is_err() {
        return;
    }
    // Files under a passphrase are slow to open by design. The ordinary tests cover them.
    if let Ok(identity) = Identity::load(&path) {
        let passphrase = Passphrase::new("any words will do here");
        assert_eq!(
            Identity::load_protected(&path, &passphrase).map(|it| it.device_id()).ok(),
            Some(identity.device_id())
        );
    }
});
