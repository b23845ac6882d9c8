//! Request files, which carry a join request to a member: by a connection, through a folder or by
//! hand.
//!
//! ```text
//! bytes  = "MUSTERREQUEST" | ver:1 | workspace:32 | length of sealed:2 | sealed | bundle with a reply, or nothing
//! sealed = nonce:24 | XChaCha20-Poly1305(join request, aad = workspace)
//! ```
//!
//! The key is derived from the id of the invitation. The ticket's holder and the members know it,
//! outsiders don't. The request inside proves that its author holds the ticket and the device.

use muster_base::ids::{InviteId, WorkspaceId};

use super::{BundleError, VERSION, strip_header};
use crate::format::{join_request::JoinRequest, keys::ContentKey};

/// First bytes of a request file.
const MAGIC: &[u8; 13] = b"MUSTERREQUEST";
/// Largest sealed request, in bytes. One with the longest names takes a quarter of it.
const MAX_SEALED: u16 = 8 << 10;

/// An encrypted join request. Only the id of the workspace is readable.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestFile {
    /// The workspace to join. The id reveals nothing to outsiders.
    pub workspace: WorkspaceId,
    sealed: Vec<u8>,
    /// The answers that come with the request: a bundle for the facilitators.
    pub reply: Option<Vec<u8>>,
}

impl RequestFile {
    /// Largest request file with a reply and its attached files, in bytes.
    pub const MAX_WITH_REPLY: u64 = 64 << 20;

    /// Returns whether a file with these first bytes claims to be a request file.
    pub fn is_request(first: &[u8]) -> bool {
        first.starts_with(MAGIC)
    }

    /// Seals `request`. `nonce` is random and never used twice.
    pub fn seal(request: &JoinRequest, nonce: [u8; 24]) -> Self {
        let workspace = request.workspace;
        let key = request_key(&request.invite);
        Self {
            workspace,
            sealed: key.seal(nonce, workspace.as_bytes(), &request.to_bytes()),
            reply: None,
        }
    }

    /// Opens the request with the invitation that it was made for, if that is one of `invites`.
    pub fn open<'a>(&self, invites: impl IntoIterator<Item = &'a InviteId>) -> Option<JoinRequest> {
        let open = |it: &InviteId| request_key(it).open(self.workspace.as_bytes(), &self.sealed);
        invites.into_iter().find_map(open).and_then(|it| JoinRequest::parse(&it))
    }

    /// Returns the bytes of the file: magic, version, workspace id and encrypted request.
    pub fn encode(&self) -> Vec<u8> {
        let reply = self.reply.as_deref().unwrap_or_default();
        let length = u16::try_from(self.sealed.len()).unwrap_or(u16::MAX).to_be_bytes();
        [MAGIC.as_slice(), &[VERSION], self.workspace.as_bytes(), &length, &self.sealed, reply]
            .concat()
    }

    /// Reads a file without decrypting it.
    ///
    /// # Errors
    ///
    /// [`BundleError::NotABundle`] if it isn't a request file, [`BundleError::OtherFormat`] for
    /// another version of the format, [`BundleError::TooLarge`] above its limit, and otherwise
    /// [`BundleError::Damaged`].
    pub fn parse(bytes: &[u8]) -> Result<Self, BundleError> {
        let (_version, rest) = strip_header(bytes, MAGIC)?;
        let (workspace, rest) = rest.split_first_chunk().ok_or(BundleError::Damaged)?;
        let (length, rest) = rest.split_first_chunk().ok_or(BundleError::Damaged)?;
        let length = u16::from_be_bytes(*length);
        if length > MAX_SEALED
            || u64::try_from(bytes.len()).is_ok_and(|it| it > Self::MAX_WITH_REPLY)
        {
            return Err(BundleError::TooLarge);
        }
        let (sealed, reply) = rest.split_at_checked(length.into()).ok_or(BundleError::Damaged)?;
        let reply = (!reply.is_empty()).then(|| reply.to_vec());
        // The nonce and the tag alone take 40 bytes.
        if sealed.len() <= 40 {
            return Err(BundleError::Damaged);
        }
        Ok(Self { workspace: WorkspaceId::from_bytes(*workspace), sealed: sealed.to_vec(), reply })
    }
}

fn request_key(invite: &InviteId) -> ContentKey {
    ContentKey::from_bytes(blake3::derive_key("muster request file v1", invite.as_bytes()))
}
