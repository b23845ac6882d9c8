//! Comments on the cells of an XLSX workbook, which the XLSX library doesn't read.
//!
//! Sources: ECMA-376, part 1, clause 18.7 (comments), and part 2, clause 6.5 (relationships);
//! MS-XLSX for threaded comments.

use std::{
    collections::{BTreeMap, BTreeSet},
    io::{Cursor, Read as _},
};

use quick_xml::{
    Reader,
    escape::unescape,
    events::{BytesStart, Event},
};
use zip::ZipArchive;

use super::{inspect::MAX_UNPACKED, ods::attribute};
use crate::table::CellComment;

const WORKBOOK: &str = "xl/workbook.xml";

/// Returns the comments of each sheet by its name, for an archive that [`inspect`](super::inspect)
/// has accepted.
pub(super) fn read_comments(bytes: &[u8]) -> BTreeMap<String, Vec<CellComment>> {
    let Ok(archive) = ZipArchive::new(Cursor::new(bytes)) else { return BTreeMap::new() };
    let mut package = Package { archive, read: BTreeSet::new() };
    let paths = package.relationships(WORKBOOK);
    let sheets = map_elements(&package.read_once(WORKBOOK), "sheet", |it| {
        (attribute(it, "name"), attribute(it, "r:id"))
    });
    let with_comments = |(name, id)| Some((name, package.comments_of(&paths.get(&id)?.path)));
    sheets.into_iter().filter_map(with_comments).collect()
}

struct Package<'a> {
    archive: ZipArchive<Cursor<&'a [u8]>>,
    /// Paths of the files that were read. A hostile workbook refers to one file many times.
    read: BTreeSet<String>,
}

struct Relationship {
    kind: String,
    path: String,
}

impl Package<'_> {
    /// Returns the text of a file; empty if it is missing or was read before.
    fn read_once(&mut self, path: &str) -> String {
        let mut bytes = Vec::new();
        let is_read = self.read.insert(path.to_owned())
            && self
                .archive
                .by_name(path)
                .is_ok_and(|it| it.take(MAX_UNPACKED).read_to_end(&mut bytes).is_ok());
        if is_read { String::from_utf8_lossy(&bytes).into_owned() } else { String::new() }
    }

    /// Returns the files to which the one at `path` refers, by id.
    fn relationships(&mut self, path: &str) -> BTreeMap<String, Relationship> {
        let (folder, name) = path.rsplit_once('/').unwrap_or_default();
        let xml = self.read_once(&format!("{folder}/_rels/{name}.rels"));
        let all = map_elements(&xml, "Relationship", |it| {
            let path = resolve(folder, &attribute(it, "Target"));
            (attribute(it, "Id"), Relationship { kind: attribute(it, "Type"), path })
        });
        all.into_iter().collect()
    }

    fn comments_of(&mut self, sheet: &str) -> Vec<CellComment> {
        let related = self.relationships(sheet);
        let mut texts = BTreeMap::new();
        // For older programs, Excel repeats a thread as a plain comment with a long preface. The
        // thread replaces it.
        for kind in ["/comments", "/threadedComment"] {
            for file in related.values().filter(|it| it.kind.ends_with(kind)) {
                texts.extend(read_texts(&self.read_once(&file.path)));
            }
        }
        let comment = |((line, column), text): (_, String)| CellComment::new(line, column, &text);
        texts.into_iter().filter_map(comment).collect()
    }
}

/// Returns the path of `target`, which is absolute or relative to `folder`.
fn resolve(folder: &str, target: &str) -> String {
    /// Maximum length of the folder, which every path repeats.
    const MAX_FOLDER: usize = 200;
    let is_relative = !target.starts_with('/') && folder.len() <= MAX_FOLDER;
    let mut parts: Vec<&str> = if is_relative { folder.split('/').collect() } else { Vec::new() };
    for part in target.split('/') {
        match part {
            "" | "." => {}
            ".." => parts.truncate(parts.len().saturating_sub(1)),
            _ => parts.push(part),
        }
    }
    parts.join("/")
}

fn map_elements<T>(xml: &str, name: &str, map: impl Fn(&BytesStart<'_>) -> T) -> Vec<T> {
    let mut reader = Reader::from_str(xml);
    let mut found = Vec::new();
    loop {
        match reader.read_event() {
            Ok(Event::Start(it) | Event::Empty(it)) if it.local_name().as_ref() == name => {
                found.push(map(&it));
            }
            Ok(Event::Eof) | Err(_) => return found,
            Ok(_) => {}
        }
    }
}

/// Returns the texts in a file of comments, by line and column. The replies of a thread are joined.
fn read_texts(xml: &str) -> BTreeMap<(u32, usize), String> {
    let mut reader = Reader::from_str(xml);
    let mut texts = BTreeMap::<_, String>::new();
    let mut cell = None;
    let mut is_text = false;
    loop {
        let text = match reader.read_event() {
            Ok(Event::Start(it)) => {
                match it.local_name().as_ref() {
                    "comment" | "threadedComment" => cell = parse_cell(&attribute(&it, "ref")),
                    "text" => is_text = true,
                    _ => {}
                }
                continue;
            }
            Ok(Event::End(it)) if it.local_name().as_ref() == "text" => {
                is_text = false;
                " ".to_owned()
            }
            Ok(Event::Text(it)) if is_text => it.xml10_content().into_owned(),
            Ok(Event::GeneralRef(it)) if is_text => {
                unescape(&format!("&{};", it.xml10_content())).unwrap_or_default().into_owned()
            }
            Ok(Event::Eof) | Err(_) => return texts,
            Ok(_) => continue,
        };
        if let Some(cell) = cell {
            texts.entry(cell).or_default().push_str(&text);
        }
    }
}

/// Returns line and column of a reference such as `C5`.
fn parse_cell(reference: &str) -> Option<(u32, usize)> {
    let first = reference.split(':').next()?;
    let (letters, digits) = first.split_at_checked(first.find(|it: char| it.is_ascii_digit())?)?;
    let column = letters.bytes().try_fold(0_usize, |column, letter| {
        column.checked_mul(26)?.checked_add(usize::from(letter.checked_sub(b'A')?) + 1)
    });
    Some((digits.parse().ok()?, column?.checked_sub(1)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_thread_is_read_with_its_replies() {
        let xml = r#"<ThreadedComments><threadedComment ref="AA7"><text>R&amp;D only</text></threadedComment>
            <threadedComment ref="AA7" parentId="1"><text>Agreed</text></threadedComment></ThreadedComments>"#;
        assert_eq!(read_texts(xml), [((7, 26), "R&D only Agreed ".to_owned())].into());
    }
}
