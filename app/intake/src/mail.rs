//! Mails as programs save them: `.eml` files, Outlook’s `.msg` files and mailboxes with several
//! mails.
//!
//! The MIME library has no limits on the number of parts and headers, and decodes a long header in
//! quadratic time. So this module splits a mail into its parts, and gives the library one checked
//! part at a time.
//!
//! Sources: RFC 5322 (messages), RFC 4155 (mailboxes), and RFC 2046, section 5.1 (parts),
//! <https://www.rfc-editor.org/rfc/rfc2046>.

pub(crate) mod html_text;
pub mod notice;
pub mod outgoing;
pub(crate) mod outlook;
pub(crate) mod reply;
pub mod unpack;

use std::{borrow::Cow, collections::BTreeSet};

use mailparse::{DispositionType, MailHeader, MailHeaderMap as _, ParsedMail};
use muster_base::names::printable_lines;

use crate::response::UnreadReason;

/// Maximum nesting of forwarded mails.
pub(crate) const MAX_NESTING: usize = 4;
/// Maximum nesting of the parts of one mail.
const MAX_PART_DEPTH: usize = 12;
/// Maximum number of parts of a mail, including those of forwarded mails.
pub(crate) const MAX_PARTS: usize = 1000;
/// Number of bytes of converted HTML that count as one part.
pub(crate) const TEXT_PER_PART: usize = 16 << 10;
/// Maximum length of all headers of a part, in bytes.
const MAX_HEADERS: usize = 256 << 10;
/// Maximum length of a header that is decoded, in bytes.
const MAX_HEADER: usize = 4 << 10;
/// Maximum length of a sender's name or address, in characters.
const MAX_SENDER: usize = 256;
/// Maximum number of successive digits in a date. The library counts up to the year.
const MAX_DATE_DIGITS: usize = 6;

/// Reason why a mail can't be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MailError {
    Damaged,
    /// Reading it would take too much time or memory.
    TooLarge,
}

/// A mail that was received.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ReceivedMail {
    /// Name of the sender, or the address if there is none.
    pub sender: String,
    /// Address of the sender; empty if unknown.
    pub address: String,
    /// Whether a mail server noted in the header that the mail failed the DMARC check of the
    /// sender's domain.
    pub has_failed_dmarc: bool,
    /// Whether the header names more than one sender. Mail programs and servers may each pick
    /// another one.
    pub has_several_senders: bool,
    /// Reason why the mail as a whole has no answers to read.
    pub unread: Option<UnreadReason>,
    /// Whether it has a header by which Exchange marks absence notices, but also the mails that a
    /// rule passes on.
    pub may_be_automatic: bool,
    pub subject: String,
    /// Time of sending, in milliseconds since 1970.
    pub sent_ms: Option<u64>,
    /// The text that a mail program shows, then the versions that it doesn't show.
    pub texts: Vec<String>,
    pub attachments: Vec<AttachedFile>,
    /// Mails that are attached to this one.
    pub forwarded: Vec<Self>,
}

/// A file in a mail.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AttachedFile {
    pub name: String,
    pub bytes: Vec<u8>,
}

/// Returns whether a file begins with a mail header.
pub(crate) fn is_mail(bytes: &[u8]) -> bool {
    let text = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    let beginning = text.get(..text.len().min(16 << 10)).unwrap_or_default();
    let Ok((headers, _)) = mailparse::parse_headers(beginning) else { return false };
    let mail_headers =
        ["from", "to", "subject", "date", "received", "message-id", "mime-version", "return-path"];
    headers.iter().filter(|it| mail_headers.contains(&it.get_key().to_lowercase().as_str())).count()
        >= 2
}

/// Reads a mail. One that is cut off or has a damaged part is refused, because it could lack
/// answers.
pub(crate) fn read(bytes: &[u8]) -> Result<ReceivedMail, MailError> {
    read_nested(bytes, 0, &mut 0)
}

/// Reads a mail that is forwarded `nesting` times. `parts` counts the parts of the outermost mail.
fn read_nested(bytes: &[u8], nesting: usize, parts: &mut usize) -> Result<ReceivedMail, MailError> {
    let mail = read_headers(&split_headers(bytes)?.0);
    let mut reader = PartReader { mail, nesting, parts };
    let text = reader.read_part(bytes, "text/plain", 0)?;
    Ok(ReceivedMail { texts: text.into_versions(), ..reader.mail })
}

/// Returns the headers and the body of a mail or a part.
fn split_headers(bytes: &[u8]) -> Result<(Vec<MailHeader<'_>>, &[u8]), MailError> {
    let beginning = bytes.get(..MAX_HEADERS).unwrap_or(bytes);
    let (headers, length) =
        mailparse::parse_headers(beginning).map_err(|_damaged| MailError::Damaged)?;
    let decoded = [
        "From",
        "Subject",
        "Date",
        "Content-Type",
        "Content-Disposition",
        "Content-Transfer-Encoding",
    ];
    let mut decoded = decoded.iter().filter_map(|it| headers.get_first_header(it));
    if length >= MAX_HEADERS || decoded.any(|it| it.get_value_raw().len() > MAX_HEADER) {
        return Err(MailError::TooLarge);
    }
    Ok((headers, bytes.get(length..).unwrap_or_default()))
}

/// Text of a part of a mail, with that of the parts in it.
#[derive(Debug, Default)]
pub(crate) struct PartText {
    /// The text that a mail program shows.
    shown: String,
    /// Versions that it doesn't show: plain text beside HTML, and HTML with its hidden text.
    others: Vec<String>,
    has_html: bool,
}

impl PartText {
    pub(crate) fn from_plain(text: String) -> Self {
        Self { shown: text, ..Self::default() }
    }

    pub(crate) fn from_html(html: &str) -> Result<Self, MailError> {
        let html_text::HtmlText { shown, with_hidden } = html_text::convert(html)?;
        let others = if with_hidden == shown { Vec::new() } else { vec![with_hidden] };
        Ok(Self { shown, others, has_html: !html.trim().is_empty() })
    }

    /// Adds a part that is shown below this one.
    fn append(&mut self, mut next: Self) {
        if !self.shown.is_empty() && !next.shown.is_empty() {
            self.shown.push('\n');
        }
        self.shown.push_str(&next.shown);
        self.others.append(&mut next.others);
        self.has_html |= next.has_html;
    }

    /// Adds another version of this part. Mail programs show the last one with HTML, or else the
    /// last one with text.
    pub(crate) fn add_alternative(&mut self, mut next: Self) {
        if next.has_html || (!self.has_html && !next.shown.trim().is_empty()) {
            std::mem::swap(self, &mut next);
        }
        self.add_unshown(next);
    }

    fn add_unshown(&mut self, part: Self) {
        self.others.extend(part.into_versions().into_iter().filter(|it| !it.trim().is_empty()));
    }

    /// Returns the text that is shown, then the other versions.
    pub(crate) fn into_versions(self) -> Vec<String> {
        std::iter::once(self.shown).chain(self.others).collect()
    }

    pub(crate) fn length(&self) -> usize {
        self.shown.len() + self.others.iter().map(String::len).sum::<usize>()
    }
}

/// Collects the attachments of a mail while its parts are read.
struct PartReader<'a> {
    mail: ReceivedMail,
    /// Number of times that the mail is forwarded.
    nesting: usize,
    /// Number of parts so far.
    parts: &'a mut usize,
}

impl PartReader<'_> {
    /// Reads a part inside `depth` others. It has `default_kind` unless it names its type.
    fn read_part(
        &mut self,
        bytes: &[u8],
        default_kind: &str,
        depth: usize,
    ) -> Result<PartText, MailError> {
        *self.parts += 1;
        if *self.parts > MAX_PARTS || depth > MAX_PART_DEPTH {
            return Err(MailError::TooLarge);
        }
        let (headers, body) = split_headers(bytes)?;
        let kind = headers.get_first_value("Content-Type");
        let kind = mailparse::parse_content_type(kind.as_deref().unwrap_or(default_kind));
        if !kind.mimetype.starts_with("multipart") {
            let part = mailparse::parse_mail(bytes).map_err(|_damaged| MailError::Damaged)?;
            return self.read_content(&part, &kind.mimetype);
        }
        let boundary = kind.params.get("boundary").ok_or(MailError::Damaged)?;
        let is_digest = kind.mimetype == "multipart/digest";
        let default_kind = if is_digest { "message/rfc822" } else { "text/plain" };
        let mut text = PartText::default();
        for (index, part) in split_parts(body, boundary)?.into_iter().enumerate() {
            let next = match self.read_part(part, default_kind, depth + 1) {
                // A mail server may return only the beginning of a request.
                Err(MailError::Damaged) if self.mail.unread.is_some() => continue,
                next => next?,
            };
            match kind.mimetype.as_str() {
                "multipart/alternative" => text.add_alternative(next),
                // The later parts are pictures and other resources of the first one.
                "multipart/related" if index > 0 => text.add_unshown(next),
                _ => text.append(next),
            }
        }
        Ok(text)
    }

    /// Reads a part that has no parts in it.
    fn read_content(&mut self, part: &ParsedMail<'_>, kind: &str) -> Result<PartText, MailError> {
        let is_attached = part.get_content_disposition().disposition == DispositionType::Attachment;
        let damaged = |_err| MailError::Damaged;
        match kind {
            "text/plain" if !is_attached => {
                let body = decode_body(part).map_err(damaged)?;
                let is_flowed = part
                    .ctype
                    .params
                    .get("format")
                    .is_some_and(|it| it.eq_ignore_ascii_case("flowed"));
                return Ok(PartText::from_plain(if is_flowed { join_flowed(&body) } else { body }));
            }
            "text/html" if !is_attached => {
                let text = PartText::from_html(&decode_body(part).map_err(damaged)?)?;
                // Quotation marks can make the text much longer than its HTML, so a long text
                // counts as several parts.
                *self.parts += text.length() / TEXT_PER_PART;
                return Ok(text);
            }
            _ if self.nesting < MAX_NESTING
                && (kind == "message/rfc822" || has_extension(&file_name(part), &["eml"])) =>
            {
                let inner = part.get_body_raw().map_err(damaged)?;
                self.mail.forwarded.push(read_nested(&inner, self.nesting + 1, self.parts)?);
            }
            "application/pkcs7-signature"
            | "application/x-pkcs7-signature"
            | "application/pgp-signature" => {}
            _ => {
                let bytes = part.get_body_raw().map_err(damaged)?;
                self.mail.attachments.push(AttachedFile { name: file_name(part), bytes });
            }
        }
        Ok(PartText::default())
    }
}

/// Returns the text of a part that has no parts in it.
fn decode_body(part: &ParsedMail<'_>) -> Result<String, mailparse::MailParseError> {
    // This is also the default for a part that names no encoding, and may contain any.
    if part.ctype.charset.eq_ignore_ascii_case("us-ascii") {
        return Ok(decode_unlabelled(&part.get_body_raw()?).into_owned());
    }
    part.get_body()
}

/// Decodes a part of an email that names no encoding. A damaged one is still shown.
fn decode_unlabelled(bytes: &[u8]) -> Cow<'_, str> {
    muster_base::text::decode(bytes).map_or_else(|| String::from_utf8_lossy(bytes), |it| it.text)
}

/// Returns the parts between the lines `--boundary`, but at most one more than [`MAX_PARTS`].
fn split_parts<'a>(body: &'a [u8], boundary: &str) -> Result<Vec<&'a [u8]>, MailError> {
    let mut parts = Vec::new();
    let mut begin = None;
    let mut position = 0;
    for line in body.split_inclusive(|it| *it == b'\n') {
        let rest = line.strip_prefix(b"--").and_then(|it| it.strip_prefix(boundary.as_bytes()));
        if let Some(end @ (b"" | b"--")) = rest.map(<[u8]>::trim_ascii_end) {
            // The line break before a boundary belongs to the boundary.
            let part = begin.and_then(|begin| body.get(begin..position));
            let part = part.map(|it| it.strip_suffix(b"\n").unwrap_or(it));
            parts.extend(part.map(|it| it.strip_suffix(b"\r").unwrap_or(it)));
            if !end.is_empty() || parts.len() > MAX_PARTS {
                return Ok(parts);
            }
            begin = Some(position + line.len());
        }
        position += line.len();
    }
    Err(MailError::Damaged)
}

fn read_headers(headers: &[MailHeader<'_>]) -> ReceivedMail {
    let value = |name: &str| headers.get_first_value(name).unwrap_or_default();
    let from = headers.get_first_header("From");
    let from = from.and_then(|it| mailparse::addrparse_header(it).ok()?.extract_single_info());
    let address = from.as_ref().map_or_default(|it| clean_sender(&it.addr));
    let name = from.and_then(|it| it.display_name).filter(|it| !it.trim().is_empty());
    ReceivedMail {
        sender: name.map_or_else(|| address.clone(), |it| clean_sender(&it)),
        has_failed_dmarc: has_failed_dmarc(headers),
        has_several_senders: has_several_senders(headers),
        unread: find_unread_reason(headers, &address),
        may_be_automatic: raw_value(headers, "Auto-Submitted").starts_with("auto-")
            || raw_value(headers, "X-Auto-Response-Suppress") == "all",
        address,
        subject: value("Subject"),
        sent_ms: parse_date(&value("Date")),
        ..ReceivedMail::default()
    }
}

/// Returns the value of a header in lower case, without decoding it; empty if there is none.
fn raw_value(headers: &[MailHeader<'_>], name: &str) -> String {
    let raw = headers.get_first_header(name).map_or_default(MailHeader::get_value_raw);
    String::from_utf8_lossy(raw).trim().to_lowercase()
}

/// Returns the reason why a mail with these headers, sent from `address`, has no answers to read.
fn find_unread_reason(headers: &[MailHeader<'_>], address: &str) -> Option<UnreadReason> {
    let value = |name: &str| raw_value(headers, name);
    let kind = value("Content-Type");
    let address = address.to_lowercase();
    let is_server = ["mailer-daemon@", "postmaster@"].iter().any(|it| address.starts_with(it));
    if is_server || kind.contains("delivery-status") || !value("X-Failed-Recipients").is_empty() {
        Some(UnreadReason::NotDelivered)
    } else if kind.contains("disposition-notification") {
        Some(UnreadReason::ReadReceipt)
    } else if value("Auto-Submitted").starts_with("auto-replied")
        || !value("X-Autoreply").is_empty()
        || !value("X-Autorespond").is_empty()
        || value("Precedence") == "auto_reply"
    {
        Some(UnreadReason::AutomaticReply)
    } else if kind.starts_with("multipart/encrypted") || kind.contains("enveloped-data") {
        Some(UnreadReason::Encrypted)
    } else {
        None
    }
}

/// Returns whether the name of a file has one of `extensions`, which are in lower case.
pub(crate) fn has_extension(name: &str, extensions: &[&str]) -> bool {
    name.rsplit_once('.')
        .is_some_and(|(_, extension)| extensions.contains(&extension.to_lowercase().as_str()))
}

/// Joins the lines that were wrapped as `format=flowed` (RFC 3676): they end with a space.
fn join_flowed(text: &str) -> String {
    /// Least length of a wrapped line. A shorter one was typed with a space at its end.
    const MIN_WRAPPED: usize = 40;
    let mut joined = String::new();
    let mut open = None;
    for line in text.lines() {
        let content = line.trim_start_matches(['>', ' ']);
        let marks = line.strip_suffix(content).unwrap_or_default().matches('>').count();
        if open == Some(marks) && !content.is_empty() {
            joined.push_str(content);
        } else {
            joined.extend([if joined.is_empty() { "" } else { "\n" }, line]);
        }
        open = (line.ends_with(' ') && line.len() >= MIN_WRAPPED).then_some(marks);
    }
    joined
}

/// Returns whether any header with results of checks (RFC 8601) reports a DMARC failure. The sender
/// can add such headers too, so a reported success proves nothing.
fn has_failed_dmarc(headers: &[MailHeader<'_>]) -> bool {
    headers.get_all_headers("Authentication-Results").iter().any(|header| {
        let results = String::from_utf8_lossy(header.get_value_raw());
        // A stray bracket must not turn a failure into a comment, so the whole header is searched
        // too.
        [without_comments(&results).as_str(), &results].iter().any(|text| {
            let compact = text.split_whitespace().collect::<String>().to_lowercase();
            compact.contains("dmarc=fail") || compact.contains("dmarc/1=fail")
        })
    })
}

/// Returns whether there are several `From` headers, or several addresses in one.
fn has_several_senders(headers: &[MailHeader<'_>]) -> bool {
    let all = headers.iter().filter(|it| it.get_key_ref().trim().eq_ignore_ascii_case("From"));
    let all: Vec<&MailHeader<'_>> = all.collect();
    let [from] = all.as_slice() else { return !all.is_empty() };
    let from = without_comments(&String::from_utf8_lossy(from.get_value_raw())).to_lowercase();
    let words = from.split(|it: char| it.is_whitespace() || "<>,;:".contains(it));
    let is_encoded_name = |it: &str| it.starts_with("=?") && it.ends_with("?=");
    let addresses: BTreeSet<&str> =
        words.filter(|it| it.contains('@') && !is_encoded_name(it)).collect();
    addresses.len() > 1
}

/// Returns the value of a header without its comments in brackets and its quoted strings (RFC
/// 5322).
fn without_comments(value: &str) -> String {
    let mut plain = String::new();
    let mut depth = 0_usize;
    let mut is_quoted = false;
    let mut characters = value.chars();
    while let Some(character) = characters.next() {
        match character {
            '\\' if is_quoted || depth > 0 => {
                characters.next();
            }
            '"' if depth == 0 => is_quoted = !is_quoted,
            '(' if !is_quoted => depth += 1,
            ')' if depth > 0 => depth -= 1,
            _ if is_quoted || depth > 0 => {}
            _ => plain.push(character),
        }
    }
    plain
}

/// Returns a sender's name or address as one short line without control characters.
pub(crate) fn clean_sender(text: &str) -> String {
    printable_lines(text, MAX_SENDER).replace('\n', " ")
}

/// Returns the time in a header, in milliseconds since 1970.
fn parse_date(date: &str) -> Option<u64> {
    if date.split(|it: char| !it.is_ascii_digit()).any(|it| it.len() > MAX_DATE_DIGITS) {
        return None;
    }
    // The parser returns 0 for a header that is missing or has no date.
    let seconds = mailparse::dateparse(date).ok().filter(|it| *it != 0)?;
    u64::try_from(seconds).ok()?.checked_mul(1000)
}

/// Returns the name of an attached file; empty if it has none.
fn file_name(part: &ParsedMail<'_>) -> String {
    let disposition = part.get_content_disposition();
    let name = disposition.params.get("filename").or_else(|| part.ctype.params.get("name"));
    name.cloned().unwrap_or_default()
}

/// Splits a mailbox file into its mails. Any other file is one mail.
pub(crate) fn split_mailbox(bytes: &[u8]) -> Vec<&[u8]> {
    if !bytes.starts_with(b"From ") {
        return vec![bytes];
    }
    let mut mails = Vec::new();
    // A line such as “From ben@example.com Tue Mar 2” after an empty line begins the next mail.
    let mut begin = 0;
    let mut position = 0;
    let mut follows_empty_line = true;
    for line in bytes.split_inclusive(|it| *it == b'\n') {
        if follows_empty_line && line.starts_with(b"From ") {
            mails.extend(bytes.get(begin..position).filter(|it| !it.is_empty()));
            begin = position + line.len();
        }
        follows_empty_line = matches!(line, b"\n" | b"\r\n");
        position += line.len();
    }
    mails.extend(bytes.get(begin..).filter(|it| !it.is_empty()));
    mails
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_body_that_names_no_usable_encoding_keeps_its_letters() {
        let text = "S2 don’t know, Größe";
        let (windows_text, ..) = encoding_rs::WINDOWS_1252.encode(text);
        for kind in ["text/plain", "text/html", "text/plain; charset=US-ASCII"] {
            for body in [text.as_bytes(), &windows_text] {
                let head = format!("From: ben@example.com\r\nContent-Type: {kind}\r\n\r\n");
                let mail = read(&[head.as_bytes(), body].concat()).unwrap();
                assert_eq!(mail.texts.concat().trim(), text, "{kind}");
            }
        }
    }
}
