//! The work between two reviews: actions are postponed, repriced and added, routines are done,
//! findings are closed.

use muster_base::{
    exact::Exact,
    ids::{ActionId, ReviewId},
    money::Money,
    time::Date,
};
use muster_model::{
    content::{
        action::{self, ActionEntry},
        edit::Edit,
    },
    plan::{CompleteRoutine, RequestDecision},
};

use super::{Period, Series};
use crate::ledger::RepeatedTask;

impl Series {
    pub(super) fn draw_cost(&mut self) -> Option<Money> {
        let currency = if self.rng.once_in(6) { "CHF" } else { "EUR" };
        let text = format!("{}.{}0 {currency}", self.rng.below(90_000), self.rng.below(10));
        (!self.rng.once_in(4)).then(|| text.parse().unwrap())
    }

    /// Draws yesterday, today, or a day further away.
    fn draw_due(&mut self) -> Date {
        Date::of_days(self.ledger.day.days_since_epoch() + [-20, -1, 0, 90][self.rng.below(4)])
    }

    pub(super) fn follow_up(&mut self, review: ReviewId, period: Period) {
        self.change_tasks();
        self.run_routines();
        if self.rng.once_in(2) {
            let text = format!("Approve budget {}", self.ledger.round);
            self.ledger.request = Some((text.clone(), self.ledger.day));
            self.commit(&RequestDecision { review, text });
        }
        if period == Period::Eventful && self.rng.once_in(2) {
            self.check_questions(review, 3);
        }
        self.work_on_findings(review, if period == Period::Calm { 0 } else { 8 });
        self.note_estimates();
    }

    /// Gives some of the new tasks another date and cost, up to a week after they were entered.
    pub(super) fn correct_estimates(&mut self) {
        self.pass_days(&[0, 1, 7]);
        let mut tasks = std::mem::take(&mut self.ledger.tasks);
        for task in &mut tasks {
            if !self.ledger.estimates.contains_key(&task.id) && self.rng.once_in(3) {
                task.due = self.draw_due();
                task.cost = self.draw_cost();
                let entries =
                    [ActionEntry::Due(Some(task.due)), ActionEntry::Cost(task.cost.clone())];
                self.write([Edit::Plan {
                    assessment: self.assessment,
                    entries: entries.map(|it| (task.id, it)).into(),
                }]);
            }
        }
        self.ledger.tasks = tasks;
        self.note_estimates();
    }

    fn note_estimates(&mut self) {
        for task in &self.ledger.tasks {
            let first = self.ledger.estimates.entry(task.id).or_default();
            first.due.get_or_insert(task.due);
            first.cost = first.cost.take().or_else(|| task.cost.clone());
        }
    }

    fn change_tasks(&mut self) {
        let mut tasks = std::mem::take(&mut self.ledger.tasks);
        let mut entries = Vec::new();
        let known = tasks.len();
        if self.rng.once_in(3) {
            let task = self.new_task(None);
            entries.push((task.id, ActionEntry::Title(task.title.clone())));
            tasks.push(task);
        }
        for (nth, task) in tasks.iter_mut().enumerate() {
            if nth == known || (task.is_open() && self.rng.once_in(3)) {
                task.due = self.draw_due();
                task.cost = self.draw_cost();
                entries.extend(
                    [ActionEntry::Due(Some(task.due)), ActionEntry::Cost(task.cost.clone())]
                        .map(|it| (task.id, it)),
                );
            }
        }
        self.ledger.tasks = tasks;
        self.note_estimates();
        if !entries.is_empty() {
            self.write([Edit::Plan { assessment: self.assessment, entries }]);
        }
    }

    /// Adds the next routine that the pack offers, and completes some.
    fn run_routines(&mut self) {
        let framework = self.ledger.framework.clone();
        let assessment = self.assessment;
        let mut routines = std::mem::take(&mut self.ledger.routines);
        if let Some(offer) = action::offered_routines(&framework, None).get(routines.len()) {
            let id = ActionId::from_bytes([255 - u8::try_from(routines.len()).unwrap(); 16]);
            let due = self.draw_due();
            let entries = action::routine_entries(&framework, offer, due)
                .into_iter()
                .map(|it| (id, it))
                .collect();
            self.write([Edit::Plan { assessment, entries }]);
            routines.push(RepeatedTask {
                id,
                title: framework.localized(&offer.text).to_owned(),
                due,
                figures: Vec::new(),
            });
        }
        for routine in &mut routines {
            if self.rng.once_in(2) {
                continue;
            }
            let workspace = self.snapshot();
            let day = self.ledger.day;
            let stored =
                workspace.plans[&assessment].actions[&routine.id].routine.as_ref().unwrap();
            let figure = (stored.figure.is_some() && !self.rng.once_in(4))
                .then(|| Exact::count(self.rng.below(101)));
            routine.figures.extend(figure.clone().map(|it| (day, it)));
            routine.due = day.plus_months(stored.months.into()).unwrap();
            self.commit(&CompleteRoutine { assessment, routine: routine.id, day, figure });
        }
        self.ledger.routines = routines;
    }
}
