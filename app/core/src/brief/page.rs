//! The conclusions from the ratings and the plan of a day. Result, `muster result`, the board
//! summary, the report and the slides all begin with it.
//!
//! It answers five questions. Where do we stand? Is it getting better? What is open, and who fixes
//! it by when? What was fixed? What must we decide?
//!
//! **Invariant:** it never says who answered what. Its lists are complete. Every output has the
//! same [rows](Brief::rows) and paragraphs of them, and cuts no sentence.

mod gaps;
mod open;
mod paragraphs;
mod remarks;
mod standing;

use std::{cmp::Reverse, collections::BTreeSet};

use muster_base::{
    ids::{NodeId, OptionId},
    time::Date,
};
use muster_model::{
    content::finding::{FindingState, Occasion, StateChange},
    snapshot::{Phase, Review, Workspace, findings::ListedFinding, reports::ReportVersion},
};
use muster_scoring::{answer::judgement::Severity, framework::Framework};
use muster_system::local_time;
use serde::Serialize;

pub use self::{
    gaps::FurtherGaps,
    open::OpenItem,
    paragraphs::PageParagraph,
    standing::{Standing, TierStep},
};
use super::{Brief, BriefSource, Essential, MovedSubject, ScoreTable};
use crate::{
    charts::scores::ScoreChart,
    finding::BriefFinding,
    plan::{PlanFinding, PlanTotal, PlanView},
    text::{
        day::format_month,
        i18n::tr,
        labels::{self, join_filled},
    },
};

/// The part of a [`Brief`] that changes with the plan and its day. Texts and lists are empty where
/// there is nothing to say.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct BoardSummary {
    /// The rating, with the direction of its tier and the month of an earlier one, without a full
    /// stop.
    pub headline: String,
    /// Counts the open findings, without a full stop.
    pub status: String,
    /// Month of the rating, if the review was finished in an earlier one.
    pub rated_in: Option<String>,
    /// Month in which the summary was written, if that is an earlier one.
    pub written_in: Option<String>,
    /// Month of the previous review, or its title if this one has the same month.
    pub previous: String,
    pub standing: Standing,
    /// The measure of the dimensions, if it has another scale than the score in the headline.
    pub other_measure: Option<String>,
    /// The worst first.
    pub essentials: Vec<PageEntry>,
    /// The open and accepted findings, the worst first, and then the open actions that belong to
    /// none of them.
    pub open: Vec<OpenItem>,
    /// The gaps that none of those findings covers.
    pub gaps: FurtherGaps,
    /// The subjects that were fixed or passed a check after they were rated. Advice on their rating
    /// is out of date.
    pub recovered: BTreeSet<NodeId>,
    /// The findings that were fixed since the previous review.
    pub fixed: PageList,
    /// Subjects that are rated a whole level lower than last time, the most severe first.
    pub worse: PageList,
    /// Subjects that are rated higher, comparing like with like.
    pub better: PageList,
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
    /// The name of a fixed finding, which a paragraph has in place of `text`.
    #[serde(skip)]
    pub name: String,
    /// A tick or a cross; `None` for neither.
    pub is_met: Option<bool>,
    /// Severity of an essential's gap.
    pub severity: Option<Severity>,
    /// Whether it rests on answers alone, while other subjects were checked.
    pub is_unchecked: bool,
    /// Whether an essential's rating is the lead's judgement. Its text says so.
    #[serde(skip)]
    pub is_judged: bool,
    /// The cost of finished work, with its first value.
    pub cost: String,
    /// The question of an essential, or of a subject that moved.
    #[serde(skip)]
    pub question: Option<NodeId>,
}

/// The sign before a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Mark {
    /// Red.
    Cross,
    /// Amber: a gap of an essential that isn't critical.
    Warning,
    Dash,
    Tick,
}

impl From<Option<bool>> for Mark {
    fn from(is_met: Option<bool>) -> Self {
        match is_met {
            Some(true) => Self::Tick,
            Some(false) => Self::Cross,
            None => Self::Dash,
        }
    }
}

impl PageEntry {
    pub fn mark(&self) -> Mark {
        if self.severity == Some(Severity::High) { Mark::Warning } else { self.is_met.into() }
    }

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

/// Everything that a page is made from.
struct PageSource<'a> {
    workspace: &'a Workspace,
    review: &'a Review,
    framework: &'a Framework,
    brief: &'a Brief,
    plan: &'a PlanView,
}

/// Gives `brief` its page, and the remarks that depend on the plan.
pub(super) fn join_with_plan(source: &BriefSource<'_>, brief: &mut Brief) {
    let (workspace, review, plan) = (source.workspace, source.now.review, &*source.plan);
    let source = PageSource { workspace, review, framework: source.now.framework, brief, plan };
    let earlier_month = |day| is_in_later_month(plan.day, day).then(|| format_month(day, plan.day));
    let rated_in =
        earlier_month(local_time::judged_on(review)).filter(|_| !source.is_first_report());
    let gaps = FurtherGaps::new(&source);
    let previous = source.previous_name();
    // In an update, the changes would otherwise read as today's news.
    let dated = |list: &str| match &rated_in {
        Some(month) => tr!("board-list-in", list = list, month = month),
        None => list.to_owned(),
    };
    let page = BoardSummary {
        worse: PageList::new(dated(tr!("board-worse")), source.moved(|it| it.is_worse)),
        better: PageList::new(dated(tr!("why-better")), source.moved(|it| it.is_better)),
        headline: standing::state_headline(&source, rated_in.as_deref()),
        status: match source.count_open(&gaps) {
            status if status.is_empty() || rated_in.is_none() => status,
            status => tr!("board-today", status = labels::lower_first(&status)),
        },
        rated_in,
        written_in: workspace.written_summary(review).and_then(|it| earlier_month(it.day)),
        standing: Standing::new(brief, &previous),
        previous,
        other_measure: source.other_measure(),
        essentials: source.essentials(),
        open: open::list_open(&source),
        gaps,
        recovered: source.find_recovered(),
        fixed: source.fixed(),
    };
    brief.add_remarks(remarks::describe_outlook_and_basis(&source));
    brief.page = page;
}

impl Brief {
    /// Returns the summary, after its month if that is an earlier one.
    pub fn dated_summary(&self) -> String {
        match &self.page.written_in {
            Some(month) => tr!("board-earlier-summary", month = month, text = &self.summary),
            None => self.summary.clone(),
        }
    }

    /// Returns the decision that the board is asked for; empty if there is none.
    pub fn decision(&self) -> &str {
        let request = self.plan.request.as_ref();
        request.filter(|it| it.is_current(self.plan.day)).map_or("", |it| &it.text)
    }

    /// Returns the dimensions, the best first.
    pub fn ranked_scores(&self) -> ScoreTable {
        ScoreTable {
            previous_title: self.page.previous.clone(),
            ..self.scores.clone().best_first()
        }
    }

    /// Returns the chart of those. Its legend calls the scores of an earlier month by that month.
    pub fn chart(&self) -> ScoreChart {
        let mut chart = self.ranked_scores().chart();
        if let Some(month) = &self.page.rated_in {
            // “January” beside “January 2026” would read as a misprint.
            let needs_year = self.page.previous.split(' ').next() == Some(month);
            let year = self.plan.day.parts().0;
            chart.legend[0] = if needs_year { format!("{month} {year}") } else { month.clone() };
        }
        chart
    }

    /// Returns an entry whose rating rests on a check, or on answers alone. Without any check, the
    /// footnote says so once, and nothing is marked.
    #[expect(clippy::fn_params_excessive_bools, reason = "no caller passes a literal")]
    fn entry(&self, text: &str, is_met: Option<bool>, is_checked: bool) -> PageEntry {
        let is_unchecked = !self.checks.is_empty() && !is_checked;
        PageEntry { is_met, is_unchecked, ..PageEntry::plain(text.to_owned()) }
    }
}

impl BoardSummary {
    /// Counts the essentials that are met. On a scale of maturity, it names the level that they
    /// need.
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
    fn version(&self) -> Option<ReportVersion> {
        self.workspace.reports.shown.as_ref().map(|it| it.version)
    }

    /// Returns whether it is the first page about its ratings, before or after it is signed. That
    /// one states them in the present tense.
    fn is_first_report(&self) -> bool {
        self.version() == Some(ReportVersion::Signed(1))
            || (self.review.phase() != Phase::Finished && self.review.corrections.is_empty())
    }

    fn previous_name(&self) -> String {
        let [.., before, _] = self.brief.trend.as_slice() else { return String::new() };
        let [then, now] = [before.as_of, local_time::judged_on(self.review)]
            .map(|it| format_month(it, self.plan.day));
        if then == now { before.review.clone() } else { then }
    }

    fn count_open(&self, gaps: &FurtherGaps) -> String {
        let critical =
            self.brief.open_findings().filter(|it| it.severity == Severity::Critical).count();
        let has_no_list = self.version() == Some(ReportVersion::RatingsAlone);
        let is_unrated = !self.brief.has_result() || self.review.rates_groups() || has_no_list;
        let open = match (critical, self.brief.open_findings().count()) {
            (_, 0) if is_unrated => String::new(),
            (_, 0) if gaps.count > 0 => tr!("board-none-open-but", gaps = &gaps.counted),
            (_, 0) => tr!("board-none-open").to_owned(),
            (0, n) => tr!("board-n-open", n = n),
            (n, _) => tr!("board-n-critical", n = n),
        };
        let accepted = self.plan.findings_in(FindingState::Accepted).map(|it| &it.finding);
        let (ended, accepted): (Vec<_>, Vec<_>) = accepted
            .filter(|it| it.severity == Severity::Critical)
            .partition(|it| it.has_acceptance_ended(self.plan.day));
        let status = match accepted.len() {
            0 => open,
            n if critical > 0 => tr!("board-critical-also-accepted", open = open, n = n),
            n => join_filled(&[&open, &tr!("board-critical-accepted", n = n)], ". "),
        };
        let withdrawn =
            self.plan.withdrawn.iter().filter(|it| it.severity == Severity::Critical).count();
        let ended = (!ended.is_empty()).then(|| tr!("board-critical-ended", n = ended.len()));
        let withdrawn = (withdrawn > 0).then(|| tr!("board-critical-withdrawn", n = withdrawn));
        join_filled(&[&status, &ended.unwrap_or_default(), &withdrawn.unwrap_or_default()], ". ")
    }

    fn find_recovered(&self) -> BTreeSet<NodeId> {
        let listed = self.plan.findings.iter().map(|it| &it.listed);
        let fixed = listed.flat_map(|it| &it.questions).filter(|it| self.is_fixed_since(it));
        let checks = self.workspace.check_log(self.plan.assessment);
        let passed = checks.all_lowest().filter(|it| {
            let known =
                [self.review.check_of(&it.question), self.review.earlier_check(&it.question)];
            !known.contains(&Some(&it.check))
                && self.workspace.ordinal_of(it.place.review) >= Some(self.review.ordinal)
        });
        let all = fixed.chain(passed.map(|it| &it.question));
        all.filter(|it| self.gap_found_since(it).is_none()).cloned().collect()
    }

    /// Returns whether `question` has findings, and all were fixed since it was rated.
    fn is_fixed_since(&self, question: &NodeId) -> bool {
        let review = self.review;
        let shows_rise = |finding: &ListedFinding| {
            let framework = self.framework;
            let option = review.result.as_ref()?.questions.get(question)?.option?;
            let level = framework.scale_of(framework.node(question)?)?.options.get(option)?;
            Some(finding.is_improved_by(framework, &level.id))
        };
        let is_later_fix = |finding: &ListedFinding| {
            let fix = finding.change.as_ref().filter(|it| it.state == FindingState::Fixed);
            fix.is_some_and(|StateChange { occasion, .. }| {
                // A tick in view of a rating that has risen only confirms that rating.
                let is_in_review = occasion.review == review.id && !occasion.is_after_review;
                let was_before = self.workspace.ordinal_of(occasion.review) < Some(review.ordinal);
                let is_confirmation = is_in_review && shows_rise(finding) == Some(true);
                !was_before && !is_confirmation
            })
        };
        let listed = self.plan.findings.iter().map(|it| &it.listed);
        let mut own = listed.filter(|it| it.questions.contains(question)).peekable();
        own.peek().is_some() && own.all(is_later_fix)
    }

    /// Returns the severity of the gap that a check of `question` has found since it was rated.
    fn gap_found_since(&self, question: &NodeId) -> Option<Severity> {
        let known = [self.review.check_of(question), self.review.earlier_check(question)];
        let (check, severity) = self.plan.checked_gaps.get(question)?;
        (!known.contains(&Some(check))).then_some(*severity)
    }

    fn other_measure(&self) -> Option<String> {
        let Brief { overall, scores, .. } = self.brief;
        if !overall.is_in_headline || overall.range == scores.range {
            return None;
        }
        let dimension = &scores.rows.first()?.id;
        let mut measures = self.review.result.as_ref()?.measures.iter();
        Some(measures.find(|it| it.node.as_ref() == Some(dimension))?.title.clone())
    }

    fn essentials(&self) -> Vec<PageEntry> {
        let describe = |it: &Essential| match it.is_met {
            // Once the rating is out of date, neither a cross nor a tick is true.
            Some(false) if self.is_fixed_since(&it.question) => {
                PageEntry::plain(tr!("board-fixed-later", title = &it.title))
            }
            Some(was_met) if self.gap_found_since(&it.question).is_some() => {
                let text = if was_met {
                    tr!("board-failed-later", title = &it.title)
                } else {
                    it.title.clone()
                };
                PageEntry {
                    is_met: Some(false),
                    severity: self.gap_found_since(&it.question),
                    ..PageEntry::plain(text)
                }
            }
            Some(_) if self.brief.judgements.contains(&it.question) => PageEntry {
                is_met: it.is_met,
                severity: it.severity,
                is_judged: true,
                ..PageEntry::plain(tr!("board-judged", title = &it.title))
            },
            Some(_) => PageEntry {
                severity: it.severity,
                ..self.rated_entry(&it.question, &it.title, it.is_met)
            },
            None if self.brief.judgements.contains(&it.question) => PageEntry {
                is_judged: true,
                ..PageEntry::plain(tr!("board-judged-inapplicable", title = &it.title))
            },
            None => PageEntry::plain(tr!("board-unrated", title = &it.title)),
        };
        let essentials = self.brief.essentials.iter();
        let mut entries: Vec<_> = essentials
            .map(|it| PageEntry { question: Some(it.question.clone()), ..describe(it) })
            .collect();
        // A long list leaves out the last ticks, and must not hide a judgement among them.
        entries.sort_by_key(|it| (it.mark(), !it.is_judged));
        entries
    }

    fn rated_entry(&self, question: &NodeId, title: &str, is_met: Option<bool>) -> PageEntry {
        self.brief.entry(title, is_met, self.review.check_of(question).is_some())
    }

    /// Returns whether `occasion` was before the time that the plan covers.
    fn was_by_then(&self, occasion: &Occasion) -> bool {
        let Some(then) = self.plan.since_review else { return true };
        let [review, then] = [occasion.review, then].map(|it| self.workspace.ordinal_of(it));
        (review, occasion.is_after_review) <= (then, false)
    }

    /// Returns whether `finding` was open when the time that the plan covers began, or has been
    /// fixed since.
    fn was_open_or_is_fixed(&self, finding: &ListedFinding) -> bool {
        match &finding.change {
            Some(change) if change.state == FindingState::Fixed => true,
            Some(change)
                if change.state == FindingState::Accepted && self.was_by_then(&change.occasion) =>
            {
                false
            }
            Some(_) | None => self.was_by_then(&finding.opened),
        }
    }

    /// Lists each fixed finding by its subject and the words of its retest. Its title is
    /// quoted, or it would read as if the fault were still there.
    fn fixed(&self) -> PageList {
        let PlanView { findings, since, day, .. } = self.plan;
        let fixed = self.plan.findings_in(FindingState::Fixed);
        let month = match self.previous_name() {
            name if !name.is_empty() && self.plan.since_review != Some(self.review.id) => name,
            _ => format_month(since.unwrap_or(*day), *day),
        };
        let of = findings.iter().filter(|it| self.was_open_or_is_fixed(&it.listed)).count();
        let heading = tr!("board-fixed-since", month = month, n = fixed.clone().count(), of = of);
        let describe = |row: &PlanFinding| {
            let finding = &row.finding;
            let seen = Some(finding.note.as_str()).filter(|it| !it.is_empty());
            let (framework, first) = (self.framework, finding.questions.first());
            let subject = first.and_then(|it| Some(framework.short_title(framework.node(it)?)));
            // A subject that has further findings isn't fixed as a whole.
            let is_only =
                self.brief.findings().filter(|it| it.questions.first() == first).count() == 1;
            let quoted = if row.listed.title.is_empty() {
                finding.title.clone()
            } else {
                tr!("labels-quoted", text = &finding.title)
            };
            let subject = subject.filter(|it| finding.questions.len() == 1 && !it.ends_with('?'));
            let has_climbed = row.listed.shortfall.as_ref().is_some_and(|level| {
                row.listed.is_improved_by(framework, level) && is_gap(framework, finding, level)
            });
            // Another finding may have the subject as its title.
            let is_named = !is_only && !row.listed.title.is_empty();
            // The board knows it by the title of its row.
            let name =
                subject.filter(|it| row.listed.title.is_empty() && labels::is_short_title(it));
            let name = name.map_or_else(|| quoted.clone(), str::to_owned);
            let is_step = has_climbed && subject.is_some() && !is_named;
            let text = match (seen, subject) {
                (Some(seen), _) if is_named => format!("{quoted}: {seen}"),
                (None, _) if is_named => quoted,
                // The subject is still a gap, and the words of its retest describe what remains.
                (_, Some(subject)) if has_climbed => tr!("board-fixed-step", title = subject),
                // “It asks for a code now” doesn't say what was fixed.
                (Some(seen), Some(subject)) if labels::is_short_title(subject) => {
                    format!("{subject}: {seen}")
                }
                (Some(seen), _) => seen.to_owned(),
                (None, Some(subject)) if is_only => subject.to_owned(),
                (None, _) => quoted,
            };
            PageEntry {
                name: match (is_step, seen) {
                    (true, _) => text.clone(),
                    // Another finding has the same name.
                    (false, Some(_)) if !is_only && !is_named => text.clone(),
                    (false, Some(_)) => tr!("board-fixed-retested", title = name),
                    (false, None) => name,
                },
                cost: PlanTotal::new(&row.actions).describe(),
                ..self.brief.entry(&text, Some(true), seen.is_some())
            }
        };
        // A month after the first review, it is news that nothing was fixed.
        let is_expected = of > 0
            && !self.review.is_imported()
            && since.is_some_and(|it| day.days_since_epoch() - it.days_since_epoch() > 31);
        let entries: Vec<_> = fixed.map(describe).collect();
        if is_expected { PageList { heading, entries } } else { PageList::new(heading, entries) }
    }

    /// Lists the subjects that moved in one direction, by the severity of their gaps and then by
    /// their priority.
    fn moved(&self, is_wanted: fn(&MovedSubject) -> bool) -> Vec<PageEntry> {
        let mut moved: Vec<_> = self.brief.moved.iter().filter(|it| is_wanted(it)).collect();
        let gaps = self.review.shortfalls(self.framework);
        moved.sort_by_key(|moved| {
            let gap = gaps.iter().find(|it| it.question == moved.question && moved.is_worse);
            (Reverse(gap.map(|it| it.severity)), self.framework.place_by_priority(&moved.question))
        });
        let describe = |it: &MovedSubject| PageEntry {
            question: Some(it.question.clone()),
            ..self.rated_entry(&it.question, &it.title, Some(it.is_better))
        };
        moved.into_iter().map(describe).collect()
    }
}

/// Returns whether `level` is below what the framework expects of the subject of `finding`.
fn is_gap(framework: &Framework, finding: &BriefFinding, level: &OptionId) -> bool {
    let scale = finding.questions.first().and_then(|it| framework.scale_of(framework.node(it)?));
    scale.is_some_and(|scale| {
        scale.levels().take(scale.sufficient_position()).any(|it| it.id == *level)
    })
}

fn is_in_later_month(day: Date, other: Date) -> bool {
    let [month, other] = [day, other].map(|it| {
        let (year, month, _) = it.parts();
        (year, month)
    });
    month > other
}
