//! The findings that Muster proposes to open or to reopen.

use std::cmp::Ordering;

use muster_base::ids::{Name, NodeId, OptionId};
use muster_scoring::{
    advice::{self, HarmRank, QuestionStanding},
    answer::judgement::{Check, Severity},
    framework::{Framework, Priority},
    score::{ScoringInputs, score_review},
};

use super::{FindingList, ListedFinding, WORST_GAPS};
use crate::{
    content::{
        check::CheckOutcome,
        finding::{FindingState, Occasion, StateChange},
    },
    snapshot::{Review, Workspace},
};

/// A question that is below its goal: by its rating, or by a check that was made since.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Shortfall {
    pub question: NodeId,
    pub level: OptionId,
    /// The level that it has to reach.
    pub goal: OptionId,
    pub severity: Severity,
    rank: HarmRank,
    /// The check that found `level`; `None` if that comes from answers.
    check: Option<CheckOutcome>,
    /// Whether it is a failed essential or check.
    is_failure: bool,
    /// Whether a finished review has dealt with it.
    is_settled: bool,
}

impl Shortfall {
    fn new(standing: &QuestionStanding<'_>, check: Option<&Check>) -> Option<Self> {
        Some(Self {
            question: standing.question.id.clone(),
            level: standing.level()?.id.clone(),
            goal: standing.goal()?.id.clone(),
            severity: standing.severity()?,
            rank: standing.rank(),
            check: check.map(CheckOutcome::from),
            is_failure: standing.is_urgent() || (standing.is_gap() && check.is_some()),
            is_settled: false,
        })
    }

    /// Returns whether it falls short of more than a higher target.
    pub(super) fn is_gap(&self) -> bool {
        matches!(self.rank, HarmRank::Gap { .. })
    }

    /// Returns whether its level is known from a check.
    pub fn is_checked(&self) -> bool {
        self.check.is_some()
    }
}

impl Review {
    /// Returns the questions that fall short by its ratings alone, the worst first.
    pub fn shortfalls(&self, framework: &Framework) -> Vec<Shortfall> {
        let standings = self.standings_for_findings(framework);
        standings.iter().filter_map(|it| Shortfall::new(it, None)).collect()
    }
}

/// The review whose ratings lead to proposals.
#[derive(Clone, Copy)]
struct ProposingReview<'a> {
    workspace: &'a Workspace,
    /// That of the plan.
    framework: &'a Framework,
    review: &'a Review,
}

impl ProposingReview<'_> {
    /// Returns whether `occasion` came before its ratings.
    fn follows(self, occasion: &Occasion) -> bool {
        self.workspace.ordinal_of(occasion.review) < Some(self.review.ordinal)
    }

    /// Returns whether `finding` was fixed or removed in view of `shortfall`.
    fn has_seen(self, finding: &ListedFinding, closed: &Occasion, shortfall: &Shortfall) -> bool {
        !self.follows(closed) && !finding.is_checked_again(closed, shortfall)
    }

    /// Returns whether a person has put `shortfall` aside in an earlier review, and its level
    /// hasn't fallen since.
    fn is_put_aside(self, finding: &ListedFinding, shortfall: &Shortfall) -> bool {
        let change = finding.change.as_ref();
        let accepted =
            change.filter(|it| it.state == FindingState::Accepted).map(|it| &it.occasion);
        let upheld = change.and_then(|it| it.upheld.as_ref());
        let decided = finding.deleted.as_ref().or(accepted).or(upheld);
        decided.is_some_and(|it| self.follows(it))
            && finding.compare_level(self.framework, shortfall).is_some_and(Ordering::is_ge)
    }
}

impl ListedFinding {
    /// Returns the last time that it was fixed, kept as fixed or deleted; `None` if it is open or
    /// accepted.
    fn closing(&self) -> Option<&Occasion> {
        let fix = self.change.as_ref().filter(|it| it.state == FindingState::Fixed);
        self.deleted.as_ref().or(fix.map(|it| it.upheld.as_ref().unwrap_or(&it.occasion)))
    }

    /// Returns whether `shortfall` comes from a check that was made after `closed`.
    fn is_checked_again(&self, closed: &Occasion, shortfall: &Shortfall) -> bool {
        let Some(check) = &shortfall.check else { return false };
        // An occasion has the check of the first question only, and none if it is from format 3.
        if self.questions.first() == Some(&shortfall.question) && closed.by.is_some() {
            closed.check.as_ref() != Some(check)
        } else {
            check.date > closed.day
        }
    }

    /// Compares the level of `shortfall` with the lowest one that the finding has had; `None` if it
    /// isn't about that shortfall, but about another fault of the subject.
    fn compare_level(&self, framework: &Framework, shortfall: &Shortfall) -> Option<Ordering> {
        let question = self.questions.first().filter(|it| **it == shortfall.question)?;
        let scale = framework.scale_of(framework.node(question)?)?;
        Some(scale.level_number(&shortfall.level)?.cmp(&scale.level_number(self.level.as_ref()?)?))
    }
}

impl FindingList<'_> {
    pub(super) fn add_proposals(&mut self, workspace: &Workspace) {
        self.find_shortfalls(workspace);
        let Some(framework) = workspace.framework_of(self.newest) else { return };
        let review = self.rated.unwrap_or(self.newest);
        let source = ProposingReview { workspace, framework, review };
        // A gap keeps its place when its finding is ticked or removed, so that no other moves up.
        let counted = self.shortfalls.iter().filter(|it| !self.is_put_aside(source, it));
        let worst: Vec<NodeId> = counted.take(WORST_GAPS).map(|it| it.question.clone()).collect();

        let mut shortfalls = self.shortfalls.clone();
        if !review.can_be_amended() {
            // Between reviews, the check of a later day doesn't renumber the earlier proposals.
            shortfalls.sort_by_key(|it| it.check.as_ref().map(|check| check.date));
        }
        for shortfall in shortfalls {
            if shortfall.is_settled
                || self.is_known(source, &shortfall)
                || (!shortfall.is_failure && self.is_put_aside(source, &shortfall))
            {
                continue;
            }
            // A review that is being corrected doesn't count the checks that were made since its
            // signature.
            let is_later_check = self.rated.is_some()
                && shortfall.check != review.check_of(&shortfall.question).map(CheckOutcome::from);
            let occasion = Occasion {
                day: shortfall.check.as_ref().map_or(review.as_of, |it| it.date),
                by: None,
                review: review.id,
                is_after_review: !review.can_be_amended() || is_later_check,
                check: shortfall.check.clone(),
            };
            if !self.propose_reopening(framework, &shortfall, &occasion)
                && (shortfall.is_failure || worst.contains(&shortfall.question))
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

    /// Finds the shortfalls among the ratings, and among the checks that were made since. A later
    /// check takes the place of the rating, so each question comes from one of the two.
    fn find_shortfalls(&mut self, workspace: &Workspace) {
        self.add_shortfalls_of_checks(workspace);
        self.add_shortfalls_of_ratings(workspace);
        self.shortfalls.sort_by(|one, other| one.rank.cmp(&other.rank));
    }

    /// Notes all failed checks, and adds the shortfalls of the checks that follow the ratings.
    fn add_shortfalls_of_checks(&mut self, workspace: &Workspace) {
        if self.checks.is_empty() {
            return;
        }
        let Some(framework) = workspace.framework_of(self.newest) else { return };
        // The checks are scored as a review without answers, which gives each its goal and
        // severity. Like the ratings, they ignore targets that were set after the closing.
        let source = self.rated.unwrap_or(self.newest);
        let mut inputs = ScoringInputs::new(source.as_of);
        for (question, latest) in &self.checks {
            inputs.checks.insert(question.clone(), latest.check.clone());
        }
        inputs.targets = match &source.settings.targets_at_closing {
            Some(targets) => framework.question_targets(targets),
            None => framework.question_targets(&source.settings.targets()),
        };
        let outcome = score_review(framework, &inputs);

        for standing in advice::rank_questions(framework, &inputs, &outcome) {
            let question = &standing.question.id;
            if standing.is_gap()
                && let Some(severity) = standing.severity()
            {
                self.failed_checks.insert(question.clone(), severity);
            }
            if !self.is_checked_since_rating(workspace, question) {
                continue;
            }
            self.known_subjects.insert(question.clone(), standing.priority);
            if let Some(shortfall) = Shortfall::new(&standing, inputs.checks.get(question)) {
                // Outside the ratings of a review, only a failed check adds a proposal.
                self.shortfalls.push(Shortfall { is_settled: !standing.is_gap(), ..shortfall });
            }
        }
    }

    /// Adds the shortfalls of the rated review, except for questions that were checked since.
    fn add_shortfalls_of_ratings(&mut self, workspace: &Workspace) {
        let Some(rated) = self.rated else { return };
        let Some(framework) = workspace.framework_of(rated) else { return };
        // A finished review has dealt with its proposals. Those of an imported one are still open.
        let is_settled = !rated.can_be_amended() && !rated.is_imported();
        for standing in rated.standings_for_findings(framework) {
            let question = &standing.question.id;
            if self.is_checked_since_rating(workspace, question) {
                continue;
            }
            self.known_subjects.insert(question.clone(), standing.priority);
            if workspace.is_lead_judgement(rated, question) {
                self.judged_subjects.insert(question.clone());
            } else if rated.has_risen_by_silence(framework, question) {
                self.silenced_subjects.insert(question.clone());
            }
            if let Some(shortfall) = Shortfall::new(&standing, rated.check_of(question)) {
                self.shortfalls.push(Shortfall { is_settled, ..shortfall });
            }
        }
    }

    /// Returns whether `question` has a check that is more recent than its rating.
    fn is_checked_since_rating(&self, workspace: &Workspace, question: &NodeId) -> bool {
        let Some(latest) = self.checks.get(question) else { return false };
        // Before the first result, checks are all that is known.
        let Some(rated) = self.rated else { return true };
        // The rating has taken this check into account, even if the answers fell below it.
        let known_check = rated.check_of(question).or(rated.earlier_check(question));
        if known_check == Some(&latest.check) {
            return false;
        }
        // The correction of an earlier review can bring a later check too, so the date counts.
        workspace.ordinal_of(latest.review) >= Some(rated.ordinal)
            || latest.check.date > rated.as_of
    }

    /// Returns the findings about the question of `shortfall`, with the deleted ones.
    fn related(&self, shortfall: &Shortfall) -> impl Iterator<Item = &ListedFinding> {
        let all = self.findings.iter().chain(&self.deleted);
        all.filter(|it| it.questions.contains(&shortfall.question))
    }

    /// Returns whether a finding covers `shortfall`, or was fixed or deleted in view of it.
    fn is_known(&self, source: ProposingReview<'_>, shortfall: &Shortfall) -> bool {
        self.related(shortfall).any(|finding| {
            finding.closing().is_none_or(|closed| source.has_seen(finding, closed, shortfall))
        })
    }

    /// Returns whether `shortfall` doesn't count among the worst gaps. The latest finding of an
    /// earlier review decides.
    fn is_put_aside(&self, source: ProposingReview<'_>, shortfall: &Shortfall) -> bool {
        let earlier = self.related(shortfall).filter(|it| source.follows(&it.opened));
        earlier.max_by_key(|it| it.number).is_some_and(|it| source.is_put_aside(it, shortfall))
    }

    /// Proposes to reopen the latest finding about `shortfall`, if that shows no rise since its
    /// fix. Returns whether it does.
    fn propose_reopening(
        &mut self,
        framework: &Framework,
        shortfall: &Shortfall,
        occasion: &Occasion,
    ) -> bool {
        let fixed =
            self.findings.iter_mut().filter(|it| it.questions.contains(&shortfall.question));
        let Some(finding) = fixed.max_by_key(|it| it.number) else { return false };
        // The retest with which it was fixed can't speak against the fix.
        let is_later = !shortfall.is_checked()
            || finding
                .change
                .as_ref()
                .is_some_and(|it| finding.is_checked_again(&it.occasion, shortfall));
        if !is_later || finding.compare_level(framework, shortfall).is_none_or(Ordering::is_gt) {
            return false;
        }
        let earlier_actions =
            self.plan.work().filter(|it| finding.is_addressed_by(it)).map(|it| it.id).collect();
        finding.is_proposed = true;
        finding.current.change = Some(StateChange {
            earlier_actions,
            ..StateChange::new(FindingState::Open, occasion.clone())
        });
        true
    }

    /// Returns the id of `question`, or one that is derived from it if that is taken. Every device
    /// finds the same.
    fn free_id(&self, question: &NodeId) -> Name {
        let mut id = question.clone();
        let mut attempt = 1;
        while self.findings.iter().chain(&self.deleted).any(|it| it.id == id) {
            attempt += 1;
            id = Name::nearest(&format!("{attempt}:{question}"));
        }
        id
    }

    /// Returns the severity that the table gives `finding` now. It covers all its questions, so the
    /// worst one counts.
    pub(super) fn present_severity(&self, finding: &ListedFinding) -> Severity {
        let Some((first, others)) = finding.questions.split_first() else {
            return finding.severity;
        };
        let others = others.iter().filter_map(|it| self.shortfall_of(it)).map(|it| it.severity);
        others.fold(self.severity_by_first_question(finding, first), Severity::max)
    }

    fn severity_by_first_question(&self, finding: &ListedFinding, question: &NodeId) -> Severity {
        let gap = self.shortfall_of(question).filter(|it| it.is_gap());
        let priority = self.known_subjects.get(question).copied();
        let priority =
            priority.filter(|_| !self.is_judged(question) && !self.is_silenced(question));
        match (gap, priority.map(Priority::severity_above_lowest_level)) {
            // It was opened on a subject that was fine, so its fault isn't the gap, and is no
            // milder for it.
            (Some(gap), _) if finding.level.is_none() => finding.severity.max(gap.severity),
            (Some(gap), _) => gap.severity,
            // It said no more than that there is a gap, and only waits for its tick.
            (None, Some(_)) if finding.level.is_some() && finding.is_unworded() => Severity::Low,
            // A fault that a person described may outlast the gap, but isn't worse than its last
            // level.
            (None, Some(mildest)) if finding.level.is_some() => finding.severity.min(mildest),
            // Neither a missing rating nor the lead's judgement is progress.
            (None, _) => finding.severity,
        }
    }
}
