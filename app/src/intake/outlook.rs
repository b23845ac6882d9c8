//! Mails as Outlook for Windows saves them: `.msg`, a compound file with a stream for each property.

use std::{
    borrow::Cow,
    io::{Cursor, Read as _},
};

use cfb::CompoundFile;

use super::mail::{self, AttachedFile, ReceivedMail};

/// First bytes of every compound file.
const MAGIC: &[u8] = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1";
/// Types of properties, which follow the number in the name of a stream.
const BINARY: &str = "0102";
const UTF_16_TEXT: &str = "001F";
const WINDOWS_TEXT: &str = "001E";
/// Property numbers of the MS-OXPROPS specification.
const SUBJECT: &str = "0037";
const HEADERS: &str = "007D";
const SENDER_NAME: &str = "0C1A";
const SENDER_ADDRESS: &str = "5D01";
const BODY: &str = "1000";
const HTML: &str = "1013";
const ATTACHED_BYTES: &str = "3701";
const LONG_FILE_NAME: &str = "3707";
const FILE_NAME: &str = "3704";
/// Id of the property with the time of delivery.
const DELIVERED: [u8; 4] = [0x40, 0x00, 0x06, 0x0e];
/// Milliseconds from 1601 to 1970.
const EPOCH_MS: u64 = 11_644_473_600_000;

/// Returns whether a file is a compound file.
pub(super) fn is_compound_file(bytes: &[u8]) -> bool {
    bytes.starts_with(MAGIC)
}

/// Reads a saved mail; `None` if the compound file holds something else.
pub(super) fn read(bytes: &[u8]) -> Option<ReceivedMail> {
    let mut file = MessageFile(CompoundFile::open(Cursor::new(bytes)).ok()?);
    let subject = file.text("/", SUBJECT);
    let plain = file.text("/", BODY);
    let html = file.bytes(&format!("/__substg1.0_{HTML}{BINARY}"));
    if subject.is_none() && plain.is_none() && html.is_none() {
        return None;
    }
    // Mails from the internet also have the original header, with the sender’s address and the time.
    let headers =
        file.text("/", HEADERS).and_then(|it| mail::read(it.as_bytes())).unwrap_or_default();
    let address = file.text("/", SENDER_ADDRESS).unwrap_or(headers.address);
    let sender = file.text("/", SENDER_NAME).filter(|it| !it.is_empty()).unwrap_or(headers.sender);
    let html = html.map(|it| super::html_text::convert(&decode_html(&it)));
    Some(ReceivedMail {
        sender: if sender.is_empty() { address.clone() } else { sender },
        address,
        has_failed_dmarc: headers.has_failed_dmarc,
        subject: subject.unwrap_or(headers.subject),
        sent_ms: headers.sent_ms.or_else(|| file.delivered_ms()),
        texts: plain.into_iter().chain(html).filter(|it| !it.trim().is_empty()).collect(),
        attachments: file.attachments(),
        forwarded: Vec::new(),
    })
}

/// Decodes the HTML body. Outlook stores it in the sender's encoding; if that isn't UTF-8, Windows-1252 is assumed.
fn decode_html(bytes: &[u8]) -> Cow<'_, str> {
    str::from_utf8(bytes).map_or_else(|_| encoding_rs::WINDOWS_1252.decode(bytes).0, Cow::Borrowed)
}

/// A saved mail. Each property is a stream whose name has the number and type of the property.
struct MessageFile<'a>(CompoundFile<Cursor<&'a [u8]>>);

impl MessageFile<'_> {
    /// Returns the content of a stream.
    fn bytes(&mut self, path: &str) -> Option<Vec<u8>> {
        let mut bytes = Vec::new();
        self.0.open_stream(path).ok()?.read_to_end(&mut bytes).ok()?;
        Some(bytes)
    }

    /// Returns a property of the storage `folder` as text.
    fn text(&mut self, folder: &str, property: &str) -> Option<String> {
        if let Some(bytes) = self.bytes(&format!("{folder}__substg1.0_{property}{UTF_16_TEXT}")) {
            let units =
                bytes.chunks_exact(2).filter_map(|it| it.try_into().ok()).map(u16::from_le_bytes);
            return Some(String::from_utf16_lossy(&units.collect::<Vec<u16>>()));
        }
        let bytes = self.bytes(&format!("{folder}__substg1.0_{property}{WINDOWS_TEXT}"))?;
        Some(encoding_rs::WINDOWS_1252.decode(&bytes).0.into_owned())
    }

    /// Returns the time of delivery, in milliseconds since 1970.
    fn delivered_ms(&mut self) -> Option<u64> {
        // After a header of 32 bytes, each property of fixed length has 16 bytes: its id, then its value.
        let properties = self.bytes("/__properties_version1.0")?;
        let mut entries = properties.get(32..)?.chunks_exact(16);
        let entry = entries.find(|it| it.starts_with(&DELIVERED))?;
        // The value counts units of 100 nanoseconds since 1601.
        let units = u64::from_le_bytes(entry.get(8..16)?.try_into().ok()?);
        (units / 10_000).checked_sub(EPOCH_MS)
    }

    fn attachments(&mut self) -> Vec<AttachedFile> {
        let folders: Vec<String> =
            self.0.read_root_storage().map(|it| it.name().to_owned()).collect();
        let folders = folders.into_iter().filter(|it| it.starts_with("__attach_version1.0_"));
        let mut files = Vec::new();
        for folder in folders {
            let folder = format!("/{folder}/");
            let bytes = self.bytes(&format!("{folder}__substg1.0_{ATTACHED_BYTES}{BINARY}"));
            let name = self.text(&folder, LONG_FILE_NAME).or_else(|| self.text(&folder, FILE_NAME));
            files.extend(bytes.map(|bytes| AttachedFile { name: name.unwrap_or_default(), bytes }));
        }
        files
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
}
