//! Tests of amendments, and of the names that a closed review keeps. [`Story`] explains the
//! scripts.

use super::*;
use crate::control::{
    AmendmentKind,
    fold::{FoldedReview, RejectReason},
};

/// Ana founds, Fay facilitates, Ben and Cleo answer. Fay reveals `r` without having seen Ben's
/// submission `sb`.
const REVEALED: &str = "
    g ana founds Acme
    tf ana invites f facilitator
    tb ana invites b respondent
    fay ana admits fay f
    ben ana admits ben b
    cleo ana admits cleo b
    x ana begins Programme
    r ana opens x blind ben=it cleo=it
    sc cleo submits r c
    v fay reveals r cleo=c
    sb ben <sc submits r b
";

fn state_after(text: &str) -> ControlState {
    Story::from_script(&format!("{REVEALED}{text}")).fold()
}

fn review(control: &ControlState) -> &FoldedReview {
    &control.reviews[&ReviewId::of_op(op("r"))]
}

fn reject_reason(control: &ControlState, label: &str) -> Option<RejectReason> {
    control.log.iter().find(|it| it.op == op(label)).unwrap().reject_reason
}

fn counts(control: &ControlState, edit: &str) -> bool {
    review(control).lanes.get(&member("ben")).is_some_and(|it| it.counts(&heads(edit)))
}

#[test]
fn an_acceptance_pins_the_submission() {
    let waiting = state_after("");
    assert_eq!(review(&waiting).late_submissions(), BTreeSet::from([member("ben")]));
    let control = state_after("a fay reveals r ben=b");
    assert!(counts(&control, "b") && review(&control).late_submissions().is_empty());
    assert_eq!(review(&control).lanes[&member("ben")].alarm, None);
    let [amendment] = review(&control).amendments[..] else { panic!("one amendment") };
    assert_eq!((amendment.kind, amendment.by), (AmendmentKind::AcceptedUnaware, member("fay")));
}

#[test]
fn an_acceptance_says_whether_the_author_had_seen_the_reveal() {
    let kind = |text: &str| review(&state_after(text)).amendments[0].kind;
    assert_eq!(kind("s ben submits r b2\n a fay reveals r ben=b2"), AmendmentKind::AcceptedAware);
    // The same answers, submitted once more.
    assert_eq!(kind("s ben submits r b\n a fay reveals r ben=b"), AmendmentKind::AcceptedUnaware);
}

#[test]
fn an_acceptance_covers_only_what_its_author_had_seen() {
    let control = state_after("s ben submits r b2\n a fay <v,sb reveals r ben=b");
    assert!(counts(&control, "b") && !counts(&control, "b2"));
}

#[test]
fn an_acceptance_that_is_not_allowed_or_too_late_has_no_effect() {
    for (text, reason) in [
        ("a ben reveals r ben=b", Some(RejectReason::NotFacilitator)),
        ("c ana closes r\n a fay reveals r ben=b", Some(RejectReason::Closed)),
        // Concurrent operations, in both orders of reading.
        ("c ana <v closes r\n a fay <v,sb reveals r ben=b", None),
        ("c fay <v closes r\n a ana <v,sb reveals r ben=b", None),
    ] {
        let control = state_after(text);
        assert_eq!(reject_reason(&control, "a"), reason, "{text}");
        assert!(!counts(&control, "b") && review(&control).amendments.is_empty(), "{text}");
    }
}

#[test]
fn only_an_owner_excludes_answers_of_a_removed_member_before_signing() {
    for (text, reason) in [
        ("d ana removes cleo\n e ana excludes r cleo", None),
        ("e ana excludes r cleo", Some(RejectReason::StillMember)),
        ("d ana removes cleo\n e fay excludes r cleo", Some(RejectReason::NotOwner)),
        ("d ana removes cleo\n c fay closes r\n e ana excludes r cleo", Some(RejectReason::Closed)),
    ] {
        let control = state_after(text);
        assert_eq!(reject_reason(&control, "e"), reason, "{text}");
        assert_eq!(review(&control).is_excluded(member("cleo")), reason.is_none(), "{text}");
    }
}

#[test]
fn names_are_fixed_as_the_closing_knew_them() {
    for (text, name) in [
        ("n fay renames member ben Bo\n c ana closes r", "Bo"),
        ("n ana renames member ben Bo\n c fay <v closes r", "ben"),
        ("c fay closes r\n n ana renames member ben Bo\n s ana signs r", "ben"),
    ] {
        let control = state_after(text);
        assert_eq!(control.members[&member("ben")].name, "Bo");
        let fixed = &review(&control).finish().unwrap().names;
        assert_eq!(fixed.people[&member("ben")], name, "{text}");
    }
}

#[test]
fn a_further_ending_counts_only_the_lanes_that_it_names() {
    let control = state_after("s cleo submits r c2\n a fay reveals r cleo=c2");
    assert_eq!(review(&control).late_submissions(), [member("ben")].into());
    assert!(review(&control).lanes.values().all(|it| it.alarm.is_none()));
}
