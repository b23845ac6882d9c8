//! Writes the first inputs that no file has as it is, above all the decrypted content of golden
//! files. Fails if an input wouldn't get as far as it is meant to.
//!
//! usage: seeds FOLDER     Each target gets a subfolder. Prints the folder of the golden data.

use std::{
    env, fs,
    io::{Cursor, Write as _},
    path::PathBuf,
};

// The libraries call its counters for coverage, so it has to be linked.
use libfuzzer_sys as _;
use muster_fuzz::{NOW, golden_path, open_replica, seal_bundle, unpack_email};
use muster_intake::{
    ask::request::RequestText,
    mail::{AttachedFile, outgoing::OutgoingMail},
};
use muster_model::document::{DocumentKind, Lane, SharedDocument};
use muster_sync::{
    format::{
        bundle::{BundleContent, RequestFile, VERSION},
        envelope::{EnvelopeKind, SealedEnvelope},
        keys::{self, KeysPayload},
        ticket::Ticket,
    },
    replica::Replica,
    transport::engine::{
        session::{SessionAction, SessionInput, SyncSession},
        wire::SyncMessage,
    },
};

const TEXT: &str = "S1 3, two vacancies\n\nOn 2 March 2027, Ana wrote:\n> Answer S2:\n";
const HTML: &str = "<style>.a > b { color: #fff }</style><td class=a>S1 <s>2</s> 3<b hidden>S2 5";

fn main() {
    let mut replica = open_replica();
    let ids: Vec<_> = replica.index().all_ids().map(|(id, _)| id).collect();
    let (records, _) = replica.read_records(&ids, usize::MAX).unwrap();
    add_bundles(&replica);
    add_payloads(&replica, &records);
    add_edits(&mut replica);
    add_frames(&replica, &records);
    add_emails(&replica);

    let request = RequestFile::parse(&read("emil.muster-request")).unwrap();
    let reply = replica.open_bundle(request.reply.as_ref().unwrap(), None).unwrap();
    add("request", &reply.records[0]);
    let ticket: Ticket = String::from_utf8(read("emil.muster-ticket")).unwrap().parse().unwrap();
    add("ticket", &postcard::to_vec(ticket.questionnaire.as_deref().unwrap()).unwrap());
    println!("{}", golden_path("").display());
}

fn add(target: &str, bytes: &[u8]) {
    let folder = PathBuf::from(env::args_os().nth(1).unwrap()).join(target);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join(blake3::hash(bytes).to_string()), bytes).unwrap();
}

fn read(name: &str) -> Vec<u8> {
    fs::read(golden_path(name)).unwrap()
}

fn list(folder: PathBuf) -> impl Iterator<Item = PathBuf> {
    // The folders also hold a text for people.
    let entries = folder.is_dir().then(|| fs::read_dir(folder).unwrap());
    entries.into_iter().flatten().map(|it| it.unwrap().path())
}

/// Adds a sync file and the files that devices wrote to folders, as they are and decrypted.
fn add_bundles(replica: &Replica) {
    let roots = ["folder", "backup"].into_iter().flat_map(|it| list(golden_path(it)));
    let subfolders = roots.flat_map(list).filter(|it| !it.ends_with("requests"));
    for path in subfolders.flat_map(list).chain([golden_path("ben.muster-bundle")]) {
        let bytes = fs::read(&path).unwrap();
        assert_eq!(bytes[b"MUSTERBUNDLE".len()], VERSION, "{path:?} isn't in today's format");
        add("bundle", &bytes);
        let opened = replica.open_bundle(&bytes, None).unwrap();
        let records = &opened.records[..opened.records.len().min(3)];
        let content =
            BundleContent { records, files: &opened.files, receipt: opened.receipt.as_ref() };
        let content = postcard::to_vec(&content).unwrap();
        replica.open_bundle(&seal_bundle(replica, &content), None).unwrap();
        add("bundle", &content);
        for record in records {
            // These targets add the length and the checksum.
            add("record", &record[12..]);
            add("envelope", &record[12..]);
        }
    }
}

/// Adds the lists of keys, and the operations and comments that the keys in them open.
fn add_payloads(replica: &Replica, records: &[Vec<u8>]) {
    let workspace = replica.workspace();
    let verify = |it: &Vec<u8>| SealedEnvelope::parse(it).unwrap().verify(workspace).unwrap();
    let envelopes: Vec<_> = records.iter().map(verify).collect();
    let mut own_keys = Vec::new();
    for envelope in envelopes.iter().filter(|it| it.header().kind == EnvelopeKind::Keys) {
        let payload = envelope.open_payload(&keys::keys_stream_key(workspace)).unwrap();
        add("control_op", &payload);
        for (_, wrap) in KeysPayload::parse(&payload).unwrap().wraps {
            own_keys.extend(keys::unwrap_key(&wrap.sealed, replica.identity()));
        }
    }
    assert!(!own_keys.is_empty());
    for envelope in &envelopes {
        if matches!(envelope.header().kind, EnvelopeKind::Control | EnvelopeKind::FreeText)
            && let Some(payload) = own_keys.iter().find_map(|it| envelope.open_payload(it).ok())
        {
            add("control_op", &payload);
        }
    }
}

/// Adds each answer as the first edit of a lane.
fn add_edits(replica: &mut Replica) {
    let workspace = replica.snapshot();
    let lanes = workspace.reviews.values().flat_map(|it| it.lanes.values());
    for (question, state) in lanes.flat_map(|it| it.answers.iter()) {
        let answer = (question.clone(), state.now.answer.as_deref().cloned());
        let empty = SharedDocument::new(DocumentKind::Lane);
        let edit = Lane(&empty).prepare_edit(NOW, &[answer]).unwrap();
        // The first byte is the empty list of parents, which the target reads as its choice of
        // none.
        let length = u16::try_from(edit.len() - 1).unwrap().to_be_bytes();
        add("edit", &[length.as_slice(), &edit].concat());
    }
}

/// Adds a session that Ana's device begins, and in which it sends a record.
fn add_frames(replica: &Replica, records: &[Vec<u8>]) {
    let now = std::time::Duration::ZERO;
    let mut session = SyncSession::new(&replica.identity().device_id(), 1, now);
    let mut frames = Vec::new();
    let mut push = |message: &SyncMessage| {
        let bytes = message.encode();
        frames.extend(u16::try_from(bytes.len()).unwrap().to_be_bytes());
        frames.extend(bytes);
    };
    for action in session.handle(replica.index(), now, SessionInput::Connected) {
        if let SessionAction::Send(SyncMessage::Hello { device, state }) = action {
            push(&SyncMessage::Hello { device, state });
            push(&SyncMessage::Summary(replica.index().group_summaries().collect()));
            push(&SyncMessage::Push { records: records[..1].to_vec(), state });
            push(&SyncMessage::Done(state));
        }
    }
    assert!(!frames.is_empty());
    add("frame", &frames);
}

/// Adds replies in text, and emails that carry each of Muster's files: as they are sent, and as
/// Outlook saves them.
fn add_emails(replica: &Replica) {
    add("reply_text", TEXT.as_bytes());
    add("reply_html", HTML.as_bytes());
    add("reply_outlook", &save_as_outlook(None));
    // A small sync file leaves more of the mutations to the email around it.
    let empty = postcard::to_vec(&BundleContent::default()).unwrap();
    for (name, bytes) in [
        ("answers.muster-bundle", seal_bundle(replica, &empty)),
        ("answers.muster-request", read("emil.muster-request")),
        ("invitation.muster-ticket", read("dora.muster-ticket")),
    ] {
        let file = AttachedFile { name: name.to_owned(), bytes };
        let saved = save_as_outlook(Some(&file));
        let outgoing = OutgoingMail {
            name: "Ana".to_owned(),
            address: "ana@example.org".to_owned(),
            text: RequestText { subject: "Answers".to_owned(), body: "Attached.".to_owned() },
            attachment: Some(file),
        };
        let sent = outgoing.to_text();
        let forwarded =
            format!("From: ben@example.org\r\nContent-Type: message/rfc822\r\n\r\n{sent}");
        for email in [saved, sent.into_bytes(), forwarded.into_bytes()] {
            assert_eq!(unpack_email("mail.eml", &email).own.len(), 1, "{name}");
            add("mail_attachment", &email);
        }
    }
}

fn save_as_outlook(attachment: Option<&AttachedFile>) -> Vec<u8> {
    const FOLDER: &str = "/__attach_version1.0_#00000000";
    let cursor = Cursor::new(Vec::new());
    let mut saved = cfb::CompoundFile::create_with_version(cfb::Version::V3, cursor).unwrap();
    saved.create_stream("/__substg1.0_1000001E").unwrap().write_all(TEXT.as_bytes()).unwrap();
    if let Some(file) = attachment {
        saved.create_storage(FOLDER).unwrap();
        for (property, bytes) in [("3707001E", file.name.as_bytes()), ("37010102", &file.bytes)] {
            let mut stream =
                saved.create_stream(format!("{FOLDER}/__substg1.0_{property}")).unwrap();
            stream.write_all(bytes).unwrap();
        }
    }
    saved.flush().unwrap();
    saved.into_inner().into_inner()
}
