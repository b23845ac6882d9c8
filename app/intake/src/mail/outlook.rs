//! Mails as Outlook for Windows saves them: `.msg`, a compound file with a stream for each
//! property.
//!
//! Sources: MS-OXPROPS for the ids of properties, and MS-OXMSG for the file,
//! <https://learn.microsoft.com/en-us/openspecs/exchange_server_protocols/ms-oxmsg/b046868c-9fbf-41ae-9ffb-8de2bd4eec82>.

use std::io::{Cursor, Read as _};

use cfb::CompoundFile;

use crate::mail::{self, AttachedFile, MailError, PartText, ReceivedMail};

/// First bytes of every compound file.
const MAGIC: &[u8] = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1";
/// Types of properties, which follow the number in the name of a stream.
const BINARY: &str = "0102";
const OBJECT: &str = "000D";
const UTF_16_TEXT: &str = "001F";
const WINDOWS_TEXT: &str = "001E";
/// Property numbers of the MS-OXPROPS specification.
const MESSAGE_CLASS: &str = "001A";
const SUBJECT: &str = "0037";
const HEADERS: &str = "007D";
const SENDER_NAME: &str = "0C1A";
const SENDER_ADDRESS: &str = "5D01";
const BODY: &str = "1000";
const HTML: &str = "1013";
const DISPLAY_NAME: &str = "3001";
const ATTACHED_BYTES: &str = "3701";
const LONG_FILE_NAME: &str = "3707";
const FILE_NAME: &str = "3704";
/// Id of the property with the time of delivery.
const DELIVERED: [u8; 4] = [0x40, 0x00, 0x06, 0x0e];
/// Milliseconds from 1601 to 1970.
const EPOCH_MS: u64 = 11_644_473_600_000;

/// Maximum number of properties, recipients and attachments of a mail.
const MAX_ENTRIES: usize = 5000;

/// Returns whether a file is a compound file.
pub(crate) fn is_compound_file(bytes: &[u8]) -> bool {
    bytes.starts_with(MAGIC)
}

/// Reads a saved mail. A compound file that holds something else counts as damaged.
pub(crate) fn read(bytes: &[u8]) -> Result<ReceivedMail, MailError> {
    let streams = CompoundFile::open(Cursor::new(bytes)).map_err(|_damaged| MailError::Damaged)?;
    let mut file = MessageFile { streams, remaining: u64::try_from(bytes.len()).ok(), parts: 0 };
    let mail = read_message(&mut file, "/", 0);
    if file.remaining.is_none() { Err(MailError::TooLarge) } else { mail }
}

/// Reads the mail in the storage `folder`, which is inside `nesting` others.
fn read_message(
    file: &mut MessageFile<'_>,
    folder: &str,
    nesting: usize,
) -> Result<ReceivedMail, MailError> {
    let attachments = file.attachment_folders(folder)?;
    let subject = file.text(folder, SUBJECT);
    let plain = file.text(folder, BODY);
    let html = file.bytes(&format!("{folder}__substg1.0_{HTML}{BINARY}"));
    if subject.is_none() && plain.is_none() && html.is_none() {
        return Err(MailError::Damaged);
    }
    // Mails from the internet also have the original header, with the sender’s address and the
    // time.
    let headers = file
        .text(folder, HEADERS)
        .and_then(|it| mail::read(it.as_bytes()).ok())
        .unwrap_or_default();
    let address = file.text(folder, SENDER_ADDRESS).unwrap_or(headers.address);
    let sender =
        file.text(folder, SENDER_NAME).filter(|it| !it.is_empty()).unwrap_or(headers.sender);
    let mut text = PartText::from_plain(plain.unwrap_or_default());
    if let Some(html) = html {
        // Outlook stores it in the sender's encoding.
        text.add_alternative(PartText::from_html(&mail::decode_unlabelled(&html))?);
    }
    file.parts += text.length() / mail::TEXT_PER_PART;
    // A colleague's absence notice has never left the company's server, so it may have no headers.
    let class = file.text(folder, MESSAGE_CLASS).unwrap_or_default();
    let mut mail = ReceivedMail {
        sender: mail::clean_sender(if sender.is_empty() { &address } else { &sender }),
        address: mail::clean_sender(&address),
        has_failed_dmarc: headers.has_failed_dmarc,
        has_several_senders: headers.has_several_senders,
        unread: headers.unread,
        may_be_automatic: headers.may_be_automatic || class.starts_with("IPM.Note.Rules."),
        subject: subject.unwrap_or(headers.subject),
        sent_ms: headers.sent_ms.or_else(|| file.delivered_ms(folder)),
        texts: text.into_versions(),
        attachments: Vec::new(),
        forwarded: Vec::new(),
    };
    for folder in attachments {
        if nesting < mail::MAX_NESTING {
            match read_message(
                file,
                &format!("{folder}__substg1.0_{ATTACHED_BYTES}{OBJECT}/"),
                nesting + 1,
            ) {
                Err(MailError::Damaged) => {}
                inner => {
                    mail.forwarded.push(inner?);
                    continue;
                }
            }
        }
        // An attachment without content, such as a link to a file in the cloud, is still named.
        let bytes = file.bytes(&format!("{folder}__substg1.0_{ATTACHED_BYTES}{BINARY}"));
        let name =
            [LONG_FILE_NAME, FILE_NAME, DISPLAY_NAME].iter().find_map(|it| file.text(&folder, it));
        mail.attachments.push(AttachedFile {
            name: name.unwrap_or_default(),
            bytes: bytes.unwrap_or_default(),
        });
    }
    Ok(mail)
}

/// A saved mail. Each property is a stream whose name has the number and type of the property.
struct MessageFile<'a> {
    streams: CompoundFile<Cursor<&'a [u8]>>,
    /// Number of bytes that may still be read; `None` after too many. Streams can share their
    /// sectors, so together they can be far longer than the file.
    remaining: Option<u64>,
    /// Number of parts so far, including those of attached mails.
    parts: usize,
}

impl MessageFile<'_> {
    /// Returns the content of a stream.
    fn bytes(&mut self, path: &str) -> Option<Vec<u8>> {
        let mut bytes = Vec::new();
        let mut stream = self.streams.open_stream(path).ok()?;
        self.remaining = self.remaining?.checked_sub(stream.len());
        self.remaining?;
        stream.read_to_end(&mut bytes).ok()?;
        Some(bytes)
    }

    /// Returns a property of the storage `folder` as text.
    fn text(&mut self, folder: &str, property: &str) -> Option<String> {
        if let Some(bytes) = self.bytes(&format!("{folder}__substg1.0_{property}{UTF_16_TEXT}")) {
            return Some(String::from_utf16le_lossy(&bytes));
        }
        let bytes = self.bytes(&format!("{folder}__substg1.0_{property}{WINDOWS_TEXT}"))?;
        Some(super::decode_unlabelled(bytes.strip_suffix(b"\0").unwrap_or(&bytes)).into_owned())
    }

    /// Returns the time of delivery, in milliseconds since 1970.
    fn delivered_ms(&mut self, folder: &str) -> Option<u64> {
        // After a header, which is shorter in an attached mail, each property of fixed length has
        // 16 bytes: its id, then its value.
        let properties = self.bytes(&format!("{folder}__properties_version1.0"))?;
        let header = if folder == "/" { 32 } else { 24 };
        let (entries, _rest) = properties.get(header..)?.as_chunks::<16>();
        let entry = entries.iter().find(|it| it.starts_with(&DELIVERED))?;
        // The value counts units of 100 nanoseconds since 1601.
        let units = u64::from_le_bytes(entry.get(8..16)?.try_into().ok()?);
        (units / 10_000).checked_sub(EPOCH_MS)
    }

    /// Returns the storages with the attachments of the mail in `folder`.
    fn attachment_folders(&mut self, folder: &str) -> Result<Vec<String>, MailError> {
        let entries = self.streams.read_storage(folder).map_err(|_missing| MailError::Damaged)?;
        let names: Vec<String> =
            entries.take(MAX_ENTRIES + 1).map(|it| it.name().to_owned()).collect();
        let attached = names.iter().filter(|it| it.starts_with("__attach_version1.0_"));
        let folders: Vec<String> = attached.map(|it| format!("{folder}{it}/")).collect();
        self.parts += folders.len();
        let is_too_large = names.len() > MAX_ENTRIES || self.parts > mail::MAX_PARTS;
        if is_too_large { Err(MailError::TooLarge) } else { Ok(folders) }
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;

    #[test]
    fn an_html_body_keeps_its_umlauts_in_both_encodings() {
        for body in ["<p>S2 weiß nicht</p>".as_bytes(), b"<p>S2 wei\xdf nicht</p>"] {
            let mut file = CompoundFile::create(Cursor::new(Vec::new())).unwrap();
            let stream = file.create_stream(format!("/__substg1.0_{HTML}{BINARY}"));
            stream.unwrap().write_all(body).unwrap();
            file.flush().unwrap();
            let mail = read(&file.into_inner().into_inner()).unwrap();
            assert_eq!(mail.texts.concat().trim(), "S2 weiß nicht");
        }
    }

    #[test]
    fn an_attached_mail_is_read_or_named_at_any_depth() {
        let mut file = CompoundFile::create(Cursor::new(Vec::new())).unwrap();
        let mut folder = String::new();
        for depth in 0..=mail::MAX_NESTING + 1 {
            let stream = file.create_stream(format!("{folder}/__substg1.0_{BODY}{WINDOWS_TEXT}"));
            write!(stream.unwrap(), "S1 {depth}").unwrap();
            folder.push_str("/__attach_version1.0_#00000000/__substg1.0_3701000D");
            file.create_storage_all(&folder).unwrap();
        }
        file.flush().unwrap();
        let mut mail = read(&file.into_inner().into_inner()).unwrap();
        for depth in 1..=mail::MAX_NESTING {
            mail = mail.forwarded.remove(0);
            assert_eq!(mail.texts, [format!("S1 {depth}")]);
        }
        assert_eq!((mail.forwarded.len(), mail.attachments.len()), (0, 1));
    }

    #[test]
    fn attachments_that_share_their_content_are_refused() {
        let cursor = Cursor::new(Vec::new());
        let mut file = CompoundFile::create_with_version(cfb::Version::V3, cursor).unwrap();
        file.create_stream(format!("/__substg1.0_{BODY}{WINDOWS_TEXT}")).unwrap();
        let name = format!("__substg1.0_{ATTACHED_BYTES}{BINARY}");
        for (index, length) in [20_000, 0, 0].into_iter().enumerate() {
            let folder = format!("/__attach_version1.0_{index}");
            file.create_storage(&folder).unwrap();
            let stream = file.create_stream(format!("{folder}/{name}"));
            stream.unwrap().write_all(&vec![1; length]).unwrap();
        }
        file.flush().unwrap();
        let mut bytes = file.into_inner().into_inner();
        assert_eq!(read(&bytes).unwrap().attachments.len(), 3);
        // An entry of the directory has 128 bytes. It begins with the name, and ends with first
        // sector and length.
        let name: Vec<u8> = name.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let entries: Vec<usize> =
            (0..bytes.len()).step_by(128).filter(|at| bytes[*at..].starts_with(&name)).collect();
        for entry in &entries {
            bytes.copy_within(entries[0] + 116..entries[0] + 128, entry + 116);
        }
        assert_eq!(read(&bytes), Err(MailError::TooLarge));
    }
}
