//! The fixed parts of the page: its rows, and the paragraphs above and below them.

use muster_base::money::CostTotal;
use muster_model::content::finding::FindingState;
use muster_scoring::answer::judgement::Severity;
use serde::Serialize;

use super::{BoardSummary, OpenItem, PageEntry, PageList};
use crate::text::{
    i18n::tr,
    labels::{self, join_filled},
    money::format_sums,
};

/// Number of rows, unless more findings are critical.
const ROWS: usize = 5;
/// Number of entries that a paragraph names. It counts the others.
const NAMED: usize = 5;

/// A paragraph that begins in bold type.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PageParagraph {
    pub lead: String,
    /// The entries, which a slide has on a line each.
    #[serde(skip)]
    pub entries: Vec<String>,
    pub text: String,
    /// Whether it is bad news.
    pub is_alert: bool,
}

impl PageParagraph {
    fn new(lead: String, entries: Vec<String>) -> Self {
        let parts: Vec<&str> = entries.iter().map(|it| it.trim_end_matches('.')).collect();
        Self { lead, text: parts.join("; "), entries, is_alert: false }
    }

    /// Names up to `most` entries of `list`; `None` if it has no heading.
    fn of_list(list: &PageList, most: usize) -> Option<Self> {
        let describe = |it: &PageEntry| {
            let name = if it.name.is_empty() { &it.text } else { &it.name };
            with_remarks(name.trim_end_matches('.'), &[&it.cost])
        };
        let mut entries: Vec<String> = list.entries.iter().take(most).map(describe).collect();
        let rest = list.entries.len() - entries.len();
        entries.extend((rest > 0).then(|| tr!("board-more", n = rest)));
        let lead = format!("{}{}", list.heading, if entries.is_empty() { "." } else { ":" });
        (!list.heading.is_empty()).then(|| Self::new(lead, entries))
    }

    /// Returns it as plain text.
    pub fn to_line(&self) -> String {
        join_filled(&[&self.lead, &self.text], " ")
    }
}

impl BoardSummary {
    /// Returns the items that have a row: every critical finding, and then others up to five.
    pub fn rows(&self) -> &[OpenItem] {
        let critical = self.open.iter().filter(|it| it.severity == Some(Severity::Critical));
        self.open.get(..critical.count().max(ROWS)).unwrap_or(&self.open)
    }

    /// Returns the paragraphs on the subjects that are rated lower, and on the better ones.
    pub fn changes(&self) -> Vec<PageParagraph> {
        let worse = PageParagraph::of_list(&self.worse, NAMED);
        let worse = worse.map(|it| PageParagraph { is_alert: true, ..it });
        worse.into_iter().chain(PageParagraph::of_list(&self.better, NAMED)).collect()
    }

    /// Returns the paragraphs on what has no row: further findings and actions, the gaps without a
    /// finding, and the steps that take the place of findings.
    pub fn rest(&self) -> Vec<PageParagraph> {
        let gaps = self.gaps.to_line().map(|[lead, text]| PageParagraph {
            lead,
            entries: vec![text.clone()],
            text,
            is_alert: false,
        });
        let steps = PageParagraph::of_list(&self.steps, NAMED);
        [self.name_further_items(), gaps, steps].into_iter().flatten().collect()
    }

    /// Returns a paragraph each for the withdrawn findings and the lowered severities. They name
    /// all, and every output has them.
    pub fn revisions(&self) -> Vec<PageParagraph> {
        let lists = [&self.withdrawn, &self.lowered].into_iter();
        lists.filter_map(|it| PageParagraph::of_list(it, usize::MAX)).collect()
    }

    /// Returns the paragraphs on what was fixed, works, was done or was measured, and on overdue
    /// routines.
    pub fn achievements(&self) -> Vec<PageParagraph> {
        // The essentials and “Better” have some of the strengths already.
        let mut strengths = self.strengths.clone();
        let others = || self.essentials.iter().chain(&self.better.entries);
        strengths.entries.retain(|strength| others().all(|it| it.text != strength.text));
        let strengths = Some(&strengths).filter(|it| !it.entries.is_empty());
        let lists = [&self.fixed].into_iter().chain(strengths);
        let lists = lists.chain([&self.done, &self.measured, &self.overdue_routines]);
        lists.filter_map(|it| PageParagraph::of_list(it, NAMED)).collect()
    }

    /// Names the findings and the delayed actions that have no row, and counts the rest. Each has its
    /// cost, so that the total adds up.
    fn name_further_items(&self) -> Option<PageParagraph> {
        let rest = self.open.get(self.rows().len()..).filter(|it| !it.is_empty())?;
        // Findings come first in `open`, and then the delayed actions.
        let notable = rest.iter().filter(|it| it.finding.is_some() || !it.delay.is_empty());
        let (named, counted) = rest.split_at(notable.count().min(NAMED));
        let mut entries: Vec<String> = named.iter().map(name_item).collect();
        let count = match (counted.len(), counted.iter().filter(|it| !it.delay.is_empty()).count())
        {
            (0, _) => None,
            (n, _) if named.is_empty() => Some(tr!("board-n-actions", n = n)),
            (n, 0) => Some(tr!("board-more", n = n)),
            (n, late) => Some(tr!("board-more-late", n = n, late = late)),
        };
        let cost = format_sums(&CostTotal::new(counted.iter().flat_map(|it| &it.sums).map(Some)));
        entries.extend(count.map(|it| with_remarks(&it, &[&cost])));
        Some(PageParagraph::new(format!("{}:", tr!("board-also-open")), entries))
    }
}

fn name_item(item: &OpenItem) -> String {
    let severity = item.severity.map_or_default(|it| labels::severity(it).to_lowercase());
    let accepted =
        if item.state == Some(FindingState::Accepted) { tr!("brief-state-accepted") } else { "" };
    with_remarks(&item.title, &[&severity, accepted, &item.delay, &item.cost])
}

fn with_remarks(text: &str, remarks: &[&str]) -> String {
    match join_filled(remarks, ", ").as_str() {
        "" => text.to_owned(),
        remarks => format!("{text} ({remarks})"),
    }
}
