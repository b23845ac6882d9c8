//! The list of participants, and counts of the irregularities that the record names.

use std::collections::BTreeSet;

use muster_base::ids::MemberId;
use muster_core::{result::remarks, text::i18n::tr};
use muster_model::{control::AmendmentKind, snapshot::marked_devices::MarkedUseKind};
use muster_scoring::answer::judgement::JudgementKey;
use unicode_normalization::{UnicodeNormalization as _, char::is_combining_mark};

use crate::ReportSource;

/// A person with an answer that counts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Participant {
    pub name: String,
    /// Job title; may be empty.
    pub job_title: String,
}

/// Lists the participants alphabetically. An imported review has none, and one without a result
/// shows none.
pub(super) fn list_participants(source: ReportSource<'_>) -> Vec<Participant> {
    let review = source.review;
    if review.is_imported() || review.result.is_none() {
        return Vec::new();
    }
    let participant = |member: MemberId| {
        let job_title = review.settings.judged_text(&JudgementKey::JobTitle(member));
        Participant {
            name: source.name_of(member),
            job_title: job_title.unwrap_or_default().to_owned(),
        }
    };
    let lanes = review
        .lanes
        .values()
        .filter(|lane| lane.counted.values().any(|it| it.now.answer.is_some()));
    let mut all: Vec<Participant> = lanes.map(|it| participant(it.member)).collect();
    all.sort_by_cached_key(|it| (sort_key(&it.name), it.name.clone(), it.job_title.clone()));
    all
}

/// Returns `name` in lower case and without its accents, so that Özlem comes before Paul.
fn sort_key(name: &str) -> String {
    name.to_lowercase().nfd().filter(|it| !is_combining_mark(*it)).collect()
}

/// Counts the people with late or excluded answers or marked devices, in one sentence for each
/// kind.
pub(super) fn count_irregularities(source: ReportSource<'_>) -> Vec<String> {
    let ReportSource { workspace, review, .. } = source;
    let [mut late, mut excluded, mut marked, mut signers] = [const { BTreeSet::new() }; 4];
    for it in &review.amendments {
        match it.kind {
            AmendmentKind::AcceptedAware | AmendmentKind::AcceptedUnaware => late.insert(it.member),
            AmendmentKind::Excluded => excluded.insert(it.member),
        };
    }
    for it in workspace.marked_devices_in(review) {
        match it.kind {
            MarkedUseKind::Signed => signers.insert(it.mark.member),
            MarkedUseKind::Answered | MarkedUseKind::Withdrew | MarkedUseKind::MayHaveDecided => {
                marked.insert(it.mark.member)
            }
        };
    }
    let sentences = [
        (late.len(), tr!("reports-counted-late", n = late.len())),
        (excluded.len(), tr!("reports-counted-excluded", n = excluded.len())),
        (marked.len(), tr!("reports-counted-marked", n = marked.len())),
        (signers.len(), tr!("reports-counted-signers", n = signers.len())),
        (
            remarks::describe_lookalikes_in(workspace, review).len(),
            tr!("reports-confusable-names").to_owned(),
        ),
    ];
    sentences.into_iter().filter(|&(count, _)| count > 0).map(|(_, sentence)| sentence).collect()
}
