//! A file that is about to become evidence for an answer.

use std::{fmt, sync::Arc};

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    time::Date,
};

/// Attaches a file to an answer, unless the answer has it. The answer is stored already, or written
/// by the same changeset.
#[derive(Clone, PartialEq, Eq)]
pub struct AttachFile {
    pub review: ReviewId,
    /// The guest who gave the answer; `None` for the user's own.
    pub guest: Option<MemberId>,
    pub question: NodeId,
    /// Its name, without a path.
    pub name: String,
    pub bytes: Arc<[u8]>,
    /// Kind of evidence; may be empty.
    pub kind: String,
    pub date: Option<Date>,
}

impl fmt::Debug for AttachFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "AttachFile({:?}, {} bytes)", self.name, self.bytes.len())
    }
}
