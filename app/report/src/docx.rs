//! A document as a Word file, meant to be edited: named styles, charts as pictures, and signature
//! lines.
//!
//! This module, `cover` and `page` lay the document out. `markup` has the elements, and `file` the
//! parts of the archive. The styles are in `assets/word/styles.xml`.
//!
//! Source: Office Open XML, ECMA-376, part 1, clause 17,
//! <https://ecma-international.org/publications-and-standards/standards/ecma-376/>.

mod cover;
mod file;
mod markup;
mod page;
pub(crate) mod plain;

use std::convert::identity;

use muster_core::{charts::ChartScene, text::i18n::tr};
use muster_pdf_call::PdfError;
use muster_scoring::answer::judgement::Severity;

use self::{
    file::{Pages, WordFile},
    markup::{Cell, Paragraph, Run, Style, TableStyle, WordTable},
};
use super::{
    ReportError,
    document::{
        ALERT, Block, CellAlign, Document, DocumentCell, FindingSheet, LineStyle, ScalePosition,
        Table, badge,
    },
    logo::LogoKind,
};

/// Width between the margins, in twentieths of a point.
const WIDTH: usize = 9638;
/// Width of the first column of facts, in twentieths of a point.
const LABEL_WIDTH: usize = 2400;
/// Colour of the label of the decision, and of next steps.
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
        if let Some(cover) = &document.cover {
            self.cover(document, cover);
            // The page is full, so its heading is small.
            let heading = Run::text(tr!("report-section-summary")).size(22);
            self.push(Paragraph::new(Style::Heading1).run(heading).bookmark(0).on_new_page());
        } else {
            self.logo(document);
        }
        self.page(&document.page)?;
        for (nth, it) in (1..).zip(&document.sections) {
            let heading = Paragraph::text(Style::Heading1, &it.heading).bookmark(nth);
            self.push(if nth == 1 { heading.on_new_page() } else { heading });
            if let Some(scene) = &it.gauge {
                let picture = self.chart(scene)?;
                self.push(Paragraph::new(Style::Normal).run(picture).keep_with_next());
            }
            for (position, block) in it.blocks.iter().enumerate() {
                if let Block::Text(text) = block
                    && position + 1 < it.blocks.len()
                {
                    // A section's texts introduce what follows them, and stay on its page.
                    self.push(Paragraph::text(Style::Normal, text).keep_with_next());
                } else {
                    self.block(block)?;
                }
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
            .runs(document.status_notice.as_deref().map(|it| Run::text(it).color(NOTICE)));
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
        if let Some(logo) = &document.logo {
            let full_width = (u32::from(logo.size.0) * LOGO_HEIGHT / u32::from(logo.size.1)).max(1);
            let width = full_width.min(MAX_LOGO_WIDTH);
            // A logo that is too wide shrinks in both directions.
            let height = (LOGO_HEIGHT * width / full_width).max(1);
            let picture =
                self.picture(logo.kind, logo.bytes.clone(), (width, height), tr!("report-logo"));
            self.push(Paragraph::new(Style::Normal).run(picture).align(CellAlign::End));
        }
    }

    fn block(&mut self, block: &Block) -> Result<(), PdfError> {
        match block {
            Block::Heading(text) => self.push_text(Style::Heading2, text),
            Block::Text(text) => self.push_text(Style::Normal, text),
            Block::Callout([lead, text]) => {
                let runs = [Run::text(&format!("{lead} ")).bold(), Run::text(text)];
                let mut table = WordTable::new(TableStyle::OpenTable, &[WIDTH]);
                table.push_row([
                    Cell::new([Paragraph::new(Style::Cell).runs(runs)]).fill("#e9edfb")
                ]);
                self.push_table_and_gap(table.margins([120, 160, 120, 160]));
            }
            Block::List(all) => {
                for it in all {
                    self.push_text(Style::ListBullet, it);
                }
            }
            Block::Facts(all) => self.facts(all),
            Block::Aside(text) => self.push_text(Style::Aside, text),
            Block::Finding(it) => self.finding(it),
            Block::Table(table) => self.table(table),
            Block::Chart(scene) => {
                let picture = self.chart(scene)?;
                self.push(Paragraph::new(Style::Normal).run(picture));
            }
            Block::Signatures(all) => self.signatures(all),
        }
        Ok(())
    }

    /// Writes a finding, which stays on one page if it fits.
    fn finding(&mut self, finding: &FindingSheet) {
        let heading = Paragraph::text(Style::Heading2, &format!("{}  ", finding.title));
        self.push(heading.run(severity_run(finding.severity)));
        self.push(Paragraph::text(Style::Aside, &finding.reference).keep_with_next());
        let mut table = label_table();
        for (nth, field) in (1..).zip(&finding.fields) {
            let keep =
                if nth < finding.fields.len() { Paragraph::keep_with_next } else { identity };
            table.push_row(label_row(&field.label, &field.text, keep));
            for it in &field.photos {
                let picture = self.picture(LogoKind::Jpeg, it.jpeg.to_vec(), it.size, &it.name);
                table.push_row([
                    Cell::new([]),
                    Cell::new([Paragraph::new(Style::Normal).run(picture)]),
                ]);
            }
        }
        self.push_table_and_gap(table);
    }

    fn chart(&mut self, scene: &ChartScene) -> Result<Run, PdfError> {
        let png = muster_pdf_call::draw_png(scene.svg())?;
        Ok(self.picture(LogoKind::Png, png.bytes.into_vec(), png.size, &scene.describe()))
    }

    fn facts(&mut self, all: &[(String, String)]) {
        let mut table = label_table();
        for (label, value) in all {
            table.push_row(label_row(label, value, identity));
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

fn label_table() -> WordTable {
    WordTable::new(TableStyle::OpenTable, &[LABEL_WIDTH, WIDTH - LABEL_WIDTH])
}

/// Returns a row of such a table. `keep` may tie it to the page of the next one.
fn label_row(label: &str, value: &str, keep: fn(Paragraph) -> Paragraph) -> [Cell; 2] {
    let runs = [Run::text(label).color(MUTED), Run::text(value)];
    runs.map(|run| Cell::new([keep(Paragraph::new(Style::Cell).run(run))]))
}

fn cell(cell: &DocumentCell, align: CellAlign) -> Cell {
    Cell::new(cell.lines.iter().map(|(style, text)| {
        let run = Run::text(text);
        let runs = match *style {
            LineStyle::Plain => vec![run],
            LineStyle::Strong => vec![run.bold()],
            LineStyle::Muted => vec![run.color(MUTED)],
            LineStyle::Advice => vec![run.color(ACCENT)],
            LineStyle::Alert => vec![run.color(ALERT)],
            LineStyle::Severity(severity) => vec![severity_run(severity)],
            LineStyle::Level(position) => level_marks(position).into_iter().chain([run]).collect(),
        };
        Paragraph::new(Style::TableText).runs(runs).align(align)
    }))
}

/// Returns a mark for each level of a scale, filled up to the one reached.
fn level_marks(position: ScalePosition) -> [Run; 2] {
    let filled = position.index + 1;
    let rest = "■".repeat(position.count.saturating_sub(filled)) + " ";
    [Run::text(&"■".repeat(filled)).color(ACCENT), Run::text(&rest).color("#d9d9d4")]
}

fn severity_run(severity: impl Into<Option<Severity>>) -> Run {
    let (label, [fill, ink]) = badge(severity.into());
    Run::text(&format!(" {label} ")).size(18).color(ink).fill(fill)
}
