//! Finds records in the raw bytes of a log that `SQLite` refuses, by their length and checksum.
//!
//! Implements only the necessary parts of `SQLite`'s file format: pages, frames of the write-ahead
//! log, and rows that continue in other pages. Source: <https://www.sqlite.org/fileformat2.html>.
//!
//! Each row holds a 32-byte envelope id, an optional 32-byte *mark* (this device's MAC of the
//! record), and the record.

use std::collections::BTreeMap;

use crate::format::envelope::{SealedEnvelope, record_len};

/// Default page size of `SQLite`, which is never changed here.
const PAGE: usize = 4096;
/// Length of the header of a write-ahead log.
const WAL_HEADER: usize = 32;
/// Length of the header before each page there.
const FRAME_HEADER: usize = 24;
/// Content bytes of an overflow page, which continues a long row. The number of the next page
/// precedes them.
const OVERFLOW_CONTENT: usize = PAGE - 4;

/// Returns whether `bytes` begin with the magic number of a write-ahead log. Its lowest bit is the
/// byte order.
pub(super) fn is_write_ahead_log(bytes: &[u8]) -> bool {
    read_number(bytes).is_some_and(|it| it & !1 == 0x377f_0682)
}

/// Calls `on_record` with each record in the bytes of a log and of its write-ahead log.
pub(super) fn find_records(file: &[u8], wal: &[u8], on_record: &mut dyn FnMut(&[u8])) {
    let frames = wal.get(WAL_HEADER..).unwrap_or_default();
    let frames =
        frames.chunks(FRAME_HEADER + PAGE).filter_map(|it| it.split_at_checked(FRAME_HEADER));
    let frames: Vec<(u32, &[u8])> =
        frames.filter_map(|(head, page)| Some((read_number(head)?, page))).collect();

    let numbered = (1..).zip(file.chunks(PAGE));
    // The write-ahead log has the newer pages, so its pages come last and win.
    let pages_by_number: BTreeMap<u32, &[u8]> = numbered.chain(frames.iter().copied()).collect();

    // Every page is looked at, also those that a newer one replaces: it may be the newer one that
    // is damaged.
    let mut scan =
        PageScan { pages_by_number, hash_budget: hash_budget(file.len() + wal.len()), on_record };
    for page in file.chunks(PAGE).chain(frames.iter().map(|(_, page)| *page)) {
        scan.scan_page(page);
    }
}

/// Returns how many bytes may be hashed. This bounds the work for a file that is crafted to look
/// like the start of many long records.
fn hash_budget(len: usize) -> usize {
    len.saturating_mul(64).saturating_add(64 * 1024 * 1024)
}

/// State of a search through all pages.
struct PageScan<'a> {
    /// Latest version of each page, for following chains of overflow pages.
    pages_by_number: BTreeMap<u32, &'a [u8]>,
    hash_budget: usize,
    on_record: &'a mut dyn FnMut(&[u8]),
}

impl PageScan<'_> {
    fn scan_page(&mut self, page: &[u8]) {
        let mut rest = page;
        while !rest.is_empty() {
            let length = self.record_at(rest).unwrap_or(1);
            rest = rest.get(length..).unwrap_or_default();
        }
    }

    /// Reads the record at the beginning of `rest`, if there is one. `rest` is the unscanned part
    /// of a page. Returns its length within the page.
    fn record_at(&mut self, rest: &[u8]) -> Option<usize> {
        let len = record_len(rest)?;
        self.hash_budget = self.hash_budget.checked_sub(len)?;
        if let Some(record) = rest.get(..len)
            && SealedEnvelope::parse(record).is_ok()
        {
            (self.on_record)(record);
            return Some(len);
        }
        // The split of a long row depends on its length, and so on whether it has a 32-byte mark.
        // Both are tried.
        [0, 32].into_iter().find_map(|mark_length| self.long_record(rest, len, mark_length))
    }

    /// Assembles a record of `len` bytes that begins at `rest` and continues in overflow pages,
    /// assuming that its row has a mark of `mark_length` bytes. Returns its length within the first
    /// page.
    fn long_record(&mut self, rest: &[u8], len: usize, mark_length: usize) -> Option<usize> {
        self.hash_budget = self.hash_budget.checked_sub(len)?;
        let in_page = bytes_in_page(len, mark_length)?;
        let (begin, after) = rest.split_at_checked(in_page)?;
        let mut record = Vec::with_capacity(len);
        record.extend_from_slice(begin);
        let mut next = read_number(after)?;
        while record.len() < len {
            let page = self.pages_by_number.get(&next)?;
            let content = page.get(4..)?;
            record.extend_from_slice(content.get(..content.len().min(len - record.len()))?);
            next = read_number(page).filter(|_| content.len() == OVERFLOW_CONTENT)?;
        }
        if SealedEnvelope::parse(&record).is_err() {
            return None;
        }
        (self.on_record)(&record);
        Some(in_page)
    }
}

/// Returns how many bytes of a record of `len` bytes are stored in its row's own page; `None` if it
/// needs no overflow page. The numbers and formulas are those of section 1.6 of the file format.
fn bytes_in_page(len: usize, mark_length: usize) -> Option<usize> {
    // A row begins with a header: one byte each for the header's length and the types of `row`,
    // `id` and `mark`, and two or three for the type of `record`. The 32-byte id, the mark and the
    // record follow. The type of a blob is `12 + 2 * len`, stored as a varint with seven bits in
    // each byte.
    let record_type_length = if 12 + 2 * len < 1 << 14 { 2 } else { 3 };
    let record_offset = 4 + record_type_length + 32 + mark_length;
    let row = record_offset + len;
    let max_local = PAGE - 35;
    let min_local = (PAGE - 12) * 32 / 255 - 23;
    if row <= max_local {
        return None;
    }
    let fitting = min_local + (row - min_local) % OVERFLOW_CONTENT;
    let in_page = if fitting <= max_local { fitting } else { min_local };
    in_page.checked_sub(record_offset)
}

fn read_number(bytes: &[u8]) -> Option<u32> {
    bytes.first_chunk().map(|it| u32::from_be_bytes(*it))
}
