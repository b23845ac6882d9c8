//! The board summary in Word. Lines have fixed distances, so that its height hardly depends on the reader's fonts.

use docx_rs::{
    AlignmentType, LineSpacing, LineSpacingType, Paragraph, Run, Shading, SpecialIndentType, Table,
    TableCell, TableCellMargins, TableRow, WidthType,
};
use muster_pdf_call::PdfError;

use super::{
    ACCENT, CELL_STYLE, DocxWriter, MUTED, WIDTH, color_code, severity_run, text_run, word_table,
};
use crate::{
    document::ALERT,
    page::{PrintedList, PrintedPage, PrintedRow, print_mark},
};

/// Widths of severity, text, date and cost, in twentieths of a point.
const COLUMNS: [usize; 4] = [1000, 5238, 1900, 1500];
const COLUMNS_WITHOUT_COST: [usize; 3] = [1000, 6738, 1900];
const ESSENTIALS_WIDTH: usize = 3240;

/// The look of a line: size of the type in half points, and space above in points.
#[derive(Clone, Copy)]
struct LineStyle {
    size: u8,
    above: u32,
}

const TITLE: LineStyle = LineStyle { size: 36, above: 6 };
const LONG_TITLE: LineStyle = LineStyle { size: 33, above: 6 };
const LEAD: LineStyle = LineStyle { size: 22, above: 4 };
const HEADING: LineStyle = LineStyle { size: 22, above: 11 };
const BODY: LineStyle = LineStyle { size: 19, above: 0 };
const ENTRY: LineStyle = LineStyle { size: 19, above: 3 };
const SMALL: LineStyle = LineStyle { size: 18, above: 0 };
const FOOTNOTE: LineStyle = LineStyle { size: 16, above: 14 };

impl DocxWriter {
    pub(super) fn page(&mut self, page: &PrintedPage) -> Result<(), PdfError> {
        self.push_line(SMALL, &page.frame.head.join(" · "), muted);
        let style = if page.has_long_title { LONG_TITLE } else { TITLE };
        let title = self.line(style, [text_run(&page.title)]).style("Headline");
        self.push_paragraph(title);
        self.push_line(LEAD, &page.summary, text_run);
        self.push_line(ENTRY, &page.remark, muted);
        if let Some([label, first, rest]) = &page.decision {
            let lines = [
                self.text(SMALL, label, |it| text_run(it).color(ACCENT)),
                self.text(LineStyle { above: 0, ..LEAD }, first, bold),
                self.text(BODY, rest, text_run),
            ];
            let cell = self
                .stack(WIDTH, lines.into_iter().flatten())
                .shading(Shading::new().fill("E9EDFB"));
            let table = word_table(vec![TableRow::new(vec![cell])], vec![WIDTH]).clear_all_border();
            self.push_spaced(8, table.margins(TableCellMargins::new().margin(140, 200, 140, 200)));
        }
        self.scores_and_essentials(page)?;
        if !page.rows.is_empty() {
            let total = muted(&format!("   {}", page.total)).size(18);
            let heading = self.line(HEADING, [bold(&page.open_heading)]).add_run(total);
            self.push_paragraph(heading);
            let columns: &[usize] = if page.has_costs() { &COLUMNS } else { &COLUMNS_WITHOUT_COST };
            let rows = page.rows.iter().map(|it| self.open_row(it, columns)).collect();
            self.push_spaced(
                3,
                word_table(rows, columns.to_vec())
                    .margins(TableCellMargins::new().margin(80, 40, 80, 0)),
            );
        }
        self.push_remarks(&page.below_rows);
        for list in &page.lists {
            for line in self.marked_list(list) {
                self.push_paragraph(line);
            }
        }
        self.push_remarks(&page.remarks);
        self.push_line(FOOTNOTE, &format!("{}\n{}", page.footnote, page.frame.signature), muted);
        Ok(())
    }

    fn push_remarks(&mut self, remarks: &[[String; 2]]) {
        for [lead, text] in remarks {
            let line = self
                .line(LineStyle { above: 6, ..BODY }, [bold(&format!("{lead} ")), text_run(text)]);
            self.push_paragraph(line);
        }
    }

    fn scores_and_essentials(&mut self, page: &PrintedPage) -> Result<(), PdfError> {
        let mut scores = Vec::from_iter(self.text(HEADING, &page.scores.heading, bold));
        if let Some(scene) = &page.chart {
            scores.push(self.chart(scene)?.line_spacing(LineSpacing::new().before(80).after(0)));
        }
        scores.extend(self.text(SMALL, &page.scores.more, muted));
        let essentials = self.marked_list(&page.essentials);
        if scores.is_empty() || essentials.is_empty() {
            scores.into_iter().chain(essentials).for_each(|it| self.push_paragraph(it));
            return Ok(());
        }
        let cells = vec![
            self.stack(WIDTH - ESSENTIALS_WIDTH, scores),
            self.stack(ESSENTIALS_WIDTH, essentials),
        ];
        let table = word_table(
            vec![TableRow::new(cells)],
            vec![WIDTH - ESSENTIALS_WIDTH, ESSENTIALS_WIDTH],
        );
        self.push_spaced(
            1,
            table.clear_all_border().margins(TableCellMargins::new().margin(0, 0, 0, 0)),
        );
        Ok(())
    }

    fn open_row(&mut self, row: &PrintedRow, columns: &[usize]) -> TableRow {
        let severity = self.line(SMALL, row.severity.map(severity_run));
        let mut texts = vec![
            self.text(BODY, &row.title, if row.is_bold { bold } else { text_run }),
            self.text(BODY, &row.detail, text_run),
        ];
        texts.extend(row.work.iter().map(|it| self.text(SMALL, it, muted)));
        let [due, cost] = [&row.due, &row.cost].map(|[value, warning]| {
            let alert = |it: &str| text_run(it).color(color_code(ALERT));
            [self.text(BODY, value, text_run), self.text(BODY, warning, alert)]
                .into_iter()
                .flatten()
        });
        let contents: [Vec<Paragraph>; 4] = [
            vec![severity],
            texts.into_iter().flatten().collect(),
            due.collect(),
            cost.map(|it| it.align(AlignmentType::Right)).collect(),
        ];
        let cells = columns.iter().zip(contents).map(|(width, lines)| self.stack(*width, lines));
        TableRow::new(cells.collect()).cant_split()
    }

    fn marked_list(&mut self, list: &PrintedList) -> Vec<Paragraph> {
        let mut out = Vec::from_iter(self.text(HEADING, &list.heading, bold));
        for (mark, text) in &list.lines {
            let (sign, colour) = print_mark(*mark);
            let sign = bold(sign).color(color_code(colour.unwrap_or(MUTED)));
            let line = self.line(ENTRY, [sign.add_tab(), text_run(text)]);
            out.push(line.indent(Some(280), Some(SpecialIndentType::Hanging(280)), None, None));
        }
        out.extend(self.text(ENTRY, &list.more, muted));
        out
    }

    fn line(&mut self, style: LineStyle, runs: impl IntoIterator<Item = Run>) -> Paragraph {
        let spacing = fixed_height(i32::from(style.size) * 25 / 2).before(style.above * 20);
        let line = self.paragraph().style(CELL_STYLE).line_spacing(spacing);
        runs.into_iter().fold(line, |line, run| line.add_run(run.size(style.size.into())))
    }

    /// Returns a line, unless `text` is empty.
    fn text(&mut self, style: LineStyle, text: &str, run: fn(&str) -> Run) -> Option<Paragraph> {
        (!text.is_empty()).then(|| self.line(style, [run(text)]))
    }

    fn push_line(&mut self, style: LineStyle, text: &str, run: fn(&str) -> Run) {
        if let Some(line) = self.text(style, text, run) {
            self.push_paragraph(line);
        }
    }

    /// Adds `table` below a gap of that many `points`.
    fn push_spaced(&mut self, points: i32, table: Table) {
        let gap = self.paragraph().style(CELL_STYLE).line_spacing(fixed_height(points * 20));
        self.docx = std::mem::take(&mut self.docx).add_paragraph(gap).add_table(table);
    }

    /// Returns a cell with `lines`. An empty one gets a paragraph here, because the library's own would have a varying id.
    fn stack(&mut self, width: usize, lines: impl IntoIterator<Item = Paragraph>) -> TableCell {
        let cell = lines
            .into_iter()
            .fold(TableCell::new().width(width, WidthType::Dxa), TableCell::add_paragraph);
        if cell.children.is_empty() { cell.add_paragraph(self.line(SMALL, [])) } else { cell }
    }
}

fn fixed_height(twentieths: i32) -> LineSpacing {
    LineSpacing::new().line_rule(LineSpacingType::Exact).line(twentieths).after(0)
}

fn bold(text: &str) -> Run {
    text_run(text).bold()
}

fn muted(text: &str) -> Run {
    text_run(text).color(MUTED)
}
