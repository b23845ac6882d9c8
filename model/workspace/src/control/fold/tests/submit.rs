//! Tests of the answers that count when a member has several devices.
//!
//! [`Story`] explains the scripts. A line of them is `s1 ben <p submits r laptop`: the operation
//! `s1`, by which Ben submits the edit `laptop` to the review `r`. `adds` is a submission that
//! keeps those of the member's other devices.

use super::*;
use crate::control::ReviewAlarm;

/// Ana founds; Ben answers the blind review `r` on a laptop and a phone; Fay facilitates.
const BEN: &str = "
    g ana founds Acme
    tb ana invites b respondent
    ben ana admits ben b
    tf ana invites f facilitator
    fay ana admits fay f
    x ana begins Programme
    r ana opens x blind ben=it
    kb ben keys r ben kb
    t2 ben invites own respondent for ben
    p ben admits phone own
";

/// Returns Ben's lane after `story`.
fn lane(story: &str) -> FoldedLane {
    let control = Story::from_script(&format!("{BEN}{story}")).fold();
    FoldedLane::clone(&control.reviews[&ReviewId::of_op(op("r"))].lanes[&member("ben")])
}

/// Checks which edits of Ben's count after `story`, and the problem that is reported.
fn check(story: &str, counted: &str, alarm: Option<ReviewAlarm>) {
    let lane = lane(story);
    let mut expected = heads(counted);
    expected.sort_unstable();
    assert_eq!((lane.pinned.unwrap_or_default(), lane.alarm), (expected, alarm), "{story}");
}

#[test]
fn concurrent_submissions_of_two_devices_count_together() {
    let both = "s1 ben <p submits r laptop\n s2 phone <p submits r phone\n";
    check(&format!("{both} v ana reveals r ben=laptop+phone"), "laptop+phone", None);
    // The last submission knows of both.
    check(&format!("{both} s3 ben submits r all\n v ana reveals r ben=all"), "all", None);
    check(
        &format!("{both} s3 ben <s1 submits r new\n v ana reveals r ben=new+phone"),
        "new+phone",
        None,
    );
}

#[test]
fn a_device_that_cannot_read_an_earlier_submission_adds_to_it() {
    let both = "s1 ben submits r old\n s2 phone adds r new\n";
    check(&format!("{both} v ana reveals r ben=old+new"), "old+new", None);
    let altered = Some(ReviewAlarm::Altered);
    check(&format!("{both} v ana reveals r ben=new"), "old+new", altered);
    check(
        &format!("{both} s3 phone adds r newer\n v ana reveals r ben=old+newer"),
        "old+newer",
        None,
    );
    check(&format!("{both} s3 ben submits r all\n v ana reveals r ben=all"), "all", None);
}

#[test]
fn a_reveal_can_add_unsubmitted_edits_but_cannot_drop_submitted_ones() {
    let both = "s1 ben <p submits r laptop\n s2 phone <p submits r phone\n";
    check("s ben submits r a\n v ana reveals r ben=a+b", "a+b", None);
    check("v ana reveals r ben=a+b", "a+b", None);
    let altered = Some(ReviewAlarm::Altered);
    check(&format!("{both} v ana reveals r ben=phone"), "laptop+phone", altered);
    check(&format!("{both} v ana reveals r ben=phone+other"), "laptop+phone", altered);
    check(&format!("{both} v ana reveals r ana=-"), "laptop+phone", Some(ReviewAlarm::LeftOut));
}

#[test]
fn nothing_that_is_submitted_after_the_reveal_counts() {
    check("s ben submits r a\n v ana reveals r ben=a\n w phone <s submits r b", "a", None);
    check("s ben submits r a\n w phone <s submits r b\n v fay <s reveals r ben=a", "a", None);
    check("s ben submits r a\n v ana reveals r ben=a\n w phone submits r b", "a", None);
    // The reveal had the answer already, and only did not know that it was submitted.
    check("s ben submits r a\n w phone <s submits r b\n v fay <s reveals r ben=a+b", "a+b", None);
}

#[test]
fn a_submission_after_the_cutoff_of_a_revoked_device_does_not_count() {
    let lost = "s1 ben submits r a\n rv ana revokes ben s1\n s2 ben <s1 submits r late\n";
    check(&format!("{lost} v ana reveals r ben=a"), "a", None);
    check(&format!("{lost} s3 phone <rv submits r a+b\n v ana reveals r ben=a+b"), "a+b", None);
}

#[test]
fn a_submission_concurrent_with_a_removal_counts_if_it_was_accepted_or_pinned() {
    let submissions = |story: &str| lane(story).submissions.len();
    for removal in ["rm ana <p revokes ben", "rm ana <p removes ben"] {
        let unseen = format!("s ben <p submits r late\n {removal}\n");
        assert_eq!(submissions(&unseen), 0, "{removal}");
        for exemption in ["ana keeps ben s", "fay <s reveals r ben=late"] {
            assert_eq!(
                submissions(&format!("{unseen} c {exemption}")),
                1,
                "{removal}, {exemption}"
            );
        }
        // Fay knew of the removal, or had not received the submission.
        for other in ["fay reveals r ben=late", "fay <p reveals r"] {
            assert_eq!(submissions(&format!("{unseen} c {other}")), 0, "{removal}, {other}");
        }
        // Ben submitted although he knew of the removal.
        let defiant = format!("{removal}\n s ben submits r late\n c ana keeps ben s");
        assert_eq!(submissions(&defiant), 0, "{removal}");
    }
}
