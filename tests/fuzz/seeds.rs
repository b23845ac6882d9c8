//! Writes the first inputs that no file has as it is, above all the decrypted content of golden files.
//!
//! usage: seeds CORPORA FILE…     Each target has a folder in CORPORA. Files that Ana can't open are skipped.

use std::{
    env, fs,
    io::{Cursor, Write as _},
    path::PathBuf,
};

// The libraries call its counters for coverage, so it has to be linked.
use libfuzzer_sys as _;
use muster_fuzz::{golden_path, open_replica};
use muster_sync::format::{
    bundle::{BundleContent, RequestFile},
    ticket::Ticket,
};

const TEXT: &str = "S1 3, two vacancies\n\nOn 2 March 2027, Ana wrote:\n> Answer S2:\n";
const HTML: &str = "<style>.a > b { color: #fff }</style><td class=a>S1 <s>2</s> 3<b hidden>S2 5";

fn main() {
    let corpora = PathBuf::from(env::args_os().nth(1).unwrap());
    let add = |target: &str, bytes: &[u8]| {
        let folder = corpora.join(target);
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join(blake3::hash(bytes).to_string()), bytes).unwrap();
    };
    let read = |name: &str| fs::read(golden_path(name)).unwrap();
    let replica = open_replica();

    for path in env::args_os().skip(2) {
        let Ok(opened) = replica.open_bundle(&fs::read(path).unwrap(), None) else { continue };
        let records = &opened.records[..opened.records.len().min(3)];
        let content =
            BundleContent { records, files: &opened.files, receipt: opened.receipt.as_ref() };
        add("bundle", &postcard::to_stdvec(&content).unwrap());
        for record in records {
            // These targets add the length and the checksum.
            add("record", &record[12..]);
            add("envelope", &record[12..]);
        }
    }

    let request = RequestFile::parse(&read("emil.muster-request")).unwrap();
    let reply = replica.open_bundle(request.reply.as_ref().unwrap(), None).unwrap();
    add("request", &reply.records[0]);
    let text = String::from_utf8(read("emil.muster-ticket")).unwrap();
    let ticket: Ticket = text.parse().unwrap();
    add("ticket", &postcard::to_stdvec(ticket.questionnaire.as_deref().unwrap()).unwrap());

    add("reply_text", TEXT.as_bytes());
    add("reply_html", HTML.as_bytes());
    let cursor = Cursor::new(Vec::new());
    let mut saved = cfb::CompoundFile::create_with_version(cfb::Version::V3, cursor).unwrap();
    saved.create_stream("/__substg1.0_1000001E").unwrap().write_all(TEXT.as_bytes()).unwrap();
    saved.flush().unwrap();
    add("reply_outlook", &saved.into_inner().into_inner());
}
