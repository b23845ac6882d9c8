//! Limits on the work that reading replies may take.
//!
//! Each parser limits one text or sheet, but a file can hold thousands of them, and a folder
//! thousands of files. So every step is charged to its file and to the whole import. The unit is
//! roughly a byte of memory.

use muster_formats::answers::sheet;
use muster_scoring::answer::AnswerValue;

use super::ReceivedResponse;

/// Maximum cost of the contents of one file. A mailbox with 800 usual replies fits.
const MAX_FILE_COST: usize = 128 << 20;
/// Maximum cost of an import, including the bytes of its files.
const MAX_IMPORT_COST: usize = 512 << 20;
/// Maximum length of the text of a reply, in bytes.
const MAX_TEXT_BYTES: usize = 1 << 20;
/// Maximum number of lines in the text of a reply.
const MAX_TEXT_LINES: usize = 20_000;
/// Cost of a byte that is parsed.
const BYTE_COST: usize = 8;
/// Cost of a line of text, in addition to its bytes.
const LINE_COST: usize = 100;
/// Cost of a mail or text that is refused.
const REFUSED_COST: usize = 2 << 20;
/// Cost of a line that the preview lists as unread, in addition to its bytes.
const UNREAD_COST: usize = 1 << 10;
/// Least cost of a text.
const MIN_TEXT_COST: usize = 16 << 10;
/// Least cost of a sheet. A small one can have many empty cells.
const MIN_SHEET_COST: usize = 512 << 10;

/// Work that an import has done. The `spend_…` methods return whether the step is allowed.
#[derive(Debug, Default)]
pub(crate) struct ReadingBudget {
    file: usize,
    import: usize,
}

impl ReadingBudget {
    /// Begins a file with `length` bytes.
    pub(crate) fn spend_on_file(&mut self, length: usize) -> bool {
        self.file = 0;
        self.import = self.import.saturating_add(length);
        !self.is_used_up()
    }

    pub(crate) fn spend_on_text(&mut self, text: &str) -> bool {
        let lines = text.lines().count();
        text.len() <= MAX_TEXT_BYTES
            && lines <= MAX_TEXT_LINES
            && self.spend((text.len() * BYTE_COST + lines * LINE_COST).max(MIN_TEXT_COST))
    }

    pub(crate) fn spend_on_sheet(&mut self, bytes: &[u8]) -> bool {
        // Measuring a workbook unpacks it.
        !self.is_used_up() && self.spend(sheet::reading_cost(bytes).max(MIN_SHEET_COST))
    }

    pub(crate) fn spend_on_attached_mail(&mut self, bytes: &[u8]) -> bool {
        self.spend(bytes.len().max(MIN_SHEET_COST))
    }

    /// Charges the work that was done before a mail or text turned out to be damaged or too large.
    pub(crate) fn spend_on_refused(&mut self) {
        self.spend(REFUSED_COST);
    }

    /// Charges what was read. Many cells of a small workbook can share a long text, and one line
    /// can have many answers.
    pub(crate) fn spend_on_result(&mut self, response: &ReceivedResponse) -> bool {
        let answers = response.answers.iter().map(|answer| {
            let entry = &answer.entry;
            let value = match &entry.value {
                Some(AnswerValue::Text(text) | AnswerValue::NotApplicable { reason: text }) => {
                    text.len()
                }
                Some(_) | None => 0,
            };
            let evidence = entry.evidence.iter().flatten().map(|it| it.stored_text().len());
            value + entry.note.as_ref().map_or(0, String::len) + evidence.sum::<usize>()
        });
        self.spend(
            answers
                .chain(response.context.unread.iter().map(|it| it.text.len() + UNREAD_COST))
                .sum(),
        )
    }

    fn spend(&mut self, cost: usize) -> bool {
        if self.is_used_up() {
            return false;
        }
        // A step that is refused for its own cost must not use up the budget of other files.
        let charged = cost.min(MAX_FILE_COST + 1 - self.file);
        self.file += charged;
        self.import += charged;
        !self.is_used_up()
    }

    pub(crate) fn is_used_up(&self) -> bool {
        self.file > MAX_FILE_COST || self.is_import_used_up()
    }

    pub(crate) fn is_import_used_up(&self) -> bool {
        self.import > MAX_IMPORT_COST
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_file_can_not_use_up_the_import_but_many_can() {
        let mut budget = ReadingBudget::default();
        assert!(budget.spend_on_file(100) && !budget.spend(usize::MAX));
        assert!(!budget.spend_on_text("S1 3"));
        assert!(budget.spend_on_file(100) && budget.spend_on_text("S1 3"));
        assert!(!budget.spend_on_text(&"\n".repeat(MAX_TEXT_LINES + 1)));
        assert!(!(0..20).all(|_| budget.spend_on_file(40 << 20)));
    }
}
