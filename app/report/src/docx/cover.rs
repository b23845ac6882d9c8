//! The cover of the report in Word, with the table of contents.

use muster_core::text::i18n::tr;

use super::{
    WIDTH,
    file::WordFile,
    markup::{Cell, Paragraph, Run, Style, TableStyle, WordTable},
};
use crate::document::{Cover, Document};

/// Colours of the panel, and of its two kinds of text.
const PANEL: &str = "#162353";
const BRIGHT: &str = "#ffffff";
const PALE: &str = "#c9d3f5";

impl WordFile {
    pub(super) fn cover(&mut self, document: &Document, cover: &Cover) {
        let pale = |text| Paragraph::new(Style::Subtitle).run(Run::text(text).color(PALE));
        let lines = [
            pale(&cover.client),
            Paragraph::new(Style::Title).run(Run::text(&document.title).color(BRIGHT).size(56)),
            pale(&cover.occasion),
            Paragraph::new(Style::Gap).line_height(700),
            Paragraph::new(Style::Normal)
                .run(Run::text(&cover.result).bold().color(BRIGHT).size(40)),
            pale(&cover.remark),
        ];
        let mut panel = WordTable::new(TableStyle::OpenTable, &[WIDTH]);
        panel.push_row([Cell::new(lines).fill(PANEL)]);
        self.push_table_and_gap(panel.margins([1300, 560, 560, 560]));
        self.logo(document);
        self.facts(&cover.facts);
        self.contents(document);
    }

    /// Writes the table of contents, with a link to each section. It is no `TOC` field, because
    /// other programs than Word don't update the page numbers in one when they open the file.
    fn contents(&mut self, document: &Document) {
        self.push_text(Style::TocHeading, tr!("reports-contents"));
        for (nth, heading) in document.contents().into_iter().enumerate() {
            self.push(Paragraph::new(Style::Toc1).link(nth, Run::text(heading)));
        }
    }
}
