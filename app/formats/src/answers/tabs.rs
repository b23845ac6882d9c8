//! Finding the tables of a file: their tabs, their headings, and the cells that name the questions.

use std::{cmp::Reverse, collections::BTreeSet};

use muster_base::ids::NodeId;

use super::{
    ColumnMeaning, QuestionsIn, TabRange, TableFile, TableKind, TableLayout, TableReader, columns,
    form, ids::IdIndex, people, single_line,
};
use crate::table::{MAX_TITLE_ROWS, TableRow};

/// Number of different groups from which a table lists them.
const FEW_GROUPS: usize = 3;

/// The headings and rows that a [`TableLayout`] cuts out of a file.
#[derive(Debug, Clone, Default)]
pub struct AnswerTable {
    /// One heading for each column; it may be empty. Two rows of headings are joined.
    pub headings: Vec<String>,
    /// Number of different questions or groups that the table names.
    pub questions: usize,
    /// The lower row of the headings alone.
    pub(super) labels: Vec<String>,
    pub(super) id_column: usize,
    /// Rows below the headings, each after its tab.
    pub(super) rows: Vec<(usize, TableRow)>,
}

impl AnswerTable {
    /// Returns line and cells of each row.
    pub fn rows(&self) -> impl ExactSizeIterator<Item = (u32, &[String])> {
        self.rows.iter().map(|(_, it)| (it.line, it.cells.as_slice()))
    }

    /// Returns the heading of a column; empty if it has none.
    pub fn heading(&self, column: usize) -> &str {
        self.headings.get(column).map_or("", String::as_str)
    }

    /// Returns the cells of a column that aren't blank.
    pub(super) fn cells(&self, column: usize) -> impl Iterator<Item = &str> + Clone {
        self.rows.iter().map(move |(_, it)| it.cell(column).trim()).filter(|it| !it.is_empty())
    }

    pub(super) fn named_questions<'a>(&self, index: &IdIndex<'a>) -> BTreeSet<&'a NodeId> {
        self.cells(self.id_column).filter_map(|it| Some(&index.find(it)?.0.id)).collect()
    }

    /// Returns whether no column has another heading in `other`. The heading above the ids may be
    /// the title of a section.
    fn has_columns_of(&self, other: &Self) -> bool {
        let mut pairs = self.headings.iter().zip(&other.headings).enumerate();
        pairs.all(|(column, (own, other))| {
            column == self.id_column || own.eq_ignore_ascii_case(other)
        })
    }
}

impl TableFile {
    /// Returns a layout that shows a tab below its likeliest headings.
    pub fn blank_layout(&self, tab: usize, kind: TableKind) -> TableLayout {
        let rows = || self.rows(tab).iter().take(MAX_TITLE_ROWS);
        let width = rows().map(|it| it.filled_cells().count()).max().unwrap_or_default();
        let mut wide = rows().filter(|it| it.filled_cells().count() > width / 2);
        let known = |row: &&TableRow| {
            if form::is_export(&row.cells) {
                usize::MAX
            } else {
                columns::count_known_headings(&row.cells)
            }
        };
        let clear = wide.clone().rev().max_by_key(known).filter(|it| known(it) > 1);
        let is_question =
            |column: usize| rows().all(|it| it.cell(column).trim_end().ends_with('?'));
        let heading = clear.or_else(|| wide.next().filter(|_| !(0..width).any(is_question)));
        let tabs = vec![TabRange::below(tab, heading.map_or(0, |it| it.line))];
        TableLayout { kind, tabs, ..TableLayout::default() }
    }

    /// Returns those of `tabs` that `rank` rates highest.
    pub(super) fn best_tabs<R: Ord + Copy>(
        &self,
        tabs: impl Iterator<Item = usize>,
        kind: TableKind,
        rank: impl Fn(&AnswerTable) -> Option<R>,
    ) -> Vec<(TableLayout, AnswerTable)> {
        let ranked = tabs.filter_map(|tab| {
            let layout = self.blank_layout(tab, kind);
            let table = self.cut_out(&layout);
            Some((rank(&table)?, (layout, table)))
        });
        let ranked: Vec<_> = ranked.collect();
        let best = ranked.iter().map(|(rank, _)| *rank).max();
        ranked.into_iter().filter(|(rank, _)| Some(*rank) == best).map(|(_, found)| found).collect()
    }

    /// Returns the headings and rows of `layout` as the file has them.
    pub(super) fn cut_out(&self, layout: &TableLayout) -> AnswerTable {
        let mut table = AnswerTable::default();
        for range in &layout.tabs {
            let rows = self.rows(range.tab);
            let (headings, labels) = read_headings(rows, range.heading, layout.questions_in);
            if headings.len() > table.headings.len() {
                table.headings = headings;
                table.labels = labels;
            }
            table.rows.extend(
                rows.iter().filter(|it| it.line > range.above).map(|it| (range.tab, it.clone())),
            );
        }
        table
    }
}

impl TableReader<'_> {
    /// Returns the tables that name questions or groups, the most likely one first. Those without
    /// answers are returned only if no table has any.
    pub fn find_layouts(&self) -> Vec<TableLayout> {
        let visible = self.file.sheets.iter().enumerate().filter(|(_, sheet)| !sheet.hidden);
        let mut layouts: Vec<TableLayout> = Vec::new();
        for found in visible.filter_map(|(tab, _)| self.find_layout(tab)) {
            if !layouts.iter_mut().any(|it| self.join(it, &found)) {
                layouts.push(found);
            }
        }
        let mut rated: Vec<_> = layouts.into_iter().map(|it| (self.likelihood(&it), it)).collect();
        if rated.iter().any(|&(fit, _)| fit > 0) {
            rated.retain(|&(fit, _)| fit > 0);
        }
        // The status in a plan is no rating of the question that an action is about.
        if rated.len() > 1 && !rated.iter().all(|(_, layout)| self.table(layout).is_plan()) {
            rated.retain(|(_, layout)| !self.table(layout).is_plan());
        }
        // Groups beside questions are their summary, unless the questions have only the zeros of an
        // empty form.
        rated.sort_by_key(|(fit, layout)| (*fit <= 1, layout.rates_groups, Reverse(*fit)));
        rated.into_iter().map(|(_, layout)| layout).collect()
    }

    /// Returns a figure that is higher for a table with more answers.
    fn likelihood(&self, layout: &TableLayout) -> usize {
        let table = self.table(layout);
        if layout.questions_in == QuestionsIn::Headings {
            let answers =
                self.propose_form(&table).into_iter().filter(|(_, meaning)| meaning.has_answers());
            return answers
                .map(|(column, _)| table.cells(column).count())
                .sum::<usize>()
                .saturating_mul(12);
        }
        columns::ColumnProposer::new(self, layout, &table).likelihood()
    }

    /// Adds the tab of `next` to `layout` if it has the same columns, and other questions or
    /// another person. Tabs for different years have neither.
    fn join(&self, layout: &mut TableLayout, next: &TableLayout) -> bool {
        let kind = |it: &TableLayout| (it.questions_in, it.rates_groups);
        if kind(layout) != kind(next) || next.questions_in == QuestionsIn::Headings {
            return false;
        }
        let table = self.table(layout);
        let more = self.table(next);
        let index = self.index(layout);
        let shared =
            table.named_questions(index).intersection(&more.named_questions(index)).count();
        let are_people = shared.saturating_mul(2) >= more.questions
            || layout.tabs_are_people
            || next.tabs_are_people;
        let mut names = layout.tabs.iter().chain(&next.tabs).map(|it| self.file.tab_name(it.tab));
        let is_person = |it: &str| self.knows(it) || people::looks_like_name(it);
        let fits = table.has_columns_of(&more) && (!are_people || names.all(is_person));
        if fits {
            layout.tabs.extend(&next.tabs);
            layout.tabs_are_people = are_people;
        }
        fits
    }

    /// Returns the layout of one tab. If it isn't understood, only its headings are guessed.
    pub fn layout_of(&self, tab: usize) -> TableLayout {
        self.find_layout(tab).unwrap_or_else(|| self.file.blank_layout(tab, TableKind::Ratings))
    }

    /// Returns the layout that reads `tabs` as one table. A tab whose columns differ from those of
    /// the first is left out.
    pub fn layout_of_tabs(&self, tabs: &[usize]) -> TableLayout {
        let mut layouts = tabs.iter().map(|it| self.layout_of(*it));
        let mut layout = layouts.next().unwrap_or_default();
        let first = self.table(&layout);
        for next in layouts.filter(|it| first.has_columns_of(&self.table(it))) {
            if !self.join(&mut layout, &next) {
                layout.tabs.extend(next.tabs);
            }
        }
        layout
    }

    /// Returns the tabs that have the columns of `table`, which has `layout`.
    pub(super) fn similar_tabs(
        &self,
        table: &AnswerTable,
        layout: &TableLayout,
        layouts: &[TableLayout],
    ) -> Vec<usize> {
        let is_similar = |tab: &usize| {
            let found = layouts.iter().flat_map(|it| &it.tabs).find(|it| it.tab == *tab);
            let line = found.or(layout.tabs.first()).map_or(0, |it| it.heading);
            let (headings, _) = read_headings(self.file.rows(*tab), line, layout.questions_in);
            headings.len() > 1
                && table.has_columns_of(&AnswerTable { headings, ..AnswerTable::default() })
        };
        (0..self.file.tab_count()).filter(is_similar).collect()
    }

    /// Returns `layout` with the questions in other cells. These decide whether it rates groups.
    pub fn with_questions_in(
        &self,
        layout: &TableLayout,
        questions_in: QuestionsIn,
    ) -> TableLayout {
        let [questions, groups] = [false, true].map(|rates_groups| TableLayout {
            questions_in,
            rates_groups,
            ..layout.clone()
        });
        if self.table(&groups).questions > self.table(&questions).questions {
            groups
        } else {
            questions
        }
    }

    fn find_layout(&self, tab: usize) -> Option<TableLayout> {
        let rows = self.file.rows(tab);
        let by_questions = self.questions.find_column(rows);
        let count = by_questions.map_or(0, |(_, count)| count);
        if let Some(heading) = form::find_headings(rows, &self.questions, count) {
            let tabs = vec![TabRange::below(tab, heading)];
            return Some(TableLayout {
                tabs,
                questions_in: QuestionsIn::Headings,
                ..TableLayout::default()
            });
        }
        let by_groups = self.find_group_column(rows, count);
        let (column, index) = match by_groups {
            Some(column) => (column, &self.groups),
            None => (by_questions?.0, &self.questions),
        };
        Some(TableLayout {
            tabs: vec![find_range(tab, rows, column, index)?],
            questions_in: QuestionsIn::Column(column),
            rates_groups: by_groups.is_some(),
            tabs_are_people: self.knows(self.file.tab_name(tab)),
            kind: TableKind::Ratings,
        })
    }

    /// Returns the column that lists more groups than the rows name `questions`. Rows that only
    /// refer to groups name the same ones again and again.
    fn find_group_column(&self, rows: &[TableRow], questions: usize) -> Option<usize> {
        if questions > rows.len() / 2 {
            return None;
        }
        let (column, groups) = self.groups.find_column(rows)?;
        let named = rows.iter().filter(|it| self.groups.find(it.cell(column)).is_some()).count();
        (groups >= FEW_GROUPS && groups > questions && groups > named / 2).then_some(column)
    }

    pub(super) fn table(&self, layout: &TableLayout) -> AnswerTable {
        let mut table = self.file.cut_out(layout);
        match layout.questions_in {
            QuestionsIn::Column(column) => {
                table.id_column = column;
                table.straighten(self.index(layout));
            }
            QuestionsIn::Headings => {
                table.questions = self
                    .propose_form(&table)
                    .into_values()
                    .filter(ColumnMeaning::has_answers)
                    .count();
            }
            QuestionsIn::Unknown => {}
        }
        table
    }
}

/// Finds the headings of a table whose ids are in `column`; `None` if no row names a question.
fn find_range(
    tab: usize,
    rows: &[TableRow],
    column: usize,
    index: &IdIndex<'_>,
) -> Option<TabRange> {
    let names_question = |row: &TableRow| index.find(row.cell(column)).is_some();
    let mut start = rows.iter().position(names_question)?;
    if is_id_heading(rows.get(start)?, rows.get(..start)?, column) {
        start = start.saturating_add(1);
    }
    let (above, below) = rows.split_at_checked(start)?;

    // A row with a single cell is a title.
    let candidates = above.iter().filter(|it| filled_width(it) > 1);
    // A summary may stand above the table, so a row with a heading such as “ID” above the ids wins.
    let certain_header = candidates
        .clone()
        .filter(|it| columns::names_ids(it.cell(column)))
        .max_by_key(|it| (filled_width(it), known_headings(it)));
    // Otherwise the likeliest row does, or the first of equally likely ones.
    let header = certain_header.or_else(|| candidates.rev().max_by_key(|it| header_score(it)));
    let last_header_line = match header {
        Some(upper) => second_header_row(above, upper, column).unwrap_or(upper).line,
        None => 0,
    };
    let mut range = TabRange::below(tab, last_header_line);

    // A questionnaire may begin with general questions, and have its headings only above the later
    // sections. Only `heading` moves there, so that the general questions are still read.
    let is_guess = certain_header.is_none() && header.is_none_or(|it| known_headings(it) < 2);
    if is_guess {
        let later = below.iter().filter(|it| !names_question(it) && known_headings(it) > 1);
        if let Some(row) = later.rev().max_by_key(|it| (known_headings(it), filled_width(it))) {
            range.heading = row.line;
        }
    }
    Some(range)
}

/// Counts the cells of `row` that aren't blank.
fn filled_width(row: &TableRow) -> usize {
    row.filled_cells().count()
}

/// Counts the cells of `row` that look like usual headings.
fn known_headings(row: &TableRow) -> usize {
    columns::count_known_headings(&row.cells)
}

/// Returns a figure that is higher the more `row` looks like the headings of a table.
fn header_score(row: &TableRow) -> usize {
    known_headings(row).saturating_mul(2).saturating_add(filled_width(row))
}

/// Returns whether `row` has the headings, although its cell in `column` seems to name a question.
/// “ID” is both a usual heading and the id of a function of the CSF.
fn is_id_heading(row: &TableRow, above: &[TableRow], column: usize) -> bool {
    if !row.cell(column).trim().eq_ignore_ascii_case("id") {
        return false;
    }
    let known = known_headings(row);
    let width = filled_width(row);
    // If a row above could have the headings, this one is the function.
    known > 1 && above.iter().all(|it| filled_width(it) < width && known_headings(it) < known)
}

/// Returns the row right below `upper` if it continues the headings, as under merged cells.
fn second_header_row<'a>(
    rows: &'a [TableRow],
    upper: &TableRow,
    id_column: usize,
) -> Option<&'a TableRow> {
    let next = rows.iter().find(|it| it.line == upper.line.saturating_add(1))?;
    let fills_gap =
        next.filled_cells().any(|(column, _)| column > id_column && upper.cell(column).is_empty());
    // The heading of the ids spans both rows, so its lower cell is empty or repeats it.
    let id_cell = next.cell(id_column);
    let shares_id_heading = id_cell.is_empty() || id_cell == upper.cell(id_column);
    (fills_gap && filled_width(next) > 1 && shares_id_heading).then_some(next)
}

/// Returns the headings in `line`, first joined with the row above if that belongs to them, and
/// then alone.
fn read_headings(
    rows: &[TableRow],
    line: u32,
    questions_in: QuestionsIn,
) -> (Vec<String>, Vec<String>) {
    // Every column that is used in any row gets a heading, even an empty one.
    let last_cells = rows.iter().filter_map(|it| it.filled_cells().last());
    let width = last_cells.map(|(column, _)| column.saturating_add(1)).max().unwrap_or_default();
    let lower = cells_in_line(rows, line, width);
    // Only a table with a column of ids can have two rows of headings.
    let QuestionsIn::Column(id_column) = questions_in else { return (lower.clone(), lower) };

    let upper = cells_in_line(rows, line.saturating_sub(1), width);
    // A second heading like that of the ids begins another block of the same table. The blocks are
    // found by their equal headings, so the row above must not tell them apart.
    let id_heading = lower.get(id_column);
    let has_blocks =
        lower.iter().filter(|it| !it.is_empty() && Some(*it) == id_heading).count() > 1;
    // A row with a single text is the title of the table.
    if has_blocks || count_distinct(&upper) <= 1 {
        return (lower.clone(), lower);
    }
    let joined = join_headings(&upper, &lower, id_column);
    // A cell that is merged across both rows has its text in both.
    let is_merged = upper.iter().zip(&lower).any(|(top, own)| !top.is_empty() && top == own);
    // The row above may fill a gap, or tell equal headings apart by a year or a name.
    let adds_headings = count_distinct(&joined) > count_distinct(&lower);
    if is_merged || adds_headings { (joined, lower) } else { (lower.clone(), lower) }
}

/// Returns the first `width` cells in `line`, each as one line of text. Missing cells are empty.
fn cells_in_line(rows: &[TableRow], line: u32, width: usize) -> Vec<String> {
    let row = rows.iter().find(|it| it.line == line);
    (0..width).map(|column| single_line(row.map_or("", |it| it.cell(column)))).collect()
}

/// Counts the different headings that aren't empty.
fn count_distinct(headings: &[String]) -> usize {
    headings.iter().filter(|it| !it.is_empty()).collect::<BTreeSet<_>>().len()
}

/// Joins two rows of headings: “2025” above “Score” and “Note” gives “2025 Score” and “2025 Note”.
fn join_headings(upper: &[String], lower: &[String], id_column: usize) -> Vec<String> {
    let mut prefix = "";
    let mut joined = Vec::new();
    for (column, (top, own)) in upper.iter().zip(lower).enumerate() {
        if own.is_empty() {
            // The upper cell is the whole heading, and the span of an earlier one ends here.
            prefix = "";
            joined.push(top.clone());
            continue;
        }
        // An upper cell spans the empty ones on its right, so `prefix` stays for those.
        if !top.is_empty() {
            let is_group_heading = column > id_column && top != own;
            prefix = if is_group_heading { top } else { "" };
        }
        joined.push(single_line(&format!("{prefix} {own}")));
    }
    joined
}
