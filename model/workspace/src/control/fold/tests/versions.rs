//! Tests of corrected reviews. [`Story`] explains the scripts.

use std::fmt::Write as _;

use proptest::{prelude::*, sample::Index};

use super::*;
use crate::control::fold::{FoldedReview, RejectReason};

/// Ana owns, Fay and Gus facilitate, Ben and Cleo answer.
const TEAM: &str = "
    g ana founds Acme
    tf ana invites f facilitator
    tb ana invites b respondent
    j1 ana admits fay f
    j2 ana admits gus f
    j3 ana admits ben b
    j4 ana admits cleo b
    x fay begins Security
";

/// A blind review, finished twice. Cleo's answers are added in between.
const CORRECTED: &str = "
    r fay opens x blind ben=it cleo=it
    b1 ben submits r b
    v fay reveals r ben=b
    c1 fay closes r
    k fay corrects r Forgotten
    b2 cleo submits r c
    a fay reveals r cleo=c
    c2 fay closes r
";

fn fold(text: &str) -> (FoldedReview, Vec<RejectReason>) {
    let control = Story::from_script(&format!("{TEAM}{text}")).fold();
    let review = control.reviews.values().next().unwrap();
    (FoldedReview::clone(review), control.log.iter().filter_map(|it| it.reject_reason).collect())
}

fn pinned(review: &FoldedReview) -> BTreeSet<EditId> {
    review.lanes.values().flat_map(|it| it.pinned.iter().flatten().copied()).collect()
}

#[test]
fn each_signature_stays_with_the_version_that_its_author_saw() {
    let (review, rejected) = fold(&format!("{CORRECTED} k2 ana corrects r\n s gus <c1 signs r"));
    assert_eq!((rejected, review.state), (vec![], ReviewState::Revealed));
    let versions = review.finishes.iter();
    let signed: Vec<Vec<_>> =
        versions.map(|finish| finish.signatures.iter().map(|it| it.op).collect()).collect();
    assert_eq!(signed, [vec![op("c1"), op("s")], vec![op("c2")]]);
    assert!(review.finish().is_none());
}

#[test]
fn concurrent_corrections_begin_one_version() {
    for ending in ["k2 ana <c1 corrects r", "k2 gus <c1 corrects r"] {
        let (review, rejected) = fold(&format!("{CORRECTED}{ending}"));
        assert_eq!((rejected, review.corrections().len()), (vec![], 1));
        assert_eq!(review.finish().unwrap().op, op("c2"));
    }
}

#[test]
fn a_correction_needs_a_facilitator_and_a_closing() {
    for (text, reason) in [
        ("c fay closes r\n k ben corrects r", RejectReason::NotFacilitator),
        ("c ana closes r\n k fay <r corrects r", RejectReason::NotClosed),
    ] {
        let (review, rejected) = fold(&format!("r fay opens x open\n v fay reveals r\n {text}"));
        assert_eq!((rejected, review.state), (vec![reason], ReviewState::Closed));
    }
}

#[test]
fn a_corrected_review_keeps_its_answers_and_its_day() {
    let (review, rejected) = fold(
        "r fay opens x open ben=it\n b ben submits r b\n v fay @7 reveals r ben=b\n c fay closes r\n k fay @90 corrects r\n l ben submits r l",
    );
    assert_eq!((rejected, review.as_of), (vec![], Timestamp(7 * DAY).date()));
    assert_eq!(pinned(&review), BTreeSet::from_iter(heads("b")));
    assert_eq!(review.late_submissions(), [member("ben")].into());
}

#[test]
fn a_concurrent_removal_takes_no_answers_out_of_a_finished_version() {
    let (review, _) = fold(&format!("{CORRECTED} z ana <c1 removes cleo"));
    assert_eq!(pinned(&review), BTreeSet::from_iter(heads("b+c")));
}

proptest! {
    /// Ana's operations are read before Fay's, and those of Gus after them.
    #[test]
    fn work_from_before_the_last_closing_changes_no_signed_version(
        steps in prop::collection::vec(any::<(Index, Index, Index)>(), 1..10),
    ) {
        let verbs = ["discards r", "corrects r", "reveals r ben=z", "assigns r ben more", "drops r", "submits r z"];
        let mut known = ["r", "b1", "v", "c1", "k", "b2", "a"].map(str::to_owned).to_vec();
        let mut text = CORRECTED.to_owned();
        for (number, (author, parent, verb)) in steps.into_iter().enumerate() {
            let parent = parent.get(&known);
            let verb = verb.get(&verbs);
            let author = if verb.starts_with("submits") { "ben" } else { *author.get(&["ana", "gus"]) };
            writeln!(text, "n{number} {author} <{parent} @0 {verb}").unwrap();
            known.push(format!("n{number}"));
        }
        let outline = |it: FoldedReview| {
            let closings: Vec<_> = it.finishes.iter().map(|it| it.op).collect();
            (closings, pinned(&it), it.all_signatures().count(), it.state, it.assignments, it.as_of, it.removed)
        };
        prop_assert_eq!(outline(fold(&text).0), outline(fold(CORRECTED).0), "{}", text);
    }
}

#[test]
fn a_discarded_correction_leaves_the_version_before_it() {
    let (before, _) = fold(CORRECTED);
    let begun = format!(
        "{CORRECTED} k2 ana corrects r Slip\n b3 ben submits r d\n a3 ana reveals r ben=d\n d ana discards r\n"
    );
    let (after, _) = fold(&begun);
    assert_eq!(
        (after.state, &after.finishes, pinned(&after)),
        (ReviewState::Closed, &before.finishes, pinned(&before))
    );

    let (again, _) = fold(&format!("{begun} k3 ana corrects r Typo\n c3 ana closes r"));
    let reasons: Vec<_> =
        again.finish().unwrap().corrections.iter().map(|it| it.reason.as_str()).collect();
    assert_eq!(
        (reasons, pinned(&again), again.finish().unwrap().signatures.len()),
        (vec!["Forgotten", "Typo"], pinned(&before), 1)
    );

    let (signed_meanwhile, _) = fold(&format!("{begun} s3 fay <a3 closes r"));
    assert_eq!(signed_meanwhile.corrections().len(), 2);
    assert_eq!(fold(&format!("{CORRECTED} d ana discards r")).0.finishes, before.finishes);
}
