//! The laws of checks, findings and the plan, and a second implementation of the checks that count.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{Name, NodeId},
    money::CostTotal,
};
use muster_core::plan::PlanView;
use muster_model::{
    content::action::{ActionEntry, ActionState},
    snapshot::{
        Workspace,
        findings::{FindingState, ReviewFinding},
    },
};
use muster_scoring::{
    answer::judgement::{Check, Severity},
    score::QuestionValue,
};

use crate::ledger::{Judged, Ledger, Round, Said};

/// A check that failed in an earlier review, with its findings that aren't resolved.
#[derive(Debug, Clone)]
pub(crate) struct Cap {
    check: Judged<Check>,
    findings: BTreeSet<Name>,
}

impl Ledger {
    /// Keeps the checks that count, once all of a review is entered.
    pub(crate) fn settle_checks(&mut self) {
        for (id, cap) in std::mem::take(&mut self.caps) {
            if self.has_new_check(&id) {
                continue;
            }
            if cap.findings.is_subset(&self.resolved) {
                self.checks.remove(&id);
            } else {
                self.checks.insert(id.clone(), cap.check.clone());
                self.caps.insert(id, cap);
            }
        }
        let claimed = Self { checks: BTreeMap::new(), ..self.clone() }.score();
        for (id, check) in self.checks.clone() {
            let (it, level) = (&claimed.questions[&id], self.checked_level(&id).unwrap());
            let scale = self.framework.scale_of(self.framework.node(&id).unwrap()).unwrap();
            let claim =
                it.option.and_then(|n| scale.levels().position(|it| it.id == scale.options[n].id));
            let claim =
                if it.value == QuestionValue::NotApplicable { Some(usize::MAX) } else { claim };
            let gives_way = self.answers[&id].iter().any(|(person, said)| {
                let old = check.answers.get(person).and_then(|it| it.level());
                let new =
                    if *said == Said::NotApplicable { Some(usize::MAX) } else { said.level() };
                let Some((new, claim)) = new.zip(claim) else { return false };
                let is_worse = new.max(claim) < level && old.is_none_or(|old| new < old);
                let is_better = new.min(claim) > level && old.is_some_and(|old| new > old);
                is_worse || (is_better && !self.caps.contains_key(&id))
            });
            if gives_way {
                self.checks.remove(&id);
            }
        }
    }

    /// Notes the caps that the finished review `last` passes on.
    pub(crate) fn carry_caps(&mut self, workspace: &Workspace, last: &Round) {
        let earlier = std::mem::take(&mut self.caps);
        self.resolved.clear();
        for it in findings(workspace, last).iter().filter(|it| it.state != FindingState::Resolved) {
            for id in &it.content.questions {
                let failed = self.checks.get(id).filter(|_| last.falls_short(id));
                if let Some(check) = failed.or(earlier.get(id).map(|it| &it.check)).cloned() {
                    let cap = Cap { check, findings: BTreeSet::new() };
                    self.caps.entry(id.clone()).or_insert(cap).findings.insert(it.id.clone());
                }
            }
        }
    }

    fn has_new_check(&self, question: &NodeId) -> bool {
        self.checks.get(question).is_some_and(|it| it.round == self.round)
    }
}

fn findings(workspace: &Workspace, round: &Round) -> Vec<ReviewFinding> {
    workspace.reviews[&round.review].findings(&round.ledger.framework)
}

/// Holds the laws against a review that has just been finished.
pub(crate) fn check_review(workspace: &Workspace, now: &Round, before: Option<&Round>) {
    let (before, listed) = (before.filter(|it| !it.ledger.is_imported), findings(workspace, now));
    if let Some(before) = before {
        time_alone_raises_no_rating(workspace, now, before);
    }
    checks_outrank_claims(now, &listed);
    work_shortens_the_list(now, before, &listed);
    a_finding_says_what_is_missing_and_what_to_do(workspace, now);
}

fn time_alone_raises_no_rating(workspace: &Workspace, now: &Round, before: &Round) {
    let (new, old) = (&now.ledger, &before.ledger);
    let listed = findings(workspace, now);
    for id in now.shared(before) {
        let is_untouched = new.answers[id] == old.answers[id]
            && new.decisions.get(id) == old.decisions.get(id)
            && !new.has_new_check(id)
            && !listed
                .iter()
                .any(|it| new.resolved.contains(&it.id) && it.content.questions.contains(id));
        assert!(!is_untouched || now.level(id) <= before.level(id), "law 1: {id} rose by itself");
    }
}

fn checks_outrank_claims(now: &Round, listed: &[ReviewFinding]) {
    let ledger = &now.ledger;
    for (id, cap) in &ledger.caps {
        let level = ledger.levels(id).iter().position(|it| it.id == cap.check.value.level);
        assert!(now.level(id) <= level, "law 3: {id} is rated above its failed check");
    }
    for id in now.ratings.keys().filter(|it| ledger.has_new_check(it) && now.falls_short(it)) {
        let is_listed = listed
            .iter()
            .any(|it| it.state != FindingState::Resolved && it.content.questions.contains(id));
        assert!(is_listed || ledger.edited_findings.contains(id), "law 3: {id} failed unnoticed");
    }
    for it in listed.iter().filter(|it| it.since.is_some() && !it.content.questions.is_empty()) {
        let passes =
            |id| ledger.has_new_check(id) && now.level(id).is_some() && !now.falls_short(id);
        assert!(
            it.state == FindingState::Resolved || !it.content.questions.iter().all(passes),
            "law 3: still open after its checks: {it:?}"
        );
    }
}

fn work_shortens_the_list(now: &Round, before: Option<&Round>, listed: &[ReviewFinding]) {
    let ledger = &now.ledger;
    let is_failure = |id: &NodeId| {
        ledger.checks.contains_key(id)
            || (ledger.framework.node(id).unwrap().essential
                && now.level(id) < Some(ledger.sufficient(id)))
    };
    let suggested = listed.iter().filter(|it| it.since.is_none() && it.content.is_mere_shortfall());
    let is_first = !ledger.is_imported && before.is_none_or(|it| it.ratings.is_empty());
    for it in suggested.clone().filter(|it| !is_failure(&it.id)) {
        assert!(
            is_first && suggested.clone().count() <= 5 && it.severity <= Severity::Medium,
            "law 10: the list was filled up with {it:?}"
        );
    }
    if before.is_none() && is_first && ledger.edited_findings.is_empty() {
        let short = now.ratings.keys().filter(|it| now.falls_short(it)).count();
        assert!(listed.len() >= short.min(5), "the first review fills its list");
    }
}

fn a_finding_says_what_is_missing_and_what_to_do(workspace: &Workspace, now: &Round) {
    let view = PlanView::new(workspace, &workspace.reviews[&now.review], now.ledger.day);
    let framework = &now.ledger.framework;
    for it in view.findings.iter().map(|it| &it.finding).filter(|it| it.state.is_open()) {
        let Some(id) = it.questions.first().filter(|it| now.falls_short(it)) else { continue };
        let (node, level) = (framework.node(id).unwrap(), now.level(id).unwrap());
        let option = &now.ledger.levels(id)[level].id;
        let has_own_sentences =
            framework.questions().iter().all(|it| it.id == *id || it.anchors != node.anchors);
        if has_own_sentences
            && node.anchors.contains_key(option)
            && !now.ledger.is_imported
            && now.ledger.chosen(id).contains(&level)
        {
            assert!(!it.observation.is_empty(), "law 4: it says nothing: {it:?}");
        }
        if let Some(advice) = node.recommendation.get(option) {
            let ActionEntry::Title(title) = &it.action_entries()[0] else { panic!("no title") };
            assert!(framework.localized(advice).starts_with(title), "law 4: {title}");
        }
    }
}

/// Holds the ninth law against the plan on the day of `ledger`, after `rounds`.
pub(crate) fn the_plan_remembers(workspace: &Workspace, rounds: &[Round], ledger: &Ledger) {
    let Some(last) = rounds.last().filter(|it| !it.ledger.is_imported) else { return };
    let view = PlanView::new(workspace, &workspace.reviews[&last.review], ledger.day);
    for task in &ledger.tasks {
        let Some(it) = view.actions().find(|it| it.id == task.id) else {
            assert!(matches!(task.state, ActionState::Dropped(_)), "law 9: {task:?} is forgotten");
            continue;
        };
        let first = ledger.estimates[&task.id].clone();
        assert_eq!(it.first_due, first.due.filter(|it| *it != task.due), "law 9");
        assert_eq!(it.first_cost, first.cost.filter(|it| Some(it) != task.cost.as_ref()), "law 9");
    }
    let kept = ledger.tasks.iter().filter(|it| !matches!(it.state, ActionState::Dropped(_)));
    assert_eq!(view.cost(), CostTotal::new(kept.map(|it| it.cost.as_ref())), "law 9");

    let all =
        rounds.iter().filter(|it| !it.ledger.is_imported).flat_map(|it| findings(workspace, it));
    let mut latest = BTreeMap::new();
    latest.extend(all.map(|it| (it.number, it)));
    let fixed = latest
        .values()
        .filter(|it| it.state == FindingState::Resolved || ledger.resolved.contains(&it.id));
    assert_eq!((view.raised, view.fixed.len()), (latest.len(), fixed.count()), "law 9");
}
