//! The first page of a result: a selection from its brief and from the plan of a given day. Result,
//! `muster result`, the board summary, the report and the slides all begin with it.
//!
//! It answers five questions. Where do we stand? Is it getting better? What is open, and who fixes
//! it by when? What was fixed? What must we decide?
//!
//! **Invariant:** it never says who answered what. Its lists are complete. Every output has the
//! same [rows](BoardSummary::rows) and paragraphs of them, and cuts no sentence.

mod footnote;
mod gaps;
mod open;
mod outlook;
mod paragraphs;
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
use crate::{
    brief::{Brief, BriefFinding, Essential, MovedSubject, ScoreTable},
    charts::scores::ScoreChart,
    plan::{PlanAction, PlanFinding, PlanRoutine, PlanTotal, PlanView, Progress},
    text::{
        day::format_month,
        i18n::tr,
        labels::{self, join_filled},
    },
};

/// Number of steps that take the place of open findings.
const STEPS: usize = 3;

/// A result in the order in which it is read. Texts and lists are empty where there is nothing to
/// say.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct BoardSummary {
    /// Day of the plan.
    pub day: Date,
    /// The rating, with the direction of its tier and the month of an earlier one, without a full
    /// stop.
    pub headline: String,
    /// Counts the open findings, without a full stop.
    pub status: String,
    /// The facilitator's own words.
    pub summary: String,
    /// Says that the tier rests on the lead's judgements, if it does.
    pub reliance: String,
    /// Names what holds back a tier that the score would reach.
    pub held_back: String,
    /// Without a summary, how far the plan goes towards the next tier. In any case, the remarks
    /// that qualify the tier.
    pub outlook: String,
    /// Month of the rating, if the review was finished in an earlier one.
    pub rated_in: Option<String>,
    /// Month in which the summary was written, if that is an earlier one.
    pub written_in: Option<String>,
    /// The decision that the board is asked for.
    pub decision: String,
    pub standing: Standing,
    /// The dimensions, the best first.
    pub scores: ScoreTable,
    /// The measure of `scores`, if it has another scale than the score in the headline.
    #[serde(skip)]
    pub other_measure: Option<String>,
    /// The worst first.
    pub essentials: Vec<PageEntry>,
    /// The open and accepted findings, the worst first, and then the open actions that belong to
    /// none of them.
    pub open: Vec<OpenItem>,
    /// The gaps that none of those findings covers.
    pub gaps: FurtherGaps,
    /// The findings of the last signed report that were deleted since, with the reason.
    pub withdrawn: PageList,
    /// Those whose severity a person or a retest has lowered since.
    pub lowered: PageList,
    /// The subjects that were fixed or passed a check after they were rated. Advice on their rating
    /// is out of date.
    #[serde(skip)]
    pub recovered: BTreeSet<NodeId>,
    /// The total of the plan. Overruns are in its rows, because no earlier page need have had the
    /// same actions.
    pub total: String,
    /// Steps towards the next tier, if no finding is open.
    pub steps: PageList,
    /// The findings that were fixed since the previous review.
    pub fixed: PageList,
    /// Takes the place of `fixed` while that is empty.
    pub strengths: PageList,
    /// Subjects that are rated a whole level lower than last time, the most severe first.
    pub worse: PageList,
    /// Subjects that are rated higher, comparing like with like.
    pub better: PageList,
    /// Other actions that were done since then.
    pub done: PageList,
    /// The latest figure of each routine.
    pub measured: PageList,
    pub overdue_routines: PageList,
    /// The part of the footnote that every view needs: the number of people if some didn't answer,
    /// and of the judgements.
    #[serde(skip)]
    pub grounds: String,
    /// The part that belongs to the chart: the dimensions whose earlier scores it leaves out.
    #[serde(skip)]
    pub uncompared: String,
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
            workspace,
            review,
            framework: workspace.framework_of(review).map(AsRef::as_ref),
            brief,
            plan,
            findings,
            has_checks: !brief.checks.is_empty(),
        };
        let previous = source.previous_name();
        let written_on = workspace.written_summary(review).map(|it| it.day);
        let overdue = plan.routines.iter().filter(|it| it.days_overdue(today).is_some());
        let judged_on = local_time::judged_on(review);
        let rated_in = (!source.is_first_report() && is_in_later_month(today, judged_on))
            .then(|| format_month(judged_on, today));
        let gaps = FurtherGaps::new(&source);
        let recovered = source.find_recovered();
        let status = match source.count_open(&gaps) {
            status if status.is_empty() || rated_in.is_none() => status,
            status => tr!("board-today", status = labels::lower_first(&status)),
        };
        Self {
            day: today,
            headline: standing::state_headline(&source, rated_in.as_deref()),
            status,
            summary: brief.summary.clone(),
            reliance: brief.reliance.as_ref().map_or_default(ToString::to_string),
            held_back: outlook::describe_held_back(&source),
            outlook: outlook::write_outlook(&source),
            written_in: written_on
                .filter(|it| is_in_later_month(today, *it))
                .map(|it| format_month(it, today)),
            rated_in,
            decision: plan
                .request
                .as_ref()
                .filter(|it| it.is_current(plan.day))
                .map_or_default(|it| it.text.clone()),
            standing: Standing::new(brief, &previous),
            scores: ScoreTable { previous_title: previous, ..brief.scores.clone().best_first() },
            other_measure: source.other_measure(),
            essentials: source.essentials(),
            open: open::list_open(&source),
            gaps,
            withdrawn: list_withdrawn(plan),
            lowered: list_lowered(plan),
            total: plan.total().describe_now(),
            steps: source.steps(&recovered),
            recovered,
            fixed: source.fixed(),
            strengths: source.strengths(),
            worse: PageList::new(tr!("board-worse"), source.moved(|it| it.is_worse)),
            better: PageList::new(tr!("why-better"), source.moved(|it| it.is_better)),
            done: list_other_work(plan),
            measured: PageList::new(tr!("board-measured"), latest_figures(plan)),
            overdue_routines: PageList::new(
                tr!("board-overdue-routines"),
                overdue.map(|it| PageEntry::plain(it.title.clone())),
            ),
            grounds: brief.describe_grounds(),
            uncompared: footnote::name_uncompared(&source),
            footnote: footnote::write_footnote(&source),
        }
    }

    /// Returns the headline and the status as sentences, a line each.
    pub fn title(&self) -> String {
        let headline = &self.headline;
        match self.status.as_str() {
            "" => format!("{headline}."),
            status => format!("{headline}.\n{status}."),
        }
    }

    /// Returns Muster's sentences about the tier, which follow the summary.
    pub fn explain_tier(&self) -> String {
        join_filled(&[&self.reliance, &self.held_back, &self.outlook], " ")
    }

    /// Returns the summary, after its month if that is an earlier one.
    pub fn dated_summary(&self) -> String {
        let text = &self.summary;
        match &self.written_in {
            Some(month) if !text.is_empty() => {
                tr!("board-earlier-summary", month = month, text = text)
            }
            _ => text.clone(),
        }
    }

    /// Returns the chart of the dimensions. Its legend calls the scores of an earlier month by that
    /// month.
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
    fn open_findings(&self) -> impl Iterator<Item = &BriefFinding> {
        self.findings.iter().copied().filter(|it| it.state.is_open())
    }

    fn version(&self) -> Option<ReportVersion> {
        self.workspace.reports.shown.as_ref().map(|it| it.version)
    }

    /// Returns whether it is the first page about its ratings, before or after it is signed. That
    /// one states them in the present tense.
    fn is_first_report(&self) -> bool {
        self.version() == Some(ReportVersion::Signed(1))
            || (self.review.phase() != Phase::Finished && self.review.corrections.is_empty())
    }

    /// Names the previous review by its month, or by its title if this one has the same month.
    fn previous_name(&self) -> String {
        let [.., before, _] = self.brief.trend.as_slice() else { return String::new() };
        let [then, now] = [before.as_of, local_time::judged_on(self.review)]
            .map(|it| format_month(it, self.plan.day));
        if then == now { before.review.clone() } else { then }
    }

    fn count_open(&self, gaps: &FurtherGaps) -> String {
        let critical = self.open_findings().filter(|it| it.severity == Severity::Critical).count();
        let has_no_list = self.version() == Some(ReportVersion::RatingsAlone);
        let is_unrated = !self.brief.has_result() || self.review.rates_groups() || has_no_list;
        let open = match (critical, self.open_findings().count()) {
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
    fn is_fixed_since(&self, question: &NodeId) -> bool {
        let review = self.review;
        let shows_rise = |finding: &ListedFinding| {
            let framework = self.framework?;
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
                ..self.entry(&it.title, it.is_met, self.review.check_of(&it.question))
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

    fn steps(&self, recovered: &BTreeSet<NodeId>) -> PageList {
        if self.open_findings().next().is_some() {
            return PageList::default();
        }
        let explanation = &self.brief.explanation;
        let mut steps: Vec<_> = explanation.steps.iter().collect();
        // A subject whose finding was just closed is still rated as it was.
        steps.retain(|it| {
            self.brief.finding_state(&it.question).is_none() && !recovered.contains(&it.question)
        });
        let heading = match &explanation.next_tier {
            Some(tier) => tr!("board-steps-towards", tier = tier),
            None => tr!("board-steps").to_owned(),
        };
        let steps = steps.into_iter().take(STEPS).map(|it| match it.fix.as_str() {
            "" => tr!("brief-close-gap", subject = &it.title),
            fix => fix.to_owned(),
        });
        PageList::new(heading, steps.map(PageEntry::plain))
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
            let subject = subject.filter(|it| finding.questions.len() == 1 && !it.ends_with('?'));
            let has_climbed = self.framework.zip(row.listed.shortfall.as_ref()).is_some_and(
                |(framework, level)| {
                    row.listed.is_improved_by(framework, level) && is_gap(framework, finding, level)
                },
            );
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
                    (false, Some(_)) => tr!("board-fixed-retested", title = name),
                    (false, None) => name,
                },
                cost: PlanTotal::new(&row.actions).describe(),
                ..self.entry(&text, Some(true), seen.as_ref())
            }
        };
        // A month after the first review, it is news that nothing was fixed.
        let is_expected = of > 0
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

    /// Lists the subjects that moved in one direction, by the severity of their gaps and then by
    /// their priority.
    fn moved(&self, is_wanted: fn(&MovedSubject) -> bool) -> Vec<PageEntry> {
        let mut moved: Vec<_> = self.brief.moved.iter().filter(|it| is_wanted(it)).collect();
        if let Some(framework) = self.framework {
            let gaps = self.review.shortfalls(framework);
            moved.sort_by_key(|moved| {
                let gap = gaps.iter().find(|it| it.question == moved.question && moved.is_worse);
                (Reverse(gap.map(|it| it.severity)), framework.place_by_priority(&moved.question))
            });
        }
        let describe = |it: &MovedSubject| PageEntry {
            question: Some(it.question.clone()),
            ..self.entry(&it.title, Some(it.is_better), self.review.check_of(&it.question))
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

fn list_withdrawn(plan: &PlanView) -> PageList {
    PageList::new(
        tr!("board-withdrawn"),
        plan.withdrawn.iter().map(|it| PageEntry::plain(it.describe())),
    )
}

fn list_lowered(plan: &PlanView) -> PageList {
    let describe = |row: &PlanFinding| {
        let now = labels::severity(row.finding.severity).to_lowercase();
        Some(PageEntry::plain(format!(
            "{} ({now}, {})",
            row.finding.title,
            row.describe_lowering()?
        )))
    };
    PageList::new(tr!("board-lowered"), plan.findings.iter().filter_map(describe))
}

fn is_in_later_month(day: Date, other: Date) -> bool {
    let [month, other] = [day, other].map(|it| {
        let (year, month, _) = it.parts();
        (year, month)
    });
    month > other
}

/// Lists the finished actions that belong to no finding.
fn list_other_work(plan: &PlanView) -> PageList {
    // The fix of a reopened finding isn't both suggested and done, unless its cost is part of the
    // total.
    let is_suggested = |action: &PlanAction| {
        plan.findings.iter().flat_map(|it| &it.suggestion).any(|it| it.title == action.title)
    };
    let done = plan
        .other_actions
        .iter()
        .filter(|it| it.progress == Progress::Done && (it.cost.is_some() || !is_suggested(it)));
    let entries = done.map(|it| PageEntry {
        cost: PlanTotal::new([it]).describe(),
        ..PageEntry::plain(it.title.clone())
    });
    PageList::new(tr!("board-also-done"), entries)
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
