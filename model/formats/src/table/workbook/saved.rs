//! The time at which a workbook was last saved. Unlike the time of its file, it survives a download.
//!
//! Sources: ECMA-376, part 2, clause 8 (core properties), and `OpenDocument` 1.3, part 3, clause 4.3.2.10.

use std::io::{Cursor, Read as _};

use quick_xml::{Reader, events::Event};
use zip::ZipArchive;

/// Number of bytes that are read of the file with the properties.
const MAX_PROPERTIES: u64 = 64 << 10;

/// Returns the time as an XLSX or ODS workbook states it, such as `2027-01-15T09:30:00Z`.
pub fn read_saving_time(bytes: &[u8]) -> Option<String> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    [("docProps/core.xml", "modified"), ("meta.xml", "date")].into_iter().find_map(
        |(path, name)| {
            let mut xml = String::new();
            archive.by_name(path).ok()?.take(MAX_PROPERTIES).read_to_string(&mut xml).ok()?;
            element_text(&xml, name)
        },
    )
}

fn element_text(xml: &str, name: &str) -> Option<String> {
    let mut reader = Reader::from_str(xml);
    loop {
        match reader.read_event() {
            Ok(Event::Start(it)) if it.local_name().as_ref() == name => break,
            Ok(Event::Eof) | Err(_) => return None,
            Ok(_) => {}
        }
    }
    let Ok(Event::Text(text)) = reader.read_event() else { return None };
    Some(text.xml10_content().trim().to_owned())
}
