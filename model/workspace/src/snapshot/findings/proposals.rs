//! The findings that Muster proposes to open or to reopen.

use std::{cmp::Ordering, sync::Arc};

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
        check::{CheckOutcome, LoggedCheck},
        finding::{FindingState, Occasion, StateChange},
    },
    snapshot::{Phase, Review, Workspace},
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

    /// Returns the occasion of a proposal for `shortfall`.
    fn occasion(self, list: &FindingList<'_>, shortfall: &Shortfall) -> Occasion {
        let review = self.review;
        // A review that is being corrected doesn't count the checks that were made since its
        // signature.
        let known = review.earlier.log.of_question(&shortfall.question);
        let is_later_check = list.rated.is_some()
            && shortfall
                .check
                .as_ref()
                .is_some_and(|found| known.iter().all(|it| !found.is_of(&it.check)));
        Occasion {
            day: shortfall.check.as_ref().map_or(review.as_of, |it| it.date),
            by: None,
            review: review.id,
            is_after_review: review.phase() == Phase::Finished || is_later_check,
            check: shortfall.check.clone(),
        }
    }

    /// Returns whether a person has put `shortfall` aside in an earlier review, and its level
    /// hasn't fallen since.
    fn is_put_aside(self, finding: &ListedFinding, shortfall: &Shortfall) -> bool {
        let change = finding.change.as_ref();
        let accepted =
            change.filter(|it| it.state == FindingState::Accepted).map(|it| &it.occasion);
        let upheld = change.and_then(|it| it.upheld.as_ref());
        let deleted = finding.deleted.as_ref().filter(|_| finding.state() != FindingState::Fixed);
        let decided = deleted.or(accepted).or(upheld);
        decided.is_some_and(|it| self.follows(it))
            && finding.compare_level(self.framework, shortfall).is_some_and(Ordering::is_ge)
    }
}

impl ListedFinding {
    /// Returns the last time that it was fixed, kept as fixed or deleted; `None` if it is open or
    /// accepted.
    fn closing(&self) -> Option<&Occasion> {
        let fix = self.change.as_ref().filter(|it| it.state == FindingState::Fixed);
        // Deleting a finding that is fixed turns nothing down.
        fix.map(|it| it.upheld.as_ref().unwrap_or(&it.occasion)).or(self.deleted.as_ref())
    }

    /// Returns whether `check` of `question` was made after `closed`.
    fn is_checked_again(&self, closed: &Occasion, question: &NodeId, check: &CheckOutcome) -> bool {
        // An occasion has a check of the first question only, and none if it is from format 3.
        match (&closed.check, &self.check) {
            (then, Some(now))
                if self.questions.first() == Some(question) && closed.by.is_some() =>
            {
                then.as_ref().is_none_or(|it| !it.is_of(now))
            }
            _ => check.date > closed.day,
        }
    }

    /// Returns whether `shortfall` shows no rise since the finding was fixed.
    fn has_not_risen(&self, framework: &Framework, shortfall: &Shortfall) -> bool {
        self.compare_level(framework, shortfall).is_some_and(Ordering::is_le)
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
        let Some(framework) = workspace.framework_of(self.newest) else { return };
        let review = self.rated.unwrap_or(self.newest);
        let source = ProposingReview { workspace, framework, review };
        // A gap keeps its place when its finding is ticked or removed, so that no other moves up.
        let counted = self.shortfalls.iter().filter(|it| !self.is_put_aside(source, it));
        let worst: Vec<NodeId> = counted.take(WORST_GAPS).map(|it| it.question.clone()).collect();

        // Each failed check is a cause of its own, and stands for the rating that it gives.
        let log = Arc::clone(&self.checks);
        // An earlier check of a question that is now left out is none.
        let failed = log
            .all()
            .filter(|it| it.stands() && self.has_failed(it) && self.falls_short(&it.question));
        let mut causes: Vec<(Shortfall, Option<&LoggedCheck>)> = failed
            .filter_map(|it| Some((self.check_shortfalls.get(&it.id)?.clone(), Some(it))))
            .collect();
        for shortfall in &self.shortfalls {
            let mut checks = log.standing(&shortfall.question);
            if !shortfall.is_checked() || !checks.any(|it| self.has_failed(it)) {
                causes.push((shortfall.clone(), None));
            }
        }
        causes.sort_by(|(one, _), (other, _)| one.rank.cmp(&other.rank));
        if review.phase() == Phase::Finished {
            // Between reviews, the check of a later day doesn't renumber the earlier proposals.
            causes.sort_by_key(|(it, _)| it.check.as_ref().map(|check| check.date));
        }
        // A finding that is reopened also covers its further questions, however they rank.
        for (shortfall, _) in causes.iter().filter(|(_, check)| check.is_none()) {
            self.propose_for_rating(source, shortfall, None);
        }
        for (shortfall, check) in causes {
            if let Some(check) = check {
                self.propose_for_check(source, &shortfall, check);
            } else {
                self.propose_for_rating(source, &shortfall, Some(&worst));
            }
        }
    }

    /// Proposes to reopen a finding. Given the `worst` gaps, it may also propose a new one.
    fn propose_for_rating(
        &mut self,
        source: ProposingReview<'_>,
        shortfall: &Shortfall,
        worst: Option<&[NodeId]>,
    ) {
        let is_known = self
            .related(shortfall)
            .any(|finding| finding.closing().is_none_or(|closed| !source.follows(closed)));
        if shortfall.is_settled
            || is_known
            || (!shortfall.is_failure && self.is_put_aside(source, shortfall))
        {
            return;
        }
        // A check that only misses a higher target belongs to no proposal.
        let occasion = Occasion { check: None, ..source.occasion(self, shortfall) };
        let related = self.findings.iter().filter(|it| it.questions.contains(&shortfall.question));
        let last = related.max_by_key(|it| it.number).filter(|finding| {
            // The retest with which it was fixed can't speak against the fix.
            let fix = finding.change.as_ref().zip(shortfall.check.as_ref());
            fix.is_none_or(|(fix, check)| fix.occasion.check.as_ref() != Some(check))
        });
        if let Some(fixed) = last.filter(|it| it.has_not_risen(source.framework, shortfall)) {
            self.propose_reopening(&fixed.id.clone(), occasion);
        } else if worst.is_some_and(|it| shortfall.is_failure || it.contains(&shortfall.question)) {
            self.propose_opening(&shortfall.question, shortfall, occasion);
        }
    }

    /// Makes sure that a failed `check` has a finding that isn't closed, unless a person has closed
    /// one in view of it.
    fn propose_for_check(
        &mut self,
        source: ProposingReview<'_>,
        shortfall: &Shortfall,
        check: &LoggedCheck,
    ) {
        let question = &check.question;
        // A finished review has dealt with the checks that it knew.
        let is_settled = self.rated.is_some_and(|rated| {
            let known = rated.earlier.log.find(question, &check.check);
            rated.phase() == Phase::Finished
                && !rated.is_imported()
                && known.is_some_and(LoggedCheck::stands)
        });
        let occasion = source.occasion(self, shortfall);
        let mut all = self.findings.iter().chain(&self.deleted);
        let owner = all.find(|finding| finding.checks.iter().any(|it| it.id == check.id));
        let fixed = if let Some(owner) = owner {
            let Some(closed) = owner.closing() else { return };
            let outcome = CheckOutcome::from(&check.check);
            if !owner.is_checked_again(closed, question, &outcome)
                && (is_settled || !source.follows(closed))
            {
                return;
            }
            // The retest with which it was fixed can't speak against the fix.
            let fix = owner.change.as_ref().filter(|_| owner.deleted.is_none());
            fix.is_some_and(|it| owner.is_checked_again(&it.occasion, question, &outcome))
                .then_some(owner)
        } else {
            let subjects =
                self.findings.iter().filter(|it| self.is_about_whole_subject(it, question));
            subjects.filter(|it| it.closing().is_some()).max_by_key(|it| it.number)
        };
        let is_ignored = is_settled && owner.is_none();
        let fixed = fixed.filter(|it| it.has_not_risen(source.framework, shortfall));
        let is_own_relapse = fixed.is_some() && owner.is_some();

        let id = match (self.finding_to_join(question).filter(|_| !is_own_relapse), fixed) {
            (Some(open), _) => open.id.clone(),
            _ if is_ignored => return,
            (None, Some(fixed)) => {
                let id = fixed.id.clone();
                self.propose_reopening(&id, occasion);
                id
            }
            (None, None) => {
                self.propose_opening(&Name::nearest(&check.id.to_string()), shortfall, occasion)
            }
        };
        self.move_check(check, &id);
    }

    /// Gives `check` to the finding `id`, and takes it from any other.
    fn move_check(&mut self, check: &LoggedCheck, id: &Name) {
        let mut findings = std::mem::take(&mut self.findings);
        for finding in &mut findings {
            let place = finding.checks.iter().position(|it| it.id == check.id);
            match (place, finding.id == *id) {
                (None, true) => finding.checks.push(check.clone()),
                (Some(place), false) => drop(finding.checks.remove(place)),
                (None, false) | (Some(_), true) => continue,
            }
            self.update_level(finding);
        }
        self.findings = findings;
    }

    /// Proposes a finding for `shortfall`. Returns its id, which follows from `wanted`.
    fn propose_opening(
        &mut self,
        wanted: &Name,
        shortfall: &Shortfall,
        occasion: Occasion,
    ) -> Name {
        let id = self.free_id(wanted);
        let record = self.record_for(vec![shortfall.question.clone()], Some(shortfall), occasion);
        let mut finding = ListedFinding {
            is_proposed: true,
            ..ListedFinding::new(id.clone(), record, &self.plan)
        };
        self.update_level(&mut finding);
        self.findings.push(finding);
        id
    }

    fn propose_reopening(&mut self, id: &Name, occasion: Occasion) {
        let Some(finding) = self.findings.iter_mut().find(|it| it.id == *id) else { return };
        let earlier_actions = self.work.of_finding(finding).map(|it| it.id).collect();
        finding.is_proposed = true;
        finding.current.change =
            Some(StateChange { earlier_actions, ..StateChange::new(FindingState::Open, occasion) });
    }

    /// Finds the shortfalls among the ratings, and among the checks that were made since. A later
    /// check takes the place of the rating, so each question comes from one of the two.
    pub(super) fn find_shortfalls(&mut self, workspace: &Workspace) {
        self.add_shortfalls_of_checks(workspace);
        self.add_shortfalls_of_ratings(workspace);
        self.shortfalls.sort_by(|one, other| one.rank.cmp(&other.rank));
    }

    /// Notes all checks that fall short, and adds the shortfalls of the checks that follow the ratings.
    fn add_shortfalls_of_checks(&mut self, workspace: &Workspace) {
        if self.checks.all_lowest().next().is_none() {
            return;
        }
        let Some(framework) = workspace.framework_of(self.newest) else { return };
        // The checks are scored as a review without answers, which gives each its goal and
        // severity. Like the ratings, they ignore targets that were set after the closing.
        let source = self.rated.unwrap_or(self.newest);
        let mut inputs = ScoringInputs::new(source.as_of);
        for lowest in self.checks.all_lowest() {
            inputs.checks.insert(lowest.question.clone(), lowest.check.clone());
        }
        inputs.targets = match &source.settings.targets_at_closing {
            Some(targets) => framework.question_targets(targets),
            None => framework.question_targets(&source.settings.targets()),
        };
        let outcome = score_review(framework, &inputs);

        for standing in advice::rank_questions(framework, &inputs, &outcome) {
            let question = &standing.question.id;
            for logged in self.checks.of_question(question) {
                let found = standing.at_level(&logged.check.level);
                let shortfall = found.and_then(|it| Shortfall::new(&it, Some(&logged.check)));
                self.check_shortfalls.extend(shortfall.map(|it| (logged.id, it)));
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
        let is_settled = rated.phase() == Phase::Finished && !rated.is_imported();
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
        let Some(lowest) = self.checks.lowest(question) else { return false };
        // Before the first result, checks are all that is known.
        let Some(rated) = self.rated else { return true };
        // The rating has taken this check into account, even if the answers fell below it.
        let known_check = rated.check_of(question).or(rated.earlier_check(question));
        if known_check == Some(&lowest.check) {
            return false;
        }
        // The correction of an earlier review can bring a later check too, so the date counts. A
        // recent retest may also have uncovered an old check.
        self.checks.of_question(question).iter().any(|it| {
            workspace.ordinal_of(it.place.review) >= Some(rated.ordinal)
                || it.check.date > rated.as_of
        })
    }

    /// Returns the findings about the question of `shortfall`, with the deleted ones.
    fn related(&self, shortfall: &Shortfall) -> impl Iterator<Item = &ListedFinding> {
        let all = self.findings.iter().chain(&self.deleted);
        all.filter(|it| it.questions.contains(&shortfall.question))
    }

    /// Returns whether `shortfall` doesn't count among the worst gaps. The latest finding of an
    /// earlier review decides.
    fn is_put_aside(&self, source: ProposingReview<'_>, shortfall: &Shortfall) -> bool {
        let earlier = self.related(shortfall).filter(|it| source.follows(&it.opened));
        earlier.max_by_key(|it| it.number).is_some_and(|it| source.is_put_aside(it, shortfall))
    }

    /// Returns `wanted`, or an id that is derived from it if that is taken. Every device finds the
    /// same.
    fn free_id(&self, wanted: &Name) -> Name {
        let mut id = wanted.clone();
        let mut attempt = 1;
        while self.findings.iter().chain(&self.deleted).any(|it| it.id == id) {
            attempt += 1;
            id = Name::nearest(&format!("{attempt}:{wanted}"));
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
        let gap = self.shortfall_of_finding(finding).filter(|it| it.is_gap());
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
