//! The findings and actions as the facilitator left them, and the figures that every output has to
//! show.

use std::collections::BTreeMap;

use muster_base::{
    ids::{Name, NodeId},
    money::CostTotal,
    time::Date,
};
use muster_core::text::money::format_sums;
use muster_model::content::{action::ActionState, finding::FindingState};
use muster_scoring::answer::judgement::{Check, Severity};

use super::{Ledger, Round, Task};

#[derive(Debug, Clone)]
pub(crate) struct Finding {
    pub(crate) number: usize,
    pub(crate) severity: Severity,
    /// Whether a person chose it. Otherwise it follows the rating.
    pub(crate) has_own_severity: bool,
    pub(crate) questions: Vec<NodeId>,
    /// Number of the reviews that were finished when it was opened.
    pub(crate) opened_after: usize,
    pub(crate) state: FindingState,
    /// The day on which it got that state.
    pub(crate) changed_on: Date,
    /// Number of the reviews that were finished by then.
    pub(crate) changed_after: usize,
}

/// The last time that a finding about a question was fixed or deleted.
#[derive(Debug, Clone)]
pub(crate) struct Closing {
    /// The review in view of whose ratings it was closed.
    pub(crate) round: usize,
    pub(crate) day: Date,
    pub(crate) check: Option<Check>,
}

impl Ledger {
    /// Returns the findings with the proposals.
    pub(crate) fn listed(&self) -> BTreeMap<Name, Finding> {
        self.findings.clone().into_iter().chain(self.proposals.clone()).collect()
    }

    /// Takes the proposal `id`, if it is one. A finding that fails again needs a new fix.
    pub(crate) fn take_proposal(&mut self, id: &Name) {
        if let Some(proposal) = self.proposals.remove(id) {
            self.findings.insert(id.clone(), proposal);
            self.detach_tasks(id);
        }
    }

    pub(crate) fn tasks_of(&mut self, id: &Name) -> Vec<&mut Task> {
        self.tasks.iter_mut().filter(|it| it.finding.as_ref() == Some(id)).collect()
    }

    fn detach_tasks(&mut self, id: &Name) {
        for task in self.tasks_of(id) {
            task.finding = None;
        }
    }

    /// Gives a finding another state. Its open tasks, and those that were closed with it, follow.
    pub(crate) fn set_state(&mut self, id: &Name, state: FindingState) {
        self.take_proposal(id);
        let day = self.day;
        let finding = self.findings.get_mut(id).unwrap();
        finding.state = state;
        finding.changed_on = day;
        finding.changed_after = self.finished;
        for task in self.tasks_of(id).into_iter().filter(|it| it.is_open() || it.follows_finding) {
            task.follows_finding = !state.is_open();
            task.state = match state {
                FindingState::Open => ActionState::Open,
                FindingState::Accepted => ActionState::Dropped(Some(day)),
                FindingState::Fixed => ActionState::Done(Some(day)),
            };
        }
        if state == FindingState::Fixed {
            // The ratings that are still to come will show whether the fix has worked.
            self.note_closing(id, self.round - usize::from(self.is_collecting));
        }
    }

    /// Deletes a finding, or only the proposal to open or reopen it.
    pub(crate) fn delete_finding(&mut self, id: &Name) {
        if self.listed()[id].state != FindingState::Fixed {
            self.note_closing(id, self.round);
        }
        self.removed.extend(self.listed()[id].questions.clone());
        if self.proposals.remove(id).is_none() {
            self.findings.remove(id);
            self.detach_tasks(id);
        }
    }

    fn note_closing(&mut self, id: &Name, round: usize) {
        for question in &self.listed()[id].questions {
            let check = self.latest_checks.get(question).map(|it| it.value.clone());
            let closing = Closing { round, day: self.day, check };
            // A fix doesn't undo the removal of another finding about the same question.
            let is_removed = self.closings.get(question).is_some_and(|it| it.round > round);
            // Nor does it turn down the proposal that a failed check has made beside it.
            let has_other = self
                .proposals
                .iter()
                .any(|(other, it)| other != id && it.questions.contains(question));
            if !is_removed && !has_other {
                self.closings.insert(question.clone(), closing);
            }
        }
    }
}

/// The findings and tasks that are open, or were finished since the review before the one shown.
pub(crate) struct Covered<'a> {
    pub(crate) today: &'a Ledger,
    pub(crate) findings: BTreeMap<Name, Finding>,
    pub(crate) tasks: Vec<Task>,
}

impl<'a> Covered<'a> {
    pub(crate) fn new(today: &'a Ledger, shown: &Round) -> Self {
        let mut findings = today.listed();
        findings.retain(|_, it| {
            it.state != FindingState::Fixed || it.changed_after >= shown.ledger.round
        });
        let mut tasks = today.tasks.clone();
        for task in &mut tasks {
            task.finding.take_if(|it| today.proposals.contains_key(it));
        }
        tasks.retain(|task| match &task.finding {
            Some(id) => findings.contains_key(id),
            None => task.is_open() || task.state.closed_on() >= shown.ledger.previous_day,
        });
        Self { today, findings, tasks }
    }

    pub(crate) fn count(&self, state: FindingState) -> usize {
        self.findings.values().filter(|it| it.state == state).count()
    }

    pub(crate) fn count_critical(&self) -> usize {
        self.findings
            .values()
            .filter(|it| it.state.is_open() && it.severity == Severity::Critical)
            .count()
    }

    /// Counts the tasks that are done, dropped, overdue and not yet due.
    pub(crate) fn count_tasks(&self) -> [usize; 4] {
        let mut counts = [0; 4];
        for task in &self.tasks {
            counts[match task.state {
                ActionState::Done(_) => 0,
                ActionState::Dropped(_) => 1,
                ActionState::Open | ActionState::InProgress => {
                    2 + usize::from(task.due >= self.today.day)
                }
            }] += 1;
        }
        counts
    }

    /// Returns the tasks of a finding that weren't dropped.
    pub(crate) fn work_on(&self, id: &Name) -> Vec<&Task> {
        self.tasks.iter().filter(|it| it.finding.as_ref() == Some(id) && !it.is_dropped()).collect()
    }

    /// Returns the cost of `tasks`, and “was …” if those with a cost first had another.
    pub(crate) fn add_costs(&self, tasks: &[&Task]) -> [String; 2] {
        let priced = tasks.iter().filter(|it| it.cost.is_some());
        let first: Vec<_> = priced.clone().map(|it| self.today.estimate(it).cost).collect();
        let first = CostTotal::new(first.iter().map(Option::as_ref));
        let now = CostTotal::new(priced.map(|it| it.cost.as_ref()));
        let was = if first == now { String::new() } else { format!("was {}", format_sums(&first)) };
        [format_sums(&now), was]
    }

    /// Returns the one total as it is printed.
    pub(crate) fn total(&self) -> String {
        let tasks: Vec<_> = self.tasks.iter().filter(|it| !it.is_dropped()).collect();
        let lacks_cost = tasks.iter().any(|it| it.cost.is_none())
            || self
                .findings
                .iter()
                .any(|(id, it)| it.state.is_open() && self.work_on(id).is_empty());
        let [mut total, was] = self.add_costs(&tasks);
        if lacks_cost && !total.is_empty() {
            total.insert_str(0, "at least ");
        }
        if was.is_empty() { total } else { format!("{total}, {was}") }
    }
}
