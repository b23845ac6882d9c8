//! The findings that Muster proposes to open or to reopen.

use std::{cmp::Reverse, collections::BTreeSet};

use muster_base::ids::{Name, NodeId, OptionId};
use muster_scoring::{
    advice::{self, QuestionStanding, gaps},
    answer::judgement::{Check, Severity},
    framework::Framework,
    score::{
        ScoringInputs,
        explanation::{Clause, ClauseList},
        score_review,
    },
};

use super::{FIRST_LIST, FindingList, ListedFinding};
use crate::{
    content::{
        check::CheckOutcome,
        finding::{FindingState, Occasion, StateChange},
    },
    snapshot::{Review, Workspace},
};

/// A question that is below its goal.
#[derive(Debug, Clone)]
pub(super) struct Shortfall {
    pub(super) question: NodeId,
    pub(super) level: OptionId,
    pub(super) severity: Severity,
    /// The check that found `level`; `None` if that comes from answers.
    check: Option<CheckOutcome>,
    /// Whether it is a failed essential or check.
    is_failure: bool,
    /// Whether a finished review has dealt with it.
    is_settled: bool,
}

impl Shortfall {
    fn new(standing: &QuestionStanding<'_>, check: Option<&Check>) -> Option<Self> {
        let level = standing.level().filter(|_| standing.falls_short())?;
        let is_failure = standing.is_urgent() || check.is_some();
        Some(Self {
            question: standing.question.id.clone(),
            level: level.id.clone(),
            severity: if is_failure {
                standing.severity()
            } else {
                standing.severity().min(Severity::Medium)
            },
            check: check.map(CheckOutcome::from),
            is_failure,
            is_settled: false,
        })
    }
}

impl FindingList<'_> {
    pub(super) fn add_proposals(&mut self, workspace: &Workspace, series: &[&Review]) {
        self.find_shortfalls(workspace);
        let source = self.rated.unwrap_or(self.newest);
        let is_signed = |it: &&Review| {
            !it.is_imported() && (!it.can_be_amended() || !it.corrections.is_empty())
        };
        let fills_up = !source.is_imported() && !series.iter().any(is_signed);
        if fills_up && let Some(framework) = workspace.framework_of(source) {
            let blocking =
                self.rated.map(|it| blocking_questions(framework, it)).unwrap_or_default();
            self.shortfalls.sort_by_key(|it| {
                (!it.is_failure, !it.is_failure && !blocking.contains(&it.question))
            });
        }
        if !source.can_be_amended() {
            // Between reviews, the check of a later day doesn't renumber the earlier proposals.
            self.shortfalls.sort_by_key(|it| it.check.as_ref().map(|check| check.date));
        }
        for shortfall in self.shortfalls.clone() {
            // Deleted findings keep their places, so that no other takes them.
            let has_room = fills_up && self.findings.len() + self.deleted.len() < FIRST_LIST;
            if shortfall.is_settled || self.is_known(workspace, source, &shortfall) {
                continue;
            }
            let occasion = Occasion {
                day: shortfall.check.as_ref().map_or(source.as_of, |it| it.date),
                by: None,
                review: source.id,
                is_after_review: !source.can_be_amended(),
                check: shortfall.check.clone(),
            };
            if !self.propose_reopening(&shortfall, &occasion) && (shortfall.is_failure || has_room)
            {
                let id = self.free_id(&shortfall.question);
                let record = self.new_record(vec![shortfall.question], occasion);
                self.findings.push(ListedFinding {
                    is_proposed: true,
                    ..ListedFinding::new(id, record, &self.plan)
                });
            }
        }
    }

    /// Finds the shortfalls among the ratings, and among the checks that were made since.
    fn find_shortfalls(&mut self, workspace: &Workspace) {
        let source = self.rated.unwrap_or(self.newest);
        let is_later = |question: &NodeId| {
            self.checks.get(question).is_some_and(|it| {
                self.rated.is_none_or(|rated| {
                    let is_counted = rated.check_of(question).or(rated.earlier_check(question))
                        == Some(&it.check);
                    // The correction of an earlier review can bring a later check too.
                    !is_counted
                        && (workspace.ordinal_of(it.review) >= Some(rated.ordinal)
                            || it.check.date > rated.as_of)
                })
            })
        };
        if !self.checks.is_empty()
            && let Some(framework) = workspace.framework_of(self.newest)
        {
            let mut inputs = ScoringInputs::new(source.as_of);
            inputs.checks.extend(
                self.checks.iter().map(|(question, it)| (question.clone(), it.check.clone())),
            );
            let targets = source
                .settings
                .targets_at_closing
                .clone()
                .unwrap_or_else(|| source.settings.targets());
            inputs.targets = framework.question_targets(&targets);
            let outcome = score_review(framework, &inputs);
            for standing in advice::rank_questions(framework, &inputs, &outcome) {
                let question = &standing.question.id;
                let Some(shortfall) = Shortfall::new(&standing, inputs.checks.get(question)) else {
                    continue;
                };
                self.failed_checks.insert(question.clone());
                if is_later(question) {
                    self.shortfalls.push(shortfall);
                }
            }
        }
        if let Some(rated) = self.rated
            && let Some(framework) = workspace.framework_of(rated)
        {
            let is_settled = !rated.can_be_amended() && !rated.is_imported();
            for standing in rated.standings_for_findings(framework) {
                let question = &standing.question.id;
                if !is_later(question) {
                    let shortfall = Shortfall::new(&standing, rated.check_of(question));
                    self.shortfalls.extend(shortfall.map(|it| Shortfall { is_settled, ..it }));
                }
            }
        }
        self.shortfalls
            .sort_by_key(|it| (!it.is_failure, Reverse(it.severity), it.check.is_none()));
    }

    /// Returns whether a finding covers `shortfall`, or was fixed or deleted in view of it.
    fn is_known(&self, workspace: &Workspace, source: &Review, shortfall: &Shortfall) -> bool {
        let mut related = self
            .findings
            .iter()
            .chain(&self.deleted)
            .filter(|it| it.questions.contains(&shortfall.question));
        related.any(|finding| {
            let fix = finding.change.as_ref().filter(|it| it.state == FindingState::Fixed);
            let Some(closed) = finding
                .deleted
                .as_ref()
                .or(fix.map(|it| it.upheld.as_ref().unwrap_or(&it.occasion)))
            else {
                return true;
            };
            match &shortfall.check {
                Some(check)
                    if finding.questions.first() == Some(&shortfall.question)
                        && closed.by.is_some() =>
                {
                    closed.check.as_ref() == Some(check)
                }
                Some(check) => check.date <= closed.day,
                None => workspace.ordinal_of(closed.review) >= Some(source.ordinal),
            }
        })
    }

    /// Proposes to reopen the latest finding about `shortfall`, if that is a failure. Returns whether there is one.
    fn propose_reopening(&mut self, shortfall: &Shortfall, occasion: &Occasion) -> bool {
        let fixed =
            self.findings.iter_mut().filter(|it| it.questions.contains(&shortfall.question));
        let Some(finding) = fixed.max_by_key(|it| it.number) else { return false };
        if shortfall.is_failure {
            let earlier_actions =
                self.plan.work().filter(|it| finding.is_addressed_by(it)).map(|it| it.id).collect();
            finding.is_proposed = true;
            finding.current.change = Some(StateChange {
                earlier_actions,
                ..StateChange::new(FindingState::Open, occasion.clone())
            });
        }
        true
    }

    /// Returns the id of `question`, or one that is derived from it if that is taken. Every device finds the same.
    fn free_id(&self, question: &NodeId) -> Name {
        let mut id = question.clone();
        let mut attempt = 1;
        while self.findings.iter().chain(&self.deleted).any(|it| it.id == id) {
            attempt += 1;
            id = Name::nearest(&format!("{attempt}:{question}"));
        }
        id
    }
}

/// Returns the questions that keep `review` from its next tier.
fn blocking_questions(framework: &Framework, review: &Review) -> BTreeSet<NodeId> {
    let Some((inputs, outcome)) = review.inputs.as_ref().zip(review.result.as_ref()) else {
        return BTreeSet::new();
    };
    let next = gaps::find_next_rungs(framework, inputs, outcome);
    let Some(next) = next.into_iter().find(|it| it.node.is_none()) else { return BTreeSet::new() };
    let mut weak_dimensions = BTreeSet::new();
    for ClauseList(clauses) in next.conditions.iter().map(|it| &it.detail) {
        for clause in clauses {
            if let Clause::Below { places, .. } = clause {
                weak_dimensions.extend(places.iter().map(|(title, _)| title));
            }
        }
    }
    let ranked = review.ranked_questions(framework).into_iter();
    let weak = ranked.filter(|it| weak_dimensions.contains(&it.dimension.title));
    weak.map(|it| it.question.id.clone()).chain(next.questions).collect()
}
