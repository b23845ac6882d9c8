//! Fuzz target: a request file, and the reply in it. The input is parsed as it is, and with a valid
//! header before it.

#![no_main]

use std::sync::LazyLock;

use muster_base::ids::{InviteId, WorkspaceId};
use muster_sync::{
    format::bundle::{RequestFile, VERSION},
    replica::Reply,
};

const MAGIC: &[u8] = b"MUSTERREQUEST";

static WORKSPACE: LazyLock<WorkspaceId> = LazyLock::new(|| muster_fuzz::open_replica().workspace());

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _reply = Reply::parse(*WORKSPACE, bytes);
    assert!(
        Reply::parse(WorkspaceId::from_bytes([1; 32]), bytes).is_none(),
        "it isn't signed for it"
    );
    for bytes in [bytes, &[MAGIC, &[VERSION], bytes].concat()] {
        if let Ok(request) = RequestFile::parse(bytes) {
            // A file of an earlier format is written with today's version.
            assert_eq!(request.encode()[MAGIC.len() + 1..], bytes[MAGIC.len() + 1..]);
            assert!(
                request.open(&[InviteId::from_bytes([1; 32])]).is_none(),
                "it isn't sealed for this invitation"
            );
        }
    }
});
