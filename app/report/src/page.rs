//! The board summary as it is printed. It has fixed parts with fixed counts, and takes a second
//! sheet rather than cut a sentence.

use muster_core::{
    brief::{
        Brief, Topic,
        page::{Mark, OpenItem, PageEntry, PageParagraph},
    },
    charts::{ChartScene, scores::draw_scores},
    text::{
        i18n::tr,
        labels::{self, join_filled},
    },
};
use muster_model::content::finding::FindingState;
use muster_scoring::answer::judgement::Severity;
use serde::Serialize;

use crate::document::{ALERT, GOOD, WARNING, shorten};

/// Number of dimensions in the chart, and of essentials beside it.
const DIMENSIONS: usize = 14;
const ESSENTIALS: usize = 6;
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
    pub chart: Option<ChartScene>,
    pub essentials: PrintedList,
    pub above_rows: Vec<PageParagraph>,
    pub open_heading: String,
    pub total: String,
    pub rows: Vec<PrintedRow>,
    pub below_rows: Vec<PageParagraph>,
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

/// An open finding or action.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PrintedRow {
    pub severity: Option<Severity>,
    /// Takes the place of the severity, for an action that belongs to no finding.
    pub label: String,
    pub title: String,
    pub text: String,
    /// A line for each action or the next step, with its owner.
    pub work: Vec<String>,
    /// The date, and a warning.
    pub due: [String; 2],
    /// The cost, and a warning.
    pub cost: [String; 2],
}

impl PrintedPage {
    pub(crate) fn new(brief: &Brief, frame: PageFrame) -> Self {
        let (page, total) = (&brief.page, brief.plan.total().describe_now());
        let (scores, chart) = print_scores(brief);
        let heading = match brief.rows() {
            [] => "",
            rows if rows.iter().any(|it| it.state == Some(FindingState::Accepted)) => {
                tr!("board-open-and-accepted")
            }
            [first, ..] if first.finding.is_some() => tr!("board-open"),
            _ => tr!("brief-field-planned"),
        };
        let title = join_filled(&[&page.headline, &page.status], ".\n") + ".";
        let longest = title.lines().map(|it| it.chars().count()).max().unwrap_or(0);
        let [summary, remark] = print_lead(brief);
        let mut below_rows = [brief.rest(), brief.revisions(), brief.achievements()].concat();
        if page.open.is_empty() && !total.is_empty() {
            let lead = format!("{}:", tr!("board-total"));
            below_rows.push(PageParagraph { lead, text: total.clone(), ..Default::default() });
        }
        Self {
            frame,
            // A sentence that needs a second line shares it with the next one.
            title: if longest > TITLE_LINES[1] { title.replace('\n', " ") } else { title },
            has_long_title: longest > TITLE_LINES[0],
            summary,
            remark,
            decision: print_decision(brief.decision()),
            scores,
            chart,
            essentials: print_essentials(&page.essentials),
            above_rows: brief.changes(),
            open_heading: heading.to_owned(),
            total: print_total(brief),
            rows: brief.rows().iter().map(PrintedRow::new).collect(),
            below_rows,
            footnote: brief.say(&Topic::FOOTNOTE),
        }
    }

    /// Returns all texts, in the order in which they are read.
    pub fn texts(&self) -> Vec<&str> {
        let PageFrame { head: [subject, day], notice, signature } = &self.frame;
        let mut out: Vec<&str> =
            vec![notice, subject, day, &self.title, &self.summary, &self.remark];
        out.extend(self.decision.iter().flatten().map(String::as_str));
        out.push(&self.scores.heading);
        out.extend(self.chart.iter().flat_map(ChartScene::texts));
        out.extend([self.scores.more.as_str(), &self.essentials.heading]);
        out.extend(self.essentials.lines.iter().map(|(_, text)| text.as_str()));
        out.extend(self.above_rows.iter().flat_map(|it| [it.lead.as_str(), &it.text]));
        out.extend([self.open_heading.as_str(), &self.total]);
        for it in &self.rows {
            out.extend([
                it.severity.map_or(it.label.as_str(), |it| labels::severity(it)),
                &it.title,
            ]);
            let rest = it.due.iter().chain(&it.cost).chain([&it.text]).chain(&it.work);
            out.extend(rest.map(String::as_str));
        }
        out.extend(self.below_rows.iter().flat_map(|it| [it.lead.as_str(), &it.text]));
        out.extend([self.footnote.as_str(), signature]);
        out.retain(|it| !it.is_empty());
        out
    }
}

impl PrintedRow {
    pub(crate) fn new(item: &OpenItem) -> Self {
        Self {
            severity: item.severity,
            label: if item.severity.is_none() { tr!("reports-action") } else { "" }.to_owned(),
            title: item.title.clone(),
            text: item.text.clone(),
            work: item.describe_work(),
            due: [item.due.clone(), item.warning().to_owned()],
            cost: [item.cost.clone(), item.cost_warning()],
        }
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

/// Returns the total that stands above the rows; empty if there are none.
pub(crate) fn print_total(brief: &Brief) -> String {
    let (page, done, total) = (&brief.page, brief.other_work(), brief.plan.total().describe_now());
    if total.is_empty() || page.open.is_empty() {
        String::new()
    } else if page.fixed.entries.iter().chain(&done.entries).all(|it| it.cost.is_empty()) {
        tr!("plan-total", sum = total)
    } else if page.open.iter().all(|it| it.cost.is_empty()) {
        // Beside the open findings, it would be taken for the money that is still needed.
        tr!("board-total-all-done", sum = total)
    } else {
        tr!("board-total-with-done", sum = total)
    }
}

/// Returns the first line below the headline, and a smaller one: the facilitator's words and
/// Muster's, or only Muster's.
fn print_lead(brief: &Brief) -> [String; 2] {
    let page = &brief.page;
    // The heading of the chart has the change of the score, unless the chart shows another measure.
    let change = match (&page.other_measure, page.standing.change.as_str()) {
        (None, _) | (_, "") => String::new(),
        (Some(_), _) => format!("{}.", page.standing.describe_score()),
    };
    if brief.summary.is_empty() {
        return [brief.explain_tier(), change];
    }
    [brief.dated_summary(), join_filled(&[&change, &brief.explain_tier()], " ")]
}

fn print_decision(text: &str) -> Option<[String; 3]> {
    let text = Some(text.trim()).filter(|it| !it.is_empty())?;
    let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
    Some([tr!("brief-request"), first, rest].map(|it| it.trim().to_owned()))
}

/// Draws the dimensions. If there are too many, the weakest stay.
fn print_scores(brief: &Brief) -> (PrintedList, Option<ChartScene>) {
    let page = &brief.page;
    let mut chart = brief.chart();
    let all = chart.rows.len();
    if all > DIMENSIONS {
        chart.rows.retain(|it| it.now.is_some());
        chart.rows.drain(..chart.rows.len().saturating_sub(DIMENSIONS));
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

/// Lists the essentials, the worst first. Of those that are met, a long list only has the tally.
pub(crate) fn print_essentials(all: &[PageEntry]) -> PrintedList {
    let count = all.iter().filter(|it| it.is_met != Some(true) || it.is_judged).count();
    let lines: Vec<_> =
        all.iter().take(count.max(ESSENTIALS)).map(|it| (it.mark(), it.text.clone())).collect();
    let mut list = PrintedList { lines, ..PrintedList::default() };
    let met = all.iter().filter(|it| it.is_met == Some(true)).count();
    let rest = all.len() - list.lines.len();
    if rest > 0 && all.iter().all(|it| it.is_met.is_some()) {
        list.heading = tr!("board-essentials-met", n = met, of = all.len());
    } else if !all.is_empty() {
        tr!("board-essentials").clone_into(&mut list.heading);
        list.more = if rest > 0 { tr!("board-more", n = rest) } else { String::new() };
    }
    list
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn essentials_have_no_tally_until_all_are_rated() {
        for (first, heading) in [(None, "Essentials"), (Some(false), "Essentials: 7 of 8 met")] {
            let states = [first].into_iter().chain([Some(true); 7]);
            let all: Vec<_> =
                states.map(|is_met| PageEntry { is_met, ..PageEntry::default() }).collect();
            assert_eq!(print_essentials(&all).heading, heading);
        }
    }

    #[test]
    fn every_action_of_a_finding_is_listed() {
        let [title, owner, due] = ["Restore", "Ben", "8 January"].map(str::to_owned);
        let other_actions = vec![OpenItem { title, owner, due, ..OpenItem::default() }; 2];
        let item = OpenItem { action: "Back up".to_owned(), other_actions, ..OpenItem::default() };
        let other = "Restore · Ben · 8 January";
        assert_eq!(PrintedRow::new(&item).work, ["Back up", other, other]);
    }

    #[test]
    fn an_action_alone_is_not_taken_for_a_part_of_the_finding_above_it() {
        let label = |severity| PrintedRow::new(&OpenItem { severity, ..OpenItem::default() }).label;
        assert_eq!([Some(Severity::High), None].map(label), ["", "Action"]);
    }
}
