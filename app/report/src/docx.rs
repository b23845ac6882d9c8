//! A document as a Word file, meant to be edited: named styles, charts as pictures, and signature lines.
//!
//! Source: Office Open XML, ECMA-376, part 1, clause 17,
//! <https://ecma-international.org/publications-and-standards/standards/ecma-376/>.

mod page;
pub(crate) mod plain;

use std::io::Cursor;

use docx_rs::{
    AlignmentType, BorderType, Docx, FieldCharType, Footer, Header, Hyperlink, HyperlinkType,
    InstrText, InstrToC, LineSpacing, NumPages, PageMargin, PageNum, Paragraph, Run, RunFonts,
    Shading, SpecialIndentType, Style, StyleType, Table as WordTable, TableBorder,
    TableBorderPosition, TableBorders, TableCell, TableCellMargins, TableLayoutType, TableRow,
    WidthType,
};
use muster_core::{
    charts::ChartScene,
    text::{i18n::tr, labels},
};
use muster_pdf_call::PdfError;
use muster_scoring::answer::judgement::Severity;

use super::{
    ReportError,
    document::{Block, CellAlign, Document, DocumentCell, Table, level_colors, severity_colors},
    logo::picture_size,
};

/// Style of a section's heading.
const SECTION_STYLE: &str = "Heading1";
/// Style of text in tables.
const CELL_STYLE: &str = "Cell";
/// Style of the empty paragraph after a table.
const GAP_STYLE: &str = "Gap";
/// Style of the page's footer.
const FOOTER_STYLE: &str = "Footer";
/// Width between the margins, in twentieths of a point.
const WIDTH: usize = 9638;
/// Width of the first column of facts, in twentieths of a point.
const LABEL_WIDTH: usize = 2400;
/// Colour of the label of the decision.
const ACCENT: &str = "3454C5";
const FONT: &str = "Calibri";
/// Colour of secondary text.
const MUTED: &str = "60646B";
/// Colour of notices.
const NOTICE: &str = "7A5200";
/// Height of a logo, in pixels.
const LOGO_HEIGHT: u32 = 34;
/// Maximum width of a logo, in pixels.
const MAX_LOGO_WIDTH: u32 = 600;

/// Writes `document`.
pub(super) fn write_docx(document: &Document) -> Result<Vec<u8>, ReportError> {
    let failed = |why| ReportError::Format { format: "Word document", why };
    let docx = empty_document(document);
    let mut writer = DocxWriter { docx, paragraphs: 0, pictures: 0 };
    writer.logo(document);
    writer.page(&document.page).map_err(|err| failed(err.to_string()))?;
    if !document.sections.is_empty() {
        writer.title_block(document);
    }
    for (nth, it) in document.sections.iter().enumerate() {
        let heading = writer.paragraph().style(SECTION_STYLE).keep_next(true);
        let heading =
            heading.add_bookmark_start(nth, bookmark(nth)).add_run(text_run(&it.heading()));
        writer.push_paragraph(heading.add_bookmark_end(nth));
        for block in &it.blocks {
            writer.block(block).map_err(|err| failed(err.to_string()))?;
        }
    }
    let mut out = Cursor::new(Vec::new());
    let mut built = writer.docx.build();
    repeat_headers(&mut built.document);
    let packed = built.pack(&mut out);
    packed.map_err(|err| failed(err.to_string()))?;
    Ok(out.into_inner())
}

/// Returns the name of the bookmark at the heading of a section.
fn bookmark(section: usize) -> String {
    format!("_Toc{section:09}")
}

/// Height of a table's header row, in points. [`repeat_headers`] recognises the row by it.
const HEADER_HEIGHT: f32 = 13.0;

/// Marks the header rows of tables to be repeated on each page. The library has no function for this.
fn repeat_headers(document: &mut Vec<u8>) {
    let height = format!("<w:trHeight w:val=\"{HEADER_HEIGHT}\"");
    let text = String::from_utf8_lossy(document);
    let marked = text.replace(&height, &format!("<w:tblHeader />{height}"));
    *document = marked.into_bytes();
}

/// Returns a document with its page format, styles, header and footer, but without text.
fn empty_document(document: &Document) -> Docx {
    let day = format!("{}T00:00:00Z", document.date);
    let margin = PageMargin {
        top: 1020,
        left: 1134,
        bottom: 900,
        right: 1134,
        header: 600,
        footer: 480,
        gutter: 0,
    };
    // These ids are larger than those of the paragraphs in the text, which are counted from 1.
    let mut header = Paragraph::new().id("0F000001");
    if !document.marking.is_empty() {
        header =
            header.add_run(text_run(&format!("{}   ", document.marking)).size(16).color(MUTED));
    }
    if let Some(draft) = &document.draft {
        header = header.add_run(Run::new().add_text(draft).size(16).color(NOTICE));
    }
    let footer = Paragraph::new()
        .id("0F000002")
        .style(FOOTER_STYLE)
        .add_run(Run::new().add_text(format!("{} · ", document.footer)).size(16).color(MUTED))
        .add_page_num(PageNum::new())
        .add_run(Run::new().add_text(" / ").size(16).color(MUTED))
        .add_num_pages(NumPages::new());
    let notice = text_run(&document.page.frame.notice).size(18).color(NOTICE);
    let fonts = RunFonts::new().ascii(FONT).hi_ansi(FONT).cs(FONT);
    let docx = Docx::new()
        .created_at(&day)
        .updated_at(&day)
        .page_size(11_906, 16_838)
        .page_margin(margin)
        .default_fonts(fonts)
        .default_size(20)
        .header(Header::new().add_paragraph(header))
        .footer(Footer::new().add_paragraph(footer))
        .first_header(Header::new().add_paragraph(Paragraph::new().id("0F000003").add_run(notice)))
        .first_footer(Footer::new().add_paragraph(Paragraph::new().id("0F000004")));
    styles().into_iter().fold(docx, Docx::add_style)
}

/// Returns the size of the type of a style, in half points.
fn style_size(style: &str) -> usize {
    match style {
        "Title" | "Headline" => 36,
        SECTION_STYLE => 32,

        "Heading2" | "TOCHeading" => 24,
        "More" => 18,
        FOOTER_STYLE => 16,
        GAP_STYLE => 10,
        _ => 20,
    }
}

/// Returns the named styles, by which users can change the format of the whole document.
fn styles() -> Vec<Style> {
    let style = |id: &str, name: &str| {
        Style::new(id, StyleType::Paragraph).name(name).size(style_size(id)).q_format(true)
    };
    let space = |before: u32, after: u32| LineSpacing::new().before(before).after(after);
    let heading = |id: &str, name: &str, level: usize| {
        style(id, name).bold().outline_lvl(level).next("Normal").based_on("Normal")
    };
    vec![
        Style::new("Normal", StyleType::Paragraph)
            .name("Normal")
            .size(20)
            .line_spacing(space(60, 100)),
        style("Title", "Title").bold().line_spacing(space(120, 120)),
        style("Headline", "Headline").bold().line_spacing(space(80, 80)),
        style(GAP_STYLE, GAP_STYLE).line_spacing(space(0, 0)),
        heading(SECTION_STYLE, "heading 1", 0).line_spacing(space(480, 160)),
        heading("Heading2", "heading 2", 1).line_spacing(space(200, 80)),
        style("TOCHeading", "TOC Heading").bold().line_spacing(space(480, 120)),
        style("TOC1", "toc 1").based_on("Normal").line_spacing(space(0, 80)),
        style("More", "More").color(MUTED).based_on("Normal").line_spacing(space(0, 20)),
        style("Note", "Note").color(NOTICE).based_on("Normal").line_spacing(space(80, 120)),
        style("Point", "Point").based_on("Normal").line_spacing(space(0, 60)).indent(
            Some(240),
            Some(SpecialIndentType::Hanging(200)),
            None,
            None,
        ),
        style(CELL_STYLE, CELL_STYLE).based_on("Normal").line_spacing(space(0, 0)),
        style(FOOTER_STYLE, "footer").color(MUTED).based_on("Normal").line_spacing(space(0, 0)),
    ]
}

struct DocxWriter {
    docx: Docx,
    /// Number of paragraphs so far, from which the next one gets its id.
    paragraphs: u32,
    /// Number of pictures so far.
    pictures: u32,
}

impl DocxWriter {
    /// Returns an empty paragraph. Its id depends only on the document, so that the same document gives the same bytes.
    fn paragraph(&mut self) -> Paragraph {
        self.paragraphs += 1;
        Paragraph::new().id(format!("{:08X}", self.paragraphs))
    }

    fn push_paragraph(&mut self, paragraph: Paragraph) {
        let docx = std::mem::take(&mut self.docx);
        self.docx = docx.add_paragraph(paragraph);
    }

    fn push_table(&mut self, table: WordTable) {
        let docx = std::mem::take(&mut self.docx);
        self.docx = docx.add_table(table);
        // Word would join two tables without a paragraph between them.
        let gap = self.paragraph().style(GAP_STYLE);
        self.push_paragraph(gap);
    }

    fn push_styled(&mut self, style: &str, text: &str) {
        let is_heading = style.starts_with("Heading");
        let paragraph = self.paragraph().style(style).keep_next(is_heading);
        let paragraph = paragraph.add_run(text_run(text));
        self.push_paragraph(paragraph);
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
            let picture = self.picture(logo.bytes().to_vec(), width, height);
            self.push_paragraph(picture.align(AlignmentType::Right));
        }
    }

    fn title_block(&mut self, document: &Document) {
        let title = self.paragraph().style("Title").page_break_before(true);
        self.push_paragraph(title.add_run(text_run(&document.title)));
        self.facts(&document.facts);
        self.contents(document);
    }

    /// Writes the table of contents with a link to each section. Only Word knows the page numbers; it adds them when the
    /// user updates the table. An update on opening would make Word show a warning.
    fn contents(&mut self, document: &Document) {
        self.push_styled("TOCHeading", tr!("reports-contents"));
        let mark = |kind| Run::new().add_field_char(kind, false);
        for (nth, it) in document.sections.iter().enumerate() {
            let mut entry = self.paragraph().style("TOC1");
            if nth == 0 {
                let field = InstrText::TOC(InstrToC::new().heading_styles_range(1, 1).hyperlink());
                entry = entry
                    .add_run(mark(FieldCharType::Begin))
                    .add_run(Run::new().add_instr_text(field))
                    .add_run(mark(FieldCharType::Separate));
            }
            let link = Hyperlink::new(bookmark(nth), HyperlinkType::Anchor);
            self.push_paragraph(entry.add_hyperlink(link.add_run(text_run(&it.heading()))));
        }
        let end = self.paragraph().style(GAP_STYLE).add_run(mark(FieldCharType::End));
        self.push_paragraph(end);
    }

    /// Returns a paragraph with a picture. Width and height are in pixels, 96 to the inch.
    fn picture(&mut self, png: Vec<u8>, width: u32, height: u32) -> Paragraph {
        self.pictures += 1;
        let picture = docx_rs::Pic::new_with_dimensions(png, width, height)
            .id(format!("rIdPicture{}", self.pictures));
        self.paragraph().add_run(Run::new().add_image(picture))
    }

    fn block(&mut self, block: &Block) -> Result<(), PdfError> {
        match block {
            Block::Heading(text) => self.push_styled("Heading2", text),
            Block::Text(text) => self.push_styled("Normal", text),
            Block::Note(text) => self.push_styled("Note", text),
            Block::List(all) => {
                for it in all {
                    let text = text_run(it);
                    let point = self.paragraph().style("Point").keep_lines(true);
                    self.push_paragraph(
                        point.add_run(Run::new().add_text("•").add_tab()).add_run(text),
                    );
                }
            }
            Block::Facts(all) => self.facts(all),
            Block::Aside(text) => self.push_styled("More", text),
            Block::Finding(it) => {
                let heading = self.paragraph().style("Heading2").keep_next(true);
                let heading = heading.add_run(text_run(&format!("{}  ", it.title)));
                self.push_paragraph(heading.add_run(severity_run(it.severity)));
                self.facts(&it.fields);
            }
            Block::Table(table) => self.table(table),
            Block::Chart(scene) => {
                let picture = self.chart(scene)?;
                self.push_paragraph(picture);
            }
            Block::Signatures(all) => self.signatures(all),
        }
        Ok(())
    }

    fn chart(&mut self, scene: &ChartScene) -> Result<Paragraph, PdfError> {
        let png = muster_pdf_call::draw_png(scene.svg())?;
        Ok(self.picture(png.bytes.into_vec(), png.size.0, png.size.1))
    }

    fn facts(&mut self, all: &[(String, String)]) {
        let mut rows = Vec::new();
        for (label, value) in all {
            let left = self.cell(LABEL_WIDTH, text_run(label).color(MUTED), AlignmentType::Left);
            let right = self.cell(WIDTH - LABEL_WIDTH, text_run(value), AlignmentType::Left);
            rows.push(TableRow::new(vec![left, right]));
        }
        if !rows.is_empty() {
            let widths = vec![LABEL_WIDTH, WIDTH - LABEL_WIDTH];
            self.push_table(word_table(rows, widths).clear_all_border());
        }
    }

    fn cell(&mut self, width: usize, run: Run, align: AlignmentType) -> TableCell {
        let paragraph = self.paragraph().style(CELL_STYLE).add_run(run).align(align);
        TableCell::new().width(width, WidthType::Dxa).add_paragraph(paragraph)
    }

    fn table(&mut self, table: &Table) {
        if !table.caption.is_empty() {
            let space = LineSpacing::new().before(200).after(80);
            let caption = self.paragraph().keep_next(true).line_spacing(space);
            let caption = caption.add_run(text_run(&table.caption).bold());
            self.push_paragraph(caption);
        }
        let shares: usize = table.columns.iter().map(|it| usize::from(it.share)).sum();
        let widths: Vec<usize> =
            table.columns.iter().map(|it| WIDTH * usize::from(it.share) / shares.max(1)).collect();
        let mut rows = Vec::new();
        let mut header = Vec::new();
        for (column, width) in table.columns.iter().zip(&widths) {
            let cell =
                self.cell(*width, text_run(&column.title).size(17).bold(), align(column.align));
            header.push(cell.shading(Shading::new().fill("F1F2F7")));
        }
        rows.push(TableRow::new(header).cant_split().row_height(HEADER_HEIGHT));
        for row in &table.rows {
            let mut cells = Vec::new();
            for ((cell, column), width) in row.iter().zip(&table.columns).zip(&widths) {
                cells.push(self.level_cell(cell, *width, align(column.align)));
            }
            rows.push(TableRow::new(cells).cant_split());
        }
        self.push_table(word_table(rows, widths));
    }

    fn level_cell(&mut self, cell: &DocumentCell, width: usize, align: AlignmentType) -> TableCell {
        let text = text_run(&cell.text).size(18);
        if let Some(position) = cell.position {
            let [fill, ink] = level_colors(position).map(|it| color_code(&it));
            let table_cell = self.cell(width, text.color(ink), align);
            table_cell.shading(Shading::new().fill(fill))
        } else {
            self.cell(width, text, align)
        }
    }

    fn signatures(&mut self, all: &[String]) {
        let widths = vec![4000, 3638, 2000];
        let mut rows = Vec::new();
        for it in all {
            let labels = [
                format!("{it}: {}", tr!("reports-name")),
                tr!("reports-signature").to_owned(),
                tr!("reports-date").to_owned(),
            ];
            let mut cells = Vec::new();
            for (text, width) in labels.iter().zip(&widths) {
                let cell =
                    self.cell(*width, text_run(text).size(16).color(MUTED), AlignmentType::Left);
                cells.push(cell.vertical_align(docx_rs::VAlignType::Top));
            }
            rows.push(TableRow::new(cells).row_height(900.0));
        }
        self.push_table(word_table(rows, widths));
    }
}

/// Returns a run of text, with its line breaks.
fn text_run(text: &str) -> Run {
    let mut out = Run::new();
    for (nth, line) in text.split('\n').enumerate() {
        if nth > 0 {
            out = out.add_break(docx_rs::BreakType::TextWrapping);
        }
        let line: String =
            line.replace('\t', " ").chars().filter(|it| is_xml_character(*it)).collect();
        out = out.add_text(line);
    }
    out
}

fn severity_run(severity: Severity) -> Run {
    let [fill, ink] = severity_colors(severity).map(color_code);
    text_run(&format!(" {} ", labels::severity(severity)))
        .size(18)
        .color(ink)
        .shading(Shading::new().fill(fill))
}

/// Returns whether XML allows `character`.
fn is_xml_character(character: char) -> bool {
    !character.is_control() && !matches!(character, '\u{FFFE}' | '\u{FFFF}')
}

fn word_table(rows: Vec<TableRow>, widths: Vec<usize>) -> WordTable {
    let line = |position| {
        TableBorder::new(position).border_type(BorderType::Single).size(4).color("D9D9D4")
    };
    let borders = TableBorders::with_empty()
        .set(line(TableBorderPosition::Top))
        .set(line(TableBorderPosition::Bottom))
        .set(line(TableBorderPosition::InsideH));
    WordTable::new(rows)
        .set_grid(widths)
        .width(WIDTH, WidthType::Dxa)
        .layout(TableLayoutType::Fixed)
        .margins(TableCellMargins::new().margin(50, 80, 50, 80))
        .set_borders(borders)
}

fn align(align: CellAlign) -> AlignmentType {
    match align {
        CellAlign::Start => AlignmentType::Left,
        CellAlign::End => AlignmentType::Right,
    }
}

/// Returns a colour for Word: hexadecimal, without `#`.
fn color_code(color: &str) -> String {
    color.trim_start_matches('#').to_uppercase()
}
