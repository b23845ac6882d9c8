//! The fixed parts of the page: its rows, and the paragraphs above and below them.

use std::cmp::Reverse;

use muster_base::money::CostTotal;
use muster_model::content::finding::FindingState;
use muster_scoring::answer::judgement::Severity;
use serde::Serialize;

use super::{Brief, OpenItem, PageEntry, PageList};
use crate::plan::{PlanAction, PlanFinding, PlanRoutine, PlanTotal, Progress};
use crate::text::{
    day::format_month,
    i18n::tr,
    labels::{self, join_filled},
    money::format_sums,
};

/// Number of rows, unless more findings are critical.
const ROWS: usize = 5;
/// Number of entries that a paragraph names. It counts the others.
const NAMED: usize = 5;
/// Number of steps that take the place of open findings.
const STEPS: usize = 3;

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

impl Brief {
    /// Returns the items that have a row: every critical finding, and then others up to five.
    pub fn rows(&self) -> &[OpenItem] {
        let critical = self.page.open.iter().filter(|it| it.severity == Some(Severity::Critical));
        self.page.open.get(..critical.count().max(ROWS)).unwrap_or(&self.page.open)
    }

    /// Returns the paragraphs on the subjects that are rated lower, and on the better ones.
    pub fn changes(&self) -> Vec<PageParagraph> {
        let worse = PageParagraph::of_list(&self.page.worse, NAMED);
        let worse = worse.map(|it| PageParagraph { is_alert: true, ..it });
        worse.into_iter().chain(PageParagraph::of_list(&self.page.better, NAMED)).collect()
    }

    /// Returns the paragraphs on what has no row: further findings and actions, the gaps without a
    /// finding, and the steps that take the place of findings.
    pub fn rest(&self) -> Vec<PageParagraph> {
        let gaps = self.page.gaps.to_line().map(|[lead, text]| PageParagraph {
            lead,
            entries: vec![text.clone()],
            text,
            is_alert: false,
        });
        let steps = PageParagraph::of_list(&self.next_steps(), NAMED);
        [self.name_further_items(), gaps, steps].into_iter().flatten().collect()
    }

    /// Returns a paragraph each for the withdrawn findings and the lowered severities. They name
    /// all, and every output has them.
    pub fn revisions(&self) -> Vec<PageParagraph> {
        let lists = [self.withdrawn(), self.lowered()];
        lists.iter().filter_map(|it| PageParagraph::of_list(it, usize::MAX)).collect()
    }

    /// Returns the paragraphs on what was fixed, works, was done or was measured, and on overdue
    /// routines.
    pub fn achievements(&self) -> Vec<PageParagraph> {
        // The essentials and “Better” have some of the strengths already.
        let mut strengths = self.what_works();
        let others = || self.page.essentials.iter().chain(&self.page.better.entries);
        strengths.entries.retain(|strength| others().all(|it| it.text != strength.text));
        let strengths = Some(&strengths).filter(|it| !it.entries.is_empty());
        let lists = [&self.page.fixed].into_iter().chain(strengths);
        let others = [self.other_work(), self.measured(), self.overdue_routines()];
        lists.chain(&others).filter_map(|it| PageParagraph::of_list(it, NAMED)).collect()
    }

    /// Lists steps towards the next tier, if no finding is open.
    pub fn next_steps(&self) -> PageList {
        let heading = match &self.explanation.next_tier {
            Some(tier) => tr!("board-steps-towards", tier = tier),
            None => tr!("board-steps").to_owned(),
        };
        let steps = self.explanation.steps.iter().filter(|_| self.plan.open_findings() == 0);
        // A subject whose finding was just closed is still rated as it was.
        let steps = steps.filter(|it| {
            self.finding_state(&it.question).is_none()
                && !self.page.recovered.contains(&it.question)
        });
        let steps = steps.take(STEPS).map(|it| match it.fix.as_str() {
            "" => tr!("brief-close-gap", subject = &it.title),
            fix => fix.to_owned(),
        });
        PageList::new(heading, steps.map(PageEntry::plain))
    }

    /// Lists the strengths, while no finding is fixed.
    pub fn what_works(&self) -> PageList {
        let all = self.strengths.iter().filter(|_| self.page.fixed.entries.is_empty());
        let entries = all.map(|it| self.entry(&it.title, Some(true), it.is_checked));
        PageList::new(tr!("brief-strengths"), entries)
    }

    /// Lists the findings of the last signed report that were deleted since, with the reason.
    pub fn withdrawn(&self) -> PageList {
        let entries = self.plan.withdrawn.iter().map(|it| PageEntry::plain(it.describe()));
        PageList::new(tr!("board-withdrawn"), entries)
    }

    /// Lists those whose severity a person or a retest has lowered since.
    pub fn lowered(&self) -> PageList {
        let describe = |row: &PlanFinding| {
            let now = labels::severity(row.finding.severity).to_lowercase();
            let text = with_remarks(&row.finding.title, &[&now, &row.describe_lowering()?]);
            Some(PageEntry::plain(text))
        };
        PageList::new(tr!("board-lowered"), self.plan.findings.iter().filter_map(describe))
    }

    /// Lists the finished actions that belong to no finding.
    pub fn other_work(&self) -> PageList {
        // The fix of a reopened finding isn't both suggested and done, unless its cost is part of
        // the total.
        let is_suggested = |action: &PlanAction| {
            let mut suggestions = self.plan.findings.iter().flat_map(|it| &it.suggestion);
            action.cost.is_none() && suggestions.any(|it| it.title == action.title)
        };
        let done = self.plan.other_actions.iter().filter(|it| it.progress == Progress::Done);
        let entries = done.filter(|it| !is_suggested(it)).map(|it| PageEntry {
            cost: PlanTotal::new([it]).describe(),
            ..PageEntry::plain(it.title.clone())
        });
        PageList::new(tr!("board-also-done"), entries)
    }

    /// Lists the latest figure of each routine with the one before it, newest first.
    pub fn measured(&self) -> PageList {
        let describe = |routine: &PlanRoutine| {
            let mut runs =
                routine.history.iter().rev().filter_map(|it| Some((it.day, it.figure.as_ref()?)));
            let (day, figure) = runs.next()?;
            let month = format_month(day, self.plan.day);
            let text = tr!("board-figure", figure = figure.phrase(), month = month);
            let before = runs.next().filter(|&(_, earlier)| earlier != figure);
            let before = before.map_or_default(|(_, it)| tr!("board-was", value = &it.value));
            Some((day, PageEntry::plain(join_filled(&[&text, &before], ", "))))
        };
        let mut figures: Vec<_> = self.plan.routines.iter().filter_map(describe).collect();
        figures.sort_by_key(|&(day, _)| Reverse(day));
        PageList::new(tr!("board-measured"), figures.into_iter().map(|(_, entry)| entry))
    }

    pub fn overdue_routines(&self) -> PageList {
        let overdue =
            self.plan.routines.iter().filter(|it| it.days_overdue(self.plan.day).is_some());
        let entries = overdue.map(|it| PageEntry::plain(it.title.clone()));
        PageList::new(tr!("board-overdue-routines"), entries)
    }

    /// Names the findings and the delayed actions that have no row, and counts the rest. Each has its
    /// cost, so that the total adds up.
    fn name_further_items(&self) -> Option<PageParagraph> {
        let rest = self.page.open.get(self.rows().len()..).filter(|it| !it.is_empty())?;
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
