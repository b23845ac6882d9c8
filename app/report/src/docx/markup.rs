//! The elements of a Word file: runs, paragraphs and tables.
//!
//! **Invariant:** properties are written in the order that the schema demands, whatever order they
//! were set in. Lengths are in twentieths of a point.

use muster_core::text::escape_xml;

use crate::document::CellAlign;

/// A paragraph style of `assets/word/styles.xml`. The name of a variant is the id of its style.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Style {
    Normal,
    Title,
    Subtitle,
    Heading1,
    Heading2,
    Caption,
    TocHeading,
    Toc1,
    ListBullet,
    Header,
    Footer,
    Aside,
    /// The empty paragraph between a table and its neighbours.
    Gap,
    Cell,
    TableText,
    TableHeading,
    Headline,
    LongHeadline,
    SummaryLead,
    SummaryDecision,
    SummaryHeading,
    SummaryText,
    SummaryEntry,
    SummaryMark,
    SummaryRemark,
    SummarySmall,
    SummaryFootnote,
    SummaryChart,
}

/// A table style of `assets/word/styles.xml`. The name of a variant is the id of its style.
#[derive(Debug, Clone, Copy)]
pub(super) enum TableStyle {
    /// With a line between rows.
    RuledTable,
    /// Without lines.
    OpenTable,
}

/// A piece of a paragraph with one format.
#[derive(Default)]
pub(super) struct Run {
    content: String,
    is_bold: bool,
    color: Option<String>,
    size: Option<u8>,
    fill: Option<String>,
}

impl Run {
    /// Creates a run of text, with its line breaks.
    pub(super) fn text(text: &str) -> Self {
        let line = |it| format!("<w:t xml:space=\"preserve\">{}</w:t>", escape_xml(it));
        Self::of_xml(text.split('\n').map(line).collect::<Vec<_>>().join("<w:br/>"))
    }

    pub(super) fn of_xml(content: impl Into<String>) -> Self {
        Self { content: content.into(), ..Self::default() }
    }

    pub(super) fn tab() -> Self {
        Self::of_xml("<w:tab/>")
    }

    /// Returns the runs that start a field, such as `PAGE`. Its present text and [`Run::field_end`]
    /// follow them.
    pub(super) fn field_start(instruction: &str) -> [Self; 3] {
        [
            Self::of_xml("<w:fldChar w:fldCharType=\"begin\"/>"),
            Self::of_xml(format!(
                "<w:instrText xml:space=\"preserve\"> {instruction} </w:instrText>"
            )),
            Self::of_xml("<w:fldChar w:fldCharType=\"separate\"/>"),
        ]
    }

    pub(super) fn field_end() -> Self {
        Self::of_xml("<w:fldChar w:fldCharType=\"end\"/>")
    }

    pub(super) fn bold(self) -> Self {
        Self { is_bold: true, ..self }
    }

    /// Sets the colour of the text, given as `#rrggbb`.
    pub(super) fn color(self, color: &str) -> Self {
        Self { color: Some(color_code(color)), ..self }
    }

    /// Sets the size of the type, in half points.
    pub(super) fn size(self, size: u8) -> Self {
        Self { size: Some(size), ..self }
    }

    /// Sets the colour of the background, given as `#rrggbb`.
    pub(super) fn fill(self, color: &str) -> Self {
        Self { fill: Some(shading(color)), ..self }
    }

    fn into_xml(self) -> String {
        let format = properties(
            "rPr",
            [
                self.is_bold.then(|| "<w:b/>".to_owned()),
                self.color.map(|it| format!("<w:color w:val=\"{it}\"/>")),
                self.size.map(|it| format!("<w:sz w:val=\"{it}\"/>")),
                self.fill,
            ],
        );
        format!("<w:r>{format}{}</w:r>", self.content)
    }
}

/// A paragraph. Headings and captions stay with the next paragraph through their styles.
pub(super) struct Paragraph {
    style: Style,
    content: String,
    keeps_with_next: bool,
    starts_page: bool,
    height: Option<u32>,
    align: CellAlign,
}

impl Paragraph {
    pub(super) fn new(style: Style) -> Self {
        Self {
            style,
            content: String::new(),
            keeps_with_next: false,
            starts_page: false,
            height: None,
            align: CellAlign::Start,
        }
    }

    pub(super) fn text(style: Style, text: &str) -> Self {
        Self::new(style).run(Run::text(text))
    }

    pub(super) fn run(self, run: Run) -> Self {
        self.runs([run])
    }

    pub(super) fn runs(mut self, runs: impl IntoIterator<Item = Run>) -> Self {
        self.content.extend(runs.into_iter().map(Run::into_xml));
        self
    }

    /// Adds a field whose text Word computes for each page.
    pub(super) fn page_field(self, instruction: &str) -> Self {
        self.runs(Run::field_start(instruction)).runs([Run::text("1"), Run::field_end()])
    }

    /// Adds `run` and a page number, as a link to the bookmark with this number. Only the reader's
    /// program knows the page, so the field asks to be updated when the file is opened.
    pub(super) fn link(self, bookmark: usize, run: Run) -> Self {
        let [_, instruction, separator] =
            Run::field_start(&format!("PAGEREF _Toc{bookmark:09} \\h"));
        let start = Run::of_xml("<w:fldChar w:fldCharType=\"begin\" w:dirty=\"true\"/>");
        let runs =
            [run, Run::tab(), start, instruction, separator, Run::text("–"), Run::field_end()];
        let runs: String = runs.into_iter().map(Run::into_xml).collect();
        let link = format!("<w:hyperlink w:anchor=\"_Toc{bookmark:09}\">{runs}</w:hyperlink>");
        Self { content: self.content + &link, ..self }
    }

    /// Makes the content so far the bookmark with this number.
    pub(super) fn bookmark(self, number: usize) -> Self {
        let content = format!(
            "<w:bookmarkStart w:id=\"{number}\" w:name=\"_Toc{number:09}\"/>{}<w:bookmarkEnd w:id=\"{number}\"/>",
            self.content
        );
        Self { content, ..self }
    }

    pub(super) fn keep_with_next(self) -> Self {
        Self { keeps_with_next: true, ..self }
    }

    pub(super) fn on_new_page(self) -> Self {
        Self { starts_page: true, ..self }
    }

    /// Gives each line exactly this height.
    pub(super) fn line_height(self, height: u32) -> Self {
        Self { height: Some(height), ..self }
    }

    pub(super) fn align(self, align: CellAlign) -> Self {
        Self { align, ..self }
    }

    pub(super) fn into_xml(self) -> String {
        let format = properties(
            "pPr",
            [
                Some(format!("<w:pStyle w:val=\"{:?}\"/>", self.style)),
                self.keeps_with_next.then(|| "<w:keepNext/>".to_owned()),
                self.starts_page.then(|| "<w:pageBreakBefore/>".to_owned()),
                self.height.map(|it| format!("<w:spacing w:line=\"{it}\" w:lineRule=\"exact\"/>")),
                (self.align == CellAlign::End).then(|| "<w:jc w:val=\"right\"/>".to_owned()),
            ],
        );
        format!("<w:p>{format}{}</w:p>", self.content)
    }
}

/// A cell of a table.
pub(super) struct Cell {
    paragraphs: Vec<Paragraph>,
    /// Number of columns that it takes.
    span: usize,
    is_ruled: bool,
    fill: Option<String>,
}

impl Cell {
    pub(super) fn new(paragraphs: impl IntoIterator<Item = Paragraph>) -> Self {
        let mut paragraphs = Vec::from_iter(paragraphs);
        if paragraphs.is_empty() {
            // Word refuses a file in which a cell has no paragraph.
            paragraphs.push(Paragraph::new(Style::Gap));
        }
        Self { paragraphs, span: 1, is_ruled: false, fill: None }
    }

    pub(super) fn span(self, span: usize) -> Self {
        Self { span, ..self }
    }

    /// Draws a line above it.
    pub(super) fn ruled(self) -> Self {
        Self { is_ruled: true, ..self }
    }

    /// Sets the colour of the background, given as `#rrggbb`.
    pub(super) fn fill(self, color: &str) -> Self {
        Self { fill: Some(shading(color)), ..self }
    }

    fn into_xml(self, width: usize) -> String {
        let width = format!("<w:tcW w:w=\"{width}\" w:type=\"dxa\"/>");
        let content: String = self.paragraphs.into_iter().map(Paragraph::into_xml).collect();
        let span = (self.span > 1).then(|| format!("<w:gridSpan w:val=\"{}\"/>", self.span));
        let rule =
            "<w:tcBorders><w:top w:val=\"single\" w:sz=\"4\" w:color=\"E2E2DD\"/></w:tcBorders>";
        let format = [Some(width), span, self.is_ruled.then(|| rule.to_owned()), self.fill];
        format!("<w:tc>{}{content}</w:tc>", properties("tcPr", format))
    }
}

/// A table with fixed columns. The end of a page cuts a row only if the row is longer than a page.
pub(super) struct WordTable {
    style: TableStyle,
    widths: Vec<usize>,
    margins: Option<[u32; 4]>,
    rows: String,
}

impl WordTable {
    pub(super) fn new(style: TableStyle, widths: &[usize]) -> Self {
        Self { style, widths: widths.to_vec(), margins: None, rows: String::new() }
    }

    /// Sets the space inside each cell: top, left, bottom and right.
    pub(super) fn margins(self, margins: [u32; 4]) -> Self {
        Self { margins: Some(margins), ..self }
    }

    /// Adds a row that is repeated on each page. It must come before the others.
    pub(super) fn push_header(&mut self, cells: impl IntoIterator<Item = Cell>) {
        self.push("<w:cantSplit/><w:tblHeader/>", cells);
    }

    pub(super) fn push_row(&mut self, cells: impl IntoIterator<Item = Cell>) {
        self.push("<w:cantSplit/>", cells);
    }

    /// Adds a row that has at least this height.
    pub(super) fn push_tall_row(&mut self, height: u32, cells: impl IntoIterator<Item = Cell>) {
        self.push(&format!("<w:cantSplit/><w:trHeight w:val=\"{height}\"/>"), cells);
    }

    fn push(&mut self, format: &str, cells: impl IntoIterator<Item = Cell>) {
        self.rows.extend(["<w:tr><w:trPr>", format, "</w:trPr>"]);
        // The cells of every row fill all columns.
        let mut widths = self.widths.as_slice();
        for cell in cells.into_iter().chain(std::iter::repeat_with(|| Cell::new([]))) {
            let Some((own, rest)) = widths.split_at_checked(cell.span) else { break };
            self.rows += &cell.into_xml(own.iter().sum());
            widths = rest;
        }
        self.rows += "</w:tr>";
    }

    /// Returns nothing for a table without rows, which Word refuses.
    pub(super) fn into_xml(self) -> String {
        if self.rows.is_empty() {
            return String::new();
        }
        let length = |(side, it)| Some(format!("<w:{side} w:w=\"{it}\" w:type=\"dxa\"/>"));
        let sides = ["top", "left", "bottom", "right"].into_iter();
        let width: usize = self.widths.iter().sum();
        let format = properties(
            "tblPr",
            [
                Some(format!("<w:tblStyle w:val=\"{:?}\"/>", self.style)),
                Some(format!(
                    "<w:tblW w:w=\"{width}\" w:type=\"dxa\"/><w:tblLayout w:type=\"fixed\"/>"
                )),
                self.margins.map(|it| properties("tblCellMar", sides.zip(it).map(length))),
            ],
        );
        let columns = self.widths.iter().map(|it| Some(format!("<w:gridCol w:w=\"{it}\"/>")));
        format!("<w:tbl>{format}{}{}</w:tbl>", properties("tblGrid", columns), self.rows)
    }
}

/// Returns `element` with those `children` that are set, or nothing if none is.
fn properties(element: &str, children: impl IntoIterator<Item = Option<String>>) -> String {
    let children: String = children.into_iter().flatten().collect();
    if children.is_empty() { children } else { format!("<w:{element}>{children}</w:{element}>") }
}

fn shading(color: &str) -> String {
    format!("<w:shd w:val=\"clear\" w:color=\"auto\" w:fill=\"{}\"/>", color_code(color))
}

/// Returns a colour for Word: hexadecimal, without `#`.
fn color_code(color: &str) -> String {
    color.trim_start_matches('#').to_uppercase()
}
