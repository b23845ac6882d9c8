//! Fuzz target: a mail or a mailbox with replies.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _answers = muster_intake::fuzzing::read_mailbox(bytes);
});
