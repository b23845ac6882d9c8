//! The board summary in Word. Its styles give lines fixed heights, so that its height hardly
//! depends on the reader's fonts.

use muster_core::brief::page::PageParagraph;
use muster_pdf_call::PdfError;

use super::{
    ACCENT, MUTED, WIDTH,
    file::WordFile,
    markup::{Cell, Paragraph, Run, Style, TableStyle, WordTable},
    severity_run,
};
use crate::{
    document::{ALERT, CellAlign},
    page::{PrintedList, PrintedPage, PrintedRow, print_mark},
};

/// Widths of severity, title, date and cost, in twentieths of a point.
const COLUMNS: [usize; 4] = [1000, 4738, 2600, 1300];
const COLUMNS_WITHOUT_COST: [usize; 3] = [1000, 6038, 2600];
const ESSENTIALS_WIDTH: usize = 3240;

impl WordFile {
    pub(super) fn page(&mut self, page: &PrintedPage) -> Result<(), PdfError> {
        self.push_all(line(Style::SummarySmall, &page.frame.head.join(" · "), muted));
        let style = if page.has_long_title { Style::LongHeadline } else { Style::Headline };
        self.push_text(style, &page.title);
        self.push_all(line(Style::SummaryLead, &page.summary, Run::text));
        self.push_all(line(Style::SummaryEntry, &page.remark, muted));
        if let Some([label, first, rest]) = &page.decision {
            let lines = [
                line(Style::SummarySmall, label, |it| Run::text(it).color(ACCENT)),
                line(Style::SummaryDecision, first, Run::text),
                line(Style::SummaryText, rest, Run::text),
            ];
            let mut table = WordTable::new(TableStyle::OpenTable, &[WIDTH]);
            table.push_row([Cell::new(lines.into_iter().flatten()).fill("#e9edfb")]);
            self.push_spaced(8, table.margins([140, 200, 140, 200]));
        }
        self.scores_and_essentials(page)?;
        self.push_all(page.above_rows.iter().map(remark));
        if !page.rows.is_empty() {
            let total = muted(&format!("   {}", page.total)).size(18);
            self.push(
                Paragraph::new(Style::SummaryHeading).runs([bold(&page.open_heading), total]),
            );
            let has_costs = page.rows.iter().flat_map(|it| &it.cost).any(|it| !it.is_empty());
            let columns: &[usize] = if has_costs { &COLUMNS } else { &COLUMNS_WITHOUT_COST };
            let mut table = WordTable::new(TableStyle::OpenTable, columns);
            for row in &page.rows {
                table.push_row(first_line(row));
                let work = row.work.iter().map(|it| line(Style::SummarySmall, it, muted));
                let texts =
                    [line(Style::SummarySmall, &row.text, Run::text)].into_iter().chain(work);
                let gap = Paragraph::new(Style::Gap).line_height(70);
                let texts = Cell::new(texts.flatten().chain([gap])).span(columns.len() - 1);
                table.push_row([Cell::new([Paragraph::new(Style::Gap).line_height(70)]), texts]);
            }
            self.push_spaced(3, table.margins([0, 0, 0, 40]));
        }
        self.push_all(page.below_rows.iter().map(remark));
        let footnote = format!("{}\n{}", page.footnote, page.frame.signature);
        self.push_text(Style::SummaryFootnote, &footnote);
        Ok(())
    }

    fn scores_and_essentials(&mut self, page: &PrintedPage) -> Result<(), PdfError> {
        let mut scores = Vec::from_iter(line(Style::SummaryHeading, &page.scores.heading, bold));
        if let Some(scene) = &page.chart {
            scores.push(Paragraph::new(Style::SummaryChart).run(self.chart(scene)?));
        }
        scores.extend(line(Style::SummarySmall, &page.scores.more, muted));
        let essentials = marked_list(&page.essentials);
        if scores.is_empty() || essentials.is_empty() {
            self.push_all(scores.into_iter().chain(essentials));
            return Ok(());
        }
        let widths = [WIDTH - ESSENTIALS_WIDTH, ESSENTIALS_WIDTH];
        let mut table = WordTable::new(TableStyle::OpenTable, &widths);
        table.push_row([scores, essentials].map(Cell::new));
        self.push_spaced(1, table.margins([0; 4]));
        Ok(())
    }

    fn push_all(&mut self, lines: impl IntoIterator<Item = Paragraph>) {
        for line in lines {
            self.push(line);
        }
    }

    /// Adds `table` below a gap of that many `points`.
    fn push_spaced(&mut self, points: u32, table: WordTable) {
        self.push(Paragraph::new(Style::Gap).line_height(points * 20).keep_with_next());
        self.push_table(table);
    }
}

fn remark(it: &PageParagraph) -> Paragraph {
    let lead = bold(&format!("{} ", it.lead));
    let lead = if it.is_alert { lead.color(ALERT) } else { lead };
    Paragraph::new(Style::SummaryRemark).runs([lead, Run::text(&it.text)])
}

/// Returns the cells of a row's first line. It stays on the page of the text below it.
fn first_line(row: &PrintedRow) -> [Cell; 4] {
    let [due, cost] = [&row.due, &row.cost].map(|[value, warning]| {
        let joint = if value.is_empty() || warning.is_empty() { "" } else { " · " };
        vec![Run::text(&format!("{value}{joint}")), Run::text(warning).color(ALERT)]
    });
    let label = row.severity.map_or_else(|| muted(&row.label), severity_run);
    let cells = [
        (vec![label], CellAlign::Start),
        (vec![bold(&row.title)], CellAlign::Start),
        (due, CellAlign::End),
        (cost, CellAlign::End),
    ];
    cells.map(|(runs, align)| {
        let gap = Paragraph::new(Style::Gap).line_height(70).keep_with_next();
        let text = Paragraph::new(Style::SummarySmall).runs(runs).align(align).keep_with_next();
        Cell::new([gap, text]).ruled()
    })
}

fn marked_list(list: &PrintedList) -> Vec<Paragraph> {
    let mut out = Vec::from_iter(line(Style::SummaryHeading, &list.heading, bold));
    for (mark, text) in &list.lines {
        let (sign, colour) = print_mark(*mark);
        let sign = bold(sign).color(colour.unwrap_or(MUTED));
        out.push(Paragraph::new(Style::SummaryMark).runs([sign, Run::tab(), Run::text(text)]));
    }
    out.extend(line(Style::SummaryEntry, &list.more, muted));
    out
}

/// Returns a line, unless `text` is empty.
fn line(style: Style, text: &str, run: fn(&str) -> Run) -> Option<Paragraph> {
    (!text.is_empty()).then(|| Paragraph::new(style).run(run(text)))
}

fn bold(text: &str) -> Run {
    Run::text(text).bold()
}

fn muted(text: &str) -> Run {
    Run::text(text).color(MUTED)
}
