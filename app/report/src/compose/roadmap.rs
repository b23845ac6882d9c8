//! The roadmap: first what can hurt most, then what a certificate and the next tier need, then the
//! next few gaps, and the routines.
//!
//! **Invariant:** it has every open finding and action once. Of the steps that no one has planned
//! it has the first few, and counts the others.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::NodeId;
use muster_core::{
    brief::{Brief, Step},
    finding::suggest_fix,
    plan::{PlanAction, PlanFinding, PlanRoutine, PlanView, RoutineRun},
    text::{
        i18n::tr,
        labels::{self, join_filled},
    },
};
use muster_model::{content::finding::FindingState, snapshot::findings::Shortfall};
use muster_scoring::{answer::judgement::Severity, framework::Node};

use super::{
    ReportFacts, columns, compact_table,
    work::{WorkRow, name_finding, work_table},
};
use crate::document::{Block, CellAlign, DocumentCell, LineStyle};

/// Maximum numbers of unplanned steps: against critical and high gaps, towards the next tier, and
/// after that.
const MAX_URGENT: usize = 8;
const MAX_FOR_TIER: usize = 4;
const MAX_LATER: usize = 3;

/// A part of the roadmap.
#[derive(Default)]
struct Phase<'a> {
    /// The work on findings, and other actions.
    planned: Vec<WorkRow<'a>>,
    suggested: Vec<WorkRow<'a>>,
}

pub(super) fn compose_roadmap(facts: &ReportFacts) -> Vec<Block> {
    let plan = &facts.plan;
    let brief = facts.brief.as_ref();
    let next_tier = brief.and_then(|it| it.explanation.next_tier.as_ref());
    let [urgent, clauses, for_tier, later] = sort_into_phases(facts);
    let mut out = Vec::new();
    out.extend(urgent.compose(plan, tr!("reports-phase-urgent"), MAX_URGENT));
    out.extend(clauses.compose(plan, tr!("reports-phase-clauses"), usize::MAX));
    if let Some(tier) = next_tier {
        let heading = if out.is_empty() {
            tr!("reports-phase-tier-first", tier = tier)
        } else {
            tr!("reports-phase-tier", tier = tier)
        };
        out.extend(for_tier.compose(plan, &heading, MAX_FOR_TIER));
    }
    let (heading, room) = if out.is_empty() {
        (tr!("reports-phase-only"), MAX_URGENT)
    } else {
        (tr!("reports-phase-later"), MAX_LATER)
    };
    out.extend(later.compose(plan, heading, room));
    if !out.is_empty() {
        out.insert(0, Block::Text(join_filled(&[&sum_up(plan), tr!("reports-suggestions")], " ")));
    }
    if let Some(table) = routine_table(facts) {
        out.extend([Block::Heading(tr!("board-routines").to_owned()), table]);
    }
    out
}

fn sort_into_phases(facts: &ReportFacts) -> [Phase<'_>; 4] {
    let [urgent, clauses, for_tier, later] = [0, 1, 2, 3];
    let mut phases = BTreeMap::<u8, Phase<'_>>::new();
    let gaps = facts.brief.as_ref().map_or(&[][..], |it| &it.page.gaps.all);
    let steps = facts.brief.as_ref().map_or_default(steps_to_tier);
    let severity_of = |id: &NodeId| gaps.iter().find(|it| it.question == *id).map(|it| it.severity);
    // Planned or not, a piece of work is in the same phase.
    let phase_of = |severity, question: Option<&NodeId>| match question {
        _ if severity >= Some(Severity::High) => urgent,
        Some(id) if facts.full_framework.node(id).is_some_and(Node::is_clause) => clauses,
        Some(id) if steps.iter().any(|it| it.question == *id) => for_tier,
        Some(_) | None => later,
    };
    let mut listed = BTreeSet::new();
    for row in &facts.plan.findings {
        let finding = &row.finding;
        let questions = finding.questions.iter().map(Some).chain([None]);
        let first = questions.map(|it| phase_of(Some(finding.severity), it)).min();
        let phase = first.filter(|_| finding.state.is_open()).unwrap_or(later);
        phases.entry(phase).or_default().planned.extend(finding_rows(row));
        if finding.state != FindingState::Fixed {
            listed.extend(&finding.questions);
        }
    }
    // An action that was planned for a subject takes the place of its suggestion.
    for action in facts.plan.other_actions.iter().filter(|it| it.is_open()) {
        let severity = action.node.as_ref().and_then(severity_of);
        let row = WorkRow { severity, ..WorkRow::of_action(action) };
        phases.entry(phase_of(severity, action.node.as_ref())).or_default().planned.push(row);
        listed.extend(&action.node);
    }
    for gap in gaps {
        let phase = phase_of(Some(gap.severity), Some(&gap.question));
        if phase != for_tier && listed.insert(&gap.question) {
            phases.entry(phase).or_default().suggested.extend(gap_row(facts, gap));
        }
    }
    for step in steps.iter().filter(|it| listed.insert(&it.question)) {
        let subject = facts.values.iter().find(|it| it.id == step.question);
        let subject = subject.map_or(&step.title, |it| &it.subject);
        let row = step_row(severity_of(&step.question), &step.fix, subject);
        phases.entry(for_tier).or_default().suggested.push(row);
    }
    [urgent, clauses, for_tier, later].map(|it| phases.remove(&it).unwrap_or_default())
}

/// Returns the steps to the next tier, except those that were taken since the rating.
fn steps_to_tier(brief: &Brief) -> Vec<&Step> {
    let Brief { page, explanation, .. } = brief;
    let is_current = |step: &&Step| {
        !page.recovered.contains(&step.question)
            && (brief.finding_state(&step.question) != Some(FindingState::Fixed)
                || page.gaps.all.iter().any(|it| it.question == step.question))
    };
    explanation
        .steps
        .iter()
        .filter(|_| explanation.next_tier.is_some())
        .filter(is_current)
        .collect()
}

/// Returns a row for each open action of a finding, or one that asks for its confirmation.
fn finding_rows(row: &PlanFinding) -> Vec<WorkRow<'_>> {
    let finding = &row.finding;
    let severity = Some(finding.severity);
    let subject = match finding.state {
        FindingState::Open => {
            tr!("board-finding-titled", n = finding.number, title = &finding.title)
        }
        FindingState::Accepted | FindingState::Fixed => name_finding(row),
    };
    if row.is_reported_done() {
        let title = tr!("reports-confirm-done").to_owned();
        return vec![WorkRow { severity, title, subject, action: None }];
    }
    // Without advice, a suggestion only repeats the finding.
    if row.suggestion.is_some() && finding.next_step.is_empty() {
        let title = tr!("board-no-plan").to_owned();
        return vec![WorkRow { severity, title, subject, action: None }];
    }
    let describe =
        |action| WorkRow { severity, subject: subject.clone(), ..WorkRow::of_action(action) };
    row.work().filter(|it| it.is_open()).map(describe).collect()
}

fn gap_row<'a>(facts: &ReportFacts, gap: &Shortfall) -> Option<WorkRow<'a>> {
    let framework = &facts.full_framework;
    let question = framework.node(&gap.question)?;
    let fix = suggest_fix(framework, question, &gap.level).unwrap_or_default();
    Some(step_row(Some(gap.severity), &fix, &labels::question_subject(framework, question)))
}

/// A framework without advice has no `fix`, so the subject names the step.
fn step_row<'a>(severity: Option<Severity>, fix: &str, subject: &str) -> WorkRow<'a> {
    let [title, subject] = if fix.is_empty() { [subject, ""] } else { [fix, subject] };
    WorkRow { severity, title: title.to_owned(), subject: subject.to_owned(), action: None }
}

impl Phase<'_> {
    /// Composes heading and table, with up to `room` suggestions; nothing if the phase is empty.
    fn compose(mut self, plan: &PlanView, heading: &str, room: usize) -> Vec<Block> {
        let left_out = self.suggested.len().saturating_sub(room);
        self.planned.extend(self.suggested.into_iter().take(room));
        self.planned.sort_by_key(|it| Reverse(it.severity));
        let Some(table) = work_table(plan, self.planned) else { return Vec::new() };
        let mut out = vec![Block::Heading(heading.to_owned()), table];
        out.extend((left_out > 0).then(|| Block::Aside(tr!("reports-more-steps", n = left_out))));
        out
    }
}

/// Counts the actions by their state, and states their total cost; empty if there are none.
fn sum_up(plan: &PlanView) -> String {
    let n = plan.actions().count();
    if n == 0 {
        return String::new();
    }
    let counts = plan.counts();
    let open = plan.actions().filter(|it| PlanAction::is_open(it)).count();
    let mut sentences = vec![tr!(
        "reports-actions",
        n = n,
        done = counts.done,
        dropped = counts.dropped,
        open = open
    )];
    if counts.overdue > 0 {
        let day = labels::format_day(plan.day);
        sentences.push(tr!("reports-actions-late", n = counts.overdue, day = day));
    }
    let total = plan.total().describe_now();
    if !total.is_empty() {
        sentences.push(format!("{}.", tr!("plan-total", sum = total)));
    }
    sentences.join(" ")
}

/// Lists the routines that the team has taken.
fn routine_table(facts: &ReportFacts) -> Option<Block> {
    let rhythm = |months| DocumentCell::new(labels::capitalize(&labels::rhythm(months)));
    let planned = |routine: &PlanRoutine| {
        let last = routine.history.last().map_or_default(RoutineRun::describe);
        let overdue = routine.days_overdue(facts.plan.day).map(|n| tr!("plan-days-overdue", n = n));
        vec![
            DocumentCell::new(&routine.title).with(LineStyle::Muted, last),
            DocumentCell::new(&routine.owner_name),
            DocumentCell::new(routine.next.map_or_default(labels::format_day))
                .with(LineStyle::Alert, overdue.unwrap_or_default()),
            rhythm(routine.months),
        ]
    };
    let rows = facts.plan.routines.iter().map(planned).collect();
    let header = columns(&[
        (tr!("reports-routine"), 49, CellAlign::Start),
        (tr!("reports-owner"), 15, CellAlign::Start),
        (tr!("reports-due"), 20, CellAlign::Start),
        (tr!("reports-interval"), 18, CellAlign::End),
    ]);
    compact_table(header, rows)
}
