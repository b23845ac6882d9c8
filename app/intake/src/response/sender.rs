//! Decides whether a reply is from the person who was asked.
//!
//! It is if it contains the secret code of their request and, for a mail, comes from the address at
//! which they were asked. Names prove nothing, whether in the header, in the content or in the name
//! of the file. In every other case the user has to say whose answers these are.

use itertools::Itertools as _;
use muster_base::ids::{MemberId, ReviewId};
use muster_sync::format::request_book::{RequestBook, SentRequest};

use crate::mail::ReceivedMail;

/// A reason to ask the user whose answers a reply contains.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SenderDoubt {
    /// The reply contains no code of a request.
    NoCode {
        /// Name that a sheet gives as the respondent; may be empty.
        name: String,
    },
    /// The reply contains the code of `asked`, but may be from another person.
    Unconfirmed { asked: MemberId, reason: DoubtReason },
}

/// A reason why the code in a reply isn't enough.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DoubtReason {
    /// Another person may know the code too.
    SharedCode,
    /// The reply is a mail without the sender's address.
    NoAddress,
    /// The request was written without an address.
    AskedWithoutAddress,
    /// The mail isn't from this address, at which the member was asked.
    OtherAddress(String),
    /// The receiving mail server found that the mail may not be from the address that it gives.
    FailedCheck,
    /// The mail names more than one sender.
    SeveralSenders,
    /// The mail is attached to a mail from this address, whose sender could have altered it.
    Forwarded(String),
}

/// The way in which a reply arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReplyDelivery<'a> {
    /// A sheet, or a text that the user pasted or saved. Its code is enough.
    File,
    /// A mail from this address, which may be empty.
    Mail(&'a str),
    /// A mail that failed the DMARC check, or one that is attached to it.
    FailedCheck,
    /// A mail that names more than one sender, or one that is attached to it.
    SeveralSenders,
    /// A mail that is attached to one from this other address.
    Forwarded(&'a str),
}

impl<'a> ReplyDelivery<'a> {
    /// Returns the delivery of `mail`, which is part of a file or mail that arrived as `self`.
    pub(crate) fn of_part(self, mail: &'a ReceivedMail) -> Self {
        match self {
            Self::FailedCheck | Self::SeveralSenders | Self::Forwarded(_) => self,
            Self::Mail(outer) if !outer.eq_ignore_ascii_case(&mail.address) => {
                Self::Forwarded(outer)
            }
            Self::File | Self::Mail(_) if mail.has_failed_dmarc => Self::FailedCheck,
            Self::File | Self::Mail(_) if mail.has_several_senders => Self::SeveralSenders,
            Self::File | Self::Mail(_) => Self::Mail(&mail.address),
        }
    }
}

/// Returns the member whose answers a reply contains. `request` is the one whose code was found in
/// it.
pub(crate) fn identify_respondent(
    book: &RequestBook,
    request: Option<&SentRequest>,
    review: ReviewId,
    delivery: ReplyDelivery<'_>,
) -> Result<MemberId, SenderDoubt> {
    let Some((request, asked)) = request.and_then(|it| Some((it, it.member?))) else {
        return Err(SenderDoubt::NoCode { name: String::new() });
    };
    let reason = if book.is_shared(request) {
        Some(DoubtReason::SharedCode)
    } else {
        find_mail_doubt(delivery, book.address(review, asked))
    };
    reason.map_or(Ok(asked), |reason| Err(SenderDoubt::Unconfirmed { asked, reason }))
}

/// Returns the reason why a mail may not be from the address `expected`.
fn find_mail_doubt(delivery: ReplyDelivery<'_>, expected: &str) -> Option<DoubtReason> {
    Some(match delivery {
        ReplyDelivery::File => return None,
        ReplyDelivery::Mail("") => DoubtReason::NoAddress,
        ReplyDelivery::Mail(_) if expected.is_empty() => DoubtReason::AskedWithoutAddress,
        ReplyDelivery::Mail(address) if address.eq_ignore_ascii_case(expected) => return None,
        ReplyDelivery::Mail(_) => DoubtReason::OtherAddress(expected.to_owned()),
        ReplyDelivery::FailedCheck => DoubtReason::FailedCheck,
        ReplyDelivery::SeveralSenders => DoubtReason::SeveralSenders,
        ReplyDelivery::Forwarded(by) => DoubtReason::Forwarded(by.to_owned()),
    })
}

/// Returns the members who may have written a reply: the one whose code it has, and the one who has
/// its `address`.
pub(crate) fn list_candidates(
    book: &RequestBook,
    request: Option<&SentRequest>,
    address: &str,
) -> Vec<MemberId> {
    let has_address =
        |it: &&SentRequest| !address.is_empty() && it.address.eq_ignore_ascii_case(address);
    let requests = book.requests().iter().rfind(has_address).into_iter().chain(request);
    requests.filter_map(|it| it.member).dedup().collect()
}

/// Returns whether `text` has the form of an e-mail address: no spaces, and one `@` with text on
/// both sides.
pub fn is_address(text: &str) -> bool {
    let text = text.trim();
    let is_part = |part: &str| {
        !part.is_empty() && !part.contains(|it: char| it.is_whitespace() || "<>,;\"".contains(it))
    };
    text.split_once('@')
        .is_some_and(|(user, host)| is_part(user) && is_part(host) && !host.contains('@'))
}
