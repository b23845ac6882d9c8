//! The board summary as it is printed: the view of a result, cut to one sheet.
//!
//! **Invariant:** it has at most [`MAX_WORDS`] words, and fits an A4 page at 9 pt. Entries that
//! don't fit are counted.

mod height;
mod limits;

use std::cmp::Reverse;

use muster_base::money::CostTotal;
use muster_core::{
    charts::{ChartScene, scores::draw_scores},
    result::page::{
        BoardSummary, DECISION_ROOM, Mark, OpenItem, PageEntry, PageList, SUMMARY_ROOM, TextRoom,
    },
    text::{
        i18n::tr,
        labels::{self, join_filled},
        money::format_sums,
    },
};
use muster_model::content::finding::FindingState;
use muster_scoring::answer::judgement::Severity;
use serde::Serialize;

use self::limits::Limits;
use crate::document::{ALERT, GOOD, WARNING, shorten};

/// Maximum number of words on the page. Numbers count as words.
pub const MAX_WORDS: usize = 300;
/// Maximum number of actions below a finding's first one.
const MAX_OTHER_ACTIONS: usize = 2;
/// Maximum length of the withdrawn findings, and of the lowered ones. The report has them all.
const MAX_REVISIONS: usize = 300;
/// Characters in a line of the title: in its usual type, and in the smaller one.
const TITLE_LINES: [usize; 2] = [50, 60];
/// Width of the chart in pixels: beside the essentials, and without them.
const CHART_WIDTHS: [f32; 2] = [410.0, 640.0];

/// The texts around the result.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PageFrame {
    /// Organisation and scope; mark and day.
    pub head: [String; 2],
    /// Says that the page is unsigned or incomplete, or that its result calculates differently; may
    /// be empty.
    pub notice: String,
    /// Framework, signers, correction and fingerprint.
    pub signature: String,
    pub has_logo: bool,
}

/// The content of the page, from top to bottom. Empty parts aren't printed.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct PrintedPage {
    #[serde(flatten)]
    pub frame: PageFrame,
    pub title: String,
    /// Whether the title is set in smaller type.
    pub has_long_title: bool,
    /// The facilitator's words, or else Muster's.
    pub summary: String,
    /// Muster's words about the tier, if they follow the facilitator's.
    pub remark: String,
    /// Label, first line and further lines of the decision.
    pub decision: Option<[String; 3]>,
    /// Heading of the chart, and its rows for formats without pictures.
    pub scores: PrintedList,
    #[serde(skip)]
    pub chart: Option<ChartScene>,
    pub essentials: PrintedList,
    pub open_heading: String,
    pub total: String,
    pub rows: Vec<PrintedRow>,
    /// A lead and a text each for the rows that are left out, the gaps without a finding, revised findings, and what
    /// got worse.
    pub below_rows: Vec<[String; 2]>,
    pub lists: Vec<PrintedList>,
    /// Lists that are set as one line each: label and text.
    pub remarks: Vec<[String; 2]>,
    pub footnote: String,
}

/// A list with a mark before each line.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PrintedList {
    pub heading: String,
    pub lines: Vec<(Mark, String)>,
    /// Counts the lines that are left out.
    pub more: String,
}

/// An open finding or action, or the heading between the two.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PrintedRow {
    pub severity: Option<Severity>,
    pub title: String,
    pub is_bold: bool,
    pub detail: String,
    /// A line for each action or the next step, with its owner.
    pub work: Vec<String>,
    /// The date, and a warning below it.
    pub due: [String; 2],
    /// The cost, and a warning below it.
    pub cost: [String; 2],
}

impl PrintedPage {
    /// Prints as much of `page` as fits.
    pub(crate) fn fit(page: &BoardSummary, frame: &PageFrame) -> Self {
        let fits = |limits| {
            let printed = Self::new(page, frame, limits);
            printed.count_words() <= MAX_WORDS && height::fits(&printed)
        };
        Self::new(page, frame, Limits::widest(fits))
    }

    fn new(page: &BoardSummary, frame: &PageFrame, limits: Limits) -> Self {
        let (listed, rest) = choose_rows(&page.open, limits);
        let needs_line = |it: &&PageEntry| it.is_met != Some(true) || it.is_judged;
        let unmet = page.essentials.iter().filter(needs_line).count();
        let (scores, chart) = print_scores(page, limits);
        let essentials =
            print_essentials(&page.essentials, limits.essentials.min(unmet + limits.passed));
        let lists = print_lists(page, &essentials, limits);
        let remarks = [&page.done, &page.measured, &page.overdue_routines];
        let total = if page.total.is_empty() {
            String::new()
        } else if page.fixed.entries.iter().chain(&page.done.entries).all(|it| it.cost.is_empty()) {
            tr!("plan-total", sum = &page.total)
        } else if page.open.iter().all(|it| it.cost.is_empty()) {
            // Beside the open findings, it would be taken for the money that is still needed.
            tr!("board-total-all-done", sum = &page.total)
        } else {
            tr!("board-total-with-done", sum = &page.total)
        };
        let heading = match page.open.first() {
            None => "",
            Some(_) if page.open.iter().any(|it| it.state == Some(FindingState::Accepted)) => {
                tr!("board-open-and-accepted")
            }
            Some(it) if it.finding.is_some() => tr!("board-open"),
            Some(_) => tr!("brief-field-planned"),
        };
        let title = page.title();
        let longest = title.lines().map(|it| it.chars().count()).max().unwrap_or(0);
        let [summary, remark] = print_lead(page);
        let mut below_rows = print_rest(page, &rest, limits.rest_room());
        below_rows.extend(
            page.revisions().into_iter().map(|[lead, text]| [lead, one_line(&text, MAX_REVISIONS)]),
        );
        below_rows.extend(print_remark(&page.worse, limits));
        let mut printed = Self {
            frame: frame.clone(),
            // A sentence that needs a second line shares it with the next one.
            title: if longest > TITLE_LINES[1] { title.replace('\n', " ") } else { title },
            has_long_title: longest > TITLE_LINES[0],
            summary,
            remark,
            decision: print_decision(&page.decision),
            scores,
            chart,
            essentials,
            open_heading: heading.to_owned(),
            total,
            rows: print_rows(&listed, limits),
            below_rows,
            lists,
            remarks: remarks.into_iter().filter_map(|it| print_remark(it, limits)).collect(),
            footnote: shorten(&page.footnote, 600),
        };
        if listed.is_empty() && !page.total.is_empty() {
            printed.total.clear();
            printed.remarks.push([format!("{}:", tr!("board-total")), page.total.clone()]);
        }
        let remark = explain_asterisk(printed.lists.iter().chain([&printed.essentials]));
        printed.footnote = join_filled(&[&remark, &printed.footnote], " ");
        printed
    }

    /// Returns all texts, in the order in which they are read.
    pub fn texts(&self) -> Vec<&str> {
        let PageFrame { head: [subject, day], notice, signature, .. } = &self.frame;
        let mut out: Vec<&str> =
            vec![notice, subject, day, &self.title, &self.summary, &self.remark];
        out.extend(self.decision.iter().flatten().map(String::as_str));
        out.push(&self.scores.heading);
        out.extend(self.chart.iter().flat_map(ChartScene::texts));
        out.push(&self.scores.more);
        out.extend(self.essentials.texts().chain([self.open_heading.as_str(), &self.total]));
        for it in &self.rows {
            out.extend(it.severity.map(labels::severity));
            out.extend(
                [&it.title, &it.detail]
                    .into_iter()
                    .chain(&it.work)
                    .chain(&it.due)
                    .chain(&it.cost)
                    .map(String::as_str),
            );
        }
        out.extend(self.below_rows.iter().flatten().map(String::as_str));
        out.extend(self.lists.iter().flat_map(PrintedList::texts));
        out.extend(
            self.remarks.iter().flatten().chain([&self.footnote, signature]).map(String::as_str),
        );
        out.retain(|it| !it.is_empty());
        out
    }

    /// Returns whether the rows need a column for costs.
    pub(crate) fn has_costs(&self) -> bool {
        self.rows.iter().flat_map(|it| &it.cost).any(|it| !it.is_empty())
    }

    fn count_words(&self) -> usize {
        let words = self.texts().into_iter().flat_map(str::split_whitespace);
        words.filter(|it| it.contains(char::is_alphanumeric)).count()
    }
}

impl PrintedList {
    /// Prints the first `count` entries of `list`, each with at most that many `characters`.
    pub(crate) fn new(list: &PageList, count: usize, characters: usize) -> Self {
        let lines = list.entries.iter().take(count).map(|it| {
            // Beside the results of tests, a tick for an answer would pass for one.
            let is_claim = it.is_unchecked && it.is_met == Some(true);
            let text = one_line(&it.text, characters) + if is_claim { "*" } else { "" };
            (
                it.mark(),
                if it.cost.is_empty() {
                    text
                } else {
                    format!("{} · {}", text.trim_end_matches('.'), it.cost)
                },
            )
        });
        Self {
            heading: list.heading.clone(),
            lines: lines.collect(),
            more: count_more(list.entries.len().saturating_sub(count)),
        }
    }

    fn texts(&self) -> impl Iterator<Item = &str> {
        let lines = self.lines.iter().map(|(_, text)| text);
        [&self.heading].into_iter().chain(lines).chain([&self.more]).map(String::as_str)
    }
}

/// Returns the character of `mark`, and its colour unless that is muted.
pub(crate) fn print_mark(mark: Mark) -> (&'static str, Option<&'static str>) {
    match mark {
        Mark::Cross => ("×", Some(ALERT)),
        Mark::Warning => ("!", Some(WARNING)),
        Mark::Dash => ("–", None),
        Mark::Tick => ("✓", Some(GOOD)),
    }
}

/// Explains the asterisk, if a line of `lists` has it.
pub(crate) fn explain_asterisk<'a>(lists: impl IntoIterator<Item = &'a PrintedList>) -> String {
    let mut lines = lists.into_iter().flat_map(|it| &it.lines);
    if lines.any(|(_, text)| text.ends_with('*') || text.contains("* ·")) {
        format!("* {}", tr!("board-not-checked"))
    } else {
        String::new()
    }
}

/// Returns the start of `text` on one line.
pub(crate) fn one_line(text: &str, characters: usize) -> String {
    shorten(&text.replace('\n', " "), characters)
}

fn count_more(n: usize) -> String {
    if n == 0 { String::new() } else { tr!("board-more", n = n) }
}

/// Returns the items that get a row, and the others. Both keep their order.
///
/// A failed check and an accepted risk keep their rows. Otherwise the most severe do, and among
/// equal ones those that a person has worked on.
fn choose_rows(items: &[OpenItem], limits: Limits) -> (Vec<&OpenItem>, Vec<&OpenItem>) {
    let mut candidates: Vec<(usize, &OpenItem)> = items.iter().enumerate().collect();
    candidates.sort_by_key(|(_, item)| {
        let keeps_row = item.has_failed_check || item.state == Some(FindingState::Accepted);
        (!keeps_row, Reverse(item.severity), item.is_untouched)
    });
    let mut chosen = Vec::new();
    let mut stock_room = limits.stock_rows;
    let mut action_room = limits.action_rows;
    for (position, item) in candidates {
        let room = match item.finding {
            Some(_) if item.is_untouched => Some(&mut stock_room),
            Some(_) => None,
            None => Some(&mut action_room),
        };
        match room {
            Some(0) => continue,
            Some(room) => *room -= 1,
            None => {}
        }
        chosen.push(position);
    }
    chosen.truncate(limits.rows);
    let select = |is_chosen: bool| {
        let all = items.iter().enumerate();
        all.filter(|(it, _)| chosen.contains(it) == is_chosen).map(|(_, item)| item).collect()
    };
    (select(true), select(false))
}

/// Room for the findings, actions and gaps that have no row.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RestRoom {
    /// Numbers of the findings and actions that are named, and of the gaps.
    items: usize,
    gaps: usize,
    /// Length of a name.
    characters: usize,
}

impl RestRoom {
    pub(crate) const SLIDE: Self = Self { items: 5, gaps: 3, characters: 80 };
}

/// Prints a line for the items without a row, and one for the gaps without a finding. The first
/// names items with their severity, counts the others, and has the cost of all, so that the total
/// adds up.
pub(crate) fn print_rest(
    page: &BoardSummary,
    rest: &[&OpenItem],
    room: RestRoom,
) -> Vec<[String; 2]> {
    let mut lines = Vec::new();
    if !rest.is_empty() {
        let (named, counted) = rest.split_at(room.items.min(rest.len()));
        let mut parts: Vec<String> =
            named.iter().map(|it| name_item(it, room.characters)).collect();
        parts.extend(count_items(counted));
        let cost = format_sums(&CostTotal::new(rest.iter().flat_map(|it| &it.sums).map(Some)));
        let lead = format!("{}:", tr!("board-also-open"));
        lines.push([lead, join_filled(&[&parts.join("; "), &cost], " · ")]);
    }
    lines.extend(page.gaps.to_line(room.gaps));
    lines
}

fn name_item(item: &OpenItem, characters: usize) -> String {
    let severity = item.severity.map_or_default(|it| labels::severity(it).to_lowercase());
    let accepted =
        if item.state == Some(FindingState::Accepted) { tr!("brief-state-accepted") } else { "" };
    let title = one_line(&item.title, characters);
    match join_filled(&[&severity, accepted, &item.delay], ", ").as_str() {
        "" => title,
        remarks => format!("{title} ({remarks})"),
    }
}

/// Counts `items`, and the delays among them; `None` if there are none.
fn count_items(items: &[&OpenItem]) -> Option<String> {
    match (items.len(), items.iter().filter(|it| !it.delay.is_empty()).count()) {
        (0, _) => None,
        (n, 0) => Some(count_more(n)),
        (n, late) => Some(tr!("board-more-late", n = n, late = late)),
    }
}

/// Returns as much of `text` as `room` holds, on one line.
fn cut_to(text: &str, room: TextRoom) -> String {
    let words: Vec<&str> = text.split_whitespace().collect();
    let length: usize = words.iter().take(room.words).map(|it| it.chars().count() + 1).sum();
    shorten(&words.join(" "), length.min(room.characters))
}

/// Returns the first line below the headline, and a smaller one: the facilitator's words and
/// Muster's, or only Muster's.
fn print_lead(page: &BoardSummary) -> [String; 2] {
    // The heading of the chart has the change of the score, unless the chart shows another measure.
    let change = match (&page.other_measure, page.standing.change.as_str()) {
        (None, _) | (_, "") => String::new(),
        (Some(_), _) => format!("{}.", page.standing.describe_score()),
    };
    if page.summary.is_empty() {
        return [page.explain_tier(), change];
    }
    let summary = page.date_summary(&cut_to(&page.summary, SUMMARY_ROOM));
    [summary, join_filled(&[&change, &page.explain_tier()], " ")]
}

fn print_decision(text: &str) -> Option<[String; 3]> {
    let first = cut_to(text.trim().lines().next()?, DECISION_ROOM);
    let whole = cut_to(text, DECISION_ROOM);
    let rest = whole.strip_prefix(&first).unwrap_or_default().trim().to_owned();
    Some([tr!("brief-request").to_owned(), first, rest])
}

/// Draws the dimensions. If there are too many, the weakest stay.
fn print_scores(page: &BoardSummary, limits: Limits) -> (PrintedList, Option<ChartScene>) {
    let mut chart = page.chart();
    let all = chart.rows.len();
    if all > limits.dimensions {
        chart.rows.retain(|it| it.now.is_some());
        chart.rows.drain(..chart.rows.len().saturating_sub(limits.dimensions));
    }
    for it in &mut chart.rows {
        it.title = shorten(&it.title, 44);
    }
    chart.legend = chart.legend.map(|it| shorten(&it, 16));
    let subject = page.other_measure.clone().unwrap_or_else(|| page.standing.describe_score());
    let heading = match (subject, &page.rated_in) {
        (score, Some(month)) if !score.is_empty() => format!("{month}: {score}"),
        (score, _) => score,
    };
    if chart.rows.iter().all(|it| it.now.is_none()) {
        return (PrintedList { heading, ..PrintedList::default() }, None);
    }
    let list = PrintedList {
        heading: if heading.is_empty() { chart.title.clone() } else { heading },
        lines: chart
            .rows
            .iter()
            .map(|it| (Mark::Dash, format!("{}: {}", it.title, it.value_label)))
            .collect(),
        more: match chart.rows.len() {
            n if n < all => tr!("board-weakest", n = n, of = all),
            _ => String::new(),
        },
    };
    let [narrow, wide] = CHART_WIDTHS;
    (list, Some(draw_scores(&chart, if page.essentials.is_empty() { wide } else { narrow })))
}

/// Lists up to `count` essentials. If there are more, the heading has the tally if each is either
/// met or not.
pub(crate) fn print_essentials(all: &[PageEntry], count: usize) -> PrintedList {
    if all.is_empty() {
        return PrintedList::default();
    }
    let mut list = PageList { heading: tr!("board-essentials").to_owned(), entries: all.to_vec() };
    if all.len() > count {
        let met = all.iter().filter(|it| it.is_met == Some(true)).count();
        if all.iter().all(|it| it.is_met.is_some()) {
            list.heading = tr!("board-essentials-met", n = met, of = all.len());
            // The tally counts the others.
            list.entries.truncate(count);
        }
    }
    PrintedList::new(&list, count, 70)
}

/// Steps and strengths are only examples, so those that are left out aren't counted, and none
/// repeats an essential.
fn print_lists(page: &BoardSummary, essentials: &PrintedList, limits: Limits) -> Vec<PrintedList> {
    let print = |list, count| PrintedList::new(list, count, limits.characters());
    let examples = |list, count| {
        let mut list = PrintedList { more: String::new(), ..print(list, count) };
        list.lines.retain(|it| !essentials.lines.contains(it));
        (!list.lines.is_empty()).then_some(list)
    };
    let fixed = (!page.fixed.heading.is_empty()).then(|| print(&page.fixed, limits.lines));
    [examples(&page.steps, limits.lines), fixed, examples(&page.strengths, limits.strengths)]
        .into_iter()
        .flatten()
        .collect()
}

/// Without a heading, the other actions would seem to belong to the last finding.
fn print_rows(items: &[&OpenItem], limits: Limits) -> Vec<PrintedRow> {
    let mut rows: Vec<_> =
        items.iter().enumerate().map(|(nth, it)| print_row(it, nth, limits)).collect();
    if let Some(first @ 1..) = items.iter().position(|it| it.severity.is_none()) {
        let title = tr!("plan-other-actions").to_owned();
        rows.insert(first, PrintedRow { title, is_bold: true, ..PrintedRow::default() });
    }
    rows
}

fn print_row(item: &OpenItem, nth: usize, limits: Limits) -> PrintedRow {
    let length = limits.characters();
    // The framework's sentences are printed whole, or not at all.
    let mut detail =
        if item.has_stock_detail { item.detail.clone() } else { one_line(&item.detail, length) };
    let mut evidence = one_line(&item.evidence, length);
    // A failed check keeps its result, so its consequence gives way instead.
    if nth >= limits.evidence && item.has_failed_check && !evidence.is_empty() {
        detail.clear();
    } else if nth >= limits.evidence {
        evidence.clear();
    }
    let has_detail = item.has_failed_check
        || nth < if item.has_stock_detail { limits.stock_details } else { limits.details };
    let work = if item.has_stock_action {
        // Without its advice, an untouched finding would be an empty row.
        let has_advice = nth < limits.stock_advice || item.is_untouched;
        Vec::from_iter((has_advice && !item.action.is_empty()).then(|| item.action.clone()))
    } else {
        print_work(item, if nth < limits.details { MAX_OTHER_ACTIONS } else { 0 }, length)
    };
    PrintedRow {
        severity: item.severity,
        title: one_line(&item.title, length),
        is_bold: item.severity.is_some(),
        detail: if has_detail { join_filled(&[&evidence, &detail], " ") } else { String::new() },
        work,
        due: [item.due.clone(), item.warning().to_owned()],
        cost: [item.cost.clone(), join_filled(&[&item.overrun, &item.shelved], ", ")],
    }
}

/// Lists the action whose date the row shows, and then up to `count` others with their own dates.
fn print_work(item: &OpenItem, count: usize, characters: usize) -> Vec<String> {
    let line = |text: &str, owner: &str, date: &str| {
        join_filled(&[&one_line(text, characters), &shorten(owner, 32), date], " · ")
    };
    let others = item
        .other_actions
        .iter()
        .take(count)
        .map(|it| line(&it.title, &it.owner, &join_filled(&[&it.due, &it.delay], ", ")));
    let first = line(&item.action, &item.owner, &item.finished);
    let more = count_more(item.other_actions.len().saturating_sub(count));
    [first].into_iter().chain(others).chain([more]).filter(|it| !it.is_empty()).collect()
}

fn print_remark(list: &PageList, limits: Limits) -> Option<[String; 2]> {
    list.entries.first()?;
    let printed = PrintedList::new(list, limits.names, limits.characters());
    let names = printed.lines.into_iter().map(|(_, text)| text).collect::<Vec<_>>().join("; ");
    let text = match list.entries.len().saturating_sub(limits.names) {
        0 => names,
        n if names.is_empty() => n.to_string(),
        n => tr!("brief-and-more", names = names, n = n),
    };
    Some([format!("{}:", list.heading), text])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn essentials_have_no_tally_until_all_are_rated() {
        for (first, heading) in [(None, "Essentials"), (Some(true), "Essentials: 1 of 2 met")] {
            let all =
                [first, Some(false)].map(|is_met| PageEntry { is_met, ..PageEntry::default() });
            assert_eq!(print_essentials(&all, 1).heading, heading);
        }
    }

    #[test]
    fn every_action_of_a_finding_is_listed_or_counted() {
        let [title, owner, due] = ["Restore", "Ben", "8 January"].map(str::to_owned);
        let other_actions = vec![OpenItem { title, owner, due, ..OpenItem::default() }; 2];
        let item = OpenItem { action: "Back up".to_owned(), other_actions, ..OpenItem::default() };
        let other = "Restore · Ben · 8 January";
        assert_eq!(print_row(&item, 0, Limits::widest(|_| true)).work, ["Back up", other, other]);
        assert_eq!(print_work(&item, 1, 40), ["Back up", other, "and 1 more in the report"]);
    }

    #[test]
    fn a_heading_separates_other_actions_from_the_findings() {
        let items = [Some(Severity::High), None, None]
            .map(|severity| OpenItem { severity, ..OpenItem::default() });
        let items = items.each_ref();
        let limits = Limits::widest(|_| true);
        assert_eq!(print_rows(&items, limits)[1].title, "Other actions");
        assert_eq!(print_rows(&items[1..], limits).len(), 2);
    }
}
