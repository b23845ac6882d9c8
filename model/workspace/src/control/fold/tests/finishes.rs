//! Tests of finishing a review: what it fixes, and which concurrent operations count.
//!
//! [`Story`] explains the scripts. A line of them is `v fay @120 reveals r ben=b`: the operation
//! `v`, by which Fay reveals the review `r` on day 120, with the edit `b` of Ben.

use super::*;

/// Ana founds, Fay and Gus facilitate, Ben and Cleo answer; `r` is a blind review, `q` an open one.
const TEAM: &str = "
    g ana founds Acme
    tf ana invites f facilitator
    tb ana invites b respondent to it
    fay ana admits fay f
    gus ana admits gus f
    ben ana admits ben b
    cleo ana admits cleo b
    x ana begins Programme
    r ana @100 opens x blind ben=it cleo=it
    q ana @100 opens x open ben=it cleo=it
    kb ben keys r ben kb
    sb ben submits r b
    jb ben keys q ben jb openly
";

fn state_after(text: &str) -> ControlState {
    Story::from_script(&format!("{TEAM}{text}")).fold()
}

fn review<'a>(control: &'a ControlState, label: &str) -> &'a crate::control::fold::FoldedReview {
    &control.reviews[&ReviewId::of_op(op(label))]
}

#[test]
fn closing_keeps_the_day_on_which_evidence_is_judged() {
    let control = state_after("v fay @120 reveals r ben=b\n c fay @300 closes r");
    assert_eq!(review(&control, "r").as_of, Timestamp(120 * DAY).date());
}

#[test]
fn a_finish_needs_a_signature_and_a_further_signature_a_finish() {
    let outcome = |text: &str| {
        let control = state_after(&format!("v fay reveals r ben=b\n {text}"));
        (review(&control, "r").state, review(&control, "r").all_signatures().count())
    };
    assert_eq!(outcome("c ana closes r unsigned\n s fay signs r"), (ReviewState::Revealed, 0));
    assert_eq!(outcome("c ana closes r\n s fay <v signs r"), (ReviewState::Closed, 1));
    assert_eq!(outcome("c ana closes r\n s fay signs r"), (ReviewState::Closed, 2));
}

#[test]
fn a_stand_in_device_cannot_sign_for_its_guest() {
    for (recorder, signatures) in [(None, 2), (Some(device("fay")), 1)] {
        let mut story = Story::from_script(&format!(
            "{TEAM} j fay admits dora b\n a fay approvers r dora\n c fay closes r\n s dora signs r"
        ));
        if let ControlOp::Admit { card, .. } = &mut story.entries.get_mut(&op("j")).unwrap().body.op
        {
            card.recorder = recorder;
        }
        assert_eq!(review(&story.fold(), "r").all_signatures().count(), signatures);
    }
}

#[test]
fn nothing_concurrent_changes_what_a_finish_lists() {
    let outline = |text: &str| {
        let control = state_after(&format!(
            "a gus assigns r gus it\n v gus @120 reveals r ben=b\n c fay @130 closes r\n {text}"
        ));
        let it = review(&control, "r");
        (it.state, it.pinned_lanes(), it.assignments.clone(), it.as_of, it.amendments.clone())
    };
    // Ana is senior to Fay: what she writes is read first.
    for concurrent in [
        "ana <sb assigns r ana it",
        "ana <sb @110 reveals r ben=b+z cleo=c",
        "ben <sb submits r other",
        "ana <sb removes cleo",
        "ana <sb admits dan b",
        "ana <sb removes gus",
        "ana <v removes ben\n e ana <z excludes r ben",
    ] {
        assert_eq!(outline(&format!("z {concurrent}")), outline(""), "{concurrent}");
    }
}

#[test]
fn a_closing_records_the_roles_that_its_author_knew() {
    let control = state_after(
        "
        v fay reveals r ben=b
        c fay closes r
        x1 ana <v makes ben facilitator
        ",
    );
    let people = &review(&control, "r").finish().unwrap().people;
    assert_eq!(people[&member("ben")], Role::Respondent);
    assert_eq!(control.members[&member("ben")].role, Role::Facilitator);
}

/// Fay has seen only Ben's submission, Gus only Cleo's.
const ENDED_TWICE: &str = "
    kc cleo <kb keys r cleo kc
    sc cleo <kc submits r c
    v1 fay <sb reveals r ben=b
    v2 gus <sc reveals r cleo=c
";

/// Returns the standing finishes, and the members whose answers count.
fn after_two_endings(text: &str) -> (Vec<EnvelopeId>, Vec<&'static str>) {
    let control = state_after(&format!("{ENDED_TWICE}{text}"));
    let folded = review(&control, "r");
    assert!(control.log.iter().all(|it| it.reject_reason.is_none()));
    assert!(folded.lanes.values().all(|it| it.alarm.is_none()));
    let counted =
        ["ben", "cleo"].into_iter().filter(|it| folded.pinned_lanes().contains_key(&member(it)));
    (folded.standing_finishes().iter().map(|it| it.op).collect(), counted.collect())
}

#[test]
fn concurrent_endings_add_up() {
    assert_eq!(after_two_endings(""), (vec![], vec!["ben", "cleo"]));
}

#[test]
fn concurrent_finishes_stand_until_one_names_both() {
    let [c1, c2, c3] = ["c1", "c2", "c3"].map(op);
    for (text, standing, counted) in [
        ("", vec![c1, c2], vec!["ben"]),
        ("s ana <c2 signs r", vec![c2, c1], vec!["cleo"]),
        ("k gus <c2 corrects r\n c3 gus <k closes r", vec![c3, c1], vec!["cleo"]),
        ("k gus corrects r\n d gus discards r", vec![c1, c2], vec!["ben"]),
        ("k gus corrects r\n c3 gus closes r", vec![c3], vec!["ben", "cleo"]),
    ] {
        let found =
            after_two_endings(&format!("c1 fay <v1 closes r\n c2 gus <v2 closes r\n {text}"));
        assert_eq!(found, (standing, counted), "{text}");
    }
}
