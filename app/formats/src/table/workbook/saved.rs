//! The time at which a workbook was last saved. Unlike the time of its file, it survives a
//! download.
//!
//! Sources: ECMA-376, part 2, clause 8 (core properties); `OpenDocument` 1.3, part 3, clause
//! 4.3.2.10; MS-OLEPS, sections 2.20, 2.21 and 2.25.1.

use std::io::{Cursor, Read as _};

use cfb::CompoundFile;
use muster_base::time::Timestamp;
use quick_xml::{Reader, events::Event};
use zip::ZipArchive;

/// Number of bytes that are read of the file with the properties.
const MAX_PROPERTIES: u64 = 64 << 10;

/// Returns the time as an XLSX, ODS or XLS workbook states it, such as `2027-01-15T09:30:00Z`.
pub fn read_saving_time(bytes: &[u8]) -> Option<String> {
    if let Ok(mut file) = CompoundFile::open(Cursor::new(bytes)) {
        let mut summary = Vec::new();
        file.open_stream("/\u{5}SummaryInformation")
            .ok()?
            .take(MAX_PROPERTIES)
            .read_to_end(&mut summary)
            .ok()?;
        return summary_time(&summary).map(Timestamp::to_iso);
    }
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

/// Reads the time from a property set, which is a table of ids and positions followed by typed
/// values.
fn summary_time(stream: &[u8]) -> Option<Timestamp> {
    /// Place of the set's position in the stream.
    const SET_POSITION: usize = 44;
    const LAST_SAVED: usize = 0x0D;
    const MILLIS_FROM_1601_TO_1970: u64 = 11_644_473_600_000;

    let number = |bytes: &[u8], at: usize| {
        usize::try_from(u32::from_le_bytes(*bytes.get(at..)?.first_chunk()?)).ok()
    };
    let set = stream.get(number(stream, SET_POSITION)?..)?;
    let mut table = set.chunks(8).skip(1).take(number(set, 4)?);
    let entry = table.find(|it| number(it, 0) == Some(LAST_SAVED))?;
    let ticks = u64::from_le_bytes(*set.get(number(entry, 4)?..)?.get(4..)?.first_chunk()?);
    (ticks / 10_000).checked_sub(MILLIS_FROM_1601_TO_1970).map(Timestamp)
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;

    #[test]
    fn an_xls_workbook_states_its_time_unless_its_summary_is_cut_off() {
        let mut summary = vec![0; 44];
        summary.extend([48_u32, 28, 1, 0x0D, 16, 0x40].into_iter().flat_map(u32::to_le_bytes));
        summary.extend(116_444_736_610_000_000_u64.to_le_bytes());
        for length in 0..=summary.len() {
            let mut file = CompoundFile::create(Cursor::new(Vec::new())).unwrap();
            file.create_stream("/\u{5}SummaryInformation")
                .unwrap()
                .write_all(&summary[..length])
                .unwrap();
            let time = read_saving_time(file.into_inner().get_ref());
            assert_eq!(
                time.as_deref(),
                (length == summary.len()).then_some("1970-01-01T00:01:01Z")
            );
        }
    }
}
