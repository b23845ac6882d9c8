//! Tests of what each member is shown.
//!
//! In the scripts, which [`World::answers`] and [`Story`] explain, `ben r restore=3` means that Ben
//! answers the question `restore` of the review `r` with level 3, and `s ben submits r later` that
//! he submits. `later` is a placeholder there, which [`submit`] and [`reveal`] replace by the real
//! heads of the lane.

use expect_test::{Expect, expect};

use super::*;

#[expect(clippy::needless_pass_by_value, reason = "an expectation is written in the call")]
fn check(world: &World, who: &str, readable: HasLaneKey<'_>, expected: Expect) {
    expected.assert_eq(&review_text(&world.views(who).snapshot(readable), "r"));
}

/// Returns the `readable` callback of a device that has only the key of the lane of `who`.
fn has_own_key(who: &str) -> impl Fn(ReviewId, MemberId) -> bool {
    let own = member(who);
    move |_, member| member == own
}

#[test]
fn before_the_reveal_a_respondent_sees_their_own_answers_only() {
    let mut world = World::from_story(TEAM);
    world.answers("ben r restore=3").answers("cleo r restore=1 joiners=2");
    let cleos = world.changes.pop().unwrap();
    check(
        &world,
        "ben",
        &has_own_key("ben"),
        expect![[r"
            ben Mine: restore=3
            cleo Sealed: 
            High; 1 answered, 1 assigned
            sealed
        "]],
    );
    world.changes.push(cleos);
    check(
        &world,
        "fay",
        &has_every_key,
        expect![[r"
            ben Readable: restore=3
            cleo Readable: joiners=2 restore=1
            Low; 2 answered, 1 assigned
            2 voices differ on restore
        "]],
    );
}

#[test]
fn after_the_reveal_all_answers_are_readable_and_later_ones_do_not_count() {
    let mut world = World::from_story(&format!(
        "{TEAM}
        s ben submits r later
        v fay reveals r ben=later cleo=later
        "
    ));
    world.answers("ben r restore=3 joiners=1").answers("cleo r restore=1");
    let ben = world.heads("r", "ben");
    let cleo = world.heads("r", "cleo");
    reveal(&mut world, &ben, &cleo);
    world.replace_op("s", |it| submit(it, &ben));
    world.answers("ben r restore=2").answers("ben r joiners=1").answers("cleo r joiners=4");
    check(
        &world,
        "otto",
        &has_every_key,
        expect![[r"
            ben Readable: joiners=1 restore=2, counts: joiners=1 restore=3, late: restore
            cleo Readable: joiners=4 restore=1, counts: restore=1, late: joiners
            Low; 2 answered, 1 assigned
            2 voices differ on restore
        "]],
    );
}

/// Lets a submission name the edits `to`.
fn submit(op: &mut ControlOp, to: &[EditId]) {
    if let ControlOp::Submit { heads, .. } = op {
        *heads = to.to_vec();
    }
}

/// Lets the reveal name these edits of Ben's and Cleo's lanes.
fn reveal(world: &mut World, ben: &[EditId], cleo: &[EditId]) {
    world.replace_op("v", |it| {
        if let ControlOp::Reveal { lanes, .. } = it {
            lanes[0].heads = ben.to_vec();
            lanes[1].heads = cleo.to_vec();
        }
    });
}

#[test]
fn a_reveal_that_names_other_answers_than_were_submitted_raises_an_alarm() {
    let mut world = World::from_story(&format!(
        "{TEAM}
        s ben submits r later
        v fay reveals r ben=later cleo=later
        "
    ));
    world.answers("ben r restore=3");
    let old = world.heads("r", "ben");
    world.answers("ben r restore=1").answers("cleo r restore=2");
    let ben = world.heads("r", "ben");
    let cleo = world.heads("r", "cleo");
    reveal(&mut world, &old, &cleo);
    world.replace_op("s", |it| submit(it, &ben));
    check(
        &world,
        "cleo",
        &has_every_key,
        expect![[r#"
            ben Readable: restore=1 (Altered)
            cleo Mine: restore=2
            Low; 1 answered, 1 assigned
            2 voices differ on restore
            warning: ReviewAlarm { member: Some("ben"), review: "2026 H2", alarm: Altered }
        "#]],
    );
}

#[test]
fn missing_answers_that_count_raise_an_alarm() {
    let mut world = World::from_story(&format!("{TEAM} v fay reveals r ben=later cleo=-"));
    world.answers("ben r restore=3").answers("ben r restore=1");
    let ben = world.heads("r", "ben");
    reveal(&mut world, &ben, &[]);
    world.changes.pop();
    check(
        &world,
        "cleo",
        &has_every_key,
        expect![[r#"
            ben Readable: restore=3, counts:  (NotReceived)
            cleo Mine: 
            no tier; 0 answered, 1 assigned
            sealed
            warning: ReviewAlarm { member: Some("ben"), review: "2026 H2", alarm: NotReceived }
        "#]],
    );
    check(
        &world,
        "cleo",
        &has_own_key("cleo"),
        expect![[r"
            ben Sealed: 
            cleo Mine: 
            no tier; 0 answered, 1 assigned
            sealed
        "]],
    );
}

#[test]
fn two_devices_of_one_person_that_differ_are_a_conflict() {
    let mut world = World::from_story(&format!(
        "{TEAM}
        t2 ben invites own respondent for ben
        b2 ben admits ben2 own
        "
    ));
    world
        .answers("ben r joiners=1")
        .answers_concurrently("ben r restore=3", "ben2/ben r restore=1");
    let mut views = world.views("ben");
    let review = Arc::clone(&views.snapshot(&has_every_key).reviews[&review_id("r")]);
    let lane = &review.lanes[&member("ben")];
    assert!(lane.answers[&node("restore")].is_conflict());
    assert!(!lane.answers[&node("joiners")].is_conflict());
    world.answers("ben2/ben r restore=2");
    check(
        &world,
        "ben",
        &has_own_key("ben"),
        expect![[r"
            ben Mine: joiners=1 restore=2
            cleo Sealed: 
            Low; 2 answered, 1 assigned
            sealed
        "]],
    );
    let history = world.views("ben").history(review_id("r"), &node("restore"), None);
    let [(who, past)] = history.lanes.as_slice() else { panic!("one lane: {history:?}") };
    assert_eq!((*who, past.len()), (member("ben"), 3));
    assert_eq!(past.iter().filter(|it| it.counts).count(), 1);
}

#[test]
fn changes_without_permission_are_refused() {
    let mut world = World::from_story(TEAM);
    world.answers("cleo/ben r restore=4").answers("otto r restore=4");
    world.comments("cleo", "why?").comments("otto", "indeed").agrees("fay", "3");
    world.agrees("ben", "1");
    let stream = StreamId::lane(review_id("r"), member("ben"));
    world.changes.push(DocumentChange::decode(op("noise"), device("ben"), stream, None, &[7; 99]));
    check(
        &world,
        "ana",
        &has_every_key,
        expect![[r#"
            ben Readable: 
            cleo Readable: 
            agreed restore by fay: 3
            cleo on restore: why?
            otto on restore: indeed
            High; 1 answered, 1 assigned
            warning: ChangeRefused { by: Some("ben"), why: InvalidEdit(Unreadable) }
            warning: ChangeRefused { by: Some("cleo"), why: ForeignLane }
            warning: ChangeRefused { by: Some("otto"), why: Observer }
            warning: ChangeRefused { by: Some("ben"), why: OnlyComments }
        "#]],
    );
}

#[test]
fn a_change_waits_for_its_review_its_author_and_earlier_edits() {
    let mut world = World::from_story(TEAM);
    world.answers("ben r restore=3").answers("ben r restore=1");
    let mut views = WorkspaceViews::new(workspace(), device("ana"), Arc::new(is_proof_valid));
    let [first, second] = <[DocumentChange; 2]>::try_from(world.changes.clone()).unwrap();
    let applied = |change: &DocumentChange, views: &mut WorkspaceViews| {
        views.add_changes(vec![change.clone()]);
        let lane = views.lane(review_id("r"), member("ben"));
        lane.map_or(0, |it| it.history(&node("restore"), None).len())
    };
    assert_eq!(applied(&second, &mut views), 0);
    world.control.iter().cloned().for_each(|it| views.add_operation(it));
    assert_eq!(applied(&second, &mut views), 0);
    assert_eq!(applied(&first, &mut views), 2);
    assert_eq!(applied(&first, &mut views), 2);
}

#[test]
fn changes_are_dropped_if_the_admission_of_their_author_becomes_void() {
    let mut world = World::from_story(&format!(
        "{TEAM}
        t fay invites t respondent
        d fay <kc,t admits dan t
        y dan <d keys r dan kd dan
        "
    ));
    world.answers("dan r restore=3");
    let mut views = world.views("fay");
    let seen = |views: &mut WorkspaceViews| {
        views.snapshot(&has_every_key).reviews[&review_id("r")].lanes.contains_key(&member("dan"))
    };
    assert!(seen(&mut views));
    // Ana had demoted Fay concurrently with that admission. The demotion arrives only now.
    let mut late = Story::from_script("u ana < makes fay respondent");
    let mut entry = late.entries.remove(&op("u")).unwrap();
    entry.body.parents = vec![op("t")];
    views.add_operation(entry.clone());
    assert!(!seen(&mut views));
    world.control.push(entry);
    assert_eq!(views.snapshot(&has_every_key), world.views("fay").snapshot(&has_every_key));
}

#[test]
fn an_unchanged_review_is_not_computed_again() {
    let mut world = World::from_story(TEAM);
    world.answers("ben r restore=3").answers("ben q restore=3");
    let mut views = world.views("ana");
    let before = views.snapshot(&has_every_key);
    world.answers("ben q restore=2");
    let change = world.changes.pop().unwrap();
    views.add_changes(vec![change]);
    let after = views.snapshot(&has_every_key);
    let same =
        |label| Arc::ptr_eq(&before.reviews[&review_id(label)], &after.reviews[&review_id(label)]);
    assert!(same("r"));
    assert!(!same("q"));
}

#[test]
fn equal_answers_have_equal_fingerprints_and_others_do_not() {
    let mut world = World::from_story(&format!("{TEAM} v fay reveals r ben=later cleo=-"));
    world.answers("ben r restore=3");
    let ben = world.heads("r", "ben");
    reveal(&mut world, &ben, &[]);
    let code = |world: &World, who: &str, readable: HasLaneKey<'_>| {
        world.views(who).snapshot(readable).reviews[&review_id("r")].fingerprint.clone()
    };
    let one = code(&world, "ana", &has_every_key);
    assert_eq!(one, code(&world, "otto", &has_every_key));
    assert_eq!(one.split('-').map(str::len).collect::<Vec<_>>(), [4, 4, 4, 4]);
    // Late answers don't count, nor do comments and sealed answers.
    world.answers("ben r restore=1").comments("ben", "hm");
    assert_eq!(one, code(&world, "cleo", &has_every_key));
    assert_ne!(one, code(&world, "cleo", &has_own_key("cleo")));
    world.agrees("fay", "2");
    assert_ne!(one, code(&world, "cleo", &has_every_key));
}

#[test]
fn views_can_move_between_threads() {
    fn check<T: Send + Sync>() {}
    check::<WorkspaceViews>();
}

#[test]
fn a_removal_rebuilds_only_documents_of_the_removed_member() {
    let mut world = World::from_story(&format!("{TEAM}\n n ana removes cleo"));
    world.answers("ben r restore=1").answers("cleo r restore=2");
    let position = world.control.iter().position(|it| it.id == op("n")).unwrap();
    let removal = world.control.remove(position);
    let mut views = world.views("ana");
    drop(views.snapshot(&has_every_key));
    views.add_operation(removal);
    drop(views.snapshot(&has_every_key));
    let rebuilt = |who| views.documents.generation(StreamId::lane(review_id("r"), member(who)));
    assert_eq!((rebuilt("ben"), rebuilt("cleo")), (0, 1));
}

#[test]
fn a_second_admission_of_a_device_adds_nothing_to_the_history() {
    let mut world = World::from_story(TEAM);
    world.does("own ben invites own respondent for ben").does("a1 ben admits ben2 own");
    let count = |world: &World| world.views("ana").snapshot(&has_every_key).events.len();
    let before = count(&world);
    world.does("a2 ben admits ben2 own");
    assert_eq!(count(&world), before);
}
