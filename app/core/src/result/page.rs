//! The first page of a result: a selection from its brief and from the plan of a given day. Result, `muster result`, the
//! board summary, the report and the slides all begin with it.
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
use muster_model::{
    content::finding::FindingState,
    snapshot::{Review, Workspace},
};
use muster_scoring::{answer::judgement::Severity, framework::Framework};
use muster_system::local_time;
use serde::Serialize;

pub use self::{
    open::OpenItem,
    standing::{Standing, TierStep},
};
use crate::{
    brief::{Brief, BriefFinding, Essential, ScoreTable},
    charts::scores::ScoreChart,
    plan::{PlanAction, PlanFinding, PlanRoutine, PlanTotal, PlanView, Progress},
    text::{day::format_month, i18n::tr, labels::join_filled},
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
    /// The facilitator's own words.
    pub summary: String,
    /// Month of the rating, if the review was finished in an earlier one.
    pub rated_in: Option<String>,
    /// Month in which the summary was written, if that is an earlier one.
    pub written_in: Option<String>,
    /// The decision that the board is asked for.
    pub decision: String,
    pub standing: Standing,
    /// The dimensions, the best first.
    pub scores: ScoreTable,
    /// Those that are met come first.
    pub essentials: Vec<PageEntry>,
    /// The open and accepted findings by severity, and then the open actions that belong to none of them.
    pub open: Vec<OpenItem>,
    /// The total of the plan, with its first value.
    pub total: String,
    /// Steps towards the next tier, if no finding is open.
    pub steps: PageList,
    /// The findings that were fixed since the previous review.
    pub fixed: PageList,
    /// Takes the place of `fixed` while that is empty.
    pub strengths: PageList,
    /// Subjects that are rated lower than last time.
    pub worse: PageList,
    /// Other actions that were done since then.
    pub done: PageList,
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
    /// The cost of finished work, with its first value.
    pub cost: String,
    /// The question of an essential.
    #[serde(skip)]
    pub question: Option<NodeId>,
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
}

impl BoardSummary {
    /// Joins `brief`, which is that of `review`, with the plan of `today`.
    pub fn new(workspace: &Workspace, review: &Review, brief: &Brief, today: Date) -> Self {
        let plan = &PlanView::new(workspace, review, today);
        let findings = plan.findings.iter().map(|it| &it.finding).collect();
        let source = PageSource {
            review,
            framework: workspace.framework_of(review).map(AsRef::as_ref),
            brief,
            plan,
            findings,
            has_checks: !brief.checks.is_empty(),
        };
        let previous = source.previous_name();
        let written_on = workspace.written_summary(review).map(|it| it.day);
        // The fix of a reopened finding isn't both suggested and done, unless its cost is part of the total.
        let is_suggested = |action: &PlanAction| {
            plan.findings.iter().flat_map(|it| &it.suggestion).any(|it| it.title == action.title)
        };
        let done = plan
            .other_actions
            .iter()
            .filter(|it| it.progress == Progress::Done && (it.cost.is_some() || !is_suggested(it)));
        let overdue = plan.routines.iter().filter(|it| it.days_overdue(today).is_some());
        let rated_on = local_time::judged_on(review);
        Self {
            day: today,
            headline: standing::state_headline(brief),
            status: source.count_open(),
            summary: brief.summary.clone(),
            written_in: written_on
                .filter(|it| is_in_later_month(today, *it))
                .map(|it| format_month(it, today)),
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
            open: open::list_open(&source),
            total: plan.total().describe(),
            steps: source.steps(),
            fixed: source.fixed(),
            strengths: source.strengths(),
            worse: source.worse(),
            done: PageList::new(
                tr!("board-also-done"),
                done.map(|it| PageEntry {
                    cost: PlanTotal::new([it]).describe(),
                    ..PageEntry::plain(it.title.clone())
                }),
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
        let headline = self.dated_headline();
        match self.status.as_str() {
            "" => format!("{headline}."),
            status => format!("{headline}.\n{status}."),
        }
    }

    /// Puts the month of an earlier rating before the headline, which would otherwise read as today's news.
    pub fn dated_headline(&self) -> String {
        join_filled(&[self.rated_in.as_deref().unwrap_or_default(), &self.headline], ": ")
    }

    /// Puts the summary's month, if that is an earlier one, before `text`: the summary or its beginning.
    pub fn date_summary(&self, text: &str) -> String {
        match &self.written_in {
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

    /// Counts the essentials that are met. On a scale of maturity, it names the level that they need.
    pub fn count_essentials(&self, framework: &Framework) -> String {
        let met = self.essentials.iter().filter(|it| it.is_met == Some(true)).count();
        let level = || {
            let question = framework.node(self.essentials.first()?.question.as_ref()?)?;
            let scale = framework.scale_of(question)?;
            let (number, level) = scale.numbered_levels().nth(scale.sufficient_position())?;
            level.met.is_none().then_some(number)
        };
        let of = self.essentials.len();
        match level() {
            Some(level) => tr!("why-essentials-reach", n = met, of = of, level = level),
            None => tr!("results-of", n = met, of = of),
        }
    }

    /// Returns the items of `open` that are open findings.
    pub fn open_findings(&self) -> impl Iterator<Item = &OpenItem> + Clone {
        self.open.iter().filter(|it| it.state == Some(FindingState::Open))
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

    fn count_open(&self) -> String {
        let critical = self.open_findings().filter(|it| it.severity == Severity::Critical).count();
        let is_unrated = !self.brief.has_result() || self.review.rates_groups();
        let open = match (critical, self.open_findings().count()) {
            (_, 0) if is_unrated => String::new(),
            (_, 0) => tr!("board-none-open").to_owned(),
            (0, n) => tr!("board-n-open", n = n),
            (n, _) => tr!("board-n-critical", n = n),
        };
        // An update would otherwise repeat the headline of its review.
        let fixes = self.plan.findings_in(FindingState::Fixed).flat_map(|it| &it.listed.change);
        let is_update = fixes
            .clone()
            .any(|it| it.occasion.review == self.review.id && it.occasion.is_after_review);
        let fixed_since = if is_update { fixes.count() } else { 0 };
        let accepted = self.plan.findings_in(FindingState::Accepted);
        match accepted.filter(|it| it.finding.severity == Severity::Critical).count() {
            0 if fixed_since > 0 => {
                join_filled(&[&open, &tr!("board-n-fixed", n = fixed_since)], ". ")
            }
            0 => open,
            n => join_filled(&[&open, &tr!("board-critical-accepted", n = n)], ". "),
        }
    }

    /// Returns an entry whose rating rests on `check`, or on answers alone.
    fn entry<T>(&self, text: &str, is_met: Option<bool>, check: Option<&T>) -> PageEntry {
        PageEntry {
            text: text.to_owned(),
            is_met,
            is_unchecked: self.has_checks && check.is_none(),
            ..PageEntry::default()
        }
    }

    /// Returns whether `question` has findings, and all were fixed since it was rated.
    fn is_fixed(&self, question: &NodeId) -> bool {
        let rated_on = local_time::judged_on(self.review);
        let mut own = self
            .plan
            .findings
            .iter()
            .filter(|it| it.finding.questions.contains(question))
            .peekable();
        own.peek().is_some()
            && own.all(|row| {
                row.listed.change.as_ref().is_some_and(|it| {
                    it.state == FindingState::Fixed && it.occasion.day >= rated_on
                })
            })
    }

    /// Returns whether `question` failed a check that its rating doesn't count yet.
    fn has_failed_since(&self, question: &NodeId) -> bool {
        let mut findings = self.plan.findings.iter().map(|it| &it.listed);
        findings.any(|it| {
            it.questions.first() == Some(question)
                && it.has_failed_check
                && it.check.as_ref() != self.review.check_of(question)
        })
    }

    fn essentials(&self) -> Vec<PageEntry> {
        let describe = |it: &Essential| match it.is_met {
            // Once the rating is out of date, neither a cross nor a tick is true.
            Some(false) if self.is_fixed(&it.question) => {
                PageEntry::plain(tr!("board-fixed-later", title = &it.title))
            }
            Some(true) if self.has_failed_since(&it.question) => {
                PageEntry::plain(tr!("board-failed-later", title = &it.title))
            }
            Some(_) => self.entry(&it.title, it.is_met, self.review.check_of(&it.question)),
            None => PageEntry::plain(tr!("board-unrated", title = &it.title)),
        };
        let essentials = self.brief.essentials.iter();
        let mut entries: Vec<_> = essentials
            .map(|it| PageEntry { question: Some(it.question.clone()), ..describe(it) })
            .collect();
        entries.sort_by_key(|it| Reverse(it.is_met));
        entries
    }

    fn steps(&self) -> PageList {
        if self.open_findings().next().is_some() {
            return PageList::default();
        }
        let explanation = &self.brief.explanation;
        let mut steps: Vec<_> = explanation.steps.iter().collect();
        // A subject whose finding was just closed is still rated as it was.
        steps.retain(|it| self.brief.finding_state(&it.question).is_none());
        let heading = match &explanation.next_tier {
            Some(tier) => tr!("board-steps-towards", tier = tier),
            None => tr!("board-steps").to_owned(),
        };
        let steps = steps.into_iter().take(STEPS).map(|it| match it.advice.as_str() {
            "" => tr!("brief-close-gap", subject = &it.title),
            advice => advice.to_owned(),
        });
        PageList::new(heading, steps.map(PageEntry::plain))
    }

    /// Lists each fixed finding in the words of its retest, or else by its subject. Its title would read as if the fault
    /// were still there.
    fn fixed(&self) -> PageList {
        let PlanView { findings, since, day, .. } = self.plan;
        let fixed = self.plan.findings_in(FindingState::Fixed);
        let month = format_month(since.unwrap_or(*day), *day);
        let heading =
            tr!("board-fixed-since", month = month, n = fixed.clone().count(), of = findings.len());
        let describe = |row: &PlanFinding| {
            let finding = &row.finding;
            let seen = Some(finding.note.as_str()).filter(|it| !it.is_empty());
            let subject = self
                .framework
                .and_then(|it| Some(it.short_title(it.node(finding.questions.first()?)?)));
            // A subject that has further findings isn't fixed as a whole.
            let is_only = self
                .findings
                .iter()
                .filter(|it| it.questions.first() == finding.questions.first())
                .count()
                == 1;
            let quoted = if row.listed.title.is_empty() {
                finding.title.clone()
            } else {
                tr!("labels-quoted", text = &finding.title)
            };
            let text =
                seen.or(subject.filter(|it| is_only && !it.ends_with('?'))).unwrap_or(&quoted);
            PageEntry {
                cost: PlanTotal::new(&row.actions).describe(),
                ..self.entry(text, Some(true), seen.as_ref())
            }
        };
        // A month after the first review, it is news that nothing was fixed.
        let is_expected = !findings.is_empty()
            && !self.review.is_imported()
            && since.is_some_and(|it| day.days_since_epoch() - it.days_since_epoch() > 31);
        let entries: Vec<_> = fixed.map(describe).collect();
        if is_expected { PageList { heading, entries } } else { PageList::new(heading, entries) }
    }

    fn strengths(&self) -> PageList {
        if self.plan.findings_in(FindingState::Fixed).next().is_some() {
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
        Some(match runs.next().filter(|&(_, earlier)| earlier != figure) {
            Some((_, before)) => {
                (day, format!("{text}, {}", tr!("board-was", value = &before.value)))
            }
            None => (day, text),
        })
    };
    let mut figures: Vec<_> = plan.routines.iter().filter_map(describe).collect();
    figures.sort_by_key(|&(day, _)| Reverse(day));
    figures.into_iter().map(|(_, text)| PageEntry::plain(text))
}
