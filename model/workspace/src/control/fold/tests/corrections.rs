//! Tests of corrected names and due dates, and of removed reviews: also without permission, and
//! concurrently.
//!
//! [`Story`] explains the scripts. A line of them is `r4 ben renames device ben Laptop`: the
//! operation `r4`, by which Ben calls his device “Laptop”.

use super::*;
use crate::control::fold::FoldedReview;

/// Ana owns, Fay facilitates, Ben and Cleo answer. `x2` is an open review.
const TEAM: &str = "
    g ana founds Acne
    tf ana invites f facilitator
    tb ana invites b respondent
    j1 ana admits fay f
    j2 ana admits ben b
    j3 ana admits cleo b
    x1 fay begins Securty
    x2 fay opens x1 open ben=it
";

fn state_after(text: &str) -> ControlState {
    Story::from_script(&format!("{TEAM}{text}")).fold()
}

fn review(control: &ControlState, label: &str) -> FoldedReview {
    FoldedReview::clone(&control.reviews[&ReviewId::of_op(op(label))])
}

/// The reasons why operations had no effect.
fn reject_reasons(control: &ControlState) -> Vec<String> {
    let voids = control.log.iter().filter_map(|it| it.reject_reason);
    voids.map(|it| format!("{it:?}")).collect()
}

#[test]
fn every_name_can_be_corrected_and_the_history_keeps_the_former_one() {
    let control = state_after(
        "
        r1 ana renames workspace - Acme
        r2 ben renames member ben Benjamin
        r3 fay renames member cleo Dr. Cleo
        r4 ben renames device ben Laptop
        r5 fay renames assessment x1 Security
        r6 fay renames scope x1 Plant
        r7 fay renames scope x1
        r8 fay renames review x2 2027 H1
        d1 fay dates x2 2027-03-01
        d2 fay dates x2 none
        ",
    );
    assert_eq!(reject_reasons(&control), Vec::<String>::new());
    assert_eq!(control.name, "Acme");
    assert_eq!(control.members[&member("ben")].name, "Benjamin");
    assert_eq!(control.members[&member("cleo")].name, "Dr. Cleo");
    assert_eq!(control.device_card(&device("ben")).unwrap().name, "Laptop");
    let assessment = control.assessments.values().next().unwrap();
    assert_eq!((assessment.title.as_str(), assessment.scope.as_str()), ("Security", ""));
    assert_eq!(review(&control, "x2").title, "2027 H1");
    let described: Vec<String> =
        control.log.iter().skip(8).map(|it| event_text(&it.what)).collect();
    expect_test::expect![[r#"
        ana: Renamed { what: Workspace, from: Some("Acne"), to: "Acme" }
        ben: Renamed { what: Oneself, from: Some("ben"), to: "Benjamin" }
        fay: Renamed { what: Member, from: Some("cleo"), to: "Dr. Cleo" }
        Benjamin: Renamed { what: Device, from: Some("ben"), to: "Laptop" }
        fay: Renamed { what: Assessment, from: Some("Securty"), to: "Security" }
        fay: Renamed { what: Scope, from: Some(""), to: "Plant" }
        fay: Renamed { what: Scope, from: Some("Plant"), to: "" }
        fay: Renamed { what: Review, from: Some("2026 H2"), to: "2027 H1" }
        fay: MovedDue(Some("2027 H1"), Some(Date(2027-03-01)))
        fay: MovedDue(Some("2027 H1"), None)
    "#]]
    .assert_eq(&(described.join("\n") + "\n"));
}

#[test]
fn a_blank_scope_or_note_is_stored_as_none() {
    let mut story = Story::from_script(TEAM);
    for entry in story.entries.values_mut() {
        if let ControlOp::CreateAssessment { scope: text, .. }
        | ControlOp::Invite { name: text, .. } = &mut entry.body.op
        {
            " \u{200b}".clone_into(text);
        }
    }
    let control = story.fold();
    assert!(control.assessments.values().all(|it| it.scope.is_empty()));
    assert!(control.invites.values().all(|it| it.name.is_empty()));
}

#[test]
fn corrections_without_the_required_role_are_rejected() {
    let control = state_after(
        "
        r1 fay renames workspace - Mine
        r2 ben renames member cleo Clown
        r3 ana renames device ben Hers
        r4 ben renames assessment x1 His
        r5 ben renames review x2 His
        r6 ben dates x2 2027-03-01
        r7 ben drops x2
        ",
    );
    expect_test::expect![[r"
        NotOwner
        NotFacilitator
        NotTheirDevice
        NotFacilitator
        NotFacilitator
        NotFacilitator
        NotFacilitator
    "]]
    .assert_eq(&(reject_reasons(&control).join("\n") + "\n"));
    assert_eq!((control.name.as_str(), review(&control, "x2").title.as_str()), ("Acne", "2026 H2"));
}

#[test]
fn of_concurrent_renames_the_last_in_the_history_wins() {
    let text = "
        r1 ana <x2 renames member ben Benno
        r2 ben <x2 renames member ben Benjamin
        r3 fay <x2 renames review x2 2027 H1
        r4 ana <x2 renames review x2 2027
        m1 cleo <r1,r3 renames member cleo Clio
        m2 ana <r4,r2,m1 invites late respondent
    ";
    let whole = state_after(text);
    assert_eq!(whole.members[&member("ben")].name, "Benjamin", "the person's own correction");
    assert_eq!(review(&whole, "x2").title, "2027 H1");
    // A later correction by an author who saw both wins.
    let text = format!("{TEAM}{text} z1 ana renames member ben Benno");
    assert_eq!(Story::from_script(&text).fold().members[&member("ben")].name, "Benno");
}

#[test]
fn a_closed_review_can_be_renamed_but_has_no_due_date_to_move() {
    let control = state_after(
        "
        v0 fay reveals x2
        c1 fay closes x2
        r1 fay renames review x2 First half
        d1 fay dates x2 2027-03-01
        ",
    );
    assert_eq!(reject_reasons(&control), ["Closed"]);
    assert_eq!(
        (review(&control, "x2").title.as_str(), review(&control, "x2").due),
        ("First half", None)
    );
}

#[test]
fn a_review_opened_by_mistake_can_be_removed_and_restored() {
    let control = state_after(
        "
        x3 fay opens x1 open ben=it
        r1 fay drops x3
        s1 ben submits x3 h1
        r2 fay renames review x3 Again
        ",
    );
    assert_eq!(reject_reasons(&control), ["ReviewRemoved", "ReviewRemoved"]);
    assert!(control.review(ReviewId::of_op(op("x3"))).is_none());
    assert!(control.review(ReviewId::of_op(op("x2"))).is_some());
    let control = state_after("r1 fay drops x2\n b1 fay restores x2\n s1 ben submits x2 h1");
    assert_eq!(reject_reasons(&control), Vec::<String>::new());
    assert!(control.review(ReviewId::of_op(op("x2"))).is_some());
}

#[test]
fn only_an_owner_removes_a_revealed_or_signed_review() {
    let revealed = "v1 fay reveals x2 ben=h1\n r1 fay drops x2\n";
    assert_eq!(reject_reasons(&state_after(revealed)), ["NotOwner"]);
    let by_owner = state_after(&format!("{revealed} r2 ana drops x2"));
    assert!(by_owner.review(ReviewId::of_op(op("x2"))).is_none());
    let signed = "v ana reveals x2\n c ana closes x2\n s1 ana signs x2 fine\n r1 fay drops x2\n r2 ana drops x2\n b1 fay restores x2";
    let signed = state_after(signed);
    assert_eq!(reject_reasons(&signed), ["NotOwner", "NotOwner"]);
    let folded = review(&signed, "x2");
    assert_eq!(
        (folded.removed.map(|it| it.op), folded.all_signatures().count()),
        (Some(op("r2")), 2)
    );
    let unaware = state_after(
        "o ana makes fay owner\n v ana reveals x2\n c ana closes x2\n s1 ana signs x2\n r1 fay <o drops x2",
    );
    assert_eq!(reject_reasons(&unaware), ["SignedOff"]);
}

#[test]
fn a_signature_undoes_a_concurrent_removal_of_the_review() {
    let text = "
        v1 fay reveals x2 ben=h1
        r1 ana <v1 drops x2
        c1 fay <v1 closes x2
    ";
    let control = state_after(text);
    let review = review(&control, "x2");
    assert_eq!((review.removed, review.all_signatures().count()), (None, 1));
}
