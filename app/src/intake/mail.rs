//! Mails as programs save them: `.eml` files, Outlook’s `.msg` files and mailboxes with several mails.

use mailparse::{DispositionType, MailHeaderMap as _, ParsedMail};

use super::html_text;

/// Maximum nesting of forwarded mails.
const MAX_NESTING: usize = 4;

/// A mail that was received.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ReceivedMail {
    /// Name of the sender, or the address if there is none.
    pub sender: String,
    /// Address of the sender; empty if unknown.
    pub address: String,
    /// Whether a mail server noted in the header that the mail failed the DMARC check of the sender's domain.
    pub has_failed_dmarc: bool,
    pub subject: String,
    /// Time of sending, in milliseconds since 1970.
    pub sent_ms: Option<u64>,
    /// Text of the mail in each of its formats, with plain text first.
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

/// Reads a mail. Damaged parts are left out.
pub(crate) fn read(bytes: &[u8]) -> Option<ReceivedMail> {
    read_nested(bytes, 0)
}

fn read_nested(bytes: &[u8], nesting: usize) -> Option<ReceivedMail> {
    let parsed = mailparse::parse_mail(bytes).ok()?;
    let mut mail = read_headers(&parsed);
    let mut html = Vec::new();
    for part in parsed.parts() {
        let kind = part.ctype.mimetype.to_lowercase();
        let name = file_name(part);
        let is_attached = part.get_content_disposition().disposition == DispositionType::Attachment;
        match kind.as_str() {
            "message/rfc822" if nesting < MAX_NESTING => {
                let inner = part.get_body_raw().ok();
                mail.forwarded.extend(inner.and_then(|it| read_nested(&it, nesting + 1)));
            }
            "text/plain" if !is_attached => mail.texts.extend(part.get_body().ok()),
            "text/html" if !is_attached => html.extend(part.get_body().ok()),
            _ if kind.starts_with("multipart/") => {}
            _ => {
                let bytes = part.get_body_raw().ok();
                mail.attachments.extend(bytes.map(|bytes| AttachedFile { name, bytes }));
            }
        }
    }
    // Several parts in plain text are one text: some programs put an attachment between them.
    let plain = mail.texts.join("\n");
    mail.texts = if plain.trim().is_empty() { Vec::new() } else { vec![plain] };
    mail.texts.extend(html.iter().map(|it| html_text::convert(it)));
    Some(mail)
}

fn read_headers(parsed: &ParsedMail<'_>) -> ReceivedMail {
    let value = |name: &str| parsed.headers.get_first_value(name).unwrap_or_default();
    let from = parsed.headers.get_first_header("From");
    let from = from.and_then(|it| mailparse::addrparse_header(it).ok()?.extract_single_info());
    let address = from.as_ref().map(|it| it.addr.clone()).unwrap_or_default();
    let name = from.and_then(|it| it.display_name).filter(|it| !it.trim().is_empty());
    // The parser returns 0 for a header that is missing or has no date.
    let sent = mailparse::dateparse(&value("Date")).ok().filter(|it| *it != 0);
    let sent = sent.and_then(|it| u64::try_from(it).ok());
    ReceivedMail {
        sender: name.unwrap_or_else(|| address.clone()),
        address,
        has_failed_dmarc: has_failed_dmarc(parsed),
        subject: value("Subject"),
        sent_ms: sent.and_then(|it| it.checked_mul(1000)),
        ..ReceivedMail::default()
    }
}

/// Returns whether any header with results of checks (RFC 8601) reports a DMARC failure. The sender can add such headers
/// too, so a reported success proves nothing.
fn has_failed_dmarc(parsed: &ParsedMail<'_>) -> bool {
    parsed.headers.get_all_values("Authentication-Results").iter().any(|results| {
        let compact: String = results.split_whitespace().collect();
        compact.to_lowercase().contains("dmarc=fail")
    })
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
    let (mut begin, mut position, mut follows_empty_line) = (0, 0, true);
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
