//! Fuzz target: the text of a reply.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _answers = muster_intake::fuzzing::read_text(bytes);
});
