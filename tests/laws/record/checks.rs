//! The work on checks, and law 16.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{CheckId, Name, NodeId};
use muster_core::plan::PlanView;
use muster_model::{
    content::finding::FindingState,
    findings::{CheckRelation, RecordCheck, WithdrawCheck},
    plan::SetFindingState,
    rights::refusal::Refusal,
    snapshot::Phase,
};
use muster_report::ReportOptions;

use super::{DEPUTY, LEAD, Team};
use crate::files::read_file;

/// A check as its author entered it.
#[derive(Debug)]
pub(super) struct NotedCheck {
    id: CheckId,
    by: String,
    question: NodeId,
    level: usize,
    words: String,
    retests: BTreeSet<CheckId>,
    is_withdrawn: bool,
    /// Whether a finding was fixed with it.
    is_fix: bool,
    /// The stored finding under which it was last seen.
    finding: Option<Name>,
}

impl Team {
    #[expect(clippy::too_many_lines, reason = "a table with one row for each step")]
    pub(super) fn work_on_checks(&mut self, who: &str) {
        let (workspace, review) = self.view(who);
        let list = workspace.findings(&review);
        let question = self.rng.one_of(&self.questions).unwrap().clone();
        let level = self.rng.below(self.levels[&question].len()).saturating_sub(self.rng.below(2));
        let words = self.words("Sample");
        let found = self.levels[&question][level].clone();
        let mut check =
            RecordCheck::new(review.id, question.clone(), found, words.clone(), self.now.date());
        let standing: Vec<_> = list.checks.standing(&question).map(|it| it.id).collect();
        if !standing.is_empty() {
            assert_eq!(self.attempt(who, &check), Err(Refusal::RetestUnstated));
        }
        let other = self.rng.one_of(&standing).copied();
        // An edit of a check in an edition that the other has left behind stays there.
        let is_current =
            self.view(LEAD).1.assessment == review.assessment && self.printed.len() > 1;
        let is_own = |it: &NotedCheck| {
            Some(it.id) == other
                && it.by == who
                && (who == LEAD || is_current && review.ordinal > 0)
        };
        let own = self.checks.iter().position(is_own);
        let about: Vec<_> =
            list.findings.iter().filter(|it| it.questions.first() == Some(&question)).collect();
        let mut retests = BTreeSet::new();
        let mut is_fix = false;
        match (self.rng.below(6), other, own, self.rng.one_of(&about)) {
            (0, Some(id), Some(index), _) => {
                self.attempt(who, &WithdrawCheck { review: review.id, id }).unwrap();
                self.checks[index].is_withdrawn = true;
                return self.note("withdraw");
            }
            (1, Some(id), Some(index), _) => {
                let date = list.checks.get(id).unwrap().check.date;
                self.attempt(
                    who,
                    &RecordCheck { relation: CheckRelation::Correction(id), date, ..check },
                )
                .unwrap();
                (self.checks[index].level, self.checks[index].words) = (level, words);
                return self.note("correct a check");
            }
            (2, Some(id), ..) => {
                retests.insert(id);
                check.relation = CheckRelation::Retest(retests.clone());
                self.attempt(who, &check).unwrap();
                self.note("retest");
            }
            (3 | 4, .., Some(finding)) => {
                retests.extend(finding.checks.iter().filter(|it| it.stands()).map(|it| it.id));
                let tick = |state| SetFindingState {
                    retest: Some(check.clone()),
                    ..SetFindingState::new(review.id, finding.id.clone(), state)
                };
                if self.attempt(who, &tick(FindingState::Fixed)) == Err(Refusal::RetestNoBetter) {
                    self.attempt(who, &tick(FindingState::Open)).unwrap();
                    self.note("still open");
                } else {
                    is_fix = true;
                    self.note("fix");
                }
                let (workspace, review) = self.view(who);
                let own = &workspace.findings(&review).get(&finding.id).cloned().unwrap().checks;
                assert!(
                    own.iter().any(|it| it.check.seen == words),
                    "law 16: its retest is elsewhere"
                );
            }
            _ => {
                self.attempt(who, &RecordCheck { relation: CheckRelation::Further, ..check })
                    .unwrap();
                self.note("further check");
            }
        }
        let log = self.world.snapshot(who).check_log(list.assessment);
        let id = log.all().find(|it| it.check.seen == words).unwrap().id;
        let by = who.to_owned();
        self.checks.push(NotedCheck {
            id,
            by,
            question,
            level,
            words,
            retests,
            is_withdrawn: false,
            is_fix,
            finding: None,
        });
    }

    /// Returns the noted checks that are neither withdrawn nor retested, also through others.
    fn standing_checks(&self) -> Vec<&NotedCheck> {
        let mut retested = BTreeSet::<CheckId>::new();
        // A check follows those that it retests.
        for check in self.checks.iter().rev() {
            if !check.is_withdrawn || retested.contains(&check.id) {
                retested.extend(&check.retests);
            }
        }
        self.checks.iter().filter(|it| !it.is_withdrawn && !retested.contains(&it.id)).collect()
    }

    pub(super) fn no_check_is_lost_or_borrowed(&mut self) {
        let today = self.now.date();
        let [(workspace, review), (other, other_review)] = [LEAD, DEPUTY].map(|it| self.view(it));
        let plan = PlanView::new(&workspace, &review, today);
        assert!(
            plan == PlanView::new(&other, &other_review, today),
            "the devices have different lists"
        );
        let log = workspace.check_log(plan.assessment);
        let record =
            read_file(&workspace, review.id, &ReportOptions { today, ..ReportOptions::record() });
        assert_eq!(log.all().count(), self.checks.len(), "law 16");
        for check in &self.checks {
            assert!(record.contains(&check.words), "law 16: the record lacks {check:?}");
        }
        let standing = self.standing_checks();
        let ids: BTreeSet<_> = log.all().filter(|it| it.stands()).map(|it| it.id).collect();
        assert_eq!(ids, standing.iter().map(|it| it.id).collect(), "law 16: the checks that stand");
        for question in &self.questions {
            let lowest =
                standing.iter().filter(|it| it.question == *question).map(|it| it.level).min();
            let lowest = lowest.map(|it| &self.levels[question][it]);
            assert_eq!(log.lowest(question).map(|it| &it.check.level), lowest, "law 3");
            let counted = review.check_of(question).filter(|_| {
                review.phase() != Phase::Finished && review.phase() != Phase::Correcting
            });
            assert!(counted.is_none_or(|it| Some(&it.level) == lowest), "law 3: {counted:?}");
        }

        let rows: BTreeMap<_, _> =
            plan.all_findings().map(|it| (&it.finding.id, &it.finding)).collect();
        for check in self.checks.iter_mut().filter(|it| !it.is_withdrawn) {
            let mut owners =
                rows.values().filter(|row| row.checks.iter().any(|it| it.seen == check.words));
            let owner = owners.next();
            assert!(owners.next().is_none(), "law 16: two findings have {check:?}");
            for row in rows.values().filter(|row| owner.is_none_or(|it| it.id != row.id)) {
                assert!(
                    !row.observation.contains(&check.words),
                    "law 16: {row:?} borrows {check:?}"
                );
            }
            // If the retest that fixed a finding still found a gap, the next review makes that gap a
            // finding, and the retest is then its check.
            let earlier =
                check.finding.as_ref().and_then(|it| rows.get(it)).filter(|_| !check.is_fix);
            assert!(
                earlier.is_none_or(|it| owner.is_some_and(|now| now.id == it.id)),
                "law 16: {check:?} has moved"
            );
            check.finding = owner.filter(|it| !it.is_proposed).map(|it| it.id.clone());
        }
    }
}
