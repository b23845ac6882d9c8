//! Fuzz target: a framework pack, as YAML and as JSON.

#![no_main]

use muster_scoring::framework::Framework;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _received = Framework::parse_received(bytes);
    for name in ["pack.yaml", "pack.json"] {
        if let Ok(framework) = Framework::parse(bytes, name) {
            let canonical = framework.canonical_bytes();
            let again = Framework::parse(&canonical, "pack.json").map(|it| it.canonical_bytes());
            assert_eq!(again.ok(), Some(canonical), "the canonical form is stable");
        }
    }
});
