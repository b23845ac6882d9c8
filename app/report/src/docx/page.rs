//! The board summary in Word. Its styles give lines fixed heights, so that its height hardly
//! depends on the reader's fonts.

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

/// Widths of severity, text, date and cost, in twentieths of a point.
const COLUMNS: [usize; 4] = [1000, 5238, 1900, 1500];
const COLUMNS_WITHOUT_COST: [usize; 3] = [1000, 6738, 1900];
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
        if !page.rows.is_empty() {
            let total = muted(&format!("   {}", page.total)).size(18);
            self.push(
                Paragraph::new(Style::SummaryHeading).runs([bold(&page.open_heading), total]),
            );
            let columns: &[usize] = if page.has_costs() { &COLUMNS } else { &COLUMNS_WITHOUT_COST };
            let mut table = WordTable::new(TableStyle::RuledTable, columns);
            for row in &page.rows {
                table.push_row(open_row(row));
            }
            self.push_spaced(3, table.margins([80, 0, 80, 40]));
        }
        self.push_all(page.below_rows.iter().map(remark));
        self.push_all(page.lists.iter().flat_map(marked_list));
        self.push_all(page.remarks.iter().map(remark));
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

fn remark([lead, text]: &[String; 2]) -> Paragraph {
    Paragraph::new(Style::SummaryRemark).runs([bold(&format!("{lead} ")), Run::text(text)])
}

fn open_row(row: &PrintedRow) -> [Cell; 4] {
    let mut texts = vec![
        line(Style::SummaryText, &row.title, if row.is_bold { bold } else { Run::text }),
        line(Style::SummaryText, &row.detail, Run::text),
    ];
    texts.extend(row.work.iter().map(|it| line(Style::SummarySmall, it, muted)));
    let [due, cost] = [&row.due, &row.cost].map(|[value, warning]| {
        let warning = line(Style::SummaryText, warning, |it| Run::text(it).color(ALERT));
        line(Style::SummaryText, value, Run::text).into_iter().chain(warning)
    });
    [
        Cell::new([Paragraph::new(Style::SummarySmall).runs(row.severity.map(severity_run))]),
        Cell::new(texts.into_iter().flatten()),
        Cell::new(due),
        Cell::new(cost.map(|it| it.align(CellAlign::End))),
    ]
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
