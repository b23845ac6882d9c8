//! The one view of a result: the rating of a review, with the plan of a given day. Result, `muster result`, the board
//! summary, the report and the slides all show it.
//!
//! It answers five questions. Where do we stand? Is it getting better? What is open, and who fixes it by when? What was fixed?
//! What must we decide?
//!
//! **Invariant:** it never says who answered what. Its lists are complete; an output that lacks room counts what it leaves out.

mod footnote;
mod open;
mod standing;

use std::cmp::Reverse;

use muster_base::{ids::NodeId, time::Date};
use muster_model::snapshot::{Review, Workspace, findings::FindingState};
use muster_scoring::{answer::judgement::Severity, framework::Framework};
use muster_system::local_time;
use serde::Serialize;

pub use self::{
    open::OpenItem,
    standing::{Standing, TierStep},
};
use super::brief::{Brief, BriefFinding, ScoreTable, Statement};
use crate::{
    charts::scores::ScoreChart,
    plan::{FixedFinding, PlanRoutine, PlanView, follow_plan},
    text::{
        day::{format_month, format_near_day},
        i18n::tr,
    },
};

/// Room for the facilitator's summary on the printed page.
pub const SUMMARY_ROOM: TextRoom = TextRoom { words: 50, characters: 340 };
/// Room for the decision that is asked for.
pub const DECISION_ROOM: TextRoom = TextRoom { words: 35, characters: 240 };
/// Number of steps that take the place of open findings.
const STEPS: usize = 3;

/// A result in the order in which it is read. Texts and lists are empty where there is nothing to say.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct BoardSummary {
    /// Day of the plan.
    pub day: Date,
    /// The rating and its direction, without a full stop.
    pub headline: String,
    /// Counts the open findings, without a full stop.
    pub status: String,
    /// The facilitator's own words. They are left out once a finding is resolved in a later month, as they may call it open.
    pub summary: String,
    /// Month of the rating, if the review was finished in an earlier one.
    pub rated_in: Option<String>,
    /// The decision that the board is asked for.
    pub decision: String,
    pub standing: Standing,
    /// The dimensions, the best first.
    pub scores: ScoreTable,
    /// Those that are met come first.
    pub essentials: Vec<PageEntry>,
    /// The open findings, and then the open actions that belong to none of them.
    pub open: Vec<OpenItem>,
    /// Sum of the costs in `open`.
    pub total: String,
    /// Steps towards the next tier, if no finding is open.
    pub steps: PageList,
    /// The resolved findings of the whole series, newest first.
    pub fixed: PageList,
    /// Takes the place of `fixed` while that is empty.
    pub strengths: PageList,
    /// Subjects that are rated lower than last time.
    pub worse: PageList,
    /// Findings whose risk was accepted.
    pub accepted: PageList,
    /// The latest figure of each routine.
    pub measured: PageList,
    pub overdue_routines: PageList,
    /// The basis of the rating, and a doubt that could change the tier.
    pub footnote: String,
}

/// A list with its heading.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PageList {
    pub heading: String,
    pub entries: Vec<PageEntry>,
}

/// A line of a list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PageEntry {
    pub text: String,
    /// A tick or a cross; `None` for neither.
    pub is_met: Option<bool>,
    /// Whether it rests on answers alone, while other subjects were checked.
    pub is_unchecked: bool,
}

impl PageEntry {
    fn plain(text: String) -> Self {
        Self { text, ..Self::default() }
    }
}

impl PageList {
    fn new(heading: impl Into<String>, entries: impl IntoIterator<Item = PageEntry>) -> Self {
        let entries = Vec::from_iter(entries);
        if entries.is_empty() { Self::default() } else { Self { heading: heading.into(), entries } }
    }
}

/// Maximum length of a text.
#[derive(Debug, Clone, Copy)]
pub struct TextRoom {
    pub words: usize,
    pub characters: usize,
}

impl TextRoom {
    /// Returns whether all of `text` fits.
    pub fn holds(self, text: &str) -> bool {
        text.split_whitespace().count() <= self.words && text.chars().count() <= self.characters
    }
}

/// Everything that a page is made from.
struct PageSource<'a> {
    review: &'a Review,
    framework: Option<&'a Framework>,
    brief: &'a Brief,
    plan: &'a PlanView,
    /// The findings of the review in their state of today.
    findings: Vec<&'a BriefFinding>,
    /// Without any check, the footnote says so once, and nothing is marked.
    has_checks: bool,
    /// The last day on which the review's texts could be edited.
    written_on: Date,
}

impl BoardSummary {
    /// Joins `brief`, which is that of `review`, with the plan of `today`.
    pub fn new(workspace: &Workspace, review: &Review, brief: &Brief, today: Date) -> Self {
        let plan = &follow_plan(workspace, review, today);
        // The plan doesn't follow a result that only an early reader can see.
        let findings = if plan.review == Some(review.id) {
            plan.findings.iter().map(|it| &it.finding).collect()
        } else {
            brief.findings.iter().collect()
        };
        let source = PageSource {
            review,
            framework: workspace.framework_of(review).map(AsRef::as_ref),
            brief,
            plan,
            findings,
            has_checks: !brief.checks.is_empty(),
            written_on: if review.can_be_amended() { today } else { signed_on(workspace, review) },
        };
        let ((open, total), previous) = (open::list_open(&source), source.previous_name());
        let accepted = source.findings.iter().filter(|it| it.state == FindingState::RiskAccepted);
        let overdue = plan.routines.iter().filter(|it| it.days_overdue(today).is_some());
        let rated_on = local_time::judged_on(review);
        Self {
            day: today,
            headline: standing::state_headline(brief),
            status: source.count_open(),
            summary: source.current_summary(),
            rated_in: (!review.can_be_amended() && is_in_later_month(today, rated_on))
                .then(|| format_month(rated_on, today)),
            decision: plan
                .request
                .as_ref()
                .filter(|it| it.is_current(plan.day))
                .map(|it| it.text.clone())
                .unwrap_or_default(),
            standing: Standing::new(brief, &previous),
            scores: ScoreTable { previous_title: previous, ..brief.scores.clone().best_first() },
            essentials: source.essentials(),
            open,
            total,
            steps: source.steps(),
            fixed: source.fixed(),
            strengths: source.strengths(),
            worse: source.worse(),
            accepted: PageList::new(
                tr!("board-accepted"),
                accepted.map(|it| PageEntry::plain(it.title.clone())),
            ),
            measured: PageList::new(tr!("board-measured"), latest_figures(plan)),
            overdue_routines: PageList::new(
                tr!("board-overdue-routines"),
                overdue.map(|it| PageEntry::plain(it.title.clone())),
            ),
            footnote: footnote::write_footnote(&source),
        }
    }

    /// Returns the headline and the status as sentences, a line each.
    pub fn title(&self) -> String {
        match self.status.as_str() {
            "" => format!("{}.", self.headline),
            status => format!("{}.\n{status}.", self.headline),
        }
    }

    /// Puts the review's month, if that is an earlier one, before `text`: the summary or its beginning.
    pub fn date_summary(&self, text: &str) -> String {
        match &self.rated_in {
            Some(month) if !text.is_empty() => {
                tr!("board-earlier-summary", month = month, text = text)
            }
            _ => text.to_owned(),
        }
    }

    /// Returns the chart of the dimensions. Its legend calls the scores of an earlier month by that month.
    pub fn chart(&self) -> ScoreChart {
        let mut chart = self.scores.chart();
        if let Some(month) = &self.rated_in {
            // “January” beside “January 2026” would read as a misprint.
            let needs_year = self.scores.previous_title.split(' ').next() == Some(month);
            chart.legend[0] =
                if needs_year { format!("{month} {}", self.day.parts().0) } else { month.clone() };
        }
        chart
    }

    /// Returns the items of `open` that are findings.
    pub fn open_findings(&self) -> impl Iterator<Item = &OpenItem> + Clone {
        self.open.iter().filter(|it| it.finding.is_some())
    }
}

impl PageSource<'_> {
    fn open_findings(&self) -> impl Iterator<Item = &BriefFinding> {
        self.findings.iter().copied().filter(|it| it.state.is_open())
    }

    /// Names the previous review by its month, or by its title if this one has the same month.
    fn previous_name(&self) -> String {
        let [.., before, _] = self.brief.trend.as_slice() else { return String::new() };
        let [then, now] = [before.as_of, local_time::judged_on(self.review)]
            .map(|it| format_month(it, self.plan.day));
        if then == now { before.review.clone() } else { then }
    }

    /// Returns the summary, unless a finding was resolved in a later month.
    fn current_summary(&self) -> String {
        let mut fixes = self.plan.fixed.iter().filter_map(|it| it.decided_on);
        if fixes.any(|it| is_in_later_month(it, self.written_on)) {
            String::new()
        } else {
            self.brief.summary.clone()
        }
    }

    fn count_open(&self) -> String {
        let critical = self.open_findings().filter(|it| it.severity == Severity::Critical).count();
        let is_unrated =
            matches!(self.brief.headline, Statement::NoResult(_)) || self.review.rates_groups();
        match (critical, self.open_findings().count()) {
            (_, 0) if is_unrated => String::new(),
            (_, 0) => tr!("board-none-open").to_owned(),
            (0, n) => tr!("board-n-open", n = n),
            (n, _) => tr!("board-n-critical", n = n),
        }
    }

    /// Returns an entry whose rating rests on `check`, or on answers alone.
    fn entry<T>(&self, text: &str, is_met: Option<bool>, check: Option<&T>) -> PageEntry {
        PageEntry {
            text: text.to_owned(),
            is_met,
            is_unchecked: self.has_checks && check.is_none(),
        }
    }

    /// Returns whether `question` has findings, and all are resolved.
    fn is_resolved(&self, question: &NodeId) -> bool {
        let mut own = self.findings.iter().filter(|it| it.questions.contains(question)).peekable();
        own.peek().is_some() && own.all(|it| it.state == FindingState::Resolved)
    }

    /// Returns whether `question` has an open finding that a tick would contradict.
    fn has_serious_finding(&self, question: &NodeId) -> bool {
        self.open_findings()
            .any(|it| it.severity >= Severity::High && it.questions.contains(question))
    }

    fn essentials(&self) -> Vec<PageEntry> {
        let entries = self.brief.essentials.iter().map(|it| match it.is_met {
            Some(false) if self.is_resolved(&it.question) => PageEntry {
                is_met: it.is_met,
                ..PageEntry::plain(tr!("board-fixed-later", title = &it.title))
            },
            Some(true) if self.has_serious_finding(&it.question) => {
                PageEntry::plain(tr!("board-finding-open", title = &it.title))
            }
            Some(_) => self.entry(&it.title, it.is_met, self.review.check_of(&it.question)),
            None => PageEntry::plain(tr!("board-unrated", title = &it.title)),
        });
        let mut entries: Vec<_> = entries.collect();
        entries.sort_by_key(|it| Reverse(it.is_met));
        entries
    }

    fn steps(&self) -> PageList {
        if self.open_findings().next().is_some() {
            return PageList::default();
        }
        let overall = &self.brief.overall;
        let heading = match overall.rank.and_then(|it| overall.tiers.get(it + 1)) {
            Some((tier, _)) => tr!("board-steps-towards", tier = tier),
            None => tr!("board-steps").to_owned(),
        };
        let mut gaps: Vec<_> = self.brief.gaps.iter().collect();
        // A subject whose finding was just closed is still rated as it was.
        gaps.retain(|gap| !self.findings.iter().any(|it| it.questions.contains(&gap.question)));
        gaps.sort_by_key(|it| !overall.blocking.contains(&it.question));
        let steps = gaps.into_iter().take(STEPS).map(|it| match it.advice.as_str() {
            "" => tr!("brief-close-gap", subject = &it.subject),
            advice => advice.to_owned(),
        });
        PageList::new(heading, steps.map(PageEntry::plain))
    }

    /// Lists each resolved finding in the words of the check that it passed, or else by its subject. Its title would
    /// read as if the fault were still there.
    fn fixed(&self) -> PageList {
        let PlanView { fixed, raised, since, day, .. } = self.plan;
        let month = format_month(since.unwrap_or(*day), *day);
        let entries = fixed.iter().map(|FixedFinding { finding: it, decided_on, .. }| {
            let seen = it.seen.as_deref().filter(|it| !it.is_empty());
            let subject =
                self.framework.and_then(|of| Some(of.short_title(of.node(it.question.as_ref()?)?)));
            let quoted = tr!("labels-quoted", text = &it.title);
            let title = seen.or(subject.filter(|it| !it.ends_with('?'))).unwrap_or(&quoted);
            let Some(decided_on) = decided_on.filter(|_| it.seen.is_none()) else {
                return self.entry(title, Some(true), it.seen.as_ref());
            };
            // No check can be recorded after the review, so Muster doesn't know whether there was one.
            let text =
                tr!("board-marked-fixed", title = title, day = format_near_day(decided_on, *day));
            PageEntry { is_met: Some(true), ..PageEntry::plain(text) }
        });
        PageList::new(
            tr!("board-fixed-since", month = month, n = fixed.len(), of = *raised),
            entries,
        )
    }

    fn strengths(&self) -> PageList {
        if !self.plan.fixed.is_empty() {
            return PageList::default();
        }
        let entries = self
            .brief
            .strengths
            .iter()
            .map(|it| self.entry(&it.title, Some(true), self.review.check_of(&it.question)));
        PageList::new(tr!("brief-strengths"), entries)
    }

    fn worse(&self) -> PageList {
        let mut lower: Vec<_> = self.brief.moved.iter().filter(|it| it.is_worse).collect();
        lower.sort_by_key(|moved| {
            !self.brief.essentials.iter().any(|it| it.question == moved.question)
        });
        let entries = lower
            .into_iter()
            .map(|it| self.entry(&it.title, Some(false), self.review.check_of(&it.question)));
        PageList::new(tr!("board-worse"), entries)
    }
}

/// Returns the day on which this version of `review` was first signed, or else the day of its rating.
fn signed_on(workspace: &Workspace, review: &Review) -> Date {
    let signatures = workspace.sign_off(review.id).into_iter().flat_map(|it| &it.signatures);
    let first = signatures.map(|it| local_time::local_day(it.at)).min();
    first.unwrap_or_else(|| local_time::judged_on(review))
}

fn is_in_later_month(day: Date, other: Date) -> bool {
    let [month, other] = [day, other].map(|it| {
        let (year, month, _) = it.parts();
        (year, month)
    });
    month > other
}

/// Returns the latest figure of each routine with the one before it, newest first.
fn latest_figures(plan: &PlanView) -> impl Iterator<Item = PageEntry> {
    let describe = |routine: &PlanRoutine| {
        let mut runs =
            routine.history.iter().rev().filter_map(|it| Some((it.day, it.figure.as_ref()?)));
        let (day, figure) = runs.next()?;
        let text =
            tr!("board-figure", figure = figure.phrase(), month = format_month(day, plan.day));
        Some(match runs.next().filter(|it| it.1 != figure) {
            Some((_, before)) => {
                (day, format!("{text}, {}", tr!("board-was", value = &before.value)))
            }
            None => (day, text),
        })
    };
    let mut figures: Vec<_> = plan.routines.iter().filter_map(describe).collect();
    figures.sort_by_key(|it| Reverse(it.0));
    figures.into_iter().map(|it| PageEntry::plain(it.1))
}
