//! The one way from bytes to text.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};

/// Text from a file or a pipe, without its byte order mark.
#[derive(Debug, PartialEq, Eq)]
pub struct DecodedText<'a> {
    pub text: Cow<'a, str>,
    /// Name of the encoding, if it was guessed.
    pub guessed_encoding: Option<&'static str>,
}

/// Decodes UTF-8, the encoding that a byte order mark names, or else the legacy one that fits best,
/// such as Windows-1252. Returns `None` for bytes that aren't text in that encoding.
pub fn decode(bytes: &[u8]) -> Option<DecodedText<'_>> {
    // A file with any UTF-8 in it is UTF-8. A guess would garble all of it over one damaged byte.
    let has_utf_8 = || bytes.utf8_chunks().any(|it| !it.valid().is_ascii());
    let is_known = Encoding::for_bom(bytes).is_some() || bytes.is_ascii() || has_utf_8();
    let guessed = (!is_known).then(|| {
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(bytes, true);
        detector.guess(None, Utf8Detection::Deny)
    });
    let (text, _, is_malformed) = guessed.unwrap_or(UTF_8).decode(bytes);
    // A legacy encoding decodes any bytes, so only control characters show a binary file.
    let is_binary =
        |it: char| it == '\0' || guessed.is_some() && it.is_control() && !it.is_ascii_whitespace();
    if is_malformed || text.contains(is_binary) {
        return None;
    }
    // Excel for Mac can end the lines of a CSV file with a carriage return alone.
    let first_break = text.find(['\r', '\n']).and_then(|it| text.get(it..)).unwrap_or_default();
    let text = if first_break.starts_with('\r') && !first_break.starts_with("\r\n") {
        text.replace("\r\n", "\n").replace('\r', "\n").into()
    } else {
        text
    };
    Some(DecodedText { text, guessed_encoding: guessed.map(Encoding::name) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_the_same_in_each_encoding_that_programs_save() {
        let german = "Jörg Müller;CFO\r\nRenée Faßbinder;Gibt es eine Übersicht für Geräte?\n";
        let polish = "id;pytanie\nA1;Czy istnieje spis urządzeń i źródeł, który jest ważny?\n";
        for (text, legacy) in
            [(german, encoding_rs::WINDOWS_1252), (polish, encoding_rs::WINDOWS_1250)]
        {
            let marked = format!("\u{feff}{text}");
            let wide =
                |to_bytes: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(to_bytes).collect();
            for (bytes, guessed_encoding) in [
                (text.as_bytes().to_vec(), None),
                (marked.as_bytes().to_vec(), None),
                (wide(u16::to_le_bytes), None),
                (wide(u16::to_be_bytes), None),
                (legacy.encode(text).0.into_owned(), Some(legacy.name())),
            ] {
                assert_eq!(
                    decode(&bytes),
                    Some(DecodedText { text: text.into(), guessed_encoding })
                );
            }
        }
    }

    #[test]
    fn damaged_text_and_binary_files_are_no_text() {
        for bytes in [
            &b"A\xc3\xbc;B\xff"[..],
            b"A\x00\xff",
            b"\x89PNG\r\n\x1a\n",
            b"i\x00d\x00",
            b"\xff\xfea",
        ] {
            assert_eq!(decode(bytes), None, "{bytes:?}");
        }
    }

    #[test]
    fn lines_that_end_with_a_carriage_return_alone_are_lines() {
        assert_eq!(decode(b"a,b\r1,\"x\ny\"\r").unwrap().text, "a,b\n1,\"x\ny\"\n");
        assert_eq!(decode(b"a,b\r\n1,\"x\ry\"").unwrap().text, "a,b\r\n1,\"x\ry\"");
    }
}
