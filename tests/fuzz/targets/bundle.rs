//! Fuzz target: a bundle, a handover or any file of a shared folder. A member reads the input as it
//! is, and as the content of a bundle, a move notice and a refusal.

#![no_main]

use std::cell::RefCell;

use muster_fuzz::{NOW, open_replica, seal_bundle};
use muster_sync::{
    format::bundle::{self, BundleContent, BundleLock},
    replica::Replica,
    store::attachments,
    transport::folder::{FolderKind, FolderSync},
};

thread_local! {
    static REPLICA: RefCell<Replica> = RefCell::new(open_replica());
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    REPLICA.with_borrow_mut(|replica| take_in(replica, bytes));
});

fn take_in(replica: &mut Replica, bytes: &[u8]) {
    let workspace = replica.workspace();
    let recipient = replica.identity().device_card("").recipient;
    let sealed = seal_bundle(replica, bytes);

    let records = [bytes.to_vec()];
    let content = BundleContent { records: &records, ..BundleContent::default() };
    let lock = BundleLock::Devices(vec![recipient.as_str()]);
    let notice = bundle::pack_bundle(workspace, NOW, &lock, content, &[]).unwrap();
    let moved = [b"MUSTERMOVED\x01".to_vec(), notice].concat();
    let checksum = blake3::hash(bytes);
    let refusal = [b"MUSTERREFUSAL\x01".as_slice(), checksum.as_bytes().as_slice(), bytes].concat();

    let read = [bytes.to_vec(), sealed, moved, refusal].into_iter().enumerate();
    let read = read.map(|(number, it)| (format!("{number}.muster"), Ok(it))).collect();
    let intake = FolderSync::new(FolderKind::Shared).take_in(replica, read).unwrap();
    for attached in &intake.attachments {
        let _file = attachments::parse_stored_file(attached);
    }
}
