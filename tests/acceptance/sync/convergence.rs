//! Convergence: the same envelopes give the same result on every device, in any order and after any
//! interruption. Sealed answers stay sealed until the reveal.
//!
//! The tests are short scripts, which [`World::play_story`] runs. `ben: staffing.capacity=2` is an
//! answer of Ben, and `ben -- ana` a synchronisation of their devices. The expected texts list what
//! each device shows of each member.

use expect_test::{Expect, expect};
use muster_base::ids::ReviewId;
use muster_model::control::op::Secrecy;
use muster_world::World;

fn world_with_review(secrecy: Secrecy) -> (World, ReviewId) {
    let mut world = World::new("ana");
    world.join("ana", "ben");
    world.join("ana", "cleo");
    let review = world.open_review(secrecy);
    world.sync_all();
    (world, review)
}

fn check_script(secrecy: Secrecy, story: &str, expected: &Expect) {
    let (mut world, review) = world_with_review(secrecy);
    world.play_story(review, story);
    expected.assert_eq(&world.describe(review));
}

#[test]
fn two_devices_can_synchronise_through_a_third() {
    check_script(
        Secrecy::Open,
        "
        cleo: staffing.capacity=4 all posts are filled
        cleo -- ben
        ben: staffing.capacity=2 two vacancies
        ben -- ana
        ",
        &expect![[r"
            ana: ana nothing · ben staffing.capacity=2 · cleo staffing.capacity=4
            ben: ana nothing · ben staffing.capacity=2 · cleo staffing.capacity=4
            cleo: ana nothing · ben nothing · cleo staffing.capacity=4
        "]],
    );
}

#[test]
fn only_the_facilitator_reads_other_answers_before_the_reveal_and_every_member_after_it() {
    let (mut world, review) = world_with_review(Secrecy::Blind);
    world.play_story(
        review,
        "
        ben: staffing.capacity=2
        cleo: staffing.capacity=4
        ben: submits
        cleo -- ben
        ben -- ana
        ana -- cleo
        ",
    );
    expect![[r"
        ana: ana nothing · ben staffing.capacity=2 (submitted) · cleo staffing.capacity=4
        ben: ana sealed · ben staffing.capacity=2 (submitted) · cleo sealed
        cleo: ana sealed · ben sealed (submitted) · cleo staffing.capacity=4
    "]]
    .assert_eq(&world.describe(review));
    world.play_story(
        review,
        "
        cleo: submits
        cleo -- ana
        ana: reveals
        ana -- ben
        ben: staffing.capacity=5 after the reveal
        ben -- cleo
        cleo -- ana
        ",
    );
    expect![[r"
        ana: ana nothing · ben staffing.capacity=5 late (submitted) · cleo staffing.capacity=4 (submitted)
        ben: ana nothing · ben staffing.capacity=5 late (submitted) · cleo staffing.capacity=4 (submitted)
        cleo: ana nothing · ben staffing.capacity=5 late (submitted) · cleo staffing.capacity=4 (submitted)
    "]].assert_eq(&world.describe(review));
}

#[test]
fn answers_that_arrive_after_the_reveal_are_late_and_readable_by_all() {
    check_script(
        Secrecy::Blind,
        "
        ben: staffing.capacity=2
        ana: reveals
        ben -- ana
        ben -- ana
        ana -- cleo
        ",
        &expect![[r"
            ana: ana nothing · ben staffing.capacity=2 late · cleo nothing
            ben: ana nothing · ben staffing.capacity=2 late · cleo nothing
            cleo: ana nothing · ben staffing.capacity=2 late · cleo nothing
        "]],
    );
}

#[test]
fn an_interrupted_synchronisation_loses_no_data() {
    let (mut world, review) = world_with_review(Secrecy::Open);
    world.play_story(review, "ben: staffing.capacity=2\n cleo: staffing.capacity=4");
    // The connection breaks after this number of messages.
    for messages in 0..12 {
        world.play_story(review, &format!("ben -{messages}- ana\n ana -{messages}- cleo"));
    }
    world.play_story(review, "ben -- ana\n ana -- cleo\n cleo -- ben");
    expect![[r"
        ana: ana nothing · ben staffing.capacity=2 · cleo staffing.capacity=4
        ben: ana nothing · ben staffing.capacity=2 · cleo staffing.capacity=4
        cleo: ana nothing · ben staffing.capacity=2 · cleo staffing.capacity=4
    "]]
    .assert_eq(&world.describe(review));
}

#[test]
fn answers_of_one_person_on_two_devices_are_both_kept_until_they_choose() {
    let mut world = World::new("ana");
    world.join("ana", "ben");
    world.join_own_device("ben", "ben's phone");
    // Names in scripts are one word.
    let phone = world.devices.remove("ben's phone").unwrap();
    world.devices.insert("phone".to_owned(), phone);
    let review = world.open_review(Secrecy::Blind);
    world.sync_all();
    world.play_story(
        review,
        "
        ben: staffing.capacity=2
        phone: staffing.capacity=4
        ben -- phone
        phone -- ana
        ",
    );
    expect![[r"
        ana: ana nothing · ben staffing.capacity=2/4
        ben: ana sealed · ben staffing.capacity=2/4
        phone: ana sealed · ben staffing.capacity=2/4
    "]]
    .assert_eq(&world.describe(review));
    world.play_story(review, "phone: staffing.capacity=4\n phone -- ben\n ben -- ana");
    expect![[r"
        ana: ana nothing · ben staffing.capacity=4
        ben: ana sealed · ben staffing.capacity=4
        phone: ana sealed · ben staffing.capacity=4
    "]]
    .assert_eq(&world.describe(review));
}
