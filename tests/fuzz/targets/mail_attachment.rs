//! Fuzz target: a saved email that carries an invitation or a sync file, from the file to the
//! opened attachment.

#![no_main]

use std::{env, fs};

use muster_fuzz::{open_replica, scratch_path, unpack_email};
use muster_sync::{
    format::{bundle::RequestFile, ticket::Ticket},
    replica::Replica,
};

thread_local! {
    static REPLICA: Replica = open_replica();
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    // The extension decides how the file is split into emails.
    for name in ["mail.eml", "mail.emlx"] {
        let unpacked = unpack_email(name, bytes);
        // The input may itself begin like one of Muster's files.
        let mut paths = unpacked.own.clone();
        paths.retain(|it| *it != scratch_path(name));
        for path in &paths {
            let resolved = path.canonicalize().unwrap();
            let inner = resolved.strip_prefix(env::temp_dir().canonicalize().unwrap()).unwrap();
            assert_eq!(inner.components().count(), 2, "no name leads out of its own folder");
            REPLICA.with(|replica| open_attachment(replica, &fs::read(path).unwrap()));
        }
        drop(unpacked);
        assert!(paths.iter().all(|it| !it.exists()), "no attachment stays on the disk");
    }
});

fn open_attachment(replica: &Replica, bytes: &[u8]) {
    let _bundle = replica.open_bundle(bytes, None);
    let _ticket = String::from_utf8_lossy(bytes).parse::<Ticket>();
    if let Ok(file) = RequestFile::parse(bytes)
        && let Some(request) = replica.open_request_file(&file)
    {
        let _reply = replica.open_reply(&file, &request);
    }
}
