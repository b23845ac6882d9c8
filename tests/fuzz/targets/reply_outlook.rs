//! Fuzz target: a reply that Outlook saved as `.msg`.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _answers = muster_intake::fuzzing::read_outlook_mail(bytes);
});
