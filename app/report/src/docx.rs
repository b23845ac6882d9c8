//! A document as a Word file, meant to be edited: named styles, charts as pictures, and signature lines.
//!
//! This module and `page` lay the document out. `markup` has the elements, and `file` the parts of the archive. The
//! styles are in `assets/word/styles.xml`.
//!
//! Source: Office Open XML, ECMA-376, part 1, clause 17,
//! <https://ecma-international.org/publications-and-standards/standards/ecma-376/>.

mod file;
mod markup;
mod page;
pub(crate) mod plain;

use muster_core::{
    charts::ChartScene,
    text::{i18n::tr, labels},
};
use muster_pdf_call::PdfError;
use muster_scoring::answer::judgement::Severity;

use self::{
    file::{Pages, WordFile},
    markup::{Cell, Paragraph, Run, Style, TableStyle, WordTable},
};
use super::{
    ReportError,
    document::{Block, CellAlign, Document, DocumentCell, Table, level_colors, severity_colors},
    logo::{LogoKind, picture_size},
};

/// Width between the margins, in twentieths of a point.
const WIDTH: usize = 9638;
/// Width of the first column of facts, in twentieths of a point.
const LABEL_WIDTH: usize = 2400;
/// Colour of the label of the decision.
const ACCENT: &str = "#3454c5";
/// Colour of secondary text.
const MUTED: &str = "#60646b";
/// Colour of notices.
const NOTICE: &str = "#7a5200";
/// Height of a logo, in pixels.
const LOGO_HEIGHT: u32 = 34;
/// Maximum width of a logo, in pixels.
const MAX_LOGO_WIDTH: u32 = 600;

/// Writes `document`.
pub(super) fn write_docx(document: &Document) -> Result<Vec<u8>, ReportError> {
    let mut file = WordFile::default();
    let written = file.document(document);
    written.map_err(|PdfError(why)| ReportError::Format { format: "Word document", why })?;
    file.into_archive(&document.title, &document.date)
}

impl WordFile {
    fn document(&mut self, document: &Document) -> Result<(), PdfError> {
        self.headers_and_footers(document);
        self.logo(document);
        self.page(&document.page)?;
        if !document.sections.is_empty() {
            self.push(Paragraph::text(Style::Title, &document.title).on_new_page());
            self.facts(&document.facts);
            self.contents(document);
        }
        for (nth, it) in document.sections.iter().enumerate() {
            self.push(Paragraph::text(Style::Heading1, &it.heading()).bookmark(nth));
            for block in &it.blocks {
                self.block(block)?;
            }
        }
        Ok(())
    }

    fn headers_and_footers(&mut self, document: &Document) {
        let notice = Run::text(&document.page.frame.notice).size(18).color(NOTICE);
        let header = Paragraph::new(Style::Header).run(notice);
        self.set_margins(Pages::First, header, Paragraph::new(Style::Footer));
        let marking = (!document.marking.is_empty()).then(|| format!("{}   ", document.marking));
        let header = Paragraph::new(Style::Header)
            .runs(marking.as_deref().map(Run::text))
            .runs(document.draft.as_deref().map(|it| Run::text(it).color(NOTICE)));
        let footer = Paragraph::text(Style::Footer, &format!("{} · ", document.footer))
            .page_field("PAGE")
            .run(Run::text(" / "))
            .page_field("NUMPAGES");
        self.set_margins(Pages::Later, header, footer);
    }

    /// Adds a table, and the space below it.
    fn push_table_and_gap(&mut self, table: WordTable) {
        self.push_table(table);
        self.push(Paragraph::new(Style::Gap));
    }

    fn logo(&mut self, document: &Document) {
        if let Some(logo) = &document.logo
            && let Some((width, height)) = picture_size(logo.bytes())
        {
            let scaled = u64::from(width) * u64::from(LOGO_HEIGHT) / u64::from(height.max(1));
            let full_width = u32::try_from(scaled).unwrap_or(u32::MAX).max(1);
            let width = full_width.min(MAX_LOGO_WIDTH);
            // A logo that is too wide shrinks in both directions.
            let height = (LOGO_HEIGHT * width / full_width).max(1);
            let picture = self.picture(
                logo.kind(),
                logo.bytes().to_vec(),
                (width, height),
                tr!("report-logo"),
            );
            self.push(Paragraph::new(Style::Normal).run(picture).align(CellAlign::End));
        }
    }

    /// Writes the table of contents with a link to each section. Only Word knows the page numbers; it adds them when the
    /// user updates the table. An update on opening would make Word show a warning.
    fn contents(&mut self, document: &Document) {
        self.push_text(Style::TocHeading, tr!("reports-contents"));
        for (nth, it) in document.sections.iter().enumerate() {
            let mut entry = Paragraph::new(Style::Toc1);
            if nth == 0 {
                entry = entry.runs(Run::field_start("TOC \\o \"1-1\" \\h"));
            }
            self.push(entry.link(nth, Run::text(&it.heading())));
        }
        self.push(Paragraph::new(Style::Gap).run(Run::field_end()));
    }

    fn block(&mut self, block: &Block) -> Result<(), PdfError> {
        match block {
            Block::Heading(text) => self.push_text(Style::Heading2, text),
            Block::Text(text) => self.push_text(Style::Normal, text),
            Block::Note(text) => self.push_text(Style::Note, text),
            Block::List(all) => {
                for it in all {
                    self.push_text(Style::ListBullet, it);
                }
            }
            Block::Facts(all) => self.facts(all),
            Block::Aside(text) => self.push_text(Style::Aside, text),
            Block::Finding(it) => {
                let heading = Paragraph::text(Style::Heading2, &format!("{}  ", it.title));
                self.push(heading.run(severity_run(it.severity)));
                self.facts(&it.fields);
            }
            Block::Table(table) => self.table(table),
            Block::Chart(scene) => {
                let picture = self.chart(scene)?;
                self.push(Paragraph::new(Style::Normal).run(picture));
            }
            Block::Signatures(all) => self.signatures(all),
        }
        Ok(())
    }

    fn chart(&mut self, scene: &ChartScene) -> Result<Run, PdfError> {
        let png = muster_pdf_call::draw_png(scene.svg())?;
        Ok(self.picture(LogoKind::Png, png.bytes.into_vec(), png.size, &scene.describe()))
    }

    fn facts(&mut self, all: &[(String, String)]) {
        let mut table = WordTable::new(TableStyle::OpenTable, &[LABEL_WIDTH, WIDTH - LABEL_WIDTH]);
        for (label, value) in all {
            let runs = [Run::text(label).color(MUTED), Run::text(value)];
            table.push_row(runs.map(|it| Cell::new([Paragraph::new(Style::Cell).run(it)])));
        }
        self.push_table_and_gap(table);
    }

    fn table(&mut self, table: &Table) {
        if !table.caption.is_empty() {
            self.push_text(Style::Caption, &table.caption);
        }
        let shares: usize = table.columns.iter().map(|it| usize::from(it.share)).sum();
        let widths: Vec<usize> =
            table.columns.iter().map(|it| WIDTH * usize::from(it.share) / shares.max(1)).collect();
        let mut out = WordTable::new(TableStyle::RuledTable, &widths);
        out.push_header(table.columns.iter().map(|column| {
            let title = Paragraph::text(Style::TableHeading, &column.title).align(column.align);
            Cell::new([title]).fill("#f1f2f7")
        }));
        for row in &table.rows {
            out.push_row(row.iter().zip(&table.columns).map(|(it, column)| cell(it, column.align)));
        }
        self.push_table_and_gap(out);
    }

    fn signatures(&mut self, all: &[String]) {
        let mut table = WordTable::new(TableStyle::RuledTable, &[4000, 3638, 2000]);
        let label = |text| Paragraph::new(Style::Cell).run(Run::text(text).size(16).color(MUTED));
        let names: Vec<_> = all.iter().map(|it| format!("{it}: {}", tr!("reports-name"))).collect();
        for name in &names {
            let labels = [name.as_str(), tr!("reports-signature"), tr!("reports-date")];
            table.push_tall_row(900, labels.map(|it| Cell::new([label(it)])));
        }
        self.push_table_and_gap(table);
    }
}

fn cell(cell: &DocumentCell, align: CellAlign) -> Cell {
    let paragraph = Paragraph::new(Style::TableText).align(align);
    let text = Run::text(&cell.text);
    match cell.position.map(level_colors) {
        Some([fill, ink]) => Cell::new([paragraph.run(text.color(&ink))]).fill(&fill),
        None => Cell::new([paragraph.run(text)]),
    }
}

fn severity_run(severity: Severity) -> Run {
    let [fill, ink] = severity_colors(severity);
    Run::text(&format!(" {} ", labels::severity(severity))).size(18).color(ink).fill(fill)
}
