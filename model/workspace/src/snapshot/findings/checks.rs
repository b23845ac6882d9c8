//! The checks that belong to each finding.
//!
//! **Invariant:** a check belongs to one finding at most.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{CheckId, Name, NodeId};
use muster_scoring::answer::judgement::{Check, Severity};

use super::{FindingList, ListedFinding, Shortfall};
use crate::content::{check::LoggedCheck, finding::FindingState};

impl ListedFinding {
    /// Returns whether a check showed the fault.
    pub fn is_from_check(&self) -> bool {
        self.has_failed_check
            || (self.was_opened_by_check() && self.check.is_some() && self.shortfall.is_none())
    }

    fn was_opened_by_check(&self) -> bool {
        self.opened.check.as_ref().is_some_and(|it| Some(&it.level) == self.level.as_ref())
    }

    /// Returns its own check that has passed since it was opened.
    pub fn passed_retest(&self) -> Option<&Check> {
        let check = self.check.as_ref().filter(|_| self.shortfall.is_none())?;
        self.opened.check.as_ref().is_none_or(|it| !it.is_of(check)).then_some(check)
    }

    /// Returns whether it can be fixed only together with a new check.
    pub fn needs_retest(&self) -> bool {
        self.is_from_check() && self.passed_retest().is_none()
    }

    /// Returns the checks that its record has to claim, because they don't name it.
    pub(crate) fn claims(&self) -> BTreeSet<CheckId> {
        let unnamed = self.checks.iter().filter(|it| it.finding.as_ref() != Some(&self.id));
        unnamed
            .map(|it| it.id)
            .chain(self.stored.claimed_checks.iter().flatten().copied())
            .collect()
    }

    /// Returns whether it was opened, changed or deleted with `check`.
    fn mentions(&self, check: &LoggedCheck) -> bool {
        let changed = self.change.iter().flat_map(|it| it.upheld.iter().chain([&it.occasion]));
        let occasions = [&self.opened].into_iter().chain(changed).chain(&self.deleted);
        self.questions.first() == Some(&check.question)
            && occasions.flat_map(|it| &it.check).any(|it| it.is_of(&check.check))
    }

    fn is_closed(&self) -> bool {
        self.deleted.is_some() || self.state() == FindingState::Fixed
    }
}

impl FindingList<'_> {
    /// Gives each stored finding its own checks.
    pub(super) fn assign_checks(&mut self) {
        let mut stored: Vec<_> = self.findings.iter().chain(&self.deleted).collect();
        stored.sort_by_key(|it| it.number);
        // A retest that fixed one finding and still fails leads to another, which takes it over.
        let mut claims = BTreeMap::new();
        for finding in &stored {
            claims.extend(finding.claimed_checks.iter().flatten().map(|it| (*it, &finding.id)));
        }
        let ids: BTreeSet<&Name> = stored.iter().map(|it| &it.id).collect();
        let mut owners: BTreeMap<CheckId, &Name> = BTreeMap::new();
        let mut by_finding: BTreeMap<Name, Vec<LoggedCheck>> = BTreeMap::new();
        for check in self.checks.all().filter(|it| !it.is_withdrawn()) {
            let named = check.finding.as_ref().filter(|it| ids.contains(it));
            let mut owner = claims.get(&check.id).copied().or(named);
            if owner.is_none() && check.is_legacy {
                let retested = check.retests.iter().find_map(|it| owners.get(it).copied());
                owner = self.legacy_owner(&stored, check).or(retested);
            }
            if let Some(owner) = owner {
                owners.insert(check.id, owner);
                by_finding.entry(owner.clone()).or_default().push(check.clone());
            }
        }

        let mut all = [std::mem::take(&mut self.findings), std::mem::take(&mut self.deleted)];
        for finding in all.iter_mut().flatten() {
            finding.checks = by_finding.remove(&finding.id).unwrap_or_default();
            self.update_level(finding);
        }
        [self.findings, self.deleted] = all;
    }

    /// Returns the finding of a check from an older format, among the findings that it wrote: the
    /// first that mentions it, or else the oldest open one.
    fn legacy_owner<'f>(
        &self,
        stored: &[&'f ListedFinding],
        check: &LoggedCheck,
    ) -> Option<&'f Name> {
        let old = stored.iter().copied().filter(|it| it.claimed_checks.is_none());
        let still_fails = check.stands() && self.has_failed(check);
        let mentioning = old.clone().filter(|it| it.mentions(check));
        let mentioning = mentioning.min_by_key(|it| still_fails && it.is_closed());
        let mut open = old.filter(|it| !it.is_closed() && it.questions.contains(&check.question));
        mentioning.or_else(|| open.next()).map(|it| &it.id)
    }

    /// Sets the check and the level of `finding`, given its own checks.
    pub(super) fn update_level(&self, finding: &mut ListedFinding) {
        let lowest = self.lowest_check(finding);
        let has_failed_check = lowest.is_some_and(|it| self.has_failed(it));
        finding.check = lowest.map(|it| it.check.clone());
        finding.has_failed_check = has_failed_check;
        finding.shortfall = self.shortfall_of_finding(finding).map(|it| it.level.clone());
    }

    fn lowest_check<'f>(&self, finding: &'f ListedFinding) -> Option<&'f LoggedCheck> {
        let question = finding.questions.first()?;
        self.checks.lowest_among(finding.checks.iter().filter(|it| it.question == *question))
    }

    /// Returns the shortfall of the finding's own checks. That of its first question applies if it
    /// has none, or if the answers have fallen below all checks.
    pub(super) fn shortfall_of_finding(&self, finding: &ListedFinding) -> Option<&Shortfall> {
        let of_question = self.shortfall_of(finding.questions.first()?);
        match self.lowest_check(finding) {
            Some(own) if of_question.is_some_and(Shortfall::is_checked) => {
                self.check_shortfalls.get(&own.id)
            }
            Some(own) => {
                of_question.or(self.check_shortfalls.get(&own.id).filter(|it| it.is_gap()))
            }
            None => of_question,
        }
    }

    /// Returns whether `check` found a gap.
    pub fn has_failed(&self, check: &LoggedCheck) -> bool {
        self.check_shortfalls.get(&check.id).is_some_and(Shortfall::is_gap)
    }

    /// Returns the finding to which the check `id` belongs, unless that is deleted.
    pub fn finding_of_check(&self, id: CheckId) -> Option<&ListedFinding> {
        self.findings.iter().find(|finding| finding.checks.iter().any(|it| it.id == id))
    }

    /// Returns the open finding that a new check of `question` joins.
    pub(crate) fn finding_to_join(&self, question: &NodeId) -> Option<&ListedFinding> {
        let open = self.findings.iter().filter(|it| it.state().is_open());
        open.filter(|it| self.is_about_whole_subject(it, question)).min_by_key(|it| it.number)
    }

    /// Returns whether `finding` says no more than that `question` falls short. Neither a person nor
    /// a check has named a particular fault.
    pub(super) fn is_about_whole_subject(
        &self,
        finding: &ListedFinding,
        question: &NodeId,
    ) -> bool {
        finding.questions.first() == Some(question)
            && finding.is_unworded()
            && !finding.checks.iter().any(|it| self.has_failed(it))
    }

    /// Returns the words of the check that led to `finding`, if an older format has overwritten that
    /// check with one of another finding.
    pub fn overwritten_words<'f>(&self, finding: &'f ListedFinding) -> Option<&'f str> {
        let outcome = finding.opened.check.as_ref().filter(|_| finding.was_opened_by_check())?;
        let checks = self.checks.of_question(finding.questions.first()?);
        let is_lost = finding.checks.is_empty()
            && checks.iter().any(LoggedCheck::stands)
            && checks.iter().all(|it| !outcome.is_of(&it.check));
        is_lost.then_some(&outcome.seen)
    }

    /// Returns the checks that count and found a gap, each with the severity of that gap.
    pub fn checked_gaps(&self) -> BTreeMap<NodeId, (Check, Severity)> {
        let with_severity = |check: &LoggedCheck| {
            let gap = self.check_shortfalls.get(&check.id).filter(|it| it.is_gap())?;
            Some((check.question.clone(), (check.check.clone(), gap.severity)))
        };
        self.checks.all_lowest().filter_map(with_severity).collect()
    }
}
