//! The findings that aren't fixed and the open actions, each with its owner, date and cost.

use std::cmp::Reverse;

use muster_base::{
    ids::Name,
    money::{CostTotal, Money},
    time::Date,
};
use muster_model::{
    content::finding::FindingState,
    snapshot::findings::{ListedFinding, Shortfall},
};
use muster_scoring::answer::judgement::Severity;
use muster_system::local_time;
use serde::Serialize;

use super::PageSource;
use crate::{
    finding::ObservationSource,
    plan::{PlanAction, PlanFinding, PlanTotal},
    text::{
        day::{format_near_day, format_span},
        i18n::tr,
        labels::{join_filled, with_full_stop},
        money::format_sums,
    },
};

/// A finding with its actions, or an action alone. Texts are empty where there is nothing to say.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OpenItem {
    /// `None` for an action alone, like the next two.
    pub finding: Option<Name>,
    pub state: Option<FindingState>,
    pub severity: Option<Severity>,
    pub title: String,
    /// Whether it rests on answers alone, while other subjects were checked.
    pub is_unchecked: bool,
    /// The consequence, or else what is missing.
    pub detail: String,
    /// The observation of a person, if `detail` is the consequence.
    pub evidence: String,
    /// The finding's action that is most delayed, or else due last. For an accepted risk, the day
    /// and the reason.
    pub action: String,
    /// The text below its title: what is wrong, unless a person's title says so, and the
    /// consequence.
    #[serde(skip)]
    pub text: String,
    /// Whether it is a finding that no person has worked on.
    #[serde(skip)]
    pub is_untouched: bool,
    /// Whether its latest check found a gap.
    #[serde(skip)]
    pub has_failed_check: bool,
    /// The finding's other open actions, in the order of the plan.
    pub other_actions: Vec<Self>,
    /// Counts its finished actions that are part of `cost` and aren't named; may be empty.
    pub finished: String,
    pub owner: String,
    /// The date, or the state of work that has none.
    pub due: String,
    /// Says by how long the action is late or overdue.
    pub delay: String,
    /// Says for how long a finding without a plan has been open, that it is new since the last
    /// review, or that the acceptance of its risk has ended.
    pub age: String,
    /// Cost of all its actions that weren't dropped.
    pub cost: String,
    /// The same as a sum for each currency.
    #[serde(skip)]
    pub sums: Vec<Money>,
    /// Their first cost, if that was another.
    pub overrun: String,
    /// The cost of the work that was dropped for an accepted risk.
    pub shelved: String,
}

impl OpenItem {
    /// Describes a single action.
    pub fn of_action(action: &PlanAction, today: Date) -> Self {
        Self {
            title: action.title.clone(),
            action: String::new(),
            ..Self::of_actions(&[action], today)
        }
    }

    /// Returns the delay, or the age of a finding without a plan.
    pub fn warning(&self) -> &str {
        if self.delay.is_empty() { &self.age } else { &self.delay }
    }

    /// Returns a line for each open action with its owner. The first one has the row's date, and
    /// the others their own.
    pub fn describe_work(&self) -> Vec<String> {
        let first = join_filled(&[&self.action, &self.owner, &self.finished], " · ");
        let others = self.other_actions.iter().map(|it| {
            join_filled(&[&it.title, &it.owner, &join_filled(&[&it.due, &it.delay], ", ")], " · ")
        });
        [first].into_iter().chain(others).filter(|it| !it.is_empty()).collect()
    }

    /// Returns the remark on its cost: the first figure, or the work that was shelved.
    pub fn cost_warning(&self) -> String {
        join_filled(&[&self.overrun, &self.shelved], ", ")
    }

    fn of_actions(actions: &[&PlanAction], today: Date) -> Self {
        let urgency = |it: &&&PlanAction| {
            Reverse((it.is_open(), it.is_overdue(), !it.describe_delay(today).is_empty(), it.due))
        };
        let Some(lead) = actions.iter().min_by_key(urgency) else { return Self::default() };
        let others = actions.iter().filter(|it| it.is_open() && it.id != lead.id);
        let total = PlanTotal::new(actions.iter().copied());
        let finished =
            actions.iter().filter(|it| !it.is_open() && it.cost.is_some() && it.id != lead.id);
        Self {
            action: lead.describe_fix(),
            other_actions: others.map(|it| Self::of_action(it, today)).collect(),
            finished: match finished.count() {
                0 => String::new(),
                n => tr!("board-n-finished", n = n),
            },
            owner: lead.owner_name.clone(),
            due: if lead.is_open() {
                lead.due.map_or_default(|it| format_near_day(it, today))
            } else {
                tr!("plan-reported-done").to_owned()
            },
            delay: lead.describe_delay(today),
            cost: format_sums(&total.now),
            overrun: total.describe_first(),
            sums: total.now.sums,
            ..Self::default()
        }
    }

    fn of_finding(source: &PageSource<'_>, row: &PlanFinding) -> Self {
        let finding = &row.finding;
        let today = source.plan.day;
        let is_stock = finding.observed_by == ObservationSource::Framework;
        let [fault, sentence] = describe_fault(source, row);
        let mut item = Self {
            finding: Some(finding.id.clone()),
            state: Some(finding.state),
            severity: Some(finding.severity),
            title: finding.title.clone(),
            is_unchecked: !source.brief.checks.is_empty()
                && finding.check.is_none()
                && !finding.questions.is_empty(),
            is_untouched: row.is_untouched(),
            has_failed_check: row.listed.has_failed_check,
            detail: finding.consequence.clone(),
            text: join_filled(&[&sentence, &finding.consequence], " "),
            ..Self::of_actions(&row.work().collect::<Vec<_>>(), today)
        };
        if item.detail.is_empty() {
            item.detail = fault;
        } else if !is_stock {
            item.evidence = fault;
        }
        // Without advice, the fix only repeats the finding.
        if finding.next_step.is_empty() && row.work().all(|it| it.title == finding.fix) {
            item.action.clear();
        }
        if finding.state.is_open() && !row.has_plan() {
            item.note_missing_plan(source, row);
        }
        // Otherwise a severe or overdue row would contradict the rating. The other rows say it in
        // place of their date.
        if let Some(recovery) = finding.describe_recovery()
            && (row.has_plan() || !row.listed.is_unworded())
            && !row.is_reported_done()
        {
            item.detail = join_filled(&[&recovery, &item.detail], " ");
            item.text = join_filled(&[&recovery, &item.text], " ");
        }
        if finding.state == FindingState::Accepted {
            item.action = finding.describe_acceptance(today);
            item.owner.clear();
            let dropped = row.actions.iter().filter(|it| it.is_dropped());
            let sum = format_sums(&CostTotal::new(dropped.map(|it| it.cost.as_ref())));
            if !sum.is_empty() {
                item.shelved = tr!("board-shelved", sum = sum);
            }
            tr!("board-accepted").clone_into(&mut item.due);
            if finding.has_acceptance_ended(today) {
                tr!("board-acceptance-ended").clone_into(&mut item.age);
            }
        }
        item
    }

    /// Says why an open finding has no date, and what has happened to it so far.
    fn note_missing_plan(&mut self, source: &PageSource<'_>, row: &PlanFinding) {
        let PlanFinding { finding, listed, .. } = row;
        if finding.has_recovered && listed.is_unworded() {
            self.due = tr!("board-recovered", level = &finding.level);
            return;
        }
        tr!("board-no-plan").clone_into(&mut self.due);
        let today = source.plan.day;
        let opened = listed.change.as_ref().map_or(&listed.opened, |it| &it.occasion);
        let mut better = source.brief.moved.iter().filter(|it| it.is_better);
        // The suggested fix may have been done, and the rest is a new task.
        if row.is_untouched() && better.any(|it| finding.questions.first() == Some(&it.question)) {
            let credit = tr!("board-better-than", last = source.previous_name());
            self.action = join_filled(&[&credit, &self.action], " ");
        } else if !finding.is_proposed
            && today.days_since_epoch() - opened.day.days_since_epoch() > 31
        {
            self.age = tr!("board-open-for", span = format_span(opened.day, today));
        } else if !source.was_by_then(&listed.opened)
            && !source.review.is_imported()
            && !is_known_gap(source, listed)
        {
            tr!("board-new").clone_into(&mut self.age);
        }
    }
}

/// Returns the observation of a finding, and the sentence that stands below its title.
fn describe_fault(source: &PageSource<'_>, row: &PlanFinding) -> [String; 2] {
    let (finding, today) = (&row.finding, source.plan.day);
    let rated = local_time::judged_on(source.review);
    let later = finding.check.as_ref().filter(|it| it.date > rated);
    let before = source.workspace.compared_review(source.review).map(local_time::judged_on);
    let is_old = |day| Some(day) <= before && before < Some(rated);
    let dated = later.or_else(|| finding.check.as_ref().filter(|it| is_old(it.date)));
    let is_news = finding.check.as_ref().is_some_and(|it| !it.retests.is_empty())
        && finding.checks.len() > 1
        && row.listed.has_failed_check;
    let mut fault = with_full_stop(&finding.observation);
    let mut sentence = finding.sentence.clone();
    if row.is_reported_done() && !fault.is_empty() {
        // Beside “Reported done”, it would read as a failed retest.
        fault = tr!("brief-observed-earlier", text = &finding.observation);
        sentence.clone_from(&fault);
    } else if let Some(check) = dated.filter(|it| it.seen == finding.observation) {
        fault = tr!("board-checked-on", day = format_near_day(check.date, today), text = fault);
        sentence.clone_from(&fault);
    }
    // A title that a person wrote says what is wrong.
    if !row.listed.title.is_empty() && later.is_none() && !is_news {
        sentence.clear();
    }
    [fault, sentence]
}

/// Returns whether `finding` only names a gap that the previous review had at the same level. It
/// has moved up among the worst, and “new” would say that something went wrong since.
fn is_known_gap(source: &PageSource<'_>, finding: &ListedFinding) -> bool {
    let previous = source.workspace.compared_review(source.review);
    let Some((previous, framework)) =
        previous.and_then(|it| Some((it, source.workspace.framework_of(it)?)))
    else {
        return false;
    };
    let is_same = |gap: &Shortfall| {
        finding.questions.first() == Some(&gap.question)
            && finding.shortfall.as_ref() == Some(&gap.level)
    };
    finding.is_unworded()
        && !finding.has_failed_check
        && previous.shortfalls(framework).iter().any(is_same)
}

/// Returns the open and accepted findings by severity. Among equals, failed checks come first, and
/// then those that a person has worked on. The other open actions follow, the delayed and the
/// costliest first.
pub(super) fn list_open(source: &PageSource<'_>) -> Vec<OpenItem> {
    let plan = source.plan;
    let findings = plan.findings.iter().filter(|it| it.finding.state != FindingState::Fixed);
    let mut items: Vec<_> = findings.map(|it| OpenItem::of_finding(source, it)).collect();
    items.sort_by_key(|it| (Reverse(it.severity), !it.has_failed_check, it.is_untouched));
    let mut others: Vec<_> = plan.other_actions.iter().filter(|it| it.is_open()).collect();
    others.sort_by_key(|it| {
        (it.describe_delay(plan.day).is_empty(), Reverse(it.cost.as_ref().map(|cost| cost.cents)))
    });
    items.extend(others.into_iter().map(|it| OpenItem::of_action(it, plan.day)));
    items
}
