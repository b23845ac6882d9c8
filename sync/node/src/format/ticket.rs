//! Invitations as text or file, and proofs of their possession.
//!
//! ```text
//! text  = "muster" | ver as a digit | base32, lower case, unpadded, of bytes
//! bytes = Ticket in postcard | Questionnaire in postcard, or nothing | reply_to in postcard, or nothing | check:4
//! check = BLAKE3(of what precedes it)[..4]
//! ```
//!
//! Case and white space don't matter; lines that begin with `#` are comments.
//!
//! Source of base32: RFC 4648, section 6, <https://www.rfc-editor.org/rfc/rfc4648>.

use std::{fmt, str::FromStr, sync::Arc};

use data_encoding::BASE32_NOPAD;
use muster_base::{
    encoding::to_postcard,
    ids::{InviteId, WorkspaceId},
    time::Timestamp,
    version::{FORMAT, OtherFormat, check_readable},
};
use muster_model::control::op::DeviceCard;
use serde::{Deserialize, Serialize};

use crate::format::{
    address::{DeviceAddress, NetworkMode},
    keys::{self, identity::Signer},
    relay::Relay,
};

mod proof;
mod questionnaire;
mod words;

pub use self::{
    proof::{ProofPurpose, prove_with_key, verify_claim, verify_preview},
    questionnaire::{PackSource, Questionnaire},
    words::verification_words,
};

/// Reason why a text isn't a usable ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TicketError {
    Empty,
    /// The text is a web address, which a ticket never is.
    WebAddress,
    /// The text doesn't begin like a ticket.
    NotATicket,
    TooLong,
    /// The text begins like a ticket, but is cut off or mistyped.
    Damaged,
    OtherFormat(OtherFormat),
}

/// An invitation. Its holder can ask to join, so debug output doesn't contain it.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ticket {
    pub workspace: WorkspaceId,
    /// The secret from which the invitation's key derives.
    pub secret: [u8; 16],
    /// Devices to ask, the inviter's first. The ticket's text holds at most [`Self::MAX_HOSTS`],
    /// each with at most [`Self::MAX_SOCKETS`] socket addresses.
    pub hosts: Vec<DeviceAddress>,
    /// The relay of the inviter's organisation, if they use one. A host's own relay leads to that
    /// host only.
    pub relay: Option<Relay>,
    /// Name of the shared folder through which the holder can join; `None` if the inviter uses
    /// none.
    pub folder: Option<String>,
    /// Time after which members refuse it; `None` if it doesn't say.
    pub expires: Option<Timestamp>,
    pub heading: TicketHeading,
    /// The review that the holder is asked to answer, if there is one.
    #[serde(skip)]
    pub questionnaire: Option<Arc<Questionnaire>>,
    /// The inviter's email address; empty if unknown. The text has it only after a questionnaire.
    #[serde(skip)]
    pub reply_to: String,
    /// The format of the inviter's program. Only the text states it.
    #[serde(skip, default = "own_format")]
    pub format: u8,
}

fn own_format() -> u8 {
    FORMAT
}

/// The people and the organisation of a ticket, as its holder sees them before any contact.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketHeading {
    /// Name of the workspace.
    pub workspace: String,
    pub inviter: String,
    pub invitee: String,
    /// Whether the invitee is or was a member, and so keeps their name.
    pub is_known: bool,
    /// Whether the verification words are compared before the admission.
    pub needs_words: bool,
}

impl Ticket {
    /// Most hosts that a ticket carries.
    pub const MAX_HOSTS: usize = 4;
    /// Most socket addresses that a ticket carries for one host.
    pub const MAX_SOCKETS: usize = 12;
    /// Longest text that is looked at, in bytes.
    pub const MAX_TEXT: usize = 512 * 1024;

    /// Creates a ticket that names no person and no way to sync.
    pub fn new(workspace: WorkspaceId, secret: [u8; 16]) -> Self {
        Self {
            workspace,
            secret,
            hosts: Vec::new(),
            relay: None,
            folder: None,
            expires: None,
            heading: TicketHeading::default(),
            questionnaire: None,
            reply_to: String::new(),
            format: FORMAT,
        }
    }

    /// Returns the network mode that is needed to reach the hosts.
    pub fn required_mode(&self) -> NetworkMode {
        let mut sockets = self.hosts.iter().flat_map(|it| &it.sockets).peekable();
        let has_sockets = sockets.peek().is_some();
        if self.hosts.is_empty() {
            NetworkMode::Off
        } else if self.relay.is_some() {
            NetworkMode::Relay
        } else if self.hosts.iter().any(|it| it.relay.is_some()) {
            // If the organisation has no relay, its hosts use public ones.
            NetworkMode::Public
        } else if has_sockets && sockets.all(|it| it.ip().is_loopback()) {
            NetworkMode::Loopback
        } else {
            NetworkMode::Lan
        }
    }

    /// Returns the questionnaire, if this program can show its questions before the holder is
    /// admitted.
    pub fn answerable_questionnaire(&self) -> Option<&Questionnaire> {
        self.questionnaire.as_deref().filter(|it| it.is_answerable())
    }

    /// Returns the id of the invitation, which all members know.
    pub fn invite_id(&self) -> InviteId {
        InviteId::from_bytes(*self.invite_key().device_id().as_bytes())
    }

    /// Proves for `purpose` that the device of `card`, for which `signer` signs, holds this ticket.
    pub fn prove_possession(
        &self,
        card: &DeviceCard,
        signer: &Signer,
        purpose: ProofPurpose<'_>,
    ) -> Vec<u8> {
        prove_with_key(self.workspace, &self.invite_key(), card, signer, purpose)
    }

    /// Returns whether a file that begins with `start` claims to be a ticket.
    pub fn is_start_of_file(start: &str) -> bool {
        /// Fewest characters that tell a ticket from a word. Every ticket has more.
        const SHORTEST: usize = 50;
        let mut lines = start.trim_start_matches('\u{feff}').lines().map(str::trim);
        lines.find(|it| !it.is_empty() && !it.starts_with('#')).is_some_and(|line| {
            line.starts_with(PREFIX)
                && line.bytes().take_while(u8::is_ascii_alphanumeric).count() >= SHORTEST
        })
    }

    /// Returns the bytes behind the text. Hosts and sockets beyond the limits are left out.
    fn to_bytes(&self) -> Vec<u8> {
        let mut ticket = self.clone();
        ticket.hosts.truncate(Self::MAX_HOSTS);
        for host in &mut ticket.hosts {
            host.sockets.truncate(Self::MAX_SOCKETS);
        }
        let mut bytes = to_postcard(&ticket);
        if let Some(questionnaire) = self.questionnaire.as_deref() {
            bytes.extend(to_postcard(questionnaire));
            if !self.reply_to.is_empty() {
                bytes.extend(to_postcard(&self.reply_to));
            }
        }
        let check = blake3::hash(&bytes);
        bytes.extend(check.as_bytes().iter().take(CHECKSUM_LENGTH));
        bytes
    }

    /// Reads bytes that [`Self::to_bytes`] wrote; `None` if they are anything else.
    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (mut ticket, rest) = postcard::take_from_bytes::<Self>(bytes).ok()?;
        if rest.len() > CHECKSUM_LENGTH {
            let (questionnaire, rest) = postcard::take_from_bytes(rest).ok()?;
            ticket.questionnaire = Some(Arc::new(questionnaire));
            if rest.len() > CHECKSUM_LENGTH {
                ticket.reply_to = postcard::from_bytes(rest).ok()?;
            }
        }
        (ticket.to_bytes() == bytes).then_some(ticket)
    }

    fn invite_key(&self) -> Signer {
        let salt = [b"muster invite v1".as_slice(), self.workspace.as_bytes()].concat();
        Signer::from_secret(&keys::derive_key(&self.secret, &salt, "invite"))
    }
}

impl fmt::Debug for Ticket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Ticket({}, {} hosts)", self.workspace.short(), self.hosts.len())
    }
}

/// Text before the version of a ticket.
const PREFIX: &str = "muster";
const CHECKSUM_LENGTH: usize = 4;

impl fmt::Display for Ticket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = BASE32_NOPAD.encode(&self.to_bytes()).to_ascii_lowercase();
        write!(f, "{PREFIX}{}{text}", self.format)
    }
}

impl FromStr for Ticket {
    type Err = TicketError;

    /// Reads a ticket from pasted text or the content of a file.
    ///
    /// # Errors
    ///
    /// [`TicketError::Damaged`] or [`TicketError::OtherFormat`] if the text begins like a ticket,
    /// but can't be read. The other errors mean that it is something else. An expired ticket is
    /// read like any other.
    fn from_str(text: &str) -> Result<Self, TicketError> {
        if text.len() > Self::MAX_TEXT {
            return Err(TicketError::TooLong);
        }
        let text = text.trim_start_matches('\u{feff}');
        let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
        let text: String = lines.flat_map(str::chars).filter(|it| !it.is_whitespace()).collect();
        let text = text.to_ascii_lowercase();
        if text.is_empty() {
            return Err(TicketError::Empty);
        }
        let Some(rest) = text.strip_prefix(PREFIX) else {
            let web = text.contains("://") || text.starts_with("www.");
            return Err(if web { TicketError::WebAddress } else { TicketError::NotATicket });
        };
        let (digit, rest) = rest.split_at_checked(1).ok_or(TicketError::Damaged)?;
        let Ok(found @ 1..) = digit.parse::<u8>() else { return Err(TicketError::NotATicket) };
        check_readable(found).map_err(TicketError::OtherFormat)?;
        let decoded = BASE32_NOPAD.decode(rest.to_ascii_uppercase().as_bytes());
        let ticket =
            decoded.ok().and_then(|it| Self::from_bytes(&it)).ok_or(TicketError::Damaged)?;
        Ok(Self { format: found, ..ticket })
    }
}

#[cfg(test)]
mod tests;
