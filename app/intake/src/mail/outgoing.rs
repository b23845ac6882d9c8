//! Outgoing mails as files. Mail programs open them ready to send.

use mail_builder::{
    headers::{address::Address, raw::Raw, text::Text},
    mime::MimePart,
};

use crate::{ask::request::RequestText, mail::AttachedFile};

/// Type of Excel workbooks.
const XLSX: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// Maximum length of a `mailto:` link. Windows cuts longer ones. Elsewhere the link is one argument
/// of a program, which Linux limits to 128 KiB.
const MAX_LINK: usize = if cfg!(windows) { 2000 } else { 100_000 };

/// A `mailto:` link that opens a new mail.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailLink {
    pub url: String,
    /// Whether the text fits into the link. Otherwise the user has to paste it.
    pub has_text: bool,
}

impl MailLink {
    /// Returns whether the link is too long even without the text, so that recipients would be
    /// lost.
    pub fn is_too_long(&self) -> bool {
        self.url.len() > MAX_LINK
    }
}

/// A mail that the user sends with their own program.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutgoingMail {
    /// Name of the recipient.
    pub name: String,
    /// Address of the recipient; empty if unknown. Several are separated by commas, and get blind
    /// copies.
    pub address: String,
    pub text: RequestText,
    /// A workbook with the questions, an invitation or a sync file.
    pub attachment: Option<AttachedFile>,
}

impl OutgoingMail {
    /// Returns whether the mail goes to several people, who must not see each other's addresses.
    pub fn is_to_several(&self) -> bool {
        self.address.contains(',')
    }

    /// Returns the mail as an `.eml` file. The mail program adds sender and date.
    pub fn to_text(&self) -> String {
        // `MessageBuilder` would add a date and a message id, which an unsent mail must not have.
        let mut mail = MimePart::new("text/plain", self.text.body.as_str());
        if let Some(AttachedFile { name, bytes }) = &self.attachment {
            let kind = if super::has_extension(name, &["xlsx"]) {
                XLSX
            } else {
                "application/octet-stream"
            };
            let file = MimePart::new(kind, bytes.as_slice()).attachment(header_text(name));
            mail = MimePart::new("multipart/mixed", vec![mail, file]);
        }
        // Outlook and others open a mail with this header as a draft.
        mail.headers.insert(0, ("X-Unsent".into(), Raw::new("1").into()));
        if self.is_to_several() {
            let all = self.address.split(',').map(|it| Address::from(header_text(it.trim())));
            mail = mail.header("Bcc", Address::new_list(all.collect()));
        } else if !self.address.is_empty() {
            let recipient =
                Address::new_address(Some(header_text(&self.name)), header_text(&self.address));
            mail = mail.header("To", recipient);
        }
        let mut bytes = Vec::new();
        mail.header("Subject", Text::new(header_text(&self.text.subject)))
            .header("MIME-Version", Raw::new("1.0"))
            .write_part(&mut bytes);
        String::from_utf8_lossy(&bytes).into_owned()
    }

    /// Returns a link that opens the mail in programs that can't send such a file. It carries no
    /// attachment.
    pub fn to_link(&self) -> MailLink {
        let address = percent_encode(&self.address).replace("%40", "@").replace("%2C%20", ",");
        let subject = percent_encode(&self.text.subject);
        let head = if self.is_to_several() {
            format!("mailto:?subject={subject}&bcc={address}")
        } else {
            format!("mailto:{address}?subject={subject}")
        };
        let whole =
            format!("{head}&body={}", percent_encode(&self.text.body.replace('\n', "\r\n")));
        let has_text = whole.len() <= MAX_LINK;
        MailLink { url: if has_text { whole } else { head }, has_text }
    }
}

/// Encodes a part of a link (RFC 6068).
fn percent_encode(text: &str) -> String {
    let encode = |byte: u8| match byte {
        b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' | b'-' | b'.' | b'_' | b'~' => {
            char::from(byte).to_string()
        }
        _ => format!("%{byte:02X}"),
    };
    text.bytes().map(encode).collect()
}

/// Removes control characters, so that a text can't begin another header.
fn header_text(text: &str) -> String {
    text.replace(char::is_control, "")
}

#[cfg(test)]
mod tests {
    use mailparse::MailHeaderMap as _;

    use super::*;

    #[test]
    fn a_mail_is_read_back_with_its_texts_and_its_sheet() {
        let subject = ["Überprüfung"; 12].join(" ");
        let outgoing = OutgoingMail {
            name: "Jörg\r\nBcc: eve".to_owned(),
            address: "joerg@example.org".to_owned(),
            text: RequestText {
                subject: subject.clone(),
                body: "Guten Tag Jörg,\nbitte antworten Sie.".to_owned(),
            },
            attachment: Some(AttachedFile {
                name: "Jörg.xlsx".to_owned(),
                bytes: vec![0, 10, 255],
            }),
        };
        let text = outgoing.to_text();
        let mail = mailparse::parse_mail(text.as_bytes()).unwrap();
        let names: Vec<String> = mail.headers.iter().map(mailparse::MailHeader::get_key).collect();
        assert_eq!(names, ["X-Unsent", "Content-Type", "To", "Subject", "MIME-Version"]);
        assert_eq!(mail.headers.get_first_value("Subject"), Some(subject));
        let body = &mail.subparts[0];
        let sheet = &mail.subparts[1];
        assert!(body.get_body().unwrap().lines().eq(outgoing.text.body.lines()), "{text}");
        assert_eq!(sheet.get_body_raw().unwrap(), [0, 10, 255]);
        assert_eq!(sheet.get_content_disposition().params["filename"], "Jörg.xlsx");
    }

    #[test]
    fn a_link_has_the_text_only_if_all_of_it_fits() {
        let link = |body: String| {
            let text = RequestText { subject: "R&D".to_owned(), body };
            OutgoingMail {
                name: String::new(),
                address: "a+b@example.org".to_owned(),
                text,
                attachment: None,
            }
            .to_link()
        };
        let head = "mailto:a%2Bb@example.org?subject=R%26D";
        assert_eq!(
            link("ä b\nS1:".to_owned()),
            MailLink { url: format!("{head}&body=%C3%A4%20b%0D%0AS1%3A"), has_text: true }
        );
        assert_eq!(
            link("word ".repeat(MAX_LINK / 5)),
            MailLink { url: head.to_owned(), has_text: false }
        );
    }
}
