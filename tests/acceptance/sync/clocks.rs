//! Wrong clocks: a step that can't be undone asks first if the clock is far from the records.

use muster_base::time::Timestamp;
use muster_model::{
    content::{edit::Edit, free_text::FreeTextEdit},
    control::op::Secrecy,
};
use muster_world::World;

const DAY: u64 = 86_400_000;

#[test]
fn a_clock_that_is_far_off_in_either_direction_is_doubted_but_half_a_year_is_not() {
    let mut world = World::new("ana");
    let review = world.open_review(Secrecy::Blind);
    let now = world.next_time();
    let snapshot = world.snapshot("ana");
    let fingerprint = String::new();
    let note = String::new();
    for edit in [
        Edit::Reveal(review),
        Edit::CloseReview(review),
        Edit::SignOff { review, fingerprint, note },
        Edit::FreeText(FreeTextEdit::EraseNotes(review)),
        Edit::Remove(snapshot.me.unwrap()),
    ] {
        let is_doubted = |at: u64| snapshot.clock_doubt_before(&edit, Timestamp(at)).is_some();
        assert!(is_doubted(now.0 + 365 * DAY) && is_doubted(now.0 - 30 * DAY), "{edit:?}");
        assert!(!is_doubted(now.0 + 200 * DAY) && !is_doubted(now.0 - DAY), "{edit:?}");
    }
    assert_eq!(snapshot.clock_doubt_before(&Edit::Submit(review), Timestamp(0)), None);
}

#[test]
fn records_from_a_wrong_clock_neither_hide_it_nor_cast_doubt_on_a_right_one() {
    let mut world = World::new("ana");
    world.join("ana", "ben");
    let review = world.open_review(Secrecy::Blind);
    world.sync_all();
    world.play_story(review, "ben: staffing.capacity=3");
    world.sync_all();
    world.set_clock_ahead("ben", 3_650 * DAY);
    world.play_story(review, "ben: submits");
    world.sync_all();
    for (name, is_doubted) in [("ben", true), ("ana", false)] {
        let now = world.clock_time(name);
        let doubt = world.snapshot(name).clock_doubt_before(&Edit::Reveal(review), now);
        assert_eq!(doubt.is_some(), is_doubted, "{name}");
    }
}

#[test]
fn two_pauses_of_half_a_year_raise_no_doubt() {
    let mut world = World::new("ana");
    let review = world.open_review(Secrecy::Open);
    world.set_clock_ahead("ana", 190 * DAY);
    world.play_story(review, "ana: staffing.capacity=3");
    let now = world.clock_time("ana").plus_millis(190 * DAY);
    assert_eq!(world.snapshot("ana").clock_doubt_before(&Edit::CloseReview(review), now), None);
}
