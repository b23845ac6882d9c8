//! The summary of a finished review: all that later reviews show of it.
//!
//! It is written in the dossier just before the review is finished, so the signature covers it. It is the signer's claim, and stands
//! in for the review while that is [unread](Review::is_unread).

use std::{collections::BTreeSet, iter};

use muster_base::ids::MemberId;
use muster_scoring::{
    advice::{QuestionStanding, find_standing},
    answer::evidence::{Evidence, FileRef},
    framework::Framework,
};

use super::{
    Review, Workspace,
    findings::{FindingState, ReviewFinding},
};
use crate::content::{
    retrospect::PastResult,
    summary::{FileOrigin, ListedFile, ResolvedFinding, SignedSummary},
};

/// Longest summary as JSON, in bytes. It has to fit into one edit.
const MAX_BYTES: usize = 200_000;

impl SignedSummary {
    /// Summarises `review`; `None` if it has no result or the summary is too long. A review without one is always read.
    pub fn new(framework: &Framework, review: &Review) -> Option<Self> {
        let summary = Self { files: list_files(review), ..Self::without_files(framework, review)? };
        (serde_json::to_vec(&summary).ok()?.len() <= MAX_BYTES).then_some(summary)
    }

    /// Returns whether this is true of `review`. Files aren't compared, because few devices read all of them.
    pub fn describes(&self, framework: &Framework, review: &Review) -> bool {
        let Some(mut calculated) = Self::without_files(framework, review) else { return false };
        calculated.files.clone_from(&self.files);
        // The name of a tier depends on the language.
        if let Some((tier, stored)) = calculated.result.tier.as_mut().zip(self.result.tier.as_ref())
        {
            tier.name.clone_from(&stored.name);
        }
        *self == calculated
    }

    fn without_files(framework: &Framework, review: &Review) -> Option<Self> {
        Some(Self {
            result: PastResult { title: String::new(), ..PastResult::new(framework, review)? },
            has_own_ratings: review.has_own_ratings(),
            resolved: find_resolved(framework, review),
            files: BTreeSet::new(),
        })
    }
}

impl ResolvedFinding {
    pub fn new(finding: &ReviewFinding, seen: Option<String>) -> Self {
        Self {
            id: finding.id.clone(),
            number: finding.number,
            title: finding.content.title.clone(),
            question: finding.content.questions.first().cloned(),
            seen,
        }
    }
}

impl Workspace {
    /// Returns the findings that `review` resolved. An unread review stays unread.
    pub fn resolved_findings(&self, review: &Review) -> Vec<ResolvedFinding> {
        match &review.summary {
            Some(summary) => summary.resolved.clone(),
            None if review.is_unread() => Vec::new(),
            None => {
                self.framework_of(review).map(|it| find_resolved(it, review)).unwrap_or_default()
            }
        }
    }
}

impl Review {
    /// Returns whether there is a result of all answers that count. An unread review stays unread.
    pub fn has_complete_result(&self) -> bool {
        if self.is_unread() {
            self.summary.is_some()
        } else {
            !self.sealed && self.result.is_some()
        }
    }

    /// Returns the observation of the check behind `finding`. A resolved finding has none if that check failed.
    pub fn checked_words(
        &self,
        ranked: &[QuestionStanding<'_>],
        finding: &ReviewFinding,
    ) -> Option<String> {
        let standing = find_standing(ranked, finding.content.questions.first()?)?;
        if finding.state == FindingState::Resolved && standing.falls_short() {
            return None;
        }
        Some(self.check_of(&standing.question.id)?.seen.clone())
    }

    /// Returns the files that are attached to checks, also to conflicting ones, each with the author of the check.
    pub fn files_of_checks(&self) -> impl Iterator<Item = (MemberId, FileRef)> {
        let checks = self.settings.checks().into_iter();
        checks.flat_map(|(id, it)| self.settings.rival_checks(id).chain([it])).flat_map(|check| {
            check.evidence.iter().filter_map(Evidence::file_ref).map(|file| (check.by, file))
        })
    }
}

fn find_resolved(framework: &Framework, review: &Review) -> Vec<ResolvedFinding> {
    let ranked = review.standings_for_findings(framework);
    let findings = review.findings_among(&ranked);
    let resolved = findings.iter().filter(|it| it.state == FindingState::Resolved);
    resolved.map(|it| ResolvedFinding::new(it, review.checked_words(&ranked, it))).collect()
}

fn list_files(review: &Review) -> BTreeSet<ListedFile> {
    let list =
        |file: FileRef, member, origin| ListedFile { id: file.id, size: file.size, member, origin };
    let mut files: BTreeSet<_> =
        review.files_of_checks().map(|(by, file)| list(file, by, FileOrigin::Check)).collect();
    for lane in review.lanes.values() {
        let states = lane.answers.values().chain(lane.counted.values());
        for version in states.flat_map(|it| iter::once(&it.now).chain(&it.conflicting_values)) {
            let origin =
                if version.is_confidential { FileOrigin::Interview } else { FileOrigin::Answer };
            let evidence = version.answer.iter().flat_map(|it| &it.evidence);
            files.extend(
                evidence.filter_map(Evidence::file_ref).map(|it| list(it, lane.member, origin)),
            );
        }
    }
    files
}
