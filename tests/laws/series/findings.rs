//! The facilitator's work on checks and findings, which is the same on any day.

use muster_base::{
    ids::{ActionId, Name, NodeId, ReviewId},
    time::Date,
};
use muster_model::{
    content::{
        action::{ActionEntry, ActionState, AddressedFinding},
        finding::{FindingEntry, FindingState},
    },
    findings::{ChangeFinding, CheckRelation, DeleteFinding, RecordCheck},
    plan::{ChangeActions, SetActionState, SetFindingState},
    rights::refusal::Refusal,
    snapshot::findings::ListedFinding,
};
use muster_scoring::answer::judgement::{Check, CheckMethod, Severity};

use super::Series;
use crate::{
    ledger::{Finding, Judged, Task},
    list, words,
};

/// The reason for accepting a risk.
pub(crate) const ACCEPTANCE: &str = "The site will close";

impl Series {
    /// Takes up to `most` random steps, and holds the tenth law against each.
    pub(super) fn work_on_findings(&mut self, review: ReviewId, most: usize) {
        self.read_list(review);
        for _ in 0..self.rng.below(most + 1) {
            let before = self.snapshot();
            let checks = self.ledger.latest_checks.clone();
            let step = self.take_step(review);
            self.note_event(step);
            self.read_list(review);
            if checks == self.ledger.latest_checks {
                list::no_finding_changes_a_rating(&before, &self.snapshot());
            }
        }
    }

    /// Notes Muster's proposals and suggested severities, and compares the rest of the list with
    /// the ledger.
    pub(super) fn read_list(&mut self, review: ReviewId) {
        let workspace = self.snapshot();
        let list = workspace.findings(&workspace.reviews[&review]);
        let proposed = list.findings.iter().filter(|it| it.is_proposed);
        self.ledger.proposals = proposed.map(|it| (it.id.clone(), self.new_finding(it))).collect();
        for (id, finding) in self.ledger.findings.iter_mut().filter(|(_, it)| !it.has_own_severity)
        {
            finding.severity = list.get(id).expect("law 10: a finding has vanished").severity;
        }
        list::a_check_is_listed_at_once(&list, &self.ledger);
        list::no_finding_changes_without_a_click(&list, &self.ledger);
    }

    /// Notes the numbers that finishing `review` has given. All others must stay.
    pub(super) fn read_numbers(&mut self, review: ReviewId) {
        let workspace = self.snapshot();
        let mut new = workspace.findings(&workspace.reviews[&review]).findings;
        new.retain(|it| it.opened.review == review && !it.opened.is_after_review);
        new.sort_by_key(|it| it.number);
        let weights = new.iter().map(|it| (it.state() != FindingState::Fixed, it.severity));
        assert!(weights.rev().is_sorted(), "the worst new finding has the lowest number: {new:?}");
        for finding in new {
            let noted = self.ledger.findings.get_mut(&finding.id).unwrap();
            assert_eq!(
                noted.opened_after + 1,
                self.ledger.finished,
                "law 15: it was signed before"
            );
            noted.number = finding.number;
        }
    }

    fn new_finding(&self, listed: &ListedFinding) -> Finding {
        // It is known if the proposal is to reopen it.
        let known = self.ledger.findings.get(&listed.id);
        Finding {
            number: listed.number,
            severity: listed.severity,
            has_own_severity: known.is_some_and(|it| it.has_own_severity),
            questions: listed.questions.clone(),
            state: FindingState::Open,
            opened_after: known.map_or(self.ledger.finished, |it| it.opened_after),
            changed_on: self.ledger.day,
            changed_after: self.ledger.finished,
        }
    }

    /// Returns the name of the step.
    fn take_step(&mut self, review: ReviewId) -> &'static str {
        let mut listed = Vec::from_iter(self.ledger.listed());
        // In a long list, few findings would be touched twice.
        if self.rng.once_in(2) {
            listed.sort_by_key(|(id, it)| (!self.touched.contains(id), it.number));
            listed.truncate(3);
        }
        let Some((id, finding)) = self.rng.one_of(&listed) else {
            return self.add_finding(review, None);
        };
        self.touched.insert(id.clone());
        match (self.rng.below(12), finding.questions.first()) {
            (0, question) => self.add_finding(review, question),
            (1, _) => self.add_finding(review, None),
            (2, _) => self.delete_finding(review, id),
            (3 | 4, Some(question)) => {
                let level = self.any_level(question);
                let check = self.note_check(review, question, level);
                self.commit(&check);
                "check"
            }
            (5, _) => {
                let entries = vec![FindingEntry::Severity(Severity::Critical)];
                self.commit(&ChangeFinding { review, id: id.clone(), entries });
                self.ledger.take_proposal(id);
                let edited = self.ledger.findings.get_mut(id).unwrap();
                edited.severity = Severity::Critical;
                edited.has_own_severity = true;
                "edit"
            }
            _ if !finding.state.is_open() => {
                self.set_state(&SetFindingState::new(review, id.clone(), FindingState::Open));
                "reopen"
            }
            (6, _) => {
                let accept = SetFindingState::new(review, id.clone(), FindingState::Accepted);
                self.set_state(&SetFindingState { reason: ACCEPTANCE.to_owned(), ..accept });
                "accept"
            }
            (7, _) => self.tick_action(review, id),
            _ => self.tick_finding(review, id),
        }
    }

    fn add_finding(&mut self, review: ReviewId, beside: Option<&NodeId>) -> &'static str {
        let id: Name = format!("own{}", self.next_number()).parse().unwrap();
        let questions = match beside {
            Some(question) => vec![question.clone()],
            None => Vec::from_iter(self.some_questions(2)),
        };
        // Titles have 5 to 20 words, and observations 10 to 80.
        let length = usize::try_from(self.serial).unwrap() * 37;
        let entries = vec![
            FindingEntry::Title(words::write(id.as_str(), 5 + length % 16)),
            FindingEntry::Observation(words::write(id.as_str(), 10 + length % 71)),
            FindingEntry::Consequence(words::write(id.as_str(), 10 + length % 23)),
            FindingEntry::Questions(questions.clone()),
        ];
        self.commit(&ChangeFinding { review, id: id.clone(), entries });
        let workspace = self.snapshot();
        let added =
            self.new_finding(workspace.findings(&workspace.reviews[&review]).get(&id).unwrap());
        self.ledger.findings.insert(id, Finding { questions, ..added });
        if beside.is_some() { "add on the same question" } else { "add" }
    }

    fn delete_finding(&mut self, review: ReviewId, id: &Name) -> &'static str {
        let step =
            match (self.ledger.proposals.contains_key(id), self.ledger.findings.contains_key(id)) {
                (true, true) => "keep as fixed",
                (true, false) => "delete a proposal",
                (false, _) => "delete",
            };
        self.commit(&DeleteFinding {
            review,
            id: id.clone(),
            reason: "It was a mistake".to_owned(),
        });
        self.ledger.delete_finding(id);
        step
    }

    fn set_state(&mut self, intent: &SetFindingState) {
        self.commit(intent);
        self.ledger.set_state(&intent.id, intent.state);
    }

    /// Returns whether a tick is refused without a retest. After a passed check, either is right.
    fn needs_retest(&mut self, review: ReviewId, id: &Name) -> bool {
        let tick = SetFindingState::new(review, id.clone(), FindingState::Fixed);
        let is_refused = self.prepare(&tick) == Err(Refusal::NeedsRetest);
        let workspace = self.snapshot();
        let list = workspace.findings(&workspace.reviews[&review]);
        // `record` holds that each check is with the right finding.
        match list.get(id).unwrap().checks.iter().find(|it| it.stands()) {
            Some(own) => {
                assert!(is_refused || !self.ledger.has_failed_check(&own.question), "law 3: {id}");
            }
            None => assert!(!is_refused, "{id} was never checked"),
        }
        is_refused
    }

    fn tick_finding(&mut self, review: ReviewId, id: &Name) -> &'static str {
        let mut tick = SetFindingState::new(review, id.clone(), FindingState::Fixed);
        if !self.needs_retest(review, id) {
            self.set_state(&tick);
            return "tick";
        }
        let question = &self.ledger.listed()[id].questions[0];
        if self.rng.once_in(2) {
            tick.retest =
                Some(self.note_check(review, question, self.ledger.levels(question).len() - 1));
            self.set_state(&tick);
            return "tick with a retest";
        }
        tick.state = FindingState::Open;
        tick.retest = Some(self.note_check(review, question, 0));
        self.set_state(&tick);
        let tasks = self.ledger.tasks_of(id);
        if tasks.iter().all(|it| !it.is_open()) {
            for task in tasks.into_iter().filter(|it| !it.is_dropped()) {
                task.state = ActionState::Open;
            }
        }
        "still open"
    }

    /// Completes one action of an open finding. The last one fixes it, unless it needs a retest.
    fn tick_action(&mut self, review: ReviewId, id: &Name) -> &'static str {
        if self.ledger.tasks_of(id).iter().all(|it| !it.is_open()) {
            self.plan_actions(review, vec![id.clone()]);
        }
        let needs_retest = self.needs_retest(review, id);
        let state = ActionState::Done(Some(self.ledger.day));
        let mut open = self.ledger.tasks_of(id);
        open.retain(|it| it.is_open());
        let action = open[0].id;
        let step = if open.len() == 1 && !needs_retest {
            self.ledger.set_state(id, FindingState::Fixed);
            "tick the last action"
        } else {
            open[0].state = state;
            "report as done"
        };
        self.commit(&SetActionState { review, action, state });
        step
    }

    /// Notes a check that retests the one before it in the ledger, and returns the intent that records it.
    pub(super) fn note_check(
        &mut self,
        review: ReviewId,
        question: &NodeId,
        level: usize,
    ) -> RecordCheck {
        let check = Check {
            level: self.ledger.levels(question)[level].id.clone(),
            method: [CheckMethod::Tested, CheckMethod::Document][self.rng.below(2)],
            seen: {
                let number = usize::try_from(self.next_number()).unwrap();
                words::write(&number.to_string(), 10 + number * 37 % 71) + "."
            },
            date: self.ledger.day,
            by: self.snapshot().me.unwrap(),
            evidence: Vec::new(),
        };
        let judged = Judged { value: check.clone(), round: self.ledger.round };
        self.ledger.latest_checks.insert(question.clone(), judged);
        self.ledger.below_check.remove(question);
        self.ledger.seen.entry(question.clone()).or_default().push(check.seen.clone());
        let Check { level, method, seen, date, .. } = check;
        let workspace = self.snapshot();
        let list = workspace.findings(&workspace.reviews[&review]);
        let standing: std::collections::BTreeSet<_> =
            list.checks.standing(question).map(|it| it.id).collect();
        // A retest takes the proposal of the check before it.
        for id in &standing {
            if let Some(retested) =
                list.finding_of_check(*id).filter(|it| it.is_proposed && it.change.is_none())
            {
                self.ledger.proposals.insert(retested.id.clone(), self.new_finding(retested));
                self.ledger.take_proposal(&retested.id);
            }
        }
        let relation = CheckRelation::Retest(standing);
        RecordCheck {
            method,
            relation,
            ..RecordCheck::new(review, question.clone(), level, seen, date)
        }
    }

    pub(super) fn check_questions(&mut self, review: ReviewId, most: usize) {
        for question in self.some_questions(most) {
            let level = self.any_level(&question);
            let check = self.note_check(review, &question, level);
            self.commit(&check);
        }
    }

    pub(super) fn new_task(&mut self, finding: Option<Name>) -> Task {
        let number = self.next_number();
        let days = [30, 182, 500][self.rng.below(3)];
        Task {
            id: ActionId::from_bytes(number.to_le_bytes()),
            title: format!("Task {number}"),
            finding,
            due: Date::of_days(self.ledger.day.days_since_epoch() + days),
            cost: self.draw_cost(),
            state: ActionState::Open,
            follows_finding: false,
        }
    }

    /// Adds an action to each of `findings`.
    pub(super) fn plan_actions(&mut self, review: ReviewId, findings: Vec<Name>) {
        let mut entries = Vec::new();
        for id in findings {
            self.ledger.take_proposal(&id);
            let task = self.new_task(Some(id.clone()));
            let fields = [
                ActionEntry::Title(task.title.clone()),
                ActionEntry::Due(Some(task.due)),
                ActionEntry::Cost(task.cost.clone()),
                ActionEntry::Finding(Some(AddressedFinding { id, aim: None })),
            ];
            entries.extend(fields.map(|it| (task.id, it)));
            self.ledger.tasks.push(task);
        }
        self.commit(&ChangeActions { assessment: self.assessment, review: Some(review), entries });
    }
}
