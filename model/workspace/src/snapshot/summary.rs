//! The summary of a finished review: all that later reviews show of it.
//!
//! It is written in the dossier just before the review is finished, so the signature covers it. It
//! is the signer's claim, and stands in for the review while that is [unread](Review::is_unread).

use std::{collections::BTreeSet, iter};

use muster_base::encoding::to_json;
use muster_scoring::{
    answer::evidence::{Evidence, FileRef},
    framework::Framework,
};

use super::Review;
use crate::content::{
    retrospect::PastResult,
    summary::{FileOrigin, ListedFile, SignedSummary},
};

/// Longest summary as JSON, in bytes. It has to fit into one edit.
const MAX_BYTES: usize = 200_000;

impl SignedSummary {
    /// Summarises `review`; `None` if it has no result or the summary is too long. A review without
    /// one is always read.
    pub fn new(framework: &Framework, review: &Review) -> Option<Self> {
        let summary = Self { files: list_files(review), ..Self::without_files(framework, review)? };
        (to_json(&summary).len() <= MAX_BYTES).then_some(summary)
    }

    /// Returns whether this is true of `review`. Files aren't compared, because few devices read
    /// all of them.
    pub fn describes(&self, framework: &Framework, review: &Review) -> bool {
        let Some(mut calculated) = Self::without_files(framework, review) else { return false };
        calculated.files.clone_from(&self.files);
        calculated.resolved.clone_from(&self.resolved);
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
            resolved: Vec::new(),
            files: BTreeSet::new(),
        })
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
}

fn list_files(review: &Review) -> BTreeSet<ListedFile> {
    let list =
        |file: FileRef, member, origin| ListedFile { id: file.id, size: file.size, member, origin };
    let mut files = BTreeSet::new();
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
