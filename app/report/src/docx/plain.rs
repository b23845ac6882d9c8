//! A Word file without layout, for programs that read it.

use super::{file::WordFile, markup::Style};
use crate::ReportError;

/// A paragraph of such a file.
#[derive(Debug)]
pub enum PlainParagraph {
    Title(String),
    Heading(String),
    Text(String),
}

/// Writes `paragraphs` as a Word file. The same paragraphs give the same bytes.
pub fn write_plain_docx(paragraphs: &[PlainParagraph]) -> Result<Vec<u8>, ReportError> {
    let mut file = WordFile::default();
    let mut title = "";
    for paragraph in paragraphs {
        match paragraph {
            PlainParagraph::Title(text) => {
                title = text;
                file.push_text(Style::Title, text);
            }
            PlainParagraph::Heading(text) => file.push_text(Style::Heading1, text),
            PlainParagraph::Text(text) => file.push_text(Style::Normal, text),
        }
    }
    file.into_archive(title, "2000-01-01")
}
